//! The configurations from which no linearization exists. Forgetting one costs time, never correctness.

use super::pool::Used;
use crate::IdMap;
use std::hash::Hash;

/// The first capacity: 7/8 of a power of two, which fills a hash table exactly.
const CAPACITY_MIN: usize = 56;
/// From this capacity on, a full table forgets the dead ends that are more than [`NEARBY`] steps from the search.
const CAPACITY_TO_FORGET: usize = 1 << 15;
const NEARBY: u32 = 1 << 11;

#[derive(PartialEq, Eq, Hash)]
struct Key<S> {
    linearized: [u64; 2],
    state: S,
    /// Tells apart dead ends that have used different indeterminate operations.
    ordinal: u32,
}

pub struct DeadEnd {
    pub used: Used,
    /// The earliest response step of an operation that is not linearized.
    pub due: u32,
    pub heap_bytes: u32,
}

pub struct DeadEnds<S> {
    table: IdMap<Key<S>, DeadEnd>,
    capacity: usize,
    heap_bytes: usize,
    keeps_all: bool,
}

impl<S: Clone + Eq + Hash> DeadEnds<S> {
    pub fn new(keeps_all: bool) -> DeadEnds<S> {
        DeadEnds { table: IdMap::default(), capacity: 0, heap_bytes: 0, keeps_all }
    }

    pub fn clear(&mut self) {
        *self = DeadEnds::new(self.keeps_all);
    }

    pub fn bytes(&self) -> usize {
        Self::table_bytes(self.capacity) + self.heap_bytes
    }

    /// Whether a dead end with these completed operations and this state satisfies a condition.
    pub fn any(&self, linearized: [u64; 2], state: &S, mut condition: impl FnMut(Used) -> bool) -> bool {
        let mut key = Key { linearized, state: state.clone(), ordinal: 0 };
        while let Some(dead_end) = self.table.get(&key) {
            if condition(dead_end.used) {
                return true;
            }
            key.ordinal += 1;
        }
        false
    }

    /// Returns whether there was enough memory.
    pub fn insert(&mut self, linearized: [u64; 2], state: S, dead_end: DeadEnd, bytes_max: usize) -> bool {
        if self.table.len() == self.capacity && !self.make_room(dead_end.due, bytes_max) {
            return false;
        }
        let mut key = Key { linearized, state, ordinal: 0 };
        while self.table.contains_key(&key) {
            key.ordinal += 1;
        }
        self.heap_bytes += dead_end.heap_bytes as usize;
        self.table.insert(key, dead_end);
        true
    }

    /// Moves the dead ends worth keeping to a table that is at most half full.
    fn make_room(&mut self, due: u32, bytes_max: usize) -> bool {
        let keeps_all = self.keeps_all || self.capacity < CAPACITY_TO_FORGET;
        let is_kept = |dead_end: &DeadEnd| keeps_all || dead_end.due.abs_diff(due) <= NEARBY;
        let kept = self.table.values().filter(|dead_end| is_kept(dead_end)).count();
        let capacity = if kept > self.capacity / 2 { 2 * self.capacity } else { self.capacity.max(CAPACITY_MIN) };

        let mut table = IdMap::default();
        if self.bytes().saturating_add(Self::table_bytes(capacity)) > bytes_max || table.try_reserve(capacity).is_err()
        {
            return false;
        }

        table.extend(self.table.drain().filter(|(_, dead_end)| is_kept(dead_end)));
        self.heap_bytes = table.values().map(|dead_end: &DeadEnd| dead_end.heap_bytes as usize).sum();
        self.table = table;
        self.capacity = capacity;
        true
    }

    /// A bucket has one control byte.
    fn table_bytes(capacity: usize) -> usize {
        (capacity / 7 * 8).saturating_mul(size_of::<(Key<S>, DeadEnd)>() + 1)
    }
}
