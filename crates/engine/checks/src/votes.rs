//! Time never goes back, and a node never votes twice in a term. *Time* means epoch and term.
//!
//! Both rules are for one cluster. A spare node that joins another cluster takes over the term of that
//! cluster, which can be earlier than its own. But if it returns to a cluster, it must not go back to an
//! earlier term than it had there.

use recraft_protocol::observation::Observation;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId, NodeSet};

use super::findings::{Findings, Witness};
use super::{Contradiction, NodeView, Property, Seen};

/// The latest epoch and term of a node in a cluster, and its vote.
#[derive(Clone, Copy, Debug, Default)]
struct Standing {
    at: EpochTerm,
    /// The event that first showed the node in this term.
    since: Witness,
    /// The node for which it voted in this term, and the event that shows the vote.
    vote: Option<(NodeId, Witness)>,
}

/// The latest epoch and term of each node in each cluster, with its vote.
#[derive(Clone, Debug, Default)]
pub(super) struct Votes {
    standing: Table<(NodeId, ClusterId), Standing>,
}

impl Votes {
    /// Forgets the terms that all other nodes had in a cluster. After a forced recovery, they can join it as new nodes.
    pub(super) fn keep_only(&mut self, members: &NodeSet, cluster: ClusterId) {
        self.standing.retain(|&(node, own), _| own != cluster || members.contains(node));
    }

    /// Checks a vote that the node `by` gave in a step.
    pub(super) fn check_vote(
        &mut self,
        by: Witness,
        cluster: Option<ClusterId>,
        at: EpochTerm,
        to: NodeId,
        findings: &mut Findings,
    ) {
        let Some(cluster) = cluster else { return };
        let node = by.node();
        let standing = self.standing.or_insert_with((node, cluster), Standing::default);
        if at > standing.at {
            *standing = Standing { at, since: by, vote: None };
        }
        if at < standing.at {
            return; // The check of the time reports this.
        }
        let (first, shown) = *standing.vote.get_or_insert((to, by));
        findings.expect(Property::NoDoubleVote, first == to, &[shown, by], || Contradiction::TwoVotes {
            node,
            votes: [first, to],
            cluster,
            at,
        });
    }

    /// Checks the epoch, the term and the vote of a node after a step.
    pub(super) fn check_state(&mut self, view: &NodeView<'_>, before: &Seen, findings: &mut Findings) {
        let NodeView { node, at, .. } = *view;
        let by = view.witness();
        if before.cluster == view.cluster {
            findings.expect(Property::TimeNeverGoesBack, at >= before.at, &[before.by, by], || {
                Contradiction::WentBack { node, times: [before.at, at], cluster: None }
            });
        }
        let Some(cluster) = view.cluster else { return };
        let standing = self.standing.or_insert_with((node, cluster), Standing::default);
        let reached = *standing;
        if at > standing.at {
            *standing = Standing { at, since: by, vote: None };
        }
        findings.expect(Property::TimeNeverGoesBack, at >= reached.at, &[reached.since, by], || {
            Contradiction::WentBack { node, times: [reached.at, at], cluster: Some(cluster) }
        });
        if let Some(to) = view.voted_for
            && (before.voted_for, before.at) != (view.voted_for, at)
        {
            let voted = |observation: &Observation| {
                matches!(observation, Observation::VoteGranted { .. } | Observation::StoodForElection { .. })
            };
            self.check_vote(view.witness_of(voted), Some(cluster), at, to, findings);
        }
    }
}
