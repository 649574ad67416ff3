//! Whether a leader can commit. The conditions of scenarios, the headline and the measures all ask here.

use recraft_protocol::config::{ConfigEntry, Configuration, Stage};
use recraft_protocol::membership::{leave_joint, next_step};
use recraft_protocol::message::Body;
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
    ///
    /// They need not be a quorum yet. Earlier acknowledgements can complete a step of a reconfiguration, and the next step can
    /// have a smaller quorum.
    #[must_use]
    pub fn commits_with(&self, leader: &Node, answering: &NodeSet) -> bool {
        if leader.commit_quorum().is_met_by(answering) {
            return true;
        }
        let Some((index, _)) = leader.configurations().last() else { return false };
        let Some(next) = next_configuration(leader) else { return false };
        next.commit_quorum(leader.id()).is_met_by(answering)
            && self.commits_entry_with(leader, *index, answering)
    }

    /// The same for an entry in its log. A node that has acknowledged it counts, even if it has failed since.
    #[must_use]
    pub fn commits_entry_with(&self, leader: &Node, index: Index, answering: &NodeSet) -> bool {
        // An entry of an earlier term is committed only with one of the leader's own.
        let mut entries = leader.log().slice(index, leader.log().last().index);
        let Some(own) = entries.find(|entry| entry.id.at == leader.at()) else { return false };
        leader.commit_quorum().is_met_by(&answering.union(&self.acknowledgers(leader, own.id.index)))
    }

    /// The followers whose acknowledgement of an entry has reached their leader, or is on its way.
    fn acknowledgers(&self, leader: &Node, index: Index) -> NodeSet {
        let Role::Leader(leading) = leader.role() else { return NodeSet::new() };
        let known = leading.progress.iter().filter(|(_, progress)| progress.matched >= index);
        let mut nodes: NodeSet = known.map(|(&node, _)| node).collect();
        for flight in self.flights().filter(|flight| flight.fate == Fate::Arrives) {
            if let Cargo::Message(message) = &flight.cargo
                && matches!(message.body, Body::AppendAccepted { matched, .. } if matched >= index)
                && message.to == leader.id()
                && message.at == leader.at()
            {
                nodes.insert(message.from);
            }
        }
        nodes
    }
}

/// The configuration that a leader appends by itself as soon as its present one is committed.
fn next_configuration(leader: &Node) -> Option<Configuration> {
    let config = leader.configuration();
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
