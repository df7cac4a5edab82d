//! A branch: a service with its own database. Try, Confirm and Cancel each run in one local transaction, together with
//! the guard against duplicate calls, empty rollbacks and suspension.

use super::message::{Message, Timer};
use super::settings::{Guard, Mistake, Settings};
use super::table::{Record, Table};
use crate::components::atomic_commitment::CLIENT as INITIATOR;
use crate::components::business::{Business, Order};
use crate::components::database::{RowDelta, Schema, Transaction};
use crate::components::eventual::barrier;
use crate::components::eventual::fence::{self, Response, Status};
use crate::components::eventual::service_rows::{Operation, Posting};
use faultline_protocol::prelude::*;
use faultline_sim::changes::ChangeReader;
use faultline_sim::sorted::SortedSet;

/// The delay of Seata's asynchronous fence row deletion.
const DELETE_AFTER: Span = Span::millis(1);
/// The retention under the `clean-early` mistake; Seata's is a day.
const CLEAN_EARLY_AFTER: Span = Span::seconds(1);

/// The result of an operation, after the guard and the business logic.
enum Done {
    /// Applied now or earlier; the response is sent once it is durable.
    Yes,
    /// Rejected by the business logic or the guard.
    No,
}

/// The branch's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Branch {
    #[serde(skip)]
    settings: Settings,
    #[serde(skip)]
    schema: Schema,
    /// Which service it is, from 1.
    number: u8,
    /// The database, including writes that are not yet durable.
    table: Table,
    /// Orders whose Confirm fails because of an injected fault.
    failing: SortedSet<Transaction>,
}

impl Branch {
    pub fn table(&self) -> &Table {
        &self.table
    }

    pub fn is_failing(&self, transaction: Transaction) -> bool {
        self.failing.contains(&transaction)
    }

    /// Whether the resources that a Try asks for are available.
    pub fn allows_try(&self, message: &Message) -> bool {
        match *message {
            Message::Try { transaction, order } => {
                self.business(Operation::Try, transaction, self.change(order)).is_some()
            }
            _ => false,
        }
    }

    /// Whether operations are recorded in a fence or barrier table.
    pub fn is_guarded(&self) -> bool {
        matches!(self.settings.guard, Guard::Seata | Guard::Dtm)
    }

    /// Orders whose Confirm fails.
    pub fn failing(&self) -> &SortedSet<Transaction> {
        &self.failing
    }

    fn try_reserve(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let early = self.settings.mistake == Mistake::ReplyBeforeFsync && self.would_reserve(transaction, order);
        if early {
            turn.send(from, Message::Tried { transaction });
        }
        match self.execute(Operation::Try, transaction, order, turn) {
            Done::Yes if early => {}
            Done::Yes => turn.send(from, Message::Tried { transaction }),
            Done::No => turn.send(from, Message::Refused { transaction }),
        }
    }

    fn would_reserve(&self, transaction: Transaction, order: Order) -> bool {
        let change = self.change(order);
        self.table.rows.allow(&self.schema, Operation::Try, change) && self.table.fence(transaction).is_none()
    }

    fn confirm(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        match self.execute(Operation::Confirm, transaction, order, turn) {
            Done::Yes => turn.send(from, Message::Confirmed { transaction }),
            Done::No => turn.send(from, Message::Failed { transaction }),
        }
    }

    fn cancel(&mut self, from: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        match self.execute(Operation::Cancel, transaction, order, turn) {
            Done::Yes => turn.send(from, Message::Cancelled { transaction }),
            Done::No => turn.send(from, Message::Failed { transaction }),
        }
    }

    /// Executes an operation through the configured guard.
    fn execute(&mut self, operation: Operation, transaction: Transaction, order: Order, turn: &mut Turn<Self>) -> Done {
        let change = self.change(order);
        match self.settings.guard {
            Guard::Seata => self.with_fence(operation, transaction, change, turn),
            Guard::Dtm => self.with_barrier(operation, transaction, change, turn),
            Guard::Reservations => self.with_reservation_check(operation, transaction, change, turn),
            Guard::None => match self.business(operation, transaction, change) {
                Some(posting) => self.commit(posting, None, Vec::new(), turn),
                None => Done::No,
            },
        }
    }

