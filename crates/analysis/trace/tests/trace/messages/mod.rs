//! The rules on messages alone: what they prove, and what a safe program may do without a verdict.

mod explanations;
mod progress;

use recraft_trace::event::{MessageId, Node, Operation, Request, Response};
use recraft_trace::rules::{Outcome, Rule, broken, check, suspected};
use recraft_trace::wire::{Envelope, Recorder};
use recraft_trace::words::messages::{said, unclear};
use recraft_trace::{Source, Trace};
use serde_json::{Value, json};

use crate::story::open;

/// Three nodes. Node 0 is leader of term 1, with the vote of node 1.
struct Net {
    recorder: Recorder,
    /// What the program adds to each index.
    shift: i64,
}

impl Net {
    fn of(nodes: usize) -> Self {
        Self { recorder: Recorder::new((0..nodes).map(|node| format!("n{node}").into()).collect()), shift: 0 }
    }

    fn without_leader() -> Self {
        Self::of(3)
    }

    fn shifted(shift: i64) -> Self {
        let mut net = Self { shift, ..Self::without_leader() };
        net.elect(0, 1, 1, (0, 0));
        net
    }

    fn new() -> Self {
        Self::shifted(0)
    }

    fn send(&mut self, from: u32, to: u32, mut body: Value) -> MessageId {
        body["msg_id"] = self.recorder.trace().messages().len().into();
        self.recorder.send(Node(from), Node(to), &Envelope::of_maelstrom(&body), &body)
    }

    fn deliver(&mut self, id: MessageId) -> MessageId {
        self.recorder.deliver(id);
        id
    }

    /// Delivers a request, and sends its response.
    fn answer(&mut self, request: MessageId, term: u64, ok: bool) -> MessageId {
        self.deliver(request);
        let message = self.recorder.trace().message(request);
        let (from, to) = (message.to.unwrap().0, message.from.unwrap().0);
        self.send(from, to, json!({ "type": "res", "in_reply_to": request.0, "term": term, "ok": ok }))
    }

    fn ask(&mut self, from: u32, to: u32, term: u64, (last, last_term): (i64, u64)) -> MessageId {
        self.send(
            from,
            to,
            json!({ "type": "ballot", "term": term, "lastIndex": last + self.shift, "lastTerm": last_term }),
        )
    }

    fn elect(&mut self, candidate: u32, voter: u32, term: u64, last: (i64, u64)) {
        let request = self.ask(candidate, voter, term, last);
        let vote = self.answer(request, term, true);
        self.deliver(vote);
    }

    fn append(
        &mut self,
        (from, to): (u32, u32),
        term: u64,
        previous: (i64, u64),
        terms: &[u64],
        commit: i64,
    ) -> MessageId {
        let entries: Vec<Value> = terms.iter().map(|term| json!({ "term": term })).collect();
        let (index, commit) = (previous.0 + self.shift, commit + self.shift);
        self.send(from, to, json!({ "type": "x", "term": term, "prevIdx": index, "prevTerm": previous.1, "log": entries, "commit": commit }))
    }

    /// A heartbeat that is accepted.
    fn heartbeat(&mut self, link: (u32, u32), term: u64) {
        let request = self.append(link, term, (0, 0), &[], 0);
        let response = self.answer(request, term, true);
        self.deliver(response);
    }

    const fn wait(&mut self, time_ms: u64) {
        self.recorder.now_us += time_ms * 1_000;
    }

    /// The trace as it is read from its file. This also checks its story.
    fn reread(&self) -> Trace {
        let mut file = Vec::new();
        self.recorder.write(usize::MAX, &mut file).unwrap();
        open(&[Source { name: "trace", text: &String::from_utf8(file).unwrap() }]).unwrap()
    }

    /// The leader of term 1 learns that node 1 has so many entries.
    fn replicate(&mut self, count: usize) {
        let request = self.append((0, 1), 1, (0, 0), &vec![1; count], 0);
        let response = self.answer(request, 1, true);
        self.deliver(response);
    }

