//! Tools such as Grafana export the lines of all servers as one JSON document or one table, the latest line first.

use recraft_trace::{Source, Trace, words};
use serde_json::{Value, json};

use crate::story;

/// No line of NATS about the leader names its writer.
const NATS: [(&str, &str); 6] = [
    ("m1", "[7] 2026/03/02 10:00:00.100000 [INF]   Name:     m1"),
    ("m2", "[7] 2026/03/02 10:00:00.200000 [INF]   Name:     m2"),
    ("m1", "[7] 2026/03/02 10:00:05.100000 [INF] Self is new JetStream cluster metadata leader"),
    ("m2", "[7] 2026/03/02 10:00:06.100000 [INF] A \"quoted\" word, and pod=other; host=other"),
    ("m1", "[7] 2026/03/02 10:00:10.100000 [INF] Server Exiting.."),
    ("m2", "[7] 2026/03/02 10:00:15.100000 [INF] Self is new JetStream cluster metadata leader"),
];

fn read(text: &str) -> Trace {
    story::open(&[Source { name: "all", text }]).unwrap()
}

fn notices(trace: &Trace) -> String {
    trace.notices.iter().map(words::notice).collect()
}

fn events(trace: &Trace) -> Vec<String> {
    let all = trace.events().iter();
    all.map(|it| format!("{} {:?} {:?} {:?}", trace.name(it.node), it.time_us, it.what, it.facts.role))
        .collect()
}

fn plain_events() -> Vec<String> {
    let log = |name| NATS.map(|(pod, line)| if pod == name { line } else { "" }).join("\n");
    let files = [Source { name: "m1", text: &log("m1") }, Source { name: "m2", text: &log("m2") }];
    events(&story::open(&files).unwrap())
}

fn document(label: &str) -> String {
    let entries = NATS.iter().rev().map(|(pod, line)| json!({ "line": line, "fields": { label: pod } }));
    entries.collect::<Value>().to_string()
}

#[test]
fn a_label_names_the_server() {
    for label in ["pod", "pod_name", "host", "instance"] {
        assert_eq!(events(&read(&document(label))), plain_events(), "{label}");
    }
}

#[test]
fn each_entry_of_a_document_in_one_line_counts_as_a_line() {
    let text = document("pod");
    let trace = read(&text);
    let numbers: Vec<u32> = trace.events().iter().map(|event| event.line.number).collect();
    assert!(numbers.ends_with(&[4, 2, 1]), "{numbers:?}");
    assert!(notices(&trace).contains("counts each entry as a line"));
    let starts = trace.line_starts(0, &text);
    let second = &text[starts[1]..starts[2]];
    assert!(second.starts_with('{') && second.contains("Server Exiting") && !second.contains("leader"));
}

fn table(header: &str, separator: &str) -> String {
    let mut text = header.replace(',', separator) + "\r\n";
    for (pod, line) in NATS.iter().rev() {
        let cell = format!("\"{}\n\"", line.replace('"', "\"\""));
        text += &(["1772445600000", &cell, pod].join(separator) + "\r\n");
    }
    text
}

#[test]
fn a_table_gives_the_same_events_as_the_files() {
    for header in [
        "Time,Line,pod",
        "Zeit,Zeile,node",
        "Log time,Log line,pod",
        "Time,Line,label:pod",
        "\u{feff}\"Date\",\"Inhalt\",\"Host\"",
        "sep=,\r\nTime,Line,pod",
    ] {
        for separator in [",", ";", "\t"] {
            let text = table(header, separator);
            let trace = read(&text);
            assert_eq!(events(&trace), plain_events(), "{text}");
            let number = trace.events().iter().nth_back(1).unwrap().line.number as usize;
            assert!(text.lines().nth(number - 1).unwrap().contains("Server Exiting"), "{text}");
        }
    }
}

#[test]
fn a_damaged_row_is_reported() {
    let text = table("Time,Line,pod", ",") + "1772445600000,\"[7] 2026/03\nphrase: crowned = leader";
    let trace = read(&text);
    assert_eq!(events(&trace), plain_events());
    assert!(notices(&trace).contains("line 14"), "{}", notices(&trace));
}

#[test]
fn other_cells_never_become_part_of_a_name() {
    let row = "1772445600000,[INFO] consul: New leader elected: one,m1\n";
    for header in ["Time,Line,pod\n", ""] {
        let trace = read(&format!("{header}{row}"));
        assert!(trace.nodes().iter().any(|name| &**name == "one"), "{:?}", trace.nodes());
        assert_eq!(trace.events()[0].time_us, Some(1_772_445_600_000_000));
    }
}

#[test]
fn members_in_a_merged_file_have_names_and_not_ids() {
    let trace = read(
        r#"one-1 | {"ts":"2026-03-02T10:00:00.1Z","msg":"starting an etcd server","name":"one"}
one-1 | {"ts":"2026-03-02T10:00:01.1Z","msg":"aaaaaaaaaaaaaaa1 became leader at term 2"}
two-1 | {"ts":"2026-03-02T10:00:01.2Z","msg":"bbbbbbbbbbbbbbb2 became follower at term 2"}"#,
    );
    assert_eq!(trace.nodes(), ["one".into(), "two-1".into()]);
}

#[test]
fn a_log_without_a_timeline_says_why() {
    let leads = "raft: a1 became leader at term 2";
    let group = |id| {
        format!(
            "[2026/03/02 10:00:{id}.100 +00:00] [INFO] [raft.rs:1] [\"became leader at term 2\"] [term=2] [raft_id={id}] [region_id={id}]\n"
        )
    };
    for (text, reason) in [
        (leads.to_owned(), "have no time"),
        (format!("2026-03-02T10:00:00.1Z {leads}"), "the same time"),
        ((10..50).map(group).collect(), "too many"),
    ] {
        let trace = read(&text);
        assert!(trace.timelines.is_empty() && words::notices(&trace).concat().contains(reason), "{text}");
    }
}
