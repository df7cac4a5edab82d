//! Tests against published tables and under random faults.

use super::Paxos;
use super::properties::property::LINEARIZABLE;
use super::rules::{AcceptanceLog, AcceptorState, Number, Proposal, Value, value_to_propose};
use crate::tests::scenario;
use faultline_check::Verdict;
use faultline_components::consensus::majority;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_testkit::rows;
use faultline_testkit::stocked;
use proptest::prelude::*;

/// Runs `paxos?<query>`.
fn run(query: &str) -> Run {
    Run::of(scenario(&format!("1/paxos?{query}")))
}

/// The tables have plain numbers: rounds of one proposer.
fn number(text: &str) -> Number {
    Number { round: text.parse().expect("a number"), proposer: 1 }
}

fn value(text: &str) -> Value {
    match text {
        "x" => Value::X,
        "y" => Value::Y,
        "z" => Value::Z,
        _ => panic!("no value: {text}"),
    }
}

/// `2:x`, or nothing.
fn proposal(text: &str) -> Option<Proposal> {
    let (round, letter) = text.split_once(':')?;
    Some(Proposal { number: number(round), value: value(letter) })
}

#[test]
fn an_acceptor_responds_as_published() {
    let mut count = 0;
    for line in rows(include_str!("../../../../../tests/vectors/consensus/paxos_acceptor.csv")) {
        let [promised, accepted, message, response, promised_after, accepted_after, ..] = line[..] else {
            panic!("{line:?}");
        };
        let kept = |promised: &str, accepted| AcceptorState {
            promised: Some(number(promised)).filter(|number| number.round > 0),
            accepted: proposal(accepted),
        };
        let before = kept(promised, accepted);
        let words: Vec<&str> = message.split(' ').collect();
        let (after, on_success) = match words[..] {
            ["prepare", round] => (before.promise(number(round)), "promise"),
            ["accept", round, letter] => {
                (before.accept(Proposal { number: number(round), value: value(letter) }), "accepted")
            }
            _ => panic!("{message}"),
        };
        assert_eq!(if after.is_ok() { on_success } else { "refuse" }, response.split(' ').next().unwrap(), "{line:?}");
        assert_eq!(after.unwrap_or(before), kept(promised_after, accepted_after), "{line:?}");
        count += 1;
    }
    assert_eq!(count, 7);
}

#[test]
fn a_proposer_takes_the_published_value() {
    let mut count = 0;
    for line in rows(include_str!("../../../../../tests/vectors/consensus/paxos_value.csv")) {
        let [_, own, promises, expected] = line[..] else { panic!("{line:?}") };
        assert_eq!(value_to_propose(promises.split(' ').map(proposal), value(own)), value(expected), "{line:?}");
        count += 1;
    }
    assert_eq!(count, 6);
}

#[test]
fn a_value_is_chosen_under_one_number() {
    let mut count = 0;
    for line in rows(include_str!("../../../../../tests/vectors/consensus/paxos_chosen.csv")) {
        let accepted = line[0];
        let expected = line[1];
        let mut acceptances = AcceptanceLog::default();
        for (acceptor, all) in (0..).zip(accepted.split(" | ")) {
            for proposal in all.split(' ').filter_map(proposal) {
                assert!(acceptances.note(NodeId(acceptor), proposal), "{line:?}");
            }
        }
        let acceptors = accepted.split(" | ").count();
        let chosen: Vec<Value> = acceptances.chosen(majority(acceptors)).map(|proposal| proposal.value).collect();
        assert_eq!(chosen, (!expected.is_empty()).then(|| value(expected)).into_iter().collect::<Vec<_>>(), "{line:?}");
        count += 1;
    }
    assert_eq!(count, 5);
}

#[test]
fn without_faults_agreement_takes_two_round_trips() {
    for acceptors in 3..=5 {
        let run = run(&format!("proposers=1&acceptors={acceptors}"));
        for kind in ["prepare", "promise", "accept", "accepted", "chosen"] {
            let count = run.trace.messages.iter().filter(|message| message.name.kind == kind).count();
            assert_eq!(count, acceptors, "{kind}");
        }
        let known = run.trace.sent("chosen", Subject(11)).expect("it is chosen");
        assert_eq!(known, Instant::from_micros(43_000), "four message delays and three fsyncs");
    }
}

#[test]
fn a_value_is_chosen_before_any_node_learns_it() {
    let run = run("crash=p1@after:accept.11:a2&proposers=1");
    let narration: Vec<String> = (0..run.len()).map(|event| run.scene(event).narration.en.to_string()).collect();
    let chosen = narration.iter().filter(|narration| narration.contains("X is now chosen")).count();
    assert_eq!(chosen, 1, "{narration:?}");
    assert_eq!(run.trace.sent("chosen", Subject(11)), None);
    let logs = run.scene(run.len() - 1).panels.into_iter().find_map(|panel| match panel {
        Panel::Logs(logs) => Some(logs),
        _ => None,
    });
    let quorums = logs.expect("logs").quorums;
    let says: Vec<&str> = quorums.iter().map(|quorum| &*quorum.text.en).collect();
    assert_eq!(says, ["1.1 promised by 3 of 3", "X chosen: accepted by 2 of 3"]);
}

fn history(run: &Run, event: u32) -> History {
    let history = |panel| if let Panel::History(history) = panel { Some(history) } else { None };
    run.scene(event).panels.into_iter().find_map(history).expect("a history")
}

