//! Finds the item under the pointer in a space-time diagram.

use crate::geometry::{Point, pt};
use crate::view::Target;

use super::diagram::{Diagram, NAMES};

/// The item at a point: an event, a message, or a node by its name. `reach` is the largest distance, in
/// pixels.
#[must_use]
pub fn hit(diagram: &Diagram, x: f32, y: f32, reach: f32) -> Option<Target> {
    let p = pt(x, y);
    if x < NAMES {
        let lane = diagram.lanes.iter().min_by(|a, b| (a.y - y).abs().total_cmp(&(b.y - y).abs()))?;
        return lane.node.map(Target::Node);
    }
    let nearest = |found: Option<(f32, Target)>| found.filter(|(far, _)| *far <= reach).map(|(_, it)| it);
    let sign = diagram.signs.iter().map(|sign| (sign.at.distance(p), Target::Event(sign.seq)));
    let line = diagram.lines.iter().map(|line| {
        let far = distance(p, line.from, line.to);
        let onward = line.onward.map_or(f32::MAX, |end| distance(p, line.to, end));
        (far.min(onward), Target::Flight(line.id))
    });
    nearest(sign.min_by(|a, b| a.0.total_cmp(&b.0)))
        .or_else(|| nearest(line.min_by(|a, b| a.0.total_cmp(&b.0))))
}

/// The distance between a point and a line.
fn distance(p: Point, from: Point, to: Point) -> f32 {
    let way = to.minus(from);
    let length = way.dot(way);
    let share = if length < 1e-6 { 0.0 } else { (p.minus(from).dot(way) / length).clamp(0.0, 1.0) };
    p.distance(from.towards(to, share))
}
