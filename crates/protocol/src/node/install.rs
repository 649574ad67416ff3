//! Sending and installing snapshots, whole or in chunks (Raft §7).
//!
//! While a leader sends chunks, it keeps the same snapshot, even if it applies more entries. It sends the
//! next chunk when the follower has acknowledged the one before. It repeats a chunk if the follower still
//! needs it.
//!
//! A snapshot can take longer than an election timeout. Until it arrives, the follower gets heartbeats, and the leader
//! keeps the entries after it. The pause before the leader repeats the snapshot has a limit. When it is reached, the
//! snapshot is *overdue*: it may never arrive, and the log must not grow for ever. So the leader keeps the entries only
//! while they are smaller than the snapshot. If a snapshot arrives too late, the follower is slow and not gone. Next
//! time, the leader keeps twice as many entries as this follower would have needed.

use alloc::sync::Arc;

use crate::edition::Correction;
use crate::entries::Entries;
use crate::io::Output;
use crate::log::Log;
use crate::machine::Machine;
use crate::message::{Body, Message, NO_ROUND, NOTHING_MATCHED};
use crate::mistakes::Mistake;
use crate::node::append::Echo;
use crate::node::{Leading, Node, Progress, Role, Sending};
use crate::observation::Observation;
use crate::rules::Append;
use crate::snapshot::Snapshot;
use crate::types::{Index, LogId, NodeId};

/// How many election timeouts a leader waits before it sends a whole snapshot again.
const ELECTIONS_PER_SNAPSHOT: u32 = 4;
/// The longest pause before a leader repeats a snapshot or a chunk, in election timeouts.
pub(super) const ELECTIONS_PER_SNAPSHOT_MAX: u32 = 32;
/// How many entries a leader keeps at least for a follower whose snapshot is overdue.
const KEPT_ENTRIES: Index = 800;
/// The size of a typical entry, to compare a number of entries with a snapshot.
const ENTRY_BYTES: usize = 100;

/// The part of a snapshot that one message contains, as in [`Body::InstallSnapshot`].
#[derive(Clone, Copy)]
struct Chunk<'a> {
    snapshot: &'a Arc<Snapshot>,
    offset: u32,
    done: bool,
}

