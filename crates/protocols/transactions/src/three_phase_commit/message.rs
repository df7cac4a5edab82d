//! The messages, log records and timers of 3PC.

use super::state::{Attempt, LocalState, StateReport};
use crate::components::business::Order;
use crate::components::database::{self, Transaction};
use faultline_protocol::prelude::*;

/// A message about one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(body)]
pub struct Message {
    pub transaction: Transaction,
    pub body: Body,
}

/// A message's type and payload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Body {
    /// The client's request to commit an order atomically across all databases.
    ///
    /// The client has the result of every order below `answered_below`.
    #[request("order", "下单", "客户端的请求：所有数据库要么都执行，要么都不执行。")]
    Order { order: Order, answered_below: Transaction },
    /// The client's query for the order's result.
    #[request("inquire", "询问", "客户端查询订单结果。")]
    Inquire,
    /// The order's result: committed or aborted.
    #[word("result", "结果", "订单的结果：已提交或已回滚。")]
    Result { outcome: Outcome },
    /// Phase 1: check the order and vote. Nothing is executed or locked yet.
    ///
    /// Transactions below `ended_below` have ended at every node and may be forgotten.
    #[request("can-commit" = "canCommit", "询问能否提交（canCommit）", "阶段 1：检查并投票，不执行也不加锁。")]
    CanCommit { order: Order, ended_below: Transaction },
    /// A vote to commit. The sender is in READY; without a termination protocol it aborts on timeout.
    #[word("yes", "赞成", "同意提交。发送方进入 READY 状态；若未启用终止协议，超时后回滚。")]
    Yes,
    /// A vote to abort. There is nothing to roll back.
    #[word("no", "反对", "投反对票，此时没有需要回滚的写入。")]
    No,
    /// Phase 2: all voted yes, so execute, lock the row, and log undo and redo.
    ///
    /// The termination protocol sends it too, with a higher attempt.
    #[request("pre-commit" = "preCommit", "预提交（preCommit）", "阶段 2：全票赞成，执行、加锁并记录 undo 与 redo。")]
    PreCommit { attempt: Attempt },
    /// Move to PREABORT. With quorums, the receiver can no longer join a commit quorum.
    #[request("pre-abort" = "preAbort", "预回滚（preAbort）", "进入 PREABORT 状态；Quorum 模式下，该参与者此后不再计入提交 Quorum。")]
    PreAbort { attempt: Attempt },
    /// The sender has durably entered the requested state.
    #[word("ack", "确认（ack）", "发送方已进入指定状态，且状态已落盘。")]
    Ack { attempt: Attempt, state: LocalState },
    /// The sender voted yes but cannot execute the order.
    #[word("refuse", "拒绝执行", "发送方已投赞成票，但执行失败。")]
    Refuse { attempt: Attempt },
    /// Phase 3: the decision is to commit.
    #[commit("commit" = "doCommit", "提交（doCommit）", "阶段 3：决定提交。")]
    Commit,
    /// The decision is to roll back.
    #[abort("abort", "回滚（abort）", "决定回滚。")]
    Abort,
    /// The participant has persisted the decision, so it need not be resent.
    #[word("done", "完成", "决定已在发送方落盘，无需再重发。")]
    Done { outcome: Outcome },
    /// A request for the receiver's state. When sent by a backup coordinator, it also supersedes lower-numbered
    /// attempts.
    ///
    /// With attempt 0 it is only a query.
    #[request("state-request" = "state?", "询问状态（state?）", "查询接收方的状态。若由新协调者发出，还会使编号更小的轮次失效。")]
    StateRequest { attempt: Attempt },
    /// The sender's state: INIT, READY, PRECOMMIT, PREABORT, COMMIT or ABORT.
    ///
    /// `promised` is the highest attempt that the sender has seen. If it exceeds `attempt`, the request was superseded.
    #[word("state", "状态", "发送方的状态：INIT、READY、PRECOMMIT、PREABORT、COMMIT 或 ABORT。")]
    State { attempt: Attempt, report: StateReport, promised: Attempt },
}

impl Body {
    /// The message that carries a decision.
    pub fn of(outcome: Outcome) -> Body {
        match outcome {
            Outcome::Commit => Body::Commit,
            Outcome::Abort => Body::Abort,
        }
    }

