//! Tests that every check works. Each check gets made-up nodes that violate its property, and nodes that do
//! not.

mod clients;

use std::sync::Arc;

use recraft_protocol::config::{
    AbortReason, ConfigEntry, Configuration, MergeDecision, Outcome, Participant, SplitPlan, SubCluster,
};
use recraft_protocol::keys::{Key, KeyRange, KeyRanges};
use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::machine::{Command, Machine, Operation, Response};
use recraft_protocol::observation::{Crossing, Leadership, Observation};
use recraft_protocol::snapshot::{Passed, Snapshot};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet, TxId};

use super::lineage::Lineage;
use super::{Checker, NodeView, Property, Witness};

const C1: ClusterId = ClusterId(1);

/// A made-up node for a test.
#[derive(Clone)]
struct FakeNode {
    node: NodeId,
    cluster: Option<ClusterId>,
    at: EpochTerm,
    voted_for: Option<NodeId>,
    leads: bool,
    log: Log,
    commit: Index,
    start: Index,
    applied: Index,
    data: Table<Key, recraft_protocol::value::Value>,
    outcomes: Table<TxId, Outcome>,
    ranges: KeyRanges,
    passed: Table<ClusterId, Arc<Passed>>,
    configs: Vec<(Index, Configuration)>,
    observations: Vec<Observation>,
}

fn node(id: u32, term: u32) -> FakeNode {
    FakeNode {
        node: NodeId(id),
        cluster: Some(C1),
        at: EpochTerm::new(0, term),
        voted_for: None,
        leads: false,
        log: Log::after(LogId::default()),
        commit: 0,
        start: 0,
        applied: 0,
        data: Table::new(),
        outcomes: Table::new(),
        ranges: KeyRanges::everything(),
        passed: Table::new(),
        configs: Vec::new(),
        observations: Vec::new(),
    }
}

fn id(term: u32, index: Index) -> LogId {
    LogId { at: EpochTerm::new(0, term), index }
}

fn write(value: &str) -> Payload {
    let operation = Operation::Put { key: "k".into(), value: value.into() };
    Payload::Command(Command { client: ClientId(1), seq: 1, operation })
}

impl FakeNode {
    fn leading(self) -> Self {
        Self { leads: true, ..self }
    }

    fn voting_for(self, node: u32) -> Self {
        Self { voted_for: Some(NodeId(node)), ..self }
    }

    fn committed(self, commit: Index) -> Self {
        Self { commit, ..self }
    }

    fn with_observation(mut self, observation: Observation) -> Self {
        self.observations.push(observation);
        self
    }

    /// Adds the first configuration of a cluster with three members.
    fn with_three_members(self) -> Self {
        let config = Configuration::stable(NodeSet::from([1, 2, 3]), KeyRanges::everything());
        Self { configs: vec![(0, config)], ..self }
    }

    /// Adds a write to the log for each of these terms.
    fn terms(self, terms: &[u32]) -> Self {
        terms.iter().fold(self, |node, &term| node.entry(term, write("x")))
    }

    fn entry(mut self, term: u32, payload: Payload) -> Self {
        let index = self.log.last().index + 1;
        self.log.push(Arc::new(Entry { id: id(term, index), payload }));
        self
    }

    /// Moves the node to the cluster `entered`. The last entry of its log is the epoch boundary.
    fn moved_to(mut self, entered: Option<u32>, ranges: KeyRanges) -> Self {
        let boundary = self.log.last();
        let config = Configuration::stable(NodeSet::from([1, 2, 3]), KeyRanges::everything());
        let snapshot = Snapshot {
            cluster: C1,
            epoch: 0,
            last: boundary,
            config,
            machine: Arc::new(Machine::default()),
            start: 0,
            siblings: Vec::new(),
        };
        let passed = Passed { snapshot: Arc::new(snapshot), log: self.log.clone(), released: false };
        self.passed.insert(C1, Arc::new(passed));
        self.cluster = entered.map(ClusterId);
        self.at = EpochTerm::new(1, 0);
        self.log = Log::after(boundary);
        (self.commit, self.start) = (boundary.index, boundary.index);
        self.ranges = ranges;
        let (entered, at) = (self.cluster, self.at);
        let how = Crossing::Counted;
        self.with_observation(Observation::EpochEntered { left: C1, entered, at, boundary, how })
    }
}

fn one_cluster() -> Lineage {
    let mut lineage = Lineage::default();
    lineage.add_first(C1, NodeSet::from([1, 2, 3]), KeyRanges::everything());
    lineage
}

/// A checker and a lineage, as in a world.
struct Bench {
    checker: Checker,
    lineage: Lineage,
    seq: u64,
}

fn bench() -> Bench {
    Bench { checker: Checker::default(), lineage: one_cluster(), seq: 0 }
}

