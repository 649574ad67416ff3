//! Quorums: which nodes must agree. Only this module counts votes and acknowledgements.
//!
//! A [`Quorum`] is a list of counts, for example "three of these five nodes *and* two of those three". All
//! counts must be met. A stable configuration needs one count, and Raft's joint consensus needs two. An
//! election during a ReCraft split needs one count for each subcluster.
//!
//! [`add_and_resize`] and [`remove_and_resize`] calculate the larger quorums of ReCraft's membership changes.
//! [`SizeChange`] compares them with joint consensus, like ReCraft's Figure 5.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::types::{Index, NodeId, NodeSet};

/// The number of nodes that make a majority of `n` nodes.
#[must_use]
pub const fn majority(n: usize) -> usize {
    n / 2 + 1
}

/// The quorum of ReCraft's *AddAndResize* (ReCraft §IV).
///
/// It is the smallest quorum of `n_new` members that overlaps every old quorum of `q_old` nodes, and is at
/// least a majority. All old members must be among the new ones.
#[must_use]
pub const fn add_and_resize(n_new: usize, q_old: usize) -> usize {
    max(majority(n_new), n_new + 1 - q_old)
}

/// The quorum of ReCraft's *RemoveAndResize*.
///
/// It is the smallest quorum of the `n_new` remaining members that overlaps every old quorum of `q_old`
/// nodes, and is at least a majority. It exists only if fewer than `q_old` nodes leave.
#[must_use]
pub const fn remove_and_resize(n_old: usize, q_old: usize, n_new: usize) -> usize {
    max(majority(n_new), n_old + 1 - q_old)
}

/// The votes that joint consensus needs in the best case, to change from `n_old` to `n_new` members (ReCraft,
/// Figure 5).
///
/// It needs a majority of both sets of members. In the best case, the nodes that belong to both sets answer
/// first. The smaller set must be part of the larger one.
#[must_use]
pub const fn joint_at_best(n_old: usize, n_new: usize) -> usize {
    max(majority(n_old), majority(n_new))
}

/// The votes that joint consensus needs in the worst case. With this number of votes, both sets always have a
/// majority, no matter which nodes answer.
#[must_use]
pub const fn joint_at_worst(n_old: usize, n_new: usize) -> usize {
    let all = max(n_old, n_new);
    max(majority(n_old) + all - n_old, majority(n_new) + all - n_new)
}

const fn max(a: usize, b: usize) -> usize {
    if a > b { a } else { b }
}

/// A change of a cluster's size, and the votes that it needs. This is one point in ReCraft's Figure 5.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct SizeChange {
    /// The number of members before the change. Their quorum is a majority.
    pub from: usize,
    /// The number of members after the change. The smaller set is part of the larger one.
    pub to: usize,
    /// The votes that ReCraft's first entry needs. `None` if ReCraft cannot make this change in one step,
    /// because too many nodes leave.
    pub recraft: Option<usize>,
    /// The votes that joint consensus needs in the best case.
    pub joint_at_best: usize,
    /// The votes that joint consensus needs in the worst case.
    pub joint_at_worst: usize,
}

impl SizeChange {
    /// Calculates the votes for a change from `from` to `to` members.
    #[must_use]
    pub fn of(from: usize, to: usize) -> Self {
        let quorum = majority(from);
        let recraft = if to >= from {
            Some(add_and_resize(to, quorum))
        } else {
            (from - to < quorum).then(|| remove_and_resize(from, quorum, to))
        };
        Self {
            from,
            to,
            recraft,
            joint_at_best: joint_at_best(from, to),
            joint_at_worst: joint_at_worst(from, to),
        }
    }
}

/// A number of nodes that must agree, out of a set.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Count {
    /// The nodes whose answers count.
    pub of: NodeSet,
    /// The number of answers that are needed.
    pub need: usize,
}

impl Count {
    /// A count that needs a majority of `nodes`.
    #[must_use]
    pub fn majority(nodes: &NodeSet) -> Self {
        Self { of: nodes.clone(), need: majority(nodes.len()) }
    }

    /// Whether a plain majority is enough. After a membership change, ReCraft needs more for a while. Changed
    /// rules about majorities are not asked then.
    #[must_use]
    pub fn is_majority(&self) -> bool {
        self.need == majority(self.of.len())
    }

    /// The number of answers that are still missing if the nodes in `answered` have answered.
    #[must_use]
    pub fn missing(&self, answered: &NodeSet) -> usize {
        let have = self.of.iter().filter(|&node| answered.contains(node)).count();
        self.need.saturating_sub(have)
    }

