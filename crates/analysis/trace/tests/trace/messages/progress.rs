//! The questions about progress. Each has a run that raises it, and runs of a correct program that come close.

use recraft_trace::event::{MessageId, Node};
use recraft_trace::wire::{Stall, questions};
use recraft_trace::words::messages::said;
use serde_json::json;

use super::Net;

impl Net {
    /// The file must give the same questions.
    fn stalls(&mut self) -> Vec<Stall> {
        let found = questions(self.recorder.trace());
        assert_eq!(found, questions(&self.reread()));
        found.iter().map(|question| question.stall).collect()
    }

    /// The first question, and its example.
    fn question(&self) -> Vec<String> {
        let trace = self.recorder.trace();
        let question = questions(trace).remove(0);
        [question.what].into_iter().chain(question.events.iter().map(|event| said(trace, *event))).collect()
    }

    /// Requests of the leader of term 1. Each response takes `latency_ms`, and the next request follows after `pause_ms`.
    fn rounds(&mut self, pace: Pace, ok: bool, mut request: impl FnMut(&mut Self, i64) -> MessageId) {
        for round in 0..pace.rounds {
            let request = request(self, round);
            let response = self.answer(request, 1, ok);
            self.wait(pace.latency_ms);
            self.deliver(response);
            self.wait(pace.pause_ms);
        }
    }

    fn snapshot(&mut self, index: i64, offset: i64) -> MessageId {
        self.send(
            0,
            1,
            json!({ "type": "snapshot", "term": 1, "lastIncludedIndex": index, "offset": offset }),
        )
    }
}

#[derive(Clone, Copy)]
struct Pace {
    rounds: i64,
    latency_ms: u64,
    pause_ms: u64,
}

const USUAL: Pace = Pace { rounds: 25, latency_ms: 1, pause_ms: 100 };
/// The leader has hardly had a chance, or the machine was too slow to tell.
const HARMLESS: [Pace; 3] = [
    Pace { rounds: 6, pause_ms: 900, ..USUAL },
    Pace { pause_ms: 10, ..USUAL },
    Pace { latency_ms: 300, ..USUAL },
];

/// Nodes 0 and 1 replace each other. In each term, the follower accepts heartbeats, and waits after each of them.
fn changes_of_leader(terms: u64, pauses_ms: &[u64]) -> Net {
    let mut net = Net::new();
    for term in 1..=terms {
        let (leader, follower) = if term % 2 == 1 { (0, 1) } else { (1, 0) };
        for pause_ms in pauses_ms {
            net.heartbeat((leader, follower), term);
            net.wait(*pause_ms);
        }
        net.elect(follower, leader, term + 1, (0, 0));
    }
    net
}

#[test]
fn elections_between_punctual_heartbeats_ask_about_the_timer() {
    let mut net = changes_of_leader(3, &[100, 100, 100, 40]);
    assert_eq!(net.stalls(), [Stall::TimerNotRestarted]);
    assert_eq!(
        net.question(),
        [
            "n1 asked for votes only 40 ms after a heartbeat that it had accepted. 3 elections began like this.",
            "n1 receives AppendEntries from n0",
            "n1 sends an acknowledgement to n0",
            "n1 asks n0 for a vote in term 2",
        ]
    );
}

#[test]
fn elections_on_a_busy_machine_do_not_ask_about_the_timer() {
    for (terms, pauses_ms) in [
        (2, &[100, 100, 100, 40][..]),
        // The leader was paused.
        (20, &[100, 100, 100, 400]),
        // The follower was paused. Its timer ran out while heartbeats were waiting.
        (20, &[100, 100, 100, 100, 100, 100, 700, 1]),
        (20, &[100, 100, 100, 100, 100, 100, 100, 100, 100, 700, 1, 1]),
        // Most heartbeats are nearly too late.
        (20, &[100, 100, 290, 290, 290, 300]),
    ] {
        assert_eq!(changes_of_leader(terms, pauses_ms).stalls(), [], "{pauses_ms:?}");
    }
}

