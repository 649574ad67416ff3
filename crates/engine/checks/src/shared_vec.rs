//! A long list that is cheap to copy. It consists of chunks, and copies share a chunk until one of them
//! changes it.
//!
//! Some lists of a run grow all the time, for example its events and the checks' data about committed
//! entries. The history of a run keeps many copies of the whole world. With shared chunks, a copy needs only
//! one pointer for each chunk.

use std::collections::VecDeque;
use std::sync::Arc;

/// A list that grows at its end and can shrink at its front. Each chunk has `CHUNK` items. If you change a
/// shared chunk, only that chunk is copied.
#[derive(Clone, Debug)]
pub struct SharedVec<T, const CHUNK: usize = 128> {
    chunks: VecDeque<Arc<Vec<T>>>,
    len: usize,
}

impl<T, const CHUNK: usize> Default for SharedVec<T, CHUNK> {
    fn default() -> Self {
        Self { chunks: VecDeque::new(), len: 0 }
    }
}

impl<T: Clone, const CHUNK: usize> SharedVec<T, CHUNK> {
    #[must_use]
    pub const fn len(&self) -> usize {
        self.len
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn push(&mut self, item: T) {
        match self.chunks.back_mut() {
            Some(chunk) if chunk.len() < CHUNK => Arc::make_mut(chunk).push(item),
            _ => {
                // A list that has filled a chunk usually fills the next one, too.
                let mut chunk = Vec::with_capacity(if self.chunks.is_empty() { 1 } else { CHUNK });
                chunk.push(item);
                self.chunks.push_back(Arc::new(chunk));
            }
        }
        self.len += 1;
    }

    /// Removes and returns the last item.
    pub fn pop(&mut self) -> Option<T> {
        let chunk = Arc::make_mut(self.chunks.back_mut()?);
        let item = chunk.pop();
        if chunk.is_empty() {
            self.chunks.pop_back();
        }
        self.len -= 1;
        item
    }

    /// Removes a whole chunk from the front, if at least `keep` items remain. Returns how many items it
    /// removed.
    pub fn drop_front(&mut self, keep: usize) -> usize {
        let first = self.chunks.front().map_or(0, |chunk| chunk.len());
        if first == 0 || self.len < keep + first {
            return 0;
        }
        self.chunks.pop_front();
        self.len -= first;
        first
    }

    /// A copy of the items from `place` to the end. It shares no memory with this list.
    #[must_use]
    pub fn from_place(&self, place: usize) -> Self {
        let mut copy = Self::default();
        self.iter_from(place).for_each(|item| copy.push(item.clone()));
        copy
    }

    #[must_use]
    pub fn get(&self, place: usize) -> Option<&T> {
        self.chunks.get(place / CHUNK)?.get(place % CHUNK)
    }

    pub fn get_mut(&mut self, place: usize) -> Option<&mut T> {
        Arc::make_mut(self.chunks.get_mut(place / CHUNK)?).get_mut(place % CHUNK)
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + Clone {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// The items from `place` to the end, in order.
    pub fn iter_from(&self, place: usize) -> impl DoubleEndedIterator<Item = &T> + Clone {
        let place = place.min(self.len);
        let first = place / CHUNK;
        self.chunks.iter().skip(first).enumerate().flat_map(move |(nth, chunk)| {
            let skip = if nth == 0 { place % CHUNK } else { 0 };
            chunk.iter().skip(skip)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(n: u32) -> SharedVec<u32> {
        let mut list = SharedVec::default();
        (0..n).for_each(|i| list.push(i));
        list
    }

    #[test]
    fn items_keep_their_positions() {
        let list = list(1000);
        assert_eq!(list.len(), 1000);
        assert!((0..1000).all(|i| list.get(i) == Some(&(i as u32))));
        assert_eq!((list.get(1000), list.iter().next_back()), (None, Some(&999)));
        assert!(list.iter().copied().eq(0..1000));
        for from in [0, 1, 127, 128, 129, 999, 1000, 5000] {
            assert!(list.iter_from(from).copied().eq(from as u32..1000.max(from as u32)), "from {from}");
        }
        assert!(list.iter_from(130).rev().copied().eq((130..1000).rev()));
    }

    #[test]
    fn a_copy_is_independent_of_later_changes() {
        let mut one = list(300);
        let other = one.clone();
        one.push(300);
        *one.get_mut(5).unwrap() = 99;
        assert_eq!((other.len(), other.get(5)), (300, Some(&5)));
        assert_eq!((one.len(), one.get(5), one.iter().next_back()), (301, Some(&99), Some(&300)));
    }

    #[test]
    fn a_partial_copy_can_start_at_any_position() {
        let list = list(300);
        for place in [0, 1, 127, 128, 200, 299, 300, 400] {
            assert!(list.from_place(place).iter().eq(list.iter_from(place)), "from {place}");
        }
    }

    #[test]
    fn removing_from_the_front_keeps_the_requested_number() {
        let mut list = list(300);
        assert_eq!(list.drop_front(200), 0);
        assert_eq!(list.drop_front(172), 128);
        assert_eq!((list.len(), list.get(0)), (172, Some(&128)));
    }
}
