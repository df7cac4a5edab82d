//! Values that cache their hash. A search hashes every state, and few nodes change from one to the next.

use std::ops::{Deref, DerefMut};
use std::sync::atomic::{AtomicU64, Ordering};

/// Marks a hash that is not cached.
const UNKNOWN: u64 = 0;

/// A value whose hash is kept until it is borrowed mutably.
pub(super) struct Hashed<T> {
    value: T,
    hash: AtomicU64,
}

impl<T> Hashed<T> {
    pub fn new(value: T) -> Hashed<T> {
        Hashed { value, hash: UNKNOWN.into() }
    }

    /// `compute` returns the hash, and whether it may be reused until the value changes.
    pub fn cached_hash(&self, compute: impl FnOnce() -> (u64, bool)) -> u64 {
        let cached = self.hash.load(Ordering::Relaxed);
        if cached != UNKNOWN {
            debug_assert_eq!(cached, compute().0, "the cached hash is stale");
            return cached;
        }
        let (hash, is_stable) = compute();
        if is_stable {
            self.hash.store(hash, Ordering::Relaxed);
        }
        hash
    }

    /// For a change to something else that the hash covers.
    pub fn forget_hash(&mut self) {
        *self.hash.get_mut() = UNKNOWN;
    }
}

impl<T: Clone> Clone for Hashed<T> {
    fn clone(&self) -> Hashed<T> {
        Hashed { value: self.value.clone(), hash: self.hash.load(Ordering::Relaxed).into() }
    }
}

impl<T> Deref for Hashed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl<T> DerefMut for Hashed<T> {
    fn deref_mut(&mut self) -> &mut T {
        self.forget_hash();
        &mut self.value
    }
}
