//! Follows the election that makes a node leader.

use std::ops::Range;

use recraft_protocol::io::Timer;
use recraft_protocol::message::Candidacy;
use recraft_protocol::node::Role;
use recraft_protocol::observation::{Leadership, Observation};
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId, NodeSet};
use recraft_sim::event::What;
use recraft_sim::flight::{Endpoint, Loss};
use recraft_sim::order::Order;
use recraft_sim::steps::Phase;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::world::World;

use super::cause::{self, Causes, suspects};
use super::{Finding, Observer, TimedFinding, Trigger, Verdict};
use crate::claims::Claim;

pub(super) struct Election {
    winner: NodeId,
    won_us: u64,
    /// The cluster of the winner at the last look.
    cluster: Option<ClusterId>,
    /// The candidates, each since the last election of its cluster.
    candidates: Vec<(ClusterId, TimedFinding)>,
    /// What has followed the latest candidacy of the winner.
    lines: Vec<TimedFinding>,
    /// The term of that candidacy, and the numbers of its requests.
    term: Option<EpochTerm>,
    requests: Range<u64>,
    /// The latest term with a leader in the cluster of the winner.
    last_led: Option<EpochTerm>,
    /// The number of sent messages before the present step.
    messages_sent: u64,
    next: Option<NextNode>,
}

/// The node of the next step, as it is before that step.
struct NextNode {
    node: NodeId,
    timeout_us: Option<u64>,
    is_pre_candidate: bool,
}

impl Election {
    pub(super) fn new(winner: NodeId, won_us: u64) -> Self {
        Self {
            winner,
            won_us,
            cluster: None,
            candidates: Vec::new(),
            lines: Vec::new(),
            term: None,
            requests: 0..0,
            last_led: None,
            messages_sent: 0,
            next: None,
        }
    }

    /// Only what has kept the cluster from working since its last leader can have led to this election.
    fn look_at_causes(&mut self, events: &[&What], world: &World, causes: &mut Causes) {
        let Some(cluster) = live_cluster_of(self.winner, world) else { return };
        if self.cluster.replace(cluster) != Some(cluster) {
            *causes = Causes::default();
        }
        let is_excluded =
            |node: NodeId| world.server(node).is_some_and(|server| world.is_excluded(server.node_or_disk()));
        // After a forced recovery, the old leader may go on, but the survivors no longer follow it.
        let has_left_leader = !is_excluded(self.winner)
            && world.steps().tenure(cluster).is_some_and(|tenure| is_excluded(tenure.leader));
        if world.takes_writes(cluster) && !has_left_leader {
            *causes = Causes::default();
            return;
        }
        causes.note_recovery(cluster, events, world);
        causes.suspect(world.now_us(), suspects::of_clusters(&[cluster], events, world));
        causes.note(world.now_us(), cause::of_cluster(cluster, world));
    }

    fn trigger(&self, node: NodeId, at: EpochTerm, events: &[&What], world: &World) -> Trigger {
        let has_command = events.iter().any(|what| matches!(what, What::Commanded { .. }));
        let Some(next) = &self.next else { return Trigger::Other };
        if has_command || next.node != node || world.steps().candidacy(node) == Some(Candidacy::HandedOver) {
            return Trigger::Other;
        }
        if next.timeout_us == Some(world.now_us()) {
            let mut peers = cluster_of(node, world).into_iter().flat_map(|cluster| world.nodes_in(cluster));
            return if peers.all(|peer| peer.id() == node || peer.at() < at) {
                Trigger::FirstTimer
            } else {
                Trigger::Timer
            };
        }
        if next.is_pre_candidate { Trigger::PreVotes } else { Trigger::Other }
    }

    fn note_vote(&mut self, voter: NodeId, at_us: u64) {
        let mut voters = NodeSet::from_iter([voter]);
        self.lines.retain(|line| match &line.finding {
            Finding::Votes { voters: earlier, .. } => {
                voters = voters.union(earlier);
                false
            }
            _ => true,
        });
        self.lines.push(TimedFinding { at_us, finding: Finding::Votes { voters, candidate: self.winner } });
    }

    fn note_loss(&mut self, voter: NodeId, loss: Loss, at_us: u64) {
        let mut voters = NodeSet::from_iter([voter]);
        self.lines.retain(|line| match &line.finding {
            Finding::Unreached { voters: earlier, loss: same } if *same == loss => {
                voters = voters.union(earlier);
                false
            }
            _ => true,
        });
        self.lines.push(TimedFinding { at_us, finding: Finding::Unreached { voters, loss } });
    }

