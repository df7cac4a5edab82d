//! Rendezvous (highest random weight) hashing: each provider is hashed with the key, and the highest hash wins. Even
//! and stateless, and a removal moves only that provider's keys, but each pick is O(n).
//!
//! Source: D. Thaler, C. Ravishankar, *Using Name-Based Mappings to Increase Hit Rates*, IEEE/ACM Transactions on Networking,
//! 1998. They leave the hash open; here it is xxHash of the key, seeded with the xxHash of the provider's name.

use crate::balancing::fleet::Table;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;
use xxhash_rust::xxh64::xxh64;

/// Highest random weight.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Rendezvous {
    #[serde(skip)]
    seeds: Table<Vec<(Index, u64)>>,
}

impl Balancer for Rendezvous {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let seeds = self.seeds.of(fleet, || {
            fleet.available().map(|(index, provider)| (index, xxh64(provider.name.as_bytes(), 0))).collect()
        });
        // On a tie, `max_by_key` returns the last: negligible with 64 bits, but deterministic.
        seeds.iter().max_by_key(|(_, seed)| xxh64(request.key, *seed)).map(|(index, _)| *index)
    }
}
