//! Calculates the steps of a membership change (ReCraft §IV).
//!
//! ReCraft can add any number of nodes with at most two entries. The first entry adds them, and sets a quorum
//! that overlaps every quorum before it (P2'). If this quorum is larger than a majority, a second entry
//! changes it back to a majority.
//!
//! Removing nodes works in the same way. One request must remove fewer nodes than make a quorum.
//!
//! A request can also add and remove nodes. Then the order is our choice: the one whose largest quorum is
//! smaller. If both are equal, nodes are added first. The quorum does not go back to a majority in between,
//! because a larger quorum now allows a smaller one in the next step.

use alloc::vec::Vec;

use crate::config::{ConfigEntry, Configuration, MembershipStep};
use crate::io::Refusal;
use crate::keys::KeyRanges;
use crate::quorum::{add_and_resize, majority, remove_and_resize};
use crate::settings::MembershipScheme;
use crate::types::NodeSet;

/// The first entry of a membership change that adds the nodes `add` and removes the nodes `remove`.
///
/// # Errors
/// Says why this change is not possible.
pub fn first_step(
    scheme: MembershipScheme,
    config: &Configuration,
    add: &NodeSet,
    remove: &NodeSet,
) -> Result<ConfigEntry, Refusal> {
    if let Some(node) = add.iter().find(|&node| config.members.contains(node)) {
        return Err(Refusal::AlreadyMember(node));
    }
    if let Some(node) = remove.iter().find(|&node| !config.members.contains(node)) {
        return Err(Refusal::NotMember(node));
    }
    let target = config.members.union(add).without(remove);
    if target.is_empty() {
        return Err(Refusal::NoMembersLeft);
    }
    if target == config.members {
        return Err(Refusal::NoChange);
    }
    let too_many = Refusal::TooManyRemoved { removed: remove.len(), quorum: config.quorum };
    match scheme {
        MembershipScheme::Joint => Ok(ConfigEntry::Joint { old: config.members.clone(), new: target }),
        _ => next_step(scheme, &config.members, config.quorum, &target).ok_or(too_many),
    }
}

/// The entry that ends joint consensus. After it, only the `new` members remain.
#[must_use]
pub fn leave_joint(new: &NodeSet) -> ConfigEntry {
    ConfigEntry::Membership {
        step: MembershipStep::LeaveJoint,
        members: new.clone(),
        quorum: majority(new.len()),
        target: new.clone(),
    }
}

/// The next entry of a change from `members` to `target`. `quorum` is the present quorum of `members`.
///
/// Returns `None` if the change is complete, or if it is not possible.
#[must_use]
pub fn next_step(
    scheme: MembershipScheme,
    members: &NodeSet,
    quorum: usize,
    target: &NodeSet,
) -> Option<ConfigEntry> {
    match scheme {
        MembershipScheme::OneAtATime => {
            step_towards(&one_node_nearer(members, target), members, quorum, target)
        }
        _ => step_towards(target, members, quorum, target),
    }
}

/// All entries of a change from `members` to `target`, in order. It starts and ends with a majority as the
/// quorum.
///
/// # Errors
/// Says why this change is not possible in one request.
pub fn steps(
    scheme: MembershipScheme,
    members: &NodeSet,
    target: &NodeSet,
) -> Result<Vec<ConfigEntry>, Refusal> {
    let config = Configuration::stable(members.clone(), KeyRanges::everything());
    let mut next = Some(first_step(scheme, &config, &target.without(members), &members.without(target))?);
    let mut steps = Vec::new();
    while let Some(entry) = next {
        next = match &entry {
            ConfigEntry::Joint { new, .. } => Some(leave_joint(new)),
            ConfigEntry::Membership { step: MembershipStep::LeaveJoint, .. } => None,
            ConfigEntry::Membership { members, quorum, .. } => next_step(scheme, members, *quorum, target),
            _ => None,
        };
        steps.push(entry);
    }
    Ok(steps)
}

/// The next members if only one node may change. Nodes are added before any node is removed.
fn one_node_nearer(members: &NodeSet, target: &NodeSet) -> NodeSet {
    let mut nearer = members.clone();
    if let Some(node) = target.without(members).first() {
        nearer.insert(node);
    } else if let Some(node) = members.without(target).first() {
        nearer.remove(node);
    }
    nearer
}

