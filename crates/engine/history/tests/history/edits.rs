//! What edits do to the other commands of a run. `crates/lab/share/tests/share/edited.rs` tries random edits of random runs.

use recraft_history::edit::{Edit, EditError, PREVIEW_US, Pin, PinId};
use recraft_history::undo::{Direction, RunChange, UndoStack};
use recraft_history::{History, Misfit};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::message::Body;
use recraft_protocol::settings::Extensions;
use recraft_protocol::types::{ClusterId, NodeId, TxId};
use recraft_sim::chance::Chance;
use recraft_sim::codec::LASTS_US_MAX;
use recraft_sim::command::{Command, CommandError, Part, TimedCommand};
use recraft_sim::flight::{Cargo, Flight};
use recraft_sim::run::Run;
use recraft_sim::setup::{ClusterSetup, Setup};
use recraft_sim::turn::Answer;

use super::assert_same;

const SECOND: u64 = 1_000_000;
const END_US: u64 = 9 * SECOND;

fn keys(from: &str, to: &str) -> KeyRanges {
    KeyRanges::of([KeyRange::new(from, to)])
}

/// c1 of n1 to n3, and c2 of n4 to n6. The commands come at 1 s, 2 s and so on, and the cursor is a second after the last one.
fn history_of(commands: &[Command]) -> History {
    let clusters = vec![
        ClusterSetup { cluster: ClusterId(1), members: [1, 2, 3].into(), ranges: keys("", "m") },
        ClusterSetup { cluster: ClusterId(2), members: [4, 5, 6].into(), ranges: keys("m", "") },
    ];
    let mut history =
        History::new(Run::new(Setup { clusters, chance: Chance::Keyed, ..Setup::one_cluster(1, 1) }));
    history.play_to(SECOND);
    for command in commands {
        give(&mut history, command.clone());
    }
    history
}

fn give(history: &mut History, command: Command) {
    history.act(command).expect("the command is possible");
    history.play_to(history.moment().at_us + SECOND);
}

const fn crash(node: u32) -> Command {
    Command::Crash { node: NodeId(node) }
}

const fn restart(node: u32) -> Command {
    Command::Restart { node: NodeId(node) }
}

fn split(cluster: u32) -> Command {
    let (first, [from, border, to]) = if cluster == 1 { (1, ["", "f", "m"]) } else { (4, ["m", "t", ""]) };
    let into = vec![
        Part { members: [first].into(), ranges: keys(from, border) },
        Part { members: [first + 1, first + 2].into(), ranges: keys(border, to) },
    ];
    Command::Split { cluster: ClusterId(cluster), into }
}

fn merge(coordinator: u32, other: u32) -> Command {
    Command::Merge { coordinator: ClusterId(coordinator), others: vec![ClusterId(other)], members: None }
}

fn switch(history: &mut History, pin: u32, on: bool) -> Vec<Pin> {
    history.edit(&Edit::Switch { pin: PinId(pin), on }).expect("the edit is possible")
}

fn moved(pin: u32, at_us: u64, node: Option<u32>) -> Edit {
    Edit::Move { pin: PinId(pin), at_us, node: node.map(NodeId) }
}

fn commands(history: &History) -> Vec<Command> {
    history.branch().commands().map(|timed| timed.command.clone()).collect()
}

fn times_ms(history: &History) -> Vec<u64> {
    history.branch().commands().map(|timed| timed.at_us / 1_000).collect()
}

#[test]
fn a_crash_takes_its_restart_along_even_past_another_crash_of_its_node() {
    let lose = |node| Command::LoseEntries { node: NodeId(node), count: 1 };
    let mut history = history_of(&[crash(1), lose(1), restart(1), crash(1), restart(1)]);
    let before = history.run();
    let pins = history.edit(&moved(0, 4_500_000, None)).unwrap();
    assert_eq!(pins[1].misfit, Some(Misfit::Fails(CommandError::NodeDown(NodeId(1)))));
    history.edit(&moved(0, 1_500_000, Some(2))).unwrap();
    assert_eq!(commands(&history), [crash(2), lose(2), restart(2), crash(1), restart(1)]);
    assert_eq!(times_ms(&history), [1_500, 2_500, 3_500, 4_000, 5_000]);
    assert_same(&history, &history.run());
    history.edit(&moved(0, SECOND, Some(1))).unwrap();
    assert_eq!(history.run(), before);
}

#[test]
fn a_restart_moves_in_time_by_itself_but_stays_on_the_node_of_its_crash() {
    let mut history = history_of(&[crash(1), restart(1)]);
    history.edit(&moved(1, 2_500_000, Some(3))).unwrap();
    assert_eq!(commands(&history), [crash(3), restart(3)]);
    assert_eq!(times_ms(&history), [1_000, 2_500]);
}

