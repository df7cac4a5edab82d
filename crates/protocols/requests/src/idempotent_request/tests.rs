//! The strategies under faults, and conformance of responses to `tests/vectors/data`.

use super::message::{Message, Receipt, Reply};
use super::properties::property::{ONCE, PAID_IS_TRUE, SAME_ANSWER};
use super::provider::Booking;
use super::redis_value::RedisValue;
use super::tables::{Row, State};
use crate::tests::{FAMILY, run, scenario};
use faultline_components::store::Commit;
use faultline_protocol::prelude::*;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_testkit::{Player, holds, table};

/// The outcome of one request.
#[derive(Debug)]
struct Handled {
    reply: Reply,
    /// Charges since the previous response.
    charges: u32,
    row: Option<State>,
}

/// The requests of a run, in response order.
fn handled(link: &str) -> Vec<Handled> {
    let trace = Run::of(scenario(link)).trace;
    let mut all = Vec::new();
    let mut charges = 0;
    let mut row = None;
    for step in &trace.steps {
        match step.kind {
            StepKind::Write(record) => {
                let record = &trace.local(record).payload;
                charges += u32::from(record.get::<Booking>().is_some());
                for write in record.get::<Commit<Row>>().iter().flat_map(|commit| &commit.writes) {
                    row = if let Some(Row::Payment(payment)) = write.row() { Some(payment.state) } else { None };
                }
            }
            StepKind::Send(message) => {
                if let Some(&Message::Reply { reply, .. }) = trace.message(message).payload.get() {
                    all.push(Handled { reply, charges: std::mem::take(&mut charges), row });
                }
            }
            _ => {}
        }
    }
    all
}

#[test]
fn responses_to_retries_match_product_documentation() {
    const FAILS_BEFORE: &str = "do=s1@2ms:throw";
    const FAILS_AFTER: &str = "do=s1@4ms:throw";
    for line in table(include_str!("../../../../../tests/vectors/data/idempotency_responses.csv")) {
        let [policy, key_state, request, reply, effects, final_state] = line.each_ref().map(String::as_str);
        let errors = match policy {
            "Stripe API v1" | "IETF draft (httpapi)" => "stored",
            "Stripe API v2" => "resumed",
            _ => "forgotten",
        };
        // The faults that put the key in this state, and the index of the response to check.
        let (history, index) = match (key_state, request) {
            ("missing", _) => ("customer=no-key", 0),
            ("absent", "valid") => ("", 0),
            ("absent", _) => ("customer=no-amount", 0),
            (_, "other parameters" | "other payload") => ("customer=other-amount", 1),
            ("done" | "done with 200" | "done with 2xx", _) => ("drop=s1:paid.1:c", 1),
            ("in progress", _) => ("pause=s1@2ms+1.5s", 0),
            ("pruned (at least 24 h old)", _) => ("drop=s1:paid.1:c&do=db@500ms:prune", 1),
            ("first try ended with 4xx", _) => (FAILS_BEFORE, 1),
            _ => (FAILS_AFTER, 1),
        };
        let all = handled(&format!("1/idempotent-request?strategy=provider-key&errors={errors}&{history}"));
        let first = &all[0];
        let this = &all[index];
        let response_matches = match reply {
            "400" | "the error" => this.reply == Reply::Invalid,
            "422" | "error" => this.reply == Reply::Mismatch,
            "409" | "conflict; not stored" => this.reply == Reply::InProgress,
            "the stored 500" => this.reply == Reply::Failed,
            _ => matches!(this.reply, Reply::Paid(_)) && (effects != "0" || this.reply == first.reply),
        };
        let record_matches = match this.row {
            None => ["", "absent"].contains(&final_state),
            Some(State::Done(_)) => final_state.starts_with("done"),
            Some(_) => final_state == "in progress",
        };
        let charges = if effects == "only what was missing" { 1 - first.charges } else { effects.parse().unwrap() };
        assert!(response_matches && record_matches && this.charges == charges, "{line:?}: {all:?}");
    }
}

#[test]
fn redis_values_round_trip() {
    let receipt = Receipt { number: 101, customer: 2, amount: 100 };
    for value in [
        RedisValue::InProgress { amount: 100, instance: NodeId(2), handler: 7 },
        RedisValue::Paid { amount: 200, receipt },
        RedisValue::Failed { amount: 100 },
    ] {
        assert_eq!(RedisValue::decode(&value.encode()), Some(value));
    }
    assert_eq!(RedisValue::decode("paid"), None);
}

