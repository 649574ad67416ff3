//! Whether a request has ended. This reads only the state, so it also works in a world without a record.

use recraft_protocol::config::{Configuration, Stage};
use recraft_protocol::io::{AdminRequest, Refusal};
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet, TxId};

use crate::baseline::{JobId, Phase};
use crate::client::Outstanding;
use crate::command::Command;
use crate::event::What;
use crate::server::Server;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Open,
    /// The client has its response, or the last entry of the reconfiguration is committed.
    Finished,
    /// The abort of the merge is committed, or the manager has given up.
    Aborted,
    /// The cluster has continued without the reconfiguration.
    Dropped,
}

/// A request that has just been made.
#[derive(Clone, Debug)]
pub enum Pending {
    Client(ClientId, Outstanding),
    Change(Change),
}

/// A split, a merge or a membership change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The clusters that take part. The leader of the first one has got the request.
    pub clusters: Vec<ClusterId>,
    /// The term of that leader. The jobs of the manager need no leader.
    at: EpochTerm,
    aim: Aim,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Aim {
    /// With one of the new clusters.
    Split(ClusterId),
    Merge(ClusterId, TxId),
    /// With the first entry of the change. While the request waits for its leader, this only marks the end of its log.
    Members(NodeSet, LogId),
    /// A split or a merge of the manager, with one of the new clusters.
    Job(JobId, ClusterId),
}

/// A reconfiguration that waits for a leader which is paused, or writes to its disk. The leader can still refuse it, or lose it
/// in a crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueuedChange {
    pub leader: NodeId,
    pub request: AdminRequest,
}

impl QueuedChange {
    /// `world` has just carried out the command. `None` if it is no reconfiguration, or if the leader has handled it at once.
    #[must_use]
    pub fn of(command: &Command, world: &World) -> Option<Self> {
        let cluster = *command.reconfigured_clusters().first()?;
        let leader = world.cluster(cluster)?.leader?;
        Some(Self { leader, request: (*world.queued_requests(leader).last()?).clone() })
    }

    /// The leader's answer to a request like this one, if the event is one: its entry, or why it is refused.
    #[must_use]
    pub fn answer_in<'a>(&self, what: &'a What) -> Option<Result<LogId, &'a Refusal>> {
        let What::Observed { node, observation } = what else { return None };
        let (request, answer) = match observation {
            Observation::RequestAccepted { request, id } => (request, Ok(*id)),
            Observation::RequestRefused { request, reason } => (request, Err(reason)),
            _ => return None,
        };
        if *node == self.leader && *request == self.request { Some(answer) } else { None }
    }

    /// How many requests like this one wait for the leader. It handles the oldest first.
    #[must_use]
    pub fn copies(&self, world: &World) -> usize {
        world.queued_requests(self.leader).into_iter().filter(|request| **request == self.request).count()
    }
}

impl Pending {
    /// `world` has just carried out the command. `None` if it is not a request.
    #[must_use]
    pub fn of(command: &Command, world: &World) -> Option<Self> {
        if let Some(client) = command.client() {
            return Some(Self::Client(client, world.client(client)?.outstanding.clone()?));
        }
        let clusters = command.reconfigured_clusters();
        let first = *clusters.first()?;
        let leader = world.nodes_in(first).filter(|node| node.is_leader()).max_by_key(|node| node.at());
        let newest = ClusterId(world.next_cluster().0 - 1);
        let aim = match command {
            Command::Merge { .. } => Aim::Merge(newest, TxId(world.next_transaction().0 - 1)),
            Command::ChangeMembers { add, remove, .. } => {
                let members = final_members(leader?.configuration()).union(add).without(remove);
                Aim::Members(members, leader?.log().last())
            }
            Command::Promote { learners, .. } => {
                Aim::Members(final_members(leader?.configuration()).union(learners), leader?.log().last())
            }
            _ => Aim::Split(newest),
        };
        Some(Self::Change(Change { clusters, at: leader?.at(), aim }))
    }

    /// Ask after each step. Only the first answer other than `Open` counts, because later requests change the state again.
    #[must_use]
    pub fn progress(&self, world: &World) -> Progress {
        match self {
            Self::Change(change) => change.progress(world),
            Self::Client(client, request) => {
                match world.client(*client).and_then(|view| view.outstanding.as_ref()) {
                    Some(open) if open.seq == request.seq => Progress::Open,
                    _ => Progress::Finished,
                }
            }
        }
    }
}

impl Change {
    /// The change that a leader has just accepted in `cluster`, with the entry `id`. `None` for other requests.
    pub(crate) fn accepted(
        request: &AdminRequest,
        id: LogId,
        cluster: ClusterId,
        members: &NodeSet,
    ) -> Option<Self> {
        let mut clusters = vec![cluster];
        let aim = match request {
            AdminRequest::Split { subs } => Aim::Split(subs.first()?.cluster),
            AdminRequest::Merge { txid, into, others, .. } => {
                clusters.extend(others.iter().map(|other| other.cluster));
                Aim::Merge(*into, *txid)
            }
            AdminRequest::ChangeMembers { add, remove } => {
                Aim::Members(members.union(add).without(remove), id)
            }
            _ => return None,
        };
        Some(Self { clusters, at: id.at, aim })
    }

