//! Delta debugging: tries to delete halves of a list, then quarters, and so on down to single items.

use std::ops::Range;

pub(super) struct Delta {
    size: usize,
    from: usize,
    /// Whether this pass through the list has deleted anything.
    is_smaller: bool,
}

impl Delta {
    pub(super) const fn new(length: usize) -> Self {
        Self { size: length.div_ceil(2), from: 0, is_smaller: false }
    }

    /// The items to delete next from a list of this length. `None` when no single item can be deleted any more.
    pub(super) fn next_part(&mut self, length: usize) -> Option<Range<usize>> {
        while self.size > 0 {
            if self.from < length {
                return Some(self.from..length.min(self.from + self.size));
            }
            if !self.is_smaller || self.size > 1 {
                self.size /= 2;
            }
            self.from = 0;
            self.is_smaller = false;
        }
        None
    }

    /// Notes whether the caller has deleted that part.
    pub(super) const fn note(&mut self, is_deleted: bool) {
        if is_deleted {
            self.is_smaller = true;
        } else {
            self.from += self.size;
        }
    }
}
