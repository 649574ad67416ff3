//! Follows a key that cannot be written, until it can.

use std::ops::Range;

use recraft_sim::event::What;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::cause::{self, Causes, suspects};
use super::phases::Phases;
use super::{Observer, TimedFinding, Verdict};

pub(super) struct UnwritableKey {
    key: String,
    /// It cannot be written for at least this time.
    time: Range<u64>,
    phases: Phases,
}

impl UnwritableKey {
    pub(super) fn new(key: &str, time: Range<u64>) -> Self {
        Self { key: key.into(), time, phases: Phases::default() }
    }
}

impl Observer for UnwritableKey {
    fn observe(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict> {
        let owners = || world.lineage().live().filter(|record| record.ranges.contains(&self.key));
        if world.now_us() >= self.time.end && owners().any(|record| world.takes_writes(record.cluster)) {
            self.phases.end(world);
            if world.now_us() > self.time.start {
                // What has held only between two repairs of this moment is no cause.
                causes.note(world.now_us(), Vec::new());
            }
            return Some(Verdict::Took { us: world.now_us() - self.time.start });
        }
        // In a merge, the old cluster comes first. The new one cannot begin without it.
        let cluster = owners().next()?.cluster;
        if self.phases.lines.is_empty() {
            // The inquiry begins after the commands that have started the downtime.
            let present = world.events().rev().take_while(|event| event.at_us == world.now_us());
            causes.note_recovery(cluster, &present.map(|event| &event.what).collect::<Vec<_>>(), world);
        }
        self.phases.look(cluster, world);
        causes.suspect(world.now_us(), suspects::of_clusters(&[cluster], events, world));
        causes.note_recovery(cluster, events, world);
        let mut present = cause::of_cluster(cluster, world);
        // These two phases have their own causes, and can last long without any other fault.
        if self.phases.is_overdue(world)
            && !matches!(Phase::of(world, cluster), Phase::Stuck | Phase::Transfer { .. })
        {
            present.extend(cause::of_delay(&cause::voters(cluster, world), world));
        }
        causes.note(world.now_us(), present);
        None
    }

    fn lines(&self, _: u64) -> Vec<TimedFinding> {
        self.phases.lines.clone()
    }
}
