//! All servers of a world.
//!
//! The page copies the world for each button, to try its command. A command changes few servers. So copies share each
//! server until one of them changes it.

use std::sync::Arc;

use recraft_protocol::table::Table;
use recraft_protocol::types::NodeId;

use crate::server::Server;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Servers(Table<NodeId, Arc<Server>>);

impl Servers {
    /// Adds a server, unless there is one with its id.
    pub(crate) fn add(&mut self, server: Server) {
        self.0.or_insert_with(server.id(), || Arc::new(server));
    }

    pub(crate) const fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn contains(&self, node: NodeId) -> bool {
        self.0.contains_key(&node)
    }

    pub(crate) fn get(&self, node: NodeId) -> Option<&Server> {
        self.0.get(&node).map(Arc::as_ref)
    }

    pub(crate) fn get_mut(&mut self, node: NodeId) -> Option<&mut Server> {
        self.0.get_mut(&node).map(Arc::make_mut)
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> {
        self.0.keys().copied()
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &Server> {
        self.0.values().map(Arc::as_ref)
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Server> {
        self.0.values_mut().map(Arc::make_mut)
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::node::Node;
    use recraft_protocol::settings::Settings;

    use super::*;

    #[test]
    fn a_copy_shares_only_the_servers_that_it_has_not_changed() {
        let mut servers = Servers::default();
        for id in [1, 2] {
            servers.add(Server::new(Node::spare(NodeId(id), Settings::default())));
        }
        let mut copy = servers.clone();
        copy.get_mut(NodeId(1)).unwrap();
        let is_shared = |id| std::ptr::eq(servers.get(NodeId(id)).unwrap(), copy.get(NodeId(id)).unwrap());
        assert_eq!([1, 2].map(is_shared), [false, true]);
    }
}