    fn change(&self, order: Order) -> RowDelta {
        let [change] = Business::changes(self.number, order);
        change
    }

    /// The business logic: Try checks availability, Confirm may fail by injection, Cancel always succeeds.
    fn business(&self, operation: Operation, transaction: Transaction, change: RowDelta) -> Option<Posting> {
        let can = match operation {
            Operation::Try => self.table.rows.allow(&self.schema, operation, change),
            Operation::Confirm => !self.failing.contains(&transaction),
            _ => true,
        };
        can.then(|| self.table.rows.posting(&self.schema, transaction, operation, change))
    }

    /// Seata's fence: see [`fence::decide`].
    fn with_fence(
        &mut self,
        operation: Operation,
        transaction: Transaction,
        change: RowDelta,
        turn: &mut Turn<Self>,
    ) -> Done {
        let row = self.table.fence(transaction);
        let verdict = fence::decide(row, operation);
        if verdict.queues_delete && self.settings.mistake == Mistake::DeleteOnDuplicate {
            turn.set(Timer::Clean(transaction), DELETE_AFTER);
        }
        if verdict.runs {
            if operation == Operation::Try && self.settings.mistake == Mistake::ActOutside {
                self.act_outside(transaction, change, turn);
            }
            return match (self.business(operation, transaction, change), verdict.row) {
                (Some(posting), Some(status)) if self.settings.mistake == Mistake::FenceApart => {
                    self.write(Record::Fence { transaction, status }, turn);
                    self.commit(posting, None, Vec::new(), turn)
                }
                (Some(posting), status) => self.commit(posting, status, Vec::new(), turn),
                (None, _) => Done::No,
            };
        }
        if verdict.row != row {
            return self.commit(nothing(transaction, operation), verdict.row, Vec::new(), turn);
        }
        match verdict.response {
            Response::True | Response::Ok | Response::BusinessResult => Done::Yes,
            Response::False | Response::DuplicateKey | Response::RecordNotExists => Done::No,
        }
    }

    /// The `act-outside` mistake: a failing Try has already reserved outside the local transaction, so only its fence
    /// row rolls back.
    fn act_outside(&mut self, transaction: Transaction, change: RowDelta, turn: &mut Turn<Self>) {
        if self.business(Operation::Try, transaction, change).is_none() {
            let posting = self.table.rows.posting(&self.schema, transaction, Operation::Try, change);
            self.write(Record::Business { posting, fence: None, barrier: Vec::new() }, turn);
        }
    }

    /// dtm's barrier: see [`barrier::Barrier::arrives`].
    fn with_barrier(
        &mut self,
        operation: Operation,
        transaction: Transaction,
        change: RowDelta,
        turn: &mut Turn<Self>,
    ) -> Done {
        let decision = self.table.barrier.arrives(transaction, operation);
        if decision.runs {
            return match self.business(operation, transaction, change) {
                Some(posting) => self.commit(posting, None, decision.rows, turn),
                None => Done::No,
            };
        }
        if decision.rows.is_empty() {
            return Done::Yes;
        }
        self.commit(nothing(transaction, operation), None, decision.rows, turn)
    }

    /// Checks only for an existing reservation. That handles duplicates and empty rollbacks, but not a late Try.
    fn with_reservation_check(
        &mut self,
        operation: Operation,
        transaction: Transaction,
        change: RowDelta,
        turn: &mut Turn<Self>,
    ) -> Done {
        let reserved = self.table.has_reserved(transaction);
        match operation {
            Operation::Try if reserved => Done::Yes,
            Operation::Confirm if !reserved => Done::Yes,
            Operation::Cancel if !reserved => self.commit(nothing(transaction, operation), None, Vec::new(), turn),
            _ => match self.business(operation, transaction, change) {
                Some(posting) => self.commit(posting, None, Vec::new(), turn),
                None => Done::No,
            },
        }
    }

