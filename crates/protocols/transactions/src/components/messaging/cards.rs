//! The state cards and message labels of senders, brokers and receivers.

use super::consumer::{self, Inbox};
use super::tables::Tables;
use super::{CLIENT, Event, RECEIVER, SENDER, client};
use crate::components::business::{Business, PRICE_YUAN};
use crate::components::database::Transaction;
use crate::components::eventual::ServiceRows;
use crate::components::eventual::cards::ServiceData;
use crate::components::order_cards::{applied, flagged, listed};
use crate::components::ranges::Ranges;
use faultline_components::broker::message::Message as Brokered;
use faultline_components::broker::{End, Log};
use faultline_protocol::prelude::*;

/// Acknowledgement kinds: they refer to an order but don't carry its message.
const ACK_KINDS: [&str; 2] = ["consumed", "executed"];

/// The card of the sender's database. `unsent` is an order with a pending message, and `has_refused` is whether
/// any order was refused.
pub fn sender_card(business: Business, rows: &ServiceRows, unsent: Option<Transaction>, has_refused: bool) -> Card {
    let service = ServiceData { business, number: SENDER, rows };
    let band = if unsent.is_some() {
        let label = Text::new("committed, message pending", "已提交，消息待处理");
        business.band(BandKind::Held, unsent, label, Text::new("pending", "待处理"))
    } else if has_refused && (!business.is_sandbox() || rows.last().is_none()) {
        let label = Text::new("aborted: out of stock", "已回滚：库存不足");
        Some(Band::new(BandKind::Value, label, applied(Outcome::Abort)))
    } else {
        service.band(BandKind::Value, applied(Outcome::Commit))
    };
    service.card(band)
}

/// The sender's committed state, against which the receiver is checked.
pub struct Committed<'a> {
    /// The service's rows.
    pub rows: &'a ServiceRows,
    pub orders: &'a Ranges,
    /// Whether some node or disk still has an order's message.
    pub in_hands: &'a dyn Fn(Transaction) -> bool,
}

pub fn receiver_card(business: Business, disk: &Tables<Inbox>, sender: &Committed, world: &World) -> Card {
    let service = ServiceData { business, number: RECEIVER, rows: &disk.rows };
    let seen = listed(&mut disk.table.rows().filter(|(_, is_rejected)| !is_rejected).map(|(order, _)| order));
    let card = service.card(service.band(BandKind::Value, Text::new("charged", "已收款")));
    let mut card = card.optional(Text::new("dedup table", "去重表"), seen);
    let is_in_flight = |order: Transaction| {
        let mut carriers = world.in_flight().filter(|name| !ACK_KINDS.contains(&name.kind));
        carriers.any(|name| name.subject == order.subject() && name.from != CLIENT && name.to != CLIENT)
    };
    let unpaid = sender.orders.difference(&disk.done).next().map(Transaction);
    if disk.done.difference(sender.orders).next().is_some() {
        let detail = Text::new("charged for an uncommitted order", "订单未提交，却已收款");
        card = flagged(card, Text::new("Wrongly charged", "误扣款"), detail);
    } else if unpaid.is_some_and(|order| disk.table.has_rejected(order)) {
        let detail = Text::new("charge refused, stock deducted", "拒绝收款，库存却已扣减");
        card = flagged(card, Text::new("Unpaid", "未收款"), detail);
    } else if unpaid.is_some_and(|order| !(sender.in_hands)(order) && !is_in_flight(order)) {
        let detail = Text::new("message lost: never charged", "消息丢失，始终未收款");
        card = flagged(card, Text::new("Message lost", "消息丢失"), detail);
    }
    let balance = service.available();
    let expected = -sender.rows.net_change() * PRICE_YUAN;
    if let Some(field) = card.fields.first_mut().filter(|_| card.alert.is_some() && balance != expected) {
        field.value = FieldValue::Wrong(literal(format_args!("¥{balance} ≠ ¥{expected}")));
    }
    card
}

