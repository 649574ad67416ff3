//! Compares two editions of the protocol, so that a correction of one case does not harm another one.
//!
//! The explorer only asks whether a run meets a time limit. It cannot see that a run has become three times as slow. Here,
//! both editions play the same [`Plan`]: the same settings, and the same faults at the same times. Each plan has random
//! [circumstances](Circumstance), such as slow links or a new member.
//!
//! One pair of runs proves nothing, because the editions draw other latencies after their first difference. So [`findings`]
//! looks for *kinds of runs*: a few circumstances with which the later edition is worse far more often than it is better.

mod circumstance;
mod findings;
mod measure;
mod plan;

use recraft_protocol::edition::Edition;
use recraft_sim::chance::Chance;

use crate::explore::seed_of;

pub use circumstance::{Circumstance, Circumstances};
pub use findings::{Finding, findings};
pub use measure::{Measure, Measured};
pub use plan::{EditionRun, Plan};

/// A series of plans for two editions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub earlier: Edition,
    pub later: Edition,
    /// The seed of the series.
    pub seed: u64,
    pub chance: Chance,
}

/// What both editions have made of one plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pair {
    /// The number of the plan in its series.
    pub nth: u64,
    pub circumstances: Circumstances,
    pub earlier: Measured,
    pub later: Measured,
}

impl Pair {
    /// Whether the later edition is [worse](Measure::is_worse) in this measure.
    #[must_use]
    pub const fn is_worse(&self, measure: Measure) -> bool {
        measure.is_worse(self.later.of(measure), self.earlier.of(measure))
    }

    #[must_use]
    pub const fn is_better(&self, measure: Measure) -> bool {
        measure.is_worse(self.earlier.of(measure), self.later.of(measure))
    }
}

impl Comparison {
    #[must_use]
    pub fn plan(&self, nth: u64) -> Plan {
        Plan::draw(seed_of(self.seed, nth), self.chance)
    }

    #[must_use]
    pub fn play(&self, nth: u64) -> Pair {
        let plan = self.plan(nth);
        let earlier = plan.play(self.earlier).measured;
        let later = plan.play(self.later).measured;
        Pair { nth, circumstances: plan.circumstances, earlier, later }
    }
}
