//! What a node says about itself is stronger than a guess about messages, and a time without a leader has true bounds.

use recraft_trace::incident::incidents;
use recraft_trace::read::Notice;
use recraft_trace::timeline::Status;
use recraft_trace::words::answer::answer;
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::{Reason, Source, Trace};

use crate::story;

/// Each file is a list of lines that begin with their seconds after 10:00.
fn read(files: &[&[&str]]) -> (Trace, Vec<String>) {
    let timed = |line: &&str| {
        let (seconds, text) = line.split_once(' ').unwrap();
        let ms = (seconds.parse::<f64>().unwrap() * 1e3).round() as u64;
        let clock = format!("{}:{:02}:{:02}", 10 + ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60);
        format!("2026-01-01T{clock}.{:03}Z INFO {text}\n", ms % 1_000)
    };
    let texts: Vec<String> = files.iter().map(|lines| lines.iter().map(timed).collect()).collect();
    let sources: Vec<Source<'_>> = texts.iter().map(|text| Source { name: "log", text }).collect();
    (story::open(&sources).unwrap_or_else(|unreadable| panic!("{unreadable}")), texts)
}

fn told(files: &[&[&str]]) -> Vec<String> {
    let (trace, _) = read(files);
    let one = |(_, period)| match period {
        Period::Leader(election, node) | Period::Rival(election, node) => {
            leaders::leader(&trace, election, node)
        }
        Period::NoLeader(gap) => {
            let why = leaders::no_progress(&trace, gap).map(|why| format!(": {why}"));
            leaders::no_leader(&trace, gap) + &why.unwrap_or_default()
        }
    };
    leaders::periods(&trace).into_iter().map(one).collect()
}

fn said(files: &[&[&str]]) -> String {
    let (trace, texts) = read(files);
    let when = |event: usize| {
        let line = trace.events()[event].line;
        let text = texts[line.file as usize].lines().nth(line.number as usize - 1).unwrap();
        trace.clock(event, text).unwrap()
    };
    answer(&trace, &when).join(" ")
}

const A_LEADS: &str = "0 a1 became leader at term 2";
const TIMERS: [&str; 2] = ["0 embed: heartbeat = 100ms", "0 embed: election = 1000ms"];
const B_WINS: [&str; 2] = ["60 b2 became candidate at term 3", "60.01 b2 became leader at term 3"];

#[test]
fn a_node_that_wakes_up_says_nothing_about_the_present() {
    for old_news in [
        "a1 [logterm: 3, index: 71, vote: 0] rejected MsgPreVote from b2 [logterm: 2, index: 70] at term 3",
        "a1 [logterm: 3, index: 71, vote: 0] rejected MsgVote from b2 [logterm: 2, index: 70] at term 3",
        "a1 [logterm: 2, index: 71, vote: a1] ignored MsgPreVote from b2 [logterm: 2, index: 70] at term 2: lease is not expired",
        "c3 became pre-candidate at term 2",
        "c3 became candidate at term 3",
        "raft.node: c3 lost leader a1 at term 3",
        "raft.node: c3 elected leader d4 at term 1",
    ] {
        let said = said(&[&[A_LEADS], &B_WINS, &[&format!("90 {old_news}")]]);
        assert_eq!(said, "The leader is b2, since 10:01:00.010. The leader changed once.", "{old_news}");
    }
    let new = "90 a1 [logterm: 3, index: 71, vote: 0] rejected MsgPreVote from b2 [logterm: 3, index: 70] at term 3";
    assert!(
        said(&[&[A_LEADS, new], &B_WINS]).starts_with("No leader is known since 10:01:30"),
        "it has led term 3"
    );
}

#[test]
fn a_leader_that_wakes_up_does_not_lead_again() {
    let woken = ["90 etcdserver: failed to send out heartbeat on time", "90.1 a1 became follower at term 3"];
    assert!(said(&[&woken, &B_WINS]).starts_with("The leader is b2, since 10:01:00.010."));
}

#[test]
fn a_killed_leader_is_missed_at_the_end_of_the_log() {
    let leader = ["0 a1 switched to configuration voters=(161 178)", A_LEADS];
    let killed = [
        "0.1 raft.node: b2 elected leader a1 at term 2",
        "58.5 failed to read a1 on stream Message (unexpected EOF)",
    ];
    assert!(
        said(&[&leader, &killed]).contains("In the last second of the log, the connection to a1 is lost.")
    );
    let later = said(&[&leader, &[killed[0], killed[1], B_WINS[0]]]);
    assert!(later.starts_with("No leader is known since 10:00:58.500. The last one was a1."), "{later}");
}

