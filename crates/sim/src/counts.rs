//! Ordinal counters for message, record and timer names. Snapshots share their immutable layers, as in an LSM tree.

use super::fingerprint::{Hasher, mix};
use super::name::{CounterKey, Purpose};
use super::payload::Subject;
use super::trace::NodeId;
use crate::sorted::SortedMap;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

mod pages;

use pages::Pages;

/// A packed name. From the highest bit down: purpose, node, peer, kind index and subject.
type Key = u64;

const KIND_BITS: u32 = 12;
const NODE_BITS: u32 = 8;
const SUBJECT_BITS: u32 = 32;
const FNV_PRIME: u64 = 0x100_0000_01b3;

/// A frozen layer is merged with a newer one that has at least a third of its entries. This bounds both the number of
/// layers and how often an entry is copied.
const MERGE_FACTOR: usize = 3;

/// Ordinals by name: sorted frozen layers that snapshots share, and one mutable layer.
#[derive(Clone, Default)]
pub(super) struct Counts {
    kinds: Arc<Vec<&'static str>>,
    /// The oldest and largest first.
    frozen: Vec<Arc<[(Key, u32)]>>,
    open: BTreeMap<Key, u32>,
    /// Replaces the layers in runs with many subjects and no snapshots. Indexed by the key without its subject.
    paged: Option<SortedMap<u32, Pages>>,
    /// Replaces the layers in the model checker, which restores and stores a node's few counters at every step.
    listed: Option<Vec<Listed>>,
}

/// A counter by the hash of its name, whose highest byte is replaced by the node.
pub(super) type Listed = (u64, u32);

impl Counts {
    /// Counters that take about one byte per name, for a run without snapshots.
    pub(crate) fn paged() -> Counts {
        Counts { paged: Some(SortedMap::new()), ..Counts::default() }
    }

    /// The ordinal that the next use of the name will have.
    pub fn next(&self, name: &CounterKey) -> u32 {
        if let Some(listed) = &self.listed {
            return find(listed, hashed(name)).map_or(1, |at| listed[at].1 + 1);
        }
        self.kind(name).and_then(|kind| self.get(key(name, kind))).map_or(1, |count| count + 1)
    }

    /// Increments the name's counter and returns the new ordinal.
    pub fn count(&mut self, name: &CounterKey) -> u32 {
        if let Some(listed) = &mut self.listed {
            let at = find(listed, hashed(name)).unwrap_or_else(|at| {
                listed.insert(at, (hashed(name), 0));
                at
            });
            listed[at].1 += 1;
            return listed[at].1;
        }

        let kind = self.kind_or_new(name);
        let key = key(name, kind);
        if let Some(paged) = &mut self.paged {
            return paged.entry((key >> SUBJECT_BITS) as u32).or_default().count(key as u32);
        }

        let ordinal = self.get(key).map_or(1, |count| count + 1);
        self.open.insert(key, ordinal);
        ordinal
    }

    /// Freezes the mutable layer, so that later clones share it.
    pub(crate) fn freeze(&mut self) {
        let mut layer: Vec<(Key, u32)> = std::mem::take(&mut self.open).into_iter().collect();
        while let Some(older) = self.frozen.pop_if(|older| older.len() <= layer.len() * MERGE_FACTOR) {
            layer = merged(&older, &layer);
        }
        if !layer.is_empty() {
            self.frozen.push(layer.into());
        }
    }

    /// An order-independent hash of all counters.
    pub fn fingerprint(&self) -> u64 {
        let mut all: BTreeMap<Key, u32> = BTreeMap::new();
        let open = self.open.iter().map(|(key, count)| (*key, *count));
        for (key, count) in self.frozen.iter().flat_map(|layer| layer.iter().copied()).chain(open) {
            all.insert(key, count);
        }

        all.into_iter().fold(0, |sum, (key, count)| {
            let kind = (key >> SUBJECT_BITS) as usize & ((1 << KIND_BITS) - 1);
            let mut hasher = Hasher::keyed(4);
            // A kind's index depends on insertion order, so hash its name instead.
            hasher.text(self.kinds[kind]).number(key & !(((1 << KIND_BITS) - 1) << SUBJECT_BITS));
            sum.wrapping_add(mix(hasher.number(u64::from(count)).finish()))
        })
    }

