//! A merge, as the other clusters see it: they prepare, wait, and learn the outcome.
//!
//! A cluster that voted yes must not decide alone. It stays prepared until it learns the outcome. Until then,
//! it accepts commands, but refuses other reconfigurations.
//!
//! It keeps asking the members of the coordinator. Any node that knows the outcome can answer.

use alloc::sync::Arc;

use crate::config::{AbortReason, ConfigEntry, MergePlan, Outcome, Stage};
use crate::edition::Correction;
use crate::io::{Output, Refusal, Timer};
use crate::log::Payload;
use crate::message::{Body, MergeVote};
use crate::node::merge::{MergeRole, MergeVotes};
use crate::node::{AskedToPrepare, Node, Prepared, Role};
use crate::observation::Observation;
use crate::types::{ClusterId, NodeId, NodeSet, TxId};

impl Node {
    /// The outcome of a merge, if this node knows it from its present data or from the snapshot of an earlier
    /// epoch.
    pub(super) fn outcome_of(&self, txid: TxId) -> Option<&Outcome> {
        let sealed = self.durable.passed.values().rev().map(|passed| &passed.snapshot.machine);
        core::iter::once(&self.volatile.machine)
            .chain(sealed.map(|machine| &**machine))
            .find_map(|machine| machine.outcomes.get(&txid))
    }

    /// The coordinator asks this cluster to prepare. Its leader appends `C_TX`, or votes no.
    pub(super) fn on_prepare(
        &mut self,
        from: NodeId,
        cluster: ClusterId,
        plan: &Arc<MergePlan>,
        out: &mut Output,
    ) {
        let txid = plan.txid;
        if !self.lacks(Correction::NameNextLeader) && !self.durable.passed.contains_key(&cluster) {
            let knows_leader = self.cluster() == Some(cluster) && self.leader().is_some();
            let leader_of = if knows_leader { Some(self.durable.at) } else { None };
            self.volatile.asked_to_prepare.insert(from, AskedToPrepare { txid, cluster, leader_of });
        }
        if self.cluster() != Some(cluster) {
            return self.answer_for_former_cluster(from, cluster, txid, out);
        }
        if !self.is_leader() {
            return self.redirect_to_leader(from, txid, cluster, out);
        }
        if matches!(&self.configuration().stage, Stage::MergePrepared(prepared) if prepared.txid == txid) {
            self.remember_coordinator(txid, from);
            return self.continue_reconfiguration(out);
        }
        match self.may_prepare(plan, cluster, out) {
            Ok(()) => {
                self.remember_coordinator(txid, from);
                self.propose(Payload::Config(ConfigEntry::MergePrepare(plan.clone())), out);
            }
            // Its no-op entry is on its way. It names itself when that has committed, instead of aborting the merge.
            Err(Refusal::NothingCommittedInTerm)
                if self.durable.log.last().at == self.durable.at
                    && !self.lacks(Correction::NameNextLeader) =>
            {
                self.volatile
                    .asked_to_prepare
                    .insert(from, AskedToPrepare { txid, cluster, leader_of: None });
            }
            Err(reason) => self.vote_no(from, txid, cluster, reason, out),
        }
    }

    /// Tells the coordinator which node leads this cluster, as far as this node knows.
    fn redirect_to_leader(&self, to: NodeId, txid: TxId, cluster: ClusterId, out: &mut Output) {
        self.send(to, Body::MergeRedirect { txid, cluster, leader: self.leader() }, out);
    }

    /// The cluster may have had no leader when this node was asked to prepare, or may have lost it since. So the node names the
    /// next one, once. Even that leader only names itself, because the merge may have been cancelled in the meantime. If the cluster
    /// has ended in another way, the node votes no.
    pub(super) fn name_next_leader(&mut self, out: &mut Output) {
        if self.volatile.asked_to_prepare.is_empty() || self.leader().is_none() {
            return;
        }
        if self.is_leader() && !self.has_committed_in_term() {
            return; // It would vote no (P3).
        }
        for (coordinator, asked) in core::mem::take(&mut self.volatile.asked_to_prepare) {
            if self.outcome_of(asked.txid).is_some() {
                continue;
            }
            if self.durable.passed.contains_key(&asked.cluster) {
                // A leader that got the request has voted already.
                if asked.leader_of.is_none() {
                    self.answer_for_former_cluster(coordinator, asked.cluster, asked.txid, out);
                }
            } else if self.cluster() == Some(asked.cluster) && Some(self.durable.at) > asked.leader_of {
                self.redirect_to_leader(coordinator, asked.txid, asked.cluster, out);
            } else {
                self.volatile.asked_to_prepare.insert(coordinator, asked);
            }
        }
    }

