//! What clients and servers say to each other. Each message is about the number of the client's request.

use crate::Carries;
use faultline_protocol::prelude::*;
use std::fmt::Debug;

/// A protocol's message type, as far as clients need it. Only clients send requests: a server that passes one on has a
/// message of its own for that.
pub trait Keeps: Carries<Message<Self::Session>> {
    type Session: Session;
}

/// What a client keeps of its answers and sends with every request: a position in a log, the versions that it has seen.
pub trait Session: Clone + Debug + Default + Serialize + Send + Sync + 'static {
    /// Takes in what came with an answer.
    fn learn(&mut self, told: &Self);
}

impl Session for () {
    fn learn(&mut self, (): &()) {}
}

/// What a client asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Verb {
    /// What is the value?
    #[request("read", "读", "客户端读取这个值。")]
    Read,
    /// Store this value. No two writes have the same.
    #[request("write", "写", "客户端写入一个新值，每次写的值都不同。")]
    Write(u32),
    /// Delete the value.
    #[request("delete", "删除", "客户端删除这个值。")]
    Delete,
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message<S: Session> {
    #[named_by(verb)]
    Request { number: u32, verb: Verb, session: S },
    /// What a read has found: nothing, a value, or several concurrent versions.
    #[word("value", "读到的值", "读的结果：没有值、一个值，或多个并发的版本。")]
    Value { number: u32, values: Vec<u32>, session: S },
    /// The write is acknowledged.
    #[commit("done", "写入成功", "写入得到确认。")]
    Done { number: u32, session: S },
    /// The request is refused, and has changed nothing.
    #[abort("refused", "拒绝", "请求被拒绝，没有改动任何数据。")]
    Refused { number: u32 },
    /// An error. A write may have taken effect all the same.
    #[word("error", "报错", "请求出错，但写入仍有可能已经生效。")]
    Error { number: u32 },
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// It is time for the client's next request.
    #[word("next" = "next request", "下一个请求", "客户端该发下一个请求了。")]
    Next,
    /// The client waits no longer for its answer.
    #[word("timeout", "请求超时", "客户端不再等这次请求的答复。")]
    Timeout,
}
