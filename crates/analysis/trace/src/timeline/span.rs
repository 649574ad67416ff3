//! The time between two moments.

use std::collections::BTreeSet;

/// The time between two moments, on the clock of [`Event::time_us`](crate::event::Event::time_us).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    pub from_us: u64,
    pub until_us: u64,
}

impl Span {
    pub(crate) const fn new(from_us: u64, until_us: u64) -> Self {
        Self { from_us, until_us }
    }

    pub(crate) const fn at(time_us: u64) -> Self {
        Self::new(time_us, time_us)
    }

    #[must_use]
    pub const fn length_us(self) -> u64 {
        self.until_us.saturating_sub(self.from_us)
    }

    /// The shortest span that contains both.
    pub(crate) fn with(self, other: Self) -> Self {
        Self::new(self.from_us.min(other.from_us), self.until_us.max(other.until_us))
    }

    /// The part that both have. If there is none, its length is 0.
    pub(crate) fn within(self, other: Self) -> Self {
        let from_us = self.from_us.max(other.from_us);
        Self::new(from_us, self.until_us.min(other.until_us).max(from_us))
    }

    /// The parts that remain without these spans, which must be in order.
    pub(crate) fn without(self, holes: impl Iterator<Item = Self>) -> Vec<Self> {
        let mut parts = Vec::new();
        let mut from_us = self.from_us;
        for hole in holes.chain([Self::at(self.until_us)]) {
            let part = Self::new(from_us, hole.from_us.min(self.until_us));
            if part.length_us() > 0 {
                parts.push(part);
            }
            from_us = from_us.max(hole.until_us);
        }
        parts
    }

    /// The time between the two. It is 0 if they touch.
    pub(crate) fn distance_us(self, other: Self) -> u64 {
        self.from_us.max(other.from_us).saturating_sub(self.until_us.min(other.until_us))
    }
}

/// The spans in order. Those that are at most so far apart become one.
pub(crate) fn joined(spans: impl Iterator<Item = Span>, distance_us: u64) -> Vec<Span> {
    let mut sorted = BTreeSet::new();
    sorted.extend(spans);
    let mut joined: Vec<Span> = Vec::new();
    for span in sorted {
        match joined.last_mut() {
            Some(last) if last.distance_us(span) <= distance_us => *last = last.with(span),
            _ => joined.push(span),
        }
    }
    joined
}

/// The items that touch this span. They must be in order, and must not overlap each other.
pub(super) fn touching<T>(items: &[T], span: Span, span_of: impl Fn(&T) -> Span) -> &[T] {
    let rest = &items[items.partition_point(|item| span_of(item).until_us < span.from_us)..];
    &rest[..rest.partition_point(|item| span_of(item).from_us <= span.until_us)]
}
