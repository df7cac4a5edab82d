//! Queue views of a broker's topics.

use super::{Body, Checking, End, Entry, Half, Log, Offset};
use faultline_protocol::prelude::*;

/// The broker's topics, from memory or, while it is down, from disk. `delivered` selects the messages in flight.
pub fn mailboxes<B: Body>(node: NodeId, log: &Log<B>, delivered: impl Fn(Offset) -> bool) -> Vec<Mailbox> {
    let consumed =
        log.consumed().map(|entry| queued_message(&entry.body, Text::new("consumed", "已消费"), StatusKind::Idle));
    let waiting = log.waiting().map(|(offset, entry)| waiting(entry, delivered(offset)));
    let mut boxes =
        vec![Mailbox { node, name: Text::new("Topic", "主题"), letters: consumed.chain(waiting).collect() }];
    let dead: Vec<QueuedMessage> = log
        .dead()
        .iter()
        .map(|entry| queued_message(&entry.body, Text::new("retries exhausted", "重试次数用尽"), StatusKind::Holding))
        .collect();
    if !dead.is_empty() {
        boxes.push(Mailbox { node, name: Text::new("Dead-letter queue", "死信队列"), letters: dead });
    }
    boxes
}

fn waiting<B: Body>(entry: &Entry<B>, is_delivered: bool) -> QueuedMessage {
    let failures = entry.failures;
    let (state, kind) = match (is_delivered, failures) {
        (true, 0) => (Text::new("delivered, awaiting ack", "已投递，等待响应"), StatusKind::Busy),
        (true, _) => (say!("redelivered after {failures} failures", "失败 {failures} 次后再次投递"), StatusKind::Busy),
        (false, 0) => (Text::new("queued", "等待投递"), StatusKind::Waiting),
        (false, _) => {
            (say!("failed {failures} times, will retry", "已失败 {failures} 次，稍后重投"), StatusKind::Waiting)
        }
    };
    queued_message(&entry.body, state, kind)
}

/// The half topic, the op topic and the parked messages.
pub fn half_mailboxes<B: Body>(node: NodeId, log: &Log<B>, checking: &Checking) -> Vec<Mailbox> {
    let limit = checking.checks_max;
    let check_status = |half: &Half<B>| {
        let checks = half.checks;
        match checks {
            0 => Text::new("unresolved", "状态未定"),
            _ => say!("{checks} of {limit} check-backs", "已回查 {checks}/{limit} 次"),
        }
    };
    let halves = log.halves().map(|(_, half)| queued_message(&half.body, check_status(half), StatusKind::Waiting));
    let operations = log.resolved().filter_map(|resolved| {
        let (state, kind) = match resolved.end {
            End::Resolved(Outcome::Commit) => (Text::new("commit", "提交"), StatusKind::Decided(Outcome::Commit)),
            End::Resolved(Outcome::Abort) => (Text::new("rollback", "回滚"), StatusKind::Decided(Outcome::Abort)),
            End::Reappended | End::Parked => return None,
        };
        Some(queued_message(&resolved.half.body, state, kind))
    });
    let mut boxes = vec![
        Mailbox { node, name: Text::new("Half topic", "半消息主题"), letters: halves.collect() },
        Mailbox { node, name: Text::new("Op topic", "Op 主题"), letters: operations.collect() },
    ];
    let parked: Vec<QueuedMessage> = log
        .parked()
        .iter()
        .map(|half| queued_message(&half.body, Text::new("check-backs exhausted", "回查次数用尽"), StatusKind::Holding))
        .collect();
    if !parked.is_empty() {
        boxes.push(Mailbox { node, name: Text::new("Parked", "已停止回查"), letters: parked });
    }
    boxes
}

fn queued_message<B: Body>(body: &B, state: Text, kind: StatusKind) -> QueuedMessage {
    QueuedMessage { name: format!("t{}", body.subject().0), state, kind }
}
