//! The protocol's summary, scope and glossary.

use super::database::Advanced;
use super::generator::Record;
use super::message::{Message, Timer};
use super::registry::Registration;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Sharded rows need globally unique IDs. Databases can auto-increment with distinct offsets and a common step, or allocate ID segments. Snowflake needs no coordination: it combines a timestamp, a worker ID and a sequence number, so it depends on the clock.",
    "分库分表之后，每行数据都需要一个全局唯一的 ID。可以让多个库按步长自增，也可以按号段批量领取。\
     雪花算法无需协调：把毫秒时间戳、机器号和序列号拼起来就行，代价是依赖时钟。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Real 64-bit Snowflake IDs, generated with Twitter's or Leaf's algorithm. Every run begins on 1 January 2025, and 11·1·0 means millisecond 11 of the run, worker 1, sequence 0.",
        "真实的 64 位雪花 ID，按 Twitter 和 Leaf 两套规则生成。运行都从 2025 年 1 月 1 日开始，11·1·0 表示第 11 毫秒、\
         机器号 1、序列号 0。",
    ),
    Text::new(
        "A wall clock for each generator, which can jump and drift.",
        "每个发号器有自己的时钟，可以跳变，也可以漂移。",
    ),
    Text::new(
        "Leaf's startup: a worker ID per address, a time report every 3 s, the clock check and the local file.",
        "Leaf 的启动流程：按地址分配机器号、每 3 秒上报时间、启动检查和本地文件。",
    ),
    Text::new(
        "Leaf's segments: double buffering, prefetching at 10% used, and adaptive segment size.",
        "Leaf 的号段：双 buffer、消耗 10% 时预取、动态调整号段长度。",
    ),
    Text::new("Counters persisted before an ID is issued; random UUIDs.", "先落盘再发号的自增计数器；随机 UUID。"),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "ZooKeeper's ensemble and sessions: the registry is a single server.",
        "ZooKeeper 集群和会话：注册中心只有一台。",
    ),
    Text::new(
        "Exhaustion of the 1,024 worker IDs, and Twitter's peer checks at startup.",
        "1,024 个机器号用完的情况，以及 Twitter 启动时对其他节点的检查。",
    ),
    Text::new(
        "Threads: a generator sleeps while waiting for its clock, and later requests queue up.",
        "多线程：发号器等时钟时直接休眠，后来的请求排队。",
    ),
    Text::new(
        "Throughput limits, database failover, and the index cost of random keys.",
        "吞吐量上限、数据库的主从切换，以及随机主键给索引带来的开销。",
    ),
    Text::new("Retries: the client sends one request per order.", "重试：每笔订单只取一次号。"),
];

pub const TERMS: &[Term] = terms![Message::TERMS, Timer::TERMS, Record::TERMS, Advanced::TERMS, Registration::TERMS];
