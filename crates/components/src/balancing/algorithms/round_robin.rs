//! Round robin, ignoring weights.

use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;

/// Round robin.
#[derive(Clone, Debug, Default, Serialize)]
pub struct RoundRobin {
    /// The index at which the next pick starts.
    next: Index,
}

impl Balancer for RoundRobin {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::EqualCycles]
    }

    fn pick(&mut self, _request: &Request, fleet: &Fleet) -> Option<Index> {
        let picked = next_available(fleet, self.next)?;
        self.next = picked + 1;
        Some(picked)
    }
}

/// The first available provider at or after `start`, wrapping around.
pub(super) fn next_available(fleet: &Fleet, start: Index) -> Option<Index> {
    let rest = fleet.indices().skip(usize::from(start));
    rest.chain(fleet.indices()).find(|index| fleet.is_available(*index))
}
