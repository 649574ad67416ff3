//! `recraft trace --experiment`, with the whole logs of real servers. `faults.csv` beside them says what was done to them.

use std::process::Output;

use serde_json::Value;

use crate::{err, file, out, recraft, scenarios_in};

fn logs(folder: &str) -> Vec<String> {
    let files = scenarios_in(&format!("crates/analysis/trace/tests/real/logs/{folder}"));
    files.iter().map(|path| path.display().to_string()).filter(|path| path.contains(".log")).collect()
}

fn trace(logs: &[String], options: &str) -> Output {
    let mut arguments = vec!["trace", "--experiment"];
    arguments.extend(options.split_whitespace());
    arguments.extend(logs.iter().map(String::as_str));
    recraft(&arguments)
}

fn experiment(logs: &[String], options: &str) -> String {
    let output = trace(logs, options);
    assert!(output.status.success(), "{}", err(&output));
    out(&output)
}

fn refusal(logs: &[String], options: &str) -> String {
    let output = trace(logs, options);
    assert_eq!((output.status.code(), out(&output).as_str()), (Some(2), ""));
    err(&output)
}

fn played(test: &str, text: &str) -> Value {
    serde_json::from_str(&out(&recraft(&["what-if", "--json", &file(test, text)]))).expect("it is JSON")
}

fn assert_lines(text: &str, lines: &[&str]) {
    for line in lines {
        assert!(text.lines().any(|own| own == *line), "{line}\nis not in\n{text}");
    }
}

/// The logs of a folder, in which the first `old` of each file has become `new`.
fn changed(test: &str, folder: &str, old: &str, new: &str) -> Vec<String> {
    let change = |(place, path): (usize, &String)| {
        let text = std::io::read_to_string(flate2::read::GzDecoder::new(std::fs::File::open(path).unwrap()))
            .unwrap();
        assert!(text.contains(old));
        file(&format!("{test}-{place}"), &text.replacen(old, new, 1))
    };
    logs(folder).iter().enumerate().map(change).collect()
}

#[test]
fn killed_leaders_are_usual_and_all_facts_name_their_origin() {
    let text = experiment(&logs("etcd-5"), "--outage 10:31:14");
    assert_lines(
        &text,
        &[
            "title \"Real outage: the leader stopped\"",
            "nodes 5  # from the log",
            "set election timeout 1s to 2s  # from the log",
            "set pre-vote on  # from the log",
            "set latency 200us to 1ms  # assumed",
            "crash n5  # from the log",
            "observed 1.187s  # from the log",
            "observed in \"etcd\"  # from the log",
            // The freeze and the transfer in this log are of other kinds.
            "also observed 1.063s  # from the log",
        ],
    );
    let names_machine = |line: &&str| (1..=5).any(|number| line.contains(&format!("m{number}")));
    assert_eq!(text.lines().filter(names_machine).count(), 0);
    let table = out(&recraft(&["what-if", &file("usual-kills", &text)]));
    assert_lines(
        &table,
        &["Your outage of 1,187 ms is usual for these timers.", "All 2 real outages are usual."],
    );
}

/// etcd 3.4.16 wrote these logs. When the leader failed, a follower got SIGSTOP, and 2.7 s later SIGCONT.
#[test]
fn a_frozen_follower_makes_an_outage_unusual() {
    let logs = logs("etcd-3-frozen-follower");
    let table = out(&recraft(&["what-if", &file("frozen-follower", &experiment(&logs, ""))]));
    assert_lines(
        &table,
        &["Your outage of 3,572 ms is longer than all 200 runs: the election does not explain it."],
    );

    // Here the leader froze, too. The next one was seen 4.03 s after the signal.
    let text = experiment(&logs, "--outage 3 --fault freeze");
    let picture = out(&recraft(&["what-if", "--svg", &file("two-frozen", &text)]));
    assert!(picture.contains("The log does not prove it.") && picture.contains("Where a length is assumed"));
    let observed = &played("two-frozen", &text)["observed"];
    assert!(
        (observed["min_us"].as_u64()..observed["max_us"].as_u64()).contains(&Some(4_030_000)),
        "{observed}"
    );
    assert_eq!(observed["standing"], "longer");
}

