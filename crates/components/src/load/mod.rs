//! Shared load components: worker pools and traffic charts.

mod periods;
mod pool;
#[cfg(test)]
mod tests;
mod traffic;

pub use periods::{Rate, level};
pub use pool::{Pool, Worker};
pub use traffic::{Traffic, WAITING};

use faultline_protocol::prelude::*;

/// Inter-arrival times of a Poisson process with `rate` requests per second. The mean is rounded to a microsecond.
pub fn arrivals(rate: u32) -> Distribution {
    let rate = u64::from(rate.max(1));
    Distribution::Exponential { mean: Span::micros((1_000_000 + rate / 2) / rate) }
}
