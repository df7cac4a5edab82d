//! Modulo hashing: the key's hash modulo the number of providers. Even and simple, and the counterexample: when a provider
//! joins or leaves, nearly all keys move.
//!
//! The hash is xxHash, as elsewhere here.

use crate::balancing::fleet::Table;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;
use xxhash_rust::xxh64::xxh64;

/// Modulo hashing.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Modulo {
    #[serde(skip)]
    available: Table<Vec<Index>>,
}

impl Modulo {
    pub fn hash(key: &[u8]) -> u64 {
        xxh64(key, 0)
    }
}

impl Balancer for Modulo {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let available = self.available.of(fleet, || fleet.available().map(|(index, _)| index).collect());
        let remainder = Modulo::hash(request.key).checked_rem(available.len() as u64)?;
        available.get(remainder as usize).copied()
    }
}
