//! A rule is broken only if the log proves it. These are the smallest logs that show this.

use recraft_trace::Source;
use recraft_trace::rules::{Outcome, Rule, check};

use crate::story::open;

/// The rules that a log breaks. The first one is the reason for the others.
fn broken(lines: &[&str]) -> Vec<Rule> {
    let text = lines.join("\n");
    let trace = open(&[Source { name: "log", text: &text }]).unwrap_or_else(|error| panic!("{error}"));
    let findings = check(&trace).into_iter();
    findings.filter(|finding| matches!(finding.outcome, Outcome::Broken(_))).map(|found| found.rule).collect()
}

const HEADER: &str = r#"{"raft-trace":1,"nodes":["n1","n2","n3"],"complete":true}"#;

/// A node at the beginning of a complete trace.
fn begins(node: &str) -> String {
    format!(
        r#"{{"t":0,"node":"{node}","event":"state","role":"follower","term":0,"vote":null,"last":{{"index":0,"term":0}},"commit":0,"config":["n1","n2","n3"]}}"#
    )
}

#[test]
fn a_node_can_vote_after_its_last_line() {
    let nodes = ["n1", "n2", "n3"].map(begins);
    let candidate = r#"{"t":1,"node":"n1","event":"state","role":"candidate","term":1,"vote":"n1"}"#;
    let response =
        r#"{"t":5,"node":"n1","event":"receive","from":"n2","type":"vote-response","term":1,"ok":true}"#;
    let leader = r#"{"t":5,"node":"n1","event":"state","role":"leader"}"#;
    let later = r#"{"t":9,"node":"n2","event":"state","commit":0}"#;
    let also_later = r#"{"t":9,"node":"n3","event":"state","commit":0}"#;
    let start = [HEADER, &nodes[0], &nodes[1], &nodes[2], candidate];
    assert_eq!(broken(&[&start[..], &[response, leader]].concat()), []);
    assert_eq!(broken(&[&start[..], &[leader]].concat()), []);
    assert_eq!(
        broken(&[&start[..], &[leader, later, also_later]].concat()),
        [Rule::ElectedByMajority],
        "the lines of all nodes go on, and there is no vote"
    );
}

#[test]
fn a_response_does_not_change_the_log_that_a_node_has_written() {
    let old = r#"{"t":0,"node":"n1","event":"state","role":"follower","term":1,"log":[{"index":1,"term":1}],"last":{"index":1,"term":1},"commit":0}"#;
    let leader = r#"{"t":3,"node":"n2","event":"state","role":"leader","term":2,"log":[{"index":1,"term":2}],"last":{"index":1,"term":2},"commit":1}"#;
    let append = r#"{"t":6,"node":"n2","event":"send","id":1,"to":"n1","type":"append","term":2,"prev":{"index":0,"term":0},"entries":[{"index":1,"term":2}],"commit":1}"#;
    let receive = r#"{"t":7,"node":"n1","event":"receive","id":1}"#;
    let response = r#"{"t":8,"node":"n1","event":"send","id":2,"to":"n2","type":"append-response","term":2,"ok":true,"match":1}"#;
    let commit = r#"{"t":9,"node":"n1","event":"state","term":2,"commit":1}"#;
    assert_eq!(broken(&[HEADER, old, leader, append, receive, response, commit]), [Rule::SameCommits]);
}

#[test]
fn a_lower_term_is_the_reason_for_a_second_vote() {
    let first = r#"{"t":1,"node":"n1","event":"state","term":1,"vote":"n2"}"#;
    let higher = r#"{"t":2,"node":"n1","event":"state","term":2,"vote":null}"#;
    let back = r#"{"t":3,"node":"n1","event":"state","term":1,"vote":"n3"}"#;
    assert_eq!(broken(&[HEADER, first, higher, back]), [Rule::TermNeverDecreases, Rule::OneVote]);
}

