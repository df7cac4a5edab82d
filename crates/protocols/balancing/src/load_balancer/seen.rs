//! A snapshot of a balancer's view at a pick, carried by the call for monitors and narration.

use faultline_components::balancing::{Fleet, Index};
use serde::Serialize;

/// A provider in a balancer's view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SeenProvider {
    pub weight: u32,
    /// This balancer's in-flight count, excluding the request being sent.
    pub in_flight: u32,
    /// Whether it was a candidate: registered, not marked down, and not yet tried for this request.
    pub available: bool,
}

/// All providers in fleet order, and the pick.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Seen {
    pub providers: Vec<SeenProvider>,
    pub picked: Index,
}

impl Seen {
    /// The fleet just before the request is sent; `open` selects the candidates.
    pub fn of(fleet: &Fleet, picked: Index, open: &[bool]) -> Seen {
        let providers = fleet.providers().iter().zip(open).map(|(provider, open)| SeenProvider {
            weight: provider.weight,
            in_flight: provider.in_flight,
            available: *open,
        });
        Seen { providers: providers.collect(), picked }
    }

    pub fn at(&self, index: Index) -> Option<&SeenProvider> {
        self.providers.get(usize::from(index))
    }

    /// The picked provider.
    pub fn chosen(&self) -> Option<&SeenProvider> {
        self.at(self.picked)
    }

    pub fn available(&self) -> impl Iterator<Item = &SeenProvider> {
        self.providers.iter().filter(|provider| provider.available)
    }
}