#[test]
fn a_client_gets_the_chosen_value_not_its_own() {
    let run = Run::of(scenario("1/paxos-other-value"));
    let History { operations, explained, .. } = history(&run, run.len() - 1);
    let says: Vec<&str> = operations.iter().map(|operation| &*operation.text.en).collect();
    assert_eq!(says, ["propose X → X", "propose Y → X"]);
    assert!(matches!(explained, Explained::InOrder(order) if order.len() == 2));
}

#[test]
fn a_proposal_without_a_response_can_take_effect() {
    let run = Run::of(scenario("1/paxos-two-accepted"));
    let History { operations, explained, .. } = history(&run, run.len() - 1);
    assert_eq!(operations[0].answered, None);
    assert!(matches!(explained, Explained::InOrder(order) if order[0].operation == 0 && order[0].holds == "X"));
}

#[test]
fn a_wrong_response_is_explained_by_the_conflicting_operation() {
    for (id, expected, excluded_by) in [
        ("paxos-mistake-own-value", "Proposer 2 returned Y after Proposer 1 had returned X.", &[0][..]),
        ("paxos-damaged-disk", "Proposer 2 returned G, which no client proposed.", &[]),
    ] {
        let run = Run::of(scenario(&format!("1/{id}")));
        let Explained::Not(not) = history(&run, run.len() - 1).explained else { panic!("{id} is explained") };
        assert_eq!((&*not.text.en, &not.excluded_by[..]), (expected, excluded_by));
    }
}

/// The history panel and the verdict agree.
#[test]
fn the_history_panel_shows_the_violation_at_the_same_event() {
    for entry in stocked::<Paxos>().scenarios() {
        let run = Run::of(scenario(&format!("1/{}", entry.id)));
        let breaks = |event| matches!(history(&run, event).explained, Explained::Not(_));
        let checked = run.verdicts.iter().find(|checked| checked.property.id == LINEARIZABLE.id).expect("a verdict");
        match checked.verdict {
            Verdict::Violated { at, .. } => assert!(breaks(at) && !breaks(at - 1), "{}", entry.id),
            _ => assert!(!breaks(run.len() - 1), "{}", entry.id),
        }
    }
}

/// A random fault in the first seconds, in link syntax.
fn any_fault() -> impl Strategy<Value = String> {
    let node = || prop::sample::select(vec!["p1", "p2", "p3", "a1", "a2", "a3"]);
    let message = || {
        prop::sample::select(vec![
            "p1:prepare.11:a1",
            "a1:promise.11:p1",
            "p1:accept.11:a2",
            "a2:accepted.11:p1",
            "p2:prepare.12:a1",
            "p2:accept.12:a3",
            "p1:accept.21:a1",
            "p3:prepare.13:a2",
        ])
    };
    let partition =
        prop::sample::select(vec!["partition=p1,a1/p2,a2,a3", "partition=p1/a2,a3", "oneway=p2/a1", "partition=p3/a1"]);
    let micros = || prop_oneof![0u32..150_000, 0u32..3_000_000];
    prop_oneof![
        (node(), micros()).prop_map(|(node, at)| format!("crash={node}@{at}us")),
        (node(), micros(), 0u32..3).prop_map(|(node, at, kept)| format!("power={node}@{at}us~{kept}")),
        (node(), micros()).prop_map(|(node, at)| format!("restart={node}@{at}us")),
        (node(), micros(), micros()).prop_map(|(node, at, duration)| format!("pause={node}@{at}us+{duration}us")),
        (partition, micros(), micros())
            .prop_map(|(partition, at, duration)| format!("{partition}@{at}us+{duration}us")),
        message().prop_map(|message| format!("drop={message}")),
        (message(), micros()).prop_map(|(message, by)| format!("twice={message}+{by}us")),
        (message(), micros()).prop_map(|(message, by)| format!("delay={message}+{by}us")),
    ]
}

/// Checks that every property of this kind holds.
fn holds(run: &Run, kind: PropertyKind) -> Result<(), TestCaseError> {
    for checked in run.verdicts.iter().filter(|checked| checked.property.kind == kind) {
        prop_assert!(checked.verdict == Verdict::Holds, "{}: {:?}", checked.property.id, checked.verdict);
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    /// Safety holds under any message, process, power and network faults.
    #[test]
    fn random_faults_violate_no_safety_property(
        faults in prop::collection::vec(any_fault(), 0..8),
        seed in 0u64..1_000,
        second in 0u32..60,
        third in 0u32..60,
        retry in prop::sample::select(vec!["random-wait", "at-once", "one-leader"]),
        quorums in prop::sample::select(vec!["quorums=majority&acceptors=3", "quorums=3-and-2&acceptors=4"]),
    ) {
        let faults = faults.join("&");
        holds(&run(&format!(
            "proposers=3&p2-starts={second}ms&p3-starts={third}ms&retry={retry}&{quorums}&seed={seed}&until=2s&{faults}"
        )), PropertyKind::Always)?;
    }

    /// Liveness holds once nodes restart and partitions heal.
    #[test]
    fn after_the_faults_a_value_is_chosen(faults in prop::collection::vec(any_fault(), 0..6), seed in 0u64..1_000) {
        let restarts = ["p1", "p2", "p3", "a1", "a2", "a3"].map(|node| format!("restart={node}@10s"));
        let faults = [&faults[..], &restarts].concat().join("&");
        let run = run(&format!("proposers=3&p2-starts=10ms&p3-starts=20ms&seed={seed}&until=60s&{faults}"));
        holds(&run, PropertyKind::Eventually)?;
    }
}
