//! Follows a node that lags behind, until it has all committed entries.

use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClusterId, LogId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::world::World;

use super::cause::Causes;
use super::{Finding, Observer, Recovery, TimedFinding, Verdict};

pub(super) struct LaggingNode {
    node: NodeId,
    /// The time of the step in question. A lag that ends earlier is another one.
    step_us: u64,
    /// The present state of its process and of its links, each with the time of its last change.
    conditions: [(u64, Recovery); 2],
    steps: Vec<(u64, Recovery)>,
}

impl LaggingNode {
    pub(super) const fn new(node: NodeId, step_us: u64) -> Self {
        Self {
            node,
            step_us,
            conditions: [(0, Recovery::Running), (0, Recovery::Connected)],
            steps: Vec::new(),
        }
    }

    fn look_at_conditions(&mut self, world: &World) {
        let present = [process(self.node, world), links(self.node, world)];
        for (known, condition) in self.conditions.iter_mut().zip(present) {
            if known.1 != condition {
                *known = (world.now_us(), condition);
                self.steps.push(known.clone());
            }
        }
    }

    /// Forgets a lag that has ended. Faults that still exist can cause the next one.
    fn start_again(&mut self) {
        self.steps.retain(|step| {
            self.conditions.contains(step) && !matches!(step.1, Recovery::Running | Recovery::Connected)
        });
    }

    fn note_lag(&mut self, lag: Recovery, at_us: u64) {
        if self.steps.iter().all(|(_, step)| *step != lag) {
            self.steps.push((at_us, lag));
        }
    }

    fn note(&mut self, observation: &Observation, node: &Node, world: &World) {
        let step = match *observation {
            // A node that is cut off asks again and again. Its last attempt is the one that gets a response.
            Observation::StoodForElection { .. } | Observation::AskedForPreVotes { .. } => {
                self.steps.retain(|(_, step)| !matches!(step, Recovery::Bid { .. }));
                Recovery::Bid { is_pre_vote: matches!(observation, Observation::AskedForPreVotes { .. }) }
            }
            Observation::PullStarted { from, because_of, .. } => {
                Recovery::Pull { from, epoch: because_of.epoch }
            }
            Observation::EpochEntered { entered: Some(cluster), how, .. } => {
                Recovery::Entrance { cluster, how }
            }
            // A node can also return with the log that it still had.
            Observation::Joined { from, last, .. }
                if world.snapshots_received(self.node) > 0 && node.log().base() == last =>
            {
                Recovery::Snapshot { from, last: last.index }
            }
            Observation::MergeCompleted { .. } => Recovery::MergedData,
            Observation::Truncated { first, last } => Recovery::Deletion { first, last },
            Observation::Appended { from, mut first, last } => {
                if let Some(&(_, Recovery::Entries { from: same, first: earlier, .. })) = self.steps.last()
                    && same == from
                {
                    first = first.min(earlier);
                    self.steps.pop();
                }
                Recovery::Entries { from, first, last }
            }
            _ => return,
        };
        self.steps.push((world.now_us(), step));
    }
}

impl Observer for LaggingNode {
    fn observe(&mut self, events: &[&What], world: &World, _: &mut Causes) -> Option<Verdict> {
        let node = world.server(self.node)?.node_or_disk();
        let at_us = world.now_us();
        let loses_data = |what: &&What| matches!(what, What::EntriesLost { node, .. } | What::Commanded { command: Command::LoseDisk { node } } if *node == self.node);
        if events.iter().any(loses_data) && world.has_lost_data(self.node) {
            self.steps.push((at_us, Recovery::LostData));
        }
        self.look_at_conditions(world);
        for what in events {
            if let What::Observed { node: id, observation } = what
                && *id == self.node
            {
                self.note(observation, node, world);
            }
        }
        let Some(cluster) = node.cluster() else {
            self.note_lag(Recovery::Spare, at_us);
            return None;
        };
        let committed = world.committed_up_to(cluster);
        let has_committed = node.commit() >= committed
            || world
                .checks()
                .committed_entry(cluster, committed)
                .is_some_and(|entry| node.log().holds(entry));
        let lag = if world.lineage().has_ended(cluster) {
            Recovery::MissedEnd { cluster }
        } else if !has_committed {
            Recovery::MissedEntries { cluster }
        } else if node.exchange().is_some() {
            return None;
        } else if at_us < self.step_us {
            // The entries that a node has missed can be committed after its repair.
            let is_repaired = matches!(self.steps.last(), Some((_, Recovery::Running | Recovery::Connected)));
            let has_everything =
                latest_leader(world, cluster).is_some_and(|leader| leader.log().last() == node.log().last());
            if has_everything || !is_repaired {
                self.start_again();
            }
            return None;
        } else {
            self.steps.push((at_us, arrival(node, cluster, world)));
            return Some(Verdict::CaughtUp);
        };
        self.note_lag(lag, at_us);
        None
    }

    fn lines(&self, _: u64) -> Vec<TimedFinding> {
        let line =
            |(at_us, step)| TimedFinding { at_us, finding: Finding::Recovery { node: self.node, step } };
        self.steps.iter().cloned().map(line).collect()
    }
}

/// After a violation, the same commit index no longer proves the same entries.
fn arrival(node: &Node, cluster: ClusterId, world: &World) -> Recovery {
    if world.checks().first_violation().is_none() {
        return Recovery::UpToDate { cluster };
    }
    let log = node.log();
    let mut own = log.slice(log.base().index + 1, log.last().index).map(|entry| entry.id);
    let is_other =
        |id: &LogId| world.checks().committed_entry(cluster, id.index).is_some_and(|first| first != *id);
    Recovery::Level { cluster, index: own.find(is_other).map(|id| id.index) }
}

fn process(id: NodeId, world: &World) -> Recovery {
    if !world.server(id).is_some_and(Server::is_up) {
        Recovery::Down
    } else if world.is_paused(id) {
        Recovery::Paused
    } else {
        Recovery::Running
    }
}

/// After a split, a node has other peers. That alone must not look like a repair, so all nodes count.
fn links(id: NodeId, world: &World) -> Recovery {
    let is_cut =
        |other: &NodeId| *other != id && !(world.can_reach(id, *other) && world.can_reach(*other, id));
    let others: NodeSet = world.servers().map(Server::id).filter(is_cut).collect();
    if others.is_empty() { Recovery::Connected } else { Recovery::Cut { others } }
}
