//! How a member of a merged cluster got the present data in earlier editions.

use alloc::sync::Arc;

use crate::config::MergeDecision;
use crate::edition::Correction;
use crate::io::Output;
use crate::node::Node;
use crate::types::{ClusterId, NodeId};

/// How often a member asks each node for a snapshot of the merge, before it asks for the present data.
const TRIES_FOR_EACH_NODE: usize = 2;

impl Node {
    /// Only in edition 3, the number of tries decides that the member asks for the present data.
    pub(in crate::node) fn earlier_gives_up_exchange(&self, decision: &MergeDecision) -> bool {
        let counts_tries =
            !self.lacks(Correction::PresentDataAfterMerge) && self.lacks(Correction::AskLeaderAfterMerge);
        counts_tries && self.volatile.rounds as usize > TRIES_FOR_EACH_NODE * decision.everyone().len()
    }

    pub(super) fn earlier_on_pull_part(
        &mut self,
        from: NodeId,
        part: ClusterId,
        decision: &Arc<MergeDecision>,
        out: &mut Output,
    ) {
        if self.holds_part(part) {
            return self.on_pull_part(from, part, decision, out);
        }
        if !self.lacks(Correction::AskLeaderAfterMerge) {
            self.tell_if_removed(from, decision, out);
            if self.is_leader() && self.cluster() == Some(decision.into) {
                return self.earlier_on_needs_snapshot(from, out);
            }
        }
        self.learn_decision(from, decision, out);
    }
}
