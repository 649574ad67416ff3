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
const ELECTIONS_PER_SNAPSHOT_MAX: u32 = 32;
/// How many entries a leader keeps at least for a follower whose snapshot is overdue. Before edition 4, it never keeps more.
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
            // The node is leaving, and a snapshot would tell it that it is being added. Until its removal has
            // committed, it gets heartbeats. Otherwise it would start elections, which could prevent this commit.
            let removed = self.has_removed(peer, LogId::NONE).map(Body::Removed);
            let echo = Echo { round: NO_ROUND, membership: Index::default() };
            return self.send(
                peer,
                removed.unwrap_or_else(|| heartbeat(self.durable.log.base(), 0, echo)),
                out,
            );
        }
        let Some(membership) = self.progress(peer).map(|progress| progress.membership) else { return };
        if self.waits_for_snapshot(peer) {
            let round = self.leading().map_or(NO_ROUND, |leading| leading.reads.round);
            let sending = self.leading().and_then(|leading| leading.sending(peer));
            let last = match sending {
                Some(sending) if self.recovers() => sending.last,
                _ => 0,
            };
            return self.send(peer, heartbeat(LogId::NONE, last, Echo { round, membership }), out);
        }
        let kept = self.leading().and_then(|leading| leading.snapshots.get(&peer)).cloned();
        let Some((snapshot, offset)) = kept.or_else(|| Some((Arc::new(self.snapshot()?), 0))) else { return };
        self.note_sending(peer, &snapshot);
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
        let is_beside_snapshot = message.previous == LogId::NONE && message.entries.is_empty();
        let is_installed = (1..=self.durable.log.base().index).contains(&message.commit);
        (is_beside_snapshot && is_installed && self.recovers()).then_some(message.commit)
    }

    /// Whether `peer` gets heartbeats for now, because a snapshot is on its way to it, or because it does not answer.
    fn waits_for_snapshot(&self, peer: NodeId) -> bool {
        let Role::Leader(leading) = &self.volatile.role else { return false };
        let is_silent = leading.progress.get(&peer).is_some_and(|progress| self.is_silent(progress));
        let waits = is_silent || leading.sending(peer).is_some_and(|sending| sending.beats_left > 0);
        waits && !self.makes(Mistake::SnapshotsForHeartbeats)
    }

    /// Whether a node has not answered for an election timeout. Then it has probably crashed.
    fn is_silent(&self, progress: &Progress) -> bool {
        progress.silent_beats > self.beats_in_an_election_timeout()
    }

    /// A leader cannot know how long a snapshot takes. It waits longer before each repetition.
    fn note_sending(&mut self, peer: NodeId, snapshot: &Snapshot) {
        let last = snapshot.last.index;
        let elections = if self.settings.extensions.chunk.is_some() { 1 } else { ELECTIONS_PER_SNAPSHOT };
        let patience = self.beats_in_an_election_timeout().saturating_mul(elections);
        let longest = self.longest_pause();
        let Some(leading) = self.leading() else { return };
        let sending = leading.rare.sending.or_insert_with(peer, || Sending { last, beats_left: 0, patience });
        sending.beats_left = sending.patience;
        sending.patience = sending.patience.saturating_mul(2).min(longest);
        if sending.patience == longest {
            self.keep_at_least(peer, size_in_entries(&snapshot.machine));
        }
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
        if self.is_patient()
            && entries > self.entries_kept_for(peer)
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
        let elections = if self.recovers() { ELECTIONS_PER_SNAPSHOT_MAX } else { u32::MAX };
        self.beats_in_an_election_timeout().saturating_mul(elections)
    }

    /// Whether the leader no longer keeps the entries after this snapshot. If it still arrives, another one follows.
    fn is_given_up(&self, peer: NodeId, sending: Sending) -> bool {
        let kept = self.volatile.applied.saturating_sub(sending.last);
        sending.patience >= self.longest_pause() && kept > self.entries_kept_for(peer)
    }

    /// Counts a heartbeat for each snapshot on its way. A node that has crashed has lost its snapshot.
    pub(super) fn count_down_snapshots(&mut self) {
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
        let answering = leading.progress.iter().filter(|(peer, progress)| {
            !self.is_silent(progress)
                && !leading.sending(**peer).is_some_and(|sending| self.is_given_up(**peer, sending))
        });
        let has = |(peer, progress): (&NodeId, &Progress)| {
            // After a late refusal, the leader goes back to entries that the follower has acknowledged.
            let before_next = if self.is_patient() { progress.next.saturating_sub(1) } else { Index::MAX };
            let acknowledged = progress.matched.min(before_next);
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
        let is_patient = self.is_patient();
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
        if is_patient && progress.matched != NOTHING_MATCHED && !was_doubted {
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
        if let Some(progress) = leading.progress.get_mut(&from) {
            progress.answered();
        }
        let news = match leading.snapshots.get_mut(&from) {
            // The number can also go down, if the follower has restarted and lost its chunks.
            Some((snapshot, offset)) if snapshot.last == last && *offset != next => {
                *offset = next;
                true
            }
            _ => false,
        };
        if news {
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
                if self.is_patient() {
                    self.durable.added_after = Some(LogId { at: message.at, index: membership });
                }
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

/// How many typical entries are as large as the data of `machine`.
fn size_in_entries(machine: &Machine) -> Index {
    let bytes: usize = machine.data.iter().map(|(key, value)| key.len() + value.len()).sum();
    (bytes / ENTRY_BYTES) as Index
}

/// A message without entries.
fn heartbeat(previous: LogId, commit: Index, Echo { round, membership }: Echo) -> Body {
    Body::Append { previous, entries: Entries::default(), commit, round, membership }
}
