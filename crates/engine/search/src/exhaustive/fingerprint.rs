//! Fingerprints: 64-bit hashes of values. They can treat the nodes as if they had other names.
//!
//! Two states that differ only in the names of the nodes behave in the same way. To find such states, each
//! part of a state gets one fingerprint for every allowed [`Renaming`]. The values themselves do not change.
//! A fingerprint is made by a serialiser that writes nothing and only hashes its input. It recognises the
//! name of a node (a [`NodeId`]), and sets of nodes, because their order must not matter.
//!
//! The hash function is similar to [`recraft_sim::hash`]. It is the same on every machine, and it is not safe
//! against attackers.

mod serializer;

use recraft_protocol::types::NodeId;
use serde::Serialize;

use serializer::Mixer;

/// New names for nodes. Nodes that are not in it keep their names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renaming {
    /// The new names, by old name. Nodes beyond the end keep their names.
    names: Vec<u32>,
}

impl Renaming {
    #[must_use]
    pub const fn none() -> Self {
        Self { names: Vec::new() }
    }

    /// Gives the nodes of `from` the names of the nodes of `to`, in this order.
    #[must_use]
    pub fn of(from: &[NodeId], to: &[NodeId]) -> Self {
        let longest = from.iter().map(|node| node.0 + 1).max().unwrap_or(0);
        let mut names: Vec<u32> = (0..longest).collect();
        for (old, new) in from.iter().zip(to) {
            names[old.0 as usize] = new.0;
        }
        Self { names }
    }

    fn name(&self, node: u32) -> u32 {
        self.names.get(node as usize).copied().unwrap_or(node)
    }
}

/// The fingerprint of `value` with the names of `renaming`. `kind` separates different kinds of values that
/// look the same when they are written.
#[must_use]
pub fn fingerprint(kind: u8, value: &impl Serialize, renaming: &Renaming) -> u64 {
    let mut mixer = Mixer::new(renaming, u64::from(kind));
    // This cannot fail, because the serialiser does not write anything.
    let _ = value.serialize(&mut mixer);
    mixer.finish()
}

/// Mixes a number so that each of its bits affects all bits of the result.
#[must_use]
pub const fn scramble(word: u64) -> u64 {
    let mut z = word.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// All orders of `items`, starting with the given order. For `n` items, there are `n!` orders.
#[must_use]
pub fn permutations(items: &[NodeId]) -> Vec<Vec<NodeId>> {
    let Some((&first, rest)) = items.split_first() else { return vec![Vec::new()] };
    let mut all = Vec::new();
    for place in 0..items.len() {
        for order in permutations(rest) {
            let mut order = order;
            order.insert(place, first);
            all.push(order);
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_protocol::types::{ClusterId, NodeSet};
    use std::collections::BTreeMap;

    fn swap() -> Renaming {
        Renaming::of(&[NodeId(1), NodeId(2)], &[NodeId(2), NodeId(1)])
    }

    #[test]
    fn a_renaming_gives_the_fingerprint_of_the_renamed_value() {
        let one = (NodeId(1), NodeSet::from([1, 3]), BTreeMap::from([(NodeId(1), 7u32), (NodeId(2), 8)]));
        let other = (NodeId(2), NodeSet::from([2, 3]), BTreeMap::from([(NodeId(2), 7u32), (NodeId(1), 8)]));
        assert_eq!(fingerprint(0, &one, &swap()), fingerprint(0, &other, &Renaming::none()));
        assert_ne!(fingerprint(0, &one, &Renaming::none()), fingerprint(0, &other, &Renaming::none()));
    }

    #[test]
    fn only_nodes_are_renamed() {
        let value = (ClusterId(1), 1u32, [1u64, 2]);
        assert_eq!(fingerprint(0, &value, &swap()), fingerprint(0, &value, &Renaming::none()));
    }

    #[test]
    fn different_values_have_different_fingerprints() {
        let plain = |value: &dyn Fn(&Renaming) -> u64| value(&Renaming::none());
        let prints = [
            plain(&|names| fingerprint(0, &Some(0u32), names)),
            plain(&|names| fingerprint(0, &None::<u32>, names)),
            plain(&|names| fingerprint(1, &None::<u32>, names)),
            plain(&|names| fingerprint(0, &vec![1u32, 2], names)),
            plain(&|names| fingerprint(0, &vec![2u32, 1], names)),
            plain(&|names| fingerprint(0, &("ab", "c"), names)),
            plain(&|names| fingerprint(0, &("a", "bc"), names)),
            plain(&|names| fingerprint(0, &BTreeMap::from([(1u32, 2u32)]), names)),
            plain(&|names| fingerprint(0, &BTreeMap::from([(2u32, 1u32)]), names)),
        ];
        let different: std::collections::BTreeSet<u64> = prints.into_iter().collect();
        assert_eq!(different.len(), prints.len());
    }

    #[test]
    fn permutations_are_complete_and_start_with_the_original_order() {
        let nodes = [NodeId(1), NodeId(2), NodeId(3), NodeId(4)];
        let mut all = permutations(&nodes);
        assert_eq!((all.len(), &all[0][..]), (24, &nodes[..]));
        all.sort();
        all.dedup();
        assert_eq!(all.len(), 24);
    }
}
