//! Remembers which logs have deleted committed entries. Their present state cannot tell them from logs that never had them.
//!
//! A deletion alone violates nothing: a disk can fail, and a follower can still obey a leader of an earlier term.

use recraft_protocol::types::{ClusterId, Index, LogId, NodeId};

use super::Seen;
use super::ledger::Ledgers;

/// A long run can lose many disks. Only the latest deletions are kept.
const DELETIONS_KEPT: usize = 256;

/// Neighbouring entries that a node had in its log. They were committed when it deleted them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deletion {
    pub node: NodeId,
    pub cluster: ClusterId,
    pub first: Index,
    pub last: Index,
}

impl Deletion {
    #[must_use]
    pub fn includes(&self, cluster: ClusterId, index: Index) -> bool {
        self.cluster == cluster && (self.first..=self.last).contains(&index)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Deletions(Vec<Deletion>);

impl Deletions {
    pub(super) fn all(&self) -> &[Deletion] {
        &self.0
    }

    /// Goes back through the log that a node had `before`, up to the first entry that it has kept.
    pub(super) fn note(
        &mut self,
        node: NodeId,
        before: &Seen,
        is_kept: impl Fn(LogId) -> bool,
        ledgers: &Ledgers,
    ) {
        let Some(cluster) = before.log_of else { return };
        let mut entry = before.last;
        while entry.index > before.base.index && !is_kept(entry) {
            if ledgers.committed_entry(cluster, entry.index) == Some(entry) {
                self.add(node, cluster, entry.index);
            }
            let Some(previous) = ledgers.previous(cluster, entry) else { return };
            entry = previous;
        }
    }

    /// Forgets the deletions of the entries after `index`, because these no longer count as committed.
    pub(super) fn forget_after(&mut self, cluster: ClusterId, index: Index) {
        for deletion in self.0.iter_mut().filter(|deletion| deletion.cluster == cluster) {
            deletion.last = deletion.last.min(index);
        }
        self.0.retain(|deletion| deletion.first <= deletion.last);
    }

    fn add(&mut self, node: NodeId, cluster: ClusterId, index: Index) {
        if let Some(latest) = self.0.last_mut()
            && (latest.node, latest.cluster, latest.first) == (node, cluster, index + 1)
        {
            latest.first = index;
            return;
        }
        if self.0.len() == DELETIONS_KEPT {
            self.0.remove(0);
        }
        self.0.push(Deletion { node, cluster, first: index, last: index });
    }
}
