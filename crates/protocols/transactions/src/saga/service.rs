//! A service: runs its step in one local transaction and, if necessary, compensates it in another.
//!
//! With orchestration it responds to calls. With choreography it reacts to its neighbours' events and commits its own
//! event to an outbox, where it stays until acknowledged.

use super::message::{Message, Timer};
use super::settings::{Isolation, Settings, TextMessage};
use super::store::{Event, Record, Store};
use crate::components::business::{Business, Order};
use crate::components::database::{RowDelta, RowNumber, Schema, Transaction};
use crate::components::eventual::barrier::{self, BarrierDecision};
use crate::components::eventual::service_rows::{Levels, Operation, Posting, Written};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// The result of a call.
enum CallResult {
    Done,
    Refused,
    Busy,
}

/// The service's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Service {
    #[serde(skip)]
    settings: Settings,
    #[serde(skip)]
    schema: Schema,
    /// Which service it is, from 1.
    number: u8,
    /// The database, including writes that are not yet durable.
    store: Store,
    /// Orders whose compensation fails because of an injected fault.
    failing: SortedSet<Transaction>,
}

impl Service {
    pub fn store(&self) -> &Store {
        &self.store
    }

    pub fn number(&self) -> u8 {
        self.number
    }

    /// Orders whose compensation fails.
    pub fn failing(&self) -> &SortedSet<Transaction> {
        &self.failing
    }

    /// Its step, from 1.
    pub fn step(&self) -> u8 {
        self.settings.step(self.number)
    }

    /// Whether this step is the pivot.
    pub fn is_pivot(&self) -> bool {
        self.settings.is_pivot(self.step())
    }

    /// Whether the amount that a compensation would refund is already spent.
    pub fn lacks(&self, order: Order) -> bool {
        self.store.spent() > 0 && !self.store.rows.allow(&self.schema, Operation::Compensate, self.change(order))
    }

    fn change(&self, order: Order) -> RowDelta {
        let [change] = Business::changes(self.number, order);
        change
    }

    /// The barrier's decision on an operation; without a guard everything runs.
    fn decision(&self, operation: Operation, transaction: Transaction) -> BarrierDecision {
        if self.settings.guarded {
            self.store.barrier.arrives(transaction, operation)
        } else {
            BarrierDecision { rows: Vec::new(), runs: true }
        }
    }

    /// Runs the step, at most once.
    fn act(
        &mut self,
        transaction: Transaction,
        order: Order,
        event: Option<Event>,
        turn: &mut Turn<Self>,
    ) -> CallResult {
        let decision = self.decision(Operation::Action, transaction);
        if !decision.runs {
            return CallResult::Done;
        }
        let change = self.change(order);
        let flagged_by = self.store.flag(change.row).filter(|by| *by != transaction);
        if self.settings.has_semantic_locks() && flagged_by.is_some() {
            return CallResult::Busy;
        }
        if !self.store.rows.allow(&self.schema, Operation::Action, change) {
            return CallResult::Refused;
        }
        let posting = self.store.rows.posting(&self.schema, transaction, Operation::Action, change);
        let flags = self.settings.has_semantic_locks().then_some(change.row);
        self.commit(transaction, Some(posting), decision.rows, event, flags, turn);
        if self.sends_sms() {
            turn.send(self.settings.client(), Message::Text { transaction });
        }
        CallResult::Done
    }

    /// Whether this step sends the SMS. With orchestration, only the orchestrator knows when the saga ends.
    fn sends_sms(&self) -> bool {
        match self.settings.text_message {
            TextMessage::Never => false,
            TextMessage::WithTheFirstStep => self.step() == 1,
            TextMessage::WhenItIsOver => !self.settings.is_orchestrated() && self.step() == self.settings.steps(),
        }
    }

    /// Compensates the step at most once, and only if it ran. Fails if the business logic throws or the credited amount
    /// is spent.
    fn undo(&mut self, transaction: Transaction, order: Order, event: Option<Event>, turn: &mut Turn<Self>) -> bool {
        if self.failing.contains(&transaction) {
            return false;
        }
        let decision = self.decision(Operation::Compensate, transaction);
        if decision.runs {
            if self.lacks(order) {
                return false;
            }
            let posting = self.compensation(transaction, self.change(order));
            self.commit(transaction, Some(posting), decision.rows, event, None, turn);
        } else if !decision.rows.is_empty() {
            let nothing = Posting { transaction, operation: Operation::Compensate, written: None };
            self.commit(transaction, Some(nothing), decision.rows, event, None, turn);
        }
        true
    }

