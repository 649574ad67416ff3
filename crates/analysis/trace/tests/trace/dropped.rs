//! Events and fields that cannot be read are reported, and never make a correct trace break a rule.

use recraft_trace::rules::{Rule, broken, check, suspected};
use recraft_trace::words::timeline::{Outages, Sources, text};
use recraft_trace::{Source, Trace, open, words};
use serde_json::Value;

const SAMPLE: &str = include_str!("../../../../../docs/sample-trace.jsonl");
const LEADER: &str = r#"{"node":"n1","event":"state","role":"leader","term":1}"#;
const ETCD: &str = r#"{"event":{"name":"SendAppendEntriesRequest","nid":"1","state":{"term":2,"commit":3},"role":"StateLeader","log":4,"msg":{"type":"MsgApp","from":"1","to":"2","term":2,"index":4}}}"#;
const MAELSTROM: &str = r#"{"src":"n1","dest":"n2","body":{"type":"append_entries","term":2,"prev_log_index":0,"entries":[{"term":2}]}}"#;

fn read(text: &str) -> Trace {
    open(&[Source { name: "log", text }]).expect("it has a known format")
}

fn notices(trace: &Trace) -> String {
    trace.notices.iter().map(words::notice).collect()
}

fn broken_rules(trace: &Trace) -> Vec<Rule> {
    broken(&check(trace)).map(|broken| broken.rule).collect()
}

fn respell(value: &mut Value, spell: fn(u64) -> Value) {
    match value {
        Value::Number(number) => *value = spell(number.as_u64().expect("an integer")),
        Value::Array(items) => items.iter_mut().for_each(|item| respell(item, spell)),
        Value::Object(fields) => fields.values_mut().for_each(|field| respell(field, spell)),
        _ => {}
    }
}

#[test]
fn numbers_can_be_strings_or_have_a_decimal_point() {
    let spellings: [fn(u64) -> Value; 2] =
        [|number| number.to_string().into(), |number| (number as f64).into()];
    for original in [SAMPLE.to_owned(), format!("{ETCD}\n{ETCD}"), format!("{MAELSTROM}\n{MAELSTROM}")] {
        for spell in spellings {
            let mut text = String::new();
            for line in original.lines() {
                let mut value = serde_json::from_str(line).unwrap();
                respell(&mut value, spell);
                text += &format!("{value}\n");
            }
            let expected = read(&original);
            let found = read(&text);
            assert!(found.events() == expected.events() && found.messages() == expected.messages(), "{text}");
            assert_eq!(found.notices, expected.notices);
        }
    }
}

