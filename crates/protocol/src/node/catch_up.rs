//! Catching up across epochs (ReCraft §IV-C).
//!
//! When a node learns of a later epoch, it pulls: it asks for the committed entries of its own cluster, up to
//! the end of the epoch. Then it enters the next epoch in one step.

use alloc::sync::Arc;

use crate::config::{ConfigEntry, Stage};
use crate::durable::Left;
use crate::edition::Correction;
use crate::entries::Entries;
use crate::io::{Output, Timer};
use crate::log::{Entry, Log};
use crate::message::{Body, Message};
use crate::mistakes::Mistake;
use crate::node::append::is_contiguous;
use crate::node::{Node, Pulling, Role};
use crate::observation::{Crossing, Observation, StepDown};
use crate::past::Past;
use crate::rules::{Fact, Rule};
use crate::snapshot::{Passed, Snapshot};
use crate::types::{ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet};

impl Node {
    /// Asks the node `from`, which is in a later epoch, for the missing entries. Does nothing if it is
    /// already waiting for an answer.
    pub(super) fn start_pull(&mut self, from: NodeId, because_of: EpochTerm, out: &mut Output) {
        if let Some(pulling) = &mut self.volatile.pulling {
            pulling.because_of = pulling.because_of.max(because_of);
            return;
        }
        let Some(cluster) = self.cluster() else { return };
        self.volatile.pulling = Some(Pulling { from, because_of, tries: 0 });
        let first = self.volatile.commit + 1;
        out.observations.push(Observation::PullStarted { from, cluster, first, because_of });
        self.ask_for_log(from, cluster, out);
        self.set_retry_timer(Timer::Pull, out);
    }

    /// The node has entered an epoch because of `message`. If it knows of a later one, it pulls again. It may know this from
    /// the message, from a request that came too early, or from the pull that it had before.
    pub(super) fn pull_again_if_behind(
        &mut self,
        message: &Message,
        before: Option<Pulling>,
        out: &mut Output,
    ) {
        let epoch = self.durable.at.epoch;
        if message.at.epoch > epoch {
            self.start_pull(message.from, message.at, out);
        }
        if let Some(request) = &self.volatile.early_request
            && request.at.epoch > epoch
        {
            self.start_pull(request.from, request.at, out);
        }
        if let Some(pulling) = before
            && pulling.because_of.epoch > epoch
        {
            self.start_pull(pulling.from, pulling.because_of, out);
        }
    }

    fn ask_for_log(&self, whom: NodeId, cluster: ClusterId, out: &mut Output) {
        let has_state = self.durable.exchange.is_none();
        self.send(whom, Body::PullLog { cluster, from: self.volatile.commit + 1, has_state }, out);
    }

    /// Asks the next node, because there was no answer. Also asks again for the snapshots of a merge.
    pub(super) fn on_pull_due(&mut self, out: &mut Output) {
        self.request_missing_parts(out);
        self.pull_from_next_member(out);
    }

    fn pull_from_next_member(&mut self, out: &mut Output) {
        let Some(pulling) = self.volatile.pulling else { return };
        let candidates = self.configuration().members.clone();
        let tries = pulling.tries + 1;
        let (Some(cluster), Some(next)) = (self.cluster(), candidates.iter().cycle().nth(tries as usize))
        else {
            return;
        };
        if tries as usize > 2 * candidates.len() {
            self.volatile.pulling = None; // Nodes of the later epoch will contact it again.
            return;
        }
        self.volatile.pulling = Some(Pulling { from: next, tries, ..pulling });
        self.ask_for_log(next, cluster, out);
        self.set_retry_timer(Timer::Pull, out);
    }

