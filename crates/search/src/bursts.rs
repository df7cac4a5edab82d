//! Bursts: chains of messages and fsyncs. Within one, latency alone can change the order of events.

use faultline_scenario::Scenario;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::recorder::Silent;
use faultline_sim::time::{Instant, Span};

/// How much of the run without faults is measured.
const MEASURED_EVENTS: u32 = 2_000;

/// The longest time for which messages and fsyncs follow each other in the scenario's run.
///
/// Only the start of the run without faults is measured. The checker measures the other runs as it explores them.
pub(crate) fn longest_burst(scenario: &Scenario) -> Span {
    let topology = scenario.protocol.topology(&scenario.values);
    let limits = Limits { events_max: MEASURED_EVENTS, ..Limits::default() };
    let mut driver =
        Driver::new(&topology, scenario.seed, &[], Instant::START + scenario.until, limits).without_digest();

    let mut since = None;
    let mut longest = Span::ZERO;
    while driver.advance(&mut Silent).is_none() {
        longest = longest.max(driver.now().since(*since.get_or_insert(driver.now())));
        if driver.is_between_events() && !driver.world().is_busy() {
            since = None;
        }
    }
    longest
}

/// The longest that an event which is put first may hold up the others. Any longer would be a pause of every node.
pub(crate) fn reordering_max(burst: Span) -> Span {
    burst.times(4) + Span::millis(10)
}
