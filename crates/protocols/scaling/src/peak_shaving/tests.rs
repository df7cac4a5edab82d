//! The closed forms against `tests/vectors/data`, the figures quoted by scenarios, and fault tolerance.

use super::closed_forms::{Burst, ONE, blocking_probability};
use super::properties::property::*;
use super::settings::Settings;
use crate::tests::{run, scenario};
use faultline_protocol::Value;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_testkit::{holds, measured, table};

#[test]
fn the_burst_formula_matches_the_reference_table() {
    for line in table(include_str!("../../../../../tests/vectors/data/burst_backlog.csv")) {
        let [rate, seconds, capacity, limit, backlog, wait, _, refused] = line.map(|it| it.parse().unwrap_or(0.0));
        let strategy = if limit > 0.0 { format!("bounded-queue&limit={limit}") } else { "queue".to_owned() };
        let service = 1e6 * 100.0 / capacity;
        let link = format!(
            "1/peak-shaving?strategy={strategy}&arrivals={rate}&workers=100&service={service}us&latency=10us&timeout=1h"
        );
        let mut values = scenario(&link).values;
        values.set("buyers", Value::Number((rate * seconds) as u32));
        let expected =
            Burst { backlog: backlog as u64, wait: Span::micros((wait * 1e6) as u64), refused: refused as u64 };
        assert_eq!(Burst::of(&Settings::of(&values)), expected);
    }
}

/// `tests/catalogue/queueing.rs` covers unbounded queues.
#[test]
fn the_blocking_formula_matches_the_reference_table() {
    let lines = table::<10>(include_str!("../../../../../tests/vectors/data/queueing.csv"));
    let bounded: Vec<_> = lines.iter().filter(|line| line[0] == "M/M/1/K").collect();
    assert_eq!(bounded.len(), 12);
    for [_, _, capacity, load, share, ..] in bounded {
        let rate = load.parse::<f64>().unwrap() * 10.0;
        let share = share.parse::<f64>().unwrap();
        let link = format!(
            "1/peak-shaving?strategy=bounded-queue&limit={capacity}&arrivals={rate}&workers=1&service=100ms&random=both\
             &latency=10us&timeout=1h&retries=0"
        );
        let formula = blocking_probability(&Settings::of(&scenario(&link).values));
        assert!((formula as f64 / ONE as f64 - share).abs() < 1e-5, "{link}");
    }
}

#[test]
fn scenario_answers_match_their_runs() {
    assert_eq!(measured(&run("1/peak-shaving-oversold"), "sold"), 3);
    assert_eq!(measured(&run("1/peak-shaving-in-advance"), "transactions"), 2);
    assert_eq!(["answered", "sold"].map(|id| measured(&run("1/peak-shaving-direct"), id)), [14, 24]);
    assert_eq!(measured(&run("1/peak-shaving-queue"), "longest-wait") / 10_000, 76);
    assert_eq!(measured(&run("1/peak-shaving-oldest-first"), "answered"), 4);
    for policy in ["newest-first", "drop-late"] {
        assert!(measured(&run(&format!("1/peak-shaving-oldest-first?policy={policy}")), "answered") >= 10, "{policy}");
    }
    let wait = |change| measured(&run(&format!("1/peak-shaving-hot-row?{change}")), "longest-wait");
    assert_eq!(wait("workers=10"), wait(""));
    assert!(wait("rows=10") < 500_000);
    for (fixed, spec) in [
        ("undersold?crash=g@before:publish.1:mq&restart=g@16ms&do=db@100ms:reconcile", COUNTS_AGREE),
        ("ack-first?retries=2", ANSWERED),
        ("direct?workers=6", NOT_OVERRUN),
        ("endless-rush?strategy=bounded-queue", IN_TIME),
        ("oldest-first?policy=drop-late", IN_TIME),
    ] {
        assert!(holds(&Run::of(scenario(&format!("1/peak-shaving-{fixed}"))), spec), "{fixed}");
    }
    assert!(!holds(&Run::of(scenario("1/peak-shaving-redis-fail-over?update=unchecked")), NOT_OVERSOLD));
}

#[test]
fn the_default_strategy_is_safe_under_faults() {
    for seed in 0..48 {
        let node = ["g", "r", "mq", "db"][seed % 4];
        let policy = ["oldest-first", "drop-oldest", "drop-late", "newest-first"][seed / 4 % 4];
        let fault = ["crash", "power"][seed / 16 % 2];
        let at = 3_000 + 370 * seed;
        let link = format!(
            "1/peak-shaving?seed={seed}&stock=4&buyers=8&arrivals=500&workers=2&limit=3&random=both&timeout=20ms\
             &hold=500us&policy={policy}&{fault}={node}@{at}us&restart={node}@{}us&drop=db:ack.1:mq\
             &twice=g:publish.2:mq+3ms&do=db@15ms:expire&do=db@17ms:pay.2&do=db@1min:reconcile",
            at + 4_000
        );
        let run = Run::of(scenario(&link));
        for spec in [NOT_OVERSOLD, ONE_EACH, BOUGHT_IS_TRUE, NOT_LOST, PUT_BACK_ONCE, PAID_STAYS, COUNTS_AGREE] {
            assert!(holds(&run, spec), "{link}: {spec}");
        }
        // The broker reports a dropped order only once, and may crash before it does.
        assert!(holds(&run, ANSWERED) || (node == "mq" && policy.starts_with("drop")), "{link}");
    }
}
