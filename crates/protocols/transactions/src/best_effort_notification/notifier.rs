//! The notifier, which retries on a schedule until the receiver confirms or the attempts run out.
//!
//! Pending notifications are in a durable table or, by mistake, only in memory. Giving up is part of the protocol.

use super::message::{Message, Notice, NotifierTimer};
use super::schedule::Schedule;
use super::settings::{Mistake, RECEIVER_NODE, Settings};
use crate::components::database::Transaction;
use crate::components::messaging::Event;
use crate::components::ranges::Ranges;
use faultline_components::broker::Offset;
use faultline_components::broker::message::Message as Brokered;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The status of a notification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Status {
    /// Due at this instant on the notifier's wall clock.
    Due(WallTime),
    /// The receiver has confirmed.
    Confirmed,
    /// The last attempt has failed.
    GivenUp,
}

/// A row of the notifier's table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    pub event: Event,
    /// The number of attempts so far.
    pub attempts: u8,
    pub status: Status,
}

/// The notifier logs whole rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Record(pub Row);

impl Named for Record {
    fn kind(&self) -> &'static str {
        match self.0.status {
            Status::Due(_) => "notice",
            Status::Confirmed => "confirmed",
            Status::GivenUp => "given-up",
        }
    }

    fn subject(&self) -> Subject {
        self.0.event.transaction.subject()
    }

    fn tone(&self) -> Tone {
        match self.0.status {
            Status::Due(_) => Tone::Reply,
            Status::Confirmed => Tone::Decision(Outcome::Commit),
            Status::GivenUp => Tone::Decision(Outcome::Abort),
        }
    }
}

/// The notification table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Notices {
    rows: SortedMap<Transaction, Row>,
    /// An index of confirmed and abandoned orders.
    settled: Ranges,
    /// Indexes of the rows that are due, and of those that were abandoned.
    due: SortedSet<Transaction>,
    given_up: SortedSet<Transaction>,
}

impl Notices {
    pub fn row(&self, transaction: Transaction) -> Option<&Row> {
        self.rows.get(&transaction)
    }

    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.values()
    }

    /// The row of the latest order.
    pub fn last_row(&self) -> Option<&Row> {
        self.rows.last().map(|(_, row)| row)
    }

    /// The orders that are confirmed or abandoned.
    pub fn settled(&self) -> &Ranges {
        &self.settled
    }

    /// The first pending row.
    pub fn first_open(&self) -> Option<Transaction> {
        self.due.first().copied()
    }
}

impl Durable for Notices {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        let transaction = record.0.event.transaction;
        self.due.remove(&transaction);
        self.given_up.remove(&transaction);
        if matches!(record.0.status, Status::Due(_)) {
            self.due.insert(transaction);
        } else {
            self.settled.insert(transaction.0);
        }
        if record.0.status == Status::GivenUp {
            self.given_up.insert(transaction);
        }
        self.rows.insert(transaction, record.0);
    }
}

/// The notifier's volatile state, including unsynced writes.
#[derive(Clone, Debug, Serialize)]
pub struct Notifier {
    #[serde(skip)]
    settings: Settings,
    table: Notices,
    /// Attempts awaiting a response. Late responses are ignored.
    calling: SortedSet<Transaction>,
}

impl Notifier {
    pub fn table(&self) -> &Notices {
        &self.table
    }

    /// The retry schedule.
    pub fn schedule(&self) -> Schedule {
        self.settings.schedule
    }

    /// Stores a row, durably unless the table is only in memory.
    fn store(&mut self, row: Row, turn: &mut Turn<Self>) {
        let record = Record(row);
        self.table.apply(&record);
        if self.settings.mistake != Mistake::MemoryQueue {
            turn.write(record);
            turn.fsync();
        }
    }

    /// Stores an order delivered by the broker, then acknowledges it.
    fn on_delivery(&mut self, broker: NodeId, offset: Offset, event: Event, turn: &mut Turn<Self>) {
        let transaction = event.transaction;
        let is_new = self.table.row(transaction).is_none();
        if is_new {
            self.store(Row { event, attempts: 0, status: Status::Due(turn.wall()) }, turn);
        } else if self.settings.mistake != Mistake::MemoryQueue && turn.disk().row(transaction).is_none() {
            turn.fsync();
        }
        turn.send(broker, Message::Broker(Brokered::Consumed { subject: transaction.subject(), offset }));
        if is_new {
            self.attempt(transaction, turn);
        }
    }

    /// Makes one attempt and schedules the next, counting from the actual send time.
    fn attempt(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Row { event, attempts, status: Status::Due(_) }) = self.table.row(transaction).copied() else {
            return;
        };

