//! Pruning by inactive timers reaches every state that the search does without it.

use crate::searches::scenario;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::Scenario;
use faultline_search::fault_injection::{Budget, Search, SearchParameters};
use faultline_search::share::Share;
use std::collections::BTreeSet;

fn reached(parameters: SearchParameters, keeps_deadlines: bool) -> Option<(BTreeSet<u64>, u64)> {
    Search::new(parameters).reached_states(keeps_deadlines, 150_000)
}

/// Returns whether fewer steps reach the same states, unless the search is too large.
fn compare_inactive_timers(link: &str, faults: &str) -> Option<bool> {
    let scenario = scenario(link);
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
        ("1/2pc?participants=1&until=3s", "partition=1,delay=1"),
    ] {
        assert_eq!(compare_inactive_timers(link, faults), Some(true), "{link}, {faults}");
    }
}

#[test]
fn ignoring_inactive_timers_loses_no_state_of_any_protocol() {
    let mut reduced = 0;
    for protocol in CATALOGUE.iter().filter(|protocol| !protocol.depends_on_clocks(&Scenario::of(**protocol).values)) {
        for faults in ["crash=1,restart=1", "pause=1", "drop=1,twice=1"] {
            let outcome = compare_inactive_timers(&format!("1/{}?until=2s", protocol.id()), faults);
            println!("{} {faults}: {outcome:?}", protocol.id());
            reduced += usize::from(outcome == Some(true));
        }
    }
    assert!(reduced >= 10, "{reduced}");
}
