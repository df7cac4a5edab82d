//! Load balancing algorithms.
//!
//! A balancer routes each request to one of a service's providers. Its only inputs are
//! their weights, its own in-flight counts and response times, and the request's key.
//!
//! **Strategies.** *Random*: even only in the long run. *Round robin*: exact in every cycle, but blind to how
//! fast a provider is. *Least loaded*: adapts to capacity, from a local view only. *Hash the key*:
//! the same key always goes to the same provider, so that its cache is warm, and the question is how many keys move
//! when a provider comes or goes: all but 1/n by the remainder, as few as can be on a ring.
//!
//! **Where to read.** [`Balancer`] is what every algorithm is: a pick among a [`Fleet`]. Each algorithm has a file of its
//! own under [`algorithms`], which names its source. Where a product's answer depends on rounding, [`rounding`] has
//! its floating-point numbers in integers, so that the browser agrees with the product as well as with the native run.

pub mod algorithms;
pub mod fleet;
mod names;
pub mod ring;
pub mod rounding;
#[cfg(test)]
mod tests;
pub mod warm_up;

pub use algorithms::{Algorithm, Picker, Settings};
pub use fleet::{Fleet, Provider};
pub use ring::Ring;

/// A provider's place in its fleet.
pub type Index = u16;

/// A request, as far as a pick may look at it.
pub struct Request<'a> {
    /// The hash key: an argument, a header or the client's address.
    pub key: &'a [u8],
    /// The request's random numbers: the one of that ordinal, the same whenever it is asked for.
    pub draw: &'a dyn Fn(u64) -> u64,
}

/// A guarantee that an algorithm may give. None gives all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aim {
    /// In every cycle each provider has exactly as many requests as its weight.
    WeightedCycles,
    /// In every cycle each provider has exactly as many requests as any other.
    EqualCycles,
    /// A key stays with its provider while that is available. Hashing algorithms differ in how well they keep this
    /// when membership changes.
    KeysStay,
    /// No provider has more than its bound.
    BoundedLoad,
    /// The pick has the lowest load in the balancer's view.
    LeastBusy,
    /// The same of requests in flight over weight.
    LeastBusyByWeight,
}

/// An algorithm with its state: it picks the provider that a request goes to.
pub trait Balancer {
    /// The guarantees that the algorithm is checked against.
    fn aims(&self) -> &'static [Aim];

    /// One of the fleet's available providers; none if there is none.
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

    /// Whether a key that belongs to that provider goes on to the next now, because it has as much as it may have.
    fn is_full(&self, _provider: Index, _fleet: &Fleet) -> bool {
        false
    }

    /// The lookup table, for display; none if the algorithm has no table.
    fn table(&mut self, _fleet: &Fleet) -> Option<&[Index]> {
        None
    }
}
