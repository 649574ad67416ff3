//! Harm is drawn where it happened, and nowhere else.

use recraft_lesson::{Cue, Shown, SymbolKind, SymbolKinds};
use recraft_protocol::types::{Index, NodeId};
use recraft_scenario::harm::{Finding, Harm, search};
use recraft_scenario::library::Entry;
use recraft_scene::board::in_words;
use recraft_scene::compose::{still, still_at};
use recraft_scene::scene::{BoardMark, HarmMark, Scene};
use recraft_scene::svg::svg;
use recraft_scene::view::{BoardView, Sees, Told, View, You};
use recraft_sim::command::TimedCommand;
use recraft_sim::turn::Answer;
use recraft_sim::world::World;

use crate::overlaps::faults;
use crate::stage::{at_beat, played, script};
use crate::steps::STAGES;

fn board((width, height): (f32, f32)) -> View {
    View { board: Some(BoardView::default()), ..View::sized(width, height) }
}

fn ring((width, height): (f32, f32)) -> View {
    View::sized(width, height)
}

/// The nodes that have "lost!" at this index.
fn lost(scene: &Scene, index: Index) -> Vec<u32> {
    marked(scene, |harm| harm.index == index && harm.loss.is_some())
}

fn copies(scene: &Scene, index: Index) -> Vec<u32> {
    marked(scene, |harm| harm.index == index && harm.loss.is_none())
}

fn marked(scene: &Scene, is_meant: impl Fn(&HarmMark) -> bool) -> Vec<u32> {
    let mut nodes: Vec<u32> = scene.harm().filter(|harm| is_meant(harm)).map(|harm| harm.node.0).collect();
    nodes.sort_unstable();
    nodes
}

/// A wrong answer in a level, with the harm that the search finds.
struct Mistake {
    harm: Harm,
    told: Told,
    /// The world after the answer, and after each step of the harm.
    worlds: Vec<World>,
}

fn mistakes(level: &str, seed: u64, wrong: Answer) -> Vec<Mistake> {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == level).expect("a known level");
    let game = entry.game(seed).expect("it has games");
    let script = &game.lesson().script;
    let mut all = Vec::new();
    for (beat, node) in script.beats.iter().filter_map(|beat| Some((beat, beat.you()?))) {
        let turn = script.run.world_at(beat.at).next_turn(node).expect("a turn");
        if turn.right == wrong || !turn.answers().contains(&wrong) {
            continue;
        }
        let mut run = script.run.clone();
        run.commands.truncate(beat.at.given);
        let command = turn.command(wrong);
        run.commands.push(TimedCommand { at_us: beat.at.at_us, command });
        let Finding::Harm(harm) = search(&run, node, turn.right) else { continue };
        let since_us = beat.at.at_us + 1;
        let mut worlds = vec![run.play(since_us)];
        run.commands.extend(harm.commands.iter().cloned());
        worlds.extend(harm.steps.iter().map(|step| run.play(step.until_us)));
        all.push(Mistake { told: Told { property: harm.property, since_us }, harm, worlds });
    }
    all
}

