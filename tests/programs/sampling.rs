//! The simulator is the judge: random faults must not refute a proof, except where the proof says that it does not apply.

use super::*;
use crate::programs::broken::{Broken, TUNING};
use crate::programs::soundness::generated;
use faultline_scenario::Scenario;
use faultline_scenario::assumed;
use faultline_scenario::assumed::Assumed;
use faultline_search::default_search::Options;
use faultline_search::verdicts::Row;

/// Not that of any scenario, so these samples differ from the default search's own.
pub(super) const SEED: u64 = 0x5EED;

/// Whether a counterexample has a fault that the proof names as an exception.
fn is_excepted(proved: &Row, faults: &[String]) -> bool {
    let uses = |key, name| proved.detail.en.contains(name) && faults.iter().any(|fault| fault.contains(key));
    uses("slow=", "slow links") || uses("stall-disk", "disk stalls")
}

/// Returns the most faults with which a property is proved.
fn assert_no_sample_refutes_a_proof(link: &Link, work_max: u64, steps_max: u64) -> Option<u8> {
    let request = Request { steps_max: 1, keeps_going: true, ..Request::of(link) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = work_max;
    let proved = Search::with(&request, options, KNOWN).expect("a search").run();
    let faults = proved.rows.iter().filter_map(|row| row.verified_faults).max()?;

    let scenario =
        Scenario { assumed: assumed::with(&link.scenario, Assumed::Faults(faults)), ..link.scenario.clone() };
    let request = Request { steps_max, keeps_going: true, ..Request::of(&Link::of(scenario)) };
    let sampled = Search::new(&request, KNOWN).expect("a search").sample_only(SEED);

    for row in proved.rows.iter().filter(|row| row.verified_faults == Some(faults)) {
        let found = sampled.row(&row.property).and_then(|row| row.counterexample.as_ref());
        assert!(found.is_none_or(|found| is_excepted(row, &found.added)), "{}: {found:#?}", row.detail);
    }
    Some(faults)
}

#[test]
fn the_sampler_alone_finds_a_crash_of_an_idle_node_and_a_clock_jump() {
    let request = Request::of(&link_of(&design("snowflake.py"), ""));
    let verdicts = Search::new(&request, KNOWN).expect("a search").sample_only(SEED);
    assert_counterexamples_replay(&verdicts);
    assert_eq!(headline(&verdicts), Verdict::Violated);
}

#[test]
fn a_longer_search_tries_more_runs_although_its_plan_has_finished() {
    let report = |request: &Request| {
        let mut search = Search::new(request, KNOWN).expect("a search");
        search.run();
        search.report()
    };
    let request = Request {
        steps_max: 40_000,
        ..Request::of(&link_of(&design("clock-poller.py"), "compares=on&assume.faults=1"))
    };
    let first = report(&request);
    assert!(first.is_complete() && first.can_go_further, "{}", first.summary);
    assert!(report(&request.longer()).runs > first.runs);
}

#[test]
fn no_sample_refutes_the_proof_of_a_generated_program() {
    let proofs =
        (0..40).map(|seed| assert_no_sample_refutes_a_proof(&link_of(&generated(seed), ""), 1_000_000, 50_000));
    assert!(proofs.filter(|faults| *faults == Some(2)).count() >= 20);
}

#[test]
fn no_sample_refutes_the_proof_of_a_fixed_program_of_the_corpus() {
    let links = Broken::all(TUNING).into_iter().map(|broken| link_of(&broken.source, "fix=on"));
    let proofs = links.map(|link| assert_no_sample_refutes_a_proof(&link, 500_000, 50_000));
    assert!(proofs.filter(|faults| *faults >= Some(1)).count() >= 10);
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn no_sample_refutes_the_proof_of_a_built_in_protocol() {
        let links = CATALOGUE.iter().map(|protocol| Link::of(Scenario::of(*protocol)));
        let proofs = links.filter_map(|link| assert_no_sample_refutes_a_proof(&link, 800_000, 30_000));
        assert!(proofs.count() >= 3);
    }
}
