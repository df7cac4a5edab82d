//! Retry amplification, queueing against the closed forms, and the mitigations under faults.

use super::properties::property::{ANSWERED, BREAKER_PROBES, CONTAINED, FEW_CALLS, GOODPUT, NO_WASTE, RECOVERS};
use crate::tests::{can_break, scenario};
use faultline_scenario::run::Run;
use faultline_search::load_test::{LoadReport, LoadTest};
use faultline_sim::trace::Ending;
use faultline_testkit::{holds, measured, table};

fn run(rest: &str) -> Run {
    Run::of(scenario(&format!("1/service-chain{rest}")))
}

fn loaded(rest: &str, requests: u32) -> LoadReport {
    let mut test = LoadTest::new(&scenario(&format!("1/service-chain{rest}")), requests).unwrap();
    while !test.advance(u32::MAX) {}
    let report = test.report();
    assert_eq!(report.settled, requests, "{rest}");
    report
}

fn figure(report: &LoadReport, id: &str) -> u64 {
    report.figures.iter().find(|figure| figure.id == id).unwrap().value.unwrap()
}

#[track_caller]
fn assert_near(measured: u64, expected: f64, tolerance: f64) {
    assert!((measured as f64 / expected - 1.0).abs() <= tolerance, "{measured} for {expected}");
}

#[test]
fn attempts_multiply_unless_only_one_layer_retries() {
    for (depth, calls) in [(1, 3), (2, 9), (3, 27), (5, 243)] {
        assert_eq!(measured(&run(&format!("-243-calls?depth={depth}")), "store-calls"), calls);
        assert_eq!(measured(&run(&format!("-243-calls?depth={depth}&retries=first")), "store-calls"), 3);
    }
}

#[test]
fn each_retry_budget_adds_ten_percent() {
    for (depth, per_request) in [(1, 1_100.0), (2, 1_210.0)] {
        let report = loaded(&format!("?depth={depth}&retries=budget&do=db@1ms:fail.600000"), 300);
        assert_near(figure(&report, "calls-per-click"), per_request, 0.005);
    }
}

#[test]
fn events_per_request_match_the_help_text() {
    for (depth, events) in [(2, 8), (5, 14)] {
        let cost = |requests| loaded(&format!("?depth={depth}"), requests).events;
        assert_eq!(cost(20) - cost(10), 10 * events);
    }
}

#[test]
fn the_metastable_failure_persists_for_ten_minutes() {
    let report = loaded("-outage-stays", 1_800);
    assert!(figure(&report, "answered") <= 4 && figure(&report, "wasted-share") >= 99);
    assert!(report.events < 50 * 1_800, "a larger load would be cut off");
}

#[test]
fn one_layer_recovers_below_a_third_of_the_capacity_and_a_budget_above() {
    for (retries, rate, recovers) in [("first", 3, true), ("first", 4, false), ("budget", 3, true), ("budget", 7, true)]
    {
        let report = loaded(&format!("-outage-stays?retries={retries}&load={rate}&do=db@1s:stall.3000"), 300);
        assert_eq!(figure(&report, "answered") > 150, recovers, "{retries} at {rate}");
    }
}

/// 200 workers can put no more than 0.2 s of work into this database's queue at a time.
#[test]
fn at_a_thousand_calls_a_second_the_outage_needs_many_workers() {
    let answered = |workers| {
        figure(&loaded(&format!("-outage-stays?capacity=1000&load=700&workers={workers}"), 4_000), "answered")
    };
    assert!(answered(10_000) < 1_000);
    assert_eq!(answered(200), 4_000);
}

fn last_sentence(run: &Run) -> String {
    run.scene(run.len() - 1).narration.en.into_owned()
}

#[test]
fn a_recovery_by_the_worker_limit_is_explained() {
    for (rest, workers) in [("-worker-limit", 2), ("-outage-stays?capacity=1000&load=300&clicks=1200", 200)] {
        let run = run(rest);
        assert!(holds(&run, RECOVERS) && measured(&run, "queued-calls") > 0, "{rest}");
        assert_eq!(measured(&run, "work-in-flight"), 200_000, "{rest}");
        assert!(run.scenario.protocol.answering(&run.scenario.values).contains(&"work-in-flight"), "{rest}");
        let said = last_sentence(&run);
        assert!(
            said.contains(&format!("The pool of {workers} workers acted as a concurrency limit"))
                && said.contains("needs only 200 ms"),
            "{said}"
        );
    }
}

