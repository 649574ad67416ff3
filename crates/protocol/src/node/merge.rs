//! A merge, as the leader of the coordinator runs it: two-phase commit, with both phases in the coordinator's
//! log (ReCraft §V).
//!
//! The coordinator first commits `C_TX`, and then asks the other clusters. So every later leader of the
//! coordinator knows the transaction and continues it. The outcome is final when its entry commits.
//!
//! The coordinator repeats an abort until every cluster acknowledges it. It sends the decision to merge only
//! once. After that, the nodes spread it when they exchange their snapshots.

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::config::{AbortReason, ConfigEntry, MergeDecision, MergePlan, Outcome, Participant, Stage};
use crate::durable::Left;
use crate::edition::Correction;
use crate::io::{Output, Refusal, Timer};
use crate::keys::KeyRanges;
use crate::log::Payload;
use crate::message::{Body, MergeVote};
use crate::mistakes::Mistake;
use crate::node::{Coordination, Node, Role};
use crate::observation::Observation;
use crate::rules::{Fact, Rule};
use crate::table::{SmallSet, Table};
use crate::types::{ClusterId, EpochTerm, NodeId, NodeSet, TxId};

/// After this number of election timeouts, a leader announces the aborts of earlier leaders again.
const ELECTIONS_BETWEEN_REMINDERS: u32 = 64;

#[derive(Clone, Copy)]
pub(super) enum MergeRole {
    Coordinator,
    Participant,
}

/// The votes that a cluster knows, with its own.
#[derive(Clone, Copy)]
pub(super) struct MergeVotes {
    pub(super) yes: usize,
    pub(super) no: usize,
    /// The number of clusters that merge.
    pub(super) of: usize,
}

impl Coordination {
    /// Whether each node that may answer has been asked twice.
    fn has_asked_all(&self) -> bool {
        let planned = self.plan.participants.iter().map(|participant| participant.members.len()).max();
        let stayed = self.stayed.values().map(|left| left.members.len()).max();
        self.rounds as usize >= 2 * (planned.unwrap_or(0) + stayed.unwrap_or(0))
    }

    /// A merge for which no cluster has answered yet.
    fn new(plan: Arc<MergePlan>) -> Self {
        let others = plan.participants.iter().filter(|participant| participant.cluster != plan.coordinator);
        let contact = others.filter_map(|other| Some((other.cluster, other.members.first()?))).collect();
        Self {
            plan,
            yes: Table::new(),
            contact,
            stayed: Table::new(),
            rounds: 0,
            redirected: SmallSet::new(),
            leader_of: Table::new(),
            aborted: None,
            acknowledged: SmallSet::new(),
        }
    }
}

impl Node {
    /// Checks a request to merge, and returns `C_TX`.
    pub(super) fn plan_merge(
        &self,
        txid: TxId,
        into: ClusterId,
        others: &[Participant],
        members: Option<&NodeSet>,
        out: &mut Output,
    ) -> Result<ConfigEntry, Refusal> {
        self.may_reconfigure(out)?;
        self.check_no_learners()?;
        let own = self.own_participation().ok_or(Refusal::NotLeader { leader: None })?;
        if self.outcome_of(txid).is_some() {
            return Err(Refusal::TransactionOver(txid));
        }
        if members.is_some_and(NodeSet::is_empty) {
            return Err(Refusal::NoMembersLeft);
        }
        self.check_remaining_members(own.cluster, members)?;
        let mut participants = alloc::vec![own];
        for other in others {
            check_participant(&participants, other)?;
            participants.push(other.clone());
        }
        if participants.len() < 2 {
            return Err(Refusal::BadParticipants);
        }
        let coordinator = participants[0].cluster;
        let plan = MergePlan { txid, into, coordinator, participants, members: members.cloned() };
        Ok(ConfigEntry::MergePrepare(Arc::new(plan)))
    }

    /// This leader's cluster, as a participant of a merge.
    pub(super) fn own_participation(&self) -> Option<Participant> {
        let config = self.configuration();
        Some(Participant {
            cluster: self.cluster()?,
            epoch: self.durable.at.epoch,
            members: config.members.clone(),
            ranges: config.ranges.clone(),
        })
    }

