//! Tests pictures of logs.

use recraft_scene::scene::{EntryState, Face, Link, LinkKind, Mark, Scene};
use recraft_scene::view::{Labels, View};
use recraft_trace::rules::{Broken, Rule};
use recraft_trace::{Source, open};

use crate::{Logged, logged};

const LOG: &str = r#"{"raft-trace":1,"nodes":["alpha","beta","gamma"],"unit":"us"}
{"t":0,"node":"alpha","event":"state","role":"leader","term":7,"log":[{"index":1,"term":7}],"commit":1}
{"t":1,"node":"alpha","event":"send","id":1,"to":"beta","type":"append","term":7,"entries":[{"index":2,"term":7}]}
{"t":2,"node":"gamma","event":"crash"}
{"t":3,"node":"beta","event":"receive","id":1}
"#;

fn scene_at(event: usize, share: f32) -> Scene {
    let trace = open(&[Source { name: "log", text: LOG }]).unwrap();
    let moment = Logged { trace: &trace, event, share, selected: None, broken: None };
    logged(&moment, &View::sized(900.0, 500.0))
}

#[test]
fn nodes_show_their_own_names_and_unknown_terms() {
    let scene = scene_at(2, 0.0);
    let nodes = scene.nodes().map(|node| (node.name.as_str(), node.below.as_str(), node.face));
    assert_eq!(
        nodes.collect::<Vec<_>>(),
        [
            ("alpha", "term 7", Face::Leader { crowned: 1.0, term: Some(7) }),
            ("beta", "term ?", Face::Spare),
            ("gamma", "", Face::Down)
        ]
    );
}

#[test]
fn a_message_travels_between_its_send_and_receive_events() {
    let share = |event, part| scene_at(event, part).flights().next().map(|flight| flight.share);
    let (sent, later, arrived) = (share(1, 0.0).unwrap(), share(1, 0.5).unwrap(), share(3, 0.0).unwrap());
    assert!(sent < later && later < share(2, 0.0).unwrap() && arrived > 0.9, "{sent} {later} {arrived}");
    assert!(share(0, 0.0).is_none());
}

#[test]
fn a_recording_shows_its_partition_its_client_and_its_late_message() {
    let text = include_str!("../../../../../docs/sample-recording.jsonl");
    let trace = open(&[Source { name: "log", text }]).unwrap();
    let findings = recraft_trace::rules::check(&trace);
    let broken = recraft_trace::rules::broken(&findings).next();
    let moment =
        Logged { trace: &trace, event: broken.unwrap().events[1], share: 0.0, selected: None, broken };
    for board in [None, Some(recraft_scene::view::BoardView::default())] {
        let scene = logged(&moment, &View { board, ..View::sized(900.0, 500.0) });
        let has = |fits: fn(&Mark) -> bool| scene.marks.iter().any(fits);
        assert!(has(|mark| matches!(mark, Mark::Cut(_) | Mark::Link(Link { kind: LinkKind::Severed, .. }))));
        assert!(has(
            |mark| matches!(mark, Mark::Client(client) if client.name == "c3" && client.says.len() == 2)
        ));
        assert!(scene.flights().any(|flight| flight.label.as_deref() == Some("late message")));
    }
}

#[test]
fn the_last_entries_are_drawn_below_each_node() {
    let scene = scene_at(1, 0.0);
    let strips =
        scene.marks.iter().filter_map(|mark| if let Mark::Strip(strip) = mark { Some(strip) } else { None });
    let looks: Vec<Vec<EntryState>> =
        strips.map(|strip| strip.cells.iter().map(|cell| cell.look).collect()).collect();
    assert_eq!(looks[0], [EntryState::Committed, EntryState::Open]);
    assert_eq!(looks[1], [EntryState::Missing, EntryState::Missing]);
}

