//! The coordinator's log, and what it makes of it: the decisions that not everybody has acknowledged.

use faultline_components::database::Transaction;
use faultline_components::ranges::Ranges;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// What the coordinator logs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// The coordinator's log record that is the commit point: once on disk, the order is committed.
    #[commit("decided-commit", "决定提交（decided-commit）", "协调者的日志记录，即提交点：一旦落盘，订单就已提交。")]
    DecidedCommit { transaction: Transaction },
    /// The coordinator's log record of an abort.
    #[abort("decided-abort", "决定中止（decided-abort）", "协调者决定中止的日志记录。")]
    DecidedAbort { transaction: Transaction },
    /// The coordinator's log record that all have acknowledged: it may forget the order.
    ///
    /// Everybody has acknowledged. Never forced: without it the decision is merely repeated.
    #[word("end", "结束（end）", "协调者的日志记录：全部已应答，可以忘记这个订单。")]
    End { transaction: Transaction },
}

impl Record {
    /// The record that makes a decision durable.
    pub fn decision(transaction: Transaction, outcome: Outcome) -> Record {
        match outcome {
            Outcome::Commit => Record::DecidedCommit { transaction },
            Outcome::Abort => Record::DecidedAbort { transaction },
        }
    }
}

/// The coordinator's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Log {
    /// Decisions that not everybody has acknowledged.
    decided: SortedMap<Transaction, Outcome>,
    /// Committed and acknowledged by all: kept as ranges, so that a long run keeps the log short.
    committed: Ranges,
}

impl Log {
    /// The decision, if it is durable and not everybody has acknowledged it.
    pub fn decision(&self, transaction: Transaction) -> Option<Outcome> {
        self.decided.get(&transaction).copied()
    }

    /// The durable decision, as far as the log remembers it: an acknowledged abort is forgotten.
    pub fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        self.decision(transaction).or(self.is_committed_everywhere(transaction).then_some(Outcome::Commit))
    }

    /// Decisions that not everybody has acknowledged.
    pub fn unacknowledged(&self) -> impl Iterator<Item = (Transaction, Outcome)> + '_ {
        self.decided.iter().map(|(transaction, outcome)| (*transaction, *outcome))
    }

    /// Whether the transaction was committed and everybody has acknowledged it.
    pub fn is_committed_everywhere(&self, transaction: Transaction) -> bool {
        self.committed.contains(transaction.0)
    }
}

impl Durable for Log {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::DecidedCommit { transaction } => {
                self.decided.insert(*transaction, Outcome::Commit);
            }
            Record::DecidedAbort { transaction } => {
                self.decided.insert(*transaction, Outcome::Abort);
            }
            Record::End { transaction } => {
                if self.decided.remove(transaction) == Some(Outcome::Commit) {
                    self.committed.insert(transaction.0);
                }
            }
        }
    }

    /// `lose`, with a transaction's number: its decision's record is gone.
    fn intervene(&mut self, key: &str, arguments: &[u32]) -> bool {
        match (key, arguments) {
            ("lose", [transaction]) => self.decided.remove(&Transaction(*transaction)).is_some(),
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_not_acknowledged_is_repeated() {
        let mut log = Log::default();
        let (t1, t2) = (Transaction(1), Transaction(2));
        log.apply(&Record::decision(t1, Outcome::Commit));
        log.apply(&Record::decision(t2, Outcome::Abort));
        log.apply(&Record::End { transaction: t1 });
        assert_eq!(log.unacknowledged().collect::<Vec<_>>(), [(t2, Outcome::Abort)]);
        assert!(log.is_committed_everywhere(t1) && !log.is_committed_everywhere(t2));
        assert!(log.intervene("lose", &[2]) && !log.intervene("lose", &[2]));
    }
}
