//! Arrivals at a server, measured against its capacity.

use super::settings::Capacity;
use faultline_protocol::prelude::*;
use std::collections::VecDeque;

/// Rates are measured over at least this long: single instants are noise.
const WINDOW: Span = Span::millis(100);

/// Records an arrival. If the window is over capacity, returns its arrivals, its capacity and its length.
pub fn excess(arrivals: &mut VecDeque<LocalTime>, now: LocalTime, capacity: Capacity) -> Option<(u64, u64, Span)> {
    let rounds = WINDOW.as_micros().div_ceil(capacity.time.as_micros());
    let window = capacity.time.times(rounds);
    let possible = u64::from(capacity.requests) * rounds;
    while arrivals.front().is_some_and(|first| now.since(*first) >= window) {
        arrivals.pop_front();
    }
    arrivals.push_back(now);
    Some((arrivals.len() as u64, possible, window)).filter(|(arrived, ..)| *arrived > possible)
}

/// A server's load, kept only for its card.
#[derive(Clone, Default)]
pub struct Meter {
    arrivals: VecDeque<LocalTime>,
    pub total: u32,
    /// Whether arrivals have exceeded the capacity since the queue was last empty.
    has_exceeded: bool,
}

impl Meter {
    pub fn record(&mut self, now: LocalTime, capacity: Option<Capacity>, queued: usize) {
        self.total += 1;
        let exceeds = capacity.and_then(|capacity| excess(&mut self.arrivals, now, capacity)).is_some();
        self.has_exceeded = exceeds || self.is_overloaded(queued);
    }

    pub fn is_overloaded(&self, queued: usize) -> bool {
        self.has_exceeded && queued > 0
    }
}
