//! Log replication, as the leader runs it: it sends the entries that a follower does not have (Raft §5.3). The
//! follower's half is in `append`, and the commit rule in `commit`.
//!
//! With a window of 1, each follower has at most one message with entries that it has not answered, and each heartbeat
//! repeats it. With a larger window, the leader sends more without waiting (`progress`). If the leader has already
//! compacted the entries, it sends a snapshot (`send_snapshot`).

use alloc::sync::Arc;

use crate::edition::Correction;
use crate::entries::Entries;
use crate::io::Output;
use crate::log::{Entry, Payload};
use crate::message::{AppendRefusal, Body, NOTHING_MATCHED};
use crate::mistakes::Mistake;
use crate::node::append::Echo;
use crate::node::{FollowerState, Leading, Node, Progress, Role};
use crate::observation::{Observation, StepDown};
use crate::types::{Index, LogId, NodeId, NodeSet};

impl Node {
    pub(super) const fn leading(&mut self) -> Option<&mut Leading> {
        match &mut self.volatile.role {
            Role::Leader(leading) => Some(leading),
            _ => None,
        }
    }

    /// The id of the next entry that this leader appends.
    pub(super) const fn next_id(&self) -> LogId {
        LogId { at: self.durable.at, index: self.durable.log.last().index + 1 }
    }

