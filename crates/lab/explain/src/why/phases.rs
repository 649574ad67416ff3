//! Divides a time into the phases of the clusters that it waits for.

use recraft_protocol::types::ClusterId;
use recraft_sim::event::What;
use recraft_sim::flight::Loss;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::cause::{Cause, Causes};
use super::{Finding, TimedFinding};

#[derive(Default)]
pub(super) struct Phases {
    pub(super) lines: Vec<TimedFinding>,
    last_loss_us: Option<u64>,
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

    /// A message that is lost by chance is a cause if its phase takes longer than two round trips.
    pub(super) fn look_at_loss(&mut self, events: &[&What], world: &World, causes: &mut Causes) {
        let Some(began_us) = self.lines.last().map(|last| last.at_us) else { return };
        if events.iter().any(|what| matches!(what, What::MessageLost { why: Loss::Chance, .. })) {
            self.last_loss_us = Some(world.now_us());
        }
        let network = world.network();
        let is_late = world.now_us() - began_us > 4 * network.latency.max_us;
        let waits_for_timer = matches!(
            self.lines.last(),
            Some(TimedFinding {
                finding: Finding::Phase {
                    phase: Phase::Leaderless | Phase::Stuck | Phase::Stalled { .. },
                    ..
                },
                ..
            })
        );
        if is_late && !waits_for_timer && self.last_loss_us >= Some(began_us) && network.loss_ppm > 0 {
            causes.add(world.now_us(), Cause::Loss { ppm: network.loss_ppm });
        }
    }

    /// Whether the present phase has lasted longer than any election timeout. No step needs that long by itself.
    pub(super) fn is_overdue(&self, world: &World) -> bool {
        let longest_us = world.settings().timing.election.max_us;
        self.lines.last().is_some_and(|last| world.now_us() - last.at_us > longest_us)
    }
}
