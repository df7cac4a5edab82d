//! The saga's messages and timers.

use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

/// A message. Orders and their results travel on connections, everything else in datagrams.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// The client's request: either all steps complete or all are compensated.
    #[request("order", "下单", "客户端的请求：所有步骤要么都完成，要么都补偿。")]
    Order { transaction: Transaction, order: Order },
    /// The order’s outcome.
    #[decision("result", "结果", "订单的结果。")]
    Result { transaction: Transaction, outcome: Outcome },
    /// Runs a step and commits it at once.
    #[request("action", "执行", "执行一个步骤并立即提交。")]
    Action { transaction: Transaction, order: Order },
    /// Compensates a step, whether or not it ran.
    #[abort("compensate", "补偿（compensate）", "补偿一个步骤，无论它是否执行过。")]
    Compensate { transaction: Transaction, order: Order },
    /// The step has committed; only a compensation can undo it.
    #[word("done", "完成", "这一步已提交，只能靠补偿撤销。")]
    Done { transaction: Transaction },
    /// The step failed a business check.
    ///
    /// dtm: FAILURE, 409.
    #[word("refused" = "rejected", "拒绝", "这一步没有通过业务检查。")]
    Refused { transaction: Transaction },
    /// Another saga holds the row’s semantic lock: retry later.
    ///
    /// dtm: ONGOING, 425.
    #[word("busy", "资源忙", "该行的语义锁被另一个 Saga 持有，稍后重试。")]
    Busy { transaction: Transaction },
    /// The step is compensated, or never ran.
    #[word("compensated", "已补偿", "这一步已补偿，或从未执行。")]
    Compensated { transaction: Transaction },
    /// The compensation threw an exception and will be retried.
    #[word("failed", "失败", "补偿抛出异常，之后会重试。")]
    Failed { transaction: Transaction },
    /// The saga has ended: releases the semantic lock.
    #[request("finish", "解锁", "Saga 已结束，释放语义锁。")]
    Finish { transaction: Transaction },
    /// The semantic lock is released.
    #[word("finished", "已解锁", "语义锁已释放。")]
    Finished { transaction: Transaction },
    /// An event announcing that this step has committed. It triggers the next step.
    #[request("happened" = "step completed", "步骤完成", "事件：这一步已提交，触发下一步。")]
    Happened { transaction: Transaction, order: Order },
    /// An event: this step has been rolled back, which triggers compensation of the previous step.
    #[abort("unwound" = "compensated", "回滚", "事件：这一步已回滚，触发前一步的补偿。")]
    Unwound { transaction: Transaction, order: Order },
    /// Acknowledges an event, so that it is not republished.
    #[word("noted" = "ack", "确认", "事件已被接收方持久化，不必重发。")]
    Noted { transaction: Transaction, unwound: bool },
    /// An SMS telling the customer that the order is on its way. It cannot be compensated.
    #[word("text" = "SMS", "短信", "给顾客发送发货短信，这一步无法补偿。")]
    Text { transaction: Transaction },
}

/// A timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The client has no result and retries.
    ///
    /// The response timeout.
    #[word("answer" = "response timeout", "响应超时", "客户端没有收到结果，重试。")]
    ResponseTimeout(Transaction),
    /// The saga has not completed in time.
    #[word("global" = "saga timeout", "Saga 超时", "Saga 没有在时限内完成。")]
    Global(Transaction),
    /// Retries a call that got no response, or an unacknowledged event.
    #[word("retry", "重试", "重试没有响应的调用，或重发未确认的事件。")]
    Retry(Transaction),
}
