//! A coordinator's log: open transactions, their branches and their decisions.

use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::changes::ChangeLog;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A coordinator's log record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// A log record: the transaction is open.
    ///
    /// Seata: Begin; dtm: prepared. Also records which results the initiator has received.
    #[word("opened", "事务开启记录", "日志记录：事务已开启。")]
    Opened { transaction: Transaction, order: Order, answered_below: Transaction },
    /// A log record: this branch is registered.
    #[word("branch", "分支记录", "日志记录：分支已注册。")]
    Branch { transaction: Transaction, branch: NodeId },
    /// A log record: the decision to commit, which is final.
    ///
    /// A log record: the decision to roll back, which is final.
    ///
    /// Seata: Committing, Rollbacking; dtm: submitted, aborting.
    #[commit("decided-commit", "提交决定", "日志记录：决定全局提交，不再更改。")]
    #[abort("decided-abort", "回滚决定", "日志记录：决定全局回滚，不再更改。")]
    Decided { transaction: Transaction, outcome: Outcome },
    /// A log record: every branch has completed the second phase.
    ///
    /// Seata: Committed, Rollbacked; dtm: succeed, failed. Never forced.
    #[word("ended", "结束", "日志记录：所有分支都已执行完毕。")]
    Ended { transaction: Transaction },
}

impl About for Record {
    fn subject(&self) -> Subject {
        Named::subject(self)
    }
}

/// The logged state of an open transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    pub order: Order,
    pub branches: SortedSet<NodeId>,
    pub decided: Option<Outcome>,
}

/// A coordinator's disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Log {
    open: SortedMap<Transaction, Entry>,
    /// Outcomes that the initiator may still ask for.
    ended: SortedMap<Transaction, Outcome>,
    /// The initiator has the results of all lower transactions.
    answered_below: Transaction,
    /// The transactions of the latest decisions.
    #[serde(skip)]
    pub(super) decisions: ChangeLog,
}

impl Default for Log {
    fn default() -> Log {
        Log {
            open: SortedMap::new(),
            ended: SortedMap::new(),
            answered_below: Transaction(1),
            decisions: ChangeLog::default(),
        }
    }
}

impl Log {
    /// The state of an open transaction.
    pub fn open(&self, transaction: Transaction) -> Option<&Entry> {
        self.open.get(&transaction)
    }

    /// All open transactions.
    pub fn all_open(&self) -> impl Iterator<Item = (Transaction, &Entry)> + '_ {
        self.open.iter().map(|(transaction, entry)| (*transaction, entry))
    }

    /// A transaction's decision, whether or not it has ended.
    pub fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        let open = self.open.get(&transaction).and_then(|entry| entry.decided);
        open.or_else(|| self.ended.get(&transaction).copied())
    }

    /// Whether it has ended, even if its outcome has been discarded.
    pub fn is_over(&self, transaction: Transaction) -> bool {
        let forgotten = transaction < self.answered_below && !self.open.contains_key(&transaction);
        forgotten || self.ended.contains_key(&transaction)
    }
}

impl Durable for Log {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Opened { transaction, order, answered_below } => {
                let entry = Entry { order: *order, branches: SortedSet::new(), decided: None };
                if !self.is_over(*transaction) {
                    self.open.entry(*transaction).or_insert(entry);
                }
                self.answered_below = self.answered_below.max(*answered_below);
                self.ended.retain(|transaction, _| transaction >= answered_below);
            }
            Record::Branch { transaction, branch } => {
                if let Some(entry) = self.open.get_mut(transaction) {
                    entry.branches.insert(*branch);
                }
            }
            Record::Decided { transaction, outcome } => {
                self.decisions.push(transaction.subject());
                if let Some(entry) = self.open.get_mut(transaction) {
                    entry.decided = Some(*outcome);
                }
            }
            Record::Ended { transaction } => {
                if let Some(outcome) = self.open.remove(transaction).and_then(|entry| entry.decided)
                    && *transaction >= self.answered_below
                {
                    self.ended.insert(*transaction, outcome);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outcome_is_kept_until_the_initiator_has_it() {
        let mut log = Log::default();
        let t1 = Transaction(1);
        let t2 = Transaction(2);
        let order = Order { row: 0, units: 1 };
        log.apply(&Record::Opened { transaction: t1, order, answered_below: t1 });
        log.apply(&Record::Branch { transaction: t1, branch: NodeId(2) });
        log.apply(&Record::Decided { transaction: t1, outcome: Outcome::Commit });
        assert_eq!((log.outcome(t1), log.is_over(t1)), (Some(Outcome::Commit), false));
        log.apply(&Record::Ended { transaction: t1 });
        assert_eq!((log.outcome(t1), log.is_over(t1)), (Some(Outcome::Commit), true));
        log.apply(&Record::Opened { transaction: t2, order, answered_below: t2 });
        assert_eq!((log.outcome(t1), log.is_over(t1)), (None, true));
        assert_eq!(log.all_open().map(|(transaction, _)| transaction).collect::<Vec<_>>(), [t2]);
    }
}
