//! A command that is added in the past keeps the later ones, and undo takes edits back.

use recraft_history::edit::{Edit, Pin, PinId};
use recraft_history::undo::{Direction, UndoStack};
use recraft_history::{History, Misfit, Restoring};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::flight::Endpoint;
use recraft_sim::presets::Preset;

use super::assert_same;

const fn crash(node: u32) -> Command {
    Command::Crash { node: NodeId(node) }
}

/// Five nodes, with these commands at 1 s, 1.2 s and so on. The cursor is back at 0.8 s.
fn before(commands: &[Command]) -> History {
    let mut history = History::new(Preset::Five.run(1));
    history.play_to(1_000_000);
    for command in commands {
        history.act(command.clone()).expect("the command is possible");
        history.play_to(history.moment().at_us + 200_000);
    }
    history.seek_us(800_000);
    history
}

fn commands(history: &History) -> Vec<(u64, Command)> {
    history.branch().commands().map(|timed| (timed.at_us / 1_000, timed.command.clone())).collect()
}

fn add(history: &mut History, command: Command) -> Vec<Pin> {
    history.edit(&Edit::Add(TimedCommand { at_us: history.moment().at_us, command })).unwrap()
}

fn settings(history: &History, change: impl FnOnce(&mut Settings)) -> Command {
    let mut settings = *history.world().settings();
    change(&mut settings);
    Command::SetSettings { settings }
}

#[test]
fn kept_commands_come_at_their_old_times() {
    let mut history = before(&[crash(1), crash(2)]);
    add(&mut history, crash(3));
    assert_eq!(commands(&history), [(800, crash(3)), (1_000, crash(1)), (1_200, crash(2))]);
    history.play_to(2_000_000);
    assert_eq!(history.world().servers().filter(|server| !server.is_up()).count(), 3);
    assert_same(&history, &history.run());
}

#[test]
fn a_later_change_of_the_settings_does_not_undo_the_new_one() {
    let pre_vote = settings(&before(&[]), |settings| settings.extensions.pre_vote = true);
    let mut history = before(&[pre_vote]);
    let check_quorum = settings(&history, |settings| settings.extensions.check_quorum = true);
    add(&mut history, check_quorum);
    history.play_to(2_000_000);
    let extensions = history.world().settings().extensions;
    assert!(extensions.pre_vote && extensions.check_quorum);
}

#[test]
fn a_request_that_the_leader_now_refuses_is_reported() {
    let learners = settings(&before(&[]), |settings| settings.extensions.learners = true);
    let add = Command::ChangeLearners { cluster: ClusterId(1), add: [9].into(), remove: [].into() };
    let mut history = before(&[learners, Command::AddSpare { node: NodeId(9) }, add]);
    let pins = history.edit(&Edit::Switch { pin: PinId(0), on: false }).unwrap();
    assert!(matches!(pins[2].misfit, Some(Misfit::Refused(_))), "{pins:?}");
}

#[test]
fn a_command_for_a_message_never_hits_another_message() {
    let (mut renumbered, mut missing) = (0, 0);
    for node in 1..=5 {
        // A message of the leader that was sent just now.
        let mut history = before(&[]);
        history.play_to(1_000_000);
        let leader = history.world().clusters()[0].leader.map(Endpoint::Node);
        let sent = history.world().messages_sent();
        let flight = loop {
            history.play_to(history.next_us().unwrap());
            let mut flights = history.world().flights().filter(|flight| flight.id.0 > sent);
            if let Some(flight) = flights.rfind(|flight| Some(flight.from) == leader) {
                break flight.clone();
            }
        };
        history.act(Command::Drop { flight: flight.id }).unwrap();
        history.seek_us(800_000);
        if let Some(why) = &add(&mut history, crash(node))[1].misfit {
            assert_eq!((why, history.branch().commands().count()), (&Misfit::NoSuchMessage, 1));
            missing += 1;
        } else if let (_, Command::Drop { flight: id }) = commands(&history)[1] {
            history.play_to(flight.sent_us);
            let hit = history.world().flight(id).expect("it is on its way");
            assert_eq!((hit.from, hit.to, &hit.cargo), (flight.from, flight.to, &flight.cargo));
            renumbered += usize::from(id != flight.id);
        }
    }
    assert_eq!((renumbered, missing), (4, 1), "only the crash of the leader removes its message");
}

#[test]
fn an_inferred_stack_takes_edits_and_commands_back_in_order_also_after_a_reload() {
    let mut history = before(&[crash(1)]);
    let mut runs = vec![history.run()];
    add(&mut history, crash(2));
    runs.push(history.run());
    history.play_to(1_500_000);
    history.act(crash(3)).unwrap();
    runs.push(history.run());
    history.edit(&Edit::Switch { pin: PinId(0), on: false }).unwrap();
    runs.push(history.run());
    let mut stack = UndoStack::infer(&history, 1);
    for run in runs.iter().rev().skip(1) {
        history = Restoring::new(history.save(), None).finish();
        assert!(super::step(&mut stack, Direction::Undo, &mut history));
        assert_eq!(history.run(), *run);
    }
    assert_eq!(stack.next(Direction::Undo), None);
    for run in &runs[1..] {
        history = Restoring::new(history.save(), None).finish();
        assert!(super::step(&mut stack, Direction::Redo, &mut history));
        assert_eq!(history.run(), *run);
    }
}
