//! What kinds of random runs the explorer makes: the nodes and clients, the network, and which faults happen
//! how often.
//!
//! Every number has its unit in its name. A [`Span`] is the minimum and the maximum of a number that is drawn
//! for each run.

use recraft_protocol::edition::Edition;
use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::settings::Extensions;
use recraft_protocol::table::Table;
use recraft_sim::chance::Chance;
use recraft_sim::rng::Rng;
use serde::{Deserialize, Serialize};

use super::LastPhase;
use super::random_action::RandomAction;

/// The minimum and the maximum of a number that is drawn for each run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Span {
    pub min: u64,
    pub max: u64,
}

impl Span {
    /// From `min` to `max`, both included.
    #[must_use]
    pub const fn new(min: u64, max: u64) -> Self {
        Self { min, max }
    }

    pub(super) fn draw(self, rng: &mut Rng) -> u64 {
        rng.between(self.min, self.max)
    }
}

/// The properties of a series of random runs. The default includes everything.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Knobs {
    /// How many nodes are in clusters at the start.
    pub members: Span,
    /// How many spare nodes there are.
    pub spares: Span,
    /// The maximum number of clusters at the start.
    pub clusters_max: u64,
    /// The percentage of runs that start with more than one cluster.
    pub several_clusters_percent: u64,
    /// How long the stormy phase lasts, in microseconds.
    pub storm_us: Span,
    /// The longest pause between two actions, in microseconds.
    pub pause_us: Span,
    /// The minimum latency of a message, in microseconds.
    pub latency_us: Span,
    /// The difference between the maximum and the minimum latency, in microseconds.
    pub latency_more_us: Span,
    /// The percentage of runs in which messages are lost at random.
    pub lossy_percent: u64,
    /// How many of a million messages are lost in these runs.
    pub loss_ppm: Span,
    /// The percentage of runs in which messages are duplicated at random.
    pub doubling_percent: u64,
    /// How many of a million messages are duplicated in these runs.
    pub duplication_ppm: Span,
    /// The percentage of runs in which links are slow for snapshots.
    pub slow_percent: u64,
    /// How many bytes of a snapshot a slow link transfers per second.
    pub bytes_per_second: Span,
    /// The percentage of runs in which the clusters must keep going while nodes are away or gone.
    pub keep_going_percent: u64,
    /// The percentage of runs with regions, bad links, disks that take time, and impatient clients.
    pub environment_percent: u64,
    /// Whether all runs have disks that take time, and read with a lease.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub disks_and_leases: bool,
    /// Whether each run ends with merges in which nodes are dead, members are replaced, and one kind of message is lost.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub recovery: bool,
    /// Whether each run ends with a new member whose leader crashes, with large data on a slow link, or with long timers.
    /// It has no effect together with `recovery`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub waits: bool,
    /// The edition of the protocol, if it is not the latest one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub edition: Option<Edition>,
    /// How the runs draw their timeouts and latencies.
    #[serde(skip_serializing_if = "Chance::is_shared")]
    pub chance: Chance,
    pub clients: Span,
    /// How long each client waits between a response and its next request, in microseconds.
    pub client_pause_us: Span,
    /// The maximum percentage of nodes that are down at the same time.
    pub down_percent: Span,
    /// The percentage of runs in which each action is switched on. Actions that undo faults are always on.
    pub action_percent: u64,
    /// The percentage of runs in which each of Raft's extensions is switched on.
    pub extension_percent: u64,
    /// The extensions in every run. If `None`, they are random.
    pub extensions: Option<Extensions>,
    /// How often the explorer does each action, compared with the others. It never does a missing action.
    pub weights: Table<RandomAction, u64>,
    /// The deliberate mistakes of the nodes.
    pub mistakes: Mistakes,
    /// Rules that replace those of the papers: see [`Command::SetRules`](recraft_sim::command::Command::SetRules).
    #[serde(skip_serializing_if = "String::is_empty")]
    pub rules: String,
}

impl Default for Knobs {
    fn default() -> Self {
        Self {
            members: Span::new(3, 9),
            spares: Span::new(0, 3),
            clusters_max: 3,
            several_clusters_percent: 30,
            storm_us: Span::new(3_000_000, 9_000_000),
            pause_us: Span::new(60_000, 500_000),
            latency_us: Span::new(500, 15_000),
            latency_more_us: Span::new(0, 45_000),
            lossy_percent: 60,
            loss_ppm: Span::new(1_000, 80_000),
            doubling_percent: 40,
            duplication_ppm: Span::new(1_000, 50_000),
            slow_percent: 15,
            bytes_per_second: Span::new(2_000, 50_000),
            keep_going_percent: 10,
            environment_percent: 15,
            disks_and_leases: false,
            recovery: false,
            waits: false,
            edition: None,
            chance: Chance::Shared,
            clients: Span::new(1, 5),
            client_pause_us: Span::new(10_000, 120_000),
            down_percent: Span::new(20, 70),
            action_percent: 70,
            extension_percent: 35,
            extensions: None,
            weights: RandomAction::ALL.into_iter().filter(|&(_, weight)| weight > 0).collect(),
            mistakes: Mistakes::NONE,
            rules: String::new(),
        }
    }
}

impl Knobs {
    pub(super) const fn last_phase(&self) -> Option<LastPhase> {
        if self.recovery {
            Some(LastPhase::Recovery)
        } else if self.waits {
            Some(LastPhase::Waits)
        } else {
            None
        }
    }

    /// One cluster with the plain protocol and a few clients. Messages are not lost at random. Every run allows
    /// only these actions, and the actions that undo faults.
    #[must_use]
    pub(super) fn plain(members: Span, actions: &[(RandomAction, u64)]) -> Self {
        let mut knobs = Self {
            members,
            spares: Span::new(0, 0),
            several_clusters_percent: 0,
            lossy_percent: 0,
            slow_percent: 0,
            keep_going_percent: 0,
            environment_percent: 0,
            clients: Span::new(1, 3),
            action_percent: 100,
            extensions: Some(Extensions::default()),
            ..Self::default()
        };
        knobs.weights.retain(|action, _| !action.may_be_off());
        knobs.weights.extend(actions.iter().copied());
        knobs
    }

    /// These runs without pauses of processes, slow links and disks, regions, and nodes that are gone. A seed then gives the same run as
    /// before the explorer had these faults.
    #[must_use]
    pub fn without_pauses(mut self) -> Self {
        self.slow_percent = 0;
        self.keep_going_percent = 0;
        self.environment_percent = 0;
        self.weights.remove(&RandomAction::Pause);
        self.weights.remove(&RandomAction::ReadFromOldLeader);
        self
    }

    /// Runs in which the manager of the [baseline](recraft_sim::baseline) reconfigures plain Raft clusters.
    /// The faults are the same as in other runs.
    #[must_use]
    pub fn of_baseline() -> Self {
        let mut knobs = Self::default();
        let administrators = [
            RandomAction::ChangeMembers,
            RandomAction::ChangeLearners,
            RandomAction::Split,
            RandomAction::Merge,
            RandomAction::CancelMerge,
            RandomAction::Move,
            RandomAction::Strike,
            RandomAction::Hurry,
            RandomAction::Sever,
        ];
        knobs.weights.retain(|action, _| !administrators.contains(action));
        knobs.weights.extend([
            (RandomAction::ManagedSplit, 12),
            (RandomAction::ManagedMerge, 16),
            (RandomAction::HitManager, 6),
        ]);
        knobs
    }
}
