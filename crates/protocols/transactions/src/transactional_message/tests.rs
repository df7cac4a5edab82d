//! Transactional message tests: schedules, record order and random faults.

use super::{TransactionalMessage, message::Message};
use crate::components::messaging::property as messaging;
use crate::tests as trial;
use faultline_check::Verdict;
use faultline_components::broker::message::Message as Brokered;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use proptest::prelude::*;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<TransactionalMessage>()];

fn run(parameters: &[(&str, &str)], faults: &[&str], until: Span) -> Run {
    Run::of(trial::scenario_with(ONLY[0], parameters, faults, until))
}

/// The send times of one kind of message, in seconds.
fn send_times(run: &Run, kind: &str) -> Vec<u64> {
    let sent = run.trace.messages.iter().filter(|message| message.name.kind == kind);
    sent.map(|message| run.trace.steps[message.sent as usize].at.as_micros() / 1_000_000).collect()
}

#[test]
fn each_message_is_sent_once_without_faults() {
    let run = run(&[("orders", "5"), ("at-once", "5")], &[], Span::seconds(60));
    for kind in ["half", "half-stored", "execute", "executed", "end-commit", "deliver", "consumed"] {
        assert_eq!(trial::count(&run, kind), 5, "{kind}");
    }
    assert_eq!(trial::count(&run, "check-back"), 0);
    assert!(run.verdicts.iter().all(|result| result.verdict == Verdict::Holds));
}

#[test]
fn the_message_is_copied_into_its_topic_before_the_half_message_is_resolved() {
    let run = run(&[], &[], Span::seconds(60));
    let written = |kind| {
        run.trace.steps.iter().position(|step| match step.kind {
            StepKind::Write(record) => run.trace.local(record).name.kind == kind,
            _ => false,
        })
    };
    assert!(written("append-half") < written("append") && written("append") < written("op-commit"));
}

/// `BrokerConfig`: checked at every 30 s scan once older than 6 s, 15 times, and parked on the 16th scan.
#[test]
fn an_unresolved_half_message_is_checked_fifteen_times_and_parked_after_eight_minutes() {
    let faults = ["drop=a1:end-commit.1:mq", "crash=a1@1s", "crash=db@1s"];
    let run = run(&[("answer-timeout", "1000s")], &faults, Span::seconds(900));
    let checks: Vec<u64> = (1..=15).map(|check| 30 * check).collect();
    assert_eq!(send_times(&run, "check-back"), checks);
    let parked = run.trace.steps.iter().find(|step| match step.kind {
        StepKind::Write(record) => run.trace.local(record).name.kind == "park",
        _ => false,
    });
    assert_eq!(parked.map(|step| step.at.as_micros() / 1_000_000), Some(480));
}

/// `TransactionalMessageServiceImpl.check`: `needDiscard` counts every scan, also those within the message's immunity time.
#[test]
fn a_message_immunity_time_delays_the_first_check_back_and_uses_up_checks() {
    let check_backs = |immunity| {
        let faults = ["drop=a1:end-commit.1:mq", "crash=a1@1s", "crash=db@1s"];
        let run = run(&[("message-immunity", immunity), ("answer-timeout", "1000s")], &faults, Span::seconds(900));
        send_times(&run, "check-back")
    };
    assert_eq!(check_backs("100s"), (4..=15).map(|scan| 30 * scan).collect::<Vec<u64>>());
    assert!(check_backs("10min").is_empty(), "parked after 15 scans without any check-back");
}

/// `EndTransactionProcessor.rejectCommitOrRollback` and `checkPrepareQueueOffset`; scans are at 30 s, 60 s and so on.
#[test]
fn a_commit_is_accepted_only_within_the_message_immunity_time() {
    for (immunity, work, deliveries, check_backs) in [
        ("100s", "40s", &[40][..], &[][..]),
        ("10s", "20s", &[30], &[30]),
        // The scan at 60 s no longer matches the copy with its committed original.
        ("50s", "40s", &[40, 60], &[60]),
    ] {
        let parameters = [("message-immunity", immunity), ("work", work), ("answer-timeout", "1000s")];
        let run = run(&parameters, &[], Span::seconds(200));
        assert_eq!(send_times(&run, "deliver"), deliveries, "{immunity}");
        assert_eq!(send_times(&run, "check-back"), check_backs, "{immunity}");
    }
}