    /// The request is for a cluster that has ended, or that this node has left. It votes no, or names the
    /// members that stayed.
    fn answer_for_former_cluster(&self, from: NodeId, cluster: ClusterId, txid: TxId, out: &mut Output) {
        if self.durable.passed.contains_key(&cluster) {
            if self.outcome_of(txid).is_none() {
                self.vote_no(from, txid, cluster, Refusal::WrongCluster { actual: self.cluster() }, out);
            }
        } else {
            self.refer_to_remaining_members(from, cluster, out);
        }
    }

    fn may_prepare(&self, plan: &MergePlan, cluster: ClusterId, out: &mut Output) -> Result<(), Refusal> {
        if self.outcome_of(plan.txid).is_some() || self.heard_aborts.contains(&plan.txid) {
            return Err(Refusal::TransactionOver(plan.txid));
        }
        let expected = plan.participant(cluster).map(|participant| participant.epoch);
        if expected != Some(self.durable.at.epoch) || plan.coordinator == cluster {
            return Err(Refusal::WrongEpoch { actual: self.durable.at.epoch });
        }
        self.may_reconfigure(out)?;
        self.check_no_learners()?;
        self.check_remaining_members(cluster, plan.members.as_ref())
    }

    fn vote_no(&self, to: NodeId, txid: TxId, cluster: ClusterId, reason: Refusal, out: &mut Output) {
        out.observations.push(Observation::MergeVoteRefused {
            txid,
            coordinator: to,
            reason: reason.clone(),
        });
        self.send(to, Body::MergeVote { txid, cluster, vote: MergeVote::No(reason) }, out);
    }

    /// Notes which node of the coordinator asked. The cluster votes when `C_TX` has committed, and again
    /// after each new request.
    fn remember_coordinator(&mut self, txid: TxId, coordinator: NodeId) {
        if let Some(leading) = self.leading() {
            leading.prepared = Some(Prepared { txid, coordinator, voted: false });
        }
    }

    /// `C_TX` has committed in this cluster. The leader votes yes, and from then on it asks for the outcome.
    pub(super) fn vote_yes(&mut self, plan: &Arc<MergePlan>, out: &mut Output) {
        let txid = plan.txid;
        let Some(own) = self.own_participation() else { return };
        let first = plan.participant(plan.coordinator).and_then(|coordinator| coordinator.members.first());
        let Some(leading) = self.leading() else { return };
        let known = leading.prepared.filter(|prepared| prepared.txid == txid);
        let Some(prepared) = known.or(first.map(|coordinator| Prepared { txid, coordinator, voted: false }))
        else {
            return;
        };
        if prepared.voted {
            return;
        }
        leading.prepared = Some(Prepared { voted: true, ..prepared });
        let coordinator = prepared.coordinator;
        out.observations.push(Observation::MergeVotedYes { txid, coordinator });
        let vote = Body::MergeVote { txid, cluster: own.cluster, vote: MergeVote::Yes(own) };
        self.send(coordinator, vote, out);
        self.set_retry_timer(Timer::Merge, out);
    }

    /// The cluster is prepared, but has not learned the outcome. Asks the next member of the coordinator.
    pub(super) fn ask_for_outcome(&mut self, out: &mut Output) {
        let Stage::MergePrepared(plan) = self.configuration().stage.clone() else { return };
        let Some(coordinator) = plan.participant(plan.coordinator) else { return };
        let decides_alone = self.decides_merge(
            MergeRole::Participant,
            MergeVotes { yes: 1, no: 0, of: plan.participants.len() },
            out,
        );
        let Some(prepared) = self.leading().and_then(|leading| leading.prepared.as_mut()) else { return };
        if decides_alone {
            let from = prepared.coordinator;
            let outcome = Outcome::Aborted(AbortReason::Cancelled);
            return self.log_outcome(from, plan.txid, &outcome, out);
        }
        if let Some(next) = coordinator.members.after(prepared.coordinator) {
            prepared.coordinator = next;
            let body = Body::QueryOutcome { txid: plan.txid, coordinator: plan.coordinator };
            self.send(next, body, out);
        }
        self.set_retry_timer(Timer::Merge, out);
    }

