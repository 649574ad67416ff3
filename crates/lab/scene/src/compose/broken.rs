//! Draws a key with two values in the middle of the cut, between the two leaders.

use crate::geometry::{Point, pt};
use crate::motion::Motion;
use crate::scene::{Broken, Mark, Scene};
use crate::subject::Subject;

use super::cut::Division;
use super::labels::{Placer, Rank, from_the_middle};
use super::parting::Line;

/// The sizes that are tried, in radii of a node.
const SIZES: [f32; 4] = [1.85, 1.45, 1.1, 0.8];

pub(super) fn broken(
    subject: &Subject,
    motion: &Motion,
    division: Option<&Division>,
    scene: &Scene,
    placer: &mut Placer,
) {
    let Some(conflict) = subject.conflict.clone() else { return };
    let mut leaders = conflict.map(|(leader, value)| (motion.home_of(leader).unwrap_or_default(), value));
    if leaders[0].0.x > leaders[1].0.x {
        leaders.swap(0, 1);
    }
    let between = (leaders[0].0, leaders[1].0);
    let values = leaders.map(|(_, value)| value);
    let cut = division.and_then(|division| longest(&division.lines(motion, scene)));
    let mut choices = Vec::new();
    let mut offer = |places: Vec<Point>| {
        for size in SIZES.map(|size| size * scene.unit) {
            let mark = |&at| Mark::Broken(Broken { at, size, values: values.clone(), parted: 1.0 });
            choices.extend(places.iter().map(mark));
        }
    };
    // A smaller apple among the nodes is better than a large one at the end of the cut, where the clients are.
    let on_cut: Vec<Point> = cut.into_iter().flat_map(|(from, to)| from_the_middle(from, to)).collect();
    let (inner, outer) = on_cut.split_at(on_cut.len() / 2);
    offer(inner.to_vec());
    let middle = pt(scene.width / 2.0, scene.height / 2.0);
    let mut elsewhere: Vec<Point> = from_the_middle(between.0, between.1).collect();
    elsewhere.push(middle);
    elsewhere.extend(outer);
    offer(elsewhere);
    placer.offer(Rank::Harm, choices);
}

fn longest(lines: &[Line]) -> Option<Line> {
    let length = |(from, to): &Line| from.distance(*to);
    lines.iter().max_by(|a, b| length(a).total_cmp(&length(b))).copied()
}
