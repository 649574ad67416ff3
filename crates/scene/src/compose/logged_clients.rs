//! The clients in the picture of a recording, with what they want and what they got.

use recraft_protocol::types::ClientId;
use recraft_trace::event::Operation;
use recraft_trace::wire::{Exchange, exchanges};
use recraft_words::t;

use crate::layout::{Guest, Places};
use crate::scene::{ClientMark, Mark, Part, Voice};

use super::Logged;
use super::clients::fitted;

/// A recording without clients in so many events has none.
const FIRST_EVENTS: usize = 5_000;

/// The clients that need a seat, the latest first. If one comes later, it has its seat already, so that the nodes stay in
/// their places.
pub(super) fn guests(Logged { trace, event, .. }: &Logged<'_>) -> Vec<ClientId> {
    let mut latest = exchanges(trace, *event);
    if latest.is_empty() {
        latest = exchanges(trace, FIRST_EVENTS);
    }
    latest.iter().map(id).collect()
}

const fn id(exchange: &Exchange<'_>) -> ClientId {
    ClientId(exchange.asked as u32)
}

pub(super) fn clients(moment: &Logged<'_>, places: &Places) -> Vec<Mark> {
    let mark = |exchange: &Exchange<'_>| {
        let seat = places.seats.iter().find(|seat| seat.guest == Guest::One(id(exchange)))?;
        let node = moment.trace.name(moment.trace.events()[exchange.asked].node);
        let key = exchange.request.key.as_deref().unwrap_or("?");
        let asks = match &exchange.request.operation {
            Operation::Read => t!("{node}, {key}?", node, key),
            Operation::Write(value) => format!("{node}, {key} = {value}"),
            _ => format!("{node}, {key}"),
        };
        let got = exchange.response.map(|(_, response)| match (response.ok, &response.value) {
            (Some(false), _) => t!("error").to_owned(),
            (_, Some(value)) => value.as_deref().unwrap_or(t!("no value")).to_owned(),
            (_, None) => "\u{2713}".to_owned(),
        });
        let is_wrong =
            moment.broken.is_some_and(|broken| exchange.response.is_some_and(|(at, _)| at == broken.at()));
        let client = ClientMark {
            id: id(exchange),
            at: seat.at,
            size: 0.95 * places.voice(),
            name: exchange.request.client.chars().take(6).collect(),
            says: [Some(asks), got].into_iter().flatten().map(Part::Word).collect(),
            voice: if is_wrong { Voice::Wrong } else { Voice::Calm },
            why: String::new(),
            room: seat.room,
            selected: false,
            hovered: false,
        };
        Some(Mark::Client(fitted(client, false)))
    };
    exchanges(moment.trace, moment.event).iter().filter_map(mark).collect()
}
