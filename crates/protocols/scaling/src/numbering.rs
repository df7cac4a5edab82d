//! Request numbers for the sandboxes' clients, which have no disk.

use faultline_protocol::prelude::*;

/// One latency plays for about a second, in which a user sends fewer requests than this.
const NUMBERS_PER_LATENCY: u64 = 20;
/// Bounds the tables that are indexed by number.
const WRAPS_AT: u64 = 10_000_000;

/// How many numbers a client skips when it starts: none at first, and after a restart, all that it may have used.
pub(crate) fn skipped_numbers(now: LocalTime, latency: Span) -> u32 {
    (now.as_micros() * NUMBERS_PER_LATENCY / latency.as_micros().max(1) % WRAPS_AT) as u32
}
