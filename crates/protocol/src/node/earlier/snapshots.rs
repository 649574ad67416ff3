//! How the leaders of earlier editions sent snapshots, and which entries they kept meanwhile.
//!
//! They forgot a snapshot when its receiver was silent. They limited the log only when the pause between two copies had
//! reached its limit. From edition 4 on, each follower had its own limit, and one request for a snapshot was doubted.

use alloc::sync::Arc;

use serde::Serialize;

use crate::edition::Correction;
use crate::io::Output;
use crate::message::NOTHING_MATCHED;
use crate::mistakes::Mistake;
use crate::node::compaction::size_in_entries;
use crate::node::send_snapshot::ELECTIONS_PER_SNAPSHOT_MAX;
use crate::node::{Leading, Node, Progress, Role, Sending};
use crate::snapshot::Snapshot;
use crate::table::{SmallSet, Table};
use crate::types::{Index, LogId, NodeId};

/// How many entries a leader keeps at least for a follower whose snapshot is overdue.
const KEPT_ENTRIES: Index = 800;

/// What a leader notes about the snapshots of its followers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub(in crate::node) struct EarlierSnapshots {
    /// The snapshots on their way, by the node that receives them.
    pub(super) sending: Table<NodeId, Sending>,
    /// Only in edition 4: how many entries the leader keeps for the nodes that need more than usual.
    kept_entries: Table<NodeId, Index>,
    /// Only in edition 4: the nodes that have asked for a snapshot once since their last acknowledgement.
    pub(super) doubted: SmallSet<NodeId>,
}

impl EarlierSnapshots {
    /// Forgets what a leader of an earlier edition has noted about `peer`.
    pub(in crate::node) fn forget(&mut self, peer: NodeId) {
        self.sending.remove(&peer);
        self.kept_entries.remove(&peer);
        self.doubted.remove(&peer);
    }
}

impl Node {
    fn earlier_sending(&self, peer: NodeId) -> Option<Sending> {
        let Role::Leader(leading) = &self.volatile.role else { return None };
        leading.rare.earlier.sending.get(&peer).copied()
    }

    pub(super) fn earlier_send_snapshot(&mut self, peer: NodeId, out: &mut Output) {
        if !self.configuration().includes(peer) {
            return self.send_to_leaving_node(peer, out);
        }
        let Some(progress) = self.progress(peer) else { return };
        let sending = self.earlier_sending(peer);
        let waits = self.is_silent(progress) || sending.is_some_and(|sending| sending.beats_left > 0);
        if waits && !self.makes(Mistake::SnapshotsForHeartbeats) {
            let last = match sending {
                Some(sending) if !self.lacks(Correction::AcknowledgeSnapshotAgain) => sending.last,
                _ => 0,
            };
            return self.send_heartbeat_beside_snapshot(peer, last, out);
        }
        let kept = self.leading().and_then(|leading| leading.snapshots.get(&peer)).cloned();
        let Some((snapshot, offset)) = kept.or_else(|| Some((Arc::new(self.snapshot()?), 0))) else { return };
        self.earlier_note_sending(peer, &snapshot);
        self.send_chunk(peer, snapshot, offset, out);
    }

    fn earlier_note_sending(&mut self, peer: NodeId, snapshot: &Snapshot) {
        let last = snapshot.last.index;
        let patience = self.first_pause();
        let longest = self.earlier_longest_pause();
        let Some(leading) = self.leading() else { return };
        let sending =
            leading.rare.earlier.sending.or_insert_with(peer, || Sending { last, beats_left: 0, patience });
        sending.beats_left = sending.patience;
        sending.patience = sending.patience.saturating_mul(2).min(longest);
        if sending.patience == longest {
            self.earlier_keep_at_least(peer, size_in_entries(&snapshot.machine));
        }
    }

    /// `peer` has the entries up to `last`. If this answers a snapshot that arrived too late, the leader learns from it.
    pub(super) fn earlier_note_arrival_of_snapshot(&mut self, peer: NodeId, last: Index) {
        let has_arrived = self.earlier_sending(peer).is_some_and(|sending| last >= sending.last);
        if has_arrived && last < self.durable.log.base().index {
            let needed = self.volatile.applied.saturating_sub(last);
            self.earlier_keep_at_least(peer, needed.saturating_mul(2));
        }
    }

    fn earlier_keep_at_least(&mut self, peer: NodeId, entries: Index) {
        if !self.lacks(Correction::KeepMoreForSlowSnapshots)
            && entries > self.earlier_entries_kept_for(peer)
            && let Some(leading) = self.leading()
        {
            leading.rare.earlier.kept_entries.insert(peer, entries);
        }
    }

