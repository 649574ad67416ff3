//! How a client searches for the leader, from [`Edition::PATIENCE`](recraft_protocol::edition::Edition::PATIENCE) on.
//!
//! - The client asks the members of the key's cluster, and then all other nodes. This is one *round*. The seed chooses
//!   the order, so that the names of the nodes do not decide how long the search takes.
//! - It leaves out a node that has just been silent, even if a hint names this node. But only a message may have been
//!   lost, so it asks this node again after a few tries.
//! - It does not follow a hint back to a node whose hint it has just followed.

use std::hash::Hash;

use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet};

use crate::hash::stable_hash;

/// For how many tries a client leaves out a silent node. If the node is silent again, it is twice as many.
const TRIES_WITHOUT_SILENT_NODE: u32 = 3;

/// What a client has learned about the nodes during one request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct LeaderSearch {
    /// Decides the order of the nodes.
    order: u64,
    /// The node whose response the client waits for. `None` during a pause.
    awaited: Option<NodeId>,
    /// The nodes that it has asked in this round.
    round: NodeSet,
    /// The nodes that it has asked since its last pause.
    path: NodeSet,
    /// The nodes to which it has gone after the response *wrong shard*.
    owners: NodeSet,
    /// The nodes that were silent, and for how many more tries it leaves each one out.
    silent: Table<NodeId, u32>,
}

impl LeaderSearch {
    /// The order of the nodes depends only on `seed`. It does not draw from the generator of the run, so it does not
    /// change the timers of the nodes.
    pub(crate) fn new(seed: &impl Hash) -> Self {
        Self { order: stable_hash(seed), ..Self::default() }
    }

    pub(crate) fn note_request(&mut self, node: NodeId) {
        self.awaited = Some(node);
        self.round.insert(node);
        self.path.insert(node);
        for tries in self.silent.values_mut() {
            *tries = tries.saturating_sub(1);
        }
    }

    pub(crate) const fn note_response(&mut self) {
        self.awaited = None;
    }

    /// The client's timer has run out. Either its pause has ended, or the node that it asked is silent.
    pub(crate) fn note_timer(&mut self) {
        self.path = NodeSet::new();
        if let Some(node) = self.awaited.take() {
            let factor = if self.silent.contains_key(&node) { 2 } else { 1 };
            self.silent.insert(node, factor * TRIES_WITHOUT_SILENT_NODE);
        }
    }

    /// Whether the client may ask this node now.
    pub(crate) fn may_ask(&self, node: NodeId) -> bool {
        let is_left_out = self.silent.get(&node).is_some_and(|tries| *tries > 0);
        !is_left_out && !self.path.contains(node)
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
        let member = self.first_of(&members.without(&self.round), None);
        member.or_else(|| self.first_of(&all.without(&self.round), None))
    }
}
