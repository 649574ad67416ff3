//! The checks: do the safety properties hold? They look at the nodes from outside, after every step.
//!
//! After each step, the checker gets the state of the node that took the step, as a [`NodeView`]. It compares
//! the node with its record of all nodes, and looks only at the changes. It reports a problem as a
//! [`Violation`]. This is only data: the checker does not panic, and the run continues. All properties also
//! hold *across clusters*. Each cluster has its own ledger for its entries. The entries up to the boundary of a
//! split are stored once, in the parent's ledger, and all subclusters share them. A merged cluster starts a new
//! log and a new ledger.
//!
//! Each group of properties has its own file:
//! - `votes`: time and votes;
//! - `leaders`: election safety, leader append-only and leader completeness;
//! - `ledger`: log matching and state-machine safety;
//! - `replicas`: commits on a quorum;
//! - `boundaries`: boundary agreement;
//! - `ownership`: key ranges;
//! - `merges`: two-phase agreement;
//! - `history`: linearizability of the responses to clients;
//! - `store`: exactly once, and nothing lost;
//! - `recovery`: the harm of a forced recovery.
//!
//! `deletions` and `members` check nothing. They remember which logs have lost committed entries, and which members are committed.
//!
//! The world reports what clients do: the first request of each operation ([`Checker::asked`]) and its
//! response ([`Checker::answered`]).
//!
//! A [`Violation`] names the events that contradict each other, so that you can go to them. Examples are two
//! elections, two votes, or a commit and a log without the entry.

mod boundaries;
mod contradiction;
mod deletions;
mod findings;
mod history;
mod leaders;
mod ledger;
pub mod lineage;
mod members;
mod merges;
mod node_view;
mod ownership;
mod property;
mod recovery;
mod register;
mod replicas;
pub mod shared_vec;
mod slot;
mod store;
#[cfg(test)]
mod tests;
mod votes;

use std::sync::Arc;

use recraft_protocol::log::{Entry, Log};
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId};
use recraft_protocol::value::Value;

use boundaries::Boundaries;
use deletions::Deletions;
use findings::{Findings, Witness};
use history::Histories;
use leaders::Leaders;
use ledger::Ledgers;
use lineage::Lineage;
use merges::Merges;
use ownership::Ownership;
use replicas::{Logs, LostEnds};
use store::Store;
use votes::Votes;

pub use contradiction::Contradiction;
pub use deletions::Deletion;
pub use findings::{Status, Violation};
pub use history::CONFIGURATIONS_MAX;
pub use members::CommittedMembers;
pub use node_view::NodeView;
pub use property::Property;
pub use recovery::{RecoveryBlame, RecoveryCost};
pub use register::Returned;

/// The state of a node at its last check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Seen {
    cluster: Option<ClusterId>,
    log_of: Option<ClusterId>,
    at: EpochTerm,
    voted_for: Option<NodeId>,
    leads: bool,
    base: LogId,
    last: LogId,
    commit: Index,
    applied: Index,
    /// How many merge results the node knew.
    outcomes: usize,
    /// The node, and the event after which it had this state.
    by: Witness,
}

impl Seen {
    /// Whether the node still has this state.
    #[inline]
    fn is(&self, view: &NodeView<'_>) -> bool {
        let Self { cluster, log_of, at, voted_for, leads, base, last, commit, applied, outcomes, by: _ } =
            *self;
        (commit, applied, at, leads) == (view.commit, view.applied, view.at, view.leads)
            && (last, base) == (view.log.last(), view.log.base())
            && (cluster, log_of, voted_for) == (view.cluster, view.log_of, view.voted_for)
            && outcomes == view.outcomes.len()
    }

    fn of(view: &NodeView<'_>) -> Self {
        Self {
            cluster: view.cluster,
            log_of: view.log_of,
            at: view.at,
            voted_for: view.voted_for,
            leads: view.leads,
            base: view.log.base(),
            last: view.log.last(),
            commit: view.commit,
            applied: view.applied,
            outcomes: view.outcomes.len(),
            by: view.witness(),
        }
    }
}

