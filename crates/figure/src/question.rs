//! Whether a catalogue scenario's question and answer still apply to a run that was changed.

use crate::ShownRun;
use crate::difference::carried_faults;
use faultline_protocol::scenario::SuggestedChange;
use faultline_protocol::{Parameter, ScenarioSpec};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Listed, scenarios_of};
use faultline_scenario::node_map::NodeMap;
use faultline_scenario::notation::Notation;

/// The scenario as it is written, if it has the run's protocol.
fn written(spec: &ScenarioSpec, run: &ShownRun) -> Option<Scenario> {
    scenarios_of(run.scenario.protocol).find(|listed| listed.scenario_spec.id == spec.id).map(Listed::scenario)
}

/// Whether the run is the one that the answer was written for.
pub(crate) fn is_answered(spec: &ScenarioSpec, run: &ShownRun) -> bool {
    written(spec, run).is_some_and(|base| Scenario { version: run.scenario.version, ..base } == run.scenario)
}

/// Whether the only changes are added faults and suggested settings.
pub fn is_extended(spec: &ScenarioSpec, run: &ShownRun) -> bool {
    let now = &run.scenario;
    let Some(base) = written(spec, run) else { return false };
    if now.seed != base.seed || now.schedule.is_some() || base.faults.iter().any(|fault| !now.faults.contains(fault)) {
        return false;
    }

    let mut changed = now.protocol.parameters().iter().filter(|it| now.values.get(it.key) != base.values.get(it.key));
    changed.all(|parameter| is_suggested(spec, parameter, now))
}

/// A question is about the settings that its scenario gives, so a suggestion for one of those does not count.
fn is_suggested(spec: &ScenarioSpec, parameter: &Parameter, now: &Scenario) -> bool {
    if spec.parameters.iter().any(|(key, _)| *key == parameter.key) {
        return false;
    }

    let Some(value) = now.values.get(parameter.key) else { return false };
    spec.suggestions.iter().any(|suggestion| match suggestion.change {
        SuggestedChange::Parameter(key, text) => key == parameter.key && parameter.parse(text) == Ok(value),
        _ => false,
    })
}

/// Whether it repeats the scenario's faults under other settings or another seed.
pub fn is_varied(spec: &ScenarioSpec, run: &ShownRun) -> bool {
    let now = &run.scenario;
    let Some(base) = written(spec, run) else { return false };
    let has_same_settings =
        now.protocol.parameters().iter().all(|it| now.values.get(it.key) == base.values.get(it.key));
    if now.schedule.is_some() || (has_same_settings && now.seed == base.seed) {
        return false;
    }

    // An edit moves a fault to the new topology; a link that names no faults reads the scenario's own text.
    let map = NodeMap { protocol: now.protocol, from: &now.protocol.topology(&base.values), to: &run.topology };
    let notation = Notation::new(now.protocol, &run.topology);
    let has_all = base.faults.iter().zip(spec.faults).all(|(fault, text)| {
        [map.fault(fault), notation.fault(text).ok()].iter().flatten().any(|fault| now.faults.contains(fault))
    });
    if has_all {
        return true;
    }

    let Some(origin) = run.origin() else { return false };
    let carried = carried_faults(origin, &run.topology);
    origin.scenario.faults == base.faults && carried.len() == base.faults.len() && carried == now.faults
}
