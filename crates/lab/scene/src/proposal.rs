//! A split or a merge that the user is still planning. The stage shows it as if the clusters planned it.

use recraft_protocol::config::SplitPlan;
use recraft_protocol::types::ClusterId;

use crate::subject::ProposedPart;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Proposal {
    Split(SplitPlan),
    /// The coordinator, and the clusters with which it merges.
    Merge(ClusterId, Vec<ClusterId>),
}

impl Proposal {
    /// The plan to split this cluster, if there is one.
    pub(crate) fn split_of(&self, cluster: ClusterId) -> Option<&SplitPlan> {
        match self {
            Self::Split(plan) if plan.parent == cluster => Some(plan),
            _ => None,
        }
    }

    /// What the split makes of a future cluster.
    pub(crate) fn part(&self, cluster: ClusterId) -> Option<ProposedPart> {
        let Self::Split(plan) = self else { return None };
        let number = plan.subs.iter().position(|sub| sub.cluster == cluster)?;
        Some(ProposedPart { number, members: plan.subs[number].members.len() })
    }
}
