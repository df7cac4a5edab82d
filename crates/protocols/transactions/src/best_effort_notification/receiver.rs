//! The receiver, which verifies signatures, applies each order once, and reconciles periodically.

use super::message::{Message, Notice, ReceiverTimer};
use super::settings::{Mistake, NOTIFIER, SENDER_NODE, Settings};
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use crate::components::messaging::consumer::{Inbox, Row};
use crate::components::messaging::tables::{Record, Tables, VolatileState};
use crate::components::messaging::{Event, RECEIVER};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The receiver's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Receiver {
    #[serde(skip)]
    settings: Settings,
    volatile: VolatileState<Inbox>,
    /// Failure counts per order.
    failures: SortedMap<Transaction, u8>,
}

impl Receiver {
    pub fn volatile_state(&self) -> &VolatileState<Inbox> {
        &self.volatile
    }

    /// Whether reconciliation is enabled.
    pub fn reconciles(&self) -> bool {
        self.settings.reconcile > Span::ZERO
    }

    pub fn checks_signatures(&self) -> bool {
        self.settings.mistake != Mistake::NoSignature
    }

    fn on_notification(&mut self, event: Event, is_signed: bool, turn: &mut Turn<Self>) {
        let transaction = event.transaction;
        if !is_signed && self.checks_signatures() {
            turn.send(NOTIFIER, Message::Notice(Notice::Failure { transaction }));
            return;
        }
        if self.is_duplicate(transaction) {
            if self.volatile.tables() != turn.disk() {
                turn.fsync();
            }
            self.respond(transaction, turn);
            return;
        }
        let failures = self.failures.get(&transaction).copied().unwrap_or(0);
        if failures < self.settings.failures {
            self.failures.insert(transaction, failures + 1);
            turn.send(NOTIFIER, Message::Notice(Notice::Failure { transaction }));
            return;
        }
        self.apply_order(event, turn);
        match self.settings.work {
            Span::ZERO => self.respond(transaction, turn),
            work => turn.set(ReceiverTimer::Work(transaction), work),
        }
    }

    /// Whether the order ID is already known.
    fn is_duplicate(&self, transaction: Transaction) -> bool {
        let inbox = self.volatile.table();
        inbox.has_rejected(transaction) || (inbox.has_seen(transaction) && self.settings.mistake != Mistake::NoNumber)
    }

    /// Applies the order and writes its dedup record in one local transaction, or records a refusal.
    fn apply_order(&mut self, Event { transaction, order }: Event, turn: &mut Turn<Self>) {
        let record = if self.volatile.allows(Operation::Action, order) {
            self.volatile.local(transaction, Operation::Action, order, Some(Row::Seen { transaction }))
        } else {
            Record::Row(Row::Rejected { transaction })
        };
        self.volatile.write(record, turn);
    }

    fn respond(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        let response =
            if self.settings.confirms() { Notice::Success { transaction } } else { Notice::Failure { transaction } };
        turn.send(NOTIFIER, Message::Notice(response));
    }

    fn schedule_reconciliation(&self, turn: &mut Turn<Self>) {
        if self.settings.reconcile > Span::ZERO {
            turn.set(ReceiverTimer::Reconcile, self.settings.reconcile);
        }
    }

    /// Applies committed orders whose notifications were missed.
    fn reconcile(&mut self, events: &[Event], turn: &mut Turn<Self>) {
        for event in events {
            if !self.is_duplicate(event.transaction) && !self.volatile.table().has_seen(event.transaction) {
                self.apply_order(*event, turn);
            }
        }
    }
}

impl Role for Receiver {
    type Message = Message;
    type Timer = ReceiverTimer;
    type Durable = Tables<Inbox>;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let volatile = VolatileState::recovered(&settings.business(), RECEIVER, turn.disk());
        let receiver = Receiver { settings: *settings, volatile, failures: SortedMap::new() };
        receiver.schedule_reconciliation(turn);
        receiver
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Notice(Notice::Notify { event, is_signed }) => self.on_notification(*event, *is_signed, turn),
            Message::Notice(Notice::Statement { events }) => self.reconcile(events, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &ReceiverTimer, turn: &mut Turn<Self>) {
        match *timer {
            ReceiverTimer::Work(transaction) => self.respond(transaction, turn),
            ReceiverTimer::Reconcile => {
                turn.send(SENDER_NODE, Message::Notice(Notice::Query));
                self.schedule_reconciliation(turn);
            }
        }
    }

    /// `forge` delivers a forged notification for a nonexistent order. `clean` clears the dedup table.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, arguments) {
            ("forge", [number]) => {
                let event = Event { transaction: Transaction(*number), order: Order { row: 0, units: 3 } };
                self.on_notification(event, false, turn);
                true
            }
            _ => self.volatile.on_custom_fault(key, arguments),
        }
    }

    fn status(&self, disk: &Tables<Inbox>) -> NodeStatus {
        match (self.volatile.is_ahead_of(disk), disk.table.rows().next()) {
            (true, _) => NodeStatus { word: Text::new("working", "执行中"), kind: StatusKind::Busy },
            (false, None) => NodeStatus { word: Text::new("not notified", "未收到通知"), kind: StatusKind::Idle },
            (false, Some(_)) => NodeStatus { word: Text::new("processed", "已处理"), kind: StatusKind::Idle },
        }
    }
}
