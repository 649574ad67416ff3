//! The user's own run stays while a lesson or a scenario is on the stage.

use recraft_history::KEPT_MAX;
use recraft_protocol::types::NodeId;

use crate::features::lessons::course::english;
use crate::page::library::scenarios;
use crate::session::{Action, Aside, LessonStep, Preset, Selection, Session, Travel};

/// A run with a crash, a second branch, and a moment in the middle.
fn run_with_two_branches() -> Session {
    let mut session = Session::new(Preset::Five, 7);
    session.act(Action::Travel(Travel::Head));
    session.reach(900_000);
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(2) }));
    session.reach(1_500_000);
    session.act(Action::Travel(Travel::To(1_200_000)));
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(4) }));
    session.act(Action::Select(Some(Selection::Node(NodeId(3)))));
    session
}

fn open_scenario(session: &mut Session) {
    session.load(scenarios()[0].run().clone(), 0);
}

fn open_lesson(session: &mut Session) {
    session.play_lesson(english()[1].clone(), 0);
}

/// Everything that must be the same when a run comes back.
fn state_of(session: &Session) -> impl PartialEq + std::fmt::Debug + use<> {
    let branches: Vec<_> = session.history().branches().map(|branch| (branch.id(), branch.head())).collect();
    let (moment, hash) = (session.history().moment(), session.world().full_hash());
    (branches, session.run(), moment, hash, session.selection(), session.preset())
}

#[test]
fn a_user_run_returns_with_its_branches_and_its_moment() {
    let mut session = run_with_two_branches();
    let before = state_of(&session);
    assert_eq!(session.history().branches().count(), 2);
    session.act(Action::TogglePlay);
    assert_eq!(session.set_aside(), Aside::Kept);
    open_lesson(&mut session);
    assert!(session.has_aside() && session.is_guest() && state_of(&session) != before);
    session.act(Action::Lesson(LessonStep::Close));
    // A scenario after the lesson is another guest, so the kept run stays the same.
    assert_eq!(session.set_aside(), Aside::Gone);
    open_scenario(&mut session);
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(1) }));
    assert_eq!(session.set_aside(), Aside::Gone);
    open_lesson(&mut session);
    assert!(session.open_own_run());
    assert_eq!(state_of(&session), before);
    assert!(!session.playback().is_moving() && !session.has_aside() && !session.open_own_run());
}

#[test]
fn an_unused_run_is_not_kept() {
    let mut session = Session::new(Preset::Five, 7);
    assert_eq!(session.set_aside(), Aside::Gone);
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(1) }));
    assert_eq!(session.set_aside(), Aside::Kept);
    let mut played = Session::new(Preset::Five, 7);
    played.reach(10_000);
    assert_eq!(played.set_aside(), Aside::Kept);
}

#[test]
fn a_scenario_is_kept_only_after_a_user_command() {
    let mut session = Session::new(Preset::Five, 7);
    open_scenario(&mut session);
    session.reach(3_000_000);
    assert_eq!(session.set_aside(), Aside::Gone);
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(1) }));
    assert_eq!(session.set_aside(), Aside::Kept);
}

#[test]
fn a_newer_user_run_replaces_the_kept_run() {
    let mut session = run_with_two_branches();
    assert_eq!(session.set_aside(), Aside::Kept);
    session.start(Preset::Three, 5);
    assert!(session.has_aside() && !session.is_guest());
    assert_eq!(session.set_aside(), Aside::Gone, "it is untouched");
    session.reach(100_000);
    let before = state_of(&session);
    assert_eq!(session.set_aside(), Aside::Kept);
    open_scenario(&mut session);
    assert!(session.open_own_run());
    assert_eq!(state_of(&session), before);
}

#[test]
fn the_user_can_switch_between_two_runs() {
    let mut session = run_with_two_branches();
    let first = state_of(&session);
    assert_eq!(session.set_aside(), Aside::Kept);
    session.start(Preset::Three, 5);
    assert!(session.open_own_run() && !session.has_aside(), "the other run is unchanged");
    assert_eq!(session.set_aside(), Aside::Kept);
    session.start(Preset::Three, 5);
    session.reach(100_000);
    session.act(Action::TogglePlay);
    let (second, kept) = (state_of(&session), session.history().kept());
    assert!(session.open_own_run() && session.has_aside());
    assert_eq!(state_of(&session), first);
    assert_eq!(session.history().room(), KEPT_MAX - kept);
    assert!(session.open_own_run());
    assert_eq!(state_of(&session), second);
    assert!(!session.playback().is_moving());
}

#[test]
fn a_kept_run_reduces_the_space_for_the_current_run() {
    let mut session = run_with_two_branches();
    session.act(Action::Travel(Travel::Head));
    let kept = session.history().kept();
    assert_eq!(session.set_aside(), Aside::Kept);
    open_scenario(&mut session);
    assert_eq!(session.history().room(), KEPT_MAX - kept);
    assert!(session.open_own_run());
    assert_eq!(session.history().room(), KEPT_MAX);
}
