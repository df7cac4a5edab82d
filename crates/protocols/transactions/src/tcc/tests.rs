//! TCC tests: message counts, narration, retries and random faults.

use super::TryConfirmCancel;
use super::coordinator::Coordinator;
use crate::components::atomic_commitment::CLIENT as INITIATOR;
use crate::components::eventual::property;
use crate::tests::{self as trial, count, verdict};
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::running;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::run::Run;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::recorder::Silent;
use faultline_sim::trace::Ending;
use proptest::prelude::*;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<TryConfirmCancel>()];

fn run(parameters: &[(&str, &str)], faults: &[&str]) -> Run {
    trial::seeded(ONLY[0], 1, parameters, faults, Span::seconds(120))
}

#[test]
fn a_fault_free_order_sends_the_expected_messages() {
    for services in 1..=8 {
        for guard in ["seata", "dtm", "reservations", "off"] {
            let run = run(&[("participants", &services.to_string()), ("guard", guard)], &[]);
            assert_eq!(run.ending, Ending::Quiescent);
            let kinds = ["register", "try", "tried", "confirm", "confirmed"];
            for kind in kinds {
                assert_eq!(count(&run, kind), services, "{kind}");
            }
            assert_eq!(
                kinds.iter().map(|kind| count(&run, kind)).sum::<usize>(),
                5 * services,
                "N register + 2N try + 2N confirm"
            );
            // What the initiator's calls to the coordinator add: begin and begun, each register's answer, submit and result.
            assert_eq!(run.trace.messages.len(), 5 * services + services + 4);
            assert_eq!(verdict(&run, property::ALL_OR_NOTHING), "holds");
        }
    }
}

#[test]
fn a_reservation_is_frozen_between_the_phases_and_nothing_is_locked() {
    let run = run(&[("rows", "1")], &[]);
    let seen: Vec<Reserved> = run
        .scenes()
        .filter_map(|scene| match scene.panels.first() {
            Some(Panel::Ledger(ledger)) => {
                assert!(ledger.databases.iter().flat_map(|database| &database.rows).all(|row| row.locked_by.is_none()));
                let sum = ledger.sum.as_ref().expect("there is a Payments service");
                assert_eq!(sum.parts.iter().map(|part| part.amount).sum::<i64>(), sum.now);
                ledger.databases[0].rows[0].reserved
            }
            _ => None,
        })
        .collect();
    assert!(seen.iter().any(|reserved| reserved.frozen > 0));
    assert_eq!(seen.last(), Some(&Reserved { frozen: 0, pending: 0 }));
}

/// The English narration of each event of a scenario.
fn narration(id: &str) -> Vec<String> {
    let run = Run::of(Catalogue(ONLY).find(id).expect("an entry").scenario());
    run.scenes().map(|scene| scene.narration.en.into_owned()).collect()
}

#[test]
fn narration_mentions_guards_and_late_tries_only_where_they_occur() {
    let mentions = |id: &str, words: &str| narration(id).iter().filter(|sentence| sentence.contains(words)).count();
    assert_eq!(mentions("tcc-all-tried", "records the Try"), 3);
    assert_eq!(mentions("tcc-empty-rollback", "records the Try"), 0);
    assert_eq!(mentions("tcc-empty-rollback", "what it never reserved"), 1);
    for id in ["tcc-suspension", "tcc-mistake-clean-early", "tcc-mistake-delete-on-duplicate"] {
        assert_eq!(mentions(id, "This Try is late"), 1, "{id}");
    }
}

#[test]
fn confirm_waits_until_the_decision_is_replicated() {
    let run = run(&[("stand-by", "on")], &[]);
    let first = |kind: &str| {
        let named = |step: &&faultline_sim::trace::Step| match step.kind {
            StepKind::Send(message) => run.trace.message(message).name.kind == kind,
            _ => false,
        };
        run.trace.steps.iter().position(|step| named(&step)).unwrap_or_else(|| panic!("no {kind}"))
    };
    let acknowledged = run.trace.messages.iter().filter(|message| message.name.kind == "replicated");
    let decision = acknowledged.map(|message| message.sent as usize).nth(4).expect("opened, three branches, decided");
    assert!(decision < first("confirm"));
    assert!(
        run.verdicts
            .iter()
            .all(|result| result.verdict == Verdict::Holds || result.property.id == property::INTERMEDIATE.id)
    );
}