#[test]
#[ignore = "slow"]
fn a_silent_leader_needs_an_answer_and_each_fault_can_be_played() {
    let logs = logs("etcd-3");
    let asked = refusal(&logs, "--outage 2");
    assert!(asked.contains("--fault freeze") && !asked.contains("--timers"), "{asked}");
    for (fault, verb) in [("freeze", "pause"), ("cut-off", "cut off"), ("crash", "crash")] {
        let text = experiment(&logs, &format!("--outage 2 --fault {fault}"));
        assert_lines(&text, &[&format!("{verb} n1  # from you"), "observed 805ms to 2.005s  # from the log"]);
        let result = played("silent-leader", &text);
        assert_eq!(result["observed"]["standing"], "fits");
        let median_us = result["cases"][0]["figures"]["without_leader_us"]["median"].as_u64().unwrap();
        assert!((1_150_000..1_350_000).contains(&median_us), "{fault} counts from the fault: {median_us}");
    }
}

#[test]
fn the_timers_of_the_user_make_the_bounds_narrower() {
    let logs = logs("nats-debug");
    assert!(refusal(&logs, "--outage 1 --fault crash").contains("--timers"));
    assert!(
        refusal(&logs, "--outage 1 --fault crash --timers 5s,4s,9s")
            .contains("shorter than the election timeout")
    );
    assert_lines(
        &experiment(&logs, "--outage 1 --fault crash --timers 1s,4s,9s"),
        // A refused connection gives the lower bound. Without timers, the upper one is 9.9 s.
        &[
            "nodes 3  # assumed",
            "set heartbeat 1s  # from you",
            "observed 3.271852s to 9.001265s  # from you",
        ],
    );
}

#[test]
fn the_logs_of_other_programs_get_no_verdict() {
    let nats = logs("nats-debug");
    assert!(refusal(&nats, "--outage 1 --fault crash").contains("defaults of NATS: --timers 1s,4s,9s"));
    let trace = [file("no-verdict", FOLLOWER_DOWN)];
    for (text, why) in [
        (experiment(&nats, "--outage 1 --fault crash --timers 1s,4s,9s"), "the timers of NATS"),
        (experiment(&trace, "--timers 50ms,150ms,300ms"), "the timers of other programs"),
    ] {
        let result = played("no-verdict-played", &text);
        assert!(result["observed"]["min_us"].is_u64() && result["observed"]["standing"].is_null());
        assert!(result["no_verdict"].as_str().unwrap().contains(why));
    }
}

#[test]
fn a_failure_is_chosen_before_a_short_transfer() {
    let text = experiment(&logs("nats-debug"), "--fault crash --timers 1s,4s,9s");
    assert!(text.contains("the leader stopped"), "{text}");
}

