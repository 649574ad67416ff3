//! A merge in motion: the nodes get their new colour in place, and then the outlines join.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hit::inside;
use recraft_scene::scene::{Hull, NodeMark, Scene};
use recraft_scene::view::View;
use recraft_sim::command::Command;

use crate::stage::{Stage, played};
use crate::steps::STAGES;

const MERGED: ClusterId = ClusterId(4);

/// A cluster that has split into n1 to n3, and the other nodes.
fn two_halves(seed: u32, others: &str, (width, height): (f32, f32)) -> Stage {
    let count = 3 + others.split(' ').count();
    let mut stage = Stage::nodes(1);
    stage.world = played(&format!(
        "seed {seed}\nnodes {count}\nuntil everything is settled\n\
         split c1 into n1 n2 n3 with keys up to m | {others} with keys from m\n\
         until the new clusters serve\nuntil everything is settled"
    ));
    stage.view = View { width, height, ..View::default() };
    stage
}

/// All frames of the merge, until the picture rests. Each millisecond of the run takes so many frames.
fn frames_of_merge(stage: &mut Stage, frames_per_ms: usize) -> Vec<Scene> {
    let mut frames = vec![stage.frame()];
    stage.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    while stage.world.cluster(MERGED).is_none() {
        stage.run_ms(1);
        frames.push(stage.frame());
        assert!(frames.len() < 1_000, "the clusters do not merge");
    }
    for _ in 0..60 {
        stage.run_ms(1);
        frames.extend((0..frames_per_ms).map(|_| stage.frame()));
    }
    while !stage.motion.is_settled() {
        frames.push(stage.frame());
        assert!(frames.len() < 2_000, "the picture does not rest");
    }
    frames
}

fn holds(hull: &Hull, node: &NodeMark) -> bool {
    let rim = |step: u8| Point::unit(std::f32::consts::TAU * f32::from(step) / 8.0).times(node.radius);
    (0..8).all(|step| inside(&hull.outline, node.at.plus(rim(step))))
}

fn check(frames: &[Scene], what: &str) {
    for (number, scene) in frames.iter().enumerate() {
        for (node, first) in scene.nodes().zip(frames[0].nodes()) {
            assert_eq!(node.at, first.at, "{what}, frame {number}: {} has moved", node.id);
            let hues: Vec<u16> =
                scene.hulls().filter(|hull| holds(hull, node)).map(|hull| hull.hue).collect();
            assert_eq!(hues, [node.hue], "{what}, frame {number}: {}", node.id);
        }
        // Most frames have the outlines of the one before.
        if number > 0 && scene.hulls().eq(frames[number - 1].hulls()) {
            continue;
        }
        for (place, one) in scene.hulls().enumerate() {
            for other in scene.hulls().take(place) {
                let enters = |a: &Hull, b: &Hull| a.outline.iter().any(|at| inside(&b.outline, *at));
                assert!(!enters(one, other) && !enters(other, one), "{what}, frame {number}: outlines cross");
            }
        }
    }
}

/// The distance between the two outlines of the merged cluster. `None` unless these are the only ones.
fn gap(scene: &Scene) -> Option<f32> {
    let hulls: Vec<&Hull> = scene.hulls().collect();
    let [one, other] = hulls[..] else { return None };
    if one.cluster != MERGED || other.cluster != MERGED {
        return None;
    }
    let (one, other) = (Rect::around(&one.outline), Rect::around(&other.outline));
    Some((other.x - one.right()).max(other.y - one.bottom()))
}

#[test]
fn in_each_frame_of_a_merge_each_node_is_in_one_outline_and_no_outlines_cross() {
    for size in STAGES {
        for (seed, others, frames_per_ms) in [(1, "n4 n5", 1), (2, "n4 n5", 4), (3, "n4 n5 n6", 4)] {
            let what = format!("seed {seed} at {size:?}");
            let mut stage = two_halves(seed, others, size);
            let frames = frames_of_merge(&mut stage, frames_per_ms);
            check(&frames, &what);
            let gaps: Vec<f32> = frames.iter().filter_map(gap).collect();
            assert!(gaps.len() > 30 && gaps.is_sorted_by(|a, b| *a >= b - 0.01), "{what}: {gaps:?}");
            assert!(gaps[0] > 7.0 && gaps[gaps.len() - 1] < 2.0, "{what}: {gaps:?}");
            assert!(frames[frames.len() - 1].hulls().eq(stage.picture().hulls()), "{what}");
            assert_eq!(stage.picture().hulls().count(), 1, "{what}");
        }
    }
}

#[test]
fn the_outlines_join_without_a_node_that_is_down_and_take_it_in_later() {
    for size in STAGES {
        let mut stage = two_halves(3, "n4 n5 n6", size);
        let leader = stage.world.cluster(ClusterId(3)).and_then(|cluster| cluster.leader);
        let node = if leader == Some(NodeId(5)) { NodeId(6) } else { NodeId(5) };
        stage.command(Command::Crash { node });
        let mut frames = frames_of_merge(&mut stage, 1);
        let clusters = |scene: &Scene| scene.hulls().map(|hull| hull.cluster.0).collect::<Vec<_>>();
        assert_eq!(clusters(&frames[frames.len() - 1]), [4, 3]);
        stage.command(Command::Restart { node });
        for _ in 0..100 {
            stage.run_ms(10);
            frames.push(stage.frame());
        }
        check(&frames, &format!("{size:?}"));
        assert_eq!(clusters(&frames[frames.len() - 1]), [4]);
    }
}
