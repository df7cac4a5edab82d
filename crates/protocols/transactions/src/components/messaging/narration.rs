//! Shared narration for clients, brokers and receivers.

use super::client::AnswerTimeout;
use super::consumer::{Message as Direct, Receiver, Row};
use super::tables::Record;
use super::{Event, consumer};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use faultline_components::Carries;
use faultline_components::broker::message::{Message as Brokered, Timer as BrokerTimer};
use faultline_components::broker::server::Server;
use faultline_components::broker::{self, Entry};
use faultline_protocol::prelude::*;
use std::fmt::Display;

/// The fallback narration for clients, brokers and receivers' writes.
pub(crate) fn narrate<M: Carries<Brokered<Event>>>(context: &EventContext) -> Option<Text> {
    match context.step().kind {
        StepKind::Start => context.runs::<Server<M, Event>>().map(|_| broker_restarts(context)),
        StepKind::Durable(_) => match context.durable() {
            Some(record) => durable_at_receiver(context, record),
            None => durable_at_broker(context, context.durable()?),
        },
        StepKind::Fire(_) => match context.fired() {
            Some(timer) => broker_timer::<M>(context, *timer),
            None => context.fired().map(|AnswerTimeout(transaction)| response_timeout(*transaction)),
        },
        _ => None,
    }
}

/// The client receives its order's outcome.
pub fn result(transaction: Transaction, outcome: Outcome) -> Text {
    match outcome {
        Outcome::Commit => say!(
            "The client learns that the sender has committed order {transaction:#}; Payments may not have processed it yet",
            "客户端收到响应：订单 {transaction:#} 已在发送方提交，但不代表支付服务已处理",
        ),
        Outcome::Abort => say!(
            "The client learns that order {transaction:#} did not commit",
            "客户端收到响应：订单 {transaction:#} 没有提交",
        ),
    }
}

/// The client's request times out.
fn response_timeout(transaction: Transaction) -> Text {
    say!(
        "The client times out and retries order {transaction:#} with the same ID, so the sender must be idempotent",
        "客户端等待超时，用同一个订单号重试订单 {transaction:#}，发送方必须保证幂等",
    )
}

/// The broker restarts.
fn broker_restarts(context: &EventContext) -> Text {
    let here = context.display_name(context.step().node);
    say!(
        "{here} restarts from its log and redelivers every message not recorded as consumed",
        "{here:#}重启并从日志恢复，重新投递所有没有消费记录的消息",
    )
}

/// The receiver restarts. `here` is its display name.
pub(crate) fn receiver_is_back(here: impl Display) -> Text {
    say!("{here} restarts and reloads its processed orders from disk", "{here:#}重启，从磁盘恢复已处理订单的记录",)
}

/// An order's message arrives at the receiver.
pub(crate) fn arrives<M: Carries<Direct> + Carries<Brokered<Event>>>(
    context: &EventContext,
    event: Event,
) -> Option<Text> {
    let node = context.step().node;
    let here = context.display_name(node);
    let before = look::<Receiver<M>>(&*context.before[node.index()])?.0?;
    let Event { transaction, order } = event;
    let description = Business::describe(order);
    let en = description.en;
    let zh = description.zh;
    let inbox = before.volatile_state().table();
    let was_done = before.volatile_state().tables().has(transaction);
    let first_write = context.written().next();
    let is_known = was_done || inbox.has_seen(transaction) || inbox.has_rejected(transaction);
    let acks_first = context.sends("consumed") && !is_known;
    Some(match (was_done, first_write) {
        _ if context.sends("consume-later") => say!(
            "{here} fails to process order {transaction:#}, changes nothing and asks for redelivery",
            "{here:#}消费订单 {transaction:#} 的消息失败，没有改动任何数据，请求稍后重投",
        ),
        (true, Some("local-commit")) => say!(
            "{here} has already charged for order {transaction:#}, but fails to detect the duplicate and charges again",
            "{here:#}已为订单 {transaction:#} 收过款，却没有识别出这是重复消息，再次收款",
        ),
        _ if acks_first => say!(
            "{here} acknowledges order {transaction:#} before charging: if it crashes in between, the broker won't redeliver",
            "{here:#}先确认消费订单 {transaction:#} 的消息，再收款：如果在两步之间宕机，消息队列不会重投",
        ),
        (_, Some("seen")) => say!(
            "{here} writes order {transaction:#} to its dedup table and charges in a separate transaction, so a crash in between loses the charge",
            "{here:#}先把订单 {transaction:#} 写入去重表，再用另一个事务收款：如果在两步之间宕机，就会漏收款",
        ),
        (_, Some("rejected")) => say!(
            "{here} rejects the charge for order {transaction:#} ({en}) because the account is over its limit, and records the rejection",
            "账户超出限额，{here:#}拒绝为订单 {transaction:#} 收款（{zh}），并记录拒绝结果",
        ),
        (_, Some("local-commit")) if is_atomic(context) => say!(
            "{here} charges for order {transaction:#} ({en}) and writes its dedup record in one local transaction",
            "{here:#}在同一个本地事务中为订单 {transaction:#} 收款（{zh}）并写入去重表",
        ),
        (_, Some("local-commit")) => say!(
            "{here} charges for order {transaction:#} ({en}) with no dedup record in the same transaction",
            "{here:#}为订单 {transaction:#} 收款（{zh}），但去重记录不在同一个事务里",
        ),
        _ if inbox.has_rejected(transaction) => say!(
            "{here} has already rejected order {transaction:#} and returns the same result",
            "{here:#}已拒绝过订单 {transaction:#}，直接返回相同的结果",
        ),
        _ if inbox.has_seen(transaction) => say!(
            "{here} finds order {transaction:#} in its dedup table, skips it and responds again",
            "订单 {transaction:#} 已在{here:#}的去重表里：不再重复执行，直接返回响应",
        ),
        _ if !before.volatile_state().allows(Operation::Action, order) => say!(
            "{here} can't charge for order {transaction:#} and doesn't respond",
            "{here:#}无法为订单 {transaction:#} 收款，也没有响应",
        ),
        // It crashed before doing anything.
        _ => return None,
    })
}

