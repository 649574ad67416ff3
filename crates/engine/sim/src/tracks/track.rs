//! A list of values in order of time.

use std::ops::Range;

use recraft_checks::shared_vec::SharedVec;

use crate::run::Moment;

/// Copies share their common past, so a branch of a long run needs little memory.
#[derive(Clone, Debug)]
pub(super) struct Track<T>(SharedVec<(Moment, T), 32>);

/// A value, and the time in which it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span<T> {
    pub from_us: u64,
    pub until_us: u64,
    pub value: T,
}

impl<T> Default for Track<T> {
    fn default() -> Self {
        Self(SharedVec::default())
    }
}

impl<T: Copy + PartialEq> Track<T> {
    pub(super) fn push(&mut self, at: Moment, value: T) {
        self.0.push((at, value));
    }

    /// Adds a value, unless it already holds.
    pub(super) fn change(&mut self, at: Moment, value: T) {
        if self.0.iter().next_back().is_none_or(|(_, last)| *last != value) {
            self.push(at, value);
        }
    }

    pub(super) fn forget_after(&mut self, moment: Moment) {
        while self.0.iter().next_back().is_some_and(|(at, _)| *at > moment) {
            self.0.pop();
        }
    }

    pub(super) fn time_of(&self, index: usize) -> Option<u64> {
        self.0.get(index).map(|(at, _)| at.at_us)
    }

    /// How many values were added before this time.
    pub(super) fn count_before(&self, us: u64) -> usize {
        let mut open = 0..self.0.len();
        while !open.is_empty() {
            let middle = open.start.midpoint(open.end);
            if self.time_of(middle) < Some(us) {
                open.start = middle + 1;
            } else {
                open.end = middle;
            }
        }
        open.start
    }

    /// The values that were added in a time. Of more than `limit`, it returns an even sample.
    pub(super) fn points(&self, time: &Range<u64>, limit: usize) -> impl Iterator<Item = (u64, T)> {
        let indexes = self.count_before(time.start)..self.count_before(time.end);
        let stride = indexes.len().div_ceil(limit).max(1);
        indexes.step_by(stride).filter_map(|index| self.0.get(index)).map(|(at, value)| (at.at_us, *value))
    }

    /// The values that hold in a time, cut to it. A value that is replaced at once is left out.
    pub(super) fn spans(&self, time: &Range<u64>) -> Vec<Span<T>> {
        let first = self.count_before(time.start).saturating_sub(1);
        let mut spans = Vec::new();
        for (index, &(at, value)) in (first..self.count_before(time.end)).zip(self.0.iter_from(first)) {
            let from_us = at.at_us.max(time.start);
            let until_us = self.time_of(index + 1).unwrap_or(time.end).min(time.end);
            if from_us < until_us {
                spans.push(Span { from_us, until_us, value });
            }
        }
        spans
    }
}