/// Compares the marks with the logs before and after the last step, in which the new leader sends its log.
fn shows_the_overwritten_rows(mistake: &Mistake, value: &str, what: &str) {
    let [.., before, after] = &mistake.worlds[..] else { panic!("{what}: no steps") };
    let holders = |world: &World| -> Vec<u32> {
        let has = |node: &u32| {
            let entry = world.server(NodeId(*node)).and_then(|server| server.node_or_disk().log().get(2));
            entry.is_some_and(|entry| recraft_explain::node_log::brief_content(entry) == value)
        };
        (1..=5).filter(has).collect()
    };
    let kept = holders(after);
    let overwritten: Vec<u32> = holders(before).into_iter().filter(|node| !kept.contains(node)).collect();
    assert!(!overwritten.is_empty(), "{what}");
    for size in STAGES {
        let you = Some(You { node: NodeId(3), sees: Sees::Everything });
        let settings = Some(BoardView::default());
        let view = View { board: settings, you, told: Some(mistake.told), ..ring(size) };
        assert_eq!(lost(&still(before, &view), 2), [0; 0], "{what}: nothing is overwritten yet");
        // Harm stays, although the caption is about another node and another entry.
        let named = vec![Shown::Node(NodeId(3)), Shown::Index(1)];
        let elsewhere = Cue { named, dims: true, shown: SymbolKinds::NONE, ..Cue::default() };
        for scene in [still(after, &view), still_at(after, &view, &elsewhere)] {
            assert_eq!((lost(&scene, 2), copies(&scene, 2)), (overwritten.clone(), kept.clone()), "{what}");
            for loss in scene.harm().filter_map(|harm| harm.loss.as_ref()) {
                assert_eq!(loss.face.as_ref().map(|it| it.face.text()).as_deref(), Some(value), "{what}");
            }
            let says_last = svg(&scene).contains(recraft_i18n::t!("the last copy"));
            assert!(says_last == (kept.len() == 1) || (size.0 < 500.0 && !says_last), "{what} {size:?}");
            for harm in scene.harm() {
                let row = scene.rows().find(|row| row.node == harm.node).expect("it has a row");
                let cell = row.cells.iter().find(|cell| cell.indexes.0 == 2).expect("it has an entry 2");
                assert!(!cell.steps_back && cell.face.is_some(), "{what}");
                assert!(harm.loss.is_none() || harm.frame.right() < cell.frame.x, "{what}");
            }
            assert_eq!(faults(&scene), [""; 0], "{what} {size:?}");
        }
        assert_eq!(lost(&still(after, &ring(size)), 2), overwritten, "{what}: in the ring");
    }
}

#[test]
fn a_wrong_commit_in_level_4_is_lost_in_exactly_the_overwritten_rows() {
    for seed in 1..=4 {
        if seed == 4 {
            recraft_translations::speak("es").expect("Spanish");
        }
        let all = mistakes("level-4-leader", seed, Answer::Commit(true));
        assert!(!all.is_empty(), "seed {seed}");
        shows_the_overwritten_rows(&all[0], "x = 2", &format!("level 4, seed {seed}"));
    }
}

#[test]
fn a_wrong_vote_in_level_2_is_lost_in_exactly_the_overwritten_rows() {
    for seed in 1..=3 {
        let all = mistakes("level-2-whose-log", seed, Answer::Vote(true));
        assert!(!all.is_empty(), "seed {seed}");
        shows_the_overwritten_rows(&all[0], "x = 7", &format!("level 2, seed {seed}"));
    }
}

#[test]
fn the_red_rings_are_on_the_nodes_that_the_verdict_names() {
    let level_5 = mistakes("level-5-in-a-split", 888_182, Answer::Lead(true));
    let level_1 = mistakes("level-1-one-vote", 1, Answer::Vote(true));
    let level_4 = mistakes("level-4-leader", 1, Answer::Commit(true));
    let level_6 = mistakes("level-6-in-a-merge", 1, Answer::Start(true));
    for Mistake { harm, told, worlds } in [&level_6[0], &level_5[0], &level_1[0], &level_4[0]] {
        let view = View { told: Some(*told), ..board(STAGES[0]) };
        let scene = still(worlds.last().expect("a world"), &view);
        assert!(scene.nodes().any(|node| node.alarmed));
        for node in scene.nodes() {
            assert_eq!(node.alarmed, harm.what.contains(&node.name), "{}: {}", node.name, harm.what);
        }
    }
}

#[test]
fn an_entry_that_was_never_committed_is_not_lost() {
    let lesson = script("06-the-commit-rule");
    for place in 0..lesson.beats.len() {
        assert_eq!(still(&at_beat(&lesson, place), &board(STAGES[0])).harm().count(), 0, "step {place}");
    }
    let mistake = script("figure-8-mistake");
    let scene = still(&mistake.run.world_at(mistake.end), &board(STAGES[0]));
    assert_eq!((lost(&scene, 2), copies(&scene, 2)), (vec![2, 3], vec![1]), "n4 never had it");
}

