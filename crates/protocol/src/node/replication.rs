//! Log replication: the leader sends the entries that a follower does not have. The follower appends them
//! where the logs agree (Raft §5.3).
//!
//! With a window of 1, each follower has at most one message without an answer, and each heartbeat repeats
//! it. With a larger window, the leader sends more without waiting (`progress`). If the leader has already
//! compacted the entries, it sends a snapshot.

use alloc::sync::Arc;

use crate::entries::Entries;
use crate::io::Output;
use crate::log::{Entry, Payload};
use crate::message::{AppendRefusal, Body};
use crate::mistakes::Mistake;
use crate::node::{Leading, Node, Progress, Role};
use crate::observation::{Crossing, Observation, StepDown};
use crate::quorum::{Count, majority, reached};
use crate::rules::{Append, Fact, Rule};
use crate::types::{EpochTerm, Index, LogId, NodeId, NodeSet};

/// Numbers that a leader's message contains, and that the follower sends back unchanged.
#[derive(Clone, Copy, Debug)]
pub(super) struct Echo {
    /// The latest round of heartbeats, with which the leader confirms that it is still leader.
    pub(super) round: u32,
    /// The follower's present membership, as [`Progress::membership`] explains.
    pub(super) membership: Index,
}

impl Node {
    pub(super) const fn leading(&mut self) -> Option<&mut Leading> {
        match &mut self.volatile.role {
            Role::Leader(leading) => Some(leading),
            _ => None,
        }
    }

    /// Appends a new entry as leader, and sends it to the followers.
    pub(super) fn propose(&mut self, payload: Payload, out: &mut Output) -> LogId {
        let id = LogId { at: self.durable.at, index: self.durable.log.last().index + 1 };
        let reconfigures = matches!(payload, Payload::Config(_));
        let entry = Arc::new(Entry { id, payload });
        // A single node can commit and compact the entry in this step. Then only this shows that it existed.
        out.observations.push(Observation::Proposed { entry: entry.clone() });
        self.append(entry, out);
        let window = self.settings.extensions.window;
        self.send_to_peers(|progress| progress.has_room(window), out);
        self.advance_commit_index(out);
        if reconfigures {
            self.give_up_transfer_to_non_member(out);
        }
        id
    }

    /// Appends an entry to the log. If it is a configuration, it takes effect immediately.
    pub(super) fn append(&mut self, entry: Arc<Entry>, out: &mut Output) {
        if let Some(change) = entry.config() {
            let before = self.configuration().everyone();
            let next = self.configuration().after(change);
            self.volatile.configs.push((entry.id.index, next));
            out.observations.push(Observation::ConfigurationAppended { id: entry.id, entry: change.clone() });
            self.track_new_peers(&before);
        }
        self.durable.log.push(entry);
    }

    /// Starts to track the nodes that the new configuration adds. If such a node was in the cluster before,
    /// its old progress does not count, because it may have lost entries since.
    fn track_new_peers(&mut self, before: &NodeSet) {
        let new_peers = self.peers().without(before);
        let last = self.durable.log.last().index;
        if let Some(leading) = self.leading() {
            for peer in new_peers.iter() {
                leading.progress.insert(peer, Progress::new(last));
                leading.snapshots.remove(&peer);
            }
        }
    }

    /// What this leader knows about the log of `peer`.
    pub(super) fn progress(&self, peer: NodeId) -> Option<&Progress> {
        let Role::Leader(leading) = &self.volatile.role else { return None };
        leading.progress.get(&peer)
    }

    pub(super) fn on_heartbeat_due(&mut self, out: &mut Output) {
        let Some(leading) = self.leading() else { return };
        leading.beats = leading.beats.saturating_add(1);
        leading.progress.values_mut().for_each(Progress::on_heartbeat);
        self.count_down_snapshots();
        self.give_up_late_transfer(out);
        if self.has_lost_its_quorum() {
            return self.step_down(StepDown::QuorumLost, None, out);
        }
        self.begin_lease_round();
        self.send_to_peers(|_| true, out);
        self.confirm_reads(out);
        self.ask_who_has_passed(out);
        self.set_heartbeat_timer(out);
    }

