//! The sentences that name a cause. Each has a run in which it is true, and a near one in which it must not appear.

use recraft_trace::Reason;
use recraft_trace::event::{Node, NodeSet, Operation, Response};
use recraft_trace::rules::{Rule, broken};
use recraft_trace::wire::Missing;
use recraft_trace::words::waiting::waiting;
use recraft_trace::words::{cause, leaders};
use serde_json::json;

use super::Net;

impl Net {
    fn at_the_end(&self) -> String {
        waiting(&self.reread(), &|_| "then".into()).join(" ")
    }

    /// The trace goes on for so long.
    fn ends_after(&mut self, time_ms: u64) -> String {
        self.wait(time_ms);
        self.send(2, 2, json!({ "type": "read", "key": 1 }));
        self.at_the_end()
    }

    fn why_no_leader(&self) -> String {
        let trace = self.reread();
        leaders::no_progress(&trace, trace.gaps().last().unwrap()).unwrap()
    }

    fn why_replaced(&mut self) -> Option<Reason> {
        self.elect(1, 2, 2, (0, 0));
        self.heartbeat((1, 2), 2);
        self.reread().elections().last()?.replaced.map(|(_, reason)| reason)
    }

    fn cause(&mut self, rule: Rule) -> &'static str {
        let findings = self.recorder.findings();
        cause(self.recorder.trace(), broken(&findings).find(|broken| broken.rule == rule).unwrap())
    }

    fn reboot(&mut self, node: u32) {
        self.recorder.crash(Node(node));
        self.recorder.restart(Node(node));
    }
}

#[test]
fn nothing_arrived_only_if_heartbeats_were_missing() {
    let following = || {
        let mut net = Net::new();
        for _ in 0..3 {
            net.wait(100);
            net.heartbeat((0, 1), 1);
        }
        net
    };
    let mut heard = following();
    heard.wait(95);
    heard.append((0, 1), 1, (0, 0), &[], 0);
    assert_eq!(heard.why_replaced(), None);
    let mut paused = following();
    paused.wait(300);
    assert_eq!(paused.why_replaced(), Some(Reason::Unreachable));
    let mut lost = following();
    for _ in 0..2 {
        let heartbeat = lost.append((0, 1), 1, (0, 0), &[], 0);
        lost.recorder.lose(heartbeat);
    }
    assert_eq!(lost.why_replaced(), Some(Reason::Unreachable));
    let mut stopped = following();
    stopped.recorder.crash(Node(0));
    assert_eq!(stopped.why_replaced(), Some(Reason::Stopped));
}

#[test]
fn a_lock_is_suspected_only_in_a_running_node_that_is_silent_for_long() {
    let asked = || {
        let mut net = Net::new();
        for _ in 0..3 {
            let heartbeat = net.append((0, 1), 1, (0, 0), &[], 0);
            net.deliver(heartbeat);
        }
        net
    };
    let fact = "Since then, n1 has received 3 requests, and has not answered any.";
    assert_eq!(asked().ends_after(1_000), format!("{fact} Check whether it waits for a lock."));
    assert_eq!(asked().ends_after(4), "");
    let mut crashed = asked();
    crashed.recorder.crash(Node(1));
    assert_eq!(crashed.ends_after(1_000), "At the end, n1 is down.");
    let mut restarted = asked();
    restarted.reboot(1);
    assert_eq!(restarted.ends_after(1_000), "");
    let mut active = asked();
    active.wait(1_000);
    active.ask(1, 2, 2, (0, 0));
    assert_eq!(active.at_the_end(), fact);
}

#[test]
fn a_leader_waits_for_a_majority_only_if_the_entry_is_not_just_on_its_way() {
    let waits = "n0 waits for a majority for entry 1. It knows of a copy only on n0.";
    let mut net = Net::new();
    let request = net.append((0, 1), 1, (0, 0), &[1], 0);
    assert_eq!(net.ends_after(4), "");
    let mut lost = Net { recorder: net.recorder.clone(), shift: 0 };
    lost.recorder.lose(request);
    assert_eq!(lost.at_the_end(), waits);
    assert_eq!(net.ends_after(300), waits);
}

