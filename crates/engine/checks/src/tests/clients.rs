//! Tests the checks of responses to clients and of the nodes' data: each violation is found, and correct runs
//! pass.

use std::collections::BTreeMap;

use recraft_protocol::machine::{Command, Operation, Response};
use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::types::{ClientId, ClusterId, NodeId};

use super::*;

pub(super) fn get(key: &str) -> Operation {
    Operation::Get { key: key.into() }
}

pub(super) fn put(key: &str, value: &str) -> Operation {
    Operation::Put { key: key.into(), value: value.into() }
}

pub(super) fn append(key: &str, value: &str) -> Operation {
    Operation::Append { key: key.into(), value: value.into() }
}

fn swap(key: &str, expected: &str, value: &str) -> Operation {
    Operation::CompareAndSet { key: key.into(), expected: Some(expected.into()), value: value.into() }
}

fn value(value: &str) -> Response {
    Response::Value(Some(value.into()))
}

/// Clients with one request each at a time. Every call is the next event.
struct Clients {
    checker: Checker,
    asked: BTreeMap<u32, (u64, Operation)>,
    seq: u64,
}

impl Clients {
    fn new() -> Self {
        Self { checker: Checker::default(), asked: BTreeMap::new(), seq: 0 }
    }

    fn asks(&mut self, client: u32, operation: Operation) -> &mut Self {
        self.seq += 1;
        let nth = self.asked.get(&client).map_or(1, |(nth, _)| nth + 1);
        self.checker.asked(ClientId(client), nth, &operation, self.seq);
        self.asked.insert(client, (nth, operation));
        self
    }

    #[expect(clippy::needless_pass_by_value, reason = "reads better where it is called")]
    fn receives(&mut self, client: u32, response: Response) -> &mut Self {
        self.seq += 1;
        let (nth, operation) = self.asked[&client].clone();
        // These tests are only about the responses to clients, so every request counts as committed.
        self.checker.store.carry_out(
            &Payload::Command(Command { client: ClientId(client), seq: nth, operation: operation.clone() }),
            C1,
            &one_cluster(),
            Witness::default(),
        );
        self.checker.answered((ClientId(client), nth), &operation, &response, self.seq, 7);
        self
    }

    fn does(&mut self, client: u32, operation: Operation, response: Response) -> &mut Self {
        self.asks(client, operation).receives(client, response)
    }

    fn linearizable(&self) {
        let found: Vec<_> = self.checker.violations().collect();
        assert!(found.is_empty(), "{found:?}");
    }

    /// Expects exactly one violation, with these events.
    fn contradicted_by(&self, events: &[u64]) {
        let found: Vec<_> = self.checker.violations().map(|v| (v.property, v.events.clone())).collect();
        assert_eq!(found, [(Property::Linearizability, events.to_vec())]);
    }
}

#[test]
fn a_stale_read_is_found_together_with_the_missed_write() {
    let mut clients = Clients::new();
    clients.does(1, put("a", "1"), Response::Done).does(2, get("a"), value("1")).linearizable();
    clients.does(1, put("a", "2"), Response::Done).does(2, get("a"), value("1"));
    clients.contradicted_by(&[1, 2, 5, 6, 7, 8]);
}

#[test]
fn reads_during_a_write_cannot_go_back_to_the_old_value() {
    let mut early = Clients::new();
    early.asks(1, put("a", "1")).does(2, get("a"), Response::Value(None)).does(2, get("a"), value("1"));
    early.receives(1, Response::Done).linearizable();
    let mut back = Clients::new();
    back.asks(1, put("a", "1")).does(2, get("a"), value("1")).does(2, get("a"), Response::Value(None));
    back.contradicted_by(&[1, 4, 5]);
}

#[test]
fn a_read_reveals_lost_and_duplicated_appends() {
    let two = || {
        let mut clients = Clients::new();
        clients.does(1, append("a", "x;"), Response::Done).does(2, append("a", "y;"), Response::Done);
        clients
    };
    two().does(3, get("a"), value("x;y;")).linearizable();
    two().does(3, get("a"), value("y;")).contradicted_by(&[1, 2, 3, 4, 5, 6]);
    two().does(3, get("a"), value("x;y;y;")).contradicted_by(&[1, 2, 3, 4, 5, 6]);
}

