//! Naive weighted round robin: each provider gets as many requests in a row as its weight, `a a a b b c` for 3, 2 and 1.
//! Exact in every cycle, but bursty, unlike smooth weighted round robin.

use super::round_robin::next_available;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;

/// Naive weighted round robin.
#[derive(Clone, Debug, Default, Serialize)]
pub struct NaiveWeighted {
    /// The current provider.
    at: Index,
    /// Its consecutive requests so far.
    had: u32,
}

impl Balancer for NaiveWeighted {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::WeightedCycles]
    }

    fn pick(&mut self, _request: &Request, fleet: &Fleet) -> Option<Index> {
        let continues = fleet.get(self.at).is_some_and(|provider| provider.available && self.had < provider.weight);
        if !continues {
            // There is no previous provider before the first pick.
            let next = if self.had == 0 { self.at } else { self.at + 1 };
            *self = NaiveWeighted { at: next_available(fleet, next)?, had: 0 };
        }
        self.had += 1;
        Some(self.at)
    }
}
