//! Seed sweeps of a protocol with random latencies.

use crate::searches::scenario;
use faultline_check::Verdict;
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_search::seed_sweep::{Sampling, SweepResults};

fn results(link: &str, seeds: u32, actions: u32) -> SweepResults {
    let mut sampling = Sampling::new(scenario(link), seeds);
    while !sampling.advance(actions) {}
    sampling.results()
}

#[test]
fn a_sweep_is_independent_of_slice_size_and_counts_every_seed() {
    let link = "1/2pc?latency-model=long-tailed&drop=c:commit.1:p1&until=20s";
    let whole = results(link, 40, u32::MAX);
    assert_eq!(results(link, 40, 7), whole);
    assert_eq!((whole.seeds, whole.done), (40, 40));
    for tally in &whole.properties {
        assert_eq!(tally.holds + tally.violated + tally.not_yet + tally.not_seen, 40, "{}", tally.id);
        assert_eq!(tally.violated, 0, "{}", tally.id);
    }
    let decided = whole.costs.iter().find(|spread| spread.id == "decision-time").expect("a measure");
    let quantiles = decided.quantiles.expect("values");
    assert!(quantiles.least < quantiles.median && quantiles.median < quantiles.greatest, "latencies are drawn");
    assert_eq!(decided.count, 40);
}

/// Whether the crash leaves the order undecided depends on the latencies.
#[test]
fn a_median_that_leaves_out_endless_runs_is_a_lower_bound() {
    let sweep = results("1/outbox?latency-model=long-tailed&crash=r1@1002ms&until=5s", 20, u32::MAX);
    let spread = |id| sweep.costs.iter().find(|spread| spread.id == id).expect("a measure");
    let decided = spread("decision-time");
    assert!(decided.for_ever > 1 && decided.count > 1, "{decided:?}");
    assert_eq!((decided.bound(), spread("answer-time").bound()), ("≥ ", ""));
}

/// A mistake that only some latencies show: its seeds are found, and the first of them shows it.
#[test]
fn violations_are_reported_with_a_reproducing_seed() {
    let link = "1/2pc?latency-model=long-tailed&refuse=p2&mistake=reopen-after-abort&until=5s";
    let sweep_results = results(link, 200, u32::MAX);
    let irrevocable = sweep_results.properties.iter().find(|tally| tally.id == "irrevocable").expect("a property");
    assert!(irrevocable.violated > 0 && irrevocable.holds > 0, "{irrevocable:?}");
    let seed = irrevocable.violated_first.expect("a seed");
    let run = Run::of(Scenario { seed, ..scenario(link) });
    let result = run.verdicts.iter().find(|result| result.property.id == "irrevocable").expect("a property");
    assert!(matches!(result.verdict, Verdict::Violated { .. }));
}