    /// Appends a new entry as leader, and sends it to the followers.
    pub(super) fn propose(&mut self, payload: Payload, out: &mut Output) {
        let reconfigures = matches!(payload, Payload::Config(_));
        let entry = Arc::new(Entry { id: self.next_id(), payload });
        // A single node can commit and compact the entry in this step. Then only this shows that it existed.
        out.observations.push(Observation::Proposed { entry: entry.clone() });
        self.append(entry, out);
        let window = self.settings.extensions.window;
        self.send_to_peers(|progress| progress.has_room(window), out);
        self.advance_commit_index(out);
        if reconfigures {
            self.give_up_transfer_to_non_member(out);
        }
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
                leading.rare.earlier.forget(peer);
            }
        }
    }

    /// What this leader knows about the log of `peer`.
    pub(super) fn progress(&self, peer: NodeId) -> Option<&Progress> {
        let Role::Leader(leading) = &self.volatile.role else { return None };
        leading.progress.get(&peer)
    }

    pub(super) fn progress_mut(&mut self, peer: NodeId) -> Option<&mut Progress> {
        self.leading()?.progress.get_mut(&peer)
    }

    /// Sends a heartbeat to every node. It also repeats the entries that a node has not acknowledged.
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
        self.remind_of_earlier_aborts(out);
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

    /// Sends the next entries to `peer`. If it already has all entries, or its window is full, the message is an empty
    /// heartbeat.
    pub(super) fn send_append(&mut self, peer: NodeId, out: &mut Output) {
        if self.lacks(Correction::FollowerStates) {
            return self.earlier_send_append(peer, out);
        }
        let extensions = self.settings.extensions;
        let is_full = self.progress(peer).is_some_and(|progress| progress.has_full_window(extensions.window));
        if is_full && !self.lacks(Correction::FullWindowGetsNoEntries) {
            self.send_entries(peer, 0, out);
        } else {
            self.send_entries(peer, extensions.batch.max(1), out);
        }
    }

    /// Sends at most this number of entries, from `nextIndex` on. If they are compacted, `peer` needs a snapshot.
    pub(super) fn send_entries(&mut self, peer: NodeId, most: u32, out: &mut Output) {
        let counts_heartbeats = self.lacks(Correction::WindowCountsOnlyEntries);
        let Role::Leader(leading) = &mut self.volatile.role else { return };
        let Some(progress) = leading.progress.get_mut(&peer) else { return };
        if progress.sending().is_some() {
            return self.send_snapshot(peer, out);
        }
        let next = progress.next;
        let Some(previous) = self.durable.log.id(next.saturating_sub(1)) else {
            progress.enter(FollowerState::Probing);
            progress.wait_for_answer();
            return self.begin_snapshot_if_ready(peer, out);
        };
        let last = self.durable.log.last().index.min(previous.index + Index::from(most));
        let entries = self.durable.log.slice(next, last).cloned().collect::<Entries>();
        if counts_heartbeats && progress.is_streaming() {
            progress.earlier_sent(entries.len());
        } else {
            progress.sent(entries.len());
        }
        let round = leading.reads.round;
        let membership = progress.membership;
        let commit = self.volatile.commit;
        self.send(peer, Body::Append { previous, entries, commit, round, membership }, out);
    }

    /// The follower has the leader's entries up to `matched`. The leader raises `matchIndex` and `nextIndex`, may commit
    /// these entries, and sends the next ones.
    pub(super) fn on_append_accepted(&mut self, from: NodeId, matched: Index, echo: Echo, out: &mut Output) {
        if !self.is_of_present_membership(from, echo) {
            return;
        }
        let matched = matched.min(self.durable.log.last().index);
        let window = self.settings.extensions.window;
        let is_old = self.is_old_acknowledgement(from, matched);
        self.end_installing_if_done(from, matched);
        self.note_answered_round(from, echo.round);
        let Some(progress) = self.progress_mut(from) else { return };
        if is_old {
            // It only shows that the follower is alive, and still follows this leader.
            progress.answered();
            return self.confirm_reads(out);
        }
        progress.accepted(matched, window);
        if matched > self.volatile.commit {
            self.advance_commit_index(out);
        }
        self.release_if_told(from, out);
        self.confirm_reads(out);
        self.send_timeout_now_if_ready(from, out);
        self.send_more(from, out);
    }

    /// Whether a leader with pipelining ignores this acknowledgement, because it is [older than its
    /// probe](Progress::is_older_than_probe). A follower that needs a snapshot gets no probe, and each of its answers counts.
    fn is_old_acknowledgement(&self, from: NodeId, matched: Index) -> bool {
        let base = self.durable.log.base().index;
        self.settings.extensions.window > 1
            && !self.lacks(Correction::ProbeIgnoresOldAcknowledgement)
            && self
                .progress(from)
                .is_some_and(|progress| progress.next > base && progress.is_older_than_probe(matched))
    }

    /// An answer from before the node left the cluster and returned does not count ([`Progress::membership`]).
    pub(super) fn is_of_present_membership(&self, from: NodeId, echo: Echo) -> bool {
        self.progress(from).is_some_and(|progress| progress.membership == echo.membership)
            || self.settings.makes(Mistake::CountEarlierMembership)
    }

    /// After an answer of `peer`, sends it the entries that are waiting, as far as its window allows. Lost messages are
    /// repeated with the next heartbeat.
    pub(super) fn send_more(&mut self, peer: NodeId, out: &mut Output) {
        self.note_if_ready_for_snapshot(peer);
        let window = self.settings.extensions.window;
        let last = self.durable.log.last().index;
        while self.progress(peer).is_some_and(|progress| progress.has_room(window) && progress.next <= last) {
            self.send_append(peer, out);
        }
    }

    /// The follower lacks the entry `at`. The leader lowers `nextIndex`, and tries again after `try_after`.
    fn on_mismatch(&mut self, from: NodeId, at: Index, try_after: Index, out: &mut Output) {
        let base = self.durable.log.base().index;
        let last = self.durable.log.last().index;
        let Some(known) = self.progress(from) else { return };
        if known.sending().is_some() {
            // Only the answer to a heartbeat beside the snapshot names entry 0. All other refusals are older.
            if at == 0 {
                self.on_snapshot_taken(from, try_after, out);
            }
            return;
        }
        // To believe an old refusal would cost a snapshot. But a follower that was away, or that keeps refusing, has lost entries.
        let is_doubtful =
            known.is_outdated(at, try_after, base) && !self.is_silent(known) && !known.keeps_refusing();
        if is_doubtful && self.lacks(Correction::RefusalIsAnswer) {
            return;
        }
        let Some(progress) = self.progress_mut(from) else { return };
        if is_doubtful {
            return progress.doubt();
        }
        let sends_again = progress.mismatched(at, try_after, last);
        self.note_if_ready_for_snapshot(from);
        if sends_again {
            self.send_append(from, out);
        }
    }

    pub(super) fn on_append_refused(&mut self, from: NodeId, reason: AppendRefusal, out: &mut Output) {
        if let AppendRefusal::Mismatch { at, try_after } = reason {
            self.on_mismatch(from, at, try_after, out);
        } else if let Some(progress) = self.progress_mut(from) {
            progress.outstanding = 0;
            progress.answered();
            self.note_if_ready_for_snapshot(from);
        }
    }

    /// Whether a node has not answered for an election timeout.
    pub(super) fn is_silent(&self, progress: &Progress) -> bool {
        progress.silent_beats > self.beats_in_an_election_timeout()
    }

    /// The highest index up to which `node` is known to have the leader's entries.
    pub(super) fn matched(&self, node: NodeId) -> Index {
        match node {
            _ if node == self.id => self.durable.log.last().index,
            _ => self.progress(node).map_or(NOTHING_MATCHED, |progress| progress.matched),
        }
    }
}
