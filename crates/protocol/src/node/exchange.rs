//! After a merge, the nodes exchange the snapshots of the old clusters.
//!
//! A member of the merged cluster can vote from the start. But it starts an election or acknowledges entries
//! only when it has all snapshots. So each leader has all data, and a quorum has all data when an entry
//! commits. This is our choice; see the crate's documentation.
//!
//! The nodes with the snapshots may all be gone. So the member also asks its leader. A leader that does not have the
//! snapshot sends the present data instead. The time that has passed decides nothing: a snapshot may only be slow.
//! The leader also sends the present data when its log reaches its limit (`compaction`).
//!
//! A node that is not a member of the merged cluster keeps its snapshot until no member needs it any more.

use alloc::sync::Arc;

use crate::config::{ConfigEntry, MergeDecision, Outcome};
use crate::edition::Correction;
use crate::io::{Output, Timer};
use crate::log::Payload;
use crate::machine::Machine;
use crate::message::{AppendRefusal, Body};
use crate::mistakes::Mistake;
use crate::node::{Exchange, Node, Role};
use crate::observation::{Crossing, Observation};
use crate::rules::{Fact, Rule};
use crate::snapshot::Snapshot;
use crate::types::{ClusterId, NodeId, TxId};

impl Node {
    /// Why the node refuses entries, if it still collects the snapshots of a merge.
    pub(super) fn refusal_during_exchange(&self) -> Option<AppendRefusal> {
        let Exchange { decision, held, of } = self.exchange()?;
        if self.earlier_gives_up_exchange(decision) {
            return Some(AppendRefusal::NeedsSnapshot);
        }
        Some(AppendRefusal::MissingParts { held, of })
    }

    pub(super) fn holds_part(&self, cluster: ClusterId) -> bool {
        self.kept_part(cluster).is_some()
    }

    /// Whether the node entered a merged cluster and never got its data. A node that is removed gives up the
    /// exchange, so if it is added again, only its empty snapshot shows this.
    pub(super) fn lacks_merged_data(&self) -> bool {
        let first = self.durable.log.get(1).map(|entry| &entry.payload);
        matches!(first, Some(Payload::Config(ConfigEntry::Genesis(_))))
            && self.durable.base.as_ref().is_some_and(|base| base.machine.past.ancestors.is_empty())
    }

    /// The last snapshot of `cluster`, unless it was deleted. It can be the node's own cluster or another
    /// one.
    fn kept_part(&self, cluster: ClusterId) -> Option<&Arc<Snapshot>> {
        let passed = self.durable.passed.get(&cluster).filter(|passed| !passed.released);
        passed.map(|passed| &passed.snapshot).or_else(|| self.durable.parts.get(&cluster))
    }

    /// Asks for each missing snapshot. Each time, it asks the next node that may have it. Different nodes
    /// start with different ones, to share the work.
    pub(super) fn request_missing_parts(&mut self, out: &mut Output) {
        let Some(decision) = self.durable.exchange.clone() else { return };
        let start = decision.members.iter().position(|node| node == self.id).unwrap_or(0);
        let round = self.volatile.rounds as usize;
        self.volatile.rounds = (self.volatile.rounds + 1) % (1 << 16);
        if self.starts_merged(out) {
            return self.complete_merge(&decision, out);
        }
        let mut members = decision.members.clone();
        if let Some(leader) = self.leader()
            && !self.lacks(Correction::AskLeaderAfterMerge)
        {
            members.insert(leader);
        }
        for participant in decision.participants.iter().filter(|part| !self.holds_part(part.cluster)) {
            let own = &participant.members;
            let others = members.without(&participant.members);
            let count = if round < own.len() { own.len() } else { own.len() + others.len() };
            if let Some(whom) = own.iter().chain(others.iter()).nth((start + round) % count.max(1)) {
                let body = Body::PullSnapshot { part: participant.cluster, decision: decision.clone() };
                self.send(whom, body, out);
            }
        }
        self.set_retry_timer(Timer::Pull, out);
    }

    /// A member of a merged cluster starts only when it has the snapshots of all clusters.
    fn starts_merged(&self, out: &mut Output) -> bool {
        let Some(Exchange { held, of, .. }) = self.exchange() else { return false };
        out.decide(Rule::StartsMerged, held == of, || [held, of].map(|count| Fact::Number(count as u64)))
    }

    /// Sends the requested snapshot. If the node did not know of the decision to merge, it learns it from
    /// this request. The leader of the merged cluster sends the present data if it does not have the snapshot.
    pub(super) fn on_pull_part(
        &mut self,
        from: NodeId,
        part: ClusterId,
        decision: &Arc<MergeDecision>,
        out: &mut Output,
    ) {
        if let Some(snapshot) = self.kept_part(part).cloned() {
            return self.send(from, Body::PartSnapshot { txid: decision.txid, snapshot }, out);
        }
        self.tell_if_removed(from, decision, out);
        if self.is_leader() && self.cluster() == Some(decision.into) {
            return self.on_needs_snapshot(from, out);
        }
        self.learn_decision(from, decision, out);
    }