#[test]
fn a_worker_limit_that_is_never_reached_is_not_mentioned() {
    for rest in ["-worker-limit?faults=none", "-one-layer"] {
        let run = run(rest);
        assert_eq!(measured(&run, "queued-calls"), 0, "{rest}");
        assert!(!last_sentence(&run).contains("concurrency limit"), "{rest}");
    }
    assert!(measured(&run("-outage-stays"), "work-in-flight") > 1_000_000);
}

#[test]
fn each_mitigation_fixes_its_scenario() {
    for (rest, spec) in [
        ("-outage-stays?retries=budget", RECOVERS),
        ("-outage-stays?queue=5", RECOVERS),
        ("-one-layer-busy?retries=budget", RECOVERS),
        ("-overload?queue=5", GOODPUT),
        ("-overload?deadlines=on", GOODPUT),
        ("-equal-timeouts?timeouts=falling", NO_WASTE),
        ("-waves?jitter=on", ANSWERED),
        ("-shared-pool?pools=per-callee", CONTAINED),
        ("-bad-shard?breaker=per-shard", CONTAINED),
        ("-one-database?second-path=service", CONTAINED),
    ] {
        assert!(holds(&run(rest), spec), "{rest}");
    }
    assert_eq!(measured(&run("-mistake-count-refusals?mistake=none"), "answered"), 2, "the breaker closes again");
}

#[test]
fn availabilities_multiply() {
    let report = loaded("-failures-multiply", 2_000);
    assert_eq!(figure(&report, "availability-expected"), 729);
    assert_near(figure(&report, "availability"), 729.0, 0.04);
}

/// Uses the rows that converge within a few thousand requests.
#[test]
fn database_queueing_matches_the_reference_table() {
    let mut tried = 0;
    for [system, _, capacity, load, refused, _, time, ..] in
        table::<10>(include_str!("../../../../../tests/vectors/data/queueing.csv"))
    {
        let queue = match (system.as_str(), capacity.as_str(), load.as_str()) {
            ("M/M/1", _, "0.5") => 10_000,
            ("M/M/1/K", "2" | "5", "1.5") => capacity.parse::<u32>().unwrap() - 1,
            _ => continue,
        };
        let rate = load.parse::<f64>().unwrap() * 1_000.0;
        let report = loaded(&format!("?depth=1&timing=random&capacity=1000&load={rate}&queue={queue}"), 5_000);
        // A service time is 1 ms, and the network adds four.
        assert_near(figure(&report, "latency-mean") - 4_000, time.parse::<f64>().unwrap() * 1_000.0, 0.08);
        assert_near(figure(&report, "availability"), (1.0 - refused.parse().unwrap_or(0.0)) * 1_000.0, 0.04);
        tried += 1;
    }
    assert_eq!(tried, 3);
    assert_eq!(measured(&run("?depth=1&timing=random&capacity=1000&load=500"), "latency-expected"), 6_000);
}

#[test]
fn budgets_deadlines_and_breakers_hold_under_faults() {
    for seed in 1..=30 {
        let retries = ["first", "budget"][seed % 2];
        let node = ["a", "b", "db", "x"][seed / 2 % 4];
        let at = 100 * seed;
        let path = ["service", "shared-store"][seed / 8 % 2];
        let run = run(&format!(
            "?seed={seed}&retries={retries}&deadlines=on&breaker=on&timing=random&clicks=20&second-path={path}\
             &back-off=100ms&jitter=on&errors=100&workers=2&do=db@1s:stall.2000&crash={node}@{at}ms&restart={node}@4s"
        ));
        assert_eq!(run.ending, Ending::Quiescent);
        assert!([FEW_CALLS, NO_WASTE, BREAKER_PROBES].iter().all(|spec| holds(&run, *spec)), "seed {seed}");
        assert_eq!(measured(&run, "answered") + measured(&run, "failed"), 20);
    }
}

#[test]
fn deadlines_tolerate_crashes_and_drops_but_not_delays() {
    let link = "1/service-chain?clicks=1&deadlines=on";
    assert_eq!(can_break(link, NO_WASTE, "crash=1,drop=1"), None);
    assert!(can_break(link, NO_WASTE, "delay=1").is_some());
}
