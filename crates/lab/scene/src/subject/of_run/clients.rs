//! The clients of a run, with what they want and what they got.

use std::cmp::Reverse;

use recraft_explain::data::{ClientStatus, Fault, written};
use recraft_explain::node_log::condition;
use recraft_i18n::t;
use recraft_lesson::{Cue, Shown};
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::types::NodeId;
use recraft_sim::client::ClientView;
use recraft_sim::command::Command;
use recraft_sim::order::Order;
use recraft_sim::placement::Clients;

use crate::facts::SceneFacts;
use crate::scene::Part;
use crate::subject::{AnyClient, Client, OpenRequest, Speech};
use crate::thing::{Presence, Thing, spoken};

/// The user's clients, the latest request first. Those that wait for a press come before all others, and those
/// that are placed but have sent nothing come last.
pub(super) fn followed<'a>(facts: &SceneFacts<'a>, cue: &'a Cue) -> Vec<Client<'a>> {
    let requests = cue.your_move.iter().flat_map(|your_move| &your_move.requests);
    let mut clients: Vec<Client<'a>> = Vec::new();
    let mut all = facts.says();
    all.order_by_key(|says| Reverse(says.request.since_us));
    let asking = requests.filter_map(|press| about_to_ask(facts, &press.command));
    let placed = facts.world.placements().iter().filter_map(|(clients, node)| idle(facts, clients, node));
    for client in asking.chain(all.iter().map(|says| client(facts, says, cue))).chain(placed) {
        if clients.iter().all(|other| other.id != client.id) {
            clients.push(client);
        }
    }
    clients
}

/// A client with the request that it has not sent yet.
fn about_to_ask<'a>(facts: &SceneFacts, command: &'a Command) -> Option<Client<'a>> {
    let (id, chosen_node, operation) = match command {
        Command::Request { client, operation } => (*client, None, operation),
        Command::RequestAt { client, node, operation } => (*client, Some(*node), operation),
        _ => return None,
    };
    let parts = question(facts, operation, chosen_node);
    Some(Client {
        id,
        name: id.to_string(),
        key: Some(operation.key()),
        chosen_node,
        partner: None,
        beside: facts.world.placements().beside(id),
        is_waiting: true,
        speech: Some(Speech { parts, ..Speech::default() }),
    })
}

/// A single client that only says where it is placed.
fn idle<'a>(facts: &SceneFacts, clients: Clients, node: NodeId) -> Option<Client<'a>> {
    let Clients::One(id) = clients else { return None };
    let parts = vec![Part::Word(t!("beside {node}", node = facts.names.of(node)))];
    Some(Client {
        id,
        name: id.to_string(),
        key: None,
        chosen_node: None,
        partner: None,
        beside: Some(node),
        is_waiting: false,
        speech: Some(Speech { parts, ..Speech::default() }),
    })
}

pub(super) fn all<'a>(facts: &SceneFacts<'a>) -> Vec<AnyClient<'a>> {
    let any = |client: &&'a ClientView| {
        let open = client.outstanding.as_ref();
        let open_request =
            open.map(|open| OpenRequest { key: open.operation.key(), since_us: open.since_us });
        let id = client.client;
        let placements = facts.world.placements();
        let is_in_load = client.under_load && placements.group_of(id) == Clients::Load;
        let load_beside = if is_in_load { placements.beside(id) } else { None };
        AnyClient { id, open_request, load_beside, is_cut_off: facts.world.leader_out_of_reach(id).is_some() }
    };
    facts.clients.iter().map(any).collect()
}

fn client<'a>(facts: &SceneFacts, says: &ClientStatus<'a>, cue: &Cue) -> Client<'a> {
    let request = says.request;
    let partner = partner(facts, says);
    let is_write_done = request.operation.is_write() && request.answer.is_some();
    let must_wait = cue.is_answer && cue.names(Shown::Client(says.client)) && request.answer.is_none();
    let mut parts = question(facts, &request.operation, partner);
    if let Some(answer) = &request.answer {
        parts.extend(response(facts, &request.operation, &answer.response));
    }
    Client {
        id: says.client,
        name: says.client.to_string(),
        key: Some(request.operation.key()),
        chosen_node: request.to,
        partner: if is_write_done { None } else { partner },
        beside: facts.world.placements().beside(says.client),
        is_waiting: request.answer.is_none(),
        speech: Some(Speech {
            parts,
            waited_us: says.waited_us,
            is_late: says.is_late || must_wait,
            is_cut_off: facts.world.leader_out_of_reach(says.client).is_some(),
            is_wrong: says.fault.is_some(),
            fault: says.fault.map(Fault::word),
        }),
    }
}

/// If the user has chosen the node for a request: the node that has answered, or that the client asks now.
fn partner(facts: &SceneFacts, says: &ClientStatus) -> Option<NodeId> {
    says.request.to?;
    if let Some(answer) = &says.request.answer {
        return Some(answer.from);
    }
    let client = facts.clients.iter().find(|client| client.client == says.client)?;
    Some(client.outstanding.as_ref()?.node)
}

fn question(facts: &SceneFacts, operation: &Operation, partner: Option<NodeId>) -> Vec<Part> {
    let key = operation.key();
    let value = written(operation).map(|value| Thing::new(facts.requests, key, value, Presence::Kept));
    let key = spoken(key);
    // A fruit shows its key, but a label does not.
    let shows_key = value.as_ref().is_some_and(|value| value.fruit.is_some());
    let has_short_key = value.as_ref().is_some_and(|value| value.key.is_some());
    let words = match (operation, partner) {
        (Operation::Get { .. }, Some(node)) => t!("{node}, {key}?", node = facts.names.of(node), key),
        (Operation::Get { .. }, None) => t!("{key}?", key),
        (Operation::Delete { .. }, _) => t!("delete {key}", key),
        (Operation::Append { .. }, _) => t!("{key}: add", key),
        _ if shows_key => t!("write").to_owned(),
        (Operation::CompareAndSet { .. }, _) => format!("{key} ="),
        _ if has_short_key => format!("{key} ="),
        _ => t!("write {key}", key),
    };
    let mut parts = vec![Part::Word(words)];
    parts.extend(value.map(without_key));
    if let Operation::CompareAndSet { expected, .. } = operation {
        let expected =
            expected.as_deref().map(|value| Thing::new(facts.requests, key, value, Presence::Kept).value);
        parts.push(Part::Word(condition(expected.as_deref())));
    }
    parts
}

/// A value in a bubble. The request has already named its key.
fn without_key(value: Thing) -> Part {
    Part::Thing(Thing { key: None, ..value })
}

fn response(facts: &SceneFacts, operation: &Operation, response: &Response) -> Vec<Part> {
    match response {
        Response::Done => vec![Part::Word("\u{2713}".to_owned())],
        Response::Value(Some(value)) | Response::Unchanged(Some(value)) => {
            let got = without_key(Thing::of_value(facts.requests, operation.key(), value, Presence::Kept));
            if operation.is_write() {
                vec![Part::Word(format!("\u{2192} {}", t!("no:"))), got]
            } else {
                vec![got]
            }
        }
        Response::Value(None) | Response::Unchanged(None) => vec![Part::Word(format!("({})", t!("none")))],
        Response::WrongShard | Response::Superseded => vec![Part::Word(t!("not done").to_owned())],
    }
}
