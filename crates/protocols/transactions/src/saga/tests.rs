//! Saga tests: message counts, step order, countermeasures and random faults.

use super::Saga;
use crate::components::eventual::property;
use crate::tests::{self as trial, count, verdict};
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::run::Run;
use faultline_sim::trace::Ending;
use proptest::prelude::*;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<Saga>()];

fn run(parameters: &[(&str, &str)], faults: &[&str]) -> Run {
    trial::seeded(ONLY[0], 1, parameters, faults, Span::seconds(120))
}

#[test]
fn a_fault_free_step_is_one_request_and_one_response() {
    for services in 1..=8 {
        let services_word = services.to_string();
        let run = run(&[("participants", &services_word)], &[]);
        assert_eq!(run.ending, Ending::Quiescent);
        assert_eq!((count(&run, "action"), count(&run, "done")), (services, services));
        assert_eq!(run.trace.messages.len(), 2 * services + 2, "and the order with its result");
        assert_eq!(verdict(&run, property::ALL_OR_NOTHING), "holds");
    }
}

#[test]
fn choreography_acknowledges_every_event() {
    for services in 1..=8 {
        let run = run(&[("participants", &services.to_string()), ("style", "choreographed")], &[]);
        assert_eq!(run.ending, Ending::Quiescent);
        assert_eq!(count(&run, "happened"), services - 1);
        assert_eq!(count(&run, "noted"), services, "each event, and the result");
        assert_eq!(run.trace.messages.len(), 2 * services + 1, "and the order with its result");
        assert_eq!(verdict(&run, property::ALL_OR_NOTHING), "holds");
    }
}

/// Steps and compensations in commit order: "1 2 -2 -1".
fn history(run: &Run) -> String {
    let durable = run.trace.steps.iter().filter_map(|step| match step.kind {
        StepKind::Durable(record) => Some((step.node, run.trace.local(record).name.kind)),
        _ => None,
    });
    let word = |(node, kind): (NodeId, &str)| {
        let number = run.topology.name(node).trim_start_matches('p').to_owned();
        match kind {
            "step" => Some(number),
            "step-taken-back" => Some(format!("-{number}")),
            "nothing-to-undo" => Some(format!("({number})")),
            _ => None,
        }
    };
    durable.filter_map(word).collect::<Vec<_>>().join(" ")
}

/// Garcia-Molina, Salem 1987: T1 … Tn, or T1 … Tj, Cj … C1; and what refused is compensated too, without effect (dtm).
#[test]
fn steps_run_in_order_and_are_compensated_in_reverse() {
    assert_eq!(history(&run(&[("participants", "4")], &[])), "1 2 3 4");
    assert_eq!(history(&run(&[("participants", "4"), ("refuse", "p4")], &[])), "1 2 3 (4) -3 -2 -1");
    assert_eq!(history(&run(&[("participants", "4"), ("refuse", "p1")], &[])), "(1)");
    assert_eq!(history(&run(&[("participants", "4"), ("refuse", "p3"), ("pivot", "3")], &[])), "1 2 -2 -1");
    let choreographed = [("participants", "4"), ("refuse", "p4"), ("style", "choreographed")];
    assert_eq!(history(&run(&choreographed, &[])), "1 2 3 -3 -2 -1");
    let wrong = [("participants", "4"), ("refuse", "p4"), ("mistake", "compensate-in-order")];
    assert_eq!(history(&run(&wrong, &[])), "1 2 3 -1 -2 -3 (4)");
}

#[test]
fn credits_last_moves_credit_steps_to_the_end() {
    for style in ["orchestrated", "choreographed"] {
        let five = run(&[("participants", "5"), ("steps", "credits-last"), ("style", style)], &[]);
        assert_eq!(history(&five), "1 3 4 2 5", "payments and points are credits");
        let refused = run(&[("participants", "5"), ("steps", "credits-last"), ("style", style), ("refuse", "p5")], &[]);
        let order = if style == "orchestrated" { "1 3 4 2 (5) -2 -4 -3 -1" } else { "1 3 4 2 -2 -4 -3 -1" };
        assert_eq!(history(&refused), order);
        assert_eq!(verdict(&refused, super::properties::LAST_FIRST), "holds");
    }
}

