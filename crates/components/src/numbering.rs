//! Request numbers that stay unique across the restarts of a sandbox's client, which has no disk.

use faultline_protocol::prelude::*;

/// Releases numbers as the clock advances. A client that never exceeds the current limit, and restarts above it,
/// cannot reuse a number.
#[derive(Clone, Copy, Debug)]
pub struct Numbering {
    at_start: u32,
    per_period: u64,
    period: Span,
}

impl Numbering {
    /// One number per millisecond, after the first `at_start`.
    pub const fn per_millisecond(at_start: u32) -> Numbering {
        Numbering { at_start, per_period: 1, period: Span::millis(1) }
    }

    /// Two numbers per latency, which keeps them short enough to display.
    pub const fn by_latency(latency: Span) -> Numbering {
        Numbering { at_start: 1, per_period: 2, period: latency }
    }

    /// The highest number that may be used by `now`. It saturates low enough to leave room for derived values.
    pub fn limit(self, now: LocalTime) -> u32 {
        let released = now.as_micros().saturating_mul(self.per_period) / self.period.as_micros().max(1);
        released.saturating_add(u64::from(self.at_start)).min(u64::from(u32::MAX / 16)) as u32
    }

    /// How many numbers a client that starts at `now` skips: none at first, and later all that it may have used.
    pub fn skipped(self, now: LocalTime) -> u32 {
        if now > LocalTime::default() { self.limit(now) } else { 0 }
    }

    /// How long to wait before trying again, if `number` may not be used yet.
    pub fn wait(self, number: u32, now: LocalTime) -> Option<Span> {
        (number > self.limit(now)).then_some(self.period)
    }
}
