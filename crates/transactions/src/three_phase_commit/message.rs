//! What the nodes send each other, write to their logs and set for themselves.

use super::state::{Attempt, LocalState, Report};
use faultline_components::business::Order;
use faultline_components::database::{self, Transaction};
use faultline_protocol::prelude::*;

/// Every message is about one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(body)]
pub struct Message {
    pub transaction: Transaction,
    pub body: Body,
}

/// What a message says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Body {
    /// The client wants this done at every database, or at none.
    ///
    /// It has the answers to every order below `answered_below`.
    #[request("order", "下单（order）", "客户端要求：所有数据库都做，或者都不做。")]
    Order { order: Order, answered_below: Transaction },
    /// What became of the order?
    #[request("inquire", "询问（inquire）", "订单结果如何？")]
    Inquire,
    /// What became of the order.
    #[word("result", "结果（result）", "订单的结果。")]
    Result { outcome: Outcome },
    /// Would it go through? Nothing is executed or locked yet.
    ///
    /// Phase 1. Transactions below `ended_below` are over everywhere and may be forgotten.
    #[request("can-commit" = "canCommit", "询问能否提交（canCommit）", "能提交吗？此时既不执行也不加锁。")]
    CanCommit { order: Order, ended_below: Transaction },
    /// It would go through. Its sender is now in READY; with time-outs alone it aborts by itself when it hears nothing.
    #[word("yes", "赞成（yes）", "可以提交。发出者进入 READY；只靠超时的变体里，收不到消息就自行中止。")]
    Yes,
    /// It cannot be done here, and nothing has to be undone.
    #[word("no", "反对（no）", "这里做不了，也没有什么要撤销。")]
    No,
    /// All said yes: execute, lock, write undo and redo, and be ready to commit.
    ///
    /// Phase 2, and the same step of the termination protocol under a higher attempt.
    #[request("pre-commit" = "preCommit", "预提交（preCommit）", "全体同意：执行、加锁、写下 undo 与 redo，准备提交。")]
    PreCommit { attempt: Attempt },
    /// Be ready to abort; with quorums, never join a commit again.
    #[request("pre-abort" = "preAbort", "预中止（preAbort）", "准备中止；用法定人数时，从此不得再参与提交。")]
    PreAbort { attempt: Attempt },
    /// Its sender stands where it was asked to, on disk.
    #[word("ack", "应答（ack）", "发出者已按要求进入该状态，并已落盘。")]
    Ack { attempt: Attempt, state: LocalState },
    /// It could not be executed after all.
    #[word("refuse", "拒绝执行（refuse）", "真正执行时才发现做不了。")]
    Refuse { attempt: Attempt },
    /// The decision: finish it.
    ///
    /// Phase 3.
    #[commit("commit" = "doCommit", "提交（doCommit）", "决定：完成它。")]
    Commit,
    /// The decision: undo it.
    #[abort("abort", "中止（abort）", "决定：撤销它。")]
    Abort,
    /// The decision is on disk here: it need not be repeated.
    #[word("done", "完成（done）", "决定已在此落盘，不必再重发。")]
    Done { outcome: Outcome },
    /// How do you stand? From whoever leads, it also means: follow no lower attempt.
    ///
    /// Under attempt 0 a site asks without wishing to lead.
    #[request("state-request" = "state?", "询问状态（state?）", "你处于什么状态？若来自接任的协调者，还意味着：不要再跟随编号更小的尝试。")]
    StateRequest { attempt: Attempt },
    /// INIT, READY, PRECOMMIT, PREABORT, COMMIT or ABORT.
    ///
    /// `promised` is the highest attempt that the site has heard of: above the asker's, it follows somebody else.
    #[word("state", "状态（state）", "INIT、READY、PRECOMMIT、PREABORT、COMMIT 或 ABORT 之一。")]
    State { attempt: Attempt, report: Report, promised: Attempt },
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

/// What a participant logs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ParticipantRecord {
    /// w, forced before the yes.
    Ready { transaction: Transaction, order: Order, ended_below: Transaction },
    /// p with undo and redo, forced before the ack; c and a, forced before anybody is told.
    Database(database::Record),
    /// Forced before its ack: from here on the site joins no commit quorum.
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

/// What the coordinator logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum CoordinatorRecord {
    /// The coordinator's log record that it has begun.
    ///
    /// Not forced: a coordinator that finds nothing answers "abort", and no site can be in PRECOMMIT.
    #[word("start", "开始（start）", "协调者的日志记录：事务已开始。")]
    Started { transaction: Transaction, answered_below: Transaction },
    /// The coordinator's log record, before the first preCommit: from here on somebody may be in PRECOMMIT.
    ///
    /// Forced before the first preCommit leaves: without it, no site can be in PRECOMMIT.
    #[word("pre-committing" = "precommit", "进入阶段 2（precommit）", "协调者的日志记录，先于第一条 preCommit：从此可能有参与者处于 PRECOMMIT。")]
    PreCommitting { transaction: Transaction },
    /// The coordinator's log record of a commit.
    ///
    /// The coordinator's log record of an abort.
    ///
    /// Forced before the first commit or abort leaves.
    #[commit("decided-commit", "决定提交（decided-commit）", "协调者决定提交的日志记录。")]
    #[abort("decided-abort", "决定中止（decided-abort）", "协调者决定中止的日志记录。")]
    Decided { transaction: Transaction, outcome: Outcome },
    /// The coordinator's log record that everybody has it.
    ///
    /// Everybody has acknowledged the decision; not forced.
    #[word("end", "结束（end）", "协调者的日志记录：所有参与者都已执行决定。")]
    Ended { transaction: Transaction },
}

/// A timer is about one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(kind)]
pub struct Timer {
    pub transaction: Transaction,
    pub kind: TimerKind,
}

/// What a node waits for, no longer than so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum TimerKind {
    /// The coordinator has waited long enough for votes.
    #[word("votes" = "vote timeout", "投票超时", "协调者等待投票超时。")]
    Votes,
    /// The coordinator has waited long enough for acknowledgements of preCommit.
    #[word("acks" = "ack timeout", "应答超时", "协调者等待 preCommit 的应答超时。")]
    Acks,
    /// The coordinator repeats its decision to whoever has not acknowledged it.
    #[word("retry", "重发", "协调者向尚未应答者重发决定。")]
    Retry,
    /// A participant has heard nothing for too long.
    ///
    /// Neither from the coordinator nor from whoever leads.
    #[word("patience" = "participant timeout", "参与者超时", "参与者太久没有收到消息。")]
    Patience,
    /// Whoever leads or asks has waited long enough for answers.
    #[word("answers" = "response timeout", "收集超时", "接任的协调者或询问者等待答复超时。")]
    Answers,
    /// What could not be settled is tried once more.
    #[word("again" = "next attempt", "再试", "上次未能了结，再试一次。")]
    Again,
    /// The client asks what became of its order.
    #[word("answer" = "answer time-out", "答复超时", "客户端询问订单结果。")]
    Answer,
}

impl TimerKind {
    pub fn of(self, transaction: Transaction) -> Timer {
        Timer { transaction, kind: self }
    }
}
