//! Draws messages in flight.

use std::sync::Arc;

use recraft_protocol::io::{ClientReply, ClientResult};
use recraft_protocol::keys::Key;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::{Command, Response};
use recraft_protocol::message::{Body, Message};
use recraft_protocol::table::{SmallSet, Table};
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight, Loss};

use crate::facts::Facts;
use crate::geometry::{Bow, Point, Rect, limited};
use crate::motion::Motion;
use crate::palette::{Ink, Tone};
use crate::scene::{Fare, FlightMark, Mark, Scene};
use crate::thing::{Presence, Thing};
use crate::view::{Grip, Labels, Target, View};
use recraft_telling::data::written;
use recraft_telling::glyph::Glyph;
use recraft_telling::words::messages::{carried_change, label, remark};

use super::crowd::Crowd;
use super::ways::clear_bow;

/// A message shows at most this many entries. For more, it shows their number.
const CELLS_MOST: usize = 4;
/// If two nodes exchange messages within this time, the messages travel next to each other, in microseconds.
const TOGETHER_US: u64 = 4_000;

/// A reader can look at so many messages beside a caption.
const TIDY_MAX: usize = 6;

/// If there are more messages than this for each pixel of a node's radius, similar messages are drawn
/// together. So a larger stage shows more of them separately.
const CROWD: f32 = 2.0;

pub(super) fn flights(facts: &Facts, view: &View, motion: &Motion, scene: &mut Scene) {
    only(facts.flights.clone(), facts, view, motion, scene);
}

/// Draws these messages, and no others.
pub(super) fn only<'a>(
    mut shown: Vec<&'a Flight>,
    facts: &Facts<'a>,
    view: &View,
    motion: &Motion,
    scene: &mut Scene,
) {
    let (mut lanes, mut news) = (Table::new(), SmallSet::new());
    let size = motion.seen().grid.map_or((scene.unit * 0.2).max(5.5), |grid| grid.message_size());
    shown.retain(|flight| !is_dropped(flight) && !flickers(facts, view, flight));
    if view.tidy {
        tidy(&mut shown, facts, view);
    }
    let crowded = shown.len() as f32 > (CROWD * scene.unit).clamp(24.0, 110.0);
    let mut crowd = Crowd::default();
    for flight in shown {
        let lane = lane(&mut lanes, flight);
        let Some(path) = path(motion, flight, lane, size) else { continue };
        let own = Some(Target::Flight(flight.id));
        let is_gone = progress(flight, facts.now_us, motion).1 == Fare::Broken(0.0);
        let is_visible = scene.frame().overlaps(&Rect::around(&[path.from, path.control, path.to]));
        if !is_visible || (is_gone && view.selection != own && view.hover != own) {
            continue;
        }
        if crowded && crowd.takes(facts, (view, motion), flight, &path, size) {
            continue;
        }
        // If one node sends the same configuration change several times, only the first message has a label.
        let first_news =
            carried_change(&flight.cargo).is_some_and(|change| news.insert((flight.from, change)));
        let mark = mark(facts, (view, motion), flight, (path, size), crowded, first_news);
        scene.marks.push(Mark::Flight(mark));
    }
    crowd.settle(scene, motion.seen().word_size);
}

/// Thins out a swarm. First the heartbeats, their responses and the lost messages go. Then only the latest message stays on
/// each way, and refusals go last. What the user holds or looks at always stays.
fn tidy(flights: &mut Vec<&Flight>, facts: &Facts, view: &View) {
    let stays = |flight: &Flight| flight.is_held() || view.selection == Some(Target::Flight(flight.id));
    if flights.len() > TIDY_MAX {
        let is_down =
            |end| matches!(end, Endpoint::Node(node) if facts.node(node).is_some_and(|it| it.node.is_none()));
        let is_lost = |flight: &Flight| flight.settles_us() <= facts.now_us || is_down(flight.to);
        let matters = |flight: &Flight| !matches!(Glyph::of(&flight.cargo), Glyph::Heartbeat | Glyph::Ack);
        flights.retain(|flight| stays(flight) || (matters(flight) && !is_lost(flight)));
    }
    if flights.len() > TIDY_MAX {
        let all = flights.clone();
        let is_later =
            |one: &Flight, other: &Flight| (one.from, one.to) == (other.from, other.to) && one.id > other.id;
        flights.retain(|flight| stays(flight) || !all.iter().any(|other| is_later(other, flight)));
    }
    if flights.len() > 2 * TIDY_MAX {
        flights.retain(|flight| stays(flight) || Glyph::of(&flight.cargo) != Glyph::VoteRefused);
    }
}

