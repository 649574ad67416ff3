//! The shapes of outlines: ovals, and boxes with round corners. One shape can change gradually into another.

use std::f32::consts::{FRAC_PI_2, TAU};

use crate::geometry::{Point, pt};
use crate::travel::Travel;

/// The number of steps in a quarter turn.
const STEPS: usize = 12;
/// The number of points on each of the four sides of a shape that changes.
const SIDE_POINTS: usize = 24;

/// All points with the distance `pad` from an ellipse, clockwise from the right.
pub(crate) fn oval(centre: Point, half: Point, pad: f32) -> Vec<Point> {
    let farthest = |step: usize| {
        let towards = Point::unit(TAU * step as f32 / (4 * STEPS) as f32);
        let across = pt(half.x * towards.x, half.y * towards.y);
        let length = across.length().max(1e-6);
        centre.plus(pt(half.x * across.x / length, half.y * across.y / length)).plus(towards.times(pad))
    };
    (0..4 * STEPS).map(farthest).collect()
}

/// A closed line with right angles, whose corners are rounded with at most this radius.
pub(crate) fn rounded(corners: &[Point], radius: f32) -> Vec<Point> {
    let mut outline: Vec<Point> = Vec::with_capacity(corners.len() * (STEPS + 1));
    for (place, &corner) in corners.iter().enumerate() {
        let before = corner.minus(corners[(place + corners.len() - 1) % corners.len()]);
        let after = corners[(place + 1) % corners.len()].minus(corner);
        // A smooth line has a corner where two of its points are equal, so two arcs never quite meet.
        let radius = radius.min(0.49 * before.length()).min(0.49 * after.length()).max(0.0);
        let (before, after) = (before.direction().times(radius), after.direction().times(radius));
        let centre = corner.minus(before).plus(after);
        for step in 0..=STEPS {
            let turn = Point::unit(FRAC_PI_2 * step as f32 / STEPS as f32);
            outline.push(centre.minus(after.times(turn.x)).plus(before.times(turn.y)));
        }
    }
    outline
}

/// The beginning and the end of each piece of a closed line.
pub(crate) fn sides(border: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    border.iter().copied().zip(border.iter().copied().cycle().skip(1))
}

/// An outline that changes gradually.
#[derive(Clone, Debug)]
pub(crate) struct Morph {
    aim: Vec<Point>,
    /// Where each point starts, and where it ends. Empty when the outline has arrived.
    ways: Vec<(Point, Point)>,
    share: Travel<1>,
}

impl Morph {
    pub(crate) const fn at(outline: Vec<Point>) -> Self {
        Self { aim: outline, ways: Vec::new(), share: Travel::at([1.0]) }
    }

    /// Starts to change into another outline.
    pub(crate) fn aim_at(&mut self, outline: &[Point]) {
        if self.aim != outline {
            let ways = evenly(&self.now()).into_iter().zip(evenly(outline)).collect();
            *self = Self { aim: outline.to_vec(), ways, share: Travel::at([0.0]) };
        }
    }

    /// Changes for `dt` seconds. Returns whether it has arrived.
    pub(crate) fn advance(&mut self, dt: f32) -> bool {
        if self.share.advance([1.0], dt) {
            self.ways.clear();
        }
        self.has_arrived()
    }

    pub(crate) const fn has_arrived(&self) -> bool {
        self.ways.is_empty()
    }

    pub(crate) fn now(&self) -> Vec<Point> {
        if self.has_arrived() {
            return self.aim.clone();
        }
        let [share] = self.share.now();
        self.ways.iter().map(|(from, to)| from.towards(*to, share)).collect()
    }
}

/// The same number of points for any clockwise outline. Each of its four outermost corners has the same place in the list
/// for all outlines, so that a box stays a box while it changes.
fn evenly(outline: &[Point]) -> Vec<Point> {
    let outermost = |towards: Point| {
        (0..outline.len()).max_by(|&a, &b| outline[a].dot(towards).total_cmp(&outline[b].dot(towards)))
    };
    let diagonals = [pt(-1.0, -1.0), pt(1.0, -1.0), pt(1.0, 1.0), pt(-1.0, 1.0)];
    let corners: Vec<usize> = diagonals.into_iter().filter_map(outermost).collect();
    let mut points = Vec::with_capacity(4 * SIDE_POINTS);
    for (&first, &last) in corners.iter().zip(corners.iter().cycle().skip(1)) {
        let count = (last + outline.len() - first) % outline.len() + 1;
        let side: Vec<Point> = outline.iter().copied().cycle().skip(first).take(count).collect();
        // The points are closer near the corners, where the line bends.
        let share = |step: usize| libm::sinf(FRAC_PI_2 * step as f32 / SIDE_POINTS as f32).powi(2);
        points.extend((0..SIDE_POINTS).map(|step| along(&side, share(step))));
    }
    points
}

/// The point at this share of a line's length. The line has at least one point.
fn along(line: &[Point], share: f32) -> Point {
    let mut left = share * line.windows(2).map(|pair| pair[0].distance(pair[1])).sum::<f32>();
    for pair in line.windows(2) {
        let length = pair[0].distance(pair[1]);
        if left < length {
            return pair[0].towards(pair[1], left / length);
        }
        left -= length;
    }
    line[line.len() - 1]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::Rect;

    #[test]
    fn an_oval_keeps_its_distance_from_its_ellipse() {
        let (centre, half) = (pt(300.0, 200.0), pt(160.0, 100.0));
        let ellipse = oval(centre, half, 0.0);
        for at in oval(centre, half, 40.0) {
            let near = ellipse.iter().map(|other| other.distance(at)).fold(f32::MAX, f32::min);
            assert!((39.9..42.0).contains(&near), "{at:?}: {near}");
        }
        assert!(oval(centre, pt(0.0, 0.0), 20.0).iter().all(|at| (at.distance(centre) - 20.0).abs() < 1e-3));
    }

    #[test]
    fn a_box_stays_a_box_while_it_changes_into_another() {
        let plate = |w: f32| rounded(&Rect::new(0.0, 0.0, w, 200.0).corners(), 20.0);
        let mut morph = Morph::at(plate(900.0));
        morph.aim_at(&plate(300.0));
        assert!(!morph.advance(0.3));
        let half_way = Rect::new(0.0, 0.0, 600.0, 200.0);
        for at in morph.now() {
            assert!(half_way.grown(0.5).holds(at) && !half_way.grown(-7.0).holds(at), "{at:?}");
        }
        assert!(morph.advance(0.3) && morph.now() == plate(300.0));
    }
}
