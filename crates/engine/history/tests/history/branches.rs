//! Tests of branches.

use recraft_history::undo::{Direction, RunChange, UndoStack};
use recraft_history::{BRANCHES_MAX, History, MarkKinds, Moment, NotDone, StopReason};
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::presets::Preset;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;

use super::{assert_same, played, random_runs, scenario, step, undo};

fn crash(node: u32) -> Command {
    Command::Crash { node: NodeId(node) }
}

/// Five nodes. n2 crashes after two seconds, and the run is played for three seconds.
fn history_with_a_crash() -> History {
    let mut history = played(&Preset::Five.run(1), 2_000_000);
    history.act(crash(2)).unwrap();
    history.play_to(3_000_000);
    history
}

#[test]
fn a_command_at_the_head_continues_the_branch() {
    let history = history_with_a_crash();
    assert_eq!((history.branches().count(), history.run().commands.len()), (1, 1));
    assert_same(&history, &history.run());
}

#[test]
fn a_new_branch_from_the_past_leaves_the_old_branch_unchanged() {
    let mut history = history_with_a_crash();
    let (first, before) = (history.branch().id(), history.world().full_hash());
    history.seek(history.before_last_command().unwrap());
    history.act(crash(3)).unwrap();
    history.play_to(4_000_000);
    let fork = history.branch().fork().cloned().unwrap();
    assert_eq!(fork.parent, first);
    assert_eq!((fork.with, fork.without), (Some(crash(3)), Some(crash(2))));
    assert_eq!(fork.at, Moment { at_us: 2_000_000, given: 0 });
    assert_eq!(history.run().commands.len(), 1);
    assert_same(&history, &history.run());
    assert!(history.switch(first));
    assert_eq!((history.world().now_us(), history.world().full_hash()), (3_000_000, before));
    assert!(history.is_at_head());
}

#[test]
fn a_command_can_be_left_out() {
    let mut history = history_with_a_crash();
    assert_eq!(history.leave_out(), Ok(false), "there is nothing to leave out at the head");
    history.seek_us(1_500_000);
    assert_eq!(history.leave_out(), Ok(true));
    assert_eq!(history.branch().fork().and_then(|fork| fork.without.clone()), Some(crash(2)));
    history.play_to(3_000_000);
    assert_eq!(history.world().full_hash(), Preset::Five.run(1).play(3_000_000).full_hash());
}

#[test]
fn a_refused_command_in_the_past_does_not_create_a_branch() {
    let mut history = history_with_a_crash();
    history.seek_us(2_500_000);
    let (before, seq) = (history.world().full_hash(), history.world().last_seq());
    assert!(matches!(history.act(crash(2)), Err(NotDone::Refused(_))));
    assert_eq!((history.branches().count(), history.run().commands.len()), (1, 1));
    assert_eq!((history.world().full_hash(), history.world().last_seq()), (before, seq));
}

#[test]
fn a_new_branch_keeps_the_commands_after_the_old_head() {
    let run = scenario();
    let mut history = played(&run, 2_500_000);
    let to_come = run.commands.iter().filter(|timed| timed.at_us > 2_500_000).count();
    history.seek_us(500_000);
    history.act(crash(9)).unwrap();
    let commands = history.run().commands;
    assert_eq!(commands.len(), 1 + to_come);
    assert_eq!(commands[0].at_us, 500_000);
    assert!(run.commands.ends_with(&commands[1..]));
    history.play_to(8_000_000);
    assert_same(&history, &history.run());
}

#[test]
fn nested_branches_always_match_their_own_runs() {
    let (mut rng, mut most) = (Rng::new(3), 0);
    for (run, ended_us) in random_runs(4) {
        let mut history = played(&run, ended_us / 2);
        for _ in 0..40 {
            match rng.below(5) {
                0 => history.seek_us(rng.below(ended_us)),
                1 => history.play_to(history.world().now_us() + rng.below(1_000_000)),
                2 => {
                    let node = NodeId(1 + rng.below(5) as u32);
                    let command =
                        if rng.percent(50) { Command::Crash { node } } else { Command::Restart { node } };
                    let _ = history.act(command);
                }
                3 => {
                    let ids: Vec<_> = history.branches().map(recraft_history::Branch::id).collect();
                    let id = *rng.pick(&ids).unwrap();
                    assert!(if rng.percent(20) {
                        history.remove(id) || ids.len() == 1
                    } else {
                        history.switch(id)
                    });
                }
                _ => _ = undo(&mut history),
            }
            assert_same(&history, &history.run());
            most = most.max(history.branches().count());
        }
    }
    assert!(most > 3, "{most}");
}

#[test]
fn deleting_a_branch_moves_its_children_to_its_parent() {
    let mut history = history_with_a_crash();
    let first = history.branch().id();
    history.seek_us(1_000_000);
    history.act(crash(3)).unwrap();
    let second = history.branch().id();
    history.play_to(2_500_000);
    history.seek_us(2_000_000);
    history.act(crash(4)).unwrap();
    let third = history.branch().id();
    let hash = history.world().full_hash();
    assert!(history.remove(second));
    let fork = history.get(third).and_then(|branch| branch.fork().cloned()).unwrap();
    assert_eq!((fork.parent, fork.at.at_us), (first, 1_000_000));
    assert_eq!((history.branch().id(), history.world().full_hash()), (third, hash));
    assert!(history.remove(third));
    assert_eq!(history.branch().id(), first);
    assert!(!history.remove(first), "the last one stays");
}