    /// The message that asks a site to move to PRECOMMIT or PREABORT.
    pub fn move_to(target: LocalState, attempt: Attempt) -> Body {
        match target {
            LocalState::PreAborted => Body::PreAbort { attempt },
            _ => Body::PreCommit { attempt },
        }
    }

    pub fn about(self, transaction: Transaction) -> Message {
        Message { transaction, body: self }
    }
}

/// A record of a participant's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ParticipantRecord {
    /// READY, fsynced before the yes vote.
    Ready { transaction: Transaction, order: Order, ended_below: Transaction },
    /// PRECOMMIT with undo and redo, COMMIT or ABORT, each fsynced before it is reported.
    Database(database::Record),
    /// PREABORT, fsynced before its ack. The participant can no longer join a commit quorum.
    PreAborted { transaction: Transaction },
}

impl Named for ParticipantRecord {
    fn kind(&self) -> &'static str {
        match self {
            ParticipantRecord::Ready { .. } => "ready",
            ParticipantRecord::Database(database::Record::Prepared { .. }) => "pre-committed",
            ParticipantRecord::Database(record) => record.kind(),
            ParticipantRecord::PreAborted { .. } => "pre-aborted",
        }
    }

    fn subject(&self) -> Subject {
        match self {
            ParticipantRecord::Ready { transaction, .. } | ParticipantRecord::PreAborted { transaction } => {
                transaction.subject()
            }
            ParticipantRecord::Database(record) => record.subject(),
        }
    }

    fn tone(&self) -> Tone {
        match self {
            ParticipantRecord::Database(record) => record.tone(),
            _ => Tone::Reply,
        }
    }
}

/// A record of the coordinator's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum CoordinatorRecord {
    /// The coordinator's start record.
    ///
    /// It is not fsynced: without a record, no participant can be in PRECOMMIT, so recovery aborts.
    #[word("start", "开始", "协调者的日志记录：事务已开始。")]
    Started { transaction: Transaction, answered_below: Transaction },
    /// The coordinator's record of phase 2. From now on, a participant may be in PRECOMMIT.
    ///
    /// It is fsynced before the first preCommit is sent.
    #[word("pre-committing" = "precommit", "进入阶段 2（precommit）", "协调者发送 preCommit 前写入的日志记录，表示可能已有参与者进入 PRECOMMIT。")]
    PreCommitting { transaction: Transaction },
    /// The coordinator's commit record.
    ///
    /// The coordinator's abort record.
    ///
    /// Either is fsynced before the decision is sent.
    #[commit("decided-commit" = "commit decision", "决定提交", "协调者决定提交的日志记录。")]
    #[abort("decided-abort" = "abort decision", "决定回滚", "协调者决定回滚的日志记录。")]
    Decided { transaction: Transaction, outcome: Outcome },
    /// The coordinator's end record: all participants have acknowledged the decision.
    ///
    /// It is not fsynced.
    #[word("end", "结束", "协调者的日志记录：所有参与者都已执行决定。")]
    Ended { transaction: Transaction },
}

/// A timer for one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(kind)]
pub struct Timer {
    pub transaction: Transaction,
    pub kind: TimerKind,
}

/// The purpose of a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum TimerKind {
    /// The coordinator stops waiting for votes and aborts.
    #[word("votes" = "vote timeout", "投票超时", "协调者不再等待投票，决定回滚。")]
    Votes,
    /// The coordinator stops waiting for preCommit acks.
    #[word("acks" = "ack timeout", "确认超时", "协调者不再等待 preCommit 的 ack。")]
    Acks,
    /// The coordinator resends its decision to participants that have not acknowledged it.
    #[word("retry", "重发", "协调者向尚未确认的参与者重发决定。")]
    Retry,
    /// A participant stops waiting for the coordinator.
    #[word("patience" = "participant timeout", "参与者超时", "参与者等待协调者超时。")]
    Timeout,
    /// A node stops waiting for responses in the termination protocol.
    #[word("answers" = "response timeout", "响应超时", "终止协议中，节点等待其他节点响应超时。")]
    Answers,
    /// A node retries the termination protocol.
    #[word("again" = "next attempt", "重试", "重新执行终止协议。")]
    Again,
    /// The client stops waiting and queries the order's result.
    #[word("answer" = "client timeout", "客户端超时", "客户端不再等待，查询订单结果。")]
    Answer,
}

impl TimerKind {
    pub fn of(self, transaction: Transaction) -> Timer {
        Timer { transaction, kind: self }
    }
}
