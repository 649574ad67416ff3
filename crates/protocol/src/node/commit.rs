//! Committing and applying entries, and what happens after that.
//!
//! An entry that ends the epoch is the last one of its cluster, so the commit index stops there. An earlier
//! leader may have appended a no-op entry after it. The node deletes this entry when it crosses the epoch
//! boundary.

use alloc::sync::Arc;

use crate::config::{ConfigEntry, MergePlan, Outcome, Stage};
use crate::durable::Left;
use crate::io::Output;
use crate::log::Payload;
use crate::machine::{Command, Response};
use crate::membership::leave_joint;
use crate::mistakes::Mistake;
use crate::node::Node;
use crate::observation::{CommitEvidence, Crossing, Observation, StepDown};
use crate::rules::{Fact, Rule};
use crate::types::{Index, LogId, NodeId, TxId};

impl Node {
    /// Advances the commit index to `reached`, but not beyond the end of the log or the epoch boundary. Then
    /// it applies the new entries and continues reconfigurations.
    pub(super) fn commit_to(&mut self, reached: Index, how: Crossing, out: &mut Output) {
        let end = self.volatile.boundary().unwrap_or(Index::MAX).min(self.durable.log.last().index);
        let index = reached.min(end);
        if index <= self.volatile.commit || self.durable.exchange.is_some() {
            return;
        }
        self.volatile.commit = index;
        out.commits_counted += u64::from(how == Crossing::Counted);
        out.observe(|| Observation::Committed { index, how: self.commit_evidence(reached, how) });
        self.apply_committed(how, out);
        self.continue_reconfiguration(out);
        self.confirm_reads(out);
        self.compact_if_due(out);
    }

    fn commit_evidence(&self, reached: Index, how: Crossing) -> CommitEvidence {
        match how {
            Crossing::Counted => {
                let quorum = self.commit_quorum();
                let holders = quorum.voters().iter().filter(|&node| self.matched(node) >= reached).collect();
                CommitEvidence::Counted { holders, quorum }
            }
            Crossing::Told(by) => CommitEvidence::ToldBy(by),
            Crossing::Notified(by) => CommitEvidence::NotifiedBy(by),
            Crossing::Pulled(from) => CommitEvidence::PulledFrom(from),
        }
    }

    pub(super) fn apply_committed(&mut self, how: Crossing, out: &mut Output) {
        while self.volatile.applied < self.volatile.commit && self.durable.exchange.is_none() {
            let index = self.volatile.applied + 1;
            let Some(entry) = self.durable.log.get(index).cloned() else { return };
            self.volatile.applied = index;
            match &entry.payload {
                Payload::Noop => {}
                Payload::Command(command) => self.apply_command(entry.id, command, out),
                Payload::Config(change) => {
                    out.observations
                        .push(Observation::ConfigurationCommitted { id: entry.id, entry: change.clone() });
                    self.after_configuration_committed(entry.id, change, how, out);
                    if change.ends_epoch() {
                        return;
                    }
                }
            }
        }
    }

    /// Whether a command that a client repeats is applied only once.
    pub(super) const fn uses_sessions(&self) -> bool {
        self.settings.extensions.sessions && !self.settings.makes(Mistake::RetryWithoutSessions)
    }

    fn apply_command(&mut self, entry: LogId, command: &Command, out: &mut Output) {
        let remembers = self.uses_sessions();
        let waiting = self.leading().and_then(|leading| leading.waiting.remove(&entry.index));
        let answers = waiting == Some((command.client, command.seq));
        let machine = &mut self.volatile.machine;
        let newest = machine.sessions.get(&command.client).map_or(0, |session| session.seq);
        let is_new = command.seq > newest;
        let applies = out.decide(Rule::Applies, is_new || !remembers, || {
            [Fact::Number(command.seq), Fact::Number(newest)]
        });
        let once;
        let response = if remembers && applies == is_new {
            machine.apply(command)
        } else {
            once = if applies {
                machine.apply_without_session(&command.operation)
            } else {
                Response::Superseded
            };
            &once
        };
        if answers {
            let response = response.clone();
            self.answer(command, response, entry, out);
        }
    }

