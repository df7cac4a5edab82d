//! Parameters, node layout and parameter validation.

use super::message::Action;
use super::properties::property;
use faultline_components::broker::partitioned::server::Ownership;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

pub const CLIENT: NodeId = NodeId(0);
/// The router or the broker. It is followed by the instances, the database and, for locks, Redis.
pub const FRONT: NodeId = NodeId(1);
pub const INSTANCE_NAMES: [&str; 5] = ["s1", "s2", "s3", "s4", "s5"];
pub const PARTITIONS_MAX: u32 = 16;
/// The order whose update fails, if one does.
pub const FAILING_ORDER: u32 = 1;

pub fn instance(index: u8) -> NodeId {
    NodeId(FRONT.0 + 1 + index)
}

pub fn place(instance: NodeId) -> u8 {
    instance.0 - FRONT.0 - 1
}

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "分发方式")
            .help("How steps are dispatched to threads.", "请求如何分发到线程。"),
        guard: Guard = choice("guard")
            .named("Write condition", "写库条件")
            .help(
                "The condition that the database checks on each write. Steps that arrive too early are retried; stale steps are dropped.",
                "数据库每次写入前校验的条件。提前到达的消息稍后重试，过时的消息直接丢弃。",
            ),
        orders: u32 = number("orders", 1..=48, 1)
            .named("Orders", "订单数量")
            .help(
                "All orders start at the same time; each is inserted, updated and deleted.",
                "所有订单同时开始，每笔依次插入、修改、删除。",
            ),
        by_seller: bool = either("key", const { &[
            word("order", "order ID", "订单"),
            word("seller", "seller ID", "卖家"),
        ] })
            .named("Routing key", "路由键")
            .help(
                "Half the orders belong to one large seller; the rest each have a different seller.",
                "一半订单属于同一个大卖家，其余各属不同的卖家。",
            ),
        instances: u8 = number("instances", 1..=4, 2)
            .named("Instances", "实例数量")
            .help("The number of instances at the start.", "初始的实例数量。"),
        standby: u8 = number("standby", 0..=1, 0)
            .named("Standby instances", "备用实例数")
            .help("Instances that can join during the run.", "运行期间最多可新增的实例数。"),
        threads: u32 = number("threads", 1..=1_000, 4)
            .named("Threads", "线程数")
            .help("How many steps an instance processes concurrently.", "每个实例能同时处理的步骤数。"),
        work: Span = time("work", Span::millis(1)..=DURATION_MAX, Span::millis(10))
            .named("Processing time", "处理耗时")
            .help(
                "How long an update takes. An insert takes three times as long, a delete half as long.",
                "修改操作的耗时。插入的耗时是它的三倍，删除是它的一半。",
            ),
        gap: Span = time("gap", Span::millis(1)..=DURATION_MAX, Span::millis(5))
            .named("Step interval", "步骤间隔")
            .help("How long the client waits before issuing an order's next step.", "同一订单相邻两步请求之间的间隔。"),
        client_waits: bool = unless("client", const { &[
            word("waits", "waits for each acknowledgement", "收到确认后再发送下一步"),
            word("pipelines", "pipelines requests", "不等确认，连续发送"),
        ] })
            .named("Send mode", "发送方式")
            .help("A request that is not acknowledged within 1 s is resent.", "一秒内没有得到确认的请求会重发。"),
        drains: bool = either("handover", const { &[
            word("at-once", "immediate", "立即切换"),
            word("drained", "after draining", "排空后切换"),
        ] })
            .named("Key handover", "键的迁移方式")
            .help(
                "Whether the router buffers a key's new steps until the previous instance has finished the earlier ones.",
                "原实例尚未处理完某个键的请求时，接入服务是否暂存该键的新请求。",
            ),
        partitions: u32 = number("partitions", 1..=PARTITIONS_MAX, 6)
            .named("Partitions", "分区数")
            .help(
                "With a broker: how many partitions or queues the topic has.",
                "使用消息队列时，主题有多少个分区（队列）。",
            ),
        prefetch: u32 = number("prefetch", 1..=10_000, 10)
            .named("Prefetch", "预取条数")
            .help(
                "How many uncommitted messages a consumer can hold per partition.",
                "消费者在每个分区上最多持有多少条未提交的消息。",
            ),
        fans_out: bool = off("fan-out")
            .named("Multithreading within a partition", "分区内多线程")
            .help(
                "Whether a consumer distributes a partition's messages across its threads by key.",
                "消费者是否把一个分区的消息按 key 分给多个线程。",
            ),
        idempotent_producer: bool = on("idempotence")
            .named("Idempotent producer", "幂等生产者")
            .help(
                "With Kafka: the broker uses sequence numbers to reject gaps and drop duplicates.",
                "使用 Kafka 时，Broker 会拒绝序号不连续的消息，并丢弃重复的消息。",
            )
            .source(
                "Apache Kafka: enable.idempotence, on by default in the Java client; off by default in librdkafka",
                "Apache Kafka：enable.idempotence，Java 客户端默认开启；librdkafka 默认关闭",
            ),
        session: Span = time("session", Span::seconds(6)..=DURATION_MAX, Span::seconds(45))
            .named("Session timeout", "会话超时")
            .help(
                "With Kafka: a consumer loses its partitions after this long without a heartbeat.",
                "使用 Kafka 时，消费者超过该时长没有心跳，分区就会被收回。",
            )
            .cited("Apache Kafka: session.timeout.ms"),
        heartbeat: Span = time("heartbeat", Span::millis(500)..=DURATION_MAX, Span::seconds(3))
            .named("Heartbeat interval", "心跳间隔")
            .help(
                "With Kafka: how often a consumer sends a heartbeat, which is also how it learns of a rebalance.",
                "使用 Kafka 时，消费者发送心跳的间隔；它也通过心跳感知重平衡。",
            )
            .cited("Apache Kafka: heartbeat.interval.ms"),
        failing: Failing = choice("fails")
            .named("The first order's update fails", "第一笔订单的修改失败")
            .help("The business logic throws an exception before the write.", "业务处理抛出异常，此时还没写库。"),
        on_failure: OnFailure = choice("on-failure")
            .named("On failure", "失败处理策略")
            .help("A failed step is retried after 1 s.", "失败的步骤会在一秒后重试。")
            .source(
                "RocketMQ: the classic client retries in place forever; rocketmq-clients (5.x, gRPC) gives up after \
                 16 retries",
                "RocketMQ：经典客户端原地重试，不限次数；rocketmq-clients（5.x，gRPC）重试 16 次后放弃",
            ),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// consistent hashing + per-thread queues
    #[word("hash-queue", "一致性哈希 + 内存队列")]
    HashQueue,
    /// any instance, any thread
    #[word("any", "任意实例，任意线程")]
    Any,
    /// consistent hashing, any thread
    #[word("hash", "一致性哈希，任意线程")]
    Hash,
    /// any instance + Redis lock
    #[word("lock", "任意实例 + Redis 分布式锁")]
    Lock,
    /// partitions (Kafka)
    #[word("partitions", "分区（Kafka）")]
    Partitions,
    /// queue locks (RocketMQ)
    #[word("locked-queue", "队列锁（RocketMQ）")]
    LockedQueue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Guard {
    /// none
    #[word("none", "不校验")]
    None,
    /// accept only the next sequence number
    #[word("sequence", "只接受下一个序号")]
    Sequence,
    /// higher version only
    #[word("version", "只接受更高的版本")]
    Version,
    /// generation fencing (Kafka)
    #[word("generation", "拒绝旧的 generation（Kafka）")]
    Generation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Failing {
    /// never
    #[word("never", "从不失败")]
    Never,
    /// once per delivery
    #[word("once", "每次投递都先失败一次")]
    Once,
    /// always
    #[word("always", "一直失败")]
    Always,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum OnFailure {
    /// retry in place, blocking the queue
    #[word("wait", "原地重试，阻塞队列")]
    Wait,
    /// skip after three attempts
    #[word("skip", "尝试三次后跳过")]
    Skip,
    /// requeue and continue
    #[word("requeue", "重新入队，继续处理后续消息")]
    Requeue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// updates are partitioned by CRC-32
    #[mistake("two-partitioners", "修改消息按 CRC-32 分区", property::IN_ORDER)]
    TwoPartitioners,
    /// commits the highest finished offset
    #[mistake("commit-highest", "提交已完成的最大位移", property::ALL_APPLIED)]
    CommitHighest,
}

impl Settings {
    pub fn store(&self) -> NodeId {
        instance(self.instances + self.standby)
    }

    pub fn redis(&self) -> NodeId {
        NodeId(self.store().0 + 1)
    }

    /// None without a broker.
    pub fn ownership(&self) -> Option<Ownership> {
        match self.strategy {
            Strategy::Partitions => Some(Ownership::Generations { session: self.session }),
            Strategy::LockedQueue => Some(Ownership::Locks),
            Strategy::HashQueue | Strategy::Any | Strategy::Hash | Strategy::Lock => None,
        }
    }

    pub(super) fn has_one_order(&self) -> bool {
        self.orders == 1 && !self.is_sandbox
    }

    pub fn key(&self, order: u32) -> u32 {
        if self.by_seller && order % 2 == 1 { 1 } else { order }
    }

    pub fn work_of(&self, action: Action) -> Span {
        match action {
            Action::Insert => self.work.times(3),
            Action::Update => self.work,
            Action::Delete => Span::micros(self.work.as_micros() / 2),
        }
    }

    pub fn conflict(&self) -> Option<Text> {
        if self.guard == Guard::Generation && self.strategy != Strategy::Partitions {
            return Some(Text::new(
                "guard=generation needs strategy=partitions",
                "guard=generation 需要 strategy=partitions",
            ));
        }
        if self.drains && matches!(self.strategy, Strategy::Any | Strategy::Lock) {
            return Some(Text::new("handover=drained needs a hash ring", "handover=drained 需要一致性哈希"));
        }
        (self.heartbeat >= self.session)
            .then_some(Text::new("“heartbeat” must be shorter than “session”", "heartbeat 必须小于 session"))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" => !self.is_sandbox,
            "partitions" | "prefetch" | "fan-out" => self.ownership().is_some(),
            "idempotence" | "session" | "heartbeat" => self.strategy == Strategy::Partitions,
            _ => true,
        }
    }
}