    /// Sends the outcome if the node knows it. If the node has left the coordinator, it names the members
    /// that stayed.
    pub(super) fn on_query_outcome(
        &self,
        from: NodeId,
        txid: TxId,
        coordinator: ClusterId,
        out: &mut Output,
    ) {
        if let Some(outcome) = self.outcome_of(txid).cloned() {
            self.send(from, Body::Commit2PC { txid, outcome }, out);
        } else {
            self.refer_to_remaining_members(from, coordinator, out);
        }
    }

    /// A node has named the members that stayed in `cluster`. If this cluster coordinates the merge, asks
    /// them for the outcome. Returns whether it asked.
    pub(super) fn ask_these_for_outcome(
        &self,
        cluster: ClusterId,
        members: &NodeSet,
        out: &mut Output,
    ) -> bool {
        let Stage::MergePrepared(plan) = &self.configuration().stage else { return false };
        if plan.coordinator != cluster || !self.is_leader() {
            return false;
        }
        self.send_to_all(members, &Body::QueryOutcome { txid: plan.txid, coordinator: cluster }, out);
        true
    }

    pub(super) fn on_merge_due(&mut self, out: &mut Output) {
        if self.durable.keeping.is_some() {
            self.offer_kept_part(out);
        }
        if let Role::Leader(leading) = &self.volatile.role {
            // Both can be true. The cluster may still have to announce the abort of its own merge while it is
            // prepared for another one.
            let coordinates = leading.coordination.is_some();
            let prepared = leading.prepared.is_some();
            if coordinates {
                self.resend_as_coordinator(out);
            }
            if prepared {
                self.ask_for_outcome(out);
            }
        }
    }

    /// Learns the outcome of a merge. A prepared leader appends it to the log, and a follower sends it to its
    /// leader. A node that this merge does not concern says whether it still needs data.
    pub(super) fn on_outcome(&mut self, from: NodeId, txid: TxId, outcome: &Outcome, out: &mut Output) {
        let is_concerned = |cluster: &ClusterId| match outcome {
            Outcome::Committed(decision) => decision.participant(*cluster).is_some(),
            Outcome::Aborted(_) => true,
        };
        let Some(cluster) = self.cluster().filter(is_concerned) else {
            return self.confirm_parts_not_needed(from, txid, outcome, out);
        };
        if !self.is_leader() {
            if self.knows_abort(txid, outcome) {
                return self.send(from, Body::Commit2PCAck { txid, cluster }, out);
            }
            if let Some(leader) = self.leader().filter(|&leader| leader != from) {
                self.send(leader, Body::Commit2PC { txid, outcome: outcome.clone() }, out);
            }
            return;
        }
        let (index, config) = self.volatile.last_configuration();
        if *index > self.volatile.commit {
            // The outcome is already in the log, or the node will soon know that `C_TX` has committed. The
            // sender will ask again.
            return;
        }
        match (&config.stage, outcome) {
            // The coordinator decides itself.
            (Stage::MergePrepared(plan), _) if plan.txid == txid && plan.coordinator == cluster => {}
            (Stage::MergePrepared(plan), _) if plan.txid == txid => {
                self.log_outcome(from, txid, outcome, out);
            }
            // The abort has committed here, or is about a merge which this cluster never prepared for.
            (_, Outcome::Aborted(_)) => {
                if self.outcome_of(txid).is_none() {
                    self.heard_aborts.insert(txid);
                }
                self.send(from, Body::Commit2PCAck { txid, cluster }, out);
            }
            _ => {}
        }
    }

    /// Whether the node's cluster has already committed this abort. Then the node can acknowledge it, too.
    fn knows_abort(&self, txid: TxId, outcome: &Outcome) -> bool {
        matches!(outcome, Outcome::Aborted(_)) && self.outcome_of(txid).is_some()
    }

    fn log_outcome(&mut self, from: NodeId, txid: TxId, outcome: &Outcome, out: &mut Output) {
        let (aborted, entry) = match outcome {
            Outcome::Committed(decision) => (None, ConfigEntry::MergeNew(decision.clone())),
            Outcome::Aborted(reason) => (Some(*reason), ConfigEntry::MergeAbort { txid, reason: *reason }),
        };
        if let Some(prepared) = self.leading().and_then(|leading| leading.prepared.as_mut())
            && aborted.is_some()
        {
            prepared.coordinator = from;
        }
        out.observations.push(Observation::OutcomeHeard { txid, from, aborted });
        self.propose(Payload::Config(entry), out);
    }
}
