//! Draws clients at the door of the cluster that they ask, with what they want and what they got.

use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::client::ClientView;
use recraft_sim::requests::Request;
use recraft_telling::data::{LONG_US, Says, written};
use recraft_words::t;

use crate::facts::Facts;
use crate::geometry::Bow;
use crate::layout::{Guest, LEAST_LETTERS, Seat, ranges};
use crate::motion::Motion;
use crate::scene::{ClientMark, Mark, Part, Scene, Trace, Voice};
use crate::text::{clip, width};
use crate::thing::{Presence, Thing};
use crate::view::{Target, View};

/// With reduced motion, counters show the time in these steps, in milliseconds.
const CALM_STEP_MS: u64 = 100;

pub(super) fn clients(facts: &Facts, view: &View, motion: &Motion, scene: &mut Scene) {
    let (places, said) = (motion.seen(), facts.says());
    for seat in &places.seats {
        let Some(at) = motion.guest_at(seat.guest) else { continue };
        let (id, name, (says, voice)) = match seat.guest {
            Guest::One(client) => {
                let Some(own) = said.iter().find(|says| says.client == client) else { continue };
                (client, client.to_string(), speech(facts, view, own))
            }
            Guest::Crowd(group) => {
                let silent = |client: &&&ClientView| {
                    let own = Guest::One(client.client);
                    !places.seats.iter().any(|seat| seat.guest == own)
                };
                let silent: Vec<&ClientView> = facts.clients.iter().filter(silent).copied().collect();
                let Some((longest, says)) = crowd(facts, motion, group, &silent) else { continue };
                (longest, String::new(), says)
            }
        };
        let why = if voice == Voice::Waits { reason(facts, motion, seat) } else { String::new() };
        let mark = ClientMark {
            id,
            at,
            size: 0.95 * places.voice(),
            name,
            says,
            voice,
            why,
            room: seat.room,
            selected: view.selection == Some(Target::Client(id)),
            hovered: view.hover == Some(Target::Client(id)),
        };
        scene.marks.push(Mark::Client(fitted(mark, said.iter().any(|says| says.waited_us.is_some()))));
    }
}

/// Shortens what a client says until it fits. The time of an answer goes first, then the end of the request. The answer
/// and the red word stay.
pub(super) fn fitted(mut client: ClientMark, has_time: bool) -> ClientMark {
    if client.excess() > 0.0 && has_time && client.voice == Voice::Calm && client.says.len() > 1 {
        client.says.pop();
    }
    let excess = client.excess();
    if let (Some(Part::Word(asks)), true) = (client.says.first_mut(), excess > 0.0) {
        *asks = clip(asks, LEAST_LETTERS, width(asks, LEAST_LETTERS) - excess);
    }
    client
}

/// If the user has chosen the node for a request: the node that has answered, or that the client asks now.
fn partner(facts: &Facts, client: ClientId, request: &Request) -> Option<NodeId> {
    let asks = || Some(facts.clients.iter().find(|view| view.client == client)?.outstanding.as_ref()?.node);
    request.to.and(request.answer.as_ref().map(|answer| answer.from).or_else(asks))
}

/// The lines between clients and the nodes that were chosen for them. After a write is done, its line goes.
pub(super) fn answers(facts: &Facts, motion: &Motion, scene: &mut Scene) {
    let way = |(client, request): (ClientId, &Request)| {
        let is_done = request.operation.is_write() && request.answer.is_some();
        let node = partner(facts, client, request).filter(|_| !is_done)?;
        let ((node, radius), client) = (motion.at(node)?, motion.guest_at(Guest::One(client))?);
        let bow = super::ways::clear_bow(node, client, 0.0, &motion.seen().spots);
        Some(Mark::Trace(Trace::Answer(Bow::between(
            node,
            client,
            1.1 * radius,
            1.4 * motion.seen().voice(),
            bow,
        ))))
    };
    scene.marks.extend(facts.requests.iter().filter_map(way));
}

