//! A map that usually has a few entries, but may have a backlog of thousands.

use super::SortedMap;
use serde::ser::{Serialize, SerializeMap, Serializer};
use std::collections::BTreeMap;

/// Up to this length, moving a vector's entries is cheaper than a tree's nodes.
const SMALL_MAX: usize = 64;

/// A sorted vector while it is small, which the model checker clones and stores cheaply, and a `BTreeMap` beyond that.
/// It compares and serializes alike in both forms.
#[derive(Clone, Debug)]
pub struct GrowingMap<K, V> {
    /// At least one of the two is empty.
    small: SortedMap<K, V>,
    large: BTreeMap<K, V>,
}

impl<K, V> GrowingMap<K, V> {
    pub const fn new() -> GrowingMap<K, V> {
        GrowingMap { small: SortedMap::new(), large: BTreeMap::new() }
    }

    pub fn len(&self) -> usize {
        self.small.len() + self.large.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        self.small.iter().chain(&self.large)
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        self.small.iter_mut().chain(&mut self.large)
    }
}

impl<K: Ord, V> GrowingMap<K, V> {
    pub fn get(&self, key: &K) -> Option<&V> {
        self.small.get(key).or_else(|| self.large.get(key))
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.small.get_mut(key).or_else(|| self.large.get_mut(key))
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    /// The first key that is not less than this one.
    pub fn key_from(&self, key: &K) -> Option<&K> {
        self.small.keys().find(|own| *own >= key).or_else(|| Some(self.large.range(key..).next()?.0))
    }

    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        if self.small.len() == SMALL_MAX {
            self.large.extend(std::mem::take(&mut self.small));
        }
        if self.large.is_empty() { self.small.insert(key, value) } else { self.large.insert(key, value) }
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        self.small.remove(key).or_else(|| self.large.remove(key))
    }
}

impl<K, V> Default for GrowingMap<K, V> {
    fn default() -> GrowingMap<K, V> {
        GrowingMap::new()
    }
}

impl<K: PartialEq, V: PartialEq> PartialEq for GrowingMap<K, V> {
    fn eq(&self, other: &GrowingMap<K, V>) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for GrowingMap<K, V> {}

impl<K: Serialize, V: Serialize> Serialize for GrowingMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.len()))?;
        self.iter().try_for_each(|(key, value)| map.serialize_entry(key, value))?;
        map.end()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use postcard::to_allocvec as bytes;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn it_is_a_tree_map_on_both_sides_of_its_threshold(steps in prop::collection::vec((0..4u8, any::<u8>()), 0..300)) {
            let mut ours = GrowingMap::new();
            let mut tree = BTreeMap::new();
            for (step, key) in steps {
                match step {
                    0 => prop_assert_eq!(ours.remove(&key), tree.remove(&key)),
                    value => prop_assert_eq!(ours.insert(key, value), tree.insert(key, value)),
                }
                prop_assert_eq!(ours.get(&key), tree.get(&key));
                prop_assert_eq!(ours.key_from(&key), tree.keys().find(|own| **own >= key));
            }
            prop_assert!(ours.iter().eq(&tree));
            prop_assert_eq!(bytes(&ours), bytes(&tree));
        }
    }
}
