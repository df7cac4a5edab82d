//! An untouched sandbox has sent no messages, so a run with each of its buttons pressed shows which nodes talk.

use super::controls::operation;
use crate::Scenario;
use crate::run::Run;
use faultline_protocol::sandbox::{Command, Control};
use faultline_sim::driver::Limits;
use faultline_sim::fault::InjectionPoint;
use faultline_sim::time::Instant;

const EVENTS_MAX: u32 = 400;
/// The time between two buttons, in typical latencies.
const SPACING_LATENCIES: u64 = 12;

/// `None` outside a sandbox.
pub fn sample(run: &Run) -> Option<Run> {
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
    let mut values = scenario.values.clone();
    values.set_figure_edits(None);
    let limits = Limits { events_max: EVENTS_MAX, ..Limits::default() };
    Some(Run::within(Scenario { faults, until, values, ..scenario.clone() }, limits))
}
