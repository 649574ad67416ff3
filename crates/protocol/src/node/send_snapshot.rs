//! Snapshots, as the leader sends them, whole or in chunks (Raft §7). The follower's half is in `install`.
//!
//! A follower enters the state [`Installing`](FollowerState::Installing) if it needs entries that are compacted, or has no
//! log at all. It leaves this state when it has the snapshot, or when the leader's log is enough for it after all.
//!
//! A snapshot can take longer than an election timeout, so the follower gets heartbeats meanwhile. The snapshot can also be
//! lost, so the leader repeats it after a pause. `compaction` says which entries the leader keeps.
//!
//! While a leader sends chunks, it keeps the same snapshot, even if it applies more entries. It sends the
//! next chunk when the follower has acknowledged the one before.

use alloc::sync::Arc;

use crate::edition::Correction;
use crate::entries::Entries;
use crate::io::Output;
use crate::message::{Body, NO_ROUND, NOTHING_MATCHED};
use crate::mistakes::Mistake;
use crate::node::append::Echo;
use crate::node::{FollowerState, Leading, Node, Progress, Role, Sending};
use crate::snapshot::Snapshot;
use crate::types::{Index, LogId, NodeId};

/// How many election timeouts a leader waits before it sends a whole snapshot again.
const ELECTIONS_PER_SNAPSHOT: u32 = 4;
/// The longest pause before a leader repeats a snapshot or a chunk, in election timeouts.
pub(super) const ELECTIONS_PER_SNAPSHOT_MAX: u32 = 32;

impl Node {
    /// `peer` has just answered. If its next entry is compacted, it may get a snapshot now.
    pub(super) fn note_if_ready_for_snapshot(&mut self, peer: NodeId) {
        let base = self.durable.log.base().index;
        if let Some(progress) = self.progress_mut(peer) {
            progress.is_ready_for_snapshot = progress.next <= base && progress.sending().is_none();
        }
    }

    /// The next entry for `peer` is compacted. Until it answers, it gets only heartbeats. It may have crashed, and the leader
    /// would repeat a lost snapshot only after a long pause.
    pub(super) fn begin_snapshot_if_ready(&mut self, peer: NodeId, out: &mut Output) {
        let is_ready = self.progress(peer).is_some_and(|progress| progress.is_ready_for_snapshot);
        let is_leaving = !self.configuration().includes(peer);
        let never_asks =
            self.lacks(Correction::SnapshotAfterAnswer) || self.makes(Mistake::SnapshotsForHeartbeats);
        if is_ready || is_leaving || never_asks {
            self.send_snapshot(peer, out);
        } else {
            self.send_heartbeat_beside_snapshot(peer, 0, out);
        }
    }

    /// Sends the snapshot or its next chunk. While it is on its way, or while `peer` is silent, sends only a heartbeat.
    pub(super) fn send_snapshot(&mut self, peer: NodeId, out: &mut Output) {
        if !self.configuration().includes(peer) {
            self.end_installing(peer, NOTHING_MATCHED);
            return self.send_to_leaving_node(peer, out);
        }
        let Some(progress) = self.progress(peer) else { return };
        let sending = progress.sending();
        let waits = self.is_silent(progress) || sending.is_some_and(|sending| sending.beats_left > 0);
        if waits && !self.makes(Mistake::SnapshotsForHeartbeats) {
            return self.send_heartbeat_beside_snapshot(peer, sending.map_or(0, |sending| sending.last), out);
        }
        let kept = self.leading().and_then(|leading| leading.snapshots.get(&peer)).cloned();
        let Some((snapshot, offset)) = kept.or_else(|| Some((Arc::new(self.snapshot()?), 0))) else { return };
        // A repeated snapshot is newer, but the first copy may still arrive. So `last` stays.
        let Sending { last, patience, .. } = sending.unwrap_or_else(|| self.not_sent_yet(snapshot.last));
        let longest = self.beats_in_an_election_timeout().saturating_mul(ELECTIONS_PER_SNAPSHOT_MAX);
        let sent = Sending { last, beats_left: patience, patience: patience.saturating_mul(2).min(longest) };
        if let Some(progress) = self.progress_mut(peer) {
            progress.begin_installing(sent);
        }
        self.send_chunk(peer, snapshot, offset, out);
    }

    /// A snapshot or a chunk that the leader may send now.
    fn not_sent_yet(&self, last: LogId) -> Sending {
        Sending { last: last.index, beats_left: 0, patience: self.first_pause() }
    }

    /// The pause before a snapshot or a chunk is repeated for the first time, in heartbeats.
    pub(super) fn first_pause(&self) -> u32 {
        let elections = if self.settings.extensions.chunk.is_some() { 1 } else { ELECTIONS_PER_SNAPSHOT };
        self.beats_in_an_election_timeout().saturating_mul(elections)
    }

    /// Sends the chunk that begins at `offset`. Without chunks, this is the whole snapshot.
    pub(super) fn send_chunk(
        &mut self,
        peer: NodeId,
        snapshot: Arc<Snapshot>,
        offset: u32,
        out: &mut Output,
    ) {
        let Some(membership) = self.progress(peer).map(|progress| progress.membership) else { return };
        let Some(chunk) = self.settings.extensions.chunk.map(|chunk| chunk.max(1)) else {
            let whole = Body::InstallSnapshot { snapshot, offset: 0, done: true, membership };
            return self.send(peer, whole, out);
        };
        let part = snapshot.machine.slice(offset as usize, chunk as usize);
        let done = offset as usize + part.items() >= snapshot.machine.items();
        let slice = Arc::new(Snapshot { machine: Arc::new(part), ..(*snapshot).clone() });
        if let Some(leading) = self.leading() {
            leading.snapshots.insert(peer, (snapshot, offset));
        }
        self.send(peer, Body::InstallSnapshot { snapshot: slice, offset, done, membership }, out);
    }

