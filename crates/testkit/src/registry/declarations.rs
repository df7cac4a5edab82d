//! Checks of what a protocol declares: IDs, text, parameters, links and suggestions.

use super::text::{in_both_languages, is_id, is_name, named};
use faultline_figure::ShownRun;
use faultline_protocol::scenario::SuggestedChange;
use faultline_protocol::{ParameterKind, Protocol, Value, Values};
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::{self, Link};
use faultline_scenario::notation::Notation;
use faultline_scenario::words::Words;
use faultline_sim::time::Instant;
use std::collections::BTreeSet;

pub fn ids_are_unique_and_can_be_typed(catalogue: Catalogue) {
    let mut seen = BTreeSet::new();
    for protocol in catalogue.protocols() {
        assert!(is_id(protocol.id()) && seen.insert(protocol.id()), "protocol {}", protocol.id());
    }
    for Listed { scenario_spec, .. } in catalogue.scenarios() {
        assert!(is_id(scenario_spec.id) && seen.insert(scenario_spec.id), "scenario {}", scenario_spec.id);
    }
    for protocol in catalogue.protocols() {
        let mut keys = BTreeSet::new();
        for parameter in protocol.parameters() {
            assert!(
                parameter.key.split('.').all(is_id) && keys.insert(parameter.key),
                "{}: {}",
                protocol.id(),
                parameter.key
            );
            assert!(!link::is_reserved(parameter.key), "{}: links use {} otherwise", protocol.id(), parameter.key);
        }
        let mut properties = BTreeSet::new();
        for property in protocol.properties() {
            assert!(is_id(property.id) && properties.insert(property.id), "{}: {}", protocol.id(), property.id);
        }
    }
}

/// The page uses the prefix to decide which protocol to load.
pub fn a_scenario_is_named_after_its_protocol(catalogue: Catalogue) {
    for Listed { protocol, scenario_spec } in catalogue.scenarios() {
        let rest = scenario_spec.id.strip_prefix(protocol.id());
        assert!(rest.is_some_and(|rest| rest.starts_with('-')), "{} is of {}", scenario_spec.id, protocol.id());
    }
}

pub fn all_text_is_bilingual(catalogue: Catalogue) {
    for protocol in catalogue.protocols() {
        let id = protocol.id();
        named(id, &protocol.name());
        in_both_languages(id, &protocol.summary());
        for sentence in protocol.modelled().iter().chain(protocol.not_modelled()) {
            in_both_languages(id, sentence);
        }
        assert!(!protocol.modelled().is_empty() && !protocol.not_modelled().is_empty(), "{id}: what is modelled?");
        for parameter in protocol.parameters() {
            let what = format!("{id}: {}", parameter.key);
            in_both_languages(&what, &parameter.name);
            in_both_languages(&what, &parameter.help);
            assert!(!parameter.source.en.is_empty(), "{what}: where does the default come from?");
            assert!(!parameter.source.zh.is_empty(), "{what}: where does the default come from, in Chinese?");
            if let ParameterKind::Choice(choices) = parameter.kind {
                for choice in choices.iter() {
                    named(&what, &choice.name);
                }
            }
        }
        for custom_fault in protocol.custom_faults().iter().chain(protocol.operations()) {
            in_both_languages(custom_fault.key, &custom_fault.name);
            in_both_languages(custom_fault.key, &custom_fault.help);
            custom_fault.arguments.iter().for_each(|argument| named(argument.key, &argument.name));
        }
        for property in protocol.properties() {
            in_both_languages(property.id, &property.title);
            assert!(!property.source.is_empty(), "{id}: where does {} come from?", property.id);
        }
        for term in protocol.terms() {
            named(term.kind, &term.label);
            in_both_languages(term.kind, &term.gloss);
        }
        let topology = protocol.topology(&Values::defaults(protocol.parameters()));
        topology.nodes.iter().for_each(|node| named(node.name, &node.title));
    }
    for Listed { scenario_spec, .. } in catalogue.scenarios() {
        in_both_languages(scenario_spec.id, &scenario_spec.question);
        in_both_languages(scenario_spec.id, &scenario_spec.answer);
        scenario_spec.suggestions.iter().for_each(|suggestion| in_both_languages(scenario_spec.id, &suggestion.name));
    }
}

