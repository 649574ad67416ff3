//! Draws the logs below the nodes, as in the Raft paper: one cell for each entry, with its term.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::log::Payload;
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_telling::data::written;

use crate::facts::{ClusterFacts, Facts, NodeFacts, Standing};
use crate::geometry::{Point, Rect};
use crate::layout::LEAST_LETTERS;
use crate::motion::{Motion, STRIP_CELLS};
use crate::palette::{Ink, Tone};
use crate::scene::{Cell, CellThing, Look, Mark, Scene, Strip};
use crate::thing::{Presence, Thing};
use crate::view::{Target, View};

/// The distance from the middle of a node to its log, in radii. The ring around a selected node fits between
/// them.
const TOP: f32 = 1.15;
/// The distance between the left edges of two cells, in radii.
const PITCH: f32 = 0.385;
/// The same distance in pixels that is needed to write the terms, if there is enough room.
const LEGIBLE_PITCH: f32 = 1.38 * LEAST_LETTERS;
const WIDEST_PITCH: f32 = 0.415;
/// The same two distances if the log has room at its sides, as in a single cluster on a wide stage.
const PITCH_ALONE: f32 = 0.52;
const WIDEST_PITCH_ALONE: f32 = 0.62;

/// If the reader must compare terms, logs up to this length are shown whole, with smaller cells.
const WHOLE_MAX: Index = 9;
/// The greatest width of such a log, in radii.
const WHOLE_WIDTH: f32 = 3.2;

/// Smaller cells have no room for data.
const LEAST_CELL: f32 = 16.0;

pub(super) fn logs(facts: &Facts, view: &View, motion: &Motion, scene: &mut Scene) {
    if motion.seen().crowded {
        return;
    }
    let newest: Vec<(ClusterId, Index)> = facts.clusters.iter().map(|one| newest(facts, one)).collect();
    let places = facts.nodes.iter().filter_map(|node| motion.at(node.id));
    let places: Vec<(Point, f32)> = places.collect();
    let room = if facts.clusters.len() == 1 {
        room(&places)
    } else {
        room(&places).min(room_in_hulls(&places, scene))
    };
    let strips: Vec<Strip> = facts
        .nodes
        .iter()
        .filter_map(|node| strip(facts, node, (&newest, room), (view, motion, scene)))
        .collect();
    // Membership changes are marked only for the selected node.
    let calm = |mut strip: Strip| {
        if view.selection != Some(Target::Node(strip.node)) {
            strip.cells.iter_mut().for_each(|cell| cell.config = cell.sign.is_some());
        }
        if view.terms {
            strip.things.clear();
        }
        Mark::Strip(strip)
    };
    scene.marks.extend(strips.into_iter().map(calm));
}

/// How wide a log can be, so that it touches neither another log nor another node. These are the places and
/// radii of the nodes.
pub(super) fn room(places: &[(Point, f32)]) -> f32 {
    let between = |(one, radius): &(Point, f32), (other, wide): &(Point, f32)| {
        let (radius, across, down) = (radius.max(*wide), (one.x - other.x).abs(), (one.y - other.y).abs());
        match down / radius {
            // The two logs are side by side.
            ..0.7 => across,
            // The log of the upper node is beside the lower node.
            0.7..2.85 => 2.0 * (across - 1.15 * radius),
            _ => f32::MAX,
        }
    };
    let pairs =
        places.iter().enumerate().flat_map(|(nth, one)| places[..nth].iter().map(move |it| (one, it)));
    pairs.map(|(one, other)| between(one, other)).fold(f32::MAX, f32::min)
}

/// How wide a log can be without leaving its hull. Beside other clusters, it grows only until its terms can be read.
fn room_in_hulls(places: &[(Point, f32)], scene: &Scene) -> f32 {
    let mut room = LEGIBLE_PITCH * (STRIP_CELLS + 1) as f32;
    for hull in scene.hulls().map(|hull| Rect::around(&hull.outline)) {
        for (at, _) in places.iter().filter(|(at, _)| hull.contains(&Rect::square(*at, 0.0), 0.0)) {
            room = room.min(2.0 * (at.x - hull.x).min(hull.right() - at.x));
        }
    }
    room
}

/// The highest index in the logs of a cluster's nodes.
fn newest(facts: &Facts, cluster: &ClusterFacts) -> (ClusterId, Index) {
    let lasts = cluster.nodes.iter().filter_map(|id| facts.node(id)).map(|node| node.log.last().index);
    (cluster.id, lasts.max().unwrap_or(0))
}

/// The last cells of a node's log. Equal indexes are in the same column for all nodes of the cluster.
fn strip(
    facts: &Facts,
    node: &NodeFacts,
    (newest, room): (&[(ClusterId, Index)], f32),
    (view, motion, scene): (&View, &Motion, &Scene),
) -> Option<Strip> {
    let (at, radius) = motion.at(node.id)?;
    let cluster = facts.seat(node)?;
    if !scene.frame().overlaps(&Rect::square(at, 2.5 * radius)) {
        return None;
    }
    let newest = newest.iter().find(|(id, _)| *id == cluster).map_or(node.log.last().index, |found| found.1);
    let cell = |index, x, w| cell(facts, node, cluster, index, x, w);
    let is_whole = (view.asks || view.terms) && newest <= WHOLE_MAX;
    let cells = if is_whole { newest.max(STRIP_CELLS) } else { STRIP_CELLS };
    let strip = row(node.id, (at, radius, room), (motion.log_end(cluster), newest, cells), cell);
    let band = (facts.committed_up_to(cluster), Ink::cluster(facts.hue(cluster), 0, Tone::Solid));
    Some(Strip { things: things(facts, node, &strip), band: Some(band), ..strip })
}

