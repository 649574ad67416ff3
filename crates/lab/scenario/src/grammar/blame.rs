//! Finds the line that has made a setup invalid. The setup is checked only after the last line.

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::setup::{SetupError, TimeSetting};

use crate::model::Present;

/// Where each part of the setup comes from. Lines are counted from 1.
#[derive(Default)]
pub(super) struct Origins {
    groups: Vec<Group>,
    /// The lines that have changed a time, in their order.
    times: Vec<(TimeSetting, usize)>,
    /// The lines that set the initial states of nodes.
    pub(super) stages: Table<NodeId, usize>,
    /// The lines that give nodes their names.
    pub(super) names: Table<NodeId, usize>,
}

/// A line that creates a cluster, or spare nodes.
struct Group {
    line: usize,
    cluster: Option<ClusterId>,
    nodes: NodeSet,
}

impl Origins {
    pub(super) fn note_nodes(&mut self, line: usize, cluster: Option<ClusterId>, nodes: &NodeSet) {
        self.groups.push(Group { line, cluster, nodes: nodes.clone() });
    }

    pub(super) fn note_settings(&mut self, line: usize, before: &Present, after: &Present) {
        let old = before.settings.timing;
        let new = after.settings.timing;
        let changes = [
            (TimeSetting::Latency, before.network.latency != after.network.latency),
            (TimeSetting::ElectionTimeout, old.election != new.election),
            (TimeSetting::Heartbeat, old.heartbeat_us != new.heartbeat_us),
            (TimeSetting::Retry, old.retry_us != new.retry_us),
        ];
        for (time, has_changed) in changes {
            if has_changed {
                self.times.push((time, line));
            }
        }
    }

    /// `None` if a line is missing.
    pub(super) fn line_of(&self, error: &SetupError) -> Option<usize> {
        let mut groups = self.groups.iter();
        let group = match error {
            SetupError::Stage { node, .. } => return self.stages.get(node).copied(),
            SetupError::BadName(bad) => return self.names.get(&bad.node).copied(),
            SetupError::BadTiming(bad) => {
                return self.times.iter().rfind(|(time, _)| time == bad).map(|(_, line)| *line);
            }
            SetupError::NoNodes => groups.next(),
            SetupError::TooManyNodes { .. } => groups.max_by_key(|group| group.nodes.len()),
            SetupError::NamedTwice(node) => groups.rfind(|group| group.nodes.contains(*node)),
            SetupError::ClusterNamedTwice(cluster)
            | SetupError::EmptyCluster(cluster)
            | SetupError::RangesOverlap(_, cluster) => groups.rfind(|group| group.cluster == Some(*cluster)),
        };
        group.map(|group| group.line)
    }
}
