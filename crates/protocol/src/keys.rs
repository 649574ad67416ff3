//! Key ranges: the keys that a cluster owns.
//!
//! A range contains its start but not its end. After a merge of clusters that are not neighbours, the new
//! cluster owns several ranges. They are always sorted, separate, and as few as possible, so that equal sets
//! of keys are equal values.

use alloc::collections::BinaryHeap;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::text::Text;

/// A key of the store. Keys are compared byte by byte, like strings.
pub type Key = Text;

/// The keys from `start` up to `end`, but without `end`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct KeyRange {
    /// The first key. The empty string comes before all other keys.
    pub start: String,
    /// The first key after the range. `None` if the range has no upper end.
    pub end: Option<String>,
}

impl KeyRange {
    /// Creates the range from `start` up to `end`, but without `end`. An empty `end` means that there is no
    /// upper end.
    #[must_use]
    pub fn new(start: &str, end: &str) -> Self {
        Self { start: start.into(), end: (!end.is_empty()).then(|| end.into()) }
    }

    /// Whether `key` is in the range.
    #[must_use]
    pub fn contains(&self, key: &str) -> bool {
        key >= self.start.as_str() && self.end.as_deref().is_none_or(|end| key < end)
    }

    fn is_empty(&self) -> bool {
        self.end.as_ref().is_some_and(|end| *end <= self.start)
    }

    /// Whether `other` overlaps or touches this range. `other` must not start before this range.
    fn reaches(&self, other: &Self) -> bool {
        self.end.as_ref().is_none_or(|end| *end >= other.start)
    }

    fn overlaps(&self, other: &Self) -> bool {
        let before = |a: &Self, b: &Self| a.end.as_ref().is_some_and(|end| *end <= b.start);
        !before(self, other) && !before(other, self)
    }
}

impl fmt::Display for KeyRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.start.as_str(), self.end.as_deref()) {
            ("", None) => f.write_str("all keys"),
            ("", Some(end)) => write!(f, "… – {end}"),
            (start, None) => write!(f, "{start} – …"),
            (start, Some(end)) => write!(f, "{start} – {end}"),
        }
    }
}

/// A set of keys, as a list of ranges. The ranges are sorted, not empty, and do not overlap or touch.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct KeyRanges(Vec<KeyRange>);

impl KeyRanges {
    /// All keys.
    #[must_use]
    pub fn everything() -> Self {
        Self(vec![KeyRange::new("", "")])
    }

    /// Creates the set of all keys in `ranges`, which can overlap.
    #[must_use]
    pub fn of(ranges: impl IntoIterator<Item = KeyRange>) -> Self {
        // A heap sorts with much less code than a slice does, and the page must load that code.
        let ranges: BinaryHeap<KeyRange> = ranges.into_iter().filter(|range| !range.is_empty()).collect();
        let ranges = ranges.into_sorted_vec();
        let mut joined: Vec<KeyRange> = Vec::with_capacity(ranges.len());
        for range in ranges {
            match joined.last_mut() {
                Some(last) if last.reaches(&range) => {
                    if last.end.is_some() && (range.end.is_none() || range.end > last.end) {
                        last.end = range.end;
                    }
                }
                _ => joined.push(range),
            }
        }
        Self(joined)
    }

    /// Whether `key` is in the set.
    #[must_use]
    pub fn contains(&self, key: &str) -> bool {
        self.0.iter().any(|range| range.contains(key))
    }

    /// The same as [`contains`](Self::contains).
    #[deprecated(note = "use `contains`")]
    pub fn has(&self, key: &Key) -> bool {
        self.contains(key)
    }

    /// Whether the set does not contain any keys.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The ranges, in order.
    #[must_use]
    pub fn ranges(&self) -> &[KeyRange] {
        &self.0
    }

    /// The keys that are in at least one of the two sets.
    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        Self::of(self.0.iter().chain(&other.0).cloned())
    }

    /// Whether the two sets have a key in common.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.0.iter().any(|mine| other.0.iter().any(|theirs| mine.overlaps(theirs)))
    }
}

impl<'de> Deserialize<'de> for KeyRanges {
    /// Sorts and joins the ranges, because a file can contain them in any form.
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<KeyRange>::deserialize(deserializer).map(Self::of)
    }
}

impl fmt::Display for KeyRanges {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return f.write_str("no keys");
        }
        for (place, range) in self.0.iter().enumerate() {
            if place > 0 {
                f.write_str(", ")?;
            }
            write!(f, "{range}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_is_half_open() {
        let range = KeyRange::new("h", "p");
        assert!(
            range.contains("h") && range.contains("ozzz") && !range.contains("p") && !range.contains("g")
        );
    }

    #[test]
    fn adjacent_ranges_are_joined_into_one() {
        let parts = [KeyRange::new("p", ""), KeyRange::new("", "h"), KeyRange::new("h", "p")];
        assert_eq!(KeyRanges::of(parts), KeyRanges::everything());
    }

    #[test]
    fn a_range_inside_another_does_not_change_the_union() {
        let wide = KeyRanges::of([KeyRange::new("a", "z")]);
        assert_eq!(wide.union(&KeyRanges::of([KeyRange::new("c", "d")])), wide);
        assert_eq!(KeyRanges::everything().union(&wide), KeyRanges::everything());
    }

    #[test]
    fn touching_ranges_do_not_overlap() {
        let low = KeyRanges::of([KeyRange::new("", "h")]);
        let high = KeyRanges::of([KeyRange::new("h", "")]);
        assert!(!low.overlaps(&high) && low.overlaps(&KeyRanges::everything()));
    }

    #[test]
    fn ranges_with_a_gap_stay_separate() {
        let two = KeyRanges::of([KeyRange::new("p", ""), KeyRange::new("", "h")]);
        assert_eq!(two.ranges().len(), 2);
        assert!(!two.contains("k"));
    }
}
