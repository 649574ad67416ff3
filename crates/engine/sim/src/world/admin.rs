//! Administrators' commands. The world finds the leader of the cluster, gives new clusters and merges their
//! ids, and sends the request to the leader.

use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::config::{Participant, Stage, SubCluster};
use recraft_protocol::io::{AdminRequest, Input};
use recraft_protocol::node::{Node, Progress, Role};
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet, TxId};

use crate::command::{Command, CommandError, Part};
use crate::edition::LabCorrection;
use crate::server::Server;
use crate::view::ClusterView;
use crate::world::World;

/// A learner has caught up if it has this share of the leader's log. The number is etcd's.
const CAUGHT_UP_PERCENT: u64 = 90;

impl World {
    /// A cluster that has not ended.
    pub(super) fn living(&self, cluster: ClusterId) -> Result<ClusterView, CommandError> {
        let view = self.cluster(cluster).filter(|view| !view.ended);
        view.ok_or(CommandError::UnknownCluster(cluster))
    }

    fn leader_of(&self, cluster: ClusterId) -> Result<NodeId, CommandError> {
        self.living(cluster)?.leader.ok_or(CommandError::NoLeader(cluster))
    }

    /// The requests of administrators that wait for the disk of a node, or for the end of its pause. The oldest comes first.
    pub(crate) fn queued_requests(&self, node: NodeId) -> Vec<&AdminRequest> {
        let mut requests = Vec::new();
        for input in self.disks.inputs(node).chain(self.paused.get(&node).into_iter().flatten()) {
            if let Input::Admin(request) = input {
                requests.push(request);
            }
        }
        requests
    }

    /// Sends an administrator's request to the leader of a cluster.
    pub(super) fn ask_leader(
        &mut self,
        cluster: ClusterId,
        request: AdminRequest,
    ) -> Result<(), CommandError> {
        let leader = self.leader_of(cluster)?;
        match &request {
            AdminRequest::ChangeMembers { add, remove } | AdminRequest::ChangeLearners { add, remove } => {
                self.check_nodes(cluster, add, remove)?;
            }
            AdminRequest::TransferLeadership { to } => {
                self.existing(*to)?;
            }
            AdminRequest::Split { .. } | AdminRequest::Merge { .. } | AdminRequest::CancelMerge { .. } => {}
        }
        self.feed(leader, Input::Admin(request));
        Ok(())
    }

    /// As in etcd, the server checks the learners, and the protocol only gets a request to add members.
    pub(super) fn promote(
        &mut self,
        cluster: ClusterId,
        learners: &NodeSet,
        if_caught_up: bool,
    ) -> Result<(), CommandError> {
        let leader = self.existing(self.leader_of(cluster)?)?.node_or_disk();
        let last = leader.log().last().index;
        for node in learners.iter() {
            let learner = self.existing(node)?.node_or_disk();
            if !leader.configuration().learners.contains(node) {
                return Err(CommandError::NotLearner(node));
            }
            let entries = if self.has(LabCorrection::LeaderJudgesCatchUp) {
                acknowledged_entries(leader, node)
            } else {
                common_entries(leader, learner)
            };
            if if_caught_up && !has_caught_up(entries, last) {
                return Err(CommandError::LearnerNotReady { node, entries, last });
            }
        }
        self.ask_leader(
            cluster,
            AdminRequest::ChangeMembers { add: learners.clone(), remove: NodeSet::new() },
        )
    }

    /// Whether the leader of a cluster knows that this learner has caught up.
    #[must_use]
    pub fn is_known_to_have_caught_up(&self, cluster: ClusterId, learner: NodeId) -> bool {
        self.leading_node(cluster).is_some_and(|leader| {
            has_caught_up(acknowledged_entries(leader, learner), leader.log().last().index)
        })
    }

    /// Whether the log of this learner has caught up, and the learner can say so to the leader of the cluster.
    #[must_use]
    pub fn can_acknowledge_catch_up(&self, cluster: ClusterId, learner: NodeId) -> bool {
        let Some(leader) = self.leading_node(cluster) else { return false };
        let Some(node) = self.server(learner).and_then(Server::node) else { return false };
        let can_answer =
            self.running(learner).is_ok() && self.can_reach(learner, leader.id()) && !self.is_held();
        can_answer
            && leader.configuration().learners.contains(learner)
            && has_caught_up(common_entries(leader, node), leader.log().last().index)
    }

    fn leading_node(&self, cluster: ClusterId) -> Option<&Node> {
        self.server(self.leader_of(cluster).ok()?)?.node()
    }

    /// The nodes that you can add to a cluster, as members or as learners: all nodes that no other cluster
    /// counts on. Some of them may already be in the cluster, or may still believe that they are. Its leader
    /// then decides whether to accept the request.
    #[must_use]
    pub fn can_join(&self, cluster: ClusterId) -> NodeSet {
        self.servers.ids().filter(|&node| self.is_free(node, cluster)).collect()
    }

