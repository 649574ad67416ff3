//! A change in the past leaves the later commands out, and the new branch can keep them.

use recraft_history::{History, Kept, Misfit};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::{Command, CommandError};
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

fn settings(history: &History, change: impl FnOnce(&mut Settings)) -> Command {
    let mut settings = *history.world().settings();
    change(&mut settings);
    Command::SetSettings { settings }
}

#[test]
fn kept_commands_come_at_their_old_times() {
    let mut history = before(&[crash(1), crash(2)]);
    assert_eq!(history.left_out().count(), 0);
    history.act(crash(3)).unwrap();
    assert_eq!(history.left_out().count(), 2);
    let now = history.moment();
    assert_eq!(history.keep_left_out(), Ok(Kept { count: 2, misfits: Vec::new() }));
    assert_eq!((history.moment(), history.left_out().count(), history.branches().count()), (now, 0, 2));
    assert_eq!(commands(&history), [(800, crash(3)), (1_000, crash(1)), (1_200, crash(2))]);
    history.play_to(2_000_000);
    assert_eq!(history.world().servers().filter(|server| !server.is_up()).count(), 3);
    assert_same(&history, &history.run());
}

#[test]
fn a_branch_that_was_played_further_stays_and_a_copy_gets_the_commands() {
    let mut history = before(&[crash(1), crash(2)]);
    history.act(crash(3)).unwrap();
    history.play_to(1_100_000);
    history.act(crash(4)).unwrap();
    let (played, fork) = (history.branch().id(), history.branch().fork().cloned());
    assert_eq!(history.keep_left_out().unwrap().count, 3);
    assert_eq!(
        commands(&history),
        [(800, crash(3)), (1_000, crash(1)), (1_100, crash(4)), (1_200, crash(2))]
    );
    assert_eq!((history.moment().at_us, history.branch().fork()), (1_000_000, fork.as_ref()));
    history.play_to(2_000_000);
    assert_same(&history, &history.run());
    history.switch(played);
    assert_eq!(
        (commands(&history), history.left_out().count()),
        (vec![(800, crash(3)), (1_100, crash(4))], 0)
    );
}

#[test]
fn undo_in_the_past_leaves_out_only_what_it_has_not_taken_back() {
    let spare = NodeId(9);
    let mut history = before(&[Command::AddSpare { node: spare }, crash(9), crash(2)]);
    history.seek_us(1_100_000);
    history.undo().unwrap();
    let kept = history.keep_left_out().unwrap();
    assert_eq!((kept.count, kept.misfits.len(), &kept.misfits[0].0.command), (1, 1, &crash(9)));
    assert_eq!(kept.misfits[0].1, Misfit::Fails(CommandError::UnknownNode(spare)));
    assert_eq!(commands(&history), [(1_400, crash(2))]);

    let mut history = before(&[crash(1), crash(2)]);
    history.leave_out().unwrap();
    assert!(history.left_out().map(|timed| &timed.command).eq([&crash(2)]));

    let mut history = before(&[crash(1), crash(2)]);
    history.seek_us(2_000_000);
    for step in [History::undo, History::undo, History::redo] {
        assert_eq!((step(&mut history), history.left_out().count()), (Ok(true), 0));
    }
}

#[test]
fn a_later_change_of_the_settings_does_not_undo_the_new_one() {
    let pre_vote = settings(&before(&[]), |settings| settings.extensions.pre_vote = true);
    let mut history = before(&[pre_vote]);
    history.act(settings(&history, |settings| settings.extensions.check_quorum = true)).unwrap();
    history.keep_left_out().unwrap();
    history.play_to(2_000_000);
    let extensions = history.world().settings().extensions;
    assert!(extensions.pre_vote && extensions.check_quorum);
}

#[test]
fn a_request_that_the_leader_now_refuses_is_reported() {
    let learners = settings(&before(&[]), |settings| settings.extensions.learners = true);
    let add = Command::ChangeLearners { cluster: ClusterId(1), add: [9].into(), remove: [].into() };
    let mut history = before(&[learners, Command::AddSpare { node: NodeId(9) }, add.clone()]);
    history.leave_out().unwrap();
    let kept = history.keep_left_out().unwrap();
    assert!(matches!(&kept.misfits[..], [(timed, Misfit::Refused(_))] if timed.command == add), "{kept:?}");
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
        history.act(crash(node)).unwrap();
        let kept = history.keep_left_out().unwrap();
        if let [(_, why)] = &kept.misfits[..] {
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