    /// Sends the next entries to the peers for which `wanted` returns true.
    pub(super) fn send_to_peers(&mut self, wanted: impl Fn(&Progress) -> bool, out: &mut Output) {
        for place in 0.. {
            let Role::Leader(leading) = &self.volatile.role else { return };
            let Some((&peer, progress)) = leading.progress.nth(place) else { return };
            if wanted(progress) {
                self.send_append(peer, out);
            }
        }
    }

    /// Sends the next entries to `peer`. If it already has all entries, the message is an empty heartbeat.
    pub(super) fn send_append(&mut self, peer: NodeId, out: &mut Output) {
        let batch = Index::from(self.settings.extensions.batch.max(1));
        let Role::Leader(leading) = &mut self.volatile.role else { return };
        let Some(progress) = leading.progress.get_mut(&peer) else { return };
        let next = progress.next;
        let Some(previous) = self.durable.log.id(next.saturating_sub(1)) else {
            progress.streaming = false;
            progress.sent(0);
            return self.send_snapshot(peer, out);
        };
        let last = self.durable.log.last().index.min(next + batch - 1);
        let entries = self.durable.log.slice(next, last).cloned().collect::<Entries>();
        progress.sent(entries.len());
        let (round, membership) = (leading.reads.round, progress.membership);
        let commit = self.volatile.commit;
        self.send(peer, Body::Append { previous, entries, commit, round, membership }, out);
    }

    pub(super) fn on_append(
        &mut self,
        from: NodeId,
        previous: LogId,
        entries: &[Arc<Entry>],
        commit: Index,
        echo: Echo,
        out: &mut Output,
    ) {
        self.follow_leader(from, out);
        if let Some(exchange) = self.exchange() {
            let reason = AppendRefusal::MissingParts { held: exchange.held, of: exchange.of };
            return self.refuse_append(from, reason, out);
        }
        if self.is_leader() || !is_contiguous(previous, entries) {
            return;
        }
        let message = Append { previous, entries, commit };
        // The entries in the snapshot are committed, so they are the same in the leader's log.
        let fits = previous.index < self.durable.log.base().index
            || out.decide(Rule::Accepts, self.durable.log.holds(previous), || self.facts(message));
        if !fits {
            let (at, try_after) = (previous.index, self.retry_after(message, out));
            return self.refuse_append(from, AppendRefusal::Mismatch { at, try_after }, out);
        }
        self.append_new_entries(from, &message, out);
        let checked = previous.index + entries.len() as Index;
        let matched = out.number(Rule::Acknowledges, checked, || self.facts(message));
        let matched = matched.min(self.durable.log.last().index);
        self.acknowledge(from, previous.index, matched, echo, out);
        let commit = commit.min(checked).max(self.volatile.commit);
        let commit = out.number(Rule::LearnsCommit, commit, || self.facts(message));
        self.commit_to(commit, Crossing::Told(from), out);
    }

