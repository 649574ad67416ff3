//! Draws harm in the rings: a lost entry below each log that lost it, and a red edge around each copy that survives.

use recraft_i18n::t;

use crate::geometry::{Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{HarmMark, Loss, Mark, NodeMark, Scene, Words};
use crate::subject::{Harm, Subject};

use super::labels::{Placer, Rank};

/// The text size, in radii of a node.
const SIZE: f32 = 0.3;
/// The height of a lost entry, relative to the text size.
const HEIGHT: f32 = 1.7;
/// A longer value is shortened. The width is relative to the text size.
const WIDEST: f32 = 12.0;
/// The distance from the log, in pixels.
const GAP: f32 = 2.0;
/// More lost entries around one node could not be told from those of its neighbours. The board shows more.
const LOSSES_MAX: usize = 3;

pub(super) fn lost(subject: &Subject, scene: &mut Scene, placer: &mut Placer) {
    let size = (SIZE * scene.unit).clamp(LEAST_LETTERS, 20.0);
    let mut edges = Vec::new();
    for node in scene.nodes() {
        for harm in subject.harm.iter().filter(|harm| harm.kept_by.contains(node.id)) {
            let edge = |frame| Mark::Harm(HarmMark { node: node.id, index: harm.index, frame, loss: None });
            edges.extend(cell(scene, node, harm).map(edge));
        }
        // The first text of a node always has a place. The others have one if there is room.
        let mut rank = Rank::Harm;
        for harm in subject.harm.iter().filter(|harm| harm.lost_by.contains(node.id)).take(LOSSES_MAX) {
            let mark = |frame| {
                let loss = Some(Loss::within(frame, &harm.face, size));
                Mark::Harm(HarmMark { node: node.id, index: harm.index, frame, loss })
            };
            let widths = [Loss::width(&harm.face, size).min(WIDEST * size), Loss::least_width(size)];
            let frames = widths.into_iter().flat_map(|w| places(scene, node, harm, w, HEIGHT * size));
            placer.offer(rank, frames.map(mark));
            rank = Rank::Named;
        }
        let is_last_copy = |harm: &&Harm| harm.is_last_copy && harm.kept_by.contains(node.id);
        if let Some(harm) = subject.harm.iter().find(is_last_copy) {
            let words = Words { bold: true, ..Words::new(t!("the last copy"), node.at, size, Ink::Alarm) };
            let mark = |frame: Rect| Mark::Words(Words { at: frame.centre(), ..words.clone() });
            placer.offer(rank, places(scene, node, harm, words.bounds().w, 1.3 * size).map(mark));
        }
    }
    scene.marks.extend(edges);
}

/// The cell at the index of the harm, if the log of this node shows it.
fn cell(scene: &Scene, node: &NodeMark, harm: &Harm) -> Option<Rect> {
    let strip = scene.strips().find(|strip| strip.node == node.id)?;
    let cell = strip.cells.iter().find(|cell| cell.index == harm.index)?;
    Some(Rect::new(cell.x, strip.y, cell.w, strip.h))
}

/// Frames of this size, the best first: below the cell, below the log or the node, one line lower, and beside them.
fn places(scene: &Scene, node: &NodeMark, harm: &Harm, w: f32, h: f32) -> [Rect; 8] {
    let disc = Rect::square(node.at, 1.15 * node.radius);
    let strip = scene.strips().find(|strip| strip.node == node.id);
    let log = strip.and_then(|strip| Mark::Strip(strip.clone()).node_area()).unwrap_or(disc);
    let below = |x: f32| pt(x, log.bottom() + GAP + h / 2.0);
    let right = |of: Rect| pt(of.right() + GAP + w / 2.0, of.centre().y);
    let left = |of: Rect| pt(of.x - GAP - w / 2.0, of.centre().y);
    let above = pt(node.at.x, disc.y - GAP - h / 2.0);
    let own = cell(scene, node, harm).map_or(node.at.x, |cell| cell.centre().x);
    [
        below(own),
        below(node.at.x),
        below(own).plus(pt(0.0, GAP + h)),
        right(log),
        left(log),
        right(disc),
        left(disc),
        above,
    ]
    .map(|middle| Rect::centred(middle, w, h))
}
