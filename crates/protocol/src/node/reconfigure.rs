//! Membership changes and splits, as a leader runs them.

use alloc::sync::Arc;

use crate::config::{ConfigEntry, MembershipStep, SplitPlan, SubCluster};
use crate::io::{Output, Refusal};
use crate::keys::KeyRanges;
use crate::log::Payload;
use crate::membership::{first_step, next_step};
use crate::mistakes::Mistake;
use crate::node::Node;
use crate::quorum::majority;
use crate::rules::{Fact, Rule};
use crate::types::{ClusterId, NodeId, NodeSet};

impl Node {
    pub(super) fn plan_membership_change(
        &self,
        add: &NodeSet,
        remove: &NodeSet,
        out: &mut Output,
    ) -> Result<ConfigEntry, Refusal> {
        self.may_reconfigure(out)?;
        let scheme = self.settings.extensions.membership;
        first_step(scheme, self.configuration(), add, remove)
            .map(|entry| self.quorum_after_adding(entry, out))
    }

    pub(super) fn continue_membership_change(&mut self, target: &NodeSet, out: &mut Output) {
        let config = self.configuration();
        let scheme = self.settings.extensions.membership;
        if let Some(entry) = next_step(scheme, &config.members, config.quorum, target) {
            let entry = self.quorum_after_adding(entry, out);
            self.propose(Payload::Config(entry), out);
        }
    }

    /// Changes the quorum of a step that adds nodes, if a deliberate mistake or a changed rule says so (P2').
    fn quorum_after_adding(&self, entry: ConfigEntry, out: &mut Output) -> ConfigEntry {
        let ConfigEntry::Membership { step: step @ MembershipStep::AddAndResize, members, quorum, target } =
            entry
        else {
            return entry;
        };
        let ignores_old = self.settings.makes(Mistake::AddWithoutLargerQuorum);
        let own = if ignores_old { majority(members.len()) } else { quorum };
        let old = self.configuration().quorum as u64;
        let quorum = out.number(Rule::QuorumAfterAdding, own as u64, || {
            [Fact::Nodes(members.clone()), Fact::Number(old)]
        });
        let quorum = usize::try_from(quorum).unwrap_or(usize::MAX).clamp(1, members.len().max(1));
        ConfigEntry::Membership { step, members, quorum, target }
    }

    /// Adds and removes learners with one entry. Quorums do not change.
    pub(super) fn plan_learners(
        &self,
        add: &NodeSet,
        remove: &NodeSet,
        out: &mut Output,
    ) -> Result<ConfigEntry, Refusal> {
        if !self.settings.extensions.learners {
            return Err(Refusal::SwitchedOff);
        }
        self.may_reconfigure(out)?;
        let config = self.configuration();
        if let Some(node) = add.iter().find(|&node| config.includes(node)) {
            return Err(Refusal::AlreadyMember(node));
        }
        if let Some(node) = remove.without(&config.learners).first() {
            return Err(Refusal::NotLearner(node));
        }
        let learners = config.learners.union(add).without(remove);
        if learners == config.learners {
            return Err(Refusal::NoChange);
        }
        Ok(ConfigEntry::Learners(learners))
    }

    /// A cluster with learners must not split or merge.
    pub(super) fn check_no_learners(&self) -> Result<(), Refusal> {
        let learners = &self.configuration().learners;
        if learners.is_empty() { Ok(()) } else { Err(Refusal::HasLearners(learners.clone())) }
    }

    pub(super) fn plan_split(&self, subs: &[SubCluster], out: &mut Output) -> Result<ConfigEntry, Refusal> {
        self.may_reconfigure(out)?;
        self.check_no_learners()?;
        let config = self.configuration();
        check_split(&config.members, &config.ranges, subs)?;
        subs.iter().try_for_each(|sub| self.check_heard_from(sub.cluster, &sub.members))?;
        let parent = self.cluster().ok_or(Refusal::NotLeader { leader: None })?;
        Ok(ConfigEntry::SplitJoint(Arc::new(SplitPlan { parent, subs: subs.to_vec() })))
    }

    /// At least one of the nodes with which `cluster` starts must have acknowledged the present
    /// configuration. Nodes that were just added may not have any data yet, and a cluster of only such nodes
    /// would start without data.
    ///
    /// The other nodes may be down. They catch up later.
    fn check_heard_from(&self, cluster: ClusterId, nodes: &NodeSet) -> Result<(), Refusal> {
        let since = self.volatile.configs[self.volatile.configs.len() - 1].0.max(1);
        let heard = nodes.iter().any(|node| self.matched(node) >= since);
        if heard { Ok(()) } else { Err(Refusal::NobodyHeardFrom(cluster)) }
    }