/// Nodes 0 and 1 win in turn, and send nothing.
fn silent_winners(terms: u64, vote_ms: u64, silence_ms: u64) -> Net {
    let mut net = Net::without_leader();
    for term in 1..=terms {
        let (candidate, voter) = if term % 2 == 1 { (0, 1) } else { (1, 0) };
        let request = net.ask(candidate, voter, term, (0, 0));
        let vote = net.answer(request, term, true);
        net.wait(vote_ms);
        net.deliver(vote);
        net.wait(silence_ms);
    }
    net
}

#[test]
fn winners_without_a_heartbeat_raise_a_question() {
    let mut net = silent_winners(3, 1, 400);
    assert_eq!(net.stalls(), [Stall::LateFirstHeartbeat]);
    assert_eq!(
        net.question(),
        [
            "n0 won term 1, but sent no heartbeat in the 400 ms until the next election. 2 terms ended like this.",
            "n0 asks n1 for a vote in term 1",
            "n0 receives the vote of n1 for term 1",
            "n0 receives a RequestVote of term 2 from n1",
        ]
    );
}

#[test]
fn winners_that_are_paused_or_overtaken_raise_no_question() {
    assert_eq!(silent_winners(2, 1, 400).stalls(), []);
    assert_eq!(silent_winners(9, 1, 20).stalls(), []);
    assert_eq!(silent_winners(9, 200, 400).stalls(), []);
    let mut quick_at_last = silent_winners(5, 1, 400);
    quick_at_last.elect(2, 1, 6, (0, 0));
    quick_at_last.heartbeat((2, 1), 6);
    assert_eq!(quick_at_last.stalls(), []);
    let mut not_understood = silent_winners(3, 1, 400);
    not_understood.send(0, 1, json!({ "type": "ping", "term": 3 }));
    assert_eq!(not_understood.stalls(), []);
}

/// Node 1 has the first entry, and the leader knows it.
fn with_requests(pace: Pace, ok: bool, request: impl FnMut(&mut Net, i64) -> MessageId) -> Net {
    let mut net = Net::new();
    net.replicate(1);
    net.append((0, 1), 1, (1, 1), &[], 1);
    net.rounds(pace, ok, request);
    net
}

/// Checks that these requests raise the question, but not at a harmless pace. Returns its sentence.
fn raises(stall: Stall, ok: bool, request: fn(&mut Net, i64) -> MessageId) -> String {
    for pace in HARMLESS {
        assert_eq!(with_requests(pace, ok, request).stalls(), [], "{} ms", pace.pause_ms);
    }
    let mut net = with_requests(USUAL, ok, request);
    assert_eq!(net.stalls(), [stall]);
    net.question().remove(0)
}

#[test]
fn a_long_way_back_in_single_steps_raises_a_question() {
    let by_one = |net: &mut Net, round: i64| net.append((0, 1), 1, (60 - round, 1), &[1], 1);
    let mut net = with_requests(USUAL, false, by_one);
    assert_eq!(net.stalls(), [Stall::BacksUpByOne]);
    assert_eq!(
        net.question()[0],
        "After each refusal of n1, n0 went back by only one entry: from entry 60 to entry 36."
    );
    assert_eq!(with_requests(Pace { rounds: 19, ..USUAL }, false, by_one).stalls(), []);
    assert_eq!(with_requests(Pace { pause_ms: 0, ..USUAL }, false, by_one).stalls(), []);
    let by_two = |net: &mut Net, round: i64| net.append((0, 1), 1, (60 - 2 * round, 1), &[1], 1);
    assert_eq!(with_requests(USUAL, false, by_two).stalls(), []);
    let by_a_term = |net: &mut Net, round: i64| {
        net.append((0, 1), 99, (60 - round, (60 - round).unsigned_abs()), &[99], 1)
    };
    assert_eq!(with_requests(USUAL, false, by_a_term).stalls(), []);
}

