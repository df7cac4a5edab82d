//! Partial runs: the main thread simulates only the start of a long run, and the worker computes the rest.

use super::shared::Shared;
use faultline_figure::ShownRun;
use faultline_scenario::Scenario;
use faultline_sim::driver::Limits;
use faultline_sim::trace::Ending;

/// The most events simulated on the main thread.
pub(crate) const MAIN_THREAD_EVENTS_MAX: u32 = 20_000;

/// Runs a scenario, up to the event limit.
pub fn begin(scenario: Scenario) -> Shared<ShownRun> {
    Shared::new(ShownRun::within(scenario, Limits { events_max: MAIN_THREAD_EVENTS_MAX, ..Limits::default() }))
}

/// Whether a run is partial.
pub fn is_begun(run: &ShownRun) -> bool {
    run.ending == Ending::TooManyEvents && run.len() <= MAIN_THREAD_EVENTS_MAX
}