    fn after_configuration_committed(
        &mut self,
        id: LogId,
        change: &ConfigEntry,
        how: Crossing,
        out: &mut Output,
    ) {
        match change {
            ConfigEntry::SplitNew(plan) => self.cross_split(plan, how, out),
            ConfigEntry::MergeNew(decision) => {
                let outcome = Outcome::Committed(decision.clone());
                self.volatile.machine.outcomes.insert(decision.txid, outcome);
                self.announce_merge(decision, out);
                self.cross_merge(decision, how, out);
            }
            ConfigEntry::Membership { .. } | ConfigEntry::Learners(_) => self.release_removed_nodes(id, out),
            ConfigEntry::MergeAbort { txid, reason } => {
                let plan = self.coordinated_plan(id.index, *txid);
                self.volatile.machine.abort(*txid, *reason, plan);
                self.after_abort_committed(*txid, *reason, out);
            }
            _ => {}
        }
    }

    /// The plan of the merge that ends with the entry at `index`, if this cluster coordinates it.
    pub(super) fn coordinated_plan(&self, index: Index, txid: TxId) -> Option<Arc<MergePlan>> {
        // A node that is spare by now may still apply the last entries of its cluster.
        let own = self.durable.base.as_ref()?.cluster;
        match &self.volatile.configuration_at(index.saturating_sub(1)).1.stage {
            Stage::MergePrepared(plan) if plan.txid == txid && plan.coordinator == own => Some(plan.clone()),
            _ => None,
        }
    }

    /// After a membership change has committed, the removed nodes can leave. The leader sends them its commit
    /// index, and each removed node becomes a spare node.
    ///
    /// A node that misses this message learns of its removal when it asks for votes.
    fn release_removed_nodes(&mut self, by: LogId, out: &mut Output) {
        let peers =
            |leading: &mut super::Leading| leading.progress.keys().copied().collect::<alloc::vec::Vec<_>>();
        for peer in self.leading().map(peers).unwrap_or_default() {
            self.release_if_told(peer, out);
        }
        // If the node is still catching up, a later entry in the log may add it again.
        if self.volatile.leaves_out_since(by.index, self.id) {
            if self.is_leader() {
                return self.leave_as_leader(out);
            }
            let members = self.volatile.configuration_at(by.index).1.everyone();
            self.become_spare(Some(Left { by, members }), out);
        }
    }

    /// If a committed configuration does not include `peer`, and `peer` has this configuration, sends it the
    /// commit index and stops tracking it.
    pub(super) fn release_if_told(&mut self, peer: NodeId, out: &mut Output) {
        if !self.volatile.leaves_out_since(self.volatile.commit, peer) {
            return;
        }
        let left_at = self.volatile.configuration_at(self.volatile.commit).0;
        if self.progress(peer).is_some_and(|progress| progress.matched >= left_at) {
            self.send_append(peer, out);
            self.stop_tracking(peer);
        }
    }

    pub(super) fn stop_tracking(&mut self, peer: NodeId) {
        if let Some(leading) = self.leading() {
            leading.progress.remove(&peer);
        }
    }

    /// The leader leaves the cluster, because the configuration that removes it has committed.
    fn leave_as_leader(&mut self, out: &mut Output) {
        let by = self.durable.log.id(self.volatile.commit).unwrap_or_default();
        let members = self.committed_configuration().everyone();
        // Without this message, the members that stay would learn the commit index only from the next leader.
        for peer in self.configuration().members.clone().iter() {
            self.send_append(peer, out);
        }
        self.step_down(StepDown::Removed, None, out);
        self.become_spare(Some(Left { by, members }), out);
    }

    /// As leader, takes the next step of a reconfiguration when the last step has committed. It does not
    /// matter which leader started the reconfiguration.
    ///
    /// A new leader first waits until it has committed an entry of its own term (P3).
    pub(super) fn continue_reconfiguration(&mut self, out: &mut Output) {
        if !self.is_leader() || !self.has_committed_in_term() {
            return;
        }
        let (index, config) = &self.volatile.configs[self.volatile.configs.len() - 1];
        if *index > self.volatile.commit {
            return;
        }
        match config.stage.clone() {
            Stage::Stable if !config.members.contains(self.id) => self.leave_as_leader(out),
            Stage::Stable => self.announce_earlier_aborts(out),
            Stage::SplitLeaving(_) | Stage::MergeLeaving(_) => {}
            Stage::Changing { target } => self.continue_membership_change(&target, out),
            Stage::Joint { new, .. } => {
                self.propose(Payload::Config(leave_joint(&new)), out);
            }
            Stage::SplitEntering(plan) => self.append_split_new(&plan, out),
            Stage::MergePrepared(plan) => self.continue_merge(&plan, out),
        }
    }
}
