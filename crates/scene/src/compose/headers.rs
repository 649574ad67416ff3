//! Draws what is above the hulls: the key line with the data, and below it the row of clients and states. A single
//! cluster has a key line as soon as a client asks for a key.

use std::mem::discriminant;

use recraft_protocol::keys::{Key, KeyRange, KeyRanges};
use recraft_protocol::types::ClusterId;
use recraft_telling::doing::Doing;
use recraft_words::{t, tn};

use crate::facts::{Facts, Standing};
use crate::geometry::{Point, Rect, pt};
use crate::layout::{Head, Home, LEAST_LETTERS, NodeGroup, SMALL, is_wide, ranges, resident};
use crate::motion::Motion;
use crate::palette::{Ink, Tone};
use crate::scene::{KeyGrip, KeyThing, Keys, Mark, Mood, Scene, State, Title, Words};
use crate::text::width;
use crate::thing::{Presence, Thing};
use crate::view::{Grip, View};

use super::bridge::common;

/// The text size of the row of states, relative to its height.
const STATE_TEXT: f32 = 0.45;
/// At most this many keys are on one piece of the key line.
const KEYS_MAX: usize = 8;
/// A longer key is shortened, so that it leaves room for others. Relative to the text size.
const KEY_EMS: f32 = 8.0;

pub(super) fn key_lines_and_titles(facts: &Facts, view: &View, motion: &Motion, scene: &mut Scene) {
    let places = motion.seen();
    let groups = motion.groups();
    let is_plain = groups.len() == 1 && !facts.is_titled();
    if is_plain && facts.asked.is_empty() {
        return;
    }
    let members = |group: &NodeGroup| (speaks_for(facts, group), group.nodes().collect());
    let mut doings = Doing::of_all(facts, &groups.iter().map(members).collect::<Vec<_>>());
    if facts.asks {
        doings.iter_mut().for_each(|doing| *doing = Doing::Hidden);
    }
    // A single cluster has the whole width of its part of the stage.
    let frame = |home: &Home| if home.contour.bend.x > 0.0 { home.cell } else { home.contour.frame };
    let frames: Vec<Rect> = places.homes.iter().map(frame).collect();
    let ranges: Vec<KeyRanges> = groups.iter().map(|group| ranges(facts, group)).collect();
    // Groups beside each other that do the same thing say it with the same words.
    let common_room = |place: usize| {
        let row = |other: usize| places.homes[other].cell.y == places.homes[place].cell.y;
        let same = |other: usize| discriminant(&doings[other]) == discriminant(&doings[place]);
        let alike = (0..frames.len()).filter(|&other| row(other) && same(other));
        alike.map(|other| frames[other].w).fold(f32::MAX, f32::min)
    };
    for (place, ((group, home), doing)) in groups.iter().zip(&places.homes).zip(&doings).enumerate() {
        let (before, after) = (place.checked_sub(1), Some(place + 1));
        let border = |other: Option<usize>, own: f32, theirs: fn(&Rect) -> f32| {
            let row =
                |other: &usize| places.homes.get(*other).is_some_and(|other| other.cell.y == home.cell.y);
            other.filter(row).map_or(own, |other| f32::midpoint(own, theirs(&frames[other])))
        };
        let left = border(before, frames[place].x, Rect::right);
        let right = border(after, frames[place].right(), |frame| frame.x);
        let room = Rect::new(left, home.cell.y, (right - left).max(0.0), places.head.key);
        let neighbours = [before, after].map(|other| other.and_then(|other| ranges.get(other)));
        let planned = facts.proposal.and_then(|proposal| proposal.part(group.cluster));
        let can_commit = |cluster| {
            facts
                .cluster(cluster)
                .and_then(|it| it.leader)
                .is_some_and(|leader| view.asks || facts.can_commit(leader))
        };
        let served = match planned {
            Some(_) => false,
            None if is_future(facts, group) => facts
                .cluster(group.shell)
                .is_some_and(|old| can_commit(old.id) && !old.configuration.is_leaving()),
            None if *doing == Doing::VotesNo => can_commit(group.cluster),
            None => serves(doing),
        };
        let piece = keys(facts, group, (room, served), &ranges[place], neighbours);
        let grip = planned.and_then(|(part, _)| grip(view, part.checked_sub(1)?, &piece));
        let (things, more) = things(facts, group, &ranges[place], &piece);
        scene.marks.push(Mark::Keys(Keys { grip, things, more, ..piece }));
        // The badge of the joint phase speaks for all subclusters.
        if is_plain || (*doing == Doing::Joint && planned.is_none()) {
            continue;
        }
        // Below a group comes the key line of the next row.
        let below = places.homes.iter().map(|other| other.cell.y).find(|&y| y > home.cell.y);
        let site = (home, frames[place], places.head, below.unwrap_or(view.height));
        over(facts, view, group, site, (doing, common_room(place)), scene);
    }
}