#[test]
fn a_missing_commit_is_named_only_if_there_was_time_and_a_right_to_commit() {
    let mut net = Net::new();
    net.replicate(1);
    assert_eq!(net.ends_after(4), "");
    assert_eq!(
        net.ends_after(300),
        "A majority has acknowledged entry 1, but no message of n0 says that it is committed."
    );
    net.elect(0, 1, 2, (1, 1));
    let request = net.append((0, 1), 2, (0, 0), &[1], 0);
    let response = net.answer(request, 2, true);
    assert!(!net.at_the_end().contains("earlier term"));
    net.deliver(response);
    assert_eq!(
        net.ends_after(300),
        "A majority has entry 1, but it is from an earlier term. n0 must wait for an entry of its own term."
    );
}

#[test]
fn a_candidate_is_named_only_if_its_next_step_is_overdue() {
    let mut net = Net::without_leader();
    let request = net.ask(0, 1, 1, (0, 0));
    assert_eq!(net.ends_after(4), "");
    assert_eq!(net.ends_after(300), "n0 waits for votes in term 1. It has 1, and needs 2.");
    let vote = net.answer(request, 1, true);
    net.deliver(vote);
    assert_eq!(net.ends_after(4), "");
    assert_eq!(
        net.ends_after(300),
        "n0 has got the votes of a majority in term 1, but has not sent an AppendEntries."
    );
    net.send(0, 1, json!({ "type": "ping", "term": 1 }));
    assert_eq!(net.at_the_end(), "");
    let mut cut_off = Net::without_leader();
    cut_off.recorder.cut(Node(2), NodeSet(0b11));
    cut_off.ask(2, 0, 1, (0, 0));
    assert_eq!(
        cut_off.at_the_end(),
        "At the end, n2 cannot reach any other node. n2 waits for votes in term 1. It has 1, and needs 2."
    );
}

#[test]
fn only_an_unbroken_series_of_refusals_is_named() {
    let mut net = Net::new();
    for (ok, said) in
        [(false, ""), (false, ""), (false, "Since then, n1 has refused all 3 AppendEntries."), (true, "")]
    {
        let heartbeat = net.append((0, 1), 1, (0, 0), &[], 0);
        net.answer(heartbeat, 1, ok);
        assert_eq!(net.at_the_end(), said);
    }
    for _ in 0..3 {
        let outdated = net.append((0, 1), 1, (0, 0), &[], 0);
        net.answer(outdated, 2, false);
    }
    assert_eq!(net.at_the_end(), "");
}

#[test]
fn no_node_won_only_if_none_got_a_majority() {
    let mut net = Net::without_leader();
    let request = net.ask(0, 1, 1, (0, 0));
    let vote = net.answer(request, 1, true);
    assert_eq!(net.why_no_leader(), "1 election was started, and no node won it.");
    net.deliver(vote);
    assert_eq!(net.why_no_leader(), "1 candidate got the votes of a majority, but no heartbeat followed.");
    net.ask(2, 1, 2, (0, 0));
    assert_eq!(
        net.why_no_leader(),
        "2 elections were started. 1 candidate got the votes of a majority, but no heartbeat followed."
    );
}

#[test]
fn votes_are_split_only_between_candidates_that_are_not_cut_off() {
    for is_connected in [true, false] {
        let mut net = Net::without_leader();
        for term in 1..=2 {
            for request in [net.ask(0, 1, term, (0, 0)), net.ask(1, 0, term, (0, 0))] {
                if is_connected {
                    let refusal = net.answer(request, term, false);
                    net.deliver(refusal);
                }
            }
        }
        assert_eq!(net.why_no_leader().contains("the votes were split"), is_connected);
    }
}

#[test]
fn a_candidate_has_given_up_only_after_a_long_time() {
    for (time_ms, has_given_up) in [(2_000, true), (500, false)] {
        let mut net = Net::without_leader();
        let request = net.ask(0, 1, 1, (0, 0));
        let refusal = net.answer(request, 1, false);
        net.wait(time_ms);
        net.deliver(refusal);
        assert_eq!(net.why_no_leader().contains("did not start another election"), has_given_up);
        assert_eq!(net.why_no_leader().contains("refused to vote for n0"), !has_given_up);
    }
}

