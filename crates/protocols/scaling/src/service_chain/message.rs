//! Messages and timers.

use super::settings::{LATENCY, Mistake, ROUND_TRIP, Settings};
use faultline_protocol::prelude::*;

/// A call's ID, unique for its caller. Each attempt has its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct CallId {
    pub click: u32,
    pub serial: u64,
}

/// A call's globally unique ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Origin {
    pub caller: NodeId,
    /// The request ID.
    pub request_id: CallId,
}

/// One attempt by one layer.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Call {
    /// The request ID.
    pub request_id: CallId,
    /// From 1.
    pub attempt: u32,
    pub deadline: Option<Deadline>,
    /// The call that it serves, like a parent span in tracing. Only monitors and charts read it.
    pub parent: Option<Origin>,
}

/// The time by which the callee must respond.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Deadline {
    /// Counted from the call's arrival: clocks need not agree, but a network delay goes unnoticed.
    Within(Span),
    /// By the caller's wall clock.
    At(WallTime),
}

impl Deadline {
    /// The caller's timeout, less the usual round trip.
    pub fn of<R: Role>(wait: Span, settings: &Settings, turn: &Turn<R>) -> Option<Deadline> {
        let left = wait.max(ROUND_TRIP) - ROUND_TRIP;
        settings.deadlines.then(|| match settings.mistake {
            Mistake::WallClock => Deadline::At(turn.wall().after(LATENCY + left)),
            _ => Deadline::Within(left),
        })
    }

    /// Converts it, on arrival, to the callee's monotonic clock.
    pub fn here<R: Role>(self, turn: &Turn<R>) -> LocalTime {
        turn.now().after(match self {
            Deadline::Within(left) => left,
            Deadline::At(time) => time.since(turn.wall()),
        })
    }
}

/// A call or its response. All are datagrams.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// One attempt to call the next layer.
    #[request("call", "调用", "对下一层的一次调用。")]
    Call(Call),
    /// The call has succeeded.
    #[word("reply" = "OK", "OK", "调用成功，返回结果。")]
    Reply(CallId),
    /// The call has failed. A retry may succeed.
    #[word("error", "报错", "调用失败，重试也许能成功。")]
    Error(CallId),
    /// A queue is full. Do not retry.
    #[word("overloaded", "过载", "队列已满，请勿重试。")]
    Overloaded(CallId),
    /// The call can't finish before its deadline.
    #[word("late" = "deadline exceeded", "超过截止时间", "调用无法在截止时间之前完成。")]
    Late(CallId),
    /// A circuit breaker has rejected the call. Do not retry.
    #[word("breaker-open" = "breaker open", "已熔断", "调用被熔断器拒绝，请勿重试。")]
    BreakerOpen(CallId),
}

/// A response without its call ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    Reply,
    Error,
    Overloaded,
    Late,
    BreakerOpen,
}

impl Message {
    /// `None` for a call.
    pub fn response(&self) -> Option<(CallId, Response)> {
        match *self {
            Message::Call(_) => None,
            Message::Reply(request_id) => Some((request_id, Response::Reply)),
            Message::Error(request_id) => Some((request_id, Response::Error)),
            Message::Overloaded(request_id) => Some((request_id, Response::Overloaded)),
            Message::Late(request_id) => Some((request_id, Response::Late)),
            Message::BreakerOpen(request_id) => Some((request_id, Response::BreakerOpen)),
        }
    }
}

impl Origin {
    /// Responds to the caller.
    pub fn respond<R: Role<Message = Message>>(self, response: Response, turn: &mut Turn<R>) {
        let message = match response {
            Response::Reply => Message::Reply,
            Response::Error => Message::Error,
            Response::Overloaded => Message::Overloaded,
            Response::Late => Message::Late,
            Response::BreakerOpen => Message::BreakerOpen,
        };
        turn.send(self.caller, message(self.request_id));
    }
}

/// The timers of all roles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// A user sends a request.
    ///
    /// A request.
    #[word("click" = "request", "请求", "用户发起一次请求。")]
    Request(u32),
    /// The caller stops waiting. The callee is not notified.
    #[word("time-out" = "timeout", "超时", "调用方等待超时，但被调用方并不知情。")]
    TimeOut(CallId),
    /// The backoff before a retry has elapsed.
    #[word("back-off" = "backoff", "退避", "重试前的退避时间结束。")]
    BackOff(CallId),
    /// The database has executed a call.
    #[word("done", "执行完成", "数据库执行完一次调用。")]
    Done(Origin),
    /// The database recovers from the fault.
    #[word("well-again" = "recovery", "恢复", "数据库从故障中恢复。")]
    WellAgain,
}

impl About for CallId {
    fn subject(&self) -> Subject {
        Subject(self.click)
    }
}

impl About for Origin {
    fn subject(&self) -> Subject {
        Subject(self.request_id.click)
    }
}

impl About for Call {
    fn subject(&self) -> Subject {
        Subject(self.request_id.click)
    }
}
