//! Bends lines and the ways of messages around the nodes between their ends. A line that passes behind a node would look
//! like two lines that meet there.

use crate::geometry::{Bow, Point, pt};
use crate::hit::inside;
use crate::layout::{Places, Spot};

/// Among more nodes, there is no free way.
const NODES_MAX: usize = 12;
/// The distance between a way and the middle of a node, in radii.
const CLEAR: f32 = 1.08;
/// A way may bend more or less in steps of this size, in radii, and by this many steps to each side.
const BEND: f32 = 0.2;
const BENDS_MAX: u8 = 24;
/// A log counts as a row of discs: their middles as seen from the node, and their radius. In radii.
const LOG_DISCS: [Point; 3] = [pt(-0.8, 1.4), pt(0.0, 1.4), pt(0.8, 1.4)];
const LOG_RADIUS: f32 = 0.42;
/// For a log, a way bends by at most this share of its length. A wider arc would be harder to follow than a crossing.
const DETOUR_MAX: f32 = 0.25;
/// An uneven way is checked at so many points.
const SAMPLES: u8 = 20;

/// The bow nearest to `wished` with which the way between two points touches none of the other nodes.
pub(super) fn clear_bow(from: Point, to: Point, wished: f32, nodes: &[Spot]) -> f32 {
    if nodes.is_empty() || nodes.len() > NODES_MAX {
        return wished;
    }
    let others = others(from, to, nodes);
    bows(wished, nodes[0].radius).find(|bow| is_clear(from, to, *bow, &others)).unwrap_or(wished)
}

/// The same, but it also passes the logs of the other nodes if it can. Give it the places where the ends belong. Otherwise, the way
/// would flip from side to side while they glide.
pub(super) fn best_bow(from: Point, to: Point, wished: f32, places: &Places) -> f32 {
    bow_around_logs(from, to, wished, places).unwrap_or_else(|| clear_bow(from, to, wished, &places.spots))
}

/// `None` if no such way stays among the clusters.
fn bow_around_logs(from: Point, to: Point, wished: f32, places: &Places) -> Option<f32> {
    if !places.has_logs || places.spots.len() > NODES_MAX {
        return None;
    }
    let mut discs = Vec::new();
    for node in others(from, to, &places.spots) {
        discs.push(node);
        discs.extend(LOG_DISCS.map(|at| Spot {
            at: node.at.plus(at.times(node.radius)),
            radius: LOG_RADIUS * node.radius,
            ..node
        }));
    }
    let area = places.outlines.iter().map(|outline| outline.frame).reduce(|a, b| a.joined(&b))?;
    let area = area.grown(-0.3 * places.radius);
    let is_gentle = |bow: f32| (bow - wished).abs() < DETOUR_MAX * from.distance(to);
    let is_inside = |bow: f32| area.holds(Bow::between(from, to, 0.0, 0.0, bow).at(0.5));
    bows(wished, places.radius)
        .find(|&bow| is_gentle(bow) && is_clear(from, to, bow, &discs) && is_inside(bow))
}

/// The nodes that are not at an end of the way.
fn others(from: Point, to: Point, nodes: &[Spot]) -> Vec<Spot> {
    nodes
        .iter()
        .copied()
        .filter(|node| node.at.distance(from).min(node.at.distance(to)) >= node.radius)
        .collect()
}

/// The bows that are tried. The nearest to `wished` comes first.
fn bows(wished: f32, radius: f32) -> impl Iterator<Item = f32> {
    let bends = (0..=BENDS_MAX).flat_map(|steps| [BEND, -BEND].map(|bend| bend * f32::from(steps)));
    bends.skip(1).map(move |bend| wished + bend * radius)
}

fn is_clear(from: Point, to: Point, bow: f32, discs: &[Spot]) -> bool {
    let along = to.minus(from).direction();
    let length = from.distance(to).max(1.0);
    discs.iter().all(|disc| {
        let share = disc.at.minus(from).dot(along) / length;
        let aside = disc.at.minus(from).dot(along.left()) - 4.0 * share * (1.0 - share) * bow;
        // Where the way is steep, it is nearer to the disc than it is beside it.
        let slope = 4.0 * (1.0 - 2.0 * share) * bow / length;
        !(0.0..1.0).contains(&share) || aside.abs() >= CLEAR * disc.radius * libm::hypotf(slope, 1.0)
    })
}

/// Another way between the middles of two nodes, for one whose even bow would leave its outline. It bends most near one
/// end, where a neighbour is in the way. `None` if no such way is free and inside.
pub(super) fn way_inside(from: Point, to: Point, nodes: &[Spot], outline: &[Point]) -> Option<Bow> {
    if nodes.len() > NODES_MAX {
        return None;
    }
    let radius = nodes.first()?.radius;
    let aside = to.minus(from).direction().left();
    let is_free = |at: Point| {
        let is_touched = |node: &Spot| node.at.distance(at) < CLEAR * radius;
        let is_end = |node: &Spot| node.at.distance(from).min(node.at.distance(to)) < radius;
        nodes.iter().all(|node| !is_touched(node) || is_end(node)) && inside(outline, at)
    };
    for steps in 1..=BENDS_MAX {
        for (share, side) in [(0.0, 1.0), (0.0, -1.0), (1.0, 1.0), (1.0, -1.0)] {
            let control =
                from.towards(to, share).plus(aside.times(side * 2.0 * BEND * f32::from(steps) * radius));
            let rim = |middle: Point| middle.plus(control.minus(middle).direction().times(radius));
            let way = Bow { from: rim(from), control, to: rim(to) };
            if (1..SAMPLES).all(|step| is_free(way.at(f32::from(step) / f32::from(SAMPLES)))) {
                return Some(way);
            }
        }
    }
    None
}
