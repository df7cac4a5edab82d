//! Load-balancing guarantees, and the fewest faults that violate them. All runs are timed, because balancers read their
//! clocks.

use crate::searches::fault_injection::{self, SEARCHED_STEPS_MAX, assert_violated};
use faultline_sim::fault::Fault;

/// Only health checks can be dropped: all other messages use connections.
const CRASH_AND_DROP: &str = "crash=1,drop=1";

/// Three providers and nine requests from three clients. The run ends before the 2 s health-check interval.
fn small_run(algorithm: &str) -> String {
    format!("1/load-balancer?until=150ms&algorithm={algorithm}&requests=9&keys=3")
}

/// The same with frequent health checks; one failed check marks a provider down.
fn with_health_checks(algorithm: &str) -> String {
    format!("{}&check-every=20ms&fall=1", small_run(algorithm))
}

/// Asserts that there is no violation, and that the search stays within the step limit.
fn assert_safe(link: &str, property: &str, faults: &str, at_most: u8) {
    let steps = fault_injection::assert_safe(link, property, faults, at_most).steps;
    assert!(steps <= SEARCHED_STEPS_MAX.into(), "{link}: {steps} steps");
}

/// Consistent and rendezvous hashing move only the failed provider's keys. Budget: one crash, or one dropped health
/// check.
#[test]
fn one_failure_moves_only_the_failed_providers_keys() {
    for algorithm in ["dubbo-ring", "rendezvous", "ip-hash"] {
        assert_safe(&with_health_checks(algorithm), "keys-stay", CRASH_AND_DROP, 1);
    }
}

/// Modulo hashing remaps most keys, and jump hash can only remove its last bucket. Budget: one crash.
#[test]
fn modulo_hashing_remaps_other_keys_after_a_crash() {
    for algorithm in ["modulo", "jump"] {
        let found = assert_violated(&small_run(algorithm), "keys-stay", "crash=1", 1, 1);
        assert!(matches!(found.added[0], Fault::Crash { .. }), "{}", found.link());
    }
}

/// A failed provider leaves the rotation, which stays exact. Budget: one crash, or one dropped health check.
#[test]
fn round_robin_stays_exact_after_any_crash() {
    for algorithm in ["round-robin", "naive-weighted"] {
        assert_safe(&with_health_checks(algorithm), "exact-cycles", CRASH_AND_DROP, 1);
    }
}

/// Least active is checked against the balancer's local view, even if that is stale. Budget: two crashes; or one crash
/// or dropped health check. Counts that are refreshed only by health checks violate it without a fault.
#[test]
fn least_active_follows_the_local_view_under_faults() {
    assert_safe(&small_run("least-active"), "least-busy", "crash=2", 2);
    assert_safe(&with_health_checks("least-active"), "least-busy", CRASH_AND_DROP, 1);
    assert_violated(
        &format!("{}&every=5ms&mistake=stale-counts", small_run("least-active")),
        "least-busy",
        CRASH_AND_DROP,
        1,
        0,
    );
}

/// The bound holds at every pick. Budget: one crash or dropped message. Counts that are refreshed only by health checks
/// violate it without a fault.
#[test]
fn bounded_load_holds_under_a_fault() {
    let hot = format!("{}&popularity=one-hot&every=4ms", small_run("bounded-load"));
    assert_safe(&hot, "bounded-load", CRASH_AND_DROP, 1);
    assert_violated(&format!("{hot}&mistake=stale-counts"), "bounded-load", CRASH_AND_DROP, 1, 0);
}

/// A provider marked down gets no requests, and a retry counts once. Budget: one crash, or one dropped health check;
/// either exposes both mistakes.
#[test]
fn down_providers_get_no_requests_and_retries_count_once() {
    let with_health_checks = with_health_checks("round-robin");
    for property in ["dead-get-nothing", "counted-once"] {
        assert_safe(&with_health_checks, property, CRASH_AND_DROP, 1);
    }
    assert_violated(&format!("{with_health_checks}&mistake=ignores-health"), "dead-get-nothing", CRASH_AND_DROP, 1, 1);
    assert_violated(&format!("{with_health_checks}&mistake=never-uncounts"), "counted-once", CRASH_AND_DROP, 1, 1);
}
