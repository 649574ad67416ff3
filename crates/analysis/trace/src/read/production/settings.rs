//! The settings that servers log when they start.

use crate::leadership::Timers;
use crate::read::sentence::{Hole, Values};

/// If the servers have different settings, these are the values that prove the least.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Settings {
    longest_heartbeat_us: Option<u64>,
    shortest_timeout_us: Option<u64>,
    longest_timeout_us: Option<u64>,
    pub(crate) has_mixed_timers: bool,
    /// See [`Presence::has_lease`](crate::timeline::Presence::has_lease).
    pub(crate) has_lease: bool,
    some_have_pre_vote: bool,
    some_lack_pre_vote: bool,
}

impl Settings {
    pub(super) fn add(&mut self, values: &Values<'_>) {
        let heartbeat_us = values.get(Hole::Heartbeat).and_then(with_unit_us);
        self.has_mixed_timers |=
            heartbeat_us.zip(self.longest_heartbeat_us).is_some_and(|(new, old)| new != old);
        self.longest_heartbeat_us = self.longest_heartbeat_us.max(heartbeat_us);
        if let Some(timeout_us) = values.get(Hole::ElectionTimeout).and_then(with_unit_us) {
            self.has_mixed_timers |= self.shortest_timeout_us.is_some_and(|old| old != timeout_us);
            self.shortest_timeout_us = Some(timeout_us.min(self.shortest_timeout_us.unwrap_or(u64::MAX)));
            self.longest_timeout_us = self.longest_timeout_us.max(Some(timeout_us.saturating_mul(2)));
        }
        self.some_have_pre_vote |= values.get(Hole::PreVote) == Some("true");
        self.some_lack_pre_vote |= values.get(Hole::PreVote) == Some("false");
    }

    /// The timers of Consul, Nomad and Vault. A follower looks at the time of the last heartbeat only every one to two
    /// timeouts, so it can need three timeouts to miss its leader.
    pub(super) fn add_lease(&mut self, lease_us: u64) {
        self.has_lease = true;
        let timeout_us = lease_us.saturating_mul(2);
        self.has_mixed_timers |= self.shortest_timeout_us.is_some_and(|old| old != timeout_us);
        self.longest_heartbeat_us = self.longest_heartbeat_us.max(Some(timeout_us / 10));
        self.shortest_timeout_us = Some(timeout_us.min(self.shortest_timeout_us.unwrap_or(u64::MAX)));
        self.longest_timeout_us = self.longest_timeout_us.max(Some(timeout_us.saturating_mul(3)));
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

/// The flags of etcd count milliseconds, and other programs count ticks. So a bare number says nothing here.
fn with_unit_us(text: &str) -> Option<u64> {
    if text.ends_with('s') { duration_us(text) } else { None }
}

/// A duration as Go writes it: `100ms`, `2.5s`, `1m3s`. A number without a unit counts nanoseconds.
pub(super) fn duration_us(text: &str) -> Option<u64> {
    let us = if let Some(ms) = text.strip_suffix("ms") {
        ms.parse::<f64>().ok()? * 1e3
    } else if let Some(rest) = text.strip_suffix('s') {
        let (minutes, seconds) = rest.split_once('m').unwrap_or(("0", rest));
        (minutes.parse::<f64>().ok()? * 60.0 + seconds.parse::<f64>().ok()?) * 1e6
    } else {
        text.parse::<f64>().ok()? / 1e3
    };
    // No timer is longer, and sums of such times stay far from the limit of their type.
    const DAY_US: f64 = 86_400e6;
    if (1.0..=DAY_US).contains(&us) { Some(us.round() as u64) } else { None }
}
