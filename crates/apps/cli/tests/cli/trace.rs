//! `recraft trace`, and the traces that `recraft run` writes.

use std::fs::File;
use std::io::Write;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::Value;

use crate::{err, file, out, recraft};

#[test]
fn the_broken_rule_and_its_lines_are_reported() {
    let output = recraft(&["trace", "docs/sample-trace.jsonl", "--json"]);
    let document: Value = serde_json::from_str(&out(&output)).expect("it is JSON");
    let first = &document["rules"][0];
    let (rule, result) = (first["rule"].as_str(), first["result"].as_str());
    assert_eq!((output.status.code(), rule, result), (Some(1), Some("one-vote"), Some("broken")));
    assert!(first["evidence"].as_array().is_some_and(|lines| lines.len() >= 2), "{first}");
    assert!(
        out(&recraft(&["trace", "docs/sample-trace.jsonl"]))
            .contains("n2 voted for n1 and for n3 in term 1.")
    );
}

#[test]
fn what_was_left_out_appears_beside_the_verdict() {
    let leader = r#"{"node":"n1","event":"state","role":"leader","term":1}"#;
    let log = file("dropped-event", &format!("{leader}\n{}\n", leader.replace("node", "nod")));
    assert!(out(&recraft(&["trace", &log])).contains("✓ In what was read: Each term"));
    let quiet = out(&recraft(&["trace", &log, "--quiet"]));
    assert!(
        quiet.contains("! 1 event was left out.") && quiet.contains("broken in what was read"),
        "{quiet}"
    );
    let document: Value =
        serde_json::from_str(&out(&recraft(&["trace", &log, "--json"]))).expect("it is JSON");
    let expected = serde_json::json!({"events": 1, "fields": 0, "file": log, "line": 2, "field": "node"});
    assert_eq!(document["dropped"], expected);
}

#[test]
fn a_saved_timeline_names_a_skipped_file() {
    let picture = file("skipped.svg", "");
    recraft(&["trace", &file("not-skipped", SERVER_LOG), &file("skipped", ""), "--timeline", &picture]);
    let picture = std::fs::read_to_string(picture).expect("it was saved");
    let (description, drawing) = picture.split_once("</desc>").expect("it has a description");
    assert!(description.contains("skipped,") && drawing.contains("skipped,"));
}

/// A leader steps down, and another one follows after 10 seconds.
const SERVER_LOG: &str = "\
2026-01-01T10:00:00.1Z a1 became leader at term 2
2026-01-01T10:00:05.0Z a1 became follower at term 3
2026-01-01T10:00:15.0Z b2 became leader at term 4
";

#[test]
fn the_leaders_come_first_with_times_and_lines() {
    let log = file("server-log", SERVER_LOG);
    let said = out(&recraft(&["trace", &log]));
    let places = ["a1 leads term 2", "10:00:05.0, line 2: no leader for 10.0 s", "b2 leads term 4", "✓"];
    let places = places.map(|words| said.find(words).unwrap_or_else(|| panic!("{words}: {said}")));
    assert!(places.is_sorted(), "{said}");
    let document: Value =
        serde_json::from_str(&out(&recraft(&["trace", &log, "--json"]))).expect("it is JSON");
    let gap = &document["leaders"][1];
    assert_eq!((gap["leader"].is_null(), gap["seconds"].as_f64()), (true, Some(10.0)), "{gap}");
    assert_eq!((gap["from"]["line"].as_u64(), gap["until"]["time"].as_str()), (Some(2), Some("10:00:15.0")));
}

#[test]
fn an_outage_whose_beginning_is_not_in_the_log_has_bounds() {
    let logs =
        ["m1", "m2", "m3"].map(|name| format!("crates/analysis/trace/tests/real/logs/etcd-3/{name}.log.gz"));
    let document: Value =
        serde_json::from_str(&out(&recraft(&["trace", &logs[0], &logs[1], &logs[2], "--json"])))
            .expect("it is JSON");
    let bounds = |place: usize| {
        let gap = &document["leaders"][place];
        (gap["seconds"].as_f64().expect("a number"), gap["seconds_at_most"].as_f64().expect("a number"))
    };
    let (kill, freeze) = (bounds(1), bounds(3));
    assert!(kill.0 > 0.8 && kill.0 == kill.1, "{kill:?}");
    assert!(freeze.0 >= 0.8 && freeze.1 > freeze.0 + 1.0, "{freeze:?}");
}

