//! The protocols under searches and load tests, by family. A fault search states its budget, and follows the published
//! results.

mod balancing;
mod caching;
mod consensus;
mod locks;
mod messaging;
mod replication;
mod requests;
mod scaling;
mod transactions;

use crate::searches::scenario;
use faultline_search::fault_injection::{Budget, Search, SearchParameters, SearchStatus};
use faultline_search::load_test::{LoadReport, LoadTest};

/// Searches for a violation of the property within a fault budget (`crash=1,drop=1`). Returns the counterexample's
/// link, or `None` if the search is exhausted.
fn can_break(link: &str, property: &str, faults: &str) -> Option<String> {
    let scenario = scenario(link);
    let budget = Budget::read(faults, None, scenario.protocol, &scenario.protocol.topology(&scenario.values));
    let budget = budget.unwrap_or_else(|bad| panic!("{faults}: {}", bad.sentence()));
    let properties = vec![scenario.property(property).unwrap()];
    let (progress, found) =
        Search::new(SearchParameters { properties, budget, ..SearchParameters::of(scenario) }.with_extended_horizon())
            .finish();
    assert!(matches!(progress.status, SearchStatus::Found | SearchStatus::Covered), "{link}: {progress:?}");
    found.first().map(|found| found.link().to_string())
}

fn under_load(link: &str, requests: u32) -> LoadReport {
    let mut test = LoadTest::new(&scenario(link), requests).unwrap();
    while !test.advance(u32::MAX) {}
    let report = test.report();
    assert_eq!(report.settled, requests, "{link}");
    report
}

fn figure(report: &LoadReport, id: &str) -> u64 {
    report.figures.iter().find(|figure| figure.id == id).unwrap_or_else(|| panic!("no {id}")).value.unwrap()
}
