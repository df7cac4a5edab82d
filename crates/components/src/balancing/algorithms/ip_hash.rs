//! nginx's IP hash: session affinity by client address. Only the first three bytes of an IPv4 address are hashed, so
//! all clients in one /24, or behind one NAT, go to the same server.
//!
//! Source: nginx, `ngx_http_upstream_ip_hash_module.c`. If the server is down, it rehashes up to 20 times. After that,
//! or with a single server, it falls back to smooth weighted round robin. A key that is not an IP address is treated
//! like nginx's clients without one.

use super::NginxSmooth;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;
use std::net::IpAddr;

const START: u64 = 89;
const MULTIPLIER: u64 = 113;
const MODULUS: u64 = 6_271;
const TRIES_MAX: u32 = 20;

/// nginx's `ip_hash`.
#[derive(Clone, Debug, Default, Serialize)]
pub struct IpHash {
    otherwise: NginxSmooth,
}

/// The address bytes that are hashed.
fn bytes(key: &[u8]) -> Vec<u8> {
    match std::str::from_utf8(key).ok().and_then(|text| text.parse().ok()) {
        Some(IpAddr::V4(address)) => address.octets()[..3].to_vec(),
        Some(IpAddr::V6(address)) => address.octets().to_vec(),
        None => vec![0; 3],
    }
}

impl Balancer for IpHash {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let bytes = bytes(request.key);
        let total: u64 = fleet.providers().iter().map(|provider| u64::from(provider.weight)).sum();
        let tries = if fleet.providers().len() < 2 { 0 } else { TRIES_MAX + 1 };
        let mut hash = START;
        for _ in 0..tries {
            hash = bytes.iter().fold(hash, |hash, byte| (hash * MULTIPLIER + u64::from(*byte)) % MODULUS);
            let mut left = hash % total;
            let within = |index: &Index| {
                let weight = u64::from(fleet.providers()[usize::from(*index)].weight);
                let inside = left < weight;
                left = left.saturating_sub(weight);
                inside
            };
            let picked = fleet.indices().find(within)?;
            if fleet.is_available(picked) {
                return Some(picked);
            }
        }
        self.otherwise.pick(request, fleet)
    }

    fn failed(&mut self, provider: Index, fleet: &Fleet) {
        self.otherwise.failed(provider, fleet);
    }
}