    /// The broken rules and the questions. The file must give the same trace.
    fn verdicts(&mut self) -> (Vec<Rule>, Vec<Rule>) {
        let findings = self.recorder.findings();
        let read = self.reread();
        let trace = self.recorder.trace();
        assert_eq!(
            (read.events(), read.messages(), check(&read)),
            (trace.events(), trace.messages(), findings.clone())
        );
        (broken(&findings).map(|it| it.rule).collect(), suspected(&findings).map(|it| it.rule).collect())
    }

    fn breaks(&mut self, rules: &[Rule]) {
        assert_eq!(self.verdicts(), (rules.to_vec(), Vec::new()));
    }

    fn client(&mut self, id: &str, operation: Operation) {
        let request = Request { client: "c".into(), id: id.into(), key: Some("k".into()), operation };
        self.recorder.request(Node(0), request);
    }

    fn read(&mut self, id: &str, value: &str) {
        self.client(id, Operation::Read);
        let response =
            Response { client: "c".into(), id: id.into(), ok: Some(true), value: Some(Some(value.into())) };
        self.recorder.response(Node(0), response);
    }
}

#[test]
fn a_cut_log_is_proved_by_three_messages_with_the_indexes_of_the_program() {
    for shift in [-1, 0, 1] {
        let mut net = Net::shifted(shift);
        let late = net.append((0, 1), 1, (0, 0), &[1], 0);
        net.replicate(3);
        net.answer(late, 1, true);
        net.breaks(&[]);
        net.ask(1, 2, 2, (1, 1));
        net.breaks(&[Rule::AcknowledgedStays]);
        let findings = net.recorder.findings();
        let (trace, broken) = (net.recorder.trace(), broken(&findings).next().unwrap());
        let (one, three) = (1 + shift, 3 + shift);
        assert_eq!(
            broken.what,
            format!("n1 had acknowledged entry {three}, but now its log ends with entry {one}.")
        );
        assert_eq!(
            broken.events.iter().map(|event| said(trace, *event)).collect::<Vec<_>>(),
            [
                format!("n1 acknowledges entries up to {three} to n0"),
                format!("n1 receives an older AppendEntries from n0, which ends with entry {one}"),
                format!("n1 asks n2 for a vote in term 2, with a log that ends with entry {one}"),
            ]
        );
        let follower = |event: usize| trace.state(event).nodes[1].clone();
        assert_eq!(
            (follower(broken.at() - 1).log.last(), follower(broken.at()).log.last()),
            (Some(3), Some(1))
        );
        assert_eq!(follower(broken.at()).commit, None);
    }
}

#[test]
fn a_later_leader_may_cut_a_log() {
    let mut net = Net::new();
    net.replicate(3);
    net.elect(2, 0, 2, (3, 1));
    let unanswered = net.append((2, 1), 2, (0, 0), &[2], 0);
    net.deliver(unanswered);
    net.ask(1, 2, 3, (1, 2));
    net.breaks(&[]);
}

#[test]
fn a_request_that_is_sent_again_and_a_response_that_is_written_late_show_the_past() {
    let mut net = Net::new();
    net.replicate(2);
    net.ask(0, 2, 1, (0, 0));
    let slow = net.append((0, 1), 1, (2, 1), &[1], 2);
    net.deliver(slow);
    net.ask(1, 2, 2, (3, 1));
    net.send(1, 0, json!({ "type": "res", "in_reply_to": slow.0, "term": 1, "ok": true }));
    net.append((0, 1), 1, (2, 1), &[], 0);
    net.breaks(&[]);
}

#[test]
fn a_late_response_in_a_log_of_maelstrom_is_no_decreasing_term() {
    let text = r#"{"src":"n1","dest":"n2","body":{"type":"append_entries","msg_id":1,"term":1,"prev_log_index":0,"entries":[]}}
{"src":"n2","dest":"n3","body":{"type":"request_vote","msg_id":1,"term":2,"last_log_index":0,"last_log_term":0}}
{"src":"n2","dest":"n1","body":{"type":"append_entries_res","in_reply_to":1,"term":1,"success":true}}
{"src":"n2","dest":"n1","body":{"type":"append_entries_res","in_reply_to":2,"term":1,"success":true}}"#;
    let findings = check(&open(&[Source { name: "log", text }]).unwrap());
    let term = findings.iter().find(|finding| finding.rule == Rule::TermNeverDecreases).unwrap();
    assert_eq!((broken(&findings).count(), &term.outcome), (0, &Outcome::Unknown));
}