impl Node {
    pub(super) fn send_snapshot(&mut self, peer: NodeId, out: &mut Output) {
        if !self.configuration().includes(peer) {
            return self.send_to_leaving_node(peer, out);
        }
        if self.waits_for_snapshot(peer) {
            let sending = self.leading().and_then(|leading| leading.sending(peer));
            return self.send_heartbeat_beside_snapshot(peer, sending.map_or(0, |sending| sending.last), out);
        }
        let kept = self.leading().and_then(|leading| leading.snapshots.get(&peer)).cloned();
        let Some((snapshot, offset)) = kept.or_else(|| Some((Arc::new(self.snapshot()?), 0))) else { return };
        self.note_sending(peer, &snapshot);
        self.send_chunk(peer, snapshot, offset, out);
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

    /// Every follower accepts this heartbeat. It names the `last` entry of the snapshot as committed.
    pub(super) fn send_heartbeat_beside_snapshot(&self, peer: NodeId, last: Index, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        let Some(progress) = leading.progress.get(&peer) else { return };
        let echo = Echo { round: leading.reads.round, membership: progress.membership };
        self.send(peer, heartbeat(LogId::NONE, last, echo), out);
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

    /// The heartbeats beside a snapshot name its last entry as committed. If this follower has committed it too, it
    /// acknowledges it again, because its answer to the snapshot may be lost. Committed entries are the same in all logs.
    pub(super) fn installed_snapshot(&self, message: Append<'_>) -> Option<Index> {
        if self.lacks(Correction::AcknowledgeSnapshotAgain) {
            return None;
        }
        let is_beside_snapshot = message.previous == LogId::NONE && message.entries.is_empty();
        let is_installed = (1..=self.durable.log.base().index).contains(&message.commit);
        (is_beside_snapshot && is_installed).then_some(message.commit)
    }

    /// Whether `peer` gets heartbeats for now, because a snapshot is on its way to it, or because it does not answer.
    fn waits_for_snapshot(&self, peer: NodeId) -> bool {
        let Role::Leader(leading) = &self.volatile.role else { return false };
        let is_silent = leading.progress.get(&peer).is_some_and(|progress| self.is_silent(progress));
        let waits = is_silent || leading.sending(peer).is_some_and(|sending| sending.beats_left > 0);
        waits && !self.makes(Mistake::SnapshotsForHeartbeats)
    }

    /// Whether a node has not answered for an election timeout. Then it has probably crashed.
    pub(super) fn is_silent(&self, progress: &Progress) -> bool {
        progress.silent_beats > self.beats_in_an_election_timeout()
    }

    /// A leader cannot know how long a snapshot takes. It waits longer before each repetition.
    fn note_sending(&mut self, peer: NodeId, snapshot: &Snapshot) {
        let last = snapshot.last.index;
        let patience = self.first_pause();
        let longest = self.longest_pause();
        let Some(leading) = self.leading() else { return };
        let sending = leading.rare.sending.or_insert_with(peer, || Sending { last, beats_left: 0, patience });
        sending.beats_left = sending.patience;
        sending.patience = sending.patience.saturating_mul(2).min(longest);
        if sending.patience == longest {
            self.keep_at_least(peer, size_in_entries(&snapshot.machine));
        }
    }

    /// The pause before a snapshot or a chunk is repeated for the first time, in heartbeats.
    pub(super) fn first_pause(&self) -> u32 {
        let elections = if self.settings.extensions.chunk.is_some() { 1 } else { ELECTIONS_PER_SNAPSHOT };
        self.beats_in_an_election_timeout().saturating_mul(elections)
    }

    /// `peer` has acknowledged the entries up to `matched`. Returns whether this only answers a heartbeat beside a snapshot.
    pub(super) fn note_answer_beside_snapshot(&mut self, peer: NodeId, matched: Index) -> bool {
        self.note_arrival_of_snapshot(peer, matched);
        let Some(leading) = self.leading() else { return false };
        if let Some(sending) = leading.sending(peer) {
            if matched == NOTHING_MATCHED {
                return true;
            }
            if matched >= sending.last {
                leading.rare.sending.remove(&peer);
            }
        }
        leading.rare.doubted.remove(&peer);
        if leading.snapshots.get(&peer).is_some_and(|(snapshot, _)| matched >= snapshot.last.index) {
            leading.snapshots.remove(&peer);
        }
        false
    }

    /// `peer` has the entries up to `last`. If this answers a snapshot that arrived too late, the leader learns from it.
    pub(super) fn note_arrival_of_snapshot(&mut self, peer: NodeId, last: Index) {
        let sending = self.leading().and_then(|leading| leading.sending(peer));
        let has_arrived = sending.is_some_and(|sending| last >= sending.last);
        if has_arrived && last < self.durable.log.base().index {
            let needed = self.volatile.applied.saturating_sub(last);
            self.keep_at_least(peer, needed.saturating_mul(2));
        }
    }

    fn keep_at_least(&mut self, peer: NodeId, entries: Index) {
        if entries > self.entries_kept_for(peer)
            && let Some(leading) = self.leading()
        {
            leading.rare.kept_entries.insert(peer, entries);
        }
    }

    /// How many entries the leader keeps after an overdue snapshot for `peer`.
    fn entries_kept_for(&self, peer: NodeId) -> Index {
        let Role::Leader(leading) = &self.volatile.role else { return KEPT_ENTRIES };
        leading.rare.kept_entries.get(&peer).copied().unwrap_or(KEPT_ENTRIES)
    }

    /// The longest pause before a snapshot is repeated, in heartbeats.
    fn longest_pause(&self) -> u32 {
        self.beats_in_an_election_timeout().saturating_mul(ELECTIONS_PER_SNAPSHOT_MAX)
    }

    /// Whether the leader no longer keeps the entries after this snapshot. If it still arrives, another one follows.
    fn is_given_up(&self, peer: NodeId, sending: Sending) -> bool {
        let kept = self.volatile.applied.saturating_sub(sending.last);
        sending.patience >= self.longest_pause() && kept > self.entries_kept_for(peer)
    }

    /// Counts a heartbeat for each snapshot on its way. A node that has crashed has lost its snapshot.
    pub(super) fn count_down_snapshots(&mut self) {
        if self.is_of_earlier_edition() {
            return;
        }
        let silence = self.beats_in_an_election_timeout();
        let Some(Leading { rare, progress, .. }) = self.leading() else { return };
        rare.sending.retain(|peer, sending| {
            sending.beats_left = sending.beats_left.saturating_sub(1);
            progress.get(peer).is_some_and(|progress| progress.silent_beats <= silence)
        });
    }

    /// The last index that the leader may compact on its own. The followers that answer still need the entries after it.
    pub(super) fn not_needed_by_followers(&self) -> Index {
        let Role::Leader(leading) = &self.volatile.role else { return Index::MAX };
        if self.makes(Mistake::CompactWithoutFollowers) {
            return Index::MAX;
        }
        if self.is_of_earlier_edition() {
            return self.earlier_not_needed_by_followers(leading);
        }
        let answering = leading.progress.iter().filter(|(peer, progress)| {
            !self.is_silent(progress)
                && !leading.sending(**peer).is_some_and(|sending| self.is_given_up(**peer, sending))
        });
        let has = |(peer, progress): (&NodeId, &Progress)| {
            // After a late refusal, the leader goes back to entries that the follower has acknowledged.
            let acknowledged = progress.matched.min(progress.next.saturating_sub(1));
            leading.rare.sending.get(peer).map_or(0, |sending| sending.last).max(acknowledged)
        };
        answering.map(has).min().unwrap_or(Index::MAX)
    }

    /// A member that collects the snapshots of a merge acknowledges nothing, so the leader cannot compact its log. When
    /// the log has become larger than the data, the leader sends the present data. Then the limits for snapshots apply.
    pub(super) fn send_snapshot_if_log_is_too_long(&mut self, peer: NodeId, out: &mut Output) {
        let Some(compact_after) = self.settings.extensions.compact_after else { return };
        let kept = self.volatile.applied.saturating_sub(self.durable.log.base().index);
        if self.matched(peer) == NOTHING_MATCHED
            && kept > self.entries_kept_for(peer).max(Index::from(compact_after))
            && kept > size_in_entries(&self.volatile.machine)
        {
            self.on_needs_snapshot(peer, out);
        }
    }

    pub(super) fn on_needs_snapshot(&mut self, from: NodeId, out: &mut Output) {
        let applied = self.volatile.applied;
        if !self.configuration().includes(from) {
            return self.stop_tracking(from); // It has already left.
        }
        let Some(leading) = self.leading() else { return };
        let kept = leading.snapshots.get(&from).map(|(snapshot, _)| snapshot.last.index);
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        if leading.rare.sending.get(&from).is_some_and(|sending| sending.beats_left > 0) {
            return progress.answered(); // The snapshot is on its way.
        }
        let was_doubted = leading.rare.doubted.remove(&from);
        if progress.matched != NOTHING_MATCHED && !was_doubted {
            // The node has acknowledged entries, so this request is probably older than the acknowledgement. To believe
            // it would cost a snapshot. A node that has really lost its log refuses the next heartbeat, too.
            leading.rare.doubted.insert(from);
            return progress.answered();
        }
        progress.start_again(kept.unwrap_or(applied));
        self.send_snapshot(from, out);
    }

    pub(super) fn on_chunk_accepted(&mut self, from: NodeId, last: LogId, next: u32, out: &mut Output) {
        let Some(leading) = self.leading() else { return };
        if leading.note_accepted_chunk(from, last, next) {
            leading.rare.sending.remove(&from);
            self.send_snapshot(from, out);
        }
    }

    /// The follower has installed the snapshot, but does not acknowledge its entries yet. The leader
    /// continues after it.
    pub(super) fn on_snapshot_taken(&mut self, from: NodeId, last: LogId, out: &mut Output) {
        let known = self.durable.log.holds(last);
        self.note_arrival_of_snapshot(from, last.index);
        let Some(leading) = self.leading() else { return };
        leading.snapshots.remove(&from);
        leading.rare.sending.remove(&from);
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        progress.answered();
        progress.outstanding = 0;
        if known && progress.next <= last.index {
            progress.next = last.index + 1;
            self.send_append(from, out);
        }
    }

    /// Adds a chunk to the snapshot. Returns the snapshot if it is complete. If not, returns the number of
    /// items so far.
    fn assemble(&mut self, from: NodeId, chunk: Chunk<'_>, out: &mut Output) -> Result<Arc<Snapshot>, u32> {
        let Chunk { snapshot: chunk, offset, done } = chunk;
        if offset == 0 && done {
            self.volatile.receiving = None;
            return Ok(chunk.clone());
        }
        let same = |held: &Snapshot| held.cluster == chunk.cluster && held.last == chunk.last;
        let held = self.volatile.receiving.as_ref().filter(|(held, _)| same(held));
        let next = held.map_or(0, |(_, next)| *next);
        if next != offset {
            return Err(next);
        }
        let mut whole = match self.volatile.receiving.take() {
            Some((held, _)) if same(&held) => held,
            _ => Snapshot { machine: Arc::new(chunk.machine.slice(0, 0)), ..(**chunk).clone() },
        };
        let items = next.saturating_add(u32::try_from(chunk.machine.items()).unwrap_or(u32::MAX));
        Arc::make_mut(&mut whole.machine).absorb(&chunk.machine);
        out.observations.push(Observation::ChunkReceived { from, last: chunk.last, items });
        if done {
            return Ok(Arc::new(whole));
        }
        self.volatile.receiving = Some((whole, items));
        Err(items)
    }

    /// A spare node receives a chunk. It joins the cluster when the snapshot is complete.
    pub(super) fn join_by_chunk(&mut self, message: &Message, out: &mut Output) {
        let Body::InstallSnapshot { ref snapshot, offset, done, membership } = message.body else { return };
        if self.durable.ended.contains(&snapshot.cluster) {
            return; // It has promised never to need the data of this cluster.
        }
        match self.assemble(message.from, Chunk { snapshot, offset, done }, out) {
            Ok(snapshot) => {
                let from = message.from;
                let last = snapshot.last.index;
                self.join(message, &snapshot, out);
                self.durable.added_after = Some(LogId { at: message.at, index: membership });
                self.acknowledge(from, last, last, Echo { round: NO_ROUND, membership }, out);
            }
            Err(next) => {
                let body = Body::ChunkAccepted { last: snapshot.last, next };
                self.send_for_cluster(message.from, snapshot.cluster, message.at, body, out);
            }
        }
    }

    /// Installs a snapshot on a member. It needs one if the leader has already compacted the next entries, or
    /// if snapshots of a merge are missing.
    pub(super) fn on_install_snapshot(&mut self, message: &Message, out: &mut Output) {
        let Body::InstallSnapshot { ref snapshot, offset, done, membership } = message.body else { return };
        let from = message.from;
        self.follow_leader(from, out);
        if self.is_leader() || self.cluster() != Some(snapshot.cluster) {
            return;
        }
        let last = snapshot.last;
        let lacks_state = self.durable.exchange.is_some();
        let lacks_entries = last.index > self.volatile.commit && !self.durable.log.holds(last);
        if lacks_state || lacks_entries {
            match self.assemble(from, Chunk { snapshot, offset, done }, out) {
                Ok(snapshot) => {
                    self.restore(&snapshot, Log::after(last));
                    out.observations.push(Observation::Joined { cluster: snapshot.cluster, last, from });
                }
                Err(next) => return self.send(from, Body::ChunkAccepted { last, next }, out),
            }
        }
        if !self.has_log_up_to_removal() {
            return self.send(from, Body::SnapshotTaken { last }, out);
        }
        let matched = last.index.min(self.durable.log.last().index);
        self.acknowledge(from, matched, matched, Echo { round: NO_ROUND, membership }, out);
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

/// How many typical entries are as large as the data of `machine`.
pub(super) fn size_in_entries(machine: &Machine) -> Index {
    let bytes: usize = machine.data.iter().map(|(key, value)| key.len() + value.len()).sum();
    (bytes / ENTRY_BYTES) as Index
}

/// A message without entries.
fn heartbeat(previous: LogId, commit: Index, Echo { round, membership }: Echo) -> Body {
    Body::Append { previous, entries: Entries::default(), commit, round, membership }
}