    /// Every follower accepts this heartbeat. It names the `last` entry of the snapshot as committed.
    pub(super) fn send_heartbeat_beside_snapshot(&self, peer: NodeId, last: Index, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        let Some(progress) = leading.progress.get(&peer) else { return };
        let echo = Echo { round: leading.reads.round, membership: progress.membership };
        self.send(peer, heartbeat(LogId::NONE, last, echo), out);
    }

    /// A snapshot would tell a leaving node that it is being added. Until its removal has committed, it gets heartbeats.
    /// Otherwise it would start elections, which could prevent this commit.
    pub(super) fn send_to_leaving_node(&self, peer: NodeId, out: &mut Output) {
        let body = match self.has_removed(peer, LogId::NONE) {
            Some(left) => Body::Removed(left),
            None => heartbeat(self.durable.log.base(), 0, Echo { round: NO_ROUND, membership: 0 }),
        };
        self.send(peer, body, out);
    }

    /// Counts a heartbeat for each snapshot on its way.
    ///
    /// A silent follower may have crashed and lost its snapshot. So it gets another copy as soon as it answers again.
    pub(super) fn count_down_snapshots(&mut self) {
        let silence = self.beats_in_an_election_timeout();
        let base = self.durable.log.base().index;
        let Some(Leading { progress, snapshots, .. }) = self.leading() else { return };
        for (peer, progress) in progress.iter_mut() {
            let FollowerState::Installing(sending) = &mut progress.state else { continue };
            sending.beats_left = sending.beats_left.saturating_sub(1);
            if progress.silent_beats > silence {
                sending.beats_left = 0;
                // The rest of its chunks would not help it if the entries after them are gone.
                if snapshots.get(peer).is_some_and(|(snapshot, _)| snapshot.last.index < base) {
                    snapshots.remove(peer);
                }
            }
        }
    }

    /// A node says that it has no log or no data. This answer does not name its request, so it can be older than the node's
    /// last acknowledgement. If there is one, the leader asks with a heartbeat, whose refusal names the missing entry.
    pub(super) fn on_needs_snapshot(&mut self, from: NodeId, out: &mut Output) {
        if !self.configuration().includes(from) {
            return self.stop_tracking(from); // It has already left.
        }
        self.note_if_ready_for_snapshot(from);
        let Some(progress) = self.progress_mut(from) else { return };
        progress.answered();
        match progress.sending() {
            Some(sending) if sending.beats_left > 0 => {}
            None if progress.acknowledged() != NOTHING_MATCHED => self.send_entries(from, 0, out),
            _ => self.send_snapshot(from, out),
        }
    }

    pub(super) fn on_chunk_accepted(&mut self, from: NodeId, last: LogId, next: u32, out: &mut Output) {
        let next_chunk = self.not_sent_yet(last);
        let Some(leading) = self.leading() else { return };
        if !leading.note_accepted_chunk(from, last, next) {
            return;
        }
        if let Some(progress) = leading.progress.get_mut(&from) {
            progress.begin_installing(next_chunk);
        }
        self.note_time_of_snapshot(last.index);
        self.send_snapshot(from, out);
    }

    /// The follower has the entries up to `last`, but does not acknowledge them yet, because it has returned to the cluster.
    pub(super) fn on_snapshot_taken(&mut self, from: NodeId, last: Index, out: &mut Output) {
        self.end_installing_if_done(from, last.min(self.durable.log.last().index));
        if let Some(progress) = self.progress_mut(from) {
            progress.answered();
        }
        self.send_more(from, out);
    }

    /// `peer` has the entries up to `last`. It no longer waits for its snapshot if this has arrived, or if the log has all
    /// later entries.
    pub(super) fn end_installing_if_done(&mut self, peer: NodeId, last: Index) {
        let Some(sending) = self.progress(peer).and_then(Progress::sending) else { return };
        if last >= sending.last {
            self.note_time_of_snapshot(last);
            self.end_installing(peer, last);
        } else if last >= self.durable.log.base().index {
            self.end_installing(peer, last);
        }
    }

    fn end_installing(&mut self, peer: NodeId, last: Index) {
        let Some(leading) = self.leading() else { return };
        if let Some(progress) = leading.progress.get_mut(&peer)
            && progress.sending().is_some()
        {
            progress.end_installing(last);
            leading.snapshots.remove(&peer);
        }
    }
}

impl Leading {
    /// `peer` has `next` items of the snapshot that ends with `last`. Returns whether it needs another chunk than before.
    pub(super) fn note_accepted_chunk(&mut self, peer: NodeId, last: LogId, next: u32) -> bool {
        if let Some(progress) = self.progress.get_mut(&peer) {
            progress.answered();
        }
        let Some((snapshot, offset)) = self.snapshots.get_mut(&peer) else { return false };
        if snapshot.last != last || *offset == next {
            return false;
        }
        // The number can also go down, if the follower has restarted and lost its chunks.
        *offset = next;
        true
    }
}

fn heartbeat(previous: LogId, commit: Index, Echo { round, membership }: Echo) -> Body {
    Body::Append { previous, entries: Entries::default(), commit, round, membership }
}
