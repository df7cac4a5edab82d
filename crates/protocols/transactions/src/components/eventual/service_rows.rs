//! A service's business data: available and reserved amounts per row, updated by atomic local transactions.
//!
//! A Try *freezes* the stock that it will deduct and marks incoming money as *pending*. Protocols without reservations
//! leave both at zero.

use crate::components::database::{RowDelta, RowNumber, Schema, Transaction};
use faultline_sim::bookkeeping;
use faultline_sim::payload::{About, Subject};
use faultline_sim::sorted::SortedMap;
use serde::Serialize;
use std::collections::VecDeque;

/// What a service does for an order, each time in one local transaction. The names are dtm's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Operation {
    /// TCC: checks and reserves.
    Try,
    /// TCC: consumes the reservation.
    Confirm,
    /// TCC: releases the reservation.
    Cancel,
    /// Saga: a forward step. Also a message consumer's update.
    Action,
    /// Saga: undoes a forward step.
    Compensate,
    /// Transactional messages: the sender's own local transaction.
    Message,
}

impl Operation {
    pub fn word(self) -> &'static str {
        match self {
            Operation::Try => "try",
            Operation::Confirm => "confirm",
            Operation::Cancel => "cancel",
            Operation::Action => "action",
            Operation::Compensate => "compensate",
            Operation::Message => "msg",
        }
    }

    /// Whether it is a Cancel or a compensation.
    pub fn undoes(self) -> bool {
        matches!(self, Operation::Cancel | Operation::Compensate)
    }

    /// Whether it is an order's first operation at a service.
    pub fn begins(self) -> bool {
        matches!(self, Operation::Try | Operation::Action | Operation::Message)
    }
}

/// The amounts in a row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Levels {
    /// Free for any order.
    pub available: i64,
    /// Moved out of `available` by unfinished orders.
    pub frozen: i64,
    /// Expected from orders that are not finished: not yet available.
    pub pending: i64,
}

impl Levels {
    /// The amount on hand: available plus frozen.
    pub fn there(self) -> i64 {
        self.available + self.frozen
    }

    /// Whether nothing is frozen or pending.
    pub fn is_at_rest(self) -> bool {
        self.frozen == 0 && self.pending == 0
    }

    /// The lowest of the three.
    pub fn lowest(self) -> i64 {
        self.available.min(self.frozen).min(self.pending)
    }

    /// The amounts after an operation, without checking limits.
    pub fn after(self, operation: Operation, by: i64) -> Levels {
        let Levels { available, frozen, pending } = self;
        let taken = by.min(0).saturating_neg();
        let brought = by.max(0);
        match operation {
            Operation::Try => {
                Levels { available: available - taken, frozen: frozen + taken, pending: pending + brought }
            }
            Operation::Confirm => {
                Levels { available: available + brought, frozen: frozen - taken, pending: pending - brought }
            }
            Operation::Cancel => {
                Levels { available: available + taken, frozen: frozen - taken, pending: pending - brought }
            }
            Operation::Action | Operation::Message => Levels { available: available + by, ..self },
            Operation::Compensate => Levels { available: available - by, ..self },
        }
    }
}

/// What a local transaction did to a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Written {
    /// The order's change at this service; undoing operations reverse it.
    pub change: RowDelta,
    pub before: Levels,
    pub after: Levels,
}

/// One atomic local transaction of a service for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Posting {
    pub transaction: Transaction,
    pub operation: Operation,
    /// `None` for an empty rollback.
    pub written: Option<Written>,
}

impl About for Posting {
    fn subject(&self) -> Subject {
        self.transaction.subject()
    }
}

/// A local transaction that correct guards would have prevented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anomaly {
    Repeated(Operation),
    /// It took effect after it had been undone.
    Late(Operation),
    /// It undid something that had never taken effect.
    UndoneWithoutEffect,
    LostUpdate,
    BelowZero,
}

