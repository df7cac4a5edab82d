//! The playground's examples: their verdicts under the default search, with and without their fixes.

use super::{KNOWN, link_of, rewritten, run_of, source_of, violated};
use faultline_scenario::program::EXAMPLES;
use faultline_search::Request;
use faultline_search::Search as _;
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::default_search::Search;

/// An example's file, the property that faults violate, and the switch that fixes it.
type Bug = (&'static str, &'static str, &'static str);

const SHALLOW_STEPS: u64 = 20_000;
const SHALLOW: [Bug; 6] = [
    ("pay.py", "charged-once", "send-key"),
    ("cache.py", "never-stale", "set-nx"),
    ("oversell.py", "not-oversold", "for-update"),
    ("outbox.py", "no-lost-event", "outbox"),
    ("consumer.py", "credited-once", "inbox"),
    ("quorum.py", "no-stale-read", "overlap"),
];
/// These take a larger budget to find.
const DEEP: [Bug; 3] = [
    ("lock.py", "no-lost-update", "fencing"),
    ("failover.py", "mutual-exclusion", "confirm"),
    ("paxos.py", "one-value", "majority"),
];

/// It is correct inside the assumptions, and has no fix for what lies beyond them.
const BLOCKING: &str = "commit.py";

fn search(file: &str, query: &str, steps_max: u64) -> DefaultSearchReport {
    let request = Request { steps_max, ..Request::of(&link_of(source_of(file), query)) };
    let mut search = Search::new(&request, KNOWN).unwrap();
    while !search.advance(10_000) {}
    search.report()
}

fn assert_found_and_fixed((file, property, fix): Bug, steps_max: u64) {
    let report = search(file, "", steps_max);
    let found = &report.headline_violation().unwrap_or_else(|| panic!("{file}: {}", report.summary)).run;
    assert_eq!(found.property, property, "{file}");
    let query = format!("{fix}=on&{}", found.added.join("&"));
    assert!(!violated(&run_of(source_of(file), &query)).contains(&property), "{file}?{query}");
}

#[test]
fn every_example_has_expected_verdicts() {
    let mut listed: Vec<_> = SHALLOW.iter().chain(&DEEP).map(|(file, ..)| *file).chain([BLOCKING]).collect();
    let mut files: Vec<_> = EXAMPLES.iter().map(|example| example.file).collect();
    listed.sort_unstable();
    files.sort_unstable();
    assert_eq!(listed, files);
}

#[test]
fn every_property_holds_without_faults() {
    let fixed = SHALLOW.into_iter().chain(DEEP).map(|(file, _, fix)| (file, format!("{fix}=on")));
    for (file, query) in fixed.chain(EXAMPLES.iter().map(|example| (example.file, String::new()))) {
        for it in &run_of(source_of(file), &query).verdicts {
            assert_eq!(it.verdict.word(), "holds", "{} in {file}?{query}", it.property.id);
        }
    }
}

#[test]
fn the_search_finds_the_shallow_bugs_and_their_fixes_survive_the_same_faults() {
    for bug in SHALLOW {
        assert_found_and_fixed(bug, SHALLOW_STEPS);
    }
}

#[test]
fn fencing_needs_tokens_that_survive_a_restart() {
    let query = "fencing=on&pause=worker1@before:store:read-reply+20s&crash=redis@1s&restart=redis@2s";
    let volatile = rewritten(source_of("lock.py"), "Redis(persist=True, appendfsync=\"always\")", "Redis()");
    assert_eq!(violated(&run_of(&volatile, query)), ["no-lost-update"]);
    assert!(violated(&run_of(source_of("lock.py"), query)).is_empty());
}

#[test]
fn an_idempotency_key_records_a_late_charge_only_if_the_client_keeps_retrying() {
    let query = "send-key=on&pause=bank@before:api:charge+7s";
    let impatient = rewritten(source_of("pay.py"), "while True:", "for attempt in range(3):");
    assert_eq!(violated(&run_of(&impatient, query)), ["booked"]);
    assert!(violated(&run_of(source_of("pay.py"), query)).is_empty());
}

const DEEP_STEPS: u64 = 200_000;

#[test]
fn the_search_finds_the_deep_bugs_and_their_fixes_survive_the_same_faults() {
    for bug in DEEP {
        assert_found_and_fixed(bug, DEEP_STEPS);
    }
}

#[test]
fn two_phase_commit_blocks_only_while_the_coordinator_is_down() {
    let verdicts = search(BLOCKING, "", DEEP_STEPS).verdicts;
    let sentences: Vec<_> = verdicts.beyond.iter().map(|beyond| &*beyond.sentence.en).collect();
    assert!(!verdicts.has_violation());
    assert_eq!(sentences, ["“No shard stays in doubt” is violated if Coordinator never restarts."]);
}

#[test]
fn no_sample_with_two_faults_refutes_a_fixed_example() {
    let fixed = SHALLOW.into_iter().chain(DEEP).map(|(file, _, fix)| (file, format!("{fix}=on")));
    for (file, query) in fixed.chain([(BLOCKING, String::new())]) {
        let request = Request { steps_max: 100_000, ..Request::of(&link_of(source_of(file), &query)) };
        let verdicts = Search::new(&request, KNOWN).unwrap().sample_only(crate::programs::sampling::SEED);
        assert!(verdicts.rows.iter().all(|row| row.counterexample.is_none()), "{file}: {verdicts:#?}");
    }
}

#[test]
fn the_budget_that_finds_a_bug_does_not_find_it_after_the_fix() {
    let budgets = SHALLOW.map(|bug| (bug, SHALLOW_STEPS)).into_iter().chain(DEEP.map(|bug| (bug, DEEP_STEPS)));
    for ((file, property, fix), steps_max) in budgets {
        let report = search(file, &format!("{fix}=on"), steps_max);
        let found: Vec<_> = report.counterexamples().map(|it| &*it.run.property).collect();
        assert!(!found.contains(&property) && !found.contains(&"no-errors"), "{file}: {}", report.summary);
    }
}