/// Whether the event writes the effect and the dedup record in one transaction.
fn is_atomic(context: &EventContext) -> bool {
    context.effects().iter().any(|effect| match effect.kind {
        StepKind::Write(record) => {
            matches!(context.trace.local(record).payload.get::<Record<Row>>(), Some(Record::Local { row: Some(_), .. }))
        }
        _ => false,
    })
}

/// A record becomes durable at the receiver.
fn durable_at_receiver(context: &EventContext, record: &Record<Row>) -> Option<Text> {
    let here = context.display_name(context.step().node);
    Some(match record {
        Record::Local { posting, row: Some(_) } => {
            let transaction = posting.transaction;
            say!(
                "{here} persists the charge for order {transaction:#} together with its dedup record",
                "{here:#}已将订单 {transaction:#} 的收款记录和去重记录一起落盘",
            )
        }
        Record::Local { posting, row: None } => {
            let transaction = posting.transaction;
            say!(
                "{here} persists the charge for order {transaction:#} without writing a dedup record in the same transaction",
                "{here:#}已将订单 {transaction:#} 的收款记录落盘，但去重记录不在同一个事务里",
            )
        }
        Record::Row(Row::Seen { transaction }) => say!(
            "{here} persists the dedup record for order {transaction:#}, so a redelivery will be skipped",
            "{here:#}已将订单 {transaction:#} 的去重记录落盘，重投的消息会被跳过",
        ),
        Record::Row(Row::Rejected { transaction }) => say!(
            "{here} records the rejection of order {transaction:#} for manual handling",
            "{here:#}记录订单 {transaction:#} 已被拒绝，待人工处理",
        ),
    })
}

/// A message arrives at the broker. `from` is its sender's display name.
pub(crate) fn at_broker<M: Carries<Brokered<Event>>>(
    context: &EventContext,
    from: impl Display,
    message: &Brokered<Event>,
) -> Option<Text> {
    let node = context.step().node;
    let here = context.display_name(node);
    let before = &*context.before[node.index()];
    let after = &*context.after[node.index()];
    let before = look::<Server<M, Event>>(before)?.0?;
    let after = look::<Server<M, Event>>(after)?.0?;
    Some(match message {
        Brokered::Publish { body, .. } => {
            let transaction = body.transaction;
            let known = |entry: &Entry<Event>| entry.body.transaction == transaction;
            let is_duplicate =
                before.log().waiting().any(|(_, entry)| known(entry)) || before.log().consumed().any(known);
            if is_duplicate {
                say!(
                    "{here} already has a message for order {transaction:#}, but doesn't deduplicate: it stores and delivers the duplicate",
                    "{here:#}已有订单 {transaction:#} 的消息，但不去重，仍会重复存储和投递",
                )
            } else {
                say!(
                    "{here} appends order {transaction:#} to its log and acknowledges it once it is on disk",
                    "{here:#}把订单 {transaction:#} 写入日志，落盘之后才确认",
                )
            }
        }
        Brokered::Consumed { subject, offset } => {
            let transaction = Transaction(subject.0);
            match before.log().entry(*offset) {
                Some(_) => say!(
                    "{from} acknowledges order {transaction:#}, so {here} records it as consumed and won't redeliver \
                     it",
                    "{from:#}确认已消费订单 {transaction:#} 的消息：{here:#}记录消费进度，不再重投",
                ),
                None => say!(
                    "{from} acknowledges order {transaction:#} again; {here} has already recorded it",
                    "{from:#}重复发送了订单 {transaction:#} 的消费确认，{here:#}此前已记录",
                ),
            }
        }
        Brokered::ConsumeLater { subject, offset } => {
            let transaction = Transaction(subject.0);
            match after.log().entry(*offset) {
                Some(entry) => {
                    let failures = entry.failures;
                    say!(
                        "The consumer fails to process order {transaction:#} (attempt {failures}), so {here} will redeliver it",
                        "订单 {transaction:#} 的消息已消费失败 {failures} 次：{here:#}稍后重投",
                    )
                }
                None => say!(
                    "The last retry of order {transaction:#} fails, so {here} moves it to the dead-letter queue",
                    "订单 {transaction:#} 的消息最后一次重试也失败了：{here:#}把它移入死信队列，待人工处理",
                ),
            }
        }
        _ => return None,
    })
}