    pub(super) fn plan_cancel(&self, txid: TxId, out: &mut Output) -> Result<ConfigEntry, Refusal> {
        if !self.is_leader() {
            return Err(Refusal::NotLeader { leader: self.leader() });
        }
        match &self.configuration().stage {
            Stage::MergePrepared(plan) if plan.txid == txid && Some(plan.coordinator) == self.cluster() => {}
            Stage::MergeLeaving(decision) if decision.txid == txid => {
                return Err(Refusal::TransactionOver(txid));
            }
            _ if self.outcome_of(txid).is_some() => return Err(Refusal::TransactionOver(txid)),
            _ => return Err(Refusal::UnknownTransaction(txid)),
        }
        let reason = AbortReason::Cancelled;
        out.observations.push(Observation::MergeDecided { txid, outcome: Outcome::Aborted(reason) });
        Ok(ConfigEntry::MergeAbort { txid, reason })
    }

    /// `C_TX` has committed in this cluster. A leader of the coordinator now asks the other clusters, and any
    /// other leader votes.
    pub(super) fn continue_merge(&mut self, plan: &Arc<MergePlan>, out: &mut Output) {
        if Some(plan.coordinator) != self.cluster() {
            return self.vote_yes(plan, out);
        }
        let Some(own) = self.own_participation() else { return };
        let Some(leading) = self.leading() else { return };
        if leading.coordination.as_ref().is_some_and(|coordination| coordination.plan.txid == plan.txid) {
            return;
        }
        let yes = [(own.cluster, own)].into_iter().collect();
        leading.coordination = Some(Coordination { yes, ..Coordination::new(plan.clone()) });
        self.ask_to_prepare(out);
        self.set_retry_timer(Timer::Merge, out);
    }

    /// Asks every cluster that has not voted yet.
    fn ask_to_prepare(&self, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        let Some(coordination) = &leading.coordination else { return };
        for (&cluster, &contact) in coordination.contact.iter() {
            if !coordination.yes.contains_key(&cluster) {
                self.send(contact, Body::Prepare2PC { cluster, plan: coordination.plan.clone() }, out);
            }
        }
    }

    fn coordination(&mut self, txid: TxId) -> Option<&mut Coordination> {
        self.leading()?.coordination.as_mut().filter(|coordination| coordination.plan.txid == txid)
    }

    /// The coordinator counts a vote. One no aborts the merge.
    pub(super) fn on_merge_vote(
        &mut self,
        from: NodeId,
        txid: TxId,
        cluster: ClusterId,
        vote: MergeVote,
        out: &mut Output,
    ) {
        if let Some(outcome) = self.outcome_of(txid).cloned() {
            return self.send(from, Body::Commit2PC { txid, outcome }, out);
        }
        let undecided =
            matches!(&self.configuration().stage, Stage::MergePrepared(plan) if plan.txid == txid);
        if !undecided {
            return;
        }
        let Some(coordination) = self.coordination(txid) else { return };
        let expected = coordination.plan.participant(cluster).map(|participant| participant.epoch);
        if expected.is_none() || coordination.yes.contains_key(&cluster) {
            return;
        }
        coordination.contact.insert(cluster, from);
        let yes = matches!(vote, MergeVote::Yes(_));
        out.observations.push(Observation::MergeVoteReceived { txid, cluster, yes });
        match vote {
            MergeVote::Yes(participant)
                if participant.cluster == cluster && Some(participant.epoch) == expected =>
            {
                coordination.yes.insert(cluster, participant);
            }
            MergeVote::Yes(_) => return,
            MergeVote::No(_) => {}
        }
        let votes = MergeVotes {
            yes: coordination.yes.len(),
            no: usize::from(!yes),
            of: coordination.plan.participants.len(),
        };
        if !self.decides_merge(MergeRole::Coordinator, votes, out) {
            return;
        }
        match votes {
            MergeVotes { no: 1.., .. } => self.abort(txid, AbortReason::VotedNo(cluster), out),
            MergeVotes { yes, of, .. } if yes == of => self.decide_merge(txid, out),
            _ => self.abort(txid, AbortReason::Cancelled, out),
        }
    }

