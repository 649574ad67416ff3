//! A map and a set for few items, stored as sorted lists.
//!
//! A node looks up peers, clients, clusters and keys for each message, and there are few of them. For few
//! items, a sorted list is faster than a tree, cheaper to copy, and needs much less code.
//!
//! To insert an item, the list must move all items after it. So do not use these types for many items that
//! arrive in random order.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::borrow::Borrow;
use core::ops::Index;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::types::NodeId;

/// A map whose pairs are sorted by their keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table<K, V> {
    pairs: Vec<(K, V)>,
}

impl<K, V> Default for Table<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K, V> Table<K, V> {
    /// Creates an empty map.
    #[must_use]
    pub const fn new() -> Self {
        Self { pairs: Vec::new() }
    }

    /// The number of pairs.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Whether the map is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// The pairs, sorted by their keys.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(key, value)| (key, value))
    }

    /// The keys, in order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(key, _)| key)
    }

    /// The values, sorted by their keys.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(_, value)| value)
    }

    /// Mutable references to the values, sorted by their keys.
    pub fn values_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut V> + ExactSizeIterator {
        self.pairs.iter_mut().map(|(_, value)| value)
    }

    /// The pairs with mutable references to their values, sorted by their keys.
    pub fn iter_mut(&mut self) -> impl DoubleEndedIterator<Item = (&K, &mut V)> + ExactSizeIterator {
        self.pairs.iter_mut().map(|(key, value)| (&*key, value))
    }

    /// The pair at a position in the order, counted from 0.
    #[must_use]
    pub fn nth(&self, place: usize) -> Option<(&K, &V)> {
        self.pairs.get(place).map(|(key, value)| (key, value))
    }

    /// Keeps only the pairs for which `wanted` returns true.
    pub fn retain(&mut self, mut wanted: impl FnMut(&K, &mut V) -> bool) {
        self.pairs.retain_mut(|(key, value)| wanted(key, value));
    }

    /// Removes all pairs.
    pub fn clear(&mut self) {
        self.pairs.clear();
    }
}

impl<K: Ord, V> Table<K, V> {
    fn place<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        self.pairs.binary_search_by(|(other, _)| other.borrow().cmp(key))
    }

    /// The value of `key`, or `None`.
    #[must_use]
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.place(key).ok().map(|place| &self.pairs[place].1)
    }

    /// A mutable reference to the value of `key`, or `None`.
    #[must_use]
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        self.place(key).ok().map(|place| &mut self.pairs[place].1)
    }

    /// Whether the map contains `key`.
    #[must_use]
    #[inline]
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        !self.is_empty() && self.place(key).is_ok()
    }

    /// Sets the value of `key`. Returns the old value, if there was one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.place(&key) {
            Ok(place) => Some(core::mem::replace(&mut self.pairs[place].1, value)),
            Err(place) => {
                self.pairs.insert(place, (key, value));
                None
            }
        }
    }

    /// A mutable reference to the value of `key`. If there is no value yet, it first inserts the result of
    /// `make`.
    pub fn or_insert_with(&mut self, key: K, make: impl FnOnce() -> V) -> &mut V {
        let place = match self.place(&key) {
            Ok(place) => place,
            Err(place) => {
                self.pairs.insert(place, (key, make()));
                place
            }
        };
        &mut self.pairs[place].1
    }

    /// Removes `key` and returns its value, if there was one.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        self.place(key).ok().map(|place| self.pairs.remove(place).1)
    }
}

impl<V> Table<NodeId, V> {
    /// The same as [`Self::get`].
    #[deprecated(note = "use `get`")]
    pub fn of_node(&self, node: NodeId) -> Option<&V> {
        self.get(&node)
    }

    /// The same as [`Self::get_mut`].
    #[deprecated(note = "use `get_mut`")]
    pub fn of_node_mut(&mut self, node: NodeId) -> Option<&mut V> {
        self.get_mut(&node)
    }
}

impl<K: Ord, V: Default> Table<K, V> {
    /// A mutable reference to the value of `key`. If there is no value yet, it first inserts the default.
    pub fn or_default(&mut self, key: K) -> &mut V {
        self.or_insert_with(key, V::default)
    }
}

impl<K, V> IntoIterator for Table<K, V> {
    type Item = (K, V);
    type IntoIter = alloc::vec::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.pairs.into_iter()
    }
}

