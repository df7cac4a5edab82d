//! Notification tests: the published schedules and random faults.

use super::BestEffortNotification;
use super::notifier::Record;
use crate::tests as trial;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use proptest::prelude::*;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<BestEffortNotification>()];

fn run(parameters: &[(&str, &str)], faults: &[&str], until: Span) -> Run {
    Run::of(trial::scenario_with(ONLY[0], parameters, faults, until))
}

/// The retry intervals, in seconds, when the receiver stays down.
fn retry_intervals(schedule: &str) -> Vec<u64> {
    let run = run(&[("schedule", schedule)], &["crash=b@1ms"], Span::seconds(200_000));
    let notified = run.trace.messages.iter().filter(|message| message.name.kind == "notify");
    let times: Vec<u64> =
        notified.map(|message| run.trace.steps[message.sent as usize].at.as_micros() / 1_000_000).collect();
    times.windows(2).map(|pair| pair[1] - pair[0]).collect()
}

/// Without backoff, attempt n is sent after 5(n − 1) s, just as the previous one times out. There are 16.
#[test]
fn an_attempt_is_not_failed_by_the_previous_attempts_timeout() {
    for (restart, record, second) in [("2s", "confirmed", 5), ("72s", "confirmed", 75), ("90s", "given-up", 80)] {
        let run =
            run(&[("mistake", "impatient")], &["crash=b@1ms", &format!("restart=b@{restart}")], Span::seconds(100));
        let last = run.trace.locals.iter().rev().find_map(|local| Some((local.payload.get::<Record>()?, local.due)));
        assert_eq!(last.map(|(it, at)| (Named::kind(it), at.as_micros() / 1_000_000)), Some((record, second)));
    }
}

/// Parses a duration of the published table: 15s, 3m, 1h.
fn seconds(text: &str) -> u64 {
    let (number, unit) = text.split_at(text.len() - 1);
    let factor = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3_600,
        _ => panic!("{text}"),
    };
    number.parse::<u64>().expect("a number") * factor
}

/// Runs reproduce the published schedules (`tests/vectors/retry_schedules.csv`).
#[test]
fn retries_match_the_published_schedules() {
    let table = include_str!("../../../../../tests/vectors/retry_schedules.csv");
    let mut compared = 0;
    for line in table.lines().skip(1) {
        let mut columns = line.split(',');
        let system = columns.next().expect("a name");
        let rest = columns.next().expect("delays");
        let published: Vec<u64> = match system {
            "WeChat Pay notify" => rest.split(' ').map(seconds).collect(),
            "WeChat Pay notify (old v2)" => {
                rest.trim_end_matches(" s").split(' ').map(|gap| gap.parse().expect("seconds")).collect()
            }
            "Alipay notify_url" => rest.split(' ').map(seconds).collect(),
            _ => continue,
        };
        let (schedule, total) = match system {
            "WeChat Pay notify" => ("wechat", 24 * 3_600 + 4 * 60),
            "WeChat Pay notify (old v2)" => ("wechat-v2", 3 * 3_600 + 4 * 60),
            _ => ("alipay", 24 * 3_600 + 24 * 60),
        };
        assert_eq!(retry_intervals(schedule), published, "{system}");
        assert_eq!(published.iter().sum::<u64>(), total, "{system}");
        compared += 1;
    }
    assert_eq!(compared, 3);
}

/// WeChat Pay's API v3 checks only the status; its API v2 and Alipay check the body.
#[test]
fn the_success_response_depends_on_the_provider() {
    let attempts = |schedule, response| {
        let run = run(&[("schedule", schedule), ("answers", response)], &[], Span::seconds(200_000));
        trial::count(&run, "notify")
    };
    for (schedule, response, notified) in [
        ("wechat", "success", 1),
        ("wechat", "other", 1),
        ("wechat-v2", "success", 1),
        ("wechat-v2", "other", 10),
        ("alipay", "success", 1),
        ("alipay", "other", 8),
    ] {
        assert_eq!(attempts(schedule, response), notified, "{schedule}, {response}");
    }
}

#[test]
fn the_sender_does_not_wait_for_the_receiver() {
    let responded_at = |faults: &[&str]| {
        let run = run(&[], faults, Span::seconds(10));
        let result = run.trace.messages.iter().find(|message| message.name.kind == "result").expect("a response");
        run.trace.steps[result.sent as usize].at
    };
    assert_eq!(responded_at(&[]), responded_at(&["crash=b@500us", "crash=n@500us", "crash=mq@500us"]));
}

fn any_fault() -> impl Strategy<Value = String> {
    let messages =
        ["a:publish.1:mq", "mq:deliver.1:n", "n:notify.1:b", "b:success.1:n", "n:notify.2:b", "b:success.2:n"];
    trial::any_fault(&["a", "mq", "n", "b"], &messages, &["partition=cl,a,mq/n,b"])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, failure_persistence: None, ..ProptestConfig::default() })]

    /// No message, process, power or network fault causes silent loss, duplicate effects or an early attempt.
    #[test]
    fn no_fault_breaks_a_safety_property(
        faults in prop::collection::vec(any_fault(), 0..7),
        seed in 0u64..1_000,
        schedule in prop::sample::select(vec!["wechat", "wechat-v2", "alipay"]),
        reconcile in prop::sample::select(vec!["0s", "300ms"]),
        refuse in prop::sample::select(vec!["none", "none", "sender", "receiver"]),
    ) {
        let parameters = [
            ("orders", "3"), ("at-once", "2"), ("schedule", schedule), ("reconcile", reconcile), ("refuse", refuse),
            ("answer-timeout", "500ms"),
        ];
        // A fast clock would make attempts early in real time.
        let faults: Vec<&str> = faults.iter().map(String::as_str).filter(|fault| !fault.starts_with("rate=n")).collect();
        trial::is_safe(&trial::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(600)))?;
    }
}