impl Bench {
    fn show(&mut self, fake: &FakeNode) -> &mut Self {
        for observation in &fake.observations {
            if let Observation::EpochEntered { left, boundary, .. } = observation {
                let entry = fake.passed[left].log.get(boundary.index).cloned();
                self.lineage.end(*left, &entry.expect("a boundary"), 0);
            }
        }
        let view = NodeView {
            node: fake.node,
            cluster: fake.cluster,
            log_of: fake.cluster,
            at: fake.at,
            voted_for: fake.voted_for,
            leads: fake.leads,
            log: &fake.log,
            commit: fake.commit,
            start: fake.start,
            ranges: &fake.ranges,
            applied: fake.applied,
            data: &fake.data,
            outcomes: &fake.outcomes,
            passed: &fake.passed,
            configs: &fake.configs,
            observations: &fake.observations,
            is_excluded: false,
            first_seq: self.seq + 1,
        };
        self.seq += fake.observations.len().max(1) as u64;
        self.checker.look(&view, &self.lineage, 7);
        self
    }

    fn all(nodes: &[FakeNode]) -> Self {
        let mut bench = bench();
        for node in nodes {
            bench.show(node);
        }
        bench
    }

    /// Expects exactly one violation, of this property.
    fn finds(&self, property: Property) {
        let found: Vec<_> = self.checker.violations().map(|violation| violation.property).collect();
        assert_eq!(found, [property], "{:?}", self.checker.violations().collect::<Vec<_>>());
    }

    fn finds_nothing(&self) {
        assert_eq!(self.checker.violations().next(), None);
    }
}

fn low() -> KeyRanges {
    KeyRanges::of([KeyRange::new("", "m")])
}

fn high() -> KeyRanges {
    KeyRanges::of([KeyRange::new("m", "")])
}

fn sub(cluster: u32, members: NodeSet, ranges: KeyRanges) -> SubCluster {
    SubCluster { cluster: ClusterId(cluster), members, ranges }
}

fn split_into(subs: Vec<SubCluster>) -> Payload {
    Payload::Config(ConfigEntry::SplitNew(Arc::new(SplitPlan { parent: C1, subs })))
}

fn split() -> Payload {
    split_into(vec![sub(2, NodeSet::from([1]), low()), sub(3, NodeSet::from([2, 3]), high())])
}

#[test]
fn two_leaders_are_found_only_if_they_have_the_same_term() {
    Bench::all(&[node(1, 1).leading(), node(2, 1).leading()]).finds(Property::ElectionSafety);
    Bench::all(&[node(1, 1).leading(), node(2, 2).leading(), node(1, 1).leading()]).finds_nothing();
}

#[test]
fn a_second_leader_within_a_single_step_is_found() {
    let how = Leadership::Elected { votes: NodeSet::from([2, 3]) };
    let brief_leader =
        node(2, 1).with_observation(Observation::BecameLeader { at: EpochTerm::new(0, 1), how });
    Bench::all(&[node(1, 1).leading(), node(2, 0), brief_leader]).finds(Property::ElectionSafety);
}

#[test]
fn a_leader_that_deletes_or_replaces_an_entry_is_found() {
    let leader = || node(1, 2).leading();
    Bench::all(&[leader().terms(&[1, 2]), leader().terms(&[1])]).finds(Property::LeaderAppendOnly);
    Bench::all(&[leader().terms(&[1, 1]), leader().terms(&[1, 2, 2])]).finds(Property::LeaderAppendOnly);
    Bench::all(&[leader().terms(&[1]), leader().terms(&[1, 2, 2])]).finds_nothing();
}

#[test]
fn a_commit_without_a_quorum_is_found() {
    let leader = |commit| node(1, 1).leading().with_three_members().terms(&[1, 1]).committed(commit);
    Bench::all(&[leader(0), node(2, 1).terms(&[1]), leader(1)]).finds_nothing();
    Bench::all(&[leader(0), node(2, 1).terms(&[1]), leader(2)]).finds(Property::CommittedOnQuorum);
    // An entry of an earlier term at the same index is a different entry.
    let other = node(2, 1).terms(&[0, 0]);
    Bench::all(&[leader(0), other, leader(2)]).finds(Property::CommittedOnQuorum);
}

#[test]
fn a_follower_may_delete_entries() {
    Bench::all(&[node(1, 2).terms(&[1, 1]), node(1, 2).terms(&[1])]).finds_nothing();
}

#[test]
fn different_entries_with_the_same_id_are_found() {
    let other = node(2, 1).entry(1, write("y"));
    Bench::all(&[node(1, 1).terms(&[1]), other]).finds(Property::LogMatching);
}