/// What the checks remember of a run, and the violations so far.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    findings: Findings,
    seen: Table<NodeId, Seen>,
    votes: Votes,
    leaders: Leaders,
    ledgers: Ledgers,
    deletions: Deletions,
    members: CommittedMembers,
    lost_ends: LostEnds,
    boundaries: Boundaries,
    ownership: Ownership,
    merges: Merges,
    store: Store,
    histories: Histories,
}

impl Checker {
    #[must_use]
    pub fn status(&self, property: Property) -> Status<'_> {
        self.findings.status(property)
    }

    /// All violations, by property and in the order in which they were found.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        self.findings.all()
    }

    /// The violation that was found first.
    #[must_use]
    #[inline(always)]
    pub fn first_violation(&self) -> Option<&Violation> {
        if self.findings.has_any() { self.findings.first() } else { None }
    }

    /// The last index of a cluster's own log that some node has ever known to be committed, or 0 before the first.
    #[must_use]
    pub fn ever_committed(&self, cluster: ClusterId) -> Index {
        self.ledgers.committed(cluster)
    }

    /// The entry that was committed at this index of a cluster's own log.
    #[must_use]
    pub fn committed_entry(&self, cluster: ClusterId, index: Index) -> Option<LogId> {
        self.ledgers.committed_entry(cluster, index)
    }

    /// An entry that a log of this cluster has or once had.
    #[must_use]
    pub fn entry(&self, cluster: ClusterId, id: LogId) -> Option<Arc<Entry>> {
        self.ledgers.entry(cluster, id)
    }

    #[must_use]
    pub const fn members(&self) -> &CommittedMembers {
        &self.members
    }

    /// The committed entries that nodes have deleted, the earliest deletion first.
    #[must_use]
    pub fn deletions(&self) -> &[Deletion] {
        self.deletions.all()
    }

    /// The keys and values, in order, that the committed entries give.
    pub fn must_hold(&self) -> impl Iterator<Item = (&str, &Value)> {
        self.store.values()
    }

    /// How often the check of a key's history stopped, because there were too many possible orders. Some
    /// responses were not checked then.
    #[must_use]
    pub const fn histories_given_up(&self) -> u64 {
        self.histories.given_up()
    }

    /// A run starts with this committed operation in its logs.
    pub fn assume(&mut self, operation: &Operation) {
        self.histories.assume(operation);
    }

    /// A client sends its request number `nth` for the first time. The event is `seq`.
    pub fn asked(&mut self, client: ClientId, nth: u64, operation: &Operation, seq: u64) {
        self.histories.asked(client, nth, operation, seq);
    }

    /// A client gets the response to its request number `nth`. The event is `seq`. Returns new violations.
    pub fn answered(
        &mut self,
        (client, nth): (ClientId, u64),
        operation: &Operation,
        response: &Response,
        seq: u64,
        now_us: u64,
    ) -> Vec<Violation> {
        self.findings.now_us = now_us;
        let ask = (client, nth);
        self.histories.answered(ask, operation, response, seq, &mut self.findings);
        self.store.check_answer(ask, operation, response, seq, &mut self.findings);
        self.findings.take_fresh()
    }

    /// Forgets the state of a node that has lost its disk, because the node can now know less than before.
    /// Its old votes still count.
    pub fn forget_node(&mut self, node: NodeId) {
        if let Some(before) = self.seen.remove(&node) {
            self.deletions.note(node, &before, |_| false, &self.ledgers);
        }
    }

    /// The disk of a node has lost the entries after `last`. Its other entries still count for a quorum, also while it is
    /// down.
    pub fn lose_entries(&mut self, node: NodeId, last: LogId) {
        let Some(seen) = self.seen.get_mut(&node) else { return };
        self.deletions.note(node, seen, |entry| entry.index <= last.index, &self.ledgers);
        self.lost_ends.note(node, seen);
        seen.last = last;
    }

    /// Whether the last check of a node has seen its present state.
    #[must_use]
    pub fn has_seen(&self, node: &Node) -> bool {
        self.seen.get(&node.id()).is_some_and(|seen| seen.is(&NodeView::of(node, &[], 0)))
    }

    /// Checks a node after a step, and returns new violations.
    ///
    /// `lineage` must already contain every boundary that the node crossed in this step.
    pub fn look(&mut self, view: &NodeView<'_>, lineage: &Lineage, now_us: u64) -> Vec<Violation> {
        let mut before = self.seen.get(&view.node).cloned().unwrap_or_default();
        if before.is(view) && !view.observations.iter().any(matters) {
            return Vec::new();
        }
        self.findings.now_us = now_us;
        self.check_observations(view, lineage, &mut before);
        self.votes.check_state(view, &before, &mut self.findings);
        if let Some(cluster) = view.cluster {
            if before.log_of == view.log_of && before.last != view.log.last() {
                let is_kept = |entry: LogId| entry.index <= view.log.base().index || view.log.holds(entry);
                self.deletions.note(view.node, &before, is_kept, &self.ledgers);
            }
            self.ledgers.check_log(view, cluster, &before, &mut self.findings);
            self.leaders.check_append_only(view, &before, &mut self.findings);
            let from = if before.cluster == view.cluster { before.commit } else { 0 };
            let known = (from.max(view.start), view.commit);
            self.commit(view, &before, (cluster, view.at), view.log, known, lineage);
            self.store.check_state(view, cluster, &before, &self.ledgers, &mut self.findings);
            self.leaders.check_state(view, cluster, &before, &self.ledgers, &mut self.findings);
            self.ownership.check_state(view, cluster, &before, lineage, &mut self.findings);
        }
        self.merges.check_state(view, &before, &mut self.findings);
        match self.seen.get_mut(&view.node) {
            Some(seen) => *seen = Seen::of(view),
            None => _ = self.seen.insert(view.node, Seen::of(view)),
        }
        self.findings.take_fresh()
    }

    /// The manager has ended the cluster of a stopped node, and treats its whole log as committed. `before`
    /// is the lineage before this, and `lineage` contains the new clusters.
    pub fn close(
        &mut self,
        view: &NodeView<'_>,
        before: &Lineage,
        lineage: &Lineage,
        now_us: u64,
    ) -> Vec<Violation> {
        self.findings.now_us = now_us;
        let Some(cluster) = view.cluster else { return Vec::new() };
        let from = self.ledgers.committed(cluster).max(view.start);
        let last = view.log.last();
        self.commit(view, &Seen::default(), (cluster, view.at), view.log, (from, last.index), before);
        let witness = view.witness();
        self.boundaries.close(cluster, last, witness, &mut self.findings);
        self.ownership.check_lineage(witness, lineage, &mut self.findings);
        self.findings.take_fresh()
    }

    /// Checks what the node did during the step. Its state after the step may no longer show this.
    fn check_observations(&mut self, view: &NodeView<'_>, lineage: &Lineage, before: &mut Seen) {
        let node = view.node;
        for (seq, observation) in (view.first_seq..).zip(view.observations) {
            let witness = Witness::new(node, seq);
            match observation {
                Observation::VoteGranted { to, at } => {
                    self.votes.check_vote(witness, before.cluster, *at, *to, &mut self.findings);
                }
                Observation::StoodForElection { at, .. } => {
                    self.votes.check_vote(witness, before.cluster, *at, node, &mut self.findings);
                }
                Observation::BecameLeader { at, .. } => {
                    self.leaders.check_election(witness, before.cluster, *at, &mut self.findings);
                }
                Observation::ConfigurationCommitted { entry, .. } => {
                    self.merges.check_committed(witness, before.cluster, entry, &mut self.findings);
                }
                &Observation::EpochEntered { left, entered, at, boundary, .. } => {
                    let crossing = boundaries::Crossing { by: witness, left, entered, at, boundary };
                    self.cross(view, &crossing, lineage, before);
                    *before = Seen { cluster: entered, at, by: witness, ..Seen::default() };
                }
                Observation::Joined { cluster, .. } if before.cluster != Some(*cluster) => {
                    *before = Seen { cluster: Some(*cluster), by: witness, ..Seen::default() };
                }
                Observation::BecameSpare { left } => {
                    // The node may have entered a merged cluster in the same step. Its log then belongs to
                    // that cluster.
                    let own = |&left: &ClusterId| before.cluster == Some(left) && view.log_of == Some(left);
                    if let Some(left) = left.filter(own) {
                        // The node was still a member when it committed its last entry, which removed it.
                        self.ledgers.check_entries(witness, left, view.log, before, &mut self.findings);
                        let known = (before.commit, view.commit);
                        self.commit(view, before, (left, view.at), view.log, known, lineage);
                    }
                    *before = Seen { at: before.at, by: witness, ..Seen::default() };
                }
                _ => {}
            }
        }
    }

    /// Checks a node that has crossed the boundary of its cluster.
    fn cross(
        &mut self,
        view: &NodeView<'_>,
        crossing: &boundaries::Crossing,
        lineage: &Lineage,
        before: &mut Seen,
    ) {
        let log = view.passed.get(&crossing.left).map(|passed| &passed.log);
        if let Some(log) = log {
            self.ledgers.check_entries(crossing.by, crossing.left, log, before, &mut self.findings);
            let from = if before.cluster == Some(crossing.left) { before.commit } else { 0 };
            // The leader committed the boundary in the term before. The term after it belongs to the next
            // epoch.
            let at = if before.at > EpochTerm::default() { before.at } else { view.at };
            self.commit(view, before, (crossing.left, at), log, (from, crossing.boundary.index), lineage);
        }
        let entry = log.and_then(|log| log.get(crossing.boundary.index));
        self.boundaries.check_crossing(crossing, entry, before, &mut self.findings);
        self.ownership.check_lineage(crossing.by, lineage, &mut self.findings);
    }

    /// Checks the entries after `from` and up to `to`, which the node knows to be committed in its cluster.
    /// It learned this in the epoch and term `at`.
    fn commit(
        &mut self,
        view: &NodeView<'_>,
        before: &Seen,
        (cluster, at): (ClusterId, EpochTerm),
        log: &Log,
        (from, to): (Index, Index),
        lineage: &Lineage,
    ) {
        if to <= from {
            return;
        }
        let by = view.witness_of_commit();
        if view.is_excluded && view.leads {
            self.findings.expect(Property::CommittedOnQuorum, false, &[by], || {
                Contradiction::ExcludedLeaderCommits { cluster, leader: view.node }
            });
        }
        let mut newest = None;
        for entry in self.ledgers.compacted(cluster, log, from, to).iter().chain(log.slice(from + 1, to)) {
            if self.ledgers.check_commit(by, cluster, entry, at, &mut self.findings) {
                self.boundaries.check_commit(by, cluster, entry, &mut self.findings);
                self.ownership.check_commit(by, cluster, entry, lineage, &mut self.findings);
                if !view.is_excluded {
                    self.members.note_commit(cluster, entry, lineage);
                }
                let effect = self.store.carry_out(&entry.payload, cluster, lineage, by);
                self.ledgers.note_effect(cluster, entry.id.index, effect);
                newest = Some(entry.id);
            }
        }
        // A log with this entry also has all entries before it.
        if let Some(entry) = newest {
            let logs = Logs { seen: &self.seen, lost_ends: &self.lost_ends, ledgers: &self.ledgers };
            replicas::check_quorum(view, before, (cluster, entry), by, logs, &mut self.findings);
        }
    }
}

/// Whether the checks need an observation, because the node's state after the step may not show it.
const fn matters(observation: &Observation) -> bool {
    matches!(
        observation,
        Observation::VoteGranted { .. }
            | Observation::StoodForElection { .. }
            | Observation::BecameLeader { .. }
            | Observation::EpochEntered { .. }
            | Observation::Joined { .. }
            | Observation::ConfigurationCommitted { .. }
    )
}
