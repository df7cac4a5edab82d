//! Messages and timers. The subject of each is the client's request number.

use super::strategy::Step;
use super::tables::Row;
use faultline_components::{carries, redis, store};
use faultline_protocol::prelude::*;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Request(Request),
    #[named_by(reply)]
    Reply { request: Request, reply: Reply },
    /// To the provider.
    #[named_by(call)]
    Collect { call: Call, key: u32, receipt: Receipt },
    /// The provider has made the charge, in this call or an earlier one.
    #[word("collected" = "charged", "渠道已扣款", "支付渠道已扣款，可能发生在本次调用，也可能发生在之前的调用。")]
    Collected { call: Call, receipt: Receipt },
    #[inner]
    Store(store::Message<Row>),
    #[inner]
    Redis(redis::message::Message),
}

carries!(Message {
    Store: store::Message<Row>;
    Redis: redis::message::Message;
});

/// One attempt. Each customer pays for one order, however many keys its client generates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(verb)]
pub struct Request {
    pub number: u32,
    pub verb: Verb,
    pub customer: u8,
    pub key: Option<u32>,
    pub amount: u32,
}

impl About for Request {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Verb {
    /// Pays for the order, with an idempotency key.
    #[request("pay", "支付", "携带幂等键，请求支付这笔订单。")]
    Pay,
    /// Queries the status of the payment with this key.
    #[request("query", "查单", "查询这个幂等键对应的支付结果。")]
    Query,
    /// Closes the payment unless it is already paid; later requests with this key are rejected.
    #[request("close", "关单", "如果尚未支付则关单，之后使用该幂等键的请求都会被拒绝。")]
    Close,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Reply {
    /// Paid, with a receipt.
    #[commit("paid", "支付成功", "支付成功，附回执。")]
    Paid(Receipt),
    /// A duplicate request; the original result is not returned.
    #[word("duplicate", "重复提交", "提示请求重复，但不返回首次请求的结果。")]
    Duplicate,
    /// A request with this key is in progress; retry later.
    #[word("in-progress" = "409 in progress", "409 处理中", "相同幂等键的请求正在处理中，请稍后重试。")]
    InProgress,
    /// The key was already used with a different payload.
    #[word("mismatch" = "422 mismatch", "422 参数不符", "该幂等键已被参数不同的请求使用过。")]
    Mismatch,
    /// The key or the amount is missing; nothing is stored.
    #[word("invalid" = "400 invalid", "400 参数缺失", "缺少幂等键或金额，不保存任何记录。")]
    Invalid,
    /// An error, either before or after the charge.
    #[word("failed" = "500 error", "500 内部错误", "处理出错，可能在扣款前，也可能在扣款后。")]
    Failed,
    /// No record has been committed for this key yet.
    #[word("not-found" = "not found", "查无此单", "该幂等键目前没有已提交的记录。")]
    NotFound,
    /// The payment is closed; this idempotency key can't be used for further attempts.
    #[abort("closed", "已关单", "已关单，该幂等键不能再用于支付。")]
    Closed,
}

/// The record of a charge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Receipt {
    /// The number of the request that was charged.
    pub number: u32,
    pub customer: u8,
    pub amount: u32,
}

/// A remote call by an instance. The response echoes it, which identifies the waiting handler.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[named_by(step)]
pub struct Call {
    pub request: u32,
    pub handler: u32,
    pub step: Step,
}

impl About for Call {
    fn subject(&self) -> Subject {
        Subject(self.request)
    }
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The client stops waiting for a response.
    #[word("timeout", "请求超时", "客户端等待响应超时。")]
    Timeout,
    /// The backoff ends and the client retries.
    #[word("back-off" = "backoff", "退避", "退避结束，客户端发起重试。")]
    BackOff,
}