/// What a client says: its request, the answer, and how long it waited.
fn speech(facts: &Facts, view: &View, says: &Says) -> (Vec<Part>, Voice) {
    let operation = &says.request.operation;
    let key = operation.key();
    let value = written(operation).map(|value| Thing::new(facts.requests, key, value, Presence::Kept));
    // A label does not tell its key.
    let named = value.as_ref().is_some_and(|value| value.fruit.is_some());
    let asks = match (operation, partner(facts, says.client, says.request)) {
        (Operation::Get { .. }, Some(node)) => t!("{node}, {key}?", node, key),
        (Operation::Get { .. }, None) => t!("{key}?", key),
        (Operation::Delete { .. }, _) => t!("delete {key}", key),
        (Operation::Append { .. }, _) => t!("{key}: add", key),
        _ if named => t!("write").to_owned(),
        _ => t!("write {key}", key),
    };
    let mut parts = vec![Part::Word(asks)];
    parts.extend(value.map(Part::Thing));
    match says.request.answer.as_ref().map(|answer| &answer.response) {
        None => {}
        Some(Response::Done) => parts.push(Part::Word("\u{2713}".to_owned())),
        Some(Response::Value(Some(value)) | Response::Unchanged(Some(value))) => {
            let got = Thing::of_value(facts.requests, key, value, Presence::Kept);
            if operation.is_write() {
                parts.push(Part::Word(t!("no:").to_owned()));
            }
            parts.push(Part::Thing(got));
        }
        Some(Response::Value(None) | Response::Unchanged(None)) => {
            parts.push(Part::Word(format!("({})", t!("none"))));
        }
        Some(Response::WrongShard | Response::Superseded) => {
            parts.push(Part::Word(t!("not done").to_owned()));
        }
    }
    if let Some(us) = says.waited_us.filter(|_| says.fault.is_none()) {
        let step = if view.reduced_motion && says.is_late { CALM_STEP_MS } else { 1 };
        parts.push(Part::Word(t!("{count} ms", count = us / 1_000 / step * step)));
    }
    let voice = match says.fault {
        Some(fault) => {
            parts.push(Part::Word(fault.word().to_owned()));
            Voice::Wrong
        }
        None if says.is_late => Voice::Waits,
        None => Voice::Calm,
    };
    (parts, voice)
}

/// What the clients say for whom there is no room, and the one that has waited longest.
fn crowd(
    facts: &Facts,
    motion: &Motion,
    group: usize,
    silent: &[&ClientView],
) -> Option<(ClientId, (Vec<Part>, Voice))> {
    let owned = ranges(facts, motion.groups().get(group)?);
    let waits = |client: &&&ClientView| {
        let asks = client.outstanding.as_ref().filter(|asks| owned.contains(asks.operation.key()));
        asks.is_some_and(|asks| asks.since_us + LONG_US < facts.now_us)
    };
    let since = |client: &&&ClientView| client.outstanding.as_ref().map(|asks| asks.since_us);
    let (first, count) = (silent.first()?, silent.iter().filter(waits).count());
    let Some(longest) = silent.iter().filter(waits).min_by_key(since) else {
        return Some((first.client, (vec![Part::Word(t!("clients").to_owned())], Voice::Calm)));
    };
    let waited = facts.now_us - since(&longest).unwrap_or(facts.now_us);
    let text = t!("{count} wait, {time} ms", count, time = waited / 1_000);
    Some((longest.client, (vec![Part::Word(text)], Voice::Waits)))
}

/// Why the clients at a door wait, if it is because there is no leader.
fn reason(facts: &Facts, motion: &Motion, seat: &Seat) -> String {
    let cluster = motion.groups().get(seat.group).and_then(|group| facts.cluster(group.cluster));
    let leaderless = cluster.filter(|cluster| cluster.leader.is_none());
    leaderless.map_or_else(String::new, |cluster| t!("{cluster} has no leader yet", cluster = cluster.id))
}
