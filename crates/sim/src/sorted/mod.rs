//! Sorted-vector maps and sets, and a type-erased sort, to reduce WebAssembly size.
//!
//! A `BTreeMap` compiles to about a thousand instructions per instantiation, a sorted vector to a few dozen. Use these
//! for small or append-mostly collections, `BTreeMap` for large ones with random inserts, and
//! [`GrowingMap`] for those that are rarely large.

mod growing;

pub use growing::GrowingMap;

use litemap::LiteMap;
use serde::{Serialize, Serializer};
use std::cmp::Ordering;

/// A sorted-vector map that serializes like a `BTreeMap`.
pub type SortedMap<K, V> = LiteMap<K, V>;

/// Builds a map by repeated insertion. For small or sorted input that is faster than sorting, and less code.
pub fn map_of<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> SortedMap<K, V> {
    let mut map = SortedMap::new();
    for (key, value) in pairs {
        map.insert(key, value);
    }
    map
}

/// A sorted-vector set that serializes like a `BTreeSet`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SortedSet<T>(SortedMap<T, ()>);

impl<T> SortedSet<T> {
    pub const fn new() -> SortedSet<T> {
        SortedSet(SortedMap::new())
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.0.keys()
    }

    pub fn first(&self) -> Option<&T> {
        self.0.first().map(|(item, ())| item)
    }

    pub fn last(&self) -> Option<&T> {
        self.0.last().map(|(item, ())| item)
    }
}

impl<T: Ord> SortedSet<T> {
    pub fn contains(&self, item: &T) -> bool {
        self.0.contains_key(item)
    }

    /// Adds an item. Returns whether it was new.
    pub fn insert(&mut self, item: T) -> bool {
        self.0.insert(item, ()).is_none()
    }

    /// Removes an item. Returns whether it was present.
    pub fn remove(&mut self, item: &T) -> bool {
        self.0.remove(item).is_some()
    }

    pub fn retain(&mut self, mut keeps: impl FnMut(&T) -> bool) {
        self.0.retain(|item, ()| keeps(item));
    }

    /// The items that are not in the other set, in order.
    pub fn difference<'a>(&'a self, other: &'a SortedSet<T>) -> impl Iterator<Item = &'a T> {
        self.iter().filter(|item| !other.contains(item))
    }
}

impl<T> Default for SortedSet<T> {
    fn default() -> SortedSet<T> {
        SortedSet::new()
    }
}

impl<T: Ord> FromIterator<T> for SortedSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> SortedSet<T> {
        let mut set = SortedSet::new();
        set.extend(items);
        set
    }
}

impl<T: Ord> Extend<T> for SortedSet<T> {
    /// Inserts one item at a time, for the same reason as [`map_of`].
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.insert(item);
        }
    }
}

impl<T> IntoIterator for SortedSet<T> {
    type Item = T;
    type IntoIter = std::iter::Map<std::vec::IntoIter<(T, ())>, fn((T, ())) -> T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter().map(|(item, ())| item)
    }
}

impl<'a, T> IntoIterator for &'a SortedSet<T> {
    type Item = &'a T;
    type IntoIter = std::iter::Map<std::slice::Iter<'a, (T, ())>, fn(&'a (T, ())) -> &'a T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.as_slice().iter().map(|(item, ())| item)
    }
}

impl<T: Serialize> Serialize for SortedSet<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self)
    }
}

/// A stable sort like [`slice::sort_by`]. It sorts indices, so the algorithm is compiled once rather than per item
/// type.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    if items.len() < 2 {
        return;
    }

    let mut from = order(items.len(), &|one, other| compare(&items[one], &items[other]));
    for first in 0..items.len() {
        // Apply one cycle of the permutation, marking each visited index as a fixed point.
        let mut index = first;
        loop {
            let next = std::mem::replace(&mut from[index], index);
            if next == first {
                break;
            }
            items.swap(index, next);
            index = next;
        }
    }
}

/// Sorts by a key; see [`sort_by`].
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |one, other| key(one).cmp(&key(other)));
}

/// The permutation that sorts `count` items.
fn order(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..count).collect();
    indices.sort_by(|one, other| compare(*one, *other));
    indices
}

#[cfg(test)]
mod tests {
    use super::*;
    use postcard::to_allocvec as bytes;
    use proptest::prelude::*;
    use std::collections::{BTreeMap, BTreeSet};

    proptest! {
        #[test]
        fn sort_matches_the_standard_library(items: Vec<(u8, u32)>) {
            let mut ours = items.clone();
            let mut theirs = items;
            sort_by_key(&mut ours, |item| item.0);
            theirs.sort_by_key(|item| item.0);
            prop_assert_eq!(ours, theirs);
        }

        #[test]
        fn a_sorted_set_is_and_serializes_as_a_tree_set(steps: Vec<(bool, u8)>, others: BTreeSet<u8>) {
            let mut flat = SortedSet::new();
            let mut tree = BTreeSet::new();
            for (inserts, item) in steps {
                if inserts {
                    prop_assert_eq!(flat.insert(item), tree.insert(item));
                } else {
                    prop_assert_eq!(flat.remove(&item), tree.remove(&item));
                }
                prop_assert!(flat.iter().eq(&tree));
                prop_assert_eq!((flat.first(), flat.last(), flat.len()), (tree.first(), tree.last(), tree.len()));
            }
            let flat_others: SortedSet<u8> = others.iter().rev().copied().collect();
            prop_assert!(flat.difference(&flat_others).eq(tree.difference(&others)));
            prop_assert_eq!(bytes(&flat), bytes(&tree));
            flat.retain(|item| item % 2 == 0);
            tree.retain(|item| item % 2 == 0);
            prop_assert!(flat.into_iter().eq(tree));
        }

        #[test]
        fn a_sorted_map_serializes_as_a_tree_map(entries: Vec<(u8, u32)>) {
            let flat: SortedMap<u8, u32> = entries.iter().copied().collect();
            let tree: BTreeMap<u8, u32> = entries.into_iter().collect();
            prop_assert_eq!(bytes(&flat), bytes(&tree));
        }
    }
}
