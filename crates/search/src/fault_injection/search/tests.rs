//! Tests that watch a search step by step.

use super::*;
use crate::cycles::is_between_instants;
use crate::fault_injection::Budget;
use crate::share::Share;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::trace::Step;
use std::sync::Arc;

struct Steps(Vec<Step>);

impl Recorder for Steps {
    fn step(&mut self, step: Step, _nodes: &[Arc<dyn Node>]) {
        self.0.push(step);
    }
}

/// A run's remaining steps, and its final state.
fn finished(mut driver: Driver) -> (Vec<Step>, u64) {
    let mut steps = Steps(Vec::new());
    while driver.advance(&mut steps).is_none() {}
    (steps.0, driver.world().fingerprint())
}

/// A forked run equals a fresh run of the same fault list, step for step.
#[test]
fn a_forked_run_equals_a_fresh_run_of_its_faults() {
    for (link, kinds, in_all) in [
        ("1/2pc?participants=2&until=3s", &FaultKind::ALL[..], 1),
        ("1/2pc?participants=1&until=2s&latency-model=uniform", &FaultKind::ALL[..6], 2),
        ("1/3pc?participants=2&until=8s&termination=on&crash=c@5ms", &FaultKind::ALL[..9], 1),
    ] {
        let link = Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let budget = Budget::up_to(in_all, kinds);
        let mut search = Search::new(SearchParameters {
            budget,
            aim: StopCondition::Each,
            merging: false,
            ..SearchParameters::of(link.scenario)
        });
        let topology = search.trial.topology().clone();
        let seed = search.parameters.scenario.seed;
        let until = search.trial.until();
        let mut runs = 0;
        while search.progress.standing == SearchStatus::Searching && search.progress.runs < 1_500 {
            let depth = search.branches.len();
            search.step();
            let Some(forked) = search.branches.last().filter(|_| search.branches.len() > depth) else { continue };
            let fresh = Driver::new(&topology, seed, forked.driver.faults(), until, Limits::default());
            let (rest, state) = finished(forked.driver.clone());
            let steps = [&search.record.trace().steps[..], &rest].concat();
            assert_eq!((steps, state), finished(fresh), "{:?}", forked.driver.faults());
            runs += 1;
        }
        assert!(runs > 300, "{runs}");
    }
}

/// The states that a search passes, apart from their timers' deadlines, and its steps. `None` if it takes too many.
fn reached(parameters: SearchParameters, keeps_deadlines: bool) -> Option<(BTreeSet<u64>, u64)> {
    let mut search = Search { keeps_deadlines, ..Search::new(parameters) };
    let mut states = BTreeSet::new();
    while search.run_slice(1) == SearchStatus::Searching {
        let branch = search.branches.last().filter(|branch| branch.untried.is_empty());
        let settled =
            branch.filter(|branch| is_between_instants(&branch.driver) && !branch.driver.is_awaiting_faults());
        states.extend(settled.map(Branch::shape_without_deadlines));
        if search.progress.steps > 150_000 {
            return None;
        }
    }
    Some((states, search.progress.steps))
}

/// Returns whether fewer steps reach the same states, unless the search is too large.
fn compare_inactive_timers(link: &str, faults: &str) -> Option<bool> {
    let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario;
    let budget = Budget::read(faults, None, scenario.protocol, &scenario.protocol.topology(&scenario.values));
    let budget = budget.unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    // Without monitors, no violation ends the search or changes its states.
    let parameters = SearchParameters { budget, properties: Vec::new(), ..SearchParameters::of(scenario) };
    let (all, steps) = reached(parameters.clone(), true)?;
    let (reduced, reduced_steps) = reached(parameters.clone(), false).expect("it takes no longer");
    assert_eq!(all.difference(&reduced).count(), 0, "{link}, {faults}");
    let shares =
        Share::among(2).map(|share| reached(parameters.clone().shared(share), false).expect("it takes no longer"));
    let shared: BTreeSet<u64> = shares.flat_map(|(states, _)| states).collect();
    assert_eq!(all.difference(&shared).count(), 0, "two workers, {link}, {faults}");
    Some(reduced_steps < steps)
}

#[test]
fn ignoring_inactive_timers_loses_no_state() {
    for (link, faults) in [
        ("1/2pc?participants=2", "crash=1,restart=1"),
        ("1/3pc?participants=2", "crash=1,restart=1,drop=1"),
        ("1/2pc?participants=1&until=3s", "pause=1,drop=1"),
        ("1/2pc?participants=1&until=3s", "cut=1,delay=1"),
    ] {
        assert_eq!(compare_inactive_timers(link, faults), Some(true), "{link}, {faults}");
    }
}

mod slow {
    use super::*;
    use faultline_scenario::Scenario;

    #[test]
    #[ignore = "slow"]
    fn ignoring_inactive_timers_loses_no_state_of_any_protocol() {
        let mut reduced = 0;
        for protocol in
            CATALOGUE.iter().filter(|protocol| !protocol.depends_on_clocks(&Scenario::of(**protocol).values))
        {
            for faults in ["crash=1,restart=1", "pause=1", "drop=1,twice=1"] {
                let outcome = compare_inactive_timers(&format!("1/{}?until=2s", protocol.id()), faults);
                println!("{} {faults}: {outcome:?}", protocol.id());
                reduced += usize::from(outcome == Some(true));
            }
        }
        assert!(reduced >= 10, "{reduced}");
    }
}