/// The number of the lane for a message, if several messages travel next to each other.
fn lane(lanes: &mut Table<(Endpoint, Endpoint), (u64, u32)>, flight: &Flight) -> u32 {
    let last = lanes.or_insert_with((flight.from, flight.to), || (u64::MAX, 0));
    let together = last.0 != u64::MAX && flight.sent_us.abs_diff(last.0) < TOGETHER_US;
    *last = (flight.sent_us, if together { last.1 + 1 } else { 0 });
    last.1 % 5
}

fn path(motion: &Motion, flight: &Flight, lane: u32, size: f32) -> Option<Bow> {
    let (from, to) = (place(motion, flight.from, flight.to)?, place(motion, flight.to, flight.from)?);
    if let Some(grid) = motion.seen().grid {
        return Some(grid.way(from, to, lane));
    }
    let bow = clear_bow(from.0, to.0, bow(from.0, to.0, lane, size), &motion.seen().spots);
    Some(Bow::between(from.0, to.0, from.1, to.1, bow))
}

/// The path of a message between two places. Each has a distance that the path keeps from it.
pub(super) fn way((from, gap_from): (Point, f32), (to, gap_to): (Point, f32), lane: u32, size: f32) -> Bow {
    Bow::between(from, to, gap_from, gap_to, bow(from, to, lane, size))
}

fn bow(from: Point, to: Point, lane: u32, size: f32) -> f32 {
    limited(from.distance(to) * 0.07, 1.3 * size, 34.0) + lane as f32 * 2.4 * size
}

/// The place of one end of a way, with the distance that a message keeps from it.
fn place(motion: &Motion, end: Endpoint, other: Endpoint) -> Option<(Point, f32)> {
    match end {
        Endpoint::Node(node) => motion.at(node).map(|(at, radius)| (at, radius * 1.06)),
        Endpoint::Manager => None,
        Endpoint::Client(client) => {
            let node = if let Endpoint::Node(node) = other { Some(node) } else { None };
            motion.client_at(client, node).map(|at| (at, 1.4 * motion.seen().voice()))
        }
    }
}

fn mark(
    facts: &Facts,
    (view, motion): (&View, &Motion),
    flight: &Flight,
    (path, size): (Bow, f32),
    crowded: bool,
    first_news: bool,
) -> FlightMark {
    let (share, fare) = progress(flight, facts.now_us, motion);
    let strength = if view.reduced_motion { strength(share) } else { 1.0 };
    let share = if view.reduced_motion && fare == Fare::Flying { 0.5 } else { share };
    let carried = match view.grip {
        Grip::Flight(held, at) if held == flight.id => Some(at),
        _ => None,
    };
    let selected = view.selection == Some(Target::Flight(flight.id));
    let hovered = view.hover == Some(Target::Flight(flight.id));
    let most = if crowded { 1 } else { CELLS_MOST };
    let (cells, more) = cells(facts, &flight.cargo, most);
    let change = carried_change(&flight.cargo);
    let glyph = Glyph::of(&flight.cargo);
    let clear = fare == Fare::Flying && (0.1..0.92).contains(&share);
    let talk = selected
        || hovered
        || match view.labels {
            Labels::Auto => view.slow && !crowded && clear && (facts.asked.is_empty() || !is_routine(glyph)),
            Labels::Few => false,
            Labels::All => clear,
        };
    let news = change.filter(|_| first_news && fare == Fare::Flying && view.labels != Labels::Few && !talk);
    let is_loaded = facts.clients.iter().any(|client| client.under_load);
    let remark =
        remark(flight).filter(|_| fare == Fare::Flying && view.labels != Labels::Few && (talk || !is_loaded));
    let label = match remark {
        Some(remark) if talk && flight.is_copy => Some(format!("{remark}: {}", label(&flight.cargo))),
        _ if talk => Some(label(&flight.cargo)),
        remark => remark.or_else(|| news.map(str::to_owned)),
    };
    FlightMark {
        id: flight.id,
        glyph,
        at: carried.unwrap_or_else(|| path.at(share)),
        heading: path.heading(share),
        path,
        share,
        size,
        ink: ink(facts, &flight.cargo),
        things: things(facts, &flight.cargo),
        cells,
        more,
        news: change.is_some(),
        label,
        label_at: path.at(share),
        fare,
        strength,
        whole: view.reduced_motion || selected || hovered || carried.is_some(),
        held: flight.is_held(),
        selected,
        hovered,
    }
}

