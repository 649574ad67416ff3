//! After a scenario or lesson has ended, the cluster works: a write gets a response.

use recraft_session::{Action, Hold, LessonStep, Preset, Session, Speed};
use recraft_sim::command::Command;

use crate::features::lessons::course::english;
use crate::features::offers::model::Offers;
use crate::page::library::{scenario, scenarios};

/// Simulated time within which every cluster elects a leader and responds.
const RESPONSE_LIMIT_US: u64 = 20_000_000;

/// The deliberate mistakes after which the cluster cannot commit. These scenarios show exactly that.
const UNABLE_TO_COMMIT: [&str; 1] = ["decide-alone"];

fn play_until(session: &mut Session, us: u64) {
    session.act(Action::SetSpeed(Speed::nearest(5.0)));
    if !session.playback().is_playing() {
        session.act(Action::TogglePlay);
    }
    while session.world().now_us() < us && session.playback().is_playing() {
        session.advance(50.0);
    }
}

/// Writes a key as soon as the page offers it. Returns whether a response came.
fn gets_response(session: &mut Session) -> bool {
    let until_us = session.world().now_us() + RESPONSE_LIMIT_US;
    let mut client = None;
    while session.world().now_us() < until_us {
        if client.is_none()
            && let Some(Ok(write)) = Offers::of(session).map(|offers| offers.write.does)
        {
            session.act(write);
            client = session.asked().map(|(client, _)| client);
        }
        let next_us = session.world().now_us() + 100_000;
        play_until(session, next_us);
        let view = client.and_then(|client| session.world().client(client));
        if view.is_some_and(|view| view.outstanding.is_none()) {
            return true;
        }
    }
    false
}

#[test]
fn a_write_after_a_scenario_gets_a_response() {
    let mut without_response = Vec::new();
    for entry in scenarios() {
        let mut session = Session::new(Preset::Five, 1);
        let last_us = entry.run().commands.last().map_or(0, |timed| timed.at_us);
        session.load(entry.run().clone(), 0);
        play_until(&mut session, last_us);
        if !gets_response(&mut session) {
            without_response.push(entry.name().to_owned());
        }
    }
    assert_eq!(without_response, UNABLE_TO_COMMIT);
}

#[test]
#[ignore = "slow"]
fn a_write_after_a_lesson_gets_a_response() {
    let mut without_response = Vec::new();
    for lesson in english() {
        let mut session = Session::new(Preset::Five, 1);
        session.play_lesson(lesson.clone(), 0);
        while session.has_more_beats() {
            session.act(Action::Lesson(LessonStep::Next));
            while session.playback().is_moving() {
                session.advance(50.0);
            }
        }
        // Where a rule is missing, the reader must write it first.
        if session.world().changed_rules().is_none() && !gets_response(&mut session) {
            without_response.push(lesson.name.clone());
        }
    }
    assert!(without_response.is_empty(), "{without_response:?}");
}

fn figure_8() -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.load(scenario("figure-8").expect("it is in the library").run().clone(), 0);
    session
}

#[test]
fn the_release_after_a_scenario_is_recorded_as_a_command() {
    let mut played = figure_8();
    play_until(&mut played, 5_000_000);
    assert_eq!(
        (played.hold(), played.run().commands.last().map(|timed| &timed.command)),
        (None, Some(&Command::Release))
    );
    // The result is the same whether time passes frame by frame or all at once.
    let mut reached = figure_8();
    reached.reach(played.world().now_us());
    assert_eq!(reached.run(), played.run());
    assert_eq!(reached.world().full_hash(), played.world().full_hash());
    let replayed = played.run().play(played.world().now_us());
    assert_eq!(replayed.full_hash(), played.world().full_hash());
    assert!(!played.is_changed(), "the reader has not changed anything");
    played.go_back(played.history().before_last_command().unwrap());
    assert_eq!(played.hold(), Some(Hold::Everything));
    let until_us = played.world().now_us() + 1_000_000;
    play_until(&mut played, until_us);
    assert_eq!((played.hold(), played.run()), (None, reached.run()));
}

#[test]
fn an_early_release_starts_a_branch_that_can_commit() {
    let mut session = figure_8();
    let middle_us = session.run().commands.last().map_or(0, |timed| timed.at_us) / 2;
    session.reach(middle_us);
    assert_eq!(session.hold(), Some(Hold::Everything));
    session.act(Action::Do(Command::Release));
    assert_eq!((session.hold(), session.history().branches().count()), (None, 2));
    assert!(gets_response(&mut session));
    assert!(session.feed().lines.iter().all(|line| line.event.name() != "command-failed"));
}

#[test]
fn a_hold_by_the_user_lasts_until_a_release() {
    let mut session = Session::new(Preset::Three, 3);
    play_until(&mut session, 1_000_000);
    session.act(Action::Do(Command::Hold));
    play_until(&mut session, 9_000_000);
    assert_eq!(session.hold(), Some(Hold::Everything));
    assert_eq!(session.act_on(None, "hold-all").unwrap().does, Ok(Action::Do(Command::Release)));
    session.act(Action::Do(Command::Release));
    assert!(gets_response(&mut session));
}
