//! Computes which nodes can commit entries, which can become leader, and what prevents it.

use recraft_protocol::node::Node;
use recraft_protocol::quorum::Count;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::facts::{ClusterFacts, Facts, NodeFacts};
use crate::loyalty::Loyalty;

/// Why no node of a cluster can get the votes that it needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// Too few of these nodes are up.
    Down(Count),
    /// Enough nodes are up, but these are paused.
    Paused(NodeSet),
    /// A partition separates these nodes. `largest` of them are on the same side.
    Partition { count: Count, largest: usize },
    /// Several majorities are needed, and a partition separates them from each other.
    Apart,
    /// Too many single links are cut.
    Links,
}

/// Whether the node has all data of its cluster. After a merge, a node takes part only then.
pub(crate) fn has_data(node: &NodeFacts) -> bool {
    node.parts.is_none_or(|(held, of)| held == of)
}

/// Whether the node handles messages and timers.
pub(crate) const fn is_active(node: &NodeFacts) -> bool {
    node.node.is_some() && !node.paused
}

impl Facts<'_> {
    /// Whether messages from one node reach another.
    #[must_use]
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        let groups = self.partition.unwrap_or_default();
        let sides = groups.iter().filter(|group| group.contains(from) || group.contains(to));
        sides.count() < 2 && !self.cut_links.contains(&(from, to))
    }

    /// Whether messages pass between two nodes in both directions.
    pub fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        self.reaches(one, other) && self.reaches(other, one)
    }

    /// Whether this node is a leader that [can commit](recraft_sim::world::World::can_commit) entries.
    #[must_use]
    pub fn can_commit(&self, leader: NodeId) -> bool {
        self.node(leader).is_some_and(|node| node.can_commit)
    }

    /// Whether a cluster can commit entries if nobody helps it: with its leader, or with one that it will elect.
    #[must_use]
    pub fn cluster_can_commit(&self, cluster: ClusterId) -> bool {
        let Some(cluster) = self.cluster(cluster) else { return false };
        if cluster.leader.is_some_and(|leader| self.can_commit(leader)) {
            return true;
        }
        let loyal = Loyalty::of(self, cluster).followers;
        let votes = |node: &NodeFacts| has_data(node) && !loyal.contains(node.id);
        cluster.nodes.iter().any(|node| self.can_win(node, &votes))
    }

    /// The leader that cannot commit, and whose heartbeats prevent the election of another one.
    pub(crate) fn blocking_leader(&self, cluster: &ClusterFacts) -> Option<NodeId> {
        if self.cluster_can_commit(cluster.id) || !self.can_elect(cluster.id, None) {
            return None;
        }
        let leaders = Loyalty::of(self, cluster).leaders;
        leaders.iter().max_by_key(|&leader| self.node(leader).map(|leader| leader.at))
    }

    /// Whether the leader can write to a majority of each of these groups. A split waits until it can.
    #[must_use]
    pub fn reaches_majorities<'a>(
        &self,
        leader: NodeId,
        groups: impl IntoIterator<Item = &'a NodeSet>,
    ) -> bool {
        let reached = self.reached_by(leader, &has_data);
        groups.into_iter().all(|group| Count::majority(group).missing(&reached) == 0)
    }

    /// Whether the nodes of a cluster can elect a leader. `without` is a node that does not take part.
    #[must_use]
    pub fn can_elect(&self, cluster: ClusterId, without: Option<NodeId>) -> bool {
        let votes = |node: &NodeFacts| Some(node.id) != without && has_data(node);
        self.cluster(cluster)
            .is_some_and(|cluster| cluster.nodes.iter().any(|node| self.can_win(node, &votes)))
    }

    /// What prevents each node of a cluster from becoming leader. `None` if nothing does, or if a node still
    /// waits for data that other nodes have.
    pub(crate) fn obstacle(&self, cluster: &ClusterFacts) -> Option<Obstacle> {
        if cluster.nodes.iter().any(|node| self.can_win(node, &|_| true)) {
            return None;
        }
        let running = cluster.nodes.iter().filter_map(|node| self.running(node));
        let (_, latest) = running.max_by_key(|(facts, _)| facts.log.last())?;
        let counts = latest.election_quorum().0;
        // Nodes that have not entered this cluster yet will vote in it as soon as they enter it.
        let up: NodeSet = self.nodes.iter().filter(|node| node.node.is_some()).map(|node| node.id).collect();
        if let Some(count) = counts.iter().find(|count| count.missing(&up) > 0) {
            return Some(Obstacle::Down(count.clone()));
        }
        let active: NodeSet = self.nodes.iter().filter(|node| is_active(node)).map(|node| node.id).collect();
        if let Some(count) = counts.iter().find(|count| count.missing(&active) > 0) {
            return Some(Obstacle::Paused(count.of.intersection(&up).without(&active)));
        }
        let sides = self.sides(&active);
        let meets = |side: &NodeSet| counts.iter().all(|count| count.missing(side) == 0);
        if sides.iter().any(meets) {
            return Some(Obstacle::Links);
        }
        let is_divided = |count: &&Count| sides.iter().all(|side| count.missing(side) > 0);
        Some(counts.iter().find(is_divided).map_or(Obstacle::Apart, |count| Obstacle::Partition {
            largest: sides.iter().map(|side| side.intersection(&count.of).len()).max().unwrap_or(0),
            count: count.clone(),
        }))
    }

    /// The sides of a cluster that have no quorum: their nodes can neither elect a leader nor commit an
    /// entry. The whole cluster is one side if no partition divides it.
    pub fn without_quorum(&self, cluster: ClusterId) -> Vec<NodeSet> {
        let Some(cluster) = self.cluster(cluster).filter(|one| !self.lineage.has_ended(one.id)) else {
            return Vec::new();
        };
        let leads = |node| cluster.leader == Some(node) && self.can_commit(node);
        let has_quorum =
            |side: &NodeSet| side.iter().any(|node| leads(node) || self.can_win(node, &|_| true));
        let mut sides = self.sides(&cluster.nodes);
        sides.retain(|side| !has_quorum(side));
        sides
    }

    /// Whether a node can win an election with the votes of the nodes that fulfil a condition. A node votes
    /// only for a candidate whose log is as up to date as its own.
    fn can_win(&self, candidate: NodeId, votes: &dyn Fn(&NodeFacts) -> bool) -> bool {
        let Some((facts, node)) = self.running(candidate) else { return false };
        let votes = |voter: &NodeFacts| votes(voter) && voter.log.last() <= facts.log.last();
        is_active(facts)
            && votes(facts)
            && !node.configuration().learners.contains(candidate)
            && node.election_quorum().is_met_by(&self.reached_by(candidate, &votes))
    }

    pub(crate) fn running(&self, id: NodeId) -> Option<(&NodeFacts<'_>, &Node)> {
        let facts = self.node(id)?;
        Some((facts, facts.node?))
    }

    /// The active nodes that are connected to this one and fulfil a condition, including this node.
    pub(crate) fn reached_by(&self, from: NodeId, condition: &dyn Fn(&NodeFacts) -> bool) -> NodeSet {
        self.connected_to(from, &|node| is_active(node) && condition(node))
    }

    /// The same with the nodes that are paused.
    pub(crate) fn connected_to(&self, from: NodeId, condition: &dyn Fn(&NodeFacts) -> bool) -> NodeSet {
        let is_reached = |node: &&NodeFacts| node.node.is_some() && self.are_connected(from, node.id);
        self.nodes.iter().filter(is_reached).filter(|node| condition(node)).map(|node| node.id).collect()
    }
}
