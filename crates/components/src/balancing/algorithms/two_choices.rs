//! The power of two choices: of two providers drawn at random, the one with fewer requests in flight.
//!
//! Looking at two instead of one is nearly as good as looking at all, and, unlike looking at all, does not make everybody
//! run to the one that looked idle a moment ago.
//!
//! Sources: M. Mitzenmacher, *The Power of Two Choices in Randomized Load Balancing*, 2001; Envoy, `least_request_lb.cc`. Each
//! candidate is drawn from all, so the two may coincide; Dubbo's `AdaptiveLoadBalance` draws two that differ.

use crate::balancing::fleet::Table;
use crate::balancing::{Aim, Balancer, Fleet, Index, Request};
use faultline_sim::random::one_of;
use serde::Serialize;

/// Looks at two.
#[derive(Clone, Debug, Default, Serialize)]
pub struct TwoChoices {
    #[serde(skip)]
    available: Table<Vec<Index>>,
}

impl Balancer for TwoChoices {
    fn aims(&self) -> &'static [Aim] {
        // Not the least busy of all: there may be one that was not drawn.
        &[]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let available = self.available.of(fleet, || fleet.available().map(|(index, _)| index).collect());
        if available.is_empty() {
            return None;
        }
        let lot = |ordinal| available[one_of((request.draw)(ordinal), available.len() as u64) as usize];
        let [first, second] = [lot(0), lot(1)];
        let in_flight = |index| fleet.get(index).map(|provider| provider.in_flight);
        Some(if in_flight(second) < in_flight(first) { second } else { first })
    }
}
