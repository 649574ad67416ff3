//! Tests the session with the actions of a user.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_session::{Action, Editor, Selection, Session, Speed};
use recraft_sim::command::{Command, Part};
use recraft_sim::presets::Preset;

use super::panels_of;
use crate::features::inspector::cards::Inspected;
use crate::features::offers::model::Offers;
use crate::msg::Tab;

fn session(preset: Preset) -> Session {
    let mut session = Session::new(preset, 1);
    session.act(Action::SetSpeed(Speed::nearest(5.0)));
    session.act(Action::TogglePlay);
    session
}

/// Plays for this many simulated milliseconds.
fn play_for_ms(session: &mut Session, ms: u64) {
    let until_us = session.world().now_us() + ms * 1000;
    while session.world().now_us() < until_us {
        session.advance(20.0);
    }
}

fn leader(session: &Session) -> Option<NodeId> {
    session.world().clusters().first().and_then(|view| view.leader)
}

#[test]
fn user_actions_can_be_replayed_exactly() {
    let mut session = session(Preset::Five);
    play_for_ms(&mut session, 1000);
    let first = leader(&session).unwrap_or(NodeId(1));
    session.act(Action::Write { key: "k".into(), value: "1".into(), at: None });
    play_for_ms(&mut session, 130);
    session.act(Action::Do(Command::Crash { node: first }));
    session.act(Action::Write { key: "m".into(), value: "2".into(), at: None });
    play_for_ms(&mut session, 1700);
    session.act(Action::Do(Command::Restart { node: first }));
    session.act(Action::Do(session.isolation(NodeId(4))));
    play_for_ms(&mut session, 900);
    let replayed = session.run().play(session.world().now_us());
    assert_eq!(replayed.full_hash(), session.world().full_hash());
    assert!(replayed.events().eq(session.world().events()));
}

#[test]
fn a_run_played_in_steps_can_be_replayed_exactly() {
    let mut session = Session::new(Preset::Figure3, 3);
    for _ in 0..200 {
        let before = session.world().now_us();
        session.act(Action::NextEvent);
        while session.advance(16.0) {}
        assert!(session.world().now_us() > before && !session.playback().is_moving());
    }
    let replayed = session.run().play(session.world().now_us());
    assert_eq!(replayed.full_hash(), session.world().full_hash());
}

#[test]
fn a_second_step_finishes_the_current_glide_first() {
    let mut session = Session::new(Preset::Three, 3);
    session.act(Action::NextEvent);
    let first = session.playback().glides_to();
    session.act(Action::NextEvent);
    assert_eq!(first, Some(session.world().now_us()));
}

#[test]
fn reconnecting_a_node_keeps_other_nodes_isolated() {
    let mut session = session(Preset::Five);
    session.act(Action::Do(session.isolation(NodeId(1))));
    session.act(Action::Do(session.isolation(NodeId(2))));
    assert!(
        session.is_isolated(NodeId(1)) && session.is_isolated(NodeId(2)) && !session.is_isolated(NodeId(3))
    );
    session.act(Action::Do(session.isolation(NodeId(1))));
    assert!(!session.is_isolated(NodeId(1)) && session.is_isolated(NodeId(2)));
    assert!(session.world().can_reach(NodeId(1), NodeId(3)));
    session.act(Action::Do(session.isolation(NodeId(2))));
    assert!(!session.is_cut());
}

#[test]
fn the_inspector_shows_a_one_way_cut_at_both_nodes() {
    let mut session = session(Preset::Three);
    let (from, to) = (NodeId(1), NodeId(2));
    let links = |session: &mut Session, node| {
        session.act(Action::Select(Some(Selection::Node(node))));
        match Inspected::of(session) {
            Inspected::Node(card) => card.links.clone(),
            other => panic!("{other:?}"),
        }
    };
    session.act(Action::Do(Command::CutLink { from, to }));
    assert!(!session.world().can_reach(from, to) && session.world().can_reach(to, from));
    assert_eq!(links(&mut session, from)[0], (to, true, false));
    assert_eq!(links(&mut session, to)[0], (from, false, true));
    session.act(Action::Do(Command::MendLink { from, to }));
    assert_eq!(links(&mut session, from)[0], (to, false, false));
}

