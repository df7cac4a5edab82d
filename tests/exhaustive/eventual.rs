//! Model checking of TCC, sagas and message-based transactions. Each test states its fault budget and timer rule. Timed
//! runs are covered by the fault search tests.

use super::*;
use faultline_check::state_space::Allowance;

const ONE_DUPLICATE: &[(FaultKind, u8)] = &[(FaultKind::Duplicate, 1)];
const ONE_DROP: &[(FaultKind, u8)] = &[(FaultKind::Drop, 1)];
const RESTARTS: &[(FaultKind, u8)] = &[(FaultKind::Crash, 1), (FaultKind::Restart, 1)];

/// Asserts that no violation is found within the state limit.
#[track_caller]
fn no_violation_within(states_max: u32, link: &str, property: &str, rule: TimerRule, faults: &[(FaultKind, u8)]) {
    let report = search_up_to(states_max, link, property, rule, faults);
    assert!(!report.findings[0].outcome.is_broken(), "{link}: {:?}", report.findings);
}

// TCC.

/// Budget: one duplicated message; timers fire when idle.
#[test]
fn without_a_guard_a_duplicate_is_applied_twice() {
    let two = "1/tcc?participants=2";
    counterexample(&format!("{two}&guard=off"), "no-effect-twice", TimerRule::WhenIdle, ONE_DUPLICATE);
    for guard in ["seata", "dtm"] {
        no_violation_within(
            10_000,
            &format!("{two}&guard={guard}"),
            "no-effect-twice",
            TimerRule::WhenIdle,
            ONE_DUPLICATE,
        );
    }
}

/// Budget: no faults, since a premature timeout is enough to make a Try late; timers fire at any time.
#[test]
fn without_a_cancel_record_a_late_try_takes_effect() {
    let one = "1/tcc?participants=1";
    let late = "no-effect-after-its-undoing";
    counterexample(&format!("{one}&guard=reservations"), late, TimerRule::Any, NO_FAULTS);
    for guard in ["seata", "dtm"] {
        no_violation_within(10_000, &format!("{one}&guard={guard}"), late, TimerRule::Any, NO_FAULTS);
    }
}

/// Budget: one dropped message; timers fire when idle.
#[test]
fn a_lost_message_leaves_no_order_half_confirmed_and_nothing_reserved() {
    for property in ["all-or-nothing-in-the-end", "nothing-stays-reserved", "never-both-ways"] {
        holds("1/tcc?participants=2", property, TimerRule::WhenIdle, ONE_DROP);
    }
}

// Saga.

/// The money that a compensation must take back has been spent. Budget: one `spend` custom fault; timers fire when idle.
#[test]
fn one_payment_makes_a_compensation_impossible() {
    let is_stuck = |link: &str| {
        let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap().scenario;
        let spend = Allowance { allowed: FaultKind::CustomFault, node: None, custom_fault: Some("spend"), most: 1 };
        let properties = vec![scenario.property("all-or-nothing-in-the-end").unwrap()];
        let budget = Budget::new(vec![spend], 1).unwrap();
        let space = model_check::state_space(&scenario, properties, TimerRule::WhenIdle, budget);
        let report = Search::new(&space, Options::default()).run();
        assert_eq!(report.end, End::Complete, "{link}");
        report.findings[0].outcome.is_broken()
    };
    let refused = "1/saga?rows=1&refuse=p3";
    assert!(is_stuck(refused));
    assert!(!is_stuck(&format!("{refused}&steps=credits-last")), "no credit has arrived to spend");
    assert!(!is_stuck(&format!("{refused}&isolation=semantic-lock")), "a semantic lock prevents spending");
}

/// Budget: one dropped message, or for choreography one crash and restart; timers fire when idle.
#[test]
fn a_saga_completes_or_is_fully_compensated() {
    for style in ["orchestrated", "choreographed"] {
        let refused = format!("1/saga?participants=2&refuse=p2&style={style}");
        holds(&refused, "all-or-nothing-in-the-end", TimerRule::WhenIdle, ONE_DROP);
        holds(&refused, "last-step-is-undone-first", TimerRule::WhenIdle, ONE_DROP);
    }
    let choreographed = "1/saga?participants=2&refuse=p2&style=choreographed";
    holds(choreographed, "all-or-nothing-in-the-end", TimerRule::WhenIdle, RESTARTS);
}

// Message-based transactions.

/// Budget: one duplicated message; timers fire when idle.
#[test]
fn without_a_dedup_table_a_duplicate_is_applied_twice() {
    for protocol in ["outbox", "mq-transaction"] {
        let wrong = format!("1/{protocol}?mistake=no-inbox");
        counterexample(&wrong, "no-effect-twice", TimerRule::WhenIdle, ONE_DUPLICATE);
        no_violation_within(10_000, &format!("1/{protocol}"), "no-effect-twice", TimerRule::WhenIdle, ONE_DUPLICATE);
    }
}

/// Budget: one dropped message; timers fire when idle.
#[test]
fn retries_recover_from_a_dropped_message() {
    for property in ["all-or-nothing-in-the-end", "acts-on-what-is-committed", "half-messages-stay-hidden"] {
        holds("1/mq-transaction", property, TimerRule::WhenIdle, ONE_DROP);
    }
    for property in ["told-or-given-up", "no-effect-twice"] {
        holds("1/notify", property, TimerRule::WhenIdle, ONE_DROP);
    }
}
