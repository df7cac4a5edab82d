//! Partial runs: the main thread simulates only the start of a long run, and the worker computes the rest.

use super::shared::Shared;
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_sim::driver::Limits;
use faultline_sim::trace::Ending;

/// The most events simulated on the main thread.
const EVENTS_AT_ONCE: u32 = 20_000;

/// Runs a scenario, up to the event limit.
pub fn begin(scenario: Scenario) -> Shared<Run> {
    Shared::new(Run::within(scenario, Limits { events_max: EVENTS_AT_ONCE, ..Limits::default() }))
}

/// Whether a run is partial.
pub fn is_begun(run: &Run) -> bool {
    run.ending == Ending::TooManyEvents && run.len() <= EVENTS_AT_ONCE
}
