//! Partial-order reduction preserves verdicts, state counts, depth and counterexamples.

use super::*;
use faultline_check::search::Report;

/// The reports without and with reduction. A state limit stops both at the same state.
fn both(
    link: &str,
    properties: &[&str],
    rule: TimerRule,
    faults: &[(FaultKind, u8)],
    options: Options,
) -> [Report<()>; 2] {
    let space = || state_space_of(link, properties, rule, faults).1;
    let report = |space: StateSpace| Search::new(&space, options.clone()).run().without_states();
    [report(space()), report(space().with_partial_order_reduction().unwrap())]
}

#[test]
fn reduction_preserves_shortest_counterexamples() {
    for (link, faults) in [
        ("1/2pc?participants=2&mistake=abort-after-commit-point", &[(FaultKind::Drop, 1)][..]),
        ("1/2pc?participants=2&mistake=prepared-timeout-abort", &[(FaultKind::Drop, 1)]),
        ("1/3pc?participants=2", &[(FaultKind::Crash, 1)]),
        ("1/3pc?participants=2", &[(FaultKind::Partition, 1)]),
    ] {
        let options = Options { threads: 2, ..Options::default() };
        let [all, reduced] = both(link, &["agreement"], TimerRule::WhenIdle, faults, options);
        assert!(all.findings.iter().any(|finding| finding.outcome.is_broken()), "{link}: {:?}", all.findings);
        assert_eq!(reduced.findings, all.findings, "{link}");
    }
}

#[test]
fn reduction_is_refused_for_liveness_properties() {
    let (_, space) = state_space_of("1/2pc", &["nobody-stays-in-doubt"], TimerRule::WhenIdle, NO_FAULTS);
    assert!(space.with_partial_order_reduction().is_none());
}

#[test]
fn independent_actions_are_explored_in_one_order() {
    let [all, reduced] = both("1/2pc?participants=4", &[], TimerRule::WhenIdle, NO_FAULTS, Options::default());
    assert_eq!((reduced.distinct, reduced.depth, reduced.end), (all.distinct, all.depth, all.end));
    assert!(reduced.generated * 2 < all.generated, "{} of {}", reduced.generated, all.generated);
}

#[test]
fn every_protocol_has_the_same_states_verdicts_and_counterexamples() {
    let budgets = [
        NO_FAULTS,
        &[(FaultKind::Crash, 1), (FaultKind::Restart, 1), (FaultKind::Drop, 1)],
        &[(FaultKind::Partition, 1)],
    ];
    let mut pruned = 0;
    for protocol in CATALOGUE {
        let link = format!("1/{}", protocol.id());
        let non_liveness_properties = non_liveness_properties(&link);
        for (rule, faults) in
            [TimerRule::WhenIdle, TimerRule::Any].into_iter().flat_map(|rule| budgets.map(|faults| (rule, faults)))
        {
            // With no properties, the reduction is largest.
            for properties in [&non_liveness_properties[..], &[]] {
                let options = Options { states_max: 2_000, ..Options::default() };
                let [all, reduced] = both(&link, properties, rule, faults, options);
                let what = format!("{link} {rule:?} {faults:?} {properties:?}");
                assert!(reduced.generated <= all.generated, "{what}");
                pruned += all.generated - reduced.generated;
                assert_eq!(
                    (reduced.distinct, reduced.depth, reduced.end),
                    (all.distinct, all.depth, all.end),
                    "{what}"
                );
                assert_eq!(reduced.findings, all.findings, "{what}");
            }
        }
    }
    assert!(pruned > 10_000, "{pruned} transitions were pruned");
}
