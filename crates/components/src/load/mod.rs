//! Shared load components: worker pools and traffic charts.

mod periods;
mod pool;
#[cfg(test)]
mod tests;
mod traffic;

pub use periods::Rate;
pub use pool::{Pool, Worker};
pub use traffic::Traffic;

use faultline_protocol::prelude::*;

/// The time between two of `rate` requests a second that know nothing of each other, to the nearest microsecond.
pub fn arrivals(rate: u32) -> Distribution {
    let rate = u64::from(rate.max(1));
    Distribution::Exponential { mean: Span::micros((1_000_000 + rate / 2) / rate) }
}
