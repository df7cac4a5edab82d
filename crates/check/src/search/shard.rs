//! Sharding of visited states by fingerprint. Threads on different shards never contend, and each shard receives states
//! in sequential order, so results are deterministic.

use super::Model;
use super::expand::{Arrival, Next};
use super::parent_log::ParentLog;
use super::visited::{Found, VisitedSet};

/// Bounds on the shard bits: [`VisitedSet`] takes at most 62 of a fingerprint's 64.
const SHARD_BITS_MIN: u32 = 2;
const SHARD_BITS_MAX: u32 = 5;
/// Bits of a state's index in its shard; one bit of 32 is left for a flag.
const INDEX_BITS: u32 = 31 - SHARD_BITS_MAX;
/// A shard is full with this many indices left, which is more than one batch can use.
const INDICES_LEFT_MIN: u32 = 1 << 22;

/// Maps fingerprints to shards by their low bits.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sharding {
    bits: u32,
}

/// A state's shard and its index there, in 31 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct StateId(pub u32);

impl StateId {
    pub fn new(shard: usize, index: u32) -> StateId {
        StateId((shard as u32) << INDEX_BITS | index)
    }

    pub fn shard(self) -> usize {
        (self.0 >> INDEX_BITS) as usize
    }

    pub fn index(self) -> u32 {
        self.0 & ((1 << INDEX_BITS) - 1)
    }
}

impl Sharding {
    /// Two to the power of `bits` shards, from 4 to 32.
    pub fn new(bits: u32) -> Sharding {
        Sharding { bits: bits.clamp(SHARD_BITS_MIN, SHARD_BITS_MAX) }
    }

    pub fn count(self) -> usize {
        1 << self.bits
    }

    /// Creates empty shards. If `compares`, full states are compared; if `numbered`, visited states' indices are kept.
    pub fn shards<S>(self, fingerprint_bits: u32, compares: bool, numbered: bool) -> Vec<Shard<S>> {
        let shard = |position| Shard {
            sharding: self,
            visited: VisitedSet::new(fingerprint_bits.saturating_sub(self.bits), compares || numbered)
                .staggered(position, self.count()),
            parent_log: ParentLog::default(),
            len: 0,
            states: Vec::new(),
            compares,
            state_bytes: 0,
        };
        (0..self.count()).map(shard).collect()
    }

    /// The shard of the states with this fingerprint.
    pub fn of(self, fingerprint: u64) -> usize {
        fingerprint as usize & (self.count() - 1)
    }

    /// The fingerprint without its shard bits.
    fn rest(self, fingerprint: u64) -> u64 {
        fingerprint >> self.bits
    }
}

/// The visited states of one shard.
pub(super) struct Shard<S> {
    sharding: Sharding,
    visited: VisitedSet,
    parent_log: ParentLog,
    len: u32,
    /// Every state, if full states are compared.
    states: Vec<S>,
    compares: bool,
    /// Heap bytes owned by the stored states.
    state_bytes: u64,
}

impl<S: Clone + Eq> Shard<S> {
    /// Inserts a state. Returns whether it is new, and its index if indices are kept. Calls `next` only if full states
    /// are compared.
    pub fn insert<'a, M: Model<State = S> + 'a>(
        &mut self,
        model: &M,
        Arrival { fingerprint, parent, action }: Arrival,
        next: impl Fn() -> &'a Next<M>,
    ) -> (bool, u32) {
        let number = self.len;
        let compares = self.compares;
        let states = &self.states;

        // Equal states have the same successors, so each is expanded once. Unless full states are compared, a
        // fingerprint collision hides a state and whatever only it leads to; the report bounds that probability.
        let same = |known: u32| {
            let is_same = |state| model.is_same(&states[known as usize], state);
            !compares || matches!(next(), Next::Made(state) if is_same(state))
        };
        if let Found::Known(known) = self.visited.insert(self.sharding.rest(fingerprint), number, same) {
            return (false, known);
        }

        self.len += 1;
        self.parent_log.push(parent, action);
        if compares && let Next::Made(state) = next() {
            let state = model.packed(S::clone(state));
            self.state_bytes += model.state_bytes(&state) as u64;
            self.states.push(state);
        }
        (true, number)
    }
}

impl<S> Shard<S> {
    /// Brings the fingerprint's slot into the cache.
    pub fn prefetch(&self, fingerprint: u64) -> u8 {
        self.visited.prefetch(self.sharding.rest(fingerprint))
    }

    /// Drops the last state. Only valid once the search is over.
    pub(crate) fn forget_last(&mut self) {
        self.len -= 1;
    }

    /// The parent's BFS position (none for an initial state) and the action's index.
    pub fn reached_by(&self, index: u32) -> (Option<u32>, u16) {
        let (parent, action) = self.parent_log.get(index);
        (parent.checked_sub(1), action)
    }

    pub(crate) fn parent_log(&self) -> &ParentLog {
        &self.parent_log
    }

    pub fn len(&self) -> u32 {
        self.len
    }

    /// Whether another batch could exhaust its indices.
    pub fn is_full(&self) -> bool {
        self.len >= (1 << INDEX_BITS) - INDICES_LEFT_MIN
    }

    /// Current memory use, and the extra needed for imminent growth.
    pub fn bytes(&self) -> (u64, u64) {
        let states = (self.states.capacity() * size_of::<S>()) as u64 + self.state_bytes;
        (self.visited.bytes() + self.parent_log.bytes() + states, self.visited.growth_bytes())
    }
}
