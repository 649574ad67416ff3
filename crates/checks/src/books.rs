//! Log matching and state-machine safety. For each cluster, a *book* contains every entry that was ever in a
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
use super::page::{Commit, Names, Page, Record};
use super::shared_vec::SharedVec;
use super::store::Effect;
use super::{Contradiction, NodeView, Property, Seen};

impl Record {
    fn previous(&self) -> LogId {
        LogId { at: self.previous, index: self.entry.id.index.saturating_sub(1) }
    }
}

/// All entries that a cluster has ever had.
#[derive(Clone, Debug, Default)]
struct Book {
    /// The index before the first page.
    offset: Index,
    pages: SharedVec<Page, 512>,
    names: Names,
    /// Further entries at an index, if nodes had different ones.
    others: Table<Index, Vec<Record>>,
    committed: Index,
}

impl Book {
    /// The page of an index, to change it, and the names that it uses. Copies of the book no longer share
    /// this page.
    fn page(&mut self, index: Index) -> Option<(&mut Page, &mut Names)> {
        let place = usize::try_from(index.checked_sub(self.offset + 1)?).ok()?;
        while self.pages.len() <= place {
            self.pages.push(Page::default());
        }
        Some((self.pages.get_mut(place)?, &mut self.names))
    }

    fn peek(&self, index: Index) -> Option<&Page> {
        self.pages.get(usize::try_from(index.checked_sub(self.offset + 1)?).ok()?)
    }

    /// The entry `id`, if a node has ever had it.
    fn record(&self, id: LogId) -> Option<Record> {
        let first = self.peek(id.index)?.first(&self.names);
        let others = self.others.get(&id.index).into_iter().flatten().cloned();
        first.into_iter().chain(others).find(|record| record.entry.id == id)
    }

    /// The committed entry at an index.
    fn commit(&self, index: Index) -> Option<Commit> {
        self.peek(index)?.committed(&self.names)
    }

    /// Adds an entry from a node's log. Checks that its content and its previous entry are the same as on
    /// other nodes.
    fn note(&mut self, record: Record, cluster: ClusterId, findings: &mut Findings) {
        let id = record.entry.id;
        if self.peek(id.index).is_none_or(Page::is_empty) {
            if let Some((page, names)) = self.page(id.index) {
                page.note(record, names);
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
            let (entry, nodes) = (id, [known.by.node(), record.by.node()]);
            if same {
                Contradiction::DifferentEntriesBefore { entry, cluster, nodes }
            } else {
                Contradiction::DifferentEntries { entry, cluster, nodes }
            }
        });
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Books {
    of: Table<ClusterId, Book>,
}

impl Books {
    /// Checks the new entries in a node's log since the last check.
    pub(super) fn check_log(
        &mut self,
        sight: &NodeView<'_>,
        cluster: ClusterId,
        before: &Seen,
        findings: &mut Findings,
    ) {
        let by = sight.witness_of(|observation| {
            matches!(observation, Observation::Appended { .. } | Observation::Proposed { .. })
        });
        self.check_compacted(sight, cluster, by, before, findings);
        self.check_entries(by, cluster, sight.log, before, findings);
    }

    /// Checks the entries that a node proposed and compacted in the same step. Only the single member of a
    /// cluster can do that. It can even happen in the step in which the node entered the cluster.
    fn check_compacted(
        &mut self,
        sight: &NodeView<'_>,
        cluster: ClusterId,
        by: Witness,
        before: &Seen,
        findings: &mut Findings,
    ) {
        if sight.log.base().index <= before.last.index || before.cluster != Some(cluster) {
            return;
        }
        let entered = sight.observations.iter().find_map(|observation| match observation {
            Observation::EpochEntered { entered, boundary, .. } if *entered == Some(cluster) => {
                Some(*boundary)
            }
            _ => None,
        });
        // The boundary entry with which a merged cluster starts is from another log.
        let entered = entered.filter(|boundary| boundary.index == sight.start);
        if let Some(boundary) = entered {
            self.of.or_insert_with(cluster, || Book { offset: boundary.index, ..Book::default() });
        }
        let Some(book) = self.of.get_mut(&cluster) else { return };
        let mut previous = entered.unwrap_or(before.last);
        for observation in sight.observations {
            let Observation::Proposed { entry } = observation else { continue };
            if entry.id.index != previous.index + 1 || entry.id.index > sight.log.base().index {
                continue;
            }
            let record = Record { entry: entry.clone(), previous: previous.at, by };
            previous = entry.id;
            book.note(record, cluster, findings);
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
        let book = self.of.or_insert_with(cluster, || Book { offset: log.base().index, ..Book::default() });
        let same = before.cluster == Some(cluster)
            && before.base.index <= log.base().index
            && log.holds(before.last);
        let known = if same { before.last.index } else { log.base().index };
        let mut previous = log.id(known).unwrap_or_default();
        for entry in log.slice(known + 1, log.last().index) {
            let record = Record { entry: entry.clone(), previous: previous.at, by };
            previous = entry.id;
            book.note(record, cluster, findings);
        }
    }

    /// The committed entries of `cluster` after `from` and up to `to` that `log` no longer contains. They are
    /// looked up in the book, where each entry has only one previous entry.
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
        let Some(book) = self.of.get_mut(&cluster) else { return false };
        let id = entry.id;
        let Some(first) = book.commit(id.index) else {
            let Some((page, names)) = book.page(id.index) else { return false };
            page.commit(Commit { made: id.at, at, by, effect: Effect::default() }, names);
            book.committed = book.committed.max(id.index);
            findings.count(Property::StateMachineSafety);
            return true;
        };
        findings.expect(Property::StateMachineSafety, first.made == id.at, &[first.by, by], || {
            let (nodes, entries) = ([first.by.node(), by.node()], [LogId { at: first.made, ..id }, id]);
            Contradiction::DifferentCommits { cluster, nodes, entries }
        });
        false
    }

    /// Stores the effect of the committed entry at `index`.
    pub(super) fn note_effect(&mut self, cluster: ClusterId, index: Index, effect: Effect) {
        let page = self.of.get_mut(&cluster).and_then(|book| book.page(index));
        if let Some((page, _)) = page.filter(|(page, _)| page.is_committed()) {
            page.take_effect(effect);
        }
    }

    /// The last index that is known to be committed in `cluster`, or 0 before the first.
    pub(super) fn committed(&self, cluster: ClusterId) -> Index {
        self.of.get(&cluster).map_or(0, |book| book.committed)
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
        let book = self.of.get(&cluster)?;
        let committed = |index: Index| {
            let commit = book.commit(index).filter(|commit| commit.at < at)?;
            Some((LogId { at: commit.made, index }, commit.by))
        };
        (book.offset + 1..=book.committed).rev().find_map(committed)
    }
}