#[test]
fn a_request_without_a_response_takes_effect_at_most_once() {
    let late = || {
        let mut clients = Clients::new();
        clients.asks(1, append("a", "x")).does(2, get("a"), Response::Value(None));
        clients.does(2, put("a", "y"), Response::Done);
        clients
    };
    late().does(2, get("a"), value("yx")).does(2, get("a"), value("yx")).linearizable();
    late().does(2, get("a"), value("y")).does(2, get("a"), value("yx")).linearizable();
    late().does(2, get("a"), value("yxx")).contradicted_by(&[1, 4, 5, 6, 7]);
}

#[test]
fn two_successful_compare_and_sets_on_the_same_value_are_found() {
    let both = |second: Response| {
        let mut clients = Clients::new();
        clients.does(1, put("a", "0"), Response::Done);
        clients.asks(1, swap("a", "0", "1")).asks(2, swap("a", "0", "2"));
        clients.receives(1, Response::Done).receives(2, second);
        clients
    };
    both(Response::Unchanged(Some("1".into()))).linearizable();
    both(Response::Done).contradicted_by(&[1, 2, 3, 4, 5, 6]);
}

#[test]
fn deleting_a_key_does_not_affect_other_keys() {
    let mut clients = Clients::new();
    clients.does(1, put("a", "1"), Response::Done).does(1, put("b", "2"), Response::Done);
    clients.does(1, Operation::Delete { key: "a".into() }, Response::Done);
    clients.does(1, get("a"), Response::Value(None)).does(1, get("b"), value("2")).linearizable();
    clients.does(1, get("a"), value("1")).contradicted_by(&[1, 2, 5, 6, 11, 12]);
}

#[test]
fn a_superseded_request_may_still_take_effect() {
    let mut clients = Clients::new();
    clients.does(1, put("a", "1"), Response::Done).does(2, put("a", "2"), Response::Superseded);
    clients.does(3, get("a"), value("1")).does(3, get("a"), value("2")).linearizable();
}

#[test]
fn checks_of_a_key_continue_after_a_violation() {
    let mut clients = Clients::new();
    clients.does(1, get("a"), value("ghost")).does(1, get("a"), value("1")).does(1, get("a"), value("1"));
    clients.contradicted_by(&[1, 2]);
    clients.does(1, get("a"), value("2"));
    assert_eq!(clients.checker.violations().count(), 2);
}

#[test]
fn too_many_concurrent_requests_are_not_a_violation() {
    let mut clients = Clients::new();
    for client in 0..9 {
        clients.asks(client, append("a", &client.to_string()));
    }
    clients.receives(8, Response::Done);
    assert_eq!(clients.checker.histories_given_up(), 1);
    for client in 0..8 {
        clients.receives(client, Response::Done);
    }
    clients.does(1, get("a"), value("anything")).linearizable();
    clients.does(1, get("a"), value("something else"));
    clients.contradicted_by(&[7, 8, 17, 18, 21, 22]);
}

fn command(client: u32, seq: u64, operation: Operation) -> Payload {
    Payload::Command(Command { client: ClientId(client), seq, operation })
}

impl FakeNode {
    /// Commits and applies the whole log, and sets the data of the node.
    fn with_data(mut self, data: &[(&str, &str)]) -> Self {
        self.commit = self.log.last().index;
        self.applied = self.commit;
        self.data = data.iter().map(|&(key, value)| (key.into(), value.into())).collect();
        let how = CommitEvidence::ToldBy(NodeId(9));
        self.observations = vec![Observation::Committed { index: self.commit, how }];
        self
    }
}

fn appended_twice() -> FakeNode {
    node(1, 1).entry(1, command(1, 1, append("a", "x"))).entry(1, command(1, 1, append("a", "x")))
}

#[test]
fn a_command_that_takes_effect_twice_is_found() {
    Bench::all(&[appended_twice().with_data(&[("a", "x")])]).finds_nothing();
    let bench = Bench::all(&[node(1, 1), appended_twice().with_data(&[("a", "xx")])]);
    bench.finds(Property::ExactlyOnce);
    assert_eq!(bench.checker.first_violation().map(|v| &v.events[..]), Some(&[2][..]));
}