    /// The smallest possible overlap of two sets of answers, if one meets this count and the other one meets
    /// `other`.
    #[must_use]
    pub fn least_overlap(&self, other: &Self) -> usize {
        let shared = self.of.intersection(&other.of).len();
        // In the worst case, the nodes that are not in both sets answer first.
        let mine = self.need.saturating_sub(self.of.len() - shared);
        let theirs = other.need.saturating_sub(other.of.len() - shared);
        (mine + theirs).saturating_sub(shared)
    }
}

/// The answers that are needed for an election or a commit. Every count must be met.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Quorum(pub Vec<Count>);

impl Quorum {
    /// A quorum with a single count.
    #[must_use]
    pub fn count(of: &NodeSet, need: usize) -> Self {
        Self(alloc::vec![Count { of: of.clone(), need }])
    }

    /// Whether the answers of these nodes are enough.
    #[must_use]
    pub fn is_met_by(&self, answered: &NodeSet) -> bool {
        self.0.iter().all(|count| count.missing(answered) == 0)
    }

    /// The smallest number of further answers that would be enough.
    ///
    /// The two majorities of joint consensus overlap, so one answer can count for both. More than two counts
    /// are the subclusters of a split, which have no node in common.
    #[must_use]
    pub fn missing(&self, answered: &NodeSet) -> usize {
        let sum: usize = self.0.iter().map(|count| count.missing(answered)).sum();
        let [one, other] = &self.0[..] else { return sum };
        let in_both = one.of.intersection(&other.of).without(answered).len();
        sum - in_both.min(one.missing(answered)).min(other.missing(answered))
    }

    /// The smallest overlap that is certain for two sets of answers, if one meets this quorum and the other
    /// one meets `other`.
    ///
    /// If it is at least one, a node in both sets knows what each of them has decided (P2').
    #[must_use]
    pub fn least_overlap(&self, other: &Self) -> usize {
        let pairs = self.0.iter().flat_map(|mine| other.0.iter().map(|theirs| mine.least_overlap(theirs)));
        pairs.max().unwrap_or(0)
    }

    /// All nodes whose answers count.
    #[must_use]
    pub fn voters(&self) -> NodeSet {
        self.0.iter().flat_map(|count| count.of.iter()).collect()
    }

    /// The highest index that a quorum has reached. `matched` returns the index of each node.
    #[must_use]
    pub fn reached(&self, matched: impl Fn(NodeId) -> Index) -> Index {
        self.0.iter().map(|count| reached(&count.of, count.need, &matched)).min().unwrap_or(0)
    }
}

/// The longest list that [`reached`] can hold without an allocation.
const FEW: usize = 16;

/// The highest index that at least `need` nodes of the set `of` have reached. `matched` returns the index of
/// each node.
#[must_use]
pub fn reached(of: &NodeSet, need: usize, matched: impl Fn(NodeId) -> Index) -> Index {
    let mut few = [0; FEW];
    let mut many = Vec::new();
    let indexes = if of.len() <= FEW {
        &mut few[..of.len()]
    } else {
        many.resize(of.len(), 0);
        &mut many
    };
    for (index, node) in indexes.iter_mut().zip(of.iter()) {
        *index = matched(node);
    }
    if need == 0 {
        return Index::MAX;
    }
    let Some(behind) = indexes.len().checked_sub(need) else { return 0 };
    let (_, index, _) = indexes.select_nth_unstable(behind);
    *index
}

#[cfg(test)]
mod tests {
    use super::*;

    /// All subsets of `nodes`. The tests use them to check the formulas by trying everything.
    fn subsets(nodes: &NodeSet) -> Vec<NodeSet> {
        let nodes: Vec<NodeId> = nodes.iter().collect();
        (0u32..1 << nodes.len())
            .map(|bits| {
                nodes.iter().enumerate().filter(|(i, _)| bits >> i & 1 == 1).map(|(_, &n)| n).collect()
            })
            .collect()
    }

    fn quorums(members: &NodeSet, size: usize) -> Vec<NodeSet> {
        subsets(members).into_iter().filter(|set| set.len() == size).collect()
    }

    fn all_overlap(a: &[NodeSet], b: &[NodeSet]) -> bool {
        a.iter().all(|x| b.iter().all(|y| !x.intersection(y).is_empty()))
    }

    fn first(n: usize) -> NodeSet {
        (1..=n as u32).map(NodeId).collect()
    }

    /// The smallest quorum of `new` that overlaps every old quorum of `q_old` nodes, and is at least a
    /// majority.
    fn smallest_overlapping(old: &NodeSet, q_old: usize, new: &NodeSet) -> Option<usize> {
        let olds = quorums(old, q_old);
        (majority(new.len())..=new.len()).find(|&size| all_overlap(&olds, &quorums(new, size)))
    }

