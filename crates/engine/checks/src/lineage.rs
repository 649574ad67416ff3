//! The lineage: all clusters of a run, and from which clusters each one came.

use recraft_protocol::config::{ConfigEntry, SubCluster};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::log::Entry;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{ClusterId, Epoch, NodeSet};
use serde::Serialize;

/// What the lineage knows about a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct ClusterRecord {
    pub cluster: ClusterId,
    pub epoch: Epoch,
    /// The clusters from which this one came: none at the start, one after a split, several after a merge.
    pub parents: Vec<ClusterId>,
    /// The members at the start of the cluster.
    pub members: NodeSet,
    pub ranges: KeyRanges,
    /// When the first node entered the cluster. For a subcluster, this is the time at which the first node
    /// entered any of the subclusters.
    pub born_us: u64,
    /// When the first node left the cluster at its epoch boundary. `None` if the cluster has not ended.
    pub ended_us: Option<u64>,
}

impl ClusterRecord {
    /// A new cluster that came from `parents`.
    #[must_use]
    pub fn new(sub: &SubCluster, epoch: Epoch, parents: &[ClusterId], born_us: u64) -> Self {
        Self {
            cluster: sub.cluster,
            epoch,
            parents: parents.to_vec(),
            members: sub.members.clone(),
            ranges: sub.ranges.clone(),
            born_us,
            ended_us: None,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Lineage {
    records: Table<ClusterId, ClusterRecord>,
}

impl Lineage {
    /// Adds a cluster that exists at the start.
    pub fn add_first(&mut self, cluster: ClusterId, members: NodeSet, ranges: KeyRanges) {
        self.add(ClusterRecord::new(&SubCluster { cluster, members, ranges }, 0, &[], 0));
    }

    #[must_use]
    pub fn get(&self, cluster: ClusterId) -> Option<&ClusterRecord> {
        self.records.get(&cluster)
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &ClusterRecord> {
        self.records.values()
    }

    pub fn live(&self) -> impl Iterator<Item = &ClusterRecord> {
        self.iter().filter(|record| record.ended_us.is_none())
    }

    #[must_use]
    pub fn has_ended(&self, cluster: ClusterId) -> bool {
        self.get(cluster).is_some_and(|record| record.ended_us.is_some())
    }

    /// The clusters that came from this one.
    pub fn children(&self, cluster: ClusterId) -> impl Iterator<Item = &ClusterRecord> {
        self.iter().filter(move |record| record.parents.contains(&cluster))
    }

    /// This cluster, and all that came from it by any number of splits and merges.
    #[must_use]
    pub fn descendants(&self, cluster: ClusterId) -> SmallSet<ClusterId> {
        let mut found = SmallSet::new();
        let mut open = vec![cluster];
        while let Some(cluster) = open.pop() {
            if found.insert(cluster) {
                open.extend(self.children(cluster).map(|child| child.cluster));
            }
        }
        found
    }

    /// Ends `cluster` with the entry `boundary`, and adds the clusters that follow it.
    pub fn end(&mut self, cluster: ClusterId, boundary: &Entry, now_us: u64) {
        let Some(record) = self.get(cluster).filter(|record| record.ended_us.is_none()) else { return };
        let born = match boundary.config() {
            Some(ConfigEntry::SplitNew(plan)) => {
                let child = |sub| ClusterRecord::new(sub, record.epoch + 1, &[plan.parent], now_us);
                plan.subs.iter().map(child).collect()
            }
            Some(ConfigEntry::MergeNew(decision)) => vec![ClusterRecord {
                cluster: decision.into,
                epoch: decision.epoch,
                parents: decision.participants.iter().map(|part| part.cluster).collect(),
                members: decision.members.clone(),
                ranges: decision.ranges.clone(),
                born_us: now_us,
                ended_us: None,
            }],
            _ => Vec::new(),
        };
        self.replace(&[cluster], born, now_us);
    }

    /// Ends these clusters and adds new ones. The manager does this from outside.
    pub fn replace(&mut self, ended: &[ClusterId], born: Vec<ClusterRecord>, now_us: u64) {
        for cluster in ended {
            if let Some(record) = self.records.get_mut(cluster) {
                record.ended_us.get_or_insert(now_us);
            }
        }
        for record in born {
            self.add(record);
        }
    }

    fn add(&mut self, record: ClusterRecord) {
        self.records.or_insert_with(record.cluster, || record);
    }
}
