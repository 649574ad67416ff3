//! Log matching and state-machine safety. For each cluster, a *ledger* contains every entry that was ever in a
//! member's log, and which of them were committed.
//!
//! *Log matching* is checked for each entry. An entry with the same index and term must have the same content
//! on all nodes, and the same entry before it. By induction, all entries before it are also the same.
//!
//! *State-machine safety*: all nodes that know the committed entry at an index have the same entry there.

use std::sync::Arc;

use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::observation::Observation;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, LogId};

use super::findings::{Findings, Witness};
use super::shared_vec::SharedVec;
use super::slot::{Commit, Interner, Record, Slot};
use super::store::Effect;
use super::{Contradiction, NodeView, Property, Seen};

impl Record {
    fn previous(&self) -> LogId {
        LogId { at: self.previous, index: self.entry.id.index.saturating_sub(1) }
    }
}

/// All entries that a cluster has ever had.
#[derive(Clone, Debug, Default)]
struct Ledger {
    /// The index before the first slot.
    offset: Index,
    slots: SharedVec<Slot, 512>,
    interner: Interner,
    /// Further entries at an index, if nodes had different ones.
    others: Table<Index, Vec<Record>>,
    committed: Index,
}

impl Ledger {
    /// The slot of an index, to change it, and the terms and nodes that it uses. Copies of the ledger no longer share
    /// this slot.
    fn slot_mut(&mut self, index: Index) -> Option<(&mut Slot, &mut Interner)> {
        let place = usize::try_from(index.checked_sub(self.offset + 1)?).ok()?;
        while self.slots.len() <= place {
            self.slots.push(Slot::default());
        }
        Some((self.slots.get_mut(place)?, &mut self.interner))
    }

    fn slot(&self, index: Index) -> Option<&Slot> {
        self.slots.get(usize::try_from(index.checked_sub(self.offset + 1)?).ok()?)
    }

    /// The entry `id`, if a node has ever had it.
    fn record(&self, id: LogId) -> Option<Record> {
        let first = self.slot(id.index)?.first(&self.interner);
        let others = self.others.get(&id.index).into_iter().flatten().cloned();
        first.into_iter().chain(others).find(|record| record.entry.id == id)
    }

    /// The committed entry at an index.
    fn commit(&self, index: Index) -> Option<Commit> {
        self.slot(index)?.committed(&self.interner)
    }

