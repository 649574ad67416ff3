//! Draws the joint phase of a split as one badge across two subclusters: “2 of these AND 2 of those”.

use recraft_telling::waiting::Tally;
use recraft_words::t;

use crate::geometry::{Point, Rect, pt};
use crate::layout::{Home, LEAST_LETTERS, NodeGroup};
use crate::motion::Motion;
use crate::scene::{BOLD, JointMark, Mark, Mood, Scene, State};
use crate::subject::Subject;
use crate::text::width;

use super::bridge::{common, words_of};

/// The number of places that are tried along a border.
const PLACES: u32 = 24;

pub(super) fn joints(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let places = motion.seen();
    for cluster in &subject.clusters {
        let Some(joint) = &cluster.joint else { continue };
        let tally = |group: &NodeGroup| {
            joint.tallies.iter().find(|tally| group.nodes().all(|node| tally.of.contains(node)))
        };
        let sides: Vec<(&Tally, &Home)> = motion
            .groups()
            .iter()
            .zip(&places.homes)
            .filter_map(|(group, home)| Some((tally(group)?, home)))
            .collect();
        let is_met = |tally: &Tally| tally.have.len() >= tally.need;
        for pair in sides.windows(2) {
            let [(one, first), (two, second)] = *pair else { continue };
            let texts = if first.cell.y == second.cell.y {
                [t!("{need} of these", need = one.need), t!("{need} of those", need = two.need)]
            } else {
                [t!("{need} above", need = one.need), t!("{need} below", need = two.need)]
            };
            let [left, right] = texts;
            let side = |tally: &Tally, text| State {
                text,
                votes: joint.candidate.map(|_| (tally.have.len(), tally.of.len())),
                mood: Mood::Plans,
            };
            let whole = JointMark {
                cluster: cluster.id,
                frame: Rect::default(),
                head: match joint.candidate {
                    Some(node) => t!("{node} needs", node),
                    None if joint.is_known => t!("A new leader needs").to_owned(),
                    None => t!("A candidate with J needs").to_owned(),
                },
                sides: [side(one, left), side(two, right)],
                and: t!("AND").to_owned(),
                stops: is_met(one) != is_met(two),
                size: (0.26 * places.radius).clamp(LEAST_LETTERS, 20.0),
            };
            let mark = fitted(&whole, &border(first, second, places.head.key), scene);
            scene.marks.push(Mark::Joint(mark));
        }
    }
}

/// The places on the border between two groups, the best first.
fn border(first: &Home, second: &Home, key_line: f32) -> Vec<Point> {
    let (a, b) = (first.cell, second.cell);
    let along =
        |from: Point, to: Point| (0..=PLACES).map(move |step| from.towards(to, step as f32 / PLACES as f32));
    if a.y == b.y {
        let x = f32::midpoint(a.right(), b.x);
        return along(pt(x, a.y), pt(x, a.bottom())).collect();
    }
    let rows = [a.bottom() - 0.5 * key_line, b.y + 1.9 * key_line, b.y];
    rows.into_iter().flat_map(|y| along(pt(b.right(), y), pt(b.x, y))).collect()
}

/// The fullest form of the badge that covers nothing, at the first such place. Otherwise, the one that covers least.
fn fitted(whole: &JointMark, places: &[Point], scene: &Scene) -> JointMark {
    let nodes = scene.marks.iter().filter_map(Mark::node_area);
    let keys = scene.keys().map(|keys| keys.frame).chain(scene.joints().map(|joint| joint.frame));
    let taken: Vec<Rect> = nodes.chain(keys).chain(scene.marks.iter().flat_map(words_of)).collect();
    let bare =
        JointMark { sides: whole.sides.clone().map(|side| State { votes: None, ..side }), ..whole.clone() };
    let low = |mark: &JointMark| JointMark { head: String::new(), ..mark.clone() };
    let small = JointMark { size: LEAST_LETTERS, ..low(&bare) };
    let mut best = (f32::MAX, small.clone());
    let number =
        |side: State| State { text: side.text.chars().filter(char::is_ascii_digit).collect(), ..side };
    let tiny = JointMark { sides: small.sides.clone().map(number), ..small.clone() };
    let lesser = JointMark { size: LEAST_LETTERS, ..whole.clone() };
    for mark in [whole.clone(), lesser, low(whole), bare.clone(), low(&bare), small, tiny] {
        let wide = mark.row_width().max(BOLD * width(&mark.head, mark.size)) + mark.size;
        let high = if mark.head.is_empty() { 1.9 } else { 3.3 } * mark.size;
        for at in places {
            let frame = Rect::new(at.x - wide / 2.0, at.y - high / 2.0, wide, high);
            let outside = wide * high - common(&frame, &scene.frame().grown(-4.0));
            let covered = 9.0 * outside + taken.iter().map(|other| common(&frame, other)).sum::<f32>();
            if covered + 1.0 < best.0 {
                best = (covered, JointMark { frame, ..mark.clone() });
            }
        }
    }
    best.1
}
