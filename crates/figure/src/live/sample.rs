//! Short runs from which a sandbox or a composed figure is laid out, so that it looks the same whatever has been played in it.

use super::controls::operation;
use super::guide::Guide;
use crate::ShownRun;
use crate::composition::Command;
use faultline_scenario::Scenario;
use faultline_sim::driver::Limits;
use faultline_sim::fault::InjectionPoint;
use faultline_sim::time::{Instant, Span};

const EVENTS_MAX: u32 = 400;
const WORKLOAD: Span = Span::seconds(3_600);
/// Enough for every node to start.
const STARTUP_EVENTS: u32 = 24;
/// The time between two buttons, in typical latencies.
const SPACING_LATENCIES: u64 = 12;

/// The first events of a run under its own settings, and under those of each try. Empty without tries, outside a sandbox.
pub fn variants(run: &ShownRun) -> Vec<ShownRun> {
    let own = match run.scenario.origin {
        Some(origin) if run.scenario.values.is_sandbox() && !run.is_composed() => Some(origin.scenario()),
        _ => None,
    };
    let tries = (0..run.tries().len()).filter_map(|index| Guide::start(run, index));

    let mut variants: Vec<ShownRun> = Vec::new();
    for scenario in own.into_iter().chain(tries.map(|guide| guide.scenario)) {
        if variants.iter().all(|known| known.scenario.values != scenario.values) {
            variants.push(ShownRun::within(scenario, Limits { events_max: STARTUP_EVENTS, ..Limits::default() }));
        }
    }
    variants
}

/// A run with each button pressed, which shows which nodes talk. `None` if the run's own messages are all there is to go by.
pub fn sample(run: &ShownRun) -> Option<ShownRun> {
    let scenario = &run.scenario;
    if !scenario.values.is_sandbox() && !run.is_composed() && scenario.own_source().is_none() {
        return None;
    }
    let operations = run.unedited().composition().buttons().filter_map(|button| match &button.command {
        Command::Do(operations) => operation(run, operations.first()?),
        _ => None,
    });

    let mut faults = crate::composition::blank(&run.scenario).faults;
    let at = |index: u64| run.warmed_up() + run.topology.base_latency.times(SPACING_LATENCIES * index);
    faults.extend(operations.zip(1..).filter_map(|(fault, index)| fault.at_point(InjectionPoint::At(at(index)))));

    // A program has a workload of its own, which may sleep for long.
    let wait = if scenario.protocol.source().is_some() { WORKLOAD } else { run.outage() };
    let until = (at(faults.len() as u64) + wait).since(Instant::START);
    let limits = Limits { events_max: EVENTS_MAX, ..Limits::default() };
    Some(ShownRun::within(Scenario { faults, until, schedule: None, figure_edits: None, ..scenario.clone() }, limits))
}
