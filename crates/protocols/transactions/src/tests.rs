//! Test helpers for the transaction protocols: scenarios and random faults.

use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::Run;
use proptest::prelude::*;

faultline_testkit::family_helpers!(crate::PROTOCOLS);

/// A scenario from parameters and faults in link syntax.
pub fn scenario_with(
    protocol: &'static dyn Protocol,
    parameters: &[(&str, &str)],
    faults: &[&str],
    until: Span,
) -> Scenario {
    let mut scenario = Scenario { until, ..Scenario::of(protocol) };
    for (key, value) in parameters {
        let parameter = protocol.parameters().iter().find(|parameter| parameter.key == *key);
        let parameter = parameter.unwrap_or_else(|| panic!("no parameter {key}"));
        scenario.values.set(parameter.key, parameter.parse(value).expect("a value"));
    }
    let topology = protocol.topology(&scenario.values);
    let notation = Notation::new(protocol, &topology);
    scenario.faults =
        faults.iter().map(|fault| notation.fault(fault).unwrap_or_else(|bad| panic!("{}", bad.sentence()))).collect();
    scenario
}

/// Runs such a scenario with the given seed.
pub fn seeded(
    protocol: &'static dyn Protocol,
    seed: u64,
    parameters: &[(&str, &str)],
    faults: &[impl AsRef<str>],
    until: Span,
) -> Run {
    let faults: Vec<&str> = faults.iter().map(AsRef::as_ref).collect();
    Run::of(Scenario { seed, ..scenario_with(protocol, parameters, &faults, until) })
}

/// How many messages of a kind were sent.
pub fn count(run: &Run, kind: &str) -> usize {
    run.trace.messages.iter().filter(|message| message.name.kind == kind).count()
}

/// A property's verdict: "holds", "violated" and so on.
#[track_caller]
pub fn verdict(run: &Run, property: PropertySpec) -> &'static str {
    let result = run.verdicts.iter().find(|result| result.property.id == property.id);
    result.unwrap_or_else(|| panic!("no property {property}")).verdict.word()
}

/// Checks that every safety property holds, and that the run's scenes can be built.
pub fn is_safe(run: &Run) -> Result<(), TestCaseError> {
    holds(run, |property| property.kind == PropertyKind::Always)?;
    for event in [run.len() / 3, run.len() / 2, run.len() - 1] {
        run.scene(event);
    }
    Ok(())
}

/// Checks that the safety and liveness properties hold at the end.
pub fn is_settled(run: &Run) -> Result<(), TestCaseError> {
    holds(run, |property| property.kind != PropertyKind::Sometimes)
}

fn holds(run: &Run, is_asked: impl Fn(&Property) -> bool) -> Result<(), TestCaseError> {
    for result in run.verdicts.iter().filter(|result| is_asked(result.property)) {
        prop_assert!(result.verdict == Verdict::Holds, "{}: {:?}", result.property.id, result.verdict);
    }
    Ok(())
}

/// A random fault in link syntax, injected in the first three seconds.
pub fn any_fault(
    nodes: &[&'static str],
    messages: &[&'static str],
    cuts: &[&'static str],
) -> impl Strategy<Value = String> + use<> {
    let node = prop::sample::select(nodes.to_vec());
    let message = prop::sample::select(messages.to_vec());
    let cut = prop::sample::select(cuts.to_vec());
    let micros = || prop_oneof![0u32..16_000, 0u32..3_000_000];
    prop_oneof![
        (node.clone(), micros()).prop_map(|(node, at)| format!("crash={node}@{at}us")),
        (node.clone(), micros(), 0u32..3).prop_map(|(node, at, kept)| format!("power={node}@{at}us~{kept}")),
        (node.clone(), micros()).prop_map(|(node, at)| format!("restart={node}@{at}us")),
        (node.clone(), micros(), micros()).prop_map(|(node, at, long)| format!("pause={node}@{at}us+{long}us")),
        (cut, micros(), micros()).prop_map(|(cut, at, long)| format!("{cut}@{at}us+{long}us")),
        message.clone().prop_map(|message| format!("drop={message}")),
        (message.clone(), micros()).prop_map(|(message, by)| format!("twice={message}+{by}us")),
        (message, micros()).prop_map(|(message, by)| format!("delay={message}+{by}us")),
        (node, micros()).prop_map(|(node, at)| format!("rate={node}@{at}us+300000")),
    ]
}

/// Every alert that a scenario raises, with its node, in order of appearance.
fn alerts(link: &str) -> Vec<String> {
    let run = run(link);
    let mut alerts = Vec::new();
    for scene in run.scenes() {
        assert_eq!(scene.cards.len(), run.topology.nodes.len(), "{link}");
        for (card, node) in scene.cards.iter().zip(&run.topology.nodes) {
            let alert = card.alert.as_ref().map(|alert| format!("{}: {alert}", node.title));
            alerts.extend(alert.filter(|alert| !alerts.contains(alert)));
        }
    }
    alerts
}

#[test]
fn cards_raise_no_alert_in_correct_runs() {
    for link in [
        "2pc-deadlock",
        "3pc-termination-mends",
        "tcc-late-try-fenced",
        "saga-commutative-updates",
        "outbox-relay-dies-unmarked",
        "mq-transaction-commit-lost",
        "notify-wrong-body",
    ] {
        assert_eq!(alerts(link), [""; 0], "{link}");
    }
}

#[test]
fn cards_raise_an_alert_at_the_offending_node() {
    for (link, alert) in [
        ("2pc-promise-lost", "Payments: No record"),
        ("3pc-quorum-blocks-minority", "Stock: Blocked"),
        ("tcc-suspension", "Stock: Late Try"),
        ("tcc-mistake-act-outside", "Payments: Leaked"),
        ("saga-lost-update", "Stock: Lost update"),
        ("outbox-mistake-no-inbox", "Payments: Charged twice"),
        ("mq-transaction-power-loss", "Payments: Message lost"),
        ("notify-gives-up", "Notifier: Gave up"),
    ] {
        assert_eq!(alerts(link), [alert], "{link}");
    }
}

#[test]
fn without_a_coordinators_decision_neither_outcome_is_shown_as_the_right_one() {
    for link in ["3pc-between-two-pre-commits", "3pc-ready-decides-alone"] {
        assert_eq!(alerts(link), ["Stock: Inconsistent", "Payments: Inconsistent", "Orders: Inconsistent"], "{link}");
    }
}
