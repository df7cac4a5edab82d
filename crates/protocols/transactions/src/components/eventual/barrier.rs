//! dtm's sub-transaction barrier: a table with a unique key per operation, written in the same local transaction as the
//! business data.
//!
//! A Cancel or compensation first inserts the row of the operation that it undoes. If that insert succeeds, there is
//! nothing to undo (a *null compensation*), and the row blocks the late (*dangling*) operation. A skipped operation
//! returns success.
//!
//! Source: dtm, `client/dtmcli/barrier.go`.

use super::service_rows::Operation;
use crate::components::database::Transaction;
use faultline_sim::sorted::SortedMap;
use serde::Serialize;

/// A row of the barrier table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    pub transaction: Transaction,
    /// The operation in the row's key.
    pub operation: Operation,
    /// The operation that inserted the row. It differs after a null compensation.
    pub reason: Operation,
}

/// The barrier's decision on an incoming operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BarrierDecision {
    /// The rows to be written, in the same local transaction as the business, whether that runs or not.
    pub rows: Vec<Row>,
    /// Whether the business runs.
    pub runs: bool,
}

/// The barrier table of one branch.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Barrier(SortedMap<(Transaction, Operation), Operation>);

impl Barrier {
    /// The operation that this one undoes, if any.
    fn origin(operation: Operation) -> Option<Operation> {
        match operation {
            Operation::Cancel => Some(Operation::Try),
            Operation::Compensate => Some(Operation::Action),
            _ => None,
        }
    }

    /// Decides whether an incoming operation runs, and which rows to insert.
    pub fn arrives(&self, transaction: Transaction, operation: Operation) -> BarrierDecision {
        let missing = |wanted: &Operation| !self.0.contains_key(&(transaction, *wanted));
        let null_compensation = Barrier::origin(operation).filter(missing);
        let first_time = missing(&operation);
        let row = |covered| Row { transaction, operation: covered, reason: operation };
        let mut rows: Vec<Row> = null_compensation.map(row).into_iter().collect();
        if first_time {
            rows.push(row(operation));
        }
        BarrierDecision { rows, runs: first_time && null_compensation.is_none() }
    }

    /// The check-back for a transactional message: whether the sender's local transaction committed. If it did not, the
    /// returned tombstone prevents it from committing later.
    pub fn query_prepared(&self, transaction: Transaction) -> (Option<Row>, bool) {
        match self.0.get(&(transaction, Operation::Message)) {
            Some(reason) => (None, *reason == Operation::Message),
            None => {
                let tombstone = Row { transaction, operation: Operation::Message, reason: Operation::Cancel };
                (Some(tombstone), false)
            }
        }
    }

    /// Applies an inserted row.
    pub fn read(&mut self, row: &Row) {
        self.0.entry((row.transaction, row.operation)).or_insert(row.reason);
    }

    /// Whether there is a row for the operation, and which operation wrote it.
    pub fn reason(&self, transaction: Transaction, operation: Operation) -> Option<Operation> {
        self.0.get(&(transaction, operation)).copied()
    }

    /// The rows, in order.
    pub fn rows(&self) -> impl Iterator<Item = Row> + '_ {
        self.0.iter().map(|((transaction, operation), reason)| Row {
            transaction: *transaction,
            operation: *operation,
            reason: *reason,
        })
    }

    /// Deletes a transaction's rows.
    pub fn clean(&mut self, transaction: Transaction) {
        self.0.retain(|(of, _), _| *of != transaction);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Published sequences, by arrival order at one branch: which operations run their business, and the last answer.
    const SEQUENCES: [(&str, &str, &str); 13] = [
        ("try", "try", "200"),
        ("try try", "try", "200"),
        ("cancel", "-", "200"),
        ("cancel try", "-", "200"),
        ("cancel cancel try", "-", "200"),
        ("try cancel", "try cancel", "200"),
        ("try cancel cancel", "try cancel", "200"),
        ("try cancel try", "try cancel", "200"),
        ("try confirm confirm", "try confirm", "200"),
        ("action compensate", "action compensate", "200"),
        ("compensate action", "-", "200"),
        ("queryPrepared msg-do", "-", "DoAndSubmit returns ErrDuplicated, tx rolled back"),
        ("msg-do queryPrepared", "msg-do", "200 (commit)"),
    ];

    /// Applies one call. Returns the business operation that ran, if any, and the response.
    fn arrive(barrier: &mut Barrier, word: &str) -> (Option<&'static str>, &'static str) {
        let transaction = Transaction(1);
        if word == "queryPrepared" {
            let (row, committed) = barrier.query_prepared(transaction);
            for row in row.iter() {
                barrier.read(row);
            }
            return (None, if committed { "200 (commit)" } else { "409 (rolled back)" });
        }
        let operation = match word {
            "try" => Operation::Try,
            "confirm" => Operation::Confirm,
            "cancel" => Operation::Cancel,
            "action" => Operation::Action,
            "compensate" => Operation::Compensate,
            "msg-do" => Operation::Message,
            _ => panic!("{word}"),
        };
        let decision = barrier.arrives(transaction, operation);
        decision.rows.iter().for_each(|row| barrier.read(row));
        let runs = decision.runs.then_some(if operation == Operation::Message { "msg-do" } else { operation.word() });
        let refused = operation == Operation::Message && !decision.runs;
        (runs, if refused { "DoAndSubmit returns ErrDuplicated, tx rolled back" } else { "200" })
    }

    #[test]
    fn matches_the_published_sequences() {
        for (arrivals, expected_runs, expected_answer) in SEQUENCES {
            let mut barrier = Barrier::default();
            let mut runs = Vec::new();
            let mut response = "";
            for word in arrivals.split(' ') {
                let (ran, answered) = arrive(&mut barrier, word);
                runs.extend(ran);
                response = answered;
            }
            let runs = if runs.is_empty() { "-".to_owned() } else { runs.join(" ") };
            assert_eq!((runs.as_str(), response), (expected_runs, expected_answer), "{arrivals}");
        }
    }
}