    /// Adds an entry from a node's log. Checks that its content and its previous entry are the same as on
    /// other nodes.
    fn note(&mut self, record: Record, cluster: ClusterId, findings: &mut Findings) {
        let id = record.entry.id;
        if self.slot(id.index).is_none_or(Slot::is_empty) {
            if let Some((slot, interner)) = self.slot_mut(id.index) {
                slot.note(record, interner);
            }
            return;
        }
        let Some(known) = self.record(id) else {
            self.others.or_insert_with(id.index, Vec::new).push(record);
            return;
        };
        let same = Arc::ptr_eq(&known.entry, &record.entry) || known.entry == record.entry;
        let holds = same && known.previous == record.previous;
        findings.expect(Property::LogMatching, holds, &[known.by, record.by], || {
            let entry = id;
            let nodes = [known.by.node(), record.by.node()];
            if same {
                Contradiction::DifferentEntriesBefore { entry, cluster, nodes }
            } else {
                Contradiction::DifferentEntries { entry, cluster, nodes }
            }
        });
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Ledgers {
    of: Table<ClusterId, Ledger>,
}

impl Ledgers {
    /// Checks the new entries in a node's log since the last check.
    pub(super) fn check_log(
        &mut self,
        view: &NodeView<'_>,
        cluster: ClusterId,
        before: &Seen,
        findings: &mut Findings,
    ) {
        let by = view.witness_of(|observation| {
            matches!(observation, Observation::Appended { .. } | Observation::Proposed { .. })
        });
        self.check_compacted(view, cluster, by, before, findings);
        self.check_entries(by, cluster, view.log, before, findings);
    }

    /// Checks the entries that a node proposed and compacted in the same step. Only the single member of a
    /// cluster can do that. It can even happen in the step in which the node entered the cluster.
    fn check_compacted(
        &mut self,
        view: &NodeView<'_>,
        cluster: ClusterId,
        by: Witness,
        before: &Seen,
        findings: &mut Findings,
    ) {
        if view.log.base().index <= before.last.index || before.cluster != Some(cluster) {
            return;
        }
        let entered = view.observations.iter().find_map(|observation| match observation {
            Observation::EpochEntered { entered, boundary, .. } if *entered == Some(cluster) => {
                Some(*boundary)
            }
            _ => None,
        });
        // The boundary entry with which a merged cluster starts is from another log.
        let entered = entered.filter(|boundary| boundary.index == view.start);
        if let Some(boundary) = entered {
            self.of.or_insert_with(cluster, || Ledger { offset: boundary.index, ..Ledger::default() });
        }
        let Some(ledger) = self.of.get_mut(&cluster) else { return };
        let mut previous = entered.unwrap_or(before.last);
        for observation in view.observations {
            let Observation::Proposed { entry } = observation else { continue };
            if entry.id.index != previous.index + 1 || entry.id.index > view.log.base().index {
                continue;
            }
            let record = Record { entry: entry.clone(), previous: previous.at, by };
            previous = entry.id;
            ledger.note(record, cluster, findings);
        }
    }

    /// Checks the new entries in `log`, a node's log of `cluster`.
    pub(super) fn check_entries(
        &mut self,
        by: Witness,
        cluster: ClusterId,
        log: &Log,
        before: &Seen,
        findings: &mut Findings,
    ) {
        let ledger =
            self.of.or_insert_with(cluster, || Ledger { offset: log.base().index, ..Ledger::default() });
        let same = before.cluster == Some(cluster)
            && before.base.index <= log.base().index
            && log.holds(before.last);
        let known = if same { before.last.index } else { log.base().index };
        let mut previous = log.id(known).unwrap_or_default();
        for entry in log.slice(known + 1, log.last().index) {
            let record = Record { entry: entry.clone(), previous: previous.at, by };
            previous = entry.id;
            ledger.note(record, cluster, findings);
        }
    }

    /// The committed entries of `cluster` after `from` and up to `to` that `log` no longer contains. They are
    /// looked up in the ledger, where each entry has only one previous entry.
    pub(super) fn compacted(&self, cluster: ClusterId, log: &Log, from: Index, to: Index) -> Vec<Arc<Entry>> {
        let mut compacted = Vec::new();
        let mut last = log.base();
        while last.index > from
            && last.index <= to
            && let Some(record) = self.record(cluster, last)
        {
            compacted.push(record.entry.clone());
            last = record.previous();
        }
        compacted.reverse();
        compacted
    }

    /// Whether a log of `cluster` that ends with `last` contains `entry`. The entries before `last` are
    /// always the same.
    pub(super) fn precedes(&self, cluster: ClusterId, entry: LogId, mut last: LogId) -> bool {
        while last.index > entry.index && last.at != entry.at {
            let Some(record) = self.record(cluster, last) else { return false };
            last = record.previous();
        }
        last.at == entry.at && last.index >= entry.index
    }

    fn record(&self, cluster: ClusterId, id: LogId) -> Option<Record> {
        self.of.get(&cluster)?.record(id)
    }

    pub(super) fn entry(&self, cluster: ClusterId, id: LogId) -> Option<Arc<Entry>> {
        Some(self.record(cluster, id)?.entry)
    }

    /// The entry before this one, in every log that has it.
    pub(super) fn previous(&self, cluster: ClusterId, id: LogId) -> Option<LogId> {
        Some(self.record(cluster, id)?.previous())
    }

    /// The content of an entry that a node of `cluster` has had.
    pub(super) fn payload(&self, cluster: ClusterId, id: LogId) -> Option<Payload> {
        Some(self.record(cluster, id)?.entry.payload.clone())
    }

    /// Checks an entry that a node knows to be committed. Returns whether no node has reported a committed
    /// entry at this index before.
    pub(super) fn check_commit(
        &mut self,
        by: Witness,
        cluster: ClusterId,
        entry: &Arc<Entry>,
        at: EpochTerm,
        findings: &mut Findings,
    ) -> bool {
        let Some(ledger) = self.of.get_mut(&cluster) else { return false };
        let id = entry.id;
        let Some(first) = ledger.commit(id.index) else {
            let Some((slot, interner)) = ledger.slot_mut(id.index) else { return false };
            slot.commit(Commit { made: id.at, at, by, effect: Effect::default() }, interner);
            ledger.committed = ledger.committed.max(id.index);
            findings.count(Property::StateMachineSafety);
            return true;
        };
        findings.expect(Property::StateMachineSafety, first.made == id.at, &[first.by, by], || {
            let nodes = [first.by.node(), by.node()];
            let entries = [LogId { at: first.made, ..id }, id];
            Contradiction::DifferentCommits { cluster, nodes, entries }
        });
        false
    }

    /// Stores the effect of the committed entry at `index`.
    pub(super) fn note_effect(&mut self, cluster: ClusterId, index: Index, effect: Effect) {
        let slot = self.of.get_mut(&cluster).and_then(|ledger| ledger.slot_mut(index));
        if let Some((slot, _)) = slot.filter(|(slot, _)| slot.is_committed()) {
            slot.take_effect(effect);
        }
    }

    /// The last index that is known to be committed in `cluster`, or 0 before the first.
    pub(super) fn committed(&self, cluster: ClusterId) -> Index {
        self.of.get(&cluster).map_or(0, |ledger| ledger.committed)
    }

    /// The entry that was first known to be committed at this index.
    pub(super) fn committed_entry(&self, cluster: ClusterId, index: Index) -> Option<LogId> {
        Some(LogId { at: self.of.get(&cluster)?.commit(index)?.made, index })
    }

    /// The index of the last committed entry that a log of `cluster` has, also in its snapshot.
    pub(super) fn last_committed_in(&self, cluster: ClusterId, log: &Log) -> Index {
        let mut entry = log.last();
        while self.committed_entry(cluster, entry.index) != Some(entry)
            && let Some(previous) = self.previous(cluster, entry)
        {
            entry = previous;
        }
        entry.index
    }

    /// Treats the entries after `index` as if they had never been committed.
    pub(super) fn forget_commits_after(&mut self, cluster: ClusterId, index: Index) {
        let Some(ledger) = self.of.get_mut(&cluster) else { return };
        while ledger.committed > index {
            if let Some((slot, _)) = ledger.slot_mut(ledger.committed) {
                slot.forget_commit();
            }
            ledger.committed -= 1;
        }
    }

    /// The effect of the committed entry `id` of `cluster`, and the node that reported it first.
    pub(super) fn effect(&self, cluster: ClusterId, id: LogId) -> Option<(Effect, Witness)> {
        let commit = self.of.get(&cluster)?.commit(id.index).filter(|commit| commit.made == id.at)?;
        Some((commit.effect, commit.by))
    }

    /// The last entry of `cluster` that was committed before the epoch and term `at`, and the node that
    /// reported it first.
    pub(super) fn last_committed_before(
        &self,
        cluster: ClusterId,
        at: EpochTerm,
    ) -> Option<(LogId, Witness)> {
        let ledger = self.of.get(&cluster)?;
        let committed = |index: Index| {
            let commit = ledger.commit(index).filter(|commit| commit.at < at)?;
            Some((LogId { at: commit.made, index }, commit.by))
        };
        (ledger.offset + 1..=ledger.committed).rev().find_map(committed)
    }
}
