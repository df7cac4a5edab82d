//! What protocols have in common in which a message carries the second half of an order: a sender that does its half in
//! a transaction of its own, a message that brings word of it, a receiver that does the other half later.
//!
//! Nobody locks anything while the message is under way, and nobody can say no any more: once the sender has committed,
//! all that is left is to bring the message until the receiver has done its half. So the properties are these: neither
//! half is done twice for one order, although everything is repeated (every order has a number that is valid
//! everywhere, and every service remembers it *in the same local transaction* as what it does); the receiver acts only
//! on what the sender has committed; what is committed is always in somebody's hands; and in the end both halves are
//! done, unless the receiver refuses, which nobody can undo.
//!
//! The small business is that of all transaction protocols: the sender is the shelf, the receiver the till.
//!
//! What is true of every flexible transaction is in [`flexible`](super::flexible); here is what messages add. A
//! protocol implements both [`Probe`]s and lists the properties. Sources: C. Richardson, *Microservices Patterns*,
//! 2018, §3.3; P. Helland, *Life beyond Distributed Transactions*, 2007.

pub mod cards;
pub mod client;
pub mod consumer;
mod monitors;
pub mod narration;
pub mod parameters;
pub mod show;
pub mod tables;

use super::broker::{self, Body};
use super::business::{Business, Order};
use super::database::Transaction;
use super::flexible;
use super::ranges::Ranges;
use faultline_protocol::prelude::*;

/// The client, in every topology.
pub const CLIENT: NodeId = NodeId(0);
/// Which database of the business the sender has: the shelf.
pub const SENDER: u8 = 1;
/// Which database of the business the receiver has: the till.
pub const RECEIVER: u8 = 2;
/// How many databases the business has here.
pub const DATABASES: u8 = 2;

/// Those words of clients, brokers and receivers that a protocol has.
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
        &[term(
            "clean",
            Text::new("clean", "清理"),
            Text::new("The inbox's rows are deleted.", "去重表的记录被删除。"),
        )],
    ];
    chosen_terms(ALL, kinds)
}

/// What a message says: this order is committed at the sender. Its number is valid everywhere.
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
    /// Orders for one product keep their order.
    fn key(&self) -> u32 {
        u32::from(self.order.row)
    }
}

/// Whose books.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Sender,
    Receiver,
}

impl Service {
    /// Which database of the business it has.
    pub fn number(self) -> u8 {
        match self {
            Service::Sender => SENDER,
            Service::Receiver => RECEIVER,
        }
    }
}

/// What a protocol lets the monitors of messages see, besides what every flexible transaction does. All functions look
/// at one step and the world that it led to.
pub trait Probe: flexible::Probe {
    /// What a service has done, by its disk.
    fn done<'a>(view: &View<'a>, service: Service) -> Option<&'a Ranges>;
    /// Whether somebody who runs, or some disk, still has the message of an order that the sender has committed, and
    /// will bring it on or show it to people. Messages under way count by themselves.
    fn in_hands(view: &View, transaction: Transaction) -> bool;
    /// Whether a node passes messages on without keeping them: while it handles an event, one may be in nobody's hands that
    /// it sends a moment later.
    fn hands_on(_view: &View, _node: NodeId) -> bool {
        false
    }
}

/// The shop in which a sender and a receiver do one half each.
pub fn business(rows: u16, orders: u32, refuser: Refuser) -> Business {
    let refuses = match refuser {
        Refuser::Nobody => None,
        Refuser::Sender => Some(Service::Sender.number()),
        Refuser::Receiver => Some(Service::Receiver.number()),
    };
    Business { databases: DATABASES, rows, orders, refuses }
}

/// Who refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Refuser {
    /// nobody
    #[word("none", "无")]
    Nobody,
    /// the sender
    #[word("sender", "发送方")]
    Sender,
    /// the receiver
    #[word("receiver", "接收方")]
    Receiver,
}

/// The identifiers of the properties that messages add, as links and catalogue entries name them.
pub mod claim {
    use crate::flexible::claim::{ALL_OR_NOTHING, CONSERVED};
    use faultline_check::{Claim, always};
    use faultline_protocol::prelude::Claims;

    /// Both halves of every order are done.
    pub const ENDS_WELL: Claims = Claims(ALL_OR_NOTHING, &[CONSERVED]);

    pub const COMMITTED_FIRST: Claim = always(
        "acts-on-what-is-committed",
        "The receiver acts only on orders that the sender has committed",
        "接收方只执行发送方已提交的订单",
    )
    .so_far("Only committed orders are done so far", "目前只执行已提交的订单")
    .broken("An uncommitted order was carried out", "没提交的订单却执行了")
    .held("Only committed orders were carried out", "只执行了已提交的订单")
    .source("Richardson, Microservices Patterns, 2018, §3.3; Apache RocketMQ, Transaction message 事务消息");
    pub const IN_HANDS: Claim = always(
        "always-in-somebodys-hands",
        "No message is lost: until the receiver has acted on it, some node or disk has it",
        "消息不丢：接收方执行之前，总有节点或磁盘保存着它",
    )
    .so_far("No message is lost for good yet", "还没有消息彻底丢失")
    .broken("A message is lost for good", "有消息彻底丢失了")
    .held("No message was lost for good", "没有消息彻底丢失")
    .source("Richardson, Microservices Patterns, 2018, §3.3; Apache RocketMQ, Transaction message 事务消息");
}

/// The receiver acts only on what the sender has committed.
pub const fn committed_first<P: Probe>() -> Property {
    claim::COMMITTED_FIRST.watched(monitors::committed_first::<P>)
}

/// What the sender has committed is in somebody's hands until the receiver has done its half.
pub const fn in_hands<P: Probe>() -> Property {
    claim::IN_HANDS.watched(monitors::in_hands::<P>)
}
