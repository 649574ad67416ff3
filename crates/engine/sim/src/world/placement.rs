//! The command that [places](crate::placement) clients, and what a client reaches from there.

use recraft_protocol::types::{ClientId, NodeId};

use crate::command::CommandError;
use crate::placement::{Clients, Placements};
use crate::steps::Phase;
use crate::world::World;

impl World {
    pub(super) fn place_clients(
        &mut self,
        clients: Clients,
        beside: Option<NodeId>,
    ) -> Result<(), CommandError> {
        self.check_placement(clients, beside)?;
        if let (Clients::One(client), Some(_)) = (clients, beside) {
            self.add_client(client);
        }
        self.directories.set_apart(clients, beside.is_some());
        self.network.placements.set(clients, beside);
        self.judge_flights();
        Ok(())
    }

    pub(super) fn check_placement(
        &self,
        clients: Clients,
        beside: Option<NodeId>,
    ) -> Result<(), CommandError> {
        let Some(node) = beside else { return Ok(()) };
        self.existing(node)?;
        match clients {
            Clients::One(client) => self.check_room_for(client),
            Clients::Load => Ok(()),
        }
    }

    #[must_use]
    pub const fn placements(&self) -> &Placements {
        &self.network.placements
    }

    /// Whether a placed client and a node can exchange messages. Any other client reaches every node.
    #[must_use]
    pub fn client_reaches(&self, client: ClientId, node: NodeId) -> bool {
        match self.placements().beside(client) {
            Some(beside) => self.link_works(beside, node) && self.link_works(node, beside),
            None => true,
        }
    }

    /// The leader that could carry out the open request of a client, if the client's placement keeps the two apart.
    #[must_use]
    pub fn leader_out_of_reach(&self, client: ClientId) -> Option<NodeId> {
        self.placements().beside(client)?;
        let key = self.client(client)?.outstanding.as_ref()?.operation.key();
        let owner = self.lineage.live().find(|record| record.ranges.contains(key))?;
        let leader = Phase::of(self, owner.cluster).working_leader()?;
        if self.client_reaches(client, leader) { None } else { Some(leader) }
    }
}
