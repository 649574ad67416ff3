//! The one reading of what a cluster does at the moment.
//!
//! The headline, the inspector, the quorums, the offers and the states on the stage describe the same
//! [`Situation`], each in its own words. So they cannot contradict each other.

use std::cmp::Reverse;

use recraft_protocol::config::Stage;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{EpochTerm, NodeId, NodeSet};

use crate::facts::{ClusterFacts, Facts, NodeFacts, Standing};
use crate::reach::Obstacle;

/// What a cluster does, or what it lacks. Clients get responses only in the last two situations.
pub enum Situation<'a> {
    /// Its epoch has ended, but some of its nodes have not moved to their new clusters yet.
    Ended,
    AllDown,
    /// No node can commit an entry, and no node can become leader.
    NoQuorum(Obstacle),
    /// It is the result of a merge, and too few of its nodes have all data for an election.
    Gathering,
    /// Its leader is paused or does not reach a quorum, although the other nodes could elect a new one. If `is_heard`, they
    /// never do that, because they still get its heartbeats.
    Powerless {
        leader: NodeId,
        is_heard: bool,
    },
    /// Nodes ask for votes. The candidate with the most votes comes first.
    Electing(Vec<Candidate<'a>>),
    /// Nodes ask for votes, but none of them can win in this term.
    Undecided(Vec<Candidate<'a>>),
    /// No node asks for votes yet. `lost` is the leader that has crashed, if its followers still know it.
    Leaderless {
        lost: Option<NodeId>,
    },
    /// The leader carries out a reconfiguration.
    Changing {
        leader: &'a Node,
    },
    Working {
        leader: &'a Node,
    },
}

impl<'a> Situation<'a> {
    #[must_use]
    pub fn of(facts: &'a Facts, cluster: &ClusterFacts) -> Self {
        if facts.lineage.has_ended(cluster.id) {
            return Self::Ended;
        }
        let members = members(facts, cluster);
        if members.iter().all(|node| node.node.is_none()) {
            return Self::AllDown;
        }
        let leader = cluster.leader.and_then(|leader| facts.node(leader)?.node);
        if let Some(leader) = leader.filter(|leader| facts.can_commit(leader.id())) {
            let is_stable = cluster.configuration.stage == Stage::Stable && cluster.gathering.is_none();
            return if is_stable { Self::Working { leader } } else { Self::Changing { leader } };
        }
        if let Some(obstacle) = facts.obstacle(cluster) {
            return Self::NoQuorum(obstacle);
        }
        if let Some(leader) = facts.blocking_leader(cluster) {
            return Self::Powerless { leader, is_heard: true };
        }
        // As soon as another node is in a later term, this leader does not matter any more.
        let is_latest =
            |leader: &&Node| members.iter().all(|node| node.node.is_none() || node.at <= leader.at());
        if let Some(leader) = leader.filter(is_latest) {
            return Self::Powerless { leader: leader.id(), is_heard: false };
        }
        let candidates = candidates(facts, &members);
        if candidates.iter().any(|candidate| candidate.can_win) {
            return Self::Electing(candidates);
        }
        if !candidates.is_empty() {
            return Self::Undecided(candidates);
        }
        if !facts.can_elect(cluster.id, None) {
            return Self::Gathering;
        }
        Self::Leaderless { lost: members.iter().find_map(|node| lost(facts, node)) }
    }

    /// The leader, if it can commit entries. Without it, the cluster cannot carry out any request.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        match self {
            Self::Changing { leader } | Self::Working { leader } => Some(leader.id()),
            _ => None,
        }
    }
}

/// The nodes that are in a cluster.
pub(crate) fn members<'a>(facts: &'a Facts, cluster: &ClusterFacts) -> Vec<&'a NodeFacts<'a>> {
    cluster.nodes.iter().filter_map(|node| facts.node(node)).collect()
}

/// The leader that this node follows, if it is down.
fn lost(facts: &Facts, node: &NodeFacts) -> Option<NodeId> {
    let Standing::Follower { leader: Some(leader) } = node.standing else { return None };
    facts.node(leader).filter(|leader| leader.node.is_none()).map(|leader| leader.id)
}

/// A candidate in the latest term.
pub struct Candidate<'a> {
    pub id: NodeId,
    pub at: EpochTerm,
    pub votes: &'a NodeSet,
    pub quorum: &'a Quorum,
    /// The members that do not vote for it, or cannot.
    pub will_not: NodeSet,
    pub can_win: bool,
}

/// The candidates in the latest term. The candidate with the most votes comes first.
pub(crate) fn candidates<'a>(facts: &Facts, members: &[&'a NodeFacts]) -> Vec<Candidate<'a>> {
    let up = running(members);
    let candidate = |node: &&'a NodeFacts| {
        let Standing::Candidate { votes, quorum } = &node.standing else { return None };
        let id = node.id;
        let at = node.at;
        let lost = members.iter().filter(|voter| !could_vote(facts, voter, at, id));
        let will_not: NodeSet = lost.map(|voter| voter.id).collect();
        let can_win = quorum.is_met_by(&up.without(&will_not).union(votes));
        Some(Candidate { id, at, votes, quorum, will_not, can_win })
    };
    let mut candidates: Vec<Candidate> = members.iter().filter_map(candidate).collect();
    let newest = candidates.iter().map(|candidate| candidate.at).max();
    candidates.retain(|candidate| Some(candidate.at) == newest);
    candidates.sort_by_key(|candidate| (Reverse(candidate.votes.len()), candidate.id));
    candidates
}

/// The members that are up.
pub(crate) fn running(members: &[&NodeFacts]) -> NodeSet {
    members.iter().filter(|node| node.node.is_some()).map(|node| node.id).collect()
}

/// Whether this node has voted for the candidate in this term, or can still do so.
fn could_vote(facts: &Facts, voter: &NodeFacts, at: EpochTerm, candidate: NodeId) -> bool {
    if voter.paused {
        return false;
    }
    let has_refused = match facts.node(candidate).and_then(|candidate| candidate.node).map(Node::role) {
        Some(Role::Candidate { refusals, .. }) => refusals.contains(voter.id),
        // In a Pre-Vote, nodes only say whether they would vote. They can still vote differently.
        Some(Role::PreCandidate { .. }) => return facts.are_connected(voter.id, candidate),
        _ => false,
    };
    let voted = if voter.at == at { voter.node.and_then(Node::voted_for) } else { None };
    let may = voter.at <= at && voted.is_none_or(|voted| voted == candidate);
    may && !has_refused && facts.are_connected(voter.id, candidate)
}
