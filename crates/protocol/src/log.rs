//! The replicated log: a base, and the entries after it.
//!
//! These statements are always true:
//! - The indexes of the entries have no gaps. The first entry after the base has the index `base.index + 1`.
//! - The `(epoch, term)` of the entries never decreases.
//! - The log does not contain the base or any entry before it. Only the base's [`LogId`] is known.
//!
//! Entries are shared (`Arc`), so a log, a message and a checkpoint of a run can use the same entry. A run
//! keeps many copies of each log. So the log consists of chunks, which copies share too. A copy needs one
//! pointer for each chunk.

use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize, Serializer};

use crate::config::ConfigEntry;
use crate::machine::Command;
use crate::types::{EpochTerm, Index, LogId};

/// The content of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Payload {
    /// A no-op entry. A leader starts its term with it, so that it has an entry of its own term to commit
    /// (Raft §8).
    Noop,
    /// A client's command.
    Command(Command),
    /// A change of the configuration.
    Config(ConfigEntry),
}

/// One entry in the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry {
    /// The index of the entry, and the logical time of the leader that created it.
    pub id: LogId,
    /// The content of the entry.
    pub payload: Payload,
}

impl Entry {
    /// The configuration change in this entry, if it is one.
    #[must_use]
    pub const fn config(&self) -> Option<&ConfigEntry> {
        match &self.payload {
            Payload::Config(config) => Some(config),
            _ => None,
        }
    }

    /// Whether the epoch ends when this entry commits.
    #[must_use]
    pub fn ends_epoch(&self) -> bool {
        self.config().is_some_and(ConfigEntry::ends_epoch)
    }
}

/// The number of entries in a chunk. A chunk contains the entries whose index divided by this number is the
/// same.
const CHUNK: Index = 512;

/// The replicated log of a node. The module documentation explains how it is stored.
#[derive(Clone, Debug)]
pub struct Log {
    base: LogId,
    /// The entries say this, too. But a node asks for it several times in each step.
    last: LogId,
    /// The index of the first entry in the first chunk. It can be before the base, because a full chunk is
    /// only deleted as a whole.
    front: Index,
    /// The full chunks. Each one ends with the last index that belongs to it.
    full: VecDeque<Arc<[Arc<Entry>]>>,
    /// The entries after the full chunks.
    tail: Vec<Arc<Entry>>,
}

impl Log {
    /// Creates an empty log. Its first entry will follow `base`.
    #[must_use]
    pub const fn after(base: LogId) -> Self {
        Self { base, last: base, front: base.index + 1, full: VecDeque::new(), tail: Vec::new() }
    }

    /// The last entry that is no longer in the log. The first entry of the log follows it.
    #[must_use]
    pub const fn base(&self) -> LogId {
        self.base
    }

    /// The id of the last entry. If the log is empty, the base.
    #[must_use]
    pub const fn last(&self) -> LogId {
        self.last
    }

    /// The index of the first entry in `tail`.
    fn tail_from(&self) -> Index {
        let whole = self.full.len() as Index;
        if whole == 0 { self.front } else { (self.front / CHUNK + whole) * CHUNK }
    }

    /// The entry at `index`, or `None` if the log does not contain it.
    #[must_use]
    pub fn get(&self, index: Index) -> Option<&Arc<Entry>> {
        if index <= self.base.index {
            return None;
        }
        let tail_from = self.tail_from();
        if index >= tail_from {
            return self.tail.get(usize::try_from(index - tail_from).ok()?);
        }
        let chunk = (index / CHUNK - self.front / CHUNK) as usize;
        let first = if chunk == 0 { self.front } else { index / CHUNK * CHUNK };
        self.full[chunk].get((index - first) as usize)
    }

    /// The id of the entry at `index`. It also works for the base.
    #[must_use]
    pub fn id(&self, index: Index) -> Option<LogId> {
        match index {
            _ if index == self.last.index => Some(self.last),
            _ if index == self.base.index => Some(self.base),
            _ => self.get(index).map(|entry| entry.id),
        }
    }