    /// Only the coordinator decides: after a no, or when all have voted yes. A cluster that decides without all of
    /// these votes aborts the merge.
    pub(super) fn decides_merge(&self, role: MergeRole, votes: MergeVotes, out: &mut Output) -> bool {
        let (role, decides) = match role {
            MergeRole::Coordinator => ("coordinator", votes.no > 0 || votes.yes == votes.of),
            MergeRole::Participant => ("participant", self.settings.makes(Mistake::DecideAlone)),
        };
        let [yes, no, of] = [votes.yes, votes.no, votes.of].map(|count| Fact::Number(count as u64));
        out.decide(Rule::DecidesMerge, decides, || [Fact::Word(role), yes, no, of])
    }

    /// All clusters are prepared, so the merge can take place. It is aborted if the request names a member
    /// that is not in any of the clusters.
    fn decide_merge(&mut self, txid: TxId, out: &mut Output) {
        let Some(coordination) = self.coordination(txid) else { return };
        let plan = coordination.plan.clone();
        let participants: Vec<Participant> = plan
            .participants
            .iter()
            .filter_map(|participant| coordination.yes.get(&participant.cluster).cloned())
            .collect();
        let everyone: NodeSet =
            participants.iter().flat_map(|participant| participant.members.iter()).collect();
        let members = plan.members.clone().unwrap_or_else(|| everyone.clone());
        if let Some(node) = members.without(&everyone).first() {
            return self.abort(txid, AbortReason::UnknownMember(node), out);
        }
        let epoch =
            participants.iter().map(|participant| participant.epoch).max().unwrap_or(0).saturating_add(1);
        let ranges = participants.iter().flat_map(|participant| participant.ranges.ranges()).cloned();
        let ranges = KeyRanges::of(ranges);
        let decision =
            Arc::new(MergeDecision { txid, into: plan.into, epoch, participants, members, ranges });
        out.observations
            .push(Observation::MergeDecided { txid, outcome: Outcome::Committed(decision.clone()) });
        self.propose(Payload::Config(ConfigEntry::MergeNew(decision)), out);
    }

    fn abort(&mut self, txid: TxId, reason: AbortReason, out: &mut Output) {
        out.observations.push(Observation::MergeDecided { txid, outcome: Outcome::Aborted(reason) });
        self.propose(Payload::Config(ConfigEntry::MergeAbort { txid, reason }), out);
    }

    /// The decision to merge has committed here. The leader of the coordinator sends it to the other
    /// clusters.
    ///
    /// A leader of another cluster may still announce that its own earlier merge was aborted. The clusters of
    /// that merge do not need this decision.
    pub(super) fn announce_merge(&self, decision: &Arc<MergeDecision>, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        let own = leading.coordination.as_ref().filter(|own| own.plan.txid == decision.txid);
        let Some(coordination) = own else { return };
        for &contact in coordination.contact.values() {
            let outcome = Outcome::Committed(decision.clone());
            self.send(contact, Body::Commit2PC { txid: decision.txid, outcome }, out);
        }
    }

    /// An abort has committed here. The leader of the coordinator tells the other clusters until they
    /// acknowledge it. The leader of another cluster acknowledges it.
    pub(super) fn after_abort_committed(&mut self, txid: TxId, reason: AbortReason, out: &mut Output) {
        let own = self.cluster();
        let Some(leading) = self.leading() else { return };
        if let Some(prepared) = leading.prepared.take_if(|prepared| prepared.txid == txid) {
            if let Some(cluster) = own {
                self.send(prepared.coordinator, Body::Commit2PCAck { txid, cluster }, out);
            }
        } else if let Some(coordination) = self.coordination(txid) {
            coordination.aborted = Some(reason);
            self.announce_abort(out);
            self.set_retry_timer(Timer::Merge, out);
        }
    }

    /// Tells the other clusters of a merge that it was aborted, in place of the leader that aborted it.
    ///
    /// They ask the members that the coordinator had at that time. So only a leader that is not one of them does this.
    pub(super) fn announce_earlier_aborts(&mut self, out: &mut Output) {
        if self.leading().is_some_and(|leading| leading.coordination.is_none()) {
            self.announce_next_abort(None, out);
        }
    }

