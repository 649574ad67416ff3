//! Texts about clients that are placed beside a node.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::NodeId;
use recraft_sim::placement::Clients;

/// A placement as an imperative.
#[must_use]
pub fn command(clients: Clients, beside: Option<NodeId>, names: &NodeNames) -> String {
    match (clients, beside) {
        (Clients::One(client), Some(node)) => {
            t!("place {client} beside {node}", client, node = names.of(node))
        }
        (Clients::One(client), None) => t!("let {client} reach every node", client),
        (Clients::Load, Some(node)) => t!("place the load beside {node}", node = names.of(node)),
        (Clients::Load, None) => t!("let the load reach every node").into(),
    }
}

/// Says where clients are.
#[must_use]
pub fn beside(clients: Clients, node: NodeId, names: &NodeNames) -> String {
    let node = names.of(node);
    match clients {
        Clients::One(client) => {
            t!("{client} is beside {node}, and reaches only what {node} reaches.", client, node)
        }
        Clients::Load => {
            t!("The clients of the load are beside {node}, and reach only what {node} reaches.", node)
        }
    }
}

/// Says why clients wait, without a full stop.
#[must_use]
pub fn cut_off(clients: Clients, leader: NodeId, names: &NodeNames) -> String {
    let leader = names.of(leader);
    match clients {
        Clients::One(client) => t!("Client {client} is cut off from the leader {leader}", client, leader),
        Clients::Load => t!("The load is cut off from the leader {leader}", leader),
    }
}

/// Says how clients that are cut off get their responses.
pub(super) fn advice(clients: Clients, leader: NodeId, healing_helps: bool, names: &NodeNames) -> String {
    let leader = names.of(leader);
    match (clients, healing_helps) {
        (Clients::One(client), true) => {
            t!("Heal the network, or move {client} beside {leader}.", client, leader)
        }
        (Clients::One(client), false) => t!("Move {client} beside {leader}.", client, leader),
        (Clients::Load, true) => t!("Heal the network, or move the load beside {leader}.", leader),
        (Clients::Load, false) => t!("Move the load beside {leader}.", leader),
    }
}
