//! The power of two choices: of two providers drawn at random, the one with fewer requests in flight.
//!
//! Sampling two is nearly as good as scanning all, and avoids herding onto a provider that only looked idle in a stale
//! view.
//!
//! Sources: M. Mitzenmacher, *The Power of Two Choices in Randomized Load Balancing*, 2001; Envoy, `least_request_lb.cc`. Each
//! candidate is sampled with replacement; Dubbo's `AdaptiveLoadBalance` samples two distinct providers.

use crate::balancing::fleet::Table;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use faultline_sim::random::one_of;
use serde::Serialize;

/// The power of two choices.
#[derive(Clone, Debug, Default, Serialize)]
pub struct TwoChoices {
    #[serde(skip)]
    available: Table<Vec<Index>>,
}

impl Balancer for TwoChoices {
    fn guarantees(&self) -> &'static [Guarantee] {
        // Not `LeastBusy`: the least loaded provider may not be sampled.
        &[]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let available = self.available.of(fleet, || fleet.available().map(|(index, _)| index).collect());
        if available.is_empty() {
            return None;
        }
        let sample = |ordinal| available[one_of((request.draw)(ordinal), available.len() as u64) as usize];
        let [first, second] = [sample(0), sample(1)];
        let in_flight = |index| fleet.get(index).map(|provider| provider.in_flight);
        Some(if in_flight(second) < in_flight(first) { second } else { first })
    }
}
