//! The checks that need the whole catalogue or many runs. The others run in their family's crate.

use crate::catalogue::{KNOWN, runs};
use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_protocol::scenario::SuggestedChange;
use faultline_protocol::{Family, ParameterKind, Value};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::copy;
use faultline_scenario::run::Run;
use faultline_sim::trace::StepKind;
use faultline_testkit::is_blessing;
use faultline_testkit::registry::{declarations, golden, sandboxes, timing, verdicts};
use faultline_text::Text;
use std::collections::BTreeMap;
use std::fs;

#[test]
fn ids_are_unique_across_families() {
    declarations::ids_are_unique_and_can_be_typed(KNOWN);
}

#[test]
fn parameters_run_at_both_ends_of_their_ranges() {
    declarations::parameters_run_at_both_ends_of_their_ranges(KNOWN);
}

#[test]
fn a_late_crash_gets_the_same_reaction_as_an_early_one() {
    timing::a_late_crash_gets_the_same_reaction_as_an_early_one(KNOWN);
}

#[test]
fn each_mistake_causes_its_violation() {
    verdicts::each_mistake_causes_its_violation(KNOWN);
}

#[test]
fn every_sandbox_control_works() {
    sandboxes::every_sandbox_control_works(KNOWN);
}

#[test]
fn a_sandbox_link_replays_random_play() {
    sandboxes::a_sandbox_link_replays_random_play(KNOWN);
}

#[test]
fn a_copy_of_a_catalogue_program_runs_alike_in_the_playground() {
    let outcome = |run: &Run| (run.digest, run.verdicts.iter().map(|it| it.verdict.word()).collect::<Vec<_>>());
    for (listed, run) in runs().iter().filter(|(listed, _)| listed.protocol.source().is_some()) {
        let copied = copy(&run.scenario).expect("a program");
        assert_eq!(copied.protocol.family(), Family::Own);
        assert_eq!(outcome(&Run::of(copied)), outcome(run), "{}", listed.scenario_spec.id);
    }
}

/// Two protocols with one question means that it does not say which system it is about.
#[test]
fn no_two_scenarios_have_the_same_question() {
    let mut asked = BTreeMap::new();
    for listed in KNOWN.scenarios() {
        for question in [&listed.scenario_spec.question.en, &listed.scenario_spec.question.zh] {
            assert_eq!(
                asked.insert(question, listed.scenario_spec.id),
                None,
                "{}: {question}",
                listed.scenario_spec.id
            );
        }
    }
}

#[test]
fn suggested_protocols_exist() {
    for listed in KNOWN.scenarios() {
        for suggestion in listed.scenario_spec.suggestions {
            if let SuggestedChange::Protocol(other) = suggestion.change {
                assert!(KNOWN.protocol(other).is_some(), "{}: {other}", listed.scenario_spec.id);
            }
        }
    }
}

#[test]
fn every_golden_trace_has_a_scenario() {
    for file in fs::read_dir(golden::folder()).unwrap() {
        let path = file.unwrap().path();
        if KNOWN.find(&path.file_stem().unwrap().to_string_lossy()).is_none() {
            assert!(is_blessing(), "{}: no such scenario; FAULTLINE_BLESS=1 removes it", path.display());
            fs::remove_file(path).unwrap();
        }
    }
}

#[test]
fn narration_mentions_no_disk_for_diskless_nodes() {
    let mut without = 0;
    for protocol in CATALOGUE {
        let run = ShownRun::of(Link::read(&format!("1/{}", protocol.id()), Catalogue(CATALOGUE)).unwrap().scenario);
        for event in 0..run.len() {
            let step = run.trace.event(event);
            if step.kind != StepKind::Start || run.topology.nodes[step.node.index()].node.has_disk() {
                continue;
            }
            without += 1;
            let Text { en, zh } = run.scene(event).narration;
            assert!(!en.contains("disk") && !zh.contains("磁盘"), "{}: {en}", protocol.id());
        }
    }
    assert!(without > 0);
}

#[test]
fn a_setting_that_does_not_apply_changes_nothing() {
    let mut checked = 0;
    let mut wrong = Vec::new();
    for (listed, run) in crate::catalogue::runs() {
        let protocol = listed.protocol;
        let scenario = listed.scenario();
        let mut changed = scenario.clone();
        for parameter in protocol.parameters().iter().filter(|known| !protocol.applies(&scenario.values, known.key)) {
            let others = match parameter.kind {
                ParameterKind::Number { minimum, maximum, .. } => {
                    vec![Value::Number(minimum), Value::Number(maximum)]
                }
                ParameterKind::Time { minimum, maximum, .. } => vec![Value::Time(minimum), Value::Time(maximum)],
                ParameterKind::Choice(choices) => choices.iter().map(|choice| Value::Choice(choice.key)).collect(),
            };
            let other = others.into_iter().find(|other| Some(*other) != scenario.values.get(parameter.key));
            changed.set(parameter.key, other.expect("a parameter has two values"));
        }
        if changed != scenario {
            checked += 1;
            if ShownRun::of(changed.clone()).digest != run.digest {
                wrong.push(format!("{}: {}", listed.scenario_spec.id, Link::of(changed)));
            }
        }
    }
    assert!(checked > 0 && wrong.is_empty(), "{}", wrong.join("\n"));
}