#[test]
fn a_branch_name_can_be_set_and_deleted() {
    let mut history = history_with_a_crash();
    let id = history.branch().id();
    history.rename(id, "  as it was ");
    assert_eq!(history.branch().name(), Some("as it was"));
    history.rename(id, " ");
    assert_eq!(history.branch().name(), None);
}

#[test]
fn at_the_limit_the_oldest_branch_without_a_name_goes() {
    let mut history = history_with_a_crash();
    let first = history.branch().id();
    let crash_before = |history: &mut History, nth: u64| {
        history.switch(first);
        history.seek_us(1_000_000 - 10_000 * nth);
        history.act(crash(1)).map(|()| history.branch().id())
    };
    let ids: Vec<_> = (1..BRANCHES_MAX as u64).map(|nth| crash_before(&mut history, nth).unwrap()).collect();
    history.rename(ids[0], "keep me");
    let latest = crash_before(&mut history, 40).unwrap();
    assert_eq!(history.branches().count(), BRANCHES_MAX);
    let is_there = |id| history.get(id).is_some();
    assert!(is_there(first) && is_there(ids[0]) && !is_there(ids[1]) && is_there(latest));
    let all: Vec<_> = history.branches().map(recraft_history::Branch::id).collect();
    all.into_iter().for_each(|id| history.rename(id, "keep me, too"));
    assert_eq!(crash_before(&mut history, 50), Err(NotDone::TooManyBranches));
    assert_eq!((history.branches().count(), history.world().now_us()), (BRANCHES_MAX, 500_000));
}

#[test]
fn after_undo_the_run_goes_on_without_the_command() {
    let mut history = history_with_a_crash();
    let (first, end) = (history.branch().id(), history.world().full_hash());
    let mut stack = UndoStack::infer(&history, 0);
    assert!(step(&mut stack, Direction::Undo, &mut history));
    assert_eq!((history.moment(), history.is_at_head()), (Moment { at_us: 2_000_000, given: 0 }, true));
    assert!(!step(&mut stack, Direction::Undo, &mut history), "there is nothing more to undo");
    history.play_to(3_000_000);
    assert_eq!(history.world().full_hash(), Preset::Five.run(1).play(3_000_000).full_hash());
    // Redo brings it back, and with it the future that it had.
    assert!(step(&mut stack, Direction::Redo, &mut history));
    assert_eq!((history.branch().id(), history.moment().given), (first, 1));
    history.seek_us(3_000_000);
    assert_eq!(history.world().full_hash(), end);
    assert!(!step(&mut stack, Direction::Redo, &mut history));
}

#[test]
fn redo_brings_commands_back_one_by_one_until_you_do_something_else() {
    let mut history = history_with_a_crash();
    history.act(crash(3)).unwrap();
    history.play_to(4_000_000);
    let mut stack = UndoStack::infer(&history, 0);
    let mut press = |direction| {
        assert!(step(&mut stack, direction, &mut history));
        assert_same(&history, &history.run());
        (history.moment().given, history.run().commands.len(), history.branches().count())
    };
    assert_eq!(press(Direction::Undo), (1, 1, 2));
    assert_eq!(press(Direction::Undo), (0, 0, 2), "an empty branch is not kept");
    assert_eq!(press(Direction::Redo), (1, 1, 2), "the second crash is still taken back");
    assert_eq!(press(Direction::Redo), (2, 2, 1));
    press(Direction::Undo);
    let before = history.snapshot();
    history.act(crash(4)).unwrap();
    stack.record_run(RunChange::Command(crash(4)), &before, &history, false);
    assert_eq!(stack.next(Direction::Redo), None);
    let fork = history.branch().fork().cloned().unwrap();
    assert_eq!((fork.with, fork.without), (Some(crash(4)), Some(crash(3))));
}

#[test]
fn a_history_plays_unsorted_commands_like_a_plain_run() {
    let mut run: Run = scenario();
    run.commands.swap(0, 4);
    let history = played(&run, 6_000_000);
    assert_eq!(history.world().full_hash(), run.play(6_000_000).full_hash());
}

#[test]
fn a_full_history_stops_until_a_branch_is_deleted() {
    let mut history = history_with_a_crash();
    let first = history.branch().id();
    history.seek_us(1_000_000);
    history.act(crash(3)).unwrap();
    history.play_to(2_000_000);
    let (second, kept) = (history.branch().id(), history.kept());
    assert!(kept > 100);
    history.keep_at_most(kept);
    assert_eq!(history.play(9_000_000, u64::MAX, MarkKinds::NONE), StopReason::Full);
    assert_eq!(history.moment().at_us, 2_000_000, "time stands still at the head");
    history.seek_us(500_000);
    assert_eq!(
        history.play(900_000, u64::MAX, MarkKinds::NONE),
        StopReason::TimeReached,
        "what was goes on as it did"
    );
    history.remove(first);
    assert_eq!(history.branch().id(), second);
    history.seek_us(2_000_000);
    assert!(history.kept() < kept);
    assert_eq!(history.play(2_001_000, u64::MAX, MarkKinds::NONE), StopReason::TimeReached);
}
