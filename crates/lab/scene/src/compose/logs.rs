//! Draws the logs below the nodes, as in the Raft paper: one cell for each entry.

use std::ops::Range;

use recraft_lesson::{Shown, Sign, SymbolKind};
use recraft_protocol::types::Index;

use crate::face::{CellFace, least_width};
use crate::geometry::{Point, Rect, limited};
use crate::layout::{Clearance, LEAST_LETTERS};
use crate::motion::{Motion, STRIP_CELLS, skipped_indexes};
use crate::palette::{Ink, Tone};
use crate::scene::{BOLD, Cell, CellTerms, EntryState, Mark, Scene, Strip};
use crate::subject::{Entry, Log, Node, Role, Subject};
use crate::view::{Target, View};

/// The distance from the middle of a node to its log, in radii. The ring around a selected node fits between
/// them.
const TOP: f32 = 1.15;
/// The same distance if an outline is right below the log.
const LEAST_TOP: f32 = 1.04;
/// The distance between the left edges of two cells, in radii.
const PITCH: f32 = 0.385;
/// The same distance in pixels that is needed to write the terms, if there is enough room.
const LEGIBLE_PITCH: f32 = 1.38 * LEAST_LETTERS;
const WIDEST_PITCH: f32 = 0.415;
/// The same two distances if the log has room at its sides, as in a single cluster on a wide stage.
const PITCH_ALONE: f32 = 0.52;
const WIDEST_PITCH_ALONE: f32 = 0.62;

/// While all logs are short, their cells are larger, but not larger than this many cells would be.
const FEWEST_CELLS: f32 = 4.0;

/// If the reader must compare terms, logs up to this length are shown whole, with smaller cells.
const WHOLE_MAX: Index = 9;
/// The greatest width of such a log, in radii.
const WHOLE_WIDTH: f32 = 3.2;
/// The greatest width of a log whose cells grow for their values, in radii.
const VALUES_WIDTH: f32 = 4.0;
/// With smaller letters, a value stays whole in this share of the pitch that it needs.
const SQUEEZED: f32 = 0.9;
/// The part of a pitch that a value cannot use, and the least distance between a cell and an outline. In pixels.
const AROUND_VALUE: f32 = 4.0;
const TO_OUTLINE: f32 = 3.0;
/// How far large terms stand out below their cells, in pixels.
const TERMS_BELOW: f32 = 0.9 * LEAST_LETTERS;
/// An oval shrinks the pitch only down to this. Beyond that, the log may touch it.
const LEAST_PITCH_IN_OVAL: f32 = 14.0;
/// The gap between two cells takes one pixel.
const LEAST_PITCH: f32 = 2.0;

pub(super) fn logs(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    if motion.seen().crowded {
        return;
    }
    let members = subject.nodes.iter().filter(|node| node.member_of.is_some());
    let places: Vec<(Point, f32)> = members.filter_map(|node| motion.at(node.id)).collect();
    let mut clearance = motion.seen().clearance;
    if view.terms {
        clearance.aside *= clearance.share_at_terms;
        clearance.below -= TERMS_BELOW;
    }
    // A reader who has asked for the terms, or who sits in the back row, needs legible cells, however near an outline is.
    let least_pitch = if view.terms || view.large { LEGIBLE_PITCH } else { LEAST_PITCH };
    let mut room = room(&places).min((2.0 * clearance.aside).max(least_pitch * STRIP_CELLS as f32));
    let in_use = || subject.clusters.iter().filter(|cluster| cluster.log_end.is_some());
    if subject.has_titles() && !motion.seen().is_ring() && !subject.cue.is_sparing {
        // Beside other clusters and all their marks, a log grows only until it can be read.
        room = room.min(LEGIBLE_PITCH * (STRIP_CELLS + 1) as f32);
    }
    let longest = in_use().map(|cluster| motion.log_end(cluster.id)).fold(0.0, f32::max);
    let cells = longest.clamp(FEWEST_CELLS, STRIP_CELLS as f32);
    // Values are bold. Elsewhere, they shrink a little instead.
    let value_pitch = if view.large { BOLD } else { 1.0 } * value_pitch(subject);
    for node in &subject.nodes {
        let Some((at, radius)) = motion.at(node.id) else { continue };
        if is_wanted(subject, view, node) && scene.frame().overlaps(&Rect::square(at, 2.5 * radius)) {
            let site = Site { at, radius, room, clearance, least_pitch, cells, value_pitch };
            scene.marks.extend(strip(subject, node, site, view, motion).map(Mark::Strip));
        }
    }
}

