//! Every suggestion keeps its meaning, and no verdict rests on a run that was cut before it was told: every suggestion of every
//! scenario, every scenario under every other protocol of its family, and every cell of the whole comparisons are watched much longer than they are
//! shown, and nothing comes out otherwise unless the sentence beside the verdicts says what was still to come.

use faultline::check::Verdict;
use faultline::protocols::comparison::{Column, Trial};
use faultline::protocols::entry::Change;
use faultline::protocols::{CATALOGUE, COMPARISONS};
use faultline::scenario::Scenario;
use faultline::scenario::catalogue::{Catalogue, Listed};
use faultline::scenario::link::Link;
use faultline::scenario::notation::Notation;
use faultline::scenario::run::{Judged, Run};
use faultline::scenario::side_by_side::carry;
use faultline::scenario::window::{left_open, long_enough, told};
use faultline::sim::driver::Limits;
use faultline::sim::fault::Fault;
use faultline::sim::time::{Span, TIME_MAX_MICROS};
use faultline::sim::trace::{Ending, FaultIndex, NodeId};
use faultline::state::breaking::purpose::{Purpose, by_effect};
use faultline::state::headline::Headline;
use faultline::state::variation::changed_settings;
use faultline::state::verdict::Standing;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

/// Longer runs are load tests: they are not run again beyond their window.
const EVENTS_MAX: u32 = 3_000;

/// How many events more than it shows a run is watched for.
const EVENTS_MORE: u32 = 3_000;

/// What a suggestion leads to when it is pressed while the scenario rests on its decisive event.
fn suggested(run: &Run, change: &Change) -> Option<Scenario> {
    let mut scenario = run.scenario.clone();
    match change {
        Change::Fault(text) => {
            let rest = faultline::state::breaking::offers::suggested_at(run, run.story().decisive);
            let notation = Notation::new(scenario.protocol, &run.topology).with_now(rest);
            scenario.faults.push(notation.fault(text).unwrap_or_else(|bad| panic!("{}", bad.sentence())));
        }
        Change::Instead(texts) => {
            let notation = Notation::new(scenario.protocol, &run.topology);
            let read = |text| notation.fault(text).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
            scenario.faults = texts.iter().copied().map(read).collect();
        }
        Change::Protocol(id) => scenario = carry(run, KNOWN.protocol(id)?).scenario,
        Change::Parameter(key, value) => {
            let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == *key)?;
            scenario.set(parameter.key, parameter.parse(value).expect("a value"));
        }
    }
    scenario.protocol.conflict(&scenario.values).is_none().then(|| long_enough(scenario))
}

/// The properties that stand otherwise when the scenario is watched for much longer than its window.
fn comes_out_otherwise(shown: &Run) -> Vec<String> {
    if shown.ending == Ending::Quiescent {
        return Vec::new();
    }
    assert!(told(shown).is_some_and(|said| said.en.contains("Watched for")), "it was cut, and nobody says so");
    let far = Scenario { until: Span::micros(TIME_MAX_MICROS), ..shown.scenario.clone() };
    let far = Run::within(far, Limits { events_max: shown.len() + EVENTS_MORE, ..Limits::default() });
    // What ends for good is the same as what has not come yet, said with more right.
    let word = |word: &'static str| if word == "violated" { "not-yet" } else { word };
    let pairs = shown.verdicts.iter().zip(&far.verdicts);
    let differ = pairs.filter(|(near, far)| word(near.verdict.word()) != word(far.verdict.word()));
    differ
        .map(|(near, far)| format!("{}: {} → {}", near.property.id, near.verdict.word(), far.verdict.word()))
        .collect()
}

/// A run's faults by the names of their nodes. A partition's sides are left out: they grow and shrink with the cluster.
fn named_faults(run: &Run) -> Vec<String> {
    let notation = Notation::new(run.scenario.protocol, &run.topology);
    let name = |fault: &Fault| match fault {
        Fault::Partition { one_way, at, lasting, .. } => format!("partition {one_way} {at} {lasting:?}"),
        other => notation.write(other),
    };
    run.scenario.faults.iter().map(name).collect()
}

/// Whether a run has a partition that puts every node on a side.
fn splits_all_nodes(run: &Run) -> bool {
    let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
    let splits = |groups: &[Vec<NodeId>]| nodes.clone().all(|node| groups.concat().contains(&node));
    run.scenario.faults.iter().any(|fault| matches!(fault, Fault::Partition { groups, .. } if splits(groups)))
}

fn failures(run: &Run) -> usize {
    let fails = |judged: &&Judged| matches!(judged.verdict, Verdict::Violated { .. } | Verdict::NotYet { .. });
    run.verdicts.iter().filter(fails).count()
}