#[test]
fn the_header_of_a_trace_gives_the_number_of_nodes() {
    let is_kept = |line: &&str| !line.contains(r#""node":"d""#) && !line.contains(r#""node":"e""#);
    let log = FOLLOWER_DOWN.lines().filter(is_kept).collect::<Vec<_>>().join("\n");
    assert_lines(
        &experiment(&[file("header", &log)], "--timers 50ms,150ms,300ms"),
        &["nodes 5  # from the log"],
    );
}

#[test]
fn a_transfer_counts_from_its_request() {
    let text = experiment(&logs("etcd-3"), "--outage 3");
    assert_lines(
        &text,
        &["transfer leadership of c1 to n3  # from the log", "set pre-vote on  # from the log"],
    );
    let result = played("transfer", &text);
    assert_eq!(result["measure"], "time_until_us");
    assert!(result["cases"][0]["figures"]["time_until_us"]["worst"].as_u64().unwrap() < 10_000);
}

#[test]
#[ignore = "slow"]
fn timers_that_change_in_the_log_are_asked_for() {
    let logs = changed("other-timers", "etcd-5", r#""election-timeout":"1s""#, r#""election-timeout":"3s""#);
    assert!(refusal(&logs, "--outage 1").contains("--timers"));
    assert!(!experiment(&logs, "--outage 1 --timers 100ms,1s,2s").contains("also observed"));
}

const FOLLOWER_DOWN: &str = r#"{"raft-trace":1,"nodes":["a","b","c","d","e"],"unit":"ms"}
{"t":0,"node":"b","event":"state","role":"leader","term":1}
{"t":1,"node":"a","event":"state","role":"follower","term":1}
{"t":1,"node":"c","event":"state","role":"follower","term":1}
{"t":1,"node":"d","event":"state","role":"follower","term":1}
{"t":1,"node":"e","event":"state","role":"follower","term":1}
{"t":500,"node":"e","event":"crash"}
{"t":1000,"node":"b","event":"crash"}
{"t":1200,"node":"a","event":"state","role":"leader","term":2}
{"t":2000,"node":"a","event":"state","role":"follower","term":3}
{"t":2900,"node":"c","event":"state","role":"leader","term":4}
{"t":4000,"node":"c","event":"crash"}"#;

#[test]
fn a_follower_that_is_down_is_down_in_the_runs_and_a_step_down_is_not_played() {
    let logs = [file("follower-down", FOLLOWER_DOWN)];
    assert_lines(
        &experiment(&logs, "--timers 50ms,150ms,300ms"),
        &["until n2 leads  # from the log", "crash n5  # from the log", "observed 200ms  # from the log"],
    );
    assert!(refusal(&logs, "--outage 2").contains("stepped down"));
    assert!(refusal(&logs, "--outage 3").contains("does not show its end"));
    assert!(refusal(&logs, "--outage 4").contains("1 to 3"));
}

/// The same log, in which a node starts again during the first outage.
fn with_restart(node: &str) -> String {
    let restart = format!(r#"{{"t":1100,"node":"{node}","event":"restart"}}"#);
    let mut lines: Vec<&str> = FOLLOWER_DOWN.lines().collect();
    lines.insert(8, &restart);
    lines.join("\n")
}

#[test]
fn a_member_that_comes_back_during_the_outage_is_named() {
    let text = |log: &str| experiment(&[file("member-returns", log)], "--outage 1 --timers 50ms,150ms,300ms");
    assert!(!text(FOLLOWER_DOWN).contains("more than this fault"));
    let returned = text(&with_restart("e"));
    assert!(returned.contains("more than this fault") && !returned.contains("crash n5"), "{returned}");
}

#[test]
fn a_leader_that_wins_again_is_not_played() {
    let log = with_restart("b").replace(r#""t":1200,"node":"a""#, r#""t":1200,"node":"b""#);
    assert!(refusal(&[file("same-leader", &log)], "--outage 1").contains("won again"));
}

#[test]
fn an_outage_can_be_chosen_by_its_time_in_the_timeline() {
    let log = file(
        "time-in-timeline",
        "\
Jan 01 10:00:00 one etcd[12]: a1 became leader at term 2
Jan 02 10:00:05 one etcd[12]: a1 stepped down to follower since quorum is not active
Jan 02 10:00:05 one etcd[12]: a1 became follower at term 2
Jan 02 10:00:15 one etcd[12]: a1 became candidate at term 3
Jan 02 10:00:15 one etcd[12]: a1 became leader at term 3
",
    );
    let timeline = out(&recraft(&["trace", "--timeline-text", &log]));
    assert!(timeline.contains("- Jan 2 10:00:06 to"), "{timeline}");
    for time in ["10:00:05", "10:00:06", "Jan 2 10:00:06"] {
        let said = err(&recraft(&["trace", "--experiment", "--outage", time, &log]));
        assert!(said.contains("outage 1 of 1"), "{time}: {said}");
    }
}

#[test]
fn an_experiment_names_the_servers_only_on_request() {
    let logs = logs("etcd-3");
    let named = experiment(&logs, "--names");
    assert_lines(&named, &[r#"names n1 "m1", n2 "m2", n3 "m3"  # from the log"#]);
    let text = experiment(&logs, "");
    assert!(["m1", "m2", "m3", "names "].iter().all(|name| !text.contains(name)), "{text}");
    assert_eq!(text.lines().count() + 1, named.lines().count());
}
