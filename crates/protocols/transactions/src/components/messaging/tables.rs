//! A service's database: business rows and a message table in one log, so that a transaction updates both atomically.
//!
//! [`Tables`] is the durable state, and [`VolatileState`] the in-memory state including unsynced writes. Transactions are serial
//! in the log, so a crash that loses one also loses those that depend on it.

use crate::components::business::{Business, Order};
use crate::components::database::{RowDelta, Schema, Transaction};
use crate::components::eventual::{Operation, Posting, ServiceRows};
use crate::components::ranges::Ranges;
use faultline_protocol::prelude::*;

/// A log record. `R` is an update of the message table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record<R: Named> {
    /// A log record: one local transaction, covering both the business data and the message table.
    #[commit("local-commit" = "local commit", "本地提交（local commit）", "日志记录：一个本地事务，业务数据和消息表的改动都在其中。")]
    Local { posting: Posting, row: Option<R> },
    /// A local transaction that updates only the message table.
    #[inner]
    Row(R),
}

/// The durable state: business rows, applied orders and the message table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Tables<T> {
    /// The service's rows.
    pub rows: ServiceRows,
    /// The orders that this service has applied, as a unique key.
    pub done: Ranges,
    pub table: T,
    #[serde(skip)]
    applied: RecordCount,
}

/// How many records were applied. It is not part of the state: tables with equal rows are equal.
#[derive(Clone, Debug, Default)]
struct RecordCount(u64);

impl PartialEq for RecordCount {
    fn eq(&self, _other: &RecordCount) -> bool {
        true
    }
}

impl Eq for RecordCount {}

impl<T> Tables<T> {
    /// Whether the service has applied the order.
    pub fn has(&self, transaction: Transaction) -> bool {
        self.done.contains(transaction.0)
    }
}

impl<T: Durable> Durable for Tables<T> {
    type Record = Record<T::Record>;

    fn apply(&mut self, record: &Record<T::Record>) {
        self.applied.0 += 1;
        match record {
            Record::Local { posting, row } => {
                self.rows.read(posting);
                self.done.insert(posting.transaction.0);
                for row in row.iter() {
                    self.table.apply(row);
                }
            }
            Record::Row(row) => self.table.apply(row),
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32]) -> bool {
        self.table.on_custom_fault(key, arguments)
    }
}

/// The database's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct VolatileState<T> {
    #[serde(skip)]
    number: u8,
    #[serde(skip)]
    schema: Schema,
    tables: Tables<T>,
}

impl<T: Durable> VolatileState<T> {
    /// The volatile state after recovery.
    pub fn recovered(business: &Business, number: u8, disk: &Tables<T>) -> VolatileState<T> {
        VolatileState { number, schema: business.schema(number), tables: disk.clone() }
    }

    pub fn tables(&self) -> &Tables<T> {
        &self.tables
    }

    pub fn table(&self) -> &T {
        &self.tables.table
    }

    /// Whether a write is not durable yet. Takes constant time, unlike comparing the tables.
    pub fn is_ahead_of(&self, disk: &Tables<T>) -> bool {
        self.tables.applied.0 > disk.applied.0
    }

    pub fn schema(&self) -> Schema {
        self.schema
    }

    fn change(&self, order: Order) -> RowDelta {
        let [change] = Business::changes(self.number, order);
        change
    }

    /// Whether the business rows allow this service to apply the order.
    pub fn allows(&self, operation: Operation, order: Order) -> bool {
        self.tables.rows.allow(&self.schema, operation, self.change(order))
    }

    /// The record of the local transaction that applies an order. It commits when it is durable.
    pub fn local(
        &self,
        transaction: Transaction,
        operation: Operation,
        order: Order,
        row: Option<T::Record>,
    ) -> Record<T::Record> {
        let posting = self.tables.rows.posting(&self.schema, transaction, operation, self.change(order));
        Record::Local { posting, row }
    }

    /// Applies a custom fault to the durable message table.
    pub fn on_custom_fault(&mut self, key: &str, arguments: &[u32]) -> bool {
        self.tables.on_custom_fault(key, arguments)
    }

    /// Runs one local transaction: visible locally at once, and durable before any response.
    pub fn write<R: Role<Durable = Tables<T>>>(&mut self, record: Record<T::Record>, turn: &mut Turn<R>) {
        self.read(&record);
        turn.write(record);
        turn.fsync();
    }

    fn read(&mut self, record: &Record<T::Record>) {
        self.tables.apply(record);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::messaging::{RECEIVER, Refuser, business};
    use faultline_sim::role::Diskless;

    const ORDER: Order = Order { row: 0, units: 2 };

    #[test]
    fn unsynced_writes_are_visible_locally_and_lost_in_a_crash() {
        let model = business(2, 2, Refuser::Nobody);
        let disk = Tables::<Diskless>::default();
        let mut volatile = VolatileState::recovered(&model, RECEIVER, &disk);
        for number in 1..=2 {
            volatile.read(&volatile.local(Transaction(number), Operation::Action, ORDER, None));
        }
        assert_eq!(volatile.tables().rows.net_change(), 120, "the second write reads the first");
        assert!(volatile.tables().has(Transaction(2)));
        assert!(volatile.is_ahead_of(&disk) && !volatile.is_ahead_of(volatile.tables()));
        assert!(!VolatileState::recovered(&model, RECEIVER, &disk).tables().has(Transaction(1)));
    }

    #[test]
    fn an_order_beyond_the_limit_is_refused() {
        let model = business(2, 2, Refuser::Receiver);
        let volatile = VolatileState::recovered(&model, RECEIVER, &Tables::<Diskless>::default());
        assert!(!volatile.allows(Operation::Action, ORDER));
    }
}
