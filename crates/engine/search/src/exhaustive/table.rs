//! Two hash tables with open addressing. Their keys are random, or they are hashed first. The tables are
//! never iterated.

use super::fingerprint::scramble;

/// A table grows when more than this many of sixteen places are taken.
const FULL: usize = 13;

#[derive(Debug, Default)]
pub(super) struct Numbers {
    /// The key, and the number plus one. A 0 instead of the number marks a free place.
    places: Vec<(u64, u32)>,
    len: usize,
}

impl Numbers {
    fn place(&self, key: u64) -> usize {
        let mask = self.places.len() - 1;
        let mut place = scramble(key) as usize & mask;
        while self.places[place].1 != 0 && self.places[place].0 != key {
            place = (place + 1) & mask;
        }
        place
    }

    #[inline]
    pub(super) fn get(&self, key: u64) -> Option<u32> {
        if self.places.is_empty() {
            return None;
        }
        self.places[self.place(key)].1.checked_sub(1)
    }

    /// Stores a number, which must be less than `u32::MAX`.
    pub(super) fn insert(&mut self, key: u64, number: u32) {
        if self.len * 16 >= self.places.len() * FULL {
            let larger = vec![(0, 0); (self.places.len() * 2).max(64)];
            let smaller = std::mem::replace(&mut self.places, larger);
            for (key, number) in smaller.into_iter().filter(|&(_, number)| number != 0) {
                let place = self.place(key);
                self.places[place] = (key, number);
            }
        }
        let place = self.place(key);
        self.len += usize::from(self.places[place].1 == 0);
        self.places[place] = (key, number + 1);
    }
}

/// All states that were reached. For each state, the table stores its fingerprint, and the state and the step
/// from which it was reached first.
///
/// A state needs 8 bytes in the table and 6 bytes for its way. After its successors are known, nothing else
/// of it is stored.
#[derive(Debug, Default)]
pub(super) struct Reached {
    /// Fingerprints. A 0 marks a free place.
    places: Vec<u64>,
    /// For each state, in the order in which they were reached: the state before it.
    parents: Vec<u32>,
    /// For each state: the number of the step that led to it.
    steps: Vec<u16>,
}

impl Reached {
    pub(super) const fn len(&self) -> usize {
        self.parents.len()
    }

    /// Stores a state, unless it was reached before. Returns whether it is new.
    #[inline]
    pub(super) fn insert(&mut self, print: u64, parent: u32, step: u16) -> bool {
        if self.len() * 16 >= self.places.len() * FULL {
            self.grow();
        }
        let print = print.max(1);
        let place = Self::place(&self.places, print);
        if self.places[place] == print {
            return false;
        }
        self.places[place] = print;
        self.parents.push(parent);
        self.steps.push(step);
        true
    }

    /// The place of a fingerprint, or the free place for it. A fingerprint does not need another hash.
    fn place(places: &[u64], print: u64) -> usize {
        let mask = places.len() - 1;
        let mut place = print as usize & mask;
        while places[place] != 0 && places[place] != print {
            place = (place + 1) & mask;
        }
        place
    }

    fn grow(&mut self) {
        let mut larger = vec![0; (self.places.len() * 2).max(1 << 12)];
        for &print in self.places.iter().filter(|&&print| print != 0) {
            let place = Self::place(&larger, print);
            larger[place] = print;
        }
        self.places = larger;
    }

    /// The steps from the first state to this one. Each number is the position among the steps of the state
    /// before.
    pub(super) fn way_to(&self, state: u32) -> Vec<u16> {
        let mut way = Vec::new();
        let mut state = state;
        while state != 0 {
            way.push(self.steps[state as usize]);
            state = self.parents[state as usize];
        }
        way.reverse();
        way
    }

    pub(super) const fn bytes(&self) -> usize {
        self.places.capacity() * 8 + self.parents.capacity() * 4 + self.steps.capacity() * 2
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_numbers_are_found_by_their_keys() {
        let mut numbers = Numbers::default();
        (0..10_000u32).for_each(|n| numbers.insert(u64::from(n) * 7, n));
        assert!((0..10_000u32).all(|n| numbers.get(u64::from(n) * 7) == Some(n)));
        assert_eq!(numbers.get(1), None);
        numbers.insert(7, 99);
        assert_eq!((numbers.get(7), numbers.len), (Some(99), 10_000));
    }

    #[test]
    fn each_state_is_stored_once_with_the_path_to_it() {
        let mut reached = Reached::default();
        for n in 0..100_000u64 {
            assert!(reached.insert(scramble(n), (n.max(1) - 1) as u32 / 2, (n % 5) as u16));
        }
        assert!((0..100_000).all(|n| !reached.insert(scramble(n), 0, 0)));
        assert_eq!(reached.len(), 100_000);
        assert!(reached.way_to(0).is_empty());
        assert_eq!(reached.way_to(6), [2, 1]); // 0 → 2 → 6
    }
}