#[test]
fn a_value_can_be_a_part_of_another_value() {
    let read = |second: &str, value: &str| {
        let request = |id, rest: String| {
            format!(r#"{{"node":"n1","event":"request","client":"c","request":{id},"key":"x",{rest}}}"#)
        };
        let response = |id, rest: &str| {
            format!(r#"{{"node":"n1","event":"response","client":"c","request":{id},"ok":true{rest}}}"#)
        };
        let lines = [
            request(1, r#""op":"append","value":"1,""#.to_owned()),
            response(1, ""),
            request(2, format!(r#""op":"append","value":"{second}""#)),
            response(2, ""),
            request(3, r#""op":"read""#.to_owned()),
            response(3, &format!(r#","value":"{value}""#)),
        ];
        broken(&lines.each_ref().map(String::as_str))
    };
    assert_eq!(read("11,", "1,11,"), []);
    assert_eq!(read("2,", "1,2,1,"), [Rule::OnceOnly]);
}

/// A line of an etcd trace: the name of the event, then the node, its role, its term, its commit index, and
/// the index of its last entry.
fn etcd(name: &str, node: u8, role: &str, [term, commit, last]: [u64; 3], msg: &str) -> String {
    format!(
        r#"{{"event":{{"name":"{name}","nid":"{node}","role":"State{role}","log":{last},"conf":[["1","2","3"],[]],"state":{{"term":{term},"vote":"0","commit":{commit}}}{msg}}}}}"#
    )
}

/// A message in an etcd trace.
fn msg(kind: &str, from: u8, to: u8, term: u64, [previous, previous_term, entries]: [u64; 3]) -> String {
    format!(
        r#","msg":{{"type":"{kind}","from":"{from}","to":"{to}","term":{term},"index":{previous},"logTerm":{previous_term},"entries":{entries},"commit":0,"reject":false}}"#
    )
}

#[test]
fn a_snapshot_replaces_the_old_entries() {
    let snapshot = msg("MsgSnap", 1, 2, 3, [0, 0, 25]);
    let lines = [
        etcd("Replicate", 2, "Leader", [1, 21, 22], ""),
        etcd("Replicate", 2, "Leader", [1, 21, 23], ""),
        etcd("Replicate", 1, "Leader", [3, 22, 22], ""),
        etcd("Replicate", 1, "Leader", [3, 23, 23], ""),
        etcd("ReceiveAppendEntriesRequest", 2, "Follower", [3, 21, 23], &snapshot),
        etcd("ApplyConfChange", 2, "Follower", [3, 25, 25], ""),
    ];
    assert_eq!(broken(&lines.each_ref().map(String::as_str)), []);
}

#[test]
fn a_node_ignores_entries_from_an_older_term() {
    let old = msg("MsgApp", 3, 1, 2, [19, 2, 1]);
    let lines = [
        etcd("Replicate", 3, "Leader", [2, 19, 19], ""),
        etcd("Replicate", 3, "Leader", [2, 19, 20], ""),
        etcd("SendAppendEntriesRequest", 3, "Leader", [2, 19, 20], &old),
        etcd("BecomeFollower", 1, "Follower", [7, 19, 19], ""),
        etcd("ReceiveAppendEntriesRequest", 1, "Follower", [7, 19, 19], &old),
        // This entry comes from a leader whose lines are missing.
        etcd("Ready", 1, "Follower", [7, 20, 20], ""),
        etcd("Replicate", 2, "Leader", [7, 19, 19], ""),
        etcd("Replicate", 2, "Leader", [7, 20, 20], ""),
    ];
    assert_eq!(broken(&lines.each_ref().map(String::as_str)), []);
}

/// A message of Maelstrom.
fn maelstrom(src: &str, dest: &str, body: &str) -> String {
    format!(r#"{{"src":"{src}","dest":"{dest}","body":{{{body}}}}}"#)
}

#[test]
fn a_response_of_maelstrom_belongs_to_one_request() {
    let entries = |id, term, previous, count| {
        let entries = vec![format!(r#"{{"term":{term}}}"#); count].join(",");
        format!(
            r#""type":"append_entries","msg_id":{id},"term":{term},"prev_log_index":{previous},"prev_log_term":{},"entries":[{entries}],"leader_commit":{previous}"#,
            if previous > 0 { term } else { 0 }
        )
    };
    let accepted = |id| format!(r#""type":"append_entries_res","in_reply_to":{id},"term":2,"success":true"#);
    let lines = [
        maelstrom("n1", "n3", &entries(1, 2, 0, 2)),
        maelstrom("n3", "n1", &accepted(1)),
        maelstrom("n1", "n3", &entries(2, 2, 2, 0)),
        // An old leader. Its message arrives, but n3 ignores it.
        maelstrom("n2", "n3", &entries(3, 1, 0, 2)),
        maelstrom("n3", "n1", &accepted(2)),
    ];
    assert_eq!(broken(&lines.each_ref().map(String::as_str)), []);
}

#[test]
fn a_log_of_maelstrom_shows_a_vote_for_an_older_log() {
    let lines = [
        r#""type":"append_entries","msg_id":1,"term":1,"prev_log_index":0,"prev_log_term":0,"entries":[{"term":1}],"leader_commit":0"#,
        r#""type":"append_entries_res","in_reply_to":1,"term":1,"success":true"#,
        r#""type":"request_vote","msg_id":2,"term":2,"last_log_index":0,"last_log_term":0"#,
        r#""type":"request_vote_res","in_reply_to":2,"term":2,"vote_granted":true"#,
    ];
    let [append, accepted, asked, voted] = lines;
    let lines = [
        maelstrom("n1", "n2", append),
        maelstrom("n2", "n1", accepted),
        maelstrom("n3", "n2", asked),
        maelstrom("n2", "n3", voted),
    ];
    assert_eq!(broken(&lines.each_ref().map(String::as_str)), [Rule::UpToDateCandidate]);
}

#[test]
fn both_ends_of_maelstrom_log_a_message_even_if_many_are_lost() {
    let heartbeat = |id, commit| {
        let body = format!(
            r#""type":"append_entries","msg_id":{id},"term":1,"prev_log_index":0,"prev_log_term":0,"entries":[],"leader_commit":{commit}"#
        );
        maelstrom("n1", "n2", &body)
    };
    let (late, latest) = (heartbeat(1, 1), heartbeat(2, 2));
    let lines = [&late, &latest, &heartbeat(3, 2), &heartbeat(4, 2), &late];
    assert_eq!(broken(&lines.map(String::as_str)), []);
}