        // Otherwise the previous attempt's timeout could fire during the fsync, and fail this attempt.
        if self.calling.contains(&transaction) {
            turn.cancel(NotifierTimer::NoAnswer(transaction));
        }

        let gap = self.retry_interval(attempts);
        // A crash loses the send time and the response, so assume the latest: the response timeout.
        let due = turn.wall().after(self.settings.answer_wait).after(gap.unwrap_or(Span::ZERO));
        self.store(Row { event, attempts: attempts + 1, status: Status::Due(due) }, turn);
        turn.send(RECEIVER_NODE, Message::Notice(Notice::Notify { event, is_signed: true }));
        self.calling.insert(transaction);
        turn.set(NotifierTimer::NoAnswer(transaction), self.settings.answer_wait);
        if let Some(gap) = gap.filter(|_| !self.is_last(attempts + 1)) {
            turn.set(NotifierTimer::Attempt(transaction), gap);
        }
    }

    /// The interval after the next attempt, given the number already made.
    fn retry_interval(&self, attempts: u8) -> Option<Span> {
        match self.settings.mistake {
            Mistake::Impatient => Some(self.settings.answer_wait),
            _ => self.settings.schedule.gaps().get(usize::from(attempts)).copied(),
        }
    }

    /// The interval after the given attempt; `None` after the last.
    pub fn next_after(&self, attempt: u8) -> Option<Span> {
        self.retry_interval(attempt.saturating_sub(1)).filter(|_| !self.is_last(attempt))
    }

    /// Whether this many attempts exhaust the schedule.
    fn is_last(&self, attempts: u8) -> bool {
        usize::from(attempts) > self.settings.schedule.gaps().len()
    }

    /// Stops waiting for the response, and returns whether it was still awaited.
    fn take_pending(&mut self, transaction: Transaction, turn: &mut Turn<Self>) -> bool {
        turn.cancel(NotifierTimer::NoAnswer(transaction));
        self.calling.remove(&transaction)
    }

    /// Handles a failed attempt: retries on schedule, or gives up.
    fn on_failure(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let row = self.table.row(transaction).copied().filter(|row| matches!(row.status, Status::Due(_)));
        if let Some(row) = row.filter(|row| self.is_last(row.attempts)) {
            self.store(Row { status: Status::GivenUp, ..row }, turn);
        }
    }

    fn on_confirmed(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(row) = self.table.row(transaction).copied() else { return };
        if row.status != Status::Confirmed {
            turn.cancel(NotifierTimer::Attempt(transaction));
            self.store(Row { status: Status::Confirmed, ..row }, turn);
        }
    }
}

impl Role for Notifier {
    type Message = Message;
    type Timer = NotifierTimer;
    type Durable = Notices;
    type Setup = Settings;

    /// Recovery: reschedules pending notifications from the table.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let mut notifier = Notifier { settings: *settings, table: turn.disk().clone(), calling: SortedSet::new() };
        let rows: Vec<Row> = notifier.table.rows().copied().collect();
        for row in rows {
            let transaction = row.event.transaction;
            match row.status {
                Status::Due(_) if notifier.is_last(row.attempts) => notifier.on_failure(transaction, turn),
                Status::Due(due) => turn.set(NotifierTimer::Attempt(transaction), due.since(turn.wall())),
                Status::Confirmed | Status::GivenUp => {}
            }
        }
        notifier
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Broker(Brokered::Deliver { offset, body, .. }) => self.on_delivery(from, *offset, *body, turn),
            Message::Notice(Notice::Success { transaction }) if self.take_pending(*transaction, turn) => {
                self.on_confirmed(*transaction, turn);
            }
            Message::Notice(Notice::Failure { transaction }) if self.take_pending(*transaction, turn) => {
                match self.settings.mistake {
                    Mistake::AnyAnswer => self.on_confirmed(*transaction, turn),
                    _ => self.on_failure(*transaction, turn),
                }
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &NotifierTimer, turn: &mut Turn<Self>) {
        match *timer {
            NotifierTimer::NoAnswer(transaction) => {
                self.calling.remove(&transaction);
                self.on_failure(transaction, turn);
            }
            NotifierTimer::Attempt(transaction) => self.attempt(transaction, turn),
        }
    }

    fn status(&self, _disk: &Notices) -> NodeStatus {
        if !self.table.due.is_empty() {
            NodeStatus { word: Text::new("notifying", "通知中"), kind: StatusKind::Holding }
        } else if !self.table.given_up.is_empty() {
            NodeStatus { word: Text::new("gave up", "已放弃"), kind: StatusKind::Decided(Outcome::Abort) }
        } else if !self.table.rows.is_empty() {
            NodeStatus { word: Text::new("confirmed", "已确认"), kind: StatusKind::Decided(Outcome::Commit) }
        } else {
            NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle }
        }
    }
}
