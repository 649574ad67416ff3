//! Plays a copy of a branch beyond its head, to show what will happen if you do nothing.

use recraft_sim::tracks::Tracks;
use recraft_sim::world::World;

use crate::cursor::Cursor;
use crate::{Branch, BranchId, Moment};

/// A forecast ends after this many steps of the simulator, so that a large cluster under load cannot freeze the page.
pub(crate) const FORECAST_STEPS: u64 = 20_000;

/// A forecast that is made in slices.
pub struct Forecast {
    branch: BranchId,
    until_us: u64,
    tracks: Tracks,
    /// `None` when the forecast is complete.
    cursor: Option<Cursor>,
    steps_left: u64,
}

impl Forecast {
    #[must_use]
    pub fn new(branch: &Branch, until_us: u64) -> Self {
        let checkpoint = branch.checkpoints.at(branch.checkpoints.place_before(branch.head));
        let cursor = if until_us > branch.head.at_us { Some(checkpoint.clone()) } else { None };
        Self {
            branch: branch.id,
            until_us,
            tracks: branch.tracks.clone(),
            cursor,
            steps_left: FORECAST_STEPS,
        }
    }

    #[must_use]
    pub const fn branch(&self) -> BranchId {
        self.branch
    }

    #[must_use]
    pub const fn until_us(&self) -> u64 {
        self.until_us
    }

    /// Plays this many steps of the branch, which must not have changed. Returns whether the forecast is complete.
    pub fn go_on(&mut self, branch: &Branch, steps: u64) -> bool {
        for _ in 0..steps {
            let Some(cursor) = &mut self.cursor else { break };
            if cursor.step(&branch.commands, branch.head).is_some() {
                continue;
            }
            let has_stepped = cursor.step(&branch.commands, Moment::after(self.until_us)).is_some();
            if !has_stepped {
                cursor.world.run_until(self.until_us);
            }
            self.tracks.follow(&cursor.world);
            self.steps_left -= 1;
            if !has_stepped || self.steps_left == 0 {
                self.cursor = None;
            }
        }
        self.cursor.is_none()
    }

    #[must_use]
    pub fn into_tracks(self) -> Tracks {
        self.tracks
    }
}

impl Branch {
    /// The tracks up to this time, or as far as a limited amount of work reaches. The branch does not change.
    pub fn forecast(&self, until_us: u64) -> Tracks {
        let mut forecast = Forecast::new(self, until_us);
        forecast.go_on(self, u64::MAX);
        forecast.tracks
    }

    pub fn world_at_head(&self) -> World {
        self.cursor_at(self.head).world
    }
}