/// A record becomes durable at the broker.
fn durable_at_broker(context: &EventContext, record: &broker::Record<Event>) -> Option<Text> {
    let here = context.display_name(context.step().node);
    Some(match record {
        broker::Record::Append { body, .. } => {
            let transaction = body.transaction;
            say!(
                "{here} persists order {transaction:#}, so the message survives a crash",
                "订单 {transaction:#} 的消息已在{here:#}落盘，宕机也不会丢",
            )
        }
        broker::Record::Progress { subject, .. } => {
            let transaction = Transaction(subject.0);
            say!(
                "{here} persists the consumer's progress for order {transaction:#}",
                "订单 {transaction:#} 的消费进度已在{here:#}落盘",
            )
        }
        broker::Record::Retry { subject, .. } => {
            let transaction = Transaction(subject.0);
            say!(
                "{here} persists the next retry time for order {transaction:#}",
                "订单 {transaction:#} 的下次重投时间已在{here:#}落盘",
            )
        }
        broker::Record::DeadLetter { subject, .. } => {
            let transaction = Transaction(subject.0);
            say!(
                "{here} persists order {transaction:#} in the dead-letter queue for manual handling",
                "订单 {transaction:#} 已进入{here:#}的死信队列，待人工处理",
            )
        }
        broker::Record::Operation { subject, outcome, .. } => {
            let transaction = Transaction(subject.0);
            match outcome {
                Outcome::Commit => say!(
                    "{here} persists the commit of the half message for order {transaction:#} in the op topic",
                    "{here:#}已将订单 {transaction:#} 半消息的提交记录写入 Op 主题并落盘",
                ),
                Outcome::Abort => say!(
                    "{here} persists a rollback record for order {transaction:#}'s half message in the op topic",
                    "{here:#}已将订单 {transaction:#} 半消息的回滚记录写入 Op 主题并落盘",
                ),
            }
        }
        broker::Record::AppendHalf { .. } | broker::Record::Park { .. } => return None,
    })
}

/// A broker timer fires.
fn broker_timer<M: Carries<Brokered<Event>>>(context: &EventContext, timer: BrokerTimer) -> Option<Text> {
    let node = context.step().node;
    let here = context.display_name(node);
    let transaction_at = |offset| {
        let server = look::<Server<M, Event>>(&*context.before[node.index()])?.0?;
        server.log().entry(offset).map(|entry| entry.body.transaction)
    };
    Some(match timer {
        BrokerTimer::Redeliver(offset) => {
            let transaction = transaction_at(offset)?;
            say!(
                "Delivery of order {transaction:#} times out: the message or its ack was lost, or the consumer is down. {here} redelivers it",
                "订单 {transaction:#} 的消息投递超时：可能是消息或确认丢失，也可能是消费者宕机。{here:#}重新投递",
            )
        }
        BrokerTimer::RetryDue(offset) => {
            let transaction = transaction_at(offset)?;
            say!(
                "The retry delay for order {transaction:#} expires, and the broker redelivers it",
                "订单 {transaction:#} 的消息到了重投时间，再次投递",
            )
        }
        BrokerTimer::CheckHalves | BrokerTimer::Flush => return None,
    })
}

/// Narrates faults that affect the receiver's deduplication.
pub(crate) fn fault_at_receiver<M: Carries<Direct> + Carries<Brokered<Event>>>(context: &EventContext) -> Option<Text> {
    let node = context.step().node;
    let here = context.display_name(node);
    let (state_before, disk_before) = look::<Receiver<M>>(&*context.before[node.index()])?;
    let (state_after, disk_after) = look::<Receiver<M>>(&*context.after[node.index()])?;
    if disk_before.table != disk_after.table && state_after.is_some() {
        return Some(say!(
            "{here} clears its dedup table, so duplicates will be treated as new messages",
            "{here:#}的去重表被清空：重复消息会被当成新消息处理",
        ));
    }
    let mismatch = consumer::half_remembered(disk_after);
    match (state_before.is_some() && state_after.is_none(), mismatch) {
        (true, Some((transaction, true))) => Some(say!(
            "{here} crashes after charging for order {transaction:#} but before writing the dedup record",
            "{here:#}已为订单 {transaction:#} 收款，还没写入去重表就宕机了",
        )),
        (true, Some((transaction, false))) => Some(say!(
            "{here} crashes after writing the dedup record for order {transaction:#} but before charging",
            "{here:#}已把订单 {transaction:#} 写入去重表，还没收款就宕机了",
        )),
        _ => None,
    }
}
