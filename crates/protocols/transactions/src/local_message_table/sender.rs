//! The sender, which commits each order together with its outbox row and serves the outbox to relays.

use super::message::{Message, SenderTimer, Table};
use super::outbox::{Outbox, OutboxUpdate, Row, RowId, Status};
use super::settings::{Mistake, Relaying, Settings};
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use crate::components::messaging::tables::{Record, Tables, VolatileState};
use crate::components::messaging::{CLIENT, Event, SENDER, client, consumer};
use faultline_components::broker;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// An open local transaction, with its row ID already assigned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Open {
    order: Order,
    row: RowId,
}

/// The sender's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Sender {
    #[serde(skip)]
    settings: Settings,
    volatile: VolatileState<Outbox>,
    open: SortedMap<Transaction, Open>,
    /// Orders waiting for their product's row lock, in FIFO order.
    waiting: Vec<(Transaction, Order)>,
    next_row: RowId,
    /// Rows locked by a relay until it marks them or disconnects.
    locked: SortedMap<RowId, NodeId>,
    /// The CDC subscriber.
    capturing: Option<NodeId>,
    /// Unacknowledged messages, when there is no outbox.
    unsent: SortedMap<Transaction, Event>,
}

impl Sender {
    pub(crate) fn volatile_state(&self) -> &VolatileState<Outbox> {
        &self.volatile
    }

    /// Whether the order's message is only in memory, waiting to be sent.
    pub(crate) fn will_send(&self, transaction: Transaction) -> bool {
        self.unsent.contains_key(&transaction)
    }

    /// Whether every relay will skip the row (a deliberate mistake).
    pub(crate) fn passes_over(&self, outbox: &Outbox, row: RowId) -> bool {
        self.settings.mistake == Mistake::SkipGaps && row <= outbox.position()
    }

    /// Whether the order's local transaction is open or waiting for its product's row lock.
    pub(crate) fn is_at_work_on(&self, transaction: Transaction) -> bool {
        self.open.contains_key(&transaction) || self.waiting.iter().any(|(queued, _)| *queued == transaction)
    }

    fn on_order(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if self.is_at_work_on(transaction) {
            return;
        }
        let deduplicates = self.settings.mistake != Mistake::ForgetsOrders;
        if self.volatile.tables().has(transaction) && deduplicates {
            if !turn.disk().has(transaction) {
                turn.fsync();
            }
            self.respond(transaction, Outcome::Commit, turn);
        } else if self.volatile.table().is_rejected(transaction) {
            turn.fsync();
            self.respond(transaction, Outcome::Abort, turn);
        } else {
            self.begin(transaction, order, turn);
        }
    }

    /// Begins the local transaction: locks the product's row, assigns a row ID and picks a random duration.
    fn begin(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if self.open.values().any(|open| open.order.row == order.row) {
            self.waiting.push((transaction, order));
            return;
        }
        let row = self.next_row;
        self.next_row = RowId(row.0 + 1);
        self.open.insert(transaction, Open { order, row });
        if self.settings.mistake == Mistake::SendBeforeCommit {
            self.publish_from_memory(Event { transaction, order }, turn);
        }
        match self.settings.work.as_micros() {
            0 => self.finish(transaction, turn),
            work => {
                let duration = turn.draw("work", &[u64::from(transaction.0)]) % (2 * work + 1);
                turn.set(SenderTimer::Work(transaction), Span::micros(duration));
            }
        }
    }