    /// Checks that the nodes of a change exist, and that the added nodes are in no other cluster.
    pub(super) fn check_nodes(
        &self,
        cluster: ClusterId,
        add: &NodeSet,
        remove: &NodeSet,
    ) -> Result<(), CommandError> {
        for node in add.iter().chain(remove.iter()) {
            self.existing(node)?;
        }
        let taken = add.iter().find(|&node| !self.is_free(node, cluster));
        taken.map_or(Ok(()), |node| Err(CommandError::InOtherCluster(node)))
    }

    /// Checks the nodes of a request again, after it has waited for a paused leader. Meanwhile, they may have
    /// joined another cluster. Then this returns the command of the request, and why it is not possible any more.
    pub(super) fn comes_too_late(
        &self,
        leader: NodeId,
        request: &AdminRequest,
    ) -> Option<(Command, CommandError)> {
        let cluster = self.servers.get(leader)?.node.cluster()?;
        let (add, remove, command) = match request.clone() {
            AdminRequest::ChangeMembers { add, remove } => {
                (add.clone(), remove.clone(), Command::ChangeMembers { cluster, add, remove })
            }
            AdminRequest::ChangeLearners { add, remove } => {
                (add.clone(), remove.clone(), Command::ChangeLearners { cluster, add, remove })
            }
            _ => return None,
        };
        Some((command, self.check_nodes(cluster, &add, &remove).err()?))
    }

    fn is_free(&self, node: NodeId, cluster: ClusterId) -> bool {
        !self.lineage.live().any(|other| other.cluster != cluster && self.counts_on(other, node))
    }

    /// Whether a cluster counts on a node. It does if the node is in a configuration from a log that a leader
    /// of the cluster can still have. It also does if the node is a member and no node has entered the
    /// cluster yet.
    fn counts_on(&self, cluster: &ClusterRecord, node: NodeId) -> bool {
        let within = || self.nodes_in(cluster.cluster);
        if within().next().is_none() {
            return cluster.members.contains(node);
        }
        let leaves_out = |other: &&Node| !other.committed_configuration().includes(node);
        let removed = within().filter(leaves_out).filter_map(|other| other.log().id(other.commit())).max();
        within().any(|other| {
            let config = other.configuration();
            let coming = matches!(&config.stage, Stage::Changing { target } if target.contains(node));
            // A log that ends before a committed removal can never be a leader's.
            let is_current = removed.is_none_or(|removed| other.log().last() >= removed);
            is_current && (coming || config.includes(node))
        })
    }

    pub(super) fn split(&mut self, cluster: ClusterId, into: &[Part]) -> Result<(), CommandError> {
        self.leader_of(cluster)?;
        let subs = self.name_parts(into);
        self.ask_leader(cluster, AdminRequest::Split { subs })
    }

    pub(super) fn merge(
        &mut self,
        coordinator: ClusterId,
        others: &[ClusterId],
        members: Option<&NodeSet>,
    ) -> Result<(), CommandError> {
        self.leader_of(coordinator)?;
        let contact = |&cluster: &ClusterId| {
            self.living(cluster).map(|view| Participant {
                cluster,
                epoch: view.epoch,
                members: view.configuration.members,
                ranges: view.configuration.ranges,
            })
        };
        let others = others.iter().map(contact).collect::<Result<Vec<Participant>, CommandError>>()?;
        for node in members.into_iter().flat_map(NodeSet::iter) {
            self.existing(node)?;
        }
        self.transactions_named += 1;
        let txid = TxId(self.transactions_named);
        let into = self.name_cluster();
        self.ask_leader(coordinator, AdminRequest::Merge { txid, into, others, members: members.cloned() })
    }

    /// The new clusters of a split, with their ids.
    pub(super) fn name_parts(&mut self, into: &[Part]) -> Vec<SubCluster> {
        let sub = |part: &Part| SubCluster {
            cluster: self.name_cluster(),
            members: part.members.clone(),
            ranges: part.ranges.clone(),
        };
        into.iter().map(sub).collect()
    }

    /// The name that the next new cluster will get.
    #[must_use]
    pub const fn next_cluster(&self) -> ClusterId {
        ClusterId(self.clusters_named + 1)
    }

    /// The id that the next merge will get.
    #[must_use]
    pub const fn next_transaction(&self) -> TxId {
        TxId(self.transactions_named + 1)
    }

    pub(super) fn name_cluster(&mut self) -> ClusterId {
        self.clusters_named += 1;
        ClusterId(self.clusters_named)
    }
}

/// Whether a learner with this many entries may be promoted, if the leader's log ends at `last`.
const fn has_caught_up(entries: Index, last: Index) -> bool {
    entries * 100 >= last * CAUGHT_UP_PERCENT
}

/// How many entries the node has acknowledged to this leader, and has not refused since.
fn acknowledged_entries(leader: &Node, node: NodeId) -> Index {
    let Role::Leader(leading) = leader.role() else { return 0 };
    leading.progress.get(&node).map_or(0, Progress::acknowledged)
}

/// How many of the leader's entries the node has, with those in its snapshot. No real leader can know this, so a promotion
/// uses it only before edition 6.
fn common_entries(leader: &Node, node: &Node) -> Index {
    let last = node.log().last();
    if node.cluster() != leader.cluster() {
        0
    } else if leader.log().holds(last) {
        last.index
    } else {
        node.commit()
    }
}
