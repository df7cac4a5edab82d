//! Partial runs: the main thread simulates only the start of a long run, and the worker computes the rest.

use super::shared::Shared;
use faultline_figure::ShownRun;
use faultline_scenario::Scenario;
use faultline_sim::trace::Ending;

/// Runs a scenario, up to the event limit.
pub fn begin(scenario: Scenario) -> Shared<ShownRun> {
    Shared::new(ShownRun::at_once(scenario))
}

/// Whether a run is partial.
pub fn is_begun(run: &ShownRun) -> bool {
    run.ending == Ending::TooManyEvents && run.len() <= ShownRun::AT_ONCE_EVENTS_MAX
}
