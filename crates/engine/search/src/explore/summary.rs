//! The results of a series of runs, as a table and as flat JSON.

use std::fmt::Write;

use recraft_checks::Property;
use recraft_protocol::table::Table;
use recraft_sim::statistics::Statistics;
use serde::{Deserialize, Serialize};

use crate::explore::ExploredRun;

use super::failure::{Failure, FailureKind};
use super::random_action::RandomAction;

/// The totals of a series of runs. You can add the totals of different runs in any order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    pub runs: u64,
    pub statistics: Statistics,
    /// The total simulated time, in microseconds.
    pub virtual_us: u64,
    /// How often each action was done.
    pub actions: Table<RandomAction, u64>,
    /// How many violations of safety properties there were.
    pub violations: u64,
    /// How many runs violated each property first.
    pub violated: Table<Property, u64>,
    /// How many runs lost or duplicated a write without a violation.
    pub losses: u64,
    /// How many runs did not settle, kept a client or a node waiting, or had too many messages in flight.
    pub liveness_failures: u64,
    /// How often the check of a key's history stopped, because there were too many possible orders.
    pub histories_given_up: u64,
    /// The first runs that failed.
    pub failed: Vec<Failed>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Failed {
    /// The number of the run in the campaign.
    pub nth: u64,
    pub seed: u64,
    pub kind: FailureKind,
}

const FAILED_LISTED: usize = 20;

impl Summary {
    pub fn add(&mut self, nth: u64, outcome: &ExploredRun) {
        let world = &outcome.world;
        let checks = outcome.world.checks();
        let mut one = Self {
            runs: 1,
            statistics: world.statistics().clone(),
            virtual_us: world.now_us(),
            actions: outcome.actions.clone(),
            violations: checks.violations().count() as u64,
            histories_given_up: checks.histories_given_up(),
            ..Self::default()
        };
        if let Some(failure) = &outcome.failure {
            one.failed.push(Failed { nth, seed: outcome.seed, kind: failure.kind() });
            match failure {
                Failure::Unsafe(violation) => drop(one.violated.insert(violation.property, 1)),
                Failure::Lost(_) => one.losses = 1,
                Failure::Stuck(_) | Failure::Late(_) | Failure::Flood(_) => one.liveness_failures = 1,
            }
        }
        self.merge(&one);
    }

    pub fn merge(&mut self, other: &Self) {
        self.runs += other.runs;
        self.statistics.add(&other.statistics);
        self.virtual_us += other.virtual_us;
        for (&action, count) in other.actions.iter() {
            *self.actions.or_default(action) += count;
        }
        self.violations += other.violations;
        for (&property, count) in other.violated.iter() {
            *self.violated.or_default(property) += count;
        }
        self.losses += other.losses;
        self.liveness_failures += other.liveness_failures;
        self.histories_given_up += other.histories_given_up;
        self.failed.extend(other.failed.iter().cloned());
        self.failed.sort_unstable();
        self.failed.truncate(FAILED_LISTED);
    }

    #[must_use]
    pub const fn passed(&self) -> bool {
        self.violations == 0 && self.losses == 0 && self.liveness_failures == 0
    }

    /// All counts with their names. The names never change.
    #[must_use]
    pub fn counts(&self) -> Vec<(String, u64)> {
        let of_runs = [("runs", self.runs)].into_iter().chain(self.statistics.counts());
        let before = of_runs.chain([("virtual_seconds", self.virtual_us / 1_000_000)]);
        let after = [
            ("violations", self.violations),
            ("losses", self.losses),
            ("liveness_failures", self.liveness_failures),
            ("histories_given_up", self.histories_given_up),
            ("failed_runs_listed", self.failed.len() as u64),
        ];
        let named = |(name, count): (&str, u64)| (name.to_owned(), count);
        let done = |(action, _): (RandomAction, u64)| {
            let name = format!("deeds_{action}").replace('-', "_");
            (name, self.actions.get(&action).copied().unwrap_or_default())
        };
        let actions = RandomAction::ALL.into_iter().map(done);
        before.map(named).chain(actions).chain(after.into_iter().map(named)).collect()
    }

    #[must_use]
    pub fn json(&self, seed: u64, jobs: u64, elapsed_seconds: f64) -> String {
        let mut json = format!("{{\"seed\":{seed},\"jobs\":{jobs}");
        for (name, count) in self.counts() {
            let _ = write!(json, ",\"{name}\":{count}");
        }
        let seeds: Vec<String> = self.failed.iter().map(|failed| failed.seed.to_string()).collect();
        let rate = self.runs as f64 / elapsed_seconds.max(1e-9);
        let _ = write!(
            json,
            ",\"failed_seeds\":\"{}\",\"elapsed_seconds\":{elapsed_seconds:.3},\"runs_per_second\":{rate:.3}}}",
            seeds.join(" ")
        );
        json
    }

    #[must_use]
    pub fn table(&self, elapsed_seconds: f64) -> String {
        let mut table = String::new();
        for (name, count) in self.counts() {
            let _ = writeln!(table, "{:<32}{count:>16}", title(&name));
        }
        let rate = self.runs as f64 / elapsed_seconds.max(1e-9);
        let _ = writeln!(table, "{:<32}{elapsed_seconds:>16.1}", "elapsed seconds");
        let _ = writeln!(table, "{:<32}{rate:>16.1}", "runs per second");
        for Failed { nth, seed, kind } in &self.failed {
            let _ = writeln!(table, "run {nth} (seed {seed}) failed: {kind}");
        }
        table
    }
}

/// The name of a count for readers.
fn title(name: &str) -> String {
    let words = [("deeds_", "action: "), ("laggards", "lagging nodes"), ("virtual", "simulated"), ("_", " ")];
    words.into_iter().fold(name.to_owned(), |name, (old, new)| name.replace(old, new))
}
