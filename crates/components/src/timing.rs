//! Network and disk latency parameters, shared by all protocol families.

use faultline_protocol::prelude::*;

/// How latencies are distributed.
pub const LATENCY_MODEL: Setting<LatencyModel> = choice("latency-model")
    .named("Latency model", "延迟模型")
    .help(
        "Every message takes the same time; or from half to one and a half times that; or now and then far longer.",
        "每条消息耗时相同；或在半倍到一倍半之间均匀分布；或偶尔慢得多（长尾）。",
    )
    .source(
        "long-tailed: lognormal with sigma 1, typical of data-centre round trips",
        "长尾：sigma 为 1 的对数正态分布，数据中心往返的典型情形",
    );

/// The typical latency.
pub const LATENCY: Setting<Span> = time("latency", Span::micros(10)..=Span::seconds(10), Span::millis(1))
    .named("Latency", "网络延迟")
    .help("How long a message typically takes, one way.", "一条消息通常的单程时间。")
    .source("two machines in one region: about 1 ms", "同一地域的两台机器：约 1 ms");

/// How long a disk takes.
pub const FSYNC: Setting<Span> = time("fsync", Span::micros(1)..=Span::seconds(10), Span::micros(500))
    .named("Disk write", "刷盘时间")
    .help("How long it takes to make a log record durable.", "把一条日志落盘所需的时间。")
    .source("a data-centre SSD's flush: some 0.5 ms", "数据中心 SSD 的一次刷盘：约 0.5 ms");

/// How latencies are distributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum LatencyModel {
    /// fixed
    #[word("fixed", "固定")]
    Fixed,
    /// uniform
    #[word("uniform", "均匀")]
    Uniform,
    /// long-tailed
    #[word("long-tailed", "长尾")]
    LongTailed,
}

impl LatencyModel {
    /// How long messages take that typically take so long.
    pub fn around(self, typical: Span) -> Distribution {
        let half = Span::micros(typical.as_micros() / 2);
        match self {
            LatencyModel::Fixed => Distribution::Fixed(typical),
            LatencyModel::Uniform => Distribution::Uniform { from: typical - half, to: typical + half },
            LatencyModel::LongTailed => Distribution::LogNormal { median: typical, sigma_thousandths: 1_000 },
        }
    }
}