#[test]
fn a_log_has_the_same_cells_at_huge_indexes() {
    let cells = |last: u64| {
        let text = format!(
            "{{\"raft-trace\":1,\"nodes\":[\"a\"]}}\n\
             {{\"node\":\"a\",\"event\":\"state\",\"term\":2,\"log\":[{{\"index\":{last},\"term\":2}}]}}"
        );
        let trace = open(&[Source { name: "log", text: &text }]).unwrap();
        let moment = Logged { trace: &trace, event: 0, share: 0.0, selected: None, broken: None };
        let mut cells = Vec::new();
        for mark in logged(&moment, &View::sized(900.0, 500.0)).marks {
            if let Mark::Strip(strip) = mark {
                cells.extend(strip.cells.iter().map(|cell| (last - cell.index, cell.x, cell.term)));
            }
        }
        cells
    };
    assert!(cells(100).len() > 3);
    for last in [20_000, 123_456_789, 1 << 50] {
        assert_eq!(cells(last), cells(100), "{last}");
    }
}

/// The picture of the last event of a log with these lines after its head.
fn scene_of(nodes: &str, lines: &str) -> Scene {
    let text = format!("{{\"raft-trace\":1,\"nodes\":[{nodes}],\"unit\":\"us\"}}\n{lines}");
    let trace = open(&[Source { name: "log", text: &text }]).unwrap();
    let event = trace.events().len() - 1;
    logged(
        &Logged { trace: &trace, event, share: 0.0, selected: None, broken: None },
        &View::sized(900.0, 500.0),
    )
}

#[test]
fn clusters_have_their_names_but_nothing_that_the_log_does_not_prove() {
    let scene = scene_of(
        r#""a","b","c""#,
        r#"{"t":0,"node":"a","event":"state","cluster":"east","role":"leader","term":"1.2","commit":1}
{"t":1,"node":"b","event":"state","cluster":"west","role":"follower","term":"1.3"}
"#,
    );
    let [east, west] = scene.titles().collect::<Vec<_>>()[..] else { panic!("two names") };
    assert_eq!([east.name.as_str(), west.name.as_str()], ["east", "west"]);
    assert!(
        east.epoch.is_empty() && east.status.is_none() && scene.keys().count() == 0,
        "nothing tells these"
    );
    assert_eq!(scene.nodes().next().unwrap().below, "epoch 1, term 2", "no title tells the epoch");
    assert_eq!(scene.words().count(), 0, "c need not be a spare node");
    assert!(
        scene.hulls().all(|hull| hull.idle.is_empty()) && scene.strips().all(|strip| strip.band.is_none())
    );
}

#[test]
fn a_node_that_has_left_keeps_its_term_and_is_not_called_spare() {
    let scene = scene_of(
        r#""a","b""#,
        r#"{"t":0,"node":"a","event":"state","role":"leader","term":5}
{"t":1,"node":"b","event":"state","role":"not-member","term":4}
"#,
    );
    let left = scene.nodes().find(|node| node.name == "b").unwrap();
    assert_eq!((left.face, left.below.as_str()), (Face::Spare, "term 4"));
    assert_eq!(scene.words().count(), 0);
}