/// The pitch at which no value at the end of the longest log is cut.
fn value_pitch(subject: &Subject) -> f32 {
    if subject.is_under_load {
        // The cells would change their width all the time.
        return 0.0;
    }
    let longest = subject.nodes.iter().filter_map(|node| node.log.as_ref()).max_by_key(|log| log.last);
    let Some(log) = longest else { return 0.0 };
    let mut pitch: f32 = 0.0;
    for index in log.last.saturating_sub(STRIP_CELLS) + 1..=log.last {
        if let Some(Entry { face: Some(CellFace::Value(value)), .. }) = (log.entry)(index) {
            pitch = pitch.max(least_width(&value, LEAST_LETTERS) + AROUND_VALUE);
        }
    }
    pitch
}

/// A selected node shows its log even before a caption has named the entries.
fn is_wanted(subject: &Subject, view: &View, node: &Node) -> bool {
    subject.cue.shows(SymbolKind::Entries) || view.selection == Some(Target::Node(node.id))
}

/// The place of a node, and how wide its log can be.
#[derive(Clone, Copy)]
struct Site {
    at: Point,
    radius: f32,
    room: f32,
    clearance: Clearance,
    /// No outline makes the pitch smaller than this.
    least_pitch: f32,
    /// The number of cells that share this room.
    cells: f32,
    /// The pitch that the values in the cells need.
    value_pitch: f32,
}

/// How wide a log can be, so that it touches neither another log nor another node. These are the places and
/// radii of the nodes.
fn room(places: &[(Point, f32)]) -> f32 {
    let between = |(one, radius): &(Point, f32), (other, other_radius): &(Point, f32)| {
        let radius = radius.max(*other_radius);
        let (across, down) = ((one.x - other.x).abs(), (one.y - other.y).abs());
        match down / radius {
            // The two logs are side by side.
            ..0.7 => across,
            // The log of the upper node is beside the lower node.
            0.7..2.65 => 2.0 * (across - 1.15 * radius),
            // It is only beside its crown.
            2.65..2.85 => 2.0 * (across - 0.7 * radius),
            _ => f32::MAX,
        }
    };
    let pairs =
        places.iter().enumerate().flat_map(|(nth, one)| places[..nth].iter().map(move |it| (one, it)));
    pairs.map(|(one, other)| between(one, other)).fold(f32::MAX, f32::min)
}

/// The last cells of a node's log. Equal indexes are in the same column for all nodes of the cluster.
fn strip(subject: &Subject, node: &Node, site: Site, view: &View, motion: &Motion) -> Option<Strip> {
    if node.member_of.is_none() && !node.is_unaware_spare() {
        return None;
    }
    let log = node.log.as_ref()?;
    let cluster = subject.cluster(node.cluster.or(node.member_of)?)?;
    let newest = cluster.log_end.unwrap_or(log.last);
    let is_whole = (view.asks || view.terms) && newest <= WHOLE_MAX;
    let row = Row::of(
        site,
        motion.log_end(cluster.id),
        if is_whole { newest.max(STRIP_CELLS) } else { STRIP_CELLS },
    );
    let terms = match (view.terms, subject.cue.shows(SymbolKind::Terms)) {
        (true, _) => CellTerms::Large,
        (false, true) if !subject.is_under_load && !view.large => CellTerms::Small,
        (false, _) => CellTerms::Hidden,
    };
    let committed = if subject.cue.shows(SymbolKind::Band) { cluster.committed } else { None };
    let above_outline = site.clearance.below - row.height - TO_OUTLINE;
    let top = limited(above_outline, LEAST_TOP * site.radius, TOP * site.radius);
    let mut strip = Strip {
        node: node.id,
        y: site.at.y + top,
        h: row.height,
        cells: Vec::new(),
        terms,
        band: committed.map(|last| (last, Ink::cluster(cluster.hue, 0, Tone::Solid))),
    };
    let skipped = skipped_indexes(newest);
    for in_row in row.first()..=(newest - skipped).min(row.last()) {
        let Some(place) = row.place(in_row) else { continue };
        let index = skipped + in_row;
        let entry = (log.entry)(index);
        let mut cell = blank(index, place);
        // What is left of a former membership does not count.
        if node.cluster.is_some() {
            fill(&mut cell, subject, log, entry);
        }
        if node.role == Role::Down && cell.look != EntryState::Missing {
            cell.ink = Ink::Down;
        }
        if cell.look != EntryState::Missing || subject.cue.shows(SymbolKind::Differences) {
            strip.cells.push(cell);
        }
    }
    if subject.cue.is_sparing {
        hide_earlier_epoch(&mut strip.cells);
    }
    Some(strip)
}

/// From the promise of a merge on, the cells of the split before it are left out. Both end with an N, and a caption means only one.
fn hide_earlier_epoch(cells: &mut Vec<Cell>) {
    let is = |sign| move |cell: &Cell| cell.is_meant_by(Shown::Sign(sign));
    let Some(promise) = cells.iter().position(is(Sign::Promise)) else { return };
    if let Some(boundary) = cells[..promise].iter().rposition(is(Sign::New)) {
        cells.drain(..=boundary);
    }
}