/// How many postings are kept for monitors: more than ever become durable at once.
const RECENT_MAX: usize = 128;

/// A service's rows: the result of replaying its local transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ServiceRows {
    rows: SortedMap<RowNumber, Levels>,
    /// The change of the amount on hand since the start, over all rows.
    net_change: i64,
    /// For monitors only.
    #[serde(serialize_with = "bookkeeping::value")]
    posted: u32,
    #[serde(serialize_with = "bookkeeping::value")]
    recent: VecDeque<Posting>,
    /// The latest anomaly, for the card only.
    #[serde(skip)]
    anomaly: Option<Anomaly>,
}

impl ServiceRows {
    /// The amounts in a row.
    pub fn levels(&self, schema: &Schema, row: RowNumber) -> Levels {
        let untouched = Levels { available: schema.initially, ..Levels::default() };
        self.rows.get(&row).copied().unwrap_or(untouched)
    }

    /// Whether the operation keeps the row within its limits. Confirm and Cancel were checked by their Try.
    pub fn allow(&self, schema: &Schema, operation: Operation, change: RowDelta) -> bool {
        let Levels { available, pending, .. } = self.levels(schema, change.row);
        let by = match operation {
            Operation::Confirm | Operation::Cancel => return true,
            Operation::Compensate => change.by.saturating_neg(),
            Operation::Try | Operation::Action | Operation::Message => change.by,
        };
        match by {
            ..0 => available + by >= schema.at_least,
            _ => available + pending + by <= schema.at_most,
        }
    }

    /// The local transaction for an operation, to be logged and then [applied](Books::read).
    pub fn posting(
        &self,
        schema: &Schema,
        transaction: Transaction,
        operation: Operation,
        change: RowDelta,
    ) -> Posting {
        let before = self.levels(schema, change.row);
        let written = Written { change, before, after: before.after(operation, change.by) };
        Posting { transaction, operation, written: Some(written) }
    }

    /// Applies a local transaction.
    pub fn read(&mut self, posting: &Posting) {
        if let Some(Written { change, before, after }) = posting.written {
            let was = self.rows.insert(change.row, after).unwrap_or(before);
            self.net_change += after.there() - was.there();
        }
        self.anomaly = self.anomaly_of(posting).or(self.anomaly);
        self.posted = self.posted.wrapping_add(1);
        if self.recent.len() == RECENT_MAX {
            self.recent.pop_front();
        }
        self.recent.push_back(*posting);
    }

    /// What is wrong with the next local transaction, as far as the recent ones show.
    fn anomaly_of(&self, posting: &Posting) -> Option<Anomaly> {
        let Written { change, before, after } = posting.written?;
        let operation = posting.operation;
        let mut is_repeated = false;
        let mut is_undone = false;
        let mut has_begun = false;
        for earlier in self.recent.iter().filter(|earlier| earlier.transaction == posting.transaction) {
            is_repeated |= earlier.written.is_some() && earlier.operation == operation;
            is_undone |= earlier.operation.undoes();
            has_begun |= earlier.written.is_some() && earlier.operation.begins();
        }
        if is_repeated {
            Some(Anomaly::Repeated(operation))
        } else if is_undone && operation.begins() {
            Some(Anomaly::Late(operation))
        } else if !has_begun && operation.undoes() && self.recent.len() < RECENT_MAX {
            Some(Anomaly::UndoneWithoutEffect)
        } else if after != before.after(operation, change.by) {
            Some(Anomaly::LostUpdate)
        } else {
            (after.lowest() < 0).then_some(Anomaly::BelowZero)
        }
    }

    /// The latest anomaly among the local transactions.
    pub fn anomaly(&self) -> Option<Anomaly> {
        self.anomaly
    }

    /// The last local transaction.
    pub fn last(&self) -> Option<Posting> {
        self.recent.back().copied()
    }

