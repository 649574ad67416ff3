//! Small logs in which a guess or a belief must not become a fact, and single lines that say more than it seems.

use recraft_trace::event::Ground;
use recraft_trace::read::Notice;
use recraft_trace::timeline::Status;
use recraft_trace::words::answer::answer;
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::{Source, Trace};

use crate::story;

fn open(files: &[&str]) -> Trace {
    let names = ["one.log", "two.log", "three.log"];
    let sources: Vec<Source<'_>> =
        names.iter().zip(files).map(|(name, text)| Source { name, text }).collect();
    story::open(&sources).unwrap_or_else(|unreadable| panic!("{unreadable}"))
}

fn told(trace: &Trace) -> Vec<String> {
    let one = |(_, period)| match period {
        Period::Leader(election, node) | Period::Rival(election, node) => {
            leaders::leader(trace, election, node)
        }
        Period::NoLeader(gap) => leaders::no_leader(trace, gap),
    };
    leaders::periods(trace).into_iter().map(one).collect()
}

/// Lines of `HashiCorp`'s library. Each one begins with its seconds after 10:00.
fn hashicorp(lines: &[&str]) -> String {
    let timed = |line: &&str| {
        let (seconds, text) = line.split_once(' ').unwrap();
        let ms = (seconds.parse::<f64>().unwrap() * 1e3).round() as u64;
        format!(
            "2026-01-01T10:{:02}:{:02}.{:03}Z [INFO]  agent.server.raft: {text}\n",
            ms / 60_000,
            ms / 1_000 % 60,
            ms % 1_000
        )
    };
    lines.iter().map(timed).collect()
}

const A_LEADS: &str = "0 entering leader state: leader=\"Node at a:1 [Leader]\"";

#[test]
fn single_lines_of_other_systems_name_a_leader_or_its_loss() {
    let end = "no known leader until the end of the log";
    for (log, expected) in [
        (
            "2026-01-10 10:00:00.4 I | raft: b2 [term 2] received MsgTimeoutNow from a1 and starts an election",
            "a1 leads term 2",
        ),
        (
            "[2026/01/10 10:01:00.2 +00:00] [INFO] [raft.rs:1739] [\"[term 6] received MsgTimeoutNow from 41 and starts\"] [from=41] [term=6] [raft_id=42] [region_id=7]",
            "41 leads term 6",
        ),
        (
            "[2026-01-10 10:00:00,929] WARN [Controller 3] write: NotLeaderException at epoch 41 in 19 us. Renouncing leadership and reverting",
            "3 leads term 41 until here",
        ),
        (
            "[7] 2026/01/10 10:00:00.2 [WRN] JetStream has not established contact with a meta leader\n[7] 2026/01/10 10:05:00.3 [WRN] RAFT [Ab12cdEf - _meta_] Resetting WAL state",
            end,
        ),
        (
            "2026-01-10 10:00:00.1 [notice] <0.5.0> queue 'demo' in vhost '/': candidate -> leader in term: 12",
            "this server leads term 12",
        ),
        (
            "2026-01-10 10:00:00.7 [] [raft-server-2-raft-partition-partition-1] INFO FollowerRole - RaftServer{raft-partition-partition-1}{role=FOLLOWER} - No heartbeat from a known leader since 2603ms",
            end,
        ),
    ] {
        assert_eq!(told(&open(&[log]))[0], expected, "{log}");
    }
}

#[test]
fn a_complaint_in_a_merged_file_is_no_sign_of_life() {
    let trace = open(&[&hashicorp(&[
        A_LEADS,
        "1 entering follower state: follower=\"Node at b:1 [Follower]\" leader=",
        "9 failed to heartbeat to: peer=b:1 error=EOF",
    ])]);
    let complaint = trace.events().last().unwrap();
    assert_eq!((trace.name(complaint.node), complaint.ground(complaint.node)), ("a:1", Ground::Guess));
    assert_eq!(trace.last_state().nodes[complaint.node.place()].event, Some(0));
}

#[test]
fn a_member_that_asks_in_vain_shows_only_that_it_had_no_leader() {
    let asks = |more: &str| {
        told(&open(&[&hashicorp(&[
            "10 heartbeat timeout reached, starting election: last-leader=a:1",
            "10 entering candidate state: node=\"Node at b:1 [Candidate]\" term=3",
            more,
            "16 entering candidate state: node=\"Node at b:1 [Candidate]\" term=4",
            "16.5 entering leader state: leader=\"Node at b:1 [Leader]\"",
        ])]))
    };
    let failed = "10 failed to make requestVote RPC: target=\"{Voter a:1 a:1}\" error=";
    assert_eq!(asks(&format!("{failed}\"i/o timeout\""))[1], "b:1 had no leader for 6.5 s");
    assert!(asks(&format!("{failed}\"connection refused\""))[1].starts_with("no leader for at least 6.5 s"));
}

#[test]
fn a_follower_that_was_quiet_for_long_has_probably_had_a_leader() {
    let log = hashicorp(&[
        A_LEADS,
        "5 entering follower state: follower=\"Node at a:1 [Follower]\" leader=",
        "600 entering candidate state: node=\"Node at a:1 [Candidate]\" term=9",
        "601 entering leader state: leader=\"Node at a:1 [Leader]\"",
    ]);
    assert_eq!(told(&open(&[&log])), ["a:1 leads", "a:1 had no leader for 1.0 s", "a:1 leads term 9"]);
}

