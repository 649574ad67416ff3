//! Log compaction (Raft §7): a snapshot replaces the applied entries.
//!
//! The data of an earlier epoch is not affected. It stays in its own record ([`crate::snapshot::Passed`])
//! until no node needs it any more (`release`).

use alloc::sync::Arc;

use crate::config::ConfigEntry;
use crate::io::Output;
use crate::log::Payload;
use crate::machine::Machine;
use crate::node::{Node, Role};
use crate::observation::Observation;
use crate::snapshot::Snapshot;
use crate::types::Index;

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