/// The next entry if the members `next` can follow in one step or two. `target` are the members at the end of
/// the whole change.
fn step_towards(next: &NodeSet, members: &NodeSet, quorum: usize, target: &NodeSet) -> Option<ConfigEntry> {
    let entry = |step, members: NodeSet, quorum| {
        Some(ConfigEntry::Membership { step, members, quorum, target: target.clone() })
    };
    let adding = next.without(members).len();
    let removing = members.without(next).len();
    let n = members.len();
    let add = || entry(MembershipStep::AddAndResize, members.union(next), add_and_resize(n + adding, quorum));
    let remove = || {
        let left = members.intersection(next);
        entry(MembershipStep::RemoveAndResize, left, remove_and_resize(n, quorum, n - removing))
    };
    match (adding > 0, removing > 0) {
        (false, false) if quorum == majority(n) => None,
        (false, false) => entry(MembershipStep::ResizeQuorum, members.clone(), majority(n)),
        (true, false) => add(),
        (false, true) if removing < quorum => remove(),
        (false, true) => None,
        (true, true) => match largest_on_the_way(n, quorum, adding, removing) {
            (Some(add_first), Some(remove_first)) if remove_first < add_first => remove(),
            (Some(_), _) => add(),
            (None, Some(_)) => remove(),
            (None, None) => None,
        },
    }
}

