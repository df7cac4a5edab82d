//! What this protocol adds to the properties of messages: half messages stay hidden, and everything comes to an end.

use super::message::Message;
use super::{Broker, TransactionalMessage};
use faultline_components::broker::Log;
use faultline_components::broker::message::Message as Brokered;
use faultline_components::broker::server::Server;
use faultline_components::database::Transaction;
use faultline_components::messaging::Event;
use faultline_components::ranges::Ranges;
use faultline_components::{flexible, messaging};
use faultline_protocol::prelude::*;

/// The identifiers of the properties that this protocol adds.
pub const HALF_HIDDEN: Claim = always(
    "half-messages-stay-hidden",
    "No consumer sees a half message that nobody has committed",
    "未提交的半消息，消费者看不到",
)
.so_far("Only committed messages are seen so far", "目前只看到已提交的消息")
.broken("An uncommitted message was seen", "没提交的消息被看到了")
.held("Only committed messages were seen", "只看到了已提交的消息")
.source("Apache RocketMQ, Transaction message 事务消息");
pub const SETTLED: Claim = eventually(
    "every-message-is-settled",
    "Every half message is resolved or parked, every message consumed or a dead letter",
    "最终，每条半消息都有结果或被搁置，每条消息都被消费或进入死信队列",
)
.so_far("A message is not settled yet", "有消息还没有着落")
.broken("A message is left unsettled", "有消息一直没有着落")
.held("Every message is settled", "消息都有着落")
.source("Apache RocketMQ, TransactionalMessageServiceImpl, SubscriptionGroupConfig");

/// All properties.
pub static PROPERTIES: [Property; 8] = [
    flexible::no_effect_twice::<TransactionalMessage>(),
    messaging::committed_first::<TransactionalMessage>(),
    messaging::in_hands::<TransactionalMessage>(),
    HALF_HIDDEN.watched(half_hidden),
    flexible::all_or_nothing::<TransactionalMessage>(),
    SETTLED.watched(settled),
    flexible::conserved::<TransactionalMessage>(),
    flexible::answered::<TransactionalMessage>(),
];

fn half_hidden() -> Box<dyn Monitor> {
    // The transactions that somebody has told the broker to commit.
    watching(Ranges::default(), |committed, view| {
        match view.delivered().and_then(|message| message.payload.get::<Message>()) {
            Some(Message::Broker(Brokered::End { subject, outcome: Some(Outcome::Commit), .. })) => {
                committed.insert(subject.0);
                Judgement::Unchanged
            }
            Some(Message::Broker(Brokered::Deliver { body, .. })) if !committed.contains(body.transaction.0) => {
                let transaction = body.transaction;
                Judgement::Broken(say!(
                    "Payments received the message of order {transaction:#} before it was committed",
                    "订单 {transaction:#} 的消息还没有提交，收款服务就收到了"
                ))
            }
            _ => Judgement::Unchanged,
        }
    })
}

/// The first message that is not settled, and whether it is a half message.
fn first_open(log: &Log<Event>) -> Option<(Transaction, bool)> {
    let half = log.halves().next().map(|(_, half)| (half.body.transaction, true));
    half.or_else(|| log.waiting().next().map(|(_, entry)| (entry.body.transaction, false)))
}

fn settled() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |outstanding, view| {
        if outstanding.has_begun() && (!view.step.kind.is_event() || view.node::<Broker>(view.step.node).is_none()) {
            return Judgement::Unchanged;
        }
        let broker = view.nodes().find_map(|node| view.node::<Broker>(node));
        let first = broker.and_then(|(server, disk)| first_open(server.map_or(disk, Server::log)));
        outstanding.judge(first, |(transaction, is_half)| match is_half {
            true => say!(
                "the half message of order {transaction:#} is neither committed, rolled back nor parked",
                "订单 {transaction:#} 的半消息既没有提交或回滚，也没有搁置"
            ),
            false => {
                say!("the message of order {transaction:#} is not consumed", "订单 {transaction:#} 的消息还没有被消费")
            }
        })
    })
}
