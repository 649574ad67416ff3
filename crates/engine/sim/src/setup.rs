//! The start of a run: the seed, the clusters and nodes, and the network. Together with the list of timed
//! commands, this is the whole run.

use recraft_i18n::node_names::{BadName, NodeNames};
use recraft_protocol::edition::Edition;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::settings::{Delay, Settings, Timing};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::baseline::ManagerSetup;
use crate::chance::Chance;
use crate::stage::{self, NodeStage, StageFault};
use crate::world::MAX_NODES;

/// The maximum delay: one hour. Longer delays are shortened to it, so that input from outside cannot overflow
/// the clock.
pub const LONGEST_US: u64 = 3_600_000_000;

/// The edition of a saved run that does not name one: the last edition before runs did.
pub const UNRECORDED_EDITION: Edition = Edition::PROGRESS;
/// The same for what is saved without its run: links to texts, experiments and answers. They recorded their edition later.
pub const UNRECORDED_EDITION_OF_TEXTS: Edition = Edition::RECOVERY;
/// The same for a link that names a scenario in the place of its run.
pub const UNRECORDED_EDITION_OF_NAMES: Edition = Edition::FLOW_CONTROL;

/// The start of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Setup {
    /// The seed for all random decisions.
    pub seed: u64,
    /// How the decisions are drawn from the seed.
    #[serde(default, skip_serializing_if = "Chance::is_shared")]
    pub chance: Chance,
    /// The edition of the protocol that all nodes follow.
    #[serde(default = "unrecorded_edition")]
    pub edition: Edition,
    pub clusters: Vec<ClusterSetup>,
    /// Nodes that do not belong to any cluster.
    pub spares: NodeSet,
    pub network: NetworkSetup,
    /// The settings of all nodes at the start.
    pub settings: Settings,
    /// The members that start with a term, a vote and a log. All other members start empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub stage: Table<NodeId, NodeStage>,
    /// How long the baseline's manager needs for its work.
    #[serde(default, skip_serializing_if = "is_default")]
    pub manager: ManagerSetup,
    /// What pictures and sentences call the nodes. The run goes the same way with any names.
    #[serde(default, skip_serializing_if = "NodeNames::is_empty")]
    pub names: NodeNames,
}

const fn unrecorded_edition() -> Edition {
    UNRECORDED_EDITION
}

fn is_default(manager: &ManagerSetup) -> bool {
    *manager == ManagerSetup::default()
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClusterSetup {
    pub cluster: ClusterId,
    pub members: NodeSet,
    pub ranges: KeyRanges,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NetworkSetup {
    /// The time from sender to receiver, drawn for each message.
    pub latency: Delay,
    /// How many of a million messages are lost.
    pub loss_ppm: u32,
    /// How many of a million messages are duplicated.
    pub duplication_ppm: u32,
    /// How many bytes of data a link transfers per second. `None` if the size does not matter. Only snapshots
    /// and other copies of the data count, because other messages are small.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bytes_per_second: Option<u64>,
}

impl Default for NetworkSetup {
    /// 10 to 20 ms from sender to receiver. Messages are not lost or duplicated, and their size does not
    /// matter.
    fn default() -> Self {
        Self {
            latency: Delay { min_us: 10_000, max_us: 20_000 },
            loss_ppm: 0,
            duplication_ppm: 0,
            bytes_per_second: None,
        }
    }
}

/// Why a setup is not valid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SetupError {
    /// The setup has no nodes.
    NoNodes,
    /// The setup has more nodes than a world can have.
    TooManyNodes {
        /// The maximum number of nodes.
        limit: u32,
    },
    /// A node is in two clusters, or in a cluster and among the spare nodes.
    NamedTwice(NodeId),
    /// Two clusters have the same id.
    ClusterNamedTwice(ClusterId),
    /// A cluster has no members or no keys.
    EmptyCluster(ClusterId),
    /// Two clusters own the same keys.
    RangesOverlap(ClusterId, ClusterId),
    /// A time is 0 or longer than [`LONGEST_US`], or its minimum is greater than its maximum.
    BadTiming(TimeSetting),
    /// A node cannot start with the state that the stage gives it.
    Stage {
        node: NodeId,
        fault: StageFault,
    },
    BadName(BadName),
}

/// A time that a setup or a command sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum TimeSetting {
    Latency,
    ElectionTimeout,
    Heartbeat,
    Retry,
    Disk,
    Patience,
}

