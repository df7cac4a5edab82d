//! The idempotent consumer, which applies each order once however often its message is delivered.
//!
//! Its dedup table (*inbox*) is keyed by order ID and written in the same local transaction as the effect. It
//! acknowledges only after that commits. [`Mistake`] lists the ways to get this wrong.

use super::tables::{Record, Tables, VolatileState};
use super::{Event, RECEIVER};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use crate::components::ranges::Ranges;
use faultline_components::Carries;
use faultline_components::NoTimer;
use faultline_components::broker::{self, Offset};
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// Direct datagrams between senders and receivers, without a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// An order's message, sent directly to the receiver.
    #[request("notify", "通知", "把订单的消息直接发给接收方。")]
    Notify { event: Event },
    /// The receiver has applied the order, so the sender can stop resending.
    #[word("done", "完成", "接收方已执行，发送方不必重发。")]
    Done { transaction: Transaction },
    /// The receiver rejects the order. This protocol can't roll back the sender's transaction.
    #[word("refused", "拒绝", "接收方拒绝该订单。本协议无法回滚发送方已提交的事务。")]
    Refused { transaction: Transaction },
}

/// An update of the dedup table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Row {
    /// A dedup record: this order's message has been processed.
    #[word("seen", "去重记录", "去重记录：该订单的消息已处理过。")]
    Seen { transaction: Transaction },
    /// A record that the receiver rejected this order, which needs manual handling.
    #[word("rejected", "拒绝记录", "待人工处理的记录：接收方拒绝了该订单。")]
    Rejected { transaction: Transaction },
}

/// The receiver's dedup table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Inbox {
    seen: Ranges,
    rejected: Ranges,
}

impl Inbox {
    pub fn has_seen(&self, transaction: Transaction) -> bool {
        self.seen.contains(transaction.0)
    }

    pub fn has_rejected(&self, transaction: Transaction) -> bool {
        self.rejected.contains(transaction.0)
    }

    /// Every order received, and whether it was rejected.
    pub fn rows(&self) -> impl Iterator<Item = (Transaction, bool)> + '_ {
        let seen = self.seen.numbers().map(|number| (Transaction(number), false));
        seen.chain(self.rejected.numbers().map(|number| (Transaction(number), true)))
    }
}

impl Durable for Inbox {
    type Record = Row;

    fn apply(&mut self, row: &Row) {
        match row {
            Row::Seen { transaction } => self.seen.insert(transaction.0),
            Row::Rejected { transaction } => self.rejected.insert(transaction.0),
        };
    }

    /// `clean` clears the dedup table. Returns whether it had any rows.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32]) -> bool {
        key == "clean" && std::mem::take(&mut self.seen) != Ranges::default()
    }
}

/// An order that is applied without a dedup record (true) or the reverse (false). Only a mistake causes either.
pub fn half_remembered(disk: &Tables<Inbox>) -> Option<(Transaction, bool)> {
    let done = disk.done.difference(&disk.table.seen).next().map(|number| (Transaction(number), true));
    done.or_else(|| disk.table.seen.difference(&disk.done).next().map(|number| (Transaction(number), false)))
}

/// Deliberate one-line bugs in the receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mistake {
    None,
    /// No deduplication.
    NoInbox,
    /// The dedup record is written in a separate transaction, after the effect.
    InboxAfterEffect,
    /// The dedup record is written in a separate transaction, before the effect.
    InboxBeforeEffect,
    /// The message is acknowledged before it is applied.
    AcknowledgeFirst,
}

/// How the receiver handles an order that it refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Refusal {
    /// record the rejection
    ///
    /// The order is flagged for manual handling and not redelivered.
    #[word("record", "记录并转人工")]
    Record,
    /// fail and redeliver
    #[word("fail", "返回失败，等待重投")]
    Fail,
}

/// The receiver's configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    pub business: Business,
    pub mistake: Mistake,
    pub refusal: Refusal,
    /// Transient failures per message before it succeeds.
    pub failures: u8,
    /// The node that receives callbacks, if any.
    pub tells: Option<NodeId>,
}

/// The source of a message, to which the response goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    Broker { node: NodeId, offset: Offset, failures: u8 },
    Relay,
}

/// The receiver's volatile state. `M` is the protocol's message type.
#[derive(Clone, Debug, Serialize)]
pub struct Receiver<M> {
    #[serde(skip)]
    setup: Setup,
    volatile: VolatileState<Inbox>,
    #[serde(skip)]
    messages: PhantomData<fn() -> M>,
}

impl<M: Carries<Message> + Carries<broker::message::Message<Event>>> Receiver<M> {
    pub fn volatile_state(&self) -> &VolatileState<Inbox> {
        &self.volatile
    }