#[test]
fn an_impossible_command_shows_an_error_and_changes_nothing() {
    let mut session = session(Preset::Three);
    let merge = Command::Merge { coordinator: ClusterId(1), others: vec![ClusterId(9)], members: None };
    let before = session.world().full_hash();
    session.act(Action::Do(merge));
    assert_eq!(session.world().full_hash(), before);
    let complaint = session.complaint().unwrap_or_default().to_string();
    assert!(complaint.ends_with('.') && complaint.contains('c'), "{complaint}");
    session.act(Action::Write { key: String::new(), value: "1".into(), at: None });
    assert!(session.complaint().is_some_and(|text| text.contains("key")));
    session.act(Action::Select(None));
    assert_eq!(session.complaint(), None);
}

#[test]
fn a_refused_request_says_why_before_and_after_you_send_it() {
    let mut session = Session::new(Preset::Five, 1);
    while leader(&session).is_none() {
        let next_us = session.world().now_us() + 1_000;
        session.history_mut().play_to(next_us);
    }
    // A new leader must first commit an entry of its term.
    let split = Command::Split { cluster: ClusterId(1), into: halves() };
    let why_not = session.refusal(&Action::Do(split.clone())).expect("a reason");
    assert!(why_not.contains("refuses the request"), "{why_not}");
    session.act(Action::Do(split));
    assert_eq!(session.complaint(), Some(why_not.as_str()));
}

#[test]
fn the_offers_split_and_merge_a_cluster_as_in_figure_3() {
    let mut session = session(Preset::Figure3);
    play_for_ms(&mut session, 1600);
    for step in ["Split c1 into three", "Merge c2 and c3"] {
        let Offers { split, merge, .. } = Offers::of(&session).unwrap();
        let offers = split.or(merge);
        let offer = offers.iter().find(|offer| offer.title == step).map(|offer| offer.does.clone().unwrap());
        session.act(offer.unwrap_or_else(|| panic!("“{step}” is offered among {offers:?}")));
        if step == "Merge c2 and c3" {
            session.act(Action::Select(Some(Selection::Cluster(ClusterId(3)))));
        }
        play_for_ms(&mut session, 4000);
    }
    session.refresh();
    assert_eq!(session.selection(), Some(Selection::Cluster(ClusterId(5))), "what came of the selected one");
    let outline = crate::features::outline::of_session(&session);
    let lines: Vec<String> = outline.clusters.iter().map(|cluster| cluster.line(session.names())).collect();
    assert_eq!(lines.len(), 2, "{lines:?}");
    for cluster in &outline.clusters {
        assert!(cluster.view.leader.is_some() && !cluster.view.ended, "{lines:?}");
        let logs: Vec<&str> = cluster
            .nodes
            .iter()
            .map(|node| node.disk.as_ref().unwrap().progress.as_ref().unwrap().log.as_str())
            .collect();
        assert!(logs.iter().all(|log| *log == logs[0]), "{lines:?}: {logs:?}");
    }
    assert!(panels_of(&mut session, Tab::Data).violations == 0);
}

fn halves() -> Vec<Part> {
    let part = |members, start, end| Part { members, ranges: KeyRanges::of([KeyRange::new(start, end)]) };
    vec![part(NodeSet::from([1, 2, 3]), "", "m"), part(NodeSet::from([4, 5]), "m", "")]
}

