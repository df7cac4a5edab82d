//! The search that needs no choices: every kind of fault that a protocol has, against all of its properties.
//!
//! It injects single faults at the steps of the scenario's own run, and derives shorter durations and second faults from
//! the runs that behave in a new way. Its budget counts simulation steps, so its result does not depend on the machine.
//! [`crate::fault_injection`] is the exhaustive search for a chosen set of faults.

mod candidate;
mod coverage;
mod execution;
mod findings;
mod frontier;
mod injection;
mod planner;
mod report;
mod request;
mod search;
mod sites;
mod source;
#[cfg(test)]
mod tests;

pub use coverage::{Coverage, KindCoverage, PropertyCoverage, PropertyResult};
pub use report::{Counterexample, Report, Status};
pub use request::{Outage, OutageKind, Request, STEPS_DEFAULT};
pub use search::Search;
