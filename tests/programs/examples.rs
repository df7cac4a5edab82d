//! The playground's examples: their verdicts under the default search, with and without their fixes.

use super::{KNOWN, link_of, run_of, source_of, violated};
use faultline::scenario::program::EXAMPLES;
use faultline::search::default_search::{Report, Request, Search};

/// An example's file, the property that faults violate, and the switch that fixes it.
type Bug = (&'static str, &'static str, Option<&'static str>);

const SHALLOW_STEPS: u64 = 20_000;
const SHALLOW: [Bug; 6] = [
    ("pay.py", "charged-once", Some("send-key")),
    ("cache.py", "never-stale", Some("set-nx")),
    ("oversell.py", "not-oversold", Some("for-update")),
    ("outbox.py", "no-lost-event", Some("outbox")),
    ("consumer.py", "credited-once", Some("inbox")),
    ("quorum.py", "no-stale-read", Some("overlap")),
];
/// These take a larger budget to find.
const DEEP: [Bug; 4] = [
    ("commit.py", "nobody-in-doubt", None),
    ("lock.py", "no-lost-update", Some("fencing")),
    ("failover.py", "mutual-exclusion", Some("confirm")),
    ("paxos.py", "one-value", Some("majority")),
];

fn search(file: &str, query: &str, steps_max: u64) -> Report {
    let request = Request { steps_max, ..Request::of(&link_of(source_of(file), query)) };
    let mut search = Search::new(&request, KNOWN).unwrap();
    while !search.go_on(10_000) {}
    search.report()
}

fn assert_found_and_fixed((file, property, fix): Bug, steps_max: u64) {
    let report = search(file, "", steps_max);
    let found = &report.headline_violation().unwrap_or_else(|| panic!("{file}: {}", report.summary)).run;
    assert_eq!(found.property, property, "{file}");
    if let Some(fix) = fix {
        let query = format!("{fix}=on&{}", found.added.join("&"));
        assert!(!violated(&run_of(source_of(file), &query)).contains(&property), "{file}?{query}");
    }
}

#[test]
fn every_example_has_expected_verdicts() {
    let mut listed: Vec<_> = SHALLOW.iter().chain(&DEEP).map(|(file, ..)| *file).collect();
    let mut files: Vec<_> = EXAMPLES.iter().map(|example| example.file).collect();
    listed.sort_unstable();
    files.sort_unstable();
    assert_eq!(listed, files);
}

#[test]
fn every_property_holds_without_faults() {
    for (file, _, fix) in SHALLOW.into_iter().chain(DEEP) {
        for query in fix.map(|fix| format!("{fix}=on")).into_iter().chain([String::new()]) {
            for it in &run_of(source_of(file), &query).verdicts {
                assert_eq!(it.verdict.word(), "holds", "{} in {file}?{query}", it.property.id);
            }
        }
    }
}

#[test]
fn the_search_finds_the_shallow_bugs_and_their_fixes_survive_the_same_faults() {
    SHALLOW.into_iter().for_each(|bug| assert_found_and_fixed(bug, SHALLOW_STEPS));
}

#[test]
fn fencing_fails_if_a_restarted_redis_repeats_a_token() {
    let query = "fencing=on&pause=worker1@before:store:read-reply+20s&crash=redis@1s&restart=redis@2s";
    assert_eq!(violated(&run_of(source_of("lock.py"), query)), ["no-lost-update"]);
}

#[test]
fn an_idempotency_key_does_not_record_a_late_charge() {
    let query = "send-key=on&pause=bank@before:api:charge+7s";
    assert_eq!(violated(&run_of(source_of("pay.py"), query)), ["booked"]);
}

mod full {
    use super::*;

    const DEEP_STEPS: u64 = 200_000;

    #[test]
    fn the_search_finds_the_deep_bugs_and_their_fixes_survive_the_same_faults() {
        DEEP.into_iter().for_each(|bug| assert_found_and_fixed(bug, DEEP_STEPS));
    }

    #[test]
    fn the_budget_that_finds_a_bug_does_not_find_it_after_the_fix() {
        let budgets = SHALLOW.map(|bug| (bug, SHALLOW_STEPS)).into_iter().chain(DEEP.map(|bug| (bug, DEEP_STEPS)));
        for ((file, property, fix), steps_max) in budgets {
            let Some(fix) = fix else { continue };
            let report = search(file, &format!("{fix}=on"), steps_max);
            let found: Vec<_> = report.counterexamples().map(|it| &*it.run.property).collect();
            assert!(!found.contains(&property) && !found.contains(&"no-errors"), "{file}: {}", report.summary);
        }
    }
}
