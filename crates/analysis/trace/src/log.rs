//! The log of a node, as far as the trace shows it.
//!
//! A trace can name entry 8,000,000 without any entry before it. So entries are stored in chunks by index. A
//! timeline keeps many copies of a log, and these copies share their chunks.

use std::sync::Arc;

use crate::event::{Entry, Position, Term};

const CHUNK: u64 = 64;

impl Entry {
    /// Whether both can be the same entry. Unknown fields match everything.
    pub(crate) fn agrees(&self, other: &Self) -> bool {
        fn same<T: PartialEq>(one: Option<&T>, other: Option<&T>) -> bool {
            one.is_none() || other.is_none() || one == other
        }
        same(self.term.as_ref(), other.term.as_ref()) && same(self.value.as_ref(), other.value.as_ref())
    }

    /// Adds what another event says about the same entry.
    pub(crate) fn fill_in(&mut self, other: &Self) {
        self.term = self.term.or(other.term);
        self.value = self.value.take().or_else(|| other.value.clone());
    }
}

/// A log: see the module's documentation.
#[derive(Clone, Debug, Default)]
pub struct Log {
    /// Sorted by the number of the chunk.
    chunks: Vec<(u64, Arc<[Option<Entry>; CHUNK as usize]>)>,
    last: Option<u64>,
    start: u64,
}

impl Log {
    /// The index of its last entry.
    #[must_use]
    pub const fn last(&self) -> Option<u64> {
        self.last
    }

    /// The index of the last entry in the snapshot.
    #[must_use]
    pub const fn start(&self) -> u64 {
        self.start
    }

    /// The known details of the entry at `index`.
    #[must_use]
    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.chunks[self.place(index).ok()?].1[(index % CHUNK) as usize].as_ref()
    }

    #[must_use]
    pub fn term(&self, index: u64) -> Option<Term> {
        self.get(index)?.term
    }

    #[must_use]
    pub fn last_position(&self) -> Option<Position> {
        let index = self.last?;
        let term = if index == 0 { Some(Term::default()) } else { self.term(index) };
        Some(Position { index, term })
    }

    /// All entries with known details, in order.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.chunks.iter().flat_map(|(_, entries)| entries.iter().flatten())
    }

    /// The entries with known details from `first` to `last`.
    pub fn between(&self, first: u64, last: u64) -> impl Iterator<Item = &Entry> {
        let chunks = &self.chunks[self.place(first).unwrap_or_else(|place| place)..];
        let entries = chunks.iter().flat_map(|(_, entries)| entries.iter().flatten());
        entries.skip_while(move |entry| entry.index < first).take_while(move |entry| entry.index <= last)
    }

    pub(crate) fn without_entries(&self) -> Self {
        Self { chunks: Vec::new(), ..*self }
    }

    /// The place of the chunk with this entry, or the place where it must be inserted.
    fn place(&self, index: u64) -> Result<usize, usize> {
        self.chunks.binary_search_by_key(&(index / CHUNK), |(chunk, _)| *chunk)
    }

    fn slot(&mut self, index: u64) -> &mut Option<Entry> {
        let place = self.place(index).unwrap_or_else(|place| {
            self.chunks.insert(place, (index / CHUNK, Arc::new([const { None }; CHUNK as usize])));
            place
        });
        &mut Arc::make_mut(&mut self.chunks[place].1)[(index % CHUNK) as usize]
    }

    /// Adds details about an entry of the log. If they belong to a different entry, they replace the old one,
    /// which is returned.
    pub(crate) fn write(&mut self, entry: &Entry) -> Option<Entry> {
        self.last = self.last.map(|last| last.max(entry.index));
        if entry.term.is_none() && entry.value.is_none() {
            return None;
        }
        let slot = self.slot(entry.index);
        match slot {
            Some(known) if known.agrees(entry) => {
                known.fill_in(entry);
                None
            }
            _ => slot.replace(entry.clone()),
        }
    }

    /// Ends the log at `last`. Returns the known entries after it, which are deleted.
    pub(crate) fn end_at(&mut self, last: u64) -> Vec<Entry> {
        self.last = Some(last);
        self.forget_after(last)
    }

    /// Forgets the known entries after `last`, and returns them. They can still be in the log.
    pub(crate) fn forget_after(&mut self, last: u64) -> Vec<Entry> {
        let after = self.entries().rev().take_while(|entry| entry.index > last);
        let mut deleted: Vec<Entry> = after.cloned().collect();
        deleted.reverse();
        for entry in &deleted {
            *self.slot(entry.index) = None;
        }
        while self.chunks.last().is_some_and(|(chunk, _)| *chunk > last / CHUNK) {
            self.chunks.pop();
        }
        deleted
    }

    /// Replaces the entries up to this one by a snapshot. Only the last of them stays known.
    pub(crate) fn start_after(&mut self, snapshot: Position) {
        self.start = self.start.max(snapshot.index);
        self.chunks.retain(|(chunk, _)| *chunk >= snapshot.index / CHUNK);
        for index in snapshot.index / CHUNK * CHUNK..snapshot.index {
            if self.get(index).is_some() {
                *self.slot(index) = None;
            }
        }
        let entry = Entry { index: snapshot.index, term: snapshot.term, value: None };
        // A different entry there means that the snapshot has replaced the whole log.
        if self.write(&entry).is_some() {
            self.end_at(snapshot.index);
        }
        self.last = self.last.map(|last| last.max(snapshot.index));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(index: u64, term: u64) -> Entry {
        Entry { index, term: Some(Term::new(term)), value: None }
    }

    #[test]
    fn a_log_contains_only_known_entries() {
        let mut log = Log::default();
        assert_eq!((log.last(), log.get(7)), (None, None));
        log.write(&entry(8_000_000, 3));
        assert_eq!((log.last(), log.term(8_000_000), log.term(7_999_999)), (None, Some(Term::new(3)), None));
        log.end_at(8_000_000);
        assert_eq!(log.last_position().map(|last| last.index), Some(8_000_000));
    }

    #[test]
    fn shortening_a_log_does_not_change_its_copies() {
        let mut log = Log::default();
        for index in 1..=200 {
            log.write(&entry(index, 1));
        }
        let copy = log.clone();
        let deleted: Vec<u64> = log.end_at(70).into_iter().map(|entry| entry.index).collect();
        assert_eq!(deleted, (71..=200).collect::<Vec<_>>());
        assert_eq!((log.entries().count(), copy.entries().count()), (70, 200));
        assert_eq!(log.end_at(63).len(), 7);
    }

    #[test]
    fn overwriting_an_entry_returns_the_old_entry() {
        let mut log = Log::default();
        log.write(&entry(1, 1));
        assert_eq!(log.write(&Entry { index: 1, term: None, value: Some("x".into()) }), None);
        let old = log.write(&entry(1, 2)).expect("the term is another");
        assert_eq!((old.term, old.value.as_deref()), (Some(Term::new(1)), Some("x")));
    }
}
