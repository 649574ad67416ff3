//! The part of a node that the checks see. It is small, so that tests can build it by hand.

use std::sync::Arc;

use recraft_protocol::config::{Configuration, Outcome};
use recraft_protocol::keys::{Key, KeyRanges};
use recraft_protocol::log::Log;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::snapshot::Passed;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, NodeId, TxId};
use recraft_protocol::value::Value;

use super::findings::Witness;

/// A node after a step, and its observations during the step.
#[derive(Clone, Copy, Debug)]
pub struct NodeView<'a> {
    pub node: NodeId,
    pub cluster: Option<ClusterId>,
    /// The cluster to which the log belongs. A node keeps its log when it leaves the cluster.
    pub log_of: Option<ClusterId>,
    /// The epoch and term of the node.
    pub at: EpochTerm,
    /// The node for which it voted in this term.
    pub voted_for: Option<NodeId>,
    pub leads: bool,
    /// Whether a forced recovery has excluded the node from its cluster. The node itself does not know this.
    pub is_excluded: bool,
    pub log: &'a Log,
    /// The highest index that the node knows to be committed.
    pub commit: Index,
    /// The index at which the epoch of its cluster starts in the log.
    pub start: Index,
    /// The index of the last applied entry.
    pub applied: Index,
    pub data: &'a Table<Key, Value>,
    /// The results of the merges that the node knows.
    pub outcomes: &'a Table<TxId, Outcome>,
    /// The keys that the node's data covers.
    pub ranges: &'a KeyRanges,
    /// The configurations in the log, each with the index of its entry. The last one is valid.
    pub configs: &'a [(Index, Configuration)],
    pub passed: &'a Table<ClusterId, Arc<Passed>>,
    /// The observations of this step.
    pub observations: &'a [Observation],
    /// The event number of the first observation.
    pub first_seq: u64,
}

impl<'a> NodeView<'a> {
    /// The view of a node. `first_seq` is the event number of the first observation.
    #[must_use]
    #[inline(always)]
    pub fn of(node: &'a Node, observations: &'a [Observation], first_seq: u64) -> Self {
        Self {
            node: node.id(),
            cluster: node.cluster(),
            log_of: node.durable().base.as_ref().map(|base| base.cluster),
            at: node.at(),
            voted_for: node.voted_for(),
            leads: node.is_leader(),
            is_excluded: false,
            log: node.log(),
            commit: node.commit(),
            start: node.epoch_start(),
            applied: node.applied(),
            data: &node.machine().data,
            outcomes: &node.machine().outcomes,
            ranges: &node.machine().ranges,
            configs: node.configurations(),
            passed: &node.durable().passed,
            observations,
            first_seq,
        }
    }

    /// The node, and the first event in the step for which `shows` is true, or else the first event of the
    /// step.
    pub(super) fn witness_of(&self, shows: impl Fn(&Observation) -> bool) -> Witness {
        if self.observations.is_empty() {
            return Witness::new(self.node, self.first_seq.saturating_sub(1));
        }
        let place = self.observations.iter().position(shows).unwrap_or(0);
        Witness::new(self.node, self.first_seq + place as u64)
    }

    /// The node, and the first event of the step.
    pub(super) fn witness(&self) -> Witness {
        self.witness_of(|_| true)
    }

    /// The node, and the event that shows that its commit index has increased.
    pub(super) fn witness_of_commit(&self) -> Witness {
        self.witness_of(|observation| matches!(observation, Observation::Committed { .. }))
    }
}
