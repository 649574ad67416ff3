//! Logs of several machines show who was leader, when there was none, and which nodes had stopped.

use recraft_trace::event::{Node, Role};
use recraft_trace::rules::{Outcome, check};
use recraft_trace::{Change, Length, Reason, Source, Trace, words};

use crate::story::open;

const N1: &str = "\
2026-12-20 06:58:35.1 I | embed: name = anna
raft2026/12/20 06:58:35 INFO: aaaaaaaaaaaaaaa1 became follower at term 1
raft2026/12/20 06:58:41 INFO: aaaaaaaaaaaaaaa1 became candidate at term 3
raft2026/12/20 06:58:43 INFO: aaaaaaaaaaaaaaa1 became candidate at term 4
raft2026/12/20 06:58:43 INFO: aaaaaaaaaaaaaaa1 became leader at term 4
";
const N2: &str = "\
raft2026/12/20 06:58:36 INFO: bbbbbbbbbbbbbbb2 became candidate at term 2
raft2026/12/20 06:58:36 INFO: bbbbbbbbbbbbbbb2 became leader at term 2
raft2026/12/20 06:58:50 INFO: newRaft bbbbbbbbbbbbbbb2 [peers: [], term: 2, commit: 9, applied: 9, lastindex: 9, lastterm: 2]
";

fn two_machines() -> Trace {
    open(&[Source { name: "first.log", text: N1 }, Source { name: "logs/berta.log", text: N2 }]).unwrap()
}

#[test]
fn nodes_have_the_names_of_their_machines() {
    let names: Vec<String> = two_machines().nodes().iter().map(ToString::to_string).collect();
    assert_eq!(names, ["anna", "berta"]);
}

#[test]
fn a_leader_that_logs_nothing_until_its_restart_has_stopped() {
    let trace = two_machines();
    let all = trace.elections();
    let (_, new) = all.iter().rev().find_map(|election| election.leader).unwrap();
    let old = Node(1);
    assert!(trace.is_silent(old, new));
    assert_eq!(trace.state(new).nodes[1].up, Some(false));
    let end = &trace.state(trace.events().len()).nodes[1];
    assert_eq!((end.up, end.role), (Some(true), Some(Role::Follower)));
}

#[test]
fn a_time_without_a_leader_begins_between_its_last_sign_and_the_first_candidate() {
    let trace = two_machines();
    let gaps = trace.gaps();
    let times: Vec<_> = gaps.iter().map(|gap| (gap.length, gap.until.is_some())).collect();
    // The first candidate comes at 41, the leader at 43, and the last sign of the old one at 36: each in whole seconds.
    assert_eq!(times, [(Some(Length { min_us: 1_000_000, max_us: Some(8_000_000) }), true)]);
}

#[test]
fn a_restart_between_two_votes_explains_the_second_one() {
    let log = "\
000100 VOTE S1 Granting Vote to S2 at T1
000110 PERS S1 restarted, saved state T:1 VF:-1
000120 VOTE S1 Granting Vote to S3 at T1
";
    let trace = open(&[Source { name: "test", text: log }]).unwrap();
    let findings = check(&trace);
    let Outcome::Broken(broken) = &findings[0].outcome else { panic!("{findings:?}") };
    assert_eq!(broken.events, [0, 1, 2]);
    assert!(words::cause(&trace, broken).starts_with("The node forgot its vote when it started again."));
}

#[test]
fn an_entry_that_is_lost_in_a_restart_was_not_on_disk() {
    let log = "\
000100 LEAD S1 Converting to Leader T1
000110 PERS S1 saved log [{<nil> 0} {a 1} {b 1}]
000111 PERS S2 saved log [{<nil> 0} {a 1} {b 1}]
000112 PERS S3 saved log [{<nil> 0} {a 1} {b 1}]
000120 CMIT S1 commitIndex now 2
000130 PERS S2 restarted, saved log [{<nil> 0} {a 1}]
";
    let trace = open(&[Source { name: "test", text: log }]).unwrap();
    let findings = check(&trace);
    let Outcome::Broken(broken) = &findings[0].outcome else { panic!("{findings:?}") };
    assert_eq!(broken.what, "S2 no longer has entry 2, which was committed.");
    assert!(words::cause(&trace, broken).starts_with("The entry was gone when the node started again."));
    assert_eq!(trace.change(5), Change::ShorterLog { from: 2, to: 1 });
    assert_eq!(trace.change(4), Change::Commit(2));
}

#[test]
fn the_reason_for_each_new_leader_is_named() {
    let log = "\
raft2026/12/20 06:58:36 INFO: a1 became leader at term 2
raft2026/12/20 06:58:41 INFO: b2 became candidate at term 3
raft2026/12/20 06:58:41 INFO: a1 became follower at term 3
raft2026/12/20 06:58:41 INFO: b2 became leader at term 3
raft2026/12/20 06:58:55 INFO: b2 sends MsgTimeoutNow to c3 immediately as c3 already has up-to-date log
raft2026/12/20 06:58:55 INFO: c3 became candidate at term 4
raft2026/12/20 06:58:55 INFO: c3 became leader at term 4
raft2026/12/20 06:59:04 INFO: a1 switched to configuration voters=(161 178)
raft2026/12/20 06:59:05 INFO: a1 became candidate at term 5
raft2026/12/20 06:59:05 INFO: a1 became leader at term 5
raft2026/12/20 06:59:06 INFO: a1 became follower at term 5
raft2026/12/20 06:59:08 INFO: b2 became candidate at term 6
raft2026/12/20 06:59:08 INFO: b2 became leader at term 6
raft2026/12/20 06:59:10 INFO: c3 became candidate at term 7
raft2026/12/20 06:59:10 INFO: c3 became leader at term 7
";
    let trace = open(&[Source { name: "etcd.log", text: log }]).unwrap();
    let reasons: Vec<_> = trace.elections().iter().map(|election| election.replaced).collect();
    let expected = [
        None,
        Some((Node(0), Reason::Unreachable)),
        Some((Node(1), Reason::Transferred)),
        Some((Node(2), Reason::Removed)),
        // The old leader had already stepped down.
        None,
        // The request in term 3 has nothing to do with this.
        Some((Node(1), Reason::Unreachable)),
    ];
    assert_eq!(reasons, expected);
}