/// Whether a group is still in the cluster that will split.
fn is_future(facts: &Facts, group: &NodeGroup) -> bool {
    facts.proposal.is_none() && facts.lineage.get(group.cluster).is_none()
}

/// The handle on the left border of a piece, with which the user moves the border.
fn grip(view: &View, border: usize, piece: &Keys) -> Option<KeyGrip> {
    piece.from.as_ref()?;
    let x = match view.grip {
        Grip::Border(held, at) if held == border => at.x,
        _ => piece.frame.x,
    };
    Some(KeyGrip { border, x })
}

/// The cluster that a title is about. A leader serves its clients as soon as it is in its new cluster, even if the
/// others are still in the old one.
fn speaks_for(facts: &Facts, group: &NodeGroup) -> ClusterId {
    let led = facts.cluster(group.cluster).is_some_and(|cluster| cluster.leader.is_some());
    if led { group.cluster } else { resident(facts, group) }
}

/// Whether a group answers the requests for its own keys.
const fn serves(doing: &Doing) -> bool {
    matches!(
        doing,
        Doing::Hidden
            | Doing::Answers
            | Doing::WaitsFor { serves: true, .. }
            | Doing::VotesYes
            | Doing::AsksToMerge
    )
}

const fn mood(doing: &Doing) -> Mood {
    match doing {
        Doing::Hidden | Doing::Answers => Mood::Serves,
        Doing::Elects | Doing::ClientsWait | Doing::Lags(_) => Mood::Waits,
        Doing::Joint
        | Doing::VotesYes
        | Doing::AsksToMerge
        | Doing::Stores { .. }
        | Doing::WaitsFor { .. }
        | Doing::VotesNo => Mood::Plans,
    }
}

/// The votes or copies of a group: how many there are, and of how many nodes.
const fn votes(doing: &Doing) -> Option<(usize, usize)> {
    match *doing {
        Doing::Stores { given, of } => Some((given, of)),
        _ => None,
    }
}

fn keys(
    facts: &Facts,
    group: &NodeGroup,
    (frame, served): (Rect, bool),
    ranges: &KeyRanges,
    [before, after]: [Option<&KeyRanges>; 2],
) -> Keys {
    let single = |ranges: &KeyRanges| match ranges.ranges() {
        [range] => Some(range.clone()),
        _ => None,
    };
    let follows = |one: &KeyRange, next: &KeyRange| one.end.as_ref() == Some(&next.start);
    let own = single(ranges);
    let continues =
        |other: Option<&KeyRanges>, joins: &dyn Fn(&KeyRange, &KeyRange) -> bool, open: bool| match (
            other.map(single),
            &own,
        ) {
            (Some(Some(other)), Some(own)) => joins(own, &other),
            (None, Some(_)) => open,
            _ => false,
        };
    let first = own.as_ref().is_some_and(|range| range.start.is_empty());
    let last = own.as_ref().is_some_and(|range| range.end.is_none());
    let from = continues(before, &|own, other| follows(other, own), false);
    let to = continues(after, &follows, last);
    let is_only = before.is_none() && after.is_none() && !facts.is_titled();
    let planned = is_future(facts, group);
    // In a merge, a group keeps its place when its nodes have moved on.
    let named = if planned { group.shell } else { group.cluster.max(resident(facts, group)) };
    let name = match planned {
        true if from => String::new(),
        true => group.shell.to_string(),
        false if is_only => t!("keys").to_owned(),
        false => named.to_string(),
    };
    let hue = facts.hue(named);
    let piece = Keys { planned, ..Keys::named(resident(facts, group), frame, name, hue) };
    let epoch = facts.lineage.get(named).map(|record| record.epoch);
    let dated = epoch.map(|epoch| format!("{} \u{b7} {}", piece.name, t!("epoch {epoch}", epoch)));
    let has_room =
        |name: &String| !is_only && !piece.name.is_empty() && width(name, piece.size) < 0.5 * frame.w;
    let piece = Keys { name: dated.filter(has_room).unwrap_or_else(|| piece.name.clone()), ..piece };
    let full = format!("{}: {ranges}", piece.name);
    let is_clear = (from || (before.is_none() && first)) && to;
    let fits = width(&full, piece.size) < frame.w;
    let name = if is_clear || planned || !fits { piece.name } else { full };
    Keys { name, from: own.filter(|_| from).map(|own| own.start), served, ..piece }
}

