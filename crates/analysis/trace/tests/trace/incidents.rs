//! What a log shows about an outage, for its experiment.

use recraft_trace::incident::{Failover, incidents, main_incident};
use recraft_trace::timeline::{Span, Timeline, WithoutMajority};
use recraft_trace::words::leaders::no_leader;
use recraft_trace::{Source, Trace, open};

fn read(text: &str) -> Trace {
    open(&[Source { name: "log", text }]).expect("it is a log")
}

/// The leader b crashes after 1 s, and a wins so much later. Only a, b and c have events.
fn crash(header: &str, outage_us: u64) -> String {
    let until_us = 1_000_000 + outage_us;
    format!(
        r#"{{"raft-trace":1{header}}}
{{"t":0,"node":"b","event":"state","role":"leader","term":1}}
{{"t":1,"node":"a","event":"state","role":"follower","term":1}}
{{"t":1,"node":"c","event":"state","role":"follower","term":1}}
{{"t":1000000,"node":"b","event":"crash"}}
{{"t":{until_us},"node":"a","event":"state","role":"leader","term":2}}"#
    )
}

fn failover(trace: &Trace) -> Failover {
    incidents(trace)[0].failover().expect("the lab can play it").clone()
}

#[test]
fn the_header_lists_the_members_that_have_no_events() {
    let members = |text: &str| {
        let failover = failover(&read(text));
        (failover.members.len(), failover.has_all_members)
    };
    let five = crash(r#","nodes":["a","b","c","d","e"]"#, 200_000);
    assert_eq!(members(&five), (5, true));
    assert_eq!(members(&crash("", 200_000)), (3, false));
    assert_eq!(members(&crash(r#","nodes":["a","b"]"#, 200_000)), (3, false), "this header lacks a node");
    assert_eq!(
        members(
            &five.replace(
                r#""c","event":"state","role":"follower""#,
                r#""c","event":"state","role":"learner""#
            )
        ),
        (4, true)
    );
    let with_config = five.replace(r#""role":"follower""#, r#""role":"follower","config":["a","b","c"]"#);
    assert_eq!(members(&with_config), (3, true), "the others are spare nodes");
}

#[test]
fn a_length_is_rounded_as_in_the_chart_of_its_experiment() {
    for (us, words) in
        [(930_600, "931 ms"), (930_400, "930 ms"), (999_600, "1.0 s"), (320, "0.3 ms"), (960, "1 ms")]
    {
        let trace = read(&crash("", us));
        assert_eq!(no_leader(&trace, &trace.gaps()[0]), format!("no leader for {words}"));
    }
}

#[test]
fn a_majority_counts_as_missing_only_during_the_outage() {
    let mut trace = read(&crash("", 500_000));
    for (from_us, until_us, expected) in [
        (0, 1_000_000, false),
        (900_000, 1_100_000, true),
        (1_200_000, 1_300_000, true),
        (1_500_000, 2_000_000, false),
    ] {
        let span = Span { from_us, until_us };
        trace.timelines = vec![Timeline {
            cluster: None,
            span,
            bars: Vec::new(),
            without_leader: Vec::new(),
            without_majority: vec![WithoutMajority { span, down: Vec::new(), silent: Vec::new(), voters: 3 }],
        }];
        assert_eq!(failover(&trace).lacked_majority, expected, "{span:?}");
    }
}

#[test]
fn a_silent_failure_comes_before_a_pause_with_a_higher_lower_bound() {
    let trace = read(
        r#"2026-03-02T08:00:00.000Z [INFO]  storage.raft: entering leader state: leader="Node at 10.0.0.1:8201 [Leader]"
2026-03-02T08:01:00.000Z [INFO]  storage.raft: entering follower state: follower="Node at 10.0.0.1:8201 [Follower]" leader-address= leader-id=
2026-03-02T08:01:00.200Z [INFO]  storage.raft: entering candidate state: node="Node at 10.0.0.2:8201 [Candidate]" term=3
2026-03-02T08:01:00.300Z [INFO]  storage.raft: entering leader state: leader="Node at 10.0.0.2:8201 [Leader]"
2026-03-02T08:02:00.000Z [INFO]  storage.raft: entering candidate state: node="Node at 10.0.0.3:8201 [Candidate]" term=4
2026-03-02T08:02:00.050Z [INFO]  storage.raft: entering leader state: leader="Node at 10.0.0.3:8201 [Leader]""#,
    );
    let all = incidents(&trace);
    let least_ms: Vec<u64> = all.iter().map(|incident| incident.gap.length.unwrap().min_us / 1_000).collect();
    assert_eq!(least_ms, [300, 50]);
    assert_eq!(main_incident(&all, |_| true), Some(1));
}

#[test]
fn the_main_incident_is_the_longest_one_after_the_setup() {
    let trace = read(
        r#"{"raft-trace":1,"unit":"s"}
{"t":0,"node":"a","event":"state","role":"leader","term":1}
{"t":1,"node":"a","event":"crash"}
{"t":30,"node":"a","event":"restart"}
{"t":31,"node":"a","event":"state","role":"leader","term":2}
{"t":32,"node":"b","event":"state","role":"follower","term":2}
{"t":32,"node":"c","event":"state","role":"follower","term":2}
{"t":40,"node":"a","event":"crash"}
{"t":41,"node":"b","event":"state","role":"leader","term":3}
{"t":45,"node":"a","event":"restart"}
{"t":50,"node":"b","event":"crash"}
{"t":60,"node":"c","event":"state","role":"leader","term":4}
{"t":65,"node":"b","event":"restart"}
{"t":70,"node":"c","event":"crash"}
{"t":72,"node":"a","event":"state","role":"leader","term":5}"#,
    );
    let all = incidents(&trace);
    let seconds: Vec<u64> =
        all.iter().map(|incident| incident.gap.length.unwrap().min_us / 1_000_000).collect();
    assert_eq!(seconds, [30, 1, 10, 2]);
    assert_eq!(main_incident(&all, |_| true), Some(2));
}
