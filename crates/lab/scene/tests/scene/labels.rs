//! The labels that the placer moves: those of messages, of clients and of cells.

use recraft_lesson::{Cue, Shown, Sign, SymbolKinds};
use recraft_protocol::config::Stage as ConfigStage;
use recraft_protocol::table::Table;
use recraft_protocol::types::ClusterId;
use recraft_scenario::{lesson, parse, play};
use recraft_scene::compose::{still, still_at};
use recraft_scene::geometry::Rect;
use recraft_scene::scene::{Mark, Scene, Voice};
use recraft_scene::view::{Covered, View};
use recraft_sim::command::Command;
use recraft_sim::world::World;

use crate::access::painted;
use crate::check::Check;
use crate::failures::STALE;
use crate::overlaps::faults;
use crate::stage::{Stage, at_beat, leader, played, script, split_into_thirds, step, three_clusters};
use crate::steps::STAGES;

fn view((width, height): (f32, f32)) -> View {
    View { width, height, ..View::default() }
}

#[test]
#[ignore = "slow"]
fn the_label_of_a_flying_message_does_not_come_back() {
    let mut stage = Stage::with_leader(9);
    stage.view = View { slow: true, runs: true, ..view(STAGES[1]) };
    stage.run_ms(100);
    stage.command(split_into_thirds());
    // For each message, the text of its label in each frame. The text changes with the number of like messages.
    let mut seen: Table<_, Vec<Option<String>>> = Table::new();
    for _ in 0..800 {
        let until_us = stage.world.now_us() + 250;
        stage.world.run_until(until_us);
        for flight in stage.frame().flights() {
            seen.or_insert_with(flight.id, Vec::new).push(flight.label.clone());
        }
    }
    let mut labelled = 0;
    for (id, mut texts) in seen.iter().map(|(id, texts)| (id, texts.clone())) {
        texts.dedup();
        labelled += usize::from(texts.iter().any(Option::is_some));
        assert!(!texts.windows(3).any(|it| it[1].is_none() && it[0] == it[2]), "{id}: {texts:?}");
    }
    assert!(labelled > 20, "{labelled}");
}

#[test]
fn only_a_client_with_a_wrong_answer_shows_without_being_named() {
    let scene =
        still_at(&played(STALE), &view(STAGES[0]), &Cue { shown: SymbolKinds::NONE, ..Cue::default() });
    assert_eq!(scene.clients().map(|client| client.voice).collect::<Vec<_>>(), [Voice::Wrong]);
}

pub(crate) fn a_client_that_a_caption_names_has_its_name_and_room_to_speak() -> Check {
    Check::of_pictures(51, |step, scene, found| {
        for client in scene.clients().filter(|client| step.cue.names(Shown::Client(client.id))) {
            let texts = painted(scene, |mark| *mark == Mark::Client(client.clone())).texts;
            let has_name = client.name.is_empty() || texts.iter().any(|(text, ..)| *text == client.name);
            found.push((!has_name || client.says.is_empty()).then(|| client.id.to_string()));
        }
    })
}

fn words_at_cells(scene: Scene) -> Vec<String> {
    let text = |mark: Mark| if let Mark::Pointer(it) = mark { Some(it.words.text) } else { None };
    scene.marks.into_iter().filter_map(text).collect()
}

#[test]
fn a_letter_that_a_caption_names_gets_one_word() {
    let world = at_beat(&script("watch-a-split"), 3);
    let words = |named: Vec<Shown>| -> Vec<String> {
        words_at_cells(still_at(&world, &view(STAGES[0]), &Cue { named, dims: true, ..Cue::default() }))
    };
    assert_eq!(words(vec![Shown::Sign(Sign::Joint)]), ["plan"]);
    assert_eq!(words(vec![Shown::Sign(Sign::Promise)]), [""; 0]);
}

#[test]
fn the_word_at_n_depends_on_its_entry() {
    let mut stage = three_clusters();
    stage.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    stage.until(|world| {
        world.cluster(ClusterId(2)).is_some_and(|it| matches!(it.stage(), ConfigStage::MergeLeaving(_)))
    });
    for (cluster, word) in [(2, "decision"), (4, "end")] {
        let node = leader(&stage.world, cluster).expect("a leader");
        let named = vec![Shown::Node(node), Shown::Sign(Sign::New)];
        let scene =
            still_at(&stage.world, &view((1440.0, 800.0)), &Cue { named, dims: true, ..Cue::default() });
        assert_eq!(words_at_cells(scene), [word]);
    }
}

pub(crate) fn the_nodes_of_lessons_about_seats_and_fruit_cut_no_value() -> Check {
    let names = ["01-what-consensus-is-for", "15-splitting-a-cluster", "figure-3"];
    Check::of_pictures(100, move |step, scene, found| {
        if !names.iter().any(|name| step.name.starts_with(name)) {
            return;
        }
        for (text, ..) in painted(scene, |mark| matches!(mark, Mark::Node(_))).texts {
            found.push(text.ends_with('…').then_some(text));
        }
    })
}