    /// Whether the log contains this entry, or has it as its base.
    #[must_use]
    pub fn holds(&self, id: LogId) -> bool {
        self.id(id.index) == Some(id)
    }

    /// The entries from `from` up to and including `to`, as far as the log contains them.
    pub fn slice(
        &self,
        from: Index,
        to: Index,
    ) -> impl DoubleEndedIterator<Item = &Arc<Entry>> + ExactSizeIterator + Clone {
        let first = from.max(self.base.index + 1);
        let count = (to.min(self.last().index) + 1).saturating_sub(first) as usize;
        // The log contains all these indexes, so indexing cannot panic.
        (0..count).map(move |nth| &self[first + nth as Index])
    }

    /// All entries in the log, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Arc<Entry>> + ExactSizeIterator + Clone {
        self.slice(0, Index::MAX - 1)
    }

    /// Appends an entry, which must follow the last one.
    ///
    /// # Panics
    /// If its index is not the next one, or if its logical time is before that of the last entry. Both are
    /// programming errors.
    pub fn push(&mut self, entry: Arc<Entry>) {
        let last = self.last();
        assert_eq!(entry.id.index, last.index + 1, "entries are contiguous");
        assert!(entry.id.at >= last.at, "the time of entries never decreases");
        let fills = (entry.id.index + 1).is_multiple_of(CHUNK);
        self.last = entry.id;
        self.tail.push(entry);
        if fills {
            self.full.push_back(self.tail.drain(..).collect());
        }
    }

    /// Deletes the entries up to and including `to`. The entry at `to` becomes the base.
    pub fn compact(&mut self, to: Index) {
        let Some(base) = self.id(to).filter(|base| base.index > self.base.index) else { return };
        self.base = base;
        while let Some(chunk) = self.full.front()
            && chunk.last().is_none_or(|last| last.id.index <= to)
        {
            self.front = (self.front / CHUNK + 1) * CHUNK;
            self.full.pop_front();
        }
        if self.full.is_empty() {
            let gone = (to + 1 - self.front) as usize;
            self.tail.drain(..gone.min(self.tail.len()));
            self.front = to + 1;
        }
    }

    /// Deletes the entry at `from` and all entries after it. The base always remains.
    pub fn truncate(&mut self, from: Index) {
        let from = from.max(self.base.index + 1);
        self.last = self.id(from - 1).unwrap_or(self.last);
        while from < self.tail_from() {
            let Some(chunk) = self.full.pop_back() else { break };
            self.tail = chunk.to_vec();
        }
        let keep = usize::try_from(from - self.tail_from()).unwrap_or(usize::MAX);
        self.tail.truncate(keep);
    }

    /// The first index of the entries with the logical time `at` that end at `index`.
    ///
    /// With it, a follower can name the start of the whole conflicting term at once.
    #[must_use]
    pub fn start_of_time(&self, index: Index, at: EpochTerm) -> Index {
        let run = self.slice(0, index).rev().take_while(|entry| entry.id.at == at).count();
        index + 1 - run as Index
    }
}

impl Default for Log {
    fn default() -> Self {
        Self::after(LogId::default())
    }
}

impl core::ops::Index<Index> for Log {
    type Output = Arc<Entry>;

    /// Returns the entry at this index.
    ///
    /// # Panics
    /// If the log does not contain the entry, which is a programming error.
    fn index(&self, index: Index) -> &Arc<Entry> {
        self.get(index).expect("the entry is held")
    }
}

// Equal logs can have different chunks. So these implementations use only the base and the entries.

impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        self.base == other.base && self.iter().eq(other.iter())
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.base.hash(state);
        state.write_usize(self.iter().len());
        self.iter().for_each(|entry| entry.hash(state));
    }
}