#[test]
fn the_same_entry_after_different_entries_is_found() {
    Bench::all(&[node(1, 2).terms(&[1, 2]), node(2, 2).terms(&[2, 2])]).finds(Property::LogMatching);
    Bench::all(&[node(1, 3).terms(&[1, 3]), node(2, 2).terms(&[1, 2])]).finds_nothing();
}

#[test]
fn a_later_leader_without_a_committed_entry_is_found() {
    let committer = node(1, 1).leading().terms(&[1, 1]).committed(2);
    Bench::all(&[committer.clone(), node(2, 2).leading().terms(&[1])]).finds(Property::LeaderCompleteness);
    Bench::all(&[committer.clone(), node(2, 2).leading().terms(&[1, 1, 2])]).finds_nothing();
}

#[test]
fn an_earlier_leader_may_lack_entries_of_later_terms() {
    let committer = node(1, 3).leading().terms(&[1, 3]).committed(2);
    Bench::all(&[committer, node(2, 2).leading().terms(&[1, 2])]).finds_nothing();
}

#[test]
fn different_entries_committed_at_one_index_are_found() {
    let one = node(1, 1).terms(&[1]).committed(1);
    let other = node(2, 2).terms(&[2]).committed(1);
    Bench::all(&[one, other]).finds(Property::StateMachineSafety);
}

#[test]
fn entries_committed_again_after_a_restart_are_checked_again() {
    let before = node(1, 1).terms(&[1]).committed(1);
    let crashed = before.clone().committed(0);
    let other = node(1, 2).terms(&[2]).committed(1);
    Bench::all(&[before.clone(), crashed.clone(), before.clone()]).finds_nothing();
    Bench::all(&[before, crashed, other]).finds(Property::StateMachineSafety);
}

#[test]
fn a_term_that_goes_back_is_found() {
    let bench = Bench::all(&[node(1, 3), node(1, 2), node(1, 2)]);
    let status = bench.checker.status(Property::TimeNeverGoesBack);
    assert!(!status.violations.is_empty() && status.violations.len() <= 2);
    assert_eq!((status.violations[0].at_us, &status.violations[0].nodes[..]), (7, &[NodeId(1)][..]));
    Bench::all(&[node(1, 3), node(1, 3), node(1, 4)]).finds_nothing();
}

#[test]
fn a_lower_term_is_valid_only_in_a_new_cluster() {
    let spare = || {
        let became_spare = Observation::BecameSpare { left: Some(C1) };
        FakeNode { cluster: None, ..node(1, 5) }.with_observation(became_spare)
    };
    let joins = |cluster, term| {
        let observation =
            Observation::Joined { cluster: ClusterId(cluster), last: LogId::default(), from: NodeId(9) };
        FakeNode { cluster: Some(ClusterId(cluster)), ..node(1, term) }.with_observation(observation)
    };
    Bench::all(&[node(1, 5), spare(), joins(9, 2)]).finds_nothing();
    Bench::all(&[node(1, 5), spare(), joins(1, 2)]).finds(Property::TimeNeverGoesBack);
}

#[test]
fn a_second_vote_in_one_term_is_found() {
    Bench::all(&[node(1, 1).voting_for(2), node(1, 1).voting_for(3)]).finds(Property::NoDoubleVote);
    Bench::all(&[node(1, 1).voting_for(2), node(1, 2).voting_for(3)]).finds_nothing();
}

#[test]
fn a_second_vote_after_a_forgotten_vote_is_found() {
    let granted = |to: u32| {
        node(1, 1).with_observation(Observation::VoteGranted { to: NodeId(to), at: EpochTerm::new(0, 1) })
    };
    Bench::all(&[node(1, 0), granted(2), node(1, 1), granted(3)]).finds(Property::NoDoubleVote);
    Bench::all(&[node(1, 0), granted(2), node(1, 1), granted(2)]).finds_nothing();
}

#[test]
fn nodes_that_leave_a_cluster_at_different_entries_are_found() {
    let early = node(1, 1).entry(1, split()).moved_to(Some(2), low());
    let late = node(2, 1).entry(1, split()).entry(1, split()).moved_to(Some(3), high());
    let bench = Bench::all(&[early.clone(), late]);
    assert!(bench.checker.violations().any(|violation| violation.property == Property::BoundaryAgreement));
    Bench::all(&[early, node(2, 1).entry(1, split()).moved_to(Some(3), high())]).finds_nothing();
}

#[test]
fn a_node_that_enters_the_wrong_subcluster_is_found() {
    let misplaced = node(1, 1).entry(1, split()).moved_to(Some(3), high());
    Bench::all(&[misplaced]).finds(Property::BoundaryAgreement);
}

#[test]
fn a_commit_beyond_the_boundary_is_found() {
    let crossed = node(1, 1).entry(1, split()).moved_to(Some(2), low());
    let late_commit = node(2, 1).entry(1, split()).terms(&[1]).committed(2);
    Bench::all(&[crossed, late_commit]).finds(Property::BoundaryAgreement);
}