#[test]
fn a_leader_that_was_frozen_does_not_show_its_timers() {
    let timeout_us =
        |lines: &[&str]| open(&[&hashicorp(lines)]).timers.map(|timers| timers.shortest_timeout_us);
    let late = "20 failed to contact: server-id=b:1 time=6.01s";
    assert_eq!(timeout_us(&[A_LEADS, late]), None);
    let first = "20 failed to contact: server-id=b:1 time=2.503s";
    assert_eq!(
        timeout_us(&[A_LEADS, first, "22.4 failed to contact: server-id=b:1 time=4.9s"]),
        Some(5_000_000)
    );
}

/// The others elect a leader among themselves, so their silence was the fault of the old one.
#[test]
fn a_leader_that_is_cut_off_makes_no_other_member_silent() {
    let missed = |seconds: u32, peer: &str| {
        format!("{seconds} failed to heartbeat to: peer={peer} error=\"i/o timeout\"")
    };
    let old = hashicorp(&[
        A_LEADS,
        &missed(20, "b:1"),
        &missed(20, "c:1"),
        "21 failed to contact quorum of nodes, stepping down",
        &missed(30, "b:1"),
        &missed(30, "c:1"),
        &missed(40, "b:1"),
        &missed(40, "c:1"),
    ]);
    let new = hashicorp(&[
        "0 entering follower state: follower=\"Node at b:1 [Follower]\" leader=",
        "25 entering candidate state: node=\"Node at b:1 [Candidate]\" term=3",
        "25 entering leader state: leader=\"Node at b:1 [Leader]\"",
        &missed(30, "a:1"),
        &missed(40, "a:1"),
    ]);
    let third = hashicorp(&["0 entering follower state: follower=\"Node at c:1 [Follower]\" leader="]);
    let trace = open(&[&old, &new, &third]);
    let timeline = &trace.timelines[0];
    let silent =
        timeline.bars.iter().filter(|bar| bar.stretches.iter().any(|it| it.status == Status::Silent));
    assert_eq!(silent.map(|bar| trace.name(bar.node)).collect::<Vec<_>>(), ["a:1"]);
    assert_eq!(timeline.without_majority, []);
}

#[test]
fn a_time_that_no_timer_can_have_is_not_used() {
    assert_eq!(open(&[&hashicorp(&[A_LEADS, "9 failed to contact: server-id=b:1 time=1e30s"])]).timers, None);
}

#[test]
fn a_server_whose_role_no_line_shows_is_not_called_a_follower() {
    let missed = "failed to heartbeat to: peer=b:1 error=EOF";
    let log = hashicorp(&[
        &format!("0 {missed}"),
        &format!("5 {missed}"),
        "9 entering follower state: follower=\"Node at a:1 [Follower]\" leader=",
        "12 entering candidate state: node=\"Node at a:1 [Candidate]\" term=9",
    ]);
    let trace = open(&[&log]);
    let statuses: Vec<Status> = trace.timelines[0].bars[0].stretches.iter().map(|it| it.status).collect();
    assert_eq!(statuses, [Status::Unknown, Status::Follows]);
}

#[test]
fn a_follower_that_loses_its_leader_shows_the_name_of_this_leader() {
    let leader = hashicorp(&["0 entering leader state: leader={}"]);
    let follower = hashicorp(&["9 heartbeat timeout reached, starting election: last-leader=a:1"]);
    let trace = open(&[&leader, &follower]);
    assert_eq!(trace.nodes(), ["a:1".into(), "two.log".into()]);
    // The log of the leader begins later, so nothing joins the two names.
    let later = hashicorp(&["20 entering leader state: leader={}"]);
    assert_eq!(open(&[&later, &follower]).notices, [Notice::PerhapsTwice]);
}

#[test]
fn a_client_of_consul_is_no_member() {
    let client = "2026-01-01T10:00:01.0Z [INFO]  agent.client: New leader elected: payload=a\n";
    assert_eq!(open(&[&hashicorp(&[A_LEADS]), client]).nodes(), ["a:1".into()]);
}

#[test]
fn a_member_that_was_away_does_not_know_the_present_leader() {
    let follows = "0 entering follower state: follower=\"Node at b:1 [Follower]\" leader=a:1";
    let said =
        |lines: &[&str]| answer(&open(&[&hashicorp(lines)]), &|event| format!("event {event}")).remove(0);
    assert_eq!(said(&[follows]), "The leader is a:1, at least since event 0.");
    assert_eq!(said(&[follows, "60 initial configuration: index=7"]), "a:1 was the leader at event 0.");
}

#[test]
fn a_leader_that_wakes_up_does_not_replace_the_present_one() {
    let woken = hashicorp(&[
        "9 rejecting vote request since we have a leader: from=a:1 leader=b:1",
        "9 entering follower state: follower=\"Node at b:1 [Follower]\" leader=",
    ]);
    assert_eq!(told(&open(&[&hashicorp(&[A_LEADS]), &woken])), ["a:1 leads"]);
}
