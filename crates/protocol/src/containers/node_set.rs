//! A set of nodes.
//!
//! Nodes build, copy and search such sets all the time: members, votes, quorums. Nearly all nodes have low ids. So
//! these nodes are the bits of one number, and a usual set needs no memory of its own.

use alloc::vec::Vec;
use core::cmp::Ordering;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::slice;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::types::NodeId;

/// A set of nodes. It is sorted, so that equal sets are equal values and iteration always has the same order.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct NodeSet {
    /// One bit for each id below 32.
    low: u32,
    /// The other nodes, in order.
    high: Vec<NodeId>,
}

/// The bit of a node, if it has one.
const fn bit(node: NodeId) -> Option<u32> {
    1_u32.checked_shl(node.0)
}

impl NodeSet {
    /// Creates an empty set.
    #[must_use]
    pub const fn new() -> Self {
        Self { low: 0, high: Vec::new() }
    }

    /// Adds a node. Returns whether the node is new.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let is_new = !self.contains(node);
        match bit(node) {
            Some(bit) => self.low |= bit,
            None if is_new => self.high.insert(self.high.partition_point(|&other| other < node), node),
            None => {}
        }
        is_new
    }

    /// Removes a node. Returns whether the node was in the set.
    pub fn remove(&mut self, node: NodeId) -> bool {
        let was_there = self.contains(node);
        match bit(node) {
            Some(bit) => self.low &= !bit,
            None => self.high.retain(|&other| other != node),
        }
        was_there
    }

    /// Whether `node` is in the set.
    #[must_use]
    pub fn contains(&self, node: NodeId) -> bool {
        bit(node).map_or_else(|| self.high.binary_search(&node).is_ok(), |bit| self.low & bit != 0)
    }

    /// The number of nodes in the set.
    #[must_use]
    pub fn len(&self) -> usize {
        self.iter().len()
    }

    /// Whether the set is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.low == 0 && self.high.is_empty()
    }

    /// The nodes in ascending order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = NodeId> + ExactSizeIterator + Clone + '_ {
        Nodes { low: self.low, high: self.high.iter() }
    }

    /// The node with the lowest id, or `None` if the set is empty.
    #[must_use]
    pub fn first(&self) -> Option<NodeId> {
        self.iter().next()
    }

    /// The next node after `node`. After the last node, it starts again with the first one.
    #[must_use]
    pub fn after(&self, node: NodeId) -> Option<NodeId> {
        self.iter().find(|&other| other > node).or_else(|| self.first())
    }

    /// The nodes that are in at least one of the two sets.
    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        let mut union = Self { low: self.low | other.low, high: self.high.clone() };
        other.high.iter().for_each(|&node| _ = union.insert(node));
        union
    }

    /// The nodes that are in this set but not in `other`.
    #[must_use]
    pub fn without(&self, other: &Self) -> Self {
        Self { low: self.low & !other.low, high: self.high_that(other, false) }
    }

    /// The nodes in both sets.
    #[must_use]
    pub fn intersection(&self, other: &Self) -> Self {
        Self { low: self.low & other.low, high: self.high_that(other, true) }
    }

    fn high_that(&self, other: &Self, are_in_other: bool) -> Vec<NodeId> {
        self.high.iter().copied().filter(|&node| other.contains(node) == are_in_other).collect()
    }

    /// Whether every node of this set is also in `other`.
    #[must_use]
    pub fn is_subset(&self, other: &Self) -> bool {
        self.without(other).is_empty()
    }
}

#[derive(Clone)]
struct Nodes<'a> {
    low: u32,
    high: slice::Iter<'a, NodeId>,
}

impl Iterator for Nodes<'_> {
    type Item = NodeId;

    fn next(&mut self) -> Option<NodeId> {
        if self.low == 0 {
            return self.high.next().copied();
        }
        let lowest = self.low.trailing_zeros();
        self.low ^= 1 << lowest;
        Some(NodeId(lowest))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        let len = self.low.count_ones() as usize + self.high.len();
        (len, Some(len))
    }
}

impl DoubleEndedIterator for Nodes<'_> {
    fn next_back(&mut self) -> Option<NodeId> {
        self.high.next_back().copied().or_else(|| {
            let highest = self.low.checked_ilog2()?;
            self.low ^= 1 << highest;
            Some(NodeId(highest))
        })
    }
}

impl ExactSizeIterator for Nodes<'_> {}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::new();
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

impl<const N: usize> From<[u32; N]> for NodeSet {
    fn from(nodes: [u32; N]) -> Self {
        nodes.into_iter().map(NodeId).collect()
    }
}

// The order, the hash and the stored form are those of a sorted list. Saved runs depend on them.

impl PartialOrd for NodeSet {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for NodeSet {
    fn cmp(&self, other: &Self) -> Ordering {
        self.iter().cmp(other.iter())
    }
}

impl Hash for NodeSet {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter().for_each(|node| node.hash(state));
    }
}

impl Serialize for NodeSet {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_newtype_struct("NodeSet", &self.iter().collect::<Vec<_>>())
    }
}

impl<'de> Deserialize<'de> for NodeSet {
    /// Sorts the nodes, because a file written by hand can name them in any order.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<NodeId>::deserialize(deserializer).map(|nodes| nodes.into_iter().collect())
    }
}

impl fmt::Debug for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("NodeSet").field(&self.iter().collect::<Vec<_>>()).finish()
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, node) in self.iter().enumerate() {
            if place > 0 {
                f.write_str(", ")?;
            }
            write!(f, "{node}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_set_of_nodes_behaves_like_a_tree_set() {
        let (mut sets, mut trees, mut dice) = <([NodeSet; 2], [BTreeSet<NodeId>; 2], u64)>::default();
        for _ in 0..5_000 {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let node = NodeId([0, 1, 2, 31, 32, 33, 100, u32::MAX][(dice >> 61) as usize]);
            let (set, tree) = (&mut sets[(dice >> 40 & 1) as usize], &mut trees[(dice >> 40 & 1) as usize]);
            if dice >> 50 & 1 == 0 {
                assert_eq!(set.insert(node), tree.insert(node));
            } else {
                assert_eq!(set.remove(node), tree.remove(&node));
            }
            assert_eq!((set.len(), set.is_empty()), (tree.len(), tree.is_empty()));
            assert!(set.iter().eq(tree.iter().copied()) && set.iter().rev().eq(tree.iter().rev().copied()));
            let ([one, other], [first, second]) = (&sets, &trees);
            assert!(one.union(other).iter().eq(first.union(second).copied()));
            assert!(one.without(other).iter().eq(first.difference(second).copied()));
            assert!(one.intersection(other).iter().eq(first.intersection(second).copied()));
            assert_eq!((one.is_subset(other), one == other), (first.is_subset(second), first == second));
            assert_eq!(one.cmp(other), first.cmp(second));
        }
    }
}