#[test]
fn spending_blocks_compensation_unless_a_semantic_lock_prevents_it() {
    let refused = [("rows", "1"), ("refuse", "p3")];
    for (style, fault) in [("orchestrated", "do=p2@7ms:spend.1"), ("choreographed", "do=p2@3.5ms:spend.1")] {
        let spent =
            trial::scenario_with(ONLY[0], &[&refused[..], &[("style", style)]].concat(), &[fault], Span::seconds(5));
        let run = Run::of(spent);
        assert!(run.trace.applied(0), "{style}");
        assert_eq!(verdict(&run, property::ALL_OR_NOTHING), "not-yet", "{style}");
        assert_eq!(verdict(&run, property::NEVER_BELOW_ZERO), "holds", "{style}");
        assert!(!history(&run).contains("-1"), "the first step is not compensated before the second, {style}");
    }
    let flagged = [&refused[..], &[("isolation", "semantic-lock")]].concat();
    let run = Run::of(trial::scenario_with(ONLY[0], &flagged, &["do=p2@7ms:spend.1"], Span::seconds(5)));
    assert!(!run.trace.applied(0), "nobody spends from a flagged row");
    assert_eq!(verdict(&run, property::ALL_OR_NOTHING), "holds");
}

#[test]
fn spent_money_counts_towards_the_conserved_sum() {
    let run = Run::of(Catalogue(ONLY).find("saga-money-spent").expect("an entry").scenario());
    let scene = run.scene(run.len() - 1);
    let Some(Panel::Ledger(ledger)) = scene.panels.first() else { panic!("{:?}", scene.panels) };
    let sum = ledger.sum.as_ref().expect("there is a Payments service");
    assert_eq!(sum.now, sum.expected);
    assert_eq!(sum.parts.iter().map(|part| part.amount).sum::<i64>(), sum.now);
    assert_eq!(ledger.databases[1].rows[0].committed, 0, "Payments is empty");
}

/// A late SMS is sent once, and only for a completed order.
#[test]
fn an_sms_sent_at_the_end_is_never_false() {
    for style in ["orchestrated", "choreographed"] {
        for (refuse, texts) in [("none", 1), ("p3", 0)] {
            let run = run(&[("text-message", "late"), ("style", style), ("refuse", refuse)], &[]);
            assert_eq!(count(&run, "text"), texts, "{style}, {refuse}");
            assert_eq!(verdict(&run, super::properties::TOLD_THE_TRUTH), "holds");
        }
        let early = run(&[("text-message", "early"), ("style", style), ("refuse", "p3")], &[]);
        assert_eq!(verdict(&early, super::properties::TOLD_THE_TRUTH), "violated", "{style}");
    }
}

#[test]
fn a_timed_out_step_is_compensated_unless_it_is_the_pivot() {
    let unknown = ["delay=c:action.1:p2+60s"];
    let timeouts = [("saga-timeout", "2s"), ("retry", "100s")];
    assert_eq!(history(&run(&timeouts, &unknown)), "1 (2) -1");
    let at_the_pivot = [("saga-timeout", "2s"), ("retry", "100s"), ("pivot", "2")];
    assert_eq!(history(&run(&at_the_pivot, &unknown)), "1 2 3", "it waits for the pivot, however late");
}

#[test]
fn a_semantic_lock_blocks_other_orders_and_is_released() {
    let run = run(&[("isolation", "semantic-lock"), ("orders", "3"), ("at-once", "3"), ("rows", "1")], &[]);
    assert!(count(&run, "busy") > 0);
    assert_eq!(count(&run, "finish"), 9, "three orders, three services");
    assert!(run.verdicts.iter().all(|result| {
        let unseen = result.property.id == property::INTERMEDIATE.id && result.verdict == Verdict::NotSeen;
        result.verdict == Verdict::Holds || unseen
    }));
}