    /// Spends from a row outside any order. The amount still counts towards the conserved sum.
    pub fn spend(&mut self, row: RowNumber, amount: i64) {
        if let Some(levels) = self.rows.get_mut(&row) {
            levels.available -= amount;
        }
    }

    /// The change since the start of the amount on hand plus the amount spent, over all rows.
    pub fn net_change(&self) -> i64 {
        self.net_change
    }

    /// The current amounts of every row that was written.
    pub fn touched(&self) -> impl Iterator<Item = (RowNumber, Levels)> + '_ {
        self.rows.iter().map(|(row, levels)| (*row, *levels))
    }

    /// How many local transactions there have been.
    pub fn posted(&self) -> u32 {
        self.posted
    }

    /// The local transactions after the first `seen`, in order.
    pub fn posted_since(&self, seen: u32) -> impl Iterator<Item = Posting> + '_ {
        let fresh = (self.posted.wrapping_sub(seen) as usize).min(self.recent.len());
        self.recent.iter().skip(self.recent.len() - fresh).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::business::{Business, Order};

    const SHOP: Business = Business { databases: 8, rows: 2, orders: 1, refuses: None, stock: None };

    fn apply_all(number: u8, operations: &[Operation]) -> (Levels, Levels) {
        let schema = SHOP.schema(number);
        let [change] = Business::changes(number, Order { row: 1, units: 2 });
        let mut rows = ServiceRows::default();
        let before = rows.levels(&schema, 1);
        for operation in operations {
            assert!(rows.allow(&schema, *operation, change), "{operation:?} at {number}");
            rows.read(&rows.posting(&schema, Transaction(1), *operation, change));
        }
        assert_eq!(rows.net_change(), rows.levels(&schema, 1).there() - before.there());
        (before, rows.levels(&schema, 1))
    }

    #[test]
    fn try_then_confirm_equals_an_action() {
        for number in 1..=8 {
            let (_, tried) = apply_all(number, &[Operation::Try, Operation::Confirm]);
            assert_eq!(tried, apply_all(number, &[Operation::Action]).1);
            assert!(tried.is_at_rest());
        }
    }

    #[test]
    fn undoing_restores_the_row() {
        for number in 1..=8 {
            let (before, cancelled) = apply_all(number, &[Operation::Try, Operation::Cancel]);
            assert_eq!(before, cancelled);
            let (before, compensated) = apply_all(number, &[Operation::Action, Operation::Compensate]);
            assert_eq!(before, compensated);
        }
    }

    #[test]
    fn anomalies_are_recognised() {
        use Operation::{Cancel, Confirm, Try};
        let anomaly = |operations: &[Operation]| {
            let schema = SHOP.schema(1);
            let mut rows = ServiceRows::default();
            for operation in operations {
                rows.read(&rows.posting(&schema, Transaction(1), *operation, RowDelta { row: 0, by: -1 }));
            }
            rows.anomaly()
        };
        assert_eq!(anomaly(&[Try, Confirm]), None);
        assert_eq!(anomaly(&[Try, Cancel]), None);
        assert_eq!(anomaly(&[Try, Confirm, Confirm]), Some(Anomaly::Repeated(Confirm)));
        assert_eq!(anomaly(&[Cancel]), Some(Anomaly::UndoneWithoutEffect));
        assert_eq!(anomaly(&[Cancel, Try]), Some(Anomaly::Late(Try)));
        assert_eq!(anomaly(&[Confirm]), Some(Anomaly::BelowZero));
    }

    #[test]
    fn frozen_stock_is_on_hand_and_pending_money_is_not() {
        let (before, stock) = apply_all(1, &[Operation::Try]);
        assert_eq!((stock.available, stock.frozen, stock.there()), (before.available - 2, 2, before.there()));
        let (_, payments) = apply_all(2, &[Operation::Try]);
        assert_eq!(payments, Levels { available: 0, frozen: 0, pending: 60 });
    }
}