#[test]
fn a_vote_counts_in_the_term_of_its_request() {
    for is_paired in [true, false] {
        let mut net = Net::new();
        let request = net.ask(2, 1, 2, (0, 0));
        net.deliver(request);
        let paired = is_paired.then_some(request.0);
        let vote =
            net.send(1, 2, json!({ "type": "vote_res", "in_reply_to": paired, "term": 1, "granted": true }));
        net.deliver(vote);
        net.append((2, 1), 2, (0, 0), &[], 0);
        net.breaks(&[]);
    }
}

#[test]
fn two_votes_give_two_leaders() {
    let mut net = Net::new();
    net.replicate(1);
    net.elect(2, 1, 1, (0, 0));
    net.append((2, 1), 1, (0, 0), &[], 0);
    net.breaks(&[Rule::OneVote, Rule::OneLeader]);
}

#[test]
fn a_request_for_votes_is_no_vote_until_the_node_leads() {
    let mut net = Net::new();
    net.elect(2, 1, 2, (0, 0));
    net.elect(1, 0, 2, (0, 0));
    assert_eq!(net.verdicts(), (vec![], vec![Rule::OneVote]));
    net.append((1, 0), 2, (0, 0), &[], 0);
    net.breaks(&[Rule::OneVote]);
}

#[test]
fn a_pre_vote_is_no_vote_under_any_flag() {
    for flag in ["PreVote", "is_pre", "dry_run"] {
        let mut net = Net::new();
        let request =
            net.send(2, 1, json!({ "type": "ballot", "term": 1, "lastIndex": 0, "lastTerm": 0, flag: true }));
        net.answer(request, 1, true);
        net.breaks(&[]);
    }
}

#[test]
fn a_restart_may_lose_only_what_the_node_has_not_promised() {
    let mut net = Net::new();
    net.replicate(1);
    net.append((0, 1), 1, (1, 1), &[1], 0);
    net.ask(2, 1, 2, (0, 0));
    for node in [0, 1, 2].map(Node) {
        net.recorder.crash(node);
        net.recorder.restart(node);
    }
    net.elect(0, 2, 2, (1, 1));
    net.breaks(&[]);
    net.ask(1, 2, 3, (0, 0));
    net.breaks(&[Rule::AcknowledgedStays]);
}

#[test]
fn a_leader_needs_delivered_votes_of_its_term() {
    let mut net = Net::new();
    let request = net.ask(2, 1, 2, (0, 0));
    let late = net.answer(request, 2, true);
    net.ask(2, 1, 3, (0, 0));
    net.deliver(late);
    net.append((2, 1), 3, (0, 0), &[], 0);
    net.breaks(&[Rule::ElectedByMajority]);
}

#[test]
fn a_vote_for_a_log_that_is_behind_loses_a_committed_entry() {
    let mut net = Net::new();
    net.replicate(1);
    net.append((0, 1), 1, (1, 1), &[], 1);
    net.elect(2, 1, 2, (0, 0));
    net.append((2, 1), 2, (0, 0), &[2], 0);
    net.breaks(&[Rule::UpToDateCandidate, Rule::CommittedStays]);
}

#[test]
fn a_commit_needs_a_delivered_acknowledgement() {
    let mut net = Net::new();
    net.replicate(1);
    let request = net.append((0, 1), 1, (1, 1), &[1], 1);
    net.answer(request, 1, true);
    net.breaks(&[]);
    net.append((0, 1), 1, (2, 1), &[], 2);
    net.breaks(&[Rule::CommittedByMajority]);
}

#[test]
fn an_entry_of_an_earlier_term_is_safe_only_on_all_nodes() {
    for (followers, rules) in [(&[1][..], &[Rule::CommitsOwnTerm][..]), (&[1, 2], &[])] {
        let mut net = Net::new();
        net.append((0, 1), 1, (0, 0), &[1], 0);
        net.elect(0, 1, 3, (1, 1));
        for &follower in followers {
            let request = net.append((0, follower), 3, (0, 0), &[1], 0);
            let response = net.answer(request, 3, true);
            net.deliver(response);
        }
        net.append((0, 1), 3, (1, 1), &[], 1);
        net.breaks(rules);
    }
}

