//! Load balancing algorithms.
//!
//! A balancer routes each request to one of a service's providers. Its only inputs are
//! their weights, its own in-flight counts and response times, and the request's key.
//!
//! **Strategies.** *Random*: even only in the long run. *Round robin*: exact in every cycle, but blind to how
//! fast a provider is. *Least loaded*: adapts to capacity, from a local view only. *Hash the key*:
//! a key always goes to the same provider, which keeps its cache warm. A membership change remaps all but 1/n of the
//! keys with modulo hashing, and only the minimum with a ring.
//!
//! **Modules.** Every algorithm implements [`Balancer`], which picks from a [`Fleet`]. Each has its own file under
//! [`algorithms`], which names its source. Where a product's result depends on floating-point rounding, [`rounding`]
//! emulates it in integers, so that the browser, the native build and the product agree.

pub mod algorithms;
pub mod fleet;
mod names;
pub mod ring;
pub(crate) mod rounding;
#[cfg(test)]
mod tests;
pub mod warm_up;

pub use algorithms::{Algorithm, Picker, Settings};
pub use fleet::{Fleet, Provider};
pub use ring::Ring;

/// A provider's index in its fleet.
pub type Index = u16;

/// The parts of a request that an algorithm may use.
pub struct Request<'a> {
    /// The hash key: an argument, a header or the client's address.
    pub key: &'a [u8],
    /// The request's random values by ordinal. The same ordinal always gives the same value.
    pub draw: &'a dyn Fn(u64) -> u64,
}

/// A guarantee that an algorithm may give. None gives all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// In every cycle each provider has exactly as many requests as its weight.
    WeightedCycles,
    /// In every cycle each provider has exactly as many requests as any other.
    EqualCycles,
    /// A key stays with its provider while that is available. Hashing algorithms differ in how well they keep this
    /// when membership changes.
    KeysStay,
    /// No provider exceeds its load bound.
    BoundedLoad,
    /// The pick has the lowest load in the balancer's view.
    LeastBusy,
    /// The pick has the fewest in-flight requests per unit of weight.
    LeastBusyByWeight,
}

/// An algorithm with its state: it picks the provider that a request goes to.
pub trait Balancer {
    /// The guarantees that the algorithm is checked against.
    fn guarantees(&self) -> &'static [Guarantee];

    /// Picks an available provider, if there is one.
    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index>;

    /// A request to that provider failed or timed out.
    fn failed(&mut self, _provider: Index, _fleet: &Fleet) {}

    /// The ring of available providers, for display; none if the algorithm has no ring.
    fn ring(&mut self, _fleet: &Fleet) -> Option<&Ring> {
        None
    }

    /// A key's position on that ring.
    fn position(&self, _key: &[u8]) -> Option<u64> {
        None
    }

    /// Whether the provider is at its load bound, so that its keys spill over to the next.
    fn is_full(&self, _provider: Index, _fleet: &Fleet) -> bool {
        false
    }

    /// The lookup table, for display; none if the algorithm has no table.
    fn table(&mut self, _fleet: &Fleet) -> Option<&[Index]> {
        None
    }
}