/// The places of the cells below a node. Its indexes are counted after the [skipped ones](skipped_indexes).
struct Row {
    /// The index at the right end. While the row moves, it is between two indexes.
    end: f32,
    /// The largest number of cells.
    most: u64,
    left: f32,
    right: f32,
    /// The distance between the left edges of two cells, and the room between them.
    pitch: f32,
    gap: f32,
    height: f32,
}

impl Row {
    fn of(
        Site { at, radius, room, clearance, least_pitch, cells, value_pitch }: Site,
        end: f32,
        most: u64,
    ) -> Self {
        // Some room stays free between two logs.
        let alone = (0.95 * room / cells).min(WIDEST_PITCH_ALONE * radius);
        let legible =
            if LEGIBLE_PITCH <= WIDEST_PITCH * radius { LEGIBLE_PITCH } else { LEGIBLE_PITCH.min(alone) };
        let pitch = (PITCH * radius).max(legible).max(alone.min(PITCH_ALONE * radius));
        let above_outline = (clearance.below - TOP * radius - TO_OUTLINE).max(PITCH * radius);
        // A small log moves up to its node, so that its cells keep their faces.
        let above_outline =
            above_outline.max((clearance.below - LEAST_TOP * radius - TO_OUTLINE).min(LEAST_LETTERS));
        let between_outlines = 2.0 * (clearance.aside - TO_OUTLINE) / cells;
        let between_outlines = between_outlines
            .min((2.0 * (clearance.strictly_aside - TO_OUTLINE) / cells).max(LEAST_PITCH_IN_OVAL));
        let pitch = pitch.min(above_outline.min(between_outlines).max(least_pitch));
        // A row with more cells than usual may grow up to this width. Then its cells shrink.
        let whole = (cells * pitch).max((0.95 * room).min(WHOLE_WIDTH * radius));
        let pitch = if most > STRIP_CELLS { pitch.min(whole / most as f32) } else { pitch };
        let gap = (pitch * 0.07).max(1.0);
        let height = pitch - gap;
        // Cells become wider than high only if that saves their values.
        let widest = (0.95 * room).min(VALUES_WIDTH * radius) / limited(end.ceil(), 1.0, most as f32);
        let pitch = if widest >= SQUEEZED * value_pitch { pitch.max(value_pitch.min(widest)) } else { pitch };
        let width = pitch * end.min(most as f32);
        // A long log has dots before it. Without room beside the row, its first cell gives way, so that they touch
        // neither a neighbour nor the outline.
        let is_tight = room < (most + 1) as f32 * pitch || 2.0 * clearance.aside < (most + 2) as f32 * pitch;
        let dots = if is_tight { (end - most as f32).clamp(0.0, 1.0) * pitch } else { 0.0 };
        let (left, right) = (at.x - width / 2.0 + dots, at.x + width / 2.0);
        Self { end, most, left, right, pitch, gap, height }
    }

    fn first(&self) -> Index {
        (self.end - self.most as f32).floor().max(0.0) as Index + 1
    }

    fn last(&self) -> Index {
        self.end.ceil() as Index
    }

    /// The left and right edges of a cell, as far as it is inside the row.
    fn place(&self, index: Index) -> Option<Range<f32>> {
        let x = self.right - (self.end - index as f32 + 1.0) * self.pitch + self.gap / 2.0;
        let (from, to) = (x.max(self.left), (x + self.pitch - self.gap).min(self.right));
        (to - from > 0.5).then_some(from..to)
    }
}

fn blank(index: Index, place: Range<f32>) -> Cell {
    Cell {
        index,
        x: place.start,
        w: place.end - place.start,
        look: EntryState::Missing,
        ink: Ink::Muted,
        term: None,
        boundary: false,
        face: None,
        is_foreign: false,
        is_outvoted: false,
    }
}

/// Gives a blank cell the look of what a log has at its index.
fn fill(cell: &mut Cell, subject: &Subject, log: &Log, entry: Option<Entry>) {
    let Some(entry) = entry else {
        if cell.index <= log.snapshot {
            cell.look = EntryState::Compacted;
        }
        return;
    };
    cell.look = if cell.index <= log.commit { EntryState::Committed } else { EntryState::Open };
    cell.ink = subject.ink(entry.origin, Tone::Solid);
    cell.term = entry.origin.map(|origin| origin.term);
    cell.boundary = entry.ends_epoch && subject.cue.shows(SymbolKind::Band);
    cell.face = entry.face.or(cell.term.map(CellFace::Term));
    cell.is_foreign = entry.is_foreign;
    // In the band, it would look like the committed entry without its hatching.
    cell.is_outvoted = entry.is_outvoted
        && (subject.cue.shows(SymbolKind::Differences) || subject.cue.shows(SymbolKind::Band));
}
