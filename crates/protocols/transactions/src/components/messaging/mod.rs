//! Shared components of the reliable messaging protocols: a sender (Stock) commits an order locally, and a message
//! carries it to a receiver (Payments), which applies it later.
//!
//! No locks are held while the message is in flight, and the sender can't roll back. The properties are that each
//! service applies an order at most once (it records the order ID *in the same local transaction* as the effect), that
//! the receiver applies only committed orders, that no committed order's message is lost, and that both services
//! eventually apply every order unless the receiver refuses it.
//!
//! Properties of every eventually consistent transaction are in [`eventual`]. A
//! protocol implements both [`Probe`]s and lists the properties. Sources: C. Richardson, *Microservices Patterns*,
//! 2018, §3.3; P. Helland, *Life beyond Distributed Transactions*, 2007.

pub(crate) mod cards;
pub mod client;
pub(crate) mod consumer;
mod monitors;
pub mod narration;
pub mod parameters;
pub(crate) mod show;
pub mod tables;

use super::business::{Business, Order};
use super::database::Transaction;
use super::eventual;
use super::ranges::Ranges;
use faultline_components::broker::{self, Body};
use faultline_protocol::prelude::*;

/// The client, in every topology.
pub(crate) const CLIENT: NodeId = NodeId(0);
/// The sender's database: Stock.
pub(crate) const SENDER: u8 = 1;
/// The receiver's database: Payments.
pub(crate) const RECEIVER: u8 = 2;
/// The number of databases.
pub(crate) const DATABASES: u8 = 2;

/// The shared glossary terms with the given keys.
pub const fn words<const COUNT: usize>(kinds: [&str; COUNT]) -> [Term; COUNT] {
    const ALL: &[&[Term]] = &[
        client::Message::TERMS,
        client::AnswerTimeout::TERMS,
        consumer::Message::TERMS,
        consumer::Row::TERMS,
        tables::Record::<consumer::Row>::TERMS,
        broker::message::Message::<Event>::TERMS,
        broker::Record::<Event>::TERMS,
        broker::message::Timer::TERMS,
        &[term("clean", Text::new("clean", "清理"), Text::new("The dedup table is cleared.", "删除去重表中的记录。"))],
    ];
    chosen_terms(ALL, kinds)
}

/// A message's payload: an order that committed at the sender, with its globally unique ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    pub transaction: Transaction,
    pub order: Order,
}

impl About for Event {
    fn subject(&self) -> Subject {
        self.transaction.subject()
    }
}

impl Body for Event {
    /// Orders are keyed by product.
    fn key(&self) -> u32 {
        u32::from(self.order.row)
    }
}

/// One of the two services.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Sender,
    Receiver,
}

impl Service {
    /// The index of its database.
    pub fn number(self) -> u8 {
        match self {
            Service::Sender => SENDER,
            Service::Receiver => RECEIVER,
        }
    }
}

/// The state that a protocol exposes to the messaging monitors. Each function inspects the world after one step.
pub trait Probe: eventual::Probe {
    /// The orders that a service has durably applied.
    fn done<'a>(view: &View<'a>, service: Service) -> Option<&'a Ranges>;
    /// Whether a live node or a disk still holds a committed order's message, for delivery or manual handling. Messages
    /// in flight are tracked separately.
    fn in_hands(view: &View, transaction: Transaction) -> bool;
    /// Whether a node forwards messages without storing them, so that no node holds one between receipt and send.
    fn hands_on(_view: &View, _node: NodeId) -> bool {
        false
    }
}

/// What a monitor calls a service.
pub(crate) fn display_name<P: Probe>(view: &View, service: Service) -> Text {
    let usual = match service {
        Service::Sender => Text::new("Stock", "库存服务"),
        Service::Receiver => Text::new("Payments", "支付服务"),
    };
    let mut services = view.nodes().filter(|node| P::rows(view, *node).is_some());
    match services.nth(usize::from(service == Service::Receiver)) {
        Some(node) => view.name_or(node, usual),
        None => usual,
    }
}

/// The business model with one sender and one receiver.
pub(crate) fn business(rows: u16, orders: u32, refuser: Refuser) -> Business {
    let refuses = match refuser {
        Refuser::Nobody => None,
        Refuser::Sender => Some(Service::Sender.number()),
        Refuser::Receiver => Some(Service::Receiver.number()),
    };
    Business { databases: DATABASES, rows, orders, refuses, stock: None }
}

/// The service that refuses orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Refuser {
    /// neither
    #[word("none", "无")]
    Nobody,
    /// the sender
    #[word("sender", "发送方")]
    Sender,
    /// the receiver
    #[word("receiver", "接收方")]
    Receiver,
}

/// IDs of the messaging properties, as used in links and scenarios.
pub mod property {

    use faultline_check::{PropertySpec, always};

    pub const COMMITTED_FIRST: PropertySpec = always(
        "acts-on-what-is-committed",
        "The receiver applies only orders that the sender has committed",
        "接收方只执行发送方已提交的订单",
    )
    .so_far("Only committed orders applied so far", "目前只执行已提交的订单")
    .broken("An uncommitted order was applied", "执行了未提交的订单")
    .held("Only committed orders were applied", "只执行了已提交的订单")
    .source("Richardson, Microservices Patterns, 2018, §3.3; Apache RocketMQ, Transaction message 事务消息");
    pub const IN_HANDS: PropertySpec = always(
        "always-in-somebodys-hands",
        "No message loss: every message is retained in memory or on disk until the receiver applies it",
        "消息不丢失：接收方执行之前，消息始终保存在某个节点或磁盘上",
    )
    .so_far("No message lost so far", "目前没有消息丢失")
    .broken("A message was lost", "有消息丢失")
    .held("No message was lost", "没有消息丢失")
    .source("Richardson, Microservices Patterns, 2018, §3.3; Apache RocketMQ, Transaction message 事务消息");
}

/// The receiver acts only on what the sender has committed.
pub(crate) const fn committed_first<P: Probe>() -> Property {
    property::COMMITTED_FIRST.watched(monitors::committed_first::<P>)
}

/// No committed order's message is lost before the receiver applies it.
pub(crate) const fn in_hands<P: Probe>() -> Property {
    property::IN_HANDS.watched(monitors::in_hands::<P>)
}
