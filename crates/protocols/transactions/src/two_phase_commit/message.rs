//! The messages and timers of 2PC.

use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

/// A message. Orders and their results use connections; everything else is a datagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// The client's request to apply an order at every database or at none.
    ///
    /// The client has the result of every order below `answered_below`.
    #[request("order", "下单", "客户端的请求：所有数据库要么都执行，要么都不执行。")]
    Order { transaction: Transaction, order: Order, answered_below: Transaction },
    /// The first participant has prepared and asks the coordinator to send prepare to the others.
    ///
    /// Only with `initiator=participant`. It implies the sender's yes vote.
    #[request("begin-commit", "发起提交", "第一个参与者已准备好，请协调者向其余参与者发送 prepare。")]
    BeginCommit { transaction: Transaction, order: Order, answered_below: Transaction },
    /// Phase 1: execute the writes, log undo and redo, and vote.
    ///
    /// Transactions below `ended_below` have ended at every node.
    #[request("prepare", "准备（prepare）", "阶段 1：执行写入，记录 undo 与 redo，然后投票。")]
    Prepare { transaction: Transaction, order: Order, ended_below: Transaction },
    /// A vote to commit. The sender can no longer decide unilaterally.
    #[word("yes", "赞成", "赞成票。投票后，参与者不能再单方面提交或回滚。")]
    Yes { transaction: Transaction },
    /// A vote to abort. The sender has already rolled back.
    #[word("no", "反对", "投反对票，发送方已回滚。")]
    No { transaction: Transaction },
    /// Phase 2: the decision is to commit.
    #[commit("commit", "提交（commit）", "阶段 2：决定提交。")]
    Commit { transaction: Transaction },
    /// Phase 2: the decision is to roll back.
    #[abort("abort", "回滚（abort）", "阶段 2：决定回滚。")]
    Abort { transaction: Transaction },
    /// The participant has persisted the decision, so the coordinator can stop resending it.
    #[word("ack", "确认（ack）", "决定已在本库落盘，不必再重发。")]
    Ack { transaction: Transaction },
    /// A request for the decision.
    #[request("inquire", "询问", "查询事务的决定。")]
    Inquire { transaction: Transaction },
    /// The sender has already made the opposite decision, and cannot undo it.
    ///
    /// XA's `XA_HEURCOM` and `XA_HEURRB`.
    #[word("heuristic", "启发式决定（heuristic）", "本库已作出相反的决定，无法撤销。")]
    Heuristic { transaction: Transaction },
    /// The order's result: committed or aborted.
    #[word("result", "结果", "订单的结果：已提交或已回滚。")]
    Result { transaction: Transaction, outcome: Outcome },
    /// The restarted coordinator asks for in-doubt transactions (XA: xa_recover).
    #[request("recover", "恢复", "协调者重启后查询未决事务（XA 的 xa_recover）。")]
    Recover,
}

impl Message {
    /// The message that carries a decision.
    pub fn decision(transaction: Transaction, outcome: Outcome) -> Message {
        match outcome {
            Outcome::Commit => Message::Commit { transaction },
            Outcome::Abort => Message::Abort { transaction },
        }
    }
}

/// A timer of any role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The coordinator stops waiting for votes and aborts.
    #[word("votes" = "vote timeout", "投票超时", "协调者不再等待投票，决定回滚。")]
    Votes(Transaction),
    /// The coordinator resends its decision to participants that have not acknowledged it.
    #[word("retry", "重发", "协调者向尚未确认的参与者重发决定。")]
    Retry(Transaction),
    /// An in-doubt participant asks for the decision again.
    #[word("inquiry", "再次询问", "状态不确定的参与者再次查询决定。")]
    Inquiry(Transaction),
    /// A database stops waiting for a row lock and votes no.
    #[word("lock-wait" = "lock wait", "等锁超时", "数据库等待行锁超时，投反对票。")]
    LockWait(Transaction),
    /// The client stops waiting and queries the order's result.
    ///
    /// The response timeout.
    #[word("answer" = "client timeout", "客户端超时", "客户端不再等待，查询订单结果。")]
    ResponseTimeout(Transaction),
}
