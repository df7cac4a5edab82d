//! Settings shared by eventually consistent transactions, so that the protocols run with the same load and timeouts.

use crate::components::atomic_commitment::{
    PARTICIPANTS_MAX,
    parameters::{self as shared, Refuser},
};
use crate::components::business::Business;
use faultline_protocol::prelude::*;

/// How many services take part. Links call them what atomic commitment calls its databases.
pub(crate) const SERVICES: Setting<u8> = number("participants", 1..=PARTICIPANTS_MAX as u32, 3)
    .named("Services", "服务数量")
    .help(
        "The number of services per order. Each has its own database.",
        "每个订单涉及的服务数，各服务有独立的数据库。",
    )
    .source("the same default as for the atomic commit protocols", "与原子提交协议的默认值相同");

/// The service that rejects every order.
pub(crate) const REFUSE: Setting<Refuser> = shared::REFUSE.help(
    "The service that rejects every order, because the product is out of stock or the card is over its limit.",
    "指定哪个服务因库存不足或银行卡超限而拒绝所有订单。",
);

/// How long a caller waits.
pub(crate) const CALL_TIMEOUT: Setting<Span> = time("call-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(3))
    .named("Call timeout", "调用超时")
    .help("How long a caller waits for a response.", "调用方等待响应的时间。")
    .source("dtm: RequestTimeout, 3 s", "dtm：RequestTimeout，3 s");

/// The retry interval.
pub(crate) const RETRY: Setting<Span> = time("retry", Span::millis(1)..=DURATION_MAX, Span::seconds(1))
    .named("Retry interval", "重试间隔")
    .help(
        "The delay between retries of an unacknowledged call. There is no retry limit.",
        "调用未成功时的重试间隔，重试次数不限。",
    )
    .source(
        "Seata: committingRetryPeriod, 1 s (dtm: RetryInterval, 10 s)",
        "Seata：committingRetryPeriod，1 s（dtm：RetryInterval，10 s）",
    );

/// Whether the retry interval doubles.
pub(crate) const BACK_OFF: Setting<bool> =
    either("backoff", const { &[word("none", "fixed", "固定间隔"), word("doubling", "exponential", "指数退避")] })
        .named("Backoff", "退避策略")
        .help("Whether the retry interval is fixed or doubles each time.", "重试间隔是保持不变，还是每次翻倍。")
        .source("Seata: none; dtm: 10, 20, 40 s …", "Seata：间隔固定；dtm：10、20、40 s…");

/// Caps the backoff at 1,024 times the first interval.
const DOUBLINGS_MAX: u8 = 10;

/// The delay before a retry, after `repeated` earlier ones.
pub fn pause(first: Span, doubling: bool, repeated: u8) -> Span {
    let factor = if doubling { 1 << repeated.min(DOUBLINGS_MAX) } else { 1 };
    Span::micros(first.as_micros().saturating_mul(factor))
}

/// An error if the refusing service does not exist.
pub(crate) fn too_few(Business { refuses, databases, .. }: Business) -> Option<Text> {
    let refuses = refuses.filter(|refuses| *refuses > databases)?;
    Some(say!(
        "refuse=p{refuses} requires at least {refuses} services, but there are only {databases}",
        "refuse=p{refuses} 至少需要 {refuses} 个服务，而现在只有 {databases} 个"
    ))
}