#[test]
fn a_member_that_is_cut_off_is_named_and_not_the_members_that_it_misses() {
    let leader =
        ["0 a1 switched to configuration voters=(161 178 195)", A_LEADS, "15 peer c3 became inactive"];
    let quiet = ["0.1 raft.node: b2 elected leader a1 at term 2"];
    let cut_off = [
        "11 c3 became pre-candidate at term 2",
        "15 peer a1 became inactive",
        "15 peer b2 became inactive",
        "17 c3 became pre-candidate at term 2",
    ];
    let said = said(&[&leader, &quiet, &cut_off]);
    assert!(said.ends_with("10:00:11.000. c3 gets no response from a1, b2."), "{said}");
    assert!(!said.contains("not answer"), "{said}");
}

#[test]
fn a_follower_does_not_overrule_the_leader() {
    let follower = [
        "60.005 raft.node: c3 elected leader a1 at term 3",
        "60.008 raft.node: c3 elected leader b2 at term 3",
    ];
    let said = said(&[&[A_LEADS], &B_WINS, &follower]);
    assert_eq!(said, "The leader is b2, since 10:01:00.010. The leader changed once.");
}

#[test]
fn clocks_differ_only_if_nothing_else_fits() {
    let differ = |voter: &str, candidate: &str| {
        let (trace, _) = read(&[
            &[&format!("10 a1 [logterm: 2, index: 9, vote: 0] {voter}")],
            &[&format!("20 b2 {candidate}")],
        ]);
        trace.notices.contains(&Notice::ClocksDiffer)
    };
    let asks = |kind: &str| format!("[logterm: 2, index: 9] sent {kind} request to a1 at term 3");
    assert!(differ("cast MsgVote for b2 [logterm: 2, index: 9] at term 3", &asks("MsgVote")));
    assert!(!differ("rejected MsgVote from b2 [logterm: 2, index: 9] at term 3", &asks("MsgVote")));
    assert!(!differ("cast MsgPreVote for b2 [logterm: 2, index: 9] at term 3", &asks("MsgPreVote")));
}

#[test]
fn the_story_has_one_clock() {
    let ahead = [
        "30 a1 became leader at term 2",
        "50 a1 [logterm: 2, index: 9, vote: 0] cast MsgVote for b2 [logterm: 2, index: 9] at term 3",
    ];
    let behind = ["10 b2 received MsgVoteResp from a1 at term 3", "10.25 b2 became leader at term 3"];
    assert!(said(&[&ahead, &behind]).starts_with("The leader is b2, since 10:00:50.250."));

    let berlin = "2026-01-01T11:00:00.0+01:00 a1 became leader at term 2";
    let london = "2026-01-01T10:00:09.0Z b2 became leader at term 3";
    let trace =
        story::open(&[Source { name: "a", text: berlin }, Source { name: "b", text: london }]).unwrap();
    assert_eq!(
        [trace.clock(0, berlin).unwrap(), trace.clock(1, london).unwrap()],
        ["10:00:00.0", "10:00:09.0"]
    );
}

#[test]
fn an_outage_has_a_length_if_the_log_shows_its_beginning_and_otherwise_bounds() {
    let outage = |leader: &[&str], follower: &[&str]| {
        told(&[
            &[&[A_LEADS], leader].concat(),
            &[&["0.1 raft.node: b2 elected leader a1 at term 2"], follower, &B_WINS].concat(),
        ])[1]
            .clone()
    };
    let closed = "58.5 failed to read a1 on stream Message (unexpected EOF)";
    assert_eq!(outage(&[], &[]), "no leader for 10 ms to 60.0 s");
    assert_eq!(outage(&TIMERS, &[]), "no leader for 810 ms to 2.0 s");
    let starts = "59 newRaft b2 [peers: [], term: 2, commit: 9, applied: 9, lastindex: 9, lastterm: 2]";
    assert_eq!(outage(&TIMERS, &[starts]), "no leader for 10 ms to 60.0 s", "its timer has not run before");
    assert_eq!(outage(&[], &[closed]), "no leader for 1.5 s");
    assert_eq!(outage(&[], &[closed, "58.6 peer a1 became active"]), "no leader for 10 ms to 60.0 s");
    let complains = "58.6 peer b2 became inactive";
    assert_eq!(
        outage(&[complains], &[closed]),
        "no leader for 10 ms to 60.0 s",
        "only the network has failed"
    );
    assert_eq!(outage(&["57 a1 became follower at term 2"], &[]), "no leader for 3.0 s");
    assert_eq!(outage(&["59.99 a1 sends MsgTimeoutNow to b2"], &[]), "no leader for 20 ms");
    assert_eq!(
        outage(&["20 a1 sends MsgTimeoutNow to b2"], &[]),
        "no leader for 10 ms to 40.0 s",
        "it has failed"
    );
}

