//! Snapshots: copies of all data of a cluster, up to one log entry.
//!
//! They have three uses:
//! - A node that joins a cluster starts with a snapshot.
//! - At an epoch boundary, every node creates a snapshot. It helps lagging nodes, and the other clusters in a
//!   merge (ReCraft §V).
//! - Each log starts after a snapshot, which contains the state before the first entry.

use alloc::sync::Arc;
use alloc::vec::Vec;

use serde::Serialize;

use crate::config::{Configuration, SubCluster};
use crate::log::Log;
use crate::machine::Machine;
use crate::types::{ClusterId, Epoch, Index, LogId};

/// The state of a cluster after the entry `last`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Snapshot {
    /// The cluster whose state this is.
    pub cluster: ClusterId,
    /// The epoch of the cluster.
    pub epoch: Epoch,
    /// The last entry that the snapshot contains. In Figure 13: `lastIncludedIndex` and `lastIncludedTerm`.
    pub last: LogId,
    /// The configuration at that entry.
    pub config: Configuration,
    /// The data, the client sessions and the outcomes of merges.
    pub machine: Arc<Machine>,
    /// When the cluster's epoch began, the entries up to this index were already committed.
    pub start: Index,
    /// The other clusters from the same split. The node names them to clients that need another cluster.
    pub siblings: Vec<SubCluster>,
}

/// What a node keeps about an epoch boundary that it has crossed. With it, the node helps lagging nodes of
/// the old cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Passed {
    /// The state of the old cluster at the epoch boundary, which is the entry `snapshot.last`.
    pub snapshot: Arc<Snapshot>,
    /// The log of the old cluster, up to and including the epoch boundary.
    pub log: Log,
    /// Whether the data was deleted, because no node needs it any more. Then only the outcomes of merges and
    /// the epoch boundary itself remain.
    pub released: bool,
}

impl Passed {
    /// A copy without the data that lagging nodes would need.
    #[must_use]
    pub fn without_data(&self) -> Self {
        let boundary = self.snapshot.last.index;
        let before = self.log.id(boundary.saturating_sub(1)).unwrap_or_default();
        let mut log = Log::after(before);
        if let Some(entry) = self.log.get(boundary)
            && before.index + 1 == boundary
        {
            log.push(entry.clone());
        }
        // Nodes can still ask for the outcome of a merge much later, so keep it.
        let outcomes = self.snapshot.machine.outcomes.clone();
        let machine = Arc::new(Machine { outcomes, ..Machine::new(self.snapshot.machine.ranges.clone()) });
        let snapshot = Arc::new(Snapshot { machine, ..(*self.snapshot).clone() });
        Self { snapshot, log, released: true }
    }
}
