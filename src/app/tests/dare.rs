//! The reader tries to break the split, and to stop the merge.

use recraft_history::lesson::Says;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_telling::facts::Facts;

use crate::features::dare::{merge, split};
use crate::page::library::scenario;
use crate::session::dare::{Dare, DareStep};
use crate::session::{Action, LessonStep, Preset, Session};

fn at(dare: Dare) -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(scenario(dare.story()).expect("the story").lesson().clone(), dare.place());
    session
}

/// Acts as the page does, and watches what follows.
fn watch(session: &mut Session, action: Action) {
    session.act(session.as_move(action));
    while session.playback().is_moving() {
        session.advance(100.0);
    }
}

fn pick(node: u32) -> Action {
    Action::Dare(DareStep::Pick(NodeId(node)))
}

fn apples(session: &Session) -> split::Outcome {
    split::Outcome::of(session.world())
}

/// One side of each cut. n6 is on the other.
fn cuts() -> impl Iterator<Item = NodeSet> {
    (1..32_u32).map(|side| (1..=5).filter(|node| side >> (node - 1) & 1 == 1).map(NodeId).collect())
}

fn cut(side: &NodeSet) -> Action {
    Action::Do(Command::Partition { groups: vec![side.clone()] })
}

#[test]
fn each_dare_is_at_its_question() {
    for (dare, question) in [(Dare::Split, "two apples?"), (Dare::Merge, "stuck?")] {
        let card = at(dare).lesson().expect("a card");
        assert_eq!(card.dare(), Some(dare));
        assert!(matches!(card.says(), Some(Says::Caption { text, .. }) if text.ends_with(question)));
    }
}

#[test]
fn the_candidate_fails_at_the_and_and_wins_without_it() {
    let mut session = at(Dare::Split);
    let card = session.lesson().expect("a card");
    session.act(pick(1));
    watch(&mut session, pick(2));
    let fails = "n6 has 4 votes of 6, but it fails at the AND.\nIt needs 2 from n1, n2 and n3, and has only the vote of n3.";
    assert_eq!(apples(&session).words().text, fails);
    assert!(session.world().checks().first_violation().is_none());
    watch(&mut session, Action::Dare(DareStep::SwitchRule));
    assert!(apples(&session).is_won());
    assert!(session.world().checks().first_violation().is_some());
    session.act(Action::Lesson(LessonStep::Next));
    assert_eq!(session.lesson(), Some(card));
    assert!(session.world().settings().mistakes.is_empty());
}

#[test]
fn with_the_rule_no_cut_and_no_crash_gives_two_apples() {
    for side in cuts() {
        for crashed in [None, Some(1), Some(4)] {
            let mut session = at(Dare::Split);
            let before_us = session.world().now_us();
            watch(&mut session, cut(&side));
            if let Some(node) = crashed {
                watch(&mut session, Action::Do(Command::Crash { node: NodeId(node) }));
            }
            assert!(session.world().now_us() > before_us, "the run reacts");
            assert!(!apples(&session).is_won(), "{side} {crashed:?}");
            assert!(session.world().checks().first_violation().is_none(), "{side} {crashed:?}");
        }
    }
}

#[test]
fn without_the_rule_only_two_cuts_win_whichever_side_the_reader_names() {
    let mut session = at(Dare::Split);
    watch(&mut session, Action::Dare(DareStep::SwitchRule));
    assert!(!apples(&session).is_won(), "the lab does not choose a cut");
    let mut winning = Vec::new();
    for side in cuts() {
        for named in [session.world().everyone().without(&side), side] {
            watch(&mut session, cut(&named));
            if apples(&session).is_won() {
                let facts = Facts::of(session.world());
                let (_, sides) = facts.torn(&facts.asked_keys()).expect("the stage shows both apples");
                let mut colours = sides.map(|(node, _)| {
                    let node = session.world().server(node).expect("a node").node_or_disk();
                    node.machine().data.get("apple").expect("an apple").to_string()
                });
                colours.sort_unstable();
                assert_eq!(colours, ["green", "yellow"], "{named}");
                winning.push(named.iter().map(|node| node.0).collect::<Vec<_>>());
            }
        }
    }
    assert_eq!(winning, [vec![3, 4, 5, 6], vec![1, 2], vec![2, 4, 5, 6], vec![1, 3]]);
}

#[test]
fn a_second_press_takes_a_cut_back() {
    let mut session = at(Dare::Split);
    watch(&mut session, pick(4));
    watch(&mut session, pick(4));
    assert!(!session.lesson().expect("a card").left);
}

/// Starts the merge again, and lets it play for so long.
fn merge_for(session: &mut Session, us: u64) {
    if session.lesson().expect("a card").left {
        session.act(Action::Lesson(LessonStep::Next));
    }
    session.act(Action::Dare(DareStep::Play));
    session.play_to(session.world().now_us() + us);
}

#[test]
fn no_single_crash_leaves_a_merge_stuck() {
    let mut session = at(Dare::Merge);
    for node in 1..=6 {
        for after_us in (0..450_000).step_by(15_000) {
            merge_for(&mut session, after_us);
            watch(&mut session, pick(node));
            let outcome = merge::Outcome::of(&session);
            let has_ended = matches!(outcome, merge::Outcome::Merged { .. } | merge::Outcome::CalledOff);
            assert!(has_ended, "n{node} after {after_us}: {outcome:?}");
            assert!(!session.world().server(NodeId(node)).expect("a node").is_up());
            assert!(session.world().checks().first_violation().is_none());
        }
    }
}

#[test]
fn only_a_crash_of_its_leader_gives_the_coordinator_a_next_one() {
    let mut session = at(Dare::Merge);
    let first = session.world().clusters()[0].leader.expect("a leader");
    for node in 1..=6 {
        merge_for(&mut session, 70_000);
        let clicked_us = session.world().now_us();
        watch(&mut session, pick(node));
        assert_eq!(session.run().commands.last().expect("a crash").at_us, clicked_us);
        let text = merge::Outcome::of(&session).text(session.world());
        assert_eq!(text.contains("continued from its log"), NodeId(node) == first, "n{node}: {text}");
    }
}

#[test]
fn a_cluster_without_a_majority_stops_the_merge_until_a_node_returns() {
    let mut session = at(Dare::Merge);
    merge_for(&mut session, 50_000);
    session.act(session.as_move(Action::TogglePlay));
    assert_eq!(merge::Outcome::of(&session), merge::Outcome::Paused);
    session.act(pick(1));
    watch(&mut session, pick(2));
    assert_eq!(merge::Outcome::of(&session), merge::Outcome::Stuck { without_majority: Some(ClusterId(1)) });
    watch(&mut session, pick(1));
    assert!(matches!(merge::Outcome::of(&session), merge::Outcome::Merged { .. }));
}
