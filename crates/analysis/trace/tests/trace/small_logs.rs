//! The smallest logs that show one thing about a rule.

use recraft_trace::Source;
use recraft_trace::rules::{Outcome, Rule, check};

use crate::story::open;

/// The rules that this log breaks. The first of them is the reason for the others.
fn broken(text: &str) -> Vec<Rule> {
    let trace = open(&[Source { name: "log", text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    let findings = check(&trace);
    findings
        .iter()
        .filter(|finding| matches!(finding.outcome, Outcome::Broken(_)))
        .map(|it| it.rule)
        .collect()
}

/// Two appends to one key, and then a read of this value.
fn appends(first: &str, second: &str, read: &str) -> String {
    let request = |id, operation: &str| {
        format!(
            r#"{{"t":{id},"node":"n1","event":"request","client":"c1","request":{id},"key":"x",{operation}}}
{{"t":{id},"node":"n1","event":"response","client":"c1","request":{id},"ok":true"#
        )
    };
    let append = |id, value: &str| request(id, &format!(r#""op":"append","value":"{value}""#)) + "}\n";
    let read = request(3, r#""op":"read""#) + &format!(",\"value\":\"{read}\"}}\n");
    format!("{{\"raft-trace\":1,\"nodes\":[\"n1\"]}}\n{}{}{read}", append(1, first), append(2, second))
}

#[test]
fn a_value_can_be_part_of_another_value() {
    assert_eq!(broken(&appends("1,", "11,", "1,11,")), []);
    assert_eq!(broken(&appends("1,", "2,", "1,2,1,")), [Rule::OnceOnly]);
}

#[test]
fn a_lower_term_is_the_reason_for_a_second_vote() {
    let log = r#"{"raft-trace":1,"nodes":["n1","n2"]}
{"t":1,"node":"n1","event":"state","term":1,"vote":"n1"}
{"t":2,"node":"n1","event":"state","term":2}
{"t":3,"node":"n1","event":"state","term":1,"vote":"n2"}
"#;
    assert_eq!(broken(log), [Rule::TermNeverDecreases, Rule::OneVote]);
}

/// A line of Maelstrom.
fn sent(from: u8, to: u8, kind: &str, fields: &str) -> String {
    format!("{{\"src\":\"n{from}\",\"dest\":\"n{to}\",\"body\":{{\"type\":\"{kind}\",{fields}}}}}\n")
}

#[test]
fn messages_with_a_response_arrive_before_it() {
    // The old append arrives after n2 has accepted entries from a newer term.
    let append = |from, id, term| {
        let fields = format!(
            r#""msg_id":{id},"term":{term},"prev_log_index":0,"prev_log_term":0,"entries":[{{"term":{term},"op":"x"}}],"leader_commit":{}"#,
            u8::from(term == 2)
        );
        sent(from, 2, "append_entries", &fields)
    };
    let accepted =
        |to, id| sent(2, to, "append_entries_res", &format!(r#""in_reply_to":{id},"term":2,"success":true"#));
    let log = append(1, 1, 2) + &accepted(1, 1) + &append(1, 2, 2) + &append(3, 3, 1) + &accepted(1, 2);
    assert_eq!(broken(&log), []);
}

#[test]
fn messages_without_a_copy_are_different_messages() {
    let append = |id, commit| {
        let fields = format!(r#""msg_id":{id},"term":1,"leader_commit":{commit}"#);
        sent(1, 2, "append_entries", &fields)
    };
    // Both ends log their messages, but most of them are lost. The copy of the first message arrives late.
    let lost: String = (3..6).map(|id| append(id, 2)).collect();
    assert_eq!(broken(&(append(1, 1) + &append(2, 2) + &append(1, 1) + &lost)), []);
}

#[test]
fn a_vote_for_an_older_log_is_found_in_messages() {
    let vote = |last| {
        let entry =
            r#""msg_id":1,"term":1,"prev_log_index":0,"prev_log_term":0,"entries":[{"term":1,"op":"x"}]"#;
        sent(1, 2, "append_entries", entry)
            + &sent(2, 1, "append_entries_res", r#""in_reply_to":1,"term":1,"success":true"#)
            + &sent(
                3,
                2,
                "request_vote",
                &format!(r#""msg_id":2,"term":2,"last_log_index":{last},"last_log_term":{last}"#),
            )
            + &sent(2, 3, "request_vote_res", r#""in_reply_to":2,"term":2,"vote_granted":true"#)
    };
    assert_eq!(broken(&vote(0)), [Rule::UpToDateCandidate]);
    assert_eq!(broken(&vote(1)), []);
}

#[test]
fn a_node_can_delete_an_entry_when_it_rejects_the_next_one() {
    let append = |id, term, previous, result| {
        let fields = format!(
            r#""msg_id":{id},"term":{term},"prev_log_index":{previous},"prev_log_term":{previous},"entries":[{{"term":{term},"op":"x"}}]"#
        );
        let response = format!(r#""in_reply_to":{id},"term":{term},"success":{result}"#);
        sent(1, 2, "append_entries", &fields) + &sent(2, 1, "append_entries_res", &response)
    };
    let vote = sent(3, 2, "request_vote", r#""msg_id":3,"term":4,"last_log_index":0,"last_log_term":0"#)
        + &sent(2, 3, "request_vote_res", r#""in_reply_to":3,"term":4,"vote_granted":true"#);
    let log = append(1, 2, 0, true) + &append(2, 3, 1, false) + &vote;
    assert_eq!(broken(&log), []);
}

/// Node n1 has committed entry 1 from term 2. Node n2 has another entry there, which is not committed.
const DIFFERENT_LOGS: &str = r#"{"raft-trace":1,"nodes":["n1","n2"]}
{"t":1,"node":"n1","event":"state","term":2,"log":[{"index":1,"term":2}],"commit":1}
"#;

#[test]
fn a_snapshot_replaces_entries_that_are_not_committed() {
    let log = r#"{"t":2,"node":"n2","event":"state","term":1,"log":[{"index":1,"term":1}],"commit":0}
{"t":3,"node":"n2","event":"receive","from":"n1","type":"snapshot","term":2}
{"t":3,"node":"n2","event":"state","term":2,"last":{"index":3},"commit":3}
"#;
    assert_eq!(broken(&format!("{DIFFERENT_LOGS}{log}")), []);
}

#[test]
fn a_node_ignores_entries_from_an_older_term() {
    let log = r#"{"t":2,"node":"n2","event":"state","term":2,"log":[],"last":{"index":0},"commit":0}
{"t":3,"node":"n2","event":"receive","from":"n3","type":"append","term":1,"prev":{"index":0},"entries":[{"index":1,"term":1}]}
{"t":4,"node":"n2","event":"state","last":{"index":1},"commit":1}
"#;
    assert_eq!(broken(&format!("{DIFFERENT_LOGS}{log}")), []);
}

#[test]
fn a_response_does_not_change_the_log_that_a_node_has_written() {
    let log = r#"{"raft-trace":1,"nodes":["n1","n2"],"complete":true}
{"t":1,"node":"n1","event":"state","term":2,"log":[{"index":1,"term":2}],"commit":1}
{"t":2,"node":"n2","event":"state","term":2,"log":[{"index":1,"term":1}],"commit":0}
{"t":3,"node":"n2","event":"receive","from":"n1","type":"append","term":2,"prev":{"index":0,"term":0},"entries":[{"index":1,"term":2}]}
{"t":3,"node":"n2","event":"send","to":"n1","type":"append-response","term":2,"ok":true,"match":1}
{"t":4,"node":"n2","event":"state","commit":1}
"#;
    assert_eq!(broken(log), [Rule::SameCommits]);
}

/// Node n1 of three nodes becomes leader. The trace contains these lines before and after this.
fn election(before: &str, after: &str) -> String {
    let start = |node| {
        format!(
            r#"{{"t":0,"node":"{node}","event":"state","term":0,"vote":null,"last":{{"index":0}},"commit":0,"config":["n1","n2","n3"]}}
"#
        )
    };
    format!(
        r#"{{"raft-trace":1,"nodes":["n1","n2","n3"],"complete":true}}
{}{}{}{{"t":1,"node":"n1","event":"state","role":"candidate","term":1,"vote":"n1"}}
{before}{{"t":5,"node":"n1","event":"state","role":"leader"}}
{after}"#,
        start("n1"),
        start("n2"),
        start("n3")
    )
}

#[test]
fn a_received_vote_counts_although_the_log_of_the_voter_ends_earlier() {
    let vote = r#"{"t":4,"node":"n1","event":"receive","from":"n2","type":"vote-response","term":1,"ok":true}
"#;
    let later = r#"{"t":6,"node":"n2","event":"state","commit":0}
{"t":6,"node":"n3","event":"state","commit":0}
"#;
    assert_eq!(broken(&election(vote, "")), []);
    assert_eq!(broken(&election("", "")), []);
    // The line that shows the contents of message 7 is missing. It can be a vote.
    let old_vote = vote.replace(r#""term":1"#, r#""term":0"#);
    let unknown = r#"{"t":4,"node":"n1","event":"receive","id":7}
"#;
    assert_eq!(broken(&election(&old_vote, "")), [Rule::ElectedByMajority]);
    assert_eq!(broken(&election(&(old_vote + unknown), "")), []);
    assert_eq!(broken(&election("", later)), [Rule::ElectedByMajority]);
}

#[test]
fn the_name_of_an_etcd_server_is_read_with_the_escapes_of_json() {
    let leads = r#"{"ts":"2026-12-27T07:54:04.826Z","msg":"503f44ef65b22bef became leader at term 2"}"#;
    let starts =
        |name: &str| format!(r#"{{"msg":"starting an etcd server","name":"{name}","data-dir":"m2"}}"#);
    for (line, name) in [
        (starts(r#"db\"2"#), "db\"2"),
        (starts(r"a\nb\u001b"), "a\u{fffd}b\u{fffd}"),
        (starts(r"a\\b\/\u003c\ud83d\ude00\\"), "a\\b/<😀\\"),
        (
            r#"{"log":"2026-12-27 07:54:02.259000 I | embed: name = a\u0026b\n","stream":"stderr"}"#
                .to_owned(),
            "a&b",
        ),
    ] {
        let trace = open(&[Source { name: "log", text: &format!("{line}\n{leads}\n") }]).unwrap();
        assert_eq!(&*trace.nodes()[0], name);
    }
}

#[test]
fn a_quotation_mark_in_a_field_of_json_does_not_end_a_name() {
    let text = r#"{"msg":"won","node":"db\"1","term":2}
{"msg":"won","node":"db\"2","term":3}
phrase: won … node={me} … term={term} = leader"#;
    let trace = open(&[Source { name: "log", text }]).unwrap();
    assert_eq!(trace.nodes(), ["db\"1".into(), "db\"2".into()]);
}
