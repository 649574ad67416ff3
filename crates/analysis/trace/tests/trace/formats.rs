//! Logs from real systems. Each format is recognised, and the elections and the broken rule are correct.

use recraft_trace::read::Notice;
use recraft_trace::rules::{Finding, Outcome, Rule, check};
use recraft_trace::{Format, Source, Trace, plain};

use crate::story::open;

fn sample(name: &str) -> String {
    let place = format!("{}/tests/samples/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&place).unwrap_or_else(|error| panic!("{place}: {error}"))
}

fn read(name: &str) -> Trace {
    let text = sample(name);
    open(&[Source { name, text: &text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"))
}

/// The elections, as `term: leader (candidates)`.
fn election_texts(trace: &Trace) -> Vec<String> {
    let name = |node| trace.name(node);
    let one = |election: &recraft_trace::Election| {
        let candidates: Vec<&str> = election.candidates.iter().map(|(node, _)| name(*node)).collect();
        let leader = election.leader.map_or("nobody", |(node, _)| name(node));
        let term = election.term.map_or_else(|| "?".to_owned(), |term| term.to_string());
        format!("{term}: {leader} ({})", candidates.join(" "))
    };
    trace.elections().iter().map(one).collect()
}

fn first_broken(trace: &Trace) -> Option<Rule> {
    match check(trace).first() {
        Some(Finding { rule, outcome: Outcome::Broken(_) }) => Some(*rule),
        _ => None,
    }
}

#[test]
fn production_logs_show_the_right_leaders() {
    for (name, expected) in [
        ("etcd-plain.log", &["7: etcd-0 (etcd-0)"][..]),
        // The first line names the leader before.
        ("consul.log", &["?: 10.0.0.3:8300 ()", "5: 10.0.0.1:8300 (10.0.0.1:8300)"]),
        ("tikv.log", &["8: 4 (4)"]),
        ("kafka.log", &["8: 3 (3)"]),
        ("nats.log", &["11: KhJ9mm98 (KhJ9mm98)"]),
    ] {
        let trace = read(name);
        assert_eq!(
            (trace.format, election_texts(&trace)),
            (Format::Production, expected.iter().map(ToString::to_string).collect()),
            "{name}"
        );
        assert_eq!(first_broken(&trace), None, "{name}");
    }
}

/// The trace of a log with these lines.
fn trace_of(text: &str) -> Trace {
    open(&[Source { name: "log", text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"))
}

#[test]
fn production_logs_can_be_inside_json_or_csv() {
    for name in ["etcd-plain.log", "consul.log", "tikv.log", "kafka.log", "nats.log"] {
        let plain = sample(name);
        let docker = |line| serde_json::json!({ "log": format!("{line}\n"), "stream": "stderr" }).to_string();
        let journal = |line| serde_json::json!({ "MESSAGE": line, "_PID": "101" }).to_string();
        let table = |line: &str| format!("\"7\",\"{}\"", line.replace('"', "\"\""));
        for text in [
            plain.lines().map(docker).collect::<Vec<_>>(),
            plain.lines().map(journal).collect(),
            plain.lines().map(table).collect(),
        ] {
            let trace = trace_of(&text.join("\n"));
            assert_eq!(election_texts(&trace), election_texts(&read(name)), "{name}: {}", text[0]);
        }
    }
}

/// A server's container gets a new ID when it is recreated, which is common during an outage.
#[test]
fn a_column_of_containers_does_not_name_the_servers() {
    let elections = |second_container: &str| {
        election_texts(&trace_of(&format!(
            "time,container,message\n\
             2026-01-01T10:00:00Z,aaa111,a1 became leader at term 2\n\
             2026-01-01T10:00:10Z,{second_container},a1 became leader at term 3\n"
        )))
    };
    assert_eq!(elections("bbb222"), elections("aaa111"));
}

#[test]
fn consul_can_write_its_log_as_json() {
    let line = |message, rest| format!(r#"{{"@message":"{message}","@module":"agent.server.raft"{rest}}}"#);
    let text = [
        line("entering candidate state", r#","node":{},"term":2"#),
        line("vote granted", r#","from":"0f5c1a17","term":2,"tally":1"#),
        line("election won", r#","tally":2"#),
        line("pipelining replication", r#","peer":"{Voter 0f5c1a17 10.0.0.1:8300}""#),
        line("entering leader state", r#","leader":{}"#),
    ];
    let text = text.join("\n");
    let trace = trace_of(&text);
    assert_eq!(
        (trace.nodes().len(), election_texts(&trace)),
        (1, vec!["2: this server (this server)".to_owned()])
    );
    // An equal file would only be a copy.
    let other = text.replace("0f5c1a17", "7dda2926");
    let two = open(&[Source { name: "a", text: &text }, Source { name: "b", text: &other }]).unwrap();
    assert_eq!(first_broken(&two), Some(Rule::OneLeader));
}

#[test]
fn each_version_of_kafka_shows_votes() {
    for state in [
        "Voted(epoch=8, votedId=ID, voters=[1, 2, 3])",
        "Voted(epoch=8, votedKey=ReplicaKey(id=ID, directoryId=Optional.empty), voters=[1, 2, 3])",
        "UnattachedState(epoch=8, votedKey=Optional[ReplicaKey(id=ID, directoryId=<undefined>)], voters=[1, 2, 3])",
    ] {
        let line = |id| {
            let state = state.replace("ID", id);
            format!(
                "[RaftManager id=2] Completed transition to {state} from UnattachedState(epoch=7, votedKey=Optional.empty)\n"
            )
        };
        assert_eq!(first_broken(&trace_of(&(line("1") + &line("1")))), None, "{state}");
        assert_eq!(first_broken(&trace_of(&(line("1") + &line("3")))), Some(Rule::OneVote), "{state}");
    }
}

#[test]
fn a_log_can_list_the_latest_line_first() {
    for name in ["etcd-plain.log", "consul.log", "tikv.log", "kafka.log", "nats.log"] {
        let mut lines: Vec<String> = sample(name).lines().map(ToOwned::to_owned).collect();
        lines.reverse();
        let trace = trace_of(&lines.join("\n"));
        assert_eq!(
            (election_texts(&trace), first_broken(&trace)),
            (election_texts(&read(name)), None),
            "{name}"
        );
    }
    let same_time = "2026-12-20T06:59:25Z a1 became follower at term 2\n2026-12-20T06:59:25Z a1 became follower at term 1\n2026-12-20T06:59:25Z a1 became follower at term 1\n2026-12-20T06:59:24Z Starting\n";
    assert_eq!(first_broken(&trace_of(same_time)), None);
}

#[test]
fn files_of_machines_with_the_same_clock_need_no_notice() {
    let read = |time: &str| {
        let one = "2026-01-01T00:00:00.100Z a1 [logterm: 1, index: 1] sent MsgVote request to b2 at term 2";
        let two = format!(
            "{time}Z b2 [logterm: 1, index: 1, vote: 0] cast MsgVote for a1 [logterm: 1, index: 1] at term 2"
        );
        open(&[Source { name: "b2", text: &two }, Source { name: "a1", text: one }]).unwrap().notices
    };
    assert_eq!(read("2026-01-01T00:00:00.101"), []);
    assert_eq!(read("2025-12-31T23:59:00.000"), [Notice::ClocksDiffer]);
}

#[test]
fn files_without_lines_about_raft_are_skipped() {
    let text = sample("etcd-plain.log");
    let source = |name, text| Source { name, text };
    let idle = "2026-12-20T07:00:39.343Z [INFO]  agent: Starting server: address=127.0.0.1:8500\n";
    let trace = open(&[source("empty", ""), source("etcd", &text), source("idle", idle)]).unwrap();
    assert_eq!(election_texts(&trace), election_texts(&read("etcd-plain.log")));
    assert_eq!(
        trace.notices,
        [Notice::Skipped("empty".into()), Notice::Skipped("idle".into()), Notice::ClocksDiffer]
    );
    assert_eq!(trace.events()[0].line.file, 1);
    assert!(open(&[source("empty", ""), source("idle", idle)]).is_err());
}

#[test]
fn a_log_can_change_between_two_starts_of_a_node() {
    let start = |node, term, commit, last: &str| {
        format!("newRaft {node} [peers: [1,5], term: {term}, commit: {commit}, applied: 1, {last}]\n")
    };
    let one = start(1, 26, 80, "lastindex: 80, lastterm: 26");
    let old = start(5, 16, 78, "lastindex: 80, lastterm: 16");
    let new = start(5, 27, 90, "lastindex: 90, lastterm: 27");
    assert_eq!(first_broken(&trace_of(&format!("{one}{old}{new}"))), None);
    let wrong = start(5, 27, 80, "lastindex: 80, lastterm: 16");
    assert_eq!(first_broken(&trace_of(&format!("{one}{old}{wrong}"))), Some(Rule::SameCommits));
}

#[test]
fn a_lab_log_with_two_tests_is_about_two_clusters() {
    let trace = read("lab.log");
    assert_eq!((trace.format, trace.nodes().len()), (Format::Lab, 3));
    assert_eq!(election_texts(&trace), ["1: S1 (S1)", "1: S2 (S2)"]);
    assert_eq!(first_broken(&trace), None);
}

#[test]
fn a_log_can_have_colours_or_be_in_utf_16() {
    let line = "000100 TIMR S1 Converting to Leader T1\n";
    let wide = |unit: fn(u16) -> [u8; 2]| format!("\u{feff}{line}").encode_utf16().flat_map(unit).collect();
    for bytes in [
        format!("\u{feff}{line}").into_bytes(),
        format!("\u{1b}[1;34m{line}\u{1b}[0m").into_bytes(),
        line.replace("S1", "\u{1b}[34mS1\u{1b}(B\u{1b}[m").into_bytes(),
        line.replace('\n', "\r").into_bytes(),
        wide(u16::to_le_bytes),
        wide(u16::to_be_bytes),
    ] {
        assert_eq!(plain(bytes), line);
    }
    assert_eq!(plain(b"one \x1b[\ntwo \xff".to_vec()), "one \ntwo \u{fffd}");
}

#[test]
fn a_log_can_describe_the_sentences_of_any_program() {
    let log = "\
11:42:24.856 [broker-1] DEBUG raft - Transitioned to state CANDIDATE in term 2
11:42:24.866 [broker-1] DEBUG raft - Transitioned to state LEADER in term 2
";
    assert!(open(&[Source { name: "log", text: log }]).is_err());
    let own = "phrase: [{me}] … state LEADER in term {term} = leader";
    assert_eq!(election_texts(&trace_of(&format!("{log}{own}\n"))), ["2: broker-1 ()"]);
}

#[test]
fn a_lab_log_can_define_its_own_phrases() {
    let line = "000100 LEAD S1 Takes the crown at T2\n";
    let elections = |text: &str| open(&[Source { name: "lab", text }]).unwrap().elections().len();
    assert_eq!(elections(line), 0);
    assert_eq!(elections(&format!("{line}phrase: takes a crown = leader\n")), 1);
    assert_eq!(elections(&format!("phrase: crown = leader\n{line}")), 1);
    assert_eq!(elections(&format!("{line}phrase: crown = king\n")), 0, "this meaning is not known");
    let unused = trace_of(&format!("{line}phrase: crown = leader\nphrase: crown = king\n")).notices;
    assert_eq!(unused, [Notice::UnusedPhrase("crown = king".to_owned())]);
}

#[test]
fn messages_of_maelstrom_show_a_leader() {
    let trace = read("maelstrom.log");
    assert_eq!((trace.format, election_texts(&trace)), (Format::Maelstrom, vec!["1: n1 (n1)".to_owned()]));
    assert_eq!(first_broken(&trace), None);
}

#[test]
fn a_counterexample_shows_the_rule_that_it_breaks() {
    for (name, rule) in [("tlc.json", Rule::OneVote), ("quint.itf.json", Rule::OneLeader)] {
        let trace = read(name);
        assert_eq!((trace.format, first_broken(&trace)), (Format::ModelChecker, Some(rule)), "{name}");
    }
}

#[test]
fn the_broken_rule_names_the_lines_that_prove_it() {
    let trace = read("tlc.json");
    let findings = check(&trace);
    let Outcome::Broken(broken) = &findings[0].outcome else { panic!("{findings:?}") };
    let lines: Vec<u32> = broken.events.iter().map(|&event| trace.events()[event].line.number).collect();
    assert_eq!(lines, [3, 6]);
}

#[test]
fn a_refused_file_is_named_with_its_first_line_and_the_tried_formats() {
    let text = "\nDear diary,\ntoday I was elected.\n";
    let refused = open(&[Source { name: "diary", text }]).expect_err("this is not a trace");
    let tried: Vec<(Format, u32)> =
        refused.attempts.iter().map(|attempt| (attempt.format, attempt.line)).collect();
    let lines = [2, 2, 2, 2, 2, 1];
    assert_eq!(tried, Format::ALL.into_iter().zip(lines).collect::<Vec<_>>());
    assert!(refused.to_string().contains("“Dear diary,”"), "{refused}");
    assert!(refused.to_string().contains("line 2 does not fit: common trace format; "), "{refused}");
    let empty = open(&[Source { name: "empty", text: " \n" }]).expect_err("it is empty");
    assert!(empty.attempts.is_empty());
}

#[test]
fn a_log_with_full_width_digits_and_signs_has_the_same_elections() {
    let widen = |c: char| match c {
        '0'..='9' | ':' | ',' | '(' | ')' | '[' | ']' => char::from_u32(u32::from(c) + 0xfee0).unwrap(),
        ' ' => '\u{3000}',
        _ => c,
    };
    for name in ["etcd-plain.log", "consul.log", "lab.log"] {
        let mut parts: Vec<String> = sample(name).split('"').map(str::to_owned).collect();
        // Quoted text is data, and is read as it is.
        for unquoted in parts.iter_mut().step_by(2) {
            *unquoted = unquoted.chars().map(widen).collect();
        }
        let text = parts.join("\"");
        let wide = open(&[Source { name, text: &text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
        assert_eq!(election_texts(&wide), election_texts(&read(name)), "{name}");
    }
}

#[test]
fn a_full_width_sign_that_can_hide_lines_is_named() {
    let notice = Notice::FullWidth("：".into());
    assert!(trace_of(&sample("consul.log").replace(": ", "：")).notices.contains(&notice));
    assert!(!trace_of(&(sample("consul.log") + "\n备注：无")).notices.contains(&notice));
    let refused = open(&[Source { name: "a", text: "one：two" }]).unwrap_err().to_string();
    assert!(refused.contains("“：” for “:”"), "{refused}");
}
