//! Sets of lines.

use std::fmt;

use recraft_protocol::rules::Rule;

use super::Line;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct LineSet(u64);

impl LineSet {
    pub const EMPTY: Self = Self(0);

    /// The lines that this function decides.
    #[must_use]
    pub fn of_function(rule: Rule) -> Self {
        Line::ALL.into_iter().filter(|line| line.function() == Some(rule)).collect()
    }

    #[must_use]
    pub const fn contains(self, line: Line) -> bool {
        self.0 >> line as u64 & 1 == 1
    }

    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[must_use]
    pub const fn with(self, line: Line) -> Self {
        Self(self.0 | 1 << line as u64)
    }

    #[must_use]
    pub const fn without(self, line: Line) -> Self {
        Self(self.0 & !(1 << line as u64))
    }

    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub const fn without_all(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The lines in the order of their numbers.
    pub fn iter(self) -> impl Iterator<Item = Line> {
        Line::ALL.into_iter().filter(move |&line| self.contains(line))
    }

    /// All subsets, beginning with the empty one.
    #[must_use]
    pub fn subsets(self) -> Vec<Self> {
        let mut subsets = vec![Self::EMPTY];
        for line in self.iter() {
            let larger: Vec<Self> = subsets.iter().map(|subset| subset.with(line)).collect();
            subsets.extend(larger);
        }
        subsets
    }
}

impl FromIterator<Line> for LineSet {
    fn from_iter<I: IntoIterator<Item = Line>>(lines: I) -> Self {
        lines.into_iter().fold(Self::EMPTY, Self::with)
    }
}

impl<const N: usize> From<[Line; N]> for LineSet {
    fn from(lines: [Line; N]) -> Self {
        lines.into_iter().collect()
    }
}

impl fmt::Debug for LineSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}
