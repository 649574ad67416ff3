//! How many more crashes a cluster survives.
//!
//! Usually, it is enough to count the members that are running. With cut links, it matters which nodes crash: the only node
//! that reaches a quorum may be one of them. Then this module tries the combinations.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::order::Order;

use crate::chances::Reserve;
use crate::facts::{Facts, Standing};
use crate::reach::has_data;

/// How many combinations of crashes are tried at most. This is enough for any cuts between 12 nodes, and for a few cuts in
/// a large cluster.
pub const COMBINATIONS_MAX: usize = 4_096;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Survival {
    /// The number of running members decides.
    Counted(Reserve),
    /// All nodes are down.
    AllDown,
    /// Enough members are running, but the cluster cannot commit even now.
    Stopped,
    /// Because of cut links, it cannot commit if these nodes crash. It survives each smaller number of crashes.
    StoppedBy(NodeSet),
    /// The cut links allow too many combinations.
    Unknown,
}

impl Survival {
    /// How many more nodes can crash, whichever they are.
    #[must_use]
    pub fn crashes(&self) -> Option<usize> {
        match self {
            Self::Counted(reserve) => reserve.spare(),
            Self::StoppedBy(nodes) => Some(nodes.len() - 1),
            Self::AllDown | Self::Stopped | Self::Unknown => None,
        }
    }
}

impl Facts<'_> {
    /// A paused node does not help the cluster, as in [`Self::cluster_can_commit`].
    #[must_use]
    pub fn survival(&self, cluster: ClusterId) -> Survival {
        if self.reserve(cluster).is_none() {
            return Survival::AllDown;
        }
        let paused: NodeSet = self.nodes.iter().filter(|node| node.paused).map(|node| node.id).collect();
        let active = self.after_crash_of(&paused);
        let Some(reserve) = active.reserve(cluster) else { return Survival::Stopped };
        let Some(spare) = reserve.spare() else { return Survival::Counted(reserve) };
        if !self.cluster_can_commit(cluster) {
            return Survival::Stopped;
        }
        let nodes = self.cluster(cluster).map_or_else(NodeSet::new, |cluster| cluster.nodes.clone());
        let running: NodeSet = nodes.iter().filter(|&node| active.running(node).is_some()).collect();
        if !self.cut_links.iter().any(|&(from, to)| running.contains(from) && running.contains(to)) {
            return Survival::Counted(reserve);
        }
        let Some(combinations) = self.combinations(&running, spare) else { return Survival::Unknown };
        let stops = |crashed: &NodeSet| !self.after_crash_of(crashed).cluster_can_commit(cluster);
        combinations.into_iter().find(stops).map_or(Survival::Counted(reserve), Survival::StoppedBy)
    }

    /// The different ways in which at most `most` of these nodes can crash, the smallest first. `None` if there are too many.
    fn combinations(&self, running: &NodeSet, most: usize) -> Option<Vec<NodeSet>> {
        let mut combinations = vec![NodeSet::new()];
        for alike in self.groups_of_alike_nodes(running) {
            for mut crashed in combinations.clone() {
                for &node in alike.iter().take(most - crashed.len()) {
                    crashed.insert(node);
                    combinations.push(crashed.clone());
                }
            }
            if combinations.len() > COMBINATIONS_MAX {
                return None;
            }
        }
        combinations.order_by_key(NodeSet::len);
        Some(combinations)
    }

    fn groups_of_alike_nodes(&self, running: &NodeSet) -> Vec<Vec<NodeId>> {
        let mut groups: Vec<Vec<NodeId>> = Vec::new();
        for node in running.iter() {
            match groups.iter_mut().find(|group| self.are_alike(group[0], node, running)) {
                Some(group) => group.push(node),
                None => groups.push(vec![node]),
            }
        }
        groups
    }

    /// Whether it does not matter which of these two nodes crashes.
    fn are_alike(&self, one: NodeId, other: NodeId, running: &NodeSet) -> bool {
        let (Some((a, node)), Some((b, _))) = (self.running(one), self.running(other)) else { return false };
        let has_same_state =
            a.standing == b.standing && a.at == b.at && a.log.last() == b.log.last() && a.parts == b.parts;
        let has_same_seat =
            node.election_quorum().0.iter().all(|count| count.of.contains(one) == count.of.contains(other));
        let has_same_links = |third: NodeId| {
            self.reaches(one, third) == self.reaches(other, third)
                && self.reaches(third, one) == self.reaches(third, other)
        };
        has_same_state
            && has_same_seat
            && self.reaches(one, other) == self.reaches(other, one)
            && running.iter().filter(|&third| third != one && third != other).all(has_same_links)
    }

    /// These facts, as far as they decide who can commit or win an election after the crash of these nodes.
    fn after_crash_of(&self, crashed: &NodeSet) -> Self {
        let mut after = self.clone();
        for node in after.nodes.iter_mut().filter(|node| crashed.contains(node.id)) {
            node.node = None;
            node.standing = Standing::Down;
        }
        for place in 0..after.nodes.len() {
            if after.nodes[place].can_commit {
                after.nodes[place].can_commit = after.still_commits(after.nodes[place].id);
            }
        }
        after
    }

    fn still_commits(&self, leader: NodeId) -> bool {
        let Some((facts, node)) = self.running(leader) else { return false };
        let acknowledging = self.reached_by(leader, &|other| has_data(other) && other.at <= facts.at);
        self.world.commits_with(node, &acknowledging)
    }
}
