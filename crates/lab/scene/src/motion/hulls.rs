//! Moves the outlines. In a split, the old outline is cut into pieces, which draw apart. In a merge, the old outlines grow until
//! they meet.
//!
//! Old and new outlines are matched by their nodes. So the same code works when time runs backwards.

use recraft_protocol::types::{ClusterId, NodeSet};

use crate::contour::Morph;
use crate::geometry::{Point, Rect};
use crate::layout::{Outline, Places};

/// The speed of a split or a merge, relative to other movements. It is the main event, so it takes its time.
const SLOW: f32 = 0.5;
/// Two pieces stay this far from the line between them, so that they do not cross. In pixels.
const CLEAR: f32 = 0.5;

/// An outline, or a part of one that is still joining.
#[derive(Clone, Debug)]
struct Piece {
    cluster: ClusterId,
    nodes: NodeSet,
    shape: Morph,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Hulls {
    targets: Vec<Outline>,
    pieces: Vec<Piece>,
    is_slow: bool,
}

impl Hulls {
    /// Starts to change into the outlines of these places. If the nodes move too, the outlines must keep up with them.
    pub(super) fn aim_at(&mut self, places: &Places, are_nodes_moving: bool) {
        let outlines = &places.outlines[..];
        if self.targets == outlines {
            return;
        }
        let before = std::mem::take(&mut self.pieces);
        self.is_slow = !are_nodes_moving && before.len() != outlines.len();
        for outline in outlines {
            self.pieces.extend(pieces_of(outline, places, &before));
        }
        self.targets = outlines.to_vec();
    }

    /// Moves for `dt` seconds. Returns whether all outlines have arrived.
    pub(super) fn advance(&mut self, dt: f32) -> bool {
        let dt = if self.is_slow { SLOW * dt } else { dt };
        let mut have_arrived = true;
        for piece in &mut self.pieces {
            have_arrived &= piece.shape.advance(dt);
        }
        if have_arrived && self.pieces.len() > self.targets.len() {
            self.pieces = self
                .targets
                .iter()
                .map(|outline| whole(outline, Morph::at(outline.points.clone())))
                .collect();
        }
        have_arrived
    }

    pub(super) fn now(&self) -> impl Iterator<Item = (ClusterId, Vec<Point>)> + '_ {
        self.pieces.iter().map(|piece| (piece.cluster, piece.shape.now()))
    }

    pub(super) fn has_arrived(&self, cluster: ClusterId) -> bool {
        self.pieces.iter().all(|piece| piece.cluster != cluster || piece.shape.has_arrived())
    }
}

/// The pieces that will become one of the new outlines.
fn pieces_of(outline: &Outline, places: &Places, before: &[Piece]) -> Vec<Piece> {
    let share_nodes = |old: &Piece, new: &Outline| old.nodes.iter().any(|node| new.nodes.contains(node));
    let heirs = |old: &Piece| -> Vec<Rect> {
        places.outlines.iter().filter(|new| share_nodes(old, new)).map(|new| new.frame).collect()
    };
    let sources: Vec<&Piece> = before.iter().filter(|old| share_nodes(old, outline)).collect();
    let is_only_heir = sources.iter().all(|old| heirs(old).len() == 1);
    let start = match sources[..] {
        [old] if is_only_heir => old.shape.clone(),
        [old] => Morph::at(cut_out(&old.shape.now(), outline.frame, &heirs(old))),
        [_, _, ..] if is_only_heir => return joining(outline, &sources, places),
        // After a jump in time, the nodes can be mixed in any way.
        _ => Morph::at(outline.points.clone()),
    };
    vec![whole(outline, start)]
}

fn whole(outline: &Outline, mut shape: Morph) -> Piece {
    shape.aim_at(&outline.points);
    Piece { cluster: outline.cluster, nodes: outline.nodes.clone(), shape }
}

/// Lets each old piece grow into its part of the merged outline.
fn joining(outline: &Outline, sources: &[&Piece], places: &Places) -> Vec<Piece> {
    let frames: Vec<Rect> = sources.iter().map(|old| future_frame(old, places)).collect();
    let mut pieces = Vec::new();
    for (&old, &frame) in sources.iter().zip(&frames) {
        let mut piece = Piece { cluster: outline.cluster, ..old.clone() };
        piece.shape.aim_at(&cut_out(&outline.points, frame, &frames));
        pieces.push(piece);
    }
    pieces
}

/// The box around the blocks in which the nodes of a piece will stand. A ring has no blocks, so there it is the present box.
fn future_frame(piece: &Piece, places: &Places) -> Rect {
    let spots = || piece.nodes.iter().filter_map(|node| places.spot(node));
    let own = places.blocks.iter().copied().filter(|block| spots().any(|spot| block.holds(spot.at)));
    own.reduce(|a, b| a.joined(&b)).unwrap_or_else(|| Rect::around(&piece.shape.now()))
}

/// The part of an outline that belongs to one of several boxes. It ends halfway to the others.
fn cut_out(outline: &[Point], own: Rect, boxes: &[Rect]) -> Vec<Point> {
    let mut part = outline.to_vec();
    for other in boxes {
        for at in &mut part {
            if other.y >= own.bottom() {
                at.y = at.y.min(f32::midpoint(own.bottom(), other.y) - CLEAR);
            } else if other.bottom() <= own.y {
                at.y = at.y.max(f32::midpoint(other.bottom(), own.y) + CLEAR);
            } else if other.x >= own.right() {
                at.x = at.x.min(f32::midpoint(own.right(), other.x) - CLEAR);
            } else if other.right() <= own.x {
                at.x = at.x.max(f32::midpoint(other.right(), own.x) + CLEAR);
            }
        }
    }
    part
}