#[test]
fn a_failed_confirm_is_retried_with_the_configured_backoff() {
    let until = Span::seconds(100);
    let fails = ["do=p2@8ms:fail-confirm.1"];
    let steady = Run::of(trial::scenario_with(ONLY[0], &[], &fails, until));
    assert_eq!(count(&steady, "failed"), 100, "once a second");
    let doubling = Run::of(trial::scenario_with(ONLY[0], &[("backoff", "doubling"), ("retry", "10s")], &fails, until));
    assert_eq!(count(&doubling, "failed"), 4, "dtm: at once, after 10 s, 20 s and 40 s more");
    assert_eq!(count(&doubling, "cancel") + count(&steady, "cancel"), 0, "never turned into a cancel");
}

#[test]
fn the_initiator_gets_its_result_by_retrying() {
    let run = Run::of(Catalogue(ONLY).find("tcc-asks-again").expect("an entry").scenario());
    let submits = run.trace.messages.iter().filter(|message| message.name.kind == "submit").count();
    let results =
        run.trace.messages.iter().filter(|message| message.name.to == INITIATOR && message.name.kind == "result");
    assert!(submits > 1 && results.count() > 1, "it asks twice and is told twice");
}

/// A random fault in the first seconds, in link syntax.
fn any_fault() -> impl Strategy<Value = String> {
    let messages = [
        "cl:try.1:p1",
        "cl:try.2:p2",
        "p1:tried.1:cl",
        "p2:refused.1:cl",
        "c:confirm.1:p2",
        "c:confirm.1:p1*2",
        "c:cancel.1:p1",
        "c:cancel.1:p2*2",
        "p1:confirmed.1:c",
        "p2:cancelled.1:c",
    ];
    trial::any_fault(&["cl", "c", "p1", "p2", "p3"], &messages, &["partition=cl,c,p1/p2,p3", "oneway=p1,p2/c"])
}

/// Also faults at the standby and on its links.
fn any_fault_with_standby() -> impl Strategy<Value = String> {
    let micros = || prop_oneof![0u32..30_000, 0u32..3_000_000];
    prop_oneof![
        4 => any_fault(),
        1 => micros().prop_map(|at| format!("crash=c2@{at}us")),
        1 => micros().prop_map(|at| format!("restart=c2@{at}us")),
        1 => (micros(), micros()).prop_map(|(at, long)| format!("pause=c2@{at}us+{long}us")),
        1 => (micros(), micros()).prop_map(|(at, long)| format!("partition=cl,c/c2,p1,p2,p3@{at}us+{long}us")),
    ]
}

const SHORT_TIMEOUTS: [(&str, &str); 4] =
    [("global-timeout", "50ms"), ("call-timeout", "40ms"), ("retry", "20ms"), ("take-over", "60ms")];

#[test]
fn a_primary_that_resumes_does_not_cancel_an_order_that_the_standby_has_committed_and_forgotten() {
    let faults = ["pause=c@223938us+1415388us", "crash=c2@0us", "restart=c2@1400825us"];
    let mut parameters =
        vec![("orders", "3"), ("at-once", "3"), ("guard", "dtm"), ("latency-model", "uniform"), ("stand-by", "on")];
    parameters.extend(SHORT_TIMEOUTS);
    trial::is_settled(&trial::seeded(ONLY[0], 96, &parameters, &faults, Span::seconds(5))).expect("a settled run");
}

