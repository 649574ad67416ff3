//! A forced recovery makes the log of one survivor the history of its cluster.
//!
//! The checks report the confirmed writes that this log lacks, and then continue from it. Otherwise, each later commit would
//! contradict an entry that the operator has given up, and new harm could not be told from the old.

use std::sync::Arc;

use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::machine::Command;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};

use super::findings::Witness;
use super::lineage::Lineage;
use super::{Checker, Contradiction, NodeView, Property, Seen, Violation};

/// How certain it is that a forced recovery has caused a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryBlame {
    Certain,
    /// The run has broken another assumption of the protocol, too.
    Possible,
}

/// What has broken the assumptions of the protocol. The protocol is safe while they hold. So if only forced recoveries have
/// broken them, these have caused each violation.
#[derive(Clone, Debug, Default)]
pub(super) struct Causes {
    /// The events of the forced recoveries.
    pub(super) recoveries: Vec<u64>,
    /// The members whose disks have lost data. Those that a recovery has excluded no longer matter.
    damaged: NodeSet,
    has_other_cause: bool,
}

impl Causes {
    pub(super) fn blame(&self, what: &Contradiction) -> Option<RecoveryBlame> {
        if self.recoveries.is_empty() {
            return None;
        }
        if what.is_about_recovery() || (self.damaged.is_empty() && !self.has_other_cause) {
            Some(RecoveryBlame::Certain)
        } else {
            Some(RecoveryBlame::Possible)
        }
    }
}

/// What it costs to continue a cluster with the log of one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecoveryCost {
    /// The confirmed writes that the log lacks, oldest first.
    pub lost: Vec<Command>,
    /// The committed writes that the log lacks, but whose clients have no response yet.
    pub unanswered: Vec<Command>,
    /// The writes in the log that were not committed. The recovery commits them.
    pub adopted: Vec<Command>,
}

impl Checker {
    /// Notes that something other than a forced recovery or a disk can violate a property, such as a deliberate mistake.
    pub const fn note_broken_assumption(&mut self) {
        self.findings.causes.has_other_cause = true;
    }

    /// Notes that the disk of a member has lost data.
    pub fn note_damaged_disk(&mut self, member: NodeId) {
        self.findings.causes.damaged.insert(member);
    }

    /// Lets the next check of a node look at its whole log, because the history of its cluster has changed.
    pub fn check_again(&mut self, node: NodeId) {
        self.seen.remove(&node);
    }

    /// What a recovery with this log would cost. `None` if the cluster has conflicting histories, because the ledger follows only one.
    #[must_use]
    pub fn recovery_cost(&self, cluster: ClusterId, log: &Log) -> Option<RecoveryCost> {
        if self.has_diverged(cluster) {
            return None;
        }
        let common = self.ledgers.last_committed_in(cluster, log);
        let uncommitted = log.slice(common + 1, log.last().index);
        let mut adopted: Vec<Command> = uncommitted.filter_map(|entry| write_in(entry)).cloned().collect();
        // A client that has tried two leaders can have its write in both histories.
        let kept: SmallSet<_> = adopted.iter().map(|write| (write.client, write.seq)).collect();
        let mut lost = Vec::new();
        let mut unanswered = Vec::new();
        let mut committed = SmallSet::new();
        for entry in self.entries_with_effect(cluster, common) {
            let Some(write) = write_in(&entry) else { continue };
            if self.ledgers.effect(cluster, entry.id).is_some_and(|(effect, _)| effect.failed) {
                continue;
            }
            let request = (write.client, write.seq);
            if kept.contains(&request) {
                committed.insert(request);
            } else if self.histories.is_pending(write) {
                unanswered.push(write.clone());
            } else {
                lost.push(write.clone());
            }
        }
        adopted.retain(|write| !committed.contains(&(write.client, write.seq)));
        Some(RecoveryCost { lost, unanswered, adopted })
    }

    /// Continues a cluster with these members, and returns new violations. `source` is the survivor whose log they get, after it
    /// has applied this whole log.
    pub fn force_members(
        &mut self,
        cluster: ClusterId,
        members: &NodeSet,
        source: &NodeView<'_>,
        lineage: &Lineage,
        now_us: u64,
    ) -> Vec<Violation> {
        let Some(record) = lineage.get(cluster) else { return Vec::new() };
        let by = source.witness();
        self.findings.now_us = now_us;
        if self.findings.all().any(|earlier| earlier.recovery.is_none()) {
            self.note_broken_assumption();
        }
        let excluded = self.members.of(record).without(members);
        let causes = &mut self.findings.causes;
        causes.recoveries.push(by.seq);
        causes.damaged = causes.damaged.without(&excluded);

        if let Some(RecoveryCost { lost: writes, .. }) = self.recovery_cost(cluster, source.log) {
            // No node has done anything wrong, so the violation names none.
            self.findings.expect(
                Property::NothingLost,
                writes.is_empty(),
                &[Witness::client(by.seq)],
                || Contradiction::LostInRecovery { cluster, source: source.node, writes },
            );
        }

        let common = self.ledgers.last_committed_in(cluster, source.log);
        self.store.forget_requests(&self.entries_with_effect(cluster, common));
        self.ledgers.forget_commits_after(cluster, common);
        self.deletions.forget_after(cluster, common);
        let uncommitted = (common.max(source.start), source.log.last().index);
        self.commit(source, &Seen::default(), (cluster, source.at), source.log, uncommitted, lineage);
        self.store.adopt(source);
        self.members.force(record, members, source.log.last());
        self.votes.keep_only(members, cluster);
        for member in members.iter() {
            self.check_again(member);
        }
        self.findings.take_fresh()
    }

    /// The committed requests after an index, without repeated ones and those for other clusters.
    fn entries_with_effect(&self, cluster: ClusterId, after: Index) -> Vec<Arc<Entry>> {
        let mut entries = Vec::new();
        for index in after + 1..=self.ledgers.committed(cluster) {
            let Some(id) = self.ledgers.committed_entry(cluster, index) else { continue };
            let Some((effect, _)) = self.ledgers.effect(cluster, id) else { continue };
            if effect.after.is_some() && !effect.copy {
                entries.extend(self.ledgers.entry(cluster, id));
            }
        }
        entries
    }

    fn has_diverged(&self, cluster: ClusterId) -> bool {
        self.violations().any(|violation| match *violation.what {
            Contradiction::DifferentEntries { cluster: own, .. }
            | Contradiction::DifferentEntriesBefore { cluster: own, .. }
            | Contradiction::DifferentCommits { cluster: own, .. } => own == cluster,
            _ => false,
        })
    }
}

fn write_in(entry: &Entry) -> Option<&Command> {
    match &entry.payload {
        Payload::Command(command) if command.operation.is_write() => Some(command),
        _ => None,
    }
}
