//! What the catalogue knows about a scenario. It words the default search's question and its report, and never chooses its runs.

use crate::Request;
use faultline_check::Property;
use faultline_protocol::ScenarioSpec;
use faultline_protocol::parameter::{Choice, Parameter, Value};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_sim::fault::Fault;
use faultline_text::{Text, say};

/// A catalogue scenario in which a deliberate mistake violates a property.
pub(crate) struct Recorded {
    pub property: &'static str,
    /// Names the scenario. It follows “Not checked”.
    pub clause: Text,
}

/// The deliberate mistakes that are switched on.
pub(crate) fn mistakes(scenario: &Scenario) -> impl Iterator<Item = (&'static Parameter, &'static Choice)> {
    let parameters = scenario.protocol.parameters().iter();
    let all = parameters.flat_map(|parameter| parameter.mistakes().map(move |mistake| (parameter, mistake)));
    all.filter(|(parameter, mistake)| scenario.values.get(parameter.key) == Some(Value::Choice(mistake.key)))
}

/// The index of the property that the scenario's question is about. For a bare protocol, that is what its deliberate
/// mistake violates, or else what most of its scenarios are about.
pub(crate) fn headline(scenario: &Scenario, properties: &[&Property], catalogue: Catalogue) -> Option<usize> {
    let weight = |property: &Property| match &scenario.about {
        Some(about) if about.property == property.id => usize::MAX,
        _ if mistakes(scenario).any(|(_, mistake)| mistake.breaks == Some(property.id)) => usize::MAX - 1,
        _ => {
            catalogue.scenarios_in(scenario.protocol).filter(|listed| listed.scenario_spec.about == property.id).count()
        }
    };
    (0..properties.len()).rev().max_by_key(|index| weight(properties[*index]))
}

/// One for each deliberate mistake that is switched on. A report names it if the search does not expose the mistake, since
/// many need more servers or another workload.
pub(crate) fn recorded(scenario: &Scenario, catalogue: Catalogue) -> Vec<Recorded> {
    let recorded = |(parameter, mistake): (&Parameter, &Choice)| {
        let (_, listed) = Request::recorded(catalogue, scenario.protocol, parameter, mistake)?;
        let name = &mistake.name;
        let id = listed.scenario_spec.id;
        let clause = say!(
            "the settings and faults that expose “{name}” in the scenario {id}",
            "场景 {id} 中让“{name:#}”暴露的配置和故障"
        );
        Some(Recorded { property: mistake.breaks?, clause })
    };
    mistakes(scenario).filter_map(recorded).collect()
}

/// The custom faults and operations that the scenarios of a deliberate mistake use, if one is switched on. The walks before a
/// timed fault injection keep to them, so that they demonstrate the mistake. The default search does not.
pub(crate) fn operations(scenario: &Scenario) -> Option<Vec<&'static str>> {
    let protocol = scenario.protocol;
    let demonstrates = |scenario_spec: &&ScenarioSpec| {
        mistakes(scenario).any(|(it, choice)| scenario_spec.parameters.contains(&(it.key, choice.key)))
    };
    let mut entries = protocol.scenarios().iter().filter(demonstrates).peekable();
    entries.peek()?;

    let faults = entries.flat_map(|scenario_spec| Listed { protocol, scenario_spec }.scenario().faults);
    Some(faults.filter_map(|fault| if let Fault::CustomFault { key, .. } = fault { Some(key) } else { None }).collect())
}
