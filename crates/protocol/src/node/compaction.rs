//! Log compaction (Raft §7): a snapshot replaces the applied entries.
//!
//! A leader keeps the entries that its followers lack, but only up to one limit. A follower that falls
//! further behind gets a snapshot.
//!
//! The data of an earlier epoch is not affected. It stays in its own record ([`crate::snapshot::Passed`])
//! until no node needs it any more (`release`).

use alloc::sync::Arc;

use crate::config::ConfigEntry;
use crate::edition::Correction;
use crate::io::Output;
use crate::log::Payload;
use crate::machine::Machine;
use crate::mistakes::Mistake;
use crate::node::{Node, Progress, Role};
use crate::observation::Observation;
use crate::snapshot::Snapshot;
use crate::types::{Index, NodeId};

/// The lowest limit for the entries that a leader keeps for its followers.
const LOG_LIMIT_MIN: Index = 800;
/// The size of a typical entry, to compare a number of entries with a snapshot.
const ENTRY_BYTES: usize = 100;

impl Node {
    /// A snapshot of all applied entries.
    pub(super) fn snapshot(&self) -> Option<Snapshot> {
        self.snapshot_at(self.volatile.applied, Arc::new(self.volatile.machine.clone()))
    }

    fn snapshot_at(&self, index: Index, machine: Arc<Machine>) -> Option<Snapshot> {
        let base = self.durable.base.as_ref()?;
        let last = self.durable.log.id(index)?;
        Some(Snapshot {
            cluster: base.cluster,
            epoch: base.epoch,
            last,
            config: self.volatile.configuration_at(last.index).1.clone(),
            machine,
            start: base.start,
            siblings: base.siblings.clone(),
        })
    }

    /// Compacts the log if it contains as many applied entries as the settings say.
    pub(super) fn compact_if_due(&mut self, out: &mut Output) {
        let Some(after) = self.settings.extensions.compact_after else { return };
        let applied = self.volatile.applied;
        let base = self.durable.log.base().index;
        if applied.saturating_sub(base) < u64::from(after) {
            return;
        }
        let up_to = self.not_needed_by_followers().min(applied);
        if up_to.saturating_sub(base) >= u64::from(after) {
            self.compact(up_to, out);
        }
    }

    /// The last index that the node may compact on its own.
    fn not_needed_by_followers(&self) -> Index {
        let Role::Leader(leading) = &self.volatile.role else { return Index::MAX };
        if self.makes(Mistake::CompactWithoutFollowers) {
            return Index::MAX;
        }
        if self.lacks(Correction::OneLogLimit) {
            return self.earlier_not_needed_by_followers(leading);
        }
        let applied = self.volatile.applied;
        let waiting =
            leading.progress.iter().filter(|(peer, progress)| self.keeps_entries_for(**peer, progress));
        let needed_after = waiting.map(|(_, progress)| progress.needs_after()).min().unwrap_or(applied);
        if applied.saturating_sub(needed_after) <= LOG_LIMIT_MIN {
            return needed_after; // This spares a look at all keys.
        }
        needed_after.max(applied.saturating_sub(self.log_limit()))
    }

    /// How many applied entries a leader keeps at most for its followers.
    fn log_limit(&self) -> Index {
        self.cost_of_snapshot().max(LOG_LIMIT_MIN)
    }

    /// A silent follower may have crashed. The leader does not keep its entries if a snapshot is cheaper, unless one is on
    /// its way already.
    fn keeps_entries_for(&self, peer: NodeId, progress: &Progress) -> bool {
        if !self.is_silent(progress) {
            return true;
        }
        if !self.configuration().includes(peer) {
            return false; // It was removed, and does not know it yet.
        }
        if progress.sending().is_some() {
            return true;
        }
        if progress.needs_after() < self.durable.log.base().index {
            return false; // As far as this leader knows, it needs a snapshot anyway.
        }
        self.volatile.applied.saturating_sub(progress.needs_after()) <= self.cost_of_snapshot()
    }

    /// What a snapshot costs, in entries: as many as are as large as the data. On a slow link, it is twice as many as the
    /// leader has applied during its slowest snapshot. With fewer, the next snapshot could arrive too late, too.
    fn cost_of_snapshot(&self) -> Index {
        let Role::Leader(leading) = &self.volatile.role else { return 0 };
        size_in_entries(&self.volatile.machine).max(leading.rare.slowest_snapshot.saturating_mul(2))
    }

    /// A snapshot with the entries up to `last`, or one of its chunks, has arrived.
    pub(super) fn note_time_of_snapshot(&mut self, last: Index) {
        if self.settings.extensions.compact_after.is_none() {
            return;
        }
        let applied_meanwhile = self.volatile.applied.saturating_sub(last);
        if let Some(leading) = self.leading() {
            leading.rare.slowest_snapshot = leading.rare.slowest_snapshot.max(applied_meanwhile);
        }
    }

    /// Replaces the applied entries up to an index by a snapshot, if there are any.
    pub(super) fn compact(&mut self, up_to: Index, out: &mut Output) {
        let index = up_to.min(self.volatile.applied);
        let entries = index.saturating_sub(self.durable.log.base().index);
        let whole = self.durable.exchange.is_none() && !matches!(self.volatile.role, Role::Spare);
        if entries == 0 || !whole {
            return;
        }
        let snapshot = if index == self.volatile.applied {
            self.snapshot()
        } else {
            self.state_at(index).and_then(|machine| self.snapshot_at(index, Arc::new(machine)))
        };
        let Some(snapshot) = snapshot else { return };
        let last = snapshot.last;
        self.volatile.configs.retain(|(index, _)| *index > last.index);
        self.volatile.configs.insert(0, (last.index, snapshot.config.clone()));
        self.durable.log.compact(last.index);
        self.durable.base = Some(Arc::new(snapshot));
        out.observations.push(Observation::Compacted { last, entries });
    }

    /// The state after an earlier entry. To get it, the node applies the entries after its last snapshot
    /// again.
    fn state_at(&self, index: Index) -> Option<Machine> {
        let mut machine = Machine::clone(&self.durable.base.as_ref()?.machine);
        for entry in self.durable.log.slice(0, index) {
            match &entry.payload {
                Payload::Command(command) if self.uses_sessions() => {
                    machine.apply(command);
                }
                Payload::Command(command) => {
                    machine.apply_without_session(&command.operation);
                }
                Payload::Config(ConfigEntry::MergeAbort { txid, reason }) => {
                    machine.abort(*txid, *reason, self.coordinated_plan(entry.id.index, *txid));
                }
                Payload::Noop | Payload::Config(_) => {}
            }
        }
        Some(machine)
    }
}

/// How many typical entries are as large as the data of `machine`.
pub(super) fn size_in_entries(machine: &Machine) -> Index {
    let bytes: usize = machine.data.iter().map(|(key, value)| key.len() + value.len()).sum();
    (bytes / ENTRY_BYTES) as Index
}
