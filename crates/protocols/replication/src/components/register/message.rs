//! Messages between clients and servers. Each message's subject is the client's request number.

use faultline_components::Carries;
use faultline_protocol::prelude::*;
use std::fmt::Debug;

/// A protocol message type that carries register messages. Only clients send requests: a server forwards one in a
/// message of its own.
pub trait CarriesRegister: Carries<Message<Self::Session>> {
    type Session: Session;
}

/// Session state that a client collects from responses and sends with every request, such as a log position or a
/// version vector.
pub trait Session: Clone + Debug + Default + Serialize + Send + Sync + 'static {
    /// Merges the session state from a response.
    fn learn(&mut self, received: &Self);
}

impl Session for () {
    fn learn(&mut self, (): &()) {}
}

/// A register operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Verb {
    /// Reads the value.
    #[request("read", "读", "客户端读取当前值。")]
    Read,
    /// Writes a new value. Every write has a distinct value.
    #[request("write", "写", "客户端写入新值，每次写的值都不同。")]
    Write(u32),
    /// Deletes the value.
    #[request("delete", "删除", "客户端删除当前值。")]
    Delete,
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message<S: Session> {
    #[named_by(verb)]
    Request { number: u32, verb: Verb, session: S },
    /// The result of a read: nil, one value, or several concurrent versions.
    #[word("value" = "read result", "读结果", "读请求的结果：空值、一个值，或多个并发版本。")]
    Value { number: u32, values: Vec<u32>, session: S },
    /// The write is acknowledged.
    #[commit("done" = "OK", "写入成功", "写入已确认。")]
    Done { number: u32, session: S },
    /// The request is rejected and has no effect.
    #[abort("refused" = "rejected", "拒绝", "请求被拒绝，数据没有改动。")]
    Refused { number: u32 },
    /// The request failed, but a write may still have taken effect.
    #[word("error", "报错", "请求出错，但写入可能已经生效。")]
    Error { number: u32 },
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The client sends its next request.
    #[word("next" = "next request", "下一个请求", "客户端发起下一个请求。")]
    Next,
    /// The client stops waiting for the response.
    #[word("timeout", "请求超时", "客户端不再等待这次请求的响应。")]
    Timeout,
}
