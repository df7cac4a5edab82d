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
    #[abort("refused", "拒绝", "发号器此刻发不出 ID。")]
    Refused { request: u32, reason: Reason },
    /// Reserves a segment of the counter for this generator.
    #[request("reserve", "申请号段", "把计数器推进一段，由该发号器独占。")]
    #[about]
    Reserve { length: u32 },
    /// The segment is allocated and persisted.
    #[word("segment", "号段", "这一段 ID 已分配，并且已落盘。")]
    #[about]
    Segment { ids: Range<u64> },
    /// Looks up the worker ID for this address.
    #[request("register", "注册", "查询本机地址对应的机器号。")]
    #[about]
    Register { time: Millisecond },
    /// The worker ID, with the time that this address reported last.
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
    #[word("order", "新订单", "来了一笔新订单。")]
    Order,
    /// The ID request times out.
    #[word("timeout", "请求超时", "客户端不再等这个 ID。")]
    Timeout(u32),
    /// The generator has waited, and reads its clock again.
    #[word("clock" = "wait for the clock", "等待时钟", "发号器等待结束，再读一次时钟。")]
    Clock,
    /// The next time report is due.
    #[word("reporting", "定时上报", "该上报本机时间了。")]
    Reporting,
    /// The wait for a segment times out.
    #[word("segment-wait" = "wait for a segment", "等待号段", "请求不再等待新号段。")]
    SegmentWait,
}