#[test]
fn redis_strategies_respond_according_to_the_state_of_the_key() {
    use Reply::{Failed, InProgress, Mismatch};
    let paid = |number| Reply::Paid(Receipt { number, customer: 1, amount: 100 });
    // The claim expires, the retry completes the payment, and then the first request throws.
    const LATE_ERROR: &str = "do=s1@2ms:throw&pause=s1@before:r1:ok.1+4s&drop=s2:paid.3:c";
    for strategy in ["redis-claim", "redis-provider"] {
        for (history, expected) in [
            ("drop=s1:paid.1:c", &[paid(1), paid(1)][..]),
            ("pause=s1@before:r1:ok.1+1.5s", &[InProgress, paid(1), paid(1)]),
            ("customer=other-amount", &[paid(1), Mismatch]),
            // The retry comes before the TTL ends, so it succeeds only because the claim was released.
            ("lease=90s&do=s1@2ms:throw", &[Failed, paid(2)]),
            ("errors=stored&attempts=2&do=s1@2ms:throw", &[Failed, Failed]),
            (LATE_ERROR, &[InProgress, paid(3), Failed, paid(3)]),
            // The key expires between the retry's SET NX and its GET.
            ("lease=1001ms&crash=s1@before:r1:ok.1", &[paid(2)]),
            ("attempts=1&crash=r1@0.5ms", &[Failed]),
        ] {
            let link = format!("1/idempotent-request?strategy={strategy}&{history}");
            let replies: Vec<Reply> = handled(&link).iter().map(|handled| handled.reply).collect();
            assert_eq!(replies, expected, "{link}");
        }
    }
    assert!(!holds(&run(&format!("1/idempotent-request?strategy=redis-claim&mistake=release-any&{LATE_ERROR}")), ONCE));
}

#[test]
fn a_response_in_redis_expires_after_its_ttl() {
    let after = |hours| run(&format!("1/idempotent-request?strategy=redis-claim&twice=c:pay.1:s1+{hours}h&until=30h"));
    assert!(holds(&after(23), ONCE));
    assert!(!holds(&after(25), ONCE));
}

#[test]
fn the_provider_deduplicates_when_redis_loses_the_key() {
    for fault in ["pause", "failover", "eviction"] {
        let run = run(&format!("1/idempotent-request-redis-claim-{fault}?strategy=redis-provider"));
        assert_eq!(faultline_testkit::measured(&run, "provider-calls"), 2, "{fault}");
        assert!(holds(&run, ONCE) && holds(&run, SAME_ANSWER), "{fault}");
    }
    assert!(holds(&run("1/idempotent-request?strategy=redis-provider&customer=two-customers"), PAID_IS_TRUE));
}

#[test]
fn the_redis_conflict_error_lists_exactly_the_supported_strategies() {
    let read = |strategy: &str| Link::read(&format!("1/idempotent-request?strategy={strategy}&keys-in=redis"), FAMILY);
    let error = read("transaction").unwrap_err().sentence();
    for strategy in super::strategy::Strategy::ALL {
        for text in [&error.en, &error.zh] {
            let (_, accepted) = text.rsplit_once("keys-in=redis ").unwrap();
            assert_eq!(
                accepted.contains(&format!("strategy={}", strategy.key)),
                read(strategy.key).is_ok(),
                "{}: {text}",
                strategy.key
            );
        }
    }
}

fn sandbox(query: &str) -> Player {
    Player::open(FAMILY, &format!("1/idempotent-request-sandbox{query}"))
}

#[test]
fn a_sandbox_resend_charges_twice_without_a_unique_index() {
    let mut player = sandbox("");
    player.press("Pay").watch(10.0).press("Pay").watch(1.0).press("Send it again").watch(10.0);
    assert_eq!(player.field("db", "charged"), "order 2: 100");
    assert!(player.violations().is_empty(), "{player}");

    player.press("Strategy › check, then charge").watch(10.0);
    assert_eq!(player.field("db", "charged"), "order 2: 100 + 100");
    assert!(player.violations().contains(&ONCE.id), "{player}");
}

#[test]
fn a_sandbox_close_rejects_a_late_payment() {
    let mut player = sandbox("");
    player.press("Pay").tap_message("pay", "Delay by 4").press("Query").watch(5.0);
    assert_eq!([player.status("c"), player.field("c", "response")], ["Unknown", "not found"]);

    player.press("Close").watch(20.0);
    assert_eq!([player.status("c"), player.field("db", "charged")], ["Not paid", "0"]);
}

#[test]
fn an_idle_sandbox_keeps_its_responses_in_redis() {
    let mut player = sandbox("?strategy=redis-claim");
    player.press("Pay").watch(60.0).press("Send it again").watch(10.0);
    assert_eq!(player.field("db", "charged"), "order 1: 100");
}

#[test]
fn atomic_strategies_survive_random_sandbox_play() {
    for (seed, query) in (1..).zip(["", "?strategy=fenced", "?strategy=provider-key"]) {
        let mut player = sandbox(query);
        player.play_randomly(seed, 20, &["Crash", "Pause", "Isolate"]);
        assert!(player.violations().is_empty(), "{player}");
    }
}
