//! The data in the nodes: the picture shows exactly what each node has.

use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_scene::compose::still;
use recraft_scene::geometry::pt;
use recraft_scene::hit::key_at;
use recraft_scene::paint::paint;
use recraft_scene::scene::{Mark, NodeMark, Part, Scene};
use recraft_scene::thing::{Presence, Thing};
use recraft_scene::view::View;
use recraft_sim::command::Command;

use crate::access::{Painted, painted};
use crate::stage::{Stage, at_beat, leader, played, script, split_into_thirds};

pub(crate) fn write(client: u32, key: &str, value: &str) -> Command {
    let operation = Operation::Put { key: key.into(), value: value.into() };
    Command::Request { client: ClientId(client), operation }
}

/// The only thing in a node.
fn thing(node: &NodeMark) -> Option<(&str, Presence)> {
    node.things.first().map(|thing: &Thing| (thing.value.as_str(), thing.presence))
}

/// Whether each fruit in a node is the value that the node has carried out, and nothing else is shown as carried out.
fn agrees_with_the_nodes(stage: &Stage, picture: &Scene, key: &str) -> bool {
    picture.nodes().all(|mark| {
        let node = stage.world.server(mark.id).and_then(|server| server.node());
        let kept = node.and_then(|node| node.machine().data.get(key));
        let shown = thing(mark).filter(|(_, presence)| *presence == Presence::Kept);
        kept.map(|value| value.text().as_str().to_owned()) == shown.map(|(value, _)| value.to_owned())
    })
}

#[test]
fn nodes_show_a_value_only_when_they_have_carried_it_out() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(100);
    let first = leader(&stage.world, 1).expect("a leader");
    assert!(stage.picture().nodes().all(|node| node.things.is_empty() && !node.below.is_empty()));
    let (mut open, mut coming) = (0, 0);
    for (nth, value) in ["red", "green"].into_iter().enumerate() {
        stage.command(write(1, "apple", value));
        for _ in 0..150 {
            stage.run_ms(1);
            let picture = stage.picture();
            assert!(agrees_with_the_nodes(&stage, &picture, "apple"));
            let is = |node: &NodeMark, presence| thing(node).is_some_and(|it| it.1 == presence);
            let count = |presence| picture.nodes().filter(|node| is(node, presence)).count();
            open += count(Presence::Open);
            coming += count(Presence::Coming);
            assert!(nth == 0 || open > 0, "the first value was in the log before it was carried out");
        }
        assert!(stage.picture().nodes().all(|node| thing(node) == Some((value, Presence::Kept))));
    }
    assert!(open > 0, "{open} {coming}");
    stage.command(Command::Crash { node: first });
    assert!(stage.picture().node(first).expect("the old leader").things.is_empty());
    stage.command(Command::Restart { node: first });
    let picture = stage.picture();
    let restarted = thing(picture.node(first).expect("the old leader"));
    assert_eq!(restarted, Some(("green", Presence::Open)), "it does not know that the entry is committed");
}

#[test]
fn after_a_split_each_node_keeps_only_the_keys_of_its_cluster() {
    let mut stage = Stage::with_leader(9);
    stage.run_ms(100);
    for (client, key, value) in [(1, "apple", "red"), (2, "quince", "yellow")] {
        stage.command(write(client, key, value));
    }
    stage.run_ms(300);
    assert!(stage.picture().nodes().all(|node| node.things.len() == 2));
    stage.command(split_into_thirds());
    stage.run_ms(2_000);
    let picture = stage.picture();
    let fruit = |node: u32| {
        let node = picture.node(NodeId(node)).expect("a node");
        node.things.iter().map(|thing| thing.value.clone()).collect::<Vec<_>>()
    };
    assert_eq!((fruit(1), fruit(3)), (vec!["red".to_owned()], vec!["red".to_owned()]));
    let all: Vec<_> = (1..=9).map(fruit).collect();
    assert_eq!(all.iter().filter(|fruit| **fruit == ["yellow"]).count(), 3, "{all:?}");
    assert!(all.iter().all(|fruit| fruit.len() <= 1));
}

#[test]
fn a_deleted_value_is_shown_as_none_and_a_missing_key_not_at_all() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(100);
    let ask = |operation| Command::Request { client: ClientId(1), operation };
    stage.command(ask(Operation::Get { key: "plum".into() }));
    stage.run_ms(300);
    assert!(stage.picture().nodes().all(|node| node.things.is_empty()), "the key never had a value");
    stage.command(write(1, "plum", "blue"));
    stage.run_ms(300);
    stage.command(ask(Operation::Delete { key: "plum".into() }));
    stage.run_ms(300);
    assert!(stage.picture().nodes().all(|node| thing(node) == Some(("", Presence::Gone))));
}

#[test]
fn a_key_on_the_key_line_can_be_chosen_for_the_nodes() {
    let mut stage = Stage::with_leader(3);
    let values =
        [("door", "open"), ("kiwi", "green"), ("lamp", "on"), ("plum", "blue"), ("quince", "yellow")];
    for (key, value) in values {
        stage.command(write(1, key, value));
        stage.run_ms(300);
    }
    let picture = stage.picture();
    let line = picture.keys().next().expect("the key line").frame;
    let at = |share: f32| key_at(&picture, pt(line.x + share * line.w, line.centre().y));
    assert_eq!([at(0.01), at(0.2), at(0.9)], [None, Some("door"), Some("quince")]);
    for first in ["open", "green"] {
        stage.motion.choose_key("door");
        assert!(stage.frame().nodes().all(|node| node.things[0].value == first && node.more == 1));
    }
}