/// The rules that a suggestion breaks, given the runs before and after it.
fn broken_rules(listed: &Listed, change: &Change, before: &Run, after: &Run) -> Vec<String> {
    let mut broken = if before.len() <= EVENTS_MAX { comes_out_otherwise(after) } else { Vec::new() };
    let mut require = |holds: bool, rule: &str| broken.extend((!holds).then(|| rule.to_owned()));
    let (old, new) = (named_faults(before), named_faults(after));
    let triggered = |from: usize| (from..new.len()).all(|index| after.trace.applied(index as FaultIndex));
    let keeps_faults = old.iter().all(|fault| new.contains(fault));
    match change {
        Change::Fault(_) => require(triggered(old.len()), "its fault triggers"),
        Change::Instead(_) => require(triggered(0), "its faults trigger"),
        Change::Parameter(key, _) => {
            let keeps_nodes = before.topology.nodes.iter().all(|node| after.topology.named(node.name).is_some());
            require(new.iter().all(|fault| old.contains(fault)), "faults stay with their nodes");
            require(keeps_faults || !keeps_nodes, "a fault goes only with its node");
            require(!keeps_faults || !splits_all_nodes(before) || splits_all_nodes(after), "new nodes join a side");
            require(listed.protocol.applies(&before.scenario.values, key), "its setting applies");
            let is_changed = before.scenario.values != after.scenario.values;
            let has_note = changed_settings(listed.entry, after).is_some();
            require(has_note == (keeps_faults && is_changed), "the question stays as long as its faults do");
        }
        Change::Protocol(_) => {}
    }
    if let Some(Headline { asked, also, more }) = Headline::of(after) {
        let is_earned = asked.judged.verdict == Verdict::Holds && triggered(0);
        require(asked.standing != Standing::Holds || is_earned, "a tick covers the whole run and every fault");
        let named = usize::from(asked.standing <= Standing::Open) + usize::from(also.is_some());
        require(named + more == failures(after) && (named > 0 || more == 0), "the headline hides no failure");
    }
    if !matches!(change, Change::Protocol(_)) {
        match by_effect(before, after) {
            Purpose::Fix => {
                require(failures(before) > 0 && keeps_faults && triggered(0), "a fix faces the same faults")
            }
            Purpose::Break => require(failures(after) > 0, "what breaks makes a property fail"),
            _ => require(failures(after) <= failures(before), "a new failure counts as breaking"),
        }
    }
    broken
}

fn short_runs() -> impl Iterator<Item = &'static (Listed, Run)> {
    faultline_testkit::runs(KNOWN).iter().filter(|(_, run)| run.len() <= EVENTS_MAX)
}

fn hold(wrong: Vec<String>, tried: usize, least: usize) {
    assert!(wrong.is_empty(), "of {tried}:\n{}", wrong.join("\n"));
    assert!(tried >= least, "{tried}");
}

mod full {
    use super::*;

    #[test]
    fn every_suggestion_keeps_its_meaning_and_runs_long_enough() {
        let (mut wrong, mut tried) = (Vec::new(), 0);
        for (listed, run) in faultline_testkit::runs(KNOWN) {
            for suggestion in listed.entry.suggestions {
                let Some(scenario) = suggested(run, &suggestion.change) else { continue };
                tried += 1;
                let broken = broken_rules(listed, &suggestion.change, run, &Run::of(scenario));
                if !broken.is_empty() {
                    wrong.push(format!("{}, “{}”: {}", listed.entry.id, suggestion.name.en, broken.join("; ")));
                }
            }
        }
        hold(wrong, tried, 100);
    }

    #[test]
    fn a_scenario_whose_answer_would_turn_later_names_its_window() {
        let (mut wrong, mut tried) = (Vec::new(), 0);
        for (listed, run) in short_runs().filter(|(_, run)| left_open(run).is_none()) {
            tried += 1;
            let asked = format!("{}:", listed.entry.about);
            let turns = comes_out_otherwise(run).into_iter().filter(|turn| turn.starts_with(&asked));
            wrong.extend(turns.map(|turn| format!("{}, {turn}", listed.entry.id)));
        }
        hold(wrong, tried, 300);
    }

    #[test]
    fn every_scenario_is_watched_as_long_under_every_other_protocol_of_its_family() {
        let (mut wrong, mut tried) = (Vec::new(), 0);
        for (listed, run) in short_runs() {
            let is_other = |id: &str| id != listed.protocol.id();
            for other in
                KNOWN.protocols().filter(|other| is_other(other.id()) && other.family() == listed.protocol.family())
            {
                tried += 1;
                let scenario = carry(run, other).scenario;
                let otherwise = comes_out_otherwise(&Run::of(scenario.clone()));
                if !otherwise.is_empty() {
                    wrong.push(format!("{} from {}: {}", Link::of(scenario), listed.entry.id, otherwise.join("; ")));
                }
            }
        }
        hold(wrong, tried, 500);
    }

    #[test]
    fn every_cell_of_a_comparison_is_watched_until_its_guarantees_are_told() {
        let (mut wrong, mut tried) = (Vec::new(), 0);
        for comparison in COMPARISONS {
            let tells = |trial: &&Trial| trial.columns.iter().any(|column| !matches!(column, Column::Cost(_)));
            for (way, load) in comparison.trials.iter().filter(tells).flat_map(|trial| {
                comparison.ways.iter().flat_map(move |way| trial.loads.iter().map(move |load| (way, load)))
            }) {
                let link = way.under(load);
                let scenario = Link::read(&link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario;
                tried += 1;
                let otherwise = comes_out_otherwise(&Run::of(scenario));
                if !otherwise.is_empty() {
                    wrong.push(format!("{link}: {}", otherwise.join("; ")));
                }
            }
        }
        hold(wrong, tried, 50);
    }
}
