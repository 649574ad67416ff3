//! InstallSnapshot, as its receiver handles it (Raft §7). The leader's half is in `send_snapshot`.

use alloc::sync::Arc;

use crate::edition::Correction;
use crate::io::Output;
use crate::log::Log;
use crate::message::{Body, Message, NO_ROUND};
use crate::node::Node;
use crate::node::append::Echo;
use crate::observation::Observation;
use crate::rules::Append;
use crate::snapshot::Snapshot;
use crate::types::{Index, LogId, NodeId};

/// The part of a snapshot that one message contains, as in [`Body::InstallSnapshot`].
#[derive(Clone, Copy)]
struct Chunk<'a> {
    snapshot: &'a Arc<Snapshot>,
    offset: u32,
    done: bool,
}

impl Node {
    /// The heartbeats beside a snapshot name its last entry as committed. If this follower has committed it too, it
    /// acknowledges it again, because its answer to the snapshot may be lost. Committed entries are the same in all logs.
    pub(super) fn installed_snapshot(&self, message: Append<'_>) -> Option<Index> {
        if self.lacks(Correction::AcknowledgeSnapshotAgain) {
            return None;
        }
        let is_beside_snapshot = message.previous == LogId::NONE && message.entries.is_empty();
        let is_installed = (1..=self.durable.log.base().index).contains(&message.commit);
        if is_beside_snapshot && is_installed { Some(message.commit) } else { None }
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
            return; // This snapshot is very late: its cluster has ended.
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