#[test]
fn timers_from_the_user_give_the_same_length_as_timers_in_the_log() {
    let follower = [&["0.1 raft.node: b2 elected leader a1 at term 2"], &B_WINS[..]].concat();
    let lost_majority =
        ["59 a1 stepped down to follower since quorum is not active", "59 a1 became follower at term 2"];
    for end in [&[][..], &lost_majority] {
        let leader = [&[A_LEADS], end].concat();
        let (without, _) = read(&[&leader, &follower]);
        let (with, _) = read(&[&[&TIMERS[..], &leader].concat(), &follower]);
        let logged = incidents(&with)[0].failover().unwrap().length;
        let incident = &incidents(&without)[0];
        assert_ne!(incident.failover().unwrap().length, logged, "{end:?}");
        let answered = incident.with_timers(&without, with.timers.unwrap());
        assert_eq!(answered.failover().unwrap().length, logged, "{end:?}");
    }
}

#[test]
fn a_member_that_is_cut_off_does_not_make_the_outage_longer() {
    let leader = [&TIMERS[..], &[A_LEADS, "55 health check for peer c3 could not connect"]].concat();
    let cut_off = ["10 c3 became pre-candidate at term 2", "30 c3 became pre-candidate at term 2"];
    let story = told(&[&leader, &B_WINS, &cut_off]);
    assert_eq!(story, ["a1 leads term 2", "no leader for 810 ms to 2.0 s", "b2 leads term 3"]);
}

#[test]
fn only_a_term_without_a_winner_is_a_failed_election() {
    let refusal = |term| {
        format!(
            "60.005 c3 [logterm: 2, index: 9, vote: c3] rejected MsgVote from b2 [logterm: 2, index: 8] at term {term}"
        )
    };
    let same_term = told(&[&[A_LEADS], &B_WINS, &["59.9 c3 became candidate at term 3", &refusal(3)]]);
    assert_eq!(same_term[1], "no leader for 10 ms to 60.0 s");
    let two_terms = [
        "60 b2 became candidate at term 3",
        "61 b2 became candidate at term 4",
        "61.5 b2 became leader at term 4",
    ];
    let failed = told(&[&[A_LEADS], &two_terms, &["59.9 c3 became candidate at term 3", &refusal(3)]]);
    let why =
        "1 election was started, and no node won it. c3 refused its vote, because the log of b2 is behind.";
    assert_eq!(failed[1], format!("no leader for 1.5 s to 61.5 s: {why}"));
}

#[test]
fn a_leader_that_has_stepped_down_can_lead_a_later_term() {
    let log = [
        "0 a1 became follower at term 5",
        "0 a1 stepped down to follower since quorum is not active",
        "60 b2 [term: 5] received a MsgApp message with higher term from a1 [term: 9]",
    ];
    assert_eq!(told(&[&log]), ["a1 leads until here", "no known leader for 60.0 s", "a1 leads term 9"]);
}

#[test]
fn only_a_member_that_is_still_away_is_missed() {
    let leader = |last: &'static str| {
        [
            "0 a1 switched to configuration voters=(161 178 195)",
            A_LEADS,
            "0.1 peer b2 became active",
            "0.1 peer c3 became active",
            "10 failed to read c3 on stream Message (unexpected EOF)",
            "11 dial tcp 10.0.0.3:2380: connection refused",
            last,
            "22 health check for peer c3 could not connect",
            "23 a1 initialized peer connection; fast-forwarding 8 ticks (election ticks 10) with 2 active peer(s)",
        ]
    };
    assert_eq!(
        said(&[&leader("20 peer c3 became active")]),
        "The leader is a1, since 10:00:00.000. All 3 members answer."
    );
    assert!(said(&[&leader("20 nothing")]).ends_with("does not answer: c3."));
}

#[test]
fn one_server_is_one_node() {
    let nodes = |files: &[&[&str]]| read(files).0.nodes().iter().map(ToString::to_string).collect::<Vec<_>>();
    let zeebe = |text: &str| format!("0 RaftServer{{raft-partition-partition-2}} - {text}");
    assert_eq!(nodes(&[&[&zeebe("Transitioning to LEADER"), &zeebe("Found leader 0")]]), ["0"]);
    assert_eq!(
        nodes(&[&[&zeebe("Transitioning to FOLLOWER"), &zeebe("Found leader 0")]]),
        ["this server", "0"]
    );
    let redpanda = [
        "0 raft - [group_id:1, {kafka/x/0}] vote_stm.cc:264 - becoming the leader term:3",
        "9 raft - [group_id:1, {kafka/x/0}] a.cc:2 - triggering leadership notification with term: 3, new leader: {{id: {4}, revision: {5}}}",
    ];
    assert_eq!(nodes(&[&redpanda]), ["4"]);

    let leads = [
        "0 raft: Node at 10.0.0.1:8300 [Leader] entering Leader state",
        "0.2 consul: New leader elected: one",
    ];
    let follows = [
        "0 raft: Node at 10.0.0.2:8300 [Follower] entering Follower state",
        "0.3 consul: New leader elected: one",
    ];
    assert_eq!(nodes(&[&leads, &follows]), ["10.0.0.1:8300", "10.0.0.2:8300"]);
    assert_eq!(told(&[&follows]), ["one leads"]);
    let lost = "30 raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8300";
    assert_eq!(nodes(&[&[follows[0], follows[1], lost]]), ["10.0.0.2:8300", "10.0.0.1:8300"]);
    let perhaps_the_same = "40 consul: New leader elected: three";
    assert_eq!(nodes(&[&[follows[0], lost, perhaps_the_same]]), ["10.0.0.2:8300", "10.0.0.1:8300"]);
}

