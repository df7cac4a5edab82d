//! Tests of lease rounding, server ejection and fault-free runs.

use super::servers::Servers;
use super::settings::Settings;
use super::*;
use crate::components::locking::property;
use crate::tests::scenario;
use faultline_check::Verdict;
use faultline_protocol::setting::Settings as _;
use faultline_scenario::run::Run;
use faultline_sim::clock::LocalTime;

fn settings(parameters: &str) -> Settings {
    Settings::of(&scenario(&format!("1/memcached-lock?{parameters}")).values)
}

#[test]
fn lease_rounds_up_to_seconds_and_keeps_a_one_second_margin() {
    for (millis, seconds) in [(1, 1), (1_000, 1), (1_001, 2), (30_000, 30)] {
        let careful = settings(&format!("lease={millis}ms"));
        assert_eq!(careful.expires(), seconds);
        assert_eq!(careful.counted_on(), Some(Span::seconds(seconds as u64 - 1)));
        let careless = settings(&format!("lease={millis}ms&tick=ignored"));
        assert_eq!(careless.counted_on(), Some(Span::seconds(seconds as u64)));
    }
    let never = settings("expiry=never");
    assert_eq!((never.expires(), never.counted_on()), (0, None));
}

#[test]
fn unresponsive_server_is_ejected_and_later_retried() {
    let at = |seconds: u64| LocalTime::from_micros(seconds * 1_000_000);
    let first = NodeId(2);
    let second = NodeId(3);
    let mut servers = Servers::new(&settings("servers=2"));
    servers.failed(first, at(1));
    servers.answered(first);
    servers.failed(first, at(2));
    assert_eq!(servers.choose(at(2)), first, "only failures in a row count");
    servers.failed(first, at(3));
    assert_eq!(servers.choose(at(32)), second);
    assert_eq!(servers.choose(at(33)), first, "30 s later");
    let mut alone = Servers::new(&settings(""));
    (0..9).for_each(|second| alone.failed(first, at(second)));
    assert_eq!(alone.choose(at(9)), first, "there is nobody else");
}

#[test]
fn all_properties_hold_without_faults() {
    for seed in 1..=40 {
        let (fencing, release) = if seed % 2 == 0 { ("on", "meta-delete") } else { ("off", "cas") };
        let link = "1/memcached-lock?clients=3&turns=3&servers=2";
        let run = Run::of(scenario(&format!("{link}&seed={seed}&fencing={fencing}&release={release}")));
        for property in [property::ONE_HOLDER, property::NO_STALE_WRITE, property::OWNER_RELEASES, property::SERVED] {
            let result = run.verdicts.iter().find(|result| result.property.id == property.id).expect("a property");
            assert_eq!(result.verdict, Verdict::Holds, "seed {seed}: {property}");
        }
    }
}

/// One client alone: add and its reply, the write and its reply, gets, cas and their replies.
#[test]
fn uncontended_acquisition_takes_six_messages() {
    for (fencing, messages) in [("off", 8), ("on", 12)] {
        let run = Run::of(scenario(&format!("1/memcached-lock?clients=1&fencing={fencing}")));
        assert_eq!(run.trace.messages.len(), messages, "fencing {fencing}: two of them are the write");
    }
}