#[test]
fn a_count_of_one_is_in_the_singular() {
    let one_message = r#"{"raft-trace":1,"nodes":["n1","n2"]}
{"node":"n1","event":"send","term":1,"id":"m1","to":"n2","type":"vote"}
{"node":"n2","event":"receive","term":1,"id":"m1","from":"n1","type":"vote"}"#;
    let one_cluster_with_leader = r#"{"node":"n1","event":"state","cluster":"c1","role":"leader","term":1}
{"node":"n2","event":"state","cluster":"c2","role":"candidate","term":1}"#;
    let thirteen_leaders: String =
        (1..=13).map(|term| format!("a1 became leader at term {term}\n")).collect();
    let mut missing = Vec::new();
    for (log, singular) in [
        (r#"{"node":"n1","event":"state","term":1}"#, "(1 holds,"),
        (one_message, "1 message received"),
        (one_cluster_with_leader, "1 of 2 clusters has"),
        (&thirteen_leaders, "1 line between them is left out"),
    ] {
        let said = out(&recraft(&["trace", &file("count-of-one", log)]));
        if !said.contains(singular) {
            missing.push(format!("{singular}: {said}"));
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn a_log_can_be_compressed() {
    let packed = file("server-log.gz", "");
    let mut encoder = GzEncoder::new(File::create(&packed).expect("a file"), Compression::fast());
    encoder.write_all(SERVER_LOG.as_bytes()).and_then(|()| encoder.finish()).expect("it is written");
    assert!(out(&recraft(&["trace", &packed])).contains("a1 leads term 2"));
}

#[test]
fn a_phrase_explains_the_lines_of_an_unknown_program() {
    let log = file("unknown-log", "11:42:24 [broker-1] INFO took the crown of term 2\n");
    assert_eq!(recraft(&["trace", &log]).status.code(), Some(2));
    let phrase = "[{me}] ... took the crown of term {term} = leader";
    let said = out(&recraft(&["trace", &log, "--phrase", phrase]));
    assert!(said.contains("The leader is broker-1, since 11:42:24."), "{said}");
    let refused = recraft(&["trace", &log, "--phrase", "crown = king"]);
    assert!(err(&refused).contains("The meanings are: nothing, candidate, leader"), "{}", err(&refused));
}

#[test]
fn guessed_words_do_not_fail() {
    let log = "000100 LEAD S1 becomes leader at T2\n000200 LEAD S2 becomes leader at T2\n";
    let output = recraft(&["trace", &file("guessed-log", log)]);
    assert_eq!(output.status.code(), Some(0));
    assert!(
        out(&output).contains("It looks as if S1 and S2 were both leader in term 2."),
        "{}",
        out(&output)
    );
}

#[test]
fn the_events_around_the_broken_rule_are_drawn() {
    let picture = file("trace-picture", "");
    let output = recraft(&["trace", "--quiet", "--picture", &picture, "docs/sample-trace.jsonl"]);
    assert_eq!(output.status.code(), Some(1), "{}", err(&output));
    let svg = std::fs::read_to_string(picture).expect("it was written");
    assert!(svg.starts_with("<svg") && svg.contains(">term 2<"), "{svg}");
}

#[test]
fn a_log_can_be_drawn_as_a_picture_animation_or_diagram() {
    let render = |options: &[&str]| {
        let drawn = recraft(&[&["render", "docs/sample-trace.jsonl"], options].concat());
        assert_eq!(drawn.status.code(), Some(0), "{}", err(&drawn));
        out(&drawn)
    };
    let (proof, begin) = (render(&[]), render(&["--at", "0ms"]));
    assert!(proof.starts_with("<svg") && proof.contains(">n2<") && proof != begin);
    assert!(render(&["--animate"]).contains("<animate"));
    assert!(render(&["--space-time"]).contains(">n2<"));
    let refused = recraft(&["render", "docs/sample-trace.jsonl", "--film", "3"]);
    assert_eq!(refused.status.code(), Some(2));
}

#[test]
fn the_example_log_on_each_page_can_be_read() {
    let mut examples = 0;
    for page in ["docs/outage.md", "docs/own-raft.md", "crates/analysis/trace/SYSTEMS.md"] {
        let path = crate::root().join(page);
        let text = std::fs::read_to_string(&path).expect("a page");
        for example in text.split("```log\n").skip(1) {
            let example = file("log-of-a-page", example.split("```").next().unwrap_or_default());
            let output = recraft(&["trace", &example]);
            let said = out(&output);
            assert_eq!(output.status.code(), Some(0), "{}: {}{said}", path.display(), err(&output));
            assert!(said.contains("leader") || said.contains("candidate"), "{}: {said}", path.display());
            examples += 1;
        }
    }
    assert!(examples >= 9, "{examples}");
}

#[test]
fn a_run_written_as_a_trace_breaks_no_rule() {
    let trace = file("trace", "");
    let run = recraft(&["run", "--quiet", "--trace", &trace, "content/scenarios/election.scenario"]);
    assert_eq!(run.status.code(), Some(0), "{}", err(&run));
    let output = recraft(&["trace", "--quiet", &trace]);
    assert_eq!(output.status.code(), Some(0), "{}", out(&output));
}

#[test]
fn a_refused_file_shows_its_first_line_and_the_tried_formats() {
    let output = recraft(&["trace", "LICENSE-MIT"]);
    assert_eq!(output.status.code(), Some(2));
    for part in ["Its first line is “MIT License”", "line 1 does not fit: common trace format; "] {
        assert!(err(&output).contains(part), "{}", err(&output));
    }
}

#[test]
fn control_characters_of_a_log_do_not_reach_the_terminal() {
    let log = r#"{"raft-trace":1}
{"t":0,"node":"a\u001b[2J","event":"state","role":"leader","term":1,"cluster":"c\r\u009b"}
{"t":1,"node":"b\u0007","event":"state","role":"leader","term":1,"cluster":"c\r\u009b"}
"#;
    let said = out(&recraft(&["trace", &file("control-characters", log)]));
    assert!(said.contains(r"a\u{1b}[2J and b\u{7} were both leader"), "{said}");
    assert!(!said.contains(|c: char| c.is_control() && c != '\n'), "{said:?}");
}