impl<K: Ord + Borrow<Q>, V, Q: Ord + ?Sized> Index<&Q> for Table<K, V> {
    type Output = V;

    /// The value of `key`.
    ///
    /// # Panics
    /// If the map does not contain the key, which is a programming error.
    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the key is there")
    }
}

impl<K: Ord, V> Extend<(K, V)> for Table<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, pairs: I) {
        for (key, value) in pairs {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for Table<K, V> {
    /// If several pairs have the same key, the last one wins.
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let mut table = Self::new();
        table.extend(pairs);
        table
    }
}

impl<K: Serialize, V: Serialize> Serialize for Table<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl<'de, K: Deserialize<'de> + Ord, V: Deserialize<'de>> Deserialize<'de> for Table<K, V> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        BTreeMap::deserialize(deserializer).map(|pairs| pairs.into_iter().collect())
    }
}

/// A set of few items, stored as a sorted list.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SmallSet<T> {
    items: Table<T, ()>,
}

impl<T> Default for SmallSet<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T> SmallSet<T> {
    /// Creates an empty set.
    #[must_use]
    pub const fn new() -> Self {
        Self { items: Table::new() }
    }

    /// The number of items.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.items.len()
    }

    /// Whether the set is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// The items, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        self.items.keys()
    }

    /// The smallest item, or `None` if the set is empty.
    #[must_use]
    pub fn first(&self) -> Option<&T> {
        self.items.nth(0).map(|(item, ())| item)
    }

    /// Converts the set into a sorted list.
    #[must_use]
    pub fn into_vec(self) -> Vec<T> {
        self.items.into_iter().map(|(item, ())| item).collect()
    }

    /// Keeps only the items for which `wanted` returns true.
    pub fn retain(&mut self, mut wanted: impl FnMut(&T) -> bool) {
        self.items.retain(|item, ()| wanted(item));
    }

    /// Removes all items.
    pub fn clear(&mut self) {
        self.items.clear();
    }
}

impl<T: Ord> SmallSet<T> {
    /// Whether the set contains `item`.
    #[must_use]
    pub fn contains<Q: Ord + ?Sized>(&self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.items.contains_key(item)
    }

    /// Adds an item. Returns whether it is new.
    pub fn insert(&mut self, item: T) -> bool {
        self.items.insert(item, ()).is_none()
    }

    /// Removes an item. Returns whether it was in the set.
    pub fn remove(&mut self, item: &T) -> bool {
        self.items.remove(item).is_some()
    }
}

impl<T: Ord> Extend<T> for SmallSet<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.insert(item);
        }
    }
}

impl<T: Ord> FromIterator<T> for SmallSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut set = Self::new();
        set.extend(items);
        set
    }
}

impl<T: Serialize> Serialize for SmallSet<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_table_behaves_like_a_tree_map() {
        let (mut table, mut tree, mut dice) = (Table::new(), BTreeMap::new(), 7_u64);
        for value in 0..2_000 {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let key = dice >> 58;
            match dice >> 30 & 3 {
                0 => assert_eq!(table.remove(&key), tree.remove(&key)),
                1 => assert_eq!(*table.or_insert_with(key, || value), *tree.entry(key).or_insert(value)),
                _ => assert_eq!(table.insert(key, value), tree.insert(key, value)),
            }
            assert!(table.iter().eq(tree.iter()) && table.len() == tree.len());
            assert_eq!(
                (table.get(&key), table.contains_key(&key)),
                (tree.get(&key), tree.contains_key(&key))
            );
        }
        assert_eq!(tree.into_iter().collect::<Table<_, _>>(), table);
    }

    #[test]
    fn a_small_set_behaves_like_a_tree_set() {
        let (mut set, mut tree, mut dice) = (SmallSet::new(), BTreeSet::new(), 9_u64);
        for _ in 0..2_000 {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let item = dice >> 58;
            if dice >> 30 & 1 == 0 {
                assert_eq!(set.remove(&item), tree.remove(&item));
            } else {
                assert_eq!(set.insert(item), tree.insert(item));
            }
            assert!(set.iter().eq(tree.iter()) && set.first() == tree.first() && set.len() == tree.len());
            assert_eq!(set.contains(&item), tree.contains(&item));
        }
        set.retain(|item| item % 2 == 0);
        assert!(set.iter().eq(tree.iter().filter(|item| *item % 2 == 0)));
        assert!(set.clone().into_vec().iter().eq(set.iter()));
    }
}
