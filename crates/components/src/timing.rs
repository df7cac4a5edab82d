//! Latency parameters and clock readings, shared by all protocol families.

use faultline_protocol::prelude::*;
use faultline_sim::clock::Clock;

/// A node's clock at this step, including any clock faults so far.
pub fn clock(view: &View, node: NodeId) -> Clock {
    let changed = |(at, changed, _): &&(Instant, NodeId, Clock)| *changed == node && *at <= view.step.at;
    let last = view.trace.clocks.iter().rev().find(changed);
    last.map_or(Clock::default(), |(.., clock)| clock.clone())
}

/// How latencies are distributed.
pub const LATENCY_MODEL: Setting<LatencyModel> = choice("latency-model")
    .named("Latency model", "延迟模型")
    .help(
        "The distribution of message latency: constant, uniform from 0.5 to 1.5 times the typical value, or long-tailed.",
        "消息延迟的分布：固定值、均匀分布（典型值的 0.5 到 1.5 倍）或长尾分布。",
    )
    .source(
        "long-tailed: lognormal with sigma 1, typical of data-centre round trips",
        "长尾：sigma 为 1 的对数正态分布，是数据中心内 RTT 的典型分布",
    );

/// The typical latency.
pub const LATENCY: Setting<Span> = time("latency", Span::micros(10)..=DURATION_MAX, Span::millis(1))
    .named("Network latency", "网络延迟")
    .help("The typical one-way latency of a message.", "消息的典型单向延迟。")
    .source("two machines in one region: about 1 ms", "同一地域的两台机器：约 1 ms");

/// How long a disk takes.
pub const FSYNC: Setting<Span> = time("fsync", Span::micros(1)..=DURATION_MAX, Span::micros(500))
    .named("Disk write latency", "刷盘时间")
    .help("How long it takes to make a log record durable.", "把一条日志落盘所需的时间。")
    .source("an fsync on a data-centre SSD: about 0.5 ms", "数据中心 SSD 的一次刷盘：约 0.5 ms");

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