#[test]
fn a_merge_both_committed_and_aborted_is_found() {
    let participant =
        |cluster, members| Participant { cluster: ClusterId(cluster), epoch: 0, members, ranges: low() };
    let decision = Arc::new(MergeDecision {
        txid: TxId(1),
        into: ClusterId(4),
        epoch: 1,
        participants: vec![participant(1, NodeSet::from([1])), participant(2, NodeSet::from([2]))],
        members: NodeSet::from([1, 2]),
        ranges: KeyRanges::everything(),
    });
    let reports = |number: u32, entry| {
        node(number, 1).with_observation(Observation::ConfigurationCommitted { id: id(1, 1), entry })
    };
    let merged = reports(1, ConfigEntry::MergeNew(decision.clone()));
    let aborted = reports(2, ConfigEntry::MergeAbort { txid: TxId(1), reason: AbortReason::Cancelled });
    Bench::all(&[merged.clone(), aborted]).finds(Property::TwoPhaseAgreement);
    Bench::all(&[merged, reports(2, ConfigEntry::MergeNew(decision))]).finds_nothing();
}

#[test]
fn a_split_that_loses_or_shares_keys_is_found() {
    let into = |ranges: KeyRanges| {
        split_into(vec![sub(2, NodeSet::from([1]), low()), sub(3, NodeSet::from([2, 3]), ranges)])
    };
    let lost = node(1, 1).entry(1, into(KeyRanges::of([KeyRange::new("p", "")]))).moved_to(Some(2), low());
    Bench::all(&[lost]).finds(Property::RangeOwnership);
    let shared = node(1, 1).entry(1, into(KeyRanges::of([KeyRange::new("c", "")]))).moved_to(Some(2), low());
    Bench::all(&[shared]).finds(Property::RangeOwnership);
}

#[test]
fn a_node_with_keys_of_another_cluster_is_found() {
    let greedy = node(1, 1).entry(1, split()).moved_to(Some(2), KeyRanges::everything());
    Bench::all(&[greedy]).finds(Property::RangeOwnership);
}

#[test]
fn a_merged_cluster_that_commits_before_its_parents_end_is_found() {
    let mut lineage = Lineage::default();
    lineage.add_first(C1, NodeSet::from([1]), low());
    lineage.add_first(ClusterId(2), NodeSet::from([2]), high());
    let participant =
        |cluster, members, ranges| Participant { cluster: ClusterId(cluster), epoch: 0, members, ranges };
    let decision = Arc::new(MergeDecision {
        txid: TxId(1),
        into: ClusterId(3),
        epoch: 1,
        participants: vec![
            participant(1, NodeSet::from([1]), low()),
            participant(2, NodeSet::from([2]), high()),
        ],
        members: NodeSet::from([1, 2]),
        ranges: KeyRanges::everything(),
    });
    let mut bench = Bench { checker: Checker::default(), lineage, seq: 0 };
    let crossed = node(1, 1)
        .entry(1, Payload::Config(ConfigEntry::MergeNew(decision)))
        .moved_to(Some(3), KeyRanges::everything());
    bench.show(&crossed).finds_nothing();
    let mut early = FakeNode { observations: Vec::new(), ..crossed };
    let first = LogId { at: EpochTerm::new(1, 0), index: early.log.last().index + 1 };
    early.log.push(Arc::new(Entry { id: first, payload: Payload::Noop }));
    early.commit = first.index;
    bench.show(&early).finds(Property::RangeOwnership);
}

#[test]
fn every_property_counts_its_checks() {
    let aborted = ConfigEntry::MergeAbort { txid: TxId(1), reason: AbortReason::Cancelled };
    let mut bench = Bench::all(&[
        node(1, 1).leading().voting_for(1).terms(&[1]),
        node(1, 1).leading().with_three_members().voting_for(1).terms(&[1, 1]).committed(2),
        node(2, 1).voting_for(1).terms(&[1, 1]).committed(2),
        FakeNode {
            applied: 2,
            data: [("k".into(), "x".into())].into_iter().collect(),
            ..node(2, 1).terms(&[1, 1]).committed(2)
        },
        node(3, 2).voting_for(3).leading().terms(&[1, 1]),
        node(3, 2).with_observation(Observation::ConfigurationCommitted { id: id(1, 1), entry: aborted }),
        node(1, 1).entry(1, split()).moved_to(Some(2), low()),
    ]);
    let write = Operation::Put { key: "k".into(), value: "x".into() };
    bench.checker.asked(ClientId(1), 1, &write, 8);
    bench.checker.answered((ClientId(1), 1), &write, &Response::Done, 9, 0);
    for property in Property::ALL {
        assert!(bench.checker.status(property).checked > 0, "{property:?}");
    }
}