    /// A late request to prepare can reach a cluster after it has acknowledged the abort. Its leader may not remember
    /// this, and the members that it asks may be gone. So the aborts are announced again from time to time.
    pub(super) fn remind_of_earlier_aborts(&mut self, out: &mut Output) {
        if self.lacks(Correction::RepeatAborts) {
            return;
        }
        let beats = self.beats_in_an_election_timeout();
        let Some(leading) = self.leading() else { return };
        if leading.beats.is_multiple_of(beats.saturating_mul(ELECTIONS_BETWEEN_REMINDERS))
            && !core::mem::take(&mut leading.rare.acknowledged).is_empty()
        {
            self.announce_earlier_aborts(out);
        }
    }

    /// Begins to announce an earlier abort that is not acknowledged: the next one after `present`. Returns whether there
    /// is one.
    fn announce_next_abort(&mut self, present: Option<TxId>, out: &mut Output) -> bool {
        let Role::Leader(leading) = &self.volatile.role else { return false };
        let untold = |plan: &&Arc<MergePlan>| {
            let coordinator = plan.participant(plan.coordinator);
            coordinator.is_some_and(|coordinator| !coordinator.members.contains(self.id))
                && !leading.rare.acknowledged.contains(&plan.txid)
                && Some(plan.txid) != present
        };
        let aborted = self.past().into_iter().flat_map(|past| past.aborted.values());
        let Some(plan) = aborted.filter(untold).min_by_key(|plan| (Some(plan.txid) < present, plan.txid))
        else {
            return false;
        };
        let Some(&Outcome::Aborted(reason)) = self.outcome_of(plan.txid) else { return false };
        let coordination = Coordination { aborted: Some(reason), ..Coordination::new(plan.clone()) };
        if let Some(leading) = self.leading() {
            leading.coordination = Some(coordination);
        }
        self.announce_abort(out);
        self.set_retry_timer(Timer::Merge, out);
        true
    }

    /// A cluster that does not acknowledge an abort may be switched off. So the aborts take turns. Returns whether another
    /// one has its turn now.
    fn turn_to_next_abort(&mut self, out: &mut Output) -> bool {
        if self.lacks(Correction::RepeatAborts) {
            return false;
        }
        let present = self.leading().and_then(|leading| leading.coordination.as_ref());
        let stuck = present.filter(|present| present.aborted.is_some() && present.has_asked_all());
        let txid = stuck.map(|stuck| stuck.plan.txid);
        txid.is_some() && self.announce_next_abort(txid, out)
    }

    fn announce_abort(&self, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        let Some(Coordination { plan, contact, aborted: Some(reason), acknowledged, .. }) =
            &leading.coordination
        else {
            return;
        };
        for (cluster, &contact) in contact.iter() {
            if !acknowledged.contains(cluster) {
                let outcome = Outcome::Aborted(*reason);
                self.send(contact, Body::Commit2PC { txid: plan.txid, outcome }, out);
            }
        }
    }

    /// A cluster acknowledges the outcome. A former member can answer for its old cluster, even if it is in
    /// another cluster now.
    pub(super) fn on_outcome_acknowledged(
        &mut self,
        from: NodeId,
        txid: TxId,
        cluster: ClusterId,
        out: &mut Output,
    ) {
        let id = self.id;
        let Some(coordination) = self.coordination(txid) else { return };
        let plan = coordination.plan.clone();
        let spoken_for =
            plan.participants.iter().filter(|part| part.cluster == cluster || part.members.contains(from));
        coordination.acknowledged.extend(spoken_for.map(|part| part.cluster));
        if coordination.contact.keys().all(|cluster| coordination.acknowledged.contains(cluster))
            && let Some(leading) = self.leading()
        {
            leading.coordination = None;
            if leading.prepared.is_none() {
                out.timers.push((Timer::Merge, None));
            }
            if plan.participant(plan.coordinator).is_some_and(|own| !own.members.contains(id)) {
                leading.rare.acknowledged.insert(txid);
                self.announce_earlier_aborts(out);
            }
        }
    }

