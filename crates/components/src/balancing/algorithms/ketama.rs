//! libmemcached's weighted ketama: virtual nodes in proportion to weight, placed by MD5, so that all clients map a key
//! to the same server.
//!
//! Source: libmemcached, `hosts.cc`, `update_continuum`, with `MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED`. Point counts are
//! computed in `float`, and the default port 11211 is omitted from the hashed name. libmemcached adds 10⁻¹⁰ before
//! rounding down; that changes no `float` near an integer, so it is omitted here.

use super::dubbo_ring::position;
use crate::balancing::fleet::Table;
use crate::balancing::ring::{Point, Ring, four_positions};
use crate::balancing::rounding::Float;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;

/// The points of a server of average weight (`MEMCACHED_POINTS_PER_SERVER_KETAMA`).
const POINTS_PER_SERVER: u64 = 160;
const DEFAULT_PORT: &str = ":11211";

/// libmemcached's ring.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Ketama {
    #[serde(skip)]
    ring: Table<Ring>,
}

/// A server's point count: a multiple of four, because each digest yields four.
pub fn points_of(weight: u64, total_weight: u64, servers: u64) -> u64 {
    let share = Float::of(weight).over(Float::of(total_weight));
    let points = share.times(Float::of(POINTS_PER_SERVER)).over(Float::of(4)).times(Float::of(servers));
    points.floor() * 4
}

impl Ketama {
    /// The ring of the available servers.
    pub fn ring(&mut self, fleet: &Fleet) -> &Ring {
        self.ring.of(fleet, || {
            let total = fleet.available().map(|(_, server)| u64::from(server.weight)).sum();
            let servers = fleet.available().count() as u64;
            let mut points = Vec::new();
            for (owner, server) in fleet.available() {
                let name = server.name.strip_suffix(DEFAULT_PORT).unwrap_or(&server.name);
                for number in 0..points_of(server.weight.into(), total, servers) / 4 {
                    let name = format!("{name}-{number}");
                    points.extend(four_positions(name.as_bytes()).map(|position| Point { position, owner }));
                }
            }
            Ring::of(points)
        })
    }
}

impl Balancer for Ketama {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        self.ring(fleet).owner(position(request.key))
    }

    fn ring(&mut self, fleet: &Fleet) -> Option<&Ring> {
        Some(Ketama::ring(self, fleet))
    }

    fn position(&self, key: &[u8]) -> Option<u64> {
        Some(position(key))
    }
}
