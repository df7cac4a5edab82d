//! Model checking of protocols over all interleavings, against results from the literature.

mod atomic_commitment;
mod early_answers;
mod eventual;
mod memo;
mod partial_order;
mod reference_models;
mod symmetry;
mod timers;

use faultline_catalogue::CATALOGUE;
use faultline_check::PropertyKind;
use faultline_check::search::{End, Options, Outcome, Report, Search};
use faultline_check::state_space::{Budget, StateSpace, TimerRule};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::model_check;
use faultline_sim::fault_kind::FaultKind;

const NO_FAULTS: &[(FaultKind, u8)] = &[];

/// The model of the protocol and parameters in a link.
fn state_space_of(
    link: &str,
    properties: &[&str],
    rule: TimerRule,
    faults: &[(FaultKind, u8)],
) -> (Scenario, StateSpace) {
    let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap().scenario;
    let properties: Vec<_> = scenario.properties().filter(|property| properties.contains(&property.id)).collect();
    let budget = faults.iter().fold(Budget::default(), |budget, (allowed, number)| budget.with(*allowed, *number));
    let space = model_check::state_space(&scenario, properties, rule, budget);
    (scenario, space)
}

/// All properties except liveness (`eventually`).
fn non_liveness_properties(link: &str) -> Vec<&'static str> {
    let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap().scenario;
    let properties = scenario.properties().filter(|property| property.kind != PropertyKind::Eventually);
    properties.map(|property| property.id).collect()
}

/// Searches the whole state space.
fn search(link: &str, properties: &[&str], rule: TimerRule, faults: &[(FaultKind, u8)], threads: usize) -> Report<()> {
    let (_, space) = state_space_of(link, properties, rule, faults);
    let options = Options { threads, states_max: 400_000, ..Options::default() };
    Search::new(&space, options).run().without_states()
}

/// Asserts that the property holds in all interleavings.
#[track_caller]
fn holds(link: &str, property: &str, rule: TimerRule, faults: &[(FaultKind, u8)]) {
    let report = search(link, &[property], rule, faults, 1);
    assert_eq!(report.end, End::Complete);
    assert_eq!(report.findings[0].outcome, Outcome::Holds);
}

/// Asserts that the property is violated, and returns the shortest counterexample.
#[track_caller]
fn counterexample(link: &str, property: &str, rule: TimerRule, faults: &[(FaultKind, u8)]) -> Vec<String> {
    let report = search(link, &[property], rule, faults, 1);
    let Outcome::Violated { path, .. } = &report.findings[0].outcome else { panic!("{:?}", report.findings) };
    assert!(report.findings[0].why.is_some());
    path.steps.iter().map(|(name, ())| name.clone()).collect()
}

/// Searches for a violation up to a state limit.
fn search_up_to(
    states_max: u32,
    link: &str,
    property: &str,
    rule: TimerRule,
    faults: &[(FaultKind, u8)],
) -> Report<()> {
    let (scenario, space) = state_space_of(link, &[property], rule, faults);
    assert!(scenario.faults.is_empty());
    Search::new(&space, Options { states_max, ..Options::default() }).run().without_states()
}