#[test]
fn a_request_that_is_refused_for_ever_raises_a_question() {
    let same = |net: &mut Net, _| net.append((0, 1), 1, (5, 1), &[1], 1);
    assert_eq!(
        raises(Stall::RepeatsRefused, false, same),
        "n1 refused to continue after entry 5, but n0 asked for the same 25 times."
    );
    let mut accepted_at_last = with_requests(USUAL, false, same);
    accepted_at_last.rounds(Pace { rounds: 1, ..USUAL }, true, same);
    assert_eq!(accepted_at_last.stalls(), []);
    let fixed_heartbeat = |net: &mut Net, _| net.append((0, 1), 1, (0, 0), &[], 1);
    assert_eq!(with_requests(USUAL, false, fixed_heartbeat).stalls(), []);
}

#[test]
fn requests_that_were_all_sent_before_the_first_response_are_one_round() {
    let mut net = Net::new();
    net.replicate(1);
    let mut responses = Vec::new();
    for _ in 0..25 {
        let request = net.append((0, 1), 1, (5, 1), &[1], 1);
        responses.push(net.answer(request, 1, false));
        net.wait(100);
    }
    for response in responses {
        net.deliver(response);
    }
    assert_eq!(net.stalls(), []);
}

#[test]
fn entries_that_are_sent_again_after_their_acknowledgement_raise_a_question() {
    assert_eq!(
        raises(Stall::RepeatsAcknowledged, true, |net, _| net.append((0, 1), 1, (1, 1), &[1], 2)),
        "n1 acknowledged entry 2, but n0 sent it 24 more times."
    );
    let next = |net: &mut Net, round: i64| net.append((0, 1), 1, (1 + round, 1), &[1], 1 + round);
    assert_eq!(with_requests(USUAL, true, next).stalls(), []);
}

#[test]
fn a_commit_index_that_stays_behind_a_majority_raises_a_question() {
    let stays = |net: &mut Net, round: i64| match round {
        0 => net.append((0, 1), 1, (1, 1), &[1], 1),
        _ => net.append((0, 1), 1, (2, 1), &[], 1),
    };
    assert_eq!(
        raises(Stall::CommitStays, true, stays),
        "n0 knew that a majority has entry 2 of its own term. But its next 24 AppendEntries did not commit it."
    );
    let mut late = with_requests(USUAL, true, stays);
    late.append((0, 1), 1, (2, 1), &[], 2);
    assert_eq!(late.stalls(), []);
    let earlier_term = |net: &mut Net, round: i64| match round {
        0 => net.append((0, 1), 2, (1, 1), &[1], 1),
        _ => net.append((0, 1), 2, (2, 1), &[], 1),
    };
    assert_eq!(with_requests(USUAL, true, earlier_term).stalls(), []);
}

#[test]
fn two_of_five_nodes_are_no_reason_to_commit() {
    for (followers, stalls) in [(1, &[][..]), (2, &[Stall::CommitStays])] {
        let mut net = Net::of(5);
        net.rounds(USUAL, true, |net, round| match round < followers {
            true => net.append((0, 1 + round as u32), 1, (0, 0), &[1], 0),
            false => net.append((0, 1), 1, (1, 1), &[], 0),
        });
        assert_eq!(net.stalls(), stalls);
    }
}

#[test]
fn the_same_snapshot_again_and_again_raises_a_question() {
    assert_eq!(
        raises(Stall::RepeatsSnapshot, true, |net, _| net.snapshot(9, 0)),
        "n0 sent the snapshot up to entry 9 to n1 25 times, and got a response each time."
    );
    assert_eq!(with_requests(USUAL, true, |net, round| net.snapshot(9, round)).stalls(), []);
    assert_eq!(with_requests(USUAL, true, |net, round| net.snapshot(9 + round, 0)).stalls(), []);
    let after_a_crash = |net: &mut Net, _| {
        net.recorder.crash(Node(1));
        net.recorder.restart(Node(1));
        net.snapshot(9, 0)
    };
    assert_eq!(with_requests(USUAL, true, after_a_crash).stalls(), []);
}
