//! The sender, which commits, responds to the client and publishes to the broker. It also serves reconciliation
//! queries.

use super::message::{Message, Notice, Republish};
use super::settings::{BROKER, PUBLISH_RETRY, Settings, TOPIC};
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use crate::components::messaging::tables::{Record, Tables, VolatileState};
use crate::components::messaging::{CLIENT, Event, SENDER, client};
use faultline_components::broker::message::Message as Brokered;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// An update of the sender's order table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Row {
    /// A committed row in the sender's order table.
    #[word("order-committed" = "order committed", "订单：已提交", "发送方订单表中已提交的一行记录。")]
    Committed { event: Event },
    /// The broker has stored this order's message.
    #[word("handed-over" = "enqueued", "消息已入队", "这个订单的消息已经存入消息队列。")]
    HandedOver { transaction: Transaction },
    /// The sender rejected this order; a retry gets the same response.
    #[word("order-rejected" = "order rejected", "订单：已拒绝", "发送方已拒绝该订单，重试也会返回相同的结果。")]
    Rejected { transaction: Transaction },
}

/// The sender's order table: committed orders, and those not yet stored by the broker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Orders {
    committed: SortedMap<Transaction, Order>,
    to_hand_over: SortedSet<Transaction>,
    rejected: SortedSet<Transaction>,
}

impl Orders {
    /// All committed orders.
    pub fn statement(&self) -> impl Iterator<Item = Event> + '_ {
        self.committed.iter().map(|(transaction, order)| Event { transaction: *transaction, order: *order })
    }

    pub(crate) fn to_hand_over(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.to_hand_over.iter().copied()
    }

    pub(crate) fn must_hand_over(&self, transaction: Transaction) -> bool {
        self.to_hand_over.contains(&transaction)
    }

    pub(crate) fn has_rejections(&self) -> bool {
        !self.rejected.is_empty()
    }

    fn event(&self, transaction: Transaction) -> Option<Event> {
        self.committed.get(&transaction).map(|order| Event { transaction, order: *order })
    }
}

impl Durable for Orders {
    type Record = Row;

    fn apply(&mut self, row: &Row) {
        match row {
            Row::Committed { event } => {
                self.committed.insert(event.transaction, event.order);
                self.to_hand_over.insert(event.transaction);
            }
            Row::HandedOver { transaction } => {
                self.to_hand_over.remove(transaction);
            }
            Row::Rejected { transaction } => {
                self.rejected.insert(*transaction);
            }
        }
    }
}

/// The sender's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Sender {
    volatile: VolatileState<Orders>,
}

impl Sender {
    pub(crate) fn volatile_state(&self) -> &VolatileState<Orders> {
        &self.volatile
    }

    /// Handles an order, deduplicating by ID.
    fn on_order(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if self.volatile.tables().has(transaction) {
            if !turn.disk().has(transaction) {
                turn.fsync();
            }
            self.respond(transaction, Outcome::Commit, turn);
        } else if self.volatile.table().rejected.contains(&transaction)
            || !self.volatile.allows(Operation::Message, order)
        {
            self.volatile.write(Record::Row(Row::Rejected { transaction }), turn);
            self.respond(transaction, Outcome::Abort, turn);
        } else {
            let row = Row::Committed { event: Event { transaction, order } };
            self.volatile.write(self.volatile.local(transaction, Operation::Message, order, Some(row)), turn);
            self.respond(transaction, Outcome::Commit, turn);
            self.publish(transaction, turn);
        }
    }

    fn respond(&self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.send_connected(CLIENT, Message::Client(client::Message::Result { transaction, outcome }));
    }

    fn publish(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        let table = self.volatile.table();
        if let Some(body) = table.event(transaction).filter(|_| table.must_hand_over(transaction)) {
            turn.send(BROKER, Message::Broker(Brokered::Publish { topic: TOPIC, body }));
            turn.set(Republish(transaction), PUBLISH_RETRY);
        }
    }

    fn on_published(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        turn.cancel(Republish(transaction));
        if self.volatile.table().must_hand_over(transaction) {
            self.volatile.write(Record::Row(Row::HandedOver { transaction }), turn);
        }
    }
}

impl Role for Sender {
    type Message = Message;
    type Timer = Republish;
    type Durable = Tables<Orders>;
    type Setup = Settings;

    /// Recovery: republishes every unacknowledged message.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let sender = Sender { volatile: VolatileState::recovered(&settings.business(), SENDER, turn.disk()) };
        let unpublished: Vec<Transaction> = sender.volatile.table().to_hand_over().collect();
        for transaction in unpublished {
            sender.publish(transaction, turn);
        }
        sender
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Client(client::Message::Order { transaction, order }) => {
                self.on_order(*transaction, *order, turn);
            }
            Message::Broker(Brokered::Published { subject }) => self.on_published(Transaction(subject.0), turn),
            Message::Notice(Notice::Query) => {
                let events: Vec<Event> = turn.disk().table.statement().collect();
                turn.send(from, Message::Notice(Notice::Statement { events }));
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Republish, turn: &mut Turn<Self>) {
        self.publish(timer.0, turn);
    }

    fn status(&self, disk: &Tables<Orders>) -> NodeStatus {
        if self.volatile.is_ahead_of(disk) {
            NodeStatus { word: Text::new("working", "执行中"), kind: StatusKind::Busy }
        } else if disk.table.to_hand_over().next().is_some() {
            NodeStatus { word: Text::new("publishing", "发布中"), kind: StatusKind::Holding }
        } else {
            NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle }
        }
    }
}
