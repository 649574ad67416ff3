//! Whether a leader can commit. The conditions of scenarios, the headline and the measures all ask here.

use recraft_protocol::node::Node;
use recraft_protocol::types::{NodeId, NodeSet};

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
        leader.commit_quorum().is_met_by(&nodes)
    }
}