/// A broker's card; `has_halves` adds the fields of transactional messages.
pub fn broker_card(business: Business, log: &Log<Event>, has_halves: bool) -> Card {
    let mut card = Card::new(Icon::Queue);
    let half = log.halves().next().map(|(_, half)| half);
    let head = log.waiting().next().map(|(_, entry)| entry);
    if has_halves {
        let halves = listed(&mut log.halves().map(|(_, half)| half.body.transaction));
        card = card.optional(Text::new("half topic", "半消息"), halves);
    }
    let failures = head.map(|entry| entry.failures).filter(|failures| *failures > 0);
    let checks = half.or(log.parked().last()).map(|half| half.checks).filter(|checks| *checks > 0);
    card = card
        .optional(Text::new("topic", "主题"), listed(&mut log.waiting().map(|(_, entry)| entry.body.transaction)))
        .optional(
            Text::new("failures", "消费失败"),
            failures.or(log.dead().last().map(|dead| dead.failures.saturating_add(1))).map(literal),
        );
    if has_halves {
        card = card.optional(Text::new("check-backs", "回查次数"), checks.map(literal));
    }
    if !log.dead().is_empty() {
        let detail = Text::new("retries exhausted: dead-letter queue", "重试耗尽，进入死信队列");
        return flagged(card, Text::new("Dead letter", "死信"), detail);
    }
    if !log.parked().is_empty() {
        let detail = Text::new("check-backs exhausted: never delivered", "回查超限，不再投递");
        return flagged(card, Text::new("Parked", "停止回查"), detail);
    }
    let rolled_back = log.resolved().filter(|resolved| resolved.end == End::Resolved(Outcome::Abort)).last();
    let (kind, event, label, short) = if let Some(entry) = head.filter(|entry| entry.failures > 0) {
        let label = Text::new("consumer failed: retrying", "消费失败，等待重投");
        (BandKind::Waiting, entry.body, label, Text::new("retrying", "重投中"))
    } else if let Some(entry) = head {
        (BandKind::Held, entry.body, Text::new("message in the topic", "消息在主题中"), Text::new("queued", "待消费"))
    } else if let Some(half) = half {
        let label = Text::new("half message, undecided", "半消息，状态未定");
        (BandKind::Waiting, half.body, label, Text::new("half", "半消息"))
    } else if let Some(entry) = log.consumed().last() {
        (BandKind::Value, entry.body, Text::new("message consumed", "消息已消费"), Text::new("consumed", "已消费"))
    } else if let Some(resolved) = rolled_back {
        let label = Text::new("half message rolled back", "半消息已回滚");
        (BandKind::Value, resolved.half.body, label, Text::new("discarded", "已回滚"))
    } else {
        return card;
    };
    card.band(business.band(kind, Some(event.transaction), label, short))
}

/// "duplicate", if the delivered message is already in the receiver's dedup table.
pub fn duplicate<R: Role<Durable = Tables<Inbox>>>(context: &EventContext, transaction: Transaction) -> Option<Text> {
    let (_, disk) = context.ran::<R>()?;
    let is_duplicate = matches!(context.step().kind, StepKind::Deliver(_)) && disk.table.has_seen(transaction);
    is_duplicate.then_some(Text::new("duplicate", "重复消息"))
}

/// The label of a message that carries an order to the receiver.
pub fn event_label(business: &Business, name: Text, event: &Event) -> MessageLabel {
    let price = event.order.price_yuan();
    business.label(event.transaction, name, Some(say!("charge ¥{price}", "收款 ¥{price}")))
}

pub fn client_label(business: &Business, message: &client::Message) -> MessageLabel {
    match *message {
        client::Message::Order { transaction, order } => business.order_label(transaction, order),
        client::Message::Result { transaction, outcome } => business.label(transaction, applied(outcome), None),
    }
}

pub fn consumer_label(business: &Business, message: &consumer::Message) -> MessageLabel {
    let name = match message {
        consumer::Message::Notify { event } => return event_label(business, Text::new("notify", "通知"), event),
        consumer::Message::Done { .. } => Text::new("done", "已完成"),
        consumer::Message::Refused { .. } => Text::new("refused", "拒绝"),
    };
    business.label(Transaction::of(message), name, None)
}

pub fn broker_label(business: &Business, message: &Brokered<Event>) -> MessageLabel {
    let name = match message {
        Brokered::Publish { body, .. } => return event_label(business, Text::new("publish", "发布"), body),
        Brokered::Deliver { body, .. } => return event_label(business, Text::new("deliver", "投递"), body),
        Brokered::Register => return MessageLabel::routine(Text::new("heartbeat", "心跳")),
        Brokered::Half { .. } => Text::new("half message", "半消息"),
        Brokered::Published { .. } | Brokered::HalfStored { .. } => Text::new("stored", "已保存"),
        Brokered::End { outcome: Some(Outcome::Commit), .. } => Text::same("COMMIT"),
        Brokered::End { outcome: Some(Outcome::Abort), .. } => Text::same("ROLLBACK"),
        Brokered::End { outcome: None, .. } => Text::same("UNKNOWN"),
        Brokered::CheckBack { .. } => Text::new("check-back", "回查"),
        Brokered::Consumed { .. } => Text::same("ack"),
        Brokered::ConsumeLater { .. } => Text::new("retry later", "稍后重试"),
    };
    business.label(Transaction::of(message), name, None)
}
