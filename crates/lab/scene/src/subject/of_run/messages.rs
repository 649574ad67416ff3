//! The messages of a run that are in flight, or have just been lost.

use std::sync::Arc;

use recraft_explain::data::written;
use recraft_explain::glyph::Glyph;
use recraft_explain::words::messages::{carried_change, label, remark};
use recraft_explain::words::papers::{is_reply, message_name};
use recraft_explain::words::spoken::{self, InSight};
use recraft_i18n::punctuation::with_brackets;
use recraft_lesson::{Cue, SymbolKind};
use recraft_protocol::io::{ClientReply, ClientResult};
use recraft_protocol::keys::Key;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::{Command, Response};
use recraft_protocol::message::Body;
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight, Loss};

use crate::facts::SceneFacts;
use crate::subject::{Contents, Message, Origin, Transit};
use crate::thing::{Presence, Thing};
use crate::view::View;

/// A message carries at most this many things.
const THINGS_MAX: usize = 3;

pub(super) fn all<'a>(facts: &'a SceneFacts<'a>, view: &View, cue: &Cue) -> Vec<Message<'a>> {
    // Scenarios drop messages to prepare a situation, so these messages are not shown.
    let is_dropped = |flight: &Flight| matches!(flight.fate, Fate::Lost { why: Loss::Dropped, .. });
    let flights = facts.flights.iter().filter(|flight| !is_dropped(flight));
    if view.shows_protocol {
        return flights.map(|flight| as_in_papers(facts, flight)).collect();
    }
    if !cue.is_sparing {
        return flights.map(|flight| message(facts, flight)).collect();
    }
    let in_sight = |flight: &Flight| InSight {
        terms: view.terms || cue.shows(SymbolKind::Terms),
        entries: view.board.is_some() || cue.shows(SymbolKind::Entries),
        other_epoch: crosses_epochs(facts, flight),
    };
    flights.map(|flight| in_plain_words(facts, flight, in_sight(flight))).collect()
}

fn crosses_epochs(facts: &SceneFacts, flight: &Flight) -> bool {
    let (Cargo::Message(message), Endpoint::Node(to)) = (&flight.cargo, flight.to) else { return false };
    facts.node(to).is_some_and(|receiver| receiver.at.epoch != message.at.epoch)
}

/// A request has its name, and the configuration change that it carries. A reply keeps its words, which say more than its name.
fn as_in_papers<'a>(facts: &'a SceneFacts<'a>, flight: &'a Flight) -> Message<'a> {
    let usual = message(facts, flight);
    let Cargo::Message(sent) = &flight.cargo else { return usual };
    if is_reply(&sent.body) {
        return usual;
    }
    let change = usual.change;
    let text = move || match change {
        Some(change) => with_brackets(message_name(&sent.body), change),
        None => message_name(&sent.body),
    };
    Message { is_named: true, text: Box::new(text), ..usual }
}

fn in_plain_words<'a>(facts: &'a SceneFacts<'a>, flight: &'a Flight, in_sight: InSight) -> Message<'a> {
    Message {
        change: spoken::carried_change(&flight.cargo),
        text: Box::new(move || spoken::label(&flight.cargo, in_sight, facts.names)),
        ..message(facts, flight)
    }
}

fn message<'a>(facts: &'a SceneFacts<'a>, flight: &'a Flight) -> Message<'a> {
    // The time in which a message was held does not count.
    let share_at = |us: u64| (flight.travelled_us(us) as f32 / flight.way_us().max(1) as f32).clamp(0.0, 1.0);
    let (transit, share) = match flight.fate {
        Fate::Lost { at_us, .. } if at_us <= facts.now_us => {
            (Transit::Lost { opacity: None }, share_at(at_us))
        }
        Fate::Arrives if flight.due_us <= facts.now_us => (Transit::Arriving, share_at(facts.now_us)),
        _ => (Transit::Flying, share_at(facts.now_us)),
    };
    Message {
        id: flight.id,
        from: flight.from,
        to: flight.to,
        glyph: Glyph::of(&flight.cargo),
        origin: origin(&flight.cargo),
        sent_us: Some(flight.sent_us),
        way_us: Some(flight.way_us()),
        share,
        transit,
        is_held: flight.is_held(),
        is_copy: flight.is_copy,
        is_named: false,
        is_idle: is_idle(facts, flight),
        is_in_focus: false,
        change: carried_change(&flight.cargo),
        remark: remark(flight, facts.names),
        alarm: None,
        text: Box::new(|| label(&flight.cargo, facts.names)),
        contents: Box::new(|| contents(facts, &flight.cargo)),
    }
}

fn origin(cargo: &Cargo) -> Option<Origin> {
    let Cargo::Message(message) = cargo else { return None };
    Some(Origin { cluster: message.cluster?, term: message.at.term })
}

fn is_idle(facts: &SceneFacts, flight: &Flight) -> bool {
    let (Cargo::Message(message), Endpoint::Node(to)) = (&flight.cargo, flight.to) else { return false };
    match message.body {
        // A response that can commit an entry is news.
        Body::AppendAccepted { matched, .. } => facts.node(to).is_none_or(|leader| matched <= leader.commit),
        ref body => body.is_heartbeat(),
    }
}

fn contents(facts: &SceneFacts, cargo: &Cargo) -> Contents {
    let mut contents = Contents { things: things(facts, cargo), ..Contents::default() };
    if let Cargo::Message(message) = cargo
        && let Some(cluster) = message.cluster
        && let Body::Append { entries, .. } | Body::PulledLog { entries, .. } = &message.body
    {
        let origin = |entry: &Arc<Entry>| {
            Some(Origin { cluster: facts.owner(cluster, entry.id.at.epoch), term: entry.id.at.term })
        };
        contents.first_entries = entries.iter().take(Contents::ENTRIES_MAX).map(origin).collect();
        contents.entry_count = entries.len();
    }
    contents
}

/// The data in a message, as far as clients asked for it.
fn things(facts: &SceneFacts, cargo: &Cargo) -> Vec<Thing> {
    let is_asked = |key: &Key| facts.asked.contains(&key);
    let write = |command: &Command| {
        let key = command.operation.key();
        if !is_asked(key) {
            return None;
        }
        Some(Thing::new(facts.requests, key, written(&command.operation)?, Presence::Open))
    };
    let entry = |entry: &Arc<Entry>| match &entry.payload {
        Payload::Command(command) => write(command),
        _ => None,
    };
    match cargo {
        Cargo::Request(command) => write(command).into_iter().collect(),
        Cargo::Reply(ClientReply { result: ClientResult::Applied { response, .. }, client, .. }) => {
            let Response::Value(Some(value)) = response else { return Vec::new() };
            let key = facts.requests.of(*client).map(|request| request.operation.key());
            key.map(|key| Thing::of_value(facts.requests, key, value, Presence::Kept)).into_iter().collect()
        }
        Cargo::Message(message) => match &message.body {
            Body::Append { entries, .. } | Body::PulledLog { entries, .. } => {
                entries.iter().filter_map(entry).take(THINGS_MAX).collect()
            }
            Body::InstallSnapshot { snapshot, .. }
            | Body::PulledSnapshot { snapshot }
            | Body::PartSnapshot { snapshot, .. } => {
                let data = snapshot.machine.data.iter().filter(|(key, _)| is_asked(key)).take(THINGS_MAX);
                let thing =
                    |(key, value): (&Key, _)| Thing::of_value(facts.requests, key, value, Presence::Kept);
                data.map(thing).collect()
            }
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}