    /// The compensating write: the inverse change, or the before-image.
    fn compensation(&self, transaction: Transaction, change: RowDelta) -> Posting {
        let posting = self.store.rows.posting(&self.schema, transaction, Operation::Compensate, change);
        let before = self.store.rows.levels(&self.schema, change.row);
        let put_back = |to: Levels| Posting { written: Some(Written { change, before, after: to }), ..posting };
        match (self.settings.isolation, self.store.found(transaction)) {
            (Isolation::Overwrite, Some((found, _))) => put_back(found),
            // Restores the before-image only if the row is unchanged since the action.
            (Isolation::Reread, Some((found, left))) if left == before => put_back(found),
            _ => posting,
        }
    }

    fn commit(
        &mut self,
        transaction: Transaction,
        posting: Option<Posting>,
        barrier: Vec<barrier::Row>,
        event: Option<Event>,
        flags: Option<RowNumber>,
        turn: &mut Turn<Self>,
    ) {
        let remembers = matches!(self.settings.isolation, Isolation::Overwrite | Isolation::Reread);
        self.write(Record::Local { transaction, posting, barrier, event, flags, remembers }, turn);
        turn.fsync();
        self.publish(transaction, turn);
    }

    fn write(&mut self, record: Record, turn: &mut Turn<Self>) {
        self.store.apply(&record);
        turn.write(record);
    }

    // Orchestration.

    fn on_action(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let response = match self.act(transaction, order, None, turn) {
            CallResult::Done => Message::Done { transaction },
            CallResult::Refused => Message::Refused { transaction },
            CallResult::Busy => Message::Busy { transaction },
        };
        turn.send(from, response);
    }

    fn on_compensate(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let response = if self.undo(transaction, order, None, turn) {
            Message::Compensated { transaction }
        } else {
            Message::Failed { transaction }
        };
        turn.send(from, response);
    }

    fn unlock(&mut self, from: NodeId, transaction: Transaction, turn: &mut Turn<Self>) {
        if self.store.flags().any(|(_, by)| by == transaction) {
            self.write(Record::Unflagged { transaction }, turn);
            turn.fsync();
        }
        turn.send(from, Message::Finished { transaction });
    }

    // Choreography.

    /// Runs this step after the previous step's event, or the client's order.
    fn react(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let event =
            if self.step() == self.settings.steps() { Event::Over(Outcome::Commit) } else { Event::Happened(order) };
        match self.act(transaction, order, Some(event), turn) {
            CallResult::Done => self.note(from, transaction, false, turn),
            CallResult::Refused if self.settings.may_turn_back_when_refused(self.step()) => {
                self.refuse(transaction, order, turn);
                self.note(from, transaction, false, turn);
            }
            // No rollback after the pivot: the event stays unacknowledged and is redelivered.
            CallResult::Refused | CallResult::Busy => {}
        }
    }

    /// Starts the rollback. The barrier rows stop a redelivered event from running the step.
    fn refuse(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let rows = self.decision(Operation::Compensate, transaction).rows;
        let event = self.back(order);
        self.commit(transaction, None, rows, Some(event), None, turn);
    }

    /// Compensates this step after the next one has rolled back.
    fn unwind(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let event = self.back(order);
        if self.undo(transaction, order, Some(event), turn) {
            self.note(from, transaction, true, turn);
        }
    }

    /// The event to publish once this step is rolled back.
    fn back(&self, order: Order) -> Event {
        if self.step() == 1 { Event::Over(Outcome::Abort) } else { Event::Unwound(order) }
    }

    fn note(&self, from: NodeId, transaction: Transaction, unwound: bool, turn: &mut Turn<Self>) {
        if from != self.settings.client() {
            turn.send(from, Message::Noted { transaction, unwound });
        }
    }

