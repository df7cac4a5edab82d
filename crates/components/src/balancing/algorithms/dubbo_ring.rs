//! Dubbo's consistent hashing: 160 virtual nodes per provider, placed by MD5.
//!
//! Each digest of the address plus a counter yields four points. A key belongs to the first point at or after the
//! first four bytes of its MD5. When a provider leaves, only its keys move. Weights are ignored.
//!
//! Source: Dubbo, `ConsistentHashLoadBalance`: `hash.nodes` is 160, and the key defaults to the first argument. If two
//! points collide, the last one inserted wins, as in its `TreeMap`.

use crate::balancing::fleet::Table;
use crate::balancing::ring::{Point, Ring, four_positions};
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;

/// Dubbo's ring.
#[derive(Clone, Debug, Serialize)]
pub struct DubboRing {
    virtual_nodes: u32,
    #[serde(skip)]
    ring: Table<Ring>,
}

impl DubboRing {
    pub fn new(virtual_nodes: u32) -> DubboRing {
        DubboRing { virtual_nodes: virtual_nodes.max(4), ring: Table::default() }
    }

    /// The ring of the available providers.
    pub fn ring(&mut self, fleet: &Fleet) -> &Ring {
        let virtual_nodes = self.virtual_nodes;
        self.ring.of(fleet, || {
            let mut points = Vec::new();
            for (owner, provider) in fleet.available() {
                for number in 0..virtual_nodes / 4 {
                    let name = format!("{}{number}", provider.name);
                    points.extend(four_positions(name.as_bytes()).map(|position| Point { position, owner }));
                }
            }
            points.reverse();
            Ring::of(points)
        })
    }
}

/// A key's position on an MD5 ring.
pub(super) fn position(key: &[u8]) -> u64 {
    four_positions(key)[0]
}

impl Balancer for DubboRing {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        self.ring(fleet).owner(position(request.key))
    }

    fn ring(&mut self, fleet: &Fleet) -> Option<&Ring> {
        Some(DubboRing::ring(self, fleet))
    }

    fn position(&self, key: &[u8]) -> Option<u64> {
        Some(position(key))
    }
}
