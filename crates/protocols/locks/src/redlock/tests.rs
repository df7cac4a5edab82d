//! Tests of quorum counting, validity time, message cost and safety under faults.

use super::round::Round;
use super::*;
use crate::tests::scenario;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;

fn settings(parameters: &str) -> Settings {
    Settings::of(&scenario(&format!("1/redlock?{parameters}")).values)
}

fn at(millis: u64) -> LocalTime {
    LocalTime::from_micros(millis * 1_000)
}

#[test]
fn only_the_first_response_of_each_instance_counts() {
    let mut round = Round::new(1, at(0), 5);
    for (master, agrees) in [(2, true), (2, true), (3, true), (3, false), (4, false)] {
        round.note(NodeId(master), agrees);
    }
    assert!(round.has(2) && !round.has(3));
    assert!(!round.is_hopeless(3) && round.is_hopeless(5) && !round.is_complete());
    round.note(NodeId(5), false);
    round.note(NodeId(6), false);
    assert!(round.is_hopeless(3) && round.is_complete());
}

#[test]
fn validity_is_the_ttl_minus_elapsed_time_and_clock_drift() {
    // 30 s, minus 1 % and 2 ms.
    let checked = settings("");
    assert_eq!(checked.drift(), Span::millis(302));
    assert_eq!(checked.valid_until(at(100), at(200)), Some(at(29_798)));
    assert_eq!(checked.valid_until(at(100), at(29_798)), None, "no validity time is left");
    let without_drift = settings("drift=none");
    assert_eq!(without_drift.valid_until(at(100), at(200)), Some(at(30_100)));
    let unchecked = settings("validity=unchecked");
    assert_eq!(unchecked.valid_until(at(100), at(60_000)), Some(at(90_000)));
}

#[test]
fn more_than_half_are_a_majority() {
    for (masters, quorum) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (7, 4)] {
        assert_eq!(settings(&format!("masters={masters}")).quorum(), quorum, "of {masters}");
    }
}

/// Without contention, each instance gets an acquire and a release request, and responds to both.
#[test]
fn an_acquisition_takes_four_messages_per_instance() {
    for masters in [1, 3, 5, 7] {
        for (fencing, more) in [("off", 0), ("on", 2 + 2 * masters)] {
            let link = format!("1/redlock?clients=1&masters={masters}&fencing={fencing}");
            let messages = Run::of(scenario(&link)).trace.messages.len();
            assert_eq!(messages, (4 * masters + 2 + more) as usize, "{masters} masters; two are the write");
        }
    }
}
