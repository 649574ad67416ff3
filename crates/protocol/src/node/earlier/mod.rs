//! What nodes did in the [editions](crate::edition) 1 to 4. Only saved runs need this folder: skip it if you want to learn
//! the protocol.
//!
//! Such a node gets its messages here. It handles some of them in its own way, and the others like a node of the latest
//! edition. Then it forgets what its edition did not note. Never change what this code does, because saved runs would end
//! differently.

mod exchange;
mod leader;
mod snapshots;

pub(super) use snapshots::EarlierSnapshots;

use crate::edition::Correction;
use crate::io::{Output, Timer};
use crate::message::{AppendRefusal, Body, Message};
use crate::node::append::Echo;
use crate::node::{Node, Role};
use crate::observation::Crossing;

impl Node {
    pub(super) const fn lacks(&self, correction: Correction) -> bool {
        !self.edition.has(correction)
    }

    pub(super) fn earlier_receive(&mut self, message: &Message, out: &mut Output) {
        let kept = self.volatile.early_request.take();
        self.earlier_on_message(message, out);
        let arrived = self.volatile.early_request.take();
        if self.lacks(Correction::KeepEarlyRequest) {
            return;
        }
        // Without `KeepLatestRequest`, the last arrival counts, whatever its term is.
        let Some(request) = arrived.or(kept) else { return };
        if self.is_early(&request) {
            self.volatile.early_request = Some(request);
        } else {
            self.earlier_on_message(&request, out);
        }
    }

    pub(super) fn earlier_before_timer(&mut self, timer: Timer) {
        if timer == Timer::Heartbeat {
            self.earlier_count_down_snapshots();
        }
    }

    /// A node pulled again only if it had crossed the boundary with a pull.
    pub(super) fn earlier_end_pull(&mut self, how: Crossing, out: &mut Output) {
        let pulling = self.volatile.pulling.take();
        if let (Some(pulling), Crossing::Pulled(from)) = (pulling, how)
            && pulling.because_of.epoch > self.durable.at.epoch
            && !self.durable.spare
        {
            self.start_pull(from, pulling.because_of, out);
        }
    }

    fn earlier_on_message(&mut self, message: &Message, out: &mut Output) {
        let from = message.from;
        let is_spare = matches!(self.volatile.role, Role::Spare);
        let is_of_own_cluster =
            !is_spare && message.cluster == self.cluster() && message.at.epoch == self.durable.at.epoch;
        match message.body {
            Body::AppendRefused { reason: AppendRefusal::NeedsSnapshot } => {
                self.earlier_on_needs_snapshot(from, out);
            }
            Body::AppendAccepted { .. }
            | Body::AppendRefused { .. }
            | Body::ChunkAccepted { .. }
            | Body::SnapshotTaken { .. }
                if is_of_own_cluster =>
            {
                self.earlier_on_answer(message, out);
            }
            Body::Append { .. } | Body::InstallSnapshot { .. } if is_spare => {
                self.earlier_on_request_as_spare(message, out);
            }
            Body::PullSnapshot { part, ref decision } => self.earlier_on_pull_part(from, part, decision, out),
            Body::PulledSnapshot { .. } if self.lacks(Correction::FreedNodeJoins) => {
                // If the node joins a cluster with this snapshot, it still offers its snapshot of a merge.
                let keeping = self.durable.keeping.clone();
                self.on_message(message, out);
                self.durable.keeping = self.durable.keeping.take().or(keeping);
            }
            _ => self.on_message(message, out),
        }
        if self.lacks(Correction::NoteAddition) {
            self.durable.added_after = None;
        }
        if self.lacks(Correction::RepeatAborts) {
            self.heard_aborts.clear();
        }
    }

    /// A follower's answer to entries or to a snapshot.
    fn earlier_on_answer(&mut self, message: &Message, out: &mut Output) {
        let from = message.from;
        let may_turn_away = self.is_leader() || !self.lacks(Correction::FormerLeaderIgnoresRemovedNode);
        if may_turn_away && self.turns_away_removed_node(message, out) {
            return;
        }
        self.raise_term(message.at, from, out);
        if message.at < self.durable.at {
            return;
        }
        match message.body {
            Body::AppendAccepted { matched, round, membership } => {
                self.earlier_on_append_accepted(from, matched, Echo { round, membership }, out);
            }
            Body::AppendRefused { reason } => self.earlier_on_append_refused(from, reason, out),
            Body::ChunkAccepted { last, next } => self.earlier_on_chunk_accepted(from, last, next, out),
            Body::SnapshotTaken { last } => self.earlier_on_snapshot_taken(from, last, out),
            _ => {}
        }
    }

    /// A spare node receives entries or a snapshot.
    fn earlier_on_request_as_spare(&mut self, message: &Message, out: &mut Output) {
        if self.answers_for_ended_epoch(message, out) {
            return;
        }
        if self.durable.keeping.is_some() && self.lacks(Correction::FreedNodeJoins) {
            return; // It still keeps data for a merge. The leader will ask again.
        }
        if matches!(message.body, Body::InstallSnapshot { .. }) {
            self.join_by_chunk(message, out);
        } else if self.can_rejoin(message) {
            self.rejoin(message, out);
        } else {
            // Without `RefusalNamesEntry`, this is also the answer to a heartbeat.
            self.refuse_append(message.from, AppendRefusal::NeedsSnapshot, out);
        }
    }
}
