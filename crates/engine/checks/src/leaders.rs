//! Election safety, leader append-only and leader completeness.

use recraft_protocol::observation::Observation;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm};

use super::findings::{Findings, Witness};
use super::ledger::Ledgers;
use super::{Contradiction, NodeView, Property, Seen};

/// The leader of each cluster in each epoch and term.
#[derive(Clone, Debug, Default)]
pub(super) struct Leaders {
    of: Table<(ClusterId, EpochTerm), Witness>,
}

impl Leaders {
    /// Checks the node `by`, which became leader in a step.
    pub(super) fn check_election(
        &mut self,
        by: Witness,
        cluster: Option<ClusterId>,
        at: EpochTerm,
        findings: &mut Findings,
    ) {
        let Some(cluster) = cluster else { return };
        let first = *self.of.or_insert_with((cluster, at), || by);
        findings.expect(Property::ElectionSafety, first.node == by.node, &[first, by], || {
            Contradiction::TwoLeaders { leaders: [first.node(), by.node()], cluster, at }
        });
    }

    /// A node that stays leader in the same epoch and term still has all its entries.
    pub(super) fn check_append_only(&self, view: &NodeView<'_>, before: &Seen, findings: &mut Findings) {
        let goes_on = view.leads && before.leads && view.at == before.at && view.cluster == before.cluster;
        if !goes_on {
            return;
        }
        let NodeView { node, at, .. } = *view;
        let holds = view.log.holds(before.last) || before.last.index < view.log.base().index;
        let witnesses = [before.by, view.witness()];
        findings.expect(Property::LeaderAppendOnly, holds, &witnesses, || Contradiction::LeaderLostEntry {
            leader: node,
            at,
            lost: before.last,
            last: view.log.last(),
        });
    }

    /// A new leader has the last entry that was committed in an earlier term. By log matching, it then also
    /// has all entries before it.
    pub(super) fn check_state(
        &mut self,
        view: &NodeView<'_>,
        cluster: ClusterId,
        before: &Seen,
        ledgers: &Ledgers,
        findings: &mut Findings,
    ) {
        let goes_on = before.leads && view.at == before.at && before.cluster == Some(cluster);
        if !view.leads || goes_on {
            return;
        }
        let NodeView { node, at, .. } = *view;
        let elected = |observation: &Observation| matches!(observation, Observation::BecameLeader { .. });
        let leader = view.witness_of(elected);
        self.check_election(leader, Some(cluster), at, findings);
        if let Some((committed, by)) = ledgers.last_committed_before(cluster, at) {
            let holds = view.log.holds(committed) || committed.index <= view.log.base().index;
            findings.expect(Property::LeaderCompleteness, holds, &[by, leader], || {
                let leader = node;
                let by = by.node();
                let entry = committed;
                let content = ledgers.payload(cluster, entry);
                Contradiction::LeaderLacksCommitted { leader, at, cluster, by, entry, content }
            });
        }
    }
}
