//! Compares ReCraft with the [baseline](recraft_sim::baseline): two runs with the same clients, network and
//! seed.
//!
//! A [`Trial`] is a run under load in which one cluster is split, or two clusters are merged. The evaluation
//! of the ReCraft paper shows throughput and latency during such a change. All times are simulated. The load
//! starts with the run, and the change is requested after [`CHANGE_US`]. The run ends [`AFTER_US`] later. The
//! comparison shows how long it takes until the new clusters work. It also shows the longest time without any
//! response, for each half of the keys. The last results are the throughput and latency before, during and
//! after the change.
//!
//! Both transfer data with the same bandwidth. The manager also needs time to start nodes ([`ManagerSetup`]).

use recraft_history::measure::{Meter, Series, Silence, Summary};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::baseline::ManagerSetup;
use recraft_sim::command::{Command, Part, TimedCommand};
use recraft_sim::run::Run;
use recraft_sim::setup::{ClusterSetup, NetworkSetup, Setup};
use recraft_sim::stage::data;
use recraft_sim::world::World;
use serde::{Deserialize, Serialize};

/// The length of the intervals in which throughput and latency are measured, in microseconds.
const BUCKET_US: u64 = 50_000;

/// When the change is requested, in microseconds.
pub const CHANGE_US: u64 = 5_000_000;
/// How long the run continues after that, in microseconds.
pub const AFTER_US: u64 = 10_000_000;
/// How long the phases before and after the change are, in microseconds.
const PHASE_US: u64 = 3_000_000;
/// How long the phase of the change itself is, in microseconds.
const DURING_US: u64 = 2_000_000;
/// How often the trial checks whether the change is complete, in microseconds.
const LOOK_EVERY_US: usize = 5_000;
/// The border between the two halves of the keys. Clients use both halves equally.
pub const BORDER: &str = "i";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Change {
    Split,
    Merge,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Means {
    Recraft,
    /// An external manager stops the clusters.
    StopAndCoordinate,
}

impl Means {
    pub const ALL: [Self; 2] = [Self::Recraft, Self::StopAndCoordinate];
}

/// The description of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Trial {
    pub change: Change,
    /// How many nodes there are. Each of the two clusters has half of them.
    pub nodes: u32,
    pub clients: u32,
    /// How long each client waits between a response and its next request, in microseconds.
    pub pause_us: u64,
    /// How much data the clusters have at the start, in bytes.
    pub data_bytes: u64,
    pub network: NetworkSetup,
    /// How long the manager needs for its work.
    pub manager: ManagerSetup,
    pub seed: u64,
}

impl Default for Trial {
    /// Six nodes, 32 clients, 1 MB of data, and 10 MB per second.
    fn default() -> Self {
        Self {
            change: Change::Split,
            nodes: 6,
            clients: 32,
            pause_us: 10_000,
            data_bytes: 1_000_000,
            network: NetworkSetup { bytes_per_second: Some(10_000_000), ..NetworkSetup::default() },
            manager: ManagerSetup::default(),
            seed: 1,
        }
    }
}

/// The results of one run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Measurement {
    pub means: Means,
    pub seed: u64,
    /// How long it took until every new cluster had a leader with a committed entry, in microseconds. `None`
    /// if this did not happen.
    pub took_us: Option<u64>,
    /// The longest time without any response after the request for the change, for each half of the keys.
    pub gaps: Vec<Silence>,
    /// Throughput and latency in the last three seconds before the change.
    pub before: Summary,
    /// Throughput and latency in the first two seconds after the request for the change.
    pub during: Summary,
    /// Throughput and latency in the last three seconds of the run.
    pub after: Summary,
    pub violations: u64,
}

/// Microseconds as whole milliseconds.
#[must_use]
pub const fn rounded_ms(us: u64) -> u64 {
    (us + 500) / 1_000
}

fn halves() -> [KeyRanges; 2] {
    [KeyRange::new("", BORDER), KeyRange::new(BORDER, "")].map(|range| KeyRanges::of([range]))
}