#[test]
fn after_a_split_the_offer_explains_why_merging_must_wait() {
    let mut session = session(Preset::Five);
    play_for_ms(&mut session, 1600);
    session.act(Action::Do(Command::Split { cluster: ClusterId(1), into: halves() }));
    session.act(Action::SetSpeed(Speed::nearest(0.05)));
    let merge = |session: &Session| Offers::of(session)?.merge;
    let early = (0..200).find_map(|_| {
        play_for_ms(&mut session, 4);
        merge(&session)
    });
    assert!(early.unwrap().does.unwrap_err().contains("as soon as both have a leader"));
    session.act(Action::SetSpeed(Speed::nearest(5.0)));
    play_for_ms(&mut session, 4000);
    assert!(merge(&session).unwrap().is_possible());
    let writes: Vec<String> =
        Offers::of(&session).unwrap().writes.into_iter().map(|write| write.title).collect();
    assert_eq!(writes, ["Write apple = red in c2", "Write mango = red in c3"]);
}

#[test]
fn the_log_table_keeps_entries_before_an_epoch_boundary() {
    let mut session = session(Preset::Five);
    play_for_ms(&mut session, 1000);
    session.act(Action::Write { key: "k".into(), value: "1".into(), at: None });
    play_for_ms(&mut session, 300);
    session.act(Action::Edit(Some((ClusterId(1), Editor::Split))));
    let split = session.draft().and_then(|draft| draft.command(session.world()));
    session.act(Action::Do(split.unwrap_or_else(|| panic!("an even split is possible"))));
    play_for_ms(&mut session, 3000);
    session.refresh();
    for server in session.world().servers() {
        let log = recraft_explain::node_log::NodeLog::of(server.node_or_disk().durable());
        assert_eq!(log.first(), 1);
        let boundaries =
            (1..=log.last()).filter(|&index| log.at(index).is_some_and(|page| page.entry.ends_epoch()));
        assert_eq!(boundaries.count(), 1, "{}", server.id());
    }
}

#[test]
fn panels_do_not_change_while_nothing_happens() {
    let mut session = session(Preset::Five);
    play_for_ms(&mut session, 2000);
    session.act(Action::TogglePlay);
    let panels = panels_of(&mut session, Tab::Data);
    assert!(panels == panels_of(&mut session, Tab::Data));
    session.act(Action::Select(Some(Selection::Node(NodeId(1)))));
    assert!(panels != panels_of(&mut session, Tab::Data));
}

#[test]
fn skipping_ahead_stops_at_the_next_important_event() {
    let mut session = Session::new(Preset::Three, 5);
    let mut before = 0;
    // A node starts an election, and then wins it.
    for _ in 0..2 {
        session.act(Action::SkipAhead);
        while session.advance(16.0) {}
        let mut steps = session.feed().lines.iter().filter(|line| line.is_major());
        assert_eq!(steps.next_back().map(|line| line.event.at_us), Some(session.world().now_us()));
        assert!(session.world().now_us() > before);
        before = session.world().now_us();
    }
    let replayed = session.run().play(before);
    assert_eq!(replayed.full_hash(), session.world().full_hash());
}

#[test]
fn the_response_to_a_user_request_is_shown() {
    let mut session = session(Preset::Three);
    play_for_ms(&mut session, 1000);
    assert_eq!(session.answer(), None);
    session.act(Action::Write { key: "k".into(), value: "1".into(), at: None });
    assert!(session.answer().is_some_and(|text| text.contains("is waiting")));
    play_for_ms(&mut session, 1000);
    assert!(session.answer().is_some_and(|text| text.contains("put k = 1")), "{:?}", session.answer());
    session.act(Action::Select(Some(Selection::Cluster(ClusterId(1)))));
    assert_eq!(session.answer(), None, "the answer stays where the request was made");
}

