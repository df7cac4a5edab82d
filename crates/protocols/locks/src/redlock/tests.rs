//! Tests of quorum counting, validity time, message cost and safety under faults.

use super::round::Round;
use super::*;
use crate::components::locking::property;
use crate::tests::scenario;
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::random::draw;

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

#[track_caller]
fn holds(run: &Run, property: &str, what: &str) {
    let result = run.verdicts.iter().find(|result| result.property.id == property).expect("a property");
    assert_eq!(result.verdict, Verdict::Holds, "{what}: {property}");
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

/// The faults are random, and the clocks are accurate.
#[test]
fn safety_holds_under_drops_delays_and_minority_crashes() {
    for seed in 1..=40 {
        let pick = |purpose, name: u64, count: u64| draw(seed, purpose, &[name]) % count;
        let mut scenario = scenario(&format!("1/redlock?clients=3&turns=2&work=100ms&seed={seed}"));
        let plain = Run::of(scenario.clone());
        scenario.faults = (0..6)
            .map(|fault| {
                let message = pick("message", fault, plain.trace.messages.len() as u64) as usize;
                let message = plain.trace.messages[message].name;
                match pick("kind", fault, 2) {
                    0 => Fault::Drop { message },
                    _ => Fault::Delay { message, by: Span::millis(pick("by", fault, 400)) },
                }
            })
            .collect();
        let first = pick("master", 0, 5) as u8;
        for master in [first, (first + 1) % 5] {
            let at = Instant::from_micros(pick("crash", u64::from(master), 1_000_000));
            scenario.faults.push(Fault::Crash { node: NodeId(3 + master), injection_point: InjectionPoint::At(at) });
        }
        let run = Run::of(scenario);
        for property in [property::ONE_HOLDER, property::NO_STALE_WRITE, property::OWNER_RELEASES] {
            holds(&run, property.id, &format!("seed {seed}"));
        }
    }
}