    /// Commits the deduction and the message in one record if there is stock, and only then responds.
    fn finish(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Open { order, row }) = self.open.remove(&transaction) else { return };
        self.commit_or_reject(transaction, order, row, turn);
        if let Some(index) = self.waiting.iter().position(|(_, queued)| queued.row == order.row) {
            let (next, order) = self.waiting.remove(index);
            self.begin(next, order, turn);
        }
    }

    fn commit_or_reject(&mut self, transaction: Transaction, order: Order, row: RowId, turn: &mut Turn<Self>) {
        if !self.volatile.allows(Operation::Message, order) {
            self.volatile.write(Record::Row(OutboxUpdate::Rejected { transaction }), turn);
            self.respond(transaction, Outcome::Abort, turn);
            return;
        }
        let event = Event { transaction, order };
        let has_outbox = !matches!(self.settings.mistake, Mistake::SendBeforeCommit | Mistake::SendAfterCommit);
        let insert = has_outbox.then_some(OutboxUpdate::Insert { row, event });
        self.volatile.write(self.volatile.local(transaction, Operation::Message, order, insert), turn);
        self.respond(transaction, Outcome::Commit, turn);
        if self.settings.mistake == Mistake::SendAfterCommit {
            self.publish_from_memory(event, turn);
        }
        if let Some(relay) = self.capturing.filter(|_| has_outbox) {
            turn.send_connected(relay, Message::Table(Table::Rows { rows: vec![(row, event)] }));
        }
    }

    fn respond(&self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.send_connected(CLIENT, Message::Client(client::Message::Result { transaction, outcome }));
    }

    /// The dual-write mistake: the message is only in memory, outside the transaction.
    fn publish_from_memory(&mut self, event: Event, turn: &mut Turn<Self>) {
        self.unsent.insert(event.transaction, event);
        self.publish_unsent(event.transaction, turn);
    }

    fn publish_unsent(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        if let Some(event) = self.unsent.get(&transaction) {
            turn.send(self.settings.next_hop(), self.settings.forward(*event));
            turn.set(SenderTimer::Republish(transaction), self.settings.publish_retry);
        }
    }

    /// Committed, unmarked rows that a relay may send now.
    fn sendable(&self, committed: &Outbox) -> Vec<(RowId, Event)> {
        let table = self.volatile.table();
        let is_new = |transaction| table.row_of(transaction).is_some_and(|(_, row)| row.status == Status::New);
        let is_sendable = |id: RowId, row: &Row| {
            is_new(row.event.transaction) && !self.passes_over(table, id) && !self.locked.contains_key(&id)
        };
        let rows = committed.rows().filter(|(id, row)| is_sendable(*id, row));
        rows.map(|(id, row)| (id, row.event)).take(self.settings.batch as usize).collect()
    }

    fn on_poll(&mut self, relay: NodeId, turn: &mut Turn<Self>) {
        self.unlock(relay);
        let rows = self.sendable(&turn.disk().table);
        if self.settings.locks_rows {
            self.locked.extend(rows.iter().map(|(id, _)| (*id, relay)));
        }
        turn.send_connected(relay, Message::Table(Table::Rows { rows }));
    }

    /// A new CDC subscriber first receives all pending rows.
    fn on_subscribe(&mut self, relay: NodeId, turn: &mut Turn<Self>) {
        self.capturing = Some(relay);
        for row in self.sendable(&turn.disk().table) {
            turn.send_connected(relay, Message::Table(Table::Rows { rows: vec![row] }));
        }
    }

    fn unlock(&mut self, relay: NodeId) {
        self.locked.retain(|_, holder| *holder != relay);
    }

    fn mark_sent(&mut self, relay: NodeId, row: RowId, transaction: Transaction, turn: &mut Turn<Self>) {
        self.locked.remove(&row);
        let kept = self.settings.calls_back();
        if self.volatile.table().row_of(transaction).is_some_and(|(_, row)| row.status == Status::New) {
            self.volatile.write(Record::Row(OutboxUpdate::Sent { row, transaction, kept }), turn);
            if kept {
                turn.set(SenderTimer::Rescan(transaction), self.settings.rescan);
            }
        }
        turn.send_connected(relay, Message::Table(Table::Marked { row, transaction }));
    }

    /// Handles the receiver's callback.
    fn on_callback(&mut self, transaction: Transaction, refused: bool, turn: &mut Turn<Self>) {
        turn.cancel(SenderTimer::Rescan(transaction));
        let Some((row, _)) = self.volatile.table().row_of(transaction) else { return };
        self.locked.remove(&row);
        let change =
            if refused { OutboxUpdate::Refused { row, transaction } } else { OutboxUpdate::Done { row, transaction } };
        self.volatile.write(Record::Row(change), turn);
    }

    /// The callback has timed out, so the row is resent.
    fn rescan(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some((row, Row { event, status: Status::Sent })) = self.volatile.table().row_of(transaction) else {
            return;
        };
        self.volatile.write(Record::Row(OutboxUpdate::Again { row, transaction }), turn);
        if let Some(relay) = self.capturing {
            turn.send_connected(relay, Message::Table(Table::Rows { rows: vec![(row, event)] }));
        }
    }
}

impl Role for Sender {
    type Message = Message;
    type Timer = SenderTimer;
    type Durable = Tables<Outbox>;
    type Setup = Settings;

    /// Recovery: open transactions are rolled back, and callback timers restart.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let volatile = VolatileState::recovered(&settings.business(), SENDER, turn.disk());
        for (_, row) in volatile.table().rows().filter(|(_, row)| row.status == Status::Sent) {
            turn.set(SenderTimer::Rescan(row.event.transaction), settings.rescan);
        }
        Sender {
            settings: *settings,
            // IDs start at 1. Those of uncommitted rows are not reused until a restart.
            next_row: volatile.table().next().max(RowId(1)),
            volatile,
            open: SortedMap::new(),
            waiting: Vec::new(),
            locked: SortedMap::new(),
            capturing: None,
            unsent: SortedMap::new(),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Client(client::Message::Order { transaction, order }) => self.on_order(transaction, order, turn),
            Message::Table(Table::Poll) => self.on_poll(from, turn),
            Message::Table(Table::Capture) if self.settings.relaying == Relaying::Capture => {
                self.on_subscribe(from, turn)
            }
            Message::Table(Table::MarkSent { row, transaction }) => self.mark_sent(from, row, transaction, turn),
            Message::Receiver(consumer::Message::Done { transaction }) => self.on_callback(transaction, false, turn),
            Message::Receiver(consumer::Message::Refused { transaction }) => self.on_callback(transaction, true, turn),
            Message::Broker(broker::message::Message::Published { subject }) => {
                let transaction = Transaction(subject.0);
                self.unsent.remove(&transaction);
                turn.cancel(SenderTimer::Republish(transaction));
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &SenderTimer, turn: &mut Turn<Self>) {
        match *timer {
            SenderTimer::Work(transaction) => self.finish(transaction, turn),
            SenderTimer::Rescan(transaction) => self.rescan(transaction, turn),
            SenderTimer::Republish(transaction) => self.publish_unsent(transaction, turn),
        }
    }

    fn disconnected(&mut self, peer: NodeId, _turn: &mut Turn<Self>) {
        self.unlock(peer);
        self.capturing = self.capturing.filter(|relay| *relay != peer);
    }

    fn status(&self, disk: &Tables<Outbox>) -> NodeStatus {
        let any = |wanted| disk.table.rows().any(|(_, row)| row.status == wanted);
        if !self.open.is_empty() || self.volatile.is_ahead_of(disk) {
            NodeStatus { word: Text::new("working", "执行中"), kind: StatusKind::Busy }
        } else if any(Status::New) || !self.unsent.is_empty() {
            NodeStatus { word: Text::new("pending", "待处理"), kind: StatusKind::Holding }
        } else if any(Status::Sent) {
            NodeStatus { word: Text::new("unconfirmed", "待确认"), kind: StatusKind::Waiting }
        } else {
            NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle }
        }
    }
}
