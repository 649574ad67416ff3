//! What a fault costs: [downtime](recraft_sim::downtime), and time for the request.

use recraft_sim::progress::{Pending, Progress};
use recraft_sim::world::World;

/// Both times count from the request on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// `None` if some keys still cannot be written at the end of the copy.
    pub downtime_us: Option<u64>,
    /// Until the client has its response, or until the keys of the reconfiguration can be written again. `None` if that never happens.
    pub took_us: Option<u64>,
}

/// Adds up the cost while a world plays.
#[derive(Clone)]
pub(super) struct Stopwatch {
    began_us: u64,
    took_us: Option<u64>,
    /// The downtime that is over, and the beginning of the present one.
    earlier_us: u64,
    down_since_us: Option<u64>,
}

impl Stopwatch {
    pub(super) const fn new(began_us: u64) -> Self {
        Self { began_us, took_us: None, earlier_us: 0, down_since_us: None }
    }

    /// Call this whenever the roles, configurations or links may have changed.
    pub(super) fn look_at_keys(&mut self, world: &World) {
        if world.has_downtime() {
            self.down_since_us.get_or_insert(world.now_us());
        } else if let Some(since_us) = self.down_since_us.take() {
            self.earlier_us += world.now_us() - since_us;
        }
    }

    pub(super) fn look_at_request(&mut self, pending: &Pending, progress: Progress, world: &World) {
        if self.took_us.is_some() || progress != Progress::Finished {
            return;
        }
        if let Pending::Change(change) = pending
            && change.cluster_without_writes(world).is_some()
        {
            return;
        }
        self.took_us = Some(world.now_us() - self.began_us);
    }

    pub(super) const fn cost(&self) -> Cost {
        let downtime_us = if self.down_since_us.is_some() { None } else { Some(self.earlier_us) };
        Cost { downtime_us, took_us: self.took_us }
    }
}
