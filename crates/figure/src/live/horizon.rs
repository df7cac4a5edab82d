//! A sandbox keeps running: its horizon stays a few hundred events ahead of the playhead.

use crate::ShownRun;
use crate::composition::Composition;
use crate::story;
use faultline_scenario::Scenario;
use faultline_scenario::run::IncrementalRun;
use faultline_sim::driver::Limits;
use faultline_sim::fault::InjectionPoint;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::trace::{Ending, EventIndex};

/// How many events are simulated beyond the playhead and the last input.
const EVENTS_AHEAD: EventIndex = 400;
/// The same under load, where a try must see its whole stream of requests to find the worst moment.
const EVENTS_AHEAD_UNDER_LOAD: EventIndex = 1_500;
/// The last instant is simulated in full, and the run must still be short enough for Steps.
pub const EVENTS_MAX: EventIndex = story::EVENTS_MAX - 1_000;

/// Simulates a scenario some way beyond `now`, and sets its horizon there.
pub fn run_beyond(scenario: Scenario, now: Instant) -> ShownRun {
    let mut last_input = now;
    for fault in &scenario.faults {
        if let Some(InjectionPoint::At(at)) = fault.injection_point() {
            last_input = last_input.max(at);
        }
    }
    let planned = Instant::START + scenario.until;

    let has_traffic = Composition::of(&scenario).traffic.is_some();
    let ahead = if has_traffic { EVENTS_AHEAD_UNDER_LOAD } else { EVENTS_AHEAD };
    let limits = Limits { events_max: 2 * story::EVENTS_MAX, ..Limits::default() };
    let mut run = IncrementalRun::new(Scenario { until: Span::micros(TIME_MAX_MICROS), ..scenario }, limits);
    let mut wanted = ahead;
    let mut has_ended = false;
    while !has_ended && run.events() < wanted {
        has_ended = run.advance(1);
        if run.now() <= last_input {
            wanted = (run.events() + ahead).min(EVENTS_MAX);
        }
    }

    run.stop_at(if has_ended { planned.max(run.now()) } else { run.now() });
    while !run.advance(u32::MAX) {}
    run.finish().into()
}

/// Whether the playhead is where a limit has cut the run short.
pub fn is_exhausted(run: &ShownRun, playhead: EventIndex) -> bool {
    if run.scenario.values.is_sandbox() {
        is_at_limit(run) && playhead + 1 >= run.len().min(EVENTS_MAX)
    } else {
        run.ending.is_limit() && playhead + 1 >= run.len()
    }
}

/// Whether a sandbox has used up its events or its time.
fn is_at_limit(run: &ShownRun) -> bool {
    let is_out_of_time = run.trace.end().as_micros() > TIME_MAX_MICROS / 2;
    run.ending.is_limit() || run.len() >= EVENTS_MAX || is_out_of_time
}

/// Whether a sandbox's playhead is so near its horizon that more should be simulated.
pub fn is_near(run: &ShownRun, playhead: EventIndex) -> bool {
    let can_continue = run.scenario.values.is_sandbox() && run.ending == Ending::Horizon && !is_at_limit(run);
    can_continue && playhead + EVENTS_AHEAD / 2 >= run.len()
}
