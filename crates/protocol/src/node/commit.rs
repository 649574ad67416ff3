//! The commit rule (Raft §5.3, §5.4.2), applying entries, and what happens after that.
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
use crate::mistakes::Mistake;
use crate::node::Node;
use crate::observation::{CommitEvidence, Crossing, Observation, StepDown};
use crate::quorum::{Count, reached};
use crate::rules::{Append, Fact, Rule};
use crate::table::SmallSet;
use crate::types::{Index, LogId, NodeId, NodeSet, TxId};

impl Node {
    /// The leader commits the highest entry that a quorum has, and with it all entries before it.
    pub(super) fn advance_commit_index(&mut self, out: &mut Output) {
        if !self.is_leader() {
            return;
        }
        let reached = self.reached(out).min(self.durable.log.last().index);
        let reached = self.commits_during_split(reached, out);
        if reached > self.volatile.commit && self.commits(reached, out) {
            self.commit_to(reached, Crossing::Counted, out);
        }
    }

    /// The highest index that a quorum has: the `N` of Figure 2. A changed rule is asked for each group of nodes
    /// that must agree.
    fn reached(&self, out: &mut Output) -> Index {
        let matched = |node| self.matched(node);
        if !out.asks(Rule::Reached) {
            return self.reached_by_commit_quorum(matched);
        }
        let of_group = |count: &Count| {
            let own = reached(&count.of, count.need, matched);
            let facts = || [Fact::Indexes(count.of.iter().map(matched).collect())];
            if count.is_majority() { out.number(Rule::Reached, own, facts) } else { own }
        };
        self.commit_quorum().0.iter().map(of_group).min().unwrap_or(0)
    }

    /// During a split, a quorum of the old cluster commits until the leader appends `C_new`. From then on, a majority of
    /// its own subcluster does. `reached` is what this quorum has. A changed rule is asked for the last entry of each
    /// node, and the highest one that it accepts counts.
    fn commits_during_split(&self, reached: Index, out: &mut Output) -> Index {
        let config = self.configuration();
        let (step, plan) = match &config.stage {
            Stage::SplitEntering(plan) => ("C_joint", plan),
            Stage::SplitLeaving(plan) => ("C_new", plan),
            _ => return reached,
        };
        let Some(sub) = plan.sub_of(self.id) else { return reached };
        if !out.asks(Rule::CommitsDuringSplit) {
            return reached;
        }
        let open = self.volatile.commit + 1..=self.durable.log.last().index;
        let indexes: SmallSet<Index> =
            config.members.iter().map(|node| self.matched(node)).chain([reached]).collect();
        let is_enough = |&index: &Index| {
            let have = config.members.iter().filter(|&node| self.matched(node) >= index).collect();
            let [have, members, sub] = [have, config.members.clone(), sub.members.clone()].map(Fact::Nodes);
            out.decide(Rule::CommitsDuringSplit, index <= reached, || [Fact::Word(step), have, members, sub])
        };
        indexes.iter().rev().copied().filter(|index| open.contains(index)).find(is_enough).unwrap_or(0)
    }

    /// A leader counts only for an entry of its own term. A later leader can still replace an older entry, even
    /// if a quorum has it (§5.4.2, Figure 8).
    fn commits(&self, index: Index, out: &mut Output) -> bool {
        let entry = self.durable.log.id(index).unwrap_or(LogId::NONE);
        let may = entry.at == self.durable.at || self.settings.makes(Mistake::CommitOldTermByCounting);
        out.decide(Rule::Commits, may, || [Fact::Me(self.me()), Fact::Entry(entry)])
    }

    /// A follower takes the leader's commit index, but only as far as the message shows that both logs agree.
    pub(super) fn learn_commit(&mut self, leader: NodeId, message: Append<'_>, out: &mut Output) {
        let commit = message.commit.min(message.last_index()).max(self.volatile.commit);
        let commit = out.number(Rule::LearnsCommit, commit, || self.facts(message));
        self.commit_to(commit, Crossing::Told(leader), out);
    }

    /// P3: whether this leader has committed an entry of its own term.
    #[must_use]
    pub fn has_committed_in_term(&self) -> bool {
        self.durable.log.id(self.volatile.commit).is_some_and(|id| id.at == self.durable.at)
    }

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

    /// Applies the committed entries that are not applied yet, in their order.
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

    /// Applies a command to the store. The leader then responds to the client.
    fn apply_command(&mut self, entry: LogId, command: &Command, out: &mut Output) {
        let waiting = self.leading().and_then(|leading| leading.waiting.remove(&entry.index));
        let latest = self.volatile.machine.sessions.get(&command.client).map_or(0, |session| session.seq);
        let applies = self.applies(command.seq, latest, out);
        let response = if self.uses_sessions() && applies == (command.seq > latest) {
            self.volatile.machine.apply(command)
        } else if applies {
            &self.volatile.machine.apply_without_session(&command.operation)
        } else {
            &Response::Superseded
        };
        if waiting == Some((command.client, command.seq)) {
            let response = response.clone();
            self.answer(command, response, entry, out);
        }
    }

    /// A request is applied only if its number `seq` is higher than the client's latest one (§8).
    fn applies(&self, seq: u64, latest: u64, out: &mut Output) -> bool {
        let applies = seq > latest || !self.uses_sessions();
        out.decide(Rule::Applies, applies, || [Fact::Number(seq), Fact::Number(latest)])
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
        let peers = self.leading().map(|leading| leading.progress.keys().copied().collect::<NodeSet>());
        for peer in peers.unwrap_or_default().iter() {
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
    pub(super) fn leave_as_leader(&mut self, out: &mut Output) {
        let by = self.durable.log.id(self.volatile.commit).unwrap_or_default();
        let members = self.committed_configuration().everyone();
        // Without this message, the members that stay would learn the commit index only from the next leader.
        for peer in self.configuration().members.clone().iter() {
            self.send_append(peer, out);
        }
        self.step_down(StepDown::Removed, None, out);
        self.become_spare(Some(Left { by, members }), out);
    }
}
