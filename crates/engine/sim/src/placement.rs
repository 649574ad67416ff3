//! Where clients are. A client reaches every node, until you place it *beside* one.
//!
//! From then on, its messages travel like those of this node: they have the same latency and loss, and the same cuts stop them.
//! But it is another machine, so it keeps running if the node crashes.

use std::fmt;

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, NodeId};
use serde::{Deserialize, Serialize};

use crate::client::is_of_load;
use crate::flight::Endpoint;

/// The clients that a placement is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Clients {
    One(ClientId),
    /// All clients of the load, also those that start later.
    Load,
}

/// Writes the words of the scenario language.
impl fmt::Display for Clients {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::One(client) => client.fmt(f),
            Self::Load => f.write_str("the load"),
        }
    }
}

/// The clients that are beside a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Placements(Table<Clients, NodeId>);

impl Placements {
    pub(crate) const fn new() -> Self {
        Self(Table::new())
    }

    pub(crate) fn set(&mut self, clients: Clients, beside: Option<NodeId>) {
        match beside {
            Some(node) => _ = self.0.insert(clients, node),
            None => _ = self.0.remove(&clients),
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = (Clients, NodeId)> {
        self.0.iter().map(|(&clients, &node)| (clients, node))
    }

    #[must_use]
    pub fn get(&self, clients: Clients) -> Option<NodeId> {
        self.0.get(&clients).copied()
    }

    /// The clients that are placed together with this one. A client of the load can also have a placement of its own.
    #[must_use]
    pub fn group_of(&self, client: ClientId) -> Clients {
        if is_of_load(client) && !self.0.contains_key(&Clients::One(client)) {
            Clients::Load
        } else {
            Clients::One(client)
        }
    }

    /// The node beside which a client is. `None` if it reaches every node.
    #[must_use]
    pub fn beside(&self, client: ClientId) -> Option<NodeId> {
        self.get(self.group_of(client))
    }

    /// The end whose links a message uses: for a placed client, this is its node.
    #[must_use]
    #[inline]
    pub fn end_of_link(&self, end: Endpoint) -> Endpoint {
        match end {
            Endpoint::Client(client) if !self.is_empty() => self.beside(client).map_or(end, Endpoint::Node),
            _ => end,
        }
    }
}