    /// A node names the leader of its cluster in the term `at`. Asks this leader.
    pub(super) fn on_merge_redirect(
        &mut self,
        from: NodeId,
        at: EpochTerm,
        txid: TxId,
        cluster: ClusterId,
        leader: Option<NodeId>,
        out: &mut Output,
    ) {
        let compares_terms = !self.lacks(Correction::NameNextLeader);
        let Some(coordination) = self.coordination(txid) else { return };
        let (Some(leader), Some(&contact)) = (leader, coordination.contact.get(&cluster)) else { return };
        if compares_terms && Some(&at) > coordination.leader_of.get(&cluster) {
            coordination.leader_of.insert(cluster, at);
            coordination.redirected.remove(&cluster);
        } else if contact != from {
            return;
        } else if leader == from {
            coordination.redirected.remove(&cluster); // It was asked too early, and is ready now.
        }
        coordination.contact.insert(cluster, leader);
        let done = coordination.yes.contains_key(&cluster) || coordination.aborted.is_some();
        if !done && coordination.redirected.insert(cluster) {
            let plan = coordination.plan.clone();
            self.send(leader, Body::Prepare2PC { cluster, plan }, out);
        }
    }

    /// The node that was asked has left its cluster, and names the members that stayed. Asks one of them now,
    /// and the others later, one after the other.
    ///
    /// It follows only an answer with a later entry than the one before.
    pub(super) fn ask_these_to_prepare(&mut self, cluster: ClusterId, left: Left, out: &mut Output) {
        let Some(coordination) = self.leading().and_then(|leading| leading.coordination.as_mut()) else {
            return;
        };
        let news = coordination.stayed.get(&cluster).is_none_or(|known| left.by > known.by);
        let (Some(contact), Some(first), true) =
            (coordination.contact.get_mut(&cluster), left.members.first(), news)
        else {
            return;
        };
        *contact = first;
        coordination.stayed.insert(cluster, left);
        if !coordination.yes.contains_key(&cluster) && coordination.aborted.is_none() {
            let plan = coordination.plan.clone();
            self.send(first, Body::Prepare2PC { cluster, plan }, out);
        }
    }

    /// The coordinator has not received an answer in time. For each cluster that still has to answer, it asks
    /// the next member.
    pub(super) fn resend_as_coordinator(&mut self, out: &mut Output) {
        if self.turn_to_next_abort(out) {
            return;
        }
        let Some(coordination) = self.leading().and_then(|leading| leading.coordination.as_mut()) else {
            return;
        };
        let decided = coordination.aborted.is_some();
        let redirected = core::mem::take(&mut coordination.redirected);
        let plan = coordination.plan.clone();
        coordination.rounds = coordination.rounds.wrapping_add(1);
        let turn = coordination.rounds as usize;
        for (cluster, contact) in coordination.contact.iter_mut() {
            let answered = if decided {
                coordination.acknowledged.contains(cluster)
            } else {
                coordination.yes.contains_key(cluster)
            };
            let planned = plan.participant(*cluster).map(|participant| &participant.members);
            let stayed = coordination.stayed.get(cluster).map(|left| &left.members);
            let members: NodeSet = planned.into_iter().chain(stayed).flat_map(NodeSet::iter).collect();
            // The leader named by a redirection has just been asked, so it gets more time to answer.
            if !answered && !redirected.contains(cluster) && !members.is_empty() {
                *contact = members.iter().nth(turn % members.len()).unwrap_or(*contact);
            }
        }
        if decided {
            self.announce_abort(out);
        } else if matches!(self.configuration().stage, Stage::MergePrepared(_)) {
            self.ask_to_prepare(out);
        }
        self.set_retry_timer(Timer::Merge, out);
    }
}

fn check_participant(so_far: &[Participant], other: &Participant) -> Result<(), Refusal> {
    if so_far.iter().any(|participant| participant.cluster == other.cluster) || other.members.is_empty() {
        return Err(Refusal::BadParticipants);
    }
    if so_far.iter().any(|participant| participant.ranges.overlaps(&other.ranges)) {
        return Err(Refusal::RangesOverlap(other.cluster));
    }
    Ok(())
}