impl Trial {
    /// The run for ReCraft or for the manager.
    #[must_use]
    pub fn run(&self, means: Means) -> Run {
        let half = self.nodes / 2;
        let members = [1..=half, half + 1..=self.nodes].map(|ids| ids.map(NodeId).collect::<NodeSet>());
        let parts: Vec<Part> =
            members.into_iter().zip(halves()).map(|(members, ranges)| Part { members, ranges }).collect();
        let clusters = match self.change {
            Change::Split => Setup::one_cluster(self.nodes, self.seed).clusters,
            Change::Merge => parts
                .iter()
                .zip(1..)
                .map(|(part, id)| ClusterSetup {
                    cluster: ClusterId(id),
                    members: part.members.clone(),
                    ranges: part.ranges.clone(),
                })
                .collect(),
        };
        let setup = Setup {
            stage: data(&clusters, self.data_bytes),
            clusters,
            network: self.network,
            manager: self.manager,
            ..Setup::one_cluster(1, self.seed)
        };
        let (first, second) = (ClusterId(1), ClusterId(2));
        let change = match (self.change, means) {
            (Change::Split, Means::Recraft) => Command::Split { cluster: first, into: parts },
            (Change::Split, Means::StopAndCoordinate) => {
                Command::ManagedSplit { cluster: first, into: parts }
            }
            (Change::Merge, Means::Recraft) => {
                Command::Merge { coordinator: first, others: vec![second], members: None }
            }
            (Change::Merge, Means::StopAndCoordinate) => {
                Command::ManagedMerge { clusters: vec![first, second], members: None }
            }
        };
        let load = Command::Load { clients: self.clients, pause_us: self.pause_us };
        let commands = [(0, load), (CHANGE_US, change)];
        Run { setup, commands: commands.map(|(at_us, command)| TimedCommand { at_us, command }).into() }
    }

    #[must_use]
    pub fn play(&self, means: Means) -> Measurement {
        let run = self.run(means);
        let mut world = World::new(run.setup.clone());
        let mut meter = Meter::default();
        for timed in &run.commands {
            meter.play_command(&mut world, timed);
        }
        let end_us = CHANGE_US + AFTER_US;
        let mut took_us = None;
        for at_us in (CHANGE_US..=end_us).step_by(LOOK_EVERY_US) {
            meter.play_until(&mut world, at_us);
            if took_us.is_none() && world.new_clusters_serve() {
                took_us = Some(at_us - CHANGE_US);
            }
        }
        let mut series = Series::new(BUCKET_US);
        series.read(&meter, world.lineage());
        Measurement {
            means,
            seed: self.seed,
            took_us,
            gaps: halves().iter().map(|keys| meter.longest_silence(keys, CHANGE_US)).collect(),
            before: series.between(CHANGE_US - PHASE_US, CHANGE_US),
            during: series.between(CHANGE_US, CHANGE_US + DURING_US),
            after: series.between(end_us - PHASE_US, end_us),
            violations: world.checks().violations().count() as u64,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn longest_gap_us(measurement: &Measurement) -> u64 {
        measurement.gaps.iter().map(|gap| gap.us).max().unwrap_or(0)
    }

    fn trial(change: Change) -> Trial {
        Trial { change, ..Trial::default() }
    }

    #[test]
    fn recraft_answers_more_requests_during_a_split_than_the_baseline() {
        let measurements = Means::ALL.map(|means| trial(Change::Split).play(means));
        let [recraft, manager] = &measurements;
        assert!(
            measurements
                .iter()
                .all(|measurement| measurement.violations == 0 && measurement.took_us.is_some())
        );
        assert!(longest_gap_us(recraft) < longest_gap_us(manager), "{measurements:?}");
        assert!(recraft.during.answered > manager.during.answered, "{measurements:?}");
        // Up to the change, both runs are the same.
        assert_eq!(recraft.before, manager.before);
        assert!(recraft.before.answered > 500, "{measurements:?}");
        // After the change, both clusters serve as many requests as before.
        for measurement in &measurements {
            assert!(measurement.after.per_second > 0.8 * measurement.before.per_second, "{measurement:?}");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn a_merge_with_more_data_has_a_longer_gap() {
        let gap = |means, data_bytes| {
            let measurement = Trial { data_bytes, ..trial(Change::Merge) }.play(means);
            assert_eq!((measurement.violations, measurement.took_us.is_some()), (0, true), "{measurement:?}");
            longest_gap_us(&measurement)
        };
        for means in Means::ALL {
            let (little, much) = (gap(means, 0), gap(means, 8_000_000));
            assert!(much > little + 200_000, "{means:?}: {little} and {much}");
        }
    }

    #[test]
    fn the_same_trial_has_the_same_measurement() {
        for means in Means::ALL {
            let play = || trial(Change::Merge).play(means);
            assert_eq!(play(), play());
        }
    }
}
