//! Retry amplification, and the mitigations under faults.

use super::properties::property::{ANSWERED, BREAKER_PROBES, CONTAINED, FEW_CALLS, GOODPUT, NO_WASTE, RECOVERS};
use crate::tests::scenario;
use faultline_scenario::run::Run;
use faultline_sim::trace::Ending;
use faultline_testkit::{holds, measured};

fn run(rest: &str) -> Run {
    Run::of(scenario(&format!("1/service-chain{rest}")))
}

#[test]
fn attempts_multiply_unless_only_one_layer_retries() {
    for (depth, calls) in [(1, 3), (2, 9), (3, 27), (5, 243)] {
        assert_eq!(measured(&run(&format!("-243-calls?depth={depth}")), "store-calls"), calls);
        assert_eq!(measured(&run(&format!("-243-calls?depth={depth}&retries=first")), "store-calls"), 3);
    }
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
fn late_timeouts_of_old_requests_are_no_outage() {
    // Every request after the restart succeeds, while those before it time out until after the last one.
    assert!(holds(&run("?retries=first&until=60s&crash=a@before:u:call.1&restart=a@7s"), RECOVERS));
    assert!(!holds(&run("?retries=first&until=60s&crash=a@before:u:call.1&restart=a@20s"), RECOVERS));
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
fn budgets_deadlines_and_breakers_hold_under_faults() {
    for seed in 1..=30 {
        let retries = ["first", "budget"][seed % 2];
        let node = ["a", "b", "db", "x"][seed / 2 % 4];
        let at = 100 * seed;
        let path = ["service", "shared-store"][seed / 8 % 2];
        let run = run(&format!(
            "?seed={seed}&retries={retries}&deadlines=on&breaker=on&timing=random&clicks=20&second-path={path}\
             &backoff=100ms&jitter=on&errors=100&workers=2&do=db@1s:stall.2000&crash={node}@{at}ms&restart={node}@4s"
        ));
        assert_eq!(run.ending, Ending::Quiescent);
        assert!([FEW_CALLS, NO_WASTE, BREAKER_PROBES].iter().all(|spec| holds(&run, *spec)), "seed {seed}");
        assert_eq!(measured(&run, "answered") + measured(&run, "failed"), 20);
    }
}