    /// Commits a local transaction, and responds once it is durable.
    fn commit(
        &mut self,
        posting: Posting,
        fence: Option<Status>,
        barrier: Vec<barrier::Row>,
        turn: &mut Turn<Self>,
    ) -> Done {
        if posting.operation != Operation::Try && self.settings.mistake == Mistake::CleanEarly {
            turn.set(Timer::Clean(posting.transaction), CLEAN_EARLY_AFTER);
        }
        self.write(Record::Business { posting, fence, barrier }, turn);
        Done::Yes
    }

    fn write(&mut self, record: Record, turn: &mut Turn<Self>) {
        self.table.apply(&record);
        turn.write(record);
        turn.fsync();
    }
}

/// A local transaction that changes no business data.
fn nothing(transaction: Transaction, operation: Operation) -> Posting {
    Posting { transaction, operation, written: None }
}

impl Role for Branch {
    type Message = Message;
    type Timer = Timer;
    type Durable = Table;
    /// The settings and the service number.
    type Setup = (Settings, u8);

    /// Recovery needs no messages: the database has everything that was committed.
    fn start((settings, number): &(Settings, u8), turn: &mut Turn<Self>) -> Self {
        Branch {
            settings: *settings,
            schema: settings.business().schema(*number),
            number: *number,
            table: turn.disk().clone(),
            failing: SortedSet::new(),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Try { transaction, order } => self.try_reserve(INITIATOR, transaction, order, turn),
            Message::Confirm { transaction, order } => self.confirm(from, transaction, order, turn),
            Message::Cancel { transaction, order } => self.cancel(from, transaction, order, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if let Timer::Clean(transaction) = *timer {
            self.write(Record::Cleaned { transaction }, turn);
        }
    }

    /// `fail-confirm` makes an order's Confirm fail; `mend` clears that.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], _turn: &mut Turn<Self>) -> bool {
        match (key, arguments) {
            ("fail-confirm", [transaction]) => self.failing.insert(Transaction(*transaction)),
            ("mend", [transaction]) => self.failing.remove(&Transaction(*transaction)),
            _ => false,
        }
    }

    fn status(&self, disk: &Table) -> NodeStatus {
        let confirming = self.failing.iter().any(|transaction| self.table.has_reserved(*transaction));
        if confirming {
            NodeStatus { word: Text::new("failing", "业务故障"), kind: StatusKind::Waiting }
        } else if self.table.rows.posted() != disk.rows.posted() {
            NodeStatus { word: Text::new("writing", "写入中"), kind: StatusKind::Busy }
        } else if disk.reserved().next().is_some() {
            NodeStatus { word: Text::new("reserved", "已预留"), kind: StatusKind::Holding }
        } else {
            match disk.last_outcome() {
                Some(Outcome::Commit) => {
                    NodeStatus { word: Text::new("confirmed", "已确认"), kind: StatusKind::Decided(Outcome::Commit) }
                }
                Some(Outcome::Abort) => {
                    NodeStatus { word: Text::new("cancelled", "已取消"), kind: StatusKind::Decided(Outcome::Abort) }
                }
                None => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
            }
        }
    }

    fn conditions(&self, disk: &Table, _now: faultline_sim::clock::LocalTime) -> Vec<Condition> {
        let holds = |transaction: Transaction| Condition { kind: ConditionKind::Holds, subject: transaction.subject() };
        disk.reserved().map(holds).collect()
    }

    fn changed_conditions(&self, disk: &Table, changes: &mut ChangeReader) -> Option<Vec<Condition>> {
        let mut conditions = Vec::new();
        for subject in changes.read(&[&disk.changes])? {
            if disk.has_reserved(Transaction(subject.0)) {
                conditions.push(Condition { kind: ConditionKind::Holds, subject: *subject });
            }
        }
        Some(conditions)
    }
}