/// What the entries write to the keys that clients asked for. All nodes show the same, so that equal logs look equal.
fn things(facts: &Facts, node: &NodeFacts, strip: &Strip) -> Vec<(u64, CellThing)> {
    if facts.asked.is_empty() || strip.h < LEAST_CELL {
        return Vec::new();
    }
    let thing = |cell: &Cell| {
        let entry = facts.entry(node, cell.index).filter(|_| cell.term.is_some())?;
        let Payload::Command(command) = &entry.payload else { return None };
        let key = command.operation.key();
        let value = written(&command.operation).filter(|_| facts.asked.contains(&key))?;
        let presence = if cell.look == Look::Open { Presence::Open } else { Presence::Kept };
        let thing = Thing::new(facts.requests, key, value, presence);
        // A digit in a cell would look like a term, so the cell names the key instead.
        let is_digit = thing.is_written() && thing.value.starts_with(|first: char| first.is_ascii_digit());
        let is_foreign = node.node.is_some_and(|node| !node.machine().ranges.contains(key));
        let thing = if is_digit { Thing { value: thing.key?.to_string(), ..thing } } else { thing };
        Some((cell.index, CellThing { thing, is_foreign }))
    };
    strip.cells.iter().filter_map(thing).collect()
}

/// The cells below a node, up to index `log_end`. While the row moves, `log_end` is between two indexes. There are
/// no cells after `newest`, and at most `most` cells. `room` is how wide the row can be. `cell` makes a cell from its index, left edge and
/// width.
pub(super) fn row(
    node: NodeId,
    (at, radius, room): (Point, f32, f32),
    (log_end, newest, most): (f32, Index, u64),
    cell: impl Fn(Index, f32, f32) -> Cell,
) -> Strip {
    // Some room stays free between two logs.
    let alone = (0.95 * room / STRIP_CELLS as f32).min(WIDEST_PITCH_ALONE * radius);
    let legible =
        if LEGIBLE_PITCH <= WIDEST_PITCH * radius { LEGIBLE_PITCH } else { LEGIBLE_PITCH.min(alone) };
    let pitch = (PITCH * radius).max(legible).max(alone.min(PITCH_ALONE * radius));
    let whole = (STRIP_CELLS as f32 * pitch).max((0.95 * room).min(WHOLE_WIDTH * radius));
    let pitch = pitch.min(whole / most as f32);
    let width = pitch * log_end.min(most as f32);
    // A long log has dots before it. Without room beside the row, its first cell gives way, so that neighbours do not touch.
    let is_tight = room < (most + 1) as f32 * pitch;
    let dots = if is_tight { (log_end - most as f32).clamp(0.0, 1.0) * pitch } else { 0.0 };
    let (left, right) = (at.x - width / 2.0 + dots, at.x + width / 2.0);
    let gap = (pitch * 0.07).max(1.0);
    let first = (log_end - most as f32).floor().max(0.0) as u64 + 1;
    let last = newest.min(log_end.ceil() as u64);
    let place = |index: u64| right - (log_end - index as f32 + 1.0) * pitch + gap / 2.0;
    let cells: Vec<Cell> = (first..=last)
        .filter_map(|index| {
            let (from, to) = (place(index).max(left), (place(index) + pitch - gap).min(right));
            (to - from > 0.5).then(|| cell(index, from, to - from))
        })
        .collect();
    Strip { node, y: at.y + TOP * radius, h: pitch - gap, cells, things: Vec::new(), band: None }
}

fn cell(facts: &Facts, node: &NodeFacts, cluster: ClusterId, index: u64, x: f32, w: f32) -> Cell {
    let grey = node.standing == Standing::Down;
    let blank = Cell {
        index,
        x,
        w,
        look: Look::Missing,
        ink: Ink::Muted,
        term: None,
        config: false,
        boundary: false,
        sign: None,
        is_outvoted: false,
    };
    // What is left of a former membership does not count.
    if node.cluster.is_none() {
        return blank;
    }
    let compacted = Cell { look: Look::Compacted, ink: if grey { Ink::Down } else { Ink::Muted }, ..blank };
    let before = index <= node.log.base().index;
    let Some(entry) = facts.entry(node, index) else { return if before { compacted } else { blank } };
    let is_outvoted = facts.is_outvoted(cluster, entry.id);
    let cluster = facts.owner(cluster, entry.id.at.epoch);
    let ink = facts.ink(cluster, entry.id.at.term, Tone::Solid);
    Cell {
        look: if index <= node.commit { Look::Committed } else { Look::Open },
        ink: if grey { Ink::Down } else { ink },
        term: Some(entry.id.at.term),
        config: entry.config().is_some(),
        boundary: entry.ends_epoch(),
        sign: entry.config().and_then(sign),
        is_outvoted,
        ..blank
    }
}

/// The letter for a step of a split or a merge. The legend explains them.
pub(crate) const fn sign(entry: &ConfigEntry) -> Option<char> {
    match entry {
        ConfigEntry::SplitJoint(_) => Some('J'),
        ConfigEntry::SplitNew(_) | ConfigEntry::MergeNew(_) => Some('N'),
        ConfigEntry::MergePrepare(_) => Some('P'),
        ConfigEntry::MergeAbort { .. } => Some('A'),
        _ => None,
    }
}
