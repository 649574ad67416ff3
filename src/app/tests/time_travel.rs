//! Tests time travel with the actions of a user.

use recraft_explain::words::{Importance, sentence};
use recraft_history::{MarkKind, MarkKinds, Stop, is_step};
use recraft_i18n::NUMBERS;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_search::explore::{explore, seed_of};
use recraft_session::acts::cluster;
use recraft_session::{Action, Preset, Selection, Session, Travel};
use recraft_sim::command::Command;
use recraft_sim::presets::figure_3_script;

use super::panels_of;
use crate::app::panels::Panels;
use crate::msg::Tab;

fn travel(session: &mut Session, travel: Travel) {
    session.act(Action::Travel(travel));
}

/// Plays until time stops passing.
fn play_until_stopped(session: &mut Session) {
    while session.advance(16.0) {}
}

/// The scenario of Figure 3 with a load, played up to this time.
fn figure_3_session(until_us: u64) -> Session {
    let mut run = figure_3_script(5);
    let load = Command::Load { clients: 3, pause_us: 20_000 };
    run.commands.push(recraft_sim::command::TimedCommand { at_us: 900_000, command: load });
    run.commands.sort_by_key(|timed| timed.at_us);
    let mut session = Session::new(Preset::Three, 1);
    session.load(run, until_us);
    session
}

#[test]
fn after_a_seek_the_panels_match_a_run_without_seeks() {
    let mut session = figure_3_session(9_000_000);
    for (to_us, tab) in
        [(7_300_000, Tab::Data), (2_000_000, Tab::Checks), (8_100_000, Tab::Data), (0, Tab::Data)]
    {
        travel(&mut session, Travel::To(to_us));
        let mut straight = figure_3_session(to_us);
        for session in [&mut session, &mut straight] {
            session.act(Action::Select(Some(Selection::Node(NodeId(4)))));
        }
        let (there, expected) = (panels_of(&mut session, tab), panels_of(&mut straight, tab));
        let last = |panels: &Panels, steps: bool| -> Vec<String> {
            let of = panels.feed.lines.iter().rev().filter(|line| line.is_major() == steps);
            of.map(|line| format!("{} {}", line.event.seq, line.sentence().text))
                .take(if steps { 200 } else { 300 })
                .collect()
        };
        for steps in [true, false] {
            assert_eq!(last(&there, steps), last(&expected, steps));
        }
        let timeline = there.timeline.clone();
        assert_eq!((timeline.now_us, timeline.past), (to_us, true));
        let comparable =
            |panels: Panels| Panels { feed: Default::default(), timeline: timeline.clone(), ..panels };
        assert_eq!(comparable(there), comparable(expected), "at {to_us}");
    }
}

#[test]
fn every_important_event_counts_as_a_step() {
    let (mut steps, mut seen) = (0, 0);
    for nth in 0..8 {
        let outcome = explore(seed_of(3, nth));
        for event in outcome.run.play(outcome.world.now_us()).events() {
            seen += 1;
            if sentence(event, NUMBERS).importance == Importance::Major {
                steps += 1;
                assert!(is_step(&event.what), "{event:?}");
            }
        }
    }
    assert!(steps > 500 && seen > 10_000, "{steps} {seen}");
}

#[test]
fn a_command_in_the_past_starts_a_second_branch() {
    let mut session = figure_3_session(3_000_000);
    let first = session.history().branch().id();
    let future = session.world().full_hash();
    travel(&mut session, Travel::To(1_300_000));
    session.act(Action::Do(Command::Crash { node: NodeId(2) }));
    assert_eq!((session.complaint(), session.history().branches().count()), (None, 2));
    assert!(session.history().is_at_head());
    session.act(Action::TogglePlay);
    session.advance(50.0);
    travel(&mut session, Travel::Switch(first));
    assert!(!session.playback().is_moving() && !session.history().is_at_head());
    travel(&mut session, Travel::Head);
    assert_eq!(session.world().full_hash(), future);
}

#[test]
fn an_impossible_command_in_the_past_starts_no_branch() {
    let mut session = figure_3_session(3_000_000);
    travel(&mut session, Travel::To(1_300_000));
    session.act(Action::Do(Command::Restart { node: NodeId(2) }));
    assert!(session.complaint().is_some_and(|text| text.contains("already running")));
    assert_eq!(session.history().branches().count(), 1);
}

#[test]
fn undo_and_redo_go_to_before_and_after_a_command() {
    let mut session = Session::new(Preset::Three, 1);
    travel(&mut session, Travel::Undo);
    assert!(session.complaint().is_some());
    session.act(Action::SkipAhead);
    play_until_stopped(&mut session);
    session.act(Action::Do(Command::Crash { node: NodeId(1) }));
    let up =
        |session: &Session| session.world().server(NodeId(1)).is_some_and(recraft_sim::server::Server::is_up);
    assert!(!up(&session));
    travel(&mut session, Travel::Undo);
    assert!(up(&session) && session.complaint().is_none());
    travel(&mut session, Travel::Redo);
    assert!(!up(&session));
    travel(&mut session, Travel::Redo);
    assert!(session.complaint().is_some());
    assert_eq!(session.history().branches().count(), 1);
}

