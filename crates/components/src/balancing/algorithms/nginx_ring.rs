//! nginx's `hash … consistent`: 160 virtual nodes per unit of weight, placed by CRC-32.
//!
//! Each point's hash is chained into the next, so a server's points depend only on its host and port: a removal moves
//! only the removed server's keys. A server that is down keeps its points, and lookups skip them.
//!
//! Source: nginx, `ngx_http_upstream_hash_module.c`.

use crate::balancing::fleet::Table;
use crate::balancing::ring::{Point, Ring};
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use crate::crc32::{crc32, read_on};
use serde::Serialize;

/// The points of a server of weight 1.
const POINTS_PER_WEIGHT: u32 = 160;

/// nginx's ring.
#[derive(Clone, Debug, Default, Serialize)]
pub struct NginxRing {
    #[serde(skip)]
    ring: Table<Ring>,
}

/// Scales a 32-bit hash to the 64-bit ring.
fn position(hash: u32) -> u64 {
    u64::from(hash) << 32
}

/// Splits a name into host and port; the port is empty if absent.
fn host_and_port(name: &str) -> (&str, &str) {
    let is_port = |port: &str| port.bytes().all(|byte| byte.is_ascii_digit());
    name.rsplit_once(':').filter(|(_, port)| is_port(port)).unwrap_or((name, ""))
}

impl NginxRing {
    /// The ring of the available servers, which is equivalent to skipping the points of the others.
    pub fn ring(&mut self, fleet: &Fleet) -> &Ring {
        self.ring.of(fleet, || {
            let mut points = Vec::new();
            for (owner, server) in fleet.available() {
                let (host, port) = host_and_port(&server.name);
                let prefix = [host.as_bytes(), b"\0", port.as_bytes()].into_iter().fold(u32::MAX, read_on);
                let mut previous = 0u32;
                for _ in 0..server.weight.saturating_mul(POINTS_PER_WEIGHT) {
                    previous = !read_on(prefix, &previous.to_le_bytes());
                    points.push(Point { position: position(previous), owner });
                }
            }
            Ring::of(points)
        })
    }
}

impl Balancer for NginxRing {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::KeysStay]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        self.ring(fleet).owner(position(crc32(request.key)))
    }

    fn ring(&mut self, fleet: &Fleet) -> Option<&Ring> {
        Some(NginxRing::ring(self, fleet))
    }

    fn position(&self, key: &[u8]) -> Option<u64> {
        Some(position(crc32(key)))
    }
}
