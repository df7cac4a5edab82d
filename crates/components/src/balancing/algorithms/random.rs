//! Random: a uniform choice among the available providers, regardless of load.

use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use faultline_sim::random::one_of;
use serde::Serialize;

/// Uniform random choice.
#[derive(Clone, Debug, Serialize)]
pub struct Random;

impl Balancer for Random {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[]
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        let number = fleet.available().count() as u64;
        let chosen = one_of((request.draw)(0), number);
        fleet.available().nth(chosen as usize).map(|(index, _)| index)
    }
}