/// The largest quorum of the whole change if nodes are added first, and if nodes are removed first. `None`
/// means that this order is not possible.
fn largest_on_the_way(
    n: usize,
    quorum: usize,
    adding: usize,
    removing: usize,
) -> (Option<usize>, Option<usize>) {
    let added = add_and_resize(n + adding, quorum);
    let add_first =
        (removing < added).then(|| added.max(remove_and_resize(n + adding, added, n + adding - removing)));
    let remove_first = (removing < quorum && removing < n).then(|| {
        let removed = remove_and_resize(n, quorum, n - removing);
        removed.max(add_and_resize(n - removing + adding, removed))
    });
    (add_first, remove_first)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(members: NodeSet) -> Configuration {
        Configuration::stable(members, KeyRanges::everything())
    }

    fn steps(from: NodeSet, add: &NodeSet, remove: &NodeSet) -> Vec<(MembershipStep, usize, usize)> {
        let mut config = config(from);
        let mut entry = first_step(MembershipScheme::ReCraft, &config, add, remove).ok();
        let mut steps = Vec::new();
        while let Some(ConfigEntry::Membership { step, members, quorum, target }) = &entry {
            steps.push((*step, members.len(), *quorum));
            config = config.after(entry.as_ref().unwrap());
            entry = next_step(MembershipScheme::ReCraft, members, *quorum, target);
        }
        steps
    }

    #[test]
    fn two_nodes_become_five_with_quorums_of_four_and_then_three() {
        let steps = steps(NodeSet::from([1, 2]), &NodeSet::from([3, 4, 5]), &NodeSet::new());
        assert_eq!(steps, [(MembershipStep::AddAndResize, 5, 4), (MembershipStep::ResizeQuorum, 5, 3)]);
    }

    #[test]
    fn adding_one_node_to_an_odd_number_takes_a_single_entry() {
        let steps = steps(NodeSet::from([1, 2, 3]), &NodeSet::from([4]), &NodeSet::new());
        assert_eq!(steps, [(MembershipStep::AddAndResize, 4, 3)]);
    }

    #[test]
    fn a_change_can_only_remove_fewer_nodes_than_a_quorum() {
        let five = NodeSet::from([1, 2, 3, 4, 5]);
        let gone = steps(five.clone(), &NodeSet::new(), &NodeSet::from([4, 5]));
        assert_eq!(gone, [(MembershipStep::RemoveAndResize, 3, 3), (MembershipStep::ResizeQuorum, 3, 2)]);
        let refusal =
            first_step(MembershipScheme::ReCraft, &config(five), &NodeSet::new(), &NodeSet::from([3, 4, 5]));
        assert_eq!(refusal, Err(Refusal::TooManyRemoved { removed: 3, quorum: 3 }));
    }

    #[test]
    fn each_round_adds_one_node_and_needs_a_majority() {
        let mut now = config(NodeSet::from([1, 2]));
        let add = NodeSet::from([3, 4, 5]);
        let mut entry = first_step(MembershipScheme::OneAtATime, &now, &add, &NodeSet::new()).ok();
        let mut rounds = Vec::new();
        while let Some(step) = entry {
            now = now.after(&step);
            rounds.push((now.members.len(), now.quorum));
            entry = next_step(
                MembershipScheme::OneAtATime,
                &now.members,
                now.quorum,
                &NodeSet::from([1, 2, 3, 4, 5]),
            );
        }
        assert_eq!(rounds, [(3, 2), (4, 3), (5, 3)]);
    }

    #[test]
    fn joint_consensus_needs_both_majorities_and_then_the_new_one() {
        let old = config(NodeSet::from([1, 2]));
        let entry = first_step(MembershipScheme::Joint, &old, &NodeSet::from([3, 4, 5]), &NodeSet::new());
        let joint = old.after(&entry.unwrap());
        assert!(!joint.commit_quorum(crate::types::NodeId(1)).is_met_by(&NodeSet::from([1, 3, 4, 5])));
        assert!(joint.election_quorum().is_met_by(&NodeSet::from([1, 2, 3])));
        let new = joint.after(&leave_joint(&NodeSet::from([1, 2, 3, 4, 5])));
        assert!(new.election_quorum().is_met_by(&NodeSet::from([3, 4, 5])));
        assert_eq!(new.stage, crate::config::Stage::Stable);
    }

    #[test]
    fn invalid_membership_changes_are_refused() {
        let config = config(NodeSet::from([1, 2, 3]));
        let step =
            |add: NodeSet, remove: NodeSet| first_step(MembershipScheme::ReCraft, &config, &add, &remove);
        assert_eq!(step(NodeSet::new(), NodeSet::new()), Err(Refusal::NoChange));
        assert_eq!(
            step(NodeSet::from([3]), NodeSet::new()),
            Err(Refusal::AlreadyMember(crate::types::NodeId(3)))
        );
        assert_eq!(
            step(NodeSet::new(), NodeSet::from([9])),
            Err(Refusal::NotMember(crate::types::NodeId(9)))
        );
        assert_eq!(step(NodeSet::new(), NodeSet::from([1, 2, 3])), Err(Refusal::NoMembersLeft));
    }

    #[test]
    fn the_number_of_entries_depends_on_the_membership_scheme() {
        let (two, five) = (NodeSet::from([1, 2]), NodeSet::from([1, 2, 3, 4, 5]));
        let count =
            |scheme, from: &NodeSet, to: &NodeSet| super::steps(scheme, from, to).map(|steps| steps.len());
        assert_eq!(count(MembershipScheme::ReCraft, &two, &five), Ok(2));
        assert_eq!(count(MembershipScheme::Joint, &two, &five), Ok(2));
        assert_eq!(count(MembershipScheme::OneAtATime, &two, &five), Ok(3));
        let refusal = Refusal::TooManyRemoved { removed: 3, quorum: 3 };
        assert_eq!(count(MembershipScheme::ReCraft, &five, &two), Err(refusal));
    }

    /// For every change among up to six nodes, each quorum overlaps every quorum of the step before.
    #[test]
    fn every_step_of_every_change_keeps_p2() {
        for scheme in [MembershipScheme::ReCraft, MembershipScheme::OneAtATime] {
            assert_that_quorums_overlap_at_every_step(scheme);
        }
    }

    fn assert_that_quorums_overlap_at_every_step(scheme: MembershipScheme) {
        let subsets = |set: &NodeSet| -> Vec<NodeSet> {
            let nodes: Vec<_> = set.iter().collect();
            (0u32..1 << nodes.len())
                .map(|bits| {
                    nodes.iter().enumerate().filter(|(i, _)| bits >> i & 1 == 1).map(|(_, &n)| n).collect()
                })
                .collect()
        };
        let quorums = |config: &Configuration| -> Vec<NodeSet> {
            subsets(&config.members).into_iter().filter(|set| set.len() == config.quorum).collect()
        };
        let all = NodeSet::from([1, 2, 3, 4, 5, 6]);
        for from in subsets(&all).into_iter().filter(|set| !set.is_empty()) {
            for target in subsets(&all).into_iter().filter(|set| !set.is_empty()) {
                let mut now = config(from.clone());
                let (add, remove) = (target.without(&from), from.without(&target));
                let mut entry = first_step(scheme, &now, &add, &remove).ok();
                let mut reached = entry.is_none();
                while let Some(step) = entry {
                    let next = now.after(&step);
                    for old in quorums(&now) {
                        assert!(
                            quorums(&next).iter().all(|new| !new.intersection(&old).is_empty()),
                            "{from} to {target}: {step:?}"
                        );
                    }
                    entry = next_step(scheme, &next.members, next.quorum, &target);
                    reached = next.members == target && entry.is_none();
                    now = next;
                }
                assert!(reached, "{from} to {target}");
            }
        }
    }
}
