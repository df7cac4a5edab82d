//! Jump consistent hash: no table, an even distribution, and a new bucket takes 1/(n + 1) of the keys. Buckets are
//! numbered consecutively, so only the last can be removed without remapping other keys.
//!
//! Source: J. Lamping, E. Veach, *A Fast, Minimal Memory, Consistent Hash Algorithm*, 2014. Its `double` arithmetic is
//! emulated in integers. The buckets are the available providers, in order. The algorithm takes an integer, so keys
//! are hashed with xxHash first.

use crate::balancing::fleet::Table;
use crate::balancing::rounding::Double;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;
use xxhash_rust::xxh64::xxh64;

/// The multiplier of its linear congruential generator.
const MULTIPLIER: u64 = 2_862_933_555_777_941_757;

/// The key's bucket; 0 if there are no buckets.
pub fn jump(mut key: u64, buckets: u32) -> u32 {
    let mut bucket = 0;
    let mut next = 0;
    while next < u64::from(buckets) {
        bucket = next;
        key = key.wrapping_mul(MULTIPLIER).wrapping_add(1);
        let ratio = Double::of(1 << 31).over(Double::of((key >> 33) + 1));
        next = Double::of(bucket + 1).times(ratio).floor();
    }
    bucket as u32
}

/// Jump consistent hash over a fleet.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Jump {
    #[serde(skip)]
    buckets: Table<Vec<Index>>,
}

impl Balancer for Jump {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let buckets = self.buckets.of(fleet, || fleet.available().map(|(index, _)| index).collect());
        buckets.get(jump(xxh64(request.key, 0), buckets.len() as u32) as usize).copied()
    }
}
