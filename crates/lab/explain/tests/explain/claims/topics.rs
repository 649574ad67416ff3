//! The check for each topic.

use recraft_explain::claims::Topic;
use recraft_explain::managing::Managing;
use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::message::VoteRefusal;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::{Crossing, Observation as O};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};

use super::witness::Witness;

impl Witness<'_> {
    #[expect(clippy::too_many_lines, reason = "a table with one check for each topic")]
    pub(super) fn confirms_topic(&self, topic: &Topic) -> bool {
        let world = self.world;
        match topic.clone() {
            Topic::Violation(violation) => world.checks().violations().any(|found| *found == *violation),
            Topic::Lost { cluster, entries } => {
                let entry = world.checks().committed_entry(cluster, *entries.start()).unwrap();
                self.about(cluster).nodes().all(|node| !node.log().holds(entry))
            }
            Topic::Manager(managing) => {
                (managing == Managing::Down) != world.manager().is_up()
                    && self.members().iter().any(|node| world.manager().has_stopped(node))
            }
            Topic::Beginning { nodes } => {
                nodes == self.members().len()
                    && self.all(&self.members(), |node| self.is_active(node.id()) && node.at().term == 0)
            }
            Topic::Clusters { count } => {
                count == world.clusters().iter().filter(|view| !view.ended && view.leader.is_some()).count()
            }
            Topic::AllDown => self.all(&self.members(), |node| !self.is_up(node.id())),
            Topic::NoQuorum { is_majority } => {
                let members = self.members();
                let has_majority =
                    |node| 2 * self.reached_by(node).intersection(&members).len() > members.len();
                let is_plain = self.nodes().all(|node| node.configuration().members == members);
                !(is_majority
                    && is_plain
                    && members.iter().any(|node| self.is_active(node) && has_majority(node)))
                    && self.commits_no_new_write()
            }
            Topic::NoneElectable => self.commits_no_new_write(),
            Topic::NoLeader => self.leader().is_none(),
            Topic::LeaderDown { leader } => {
                !self.is_up(leader) && self.leader().is_none() && self.crashed_as_latest_leader(leader)
            }
            Topic::LeaderPaused { leader } => self.leads(leader) && world.is_paused(leader),
            Topic::LeaderWithoutQuorum { leader } => self.leads(leader) && !self.has_quorum(leader),
            Topic::PreVote { candidate } => matches!(self.node(candidate).role(), Role::PreCandidate { .. }),
            Topic::Election { candidate, at } => {
                matches!(self.node(candidate).role(), Role::Candidate { .. })
                    && self.node(candidate).at() == at
            }
            Topic::SplitVote { at } => {
                let stands = |node: &&Node| matches!(node.role(), Role::Candidate { .. }) && node.at() == at;
                self.nodes().filter(stands).count() > 1 && self.elects_no_leader_in(at)
            }
            Topic::Leads { leader, at } => self.leads(leader) && self.node(leader).at() == at,
            Topic::TwoLeaders { leader, other } => {
                self.leads(leader)
                    && self.leads(other)
                    && self.node(other).at() < self.node(leader).at()
                    && !self.commits_new_entry(other)
            }
            Topic::RivalLeaders { leader, other } => {
                leader != other && self.leads(leader) && self.leads(other)
            }
            Topic::Transfer { leader, to } => match self.node(leader).role() {
                Role::Leader(leading) => leading.transfer.is_some_and(|transfer| transfer.to == to),
                _ => false,
            },
            Topic::Replicates { leader, entry } => {
                self.leads(leader) && self.node(leader).log().holds(entry.id) && !self.is_committed(entry.id)
            }
            Topic::HeldBack { leader, index } => self.leads(leader) && self.node(leader).commit() < index,
            Topic::NoResponse { client, node } => self.attempts(client, node) > 0 && !self.is_up(node),
            Topic::Retry { client, node } => self.attempts(client, node) > 1,
            Topic::CutOffClients { clients, leader } => {
                let Some(node) = self.last_placement(clients) else { return false };
                let is_apart = !self.sends(node, leader) || !self.sends(leader, node);
                is_apart && self.leads(leader) && self.has_quorum(leader) && self.waiting(clients).is_some()
            }
            Topic::Reconfigures { cluster, entry } => {
                cluster == self.cluster && self.last_change() == Some(&entry)
            }
            Topic::Coordinates { leader, clusters, is_successor } => {
                let node = self.node(leader);
                let Stage::MergePrepared(plan) = &node.configuration().stage else { return false };
                let began_it = self.reports(leader).any(|report| match report {
                    O::Proposed { entry } => {
                        entry.id.at == node.at()
                            && entry.config() == Some(&ConfigEntry::MergePrepare(plan.clone()))
                    }
                    _ => false,
                });
                self.leads(leader)
                    && plan.coordinator == self.cluster
                    && plan.participants.iter().map(|part| part.cluster).eq(clusters)
                    && !(is_successor && began_it)
            }
            Topic::AwaitsDecision { cluster, coordinator } => self.promised_to(cluster) == Some(coordinator),
            Topic::MissesOutcome { cluster, txid, is_aborted } => {
                let is_outcome = |report: &O| match report {
                    O::ConfigurationCommitted {
                        entry: ConfigEntry::MergeAbort { txid: own, .. }, ..
                    } => is_aborted && *own == txid,
                    O::ConfigurationCommitted { entry: ConfigEntry::MergeNew(decision), .. } => {
                        !is_aborted && decision.txid == txid
                    }
                    _ => false,
                };
                self.promised_to(cluster).is_some()
                    && world.everyone().iter().any(|node| self.has_reported(node, is_outcome))
            }
            Topic::Exchange => {
                self.parents(self.cluster).len() > 1
                    && !self.all(&self.members(), |node| {
                        node.cluster() == Some(self.cluster) && node.durable().exchange.is_none()
                    })
            }
            Topic::Split { cluster, into } => {
                into.len() > 1 && into.iter().all(|&part| self.parents(part) == [cluster])
            }
            Topic::Merged { cluster, into } => {
                world.lineage().has_ended(cluster) && self.parents(into).contains(&cluster)
            }
            Topic::TransferFailed { leader, to } => self.has_reported(
                leader,
                |report| matches!(report, O::TransferGivenUp { to: own, .. } if *own == to),
            ),
            Topic::MembersChanged => {
                self.is_stable()
                    && matches!(
                        self.last_change(),
                        None | Some(ConfigEntry::Membership { .. } | ConfigEntry::Learners(_))
                    )
            }
            Topic::MergeAborted => {
                self.is_stable() && matches!(self.last_change(), Some(ConfigEntry::MergeAbort { .. }))
            }
            Topic::Overwrite { nodes, first } => self.all(&nodes, |node| {
                self.has_reported(
                    node.id(),
                    |report| matches!(report, O::Truncated { first: own, .. } if *own == first),
                )
            }),
            Topic::CatchUp { nodes } => self.all(&nodes, |node| {
                self.has_reported(node.id(), |report| matches!(report, O::Appended { .. }))
            }),
            Topic::Snapshot { nodes } => self.all(&nodes, |node| {
                self.has_reported(node.id(), |report| matches!(report, O::Joined { .. }))
            }),
            Topic::Pull { node, from } => self
                .node(node)
                .pulling()
                .is_some_and(|pull| pull.from == from && pull.because_of.epoch > self.node(node).at().epoch),
            Topic::Pulled { node, from, left } => self.has_reported(node, |report| match report {
                O::EpochEntered { left: own, how, .. } => *own == left && *how == Crossing::Pulled(from),
                _ => false,
            }),
            Topic::Notified { node, by, left } => self.has_reported(node, |report| match report {
                O::EpochEntered { left: own, how, .. } => *own == left && *how == Crossing::Notified(by),
                _ => false,
            }),
            Topic::RefusedPreVote { candidate, voters } => {
                matches!(self.node(candidate).role(), Role::PreCandidate { .. })
                    && self.have_refused(&voters, candidate)
            }
        }
    }

    /// Whether all these voters have refused a candidate because their leader was alive.
    pub(super) fn have_refused(&self, voters: &NodeSet, candidate: NodeId) -> bool {
        let is_refusal = |report: &O| match report {
            O::VoteRefused { to, reason: VoteRefusal::LeaderAlive { .. } } => *to == candidate,
            _ => false,
        };
        self.all(voters, |voter| self.has_reported(voter.id(), is_refusal))
    }

    fn parents(&self, cluster: ClusterId) -> &[ClusterId] {
        &self.world.lineage().get(cluster).unwrap().parents
    }

    /// The number of a client's attempt, if it waits for this node. Otherwise 0.
    fn attempts(&self, client: ClientId, node: NodeId) -> u32 {
        match &self.world.client(client).unwrap().outstanding {
            Some(request) if request.node == node => request.attempt,
            _ => 0,
        }
    }

    fn crashed_as_latest_leader(&self, leader: NodeId) -> bool {
        let is_about_office = |report: &&O| {
            matches!(report, O::BecameLeader { .. } | O::SteppedDown { .. } | O::Restarted { .. })
        };
        match self.reports(leader).find(is_about_office) {
            Some(O::BecameLeader { at, .. }) => self.nodes().all(|node| node.log().last().at <= *at),
            other => other.is_none(),
        }
    }

    /// The coordinator of the merge for which a cluster has committed its promise.
    fn promised_to(&self, cluster: ClusterId) -> Option<ClusterId> {
        let (index, configuration) = self.leader()?.configurations().last()?;
        match &configuration.stage {
            Stage::MergePrepared(plan) if *index <= self.world.checks().ever_committed(cluster) => {
                Some(plan.coordinator)
            }
            _ => None,
        }
    }

    fn is_stable(&self) -> bool {
        let (index, configuration) = self.leader().unwrap().configurations().last().unwrap();
        configuration.stage == Stage::Stable && *index <= self.world.checks().ever_committed(self.cluster)
    }

    /// The leader's last configuration entry. `None` if it is in a snapshot.
    pub(super) fn last_change(&self) -> Option<&ConfigEntry> {
        self.leader()?.log().iter().rev().find_map(|entry| entry.config())
    }
}
