//! A balancer's recent picks, remembered for its state card only.

use super::settings::Settings;
use faultline_components::balancing::Index;
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// One cycle of the weights 5, 1, 1.
const LATEST_MAX: usize = 7;
/// With more clients, every snapshot of a balancer would be large.
const KEYS_MAX: u32 = 256;

#[derive(Clone, Default)]
pub(super) struct Picks {
    /// Oldest first.
    pub latest: Vec<Index>,
    pub retries: u32,
    /// Where each key's last first attempt went.
    routes: SortedMap<u32, Index>,
    /// The remapped keys.
    pub moved: SortedSet<u32>,
}

impl Picks {
    pub fn follows_keys(settings: &Settings) -> bool {
        settings.algorithm.input() == AlgorithmInput::AtKey && settings.keys <= KEYS_MAX
    }

    pub fn record(&mut self, key: u32, attempt: u32, provider: Index, settings: &Settings) {
        if self.latest.len() == LATEST_MAX {
            self.latest.remove(0);
        }
        self.latest.push(provider);
        if attempt > 1 {
            self.retries += 1;
        } else if Picks::follows_keys(settings)
            && self.routes.insert(key, provider).is_some_and(|route| route != provider)
        {
            self.moved.insert(key);
        }
    }

    pub fn route(&self, key: u32) -> Option<Index> {
        self.routes.get(&key).copied()
    }
}
