//! What a cluster remembers of its past, so that its present members can tell it to others.
//!
//! A cluster outlives its machines. A node may sleep while its cluster ends, and return when all nodes that saw the end
//! are gone. A cluster may wait for the outcome of a merge whose coordinator has only new members.

use alloc::sync::Arc;

use crate::config::MergePlan;
use crate::table::{SmallSet, Table};
use crate::types::{ClusterId, TxId};

/// The past of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Past {
    /// The clusters that have ended, and from which this one comes.
    pub ancestors: SmallSet<ClusterId>,
    /// The merges that this cluster or an ancestor has coordinated and aborted.
    pub aborted: Table<TxId, Arc<MergePlan>>,
}

impl Past {
    /// Adds the past of another cluster in a merge.
    pub fn unite(&mut self, other: &Self) {
        self.ancestors.extend(other.ancestors.iter().copied());
        self.aborted.extend(other.aborted.iter().map(|(&tx, plan)| (tx, plan.clone())));
    }
}
