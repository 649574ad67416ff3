//! What is lit on the stage during a lesson, and the colours of the names in its captions.

use std::rc::Rc;

use recraft_lesson::{BeatText, Cue, Lesson, Shown, Spot, SymbolKind, VisibleSymbols};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::name_look::NameLook;
use recraft_scene::palette::Theme;
use recraft_scene::view::View;
use recraft_session::{Action, LessonStep, MoveStep, Preset, Selection, Session};
use recraft_sim::command::Command;

use crate::activity::Activity;
use crate::features::introductions::EARLIER_SPLIT;
use crate::features::stage::cue::{cue, cue_of_recording};
use crate::features::stage::picture::still;
use crate::page::library::scenario;
use crate::ui::names::look;

const N1: Shown = Shown::Node(NodeId(1));

fn story() -> Activity {
    Activity::Library(EARLIER_SPLIT.into())
}

/// The story of the split at this beat, whose caption names only n1.
fn naming_n1(place: usize) -> Session {
    let mut lesson = Lesson::clone(scenario(EARLIER_SPLIT).expect("the story").lesson());
    lesson.script.marks = VisibleSymbols::Named(Vec::new());
    lesson.script.beats[place].says = BeatText::plain("Look at n1.".into());
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(Rc::new(lesson), place);
    session
}

fn cue_of(session: &Session) -> Cue {
    cue(&story(), session, Theme::Light)
}

/// The place of the challenge in the story.
const CHALLENGE: usize = 3;

fn lost_attempt() -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(scenario(EARLIER_SPLIT).expect("the story").lesson().clone(), CHALLENGE);
    for node in [1, 2] {
        session.act(Action::Move(MoveStep::Press(Spot::Node(NodeId(node)))));
    }
    session.act(Action::Move(MoveStep::Run));
    while session.playback().is_moving() {
        session.advance(100.0);
    }
    session
}

#[test]
fn nothing_steps_back_with_high_contrast_or_outside_the_script() {
    let mut session = naming_n1(0);
    assert!(cue_of(&session).dims && cue_of(&session).names(N1));
    let with_contrast = cue(&story(), &session, Theme::DarkContrast);
    assert!(!with_contrast.dims && with_contrast.names(N1));
    session.act(Action::Do(Command::Crash { node: NodeId(2) }));
    assert!(!cue_of(&session).dims && cue_of(&session).shows(SymbolKind::Timers));
    session.act(Action::Lesson(LessonStep::Next));
    assert!(cue_of(&session).dims && !cue_of(&session).shows(SymbolKind::Timers));
}

#[test]
fn a_selected_item_shows_what_it_has() {
    let mut session = naming_n1(0);
    for (selection, kind) in [
        (Selection::Node(NodeId(2)), SymbolKind::Entries),
        (Selection::Cluster(ClusterId(1)), SymbolKind::Keys),
    ] {
        assert!(!cue_of(&session).shows(kind));
        session.act(Action::Select(Some(selection)));
        assert!(cue_of(&session).shows(kind));
    }
}

#[test]
fn a_lost_attempt_shows_the_votes_and_no_node_that_can_be_pressed_steps_back() {
    let session = lost_attempt();
    let scene = still(&story(), &session, &View::sized(1280.0, 500.0));
    assert!(scene.nodes().all(|node| !scene.light.node_steps_back(node.id)));
    assert!(scene.cue.shows(SymbolKind::Votes) && !scene.cue.shows(SymbolKind::Entries));
    assert_eq!(look("from n1, n2 and n3", Shown::Kind(SymbolKind::Votes), &session), NameLook::Lacking);
}

#[test]
fn a_name_has_the_colour_of_its_node_on_the_stage() {
    let mut session = lost_attempt();
    let scene = still(&story(), &session, &View::sized(1280.0, 500.0));
    for node in scene.nodes() {
        assert_eq!(look("", Shown::Node(node.id), &session), NameLook::Hue(node.hue), "{}", node.id);
    }
    assert_ne!(look("", N1, &session), look("", Shown::Node(NodeId(3)), &session));
    session.act(Action::Do(Command::Crash { node: NodeId(1) }));
    assert_eq!(look("", N1, &session), NameLook::Grey);
}

#[test]
fn a_recording_has_the_marks_of_its_story_and_lights_nothing() {
    let session = naming_n1(CHALLENGE);
    let recording = cue_of_recording(&story(), &session, session.world().now_us());
    assert!(!recording.dims && recording.named.is_empty());
    assert!(recording.shows(SymbolKind::Messages) && !recording.shows(SymbolKind::Entries));
}
