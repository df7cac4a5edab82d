//! Violations that are reported long before a search could complete.

use super::*;

#[test]
fn a_dead_end_violates_liveness_before_the_search_completes() {
    let answered = "every-order-is-answered";
    let faults = &[(FaultKind::Crash, 1)];
    let early = search("1/2pc", &[answered], TimerRule::WhenIdle, faults, 1);
    assert_eq!(early.end, End::Decided);
    assert!(matches!(early.findings[0].outcome, Outcome::Violated { trapped_among: Some(1), .. }));
    let complete = search("1/2pc", &[answered, "agreement"], TimerRule::WhenIdle, faults, 2);
    assert_eq!(complete.end, End::Complete);
    assert!(complete.findings.iter().any(|finding| finding.id == answered && finding.outcome.is_broken()));
    assert!(early.distinct * 100 < complete.distinct);
}

/// A breadth-first search alone is undecided after 300,000 states.
#[test]
fn a_random_walk_finds_a_stale_cache_on_any_number_of_threads() {
    let link = "1/cache-beside-database?strategy=delete-twice&writers=2&cached=off";
    let (scenario, space) = state_space_of(link, &["cache-agrees"], TimerRule::Any, NO_FAULTS);
    let [one, two] = [1, 2].map(|threads| {
        let options = Options { threads, states_max: 200_000, ..Options::default() };
        Search::new(&space, options).with_random_walks().run()
    });
    assert_eq!((one.end, one.distinct, &one.findings), (End::Decided, two.distinct, &two.findings));
    assert!(one.findings[0].by_random_walk && one.findings[0].outcome.is_broken());
    assert!(model_check::shown(&scenario, &space, &one.findings[0]).is_some());
}
