//! Causality tracking: dots, version vectors and siblings.
//!
//! A [`Dot`] identifies one update. A [`VersionVector`] summarises a causal history. [`Siblings`] holds the concurrent
//! values of a key.
//!
//! A replica must never reuse a dot, so its counter must be durable before the dot is sent.
//!
//! Sources: Parker et al., "Detection of Mutual Inconsistency in Distributed Systems" (1983); DeCandia et al., "Dynamo" (2007),
//! section 4.4; Almeida et al., "Scalable and Accurate Causality Tracking for Eventually Consistent Stores" (2014).

mod dot;
mod siblings;
#[cfg(test)]
mod tests;
mod version_vector;

pub use dot::Dot;
pub use siblings::Siblings;
pub use version_vector::VersionVector;
