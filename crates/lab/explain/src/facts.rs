//! The facts about the world that the texts and the picture need. They are computed once for each frame.

use recraft_checks::Checker;
use recraft_checks::lineage::Lineage;
use recraft_i18n::NodeNames;
use recraft_protocol::config::{Configuration, MergeDecision};
use recraft_protocol::durable::Durable;
use recraft_protocol::log::{Entry, Log};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::quorum::Quorum;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, Epoch, EpochTerm, Index, NodeId, NodeSet};
use recraft_sim::client::ClientView;
use recraft_sim::flight::Flight;
use recraft_sim::requests::Requests;
use recraft_sim::world::World;

pub use crate::digest::plain_raft;

/// The role of a node, as the picture shows it.
#[derive(Clone, Debug, PartialEq)]
pub enum Standing {
    Follower {
        /// The leader that it knows, if any.
        leader: Option<NodeId>,
    },
    Candidate {
        /// The nodes that have voted for it.
        votes: NodeSet,
        quorum: Quorum,
    },
    Leader,
    Spare,
    Down,
}

#[derive(Clone, Debug)]
pub struct NodeFacts<'a> {
    pub id: NodeId,
    pub standing: Standing,
    /// Whether it is one of the [learners](crate::learners).
    pub is_learner: bool,
    /// Its cluster. If the node is down, this comes from its disk.
    pub cluster: Option<ClusterId>,
    /// Its epoch and term.
    pub at: EpochTerm,
    pub log: &'a Log,
    /// Its disk, with the logs of earlier epochs.
    pub disk: &'a Durable,
    /// The highest index that it knows is committed. If the node is down, this comes from its disk.
    pub commit: Index,
    /// The remaining part of its election timer, from 1 to 0. `None` if the timer is not running.
    pub timer: Option<f32>,
    /// The time at which its election timer runs out.
    pub due_us: u64,
    /// If merge snapshots are missing: how many it has, and how many there are.
    pub parts: Option<(usize, usize)>,
    /// Whether it waits for the response to a pull.
    pub pulling: bool,
    /// Whether its process is paused.
    pub paused: bool,
    /// Whether it is down because the manager has stopped it.
    pub stopped: bool,
    /// Whether it is a leader that can commit entries.
    pub can_commit: bool,
    /// `None` if the node is down.
    pub node: Option<&'a Node>,
}

/// A cluster that has nodes now.
#[derive(Clone, Debug)]
pub struct ClusterFacts<'a> {
    pub id: ClusterId,
    /// The nodes that have entered it and have not left it.
    pub nodes: NodeSet,
    /// The node whose configuration counts: the leader, or else the node with the best log.
    pub speaker: NodeId,
    pub configuration: &'a Configuration,
    pub leader: Option<NodeId>,
    /// The merge that created it, as long as some of its nodes need merge snapshots.
    pub gathering: Option<&'a MergeDecision>,
}

#[derive(Clone, Debug)]
pub struct Facts<'a> {
    pub world: &'a World,
    pub now_us: u64,
    pub nodes: Vec<NodeFacts<'a>>,
    /// What pictures and sentences call the nodes.
    pub names: &'a NodeNames,
    /// The clusters that have nodes, in the order of their keys.
    pub clusters: Vec<ClusterFacts<'a>>,
    /// All clusters, including those that have ended.
    pub lineage: &'a Lineage,
    /// The merged clusters that some nodes have not entered yet, with their parents.
    pub joining: Table<ClusterId, Vec<ClusterId>>,
    pub flights: Vec<&'a Flight>,
    pub clients: Vec<&'a ClientView>,
    /// What the user's clients asked last, and what they were told.
    pub requests: &'a Requests,
    pub checks: &'a Checker,
    /// The groups of a partition. Each node is in one of them.
    pub partition: Option<&'a [NodeSet]>,
    pub cut_links: Vec<(NodeId, NodeId)>,
    /// The clusters that have just voted against a merge.
    pub refused: Vec<ClusterId>,
    /// The nodes that are involved in the latest violation, or two leaders with different values for a key.
    pub alarmed: NodeSet,
}

