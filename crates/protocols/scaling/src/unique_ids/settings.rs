//! Parameters and node layout.

use super::properties::property;
use super::shards::CHECKED_FROM_MEAN;
use super::snowflake::SEQUENCES;
use faultline_protocol::prelude::*;

/// The time of the first request, by which every generator has started.
pub const FIRST_REQUEST: Span = Span::millis(10);
/// The maximum segment length.
pub const SEGMENT_MAX: u32 = 1_000_000;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "发号方案")
            .help("How IDs are generated.", "ID 的生成方式。"),
        generators: u8 = number("generators", 1..=4, 3)
            .named("Generators", "发号器数量")
            .help("A database sequence always uses a single generator.", "数据库自增方案始终只有一个发号器。"),
        requests: u32 = number("requests", 1..=5_000, 6)
            .named("Orders", "订单数")
            .help("Each order requests one ID.", "每笔订单申请一个 ID。"),
        every: Span = time("every", Span::ZERO..=DURATION_MAX, Span::millis(10))
            .named("Time between orders", "订单间隔")
            .help("An interval of 10 ms means 100 orders per second; 0 means that all orders arrive at the same time.", "间隔 10 ms 相当于每秒 100 笔；0 表示所有订单同时到达。"),
        is_poisson: bool = either("arrivals", const { &[
            word("even", "evenly spaced, round robin", "匀速到达，轮询发号器"),
            word("random", "Poisson, routed at random", "随机到达，随机选发号器"),
        ] })
            .named("Arrivals", "到达方式")
            .help("With random arrivals, you can load-test at any scale.", "选择随机到达后，可按任意规模压测。"),
        timeout: Span = time("timeout", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Timeout", "请求超时")
            .help("How long the client waits for an ID.", "客户端等待 ID 的最长时间。"),
        remembers: bool = either("last-time", const { &[
            word("memory", "in memory", "内存"),
            word("disk", "on disk, with a 1 s margin", "磁盘（预留一秒）"),
        ] })
            .named("Last timestamp", "上次时间戳的存储位置")
            .help(
                "Snowflake only. If stored on disk, the generator persists an upper bound on its timestamps before issuing IDs, and resumes above that bound after a restart.",
                "用于雪花算法：选择磁盘时，先将时间戳上限落盘再发号，重启后只使用大于该上限的时间戳。",
            )
            .source("Snowflake and Leaf keep it in memory", "Snowflake 和 Leaf 都只记在内存里"),
        enforces_check: bool = either("start-check", const { &[
            word("caught", "starts with its cached worker ID", "用本地文件里的机器号照常启动"),
            word("enforced", "does not start", "启动失败"),
        ] })
            .named("If Leaf's clock check fails", "Leaf 时钟校验失败时")
            .help(
                "At startup, Leaf compares its clock with the last timestamp it reported.",
                "Leaf 启动时，会拿本机时钟和最后上报的时间比较。",
            )
            .source(
                "Leaf, SnowflakeZookeeperHolder.init: it catches its own exception",
                "Leaf，SnowflakeZookeeperHolder.init：抛出的异常在方法内部就被捕获",
            ),
        sequences: u32 = number("per-millisecond", 2..=SEQUENCES, SEQUENCES)
            .named("IDs per millisecond", "每毫秒的 ID 数")
            .help("Snowflake: the number of sequence values.", "雪花算法：序列号有多少个取值。")
            .source("Snowflake: 12 bits", "Snowflake：12 位"),
        segment: u32 = number("segment", 2..=SEGMENT_MAX, 1_000)
            .named("Segment size", "号段长度")
            .help(
                "Starting with the third segment, the size doubles if the previous fetch was less than 15 minutes ago.",
                "从第三个号段起，如果距上次申请号段不到 15 分钟，号段长度就翻倍。",
            )
            .source("Leaf, SegmentIDGenImpl", "规则来自 Leaf 的 SegmentIDGenImpl"),
        increment: u8 = number("increment", 1..=250, 3)
            .named("Step", "自增步长")
            .help(
                "Each database starts at a different offset, from 1 up to the step size. If there are more databases than offsets, the offset wraps around to 1.",
                "各库的起始值从 1 依次递增，最大等于步长；库的数量超过步长时，多出的库又从 1 开始。",
            )
            .cited("auto_increment_increment"),
        shards: u32 = number("shards", 2..=1_024, 8)
            .named("Shards", "分片数")
            .help("An order's shard is its ID modulo this number.", "订单按 ID 对分片数取模存放。"),
        format: Format = choice("format")
            .named("Client ID format", "客户端的 ID 类型")
            .help("JavaScript numbers represent integers exactly only up to 2⁵³.", "JavaScript 的数字只在 2⁵³ 以内是精确的。"),
        has_competitor: bool = off("competitor")
            .named("Competitor", "竞争对手")
            .help(
                "A competitor places the first and last orders, then subtracts one ID from the other.",
                "竞争对手分别下第一笔和最后一笔订单，再计算两个 ID 的差值。",
            ),
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// Snowflake (Twitter)
    #[word("snowflake", "雪花算法（Twitter）")]
    Snowflake,
    /// Snowflake (Leaf)
    #[word("leaf", "雪花算法（Leaf）")]
    Leaf,
    /// segments (Leaf)
    #[word("segments", "号段模式（Leaf）")]
    Segments,
    /// a database sequence
    #[word("sequence", "数据库自增")]
    Sequence,
    /// multi-database, fixed step
    #[word("steps", "多库按步长自增")]
    Steps,
    /// random (UUID version 4)
    #[word("random", "随机（UUID v4）")]
    Random,
}

