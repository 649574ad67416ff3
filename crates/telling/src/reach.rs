//! Computes which nodes can commit entries, which can become leader, and what prevents it.

use recraft_protocol::node::Node;
use recraft_protocol::quorum::Count;
use recraft_protocol::settings::Reads;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::facts::{ClusterFacts, Facts, NodeFacts};

/// Why no node of a cluster can get the votes that it needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// Too few of these nodes are up.
    Down(Count),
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

impl Facts<'_> {
    /// Whether messages from one node reach another.
    #[must_use]
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.sides(&NodeSet::from_iter([from, to])).len() < 2 && !self.cut_links.contains(&(from, to))
    }

    /// Whether messages pass between two nodes in both directions.
    pub fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        self.reaches(one, other) && self.reaches(other, one)
    }

    /// Whether this leader can commit entries: enough nodes are up and connected to it, and none of them is
    /// in a later term.
    #[must_use]
    pub fn can_commit(&self, leader: NodeId) -> bool {
        let Some((facts, node)) = self.running(leader) else { return false };
        let accepts = |other: &NodeFacts| has_data(other) && other.at <= facts.at;
        node.commit_quorum().is_met_by(&self.reached_by(leader, &accepts))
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

    /// Whether a leader without a quorum will be replaced. Nodes that still get its heartbeats do not start an
    /// election.
    pub(crate) fn is_replaceable(&self, leader: &Node) -> bool {
        let extensions = &leader.settings().extensions;
        if extensions.check_quorum {
            return true;
        }
        let others = || self.nodes.iter().filter(|node| node.node.is_some() && node.id != leader.id());
        let misses_it = |node: &NodeFacts| node.id != leader.id() && !self.reaches(leader.id(), node.id);
        if extensions.pre_vote || extensions.reads == Reads::Lease {
            // A node that hears from the leader refuses its vote.
            return others().any(|node| self.can_win(node.id, &misses_it));
        }
        // The others learn of the later term when a node asks them for votes. Then they leave the leader, too.
        let mut free: NodeSet = others().filter(|node| misses_it(node)).map(|node| node.id).collect();
        loop {
            let is_asked = |node: &&NodeFacts| {
                !free.contains(node.id) && free.iter().any(|asks| self.reaches(asks, node.id))
            };
            let Some(next) = others().find(is_asked).map(|node| node.id) else { break };
            free.insert(next);
        }
        free.iter().any(|node| self.can_win(node, &|_| true))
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
        let sides = self.sides(&up);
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
        votes(facts)
            && !node.configuration().learners.contains(candidate)
            && node.election_quorum().is_met_by(&self.reached_by(candidate, &votes))
    }

    pub(crate) fn running(&self, id: NodeId) -> Option<(&NodeFacts<'_>, &Node)> {
        let facts = self.node(id)?;
        Some((facts, facts.node?))
    }

    /// The running nodes that are connected to this one and fulfil a condition, including this node.
    pub(crate) fn reached_by(&self, from: NodeId, condition: &dyn Fn(&NodeFacts) -> bool) -> NodeSet {
        let is_reached = |node: &&NodeFacts| node.node.is_some() && self.are_connected(from, node.id);
        self.nodes.iter().filter(is_reached).filter(|node| condition(node)).map(|node| node.id).collect()
    }
}
