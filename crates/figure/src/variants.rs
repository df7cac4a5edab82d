//! A scenario with its settings undone. Comparing the runs shows what a setting does.

use crate::ShownRun;
use faultline_protocol::Values;
use faultline_scenario::Scenario;
use faultline_scenario::node_map::NodeMap;

/// How many changed settings are undone one at a time. Each takes a run.
const SINGLE_SETTINGS_MAX: usize = 3;

/// The run's scenario with each setting undone that differs from `original`, and then with all of them. Single settings
/// come first, because an unrelated one would shift the events that are compared.
pub(crate) fn undone(run: &ShownRun, original: Values) -> Vec<Scenario> {
    let scenario = &run.scenario;
    let protocol = scenario.protocol;

    let mut variants: Vec<Values> = Vec::new();
    for parameter in protocol.parameters() {
        if variants.len() == SINGLE_SETTINGS_MAX {
            break;
        }
        let Some(value) = original.get(parameter.key) else { continue };

        let mut values = scenario.values.clone();
        values.set(parameter.key, value);
        if values != scenario.values && protocol.conflict(&values).is_none() {
            variants.push(values);
        }
    }

    if original != scenario.values && !variants.contains(&original) {
        variants.push(original);
    }
    variants.into_iter().map(|values| with_values(run, values)).collect()
}

/// The run's scenario with other settings, and those of its faults whose nodes still exist.
pub(crate) fn with_values(run: &ShownRun, values: Values) -> Scenario {
    let protocol = run.scenario.protocol;
    let map = NodeMap { protocol, from: &run.topology, to: &protocol.topology(&values) };
    let faults = run.scenario.faults.iter().filter_map(|fault| map.fault(fault)).collect();
    Scenario { values, faults, ..run.scenario.clone() }
}
