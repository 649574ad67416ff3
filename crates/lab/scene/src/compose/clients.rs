//! Draws clients at the door of the cluster that they ask, or beside their nodes, with what they want and what they got.

use recraft_explain::data::LONG_US;
use recraft_i18n::{t, tn};
use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::client::is_of_load;
use recraft_sim::order::Order;

use super::labels::{Placer, Rank};
use super::ways::clear_bow;
use crate::geometry::{Bow, Point};
use crate::layout::{Guest, LEAST_LETTERS, Places};
use crate::motion::Motion;
use crate::scene::{ClientMark, Mark, Part, Scene, Trace, Voice};
use crate::subject::{AnyClient, Client, Group, Subject};
use crate::text::{clip, width};
use crate::view::{Target, View};

/// With reduced motion, counters show the time in these steps, in milliseconds.
const CALM_STEP_MS: u64 = 100;

/// The shares of its width with which a client tries to speak, if something is in its way.
const NARROWER: [f32; 2] = [0.85, 0.65];

/// One client, or a crowd of them, with all that it would like to say.
struct Speaker {
    id: ClientId,
    name: String,
    says: Vec<Part>,
    voice: Voice,
}

pub(super) fn clients(subject: &Subject, view: &View, motion: &Motion, placer: &mut Placer) {
    let places = motion.seen();
    let groups = &subject.groups;
    let mut speeches = subject.clients.iter().filter_map(|client| client.speech.as_ref());
    // A lesson says that a client waits, but not for how long.
    let has_times = !subject.cue.is_sparing && speeches.any(|speech| speech.waited_us.is_some());
    for seat in &places.seats {
        let Some(at) = motion.guest_at(seat.guest) else { continue };
        let Some(group) = groups.get(seat.group) else { continue };
        let speaker = match seat.guest {
            Guest::One(id) => {
                subject.clients.iter().find(|client| client.id == id).and_then(|it| one(it, view, has_times))
            }
            Guest::Crowd(_) | Guest::Load => crowd(subject, group, seat.guest, places),
        };
        let Some(Speaker { id, name, says, voice }) = speaker else { continue };
        let Some(rank) = rank(subject, id, voice) else { continue };
        let mark = ClientMark {
            id,
            at,
            size: 0.95 * places.voice(),
            name,
            says,
            voice,
            why: if voice == Voice::Waits && node_beside(subject, id).is_none() {
                reason(subject, group)
            } else {
                String::new()
            },
            room: seat.room,
            speaks_to_left: seat.speaks_to_left,
            is_placed: node_beside(subject, id).is_some(),
            is_movable: view.places_clients || node_beside(subject, id).is_some(),
            is_large: view.large,
            selected: view.selection == Some(Target::Client(id)),
            hovered: view.hover == Some(Target::Client(id)),
        };
        let whole = mark.area().w.min(seat.room);
        let rooms = [seat.room].into_iter().chain(NARROWER.map(|share| share * whole));
        // Messages fly to a client even if it has no room to speak. Harm is never silent.
        let silent =
            if rank == Rank::Harm { None } else { Some(ClientMark { says: Vec::new(), ..mark.clone() }) };
        if rank == Rank::PlacedClient {
            placer.offer(rank, forms_of_placed(&mark, has_times).into_iter().chain(silent).map(Mark::Client));
            continue;
        }
        let speaking = rooms.map(move |room| fitted(ClientMark { room, ..mark.clone() }, has_times));
        placer.offer_lazily(rank, speaking.chain(silent).map(Mark::Client));
    }
}

/// The ways in which a placed client can speak, the best first. Among the nodes, its bubble may fit only on the other side, or only
/// with its end, which says whether it waits.
fn forms_of_placed(mark: &ClientMark, has_times: bool) -> Vec<ClientMark> {
    let whole = fitted(mark.clone(), has_times);
    let end = ClientMark { says: whole.says.last().cloned().into_iter().collect(), ..whole.clone() };
    // Without room, the letters are as small as they can be, and the name replaces the symbol.
    let tight = ClientMark { room: 0.0, ..end.clone() };
    let mut forms = vec![whole, end, tight.clone()];
    if mark.voice == Voice::Waits {
        forms.push(ClientMark { says: vec![Part::Word("…".into())], ..tight });
    }
    let turned = |mark: &ClientMark| ClientMark { speaks_to_left: !mark.speaks_to_left, ..mark.clone() };
    forms.into_iter().flat_map(|form| [form.clone(), turned(&form)]).collect()
}

/// The node beside which a client is placed, alone or with its load.
fn node_beside(subject: &Subject, id: ClientId) -> Option<NodeId> {
    let own = subject.clients.iter().find(|client| client.id == id).and_then(|client| client.beside);
    own.or_else(|| subject.all_clients.iter().find(|client| client.id == id)?.load_beside)
}

/// `None` if the client is not shown. A wrong answer is harm, so it always is.
fn rank(subject: &Subject, client: ClientId, voice: Voice) -> Option<Rank> {
    if voice == Voice::Wrong {
        Some(Rank::Harm)
    } else if subject.cue.shows(SymbolKind::Clients) && node_beside(subject, client).is_some() {
        Some(Rank::PlacedClient)
    } else if subject.cue.names(Shown::Client(client)) {
        Some(Rank::Named)
    } else if subject.cue.shows(SymbolKind::Clients) {
        Some(Rank::Client)
    } else {
        None
    }
}