#[test]
fn a_later_cut_does_not_bring_back_one_that_has_moved() {
    let mut history = history_of(&[]);
    for node in [1, 4, 1] {
        let command = history.world().isolation(NodeId(node));
        give(&mut history, command);
    }
    let cut_off = |history: &History| -> Vec<u32> {
        (1..=6).filter(|&node| history.world().is_isolated(NodeId(node))).collect()
    };
    history.edit(&moved(0, SECOND, Some(2))).unwrap();
    assert_eq!(cut_off(&history), [4]);
    history.seek_us(2 * SECOND);
    assert_eq!(cut_off(&history), [2, 4]);
    assert_eq!(switch(&mut history, 0, false)[2].misfit, Some(Misfit::NotCutOff(NodeId(2))));
    assert_eq!(cut_off(&history), [4]);
}

#[test]
fn a_heal_follows_a_cut_only_if_it_repairs_nothing_else() {
    let cut = |to| Command::CutLink { from: NodeId(1), to: NodeId(to) };
    let editor = history_of(&[cut(2), Command::Heal, cut(2), cut(3), Command::Heal]).editor().unwrap();
    assert_eq!(editor.pins()[1].fault(), Some(PinId(0)));
    assert_eq!(editor.pins()[4].fault(), None);
}

#[test]
fn clusters_and_merges_keep_their_meaning_when_their_numbers_change() {
    let cancel = |cluster, txid| Command::CancelMerge { cluster: ClusterId(cluster), txid: TxId(txid) };
    let mut history = history_of(&[split(1), split(2), merge(3, 4)]);
    history.act(merge(5, 6)).unwrap();
    give(&mut history, cancel(5, 2));
    let before = history.run();
    let pins = switch(&mut history, 0, false);
    assert_eq!(commands(&history), [split(2), merge(3, 4), cancel(3, 1)]);
    assert_eq!(times_ms(&history), [2_000, 4_000, 4_000]);
    assert_eq!(pins[2].misfit, Some(Misfit::NoSuchCluster(ClusterId(3))));
    switch(&mut history, 0, true);
    assert_eq!(history.run(), before);
    assert_eq!(switch(&mut history, 3, false)[4].misfit, Some(Misfit::NoSuchMerge));
}

#[test]
fn a_split_without_a_leader_turns_hollow_and_takes_no_numbers() {
    let mut history = history_of(&[split(1), split(2), merge(5, 6)]);
    let leader = history.run().play(SECOND - 1).clusters()[0].leader.unwrap();
    let pins =
        history.edit(&Edit::Add(TimedCommand { at_us: SECOND - 1, command: crash(leader.0) })).unwrap();
    assert_eq!(pins[1].misfit, Some(Misfit::Fails(CommandError::NoLeader(ClusterId(1)))));
    assert_eq!(commands(&history), [crash(leader.0), split(2), merge(3, 4)]);
}

#[test]
fn a_hollow_pin_survives_a_command_in_its_past() {
    let mut history = history_of(&[split(1), merge(3, 4)]);
    switch(&mut history, 0, false);
    history.seek_us(500_000);
    history.act(Command::Heal).unwrap();
    switch(&mut history, 0, true);
    assert_eq!(commands(&history), [Command::Heal, split(1), merge(3, 4)]);
}

#[test]
fn leaving_a_command_out_does_not_bring_in_a_hollow_pin() {
    for at_us in [SECOND, 2 * SECOND] {
        let mut history = history_of(&[crash(1), crash(2)]);
        history.edit(&moved(1, at_us, Some(1))).unwrap();
        history.seek(history.before_last_command().unwrap());
        history.leave_out().unwrap();
        assert_eq!(commands(&history), []);
        assert!(!history.editor().unwrap().pins()[0].is_on);
    }
}

#[test]
fn the_node_that_returns_is_one_that_was_cut_off() {
    let mut history = History::new(Run::new(Setup::one_cluster(3, 1)));
    for node in [3, 2, 2] {
        let command = history.world().isolation(NodeId(node));
        give(&mut history, command);
    }
    assert_eq!(switch(&mut history, 0, false)[2].node(), Some(NodeId(2)));
    assert!(!history.world().is_isolated(NodeId(2)));
}

