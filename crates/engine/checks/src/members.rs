//! Remembers the committed members of each cluster. The nodes cannot tell them: after a restart, they know no commit index.

use recraft_protocol::config::Configuration;
use recraft_protocol::log::Entry;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, LogId, NodeId, NodeSet};

use crate::lineage::{ClusterRecord, Lineage};

#[derive(Clone, Debug, Default)]
pub struct CommittedMembers {
    /// The latest committed configuration of each cluster that has changed its first one.
    configurations: Table<ClusterId, Configuration>,
    removals: Table<(ClusterId, NodeId), LogId>,
}

impl CommittedMembers {
    /// The members and learners of a cluster.
    #[must_use]
    pub fn of(&self, record: &ClusterRecord) -> NodeSet {
        match self.configurations.get(&record.cluster) {
            Some(configuration) => configuration.everyone(),
            None => record.members.clone(),
        }
    }

    /// The latest committed entry that removed a node from a cluster. The node may have been added again since.
    #[must_use]
    pub fn removal(&self, cluster: ClusterId, node: NodeId) -> Option<LogId> {
        self.removals.get(&(cluster, node)).copied()
    }

    /// Replaces the configuration in a forced recovery, whose snapshot ends with the entry `last`.
    pub(super) fn force(&mut self, record: &ClusterRecord, members: &NodeSet, last: LogId) {
        for node in self.of(record).without(members).iter() {
            self.removals.insert((record.cluster, node), last);
        }
        self.configurations
            .insert(record.cluster, Configuration::stable(members.clone(), record.ranges.clone()));
    }

    /// Applies the first entry that a cluster has committed at its index.
    pub(super) fn note_commit(&mut self, cluster: ClusterId, entry: &Entry, lineage: &Lineage) {
        let Some(change) = entry.config() else { return };
        let Some(record) = lineage.get(cluster) else { return };
        let first = || Configuration::stable(record.members.clone(), record.ranges.clone());
        let configuration = self.configurations.or_insert_with(cluster, first);
        let before = configuration.everyone();
        *configuration = configuration.after(change);
        for node in before.without(&configuration.everyone()).iter() {
            self.removals.insert((cluster, node), entry.id);
        }
    }
}
