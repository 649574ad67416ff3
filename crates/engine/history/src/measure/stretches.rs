//! Stretches of time that are over, such as requests and gaps.

#[derive(Clone, Debug)]
pub(super) struct Stretch<T> {
    pub(super) from_us: u64,
    pub(super) until_us: u64,
    pub(super) about: T,
}

impl<T> Stretch<T> {
    pub(super) const fn us(&self) -> u64 {
        self.until_us - self.from_us
    }

    /// How much of it is after this time.
    pub(super) fn us_after(&self, from_us: u64) -> u64 {
        self.until_us - self.from_us.max(from_us)
    }
}

/// Stretches in the order in which they have ended.
#[derive(Clone, Debug)]
pub(super) struct Stretches<T = ()> {
    all: Vec<Stretch<T>>,
    longest_us: u64,
}

impl<T> Stretches<T> {
    pub(super) const fn new() -> Self {
        Self { all: Vec::new(), longest_us: 0 }
    }

    pub(super) fn push(&mut self, from_us: u64, until_us: u64, about: T) {
        self.longest_us = self.longest_us.max(until_us - from_us);
        self.all.push(Stretch { from_us, until_us, about });
    }

    pub(super) fn all(&self) -> &[Stretch<T>] {
        &self.all
    }

    /// Those that end after `from_us` and begin before `until_us`.
    pub(super) fn touching(&self, from_us: u64, until_us: u64) -> impl Iterator<Item = &Stretch<T>> {
        let first = self.all.partition_point(|stretch| stretch.until_us <= from_us);
        // What ends even later would have to be longer than the longest one.
        let last_us = until_us.saturating_add(self.longest_us);
        let near = self.all[first..].iter().take_while(move |stretch| stretch.until_us <= last_us);
        near.filter(move |stretch| stretch.from_us < until_us)
    }
}