#[test]
fn a_line_about_another_subject_can_name_the_leader() {
    let nats = "0 RAFT [Ab12 - S-R3F-x] Stepping down from leader, detected higher term: 8 vs 7";
    assert_eq!(told(&[&[nats]])[0], "Ab12 leads term 7 until here");
    let ratis = "0 VoteContext: om2@group-1-FOLLOWER: reject PRE_VOTE from om3: this server is a follower and still has a valid leader om1";
    assert_eq!(told(&[&[ratis]]), ["om1 leads"]);
}

#[test]
fn a_second_leader_of_a_term_is_not_shown_as_a_follower() {
    let second =
        ["1 b2 became follower at term 1", "5 b2 became leader at term 2", "20 peer c3 became active"];
    let (trace, _) = read(&[&[A_LEADS], &second]);
    let timeline = &trace.timelines[0];
    assert_eq!(timeline.bars[1].status_at(timeline.span.from_us + 10_000_000), Status::Unknown);
}

#[test]
fn the_answer_counts_the_complaining_members_that_it_does_not_name() {
    for (count, ending) in [
        (5, "a5 gets no response from b5."),
        (7, "2 more members get no response from at least one other member."),
    ] {
        let log = |number| {
            [
                format!("1 a{number} became candidate at term 3"),
                format!("1 a{number} [logterm: 2, index: 9] sent MsgVote request to b{number} at term 3"),
                format!("3 a{number} became candidate at term 4"),
            ]
        };
        let logs: Vec<_> = (1..=count).map(log).collect();
        let lines: Vec<_> = logs.iter().map(|log| log.each_ref().map(String::as_str)).collect();
        let said = said(&lines.iter().map(|lines| &lines[..]).collect::<Vec<_>>());
        assert!(said.ends_with(ending), "{said}");
    }
}

#[test]
fn a_quiet_leader_does_not_prove_that_a_member_ran_just_before_its_restart() {
    let leader = ["0 a1 switched to configuration voters=(161 178)", A_LEADS, "70 etcdserver: compacted"];
    let follower = [
        "0.1 raft.node: b2 elected leader a1 at term 2",
        "60 newRaft b2 [peers: [], term: 2, commit: 9, applied: 9, lastindex: 9, lastterm: 2]",
        "60.1 raft.node: b2 elected leader a1 at term 2",
    ];
    let (trace, _) = read(&[&leader, &follower]);
    let timeline = &trace.timelines[0];
    let bar = timeline.bars.iter().find(|bar| trace.name(bar.node) == "b2").unwrap();
    let status_at = |seconds: u64| {
        let time_us = timeline.span.from_us + seconds * 1_000_000;
        bar.stretches.iter().find(|stretch| time_us < stretch.span.until_us).unwrap().status
    };
    // The leader would have noticed an earlier stop.
    assert_eq!(status_at(57), Status::Follows);
    assert_eq!(status_at(59), Status::Unknown);
}

#[test]
fn a_member_that_starts_late_belongs_to_the_same_recovery() {
    const STATE: &str = "[peers: [], term: 1, commit: 9, applied: 9, lastindex: 9, lastterm: 1]";
    let is_left_behind = |start_s: u32| {
        let first = [
            "0 forcing restart of member a1".to_owned(),
            format!("0 newRaft a1 {STATE}"),
            "1 a1 became leader at term 2".to_owned(),
            format!("{} a1 became follower at term 3", start_s + 61),
        ];
        let late = [
            format!("{start_s} forcing restart of member b2"),
            format!("{start_s} newRaft b2 {STATE}"),
            format!("{} b2 became candidate at term 3", start_s + 60),
            format!("{}.01 b2 became leader at term 3", start_s + 60),
        ];
        let (trace, _) = read(&[&first.each_ref().map(String::as_str), &late.each_ref().map(String::as_str)]);
        assert_eq!(trace.elections().len(), 2);
        matches!(trace.elections()[1].replaced, Some((_, Reason::LeftBehind)))
    };
    assert!(!is_left_behind(30));
    // After more than an hour, it is another recovery, which has started a second cluster.
    assert!(is_left_behind(4_000));
}