    /// The node that was asked cannot help. Asks the next one at once.
    pub(super) fn on_pull_unknown(&mut self, cluster: ClusterId, out: &mut Output) {
        if self.cluster() != Some(cluster) || self.volatile.pulling.is_none() {
            return;
        }
        self.on_pull_due(out);
        if self.lacks(Correction::PullSkipsOwnTurn) {
            return;
        }
        // The only member of a cluster has two turns in a row.
        for _ in 0..2 {
            if self.volatile.pulling.is_some_and(|pulling| pulling.from == self.id) {
                self.pull_from_next_member(out);
            }
        }
    }

    /// Answers a pull with the entries up to and including the epoch boundary. If entries alone are not
    /// enough, it sends a snapshot. If it has neither, it says so.
    pub(super) fn on_pull_log(
        &self,
        to: NodeId,
        cluster: ClusterId,
        first: Index,
        has_state: bool,
        out: &mut Output,
    ) {
        let passed = self.durable.passed.get(&cluster).filter(|passed| !passed.released);
        let (boundary, body) = if let Some(passed) = passed {
            let boundary = passed.snapshot.last;
            if has_state && first <= boundary.index && passed.log.get(first).is_some() {
                (boundary, Body::PulledLog { cluster, entries: self.entries_to_pull(passed, first, out) })
            } else {
                (boundary, Body::PulledSnapshot { snapshot: passed.snapshot.clone() })
            }
        } else if let Some(snapshot) = self.durable.parts.get(&cluster) {
            (snapshot.last, Body::PulledSnapshot { snapshot: snapshot.clone() })
        } else {
            return self.cannot_serve_pull(to, cluster, out);
        };
        out.observations.push(Observation::PullServed { to, cluster, boundary });
        self.send(to, body, out);
    }

    /// The entries from `first` up to the epoch boundary. Later entries belong to another cluster.
    fn entries_to_pull(&self, passed: &Passed, first: Index, out: &mut Output) -> Entries {
        let boundary = passed.snapshot.last.index;
        // The log continues only after a split.
        let commit = if self.epoch_start() == boundary { self.volatile.commit } else { boundary };
        let last = if self.settings.makes(Mistake::PullPastBoundary) { commit } else { boundary };
        let last = out.number(Rule::PullsUpTo, last, || [boundary, commit].map(Fact::Number)).min(commit);
        let beyond = self.durable.log.slice(boundary + 1, last);
        passed.log.slice(first, last.min(boundary)).chain(beyond).cloned().collect()
    }

    fn cannot_serve_pull(&self, to: NodeId, cluster: ClusterId, out: &mut Output) {
        if let Some(snapshot) = self.snapshot_for_lagging_member(to, cluster) {
            let own = snapshot.cluster;
            let boundary = snapshot.last;
            out.observations.push(Observation::PullServed { to, cluster: own, boundary });
            return self.send(to, Body::PulledSnapshot { snapshot: Arc::new(snapshot) }, out);
        }
        if let Some(left) = self.knows_removed(to, cluster) {
            return self.say_removed(to, cluster, left, out);
        }
        if let Some(passed) = self.durable.passed.get(&cluster).filter(|passed| passed.released)
            && !passed.snapshot.config.includes(to)
        {
            // It was removed before the epoch ended. All members at the end of the epoch have already
            // crossed.
            let left = Left { by: passed.snapshot.last, members: passed.snapshot.config.everyone() };
            return self.say_removed(to, cluster, left, out);
        }
        if !self.refer_to_remaining_members(to, cluster, out) {
            out.observations.push(Observation::PullUnknown { to, cluster });
            self.send(to, Body::PullUnknown { cluster }, out);
        }
    }

    /// The present state, if `node` is a member of this cluster and still in one of its ancestors.
    ///
    /// Nobody may be left who has the entries that the node lacks. But it does not need them: it has not promised
    /// anything in this cluster yet, and its own cluster has ended. So it starts like a node that joins.
    fn snapshot_for_lagging_member(&self, node: NodeId, cluster: ClusterId) -> Option<Snapshot> {
        let member = self.cluster().is_some() && self.committed_configuration().includes(node);
        let known = member && self.durable.exchange.is_none() && self.past()?.ancestors.contains(&cluster);
        known.then(|| self.snapshot()).flatten()
    }

