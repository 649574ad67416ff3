//! A campaign: a series of random runs with a budget. Several machines can share it.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::hunt::Goal;
use super::knobs::Knobs;
use super::{ExploredRun, explore_with, seed_of};

/// One of several equal parts of a campaign. It is written `I/N`, and contains the runs whose number leaves
/// the remainder `I` when divided by `N`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Shard {
    /// The number of the part, from 0.
    pub index: u64,
    pub of: u64,
}

impl Shard {
    /// The only part: all runs.
    pub const WHOLE: Self = Self { index: 0, of: 1 };

    /// The numbers below `runs` that belong to this part, in order.
    pub fn numbers(self, runs: u64) -> impl Iterator<Item = u64> + use<> {
        let step = usize::try_from(self.of.max(1)).unwrap_or(usize::MAX);
        (self.index..runs).step_by(step)
    }
}

impl fmt::Display for Shard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.index, self.of)
    }
}

impl FromStr for Shard {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let numbers =
            text.split_once('/').and_then(|(index, of)| Some((index.parse().ok()?, of.parse().ok()?)));
        match numbers {
            Some((index, of)) if index < of => Ok(Self { index, of }),
            _ => Err(format!("{text:?} is not a shard: write I/N with I from 0 to N - 1, such as 0/8")),
        }
    }
}

/// A series of runs. The same campaign gives the same runs everywhere.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Campaign {
    /// The seed of the series. Run `k` has the seed [`seed_of`]`(seed, k)`.
    pub seed: u64,
    /// The budget: how many runs all shards have together. Each run is limited too. The knobs limit its
    /// stormy phase. After that, it has at most [`QUIET_LIMIT_US`](super::QUIET_LIMIT_US) to settle.
    pub runs: u64,
    /// The properties of the random runs.
    pub knobs: Knobs,
}

impl Campaign {
    /// A campaign with the default knobs.
    #[must_use]
    pub fn new(seed: u64, runs: u64) -> Self {
        Self { seed, runs, knobs: Knobs::default() }
    }

    /// The numbers of the runs that belong to a shard, in order.
    pub fn numbers(&self, shard: Shard) -> impl Iterator<Item = u64> + use<> {
        shard.numbers(self.runs)
    }

    /// Plays run `nth`.
    #[must_use]
    pub fn explore(&self, nth: u64) -> ExploredRun {
        explore_with(&self.knobs, seed_of(self.seed, nth), Goal::AnythingWrong)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shard_is_written_as_its_index_and_the_total() {
        assert_eq!("2/8".parse(), Ok(Shard { index: 2, of: 8 }));
        assert_eq!(Shard { index: 2, of: 8 }.to_string(), "2/8");
        for text in ["", "8", "8/8", "1/0", "-1/4", "1/2/3", "a/b"] {
            assert!(text.parse::<Shard>().is_err(), "{text}");
        }
    }

    #[test]
    fn every_run_of_a_campaign_belongs_to_exactly_one_shard() {
        let campaign = Campaign::new(1, 23);
        let mut all: Vec<u64> = (0..5).flat_map(|index| campaign.numbers(Shard { index, of: 5 })).collect();
        assert!(campaign.numbers(Shard { index: 3, of: 5 }).all(|nth| nth % 5 == 3));
        all.sort_unstable();
        assert!(all.into_iter().eq(campaign.numbers(Shard { index: 0, of: 1 })));
    }
}
