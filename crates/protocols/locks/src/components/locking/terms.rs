//! Labels and glosses of the timers and faults that all lock clients share.

use super::{counter, resource};
use faultline_protocol::prelude::*;

const WANT: Term =
    term("want", Text::new("next acquire", "下次加锁"), Text::new("The client requests the lock.", "客户端开始加锁。"));
const NO_REPLY: Term = term(
    "no-reply",
    Text::new("request timeout", "请求超时"),
    Text::new("No response arrived in time.", "未按时收到响应。"),
);
pub const RETRY: Term =
    term("retry", Text::new("retry", "重试"), Text::new("The client retries the lock.", "再次尝试加锁。"));
const WORK: Term = term(
    "work",
    Text::new("work done", "业务完成"),
    Text::new("The result is ready to write.", "业务执行完，可以写入。"),
);
const RESEND: Term =
    term("resend", Text::new("write retry", "写入重试"), Text::new("The write timed out.", "写入超时。"));
const LEASE_END: Term = term(
    "lease-end",
    Text::new("lease expiry", "租期结束"),
    Text::new("The lease expires on the client's clock.", "按客户端的时钟，租期已过。"),
);
const HANG: Term =
    term("hang", Text::new("hang", "卡死"), Text::new("The worker thread never finishes.", "业务线程永不结束。"));
const REDRAW: Term = term(
    "redraw",
    Text::new("token retry", "重取 token"),
    Text::new("The token request timed out.", "取 token 超时。"),
);

/// For locks whose servers notify their clients.
pub const TOLD: &[Term] = &[WANT, WORK, RESEND, HANG];
/// For locks whose clients poll.
pub const ASKING: &[Term] = &[WANT, NO_REPLY, RETRY, WORK, RESEND, LEASE_END, HANG];
/// For locks that get fencing tokens from a counter.
pub static COUNTER: &[Term] = terms![counter::Message::TERMS, counter::Drawn::TERMS, &[REDRAW]];
pub static RESOURCE: &[Term] = terms![resource::Message::TERMS, resource::Written::TERMS];
