//! The retry budget and the circuit breaker that guard the calls to one dependency.

use super::message::CallId;
use faultline_protocol::prelude::*;

/// A token bucket of retries, in hundredths, filled by first attempts.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Budget(u32);

impl Budget {
    const RETRY: u32 = 100;
    /// Keeps a long healthy period from funding a retry storm.
    const SAVED_MAX: u32 = 10 * Budget::RETRY;

    pub fn earn(&mut self, percent: u32) {
        self.0 = (self.0 + percent).min(Budget::SAVED_MAX);
    }

    /// Pays for one retry, if it can.
    pub fn spend(&mut self) -> bool {
        self.0.checked_sub(Budget::RETRY).map(|left| self.0 = left).is_some()
    }
}

/// A breaker opens when half of this many recent calls have failed. Resilience4j's default is 100.
pub const WINDOW: u32 = 10;
/// How long it then rejects all calls. Resilience4j's default is 60 s.
pub const OPEN_FOR: Span = Span::seconds(5);

/// A circuit breaker.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Breaker {
    /// Calls pass. One bit per recent call, set if it failed.
    Closed { failures: u32 },
    /// Calls fail fast.
    Open { since: LocalTime, last_refusal: LocalTime },
    /// One probe is testing whether the callee has recovered.
    HalfOpen { probe: CallId },
}

impl Breaker {
    pub const NEW: Breaker = Breaker::Closed { failures: 0 };

    pub fn is_closed(&self) -> bool {
        matches!(self, Breaker::Closed { .. })
    }

    /// How long it had been open at its last rejection, if it should have let a probe through by then.
    pub(super) fn overdue(&self) -> Option<Span> {
        let Breaker::Open { since, last_refusal } = *self else { return None };
        Some(last_refusal.since(since)).filter(|open| *open >= OPEN_FOR)
    }

    /// Whether this call may be sent. With `counts_refusals`, each rejection counts as a new failure of the callee.
    pub fn admits(&mut self, call: CallId, now: LocalTime, counts_refusals: bool) -> bool {
        match self {
            Breaker::Closed { .. } => true,
            Breaker::HalfOpen { .. } => false,
            Breaker::Open { since, last_refusal } => {
                let last_failure = if counts_refusals { *last_refusal } else { *since };
                if now.since(last_failure) < OPEN_FOR {
                    *last_refusal = now;
                    return false;
                }
                *self = Breaker::HalfOpen { probe: call };
                true
            }
        }
    }

    /// Records a call's outcome.
    pub fn record(&mut self, call: CallId, failed: bool, now: LocalTime) {
        let open = Breaker::Open { since: now, last_refusal: now };
        *self = match *self {
            Breaker::Closed { failures } => {
                let failures = (failures << 1 | u32::from(failed)) & ((1 << WINDOW) - 1);
                if 2 * failures.count_ones() >= WINDOW { open } else { Breaker::Closed { failures } }
            }
            Breaker::HalfOpen { probe } if probe == call && failed => open,
            Breaker::HalfOpen { probe } if probe == call => Breaker::NEW,
            // The call was sent before the breaker opened, so its outcome is stale.
            unchanged => unchanged,
        };
    }
}
