//! Finds out what helps a client that is placed on another side than the leader, by trying it.

use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;
use recraft_sim::world::World;

use super::trial::Trial;
use crate::claims::Claim;

/// The clients that wait for this working leader, but cannot exchange messages with it.
pub(crate) fn cut_off_clients(world: &World, leader: NodeId) -> impl Iterator<Item = ClientId> {
    let all = world.clients().map(|view| view.client);
    all.filter(move |&client| world.leader_out_of_reach(client) == Some(leader))
}

/// `None` if the clients are not cut off from this leader, or if it does not help to move them.
pub(super) fn advice(world: &World, clients: Clients, leader: NodeId) -> Option<Claim> {
    let client =
        cut_off_clients(world, leader).find(|&client| world.placements().group_of(client) == clients)?;
    let cluster = world.server(leader)?.node()?.cluster()?;
    let helps = |command: Command| {
        let mut trial = Trial::new(world, cluster, &[]);
        trial.world.command(command).is_ok() && trial.answers(client)
    };
    if !helps(Command::PlaceClients { clients, beside: Some(leader) }) {
        return None;
    }
    Some(Claim::ClientAdvice { clients, leader, healing_helps: helps(Command::Heal) })
}