/// The keys on a piece of the key line, with their committed values, and the number of all others. Keys that clients
/// asked for come first.
fn things(facts: &Facts, group: &NodeGroup, ranges: &KeyRanges, piece: &Keys) -> (Vec<KeyThing>, usize) {
    // A future cluster has the data of the old one.
    let id = if facts.cluster(group.cluster).is_some() { group.cluster } else { group.shell };
    let running = || {
        let own = facts.nodes.iter().filter(|node| node.cluster == Some(id));
        own.filter_map(|node| Some((node.standing == Standing::Leader, node.node?)))
    };
    let speaker = running().max_by_key(|(leads, node)| (*leads, node.at(), node.applied()));
    let Some((_, speaker)) = speaker.filter(|_| !facts.asked.is_empty()) else { return Default::default() };
    let data = &speaker.machine().data;
    let is_loaded = facts.clients.iter().any(|client| client.under_load);
    let asked = facts.asked.iter().copied().filter(|key| ranges.contains(key));
    let others = data.keys().filter(|key| !is_loaded && ranges.contains(key) && !facts.asked.contains(key));
    let breadth = |key: &str| width(key, piece.size).min(KEY_EMS * piece.size) + 2.4 * piece.size;
    let mut room = piece.frame.w - width(&piece.name, piece.size) - 5.0 * piece.size;
    let fits = |key: &&Key| {
        room -= breadth(key);
        room > 0.0
    };
    let mut keys: Vec<&Key> = asked.chain(others).take(KEYS_MAX).take_while(fits).collect();
    keys.sort_unstable();
    let absent = keys.iter().filter(|key| !data.contains_key(**key)).count();
    let owned = if is_loaded { 0 } else { data.keys().filter(|key| ranges.contains(key)).count() };
    let thing = |key: &Key| {
        let value = data.get(key)?;
        // If two leaders have different values, no one knows which is right.
        let others = running().filter(|(leads, _)| *leads).map(|(_, node)| node.machine().data.get(key));
        let is_sure = others.into_iter().flatten().all(|other| other == value);
        let thing = Thing::of_value(facts.requests, key, value, Presence::Kept);
        (is_sure && thing.fruit.is_some()).then_some(thing)
    };
    let more = (owned + absent).saturating_sub(keys.len());
    (
        keys.into_iter()
            .map(|key| KeyThing { key: key.to_string(), thing: thing(key), aside: 0.0 })
            .collect(),
        more,
    )
}