#[test]
fn pins_that_are_still_to_come_keep_their_meaning_after_a_command_and_its_undo() {
    let mut history = history_of(&[crash(3), split(2), merge(3, 4)]);
    history.seek_us(1_500_000);
    switch(&mut history, 0, false);
    let before = history.snapshot();
    history.act(split(1)).unwrap();
    let mut stack = UndoStack::default();
    stack.record_run(RunChange::Command(split(1)), &before, &history, false);
    assert_eq!(commands(&history), [split(1), split(2), merge(5, 6)]);
    super::step(&mut stack, Direction::Undo, &mut history);
    assert_eq!(commands(&history), [split(2), merge(3, 4)]);
    assert!(!history.editor().unwrap().pins()[0].is_on);
}

#[test]
fn a_decision_follows_its_message_and_cannot_move() {
    let mut history = history_of(&[crash(1)]);
    history.act(Command::Timeout { node: follower_of_c2(&history) }).unwrap();
    let asks_for_vote = |flight: &&Flight| matches!(&flight.cargo, Cargo::Message(message) if matches!(message.body, Body::RequestVote { .. }));
    let request = history.world().flights().rfind(asks_for_vote).unwrap().clone();
    history.act(Command::Decide { flight: request.id, answer: Answer::Vote(false) }).unwrap();

    let Command::Decide { flight, .. } = switch(&mut history, 0, false)[2].command else {
        panic!("another command")
    };
    assert_ne!(flight, request.id);
    assert_eq!(history.world().flight(flight).unwrap().cargo, request.cargo);
    assert_eq!(switch(&mut history, 1, false)[2].misfit, Some(Misfit::NoSuchMessage));
    assert!(switch(&mut history, 1, true)[2].is_in_run);
    assert_eq!(history.edit(&moved(2, END_US, None)), Err(EditError::TiedToMessage));
}

fn follower_of_c2(history: &History) -> NodeId {
    let leader = history.world().clusters()[1].leader;
    (4..=6).map(NodeId).find(|&node| Some(node) != leader).unwrap()
}

#[test]
fn a_pin_with_settings_changes_only_what_it_changed_at_first() {
    let mut history = history_of(&[]);
    let changes: [fn(&mut Extensions); 3] =
        [|it| it.pre_vote = true, |it| it.check_quorum = true, |it| it.pre_vote = false];
    for change in changes {
        let mut settings = *history.world().settings();
        change(&mut settings.extensions);
        give(&mut history, Command::SetSettings { settings });
    }
    let before = history.run();
    switch(&mut history, 0, false);
    let extensions = history.run().play(2 * SECOND).settings().extensions;
    assert!(extensions.check_quorum && !extensions.pre_vote);
    switch(&mut history, 0, true);
    assert_eq!(history.run(), before);
}

#[test]
fn a_drag_starts_one_branch_and_leaves_the_cursor_and_the_old_branch_alone() {
    let mut history = history_of(&[crash(1), crash(4)]);
    history.seek_us(500_000);
    let before = history.run();
    let parent = history.branch().id();
    let editor = history.editor().unwrap();
    for at_us in (SECOND..2 * SECOND).step_by(20_000) {
        assert_eq!(editor.preview(&moved(0, at_us, None)).unwrap().world.now_us(), at_us + PREVIEW_US);
    }
    history.edit(&moved(0, SECOND, Some(1))).unwrap();
    assert_eq!(history.branches().count(), 1);
    history.edit(&moved(0, END_US, Some(2))).unwrap();
    assert_eq!(history.branches().count(), 2);
    assert_eq!(history.moment().at_us, 500_000);
    let fork = history.branch().fork().unwrap();
    assert_eq!((&fork.with, &fork.without), (&Some(crash(2)), &Some(crash(1))));
    history.switch(parent);
    assert_eq!(history.run(), before);
}

#[test]
fn an_impossible_edit_says_why_and_changes_nothing() {
    let mut history = history_of(&[crash(1), restart(1), split(2)]);
    history.keep_at_most(50_000);
    let before = history.save();
    for (edit, error) in [
        (moved(7, 0, None), EditError::UnknownPin(PinId(7))),
        (moved(2, 0, Some(1)), EditError::NoNode),
        (moved(0, LASTS_US_MAX, None), EditError::TimeOutOfRange),
        (moved(2, u64::MAX, None), EditError::TimeOutOfRange),
        (moved(2, LASTS_US_MAX, None), EditError::TooLong),
        (Edit::Add(TimedCommand { at_us: LASTS_US_MAX, command: crash(1) }), EditError::TooLong),
    ] {
        assert_eq!(history.editor().unwrap().preview(&edit).err(), Some(error));
        assert_eq!(history.edit(&edit), Err(error));
        assert_eq!(history.save(), before);
    }
}
