//! Tests of the seven strategies under partitions and other faults.

use super::measures::lost;
use super::message::Message;
use super::properties::{CONVERGED, NOTHING_LOST};
use super::settings::C1;
use crate::components::register::Verb;
use crate::components::register::calls::{Call, Reply, calls};
use crate::components::register::properties::{AVAILABLE, LINEARIZABLE};
use crate::tests::scenario;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_testkit::holds;

const LOAD: &str = "clients=load&requests=40&latency-model=uniform&lease=150ms";
const PARTITION: &str = "partition=c1,s1/c2,s2,s3@100ms+300ms";

fn run(parameters: &str) -> Run {
    Run::of(scenario(&format!("1/partitioned-register?{parameters}")))
}

fn millis(millis: u64) -> Instant {
    Instant::START + Span::millis(millis)
}

/// The requests that succeed on one side of the partition.
#[derive(Debug, PartialEq)]
enum Served {
    Nothing,
    Reads,
    All,
}

/// One side's service in these runs, from `from` milliseconds until just before the partition heals.
fn served(runs: &[Run], is_c1: bool, from: u64) -> Served {
    let is_selected = |call: &Call| (call.client == C1) == is_c1 && (millis(from)..millis(395)).contains(&call.called);
    let calls: Vec<Call> = runs.iter().flat_map(|run| calls::<Message>(&run.trace)).filter(is_selected).collect();
    let answered = |reads| {
        let same_kind = calls.iter().filter(|call| (call.verb == Verb::Read) == reads);
        let mut answered: Vec<bool> = same_kind.map(|call| call.answered().is_some()).collect();
        answered.dedup();
        answered
    };
    match (&answered(true)[..], &answered(false)[..]) {
        ([false], [false]) => Served::Nothing,
        ([true], [false]) => Served::Reads,
        ([true], [true]) => Served::All,
        mixed => panic!("{mixed:?}"),
    }
}

#[test]
fn each_strategy_makes_its_trade_off_under_the_same_partition() {
    // The strategy, whether it is linearizable, the minority side's service, and whether acknowledged writes are lost.
    for (strategy, is_linearizable, minority, loses) in [
        ("one-copy", Some(true), Served::Nothing, false),
        ("leader", Some(false), Served::Reads, false),
        // Its race is too narrow for this load; `only_read_all_is_linearizable_without_write_back` finds it.
        ("majority", None, Served::Nothing, false),
        ("write-back", Some(true), Served::Nothing, false),
        ("lease", Some(true), Served::Nothing, false),
        ("last-write", Some(false), Served::All, true),
        ("versions", Some(false), Served::All, false),
    ] {
        let runs: Vec<Run> =
            (1..=6).map(|seed| run(&format!("strategy={strategy}&{LOAD}&{PARTITION}&seed={seed}"))).collect();
        let always = |spec| runs.iter().all(|run| holds(run, spec));
        assert!(is_linearizable.is_none_or(|expected| expected == always(LINEARIZABLE)), "{strategy}");
        assert_eq!(always(AVAILABLE), minority == Served::All, "{strategy}");
        // The lease expires by 250 ms, and a follower has noticed by 300 ms.
        let from = if strategy == "lease" { 300 } else { 100 };
        assert_eq!((served(&runs, true, from), served(&runs, false, from)), (minority, Served::All), "{strategy}");
        assert!(always(CONVERGED), "{strategy}");
        for run in &runs {
            assert_eq!((!holds(run, NOTHING_LOST), !lost(&run.trace).is_empty()), (loses, loses), "{strategy}");
        }
    }
}

#[test]
fn a_lease_allows_local_reads_and_delays_failover() {
    let answered = |lease| {
        let run = run(&format!("strategy=lease&clients=write-later&lease={lease}&partition=c1,s1/c2,s2,s3@20ms"));
        calls::<Message>(&run.trace).iter().map(|call| call.answered().is_some()).collect::<Vec<_>>()
    };
    // c1 writes and reads; a second later c2 reads; c2's write and c1's read follow.
    assert_eq!(answered("1s"), [true, true, true, true, false]);
    assert_eq!(answered("2s"), [true, true, false, true, false]);
}

