//! Measures a branch from its start to its head, in small pieces and without moving the cursor.
//!
//! Playing a run does not store any measurements, so it costs no extra time. The run is replayed when you
//! open a view that needs them.

use recraft_sim::world::World;

use crate::measure::{Meter, Series};

use super::cursor::Cursor;
use super::{BranchId, History};

/// Replays a branch and measures it. It runs without checks and without a record of events, because neither changes the run.
#[derive(Clone, Debug)]
pub struct Measurement {
    branch: BranchId,
    cursor: Cursor,
    series: Series,
    meter: Meter,
}

impl Measurement {
    /// Starts at the beginning of the present branch, and measures in intervals of `bucket_us` microseconds.
    #[must_use]
    pub fn new(history: &History, bucket_us: u64) -> Self {
        let world = World::new(history.setup.clone()).without_checks().without_record();
        Self {
            branch: history.branch().id(),
            cursor: Cursor::new(world),
            series: Series::new(bucket_us),
            meter: Meter::default(),
        }
    }

    #[must_use]
    pub const fn branch(&self) -> BranchId {
        self.branch
    }

    #[must_use]
    pub const fn series(&self) -> &Series {
        &self.series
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
    pub fn advance(&mut self, history: &History, happenings_max: u64) -> bool {
        let Some(branch) = history.branches().find(|branch| branch.id() == self.branch) else { return true };
        let end = self.cursor.happenings().saturating_add(happenings_max);
        let mut arrived = false;
        while !arrived && self.cursor.happenings() < end {
            arrived = self.cursor.step(&branch.commands, branch.head).is_none();
            if arrived {
                self.cursor.world.run_until(branch.head.at_us);
            }
            self.meter.look(&self.cursor.world);
        }
        self.series.read(&self.meter, self.cursor.world.lineage());
        arrived
    }
}