    fn note_win(&mut self, term: EpochTerm, how: &Leadership, world: &World) {
        let leader = self.winner;
        let Leadership::Elected { votes } = how else {
            self.lines = vec![TimedFinding {
                at_us: self.won_us,
                finding: Finding::Claim(Claim::CarriedAcross { leader }),
            }];
            return;
        };
        let mut lines = Vec::new();
        let mut failed_terms = SmallSet::new();
        let mut first_failure_us = None;
        for (_, line) in
            self.candidates.iter().filter(|(cluster, _)| Some(*cluster) == cluster_of(leader, world))
        {
            match line.finding {
                // A node that lags behind can stand for a term that has had a leader, or in an epoch that has ended.
                Finding::Candidate { at, .. } if Some(at) <= self.last_led || at.epoch < term.epoch => {}
                Finding::Candidate { at, .. } if at < term => {
                    failed_terms.insert(at);
                    first_failure_us.get_or_insert(line.at_us);
                }
                _ => lines.push(line.clone()),
            }
        }
        lines.extend(first_failure_us.map(|at_us| TimedFinding {
            at_us,
            finding: Finding::FailedTerms { count: failed_terms.len() },
        }));
        lines.append(&mut self.lines);
        lines.order_by_key(|line| line.at_us);
        lines.push(TimedFinding {
            at_us: self.won_us,
            finding: Finding::Wins { leader, votes: votes.clone() },
        });
        self.lines = lines;
    }

    fn note_observation(&mut self, node: NodeId, observation: &Observation, events: &[&What], world: &World) {
        let at_us = world.now_us();
        match *observation {
            Observation::StoodForElection { at, .. } => {
                if let Some(cluster) = cluster_of(node, world) {
                    let finding =
                        Finding::Candidate { node, at, trigger: self.trigger(node, at, events, world) };
                    self.candidates.push((cluster, TimedFinding { at_us, finding }));
                }
                if node == self.winner {
                    self.lines.clear();
                    self.term = Some(at);
                    self.requests = self.messages_sent + 1..world.messages_sent() + 1;
                }
            }
            Observation::VoteGranted { to, at } if to == self.winner && Some(at) == self.term => {
                self.note_vote(node, at_us);
            }
            Observation::VoteRefused { to, reason } if to == self.winner => {
                let finding = Finding::Refusal { voter: node, candidate: to, reason };
                if self.lines.iter().all(|line| line.finding != finding) {
                    self.lines.push(TimedFinding { at_us, finding });
                }
            }
            Observation::BecameLeader { at: won, .. } => self.candidates.retain(|(cluster, line)| {
                Some(*cluster) != cluster_of(node, world)
                    || matches!(line.finding, Finding::Candidate { at, .. } if at > won)
            }),
            _ => {}
        }
    }
}

impl Observer for Election {
    fn observe(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict> {
        let leader = self.winner;
        if self.won_us == 0 && world.setup().stage.get(&leader).is_some_and(|stage| stage.leads) {
            self.lines.push(TimedFinding { at_us: 0, finding: Finding::StartsAsLeader { leader } });
            return Some(Verdict::Leads { leader });
        }
        for what in events {
            match **what {
                What::Observed { node, observation: Observation::BecameLeader { at, ref how } }
                    if node == leader && world.now_us() == self.won_us =>
                {
                    self.note_win(at, how, world);
                    return Some(Verdict::Leads { leader });
                }
                What::Observed { node, ref observation } => {
                    self.note_observation(node, observation, events, world);
                }
                What::MessageLost { flight, to: Endpoint::Node(voter), why, .. }
                    if self.requests.contains(&flight.0) =>
                {
                    self.note_loss(voter, why, world.now_us());
                }
                _ => {}
            }
        }
        self.messages_sent = world.messages_sent();
        self.next = world.next_node().and_then(|node| world.server(node)).map(|server| NextNode {
            node: server.id(),
            timeout_us: server.timer(Timer::Election).map(|timer| timer.due_us),
            is_pre_candidate: matches!(server.node_or_disk().role(), Role::PreCandidate { .. }),
        });
        self.last_led = cluster_of(leader, world)
            .and_then(|cluster| world.steps().tenure(cluster))
            .map(|tenure| tenure.at);
        self.look_at_causes(events, world, causes);
        None
    }

    fn verdict_at_end(&self, _: &World) -> Verdict {
        Verdict::Missing
    }

    fn lines(&self, _: u64) -> Vec<TimedFinding> {
        self.lines.clone()
    }
}

fn cluster_of(node: NodeId, world: &World) -> Option<ClusterId> {
    world.server(node)?.node_or_disk().cluster()
}

/// Waits until the cluster with this key has a leader with a quorum.
pub(super) struct NextLeader(pub(super) String);

impl Observer for NextLeader {
    fn observe(&mut self, _: &[&What], world: &World, _: &mut Causes) -> Option<Verdict> {
        let cluster = world.lineage().live().find(|record| record.ranges.contains(&self.0))?.cluster;
        let leader = match Phase::under_leader(world, cluster)? {
            // The crown whose card asks this can also be won before the merged cluster has its data.
            Phase::Exchange => latest_leader(world, cluster)?.id(),
            phase => phase.working_leader()?,
        };
        Some(Verdict::Serves { leader, cluster })
    }

    fn verdict_at_end(&self, _: &World) -> Verdict {
        Verdict::NoLeader
    }
}

/// The cluster of a node. If that has ended without the node's knowledge, it is the new cluster that waits for the node.
fn live_cluster_of(node: NodeId, world: &World) -> Option<ClusterId> {
    let own = cluster_of(node, world)?;
    if !world.lineage().has_ended(own) {
        return Some(own);
    }
    let mut heirs = world.lineage().live().filter(|record| record.parents.contains(&own));
    Some(heirs.find(|record| record.members.contains(node)).map_or(own, |record| record.cluster))
}