    /// A member cannot start an election without its snapshots, so it would not learn of its removal in another way.
    pub(super) fn tell_if_removed(&self, member: NodeId, decision: &MergeDecision, out: &mut Output) {
        if let Some(left) = self.knows_removed(member, decision.into) {
            self.say_removed(member, decision.into, left, out);
        }
    }

    pub(super) fn learn_decision(&mut self, from: NodeId, decision: &Arc<MergeDecision>, out: &mut Output) {
        if self.cluster().is_some_and(|cluster| decision.participant(cluster).is_some()) {
            self.on_outcome(from, decision.txid, &Outcome::Committed(decision.clone()), out);
        }
    }

    pub(super) fn on_part(&mut self, txid: TxId, snapshot: Arc<Snapshot>, out: &mut Output) {
        let Some(decision) = self.durable.exchange.clone() else { return };
        let cluster = snapshot.cluster;
        let wanted =
            decision.txid == txid && decision.participant(cluster).is_some() && !self.holds_part(cluster);
        if !wanted {
            return;
        }
        self.durable.parts.insert(cluster, snapshot);
        let Some(Exchange { held, of, .. }) = self.exchange() else { return };
        out.observations.push(Observation::PartReceived { cluster, held, of });
        if self.starts_merged(out) {
            self.complete_merge(&decision, out);
        }
    }

    /// The node has its snapshots. It combines their data, and can now start elections and acknowledge
    /// entries.
    fn complete_merge(&mut self, decision: &Arc<MergeDecision>, out: &mut Output) {
        let Some(base) = self.durable.base.as_deref().cloned() else { return };
        let mut machine = Machine::default();
        for participant in &decision.participants {
            match self.kept_part(participant.cluster) {
                Some(part) => machine.unite(&part.machine),
                // Only a wrong rule starts without it. Its keys are then empty.
                None => machine.unite(&Machine::new(participant.ranges.clone())),
            }
            Arc::make_mut(&mut machine.past).ancestors.insert(participant.cluster);
        }
        self.volatile.machine = machine.clone();
        self.durable.base = Some(Arc::new(Snapshot { machine: Arc::new(machine), ..base }));
        self.durable.exchange = None;
        if self.volatile.pulling.is_none() {
            out.timers.push((Timer::Pull, None));
        }
        out.observations.push(Observation::MergeCompleted { cluster: decision.into });
        if self.settings.makes(Mistake::DropBoundaryEarly) {
            decision.participants.iter().for_each(|part| self.release_boundary(part.cluster));
            self.durable.parts.clear();
        }
        self.apply_committed(Crossing::Counted, out);
        let removed = decision.everyone().without(&decision.members);
        self.send_to_all(&removed, &Body::HoldsEveryPart { txid: decision.txid }, out);
    }

    /// This node is not a member of the merged cluster. It repeats the decision to each member until that
    /// member has all snapshots.
    pub(super) fn offer_kept_part(&mut self, out: &mut Output) {
        let Some(decision) = self.durable.keeping.clone() else { return };
        let waiting = self.keeps_snapshot_for();
        let body = Body::Commit2PC { txid: decision.txid, outcome: Outcome::Committed(decision) };
        self.send_to_all(&waiting, &body, out);
        self.set_retry_timer(Timer::Merge, out);
    }

    pub(super) fn on_holds_every_part(&mut self, from: NodeId, txid: TxId, out: &mut Output) {
        let Some(decision) = self.durable.keeping.clone().filter(|decision| decision.txid == txid) else {
            return;
        };
        self.volatile.served.insert(from);
        if decision.members.is_subset(&self.volatile.served) {
            self.durable.keeping = None;
            if matches!(self.volatile.role, Role::Spare) {
                out.timers.push((Timer::Merge, None));
            }
        }
    }

    /// Another node reports the outcome of a merge that does not concern this node's present cluster. If this
    /// node will not need any snapshot of this merge, it says so.
    ///
    /// A lagging node that has not reached the merge yet will need the snapshots, so it does not answer.
    pub(super) fn confirm_parts_not_needed(
        &mut self,
        to: NodeId,
        txid: TxId,
        outcome: &Outcome,
        out: &mut Output,
    ) {
        let Outcome::Committed(decision) = outcome else { return };
        let lacks = self.durable.exchange.as_ref().is_some_and(|decision| decision.txid == txid);
        let behind = self.outcome_of(txid).is_none() && self.can_reach_merge(decision);
        if lacks || behind {
            return;
        }
        if self.cluster().is_some() && self.outcome_of(txid).is_none() {
            // It was added to a cluster of this merge, but never joined it. Its answer is a promise, as in
            // `on_ask_passed`.
            let never_joined = decision.participants.iter().filter(|part| part.members.contains(self.id));
            self.durable.ended.extend(never_joined.map(|part| part.cluster));
        }
        self.send(to, Body::HoldsEveryPart { txid }, out);
    }

    /// Whether this node is in a cluster that takes part in the merge, or may still come to one.
    ///
    /// Epochs only go up. So a node in another cluster of the same epoch can never come to it.
    fn can_reach_merge(&self, decision: &MergeDecision) -> bool {
        let Some(cluster) = self.cluster() else { return false };
        let epoch = self.durable.at.epoch;
        let mut own = decision.participants.iter().filter(|part| part.members.contains(self.id));
        own.any(|part| part.cluster == cluster || epoch < part.epoch)
    }
}
