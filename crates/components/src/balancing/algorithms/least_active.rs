//! Least active: the provider with the fewest in-flight requests; ties are broken by weighted random choice.
//!
//! A slow provider accumulates in-flight requests, so it automatically gets fewer new ones.
//! One that fails fast looks idle and attracts all traffic.
//!
//! Source: Dubbo, `LeastActiveLoadBalance`.

use super::weighted_random::weighted_choice;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;

/// The least active algorithm.
#[derive(Clone, Debug, Serialize)]
pub struct LeastActive;

impl Balancer for LeastActive {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::LeastBusy]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let least = fleet.available().map(|(_, provider)| provider.in_flight).min()?;
        weighted_choice(request, fleet, |provider| provider.in_flight == least)
    }
}