impl Setup {
    /// Checks that a run can start with this setup.
    ///
    /// # Errors
    /// Says why the setup is not valid.
    pub fn check(&self) -> Result<(), SetupError> {
        let mut named = NodeSet::new();
        for node in self.nodes() {
            if !named.insert(node) {
                return Err(SetupError::NamedTwice(node));
            }
        }
        if named.is_empty() {
            return Err(SetupError::NoNodes);
        }
        if named.len() > MAX_NODES as usize {
            return Err(SetupError::TooManyNodes { limit: MAX_NODES });
        }
        for (place, cluster) in self.clusters.iter().enumerate() {
            if cluster.members.is_empty() || cluster.ranges.is_empty() {
                return Err(SetupError::EmptyCluster(cluster.cluster));
            }
            for other in &self.clusters[..place] {
                if other.cluster == cluster.cluster {
                    return Err(SetupError::ClusterNamedTwice(cluster.cluster));
                }
                if other.ranges.overlaps(&cluster.ranges) {
                    return Err(SetupError::RangesOverlap(other.cluster, cluster.cluster));
                }
            }
        }
        stage::check(&self.stage, &self.clusters)
            .map_err(|(node, fault)| SetupError::Stage { node, fault })?;
        self.names.check(&named).map_err(SetupError::BadName)?;
        if is_bad(self.network.latency) {
            return Err(SetupError::BadTiming(TimeSetting::Latency));
        }
        bad_timing(&self.settings.timing).map_or(Ok(()), |time| Err(SetupError::BadTiming(time)))
    }

    /// The members of all clusters, and then the spare nodes.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.clusters.iter().flat_map(|cluster| cluster.members.iter()).chain(self.spares.iter())
    }

    /// Whether both are the same, except perhaps for the edition and the names. So a saved run still belongs to its scenario or
    /// task.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        self.seed == other.seed
            && *self == Self { edition: self.edition, names: self.names.clone(), ..other.clone() }
    }

    /// One cluster of `size` nodes that owns every key.
    #[must_use]
    pub fn one_cluster(size: u32, seed: u64) -> Self {
        Self {
            seed,
            chance: Chance::Shared,
            edition: Edition::LATEST,
            clusters: vec![ClusterSetup {
                cluster: ClusterId(1),
                members: (1..=size).map(NodeId).collect(),
                ranges: KeyRanges::everything(),
            }],
            spares: NodeSet::new(),
            network: NetworkSetup::default(),
            settings: Settings::default(),
            stage: Table::new(),
            manager: ManagerSetup::default(),
            names: NodeNames::new(),
        }
    }
}

/// The first invalid time, if there is one.
pub(crate) fn bad_timing(timing: &Timing) -> Option<TimeSetting> {
    let times = [
        (TimeSetting::ElectionTimeout, timing.election),
        (TimeSetting::Heartbeat, Delay::exactly(timing.heartbeat_us)),
        (TimeSetting::Retry, Delay::exactly(timing.retry_us)),
    ];
    times.into_iter().find(|&(_, delay)| is_bad(delay)).map(|(time, _)| time)
}

pub(crate) const fn is_bad(delay: Delay) -> bool {
    delay.min_us == 0 || delay.max_us < delay.min_us || delay.max_us > LONGEST_US
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_protocol::keys::KeyRange;

    #[test]
    fn clusters_with_up_to_100_nodes_are_valid() {
        for size in [1, 2, 3, 5, 9, 100] {
            assert_eq!(Setup::one_cluster(size, 0).check(), Ok(()));
        }
    }

    #[test]
    fn an_invalid_setup_is_refused_with_a_reason() {
        let good = Setup::one_cluster(3, 0);
        assert_eq!(Setup::one_cluster(101, 0).check(), Err(SetupError::TooManyNodes { limit: 100 }));
        assert_eq!(Setup { clusters: vec![], ..good.clone() }.check(), Err(SetupError::NoNodes));
        let spares = NodeSet::from([3, 4]);
        assert_eq!(Setup { spares, ..good.clone() }.check(), Err(SetupError::NamedTwice(NodeId(3))));
        let mut overlapping = good.clone();
        overlapping.clusters.push(ClusterSetup {
            cluster: ClusterId(2),
            members: NodeSet::from([4]),
            ranges: KeyRanges::of([KeyRange::new("m", "")]),
        });
        assert_eq!(overlapping.check(), Err(SetupError::RangesOverlap(ClusterId(1), ClusterId(2))));
        let mut bad_timing = good;
        bad_timing.settings.timing.heartbeat_us = 0;
        assert_eq!(bad_timing.check(), Err(SetupError::BadTiming(TimeSetting::Heartbeat)));
    }
}