/// A random fault in the first seconds, in link syntax.
fn any_fault() -> impl Strategy<Value = String> {
    let messages = [
        "c:action.1:p1",
        "c:action.2:p2",
        "c:action.1:p2*2",
        "p1:done.1:c",
        "p2:refused.1:c",
        "c:compensate.1:p2",
        "c:compensate.1:p1*2",
        "p1:compensated.1:c",
        "p2:compensated.1:c",
        "c:action.1:p3",
    ];
    trial::any_fault(&["cl", "c", "p1", "p2", "p3"], &messages, &["partition=cl,c,p1/p2,p3", "oneway=p1,p2/c"])
}

/// The same without an orchestrator.
fn any_fault_among_services() -> impl Strategy<Value = String> {
    let messages = [
        "p1:happened.1:p2",
        "p1:happened.1:p2*2",
        "p2:happened.1:p3",
        "p3:unwound.1:p2",
        "p2:unwound.1:p1",
        "p2:noted.1:p1",
        "p1:noted.1:p2",
    ];
    trial::any_fault(&["p1", "p2", "p3"], &messages, &["partition=cl,p1/p2,p3"])
}

const SHORT_TIMEOUTS: [(&str, &str); 3] = [("saga-timeout", "50ms"), ("retry", "20ms"), ("answer-timeout", "200ms")];

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn orchestration_is_safe_under_random_faults(
        faults in prop::collection::vec(any_fault(), 0..8),
        seed in 0u64..1_000,
        orders in 1u32..5,
        refuse in prop::sample::select(vec!["none", "p1", "p2", "p3"]),
        pivot in prop::sample::select(vec!["0", "1", "2", "3"]),
        isolation in prop::sample::select(vec!["commutative", "semantic-lock", "reread"]),
        latency in prop::sample::select(vec!["fixed", "uniform", "long-tailed"]),
    ) {
        let orders = orders.to_string();
        let mut parameters = vec![
            ("orders", orders.as_str()), ("at-once", "3"), ("refuse", refuse), ("pivot", pivot),
            ("isolation", isolation), ("latency-model", latency),
        ];
        parameters.extend(SHORT_TIMEOUTS);
        trial::is_safe(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(5)))?;
    }

    #[test]
    fn choreography_is_safe_under_random_faults(
        faults in prop::collection::vec(any_fault_among_services(), 0..8),
        seed in 0u64..1_000,
        orders in 1u32..5,
        refuse in prop::sample::select(vec!["none", "p1", "p2", "p3"]),
        pivot in prop::sample::select(vec!["0", "2"]),
    ) {
        let orders = orders.to_string();
        let mut parameters = vec![
            ("orders", orders.as_str()), ("at-once", "3"), ("refuse", refuse), ("pivot", pivot),
            ("style", "choreographed"),
        ];
        parameters.extend(SHORT_TIMEOUTS);
        trial::is_safe(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(5)))?;
    }

    /// Once all faults have healed, every saga is completed or fully compensated.
    #[test]
    fn every_saga_settles_after_faults_heal(
        faults in prop::collection::vec(any_fault(), 0..6),
        among_services in prop::collection::vec(any_fault_among_services(), 0..6),
        choreographed in any::<bool>(),
        seed in 0u64..1_000,
        refuse in prop::sample::select(vec!["none", "p2", "p3"]),
    ) {
        let style = if choreographed { "choreographed" } else { "orchestrated" };
        let mut parameters = vec![("orders", "3"), ("at-once", "3"), ("refuse", refuse), ("style", style)];
        parameters.extend(SHORT_TIMEOUTS);
        let faults = if choreographed { among_services } else { faults };
        let mut faults: Vec<&str> =
            faults.iter().map(String::as_str).filter(|fault| !fault.contains("=cl@")).collect();
        faults.extend(["restart=p1@10s", "restart=p2@10s", "restart=p3@10s"]);
        if !choreographed {
            faults.push("restart=c@10s");
        }
        trial::is_settled(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(60)))?;
    }
}
