//! The orchestrator's log: each saga's progress and direction.

use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The orchestrator's log record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// A log record: a saga begins.
    #[word("opened", "已开启", "日志记录：Saga 已开始。")]
    Opened { transaction: Transaction, order: Order },
    /// A log record: the step has committed.
    #[word("step-done", "步骤完成", "日志记录：这一步已提交。")]
    StepDone { transaction: Transaction, step: u8 },
    /// A log record: the saga starts compensating.
    #[abort("turned" = "compensating", "开始补偿", "日志记录：Saga 开始补偿，不再向前执行。")]
    Turned { transaction: Transaction, step: u8 },
    /// A log record: the step is compensated.
    #[word("step-undone", "步骤已补偿", "日志记录：这一步已补偿。")]
    StepUndone { transaction: Transaction, step: u8 },
    /// A log record: all steps have completed, or all started steps have been compensated.
    #[decision("ended", "结束", "日志记录：所有步骤已完成，或补偿已全部完成。")]
    Ended { transaction: Transaction, outcome: Outcome },
    /// A log record: all semantic locks are released.
    ///
    /// Never forced.
    #[word("closed", "已关闭", "日志记录：语义锁已全部释放。")]
    Closed { transaction: Transaction },
}

/// A saga's direction and progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum SagaState {
    /// This step, from 1, is to be done next.
    Forward(u8),
    /// Compensating from step `from` down to 1, with a count of those already compensated.
    Back { from: u8, undone: u8 },
    /// Ended; semantic locks may still have to be released.
    Over(Outcome),
}

/// The logged state of a saga.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    pub order: Order,
    /// The state.
    pub state: SagaState,
}

/// The orchestrator's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Log {
    open: SortedMap<Transaction, Entry>,
    ended: SortedMap<Transaction, Outcome>,
}

impl Log {
    pub fn open(&self, transaction: Transaction) -> Option<&Entry> {
        self.open.get(&transaction)
    }

    /// Every saga that is running or still holds semantic locks.
    pub fn all_open(&self) -> impl Iterator<Item = (Transaction, &Entry)> + '_ {
        self.open.iter().map(|(transaction, entry)| (*transaction, entry))
    }

    /// How a saga ended.
    pub fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        self.ended.get(&transaction).copied()
    }

    fn state(&mut self, transaction: Transaction) -> Option<&mut SagaState> {
        self.open.get_mut(&transaction).map(|entry| &mut entry.state)
    }
}

impl Durable for Log {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        let transaction = Transaction::of(record);
        match *record {
            Record::Opened { order, .. } => {
                self.open.insert(transaction, Entry { order, state: SagaState::Forward(1) });
            }
            Record::StepDone { step, .. } => {
                if let Some(state) = self.state(transaction) {
                    *state = SagaState::Forward(step + 1);
                }
            }
            Record::Turned { step, .. } => {
                if let Some(state) = self.state(transaction) {
                    *state = SagaState::Back { from: step, undone: 0 };
                }
            }
            Record::StepUndone { .. } => {
                if let Some(SagaState::Back { undone, .. }) = self.state(transaction) {
                    *undone += 1;
                }
            }
            Record::Ended { outcome, .. } => {
                if let Some(state) = self.state(transaction) {
                    *state = SagaState::Over(outcome);
                }
                self.ended.insert(transaction, outcome);
            }
            Record::Closed { .. } => {
                self.open.remove(&transaction);
            }
        }
    }
}
