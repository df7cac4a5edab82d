//! One balancer's view of the providers. It may be stale, and may differ between balancers.

use super::Index;
use crate::Word;
use faultline_protocol::prelude::*;
use std::sync::Arc;

/// A provider as a balancer sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Provider {
    /// Its address, which hash rings use to place it.
    pub name: Word,
    /// Its relative share of the load; at least 1.
    pub weight: u32,
    /// Whether it is registered and not marked down.
    pub available: bool,
    /// This balancer's outstanding requests to the provider.
    pub in_flight: u32,
    /// The count and total latency of its responses in the current window.
    pub answered: u32,
    pub elapsed: Span,
}

impl Provider {
    /// An available, idle provider.
    pub fn new(name: impl Into<Word>, weight: u32) -> Provider {
        let in_flight = 0;
        let answered = 0;
        let elapsed = Span::ZERO;
        Provider { name: name.into(), weight: weight.max(1), available: true, in_flight, answered, elapsed }
    }

    /// The mean response time in microseconds; zero without samples.
    pub(crate) fn average(&self) -> Span {
        Span::micros(self.elapsed.as_micros().checked_div(u64::from(self.answered)).unwrap_or(0))
    }
}

/// All providers, in a stable order. Removed providers keep their index and become unavailable.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Fleet {
    providers: Vec<Provider>,
    /// A version of the membership and weights, so that tables are rebuilt only on change.
    #[serde(skip)]
    generation: u64,
}

impl Fleet {
    /// The largest number of providers.
    pub const PROVIDERS_MAX: usize = 1_000;

    /// Creates a fleet, ignoring providers beyond [`Fleet::PROVIDERS_MAX`].
    pub fn of(mut providers: Vec<Provider>) -> Fleet {
        providers.truncate(Fleet::PROVIDERS_MAX);
        Fleet { providers, generation: 1 }
    }

    pub fn providers(&self) -> &[Provider] {
        &self.providers
    }

    pub fn get(&self, index: Index) -> Option<&Provider> {
        self.providers.get(usize::from(index))
    }

    /// All provider indices.
    pub fn indices(&self) -> std::ops::Range<Index> {
        0..self.providers.len() as Index
    }

    /// The available providers, with their indices.
    pub fn available(&self) -> impl Iterator<Item = (Index, &Provider)> {
        (0..).zip(&self.providers).filter(|(_, provider)| provider.available)
    }

    pub fn is_available(&self, index: Index) -> bool {
        self.get(index).is_some_and(|provider| provider.available)
    }

    pub fn set_available(&mut self, index: Index, available: bool) {
        self.change(index, |provider| std::mem::replace(&mut provider.available, available) != available);
    }

    pub fn set_weight(&mut self, index: Index, weight: u32) {
        self.change(index, |provider| std::mem::replace(&mut provider.weight, weight.max(1)) != weight.max(1));
    }

    /// The same fleet with the given in-flight counts.
    pub fn with_in_flight(&self, counts: &[u32]) -> Fleet {
        let mut fleet = self.clone();
        for (provider, count) in fleet.providers.iter_mut().zip(counts) {
            provider.in_flight = *count;
        }
        fleet
    }

    /// Records a request sent to the provider.
    pub fn sent(&mut self, index: Index) {
        if let Some(provider) = self.providers.get_mut(usize::from(index)) {
            provider.in_flight += 1;
        }
    }

    /// Records a response and its latency.
    pub fn answered(&mut self, index: Index, latency: Span) {
        if let Some(provider) = self.providers.get_mut(usize::from(index)) {
            provider.in_flight = provider.in_flight.saturating_sub(1);
            provider.answered += 1;
            provider.elapsed += latency;
        }
    }

    /// Records a failed or abandoned request.
    pub fn given_up(&mut self, index: Index) {
        if let Some(provider) = self.providers.get_mut(usize::from(index)) {
            provider.in_flight = provider.in_flight.saturating_sub(1);
        }
    }

    /// Clears the response times for a new window.
    pub fn clear_averages(&mut self) {
        for provider in &mut self.providers {
            provider.answered = 0;
            provider.elapsed = Span::ZERO;
        }
    }

    fn change(&mut self, index: Index, change: impl FnOnce(&mut Provider) -> bool) {
        let changed = self.providers.get_mut(usize::from(index)).is_some_and(change);
        self.generation += u64::from(changed);
    }
}

/// A cache of data derived from a fleet's members and weights.
#[derive(Clone, Debug)]
pub(super) struct Table<T> {
    generation: u64,
    content: Option<Arc<T>>,
}

impl<T> Default for Table<T> {
    fn default() -> Table<T> {
        Table { generation: 0, content: None }
    }
}

impl<T> Table<T> {
    pub fn of(&mut self, fleet: &Fleet, compute: impl FnOnce() -> T) -> &T {
        if self.generation != fleet.generation {
            self.generation = fleet.generation;
            self.content = None;
        }
        self.content.get_or_insert_with(|| Arc::new(compute()))
    }
}
