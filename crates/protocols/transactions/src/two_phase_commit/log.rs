//! The coordinator's log.

use crate::components::database::Transaction;
use crate::components::ranges::Ranges;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A record of the coordinator's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// The coordinator's commit record. The order is committed once it is durable: the commit point.
    #[commit("decided-commit", "决定提交", "协调者日志中的提交记录。该记录落盘即为提交点，此后订单视为已提交。")]
    DecidedCommit { transaction: Transaction },
    /// The coordinator's abort record.
    #[abort("decided-abort" = "abort decision", "决定回滚", "协调者决定回滚的日志记录。")]
    DecidedAbort { transaction: Transaction },
    /// The coordinator's end record: all participants have acknowledged the decision.
    ///
    /// It is never fsynced: losing it only causes a resend.
    #[word("end", "结束", "协调者的日志记录：所有参与者都已确认，事务结束。")]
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

/// The coordinator's durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Log {
    /// Decisions that some participant has not acknowledged.
    decided: SortedMap<Transaction, Outcome>,
    /// Fully acknowledged commits, stored as ranges to keep the state small.
    committed: Ranges,
}

impl Log {
    /// The durable decision, unless it is fully acknowledged.
    pub fn decision(&self, transaction: Transaction) -> Option<Outcome> {
        self.decided.get(&transaction).copied()
    }

    /// The durable decision, if the log still has it. A fully acknowledged abort is forgotten.
    pub fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        self.decision(transaction).or(self.is_committed_everywhere(transaction).then_some(Outcome::Commit))
    }

    /// Decisions that some participant has not acknowledged.
    pub fn unacknowledged(&self) -> impl Iterator<Item = (Transaction, Outcome)> + '_ {
        self.decided.iter().map(|(transaction, outcome)| (*transaction, *outcome))
    }

    /// Whether the transaction is committed and fully acknowledged.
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

    /// `lose` takes a transaction's number and drops its decision record.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32]) -> bool {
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
    fn only_unacknowledged_decisions_are_resent() {
        let mut log = Log::default();
        let t1 = Transaction(1);
        let t2 = Transaction(2);
        log.apply(&Record::decision(t1, Outcome::Commit));
        log.apply(&Record::decision(t2, Outcome::Abort));
        log.apply(&Record::End { transaction: t1 });
        assert_eq!(log.unacknowledged().collect::<Vec<_>>(), [(t2, Outcome::Abort)]);
        assert!(log.is_committed_everywhere(t1) && !log.is_committed_everywhere(t2));
        assert!(log.on_custom_fault("lose", &[2]) && !log.on_custom_fault("lose", &[2]));
    }
}
