//! Narration that 2PC and 3PC share.

use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

/// The first sentence of a run.
pub const OPENING: Text = Text::new(
    "An order updates stock and payments in separate databases, and must commit in all of them or in none",
    "一笔订单涉及库存和支付，分属不同的数据库：要么全部提交，要么全部回滚",
);

/// The client receives the result of an order.
pub fn result_received(transaction: Transaction, outcome: Outcome) -> Text {
    match outcome {
        Outcome::Commit => say!(
            "The client learns that order {transaction:#} is committed; some databases may apply it later",
            "客户端得知订单 {transaction:#} 已提交，部分数据库可能稍后才执行"
        ),
        Outcome::Abort => say!(
            "The client learns that order {transaction:#} is aborted, and can safely retry",
            "客户端得知订单 {transaction:#} 已回滚，可以重新下单"
        ),
    }
}

/// The client's timeout expires.
pub fn client_timed_out(transaction: Transaction) -> Text {
    say!(
        "The client times out and asks for the result of order {transaction:#}",
        "客户端等待超时，查询订单 {transaction:#} 的结果"
    )
}

/// A database acknowledges the decision, and those in `missing` have not.
pub fn ack_received(from: &Text, missing: &Text) -> Text {
    say!(
        "{from} acknowledges the decision; the coordinator is still waiting for {missing}",
        "{from:#}已确认，协调者还在等{missing:#}的 ack"
    )
}

/// The last database acknowledges the decision.
pub fn last_ack_received(transaction: Transaction) -> Text {
    say!(
        "All databases have acknowledged, so the coordinator can forget order {transaction:#}",
        "所有数据库都已确认，协调者可以清除订单 {transaction:#} 的记录"
    )
}

/// The coordinator resends its decision to the databases in `missing`.
pub fn decision_resent(missing: &Text) -> Text {
    say!(
        "The coordinator has received no ack from {missing}, so it resends the decision",
        "协调者没有收到{missing:#}的 ack，重发决定"
    )
}
