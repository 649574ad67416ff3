//! Places the nodes of a single cluster in a ring, as large as possible without any overlap.

use recraft_sim::order::Order as _;

use crate::contour::oval;
use crate::geometry::{Point, Rect, pt};

use super::groups::NodeGroup;
use super::ring::{even, ring, steep};
use super::{FEW, Home, Outline, Places, Reach, Spot};

/// The sizes that a cluster needs, in addition to its nodes.
pub(super) struct Room {
    /// The largest radius of a node's ring.
    pub(super) most: f32,
    /// The area of a node with its decorations.
    pub(super) reach: Reach,
    /// The height of the key line and the clients.
    pub(super) above: f32,
    /// The height of the caption.
    pub(super) below: f32,
    pub(super) is_low: bool,
}

const SMALLEST: f32 = 3.0;
/// The limits for the width and the height of an ellipse, relative to the other side.
const FLATTEST: f32 = 1.6;
/// The same limit on a low stage, where logs need more room beside the nodes.
const FLATTEST_LOW: f32 = 2.2;
/// Large nodes leave their logs enough room in an even flatter ring.
const FLATTEST_LARGE: f32 = 2.8;
const HIGHEST: f32 = 1.3;
/// The room for large terms below the cells of a log, in radii. In a flat or tall ring, a crown can be right below them.
const TERMS: f32 = 0.25;
/// How far a log with the largest cells reaches below the middle of its node, in radii, and the room for its band, in pixels.
const DEEPEST_LOG: f32 = 1.72;
const AROUND_LOG: f32 = 4.0;
/// The radius from which nodes count as large.
const LARGE: f32 = 40.0;

/// The distance between a hull and the ellipse of its nodes, in radii. There must be room for the ring, the
/// crown and the log.
const PAD: f32 = 1.62;
/// The same distance for one or two nodes. They need more, because their hull has narrower ends.
const PAD_OF_FEW: f32 = 1.8;

const fn pad(count: usize) -> f32 {
    if count < 3 { PAD_OF_FEW } else { PAD }
}

/// Places a cluster in the middle of the stage, if `area` allows it.
pub(super) fn pack(group: &NodeGroup, area: Rect, stage: (f32, f32), room: &Room) -> Places {
    let mut nodes: Vec<_> = group.nodes().collect();
    nodes.order_by(Ord::cmp);
    let radius = largest(nodes.len(), area, room);
    let field = field(area, room, radius, nodes.len());
    let (half, offsets) = candidates(nodes.len(), field, room, radius).unwrap_or_else(|| {
        let half = pt((field.w / 2.0).max(0.0), (field.h / 2.0).max(0.0));
        (half, ring(nodes.len(), 4, half))
    });
    let centre = centred(half, field, stage);
    let lift = pt(0.0, room.reach.lift() * radius);
    let spot = |(&node, at): (&_, Point)| Spot { node, at: centre.plus(at).minus(lift), radius };
    let outline =
        Outline::of(group.shell, group.nodes().collect(), oval(centre, half, pad(nodes.len()) * radius));
    let home = Home { cluster: group.cluster, cell: area, frame: outline.frame, is_oval: true };
    let spots = nodes.iter().zip(offsets).map(spot).collect();
    Places { radius, spots, homes: vec![home], outlines: vec![outline], ..Places::default() }
}

/// The middle of an ellipse, as near to the middle of the stage as its field allows.
fn centred(half: Point, field: Rect, (width, height): (f32, f32)) -> Point {
    let near = |wish: f32, low: f32, high: f32| wish.clamp(low.min(high), high.max(low));
    pt(
        near(width / 2.0, field.x + half.x, field.right() - half.x),
        near(height / 2.0, field.y + half.y, field.bottom() - half.y),
    )
}

fn largest(count: usize, cell: Rect, room: &Room) -> f32 {
    let (mut low, mut high) = (SMALLEST, room.most.max(SMALLEST));
    let fits = |radius: f32| candidates(count, field(cell, room, radius, count), room, radius).is_some();
    if fits(high) {
        return high;
    }
    // Large nodes have other rules, so they can fit although slightly smaller ones do not.
    if high > LARGE + 1.0 && fits(LARGE + 1.0) {
        low = LARGE + 1.0;
    }
    for _ in 0..9 {
        let middle = (low + high) / 2.0;
        if fits(middle) {
            low = middle;
        } else {
            high = middle;
        }
    }
    low
}

/// The area for the ellipse of nodes in a cell.
fn field(cell: Rect, room: &Room, radius: f32, count: usize) -> Rect {
    let aside = pad(count) * radius;
    let (up, down) = (aside + room.above, aside + room.below);
    Rect::new(cell.x + aside, cell.y + up, cell.w - 2.0 * aside, cell.h - up - down)
}

/// The half axes of the ellipse, and the places of the nodes relative to its centre. It uses as few rings as
/// possible without any overlap. `None` if there is not enough room.
fn candidates(count: usize, field: Rect, room: &Room, radius: f32) -> Option<(Point, Vec<Point>)> {
    if field.w < 0.0 || field.h < 0.0 {
        return None;
    }
    let (wide, high) = (field.w / 2.0, field.h / 2.0);
    let free = |places: &[Point]| {
        let has_terms = (room.is_low || high > wide) && count <= FEW && radius > LARGE;
        let reach =
            if has_terms { Reach { down: room.reach.down + TERMS, ..room.reach } } else { room.reach };
        let boxes: Vec<Rect> = places.iter().map(|&at| reach.footprint(at, radius)).collect();
        boxes.iter().enumerate().all(|(i, a)| boxes[..i].iter().all(|b| !a.overlaps(b)))
            && (count > FEW || room.reach != Reach::FULL || are_crowns_free(places, radius))
    };
    let found = |half: Point, places: Vec<Point>| free(&places).then_some((half, places));
    match count {
        0 | 1 => Some((pt(0.0, 0.0), vec![pt(0.0, 0.0)])),
        2 => {
            let side = pt(wide.min(2.4 * radius), 0.0);
            let upright = pt(0.0, high.min(2.0 * radius));
            found(side, vec![side.times(-1.0), side])
                .or_else(|| found(upright, vec![upright.times(-1.0), upright]))
        }
        _ => {
            let flattest = if !room.is_low {
                FLATTEST
            } else if radius > LARGE {
                FLATTEST_LARGE
            } else {
                FLATTEST_LOW
            };
            let half = pt(wide.min(flattest * high), high.min(HIGHEST * wide));
            let rings = match count {
                0..=11 => 1,
                12..=30 => 2,
                31..=60 => 3,
                _ => 4,
            };
            found(half, even(count, half))
                .or_else(|| {
                    if count == 4 && half.x > HIGHEST * half.y { found(half, steep(half)) } else { None }
                })
                .or_else(|| (1..=rings).find_map(|rings| found(half, ring(count, rings, half))))
        }
    }
}

/// Whether each node has room for a crown below the log of a node that stands right above it.
fn are_crowns_free(places: &[Point], radius: f32) -> bool {
    let needed = (DEEPEST_LOG + Reach::FULL.up) * radius + AROUND_LOG;
    let is_too_near = |upper: &Point, lower: &Point| {
        (upper.x - lower.x).abs() < radius && upper.y < lower.y && lower.y - upper.y < needed
    };
    places.iter().all(|upper| places.iter().all(|lower| !is_too_near(upper, lower)))
}
