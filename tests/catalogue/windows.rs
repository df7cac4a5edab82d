//! Suggestions keep their meaning, and no verdict depends on where a run is truncated. Every suggestion, every scenario
//! under each other protocol of its family, and every comparison cell is rerun for much longer. No verdict may change
//! unless the note beside the verdicts says what was still pending.

use super::suggestions::{edited_runs, fails_question};
use crate::catalogue::KNOWN;
use faultline_catalogue::COMPARISONS;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_protocol::comparison::{Column, Trial};
use faultline_protocol::scenario::SuggestedChange;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::Link;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::side_by_side::carry;
use faultline_scenario::window::{left_open, told};
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Span, TIME_MAX_MICROS};
use faultline_sim::trace::{Ending, FaultIndex, NodeId};
use faultline_state::breaking::purpose::{Purpose, by_effect};
use faultline_state::headline::Headline;
use faultline_state::variation::changed_settings;
use faultline_state::verdict::PropertyStatus;

/// Longer runs are load tests, and are not extended.
const EVENTS_MAX: u32 = 3_000;

/// How many extra events an extended run gets.
const EVENTS_MORE: u32 = 3_000;

/// The verdicts that change when the run is extended far beyond its window.
fn changed_verdicts(shown: &ShownRun) -> Vec<String> {
    if shown.ending == Ending::Quiescent {
        return Vec::new();
    }
    assert!(told(shown).is_some_and(|note| note.en.contains("Simulated for")), "a truncated run has no note");
    let extended = Scenario { until: Span::micros(TIME_MAX_MICROS), ..shown.scenario.clone() };
    let extended = ShownRun::within(extended, Limits { events_max: shown.len() + EVENTS_MORE, ..Limits::default() });
    // `not-yet` turning into `violated` only confirms the failure.
    let word = |word: &'static str| if word == "violated" { "not-yet" } else { word };
    let pairs = shown.verdicts.iter().zip(&extended.verdicts);
    let differ = pairs.filter(|(original, extended)| word(original.verdict.word()) != word(extended.verdict.word()));
    differ
        .map(|(original, extended)| {
            format!("{}: {} → {}", original.property.id, original.verdict.word(), extended.verdict.word())
        })
        .collect()
}

/// A run's faults by the names of their nodes. A partition's sides are left out: they grow and shrink with the cluster.
fn named_faults(run: &ShownRun) -> Vec<String> {
    let notation = Notation::new(run.scenario.protocol, &run.topology);
    let name = |fault: &Fault| match fault {
        Fault::Partition { one_way, at, lasting, .. } => format!("partition {one_way} {at} {lasting:?}"),
        other => notation.write(other),
    };
    run.scenario.faults.iter().map(name).collect()
}

/// Whether a run has a partition that puts every node on a side.
fn splits_all_nodes(run: &ShownRun) -> bool {
    let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
    let splits = |groups: &[Vec<NodeId>]| nodes.clone().all(|node| groups.concat().contains(&node));
    run.scenario.faults.iter().any(|fault| matches!(fault, Fault::Partition { groups, .. } if splits(groups)))
}

fn failures(run: &ShownRun) -> usize {
    let fails = |result: &&PropertyVerdict| matches!(result.verdict, Verdict::Violated { .. } | Verdict::NotYet { .. });
    run.verdicts.iter().filter(fails).count()
}

/// The rules that a suggestion breaks, given the runs before and after it.
fn broken_rules(listed: &Listed, change: &SuggestedChange, before: &ShownRun, after: &ShownRun) -> Vec<String> {
    let mut broken = if before.len() <= EVENTS_MAX { changed_verdicts(after) } else { Vec::new() };
    let mut require = |holds: bool, rule: &str| broken.extend((!holds).then(|| rule.to_owned()));
    let old = named_faults(before);
    let new = named_faults(after);
    let triggered = |from: usize| (from..new.len()).all(|index| after.trace.applied(index as FaultIndex));
    let keeps_faults = old.iter().all(|fault| new.contains(fault));
    match change {
        SuggestedChange::Fault(_) => require(triggered(old.len()), "its fault triggers"),
        SuggestedChange::Instead(_) => require(triggered(0), "its faults trigger"),
        SuggestedChange::Parameter(key, _) => {
            let keeps_nodes = before.topology.nodes.iter().all(|node| after.topology.named(node.name).is_some());
            let is_known = |fault| old.contains(fault) || (!keeps_nodes && new.len() <= old.len());
            require(new.iter().all(is_known), "faults stay with their nodes");
            require(keeps_faults || !keeps_nodes, "a fault goes only with its node");
            require(!keeps_faults || !splits_all_nodes(before) || splits_all_nodes(after), "new nodes join a side");
            require(listed.protocol.applies(&before.scenario.values, key), "its setting applies");
            let is_changed = before.scenario.values != after.scenario.values;
            let has_note = changed_settings(listed.scenario_spec, after).is_some();
            require(has_note == (new.len() == old.len() && is_changed), "the question stays as long as its faults do");
        }
        SuggestedChange::Protocol(_) => {}
    }
    if let Some(Headline { asked, also, more }) = Headline::of(after) {
        let is_earned = asked.result.verdict == Verdict::Holds && triggered(0);
        require(asked.status != PropertyStatus::Holds || is_earned, "a tick covers the whole run and every fault");
        let named = usize::from(asked.status <= PropertyStatus::Open) + usize::from(also.is_some());
        require(named + more == failures(after) && (named > 0 || more == 0), "the headline hides no failure");
    }
    if !matches!(change, SuggestedChange::Protocol(_)) {
        match by_effect(before, after) {
            Purpose::Fix => {
                require(failures(before) > 0 && keeps_faults && triggered(0), "a fix faces the same faults")
            }
            Purpose::Break => require(failures(after) > 0, "what breaks makes a property fail"),
            _ => require(
                failures(after) <= failures(before) || (fails_question(before) && !fails_question(after)),
                "a new failure counts as breaking, or as a trade-off",
            ),
        }
    }
    broken
}

