//! Shortest response: the lowest mean response time multiplied by the in-flight count, including this request;
//! ties are broken by weighted random choice.
//!
//! A provider without samples has an average of zero, so it gets every request until its first response.
//!
//! Source: Dubbo, `ShortestResponseLoadBalance`: the average in whole milliseconds over a window of 30 s, which then
//! resets for all providers.

use super::weighted_random::weighted_choice;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Provider, Request};
use serde::Serialize;

/// The shortest response algorithm.
#[derive(Clone, Debug, Serialize)]
pub struct ShortestResponse;

/// The estimated latency of one more request, in milliseconds.
fn estimate(provider: &Provider) -> u64 {
    let milliseconds = provider.average().as_micros() / 1_000;
    milliseconds.saturating_mul(u64::from(provider.in_flight) + 1)
}

impl Balancer for ShortestResponse {
    fn guarantees(&self) -> &'static [Guarantee] {
        // Not `LeastBusy`: a fast provider may have more in flight and still respond first.
        &[]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let shortest = fleet.available().map(|(_, provider)| estimate(provider)).min()?;
        weighted_choice(request, fleet, |provider| estimate(provider) == shortest)
    }
}
