//! Measures a branch from its start to its head, in small pieces and without moving the cursor.
//!
//! Playing a run does not store any measurements, so it costs no extra time. The run is replayed when you
//! open a view that needs them.

use recraft_sim::world::World;

use crate::measure::{Measure, Meter};

use super::cursor::Cursor;
use super::{BranchId, History};

/// The measure reads the world after this many steps. The record still has all of their events then.
const READ_EVERY: u64 = 256;

/// Replays a branch and measures it. It runs without checks, because checks do not change the run.
#[derive(Clone, Debug)]
pub struct Follower {
    branch: BranchId,
    cursor: Cursor,
    measure: Measure,
    meter: Meter,
}

impl Follower {
    /// Starts at the beginning of the present branch, and measures in intervals of `bucket_us` microseconds.
    #[must_use]
    pub fn new(history: &History, bucket_us: u64) -> Self {
        let world = World::new(history.setup.clone()).without_checks();
        Self {
            branch: history.branch().id(),
            cursor: Cursor::new(world),
            measure: Measure::new(bucket_us),
            meter: Meter::default(),
        }
    }

    #[must_use]
    pub const fn branch(&self) -> BranchId {
        self.branch
    }

    #[must_use]
    pub const fn measure(&self) -> &Measure {
        &self.measure
    }

    #[must_use]
    pub const fn meter(&self) -> &Meter {
        &self.meter
    }

    /// The world at the moment that the replay has reached.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.cursor.world
    }

    /// Whether the replay has reached the head of the present branch.
    #[must_use]
    pub fn has_arrived(&self, history: &History) -> bool {
        self.branch == history.branch().id() && self.cursor.moment() == history.branch().head()
    }

    /// Plays towards the head of the branch, through about `happenings_max` steps at most. Returns whether
    /// the head is reached. This is also `true` for a branch that you have deleted.
    pub fn follow(&mut self, history: &History, happenings_max: u64) -> bool {
        let Some(branch) = history.branches().find(|branch| branch.id() == self.branch) else { return true };
        let end = self.cursor.happenings().saturating_add(happenings_max);
        let mut read_at = self.cursor.happenings() + READ_EVERY;
        let mut arrived = false;
        while !arrived && self.cursor.happenings() < end {
            arrived = self.cursor.step(&branch.commands, branch.head).is_none();
            if arrived {
                self.cursor.world.run_until(branch.head.at_us);
            }
            self.meter.look(&self.cursor.world);
            if arrived || self.cursor.happenings() >= read_at.min(end) {
                read_at = self.cursor.happenings() + READ_EVERY;
                self.measure.read(&self.cursor.world);
                self.cursor.world.forget_record(0);
            }
        }
        arrived
    }
}