/// `FlushRealTimeService`: every 500 ms once 16 KiB are dirty, otherwise every 10 s. The producer's commit is
/// dropped, so only the half message remains when the power fails 5 s later.
#[test]
fn a_power_failure_loses_unflushed_messages_only_on_a_quiet_broker() {
    let faults = ["drop=a1:end-commit.1:mq", "power=mq@5s", "restart=mq@6s"];
    for (flush, survives) in [("async", true), ("async-quiet", false), ("sync", true)] {
        let run = run(&[("flush", flush), ("answer-timeout", "100s")], &faults, Span::seconds(70));
        let result =
            run.verdicts.iter().find(|result| result.property.id == messaging::IN_HANDS.id).expect("a verdict");
        assert_eq!(result.verdict == Verdict::Holds, survives, "{flush}: {:?}", result.verdict);
    }
}

#[test]
fn a_half_message_is_not_checked_within_the_immunity_time() {
    let first_check_back_at = |interval| {
        let parameters = [("check-interval", interval), ("answer-timeout", "1000s"), ("producers", "1")];
        let run = run(&parameters, &["drop=a1:end-commit.1:mq"], Span::seconds(100));
        send_times(&run, "check-back").first().copied()
    };
    assert_eq!(first_check_back_at("7s"), Some(7));
    assert_eq!(first_check_back_at("4s"), Some(8), "at the first scan it was four seconds old");
}

/// `SubscriptionGroupConfig`: 16 retries at levels 3 to 18, 4 h 45 min 40 s in all, then the dead-letter queue.
#[test]
fn consumer_retries_follow_rocketmq_delay_levels() {
    let run = run(&[("failures", "20")], &[], Span::seconds(20_000));
    let delivered = send_times(&run, "deliver");
    let gaps: Vec<u64> = delivered.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert_eq!(gaps, [10, 30, 60, 120, 180, 240, 300, 360, 420, 480, 540, 600, 1_200, 1_800, 3_600, 7_200]);
    assert_eq!(gaps.iter().sum::<u64>(), 4 * 3_600 + 45 * 60 + 40);
}

/// As in `EndTransactionProcessor`, a commit is applied regardless of the op topic. So a racing check-back loses the
/// message only if the late commit is lost too.
#[test]
fn a_late_commit_is_delivered_although_the_check_back_rolled_it_back() {
    let parameters = [("mistake", "absent-rolls-back"), ("work", "40s"), ("answer-timeout", "100s")];
    let run = run(&parameters, &[], Span::seconds(60));
    assert_eq!((trial::count(&run, "end-rollback"), trial::count(&run, "end-commit")), (1, 1));
    assert!(run.verdicts.iter().all(|result| result.verdict == Verdict::Holds));
}

#[test]
fn the_check_back_goes_to_a_live_producer() {
    let run = run(&[("answer-timeout", "100s")], &["crash=a1@before:end-commit.1:mq"], Span::seconds(40));
    let check_back =
        run.trace.messages.iter().find(|message| {
            matches!(message.payload.get::<Message>(), Some(Message::Broker(Brokered::CheckBack { .. })))
        });
    assert_eq!(check_back.map(|message| run.topology.name(message.name.to)), Some("a2"));
}

/// A random fault in the first few seconds. The broker never loses power, since asynchronous flush would lose
/// acknowledged messages.
fn any_fault() -> impl Strategy<Value = String> {
    let messages = [
        "a1:half.1:mq",
        "a1:end-commit.1:mq",
        "a1:end-commit.2:mq",
        "mq:half-stored.2:a1",
        "mq:check-back.1:a2",
        "mq:deliver.1:b",
        "b:consumed.1:mq",
    ];
    trial::any_fault(&["a1", "a2", "db", "mq", "b"], &messages, &["partition=cl,a1,db/a2,mq,b"])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, failure_persistence: None, ..ProptestConfig::default() })]

    /// No message, process or network fault causes loss, duplicate effects or early delivery.
    #[test]
    fn no_fault_breaks_a_safety_property(
        faults in prop::collection::vec(any_fault(), 0..7),
        seed in 0u64..1_000,
        check in prop::sample::select(vec!["unknown", "tombstone"]),
        work in prop::sample::select(vec!["0us", "400ms"]),
        refuse in prop::sample::select(vec!["none", "none", "sender", "receiver"]),
    ) {
        let parameters = [
            ("orders", "3"), ("at-once", "2"), ("check-back", check), ("work", work), ("refuse", refuse),
            ("immunity", "50ms"), ("check-interval", "250ms"), ("redeliver", "200ms"), ("answer-timeout", "500ms"),
            ("flush", "sync"),
        ];
        trial::is_safe(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(6)))?;
    }
}