#[test]
fn a_lease_tolerates_clock_drift_within_its_margin() {
    let link = |rate| {
        format!("strategy=lease&clients=write-later&timeout=20ms&rate=s1@1ms-{rate}&partition=c1,s1/c2,s2,s3@20ms")
    };
    assert!(holds(&run(&link(100_000)), LINEARIZABLE));
    assert!(!holds(&run(&link(200_000)), LINEARIZABLE));
}

#[test]
fn consistency_costs_round_trips_without_a_partition() {
    // The round trips of c1's write and of its last read.
    for (strategy, expected) in [
        ("one-copy", [1, 1]),
        ("leader", [1, 0]),
        ("majority", [2, 1]),
        ("write-back", [2, 1]),
        ("lease", [1, 0]),
        ("last-write", [0, 0]),
        ("versions", [0, 0]),
    ] {
        let calls = calls::<Message>(&run(&format!("strategy={strategy}&latency=10ms")).trace);
        let round_trips = |call: &Call| call.answered().unwrap().since(call.called).as_micros() / 20_000;
        assert_eq!([&calls[0], &calls[4]].map(round_trips), expected, "{strategy}");
    }
}

#[test]
fn clock_skew_lets_the_earlier_write_win() {
    let ends = |faults| {
        let run = run(&format!("strategy=last-write&{faults}"));
        (calls::<Message>(&run.trace).pop().unwrap().ended.unwrap().1, lost(&run.trace))
    };
    assert_eq!(ends(""), (Reply::Found(vec![2]), vec![]));
    assert_eq!(ends(PARTITION), (Reply::Found(vec![2]), vec![1]));
    assert_eq!(ends("jump=s1@50ms+1s"), (Reply::Found(vec![1]), vec![2]));
}

#[test]
fn a_duplicated_write_does_not_resurrect_an_old_value() {
    for strategy in ["one-copy", "write-back", "lease"] {
        let faults = "twice=c1:write.1:s1+150ms&power=s1@200ms&restart=s1@210ms&lease=20ms";
        assert!(holds(&run(&format!("strategy={strategy}&{faults}")), LINEARIZABLE), "{strategy}");
    }
}

#[test]
fn guarantees_hold_under_partitions_pauses_and_power_loss() {
    for seed in 1..=20_u64 {
        let one = seed % 3 + 1;
        let other = (seed + 1) % 3 + 1;
        let at = 20 + seed * 7;
        let faults = format!(
            "partition=s{one}/s{other}@{at}ms+60ms&oneway=s1/s2,s3@{}ms+50ms&pause=s{other}@{}ms+40ms\
             &power=s{one}@{}ms&restart=s{one}@{}ms",
            200 - at,
            at + 70,
            at + 100,
            at + 110,
        );
        let load = "clients=load&requests=20&latency-model=long-tailed&timeout=20ms&lease=20ms";
        for (strategy, guarantees) in [
            ("one-copy", &[LINEARIZABLE, NOTHING_LOST][..]),
            ("write-back", &[LINEARIZABLE, NOTHING_LOST]),
            ("lease", &[LINEARIZABLE, NOTHING_LOST]),
            ("leader", &[CONVERGED, NOTHING_LOST]),
            ("last-write", &[CONVERGED]),
            ("versions", &[CONVERGED, NOTHING_LOST]),
        ] {
            let run = run(&format!("strategy={strategy}&{load}&{faults}&seed={seed}"));
            for spec in guarantees.iter() {
                assert!(holds(&run, *spec), "{strategy}, seed {seed}: {spec}");
            }
            assert_eq!(lost(&run.trace).is_empty(), holds(&run, NOTHING_LOST), "{strategy}, seed {seed}");
        }
    }
}