/// The title of a group.
fn over(
    facts: &Facts,
    view: &View,
    group: &NodeGroup,
    (home, frame, head, floor): (&Home, Rect, Head, f32),
    (doing, room): (&Doing, f32),
    scene: &mut Scene,
) {
    let (left, right, height) = (frame.x.max(0.0), frame.right().min(view.width), head.state);
    // A hull that touches the one above it begins higher.
    let top = home.contour.frame.y.max(home.cell.y + head.total());
    let bottom = home.contour.frame.bottom();
    if left >= right || bottom < 0.0 || top > view.height {
        return;
    }
    let id = speaks_for(facts, group);
    let (room, size) = (room.min(right - left), (STATE_TEXT * height).max(LEAST_LETTERS));
    let mut title = Title {
        cluster: id,
        at: pt(f32::midpoint(left, right), top - 0.5 * height),
        name: id.to_string(),
        epoch: t!("epoch {epoch}", epoch = facts.lineage.get(id).map_or(0, |record| record.epoch)),
        state: None,
        hue: facts.hue(id),
        size,
    };
    if title.room().y < -0.5 * size {
        // The title is outside the visible part. If enough of the cluster is visible, write its name at the
        // edge.
        if (bottom.min(view.height) - top.max(0.0)) > 0.4 * (bottom - top) {
            let words = Words::new(
                title.words(),
                pt(title.at.x, 1.3 * size),
                size,
                Ink::cluster(title.hue, 2, Tone::Word),
            );
            scene.marks.push(Mark::Words(Words { bold: true, ground: true, about: Some(id), ..words }));
        }
        return;
    }
    // The title stands beside the clients.
    let speaking = scene.clients().filter(|client| (client.at.y - title.at.y).abs() < 0.5 * height);
    let here = speaking.filter(|client| (left..right).contains(&client.at.x));
    let taken = here.map(|client| client.at.x + client.breadth()).reduce(f32::max);
    let room = taken.map_or(room, |end| right - end);
    let fits = |title: &Title| title.room().w <= room;
    let planned = facts.proposal.and_then(|proposal| proposal.part(group.cluster));
    let states: Vec<State> = match planned {
        Some((_, nodes)) => {
            let text =
                tn!(nodes, "{cluster}: {count} node", "{cluster}: {count} nodes", cluster = group.cluster);
            vec![State { text, votes: None, mood: Mood::Plans }]
        }
        None => {
            let state = |text| State { text, votes: votes(doing), mood: mood(doing) };
            doing.texts().into_iter().map(state).collect()
        }
    };
    let hue = facts.hue(group.cluster);
    let states = states.into_iter().map(|state| Title { state: Some(state), hue, ..title.clone() });
    let mut wordy: Vec<Title> = states.collect();
    let fitting = wordy.iter().position(fits).map(|place| wordy.swap_remove(place));
    title = match fitting.or_else(|| wordy.pop().map(Title::without_votes)) {
        Some(title) => title,
        None if fits(&title) => title,
        None => Title { name: String::new(), ..title },
    };
    if let Some(end) = taken {
        if fits(&title) {
            title.at.x = title.at.x.max(end + title.room().w / 2.0);
        } else {
            title.at = free_place(&title, home.contour.frame, (top, floor), view, scene);
        }
    }
    scene.marks.push(Mark::Title(title));
}

/// The place for a title along the upper or the lower edge of its hull that covers the nodes least.
fn free_place(title: &Title, hull: Rect, (top, floor): (f32, f32), view: &View, scene: &Scene) -> Point {
    let (wide, high) = view.covered.corner;
    let tools = Rect::new(view.width - wide, view.height - high, wide, high);
    let (own, nodes) = (title.room(), scene.marks.iter().filter_map(Mark::node_area));
    let half = pt(own.w / 2.0, own.h / 2.0);
    let edge = (half.x + title.size).min(hull.w / 2.0);
    let rows = [top + half.y, hull.bottom() - half.y, (hull.bottom() + half.y).min(floor - half.y)];
    let columns = [hull.centre().x, hull.right() - edge, hull.x + edge];
    let covered = |at: &Point| {
        let frame = Rect { x: at.x - half.x, y: at.y - half.y, ..own };
        let keys = scene.keys().map(|keys| keys.frame);
        nodes.clone().chain(keys).chain([tools]).map(|other| common(&other, &frame)).sum::<f32>()
    };
    let places = rows.into_iter().flat_map(|y| columns.map(|x| pt(x, y)));
    places.min_by(|a, b| covered(a).total_cmp(&covered(b))).unwrap_or(title.at)
}

/// A name for the spare nodes.
pub(super) fn title_of_spares(facts: &Facts, view: &View, motion: &Motion, scene: &mut Scene) {
    if !is_wide((view.width, view.height)) || view.width < SMALL {
        return;
    }
    let spares =
        facts.nodes.iter().filter(|node| node.standing == Standing::Spare && facts.seat(node).is_none());
    let highest = spares.filter_map(|node| motion.at(node.id)).min_by(|a, b| a.0.y.total_cmp(&b.0.y));
    if let Some((first, size)) = highest {
        let at = pt(first.x, first.y - size - motion.seen().word_size * 1.2);
        scene.marks.push(Mark::Words(Words::new(t!("spare"), at, motion.seen().word_size, Ink::Muted)));
    }
}
