//! The outline shows what is committed, and an island shows what its node believes.

use recraft_explain::facts::Facts;
use recraft_explain::outline::{OnStage, Outline};
use recraft_lesson::Cue;
use recraft_protocol::types::NodeId;
use recraft_scene::compose::{frame, still};
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::view::{Sees, View, You};

use crate::members::outline_of;
use crate::outlines::TWO_CLUSTERS;
use crate::stage::played;

const SPLITTING: &str = "nodes 6\nn1 times out\nuntil everything is settled\n\
    split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m\nuntil c1 stage split-leaving";

fn view() -> View {
    View { width: 1280.0, height: 560.0, ..View::default() }
}

/// For each node: the number of its outline or a dash, and the number of its island in brackets.
fn summary(scene: &Scene) -> String {
    let of_node = |id: NodeId| {
        let outline = outline_of(scene, id).map_or("-".into(), |cluster| cluster.0.to_string());
        match scene.islands().find(|island| island.node == id) {
            Some(island) => format!("{outline}({})", island.cluster.0),
            None => outline,
        }
    };
    scene.nodes().map(|node| of_node(node.id)).collect::<Vec<_>>().join(" ")
}

fn picture(text: &str) -> Scene {
    still(&played(text), &view())
}

fn statuses(scene: &Scene) -> Vec<&str> {
    scene.titles().filter_map(|title| title.status.as_ref()).map(|status| status.text.as_str()).collect()
}

#[test]
fn the_outline_parts_when_only_the_leader_knows() {
    assert_eq!(summary(&picture(SPLITTING)), "1 1 1 1 1 1");
    let scene = picture(&format!("{SPLITTING}\nuntil n1 epoch 1"));
    assert_eq!(summary(&scene), "2 2(1) 2(1) 3(1) 3(1) 3(1)");
    assert_eq!(statuses(&scene), ["1 of 3 knows", "no node knows yet"]);
    assert_eq!(scene.words().filter(|words| words.text == "c1 · epoch 0").count(), 5);
    assert_eq!(scene.seams().count(), 0);
    assert!(!scene.keys().last().expect("the keys of c3").served);
}

#[test]
fn screen_readers_hear_what_an_island_says() {
    let world = played(&format!("{SPLITTING}\nuntil n1 epoch 1"));
    let stage = OnStage { is_moving: false, shows_quorum: false };
    let lines = Outline::of_run(&world, &Facts::of(&world), &[], stage).lines(world.names());
    let lagging = lines
        .iter()
        .filter(|line| line.contains("epoch 0") && line.contains("does not know yet that it belongs to c3"));
    assert_eq!(lagging.count(), 3);
}

#[test]
fn an_old_cluster_keeps_its_outline_until_its_own_end_is_committed() {
    let half = format!(
        "{TWO_CLUSTERS}\nmerge c1 with c2\nuntil c1 stage merge-leaving\npartition n1 n2 n3\nafter 100ms"
    );
    let scene = picture(&half);
    assert_eq!(summary(&scene), "3 3 3 2 2 2");
    assert_eq!(statuses(&scene), ["waits for c2", "has promised"]);
    assert_eq!(scene.keys().map(|keys| keys.served).collect::<Vec<_>>(), [false, true]);
    assert_eq!(summary(&picture(&format!("{half}\ncrash n5\nheal\nafter 3s"))), "3 3 3 3 3(2) 3");
}

#[test]
fn a_dead_node_leaves_when_its_removal_is_committed_and_returns_when_it_is_added() {
    let asked = "nodes 4\nn1 times out\nuntil everything is settled\ncrash n4\nremove n4 from c1";
    for (then, expected) in [
        ("after 1ms", "1 1 1 1"),
        ("after 200ms", "1 1 1 -(1)"),
        ("after 200ms\ncrash n1 n2 n3", "1 1 1 -(1)"),
        ("after 200ms\nadd n4 to c1\nafter 1ms", "1 1 1 1"),
    ] {
        assert_eq!(summary(&picture(&format!("{asked}\n{then}"))), expected, "{then}");
    }
}

#[test]
fn a_reader_who_is_a_node_sees_its_belief_unless_they_have_seen_the_truth() {
    let world = played(&format!("{SPLITTING}\nuntil n1 epoch 1"));
    let as_node = View { you: Some(You { node: NodeId(5), sees: Sees::OwnNode }), asks: true, ..view() };
    let mut motion = Motion::new();
    let mut next = |view: &View| frame(&world, view, &Cue::default(), &mut motion, 0.5);
    for _ in 0..2 {
        assert_eq!(summary(&next(&as_node)), "1 1 1 1 1 1");
    }
    assert_eq!(next(&view()).hulls().count(), 2);
    assert_eq!(outline_of(&next(&as_node), NodeId(5)).map(|cluster| cluster.0), Some(3));
}

#[test]
fn after_a_broken_rule_the_outlines_stay_as_they_were_before_the_dispute() {
    let broken = format!("{SPLITTING}\nset mistake elect-split-with-old-quorum");
    let rival = "partition n1 n2\nafter 40ms\nn6 times out\nuntil n6 committed 3";
    let violated = "expect violation state-machine-safety";
    // First N is committed, and then the other side commits another entry at its index.
    let scene = picture(&format!("{broken}\n{rival}\n{violated}"));
    assert_eq!(summary(&scene), "2 2 2(1) 3(1) 3(1) 3(1)");
    assert_eq!(statuses(&scene)[1], "no node knows yet");
    // Here, the other entry comes first.
    let scene =
        picture(&format!("{broken}\ncrash n2\n{rival}\ncrash n3 n4 n5 n6\nrestart n2\nafter 1s\n{violated}"));
    assert_eq!(summary(&scene), "1(2) 1(2) 1 1 1 1");
    assert_eq!(statuses(&scene), ["nodes disagree"]);
}