#[test]
fn the_booking_of_lesson_21_is_lost_on_one_node_after_the_other() {
    let lesson = script("21-puzzle-the-lost-write");
    let mut seen = Vec::new();
    for place in 0..lesson.beats.len() {
        let scene = still_at(&at_beat(&lesson, place), &board(STAGES[1]), &lesson.cue_at(place));
        seen.push((lost(&scene, 2), copies(&scene, 2)));
    }
    seen.dedup();
    assert_eq!(seen, [(vec![], vec![]), (vec![], vec![1, 2]), (vec![2], vec![1]), (vec![1, 2], vec![])]);
}

const OVERWRITING: &str = "nodes 3\nset mistake vote-for-stale-log\nhold everything\n\
    n1 starts an election, reaching n2 n3\nn1 replicates to n2 n3\nk1 puts x = 1\nafter 100ms\nn1 replicates to n2\n\
    crash n1\nn3 starts an election, reaching n2\nn3 replicates to n2\n";

#[test]
fn harm_is_never_folded_away_and_needs_no_log_below_the_node() {
    let world = played(&format!("{OVERWRITING}release everything\nload 3 clients, pausing 20ms\nafter 2s"));
    for size in STAGES {
        let scene = still(&world, &board(size));
        assert!(scene.rows().any(|row| row.cells.last().is_some_and(|cell| cell.indexes.1 > 30)));
        assert_eq!((lost(&scene, 2), copies(&scene, 2)), (vec![2], vec![1]));
        assert!(scene.board().any(|mark| matches!(mark, BoardMark::Lit { index: 2, .. })));
        let without_logs = Cue { shown: SymbolKinds::NONE.with(SymbolKind::Terms), ..Cue::default() };
        for scene in [still(&world, &ring(size)), still_at(&world, &ring(size), &without_logs)] {
            assert_eq!(lost(&scene, 2), [2]);
            assert!(scene.words().any(|words| words.text == "the last copy"));
        }
    }
}

#[test]
fn a_lost_disk_has_lost_the_entry_too() {
    let scene = still(&played(&format!("{OVERWRITING}n1 loses its disk")), &board(STAGES[0]));
    assert_eq!((lost(&scene, 2), copies(&scene, 2)), (vec![1, 2], vec![]));
}

#[test]
fn screen_readers_hear_the_harm() {
    let lines = in_words(&played(OVERWRITING), &board(STAGES[0]));
    assert!(lines[1].starts_with("n1: has the last copy of the committed entry 2 (x = 1); "), "{lines:?}");
    assert!(lines[2].starts_with("n2: has lost the committed entry 2 (x = 1); "), "{lines:?}");
    assert!(lines[3].starts_with("n3: last index 2"), "{lines:?}");
}

#[test]
fn entries_that_a_node_has_got_again_are_not_harmed() {
    let writes = "k1 puts x = 1\nuntil k1 is answered\n".repeat(9);
    let world = played(&format!(
        "seed 3\nnodes 3\nuntil c1 has a leader\n{writes}until everything is settled
        cut off n3
        k1 puts apple = red\nuntil k1 is answered
        k1 puts plum = blue\nuntil k1 is answered
        crash n1\nn2 loses its disk\nrestart n2\nreconnect n3\nn3 times out\nafter 1s"
    ));
    let scene = still(&world, &board((1400.0, 400.0)));
    assert_eq!((lost(&scene, 11), lost(&scene, 12)), (vec![2], vec![2]));
    assert!((1..=10).all(|index| copies(&scene, index).is_empty()));
    for size in STAGES {
        let scene = still(&world, &ring(size));
        assert_eq!((lost(&scene, 11), lost(&scene, 12)), (vec![2], vec![2]), "in the ring at {size:?}");
    }
}