    /// What the cluster remembers of its past.
    pub(super) fn past(&self) -> Option<&Past> {
        (!self.makes(Mistake::ForgetPast)).then_some(&*self.volatile.machine.past)
    }

    /// Replaces conflicting entries by the pulled ones, commits them, and crosses the epoch boundary in the
    /// same step.
    pub(super) fn on_pulled_log(
        &mut self,
        from: NodeId,
        cluster: ClusterId,
        entries: &[Arc<Entry>],
        out: &mut Output,
    ) {
        let commit = self.volatile.commit;
        let lacking = entries.iter().position(|entry| entry.id.index == commit + 1);
        let (true, Some(lacking), Some(held)) =
            (self.cluster() == Some(cluster), lacking, self.durable.log.id(commit))
        else {
            return;
        };
        let entries = &entries[lacking..];
        let end = entries.iter().position(|entry| entry.ends_epoch()).map_or(0, |place| place + 1);
        let (entries, beyond) = entries.split_at(end);
        let own = entries.last().is_some_and(|boundary| boundary.id.at.epoch <= self.durable.at.epoch);
        if !own || !is_contiguous(held, entries) || self.durable.exchange.is_some() {
            return;
        }
        self.step_down_unless_follower(StepDown::EpochEnded, out);
        let boundary = entries[entries.len() - 1].id.index;
        let known = entries.iter().take_while(|entry| self.durable.log.holds(entry.id)).count();
        self.truncate(entries.get(known).map_or(boundary + 1, |new| new.id.index), out);
        entries[known..].iter().for_each(|entry| self.append(entry.clone(), out));
        self.commit_to(boundary, Crossing::Pulled(from), out);
        let takes_all = self.settings.makes(Mistake::PullPastBoundary) || out.asks(Rule::PullsUpTo);
        if takes_all && self.epoch_start() == boundary {
            self.append_past_boundary(from, beyond, out);
        }
    }

    /// With the deliberate mistake, or a wrong rule: the entries after the boundary belong to the sender's new cluster, which can
    /// be a different one.
    fn append_past_boundary(&mut self, from: NodeId, beyond: &[Arc<Entry>], out: &mut Output) {
        let last = self.durable.log.last();
        if !is_contiguous(last, beyond) || beyond.iter().any(|entry| entry.config().is_some()) {
            return;
        }
        beyond.iter().for_each(|entry| self.append(entry.clone(), out));
        let LogId { at, index: end } = self.durable.log.last();
        if at > self.durable.at {
            // The log must never be ahead of the node's logical time, or the node could not append to it.
            self.durable.at = at;
            self.durable.voted_for = None;
        }
        self.commit_to(end, Crossing::Pulled(from), out);
    }

    /// Installs the last snapshot of its cluster, and crosses the epoch boundary. Or joins a cluster that comes from
    /// its own one.
    pub(super) fn on_pulled_snapshot(
        &mut self,
        message: &Message,
        snapshot: &Arc<Snapshot>,
        out: &mut Output,
    ) {
        let Message { from, at, .. } = *message;
        let descends = self.cluster().is_some_and(|own| snapshot.machine.past.ancestors.contains(&own));
        if descends && snapshot.epoch == at.epoch && at > self.durable.at && snapshot.last.at <= at {
            if snapshot.config.includes(self.id) {
                self.become_follower(None, out);
                self.join(message, snapshot, out);
                self.volatile.role = Role::Follower { leader: None };
            }
            return;
        }
        let fits = self.cluster() == Some(snapshot.cluster) && snapshot.epoch == self.durable.at.epoch;
        if !fits || !snapshot.config.is_leaving() || snapshot.last.at.epoch > self.durable.at.epoch {
            return;
        }
        self.step_down_unless_follower(StepDown::EpochEnded, out);
        self.restore(snapshot, Log::after(snapshot.last));
        let how = Crossing::Pulled(from);
        match snapshot.config.stage.clone() {
            Stage::SplitLeaving(plan) => self.cross_split(&plan, how, out),
            Stage::MergeLeaving(decision) => self.cross_merge(&decision, how, out),
            _ => {}
        }
    }