    /// A node's counters, sorted.
    pub fn of(&self, node: NodeId) -> Cow<'_, [Listed]> {
        let node_of = |(key, _): &Listed| NodeId((key >> (u64::BITS - NODE_BITS)) as u8);
        if let Some(listed) = &self.listed {
            let rest = &listed[listed.partition_point(|counter| node_of(counter) < node)..];
            return rest[..rest.partition_point(|counter| node_of(counter) == node)].into();
        }

        let frozen = self.frozen.iter().flat_map(|layer| layer.iter().copied());
        let counts = frozen.chain(self.open.iter().map(|(key, count)| (*key, *count)));
        let listed = counts.map(|(key, count)| (hashed(&self.name(key)), count));
        listed.filter(|counter| node_of(counter) == node).collect::<BTreeMap<_, _>>().into_iter().collect()
    }

    /// Replaces all counters with the results of [`Counts::of`], in the order of their nodes.
    pub fn restore<'a>(&mut self, nodes: impl Iterator<Item = &'a [Listed]>) {
        let listed = self.listed.get_or_insert_default();
        listed.clear();
        nodes.for_each(|counts| listed.extend_from_slice(counts));
    }

    fn name(&self, key: Key) -> CounterKey {
        let subject = key as u32;
        let kind = key >> SUBJECT_BITS;
        let ends = key >> (SUBJECT_BITS + KIND_BITS);
        let purposes = [Purpose::Message, Purpose::Record, Purpose::Timer, Purpose::Disconnect];
        CounterKey {
            purpose: purposes[(ends >> (2 * NODE_BITS)) as usize],
            node: NodeId((ends >> NODE_BITS) as u8),
            peer: NodeId(ends as u8),
            kind: self.kinds[kind as usize & ((1 << KIND_BITS) - 1)],
            subject: Subject(subject),
        }
    }

    fn kind_or_new(&mut self, name: &CounterKey) -> usize {
        self.kind(name).unwrap_or_else(|| {
            Arc::make_mut(&mut self.kinds).push(name.kind);
            self.kinds.len() - 1
        })
    }

    fn kind(&self, name: &CounterKey) -> Option<usize> {
        self.kinds.iter().position(|kind| *kind == name.kind)
    }

    fn get(&self, key: Key) -> Option<u32> {
        if let Some(paged) = &self.paged {
            return paged.get(&((key >> SUBJECT_BITS) as u32))?.get(key as u32);
        }
        let frozen = |layer: &Arc<[(Key, u32)]>| {
            layer.binary_search_by_key(&key, |(key, _)| *key).ok().map(|index| layer[index].1)
        };
        self.open.get(&key).copied().or_else(|| self.frozen.iter().rev().find_map(frozen))
    }
}

fn key(name: &CounterKey, kind: usize) -> Key {
    assert!(kind < 1 << KIND_BITS, "a protocol has fewer than {} kinds of messages", 1 << KIND_BITS);
    let ends = (name.purpose as u64) << (2 * NODE_BITS) | u64::from(name.node.0) << NODE_BITS | u64::from(name.peer.0);
    (ends << KIND_BITS | kind as u64) << SUBJECT_BITS | u64::from(name.subject.0)
}

/// A collision in these 56 bits would make two names share a counter. That changes ordinals, which are not part of an
/// untimed state's identity.
fn hashed(name: &CounterKey) -> u64 {
    let kind = name.kind.bytes().fold(0, |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(FNV_PRIME));
    u64::from(name.node.0) << (u64::BITS - NODE_BITS) | mix(mix(kind) ^ key(name, 0)) >> NODE_BITS
}

