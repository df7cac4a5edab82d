//! Pruning and sharing change no result.

use super::*;
use faultline_search::random_walk::Exploring;
use faultline_search::share::Share;

/// A search for every safety and liveness property.
fn of_all_properties(link: &str, faults: &str, at_most: u8) -> SearchParameters {
    let search_parameters = parameters(link, "", faults, at_most);
    let properties =
        search_parameters.scenario.properties().filter(|property| property.kind != PropertyKind::Sometimes).collect();
    SearchParameters { properties, stop_condition: StopCondition::Each, ..search_parameters }
}

/// Compares a search with the unpruned one, and returns its counterexamples.
fn assert_same_as_unpruned(with: SearchParameters) -> Vec<Found> {
    let name = Link::of(with.scenario.clone()).to_string();
    let (merged, found) = Search::new(with.clone()).finish();
    let (whole, found_without) = Search::new(SearchParameters { merging: false, ..with }).finish();
    assert_eq!(links_by_property(&found), links_by_property(&found_without), "{name}");
    assert_eq!((merged.status, merged.covered), (whole.status, whole.covered));
    assert!(merged.merged > 0 && merged.steps < whole.steps && whole.merged == 0, "{name}: {merged:?}");
    assert_eq!((merged.not_replayed, whole.not_replayed), (0, 0));
    found
}

#[test]
fn merging_changes_no_verdict() {
    for (link, faults, at_most) in [
        ("1/2pc?participants=2&until=3s", "crash,restart,drop", 2),
        ("1/2pc?participants=2&until=3s&mistake=abort-after-commit-point", "crash,drop", 1),
        ("1/2pc?participants=2&until=3s&mistake=reply-before-fsync", "power,restart", 2),
        ("1/2pc?participants=1&until=2s&latency-model=uniform", "crash,restart,drop,delay", 2),
        ("1/3pc?participants=2&until=8s", "crash:c,drop,pause:c", 1),
        ("1/3pc?participants=2&until=8s&termination=on", "crash,cut", 1),
        ("1/3pc?participants=2&until=8s&decision-retry=10s", "drop", 2),
    ] {
        assert_same_as_unpruned(SearchParameters {
            stop_condition: StopCondition::Each,
            ..parameters(link, "", faults, at_most)
        });
    }
}

/// These runs merge although their held messages were sent, or their inboxes filled, at different times.
#[test]
fn merging_held_messages_and_inboxes_changes_no_counterexample() {
    for (link, faults, at_most) in [
        ("1/2pc?participants=2&until=3s&mistake=reopen-after-abort&refuse=p2", "drop=1,twice=1", 2),
        ("1/3pc?participants=2&until=8s&decision-retry=10s", "delay", 2),
        ("1/3pc?participants=2&until=8s&t=1ms", "pause:c=1,drop=1", 2),
        ("1/idempotent-request?on-timeout=query-give-up&until=20s", "delay,twice", 1),
        ("1/memcached-lock?lease=3s&work=500ms&think=0ms&retry=500ms&until=6s", "pause:c1", 1),
    ] {
        let with = SearchParameters { stop_condition: StopCondition::Each, ..parameters(link, "", faults, at_most) };
        assert!(!assert_same_as_unpruned(with).is_empty(), "{link}");
    }
}

#[test]
fn polling_across_an_open_partition_adds_no_runs() {
    let search = |until| assert_safe(&format!("1/2pc?participants=1&until={until}"), "agreement", "partition", 1);
    let short = search("200s");
    let long = search("400s");
    assert_eq!(short.runs, long.runs);
    assert!(long.cut > 0, "a run that polls forever does not complete");
}

#[test]
fn shares_find_the_same_counterexamples_as_one_search() {
    for (link, faults, at_most) in [
        ("1/3pc?participants=2&until=8s&decision-retry=10s", "crash,drop", 2),
        ("1/2pc?participants=2&until=3s&mistake=reopen-after-abort&refuse=p2", "drop=1,twice=1", 2),
        ("1/2pc?participants=2&until=3s&mistake=reply-before-fsync", "power=1,restart=1,drop=1", 3),
        ("1/3pc?participants=2&until=8s&termination=on", "partition=1,drop=1", 2),
    ] {
        let parameters = of_all_properties(link, faults, at_most);
        let report = |share| {
            let mut search = Search::new(parameters.clone().shared(share));
            while search.run_slice(u32::MAX) == SearchStatus::Searching {}
            FaultInjectionReport::of(&search)
        };
        let alone = report(Share::WHOLE);
        assert!(!alone.counterexamples.is_empty(), "{link}");
        for workers in [2, 3] {
            let shares: Vec<FaultInjectionReport> = Share::among(workers).map(report).collect();
            let (together, _) =
                Exploring::together(&shares.iter().map(|share| (share, true)).collect::<Vec<_>>(), &parameters);
            assert_eq!(together.counterexamples, alone.counterexamples, "{workers} workers, {link}");
        }
    }
}
