//! The preconditions and the next step of every reconfiguration, and membership changes and splits as a leader
//! runs them.

use alloc::sync::Arc;

use crate::config::{ConfigEntry, MembershipStep, SplitPlan, Stage, SubCluster};
use crate::io::{Output, Refusal};
use crate::keys::KeyRanges;
use crate::log::Payload;
use crate::membership::{first_step, leave_joint, next_step};
use crate::mistakes::Mistake;
use crate::node::{Node, Role};
use crate::quorum::majority;
use crate::rules::{Fact, Rule};
use crate::types::{ClusterId, NodeId, NodeSet};

impl Node {
    /// Checks that this node is the leader, and that the preconditions P1 and P3 of each reconfiguration are
    /// met (ReCraft §III). Each kind of reconfiguration checks P2' itself: old and new quorums must overlap.
    pub(super) fn may_reconfigure(&self, out: &mut Output) -> Result<(), Refusal> {
        let Role::Leader(leading) = &self.volatile.role else {
            return Err(Refusal::NotLeader { leader: self.leader() });
        };
        if let Some(transfer) = leading.transfer {
            return Err(Refusal::TransferInProgress { to: transfer.to });
        }
        let (index, config) = self.volatile.last_configuration();
        let may = self.has_committed_in_term() || self.settings.makes(Mistake::ChangeBeforeCommitInTerm);
        let in_term = if may { Ok(()) } else { Err(Refusal::NothingCommittedInTerm) };
        let uncommitted = Err(Refusal::UncommittedConfiguration { index: *index });
        let verdict = match &config.stage {
            Stage::MergePrepared(_) if self.settings.makes(Mistake::TwoMergesAtOnce) => return in_term,
            Stage::MergePrepared(plan) => return Err(Refusal::MergeInProgress { txid: plan.txid }),
            Stage::MergeLeaving(decision) => return Err(Refusal::MergeInProgress { txid: decision.txid }),
            Stage::Stable | Stage::Changing { .. } if *index > self.volatile.commit => uncommitted,
            _ if *index > self.volatile.commit => return uncommitted,
            Stage::Stable => in_term,
            _ => return Err(Refusal::ReconfigurationInProgress),
        };
        let may = out.decide(Rule::MayReconfigure, verdict.is_ok(), || [Fact::Me(self.me())]);
        if may { Ok(()) } else { verdict.and(Err(Refusal::ChangedRule)) }
    }

    /// As leader, takes the next step of a reconfiguration when the last step has committed. It does not
    /// matter which leader started the reconfiguration.
    ///
    /// A new leader first waits until it has committed an entry of its own term (P3).
    pub(super) fn continue_reconfiguration(&mut self, out: &mut Output) {
        if !self.is_leader() || !self.has_committed_in_term() {
            return;
        }
        let (index, config) = self.volatile.last_configuration();
        if *index > self.volatile.commit {
            return;
        }
        match config.stage.clone() {
            Stage::Stable if !config.members.contains(self.id) => self.leave_as_leader(out),
            Stage::Stable => self.announce_earlier_aborts(out),
            Stage::SplitLeaving(_) | Stage::MergeLeaving(_) => {}
            Stage::Changing { target } => self.continue_membership_change(&target, out),
            Stage::Joint { new, .. } => self.propose(Payload::Config(leave_joint(&new)), out),
            Stage::SplitEntering(plan) => self.append_split_new(&plan, out),
            Stage::MergePrepared(plan) => self.continue_merge(&plan, out),
        }
    }

    /// Checks a request to change the members, and returns its first entry.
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

    /// After nodes are added, the quorum must overlap every old quorum (P2'). `entry` has this quorum, and only a
    /// deliberate mistake or a changed rule replaces it.
    fn quorum_after_adding(&self, entry: ConfigEntry, out: &mut Output) -> ConfigEntry {
        let ConfigEntry::Membership { step: step @ MembershipStep::AddAndResize, members, quorum, target } =
            entry
        else {
            return entry;
        };
        let ignores_old = self.settings.makes(Mistake::AddWithoutLargerQuorum);
        let own = if ignores_old { majority(members.len()) } else { quorum };
        let old = self.configuration().quorum as u64;
        let facts = || [Fact::Nodes(members.clone()), Fact::Number(old)];
        let quorum = out.number(Rule::QuorumAfterAdding, own as u64, facts);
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

    /// Checks a request to split, and returns `C_joint`.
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
        let since = self.volatile.last_configuration().0.max(1);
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

    /// The leader appends `C_new` only when `C_joint` has committed. The deliberate mistake does not wait.
    pub(super) fn leave_joint_early(&mut self, out: &mut Output) {
        if let Stage::SplitEntering(plan) = &self.configuration().stage
            && self.settings.makes(Mistake::LeaveJointEarly)
        {
            self.append_split_new(&plan.clone(), out);
        }
    }

    /// `C_joint` has committed, so the leader appends `C_new`.
    ///
    /// It also notes this entry. Only the leader that appended `C_new` in the same term can stay leader in
    /// the new epoch without an election.
    pub(super) fn append_split_new(&mut self, plan: &Arc<SplitPlan>, out: &mut Output) {
        let boundary = self.next_id();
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
