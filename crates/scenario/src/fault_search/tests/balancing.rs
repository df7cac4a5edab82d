//! Load balancers: what each algorithm promises, and how few faults break it, each with its budget. All runs are
//! timed: balancers read their clocks, and their timers fire when they are due.

use super::{SEARCHED_STEPS_MAX, breaks};
use faultline_sim::fault::Fault;

/// Only checks can be lost: all else goes over connections.
const CRASH_AND_DROP: &str = "crash=1,drop=1";

/// Three providers, and nine requests of three clients. Checks come every 2 s, and so never.
fn few(algorithm: &str) -> String {
    format!("1/load-balancer?until=150ms&algorithm={algorithm}&requests=9&keys=3")
}

/// The same with checks, of which missing one is enough to count as dead.
fn checked(algorithm: &str) -> String {
    format!("{}&check-every=20ms&fall=1", few(algorithm))
}

/// All within the budget was tried, and nothing breaks.
fn stands(link: &str, property: &str, faults: &str, at_most: u8) {
    let steps = super::stands(link, property, faults, at_most).steps;
    assert!(steps <= SEARCHED_STEPS_MAX.into(), "{link}: {steps} steps");
}

/// Consistent and rendezvous hashing move only the failed provider's keys. Budget: one crash, or one dropped health
/// check.
#[test]
fn one_failure_moves_only_the_failed_providers_keys() {
    for algorithm in ["dubbo-ring", "rendezvous", "ip-hash"] {
        stands(&checked(algorithm), "keys-stay", CRASH_AND_DROP, 1);
    }
}

/// The remainder moves most keys, and of jump hash's buckets only the last may go. Budget: one crash.
#[test]
fn modulo_hashing_remaps_other_keys_after_a_crash() {
    for algorithm in ["modulo", "jump"] {
        let found = breaks(&few(algorithm), "keys-stay", "crash=1", 1, 1);
        assert!(matches!(found.added[0], Fault::Crash { .. }), "{}", found.link());
    }
}

/// A failed provider leaves the rotation, which stays exact. Budget: one crash, or one dropped health check.
#[test]
fn round_robin_stays_exact_after_any_crash() {
    for algorithm in ["round-robin", "naive-weighted"] {
        stands(&checked(algorithm), "exact-cycles", CRASH_AND_DROP, 1);
    }
}

/// Least active is checked by the balancer's own view, whatever becomes of that. Budget: two crashes; one crash, or one
/// lost check. With counts that are read at checks only it needs no fault.
#[test]
fn least_active_follows_the_local_view_under_faults() {
    stands(&few("least-active"), "least-busy", "crash=2", 2);
    stands(&checked("least-active"), "least-busy", CRASH_AND_DROP, 1);
    breaks(&format!("{}&every=5ms&mistake=stale-counts", few("least-active")), "least-busy", CRASH_AND_DROP, 1, 0);
}

/// The bound is kept at every pick. Budget: one crash. With counts that are read at checks only it needs no fault.
#[test]
fn a_bound_holds_whatever_happens() {
    let hot = format!("{}&popularity=one-hot&every=4ms", few("bounded-load"));
    stands(&hot, "bounded-load", CRASH_AND_DROP, 1);
    breaks(&format!("{hot}&mistake=stale-counts"), "bounded-load", CRASH_AND_DROP, 1, 0);
}

/// A provider marked down gets no requests, and a retry counts once. Budget: one crash, or one dropped health check;
/// either exposes both mistakes.
#[test]
fn down_providers_get_no_requests_and_retries_count_once() {
    let checked = checked("round-robin");
    for property in ["dead-get-nothing", "counted-once"] {
        stands(&checked, property, CRASH_AND_DROP, 1);
    }
    breaks(&format!("{checked}&mistake=ignores-health"), "dead-get-nothing", CRASH_AND_DROP, 1, 1);
    breaks(&format!("{checked}&mistake=never-uncounts"), "counted-once", CRASH_AND_DROP, 1, 1);
}
