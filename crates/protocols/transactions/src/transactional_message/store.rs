//! The producers' database, which runs local transactions and records their outcomes.
//!
//! An open transaction is invisible, so a missing row is ambiguous: it may not have begun, may still commit, or may
//! never commit. A *tombstone* resolves this by taking the transaction's unique key, so that a late transaction can't
//! commit. An open transaction already holds the key, so the tombstone's writer waits.

use super::message::{Database, Message, Work};
use super::settings::{Check, Settings};
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use crate::components::messaging::SENDER;
use crate::components::messaging::tables::{Record, Tables, VolatileState};
use crate::components::ranges::Ranges;
use faultline_components::broker::Offset;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A row about a transaction that did not commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Row {
    /// A record that the order was rejected.
    #[abort("order-rejected" = "order rejected", "订单：已拒绝", "订单被业务拒绝的记录。")]
    Rejected { transaction: Transaction },
    /// A row that claims the transaction's unique key, so the transaction can no longer commit.
    #[abort("tombstone", "墓碑（tombstone）", "一条占位记录：抢先占用事务的唯一键，使该事务无法再提交。")]
    Tombstone { transaction: Transaction },
}

/// The transactions that did not commit and never will.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Verdicts {
    rejected: Ranges,
    tombstones: Ranges,
}

impl Verdicts {
    pub(crate) fn has_rejections(&self) -> bool {
        self.rejected.numbers().next().is_some()
    }

    pub(crate) fn tombstones(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.tombstones.numbers().map(Transaction)
    }

    pub(crate) fn rules_out(&self, transaction: Transaction) -> bool {
        self.rejected.contains(transaction.0) || self.tombstones.contains(transaction.0)
    }
}

impl Durable for Verdicts {
    type Record = Row;

    fn apply(&mut self, row: &Row) {
        match row {
            Row::Rejected { transaction } => self.rejected.insert(transaction.0),
            Row::Tombstone { transaction } => self.tombstones.insert(transaction.0),
        };
    }
}

/// An open local transaction and its waiters: for the outcome, or to write a tombstone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Open {
    order: Order,
    callers: SortedSet<NodeId>,
    questions: Vec<(NodeId, Offset)>,
}

/// The database's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Store {
    #[serde(skip)]
    settings: Settings,
    volatile: VolatileState<Verdicts>,
    open: SortedMap<Transaction, Open>,
}

impl Store {
    pub(crate) fn volatile_state(&self) -> &VolatileState<Verdicts> {
        &self.volatile
    }

    /// Whether the order's local transaction is open.
    pub(crate) fn has_open(&self, transaction: Transaction) -> bool {
        self.open.contains_key(&transaction)
    }

    /// The open local transactions.
    pub fn open(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.open.keys().copied()
    }

    /// The transaction's outcome, if it has ended.
    fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        let tables = self.volatile.tables();
        let committed = tables.has(transaction).then_some(Outcome::Commit);
        committed.or_else(|| tables.table.rules_out(transaction).then_some(Outcome::Abort))
    }

    /// Syncs pending writes before responding.
    fn sync_pending(&self, turn: &mut Turn<Self>) {
        if self.volatile.tables() != turn.disk() {
            turn.fsync();
        }
    }

    fn execute(&mut self, caller: NodeId, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if let Some(outcome) = self.outcome(transaction) {
            self.sync_pending(turn);
            self.send_outcome(caller, transaction, outcome, turn);
        } else if let Some(open) = self.open.get_mut(&transaction) {
            open.callers.insert(caller);
        } else {
            let open = Open { order, callers: [caller].into_iter().collect(), questions: Vec::new() };
            self.open.insert(transaction, open);
            match self.settings.work {
                Span::ZERO => self.finish(transaction, turn),
                work => turn.set(Work(transaction), work),
            }
        }
    }

    /// Commits if there is stock, then responds to the waiters.
    fn finish(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(open) = self.open.remove(&transaction) else { return };
        let outcome = if self.volatile.allows(Operation::Message, open.order) {
            self.volatile.write(self.volatile.local(transaction, Operation::Message, open.order, None), turn);
            Outcome::Commit
        } else {
            self.volatile.write(Record::Row(Row::Rejected { transaction }), turn);
            Outcome::Abort
        };
        for caller in open.callers {
            self.send_outcome(caller, transaction, outcome, turn);
        }
        for (producer, half) in open.questions {
            self.send_status(producer, transaction, half, Some(outcome), turn);
        }
    }

    fn query(&mut self, producer: NodeId, transaction: Transaction, half: Offset, turn: &mut Turn<Self>) {
        let outcome = self.outcome(transaction);
        match (outcome, self.open.get_mut(&transaction), self.settings.check) {
            (Some(_), ..) => {
                self.sync_pending(turn);
                self.send_status(producer, transaction, half, outcome, turn);
            }
            (None, Some(open), Check::Tombstone) => open.questions.push((producer, half)),
            (None, None, Check::Tombstone) => {
                self.volatile.write(Record::Row(Row::Tombstone { transaction }), turn);
                self.send_status(producer, transaction, half, Some(Outcome::Abort), turn);
            }
            (None, ..) => self.send_status(producer, transaction, half, None, turn),
        }
    }

    fn send_outcome(&self, caller: NodeId, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.send_connected(caller, Message::Database(Database::Executed { transaction, outcome }));
    }

    fn send_status(
        &self,
        producer: NodeId,
        transaction: Transaction,
        half: Offset,
        outcome: Option<Outcome>,
        turn: &mut Turn<Self>,
    ) {
        turn.send_connected(producer, Message::Database(Database::TransactionStatus { transaction, half, outcome }));
    }
}

impl Role for Store {
    type Message = Message;
    type Timer = Work;
    type Durable = Tables<Verdicts>;
    type Setup = Settings;

    /// Recovery: open transactions are rolled back.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let volatile = VolatileState::recovered(&settings.business(), SENDER, turn.disk());
        Store { settings: *settings, volatile, open: SortedMap::new() }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Database(Database::Execute { transaction, order }) => {
                self.execute(from, transaction, order, turn);
            }
            Message::Database(Database::Query { transaction, half }) => self.query(from, transaction, half, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Work, turn: &mut Turn<Self>) {
        self.finish(timer.0, turn);
    }

    fn status(&self, _disk: &Tables<Verdicts>) -> NodeStatus {
        if self.open.is_empty() {
            NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle }
        } else {
            NodeStatus { word: Text::new("uncommitted", "事务未提交"), kind: StatusKind::Busy }
        }
    }
}
