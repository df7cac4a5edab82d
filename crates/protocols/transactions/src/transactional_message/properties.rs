//! Transactional message properties: half messages stay hidden, and every message is eventually resolved.

use super::message::Message;
use super::{Broker, TransactionalMessage};
use crate::components::database::Transaction;
use crate::components::eventual;
use crate::components::messaging;
use crate::components::messaging::Event;
use crate::components::ranges::Ranges;
use faultline_components::broker::Log;
use faultline_components::broker::message::Message as Brokered;
use faultline_components::broker::server::Server;
use faultline_protocol::prelude::*;

/// Half messages are invisible until they are committed.
pub(crate) const HALF_HIDDEN: PropertySpec = always(
    "half-messages-stay-hidden",
    "Consumers never see an uncommitted half message",
    "未提交的半消息对消费者不可见",
)
.so_far("Only committed messages delivered so far", "目前只投递了已提交的消息")
.broken("An uncommitted message was delivered", "投递了未提交的消息")
.held("Only committed messages were delivered", "只投递了已提交的消息")
.source("Apache RocketMQ, Transaction message 事务消息");
pub(crate) const SETTLED: PropertySpec = eventually(
    "every-message-is-settled",
    "Eventually every half message is resolved or parked, and every message is consumed or dead-lettered",
    "每条半消息最终都会提交、回滚或因回查超限转人工处理；每条消息最终都会被消费或进入死信队列",
)
.so_far("A message is still pending", "有消息尚未处理完")
.broken("A message was never resolved", "有消息始终未处理完")
.held("Every message is resolved", "消息都已处理完")
.source("Apache RocketMQ, TransactionalMessageServiceImpl, SubscriptionGroupConfig");

/// All properties.
pub(crate) static PROPERTIES: [Property; 8] = [
    eventual::no_effect_twice::<TransactionalMessage>(),
    messaging::committed_first::<TransactionalMessage>(),
    messaging::in_hands::<TransactionalMessage>(),
    HALF_HIDDEN.watched(half_hidden),
    eventual::all_or_nothing::<TransactionalMessage>(),
    SETTLED.watched(settled),
    eventual::conserved::<TransactionalMessage>(),
    eventual::answered::<TransactionalMessage>(),
];

fn half_hidden() -> Box<dyn Monitor> {
    // The transactions for which a producer has sent commit.
    watching(Ranges::default(), |committed, view| {
        match view.delivered().and_then(|message| message.payload.get::<Message>()) {
            Some(Message::Broker(Brokered::End { subject, outcome: Some(Outcome::Commit), .. })) => {
                committed.insert(subject.0);
                MonitorOutput::Unchanged
            }
            Some(Message::Broker(Brokered::Deliver { body, .. })) if !committed.contains(body.transaction.0) => {
                let transaction = body.transaction;
                let payments = view.name_or(view.step.node, Text::new("Payments", "支付服务"));
                MonitorOutput::Broken(say!(
                    "{payments} received the message for order {transaction:#} before it was committed",
                    "订单 {transaction:#} 的消息还没有提交，{payments:#}就收到了"
                ))
            }
            _ => MonitorOutput::Unchanged,
        }
    })
}

/// The first unresolved message, and whether it is a half message.
fn first_unresolved(log: &Log<Event>) -> Option<(Transaction, bool)> {
    let half = log.halves().next().map(|(_, half)| (half.body.transaction, true));
    half.or_else(|| log.waiting().next().map(|(_, entry)| (entry.body.transaction, false)))
}

fn settled() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |outstanding, view| {
        if outstanding.has_begun() && (!view.step.kind.is_event() || view.node::<Broker>(view.step.node).is_none()) {
            return MonitorOutput::Unchanged;
        }
        let broker = view.nodes().find_map(|node| view.node::<Broker>(node));
        let first = broker.and_then(|(server, disk)| first_unresolved(server.map_or(disk, Server::log)));
        outstanding.evaluate(first, |(transaction, is_half)| {
            if is_half {
                say!(
                    "the half message for order {transaction:#} has not been committed, rolled back or parked",
                    "订单 {transaction:#} 的半消息仍未提交或回滚，也未因回查超限而终止"
                )
            } else {
                say!(
                    "the message for order {transaction:#} has not been consumed",
                    "订单 {transaction:#} 的消息还没有被消费"
                )
            }
        })
    })
}