    /// Sends an unacknowledged event and schedules its retry.
    fn publish(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        match self.store.unpublished(transaction) {
            Some(Event::Happened(order)) => {
                turn.send(self.settings.service(self.step() + 1), Message::Happened { transaction, order });
            }
            Some(Event::Unwound(order)) => {
                turn.send(
                    self.settings.service(self.step().saturating_sub(1)),
                    Message::Unwound { transaction, order },
                );
            }
            Some(Event::Over(outcome)) => {
                turn.send_connected(self.settings.client(), Message::Result { transaction, outcome });
            }
            None => return,
        }
        turn.set(Timer::Retry(transaction), self.settings.retry);
    }

    /// Handles an acknowledgement. One for the forward event does not cover the rollback event.
    fn noted(&mut self, transaction: Transaction, unwound: bool, turn: &mut Turn<Self>) {
        let meant = match self.store.unpublished(transaction) {
            Some(Event::Happened(_) | Event::Over(Outcome::Commit)) => !unwound,
            Some(Event::Unwound(_) | Event::Over(Outcome::Abort)) => unwound,
            None => false,
        };
        if meant {
            turn.cancel(Timer::Retry(transaction));
            self.write(Record::Published { transaction }, turn);
        }
    }

    /// Spends what orders credited to a row, for example on a supplier. Respects semantic locks.
    fn spend(&mut self, row: RowNumber, turn: &mut Turn<Self>) -> bool {
        let amount = self.store.rows.levels(&self.schema, row).available - self.schema.initially;
        let spends = amount > 0 && self.store.flag(row).is_none();
        if spends {
            self.write(Record::Spent { row, amount }, turn);
            turn.fsync();
        }
        spends
    }
}

impl Role for Service {
    type Message = Message;
    type Timer = Timer;
    type Durable = Store;
    /// The settings and the service number.
    type Setup = (Settings, u8);

    /// Recovery: republishes the outbox.
    fn start((settings, number): &(Settings, u8), turn: &mut Turn<Self>) -> Self {
        let service = Service {
            settings: *settings,
            schema: settings.business().schema(*number),
            number: *number,
            store: turn.disk().clone(),
            failing: SortedSet::new(),
        };
        let unpublished: Vec<Transaction> = turn.disk().outbox().map(|(transaction, _)| transaction).collect();
        for transaction in unpublished {
            service.publish(transaction, turn);
        }
        service
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Action { transaction, order } => self.on_action(from, transaction, order, turn),
            Message::Compensate { transaction, order } => self.on_compensate(from, transaction, order, turn),
            Message::Finish { transaction } => self.unlock(from, transaction, turn),
            Message::Order { transaction, order } | Message::Happened { transaction, order } => {
                self.react(from, transaction, order, turn);
            }
            Message::Unwound { transaction, order } => self.unwind(from, transaction, order, turn),
            Message::Noted { transaction, unwound } => self.noted(transaction, unwound, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if let Timer::Retry(transaction) = *timer {
            self.publish(transaction, turn);
        }
    }

    /// `fail-compensation` makes an order's compensation fail; `mend` clears that; `spend` spends a row's credits.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, arguments) {
            ("fail-compensation", [transaction]) => self.failing.insert(Transaction(*transaction)),
            ("spend", [row]) => self.spend(row.saturating_sub(1) as RowNumber, turn),
            ("mend", [transaction]) => self.failing.remove(&Transaction(*transaction)),
            _ => false,
        }
    }

    fn status(&self, disk: &Store) -> NodeStatus {
        if self.store.rows.posted() != disk.rows.posted() {
            return NodeStatus { word: Text::new("writing", "写入中"), kind: StatusKind::Busy };
        }
        if disk.flags().next().is_some() {
            return NodeStatus { word: Text::new("locked", "已加锁"), kind: StatusKind::Holding };
        }
        match disk.last() {
            Some(Outcome::Commit) => {
                NodeStatus { word: Text::new("done", "已完成"), kind: StatusKind::Decided(Outcome::Commit) }
            }
            Some(Outcome::Abort) => {
                NodeStatus { word: Text::new("compensated", "已补偿"), kind: StatusKind::Decided(Outcome::Abort) }
            }
            None => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
        }
    }

    fn conditions(&self, disk: &Store, _now: LocalTime) -> Vec<Condition> {
        let holds = |transaction: Transaction| Condition { kind: ConditionKind::Holds, subject: transaction.subject() };
        disk.flags().map(|(_, transaction)| holds(transaction)).collect()
    }
}
