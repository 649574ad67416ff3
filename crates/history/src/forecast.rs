//! Plays a copy of a branch beyond its head, to show what will happen if you do nothing.

use recraft_sim::tracks::Tracks;
use recraft_sim::world::World;

use crate::{Branch, Moment};

/// A forecast ends after this many steps of the simulator, so that a large cluster under load cannot freeze the page.
pub(crate) const FORECAST_STEPS: u64 = 20_000;

impl Branch {
    /// The tracks up to this time, or as far as a limited amount of work reaches. The branch does not change.
    pub fn forecast(&self, until_us: u64) -> Tracks {
        let mut tracks = self.tracks.clone();
        if until_us <= self.head.at_us {
            return tracks;
        }
        let mut cursor = self.cursor_at(self.head);
        for _ in 0..FORECAST_STEPS {
            if cursor.step(&self.commands, Moment::after(until_us)).is_none() {
                cursor.world.run_until(until_us);
                tracks.follow(&cursor.world);
                break;
            }
            tracks.follow(&cursor.world);
        }
        tracks
    }

    pub fn world_at_head(&self) -> World {
        self.cursor_at(self.head).world
    }
}
