//! Unit tests of the broker's log. The protocols' tests cover its behaviour in runs.

use super::*;
use faultline_protocol::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Payload(u32);

impl About for Payload {
    fn subject(&self) -> Subject {
        Subject(self.0)
    }
}

impl Body for Payload {
    fn key(&self) -> u32 {
        0
    }
}

fn append(log: &mut Log<Payload>, number: u32) -> Offset {
    let offset = log.next();
    log.read(&Record::Append { offset, topic: 0, body: Payload(number) });
    offset
}

fn append_half(log: &mut Log<Payload>, number: u32, checks: u8, replaces: Option<Offset>) -> Offset {
    let offset = log.next();
    let half = Half { topic: 0, body: Payload(number), checks, born: WallTime::from_micros(0) };
    log.read(&Record::AppendHalf { offset, half, replaces });
    offset
}

/// The published values (`tests/vectors/retry_schedules.csv`).
#[test]
fn schedules_match_rocketmq_documentation() {
    let table = include_str!("../../../../tests/vectors/retry_schedules.csv");
    let row = |system: &str| table.lines().find(|line| line.starts_with(system)).expect("a row");
    let seconds = |text: &str| {
        let (number, unit) = text.split_at(text.len() - 1);
        let factor = match unit {
            "s" => 1,
            "m" => 60,
            _ => 3_600,
        };
        Span::seconds(number.parse::<u64>().expect("a number") * factor)
    };
    let consumer = row("RocketMQ concurrent consumer").split(',').nth(1).expect("delays");
    assert_eq!(consumer_retries(), consumer.split(' ').map(seconds).collect::<Vec<_>>());
    let total: u64 = consumer_retries().iter().map(|delay| delay.as_micros() / 1_000_000).sum();
    assert_eq!(total, 4 * 3_600 + 45 * 60 + 40, "4h45m40s");
    let halves = row("RocketMQ half-message check-back");
    let Checking { immune_for, interval, checks_max, .. } = Checking::default();
    assert!(halves.contains(&format!("age>{immune_for}, then every {interval}")), "{halves}");
    assert!(halves.contains(&format!("{checks_max} checks")), "{halves}");
}

#[test]
fn consumed_messages_are_dequeued_and_duplicates_are_stored() {
    let mut log = Log::default();
    let original = append(&mut log, 1);
    let duplicate = append(&mut log, 1);
    assert_eq!(log.waiting().map(|(offset, _)| offset).collect::<Vec<_>>(), [original, duplicate]);
    log.read(&Record::Progress { subject: Subject(1), offset: original });
    log.read(&Record::Progress { subject: Subject(1), offset: original });
    assert_eq!(log.waiting().map(|(offset, _)| offset).collect::<Vec<_>>(), [duplicate]);
    assert_eq!(log.consumed().count(), 1);
}

#[test]
fn a_message_is_dead_lettered_after_its_last_retry() {
    let mut log = Log::default();
    let offset = append(&mut log, 7);
    for failures in 1..=3 {
        log.read(&Record::Retry { subject: Subject(7), offset, due: WallTime::from_micros(failures) });
    }
    log.read(&Record::DeadLetter { subject: Subject(7), offset });
    assert_eq!(log.dead().iter().map(|entry| (entry.body.0, entry.failures)).collect::<Vec<_>>(), [(7, 3)]);
    assert_eq!(log.waiting().count(), 0);
}

#[test]
fn a_half_message_is_hidden_reappended_on_check_and_retained_once_resolved() {
    let mut log = Log::default();
    let first = append_half(&mut log, 5, 0, None);
    assert_eq!((log.waiting().count(), log.halves().count()), (0, 1));
    let reappended = append_half(&mut log, 5, 1, Some(first));
    assert_eq!(log.halves().map(|(offset, half)| (offset, half.checks)).collect::<Vec<_>>(), [(reappended, 1)]);
    log.read(&Record::Operation { subject: Subject(5), half: reappended, outcome: Outcome::Abort });
    assert_eq!(log.halves().count(), 0);
    assert_eq!(
        (log.resolved_at(first), log.resolved_at(reappended)),
        (Some(End::Reappended), Some(End::Resolved(Outcome::Abort)))
    );
    assert!(log.half(first).is_some() && log.half(reappended).is_some(), "nothing is deleted from an append-only log");
}

#[test]
fn a_half_message_is_parked_at_the_check_limit() {
    let mut log = Log::default();
    let half = append_half(&mut log, 5, 15, None);
    log.read(&Record::Park { subject: Subject(5), half });
    assert_eq!((log.halves().count(), log.parked().len(), log.waiting().count()), (0, 1, 0));
}

#[test]
fn finished_messages_have_limited_retention() {
    let mut log = Log::default();
    for number in 0..1_000 {
        let offset = append(&mut log, number);
        log.read(&Record::Progress { subject: Subject(number), offset });
        let half = append_half(&mut log, number, 0, None);
        log.read(&Record::Operation { subject: Subject(number), half, outcome: Outcome::Commit });
    }
    assert!(log.consumed().count() <= 32 && log.resolved().count() <= 32);
}