#[test]
fn an_invalid_field_is_reported_and_its_event_stays() {
    for (field, value) in
        [("commit", "-1"), ("commit", "1.5"), ("log", "7"), ("t", "\"noon\""), ("config", "[[]]")]
    {
        let rival = format!(r#"{{"node":"n2","event":"state","role":"Leader","term":1,"{field}":{value}}}"#);
        let trace = read(&format!("{{\"raft-trace\":1}}\n{LEADER}\n{rival}"));
        assert_eq!(broken_rules(&trace), [Rule::OneLeader], "{rival}");
        let expected =
            format!("1 field was left out. First problem: line 3 of “log” has no valid field “{field}”.");
        assert_eq!(notices(&trace), expected);
    }
}

#[test]
fn a_vote_for_minus_one_is_no_vote() {
    let vote = |candidate| {
        format!("{{\"node\":0,\"event\":\"state\",\"term\":1,\"vote\":{candidate},\"leader\":-1}}\n")
    };
    let trace = read(&(vote(-1) + &vote(1)));
    assert_eq!((trace.nodes().len(), broken_rules(&trace)), (2, vec![]));
}

#[test]
fn each_format_counts_its_damaged_events_but_no_other_lines() {
    let others = "listening\n{1 2}\n{\"event\":\"started\"}\n{\"node\":\"n1\",\"term\":1,\"msg\":\"hello\"}";
    for (line, required) in [(LEADER, "node"), (ETCD, "nid"), (MAELSTROM, "dest")] {
        let with = |more: &str| notices(&read(&format!("{line}\n{others}\n{more}")));
        assert!(!with("").contains("left out"), "{line}");
        let cut = &line[..30];
        assert!(
            with(cut).contains("1 event was left out. First problem: line 6 of “log” is not valid JSON."),
            "{line}"
        );
        let said = with(&format!("{}\n{cut}", line.replace(required, "x")));
        assert!(said.contains("2 events were") && said.contains(&format!("field “{required}”")), "{said}");
        assert!(with(&line.replace("\"term\":", "\"term\":\"?\",\"x\":")).contains("field “term”"), "{line}");
    }
}

#[test]
fn a_file_with_the_latest_line_first_is_counted_once() {
    let lines = [3, 2, 1].map(|time| format!(r#"{{"t":{time},"node":"n1","event":"state","commit":"?"}}"#));
    assert!(notices(&read(&lines.join("\n"))).starts_with("3 fields were left out. First problem: line 1 "));
}

#[test]
fn only_a_dropped_event_before_a_violation_makes_it_a_suspicion() {
    let [high, low] = [5, 0].map(|commit| format!(r#"{{"node":"n1","event":"state","commit":{commit}}}"#));
    let cut = r#"{"node":"n1","event":"resta"#;
    assert_eq!(broken_rules(&read(&format!("{high}\n{low}\n{cut}"))), [Rule::CommitNeverDecreases]);
    let trace = read(&format!("{high}\n{cut}\n{low}"));
    let findings = check(&trace);
    assert!(words::doubt(&trace, suspected(&findings).next().unwrap()).contains("left out"));
}

#[test]
#[ignore = "slow"]
fn no_damaged_line_makes_a_correct_trace_break_a_rule() {
    for original in [
        include_str!("../samples/correct/election.jsonl"),
        include_str!("../samples/correct/figure-8.jsonl"),
        include_str!("../samples/correct/07-crashes-and-disks.jsonl"),
        include_str!("../samples/correct/split-leader-dies-after-new.jsonl"),
        include_str!("../../../../../docs/sample-recording.jsonl"),
    ] {
        let lines: Vec<&str> = original.lines().take(120).collect();
        let truly_broken = broken_rules(&read(&lines.join("\n")));
        for (index, line) in lines.iter().enumerate().skip(1) {
            // Most lines are similar messages, so a sample of them keeps the test fast.
            if index % 5 != 0 && (line.contains("\"send\"") || line.contains("\"receive\"")) {
                continue;
            }
            let mut variants = vec![line[..line.len() - 1].to_owned()];
            let event: Value = serde_json::from_str(line).unwrap();
            for field in event.as_object().unwrap().keys() {
                // Any value can name a cluster.
                if field != "cluster" {
                    let mut damaged = event.clone();
                    damaged[field] = serde_json::json!({});
                    variants.push(damaged.to_string());
                }
            }
            for variant in &variants {
                let mut damaged = lines.clone();
                damaged[index] = variant;
                let found = broken_rules(&read(&damaged.join("\n")));
                assert!(found.iter().all(|rule| truly_broken.contains(rule)), "{found:?}: {variant}");
            }
        }
    }
}

#[test]
fn the_text_of_a_timeline_names_a_skipped_file() {
    let log = Source { name: "m1.log", text: include_str!("../samples/etcd-plain.log") };
    let trace = open(&[log, Source { name: "m2.log", text: "" }]).unwrap();
    let sources =
        Sources { story: &[], outages: &Outages::of(&trace), zone: None, place: &|_| String::new() };
    assert!(text(&trace, &sources).contains("“m2.log” was skipped"));
}

#[test]
fn only_a_line_that_can_be_about_the_same_node_excuses_it() {
    let with = |line: &str| {
        let commit =
            |index| format!(r#"{{"node":"a","event":"state","role":"leader","term":1,"commit":{index}}}"#);
        // The last line is cut off, but it comes after the violation.
        broken_rules(&read(&format!("{}\n{line}\n{}\n{{\"no", commit(5), commit(2))))
    };
    assert_eq!(with(r#"{"node":"a","cpu":3}"#), [Rule::CommitNeverDecreases]);
    assert_eq!(with(r#"{"node":"c","event":"state","role":"king"}"#), [Rule::CommitNeverDecreases]);
    assert_eq!(with(r#"{"level":"info","log":"listening"}"#), [Rule::CommitNeverDecreases]);
    assert_eq!(with(r#"{"node":"a","evnt":"restart"}"#), []);
    assert_eq!(with(r#"{"node":"a","event":"resta"#), []);
}

#[test]
fn a_log_level_does_not_hide_a_damaged_event() {
    let line = r#"{"level":"info","node":"b","role":"leader","term":1}"#;
    assert!(notices(&read(&format!("{LEADER}\n{line}"))).starts_with("1 event was left out"));
}