/// Whether a message is a part of every read and write. If clients speak, they and their data say what it is about.
const fn is_routine(glyph: Glyph) -> bool {
    matches!(glyph, Glyph::Heartbeat | Glyph::Append | Glyph::Ack | Glyph::Request | Glyph::Reply)
}

/// The opacity of an arrow that stands for a whole message. It appears and disappears slowly, because it does
/// not move.
fn strength(share: f32) -> f32 {
    (share.min(1.0 - share) * 7.0).clamp(0.3, 1.0)
}

/// Whether a command has dropped the message. Scenarios drop messages to prepare a situation, so these
/// messages are not shown.
const fn is_dropped(flight: &Flight) -> bool {
    matches!(flight.fate, Fate::Lost { why: Loss::Dropped, .. })
}

/// With reduced motion, messages are arrows that stand still. Those of heartbeats and their responses would come and go
/// several times in a second, so they are shown only while the run is paused.
fn flickers(facts: &Facts, view: &View, flight: &Flight) -> bool {
    let is_looked_at = flight.is_held() || view.selection == Some(Target::Flight(flight.id));
    if !view.reduced_motion || !view.runs || is_looked_at {
        return false;
    }
    let (Cargo::Message(message), Endpoint::Node(to)) = (&flight.cargo, flight.to) else { return false };
    match message.body {
        // A response that can commit an entry is news.
        Body::AppendAccepted { matched, .. } => facts.node(to).is_none_or(|leader| matched <= leader.commit),
        ref body => body.is_heartbeat(),
    }
}

/// The progress of a message, and whether it has been lost.
pub(super) fn progress(flight: &Flight, now_us: u64, motion: &Motion) -> (f32, Fare) {
    // The time in which a message was held does not count.
    let whole = flight.way_us().max(1) as f32;
    let share = |at: u64| (flight.travelled_us(at) as f32 / whole).clamp(0.0, 1.0);
    match flight.fate {
        Fate::Lost { at_us, .. } if now_us >= at_us => {
            (share(at_us).clamp(0.08, 0.94), Fare::Broken(motion.left_of(flight.id)))
        }
        _ => (share(now_us), Fare::Flying),
    }
}

/// The colour for the cluster and the term of the sender.
pub(super) fn ink(facts: &Facts, cargo: &Cargo) -> Ink {
    match cargo {
        Cargo::Message(Message { cluster: Some(cluster), at, .. }) => {
            facts.ink(*cluster, at.term, Tone::Line)
        }
        _ => Ink::Muted,
    }
}

/// A message carries at most this many things.
const THINGS_MAX: usize = 3;

/// The data in a message, as far as clients asked for it.
fn things(facts: &Facts, cargo: &Cargo) -> Vec<Thing> {
    let is_asked = |key: &Key| facts.asked.contains(&key);
    let write = |command: &Command| {
        let key = command.operation.key();
        let value = written(&command.operation).filter(|_| is_asked(key))?;
        Some(Thing::new(facts.requests, key, value, Presence::Open))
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
        Cargo::Message(Message { body, .. }) => match body {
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

/// The colours of the first entries in a message, and the number of all other entries.
fn cells(facts: &Facts, cargo: &Cargo, most: usize) -> (Vec<Ink>, usize) {
    let Cargo::Message(Message {
        cluster: Some(cluster),
        body: Body::Append { entries, .. } | Body::PulledLog { entries, .. },
        ..
    }) = cargo
    else {
        return (Vec::new(), 0);
    };
    let cells = entries.iter().take(most).map(|entry| {
        let owner = facts.owner(*cluster, entry.id.at.epoch);
        facts.ink(owner, entry.id.at.term, Tone::Solid)
    });
    (cells.collect(), if most > 1 { entries.len().saturating_sub(most) } else { 0 })
}