    /// The same check for a merge, about this cluster's nodes that stay. It does not matter if none of them
    /// stay.
    pub(super) fn check_remaining_members(
        &self,
        cluster: ClusterId,
        members: Option<&NodeSet>,
    ) -> Result<(), Refusal> {
        let own = &self.configuration().members;
        let share = members.map_or_else(|| own.clone(), |members| members.intersection(own));
        if share.is_empty() { Ok(()) } else { self.check_heard_from(cluster, &share) }
    }

    /// `C_joint` has committed, so the leader appends `C_new`.
    ///
    /// It also notes this entry. Only the leader that appended `C_new` in the same term can stay leader in
    /// the new epoch without an election.
    pub(super) fn append_split_new(&mut self, plan: &Arc<SplitPlan>, out: &mut Output) {
        let boundary = crate::types::LogId { at: self.durable.at, index: self.durable.log.last().index + 1 };
        if let Some(leading) = self.leading() {
            leading.appended_boundary = Some(boundary);
        }
        self.propose(Payload::Config(ConfigEntry::SplitNew(plan.clone())), out);
    }
}

/// Checks that each member and each key belongs to exactly one subcluster, and that no subcluster is empty.
fn check_split(members: &NodeSet, ranges: &KeyRanges, subs: &[SubCluster]) -> Result<(), Refusal> {
    if subs.len() < 2 {
        return Err(Refusal::TooFewSubClusters);
    }
    let mut placed = NodeSet::new();
    let mut covered = KeyRanges::default();
    for sub in subs {
        if sub.members.is_empty() || sub.ranges.is_empty() {
            return Err(Refusal::EmptySubCluster(sub.cluster));
        }
        if let Some(node) = sub.members.iter().find(|&node| !members.contains(node)) {
            return Err(Refusal::NotMember(node));
        }
        if let Some(node) = sub.members.intersection(&placed).first() {
            return Err(Refusal::InTwoSubClusters(node));
        }
        if covered.overlaps(&sub.ranges) {
            return Err(Refusal::RangesDoNotPartition);
        }
        placed = placed.union(&sub.members);
        covered = covered.union(&sub.ranges);
    }
    let left_over: Option<NodeId> = members.without(&placed).first();
    match left_over {
        Some(node) => Err(Refusal::InNoSubCluster(node)),
        None if covered != *ranges => Err(Refusal::RangesDoNotPartition),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::KeyRange;

    fn sub(id: u32, members: NodeSet, start: &str, end: &str) -> SubCluster {
        SubCluster { cluster: ClusterId(id), members, ranges: KeyRanges::of([KeyRange::new(start, end)]) }
    }

    fn check(subs: &[SubCluster]) -> Result<(), Refusal> {
        check_split(&NodeSet::from([1, 2, 3, 4]), &KeyRanges::everything(), subs)
    }

    #[test]
    fn every_member_and_key_must_be_in_exactly_one_subcluster() {
        let low = sub(2, NodeSet::from([1, 2]), "", "m");
        assert_eq!(check(&[low.clone(), sub(3, NodeSet::from([3, 4]), "m", "")]), Ok(()));
        assert_eq!(check(core::slice::from_ref(&low)), Err(Refusal::TooFewSubClusters));
        let refused = |other| check(&[low.clone(), other]);
        assert_eq!(refused(sub(3, NodeSet::from([3]), "m", "")), Err(Refusal::InNoSubCluster(NodeId(4))));
        assert_eq!(
            refused(sub(3, NodeSet::from([2, 3, 4]), "m", "")),
            Err(Refusal::InTwoSubClusters(NodeId(2)))
        );
        assert_eq!(refused(sub(3, NodeSet::from([3, 4, 5]), "m", "")), Err(Refusal::NotMember(NodeId(5))));
        assert_eq!(refused(sub(3, NodeSet::from([3, 4]), "n", "")), Err(Refusal::RangesDoNotPartition));
        assert_eq!(refused(sub(3, NodeSet::from([3, 4]), "k", "")), Err(Refusal::RangesDoNotPartition));
        assert_eq!(refused(sub(3, NodeSet::new(), "m", "")), Err(Refusal::EmptySubCluster(ClusterId(3))));
    }
}
