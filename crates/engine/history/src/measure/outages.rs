//! The times in which something is missing, such as a leader.

use super::meter::Lasted;
use super::stretches::Stretches;

/// The outages of one kind. A run begins with one, which does not count until a fault disturbs it.
#[derive(Clone, Debug)]
pub(super) struct Outages {
    over: Stretches,
    /// When the present one began.
    since_us: Option<u64>,
    has_started: bool,
}

impl Outages {
    pub(super) const fn new() -> Self {
        Self { over: Stretches::new(), since_us: Some(0), has_started: false }
    }

    /// Notes whether there is an outage now. `disturbed_us` is the time of the run's first fault.
    pub(super) fn note(&mut self, is_out: bool, now_us: u64, disturbed_us: Option<u64>) {
        if is_out {
            self.since_us.get_or_insert(now_us);
        } else if let Some(since_us) = self.since_us.take() {
            if let Some(from_us) = after_start(since_us, self.has_started, disturbed_us) {
                self.over.push(from_us, now_us, ());
            }
            self.has_started = true;
        }
    }

    /// Whether an outage has begun before this time, and is not over yet.
    pub(super) const fn is_open_before(&self, until_us: u64) -> bool {
        matches!(self.since_us, Some(since_us) if since_us < until_us)
    }

    /// The sum of the outages that begin before `until_us`, counted from `from_us`.
    pub(super) fn total(&self, from_us: u64, until_us: u64, now_us: u64) -> Lasted {
        let mut total = match self.since_us {
            Some(since_us) if since_us < until_us => {
                Lasted { is_open: true, us: now_us.saturating_sub(since_us.max(from_us)) }
            }
            _ => Lasted::default(),
        };
        for outage in self.over.touching(from_us, until_us) {
            total.us += outage.us_after(from_us);
        }
        total
    }
}

/// When an outage that began at this time starts to count. `None` if it is only the start of the run.
pub(super) fn after_start(since_us: u64, has_started: bool, disturbed_us: Option<u64>) -> Option<u64> {
    if has_started { Some(since_us) } else { disturbed_us.map(|us| us.max(since_us)) }
}