fn short_runs() -> impl Iterator<Item = &'static (Listed, ShownRun)> {
    crate::catalogue::runs().iter().filter(|(_, run)| run.len() <= EVENTS_MAX)
}

/// `tried_min` is the number of cases in the catalogue, which only grows. Fewer means that a filter drops some.
fn assert_no_failures(wrong: Vec<String>, tried: usize, tried_min: usize) {
    assert!(wrong.is_empty(), "of {tried}:\n{}", wrong.join("\n"));
    assert!(tried >= tried_min, "only {tried} of at least {tried_min} cases were tried");
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn every_suggestion_keeps_its_meaning_and_runs_long_enough() {
        let mut wrong = Vec::new();
        let mut tried = 0;
        for edited in edited_runs() {
            tried += 1;
            let broken = broken_rules(edited.listed, &edited.suggestion.change, edited.before, &edited.after);
            if !broken.is_empty() {
                wrong.push(format!("{edited}: {}", broken.join("; ")));
            }
        }
        assert_no_failures(wrong, tried, 2_496);
    }

    #[test]
    #[ignore = "release"]
    fn a_scenario_whose_verdict_would_change_later_states_its_window() {
        let mut wrong = Vec::new();
        let mut tried = 0;
        for (listed, run) in short_runs().filter(|(_, run)| left_open(run).is_none()) {
            tried += 1;
            let asked = format!("{}:", listed.scenario_spec.about);
            let changes = changed_verdicts(run).into_iter().filter(|change| change.starts_with(&asked));
            wrong.extend(changes.map(|change| format!("{}, {change}", listed.scenario_spec.id)));
        }
        assert_no_failures(wrong, tried, 826);
    }

    #[test]
    #[ignore = "release"]
    fn every_scenario_runs_long_enough_under_the_other_protocols_of_its_family() {
        let mut wrong = Vec::new();
        let mut tried = 0;
        let pairs = short_runs().flat_map(|(listed, run)| {
            let others = KNOWN.protocols().filter(|other| crate::catalogue::are_paired(listed.protocol, *other));
            others.map(move |other| (listed, run, other))
        });
        for (listed, run, other) in pairs {
            tried += 1;
            let scenario = carry(run, other).scenario;
            let changed = changed_verdicts(&ShownRun::of(scenario.clone()));
            if !changed.is_empty() {
                wrong.push(format!("{} from {}: {}", Link::of(scenario), listed.scenario_spec.id, changed.join("; ")));
            }
        }
        assert_no_failures(wrong, tried, 2_464);
    }

    #[test]
    #[ignore = "release"]
    fn every_comparison_cell_runs_until_its_verdicts_are_stable() {
        let mut wrong = Vec::new();
        let mut tried = 0;
        for comparison in COMPARISONS {
            let has_verdicts = |trial: &&Trial| trial.columns.iter().any(|column| !matches!(column, Column::Cost(_)));
            for (strategy, load) in comparison.trials.iter().filter(has_verdicts).flat_map(|trial| {
                comparison
                    .strategies
                    .iter()
                    .flat_map(move |strategy| trial.loads.iter().map(move |load| (strategy, load)))
            }) {
                let link = strategy.under(load);
                let scenario = Link::read(&link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario;
                tried += 1;
                let changed = changed_verdicts(&ShownRun::of(scenario));
                if !changed.is_empty() {
                    wrong.push(format!("{link}: {}", changed.join("; ")));
                }
            }
        }
        assert_no_failures(wrong, tried, 231);
    }
}
