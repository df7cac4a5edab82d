//! The protocol's parameters, node layout and derived timings.

use super::properties::property;
use faultline_components::timing::LATENCY;
use faultline_protocol::prelude::*;
use faultline_sim::time::TIME_MAX_MICROS;

/// The fsync latency of the broker and the database.
pub const FSYNC: Span = Span::micros(500);

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "削峰方案")
            .help("How requests reach the database.", "请求以什么方式到达数据库。"),
        stock: u32 = number("stock", 1..=1_000_000, 100)
            .named("Stock", "库存")
            .help("Units on sale, limited to one per buyer.", "商品件数，每人限购一件。"),
        buyers: u32 = number("buyers", 1..=2_000, 12)
            .named("Buyers", "买家人数")
            .help("In a load test, each request is one buyer.", "压测时，一个请求就是一个买家。"),
        rate: u32 = number("arrivals", 1..=100_000, 5_000)
            .named("Arrival rate (requests/s)", "到达速率（QPS）")
            .help("New buyers per second, not counting retries.", "每秒新到的买家数，不含重试。"),
        workers: u32 = number("workers", 1..=10_000, 8)
            .named("Workers", "工作线程数")
            .help("The maximum number of concurrent transactions.", "并发事务数的上限。"),
        service: Span = time("service", Span::millis(1)..=DURATION_MAX, Span::millis(4))
            .named("Service time", "每单耗时")
            .help(
                "How long a worker takes to process one order. Eight workers at 4 ms process 2,000 orders/s.",
                "一个线程处理一单的总耗时。8 个线程、每单 4 毫秒，就是每秒 2,000 单。",
            ),
        chance: Chance = choice("random")
            .named("Randomness", "随机因素")
            .help("Which time intervals follow an exponential distribution.", "指定服从指数分布的时间间隔。"),
        timeout: Span = time("timeout", Span::millis(20)..=DURATION_MAX, Span::seconds(3))
            .named("Client timeout", "客户端超时")
            .help("How long a buyer waits for the result of one attempt.", "买家等待单次请求结果的最长时间。"),
        retries: u8 = number("retries", 0..=20, 2)
            .named("Retries", "重试次数")
            .help("How many times a buyer retries after a timeout.", "超时后最多重试几次。"),
        clicks: u8 = number("clicks", 1..=100, 1)
            .named("Submissions by buyer 1", "买家 1 的提交次数")
            .help("The number of identical requests sent at once, as with a double click.", "同时发出的相同请求数，模拟重复提交。"),
        limit: u32 = number("limit", 1..=1_000_000, 5_900)
            .named("Queue limit", "队列长度上限")
            .help(
                "The capacity of the bounded queue. Unacknowledged orders count towards it.",
                "有界队列的最大长度，包含已投递但未确认的订单。",
            )
            .source(
                "Little 1961: 3 s × 2,000/s = 6,000, less a margin for the network",
                "Little 1961：每秒 2,000 单 × 3 秒 = 6,000 单，再为网络延迟留些余量",
            ),
        policy: Policy = choice("policy")
            .named("Queue policy", "排队策略")
            .help("Determines which order is served next and which is rejected.", "决定优先处理哪些订单、拒绝哪些订单。")
            .source(
                "RabbitMQ's queue length limit: overflow=reject-publish or drop-head; Maurer 2015: LIFO",
                "RabbitMQ 队列长度上限：overflow=reject-publish 或 drop-head；Maurer 2015：后进先出",
            ),
        update: Update = choice("update")
            .named("Stock check in the database", "数据库库存校验")
            .help("How a transaction checks the remaining stock.", "事务如何校验库存。"),
        hold: Span = time("hold", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Row lock hold time", "行锁持有时间")
            .help(
                "The portion of the service time between the stock update and the commit. Set it to 0 for no lock contention.",
                "每单耗时中，从更新库存到事务提交所占的时间。设为 0 表示没有锁竞争。",
            ),
        rows: u32 = number("rows", 1..=100, 1)
            .named("Stock buckets", "库存分桶数")
            .help("The stock is split evenly across rows, and buyers are hashed to a row.", "库存均分到多行记录，每个买家按哈希路由到其中一行。"),
        has_replica: bool = off("replica")
            .named("Redis replica", "Redis 从库")
            .help("The primary responds first, then replicates asynchronously.", "主库先返回，再异步复制给从库。")
            .source("Redis documentation, Replication", "Redis 文档 Replication"),
        latency: Span = LATENCY,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// reserve in Redis, then a bounded queue
    #[word("in-advance", "Redis 预扣库存，再进有界队列")]
    InAdvance,
    /// direct to the database
    #[word("direct", "直接写数据库")]
    Direct,
    /// unbounded queue
    #[word("queue", "无界队列")]
    Queue,
    /// bounded queue
    #[word("bounded-queue", "有界队列")]
    BoundedQueue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Chance {
    /// none
    #[word("nothing", "无")]
    Nothing,
    /// arrival intervals
    #[word("arrivals", "到达间隔")]
    Arrivals,
    /// arrival intervals and service times
    #[word("both", "到达间隔和每单耗时")]
    Both,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Policy {
    /// FIFO; when full, reject the newest
    #[word("oldest-first", "先进先出，队满拒绝新请求")]
    OldestFirst,
    /// FIFO; when full, drop the oldest
    #[word("drop-oldest", "先进先出，队满丢弃最早的订单")]
    DropOldest,
    /// FIFO; drop orders that would time out
    #[word("drop-late", "先进先出，丢弃预计会超时的订单")]
    DropLate,
    /// LIFO
    #[word("newest-first", "后进先出")]
    NewestFirst,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Update {
    /// UPDATE … WHERE stock > 0
    #[word("conditional", "条件更新：WHERE stock > 0")]
    Conditional,
    /// check-then-act: read, then decrement
    #[mistake("read-then-write", "先查库存，再扣减", property::NOT_OVERSOLD)]
    ReadThenWrite,
    /// none: trust Redis
    #[word("unchecked", "不校验，信任 Redis")]
    Unchecked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// GET, then DECR: two commands
    #[mistake("two-commands", "先 GET 再 DECR，分成两条命令", property::NOT_OVERSOLD)]
    TwoCommands,
    /// no unique key on orders
    #[mistake("no-unique-key", "订单表没有唯一键", property::ONE_EACH)]
    NoUniqueKey,
    /// reports “bought” as soon as the order is queued
    #[mistake("bought-at-once", "一入队就显示“抢购成功”", property::BOUGHT_IS_TRUE)]
    BoughtAtOnce,
    /// releases a reservation without checking its marker
    #[mistake("put-back-blindly", "回补库存时不检查去重标记", property::PUT_BACK_ONCE)]
    PutBackBlindly,
    /// acks before the transaction
    #[mistake("ack-first", "先 ack，再执行事务", property::NOT_LOST)]
    AckFirst,
    /// closes an order without rechecking its status
    #[mistake("close-blindly", "关单时不再校验订单状态", property::PAID_STAYS)]
    CloseBlindly,
}

/// Node order: buyers, gateway, Redis and the broker if the strategy uses them, database.
pub const BUYERS: NodeId = NodeId(0);
pub const GATE: NodeId = NodeId(1);
pub const FIRST_MASTER: NodeId = NodeId(2);
pub const REPLICA: NodeId = NodeId(3);

impl Settings {
    pub fn redis_servers(&self) -> u8 {
        if self.strategy == Strategy::InAdvance { 1 + u8::from(self.has_replica) } else { 0 }
    }

    pub fn broker(&self) -> NodeId {
        NodeId(FIRST_MASTER.0 + self.redis_servers())
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.broker().0 + u8::from(self.strategy != Strategy::Direct))
    }

    /// The queue limit, if the queue is bounded.
    pub fn queue_capacity(&self) -> Option<u32> {
        matches!(self.strategy, Strategy::BoundedQueue | Strategy::InAdvance).then_some(self.limit)
    }

    /// The part of the service time after the stock update. Behind a queue, a worker gets its next order only after an
    /// fsync and a round trip. Including these gives every strategy the same capacity.
    fn overhead(&self) -> Span {
        if self.strategy == Strategy::Direct { self.hold } else { self.hold + FSYNC + self.latency.times(2) }
    }

    /// The time from the start of a transaction to its stock update.
    pub fn work(&self) -> Distribution {
        let mean = self.service - self.overhead().min(self.service);
        if self.chance == Chance::Both { Distribution::Exponential { mean } } else { Distribution::Fixed(mean) }
    }

    /// The broker's initial ack timeout: far longer than a worker takes.
    pub fn redelivery(&self) -> Span {
        Span::seconds(1) + self.service.times(20) + self.hold.times(self.workers.into())
    }

    /// An upper bound on the time until every request has arrived and been processed.
    pub fn lasting(&self) -> Span {
        let buyers = u64::from(self.buyers);
        let attempts = u64::from(self.retries) + 1;
        let per_buyer = 1_000_000 / u64::from(self.rate) + attempts * self.service.as_micros();
        let rest = self.timeout.times(attempts) + self.redelivery().times(100);
        Span::micros((2 * buyers * per_buyer + rest.as_micros()).min(TIME_MAX_MICROS))
    }

    pub fn conflict(&self) -> Option<Text> {
        let least = self.overhead();
        (self.service <= least).then(|| {
            say!(
                "service must exceed {least}, because it includes the hold time and, with a queue, an fsync and a round trip",
                "service 必须大于 {least}：它包含 hold，有队列时还包含一次刷盘和一次往返"
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "limit" => self.queue_capacity().is_some(),
            "policy" => self.strategy != Strategy::Direct,
            "replica" => self.strategy == Strategy::InAdvance,
            _ => true,
        }
    }
}