#[test]
fn a_primary_that_resumes_does_not_confirm_an_order_that_the_standby_has_cancelled_and_forgotten() {
    let mut parameters =
        vec![("orders", "4"), ("at-once", "3"), ("guard", "dtm"), ("latency-model", "fixed"), ("stand-by", "on")];
    parameters.extend(SHORT_TIMEOUTS);
    let scenario = trial::seeded(ONLY[0], 0, &parameters, &["pause=c@9003us+60499us"], Span::seconds(5));
    trial::is_settled(&scenario).expect("a settled run");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn safety_holds_under_random_faults_with_a_guard(
        faults in prop::collection::vec(any_fault_with_standby(), 0..8),
        seed in 0u64..1_000,
        orders in 1u32..5,
        refuse in prop::sample::select(vec!["none", "p1", "p2"]),
        guard in prop::sample::select(vec!["seata", "dtm"]),
        latency in prop::sample::select(vec!["fixed", "uniform", "long-tailed"]),
    ) {
        let orders = orders.to_string();
        let mut parameters = vec![
            ("orders", orders.as_str()), ("at-once", "3"), ("refuse", refuse), ("guard", guard),
            ("latency-model", latency), ("stand-by", "on"),
        ];
        parameters.extend(SHORT_TIMEOUTS);
        trial::is_safe(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(5)))?;
    }

    /// Once all faults have healed, every order is confirmed or cancelled everywhere.
    #[test]
    fn every_order_settles_after_faults_heal(
        faults in prop::collection::vec(any_fault_with_standby(), 0..6),
        seed in 0u64..1_000,
        guard in prop::sample::select(vec!["seata", "dtm"]),
        stand_by in prop::sample::select(vec!["on", "off"]),
    ) {
        let mut parameters = vec![("orders", "3"), ("at-once", "3"), ("guard", guard), ("stand-by", stand_by)];
        parameters.extend(SHORT_TIMEOUTS);
        let mut faults: Vec<&str> = faults
            .iter()
            .map(String::as_str)
            .filter(|fault| !fault.contains("=cl@") && (stand_by == "on" || !fault.contains("c2")))
            .collect();
        // Seata's fence throws on a doubled try, and a deleted row is a mistake that is off: both end in a cancel.
        faults.extend(["restart=c@10s", "restart=p1@10s", "restart=p2@10s", "restart=p3@10s"]);
        if stand_by == "on" {
            faults.push("restart=c2@10s");
        }
        trial::is_settled(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(60)))?;
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    /// The coordinator looks only at its latest decisions, unless more of them await an fsync than it keeps.
    #[test]
    fn a_coordinator_is_deciding_whenever_a_scan_finds_a_pending_decision(
        faults in prop::collection::vec(any_fault_with_standby(), 0..6),
        orders in prop::sample::select(vec!["1", "4", "24"]),
        stand_by in prop::sample::select(vec!["on", "off"]),
        fsync in prop::sample::select(vec!["1ms", "30ms"]),
    ) {
        let mut parameters = vec![("orders", orders), ("at-once", orders), ("stand-by", stand_by), ("fsync", fsync)];
        parameters.extend(SHORT_TIMEOUTS);
        let faults: Vec<&str> =
            faults.iter().map(String::as_str).filter(|fault| stand_by == "on" || !fault.contains("c2")).collect();
        let scenario = trial::scenario_with(ONLY[0], &parameters, &faults, Span::seconds(4));
        let topology = ONLY[0].topology(&scenario.values);
        let limits = Limits { events_max: 3_000, ..Limits::default() };
        let mut driver = Driver::new(&topology, 1, &scenario.faults, Instant::START + scenario.until, limits);

        while driver.advance(&mut Silent).is_none() {
            for (coordinator, disk) in driver.nodes().iter().filter_map(running::<Coordinator>) {
                let has_pending = coordinator.log().all_open().any(|(transaction, entry)| {
                    let is_durable = disk.outcome(transaction) == entry.decided;
                    entry.decided.is_some() && (!is_durable || coordinator.awaits_stand_by(transaction))
                });
                prop_assert_eq!(coordinator.status(disk).word.en == "deciding", has_pending, "at {:?}", driver.now());
            }
        }
    }

    /// Without a guard, a Try reserves even after its order's Cancel.
    #[test]
    fn a_try_is_called_late_exactly_if_its_cancel_has_arrived(
        faults in prop::collection::vec(any_fault_with_standby(), 0..4),
        delay_ms in 1u32..200,
    ) {
        let mut parameters = vec![("orders", "3"), ("at-once", "2"), ("guard", "off"), ("stand-by", "on")];
        parameters.extend(SHORT_TIMEOUTS);
        let delay = format!("delay=cl:try.2:p2+{delay_ms}ms");
        let faults: Vec<&str> = faults.iter().chain([&delay]).map(String::as_str).collect();
        let run = trial::seeded(ONLY[0], 1, &parameters, &faults, Span::seconds(1));

        let mut cancelled = Vec::new();
        for (event, sentence) in (0..).zip(run.narration()) {
            let StepKind::Deliver(message) = run.trace.event(event).kind else { continue };
            let name = run.trace.message(message).name;
            if name.kind == "cancel" {
                cancelled.push((name.to, name.subject));
            }

            let is_late = sentence.en.starts_with("This Try is late");
            if is_late || sentence.en.contains("checks the available amount") {
                prop_assert_eq!(is_late, cancelled.contains(&(name.to, name.subject)), "event {}", event);
            }
        }
    }
}