pub fn node_ids_are_short_and_differ_from_kinds(catalogue: Catalogue) {
    for Listed { protocol, scenario_spec } in catalogue.scenarios() {
        let scenario = Listed { protocol, scenario_spec }.scenario();
        let topology = protocol.topology(&scenario.values);
        let mut names = BTreeSet::new();
        for node in &topology.nodes {
            let is_short = node.name.len() <= 3 || protocol.source().is_some();
            assert!(
                is_name(protocol, node.name) && is_short && names.insert(node.name),
                "{}: {}",
                scenario_spec.id,
                node.name
            );
            assert!(protocol.terms().iter().all(|term| term.kind != node.name), "{}: {}", scenario_spec.id, node.name);
        }
    }
}

pub fn scenario_links_round_trip(catalogue: Catalogue) {
    for listed in catalogue.scenarios() {
        let id = listed.scenario_spec.id;
        let short = Link::of_scenario(listed);
        assert_eq!(short.to_string(), format!("1/{id}"));
        let long = Link::of(listed.scenario());
        for link in [short, long] {
            let text = link.to_string();
            let again = Link::read(&text, catalogue).unwrap_or_else(|bad| panic!("{text}: {}", bad.sentence()));
            assert_eq!(again, link, "{id}");
            assert!(text.len() < 2_000, "{id}: {} characters", text.len());
        }
    }
}

pub fn faults_use_canonical_syntax_and_have_descriptions(catalogue: Catalogue) {
    for listed in catalogue.scenarios() {
        let scenario = listed.scenario();
        let topology = listed.protocol.topology(&scenario.values);
        let notation = Notation::new(listed.protocol, &topology);
        let words = Words::new(listed.protocol, &topology);
        for (fault, text) in scenario.faults.iter().zip(listed.scenario_spec.faults) {
            assert_eq!(notation.write(fault), *text, "{}", listed.scenario_spec.id);
            in_both_languages(text, &words.fault(fault));
        }
    }
}

pub fn suggestions_are_valid(catalogue: Catalogue) {
    for listed in catalogue.scenarios() {
        let scenario = listed.scenario();
        let id = listed.scenario_spec.id;
        for suggestion in listed.scenario_spec.suggestions {
            match suggestion.change {
                SuggestedChange::Fault(fault) => {
                    let topology = listed.protocol.topology(&scenario.values);
                    let notation = Notation::new(listed.protocol, &topology).with_now(Instant::START);
                    let fault = faultline_figure::suggested::with_node(fault, topology.nodes[0].name);
                    notation.fault(&fault).unwrap_or_else(|bad| panic!("{id}: {}", bad.sentence()));
                }
                SuggestedChange::Instead(faults) => {
                    let topology = listed.protocol.topology(&scenario.values);
                    for fault in faults {
                        let read = Notation::new(listed.protocol, &topology).fault(fault);
                        read.unwrap_or_else(|bad| panic!("{id}: {}", bad.sentence()));
                    }
                }
                // The target may be in another family, so `tests/catalogue/registry.rs` checks it.
                SuggestedChange::Protocol(_) => {}
                SuggestedChange::Parameter(key, value) => {
                    let parameter = listed.protocol.parameters().iter().find(|parameter| parameter.key == key);
                    let parameter = parameter.unwrap_or_else(|| panic!("{id}: no parameter {key}"));
                    assert!(parameter.parse(value).is_ok(), "{id}: {key}={value}");
                }
            }
        }
    }
}

pub fn parameters_run_at_both_ends_of_their_ranges(catalogue: Catalogue) {
    for protocol in catalogue.protocols() {
        for parameter in protocol.parameters() {
            assert_eq!(parameter.parse(&parameter.default().to_string()), Ok(parameter.default()), "{}", parameter.key);
            let values: Vec<Value> = match parameter.kind {
                ParameterKind::Number { minimum, maximum, .. } => {
                    vec![Value::Number(minimum), Value::Number(maximum)]
                }
                ParameterKind::Time { minimum, maximum, .. } => vec![Value::Time(minimum), Value::Time(maximum)],
                ParameterKind::Choice(choices) => choices.iter().map(|choice| Value::Choice(choice.key)).collect(),
            };
            for value in values {
                assert_eq!(parameter.parse(&value.to_string()), Ok(value), "{}: {}", protocol.id(), parameter.key);
                runs_with(protocol, parameter.key, value);
            }
        }
    }
}

fn runs_with(protocol: &'static dyn Protocol, key: &'static str, value: Value) {
    let mut scenario = faultline_scenario::Scenario::of(protocol);
    scenario.values.set(key, value);
    if protocol.conflict(&scenario.values).is_none() {
        let run = ShownRun::of(scenario);
        assert!(!run.is_empty(), "{}: {key}={value}", protocol.id());
    }
}
