//! Bends the ways of nodes that glide at the same time, so that they pass each other.

use crate::geometry::Point;

/// The distance that two nodes try to keep, relative to the sum of their radii.
const DISTANCE: f32 = 1.25;
/// The largest bend, in radii. With more, a node would swing out of its cluster.
const BEND_MAX: f32 = 1.6;
/// The ways are compared at so many points, and corrected so many times.
const SAMPLES: u8 = 16;
const ROUNDS: usize = 12;

#[derive(Clone, Copy, Debug)]
pub(super) struct Route {
    pub(super) from: Point,
    pub(super) to: Point,
    pub(super) radius: f32,
    /// How far the middle of the way is from the straight line.
    pub(super) bend: Point,
}

impl Route {
    fn at(&self, progress: f32) -> Point {
        self.from.towards(self.to, progress).plus(offset(self.bend, progress))
    }

    /// Bends the way further. A node that keeps its place does not step aside.
    fn push(&mut self, by: Point) {
        if self.from.distance(self.to) > 1.0 {
            let bend = self.bend.plus(by);
            self.bend = bend.direction().times(bend.length().min(BEND_MAX * self.radius));
        }
    }
}

/// How far a node is from its straight way, after this share of it.
pub(super) fn offset(bend: Point, progress: f32) -> Point {
    bend.times(4.0 * progress * (1.0 - progress))
}

pub(super) fn bend_apart(routes: &mut [Route]) {
    for _ in 0..ROUNDS {
        for one in 0..routes.len() {
            for other in 0..one {
                if let Some(gap) = missing_gap(&routes[one], &routes[other]) {
                    routes[one].push(gap.times(0.5));
                    routes[other].push(gap.times(-0.5));
                }
            }
        }
    }
}

/// How far the first node must move sideways where it is nearest to the other one. `None` if they keep their distance.
fn missing_gap(one: &Route, other: &Route) -> Option<Point> {
    let start = one.from.minus(other.from);
    let end = one.to.minus(other.to);
    let needed = (DISTANCE * (one.radius + other.radius)).min(start.length()).min(end.length());
    let shares = (1..SAMPLES).map(|step| f32::from(step) / f32::from(SAMPLES));
    let gaps = shares.map(|share| one.at(share).minus(other.at(share)));
    let nearest = gaps.min_by(|a, b| a.dot(*a).total_cmp(&b.dot(*b)))?;
    let missing = needed - nearest.length();
    if missing < 1.0 {
        return None;
    }
    let sideways = end.minus(start).direction().left();
    Some(sideways.times(missing.copysign(nearest.dot(sideways))))
}