#[test]
fn entries_are_refused_from_an_old_leader() {
    let mut net = Net::new();
    let old = net.append((0, 1), 1, (0, 0), &[1], 0);
    net.elect(2, 1, 2, (0, 0));
    net.answer(old, 2, true);
    net.breaks(&[Rule::RefusesOldLeader]);
}

#[test]
fn what_a_safe_program_may_do_is_a_question() {
    let mut net = Net::new();
    net.replicate(2);
    let heartbeat = net.append((0, 2), 1, (2, 1), &[], 0);
    net.answer(heartbeat, 1, true);
    let next = net.append((0, 1), 1, (2, 1), &[1], 0);
    net.answer(next, 1, false);
    assert_eq!(net.verdicts(), (vec![], vec![Rule::ChecksPreviousEntry, Rule::AcknowledgedStays]));
    let entries = net.append((0, 2), 1, (2, 1), &[1], 0);
    net.answer(entries, 1, true);
    assert_eq!(net.verdicts().0, [Rule::ChecksPreviousEntry]);
}

#[test]
fn a_snapshot_explains_a_refusal_and_an_unknown_entry() {
    let mut net = Net::new();
    net.replicate(3);
    let heartbeat = net.append((0, 1), 1, (3, 1), &[], 3);
    net.answer(heartbeat, 1, true);
    let old = net.append((0, 1), 1, (1, 1), &[1], 0);
    net.answer(old, 1, false);
    let snapshot =
        net.send(0, 2, json!({ "type": "InstallSnapshot", "Term": 1, "LastIndex": 3, "LastTerm": 1 }));
    net.deliver(snapshot);
    let next = net.append((0, 2), 1, (3, 1), &[1], 3);
    net.answer(next, 1, true);
    net.breaks(&[]);
}

#[test]
fn a_node_that_got_an_unknown_message_is_judged_only_as_a_leader() {
    let mut net = Net::new();
    net.replicate(2);
    let unknown = net.send(0, 1, json!({ "type": "append", "term": 1, "prevIndex": 0, "entries": "AAAA" }));
    net.deliver(unknown);
    net.ask(1, 2, 2, (0, 0));
    net.breaks(&[]);
    assert!(unclear(net.recorder.trace()).is_some_and(|text| text.ends_with("checked for n0, n1.")));
    net.append((1, 2), 1, (0, 0), &[], 0);
    net.breaks(&[Rule::OneLeader]);
}

#[test]
fn a_last_index_of_0_can_mean_an_empty_log_and_the_first_entry() {
    let mut net = Net::new();
    net.shift = -1;
    net.replicate(3);
    net.ask(1, 2, 2, (3, 1));
    net.breaks(&[]);
}

#[test]
fn reads_must_agree_on_the_order_of_writes() {
    let mut net = Net::new();
    net.client("1", Operation::Write("a".into()));
    net.client("2", Operation::Write("b".into()));
    net.read("3", "b");
    net.read("4", "a");
    net.breaks(&[]);
    net.read("5", "b");
    net.breaks(&[Rule::ReadsSeeWrites]);
    let mut net = Net::new();
    net.read("1", "a");
    net.breaks(&[Rule::ReadsSeeWrites]);
}

#[test]
fn each_entry_is_kept_once_and_a_follower_gets_all() {
    let mut net = Net::new();
    net.replicate(100);
    let again = net.append((0, 2), 1, (0, 0), &[1; 100], 0);
    net.answer(again, 1, true);
    let trace = net.recorder.trace();
    assert_eq!((trace.message(again).count(), trace.message(again).entries.as_deref()), (100, Some(&[][..])));
    assert_eq!(trace.last_state().nodes[2].log.entries().count(), 100);
}

#[test]
fn the_leaders_of_a_recording_follow_its_new_events() {
    let mut net = Net::new();
    assert_eq!(net.recorder.trace().elections().len(), 1);
    net.elect(2, 1, 2, (0, 0));
    assert_eq!(net.recorder.trace().elections().len(), 2);
}