    fn earlier_entries_kept_for(&self, peer: NodeId) -> Index {
        let Role::Leader(leading) = &self.volatile.role else { return KEPT_ENTRIES };
        leading.rare.earlier.kept_entries.get(&peer).copied().unwrap_or(KEPT_ENTRIES)
    }

    fn earlier_longest_pause(&self) -> u32 {
        let elections =
            if self.lacks(Correction::LimitSnapshotPause) { u32::MAX } else { ELECTIONS_PER_SNAPSHOT_MAX };
        self.beats_in_an_election_timeout().saturating_mul(elections)
    }

    /// Whether the leader no longer keeps the entries after the snapshot for `peer`.
    fn earlier_has_given_up(&self, peer: NodeId) -> bool {
        let Some(sending) = self.earlier_sending(peer) else { return false };
        let kept = self.volatile.applied.saturating_sub(sending.last);
        sending.patience >= self.earlier_longest_pause() && kept > self.earlier_entries_kept_for(peer)
    }

    /// Counts the heartbeat that is due, and forgets the snapshots of the nodes that are silent with it.
    pub(super) fn earlier_count_down_snapshots(&mut self) {
        let silence = self.beats_in_an_election_timeout();
        let Some(Leading { rare, progress, .. }) = self.leading() else { return };
        rare.earlier.sending.retain(|peer, sending| {
            sending.beats_left = sending.beats_left.saturating_sub(1);
            progress.get(peer).is_some_and(|progress| progress.silent_beats.saturating_add(1) <= silence)
        });
    }

    pub(in crate::node) fn earlier_not_needed_by_followers(&self, leading: &Leading) -> Index {
        let answering = leading
            .progress
            .iter()
            .filter(|(peer, progress)| !self.is_silent(progress) && !self.earlier_has_given_up(**peer));
        let has = |(peer, progress): (&NodeId, &Progress)| {
            let mut acknowledged = progress.matched;
            if !self.lacks(Correction::DoubtLateRequests) {
                acknowledged = acknowledged.min(progress.next.saturating_sub(1));
            }
            leading.rare.earlier.sending.get(peer).map_or(0, |sending| sending.last).max(acknowledged)
        };
        answering.map(has).min().unwrap_or(Index::MAX)
    }

    /// For a member that collects the snapshots of a merge.
    pub(super) fn earlier_send_snapshot_if_log_is_too_long(&mut self, peer: NodeId, out: &mut Output) {
        if self.lacks(Correction::AskLeaderAfterMerge) {
            return;
        }
        let Some(compact_after) = self.settings.extensions.compact_after else { return };
        let kept = self.volatile.applied.saturating_sub(self.durable.log.base().index);
        if self.matched(peer) == NOTHING_MATCHED
            && kept > self.earlier_entries_kept_for(peer).max(Index::from(compact_after))
            && kept > size_in_entries(&self.volatile.machine)
        {
            self.earlier_on_needs_snapshot(peer, out);
        }
    }

    pub(super) fn earlier_on_needs_snapshot(&mut self, from: NodeId, out: &mut Output) {
        let applied = self.volatile.applied;
        let doubts = !self.lacks(Correction::DoubtLateRequests);
        if !self.configuration().includes(from) {
            return self.stop_tracking(from); // It has already left.
        }
        let Some(leading) = self.leading() else { return };
        let kept = leading.snapshots.get(&from).map(|(snapshot, _)| snapshot.last.index);
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        if leading.rare.earlier.sending.get(&from).is_some_and(|sending| sending.beats_left > 0) {
            return progress.answered(); // The snapshot is on its way.
        }
        let was_doubted = leading.rare.earlier.doubted.remove(&from);
        if doubts && progress.matched != NOTHING_MATCHED && !was_doubted {
            leading.rare.earlier.doubted.insert(from);
            return progress.answered();
        }
        *progress = Progress { membership: progress.membership, ..Progress::new(kept.unwrap_or(applied)) };
        self.earlier_send_snapshot(from, out);
    }

    pub(super) fn earlier_on_chunk_accepted(
        &mut self,
        from: NodeId,
        last: LogId,
        next: u32,
        out: &mut Output,
    ) {
        let Some(leading) = self.leading() else { return };
        if leading.note_accepted_chunk(from, last, next) {
            leading.rare.earlier.sending.remove(&from);
            self.earlier_send_snapshot(from, out);
        }
    }

    pub(super) fn earlier_on_snapshot_taken(&mut self, from: NodeId, last: LogId, out: &mut Output) {
        let known = self.durable.log.holds(last);
        self.earlier_note_arrival_of_snapshot(from, last.index);
        let Some(leading) = self.leading() else { return };
        leading.snapshots.remove(&from);
        leading.rare.earlier.sending.remove(&from);
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        progress.answered();
        progress.outstanding = 0;
        if known && progress.next <= last.index {
            progress.next = last.index + 1;
            self.send_append(from, out);
        }
    }
}