#[test]
fn messages_that_say_the_same_have_one_label_and_routine_has_none_beside_data() {
    let labels = |stage: &mut Stage| -> Vec<String> {
        stage.view.slow = true;
        stage.picture().flights().filter_map(|flight| flight.label.clone()).collect()
    };
    let mut stage = Stage::nodes(5);
    stage.command(Command::Timeout { node: NodeId(1) });
    stage.run_ms(5);
    assert_eq!(labels(&mut stage), ["4 × vote in term 1? log empty"]);
    stage.run_ms(200);
    stage.command(write(1, "apple", "red"));
    for _ in 0..20 {
        stage.run_ms(5);
        assert!(labels(&mut stage).iter().all(|label| label.starts_with("ask ")));
    }
}

#[test]
fn the_circles_of_a_split_count_the_votes_of_a_candidate() {
    let scene = still(&at_beat(&script("split-votes-from-every-group"), 3), &View::sized(1100.0, 700.0));
    assert_eq!(
        crate::ballots::sentences(&scene),
        ["0 votes, needs 2", "3 votes, needs 2", "0 votes, needs 2"]
    );
}

#[test]
fn in_a_merge_boxes_stand_only_for_data_that_is_not_shown() {
    let two = "cluster c1 of n1 n2 n3 with keys up to m\ncluster c2 of n4 n5 n6 with keys from m\nk1 puts apple = red\n";
    for (more, boxes) in [("", 2), ("k2 puts plum = blue\n", 0)] {
        let text = format!("{two}{more}until everything is settled\nmerge c1 with c2\nuntil n1 is in c3");
        let scene = still(&played(&text), &View::sized(1100.0, 700.0));
        assert_eq!(scene.node(NodeId(1)).expect("n1").parts.len(), boxes);
    }
}

#[test]
fn a_value_that_is_safe_in_other_logs_is_never_crossed_out() {
    for name in ["07-crashes-and-disks", "14-epochs"] {
        let lesson = script(name);
        for place in 0..lesson.beats.len() {
            let scene = still(&at_beat(&lesson, place), &View::sized(1100.0, 700.0));
            let mut things = scene.nodes().flat_map(|node| &node.things);
            assert!(things.all(|thing| thing.presence != Presence::Gone), "{name} {place}");
        }
    }
}

#[test]
fn clients_without_room_are_a_crowd_only_while_they_wait() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(100);
    (1..=3).for_each(|client| stage.command(write(client, "apple", "red")));
    let unnamed = |stage: &mut Stage| stage.picture().clients().filter(|it| it.name.is_empty()).count();
    assert_eq!(unnamed(&mut stage), 1);
    stage.run_ms(500);
    assert_eq!((unnamed(&mut stage), stage.picture().clients().count()), (0, 2));
}

#[test]
fn after_the_merge_of_its_lesson_each_node_shows_all_four_fruits() {
    let lesson = script("17-merging-clusters");
    let scene = still(&at_beat(&lesson, lesson.beats.len() - 1), &View::sized(390.0, 600.0));
    let shown: Vec<_> = scene.nodes().map(|node| (node.things.len(), node.more)).collect();
    assert_eq!(shown, [(4, 0); 6]);
    assert_eq!(scene.keys().map(|keys| (keys.things.len(), keys.more)).collect::<Vec<_>>(), [(4, 0)]);
}

#[test]
fn cells_become_wider_for_the_value_of_a_compare_and_set() {
    let world = at_beat(&script("01-what-consensus-is-for"), 9);
    let scene = still(&world, &View::sized(390.0, 600.0));
    let texts = painted(&scene, |mark| matches!(mark, Mark::Strip(_))).texts;
    assert_eq!(texts.iter().filter(|(text, ..)| text == "ann").count(), 3);
}

#[test]
fn five_logs_in_a_wide_ring_have_room_for_their_values() {
    let step = crate::stage::step("09-reading.20");
    let texts = painted(&step.picture((1280.0, 500.0)), |mark| matches!(mark, Mark::Strip(_))).texts;
    assert_eq!(texts.iter().filter(|(text, ..)| text == "open").count(), 5);
}

#[test]
fn cells_become_wider_before_they_cut_a_value() {
    let world = played("nodes 3\nuntil c1 has a leader\nk1 puts door = open\nuntil everything is settled");
    for (width, height) in [(1100.0, 400.0), (1100.0, 700.0), (390.0, 600.0)] {
        let mut brush = Painted::default();
        let scene = still(&world, &View::sized(width, height));
        paint(&scene.with_only(scene.strips().cloned().map(Mark::Strip).collect()), &mut brush);
        let whole = brush.texts.iter().filter(|(text, ..)| text.ends_with("open"));
        assert_eq!(whole.count(), 3, "{width}×{height}");
    }
}

#[test]
fn a_message_names_an_entry_of_a_split_by_the_letter_of_its_cell() {
    let mut stage = Stage::with_leader(9);
    stage.run_ms(200);
    stage.command(split_into_thirds());
    stage.run_ms(5);
    let labels: Vec<String> = stage.picture().flights().filter_map(|flight| flight.label.clone()).collect();
    assert_eq!(labels, ["J"]);
}

#[test]
fn a_client_that_is_alone_has_the_whole_row_for_its_request() {
    let scene = still(&at_beat(&script("raft-in-five-minutes"), 4), &View::sized(390.0, 600.0));
    let first = scene.clients().next().and_then(|client| client.says.first());
    assert_eq!(first, Some(&Part::Word("write seat".to_owned())));
}
