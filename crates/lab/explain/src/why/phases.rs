//! Divides a time into the phases of the clusters that it waits for.

use recraft_protocol::types::ClusterId;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::{Finding, TimedFinding};

#[derive(Default)]
pub(super) struct Phases {
    pub(super) lines: Vec<TimedFinding>,
}

impl Phases {
    /// From now on, the time is spent in the present phase of this cluster.
    pub(super) fn look(&mut self, cluster: ClusterId, world: &World) {
        let at_us = world.now_us();
        let phase = Phase::of(world, cluster);
        let quorum = match phase {
            Phase::Reconfiguring { leader, .. } if !world.changes_commit_quorum() => {
                world.server(leader).map(|server| server.node_or_disk().commit_quorum())
            }
            _ => None,
        };
        let finding = Finding::Phase { cluster, phase, quorum };
        self.lines.pop_if(|last| last.at_us == at_us);
        if self.lines.last().is_none_or(|last| last.finding != finding) {
            self.lines.push(TimedFinding { at_us, finding });
        }
    }

    /// The subject has ended now. A phase between two commands with this time gets no line.
    pub(super) fn end(&mut self, world: &World) {
        if self.lines.len() > 1 {
            self.lines.pop_if(|last| last.at_us == world.now_us());
        }
    }

    /// Whether the present phase has lasted longer than any election timeout. No step needs that long by itself.
    pub(super) fn is_overdue(&self, world: &World) -> bool {
        let longest_us = world.settings().timing.election.max_us;
        self.lines.last().is_some_and(|last| world.now_us() - last.at_us > longest_us)
    }
}
