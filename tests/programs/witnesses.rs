//! Designs that test the edges of a proof and of the plan. Each broken one has a witness, which the search is not told.

use super::*;
use faultline_search::STEPS_DEFAULT;
use faultline_search::default_search::Options;

/// A design, its settings, and faults inside its assumptions that violate its first property.
type Case = (&'static str, &'static str, &'static str);

const ONE_FAULT: [Case; 8] = [
    ("unknown-commit.py", "", "delay=writer:update:metastore+6s"),
    ("stored-offset.py", "", "do=broker@6s:rebalance&do=broker@16s:rebalance&drop=consumer1:fetch_offset:broker*2"),
    ("partial-partition.py", "", "partition=primary/standby@500ms+30s"),
    ("recovery-latency.py", "warm-up=50ms", "crash=cache@40s&restart=cache@41s&until=1min"),
    ("retries-pile-up.py", "", "pause=server@500us+17s&until=1min"),
    ("slow-link.py", "", "slow=worker:store@0ms+20s~3s&until=1min"),
    ("disk-stall.py", "", "do=logger@500ms:stall-disk&do=logger@15s:resume-disk&until=1min"),
    ("bounded-drift.py", "assume.clocks=bounded-drift", "rate=new@0ms+5000&until=2min"),
];

const SEVERAL_FAULTS: [Case; 7] = [
    (
        "stored-offset.py",
        "fix=on",
        "do=broker@40us:rebalance&crash=consumer2@after:commit:broker&restart=consumer2@5.002s&twice=consumer2:commit:broker+5.1s",
    ),
    ("snowflake.py", "", "crash=generator@1s&restart=generator@1.5s&jump=generator@1.6s-3s"),
    ("logout-denylist.py", "", "do=browser@10s:logout&crash=redis@20s&restart=redis@30s&until=5min"),
    (
        "action-broadcast.py",
        "",
        "do=admin@1s:approve&do=admin@2s:purge&crash=admin@before:erase:replica2&restart=admin@3s",
    ),
    (
        "paxos-volatile-promise.py",
        "",
        "partition=proposer1,acceptor1/proposer2,acceptor3@0ms+10ms&crash=acceptor2@3.5ms&restart=acceptor2@3.6ms",
    ),
    ("fenced-lease.py", "persist=off", "delay=worker1:write:store+13s&crash=redis@1s&restart=redis@2s&until=30s"),
    (
        "two-pauses.py",
        "latency=5ms",
        "pause=worker@before:set:redis+900ms&pause=worker@before:set:redis*5+900ms&until=1min",
    ),
];

fn searched(file: &str, query: &str) -> Verdicts {
    verdicts_of(&design(file), query, STEPS_DEFAULT)
}

/// The model checker, without timed runs.
fn checked(file: &str, query: &str) -> Verdicts {
    let request = Request { steps_max: 1, ..Request::of(&link_of(&design(file), query)) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = 20_000_000;

    let verdicts = Search::with(&request, options, KNOWN).expect("a search").run();
    assert_counterexamples_replay(&verdicts);
    verdicts
}

#[test]
fn every_witness_violates_its_design() {
    for (file, query, witness) in ONE_FAULT.into_iter().chain(SEVERAL_FAULTS) {
        let run = run_of(&design(file), &format!("{query}&{witness}"));
        assert_eq!(run.verdicts[0].verdict.word(), "violated", "{file}");
    }
}

#[test]
fn the_model_checker_covers_partial_partitions_queued_retries_drift_and_interrupted_actions() {
    for (file, query) in [
        ("partial-partition.py", ""),
        ("retries-pile-up.py", "assume.faults=1"),
        ("bounded-drift.py", "assume.clocks=bounded-drift"),
        ("action-broadcast.py", ""),
    ] {
        assert_eq!(headline(&checked(file, query)), Verdict::Violated, "{file}");
    }
}

#[test]
fn a_recovery_that_outlasts_a_wait_is_not_proved() {
    let verdicts = checked("recovery-latency.py", "warm-up=50ms");
    assert!(verdicts.rows[0].verified_faults < Some(1), "{verdicts:#?}");
}

#[test]
fn a_proof_names_what_it_leaves_out_and_its_workload() {
    for (file, query, exclusion) in [
        ("slow-link.py", "", "except for slow links"),
        ("disk-stall.py", "assume.faults=1", "disk stalls"),
        ("two-indexes.py", "", "races inside SQL statements"),
    ] {
        let verdicts = checked(file, query);
        let (_, headline) = verdicts.headline(&link_of(&design(file), query).scenario);
        assert!(verdicts.rows[0].detail.en.contains(exclusion), "{file}: {verdicts:#?}");
        assert!(headline.en.contains(exclusion), "{file}: {headline}");
        assert!(verdicts.notes[0].en.starts_with("The proof is for this workload only"), "{file}");
    }
}

#[test]
fn a_proof_for_loops_that_drift_apart_says_so() {
    let exceptions = |source: &str| {
        let request = Request { steps_max: 1, ..Request::of(&link_of(source, "assume.faults=0")) };
        let mut options = Options::of(&request);
        options.checker.work_max = 100_000;
        Search::with(&request, options, KNOWN).expect("a search").run().rows.remove(0).exceptions.en
    };

    let source = design("staggered-loops.py");
    assert_eq!(exceptions(&source), " (except for timers that drift apart as latency adds up)");
    assert_eq!(exceptions(&rewritten(&source, r#"redis.get("paused", timeout=seconds(30))"#, "pass")), "");
}

#[test]
fn deliberate_repeats_are_not_taken_for_retries() {
    assert_eq!(headline(&checked("identical-events.py", "")), Verdict::Verified);
}

#[test]
fn two_pauses_lose_no_response() {
    let query = "pause=client@after:get:redis+5ms&pause=client@before:redis:get-reply+1ms";
    let run = run_of(&design("pause-loses-reply.py"), query);
    assert_eq!((violated(&run), run.trace.end().as_micros()), (vec![], 6_000));
}

#[test]
fn actions_have_their_own_budget() {
    let source = design("three-actions.py");
    let reached = |assumed| {
        let verdicts = verdicts_of(&format!("{source}assume({assumed})\n"), "", 20_000);
        verdicts.row("refunded").map(|row| row.verdict)
    };
    assert_eq!(reached("faults=0"), Some(Verdict::Verified));
    assert_eq!(reached("faults=2, actions=1"), Some(Verdict::Verified));
    assert_eq!(reached("faults=2, actions=0"), Some(Verdict::Violated));
}

#[test]
fn delays_that_only_reorder_messages_are_labelled() {
    let row = &checked("no-faults-order.py", "").rows[0];
    assert!(row.threshold.as_ref().is_some_and(|text| text.en.starts_with("Reordering")), "{row:#?}");
}

#[test]
fn sql_that_is_not_modelled_is_never_verified() {
    let verdicts = verdicts_of(&design("where-list.py"), "", 20_000);
    assert_eq!(headline(&verdicts), Verdict::NotChecked);
    assert!(!verdicts.warnings.is_empty());
}

#[test]
fn foreign_keys_lists_and_key_changes_take_effect() {
    let with_in = design("where-list.py").replace(r#""state": ["#, r#""state in": ["#);
    for source in [&design("declared-key.py"), &design("change-key.py"), &with_in] {
        assert_eq!(headline(&verdicts_of(source, "", 20_000)), Verdict::Violated, "{source}");
    }
}

#[test]
fn the_default_search_finds_every_witnessed_bug() {
    for (file, query, _) in ONE_FAULT.into_iter().chain(SEVERAL_FAULTS) {
        assert_eq!(headline(&searched(file, query)), Verdict::Violated, "{file}");
    }
}

#[test]
fn a_violation_that_the_model_checker_finds_replays() {
    assert_eq!(headline(&checked("fenced-lease.py", "persist=off")), Verdict::Violated);
}

#[test]
fn a_race_between_two_timers_replays_without_a_stall() {
    let verdicts = checked("stored-offset.py", "assume.faults=1");
    let found = verdicts.rows[0].counterexample.as_ref().expect("a counterexample");
    // Consumer 1's third commit and sixth heartbeat are both due at 15 s. Holding up either for long moves the violation.
    assert!(found.link.contains("&t=15.0"), "{}", found.link);
}

#[test]
fn short_pauses_break_no_connection() {
    assert_eq!(headline(&searched("pause-times-out.py", "")), Verdict::Verified);
    assert!(!searched("two-pauses.py", "latency=5ms&assume.max-pause=100ms").has_violation());
}

/// These take the whole budget.
mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn a_fault_beyond_the_assumptions_states_the_threshold_that_was_found() {
        let verdicts = searched("intermediate-queue.py", "grace=on");
        assert!(verdicts.beyond[0].sentence.en.ends_with("any pause of 10 min or more."), "{verdicts:#?}");
    }

    #[test]
    #[ignore = "release"]
    fn a_limit_of_a_queue_is_not_a_violation() {
        assert!(!searched("dead-letter-refund.py", "fix=on").has_violation());
    }

    #[test]
    #[ignore = "release"]
    fn assuming_more_faults_finds_what_fewer_do() {
        for query in ["assume.faults=1", "assume.faults=3"] {
            assert_eq!(headline(&timed_runs("stored-offset.py", query)), Verdict::Violated, "{query}");
        }
    }

    #[test]
    #[ignore = "release"]
    fn a_fault_after_two_actions_is_found_at_other_latencies_and_seeds() {
        for query in ["assume.faults=1&latency=3ms", "assume.faults=1&latency=20ms&seed=77"] {
            assert_eq!(headline(&timed_runs("stored-offset.py", query)), Verdict::Violated, "{query}");
        }
    }

    /// The default search without its proofs.
    fn timed_runs(file: &str, query: &str) -> Verdicts {
        let request = Request::of(&link_of(&design(file), query));
        let mut options = Options { looks_beyond: false, ..Options::of(&request) };
        options.checker.work_max = 0;
        Search::with(&request, options, KNOWN).expect("a search").run()
    }
}
