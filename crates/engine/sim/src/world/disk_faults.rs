//! Disks that lose what they have stored: everything, or the last entries of the log. Raft assumes that neither happens.
//!
//! In both cases the node crashes first, because a running node would still have the data in memory. Its commit index,
//! its data and its configuration are only in memory. So at the restart, it computes them from what is left.

use std::ops::RangeInclusive;

use recraft_protocol::log::Payload;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, Index, NodeId};

use crate::command::CommandError;
use crate::event::What;
use crate::server::Server;
use crate::world::World;

impl World {
    /// The committed entries of a cluster that are on no disk any more. A cluster that has lost more than no-ops comes first.
    #[must_use]
    pub fn lost_entries(&self) -> Option<(ClusterId, RangeInclusive<Index>)> {
        let losses = self
            .lineage
            .live()
            .filter_map(|record| Some((record.cluster, self.lost_entries_of(record.cluster)?)));
        losses.min_by_key(|(cluster, indexes)| self.are_no_ops(*cluster, indexes.clone()))
    }

    fn lost_entries_of(&self, cluster: ClusterId) -> Option<RangeInclusive<Index>> {
        let checks = self.checks();
        let last = checks.ever_committed(cluster);
        let kept = |server: &Server| {
            let log = &server.durable().log;
            let base = log.base().index;
            let is_kept = |&index: &Index| log.id(index) == checks.committed_entry(cluster, index);
            (base + 1..=last.min(log.last().index)).rev().find(is_kept).unwrap_or(base)
        };
        // A node that was removed still has its log.
        let has_log =
            |server: &&Server| server.durable().base.as_ref().is_some_and(|base| base.cluster == cluster);
        let most = self.servers().filter(has_log).map(kept).max().unwrap_or(0);
        // After a split, the log begins with entries of the old cluster, which other nodes may still have.
        let first = (most + 1..=last).find(|&index| checks.committed_entry(cluster, index).is_some())?;
        Some(first..=last)
    }

    /// Whether it is certain that something committed is on no disk any more, apart from no-ops and configurations.
    #[must_use]
    pub fn has_lost_committed_data(&self) -> bool {
        self.lineage.live().any(|record| {
            let cluster = record.cluster;
            if self.lost_entries_of(cluster).is_some_and(|indexes| self.have_requests(cluster, indexes)) {
                return true;
            }
            // The data that a cluster inherits from a split or a merge is in none of its own entries.
            let has_data = self.checks().must_hold().any(|(key, _)| record.ranges.contains(key));
            let mut stored = self.servers().filter_map(|server| server.durable().base.as_ref());
            has_data && !stored.any(|base| self.lineage.descendants(base.cluster).contains(&cluster))
        })
    }

    /// Whether each cluster that has inherited data has a disk with all of it. If not, the data may still be on the disks of the
    /// old clusters, or it may be gone.
    #[must_use]
    pub fn has_inherited_data_on_disk(&self) -> bool {
        self.lineage.live().filter(|record| !record.parents.is_empty()).all(|record| {
            let is_whole = |server: &Server| {
                let disk = server.durable();
                disk.exchange.is_none()
                    && disk.base.as_ref().is_some_and(|base| base.cluster == record.cluster)
            };
            self.servers().any(is_whole)
                || self.checks().must_hold().all(|(key, _)| !record.ranges.contains(key))
        })
    }

    /// Whether these committed entries of a cluster are all no-ops, so that no data depends on them.
    #[must_use]
    pub fn are_no_ops(&self, cluster: ClusterId, mut indexes: RangeInclusive<Index>) -> bool {
        indexes.all(|index| self.committed_payload(cluster, index) == Some(Payload::Noop))
    }

    /// Whether any of these committed entries of a cluster can be the request of a client.
    pub(crate) fn have_requests(&self, cluster: ClusterId, mut indexes: RangeInclusive<Index>) -> bool {
        indexes.any(|index| {
            !matches!(self.committed_payload(cluster, index), Some(Payload::Noop | Payload::Config(_)))
        })
    }

    fn committed_payload(&self, cluster: ClusterId, index: Index) -> Option<Payload> {
        let id = self.checks().committed_entry(cluster, index)?;
        Some(self.checks().entry(cluster, id)?.payload.clone())
    }

    pub(super) fn lose_disk(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.check_disk_fault(node)?;
        if self.existing(node)?.is_up() {
            self.crash(node)?;
        }
        self.note_damaged_disk(node);
        let settings = self.settings_of(node);
        if let Some(server) = self.servers.get_mut(node) {
            server.node = Node::spare(node, settings).in_edition(self.setup.edition);
            self.checker.forget_node(node);
            self.counted.note_lost_disk(node);
        }
        Ok(())
    }

    pub(super) fn check_disk_fault(&self, node: NodeId) -> Result<(), CommandError> {
        if self.manager.has_stopped(node) {
            return Err(CommandError::NodeStopped(node));
        }
        self.existing(node)?;
        Ok(())
    }

    pub(super) fn lose_entries(&mut self, node: NodeId, count: Index) -> Result<(), CommandError> {
        self.check_lose_entries(node, count)?;
        let server = self.existing(node)?;
        let last = server.durable().log.last().index;
        let first = last + 1 - count;
        if server.is_up() {
            self.crash(node)?;
        }
        if let Some(server) = self.servers.get_mut(node) {
            server.change_disk(|mut disk| {
                disk.log.truncate(first);
                disk
            });
            self.checker.lose_entries(node, server.durable().log.last());
        }
        self.note_damaged_disk(node);
        self.counted.note_lost_entries(node);
        self.record(|| What::EntriesLost { node, first, last });
        Ok(())
    }

    pub(super) fn check_lose_entries(&self, node: NodeId, count: Index) -> Result<(), CommandError> {
        self.check_disk_fault(node)?;
        let server = self.existing(node)?;
        // A spare node has also stored that it has left its cluster. That would not fit a log without the reason for it.
        if server.durable().spare {
            return Err(CommandError::NodeSpare(node));
        }
        let most = losable_entries(server.node_or_disk());
        if !(1..=most).contains(&count) {
            return Err(CommandError::CannotLoseEntries { node, most });
        }
        Ok(())
    }
}

/// How many entries a node can lose. Those in its snapshot stay. So does the entry with which its epoch began, because
/// the node has stored its new epoch together with this entry.
#[must_use]
pub fn losable_entries(node: &Node) -> Index {
    let last_kept = node.log().base().index.max(node.epoch_start());
    node.log().last().index.saturating_sub(last_kept)
}
