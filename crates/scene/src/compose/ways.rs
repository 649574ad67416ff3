//! Bends lines and the ways of messages around the nodes between their ends. A line that passes behind a node would look
//! like two lines that meet there.

use crate::geometry::{Bow, Point};
use crate::hit::inside;
use crate::layout::Spot;

/// Among more nodes, there is no free way.
const NODES_MAX: usize = 12;
/// The distance between a way and the middle of a node, in radii.
const CLEAR: f32 = 1.08;
/// A way may bend more or less in steps of this size, in radii, and by this many steps to each side.
const BEND: f32 = 0.2;
const BENDS_MAX: u8 = 18;
/// An uneven way is checked at so many points.
const SAMPLES: u8 = 20;

/// The bow nearest to `wished` with which the way between two points touches none of the other nodes.
pub(super) fn clear_bow(from: Point, to: Point, wished: f32, nodes: &[Spot]) -> f32 {
    if nodes.is_empty() || nodes.len() > NODES_MAX {
        return wished;
    }
    let radius = nodes[0].radius;
    let along = to.minus(from).direction();
    let length = from.distance(to).max(1.0);
    let is_clear = |bow: &f32| {
        nodes.iter().all(|node| {
            let is_end = node.at.distance(from).min(node.at.distance(to)) < node.radius;
            let share = node.at.minus(from).dot(along) / length;
            let aside = node.at.minus(from).dot(along.left()) - 4.0 * share * (1.0 - share) * bow;
            // Where the way is steep, it is nearer to the node than it is beside it.
            let slope = 4.0 * (1.0 - 2.0 * share) * bow / length;
            is_end
                || !(0.0..1.0).contains(&share)
                || aside.abs() >= CLEAR * node.radius * libm::hypotf(slope, 1.0)
        })
    };
    let bends = (0..=BENDS_MAX).flat_map(|steps| [BEND, -BEND].map(|bend| bend * f32::from(steps)));
    bends.skip(1).map(|bend| wished + bend * radius).find(is_clear).unwrap_or(wished)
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