#[test]
fn in_a_crowd_the_message_of_the_event_still_shows_all_its_entries() {
    let entries: Vec<String> = (1..=6).map(|index| format!(r#"{{"index":{index},"term":1}}"#)).collect();
    let append = format!(r#""to":"b","type":"append","term":1,"entries":[{}]"#, entries.join(","));
    let sends = (0..40).map(|id| format!(r#"{{"t":0,"node":"a","event":"send","id":{id},{append}}}"#));
    let receipts = (0..40).map(|id| format!(r#"{{"t":1,"node":"b","event":"receive","id":{id}}}"#));
    let lines: Vec<String> = sends.chain(receipts).collect();
    let text = format!("{{\"raft-trace\":1,\"nodes\":[\"a\",\"b\"],\"unit\":\"us\"}}\n{}", lines.join("\n"));
    let trace = open(&[Source { name: "log", text: &text }]).unwrap();
    let moment = Logged { trace: &trace, event: 39, share: 0.0, selected: None, broken: None };
    let phone = View { board: Some(recraft_scene::view::BoardView::default()), ..View::sized(390.0, 150.0) };
    let scene = logged(&moment, &phone);
    let [flight] = scene.flights().collect::<Vec<_>>()[..] else { panic!("the others are dots") };
    assert_eq!((flight.cells.len(), flight.more), (4, 2));
}

#[test]
fn a_message_that_waits_next_to_its_sender_has_its_text() {
    let waits = (0..50).map(|_| r#"{"t":2,"node":"b","event":"state","role":"follower","term":1}"#);
    let text = format!(
        r#"{{"raft-trace":1,"nodes":["a","b"],"unit":"us"}}
{{"t":1,"node":"a","event":"send","id":1,"to":"b","type":"vote","term":1}}
{}
{{"t":3,"node":"b","event":"receive","id":1}}"#,
        waits.collect::<Vec<_>>().join("\n")
    );
    let trace = open(&[Source { name: "log", text: &text }]).unwrap();
    let moment = Logged { trace: &trace, event: 1, share: 0.0, selected: None, broken: None };
    let scene = logged(&moment, &View { labels: Labels::All, ..View::sized(900.0, 500.0) });
    let flight = scene.flights().next().unwrap();
    assert!(flight.share < 0.1, "{}", flight.share);
    assert_eq!(flight.label.as_deref(), Some("RequestVote"));
}

#[test]
fn a_candidate_has_only_the_votes_of_its_own_term() {
    let text = r#"{"raft-trace":1,"nodes":["a","b","c","d","e"],"unit":"us"}
{"t":0,"node":"b","event":"state","role":"follower","term":1,"vote":"a"}
{"t":1,"node":"c","event":"state","role":"follower","term":2,"vote":"a"}
{"t":2,"node":"d","event":"state","role":"follower","term":2}
{"t":3,"node":"e","event":"state","role":"follower","term":2}
{"t":4,"node":"a","event":"state","role":"candidate","term":2,"vote":"a"}
"#;
    let trace = open(&[Source { name: "log", text }]).unwrap();
    let moment = Logged { trace: &trace, event: 4, share: 0.0, selected: None, broken: None };
    let scene = logged(&moment, &View::sized(900.0, 500.0));
    let trays = scene.ballots().flat_map(|ballots| &ballots.trays);
    assert_eq!(trays.map(|tray| tray.sentence.as_str()).collect::<Vec<_>>(), ["2 votes, needs 3"]);
}

#[test]
fn a_committed_entry_that_a_node_overwrites_is_lost_in_its_row() {
    let state = |t: u32, node: &str, term: u32, value: &str, commit: u32| {
        let log = format!(r#""log":[{{"index":1,"term":{term},"value":"{value}"}}]"#);
        format!(r#"{{"t":{t},"node":"{node}","event":"state","term":{term},{log},"commit":{commit}}}"#)
    };
    let lines = [state(0, "a", 1, "x = 1", 1), state(1, "b", 1, "x = 1", 0), state(2, "b", 2, "x = 7", 0)];
    let text =
        format!("{{\"raft-trace\":1,\"nodes\":[\"a\",\"b\",\"c\"],\"unit\":\"us\"}}\n{}", lines.join("\n"));
    let trace = open(&[Source { name: "log", text: &text }]).unwrap();
    let broken = Broken { rule: Rule::CommittedStays, what: String::new(), events: vec![0, 2] };
    let view = View { board: Some(recraft_scene::view::BoardView::default()), ..View::sized(1280.0, 500.0) };
    let marks = |event| {
        let scene = logged(
            &Logged { trace: &trace, event, share: 0.0, selected: None, broken: Some(&broken) },
            &view,
        );
        scene.harm().map(|harm| (harm.node.0, harm.loss.is_some())).collect::<Vec<_>>()
    };
    assert_eq!((marks(1), marks(2)), (vec![], vec![(0, false), (1, true)]));
}
