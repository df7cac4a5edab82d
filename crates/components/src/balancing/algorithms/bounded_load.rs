//! Consistent hashing with bounded loads: a key goes to its owner on the ring or, if that is at capacity, to the next
//! provider that is not.
//!
//! Capacity is c times the average load, including the new request, rounded up. Total capacity exceeds the load, so
//! some provider always has room. A small c favours balance, a large one key affinity.
//!
//! Sources: V. Mirrokni, M. Thorup, M. Zadimoghaddam, *Consistent Hashing with Bounded Loads*, SODA 2018. Capacity is
//! proportional to weight, as with HAProxy's `hash-balance-factor`. The ring is Envoy's, but Envoy itself uses random
//! jumps instead of linear probing.

use super::EnvoyRing;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Provider, Request, Ring};
use serde::Serialize;
use xxhash_rust::xxh64::xxh64;

/// A hash ring with a capacity per provider.
#[derive(Clone, Debug, Serialize)]
pub struct BoundedLoad {
    ring: EnvoyRing,
    factor_hundredths: u32,
}

impl BoundedLoad {
    pub fn new(ring_size: u32, factor_hundredths: u32) -> BoundedLoad {
        BoundedLoad { ring: EnvoyRing::new(ring_size), factor_hundredths: factor_hundredths.max(100) }
    }
}

/// A provider's capacity, given `in_flight` requests in total:
/// c · in_flight · weight / total weight, rounded up.
pub fn capacity(factor_hundredths: u32, in_flight: u64, weight: u32, total_weight: u64) -> u64 {
    let most = u128::from(factor_hundredths) * u128::from(in_flight) * u128::from(weight);
    most.div_ceil(100 * u128::from(total_weight.max(1))) as u64
}

/// The load bounds, including the new request.
struct Bounds {
    factor_hundredths: u32,
    in_flight: u64,
    total_weight: u64,
}

impl Bounds {
    fn of(factor_hundredths: u32, fleet: &Fleet) -> Bounds {
        let in_flight = 1 + fleet.available().map(|(_, provider)| u64::from(provider.in_flight)).sum::<u64>();
        let total_weight = fleet.available().map(|(_, provider)| u64::from(provider.weight)).sum();
        Bounds { factor_hundredths, in_flight, total_weight }
    }

    fn has_room(&self, provider: &Provider) -> bool {
        let most = capacity(self.factor_hundredths, self.in_flight, provider.weight, self.total_weight);
        u64::from(provider.in_flight) < most
    }
}

impl Balancer for BoundedLoad {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay, Guarantee::BoundedLoad]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let bounds = Bounds::of(self.factor_hundredths, fleet);
        let mut walk = self.ring.ring(fleet).walk(xxh64(request.key, 0));
        walk.find(|index| bounds.has_room(&fleet.providers()[usize::from(*index)]))
    }

    fn ring(&mut self, fleet: &Fleet) -> Option<&Ring> {
        Some(self.ring.ring(fleet))
    }

    fn position(&self, key: &[u8]) -> Option<u64> {
        self.ring.position(key)
    }

    fn is_full(&self, provider: Index, fleet: &Fleet) -> bool {
        let bounds = Bounds::of(self.factor_hundredths, fleet);
        fleet.get(provider).is_some_and(|provider| !bounds.has_room(provider))
    }
}
