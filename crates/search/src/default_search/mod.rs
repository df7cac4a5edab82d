//! The search that needs no choices: every kind of fault inside the assumptions, against all properties.
//!
//! Timed runs come first, because they find most bugs in milliseconds. They inject single faults at the steps of the
//! scenario's own run, and derive shorter durations and second faults from the runs that behave in a new way. The
//! [model checker](crate::checker) then tries to turn "no violation found" into "verified". The budget counts simulation steps
//! and transitions, so the result does not depend on the machine.
//!
//! - The kinds of fault share the budget evenly. The first occurrence of a class of step comes before its repetitions,
//!   so heartbeats do not crowd out rare events. A shorter fault ends just after each class of event in the longest
//!   one's run.
//! - A second fault goes first at the steps that only the first one caused. For a user's program, the plan has its
//!   extreme durations, and the intermediate ones get what is left of the budget. Where one fault violates a property,
//!   the protocol's own faults are tried right after it, and with `--keep-going` so is a delay of each kind of message.
//! - The model checker starts after a quarter of the budget. After two fifths of its own budget it waits until the plan
//!   of timed runs has finished. It gets three transitions per budgeted step, less two per simulated step, and uses
//!   only an eighth of that for a protocol in Rust or where no proof is possible. A transition counts for more if it
//!   runs a handler for the first time.
//! - With a deliberate mistake, random walks begin early, with a budget of their own.

mod candidate;
mod coverage;
mod execution;
mod findings;
mod frontier;
mod planner;
mod report;
mod request;
mod rows;
mod schedule;
mod search;
mod sites;
mod source;
mod target;
mod workload;

#[doc(hidden)]
pub use crate::deprecated::default_search::*;
pub use coverage::{Coverage, KindCoverage, PropertyCoverage, PropertyResult};
pub use report::{ExplainedCounterexample, Report, Status};
pub use request::{Options, Outage, OutageKind, Request, STEPS_DEFAULT};
pub use search::Search;