fn find(listed: &[Listed], wanted: u64) -> Result<usize, usize> {
    listed.binary_search_by_key(&wanted, |(key, _)| *key)
}

/// Merges two layers. The newer one wins on equal keys.
fn merged(older: &[(Key, u32)], newer: &[(Key, u32)]) -> Vec<(Key, u32)> {
    let mut both = Vec::with_capacity(older.len() + newer.len());
    let mut older = older.iter().peekable();
    let mut newer = newer.iter().peekable();
    while let (Some(old), Some(new)) = (older.peek(), newer.peek()) {
        if old.0 == new.0 {
            older.next();
        } else if old.0 < new.0 {
            both.extend(older.next());
        } else {
            both.extend(newer.next());
        }
    }
    both.extend(older);
    both.extend(newer);
    both
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn name(seed: u32) -> CounterKey {
        let purpose = [Purpose::Message, Purpose::Record, Purpose::Timer, Purpose::Disconnect][seed as usize % 4];
        CounterKey {
            purpose,
            node: NodeId(seed as u8 % 3),
            peer: NodeId(seed as u8 % 5),
            kind: ["vote", "commit"][seed as usize / 4 % 2],
            subject: Subject(seed / 8),
        }
    }

    proptest! {
        /// Layered counters match a plain map wherever the snapshots are taken.
        #[test]
        fn freezing_changes_no_count(steps in proptest::collection::vec(proptest::option::weighted(0.8, 0u32..200), 0..300)) {
            let mut counts = Counts::default();
            let mut plain: BTreeMap<CounterKey, u32> = BTreeMap::new();
            for step in steps {
                let Some(seed) = step else {
                    counts.freeze();
                    continue;
                };
                let expected = plain.entry(name(seed)).or_insert(0);
                *expected += 1;
                prop_assert_eq!(counts.next(&name(seed)), *expected);
                prop_assert_eq!(counts.count(&name(seed)), *expected);
            }
            for seed in 0..200 {
                prop_assert_eq!(counts.next(&name(seed)), plain.get(&name(seed)).map_or(1, |count| count + 1));
            }
        }
    }

    proptest! {
        /// Paged counters match layered ones, including for large subjects and counts.
        #[test]
        fn pages_change_no_count(steps in proptest::collection::vec((0u32..40, 0u32..4), 0..2_000)) {
            let mut paged = Counts::paged();
            let mut plain = Counts::default();
            for (seed, far) in steps {
                let name = CounterKey { subject: Subject([0, 4_095, 5_000_000, u32::MAX][far as usize]), ..name(seed % 4) };
                prop_assert_eq!(paged.next(&name), plain.next(&name));
                prop_assert_eq!(paged.count(&name), plain.count(&name));
            }
        }
    }

    proptest! {
        /// Restored counters go on as the original ones do.
        #[test]
        fn restoring_changes_no_count(seeds in proptest::collection::vec(0u32..60, 0..200)) {
            let mut plain = Counts::default();
            let mut restored = Counts::default();
            for seed in seeds {
                let nodes = [0, 1, 2].map(|node| restored.of(NodeId(node)).into_owned());
                restored.restore(nodes.iter().map(Vec::as_slice));
                prop_assert_eq!(restored.next(&name(seed)), plain.next(&name(seed)));
                prop_assert_eq!(restored.count(&name(seed)), plain.count(&name(seed)));
                prop_assert_eq!(restored.of(name(seed).node), plain.of(name(seed).node));
            }
        }
    }

    #[test]
    fn snapshots_keep_few_layers() {
        let mut counts = Counts::default();
        for round in 0..64u32 {
            for subject in 0..100 {
                counts.count(&name(round * 100 + subject));
            }
            counts.freeze();
            assert!(counts.open.is_empty() && counts.frozen.len() <= 6, "{} layers", counts.frozen.len());
        }
    }
}
