//! In a long run, an edit is replayed in slices.

use recraft_history::edit::{Edit, PinId};
use recraft_protocol::types::NodeId;
use recraft_session::{Action, PinAction, Preset, Saved, Session, Travel};
use recraft_sim::codec;
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::msg::{Dialog, Msg};

const LOAD: PinId = PinId(0);
const CRASH: PinId = PinId(1);
const CRASH_US: u64 = 500_000;
const RESTART: PinId = PinId(2);

/// Under load, n1 crashes early and restarts late. The cursor is at the beginning.
fn make_long(session: &mut Session) {
    session.pins_mut().allow(true);
    session.act(Action::Do(Command::Load { clients: 16, pause_us: 1_000 }));
    session.play_to(CRASH_US);
    session.act(Action::Do(Command::Crash { node: NodeId(1) }));
    session.play_to(12_000_000);
    session.act(Action::Do(Command::Restart { node: NodeId(1) }));
    session.act(Action::Travel(Travel::Start));
    session.refresh();
}

fn long_run() -> Session {
    let mut session = Session::new(Preset::Five, 7);
    make_long(&mut session);
    session
}

const fn moved(at_us: u64) -> Action {
    Action::Pin(PinAction::Adjust { pin: CRASH, at_us, node: None })
}

fn time_of_crash(session: &Session) -> u64 {
    session.run().commands[1].at_us
}

fn work_one_slice(session: &mut Session) {
    session.work_on_replays(|| false);
    session.refresh();
}

#[test]
fn an_edit_shows_its_progress_and_a_newer_one_replaces_it() {
    let mut session = long_run();
    let mut expected = session.history().clone();
    session.act(moved(600_000));
    let first = session.progress().expect("the replay is not finished");
    work_one_slice(&mut session);
    assert_ne!(session.progress().expect("one slice is not enough"), first);
    assert_eq!((time_of_crash(&session), session.lanes().pin(CRASH).unwrap().pin.at_us), (CRASH_US, 600_000));

    session.act(Action::Pin(PinAction::Adjust { pin: CRASH, at_us: 700_000, node: Some(NodeId(2)) }));
    session.act(moved(800_000));
    assert_eq!(session.lanes().pin(CRASH).unwrap().pin.at_us, 800_000, "it does not wait for the first one");
    session.finish_replays();
    expected.edit(&Edit::Move { pin: CRASH, at_us: 800_000, node: Some(NodeId(2)) }).unwrap();
    expected.play_to(800_000);
    assert_eq!(session.run(), expected.run());
    assert_eq!(session.world().state_hash(), expected.world().state_hash());
    assert_eq!(session.history().branches().count(), 2);
    session.act(Action::Travel(Travel::Undo));
    assert_eq!(time_of_crash(&session), CRASH_US);
}

#[test]
#[ignore = "slow"]
fn other_actions_wait_in_their_order_and_undo_stops_an_unfinished_edit() {
    let mut session = long_run();
    let run = session.run();
    session.act(moved(600_000));
    session.act(Action::Travel(Travel::Undo));
    assert!(!session.is_replaying() && session.run() == run);

    session.act(moved(600_000));
    session.act(Action::Pin(PinAction::Edit(Edit::Switch { pin: RESTART, on: false })));
    session.act(Action::Travel(Travel::To(100_000)));
    session.finish_replays();
    assert_eq!((time_of_crash(&session), session.run().commands.len()), (600_000, 2));
    assert_eq!(session.world().now_us(), 100_000);
    assert_eq!(session.undoable().as_deref(), Some("switch off “restart n1”"));
}

#[test]
#[ignore = "slow"]
fn after_a_reload_the_pins_are_found_in_slices() {
    let mut session = long_run();
    session.act(moved(600_000));
    session.finish_replays();
    let saved: Saved = codec::read_own(&codec::write(&session.save())).unwrap();
    let history = saved.replay(None).finish();
    let mut again = session.blank();
    again.restore(saved, history);
    again.pins_mut().allow(true);
    again.refresh();
    assert!(again.pins().are_being_read() && again.lanes().pin(CRASH).is_none());
    // A command must not be given before the lab knows that later pins depend on it.
    again.act(Action::Do(Command::Crash { node: NodeId(3) }));
    again.finish_replays();
    again.refresh();
    assert_eq!((again.lanes().now().pins.len(), again.undoable().as_deref()), (4, Some("crash n3")));
    assert!(again.history().before().is_some(), "the command is an edit");
}

#[test]
#[ignore = "slow"]
fn an_unfinished_edit_can_be_stopped_but_is_not_lost_by_sharing_or_leaving() {
    let mut lab = Lab::open("?preset=five&seed=7");
    make_long(&mut lab.app.page.session);
    lab.send(Msg::Act(moved(600_000)));
    assert!(lab.notice().starts_with("Replaying the run for your change:"), "{}", lab.notice());
    lab.run("Escape");
    assert_eq!(time_of_crash(lab.session()), CRASH_US);
    lab.send(Msg::Act(moved(600_000)));
    lab.wait();
    assert_eq!((time_of_crash(lab.session()), lab.notice()), (600_000, ""));
    lab.send(Msg::Act(moved(700_000)));
    lab.send(Msg::Open(Some(Dialog::Share)));
    assert_eq!(time_of_crash(lab.session()), 700_000);
    lab.run("Escape");
    lab.send(Msg::Act(moved(800_000)));
    lab.send(Msg::Act(Action::Pin(PinAction::Edit(Edit::Switch { pin: RESTART, on: false }))));
    lab.run("reload");
    assert_eq!((time_of_crash(lab.session()), lab.session().run().commands.len()), (800_000, 2));
}

#[test]
#[ignore = "slow"]
fn a_pin_that_is_dragged_during_a_replay_moves_and_two_waiting_switches_cancel_out() {
    let mut session = long_run();
    session.act(moved(600_000));
    for _ in 0..2 {
        session.act(Action::Pin(PinAction::Edit(Edit::Switch { pin: RESTART, on: false })));
    }
    session.pick_up(LOAD, &(0..1_000_000));
    session.pins_mut().hold_at(10_000, None);
    session.work_on_replays(|| true);
    assert_eq!(session.lanes().pin(CRASH).unwrap().pin.at_us, 600_000, "the drag shows the changed run");
    let edit = session.pins_mut().let_go().expect("the pin is still held");
    session.act(Action::Pin(PinAction::Edit(edit)));
    session.finish_replays();
    let times_us: Vec<u64> = session.run().commands.iter().map(|timed| timed.at_us).collect();
    assert_eq!(times_us, [10_000, 600_000, 12_100_000]);
}

#[test]
#[ignore = "slow"]
fn a_note_that_is_written_during_a_replay_is_undone_before_the_edit() {
    let mut session = long_run();
    session.act(moved(600_000));
    let id = session.add_note().unwrap();
    session.write_note(id, "look".into());
    session.act(Action::Travel(Travel::Undo));
    session.finish_replays();
    assert_eq!((session.notes().len(), time_of_crash(&session)), (0, 600_000));
}

#[test]
fn an_edit_whose_last_command_is_far_ahead_asks_to_play_on() {
    let mut lab = Lab::with_scenario("recraft scenario 1\nnodes 5\nat 300s\ncrash n1\n");
    lab.send(Msg::Act(Action::Pin(PinAction::RandomFaults)));
    assert_eq!(lab.notice(), "The last command is far ahead. Play on until the pins appear.");
}
