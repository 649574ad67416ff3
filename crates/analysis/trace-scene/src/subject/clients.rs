//! The clients of a recording, with what they want and what they got.

use recraft_i18n::t;
use recraft_protocol::types::ClientId;
use recraft_scene::scene::Part;
use recraft_scene::subject::{Client, Speech};
use recraft_trace::event::Operation;
use recraft_trace::wire::{Exchange, exchanges};

use super::Logged;

/// A recording without clients in so many events has none.
const FIRST_EVENTS: usize = 5_000;
/// How many characters of a name fit beside a client.
const NAME_MAX: usize = 6;

/// The latest clients. Before the first request, those that come later have their places already, so that the nodes stay in
/// theirs.
pub(super) fn all<'a>(moment: &Logged<'a>) -> Vec<Client<'a>> {
    let latest = exchanges(moment.trace, moment.event);
    if latest.is_empty() {
        return exchanges(moment.trace, FIRST_EVENTS).iter().map(silent).collect();
    }
    latest
        .iter()
        .map(|exchange| Client { speech: Some(speech(moment, exchange)), ..silent(exchange) })
        .collect()
}

fn silent<'a>(exchange: &Exchange<'a>) -> Client<'a> {
    Client {
        id: ClientId(exchange.asked as u32),
        name: exchange.request.client.chars().take(NAME_MAX).collect(),
        key: exchange.request.key.as_deref(),
        chosen_node: None,
        partner: None,
        beside: None,
        // A recording can lack a response that the client got.
        is_waiting: false,
        speech: None,
    }
}

fn speech(moment: &Logged<'_>, exchange: &Exchange<'_>) -> Speech {
    let node = moment.trace.name(moment.trace.events()[exchange.asked].node);
    let key = exchange.request.key.as_deref().unwrap_or("?");
    let question = match &exchange.request.operation {
        Operation::Read => t!("{node}, {key}?", node, key),
        Operation::Write(value) => format!("{node}, {key} = {value}"),
        _ => format!("{node}, {key}"),
    };
    let mut speech = Speech { parts: vec![Part::Word(question)], ..Speech::default() };
    if let Some((event, response)) = exchange.response {
        let answer = match (response.ok, &response.value) {
            (Some(false), _) => t!("error"),
            (_, Some(value)) => value.as_deref().unwrap_or(t!("no value")),
            (_, None) => "\u{2713}",
        };
        speech.parts.push(Part::Word(answer.to_owned()));
        speech.is_wrong = moment.broken.is_some_and(|broken| broken.at() == event);
    }
    speech
}
