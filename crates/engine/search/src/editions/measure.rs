//! What the comparison measures in a run. Less is better in each measure.

use recraft_protocol::node::Node;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::explore::behind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The longest time that a client has waited for a response, in milliseconds.
    LongestGap,
    /// The longest time without a break in which a cluster had no leader, was in a reconfiguration, or had a running node
    /// that was behind. In milliseconds.
    CatchUp,
    SnapshotsSent,
    /// The most entries that a node had in its log.
    LongestLog,
}

impl Measure {
    pub const ALL: [Self; 4] = [Self::LongestGap, Self::CatchUp, Self::SnapshotsSent, Self::LongestLog];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::LongestGap => "longest gap",
            Self::CatchUp => "time to catch up",
            Self::SnapshotsSent => "snapshots sent",
            Self::LongestLog => "longest log",
        }
    }

    /// The value with its unit.
    #[must_use]
    pub fn text(self, value: u64) -> String {
        match self {
            Self::LongestGap | Self::CatchUp => format!("{value} ms"),
            Self::SnapshotsSent => value.to_string(),
            Self::LongestLog => format!("{value} entries"),
        }
    }

    /// Whether `one` is at least a quarter more than `other`, and the difference is large enough to matter.
    #[must_use]
    pub const fn is_worse(self, one: u64, other: u64) -> bool {
        let least = match self {
            Self::LongestGap | Self::CatchUp => 100,
            Self::SnapshotsSent => 1,
            Self::LongestLog => 50,
        };
        one >= other + least && 4 * one >= 5 * other
    }
}

/// The value of each measure in one run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Measured {
    pub longest_gap_ms: u64,
    pub catch_up_ms: u64,
    pub snapshots_sent: u64,
    pub longest_log: u64,
}

impl Measured {
    #[must_use]
    pub const fn of(&self, measure: Measure) -> u64 {
        match measure {
            Measure::LongestGap => self.longest_gap_ms,
            Measure::CatchUp => self.catch_up_ms,
            Measure::SnapshotsSent => self.snapshots_sent,
            Measure::LongestLog => self.longest_log,
        }
    }
}

/// Looks at a run again and again.
#[derive(Default)]
pub(super) struct Meter {
    pub(super) measured: Measured,
    /// Since when something has been behind.
    behind_since_us: Option<u64>,
}

impl Meter {
    pub(super) fn look(&mut self, world: &World) {
        let now_us = world.now_us();
        let measured = &mut self.measured;
        for request in world.clients().filter_map(|client| client.outstanding.as_ref()) {
            measured.longest_gap_ms = measured.longest_gap_ms.max((now_us - request.since_us) / 1000);
        }
        for log in world.servers().filter_map(Server::node).map(Node::log) {
            measured.longest_log = measured.longest_log.max(log.last().index - log.base().index);
        }
        measured.snapshots_sent = world.snapshots_sent();
        // Even a good follower is a few requests of each client behind.
        let entries_max = 8 + 4 * u64::from(world.load().clients);
        if behind(world, entries_max).is_some() {
            let since_us = *self.behind_since_us.get_or_insert(now_us);
            measured.catch_up_ms = measured.catch_up_ms.max((now_us - since_us) / 1000);
        } else {
            self.behind_since_us = None;
        }
    }
}
