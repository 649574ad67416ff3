//! Whether a leader can commit. The conditions of scenarios, the headline and the measures all ask here.

use recraft_protocol::config::{ConfigEntry, Configuration, Stage};
use recraft_protocol::io::Input;
use recraft_protocol::membership::{leave_joint, next_step};
use recraft_protocol::message::{Body, Message};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{Index, NodeId, NodeSet};

use crate::flight::{Cargo, Fate};
use crate::server::Server;
use crate::world::World;

impl World {
    /// Whether this node is a leader that can commit an entry: a quorum gets its messages, accepts them, and can answer.
    ///
    /// A paused node does not count. A held message does, because it is only late.
    #[must_use]
    pub fn can_commit(&self, leader: NodeId) -> bool {
        let Some(leader) = self.server(leader).and_then(Server::node) else { return false };
        if !leader.is_leader() || self.is_paused(leader.id()) {
            return false;
        }
        let acknowledges = |other: &&Node| {
            !self.is_paused(other.id())
                && other.at() <= leader.at()
                && other.durable().exchange.is_none()
                && self.can_reach(leader.id(), other.id())
                && self.can_reach(other.id(), leader.id())
        };
        let nodes: NodeSet =
            self.servers().filter_map(Server::node).filter(acknowledges).map(Node::id).collect();
        self.commits_with(leader, &nodes)
    }

    /// Whether a leader can commit a new entry if only these nodes answer it from now on.
    #[must_use]
    pub fn commits_with(&self, leader: &Node, answering: &NodeSet) -> bool {
        self.is_or_becomes_quorum(answering, leader, answering)
    }

    /// The same for an entry in its log. A node that has acknowledged it counts, even if it has failed since.
    #[must_use]
    pub fn commits_entry_with(&self, leader: &Node, index: Index, answering: &NodeSet) -> bool {
        let Some(index) = counted_index(leader, index) else { return false };
        self.is_or_becomes_quorum(&self.acknowledgers(leader, index, 0, answering), leader, answering)
    }

    /// The same for a read that waits for this round of heartbeats.
    #[must_use]
    pub fn confirms_read_with(&self, leader: &Node, round: u32, answering: &NodeSet) -> bool {
        leader.has_committed_in_term()
            && self.is_or_becomes_quorum(&self.acknowledgers(leader, 0, round, answering), leader, answering)
    }

    /// Whether these nodes are a quorum now, or in the next step of a reconfiguration. That step can have a smaller quorum. It
    /// counts if earlier acknowledgements complete the present one, together with the nodes that are `answering`.
    fn is_or_becomes_quorum(&self, nodes: &NodeSet, leader: &Node, answering: &NodeSet) -> bool {
        let quorum = leader.commit_quorum();
        if quorum.is_met_by(nodes) {
            return true;
        }
        let Some(next) = next_configuration(leader) else { return false };
        let Some((index, _)) = leader.configurations().last() else { return false };
        let Some(index) = counted_index(leader, *index) else { return false };
        next.commit_quorum(leader.id()).is_met_by(nodes)
            && quorum.is_met_by(&self.acknowledgers(leader, index, 0, answering))
    }

    /// The nodes that are `answering`, and the followers that have acknowledged this index and this round. It is enough that
    /// their answers are on the way, or wait for the leader's disk.
    fn acknowledgers(&self, leader: &Node, index: Index, round: u32, answering: &NodeSet) -> NodeSet {
        let mut nodes = answering.clone();
        let Role::Leader(leading) = leader.role() else { return nodes };
        for (&node, progress) in leading.progress.iter() {
            if progress.matched >= index && progress.round >= round {
                nodes.insert(node);
            }
        }
        for message in self.messages_due(leader.id()) {
            if let Body::AppendAccepted { matched, round: answered, .. } = message.body
                && matched >= index
                && answered >= round
                && message.at == leader.at()
            {
                nodes.insert(message.from);
            }
        }
        nodes
    }

    /// The messages that a running node has not handled yet: those that wait for its disk, and those that will arrive.
    #[must_use]
    pub fn messages_due(&self, node: NodeId) -> Vec<&Message> {
        let mut messages = Vec::new();
        for input in self.disks.inputs(node) {
            if let Input::Message(message) = input {
                messages.push(message);
            }
        }
        for flight in self.flights() {
            if let Cargo::Message(message) = &flight.cargo
                && message.to == node
                && flight.fate == Fate::Arrives
            {
                messages.push(message);
            }
        }
        messages
    }
}

/// The index whose copies a leader counts to commit this one. An entry of an earlier term is committed only with one of its own.
fn counted_index(leader: &Node, index: Index) -> Option<Index> {
    let mut entries = leader.log().slice(index, leader.log().last().index);
    Some(entries.find(|entry| entry.id.at == leader.at())?.id.index)
}

/// The configuration that a leader appends by itself as soon as its present one is committed.
fn next_configuration(leader: &Node) -> Option<Configuration> {
    let config = leader.configuration();
    if !config.members.contains(leader.id()) {
        // It leaves the cluster instead.
        return None;
    }
    let entry = match &config.stage {
        Stage::Changing { target } => {
            next_step(leader.settings().extensions.membership, &config.members, config.quorum, target)?
        }
        Stage::Joint { new, .. } => leave_joint(new),
        Stage::SplitEntering(plan) => ConfigEntry::SplitNew(plan.clone()),
        _ => return None,
    };
    Some(config.after(&entry))
}