    /// Applies a message unless it is a duplicate, and responds either way.
    fn consume(&mut self, source: Source, event: Event, turn: &mut Turn<Self>) {
        let transaction = event.transaction;
        if self.volatile.table().has_seen(transaction) && self.setup.mistake != Mistake::NoInbox {
            if !turn.disk().table.has_seen(transaction) {
                turn.fsync();
            }
            self.respond(source, Message::Done { transaction }, turn);
        } else if self.volatile.table().has_rejected(transaction) {
            if !turn.disk().table.has_rejected(transaction) {
                turn.fsync();
            }
            self.respond(source, Message::Refused { transaction }, turn);
        } else if matches!(source, Source::Broker { failures, .. } if failures < self.setup.failures) {
            self.fail(source, transaction, turn);
        } else if self.volatile.allows(Operation::Action, event.order) {
            self.apply_order(source, event, turn);
        } else if self.setup.refusal == Refusal::Fail {
            self.fail(source, transaction, turn);
        } else {
            self.volatile.write(Record::Row(Row::Rejected { transaction }), turn);
            self.respond(source, Message::Refused { transaction }, turn);
        }
    }

    /// Commits the effect and the dedup record in one local transaction, then responds.
    fn apply_order(&mut self, source: Source, event: Event, turn: &mut Turn<Self>) {
        let Event { transaction, order } = event;
        let seen = Row::Seen { transaction };
        let done = Message::Done { transaction };
        let effect = |receiver: &Self, row| receiver.volatile.local(transaction, Operation::Action, order, row);
        match self.setup.mistake {
            Mistake::None => {
                self.volatile.write(effect(self, Some(seen)), turn);
                self.respond(source, done, turn);
            }
            Mistake::NoInbox => {
                self.volatile.write(effect(self, None), turn);
                self.respond(source, done, turn);
            }
            Mistake::InboxAfterEffect => {
                self.volatile.write(effect(self, None), turn);
                self.volatile.write(Record::Row(seen), turn);
                self.respond(source, done, turn);
            }
            Mistake::InboxBeforeEffect => {
                self.volatile.write(Record::Row(seen), turn);
                self.volatile.write(effect(self, None), turn);
                self.respond(source, done, turn);
            }
            Mistake::AcknowledgeFirst => {
                self.respond(source, done, turn);
                self.volatile.write(effect(self, Some(seen)), turn);
            }
        }
    }

    fn fail(&self, source: Source, transaction: Transaction, turn: &mut Turn<Self>) {
        if let Source::Broker { node, offset, .. } = source {
            let subject = transaction.subject();
            turn.send(node, M::carrying(broker::message::Message::ConsumeLater { subject, offset }));
        }
    }

    /// The broker gets only an acknowledgement; the sender gets the outcome.
    fn respond(&self, source: Source, response: Message, turn: &mut Turn<Self>) {
        if let Source::Broker { node, offset, .. } = source {
            let subject = response.subject();
            turn.send(node, M::carrying(broker::message::Message::Consumed { subject, offset }));
        }
        if let Some(sender) = self.setup.tells {
            turn.send(sender, M::carrying(response));
        }
    }
}

impl<M: Carries<Message> + Carries<broker::message::Message<Event>>> Role for Receiver<M> {
    type Message = M;
    type Timer = NoTimer;
    type Durable = Tables<Inbox>;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let volatile = VolatileState::recovered(&setup.business, RECEIVER, turn.disk());
        Receiver { setup: *setup, volatile, messages: PhantomData }
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        let delivered: Option<&broker::message::Message<Event>> = message.carried();
        let direct: Option<&Message> = message.carried();
        match (delivered, direct) {
            (Some(broker::message::Message::Deliver { offset, body, failures }), _) => {
                self.consume(Source::Broker { node: from, offset: *offset, failures: *failures }, *body, turn);
            }
            (_, Some(Message::Notify { event })) => self.consume(Source::Relay, *event, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &NoTimer, _turn: &mut Turn<Self>) {
        match *timer {}
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], _turn: &mut Turn<Self>) -> bool {
        self.volatile.on_custom_fault(key, arguments)
    }

    fn status(&self, disk: &Tables<Inbox>) -> NodeStatus {
        let writing = self.volatile.is_ahead_of(disk);
        match (writing, disk.table.rows().next()) {
            (true, _) => NodeStatus { word: Text::new("working", "执行中"), kind: StatusKind::Busy },
            (false, None) => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
            (false, Some(_)) => NodeStatus { word: Text::new("done", "已执行"), kind: StatusKind::Idle },
        }
    }
}