#[test]
fn a_cluster_that_was_split_by_hand_does_not_split_again_after_undo() {
    let mut session = Session::new(Preset::Five, 1);
    session.history_mut().play_to(2_000_000);
    let split = cluster::halve(&session, ClusterId(1)).and_then(|act| act.does.ok());
    session.act(split.expect("a split is possible"));
    travel(&mut session, Travel::Undo);
    session.reach(6_000_000);
    assert_eq!(session.world().clusters().len(), 1);
    travel(&mut session, Travel::Redo);
    session.reach(6_000_000);
    assert_eq!(session.world().clusters().iter().filter(|view| !view.ended).count(), 2);
}

#[test]
fn time_travel_keeps_the_selection_if_the_item_exists() {
    let mut session = figure_3_session(3_000_000);
    session.act(Action::Do(Command::AddSpare { node: session.next_node() }));
    let spare = Selection::Node(NodeId(10));
    for (select, stays) in [(Selection::Node(NodeId(2)), true), (spare, false)] {
        travel(&mut session, Travel::Head);
        session.act(Action::Select(Some(select)));
        travel(&mut session, Travel::To(1_000_000));
        assert_eq!(session.selection(), stays.then_some(select));
    }
}

#[test]
fn time_travel_can_find_the_next_and_previous_election() {
    let mut session = Session::new(Preset::Five, 4);
    let stop = Stop::At(MarkKinds::ELECTIONS);
    travel(&mut session, Travel::On(stop));
    assert!(session.playback().is_moving(), "what has not been played is played");
    play_until_stopped(&mut session);
    let leader = session.world().clusters()[0].leader;
    assert!(leader.is_some());
    let elected_us = session.world().now_us();
    travel(&mut session, Travel::On(Stop::At(MarkKinds::VIOLATIONS)));
    assert!(session.complaint().is_some_and(|text| text.contains("no violation")));
    session.act(Action::SkipAhead);
    play_until_stopped(&mut session);
    travel(&mut session, Travel::Back(stop));
    assert_eq!(session.world().now_us(), elected_us);
    travel(&mut session, Travel::Back(Stop::Anything));
    assert!(session.world().now_us() < elected_us && session.world().clusters()[0].leader.is_none());
    travel(&mut session, Travel::On(stop));
    assert_eq!((session.world().now_us(), session.playback().is_moving()), (elected_us, false));
}

#[test]
fn the_automatic_speed_slows_down_when_a_leader_is_elected() {
    let mut session = Session::new(Preset::Three, 1);
    session.act(Action::SetAutoSpeed);
    session.act(Action::TogglePlay);
    while session.world().clusters()[0].leader.is_none() {
        session.advance(50.0);
    }
    let elected_us = session.world().now_us();
    let elections = session.history().branch().marks().of(MarkKind::Election);
    assert_eq!(elections.last().map(|mark| mark.first_us), Some(elected_us));
    for _ in 0..10 {
        session.advance(50.0);
    }
    assert!(session.world().now_us() - elected_us <= 1_000);
}

#[test]
fn seeking_while_playing_continues_from_the_new_time() {
    let mut session = figure_3_session(3_000_000);
    session.act(Action::TogglePlay);
    travel(&mut session, Travel::To(1_000_000));
    assert!(session.playback().is_playing());
    session.advance(50.0);
    assert!(session.world().now_us() > 1_000_000 && !session.history().is_at_head());
}

#[test]
fn a_run_can_go_to_any_past_or_future_time() {
    let mut session = Session::new(Preset::Three, 3);
    for us in [700_000, 100_000, 1_900_000, 0] {
        session.reach(us);
        assert_eq!(session.world().full_hash(), Preset::Three.run(3).play(us).full_hash(), "{us}");
        assert!(!session.playback().is_playing());
    }
    session.act(Action::TogglePlay);
    session.reach(2_500_000);
    assert!(session.playback().is_playing(), "it stops because it went elsewhere");
}

#[test]
fn a_run_stops_when_its_history_is_full() {
    let mut session = Session::new(Preset::Three, 3);
    session.history_mut().keep_at_most(100);
    session.act(Action::TogglePlay);
    play_until_stopped(&mut session);
    assert!(
        session.playback().is_full() && session.complaint().is_some_and(|text| text.contains("memory limit"))
    );
    assert!(!session.playback().is_playing() && session.world().now_us() > 100_000);
    travel(&mut session, Travel::To(50_000));
    assert!(!session.playback().is_full() && session.complaint().is_none());
}
