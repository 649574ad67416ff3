//! Draws a key with two values in the middle of the cut, between the two leaders.

use crate::geometry::{Point, Rect};
use crate::motion::Motion;
use crate::scene::{Broken, Mark, Scene};
use crate::subject::Subject;

use super::bridge::common;

/// The size, in radii of a node.
const SIZE: f32 = 1.85;
/// How many places are tried along the cut.
const PLACES: u32 = 24;

pub(super) fn broken(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let Some(conflict) = subject.conflict.clone() else { return };
    let place = |leader| motion.at(leader).map_or_else(Point::default, |(at, _)| at);
    let mut leaders = conflict.map(|(leader, value)| (place(leader), value));
    if leaders[0].0.x > leaders[1].0.x {
        leaders.swap(0, 1);
    }
    let size = SIZE * scene.unit;
    let at = middle(scene, size, leaders.each_ref().map(|(at, _)| *at));
    scene.marks.push(Mark::Broken(Broken { at, size, values: leaders.map(|(_, value)| value), parted: 1.0 }));
}

/// A place on the cut that covers as little as possible. Without a cut, it is between the leaders.
fn middle(scene: &Scene, size: f32, leaders: [Point; 2]) -> Point {
    let cut = scene.marks.iter().find_map(|mark| if let Mark::Cut(cut) = mark { Some(cut) } else { None });
    let length = |(from, to): &(Point, Point)| from.distance(*to);
    let longest = cut.and_then(|cut| cut.lines.iter().max_by(|a, b| length(a).total_cmp(&length(b))));
    let (from, to) = longest.copied().unwrap_or((leaders[0], leaders[1]));
    let areas: Vec<Rect> = scene.marks.iter().filter_map(Mark::node_area).collect();
    let covered = |at: Point| {
        let own = Rect::square(at, 0.5 * size);
        areas.iter().map(|other| common(&own, other)).sum::<f32>()
    };
    // Begin in the middle, and try both sides in turn.
    let at = |step: u32| {
        let aside = step.div_ceil(2) as f32 / (PLACES as f32 + 4.0);
        from.towards(to, 0.5 + if step.is_multiple_of(2) { aside } else { -aside })
    };
    let mut best = (at(0), covered(at(0)));
    for place in (1..=PLACES).map(at) {
        if covered(place) + 1.0 < best.1 {
            best = (place, covered(place));
        }
    }
    best.0
}