    /// The split or merge that the manager has just begun.
    pub(crate) fn of_manager(world: &World) -> Option<Self> {
        let job = world.manager().jobs.last()?;
        let clusters = job.olds.iter().map(|old| old.cluster).collect();
        Some(Self { clusters, at: EpochTerm::default(), aim: Aim::Job(job.id, job.into.first()?.cluster) })
    }

    /// The leader has taken the change from its queue, and has appended this entry for it. The requests ahead of it can have
    /// changed the members.
    pub fn note_acceptance(&mut self, id: LogId, leader: NodeId, world: &World) {
        let Aim::Members(members, first) = &mut self.aim else { return };
        *first = id;
        if let Some(node) = world.server(leader).and_then(Server::node)
            && node.log().holds(id)
            && let Some((_, config)) = node.configurations().iter().find(|(index, _)| *index == id.index)
        {
            members.clone_from(final_members(config));
        }
    }

    /// The members at the end of a membership change.
    pub(crate) const fn members(&self) -> Option<&NodeSet> {
        if let Aim::Members(members, _) = &self.aim { Some(members) } else { None }
    }

    #[must_use]
    pub const fn merge(&self) -> Option<TxId> {
        if let Aim::Merge(_, txid) = self.aim { Some(txid) } else { None }
    }

    /// The first cluster that now has keys of this change, and takes no writes. A finished change is over for its clients only
    /// when there is none: a new cluster may still need data and a leader.
    #[must_use]
    pub fn cluster_without_writes(&self, world: &World) -> Option<ClusterId> {
        let lineage = world.lineage();
        let heirs = lineage.descendants(self.clusters[0]);
        heirs.iter().copied().find(|&heir| !lineage.has_ended(heir) && !world.takes_writes(heir))
    }

    /// See [`Pending::progress`].
    #[must_use]
    pub fn progress(&self, world: &World) -> Progress {
        let lineage = world.lineage();
        let cluster = self.clusters[0];
        match &self.aim {
            Aim::Merge(_, txid) if world.is_aborted(*txid) => return Progress::Aborted,
            Aim::Split(new) | Aim::Merge(new, _) if lineage.get(*new).is_some() => {
                let have_ended = self.clusters.iter().all(|old| lineage.has_ended(*old));
                return if have_ended { Progress::Finished } else { Progress::Open };
            }
            Aim::Members(members, first) => {
                let since_request = first.index..=world.committed_up_to(cluster);
                let has_them = |node: &Node| {
                    // A node that is a quorum by itself can begin its next change in the same step.
                    let is_end = |(index, config): &(Index, Configuration)| {
                        config.stage == Stage::Stable
                            && config.members == *members
                            && since_request.contains(index)
                            && has_committed_entry(node, *index, world)
                    };
                    // Another leader can have made the same change in place of this one.
                    let is_own = node.log().id(first.index).is_none_or(|id| id == *first);
                    is_own && node.configurations().iter().any(is_end)
                };
                if world.nodes_in(cluster).any(has_them) {
                    return Progress::Finished;
                }
            }
            Aim::Job(_, new) if lineage.get(*new).is_some() => return Progress::Finished,
            Aim::Job(id, _) => {
                let is_at_work =
                    world.manager().jobs.iter().any(|job| job.id == *id && job.phase() != Phase::Resuming);
                return if is_at_work { Progress::Open } else { Progress::Aborted };
            }
            Aim::Split(_) | Aim::Merge(..) => {}
        }
        self.progress_without_commit(world)
    }

    /// The progress of a change that is not committed, or still waits for its leader: the cluster can go on without it.
    #[must_use]
    pub fn progress_without_commit(&self, world: &World) -> Progress {
        let cluster = self.clusters[0];
        let leads_without_it = |node: &Node| {
            node.is_leader()
                && node.at() > self.at
                && node.has_committed_in_term()
                && stable_index(node).is_some_and(|index| index <= node.commit())
        };
        if world.lineage().has_ended(cluster) || world.nodes_in(cluster).any(leads_without_it) {
            Progress::Dropped
        } else {
            Progress::Open
        }
    }
}

/// The members that a configuration has once its membership change is over.
pub(crate) const fn final_members(config: &Configuration) -> &NodeSet {
    match &config.stage {
        Stage::Changing { target } | Stage::Joint { new: target, .. } => target,
        _ => &config.members,
    }
}

/// The index of a node's configuration. `None` in the middle of a reconfiguration.
fn stable_index(node: &Node) -> Option<Index> {
    if node.configuration().stage != Stage::Stable {
        return None;
    }
    Some(node.configurations().last()?.0)
}

/// Whether the node's entry at this index is the committed one. The node itself may not know that yet.
fn has_committed_entry(node: &Node, index: Index, world: &World) -> bool {
    if index <= node.commit() {
        return true;
    }
    let Some(cluster) = node.cluster() else { return false };
    let Some(id) = world.checks().committed_entry(cluster, index) else { return false };
    // Two leaders of one term give different entries the same id. Then only a leader's own commit counts.
    node.log().holds(id)
        && world.nodes_in(cluster).filter(|other| other.is_leader() && other.at() == id.at).count() < 2
}