#[test]
fn a_shorter_log_is_blamed_on_a_late_message_or_a_restart_only_if_there_was_one() {
    type Step = fn(&mut Net);
    let late: Step = |net| {
        let late = net.append((0, 1), 1, (0, 0), &[1], 0);
        net.answer(late, 1, true);
    };
    let cases: [(Step, &str, &str); 3] = [
        (late, "Usually the node deletes entries because of a late", "Either the late message"),
        (|net| net.reboot(1), "The entry was gone when", "The entry was gone when"),
        (|_| {}, "No late message and no restart", "Usually the node does not compare the logs"),
    ];
    for (step, shorter_log, wrong_vote) in cases {
        let mut net = Net::new();
        net.replicate(3);
        step(&mut net);
        net.ask(1, 2, 2, (1, 1));
        net.elect(2, 1, 3, (1, 1));
        assert!(net.cause(Rule::AcknowledgedStays).starts_with(shorter_log), "{shorter_log}");
        assert!(net.cause(Rule::UpToDateCandidate).starts_with(wrong_vote), "{wrong_vote}");
    }
}

#[test]
fn a_second_vote_is_blamed_on_the_disk_only_after_a_restart() {
    let mut forgets = Net::new();
    forgets.elect(2, 1, 1, (0, 0));
    assert!(forgets.cause(Rule::OneVote).starts_with("Usually the node forgets its vote, although"));
    let mut restarts = Net::new();
    restarts.reboot(1);
    restarts.elect(2, 1, 1, (0, 0));
    assert!(restarts.cause(Rule::OneVote).starts_with("The node forgot its vote when it started again."));
    let mut leads = Net::new();
    leads.heartbeat((0, 1), 1);
    leads.elect(2, 0, 1, (0, 0));
    assert!(leads.cause(Rule::OneVote).starts_with("Usually the node forgets its own vote"));
}

#[test]
fn too_few_votes_are_blamed_on_a_later_term_only_after_a_late_vote() {
    for is_late in [true, false] {
        let mut net = Net::new();
        let request = net.ask(2, 1, 2, (0, 0));
        let vote = net.answer(request, 2, true);
        net.ask(2, 1, 3, (0, 0));
        if is_late {
            net.deliver(vote);
        }
        net.append((2, 1), 3, (0, 0), &[], 0);
        assert_eq!(net.cause(Rule::ElectedByMajority).contains("in a later term"), is_late);
    }
}

#[test]
fn a_wrong_value_is_blamed_on_a_local_read_only_if_it_is_old() {
    for (value, is_old) in [("a", true), ("never written", false)] {
        let mut net = Net::new();
        for id in ["a", "b"] {
            net.client(id, Operation::Write(id.into()));
            net.recorder.response(
                Node(0),
                Response { client: "c".into(), id: id.into(), ok: Some(true), value: None },
            );
        }
        net.read("3", value);
        assert_eq!(net.cause(Rule::ReadsSeeWrites).contains("without asking a majority"), is_old);
    }
}

#[test]
fn the_missing_field_of_a_message_is_named() {
    for (body, missing) in [
        (json!({ "type": "ballot", "RequestingPeerTerm": 2, "lastIndex": 0, "lastTerm": 0 }), None),
        (json!({ "type": "ballot", "epoch": 2, "lastIndex": 0, "lastTerm": 0 }), Some(Missing::Term)),
        (json!({ "type": "append", "term": 1, "prevIndex": 0, "entries": "AAAA" }), Some(Missing::Entries)),
        (json!({ "type": "append", "term": 1, "at": 0, "entries": [{}] }), Some(Missing::PreviousIndex)),
        (json!({ "type": "snapshot", "term": 1, "upTo": 4 }), Some(Missing::SnapshotIndex)),
        (json!({ "type": "vote_reply", "term": 1, "status": 0 }), Some(Missing::Answer)),
        (json!({ "type": "ping", "term": 1 }), Some(Missing::Kind)),
    ] {
        let mut net = Net::new();
        net.send(0, 1, body.clone());
        assert_eq!(net.recorder.missing(), missing, "{body}");
    }
}

#[test]
fn the_term_of_an_entry_is_never_taken_for_that_of_the_sender() {
    for name in ["ConflictTerm", "XTerm", "PeerLastTerm", "LogTerm", "VotedTerm"] {
        let mut net = Net::new();
        let id = net.send(0, 1, json!({ "type": "ballot", name: 2, "lastIndex": 0 }));
        assert_eq!(net.recorder.trace().message(id).term, None, "{name}");
    }
}
