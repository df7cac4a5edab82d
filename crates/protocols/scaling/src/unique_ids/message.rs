//! Messages and timers.

use super::id::Id;
use super::snowflake::Millisecond;
use faultline_protocol::prelude::*;
use std::ops::Range;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// Requests an ID for an order.
    #[request("next", "取号", "为这笔订单申请一个 ID。")]
    Next { request: u32 },
    /// Returns an ID.
    #[word("id", "发号", "返回一个 ID。")]
    Issued { request: u32, id: Id },
    /// The generator cannot issue an ID now.
    #[abort("refused", "拒绝", "发号器暂时无法生成 ID。")]
    Refused { request: u32, reason: Reason },
    /// Reserves a segment of the counter for this generator.
    #[request("reserve" = "reserve IDs", "申请号段", "从计数器申请一个号段，由该发号器独占。")]
    #[about]
    Reserve { length: u32 },
    /// The segment is allocated and persisted.
    #[word("segment", "号段", "号段已分配并落盘。")]
    #[about]
    Segment { ids: Range<u64> },
    /// Looks up the worker ID for this address.
    #[request("register", "注册", "查询本机地址对应的机器号。")]
    #[about]
    Register { time: Millisecond },
    /// The worker ID, and the last timestamp reported from this address.
    #[word("worker", "机器号", "返回机器号，以及这个地址最后上报的时间。")]
    #[about]
    Worker { worker: u32, reported: Option<Millisecond> },
    /// The generator's local time.
    #[word("report", "上报时间", "发号器上报本机时间。")]
    #[about]
    Report { time: Millisecond },
}

/// Why a generator refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Reason {
    /// Its clock is this far behind the last used timestamp.
    ClockBehind(Span),
    StartFailed,
    NoSegment,
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The next order comes in.
    #[word("order", "新订单", "一笔新订单到达。")]
    Order,
    /// The ID request times out.
    #[word("timeout", "请求超时", "客户端申请 ID 超时。")]
    Timeout(u32),
    /// The generator finishes waiting and rereads its clock.
    #[word("clock" = "wait for the clock", "等待时钟", "发号器等待结束，再读一次时钟。")]
    Clock,
    /// The generator is due to report its timestamp.
    #[word("reporting" = "time report", "定时上报", "定时上报本机时间。")]
    Reporting,
    /// The wait for a segment times out.
    #[word("segment-wait" = "wait for a segment", "等待号段", "请求等待新号段超时。")]
    SegmentWait,
}
