//! Short runs from which a sandbox is laid out, so that it looks the same whatever has been played in it.

use super::controls::operation;
use super::guide::Guide;
use crate::ShownRun;
use faultline_protocol::sandbox::{Command, Control};
use faultline_scenario::Scenario;
use faultline_sim::driver::Limits;
use faultline_sim::fault::InjectionPoint;
use faultline_sim::time::Instant;

const EVENTS_MAX: u32 = 400;
/// Enough for every node to start.
const STARTUP_EVENTS: u32 = 24;
/// The time between two buttons, in typical latencies.
const SPACING_LATENCIES: u64 = 12;

/// The first events of a sandbox under its own settings, and under those of each try. Empty outside a sandbox.
pub fn variants(run: &ShownRun) -> Vec<ShownRun> {
    let Some((sandbox, origin)) = run.scenario.sandbox().zip(run.scenario.origin) else { return Vec::new() };
    let tries = (0..sandbox.tries.len()).filter_map(|index| Guide::start(&run.scenario, index));

    let mut variants: Vec<ShownRun> = Vec::new();
    for scenario in [origin.scenario()].into_iter().chain(tries.map(|guide| guide.scenario)) {
        if variants.iter().all(|known| known.scenario.values != scenario.values) {
            variants.push(ShownRun::within(scenario, Limits { events_max: STARTUP_EVENTS, ..Limits::default() }));
        }
    }
    variants
}

/// A run with each of a sandbox's buttons pressed, which shows which nodes talk. `None` outside a sandbox.
pub fn sample(run: &ShownRun) -> Option<ShownRun> {
    let scenario = &run.scenario;
    let sandbox = scenario.sandbox()?;
    let buttons = sandbox.controls.iter().flat_map(|control| match control {
        Control::Button(buttons) | Control::Menu(_, buttons) => *buttons,
        _ => &[],
    });
    let operations = buttons.filter_map(|(_, command)| match command {
        Command::Do([first, ..]) => operation(run, first),
        _ => None,
    });

    let mut faults: Vec<_> = scenario.faults.iter().take(sandbox.spec.faults.len()).cloned().collect();
    let at = |index: u64| scenario.warmed_up() + run.topology.base_latency.times(SPACING_LATENCIES * index);
    faults.extend(operations.zip(1..).filter_map(|(fault, index)| fault.at_point(InjectionPoint::At(at(index)))));

    let until = (at(faults.len() as u64) + sandbox.outage).since(Instant::START);
    let limits = Limits { events_max: EVENTS_MAX, ..Limits::default() };
    Some(ShownRun::within(Scenario { faults, until, figure_edits: None, ..scenario.clone() }, limits))
}