#[test]
fn a_cluster_shows_the_data_of_its_leader() {
    let mut session = session(Preset::Three);
    play_for_ms(&mut session, 1000);
    session.act(Action::Write { key: "apple".into(), value: "red".into(), at: None });
    play_for_ms(&mut session, 1000);
    session.act(Action::Select(Some(Selection::Cluster(ClusterId(1)))));
    let Inspected::Cluster(card) = Inspected::of(&session) else { panic!("the cluster is selected") };
    let (from, data) = card.data.clone().unwrap_or_else(|| panic!("somebody is up"));
    assert_eq!(Some(from), card.leader);
    assert_eq!((data.pairs, data.more), (vec![("apple".to_owned(), "red".to_owned())], 0));
}

#[test]
fn a_crashed_node_shows_only_its_persistent_state() {
    let mut session = session(Preset::Three);
    play_for_ms(&mut session, 1000);
    let node = leader(&session).unwrap_or(NodeId(1));
    session.act(Action::Select(Some(Selection::Node(node))));
    let Inspected::Node(before) = Inspected::of(&session) else { panic!("the node is selected") };
    assert!(before.variables.commit.is_some() && before.data.is_some() && before.variables.last > 0);
    session.act(Action::Do(Command::Crash { node }));
    let Inspected::Node(after) = Inspected::of(&session) else { panic!("the node is selected") };
    assert_eq!(
        (after.variables.commit, after.data.as_ref(), after.variables.last),
        (None, None, before.variables.last)
    );
    assert_eq!(
        (after.variables.at, after.variables.voted_for),
        (before.variables.at, before.variables.voted_for)
    );
    session.refresh();
    let outline = crate::features::outline::of_session(&session);
    let down = outline.clusters[0]
        .nodes
        .iter()
        .find(|item| item.id == node)
        .map(recraft_explain::outline::NodeItem::line);
    assert!(down.is_some_and(|line| line.ends_with("commit index unknown while it is down")));
}

#[test]
fn lost_messages_do_not_hide_other_events_of_a_node() {
    let mut session = session(Preset::Three);
    play_for_ms(&mut session, 1000);
    let node = leader(&session).unwrap_or(NodeId(1));
    session.act(Action::Do(session.isolation(node)));
    play_for_ms(&mut session, 1000);
    session.act(Action::Select(Some(Selection::Node(node))));
    let Inspected::Node(card) = Inspected::of(&session) else { panic!("the node is selected") };
    let lost = card.recent.iter().filter(|told| told.sentence().text.contains("is lost"));
    let lost: Vec<&str> = lost.map(|told| told.sentence().text.as_str()).collect();
    assert!(matches!(lost.as_slice(), [one] if one.ends_with("more before it)")), "{lost:?}");
    assert!(card.recent.len() > 3, "{:?}", card.recent);
}

#[test]
fn a_split_clears_the_selection_of_the_old_cluster() {
    let mut session = session(Preset::Figure3);
    play_for_ms(&mut session, 1600);
    let split = Command::Split { cluster: ClusterId(1), into: recraft_sim::presets::figure_3_parts() };
    session.act(Action::Select(Some(Selection::Cluster(ClusterId(1)))));
    session.act(Action::Do(split));
    play_for_ms(&mut session, 3000);
    assert_eq!(session.selection(), None);
    session.act(Action::Select(Some(Selection::Cluster(ClusterId(1)))));
    play_for_ms(&mut session, 100);
    assert!(
        matches!(Inspected::of(&session), Inspected::Cluster(card) if card.ended && card.children.len() == 3)
    );
}

#[test]
fn a_loaded_run_opens_at_any_moment_and_continues() {
    let run = recraft_sim::presets::figure_3_script(5);
    let mut session = Session::new(Preset::Three, 1);
    session.load(run.clone(), 1_500_000);
    assert_eq!(session.world().full_hash(), run.play(1_500_000).full_hash());
    session.act(Action::TogglePlay);
    play_for_ms(&mut session, 3000);
    assert_eq!(session.world().full_hash(), run.play(session.world().now_us()).full_hash());
    assert_eq!(session.run(), run);
}
