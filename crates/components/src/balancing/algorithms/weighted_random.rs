//! Weighted random: a provider's probability is proportional to its weight.
//!
//! Source: Dubbo, `RandomLoadBalance`: a random offset below the total weight selects the provider whose interval
//! contains it.

use crate::balancing::{Balancer, Fleet, Guarantee, Index, Provider, Request};
use faultline_sim::random::one_of;
use serde::Serialize;

/// Random choice in proportion to weight.
#[derive(Clone, Debug, Serialize)]
pub struct WeightedRandom;

impl Balancer for WeightedRandom {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        weighted_choice(request, fleet, |_| true)
    }
}

/// A weighted random choice among the available providers that satisfy `is_candidate`.
pub(super) fn weighted_choice(
    request: &Request,
    fleet: &Fleet,
    is_candidate: impl Fn(&Provider) -> bool,
) -> Option<Index> {
    let candidates = || fleet.available().filter(|(_, provider)| is_candidate(provider));
    let mut remaining = candidates();
    let first = remaining.next()?.0;
    if remaining.next().is_none() {
        return Some(first);
    }
    let total = candidates().map(|(_, provider)| u64::from(provider.weight)).sum();
    let mut offset = one_of((request.draw)(0), total);
    candidates().find_map(|(index, provider)| {
        let weight = u64::from(provider.weight);
        let inside = offset < weight;
        offset = offset.saturating_sub(weight);
        inside.then_some(index)
    })
}
