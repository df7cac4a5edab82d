//! Outbox tests: message counts and random faults.

use super::{LocalMessageTable, properties};
use crate::tests as trial;
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use proptest::prelude::*;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<LocalMessageTable>()];

fn run(parameters: &[(&str, &str)], faults: &[&str], until: Span) -> Run {
    Run::of(trial::scenario_with(ONLY[0], parameters, faults, until))
}

#[test]
fn each_message_is_sent_once_without_faults() {
    let run = run(&[("orders", "5"), ("at-once", "5")], &[], Span::seconds(10));
    for kind in ["publish", "published", "mark-sent", "marked", "deliver", "consumed", "done"] {
        assert_eq!(trial::count(&run, kind), 5, "{kind}");
    }
    assert!(run.verdicts.iter().all(|result| result.verdict == Verdict::Holds));
}

#[test]
fn cdc_publishes_immediately_and_polling_waits_for_the_interval() {
    let consistent_after = |relaying| {
        let run = run(&[("relaying", relaying)], &[], Span::seconds(10));
        let done = run.trace.messages.iter().find(|message| message.name.kind == "consumed").expect("it is consumed");
        run.trace.steps[done.sent as usize].at.as_micros() / 1_000
    };
    assert_eq!(consistent_after("capture"), 5, "a commit, and three messages with two disk writes");
    assert_eq!(consistent_after("polling"), 1_005, "the first poll came before the commit");
}

#[test]
fn a_dropped_message_does_not_break_per_key_order() {
    let parameters = [("orders", "3"), ("at-once", "3"), ("rows", "1")];
    let run = run(&parameters, &["drop=r1:publish.1:mq", "drop=r1:publish.1:mq*2"], Span::seconds(12));
    assert!(run.verdicts.iter().all(|result| result.verdict == Verdict::Holds));
}

/// A random fault in the first few seconds.
fn any_fault() -> impl Strategy<Value = String> {
    trial::any_fault(
        &["a", "r1", "mq", "b"],
        &["r1:publish.1:mq", "r1:publish.2:mq", "mq:published.1:r1", "mq:deliver.1:b", "b:consumed.1:mq", "b:done.2:a"],
        &["partition=cl,a,r1/mq,b"],
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, failure_persistence: None, ..ProptestConfig::default() })]

    /// No message, process, power or network fault causes loss, duplicate effects or reordering.
    #[test]
    fn no_fault_breaks_a_safety_property(
        faults in prop::collection::vec(any_fault(), 0..7),
        seed in 0u64..1_000,
        relaying in prop::sample::select(vec!["polling", "capture"]),
        callback in prop::sample::select(vec!["on", "off"]),
        work in prop::sample::select(vec!["0us", "300ms"]),
        refuse in prop::sample::select(vec!["none", "none", "sender", "receiver"]),
    ) {
        let parameters = [
            ("orders", "4"), ("at-once", "3"), ("relaying", relaying), ("callback", callback), ("work", work),
            ("refuse", refuse), ("poll-interval", "100ms"), ("rescan", "400ms"), ("redeliver", "200ms"),
            ("publish-retry", "150ms"), ("answer-timeout", "500ms"),
        ];
        trial::is_safe(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(6)))?;
    }

    /// Once faults stop and nodes restart, every order completes, with or without a broker.
    #[test]
    fn every_order_completes_once_faults_stop(
        faults in prop::collection::vec(any_fault(), 0..6),
        seed in 0u64..1_000,
        transport in prop::sample::select(vec!["broker", "direct"]),
        relaying in prop::sample::select(vec!["polling", "capture"]),
    ) {
        let parameters = [
            ("orders", "3"), ("at-once", "3"), ("transport", transport), ("relaying", relaying),
            ("poll-interval", "100ms"), ("rescan", "400ms"), ("redeliver", "200ms"), ("publish-retry", "150ms"),
            ("answer-timeout", "500ms"),
        ];
        let restarts = ["restart=a@8s", "restart=r1@8s", "restart=b@8s", "restart=mq@8s"];
        let has_broker = |fault: &&str| transport == "broker" || !fault.contains("mq");
        let faults: Vec<&str> =
            faults.iter().map(String::as_str).chain(restarts).filter(has_broker).collect();
        let run = trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(60));
        for result in &run.verdicts {
            let must_hold = result.property.id != properties::IN_ORDER.id || transport == "broker";
            prop_assert!(!must_hold || result.verdict == Verdict::Holds, "{}: {:?}", result.property.id, result.verdict);
        }
    }
}
