//! How a client searches for the leader.
//!
//! - The client asks the members of the key's cluster, and then all other nodes, the *strangers*. This is one *round*. The
//!   seed chooses the order, so that the names of the nodes do not decide how long the search takes.
//! - It leaves out a node that has just been silent. But only a message may have been lost, so it asks this node again after
//!   a few tries, or if another node names it as the leader.
//! - After each silence, the members that have responded may know more. So it asks them again before the next stranger.
//! - It does not follow a hint back to a node whose hint it has just followed.
//!
//! Without [`LabCorrection::ClientsReturnToMembers`], it follows no hint to a node that it leaves out, and asks all strangers
//! in a row.

use std::hash::Hash;

use recraft_protocol::edition::Edition;
use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet};

use crate::edition::LabCorrection;
use crate::hash::stable_hash;

/// For how many tries a client leaves out a silent node. If the node is silent again, it is twice as many.
const TRIES_WITHOUT_SILENT_NODE: u32 = 3;
/// A node that was silent more often than this has probably crashed, even if others still name it as the leader.
const SILENCES_BY_CHANCE: u32 = 2;

/// What a client has learned about the nodes during one request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct LeaderSearch {
    /// Decides the order of the nodes.
    order: u64,
    /// Whether the edition has [`LabCorrection::ClientsReturnToMembers`].
    returns_to_members: bool,
    /// The node whose response the client waits for. `None` during a pause.
    awaited: Option<NodeId>,
    /// The nodes that it has asked in this round.
    round: NodeSet,
    /// The nodes that it has asked since its last pause.
    path: NodeSet,
    /// The nodes to which it has gone after the response *wrong shard*.
    owners: NodeSet,
    silent: Table<NodeId, Silence>,
    /// The nodes that have responded to their last request.
    responding: NodeSet,
    /// Those of them that it has not asked since the last silence.
    ask_again: NodeSet,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Silence {
    /// How often the node was silent.
    times: u32,
    /// For how many more tries the client leaves it out.
    tries_left: u32,
}

impl LeaderSearch {
    /// The order of the nodes depends only on `seed`. It does not draw from the generator of the run, so it does not
    /// change the timers of the nodes.
    pub(crate) fn new(seed: &impl Hash, edition: Edition) -> Self {
        let returns_to_members = LabCorrection::ClientsReturnToMembers.is_in(edition);
        Self { order: stable_hash(seed), returns_to_members, ..Self::default() }
    }

    pub(crate) fn note_request(&mut self, node: NodeId) {
        self.awaited = Some(node);
        self.round.insert(node);
        self.path.insert(node);
        self.responding.remove(node);
        self.ask_again.remove(node);
        for silence in self.silent.values_mut() {
            silence.tries_left = silence.tries_left.saturating_sub(1);
        }
    }

    pub(crate) fn note_response(&mut self, from: NodeId) {
        self.awaited = None;
        self.responding.insert(from);
    }

    /// The client's timer has run out. Either its pause has ended, or the node that it asked is silent.
    pub(crate) fn note_timer(&mut self) {
        self.path = NodeSet::new();
        let Some(node) = self.awaited.take() else { return };
        let silence = self.silent.or_default(node);
        silence.times = silence.times.saturating_add(1);
        silence.tries_left = silence.times.min(2) * TRIES_WITHOUT_SILENT_NODE;
        self.ask_again = self.responding.clone();
    }

    /// Whether the client may ask this node now, without a hint.
    fn may_ask(&self, node: NodeId) -> bool {
        let is_left_out = self.silent.get(&node).is_some_and(|silence| silence.tries_left > 0);
        !is_left_out && !self.path.contains(node)
    }

    /// Whether the client follows a hint to this node.
    pub(crate) fn follows_hint_to(&self, node: NodeId) -> bool {
        self.may_ask(node) || (self.was_silent_by_chance(node) && !self.path.contains(node))
    }

    fn was_silent_by_chance(&self, node: NodeId) -> bool {
        self.returns_to_members
            && self.silent.get(&node).is_some_and(|silence| silence.times <= SILENCES_BY_CHANCE)
    }

    /// The first of these nodes that the client may ask now. The known leader comes before all others.
    fn first_of(&self, nodes: &NodeSet, leader: Option<NodeId>) -> Option<NodeId> {
        let place = |&node: &NodeId| (Some(node) != leader, stable_hash(&(self.order, node)));
        nodes.iter().filter(|&node| self.may_ask(node)).min_by_key(place)
    }

    /// The member to ask after the response *wrong shard*. It is another one each time, because some may have left.
    pub(crate) fn next_owner(&mut self, members: &NodeSet, leader: Option<NodeId>) -> Option<NodeId> {
        let node = self.first_of(&members.without(&self.owners), leader)?;
        self.owners.insert(node);
        if members.is_subset(&self.owners) {
            self.owners = NodeSet::new();
        }
        Some(node)
    }

    /// The node to ask without a hint. `None` if the client leaves out all nodes.
    pub(crate) fn next(
        &mut self,
        members: &NodeSet,
        leader: Option<NodeId>,
        all: &NodeSet,
    ) -> Option<NodeId> {
        // Another client may have found the leader since this one asked it.
        if let Some(leader) = leader.filter(|&leader| self.may_ask(leader)) {
            return Some(leader);
        }
        if let Some(node) = self.next_in_round(members, all) {
            return Some(node);
        }
        self.round = NodeSet::new();
        self.next_in_round(members, all)
    }

    fn next_in_round(&self, members: &NodeSet, all: &NodeSet) -> Option<NodeId> {
        if let Some(member) = self.first_of(&members.without(&self.round), None) {
            return Some(member);
        }
        let stranger = self.first_of(&all.without(&self.round), None)?;
        if !self.returns_to_members {
            return Some(stranger);
        }
        self.member_to_ask_again(members).or(Some(stranger))
    }

    fn member_to_ask_again(&self, members: &NodeSet) -> Option<NodeId> {
        if members.len() == 1
            && let Some(only) = members.first()
            && !self.responding.contains(only)
            && self.was_silent_by_chance(only)
        {
            return Some(only); // No other member could name it as the leader.
        }
        self.first_of(&members.intersection(&self.ask_again), None)
    }
}