    /// What a follower knows when it decides about a message with entries.
    fn facts<'a>(&'a self, message: Append<'a>) -> [Fact<'a>; 2] {
        [Fact::Me(self.me()), Fact::Append(message)]
    }

    /// The index after which the leader can try next (Raft §5.3). If the log is too short, this is its end.
    ///
    /// If the previous entry conflicts, it is the index before it. With fast log backtracking, it is the index
    /// before the whole conflicting term. Committed entries never conflict, so it is not before the commit
    /// index.
    fn retry_after(&self, message: Append<'_>, out: &mut Output) -> Index {
        let (log, at) = (&self.durable.log, message.previous.index);
        let within = |back: Index| back.min(log.last().index).max(self.volatile.commit);
        let is_urgent = |id: LogId| !out.asks(Rule::RetryAfter) && self.has_uncommitted_addition(id.at);
        match log.id(at) {
            Some(id) if self.settings.extensions.fast_backup || is_urgent(id) => {
                within(log.start_of_time(at, id.at).saturating_sub(1))
            }
            _ => out.number(Rule::RetryAfter, within(at.saturating_sub(1)), || self.facts(message)),
        }
    }

    /// Whether the last configuration is from `term`, adds members, and is not known to be committed.
    ///
    /// If this term conflicts with the leader's log, the leader may not know the added nodes. They get no
    /// heartbeats, so they start elections again and again: they are *disruptive servers* (Ongaro's
    /// dissertation, §4.2.3). Each election deposes the leader, and the next leader starts the repair anew. A
    /// repair of one entry in each round trip may never end. So the follower skips the whole term, even without
    /// fast log backtracking, unless a changed rule decides where to try.
    fn has_uncommitted_addition(&self, term: EpochTerm) -> bool {
        let [.., (_, before), (index, latest)] = &self.volatile.configs[..] else { return false };
        *index > self.volatile.commit
            && self.durable.log.id(*index).is_some_and(|id| id.at == term)
            && !latest.members.is_subset(&before.everyone())
    }

    /// Appends the leader's entries that are new, and deletes entries that conflict with them.
    pub(super) fn append_new_entries(&mut self, from: NodeId, message: &Append<'_>, out: &mut Output) {
        let (base, last) = (self.durable.log.base().index, self.durable.log.last().index);
        let in_snapshot = message.entries.iter().take_while(|entry| entry.id.index <= base).count();
        let entries = &message.entries[in_snapshot..];
        let first = entries.iter().find(|entry| !self.durable.log.holds(entry.id));
        let keep = first.map_or(last, |first| first.id.index - 1);
        let keep = out.number(Rule::Keep, keep, || self.facts(Append { entries, ..*message }));
        let known = entries.iter().take_while(|entry| entry.id.index <= keep).count();
        let new = &entries[known..];
        if let Some(first) = new.first()
            && self.durable.log.id(first.id.index - 1).is_none_or(|before| before.at > first.id.at)
        {
            return; // A correct leader does not send such entries.
        }
        self.truncate(keep.saturating_add(1), out);
        if new.first().is_none_or(|first| first.id.index != self.durable.log.last().index + 1) {
            return;
        }
        for entry in new {
            self.append(entry.clone(), out);
        }
        let (first, last) = (new[0].id.index, new[new.len() - 1].id.index);
        out.observe(|| Observation::Appended { from, first, last });
    }

    /// Deletes the entry at `from` and all entries after it, with their configurations.
    pub(super) fn truncate(&mut self, from: Index, out: &mut Output) {
        let last = self.durable.log.last().index;
        if from > last {
            return;
        }
        out.observations.push(Observation::Truncated { first: from, last });
        while let Some((index, _)) = self.volatile.configs.last()
            && *index >= from
            && self.volatile.configs.len() > 1
        {
            if let Some(id) = self.durable.log.id(*index) {
                out.observations.push(Observation::ConfigurationUndone { id });
            }
            self.volatile.configs.pop();
        }
        self.durable.log.truncate(from);
    }

    pub(super) fn refuse_append(&self, to: NodeId, reason: AppendRefusal, out: &mut Output) {
        out.observations.push(Observation::AppendRefused { from: to, reason });
        self.send(to, Body::AppendRefused { reason }, out);
    }

    pub(super) fn on_append_accepted(&mut self, from: NodeId, matched: Index, echo: Echo, out: &mut Output) {
        let last = self.durable.log.last().index;
        let window = self.settings.extensions.window;
        let counts_always = self.settings.makes(Mistake::CountEarlierMembership);
        let Some(leading) = self.leading() else { return };
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        if progress.membership != echo.membership && !counts_always {
            return;
        }
        progress.round = progress.round.max(echo.round.min(leading.reads.round));
        if matched == 0 && leading.snapshots.get(&from).is_some_and(|snapshot| snapshot.sending.is_some()) {
            progress.answered(); // This answers a heartbeat. The snapshot is still on its way.
            return self.confirm_reads(out);
        }
        let news = progress.accepted(matched.min(last), window);
        leading.snapshots.retain(|&peer, snapshot| peer != from || snapshot.remains_after(matched));
        if matched > self.volatile.commit {
            self.advance_commit_index(out); // Otherwise, the entries are already committed.
        }
        self.release_if_told(from, out);
        self.confirm_reads(out);
        self.send_timeout_now_if_ready(from, out);
        self.send_more(from, news, out);
    }

    /// Sends more entries to `peer`, as far as its window allows.
    ///
    /// While the leader probes, it sends more only after a success. Lost messages are repeated with the next
    /// heartbeat.
    fn send_more(&mut self, peer: NodeId, news: bool, out: &mut Output) {
        let window = self.settings.extensions.window;
        loop {
            let last = self.durable.log.last().index;
            let lacks = |progress: &Progress| {
                progress.has_room(window) && progress.next <= last && (news || progress.streaming)
            };
            let progress = self.leading().and_then(|leading| leading.progress.get(&peer));
            if !progress.is_some_and(lacks) {
                return;
            }
            self.send_append(peer, out);
        }
    }

    pub(super) fn on_append_refused(&mut self, from: NodeId, reason: AppendRefusal, out: &mut Output) {
        let (base, last) = (self.durable.log.base().index, self.durable.log.last().index);
        let Some(leading) = self.leading() else { return };
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        let again = match reason {
            AppendRefusal::Mismatch { at, try_after } => progress.mismatched(at, try_after, base, last),
            _ => {
                progress.answered();
                progress.outstanding = 0;
                false
            }
        };
        if again {
            self.send_append(from, out);
        }
    }

    /// P3: whether this leader has committed an entry of its own term.
    #[must_use]
    pub fn has_committed_in_term(&self) -> bool {
        self.durable.log.id(self.volatile.commit).is_some_and(|id| id.at == self.durable.at)
    }

    /// Commits the entries that a quorum has, if the last one is from the leader's own term (Raft §5.4.2).
    pub(super) fn advance_commit_index(&mut self, out: &mut Output) {
        if !self.is_leader() {
            return;
        }
        let reached = self.reached_by_commit_quorum(|node| self.matched(node));
        let reached = if out.asks(Rule::Reached) { self.reached_by_rule(out) } else { reached };
        let reached = reached.min(self.durable.log.last().index);
        if reached <= self.volatile.commit {
            return;
        }
        let entry = self.durable.log.id(reached);
        let own = entry.is_some_and(|id| id.at == self.durable.at);
        let may = own || self.settings.makes(Mistake::CommitOldTermByCounting);
        let facts = || [Fact::Me(self.me()), Fact::Entry(entry.unwrap_or_default())];
        if out.decide(Rule::Commits, may, facts) {
            self.commit_to(reached, Crossing::Counted, out);
        }
    }

    /// The highest index that a commit quorum has, if a changed rule may decide it. It is asked for each group of
    /// nodes that must agree. After a membership change, ReCraft needs more than a majority for a while. Then it
    /// is not asked.
    fn reached_by_rule(&self, out: &mut Output) -> Index {
        let matched = |node| self.matched(node);
        let of_group = |count: &Count| {
            let own = reached(&count.of, count.need, matched);
            if count.need != majority(count.of.len()) {
                return own;
            }
            out.number(Rule::Reached, own, || [Fact::Indexes(count.of.iter().map(matched).collect())])
        };
        self.commit_quorum().0.iter().map(of_group).min().unwrap_or(0)
    }

    /// The highest index up to which `node` is known to have the leader's entries.
    pub(super) fn matched(&self, node: NodeId) -> Index {
        match node {
            _ if node == self.id => self.durable.log.last().index,
            _ => self.progress(node).map_or(0, |progress| progress.matched),
        }
    }
}

/// Whether `entries` directly follow `previous`, and their logical time never goes back.
pub(super) fn is_contiguous(previous: LogId, entries: &[Arc<Entry>]) -> bool {
    let mut last = previous;
    entries.iter().all(|entry| {
        let follows = entry.id.index == last.index.saturating_add(1) && entry.id.at >= last.at;
        last = entry.id;
        follows
    })
}
