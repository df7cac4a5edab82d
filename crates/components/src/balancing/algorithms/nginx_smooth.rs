//! nginx's smooth weighted round robin: `a a b a c a a` for the weights 5, 1 and 1.
//!
//! Each pick adds every provider's weight to its *current weight*, selects the largest, and subtracts the total weight
//! from it. After one cycle all current weights are zero again, and picks are interleaved in proportion to weight. A
//! failure lowers a provider's *effective weight*, which recovers by one per pick, so its traffic returns gradually.
//!
//! Sources: nginx, commit 52327e0627f4 (2012), whose message has the idea and a table; `ngx_http_upstream_round_robin.c`,
//! functions `get_peer` and `free_peer`, for the effective weight.

use crate::balancing::{Balancer, Fleet, Guarantee, Index, Provider, Request};
use serde::Serialize;

/// The number of failures that reduces the effective weight to zero (nginx: `max_fails`, 1).
pub(crate) const FAILS_MAX: i64 = 1;

/// nginx's smooth weighted round robin.
#[derive(Clone, Debug, Default, Serialize)]
pub struct NginxSmooth {
    peers: Vec<Peer>,
}

/// Per-provider state.
#[derive(Clone, Debug, Serialize)]
struct Peer {
    current: i64,
    effective: i64,
}

impl NginxSmooth {
    /// The current weights, in fleet order.
    pub fn current_weights(&self) -> impl Iterator<Item = i64> {
        self.peers.iter().map(|peer| peer.current)
    }

    fn add_new_peers(&mut self, fleet: &Fleet) {
        for provider in fleet.providers().iter().skip(self.peers.len()) {
            self.peers.push(Peer { current: 0, effective: provider.weight.into() });
        }
    }

    /// Picks among the available providers that satisfy `is_candidate`.
    pub(super) fn pick_among(&mut self, fleet: &Fleet, is_candidate: impl Fn(&Provider) -> bool) -> Option<Index> {
        self.add_new_peers(fleet);
        let mut total = 0;
        let mut best: Option<(Index, i64)> = None;
        for (index, provider) in fleet.available().filter(|(_, provider)| is_candidate(provider)) {
            let peer = &mut self.peers[usize::from(index)];
            peer.current += peer.effective;
            total += peer.effective;
            peer.effective = (peer.effective + 1).min(provider.weight.into());
            if best.is_none_or(|(_, largest)| peer.current > largest) {
                best = Some((index, peer.current));
            }
        }
        let (picked, _) = best?;
        self.peers[usize::from(picked)].current -= total;
        Some(picked)
    }
}

impl Balancer for NginxSmooth {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::WeightedCycles]
    }

    fn pick(&mut self, _request: &Request, fleet: &Fleet) -> Option<Index> {
        self.pick_among(fleet, |_| true)
    }

    fn failed(&mut self, provider: Index, fleet: &Fleet) {
        self.add_new_peers(fleet);
        if let (Some(peer), Some(provider)) = (self.peers.get_mut(usize::from(provider)), fleet.get(provider)) {
            peer.effective = (peer.effective - i64::from(provider.weight) / FAILS_MAX).max(0);
        }
    }
}
