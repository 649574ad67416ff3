//! The settings that servers log when they start.

use crate::gap::Timers;
use crate::read::sentence::{Hole, Values};

/// If the servers have different settings, these are the values that prove the least.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Settings {
    longest_heartbeat_us: Option<u64>,
    shortest_timeout_us: Option<u64>,
    longest_timeout_us: Option<u64>,
    pub(crate) has_mixed_timers: bool,
    some_have_pre_vote: bool,
    some_lack_pre_vote: bool,
}

impl Settings {
    pub(super) fn add(&mut self, values: &Values<'_>) {
        let heartbeat_us = values.get(Hole::Heartbeat).and_then(duration_us);
        self.has_mixed_timers |=
            heartbeat_us.zip(self.longest_heartbeat_us).is_some_and(|(new, old)| new != old);
        self.longest_heartbeat_us = self.longest_heartbeat_us.max(heartbeat_us);
        if let Some(timeout_us) = values.get(Hole::ElectionTimeout).and_then(duration_us) {
            self.has_mixed_timers |= self.shortest_timeout_us.is_some_and(|old| old != timeout_us);
            self.shortest_timeout_us = Some(timeout_us.min(self.shortest_timeout_us.unwrap_or(u64::MAX)));
            self.longest_timeout_us = self.longest_timeout_us.max(Some(timeout_us.saturating_mul(2)));
        }
        self.some_have_pre_vote |= values.get(Hole::PreVote) == Some("true");
        self.some_lack_pre_vote |= values.get(Hole::PreVote) == Some("false");
    }

    pub(crate) const fn pre_vote(&self) -> Option<bool> {
        if self.some_have_pre_vote == self.some_lack_pre_vote { None } else { Some(self.some_have_pre_vote) }
    }

    pub(crate) fn timers(&self) -> Option<Timers> {
        Some(Timers {
            heartbeat_us: self.longest_heartbeat_us?,
            shortest_timeout_us: self.shortest_timeout_us?,
            longest_timeout_us: self.longest_timeout_us?,
        })
    }
}

/// A duration as Go writes it: `100ms`, `2.5s`
fn duration_us(text: &str) -> Option<u64> {
    let (number, unit_us) = match text.strip_suffix("ms") {
        Some(number) => (number, 1e3),
        None => (text.strip_suffix('s')?, 1e6),
    };
    let us = (number.parse::<f64>().ok()? * unit_us).round();
    if us >= 1.0 { Some(us as u64) } else { None }
}