impl Strategy {
    pub fn reads_clock(self) -> bool {
        matches!(self, Strategy::Snowflake | Strategy::Leaf)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Format {
    /// an integer
    #[word("integer", "整数")]
    Integer,
    /// a JSON number parsed by JavaScript
    #[word("json-number", "JavaScript 里的 JSON 数字")]
    JsonNumber,
    /// a JSON string, in JavaScript
    #[word("json-string", "JavaScript 里的 JSON 字符串")]
    JsonString,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// a rejected request resets the sequence
    #[mistake("reset-sequence", "拒绝时把序列号清零", property::UNIQUE)]
    ResetSequence,
    /// an exhausted sequence wraps around without waiting
    #[mistake("wrap-around", "序列号耗尽时不等待下一毫秒", property::UNIQUE)]
    WrapAround,
    /// cloning the container duplicates the worker ID
    #[mistake("copied-worker", "机器号随容器一起复制", property::UNIQUE)]
    CopiedWorker,
    /// the worker ID is the last byte of the IP address
    #[mistake("address-byte", "用 IP 的最后一段作机器号", property::UNIQUE)]
    AddressByte,
}

/// The client comes first, then the generators, then the segments' database or Leaf's registry.
impl Settings {
    pub fn generator_count(&self) -> u8 {
        if self.strategy == Strategy::Sequence { 1 } else { self.generators }
    }

    pub fn generator(&self, index: u8) -> NodeId {
        NodeId(1 + index)
    }

    pub fn store(&self) -> NodeId {
        NodeId(1 + self.generator_count())
    }

    /// The expected time by which all requests have been sent.
    pub fn planned(&self) -> Span {
        FIRST_REQUEST + self.every.times(self.requests.into())
    }

    /// Whether there are enough IDs to check their distribution.
    pub fn fills_shards(&self) -> bool {
        self.requests >= CHECKED_FROM_MEAN * self.shards && !self.is_sandbox
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "generators" => self.strategy != Strategy::Sequence,
            "last-time" | "per-millisecond" => self.strategy.reads_clock(),
            "mistake" if self.is_sandbox => self.strategy.reads_clock(),
            "start-check" => self.strategy == Strategy::Leaf,
            "segment" => self.strategy == Strategy::Segments,
            "increment" => self.strategy == Strategy::Steps,
            _ => true,
        }
    }
}
