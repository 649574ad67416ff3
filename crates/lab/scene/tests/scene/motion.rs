//! Splits, merges and removals in motion.

use recraft_lesson::{Cue, MoveCue};
use recraft_protocol::types::NodeId;
use recraft_scene::compose::{frame, still};
use recraft_scene::geometry::{Point, Rect, pt};
use recraft_scene::hit::inside;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Hull, Mark, NodeMark, Scene, Title};
use recraft_scene::view::{Grip, View};

use crate::clips::{self, SIZES};
use crate::outlines::TWO_CLUSTERS;
use crate::stage::played;

fn holds(hull: &Hull, node: &NodeMark) -> bool {
    let rim = |step: u8| Point::unit(std::f32::consts::TAU * f32::from(step) / 8.0).times(node.radius);
    (0..8).all(|step| inside(&hull.outline, node.at.plus(rim(step))))
}

#[test]
#[ignore = "slow"]
fn the_outlines_part_or_join_once_and_slowly_while_the_nodes_stand_still() {
    let expected = [
        ("split", [1, 2]),
        ("crashed-leader", [1, 2]),
        ("cut-off-leader", [1, 2]),
        ("thirds", [1, 3]),
        ("lagging-merge", [2, 1]),
        ("merge-of-three", [3, 1]),
    ];
    for (name, counts) in expected {
        let clip = clips::all().into_iter().find(|clip| clip.name == name).expect("a clip");
        for size in SIZES {
            let frames = clip.frames(size);
            for (number, scene) in frames.iter().enumerate() {
                let what = format!("{name} at {size:?}, frame {number}");
                for (node, first) in scene.nodes().zip(frames[0].nodes()) {
                    assert_eq!(node.at, first.at, "{what}: {} has moved", node.id);
                    assert_eq!(
                        scene.hulls().filter(|hull| holds(hull, node)).count(),
                        1,
                        "{what}: {}",
                        node.id
                    );
                }
                let boxes: Vec<Rect> = scene.hulls().map(|hull| Rect::around(&hull.outline)).collect();
                for (index, one) in boxes.iter().enumerate() {
                    assert!(
                        boxes[..index].iter().all(|other| !other.overlaps(one)),
                        "{what}: outlines cross"
                    );
                }
            }
            let mut seen: Vec<usize> = frames.iter().map(|scene| scene.hulls().count()).collect();
            seen.dedup();
            assert_eq!(seen, counts, "{name} at {size:?}");
            let moving = frames.windows(2).filter(|pair| pair[0].hulls().ne(pair[1].hulls())).count();
            assert!((25..40).contains(&moving), "{name} at {size:?}: {moving} frames");
        }
    }
}

#[test]
fn gliding_nodes_pass_each_other() {
    for clip in clips::all().iter().filter(|clip| ["plan", "reunion", "removal"].contains(&clip.name)) {
        for size in SIZES {
            let what = format!("{} at {size:?}", clip.name);
            let frames = clip.frames(size);
            let (first, last) = (&frames[0], &frames[frames.len() - 1]);
            assert!(first.nodes().zip(last.nodes()).any(|(a, b)| a.at != b.at), "{what}: nothing glides");
            let smallest = first.nodes().chain(last.nodes()).map(|node| node.radius).fold(f32::MAX, f32::min);
            for scene in &frames {
                for (index, one) in scene.nodes().enumerate() {
                    let is_clear =
                        |other: &NodeMark| one.at.distance(other.at) + 0.1 >= one.radius + other.radius;
                    assert!(scene.nodes().take(index).all(is_clear), "{what}: {} collides", one.id);
                    assert!(one.radius > 0.8 * smallest, "{what}: {} shrinks to {}", one.id, one.radius);
                }
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn messages_pass_over_logs_and_are_pale_behind_titles() {
    let mut behind_titles = 0;
    for scene in clips::all().iter().flat_map(|clip| clip.frames(SIZES[2])) {
        let last_log = scene.marks.iter().rposition(|mark| matches!(mark, Mark::Strip(_))).expect("logs");
        for (index, mark) in scene.marks.iter().enumerate() {
            let Mark::Flight(flight) = mark else { continue };
            assert!(index > last_log);
            if scene.titles().flat_map(Title::areas).any(|area| area.holds(flight.at)) {
                assert!(scene.steps_back(mark));
                behind_titles += 1;
            }
        }
    }
    assert!(behind_titles > 10, "{behind_titles}");
}

#[test]
fn a_settled_merge_forms_a_centred_ring_but_not_during_a_gesture_or_a_move() {
    let before = played(TWO_CLUSTERS);
    let after = played(&format!("{TWO_CLUSTERS}\nmerge c1 with c2\nafter 3s"));
    let free = View { width: 1280.0, height: 500.0, ..View::default() };
    let cutting = View { grip: Grip::Link(NodeId(1), pt(9.0, 9.0)), ..free };
    let in_move = Cue { your_move: Some(MoveCue::default()), ..Cue::default() };
    let places = |scene: Scene| -> Vec<Point> {
        scene.nodes().map(|node| pt(node.at.x.round(), node.at.y.round())).collect()
    };
    for (view, cue) in [(cutting, Cue::default()), (free, in_move)] {
        let mut motion = Motion::new();
        let mut at_rest = |world, view: &View, cue: &Cue| {
            let frames = std::iter::repeat_with(|| frame(world, view, cue, &mut motion, 0.5));
            places(frames.take(4).last().expect("a frame"))
        };
        let columns = at_rest(&before, &view, &cue);
        assert_eq!(at_rest(&after, &view, &cue), columns);
        let ring = at_rest(&after, &free, &Cue::default());
        assert_eq!(ring, places(still(&played("nodes 6"), &free)));
        assert_eq!(at_rest(&after, &view, &cue), ring);
    }
}
