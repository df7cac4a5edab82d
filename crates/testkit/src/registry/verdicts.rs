//! Checks of verdicts: expected results, a counterexample for every safety property, and short, accurate headlines.

use super::text::{has_han, in_both_languages};
use crate::runs;
use faultline_check::{PropertyKind, Verdict, VerdictTexts};
use faultline_figure::ShownRun;
use faultline_protocol::{ParameterKind, Value};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::program::NO_ERRORS;
use std::collections::BTreeSet;

pub fn every_property_has_its_expected_verdict(catalogue: Catalogue) {
    let mut wrong = Vec::new();
    for (listed, run) in runs(catalogue) {
        let id = listed.scenario_spec.id;
        let scenario = &run.scenario;
        for expectation in listed.scenario_spec.expected.iter() {
            if let Err(why) = scenario.property(expectation.property) {
                panic!("{id} expects something of {}, which {why}", expectation.property);
            }
            assert!(!expectation.because.is_empty(), "{id}: why {}?", expectation.property);
        }
        for result in &run.verdicts {
            let property = result.property.id;
            let verdict = result.verdict.word();
            match listed.expected(property) {
                None => wrong.push(format!("{id} has no expectation for {property}; it is {verdict}")),
                Some(expected) if expected.word() != verdict => {
                    wrong.push(format!("{id}: {property} should be {}, and is {verdict}", expected.word()));
                }
                Some(_) => {}
            }
            if let Verdict::Violated { why, .. } | Verdict::NotYet { why } = &result.verdict {
                in_both_languages(id, why);
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

pub fn every_scenario_checks_its_main_property(catalogue: Catalogue) {
    for listed in catalogue.scenarios().chain(catalogue.sandboxes()) {
        let id = listed.scenario_spec.id;
        let about = listed.scenario_spec.about;
        if let Err(why) = listed.scenario().property(about) {
            panic!("{id} is about {about}, which {why}");
        }
    }
}

/// The maximum length of a headline, which must fit on a phone.
const HEADLINE_LATIN_MAX: usize = 40;
const HEADLINE_HAN_MAX: usize = 16;

pub fn headlines_are_short(catalogue: Catalogue) {
    for protocol in catalogue.protocols() {
        for property in protocol.properties() {
            let VerdictTexts { so_far, broken, held } = &property.text;
            for said in [so_far, broken, held] {
                in_both_languages(property.id, said);
                assert!(said.en.chars().count() <= HEADLINE_LATIN_MAX, "{}: {}", property.id, said.en);
                let han = said.zh.chars().filter(|character| has_han(&character.to_string())).count();
                assert!(han <= HEADLINE_HAN_MAX, "{}: {}", property.id, said.zh);
            }
            assert!(broken != held, "{}: the headlines for held and violated are equal", property.id);
        }
    }
}

pub fn headlines_match_verdicts(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        for result in &run.verdicts {
            let VerdictTexts { so_far, broken, held } = &result.property.text;
            let at_end = if result.verdict == Verdict::Holds { held } else { broken };
            let what = format!("{}: {}", listed.scenario_spec.id, result.property.id);
            assert_eq!(run.verdict_text(result, run.len() - 1), at_end, "{what}");
            match result.verdict {
                Verdict::Violated { at, .. } if result.property.kind == PropertyKind::Always => {
                    assert_eq!(run.verdict_text(result, at), broken, "{what}");
                    assert!(at == 0 || run.verdict_text(result, at - 1) == so_far, "{what}");
                }
                _ => {}
            }
        }
    }
}

pub fn every_scenario_fault_applies(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        for (index, fault) in listed.scenario_spec.faults.iter().enumerate() {
            assert!(run.trace.applied(index as u16), "{}: {fault} did not apply", listed.scenario_spec.id);
        }
    }
}

pub fn every_safety_property_has_a_counterexample(catalogue: Catalogue) {
    let mut unbroken = Vec::new();
    for protocol in catalogue.protocols() {
        // A run-time error would be a bug in the program, so no scenario shows one.
        let mut broken = BTreeSet::from([NO_ERRORS]);
        for (_, run) in runs(catalogue).iter().filter(|(listed, _)| listed.protocol.id() == protocol.id()) {
            let violated = run.verdicts.iter().filter(|result| matches!(result.verdict, Verdict::Violated { .. }));
            broken.extend(violated.map(|result| result.property.id));
        }
        let safety = protocol.properties().iter().filter(|property| property.kind == PropertyKind::Always);
        let missing = safety.filter(|property| !broken.contains(property.id));
        unbroken
            .extend(missing.map(|property| format!("no scenario of {} ever violates {}", protocol.id(), property.id)));
    }
    assert!(unbroken.is_empty(), "{}", unbroken.join("\n"));
}

pub fn each_mistake_causes_its_violation(catalogue: Catalogue) {
    for protocol in catalogue.protocols() {
        for parameter in protocol.parameters() {
            let ParameterKind::Choice(choices) = parameter.kind else { continue };
            for choice in &choices[1..] {
                let what = format!("{}: {}={}", protocol.id(), parameter.key, choice.key);
                let Some(property) = choice.breaks else {
                    assert_ne!(parameter.key, "mistake", "{what} does not say what it breaks");
                    continue;
                };
                assert!(protocol.properties().iter().any(|known| known.id == property), "{what}: no such property");
                let showing = runs(catalogue).iter().find(|(listed, run)| {
                    let set = listed.scenario_spec.parameters.contains(&(parameter.key, choice.key));
                    listed.protocol.id() == protocol.id() && set && is_violated(run, property)
                });
                let Some((listed, _)) = showing else { panic!("{what}: no scenario shows it breaking {property}") };
                let mut fixed = listed.scenario();
                fixed.values.set(parameter.key, Value::Choice(choices[0].key));
                assert!(
                    !is_violated(&ShownRun::of(fixed), property),
                    "{what}: {} breaks {property} without the mistake too",
                    listed.scenario_spec.id
                );
            }
        }
    }
}

/// A liveness property that is still unmet at the end of the run counts as violated.
fn is_violated(run: &ShownRun, property: &str) -> bool {
    let mut result = run.verdicts.iter().filter(|result| result.property.id == property);
    result.any(|result| matches!(result.verdict, Verdict::Violated { .. } | Verdict::NotYet { .. }))
}
