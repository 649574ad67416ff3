//! Two-phase agreement: a merge ends in the same way for all clusters that take part in it.
//!
//! A node shows the result of a merge in two places. The first is the committed configuration entry that ends
//! the merge. The second is the list of results in its replicated data, which later clusters inherit. The
//! first node with a result sets the result that all other nodes must have.

use std::sync::Arc;

use recraft_protocol::config::{ConfigEntry, MergeDecision, Outcome};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, TxId};

use super::findings::{Findings, Witness};
use super::{Contradiction, NodeView, Property, Seen};

/// The first result of a merge that a node has shown.
#[derive(Clone, Debug)]
struct Ending {
    /// `None` if the merge was aborted.
    decision: Option<Arc<MergeDecision>>,
    by: Witness,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Merges {
    of: Table<TxId, Ending>,
}

impl Merges {
    /// Checks a committed configuration entry. If it ends a merge, the result must be the same on all nodes.
    pub(super) fn check_committed(
        &mut self,
        witness: Witness,
        cluster: Option<ClusterId>,
        entry: &ConfigEntry,
        findings: &mut Findings,
    ) {
        let (txid, decision) = match entry {
            ConfigEntry::MergeNew(decision) => (decision.txid, Some(decision)),
            ConfigEntry::MergeAbort { txid, .. } => (*txid, None),
            _ => return,
        };
        self.check(witness, cluster, txid, decision, findings);
    }

    /// Checks the merge results in a node's data, if their number has changed.
    pub(super) fn check_state(&mut self, view: &NodeView<'_>, before: &Seen, findings: &mut Findings) {
        if view.outcomes.len() == before.outcomes {
            return;
        }
        let witness = view.witness();
        for (&txid, outcome) in view.outcomes.iter() {
            let decision = match outcome {
                Outcome::Committed(decision) => Some(decision),
                Outcome::Aborted(_) => None,
            };
            self.check(witness, view.cluster, txid, decision, findings);
        }
    }

    fn check(
        &mut self,
        witness: Witness,
        cluster: Option<ClusterId>,
        txid: TxId,
        decision: Option<&Arc<MergeDecision>>,
        findings: &mut Findings,
    ) {
        let first = self.of.or_insert_with(txid, || Ending { decision: decision.cloned(), by: witness });
        let same = first.decision.as_ref() == decision;
        findings.expect(Property::TwoPhaseAgreement, same, &[first.by, witness], || {
            let nodes = [first.by.node(), witness.node()];
            let committed = [first.decision.is_some(), decision.is_some()];
            Contradiction::MergeEndedTwice { txid, nodes, cluster, committed }
        });
    }
}