/// Shortens what a client says until it fits. The time of an answer goes first, then the end of the request. The answer
/// stays, and so does the red word, at least as a sign.
fn fitted(mut client: ClientMark, has_time: bool) -> ClientMark {
    if client.excess() > 0.0 && has_time && client.voice == Voice::Calm && client.says.len() > 1 {
        client.says.pop();
    }
    let excess = client.excess();
    if client.voice == Voice::Wrong
        && let [Part::Word(asks), .., Part::Word(fault)] = &mut client.says[..]
        && excess > 0.5 * width(asks, LEAST_LETTERS)
    {
        // Without the request, the answer would mean nothing.
        *fault = "!".into();
    }
    let excess = client.excess();
    if excess > 0.0
        && let Some(Part::Word(asks)) = client.says.first_mut()
    {
        *asks = clip(asks, LEAST_LETTERS, width(asks, LEAST_LETTERS) - excess);
    }
    client
}

/// The lines between clients and their nodes: the one beside which they are placed, or else the one that was chosen for them.
pub(super) fn answers(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let places = motion.seen();
    let line = |client: Point, node: NodeId| {
        let (node, radius) = motion.at(node)?;
        let bow = clear_bow(node, client, 0.0, &places.spots);
        Some(Mark::Trace(Trace::Answer(Bow::between(node, client, 1.1 * radius, 1.4 * places.voice(), bow))))
    };
    // The line of a client that steps back would be taken for that of the named one.
    let is_lit =
        |client: &Client| subject.cue.shows(SymbolKind::Clients) && !scene.light.client_steps_back(client.id);
    let is_shown = |client: &&Client| is_lit(client) || client.is_wronged();
    let mut clients: Vec<&Client> = subject.clients.iter().filter(is_shown).collect();
    // In this order, a new request does not change which line is on top.
    clients.order_by_key(|client| client.id);
    for client in clients {
        if let Some(at) = motion.guest_at(Guest::One(client.id))
            && let Some(node) = client.beside.or(client.partner)
        {
            scene.marks.extend(line(at, node));
        }
    }
    if subject.cue.shows(SymbolKind::Clients)
        && let Some((client, node)) = subject.all_clients.iter().find_map(|it| Some((it.id, it.load_beside?)))
        && let Some(at) = motion.client_at(client, Some(node))
    {
        scene.marks.extend(line(at, node));
    }
}

/// What a client says: its request, the answer, and how long it waited or what is wrong.
fn one(client: &Client, view: &View, has_times: bool) -> Option<Speaker> {
    let speech = client.speech.as_ref()?;
    let mut says = speech.parts.clone();
    if let Some(fault) = speech.fault {
        says.push(Part::Word(fault.to_owned()));
    } else if speech.is_cut_off {
        says.push(Part::Word(t!(in "client": "cut off").to_owned()));
    } else if has_times && let Some(us) = speech.waited_us {
        let step = if view.reduced_motion && speech.is_late { CALM_STEP_MS } else { 1 };
        says.push(Part::Word(t!("{count} ms", count = us / 1_000 / step * step)));
    } else if speech.is_late {
        says.push(Part::Word(t!("waiting").to_owned()));
    }
    let voice = if speech.is_wrong {
        Voice::Wrong
    } else if speech.is_late || speech.is_cut_off {
        Voice::Waits
    } else {
        Voice::Calm
    };
    Some(Speaker { id: client.id, name: client.name.clone(), says, voice })
}

/// What the clients say for whom there is no room. The one that has waited longest for this group speaks for them.
/// A placed load waits for all its keys at one seat.
fn crowd(subject: &Subject, group: &Group, guest: Guest, places: &Places) -> Option<Speaker> {
    let is_seated = |guest: Guest| places.seats.iter().any(|seat| seat.guest == guest);
    let is_here = |client: &&AnyClient| match client.load_beside {
        Some(_) if is_seated(Guest::Load) => guest == Guest::Load,
        _ => guest != Guest::Load && !is_seated(Guest::One(client.id)),
    };
    let silent: Vec<&AnyClient> = subject.all_clients.iter().filter(is_here).collect();
    let waits_long = |client: &&AnyClient| {
        let request = client.open_request?;
        let is_long = request.since_us + LONG_US < subject.now_us;
        let is_for_group = client.load_beside.is_some() || group.keys.as_ref()?.contains(request.key);
        (is_long && is_for_group).then_some((client.id, request.since_us))
    };
    let waiting: Vec<(ClientId, u64)> = silent.iter().filter_map(waits_long).collect();
    let speaker = |id, text, voice| Speaker { id, name: String::new(), says: vec![Part::Word(text)], voice };
    let cut_off: Vec<ClientId> =
        silent.iter().filter(|client| client.is_cut_off).map(|client| client.id).collect();
    if let Some(&first) = cut_off.first() {
        return Some(speaker(
            first,
            tn!(cut_off.len(), "{count} is cut off", "{count} are cut off"),
            Voice::Waits,
        ));
    }
    let Some(&(longest, since_us)) = waiting.iter().min_by_key(|(_, since_us)| *since_us) else {
        let text = if silent.len() < subject.all_clients.len() { t!("more clients") } else { t!("clients") };
        // A press on the crowd of a load must select a client of the load.
        let client = silent.iter().find(|client| is_of_load(client.id)).or(silent.first())?;
        return Some(speaker(client.id, text.to_owned(), Voice::Calm));
    };
    let text = if subject.cue.is_sparing {
        tn!(waiting.len(), "{count} is waiting", "{count} are waiting")
    } else {
        t!("{count} wait, {time} ms", count = waiting.len(), time = (subject.now_us - since_us) / 1_000)
    };
    Some(speaker(longest, text, Voice::Waits))
}

/// Why the clients at a door wait, if it is because there is no leader. Where clusters have titles, their status says this.
fn reason(subject: &Subject, group: &Group) -> String {
    match subject.cluster(group.nodes.cluster) {
        Some(cluster) if cluster.lacks_leader && !subject.is_titled => {
            t!("{cluster} has no leader yet", cluster = cluster.name)
        }
        _ => String::new(),
    }
}
