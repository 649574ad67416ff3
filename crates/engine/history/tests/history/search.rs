//! Tests of the search for the next or the previous event of a kind.

use recraft_history::{History, MarkKind, MarkKinds, Moment, Stop, StopReason, kind_of};
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::event::Event;
use recraft_sim::flight::{Endpoint, Fate};
use recraft_sim::run::Run;
use recraft_sim::world::World;

use super::{assert_same, played, random_runs, scenario};

/// The times of all events of these kinds. This function plays the run and checks every event.
fn times(run: &Run, until_us: u64, kinds: MarkKinds) -> Vec<u64> {
    let (mut world, mut done, mut seq) = (World::new(run.setup.clone()), 0, 0);
    let mut times = Vec::new();
    for until_us in (0..until_us).step_by(100_000).chain([until_us]) {
        done = run.play_on(&mut world, done, until_us);
        let hit = |event: &&Event| kind_of(&event.what).is_some_and(|kind| kinds.0.contains(&kind));
        times.extend(world.events_since(seq).filter(hit).map(|event| event.at_us));
        seq = world.last_seq();
    }
    times.dedup();
    times
}

/// Goes back from the head, or forward from the start, and returns the time of each stop.
fn walk(history: &mut History, back: bool, stop: Stop) -> Vec<u64> {
    let head = history.branch().head();
    let mut times = Vec::new();
    loop {
        let to = if back { history.previous(stop) } else { history.next(stop) };
        let Some(to) = to.filter(|&to| to <= head) else { return times };
        history.seek(to);
        assert_eq!(history.moment(), to);
        times.push(to.at_us);
    }
}

#[test]
#[ignore = "slow"]
fn next_and_previous_find_every_event_of_a_kind() {
    let kinds = [
        MarkKinds::ELECTIONS,
        MarkKinds::COMMITS,
        MarkKinds::RECONFIGURATIONS,
        MarkKinds::COMMANDS,
        MarkKinds(&[MarkKind::Split, MarkKind::Candidacy]),
    ];
    for (run, ended_us) in random_runs(2).chain([(scenario(), 5_000_000)]) {
        let until_us = ended_us.min(6_000_000);
        let mut history = played(&run, until_us);
        for kinds in kinds {
            let mut expected = times(&run, until_us, kinds);
            history.seek_us(0);
            let mut forward = walk(&mut history, false, Stop::At(kinds));
            // Several commands can have the same time, but each has its own moment.
            forward.dedup();
            expected.retain(|&us| us > 0);
            assert_eq!(forward, expected, "{kinds:?}");
            history.seek_us(u64::MAX);
            let mut back = walk(&mut history, true, Stop::At(kinds));
            back.reverse();
            back.dedup();
            back.retain(|&us| us > 0);
            expected.retain(|&us| us < until_us);
            assert_eq!(back, expected, "{kinds:?}");
        }
    }
}

#[test]
fn stepping_back_reverses_stepping_forward() {
    let run = scenario();
    let mut history = played(&run, 1_600_000);
    let back = walk(&mut history, true, Stop::Anything);
    assert!(history.previous(Stop::Anything).is_none());
    assert_same(&history, &run);
    let mut forward = walk(&mut history, false, Stop::Anything);
    let last = forward.pop();
    assert!(last.is_some_and(|last| last <= 1_600_000));
    forward.reverse();
    assert!(
        back.ends_with(&forward[..]) || back.len() == forward.len() + 2,
        "{} {}",
        back.len(),
        forward.len()
    );
}

#[test]
fn arrivals_at_a_node_are_found_in_both_directions() {
    let run = scenario();
    let (mut world, mut done, mut expected) = (World::new(run.setup.clone()), 0, Vec::new());
    loop {
        let command_us = run.commands.get(done).map_or(u64::MAX, |timed| timed.at_us);
        let due_us = world.next_event_us().unwrap_or(u64::MAX);
        if due_us.min(command_us) > 2_200_000 {
            break;
        }
        if due_us <= command_us {
            let arrivals_due = |world: &World| {
                let due = |flight: &&recraft_sim::flight::Flight| {
                    flight.due_us == due_us
                        && flight.to == Endpoint::Node(NodeId(4))
                        && flight.fate == Fate::Arrives
                };
                world.flights().filter(due).count()
            };
            let before = arrivals_due(&world);
            world.step();
            if arrivals_due(&world) < before {
                expected.push(world.now_us());
            }
        } else {
            done = run.play_on(&mut world, done, command_us);
        }
    }
    expected.dedup();
    assert!(expected.len() > 20);
    let mut history = played(&run, 2_200_000);
    history.seek_us(0);
    assert_eq!(walk(&mut history, false, Stop::ArrivalAt(NodeId(4))), expected);
    history.seek_us(u64::MAX);
    let mut back = walk(&mut history, true, Stop::ArrivalAt(NodeId(4)));
    back.reverse();
    expected.retain(|&us| us < 2_200_000);
    assert_eq!(back, expected);
}

#[test]
fn searching_after_the_head_does_not_change_the_run() {
    let mut history = played(&scenario(), 100_000);
    let before = history.world().full_hash();
    let to = history.next(Stop::At(MarkKinds::ELECTIONS)).unwrap();
    assert_eq!((history.world().full_hash(), history.branch().head().at_us), (before, 100_000));
    assert_eq!(history.play(to.at_us + 1_000_000, u64::MAX, MarkKinds::ELECTIONS), StopReason::MarkReached);
    assert_eq!(history.moment(), to);
    assert_eq!(history.next(Stop::At(MarkKinds::VIOLATIONS)), None);
}

#[test]
fn playing_stops_at_the_event_limit() {
    let mut history = played(&scenario(), 1_500_000);
    let before = history.world().statistics().events;
    assert_eq!(history.play(9_000_000, 100, MarkKinds::NONE), StopReason::Interrupted);
    let done = history.world().statistics().events - before;
    assert!((100..120).contains(&done), "{done}");
    assert_same(&history, &scenario());
}

#[test]
fn combined_marks_in_a_long_run_still_lead_to_every_commit() {
    let mut run = scenario();
    run.commands.retain(|timed| !matches!(timed.command, Command::Hold | Command::Release));
    let mut history = played(&run, 40_000_000);
    let commits = history.branch().marks().of(MarkKind::Commit);
    assert!(commits.iter().any(|mark| mark.count > 1), "{}", commits.len());
    let expected = times(&run, 40_000_000, MarkKinds::COMMITS);
    for nth in (1..expected.len()).step_by(expected.len() / 20) {
        history.seek_us(expected[nth]);
        let time_of = |to: Option<Moment>| to.map(|to| to.at_us);
        assert_eq!(time_of(history.previous(Stop::At(MarkKinds::COMMITS))), Some(expected[nth - 1]));
        assert_eq!(time_of(history.next(Stop::At(MarkKinds::COMMITS))), expected.get(nth + 1).copied());
    }
}