    #[test]
    fn adding_uses_the_smallest_quorum_that_overlaps_every_old_quorum() {
        for n_old in 1..=5 {
            for q_old in majority(n_old)..=n_old {
                for n_new in n_old + 1..=8 {
                    let brute = smallest_overlapping(&first(n_old), q_old, &first(n_new));
                    assert_eq!(
                        Some(add_and_resize(n_new, q_old)),
                        brute,
                        "{n_old} (quorum {q_old}) to {n_new}"
                    );
                }
            }
        }
    }

    #[test]
    fn removing_uses_the_smallest_quorum_that_overlaps_every_old_quorum() {
        for n_old in 2..=7 {
            for q_old in majority(n_old)..=n_old {
                for n_new in n_old - q_old + 1..n_old {
                    let brute = smallest_overlapping(&first(n_old), q_old, &first(n_new));
                    let ours = remove_and_resize(n_old, q_old, n_new);
                    assert_eq!(Some(ours), brute, "{n_old} (quorum {q_old}) to {n_new}");
                }
            }
        }
    }

    #[test]
    fn removing_a_whole_quorum_leaves_no_overlapping_quorum() {
        assert_eq!(smallest_overlapping(&first(5), 3, &first(2)), None);
    }

    #[test]
    fn joint_consensus_formulas_match_all_possible_sets_of_votes() {
        for n_old in 1..=8 {
            for n_new in 1..=8 {
                let joint =
                    Quorum(alloc::vec![Count::majority(&first(n_old)), Count::majority(&first(n_new))]);
                let votes = subsets(&first(n_old.max(n_new)));
                let best = votes.iter().filter(|set| joint.is_met_by(set)).map(NodeSet::len).min();
                let short = votes.iter().filter(|set| !joint.is_met_by(set)).map(NodeSet::len).max();
                assert_eq!(Some(joint_at_best(n_old, n_new)), best, "{n_old} to {n_new}");
                assert_eq!(
                    Some(joint_at_worst(n_old, n_new)),
                    short.map(|votes| votes + 1),
                    "{n_old} to {n_new}"
                );
            }
        }
    }

    #[test]
    fn least_overlap_matches_all_possible_sets_of_votes() {
        let pairs = [
            (first(5), NodeSet::from([3, 4, 5, 6])),
            (first(3), first(6)),
            (first(4), NodeSet::from([5, 6])),
        ];
        for (one, other) in pairs {
            for (a, b) in (1..=one.len()).flat_map(|a| (1..=other.len()).map(move |b| (a, b))) {
                let brute = quorums(&one, a)
                    .iter()
                    .flat_map(|x| {
                        quorums(&other, b).into_iter().map(|y| x.intersection(&y).len()).collect::<Vec<_>>()
                    })
                    .min();
                let (mine, theirs) =
                    (Count { of: one.clone(), need: a }, Count { of: other.clone(), need: b });
                assert_eq!(Some(mine.least_overlap(&theirs)), brute, "{a} of {one} and {b} of {other}");
            }
        }
        let joint = Quorum([first(3), NodeSet::from([4, 5, 6])].iter().map(Count::majority).collect());
        assert_eq!(joint.least_overlap(&Quorum::count(&NodeSet::from([4, 5, 6]), 2)), 1);
    }

    #[test]
    fn figure_1_needs_four_votes_and_then_three() {
        assert_eq!(add_and_resize(5, majority(2)), 4);
        assert_eq!(majority(5), 3);
        assert_eq!((joint_at_best(2, 5), joint_at_worst(2, 5)), (3, 5));
    }

    #[test]
    fn reached_is_the_highest_index_that_a_quorum_has() {
        let matched = |node: NodeId| [0, 7, 5, 3, 9, 1][node.0 as usize];
        for subs in [alloc::vec![first(5)], alloc::vec![NodeSet::from([1, 2, 3]), NodeSet::from([4, 5])]] {
            let quorum = Quorum(subs.iter().map(Count::majority).collect());
            let holds =
                |index: Index| quorum.is_met_by(&first(5).iter().filter(|&n| matched(n) >= index).collect());
            let brute = (0..=9).rev().find(|&index| holds(index)).unwrap_or(0);
            assert_eq!(quorum.reached(matched), brute);
        }
    }

    #[test]
    fn a_joint_quorum_needs_a_majority_of_each_group() {
        let quorum = Quorum(
            [NodeSet::from([1, 2, 3]), NodeSet::from([4, 5, 6])].iter().map(Count::majority).collect(),
        );
        assert!(!quorum.is_met_by(&NodeSet::from([1, 2, 3, 4])));
        assert!(quorum.is_met_by(&NodeSet::from([1, 3, 4, 6])));
    }
}
