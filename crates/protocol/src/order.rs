//! Other names for the sorting of slices.

use core::cmp::Ordering;

/// Sorts a list. Equal items keep their order.
#[deprecated(note = "use `slice::sort_by`")]
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    items.sort_by(compare);
}

/// Sorts a list by a key. Items with equal keys keep their order.
#[deprecated(note = "use `slice::sort_by_key`")]
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    items.sort_by_key(key);
}
