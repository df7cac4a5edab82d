//! Tests of 3PC: message counts, state size and random faults.

use super::ThreePhaseCommit;
use super::coordinator::Coordinator;
use super::participant::Participant;
use super::properties::NOBODY_LAGS;
use crate::components::atomic_commitment::property;
use faultline_check::Verdict;
use faultline_protocol::Values;
use faultline_protocol::prelude::*;
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::MessageName;
use faultline_sim::trace::{Ending, Message};
use proptest::prelude::*;
use proptest::strategy::ValueTree;

fn values(set: &[(&'static str, &str)]) -> Values {
    let parameters = ThreePhaseCommit.parameters();
    let mut values = Values::defaults(parameters);
    for (key, text) in set {
        let parameter = parameters.iter().find(|parameter| parameter.key == *key).expect("a declared parameter");
        values.set(key, parameter.parse(text).unwrap_or_else(|bad| panic!("{key}={text}: {}", bad.0)));
    }
    assert_eq!(ThreePhaseCommit.conflict(&values), None);
    values
}

fn run(set: &[(&'static str, &str)], seed: u64, faults: Vec<Fault>, until: Span) -> Run {
    Run::of(Scenario { values: values(set), seed, faults, until, ..Scenario::of(&ThreePhaseCommit) })
}

fn verdict<'a>(run: &'a Run, property: &str) -> &'a Verdict {
    &run.verdicts.iter().find(|result| result.property.id == property).expect("a property").verdict
}

#[test]
fn without_failures_there_are_six_messages_for_each_participant() {
    for termination in ["off", "on", "quorum"] {
        for participants in ["1", "2", "3", "8"] {
            let set = [("termination", termination), ("participants", participants)];
            let run = run(&set, 1, Vec::new(), Span::seconds(60));
            let between = |message: &&Message| message.name.from.0 > 0 && message.name.to.0 > 0;
            let messages = run.trace.messages.iter().filter(between).count();
            assert_eq!(messages, 6 * participants.parse::<usize>().expect("a number"), "6N");
            assert_eq!(run.ending, Ending::Quiescent);
            for result in &run.verdicts {
                assert_eq!(result.verdict, Verdict::Holds, "{}", result.property.id);
            }
            assert!(!run.trace.steps.iter().any(|step| matches!(step.kind, StepKind::Fire(_))), "no timeout");
        }
    }
}

/// Outcomes are kept only while they can be queried, and then replaced by a watermark.
#[test]
fn states_stay_small_over_thousands_of_transactions() {
    let values = values(&[("orders", "3000"), ("at-once", "8"), ("rows", "4")]);
    let topology = ThreePhaseCommit.topology(&values);
    let mut driver = Driver::new(&topology, 3, &[], Instant::from_micros(3_600_000_000), Limits::default());
    driver.replay_to(u32::MAX);
    let size = |state: Result<Vec<u8>, postcard::Error>| state.expect("states are plain data").len();
    for node in driver.nodes() {
        let bytes = if let Some((role, disk)) = look::<Participant>(&**node) {
            assert_eq!(role.map(|role| role.sites.len()), Some(0), "nothing is open in the end");
            size(postcard::to_allocvec(&(role, disk)))
        } else if let Some((role, disk)) = look::<Coordinator>(&**node) {
            size(postcard::to_allocvec(&(role, disk)))
        } else {
            continue;
        };
        assert!(bytes < 600, "{bytes} bytes after 3,000 transactions");
    }
}

/// A random instant, biased towards the phases and the timeouts.
fn instant() -> impl Strategy<Value = Instant> {
    prop_oneof![
        3 => (0u64..12_000).prop_map(Instant::from_micros),
        2 => (2_990_000u64..3_020_000).prop_map(Instant::from_micros),
        3 => (5_990_000u64..6_450_000).prop_map(Instant::from_micros),
        2 => (8_990_000u64..9_450_000).prop_map(Instant::from_micros),
        1 => (1_000u64..30_000_000).prop_map(Instant::from_micros),
    ]
}

fn crash_or_restart() -> impl Strategy<Value = Fault> {
    (1u8..=4, instant(), 0u8..5, 0u32..3).prop_map(|(node, at, what, kept)| {
        let node = NodeId(node);
        let injection_point = InjectionPoint::At(at);
        match what {
            0 | 1 => Fault::Crash { node, injection_point },
            2 => Fault::PowerLoss { node, injection_point, kept },
            _ => Fault::Restart { node, injection_point },
        }
    })
}

fn network_fault() -> impl Strategy<Value = Fault> {
    static KINDS: [&str; 9] =
        ["can-commit", "yes", "pre-commit", "pre-abort", "ack", "commit", "abort", "state-request", "state"];
    let name = (proptest::sample::select(&KINDS[..]), 1u8..=4, 1u8..=4, 1u32..=2);
    let message = name.prop_filter_map("distinct nodes", |(kind, from, to, ordinal)| {
        let message = MessageName { to: NodeId(to), kind, subject: Subject(1), from: NodeId(from), ordinal };
        (from != to).then_some(message)
    });
    let groups = proptest::collection::vec(any::<bool>(), 4).prop_map(|sides| {
        let side = |wanted| (1u8..=4).zip(&sides).filter(move |(_, s)| **s == wanted).map(|(n, _)| NodeId(n)).collect();
        vec![side(true), side(false)]
    });
    prop_oneof![
        2 => message.clone().prop_map(|message| Fault::Drop { message }),
        1 => (message.clone(), 1u64..9_000).prop_map(|(message, ms)| Fault::Delay { message, by: Span::millis(ms) }),
        1 => (message, 1u64..9_000).prop_map(|(message, ms)| Fault::Duplicate { message, after: Span::millis(ms) }),
        3 => (groups, instant(), any::<bool>(), 1u64..20_000).prop_map(|(groups, at, one_way, ms)| {
            Fault::Partition { groups, one_way, at, lasting: Some(Span::millis(ms)) }
        }),
        1 => (1u8..=4, instant(), 1u64..9_000).prop_map(|(node, at, ms)| {
            Fault::Pause { node: NodeId(node), injection_point: InjectionPoint::At(at), lasting: Span::millis(ms) }
        }),
    ]
}

fn safe(run: &Run) -> Result<(), TestCaseError> {
    for property in [
        property::AGREEMENT,
        property::ALL_VOTED_YES,
        property::IRREVOCABLE,
        property::LOCKS,
        property::FORGETTING,
        property::ABORT_HAS_A_REASON,
    ] {
        prop_assert_eq!(verdict(run, property.id), &Verdict::Holds, "{} under {:?}", property, &run.scenario.faults);
    }
    Ok(())
}

/// Whether a fixed sample of random scenarios violates agreement.
fn finds_disagreement(set: &[(&'static str, &str)], faults: impl Strategy<Value = Vec<Fault>>) -> bool {
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    (0..3_000).any(|_| {
        let faults = faults.new_tree(&mut runner).expect("a list of faults").current();
        let run = run(set, 1, faults, Span::seconds(40));
        *verdict(&run, property::AGREEMENT.id) != Verdict::Holds
    })
}

/// Shows that the random faults below are strong enough: they break every variant that lacks a safeguard.
#[test]
fn random_faults_violate_agreement_in_the_unsafe_variants() {
    let crashes = || proptest::collection::vec(crash_or_restart(), 1..7);
    let any_fault = || proptest::collection::vec(prop_oneof![crash_or_restart(), network_fault()], 1..8);
    assert!(finds_disagreement(&[("termination", "off")], crashes()));
    assert!(finds_disagreement(&[("termination", "on"), ("mistake", "ready-decides-alone")], crashes()));
    assert!(finds_disagreement(&[("termination", "on")], any_fault()));
    assert!(finds_disagreement(&[("termination", "quorum"), ("mistake", "small-quorums")], any_fault()));
}

proptest! {
    /// The termination protocol is safe as long as every unresponsive node has really crashed.
    #[test]
    fn the_termination_protocol_is_safe_under_crashes(
        faults in proptest::collection::vec(crash_or_restart(), 1..7),
        stagger in proptest::sample::select(vec!["0ms", "1ms", "200ms"]),
        refuse in proptest::sample::select(vec!["none", "p1", "p2"]),
        refuse_in in proptest::sample::select(vec!["can-commit", "pre-commit"]),
        orders in proptest::sample::select(vec!["1", "2"]),
    ) {
        let set = [
            ("termination", "on"), ("stagger", stagger), ("refuse", refuse), ("refuse-in", refuse_in),
            ("orders", orders), ("at-once", orders), ("rows", "1"),
        ];
        let run = run(&set, 1, faults, Span::seconds(40));
        safe(&run)?;
        prop_assert_eq!(verdict(&run, NOBODY_LAGS.id), &Verdict::Holds, "{:?}", &run.scenario.faults);
    }

    /// Skeen 1982: with Vc + Va > N, no network or node fault violates safety.
    #[test]
    fn quorums_are_safe_under_all_faults(
        faults in proptest::collection::vec(prop_oneof![crash_or_restart(), network_fault()], 1..8),
        stagger in proptest::sample::select(vec!["0ms", "1ms", "200ms"]),
        refuse in proptest::sample::select(vec!["none", "p1", "p2"]),
        refuse_in in proptest::sample::select(vec!["can-commit", "pre-commit"]),
        latency in proptest::sample::select(vec!["fixed", "uniform", "long-tailed"]),
        orders in proptest::sample::select(vec!["1", "2"]),
        seed in 0u64..100,
    ) {
        let set = [
            ("termination", "quorum"), ("stagger", stagger), ("refuse", refuse), ("refuse-in", refuse_in),
            ("orders", orders), ("at-once", orders), ("rows", "1"), ("latency-model", latency),
        ];
        safe(&run(&set, seed, faults, Span::seconds(60)))?;
    }

    /// With at most N − 1 crashes and no partition, the termination protocol lets every running participant decide.
    #[test]
    fn survivors_always_decide(
        crashes in proptest::collection::vec((1u8..=4, instant()), 1..4),
        survivor in 2u8..=4,
        stagger in proptest::sample::select(vec!["0ms", "200ms"]),
    ) {
        let crash = |(node, at): (u8, Instant)| Fault::Crash { node: NodeId(node), injection_point: InjectionPoint::At(at) };
        let faults = crashes.into_iter().filter(|(node, _)| *node != survivor).map(crash).collect();
        let run = run(&[("termination", "on"), ("stagger", stagger)], 1, faults, Span::seconds(70));
        safe(&run)?;
        prop_assert_eq!(verdict(&run, property::NOBODY_IN_DOUBT.id), &Verdict::Holds, "{:?}", &run.scenario.faults);
    }

    /// Once the network heals and all nodes restart, every participant decides, and stock and payments match.
    #[test]
    fn every_participant_decides_once_the_faults_stop(
        crashes in proptest::collection::vec(crash_or_restart(), 0..6),
        network in proptest::collection::vec(network_fault(), 0..5),
        termination in proptest::sample::select(vec!["on", "quorum"]),
        refuse in proptest::sample::select(vec!["none", "p1", "p2"]),
        seed in 0u64..100,
    ) {
        let network = if termination == "quorum" { network } else { Vec::new() };
        let back = (1u8..=4).map(|node| Fault::Restart {
            node: NodeId(node),
            injection_point: InjectionPoint::At(Instant::from_micros(51_000_000 + u64::from(node))),
        });
        let faults = crashes.into_iter().chain(network).chain(back).collect();
        let set = [("termination", termination), ("refuse", refuse), ("refuse-in", "pre-commit")];
        let run = run(&set, seed, faults, Span::seconds(200));
        safe(&run)?;
        for property in [property::NOBODY_IN_DOUBT, property::ANSWERED, property::CONSERVED] {
            prop_assert_eq!(verdict(&run, property.id), &Verdict::Holds, "{} {:?}", property, &run.scenario.faults);
        }
    }
}
