//! Computes which nodes can commit entries, and which can become leader, if logs and configurations stay as they are.
//!
//! The conditions of scenarios have this meaning. It is no forecast: for that, see [`crate::diagnosis`].

use recraft_protocol::node::Node;
use recraft_protocol::quorum::Count;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::steps::Phase;

use crate::facts::{Facts, NodeFacts};
use crate::loyalty::loyal_followers;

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
        let loyal = loyal_followers(self, cluster);
        let votes = |node: &NodeFacts| has_data(node) && !loyal.contains(node.id);
        cluster.nodes.iter().any(|node| self.can_win(node, &votes))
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

    /// The sides of a cluster that have no quorum: their nodes can neither elect a leader nor commit an
    /// entry. The whole cluster is one side if no partition divides it.
    pub fn without_quorum(&self, cluster: ClusterId) -> Vec<NodeSet> {
        let Some(cluster) = self.cluster(cluster).filter(|one| !self.lineage.has_ended(one.id)) else {
            return Vec::new();
        };
        let leader = Phase::under_leader(self.world, cluster.id).and(cluster.leader);
        let has_quorum = |side: &NodeSet| {
            let is_electable = |node: &Node| {
                // A member that has not entered the cluster yet is in none of its sides.
                let is_here = side.contains(node.id())
                    || (!cluster.nodes.contains(node.id())
                        && side.iter().any(|own| self.are_connected(own, node.id())));
                is_here && self.world.is_or_becomes_electable(node, cluster.id)
            };
            leader.is_some_and(|leader| side.contains(leader)) || self.world.active_nodes().any(is_electable)
        };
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