impl<'a> Facts<'a> {
    pub fn node(&self, id: NodeId) -> Option<&NodeFacts<'a>> {
        self.nodes.binary_search_by_key(&id, |node| node.id).ok().map(|place| &self.nodes[place])
    }

    pub fn cluster(&self, id: ClusterId) -> Option<&ClusterFacts<'a>> {
        self.clusters.iter().find(|cluster| cluster.id == id)
    }

    /// The entry at `index` on a node. It can be in the log of its cluster, or in the log of an earlier
    /// cluster before a split.
    pub fn entry(&self, node: &NodeFacts<'a>, index: Index) -> Option<&'a Entry> {
        if let Some(entry) = node.log.get(index) {
            return Some(entry);
        }
        let mut cluster = node.cluster?;
        while let Some(parent) = self.split_parent(cluster) {
            if let Some(entry) = node.disk.passed.get(&parent).and_then(|passed| passed.log.get(index)) {
                return Some(entry);
            }
            cluster = parent;
        }
        None
    }

    /// The cluster in which a node has its seat. A member without any data has one, too, because it counts for the quorum.
    pub fn seat(&self, node: &NodeFacts) -> Option<ClusterId> {
        let counts = |cluster: &&ClusterFacts| {
            !self.lineage.has_ended(cluster.id) && cluster.configuration.includes(node.id)
        };
        node.cluster.or_else(|| self.clusters.iter().find(counts).map(|cluster| cluster.id))
    }

    /// Divides these nodes into the sides of the partition.
    pub fn sides(&self, nodes: &NodeSet) -> Vec<NodeSet> {
        let Some(groups) = self.partition else { return vec![nodes.clone()] };
        groups.iter().map(|group| group.intersection(nodes)).filter(|side| !side.is_empty()).collect()
    }

    /// The cluster that `node` moves to when `cluster` ends.
    pub fn heir(&self, cluster: ClusterId, node: NodeId) -> Option<ClusterId> {
        self.lineage.children(cluster).find(|heir| heir.members.contains(node)).map(|heir| heir.cluster)
    }

    /// Whether a cluster has ended on a node, so that its nodes move to other clusters.
    pub fn has_heirs(&self, cluster: ClusterId) -> bool {
        self.lineage.children(cluster).next().is_some()
    }

    /// The cluster whose split created this one. Its entries are in front of this cluster's own in the log.
    fn split_parent(&self, cluster: ClusterId) -> Option<ClusterId> {
        if let [parent] = self.lineage.get(cluster)?.parents[..] { Some(parent) } else { None }
    }

    /// Whether clusters have titles. Plain Raft with one cluster does not need them.
    pub fn is_titled(&self) -> bool {
        self.clusters.len() > 1 || self.lineage.iter().any(|record| !record.parents.is_empty())
    }

    /// The cluster to which the entries of `epoch` in the log of `cluster` belong. After a split, it can be
    /// an earlier cluster.
    pub fn owner(&self, mut cluster: ClusterId, epoch: Epoch) -> ClusterId {
        while self.lineage.get(cluster).is_some_and(|record| record.epoch > epoch)
            && let Some(parent) = self.split_parent(cluster)
        {
            cluster = parent;
        }
        cluster
    }
}

/// The role of a node in the picture. `None` is a node that is down.
pub fn standing(node: Option<&Node>) -> Standing {
    let Some(node) = node else { return Standing::Down };
    match node.role() {
        Role::Spare => Standing::Spare,
        Role::Follower { leader } => Standing::Follower { leader: *leader },
        Role::PreCandidate { votes } | Role::Candidate { votes, .. } => {
            Standing::Candidate { votes: votes.clone(), quorum: node.election_quorum() }
        }
        Role::Leader(_) => Standing::Leader,
    }
}