#[test]
fn the_broken_apple_covers_no_log() {
    let story = script("why-a-split-is-hard");
    let world = at_beat(&story, story.beats.len() - 1);
    let apple = |scene: &Scene| {
        let area = |mark: &Mark| {
            if let Mark::Broken(it) = mark { Some(Rect::square(it.at, 0.5 * it.size)) } else { None }
        };
        scene.marks.iter().find_map(area).expect("a broken apple")
    };
    for size in STAGES {
        let scene = still_at(&world, &view(size), &Cue::default());
        for strip in scene.strips() {
            let mut cells = strip.cells.iter().map(|cell| Rect::new(cell.x, strip.y, cell.w, strip.h));
            assert!(!cells.any(|cell| cell.overlaps(&apple(&scene))), "{} at {size:?}", strip.node);
        }
    }
}

#[test]
fn the_time_of_a_disk_covers_no_log() {
    let world = played("nodes 3\nset n1 disk 20ms\nn1 times out\nuntil n1 leads\nk1 puts a = 1\nafter 1s");
    for size in STAGES {
        let scene = still(&world, &View { terms: true, ..view(size) });
        assert!(scene.words().any(|words| words.text.starts_with("disk")), "{size:?}");
        assert_eq!(faults(&scene), [""; 0], "{size:?}");
    }
}

#[test]
fn a_rule_that_is_off_takes_two_lines_beside_the_tools() {
    let world = step("21-puzzle-the-lost-write.01").world;
    let lines = |corner| {
        let scene = still(&world, &View { covered: Covered { corner, top: 0.0 }, ..view(STAGES[1]) });
        let mut heights: Vec<f32> = scene.words().map(|words| words.at.y).collect();
        heights.dedup();
        heights.len()
    };
    assert_eq!([(0.0, 0.0), (156.0, 62.0)].map(lines), [1, 2]);
}

fn wide_picture_of(name: &str) -> Scene {
    step(name).picture(STAGES[0])
}

#[test]
fn votes_for_different_candidates_are_not_added_up() {
    let scene = wide_picture_of("split-vote.02");
    let labels = scene.flights().filter_map(|flight| flight.label.as_deref());
    assert_eq!(labels.filter(|label| label.contains("yes")).collect::<Vec<_>>(), ["yes", "yes"]);
}

#[test]
fn a_cluster_answers_clients_only_after_its_leader_has_committed() {
    let status = |name| wide_picture_of(name).titles().next().unwrap().status.clone().unwrap().text;
    assert_eq!(status("17-merging-clusters.13"), "has a leader");
    assert_eq!(status("17-merging-clusters.15"), "answers clients");
}

#[test]
fn a_node_of_any_size_keeps_the_part_in_which_the_names_differ() {
    let text = r#"recraft scenario 1
        nodes 3
        spares n4
        names n1 "infra0", n2 "infra1", n3 "infra2", n4 "infra3""#;
    let world = World::new(lesson::script(play(&parse(text).expect("a scenario"))).run.setup);
    for size in [(1280.0, 500.0), (688.0, 340.0), (388.0, 280.0), (300.0, 200.0)] {
        let scene = still(&world, &view(size));
        for (node, digit) in (1..).zip(['0', '1', '2', '3']) {
            let texts = painted(&scene, |mark| matches!(mark, Mark::Node(own) if own.id.0 == node)).texts;
            let name = texts.first().map_or_default(|(text, ..)| text.as_str());
            assert!(name.ends_with(digit), "{name:?} at {size:?}");
        }
    }
}

#[test]
fn the_name_of_a_member_keeps_its_form_while_others_join_and_leave() {
    let start = "recraft scenario 1\nnodes 3\nspares n4
        names n1 \"server-1\", n2 \"server-2\", n3 \"server-3\", n4 \"server-4\"
        n1 times out\nuntil everything is settled";
    let worlds = ["", "add n4 to c1", "remove n3 from c1"].map(|change| {
        let scenario = parse(&format!("{start}\n{change}\nafter 1s")).unwrap();
        let report = play(&scenario);
        report.run.world_at(recraft_history::Moment {
            at_us: report.world.now_us(),
            given: report.run.commands.len(),
        })
    });
    let mut forms = std::collections::BTreeSet::new();
    for width in (300..800u16).step_by(20) {
        let view = View::sized(width.into(), 380.0);
        let names = worlds.each_ref().map(|world| {
            let scene = still(world, &view);
            scene.nodes().find(|node| node.id.0 == 1).unwrap().name.clone()
        });
        assert!(names.iter().all(|name| *name == names[0]), "{width}: {names:?}");
        forms.extend(names);
    }
    assert!(forms.contains("server-1") && forms.len() > 1, "{forms:?}");
}