impl Serialize for Log {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        #[serde(rename = "Log")]
        struct Plain<'a> {
            base: LogId,
            entries: Vec<&'a Arc<Entry>>,
        }
        Plain { base: self.base, entries: self.iter().collect() }.serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(base: (u32, Index), terms: &[u32]) -> Log {
        let mut log = Log::after(LogId { at: EpochTerm::new(0, base.0), index: base.1 });
        for (i, &term) in terms.iter().enumerate() {
            let id = LogId { at: EpochTerm::new(0, term), index: base.1 + 1 + i as Index };
            log.push(Arc::new(Entry { id, payload: Payload::Noop }));
        }
        log
    }

    #[test]
    fn entry_indexes_start_after_the_base() {
        let log = log((2, 10), &[2, 3]);
        assert_eq!(log.last().index, 12);
        assert!(log.get(10).is_none() && log.get(11).is_some() && log.get(13).is_none());
        assert_eq!(log.id(10).map(|id| id.at.term), Some(2));
        assert_eq!(log.id(9), None);
    }

    #[test]
    fn a_slice_includes_both_ends_and_stays_within_the_log() {
        let log = log((1, 3), &[1, 1, 2]);
        let indexes = |from, to| log.slice(from, to).map(|entry| entry.id.index).collect::<Vec<_>>();
        assert_eq!(indexes(1, 99), [4, 5, 6]);
        assert_eq!(indexes(5, 5), [5]);
        assert!(indexes(6, 5).is_empty() && indexes(1, 3).is_empty() && indexes(9, 12).is_empty());
    }

    /// The same log as a plain list, to compare with.
    #[derive(Clone, Debug)]
    struct Plain {
        base: LogId,
        entries: Vec<Arc<Entry>>,
    }

    fn assert_same(log: &Log, plain: &Plain) {
        assert_eq!((log.base(), log.iter().len()), (plain.base, plain.entries.len()));
        assert!(log.iter().eq(&plain.entries) && log.iter().rev().eq(plain.entries.iter().rev()));
        assert_eq!(log.last(), plain.entries.last().map_or(plain.base, |entry| entry.id));
        let mut again = Log::after(plain.base);
        plain.entries.iter().for_each(|entry| again.push(entry.clone()));
        assert_eq!(*log, again);
    }

    #[test]
    fn a_log_behaves_like_a_plain_list_after_every_change() {
        let (mut log, mut plain) = (Log::default(), Plain { base: LogId::default(), entries: Vec::new() });
        let (mut copies, mut dice) = (Vec::new(), 7_u64);
        for term in 1..600 {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let (some, what) = ((dice >> 33) % 200, (dice >> 60) % 4);
            let last = log.last().index;
            if what == 0 {
                log.truncate(last.saturating_sub(some));
                let keep = last.saturating_sub(some).max(plain.base.index + 1) - plain.base.index - 1;
                plain.entries.truncate(keep as usize);
            } else if what == 1 {
                let to = log.base().index + some;
                log.compact(to);
                if let Some(base) = plain.entries.get((some as usize).wrapping_sub(1)).map(|entry| entry.id) {
                    plain.entries.drain(..some as usize);
                    plain.base = base;
                }
            } else {
                for index in last + 1..=last + some {
                    let id = LogId { at: EpochTerm::new(0, term), index };
                    let entry = Arc::new(Entry { id, payload: Payload::Noop });
                    log.push(entry.clone());
                    plain.entries.push(entry);
                }
            }
            assert_same(&log, &plain);
            copies.push((log.clone(), plain.clone()));
        }
        copies.iter().for_each(|(log, plain)| assert_same(log, plain));
    }

    #[test]
    fn compaction_moves_the_base() {
        let mut log = log((1, 3), &[1, 1, 2]);
        log.compact(5);
        assert_eq!((log.base().index, log.last().index, log.iter().len()), (5, 6, 1));
        log.compact(4);
        log.compact(9);
        assert_eq!(log.base().index, 5);
    }

    #[test]
    fn truncation_keeps_the_base() {
        let mut log = log((1, 3), &[1, 1, 2]);
        log.truncate(5);
        assert_eq!(log.last().index, 4);
        log.truncate(0);
        assert_eq!(log.last().index, 3);
    }

    #[test]
    fn the_first_index_of_a_term_is_found() {
        let log = log((1, 3), &[1, 2, 2, 2]);
        assert_eq!(log.start_of_time(7, EpochTerm::new(0, 2)), 5);
        assert_eq!(log.start_of_time(4, EpochTerm::new(0, 1)), 4);
    }
}
