//! Everything that a ledger stores about one index, in little memory.
//!
//! A run has a slot for each of its entries. So in a run of hours, the slots need most of the memory of the
//! checks. There are far fewer terms and nodes than entries. Therefore a slot stores only numbers for them,
//! and the ledger has a list of the terms and nodes.

use std::num::NonZeroU64;
use std::sync::Arc;

use recraft_protocol::log::Entry;
use recraft_protocol::types::{EpochTerm, NodeId};

use super::findings::Witness;
use super::shared_vec::SharedVec;
use super::store::Effect;

/// An entry, as the first node had it.
#[derive(Clone, Debug)]
pub(super) struct Record {
    pub(super) entry: Arc<Entry>,
    /// The epoch and term of the entry before it.
    pub(super) previous: EpochTerm,
    /// The node on which the check found the entry.
    pub(super) by: Witness,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Commit {
    /// The epoch and term of the leader that created the entry.
    pub(super) made: EpochTerm,
    /// The epoch and term of the first node that knew about the commit. This is the leader that counted the
    /// acknowledgements.
    pub(super) at: EpochTerm,
    pub(super) by: Witness,
    pub(super) effect: Effect,
}

/// The list of terms and nodes for which the slots of a ledger store only numbers.
#[derive(Clone, Debug, Default)]
pub(super) struct Interner {
    times: SharedVec<EpochTerm>,
    nodes: Vec<NodeId>,
}

impl Interner {
    /// The number of an epoch and term. The search starts at the end, because it is usually one of the last.
    fn number(&mut self, time: EpochTerm) -> u32 {
        let place = self.times.iter().rev().position(|&known| known == time);
        let place = place.map_or(self.times.len(), |back| self.times.len() - 1 - back);
        if place == self.times.len() {
            self.times.push(time);
        }
        place as u32
    }

    fn time(&self, number: u32) -> EpochTerm {
        self.times.get(number as usize).copied().unwrap_or_default()
    }

    fn stamp(&mut self, by: Witness) -> Stamp {
        let Some(node) = by.node else { return Stamp(by.seq & Stamp::SEQ) };
        let place = self.nodes.iter().position(|&known| known == node).unwrap_or_else(|| {
            self.nodes.push(node);
            self.nodes.len() - 1
        });
        Stamp((place as u64 + 1) << Stamp::NODE | by.seq & Stamp::SEQ)
    }

    fn witness(&self, stamp: Stamp) -> Witness {
        let place = (stamp.0 >> Stamp::NODE).checked_sub(1);
        let node = place.and_then(|place| self.nodes.get(place as usize).copied());
        Witness { node, seq: stamp.0 & Stamp::SEQ }
    }
}

/// A witness in eight bytes. The upper bits contain the number of the node plus one, and the lower bits the
/// number of the event.
#[derive(Clone, Copy, Debug, Default)]
struct Stamp(u64);

impl Stamp {
    const NODE: u32 = 48;
    const SEQ: u64 = (1 << Self::NODE) - 1;
}

/// The entry at one index, and its commit.
#[derive(Clone, Debug, Default)]
pub(super) struct Slot {
    first: Option<Arc<Entry>>,
    previous: u32,
    by: Stamp,
    /// Three values in one number. `made / 4` is the number of the term plus one, or 0 if nothing is committed.
    /// The last bit is set for a copy, and the one before it for a failed compare-and-set.
    made: u32,
    at: u32,
    committed_by: Stamp,
    after: Option<NonZeroU64>,
}

impl Slot {
    /// Whether no node has had an entry at this index.
    pub(super) const fn is_empty(&self) -> bool {
        self.first.is_none()
    }

    /// The first entry that a node had at this index.
    pub(super) fn first(&self, interner: &Interner) -> Option<Record> {
        let entry = self.first.clone()?;
        Some(Record { entry, previous: interner.time(self.previous), by: interner.witness(self.by) })
    }

    /// Stores the first entry at this index.
    pub(super) fn note(&mut self, record: Record, interner: &mut Interner) {
        self.previous = interner.number(record.previous);
        self.by = interner.stamp(record.by);
        self.first = Some(record.entry);
    }

    pub(super) const fn is_committed(&self) -> bool {
        self.made > 0
    }

    pub(super) fn committed(&self, interner: &Interner) -> Option<Commit> {
        Some(Commit {
            made: interner.time((self.made / 4).checked_sub(1)?),
            at: interner.time(self.at),
            by: interner.witness(self.committed_by),
            effect: Effect { after: self.after, copy: self.made & 1 != 0, failed: self.made & 2 != 0 },
        })
    }

    pub(super) fn commit(&mut self, commit: Commit, interner: &mut Interner) {
        self.made = 4 * (interner.number(commit.made) + 1);
        self.at = interner.number(commit.at);
        self.committed_by = interner.stamp(commit.by);
        self.take_effect(commit.effect);
    }

    /// Marks the index as not committed. The next commit overwrites the other fields.
    pub(super) const fn forget_commit(&mut self) {
        self.made = 0;
    }

    /// Stores the effect of the committed entry.
    pub(super) const fn take_effect(&mut self, effect: Effect) {
        self.after = effect.after;
        self.made = self.made / 4 * 4 + 2 * effect.failed as u32 + effect.copy as u32;
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::log::Payload;
    use recraft_protocol::types::LogId;

    use super::*;

    #[test]
    fn a_slot_returns_the_stored_record_and_commit() {
        let (mut interner, mut slots) = (Interner::default(), Vec::new());
        for nth in 0..50_u32 {
            let time = |more: u32| EpochTerm::new(nth / 20, nth % 20 / 3 + more);
            let id = LogId { at: time(0), index: u64::from(nth) };
            let entry = Arc::new(Entry { id, payload: Payload::Noop });
            let by = Witness::new(NodeId(1_000_000 + nth % 7), u64::from(nth) << 20);
            let record = Record { entry, previous: time(1), by };
            let after = NonZeroU64::new(u64::MAX - u64::from(nth) % 5);
            let effect =
                Effect { after: after.filter(|_| nth % 3 > 0), copy: nth % 4 == 0, failed: nth % 5 == 0 };
            let commit = Commit { made: time(0), at: time(2), by: Witness::client(u64::from(nth)), effect };
            let mut slot = Slot::default();
            assert!(slot.is_empty() && slot.committed(&interner).is_none());
            slot.note(record.clone(), &mut interner);
            assert!(slot.committed(&interner).is_none());
            slot.commit(commit, &mut interner);
            slots.push((slot, record, commit));
        }
        for (slot, record, commit) in &slots {
            let first = slot.first(&interner).expect("it was noted");
            assert!(Arc::ptr_eq(&first.entry, &record.entry));
            assert_eq!((first.previous, first.by), (record.previous, record.by));
            assert_eq!(slot.committed(&interner).as_ref(), Some(commit));
        }
        assert!(size_of::<Slot>() <= 48, "a slot is small");
        assert!(interner.times.len() < 30 && interner.nodes.len() == 7, "each is kept once");
    }
}