#[test]
fn a_node_whose_data_lacks_a_committed_write_is_found() {
    let wrote = || node(1, 1).entry(1, command(1, 1, put("a", "1"))).entry(1, command(2, 1, put("b", "2")));
    let first = wrote().with_data(&[("a", "1"), ("b", "2")]);
    Bench::all(&[node(1, 1), first.clone(), FakeNode { node: NodeId(2), ..first.clone() }]).finds_nothing();
    let other = FakeNode { node: NodeId(2), ..wrote().with_data(&[("a", "1")]) };
    let before = node(2, 1);
    Bench::all(&[node(1, 1), first.clone(), before, other.clone()]).finds(Property::NothingLost);
    // The same for a node that gets all its data at once.
    Bench::all(&[first, other]).finds(Property::NothingLost);
}

#[test]
fn the_data_of_a_node_must_match_its_applied_entries() {
    let one = || node(1, 1).entry(1, command(1, 1, append("a", "x")));
    let two = || one().entry(1, command(1, 2, append("a", "y")));
    let ahead = two().with_data(&[("a", "xy")]);
    let behind = |data| {
        let node = FakeNode { node: NodeId(2), ..one().with_data(data) };
        Bench::all(&[super::node(1, 1), ahead.clone(), super::node(2, 1), node])
    };
    behind(&[("a", "x")]).finds_nothing();
    behind(&[("a", "xy")]).finds(Property::NothingLost);
}

#[test]
fn a_command_repeated_in_a_subcluster_has_no_second_effect() {
    let parent = node(1, 1).entry(1, command(1, 1, append("a", "x"))).with_data(&[("a", "x")]);
    let crossed = FakeNode { observations: Vec::new(), ..parent.clone() }.entry(1, split());
    let crossed = crossed.moved_to(Some(2), low());
    let then = |value: &str| {
        let mut then = FakeNode { observations: Vec::new(), ..crossed.clone() };
        let first = LogId { at: EpochTerm::new(1, 0), index: 3 };
        then.log.push(Arc::new(Entry { id: first, payload: command(1, 1, append("a", "x")) }));
        Bench::all(&[
            parent.clone(),
            FakeNode { applied: 2, ..crossed.clone() },
            then.with_data(&[("a", value)]),
        ])
    };
    then("x").finds_nothing();
    then("xx").finds(Property::ExactlyOnce);
}

#[test]
fn an_acknowledged_write_that_is_not_committed_is_found() {
    let mut bench = bench();
    let asked = (ClientId(1), 1);
    bench.checker.asked(asked.0, asked.1, &put("a", "1"), 1);
    bench.show(&node(1, 1).entry(1, command(2, 1, put("b", "1"))).with_data(&[("b", "1")]));
    bench.checker.answered(asked, &put("a", "1"), &Response::Done, 3, 7);
    bench.finds(Property::NothingLost);
}

#[test]
fn a_node_with_the_wrong_outcome_of_a_merge_is_found() {
    let aborted = ConfigEntry::MergeAbort { txid: TxId(1), reason: AbortReason::Cancelled };
    let reporter =
        node(1, 1).with_observation(Observation::ConfigurationCommitted { id: id(1, 1), entry: aborted });
    let decision = MergeDecision {
        txid: TxId(1),
        into: ClusterId(4),
        epoch: 1,
        participants: Vec::new(),
        members: NodeSet::from([1, 2]),
        ranges: KeyRanges::everything(),
    };
    let with_outcome =
        |outcome| FakeNode { outcomes: [(TxId(1), outcome)].into_iter().collect(), ..node(2, 1) };
    let other = with_outcome(Outcome::Committed(Arc::new(decision)));
    Bench::all(&[reporter.clone(), other]).finds(Property::TwoPhaseAgreement);
    Bench::all(&[reporter, with_outcome(Outcome::Aborted(AbortReason::Cancelled))]).finds_nothing();
}

#[test]
fn a_violation_lists_the_contradicting_events() {
    let voted = |to| Observation::VoteGranted { to: NodeId(to), at: EpochTerm::new(0, 1) };
    let refused = Observation::ConfigurationUndone { id: id(1, 1) };
    let one = node(1, 1).with_observation(refused.clone()).with_observation(voted(2));
    let other = node(1, 1).with_observation(refused).with_observation(voted(3));
    let bench = Bench::all(&[node(1, 0), one, other]);
    assert_eq!(bench.checker.first_violation().map(|v| &v.events[..]), Some(&[3, 5][..]));
}
