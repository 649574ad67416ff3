//! The data moves when it changes, and then comes to rest.

use recraft_lesson::Cue;
use recraft_scene::compose::{frame, still};
use recraft_scene::geometry::Rect;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Loose, Mark, Scene};
use recraft_scene::view::View;
use recraft_sim::world::World;

use crate::stage::{at_beat, played, script};

/// All pictures after a step from one world to another, until nothing moves.
fn pictures(from: &World, to: &World, reduced_motion: bool) -> Vec<Scene> {
    let view = View { reduced_motion, ..View::sized(1100.0, 700.0) };
    let (mut motion, mut scenes) = (Motion::new(), Vec::new());
    let _ = frame(from, &view, &Cue::default(), &mut motion, 0.0);
    while scenes.is_empty() || !motion.is_settled() {
        scenes.push(frame(to, &view, &Cue::default(), &mut motion, 0.02));
        assert!(scenes.len() < 200, "it never comes to rest");
    }
    let last = scenes.last().unwrap();
    assert!(last.nodes().map(|it| &it.things).eq(still(to, &view).nodes().map(|it| &it.things)));
    assert_eq!(loose(last).count(), 0);
    scenes
}

fn loose(scene: &Scene) -> impl Iterator<Item = &Loose> {
    scene.marks.iter().filter_map(|mark| if let Mark::Loose(loose) = mark { Some(loose) } else { None })
}

fn red_then_green() -> [World; 2] {
    let red = "seed 3\nnodes 3\nuntil c1 has a leader\nk1 puts apple = red\nuntil everything is settled\n";
    [played(red), played(&format!("{red}k1 puts apple = green\nuntil everything is settled"))]
}

#[test]
fn the_old_value_shrinks_and_then_the_new_one_grows() {
    let [red, green] = red_then_green();
    let scenes = pictures(&red, &green, false);
    let grown: Vec<f32> = scenes.iter().map(|scene| scene.nodes().next().unwrap().things[0].grown).collect();
    assert!(
        grown[0] == 0.0 && grown.is_sorted() && grown.iter().any(|it| (0.2..0.8).contains(it)),
        "{grown:?}"
    );
    assert_eq!(loose(&scenes[1]).filter(|old| old.thing.value == "red").count(), 3);
    assert!(pictures(&green, &red, false).iter().all(|scene| loose(scene).count() == 0), "back in time");
}

#[test]
fn with_reduced_motion_a_ring_marks_the_new_value_for_a_second() {
    let [red, green] = red_then_green();
    let scenes = pictures(&red, &green, true);
    let rings =
        |scene: &&Scene| scene.marks.iter().filter(|mark| matches!(mark, Mark::Changed(..))).count() == 3;
    assert!((49..=51).contains(&scenes.iter().filter(rings).count()));
    assert!(scenes.iter().all(|scene| loose(scene).count() == 0));
    assert!(scenes[0].nodes().all(|node| node.things[0].grown == 1.0));
}

#[test]
fn in_a_split_the_fruit_of_the_other_half_falls_out() {
    let story = script("watch-a-split");
    let scenes = pictures(&at_beat(&story, 2), &at_beat(&story, 4), false);
    let values: Vec<&str> = loose(&scenes[5]).map(|loose| &*loose.thing.value).collect();
    assert_eq!(values, ["blue", "blue", "blue", "red", "red", "red"]);
    assert!(loose(&scenes[10]).all(|loose| loose.alpha < 0.5));
}

#[test]
fn a_replaced_entry_falls_out_of_its_log_without_colour() {
    let cut = "seed 6\nnodes 5\nuntil everything is settled\nlet old be the leader of c1\npartition old\n\
        k1 puts apple = red at old\nuntil c1 has a leader other than old\nheal\nuntil old follows\n";
    let alone = cut.replace("heal\nuntil old follows\n", "");
    let scenes = pictures(&played(&alone), &played(&format!("{cut}until old has deleted entries")), false);
    assert!(loose(&scenes[3]).map(|loose| loose.thing.colour).eq([None]));
}

#[test]
fn the_apple_appears_and_then_breaks() {
    let story = script("why-a-split-is-hard");
    let scenes = pictures(&at_beat(&story, 1), &at_beat(&story, 2), false);
    let broken = |mark: &Mark| if let Mark::Broken(it) = mark { Some((it.size, it.parted)) } else { None };
    let steps: Vec<(f32, f32)> =
        scenes.iter().filter_map(|scene| scene.marks.iter().find_map(broken)).collect();
    let (first, last) = (steps[0], steps[steps.len() - 1]);
    assert!(first.0 < 0.2 * last.0 && (first.1, steps[10].1, last.1) == (0.0, 0.0, 1.0), "{steps:?}");
}

#[test]
fn keys_slide_into_their_piece_of_the_key_line() {
    let story = script("watch-a-split");
    let scenes = pictures(&at_beat(&story, 1), &at_beat(&story, 2), false);
    let aside = |scene: &Scene| scene.keys().flat_map(|piece| &piece.things).map(|key| key.aside.abs()).sum();
    let ways: Vec<f32> = scenes.iter().map(aside).collect();
    assert!(ways[0] > 10.0 && ways.iter().rev().is_sorted() && ways.last() == Some(&0.0), "{ways:?}");
}

#[test]
fn a_key_that_is_no_longer_asked_for_stays_in_its_nodes() {
    let two = "nodes 3\nk1 puts apple = red\nk2 puts plum = blue\nuntil everything is settled\n";
    let scenes = pictures(&played(two), &played(&format!("{two}k2 gets apple\nafter 1ms")), false);
    assert!(
        scenes
            .iter()
            .all(|scene| loose(scene).count() == 0 && scene.nodes().all(|node| node.things.len() == 2))
    );
}

#[test]
fn nothing_moves_in_a_node_that_is_too_small_for_its_data() {
    let [red, green] = red_then_green();
    let (view, mut motion) = (View::sized(300.0, 130.0), Motion::new());
    let _ = frame(&red, &view, &Cue::default(), &mut motion, 0.0);
    assert_eq!(loose(&frame(&green, &view, &Cue::default(), &mut motion, 0.02)).count(), 0);
}

#[test]
fn on_a_phone_the_bridge_of_a_merge_leaves_the_data_visible() {
    let world = played(
        "cluster c1 of n1 n2 n3 with keys up to m\ncluster c2 of n4 n5 n6 with keys from m\nk1 puts apple = red\nk2 puts plum = blue\n\
         until everything is settled\nmerge c1 with c2\nuntil c2 stage merge-prepared\nafter 40ms",
    );
    for height in [330.0, 510.0] {
        let scene = still(&world, &View::sized(350.0, height));
        for area in scene.bridges().next().expect("a bridge").areas() {
            assert!(scene.keys().all(|keys| !keys.frame.overlaps(&area)), "{area:?}");
            assert!(scene.nodes().all(|node| !Rect::square(node.at, 0.7 * node.radius).overlaps(&area)));
        }
    }
}
