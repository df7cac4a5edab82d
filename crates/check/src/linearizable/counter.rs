//! The sequential specification of a counter.

use super::SequentialSpecification;

/// A counter that starts at zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counter;

/// Both operations return the resulting value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CounterCall {
    Read,
    /// Adds one.
    Add,
}

impl SequentialSpecification for Counter {
    type State = u32;
    type Call = CounterCall;
    type Answer = u32;
    type Key = ();

    fn initial(&self) -> u32 {
        0
    }

    fn after(&self, state: &u32, call: &CounterCall, response: Option<&u32>) -> Option<u32> {
        let next = match call {
            CounterCall::Read => *state,
            CounterCall::Add => state.saturating_add(1),
        };
        response.is_none_or(|observed| *observed == next).then_some(next)
    }

    fn key(&self, _call: &CounterCall) {}
}