    /// The epoch boundary has committed. If the node has exactly this entry, it crosses immediately. If not,
    /// it asks for the missing entries.
    pub(super) fn on_notify_commit(&mut self, message: &Message, out: &mut Output) {
        let Message { from, at, body: Body::NotifyCommit { cluster, boundary }, .. } = *message else {
            return;
        };
        if self.cluster() != Some(cluster) {
            return;
        }
        let held = self.durable.log.get(boundary.index).filter(|entry| entry.id == boundary);
        if held.and_then(|entry| entry.config()).is_some_and(ConfigEntry::ends_epoch) {
            self.commit_to(boundary.index, Crossing::Notified(from), out);
        } else {
            self.start_pull(from, at, out);
        }
    }

    /// Tells a node of an earlier epoch that its epoch has ended.
    pub(super) fn notify_of_boundary(&self, to: NodeId, cluster: Option<ClusterId>, out: &mut Output) {
        let Some(passed) = cluster.and_then(|cluster| self.durable.passed.get(&cluster)) else { return };
        let cluster = passed.snapshot.cluster;
        let boundary = passed.snapshot.last;
        out.observations.push(Observation::Notified { to, boundary });
        self.send(to, Body::NotifyCommit { cluster, boundary }, out);
    }

    /// A node that may not start an election asks whether it is still in its cluster.
    ///
    /// It asks the members in its log, and the members that stayed when it left the cluster earlier. If its
    /// log is too old, it does not contain any of the present members.
    pub(super) fn ask_whether_removed(&mut self, out: &mut Output) {
        self.volatile.rounds = 1;
        let stayed = self.cluster().and_then(|cluster| self.durable.left.get(&cluster));
        let stayed = stayed.map_or_else(NodeSet::new, |left| left.members.clone());
        self.ask_all_for_log(&self.configuration().members.union(&stayed), out);
    }

    pub(super) fn ask_all_for_log(&self, whom: &NodeSet, out: &mut Output) {
        let Some(cluster) = self.cluster() else { return };
        for node in whom.iter() {
            self.ask_for_log(node, cluster, out);
        }
    }

    /// The latest configuration entry in the log that includes this node.
    ///
    /// A removal before this entry does not matter any more. But a node that left in between may still report
    /// it.
    fn added_by(&self) -> LogId {
        let newest = self.volatile.configs.iter().rev().find(|(_, config)| config.includes(self.id));
        newest.and_then(|(index, _)| self.durable.log.id(*index)).unwrap_or_default()
    }

    /// Another node reports that a committed configuration has removed this node.
    pub(super) fn on_removed(&mut self, cluster: Option<ClusterId>, left: Left, out: &mut Output) {
        let by = left.by;
        let last = self.durable.log.last();
        let within = self.configuration().includes(self.id);
        let known = if self.volatile.configs[0].1.includes(self.id) {
            last <= by || !within
        } else {
            // A node that has just joined may not have the entry that adds it yet. So only a removal at the
            // end of its log or later counts. If the missing entry still arrives, the spare node returns to
            // the cluster (`rejoin`).
            last < by || (!within && (last == by || self.volatile.configs.len() > 1))
        };
        // The sender may not have the entry that adds this node yet. Then it reports only what was true before.
        let is_after_joining =
            by > self.added_by() && self.durable.added_after.is_none_or(|before| by > before);
        let news = known && is_after_joining;
        if cluster == self.cluster() && news && !matches!(self.volatile.role, Role::Spare) {
            self.become_follower(None, out);
            self.become_spare(Some(left), out);
        }
    }
}
