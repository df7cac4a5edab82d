//! The protocol's parameters, who is which node, and the times that follow from them.

use super::properties::claim;
use faultline_components::timing::LATENCY;
use faultline_protocol::prelude::*;
use faultline_sim::time::TIME_MAX_MICROS;

/// How long the disks of the broker and the database take.
pub const FSYNC: Span = Span::micros(500);

settings! {
    pub struct Settings {
        way: Way = choice("way")
            .named("Way", "削峰方案")
            .help("What stands between the buyers and the database.", "买家和数据库之间放什么。"),
        stock: u32 = number("stock", 1..=1_000_000, 100)
            .named("Stock", "库存")
            .help("How many pieces there are. Each buyer may have one.", "商品件数，每人限购一件。"),
        buyers: u32 = number("buyers", 1..=2_000, 12)
            .named("Buyers", "买家人数")
            .help("Under load there is one for each request.", "压测时，一个请求就是一个买家。"),
        rate: u32 = number("arrivals", 1..=100_000, 5_000)
            .named("Buyers a second", "每秒到达人数")
            .help("How fast they come, until all have come.", "买家按这个速率到达，直到来齐。"),
        workers: u32 = number("workers", 1..=1_000, 8)
            .named("Workers", "工作线程数")
            .help("How many transactions run at once.", "最多同时执行多少个事务。"),
        service: Span = time("service", Span::millis(1)..=Span::seconds(10), Span::millis(4))
            .named("Time for an order", "每单耗时")
            .help(
                "From one order to a worker's next. Eight workers at 4 ms take 2,000 a second.",
                "一个线程从接一单到接下一单的时间。8 个线程、每单 4 毫秒，就是每秒 2,000 单。",
            ),
        chance: Chance = choice("random")
            .named("Left to chance", "随机因素")
            .help("Which times are drawn from an exponential distribution.", "哪些时间服从指数分布。"),
        timeout: Span = time("timeout", Span::millis(20)..=Span::seconds(3_600), Span::seconds(3))
            .named("Time-out", "等待超时")
            .help("How long a buyer waits for the result of a click.", "买家点一次之后，最多等多久。"),
        retries: u8 = number("retries", 0..=5, 2)
            .named("Retries", "重试次数")
            .help("How often a buyer clicks again after a time-out.", "超时之后，买家再点几次。"),
        clicks: u8 = number("clicks", 1..=100, 1)
            .named("Clicks of buyer 1", "买家 1 连点次数")
            .help("The first buyer clicks so often at once.", "第一个买家一口气点这么多次。"),
        limit: u32 = number("limit", 1..=1_000_000, 5_900)
            .named("Places in the queue", "队列上限")
            .help(
                "For the bounded queue and behind Redis. Orders at work count too.",
                "用于有界队列和预扣库存方案，正在处理的订单也算在内。",
            )
            .source(
                "Little 1961: 3 s at 2,000 a second are 6,000, less a margin for the network",
                "Little 1961：每秒 2,000 单，3 秒是 6,000 单，再给网络留些余量",
            ),
        policy: Policy = choice("policy")
            .named("Policy of the queue", "排队策略")
            .help("Which order is served next, and which is refused.", "先处理哪一单，拒绝哪一单。")
            .source(
                "RabbitMQ's queue length limit: reject-publish, drop-head; Maurer 2015: newest first",
                "RabbitMQ 队列长度上限：reject-publish、drop-head；Maurer 2015：后进先出",
            ),
        update: Update = choice("update")
            .named("The database's check", "数据库扣库存")
            .help("How a transaction makes sure that a piece is left.", "事务怎样确认还有库存。"),
        hold: Span = time("hold", Span::ZERO..=Span::seconds(10), Span::ZERO)
            .named("Row lock held for", "行锁持有时间")
            .help(
                "The last part of an order's time, from the update to the commit. At 0 nobody waits for the row.",
                "每单耗时中，从更新库存到提交的那一段。设为 0 就没有行锁等待。",
            ),
        rows: u32 = number("rows", 1..=10, 1)
            .named("Rows of stock", "库存分桶数")
            .help("The stock is split evenly. A hash of the buyer picks one row.", "库存均分到几行，按买家哈希选一行。"),
        has_replica: bool = off("replica")
            .named("Redis has a replica", "Redis 从库")
            .help("It hears of each change after the master has answered.", "主库先答复，再把变更异步发给从库。")
            .source("Redis documentation, Replication", "Redis 文档 Replication"),
        latency: Span = LATENCY,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Way {
    /// stock taken in advance, then a bounded queue
    #[word("in-advance", "Redis 预扣库存，再进有界队列")]
    InAdvance,
    /// straight to the database
    #[word("direct", "直接写数据库")]
    Direct,
    /// a queue without a limit
    #[word("queue", "无界队列")]
    Queue,
    /// a bounded queue
    #[word("bounded-queue", "有界队列")]
    BoundedQueue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Chance {
    /// nothing
    #[word("nothing", "无")]
    Nothing,
    /// the gaps between buyers
    #[word("arrivals", "到达间隔")]
    Arrivals,
    /// the gaps, and the work for an order
    #[word("both", "到达间隔和每单耗时")]
    Both,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Policy {
    /// oldest first; when full, refuse the newest
    #[word("oldest-first", "先进先出，满了拒绝新来的")]
    OldestFirst,
    /// oldest first; when full, drop the oldest
    #[word("drop-oldest", "先进先出，满了丢弃最早的")]
    DropOldest,
    /// oldest first; drop what would be late
    #[word("drop-late", "先进先出，丢弃来不及的")]
    DropLate,
    /// newest first
    #[word("newest-first", "后进先出")]
    NewestFirst,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Update {
    /// update … where stock > 0
    #[word("conditional", "条件更新：where stock > 0")]
    Conditional,
    /// read the stock, then subtract one
    #[mistake("read-then-write", "先查库存，再减一", claim::NOT_OVERSOLD)]
    ReadThenWrite,
    /// none: it trusts Redis
    #[word("unchecked", "不检查，相信 Redis")]
    Unchecked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// GET, then DECR: two commands
    #[mistake("two-commands", "先 GET 再 DECR，分成两条命令", claim::NOT_OVERSOLD)]
    TwoCommands,
    /// orders have no unique key
    #[mistake("no-unique-key", "订单表没有唯一键", claim::ONE_EACH)]
    NoUniqueKey,
    /// says “bought” as soon as the order is queued
    #[mistake("bought-at-once", "一入队就显示“抢购成功”", claim::BOUGHT_IS_TRUE)]
    BoughtAtOnce,
    /// puts a piece back without looking at the mark
    #[mistake("put-back-blindly", "回补库存时不检查标记", claim::PUT_BACK_ONCE)]
    PutBackBlindly,
    /// acknowledges before the transaction
    #[mistake("ack-first", "先确认消息，再执行事务", claim::NOT_LOST)]
    AckFirst,
    /// closes an order without looking at its state again
    #[mistake("close-blindly", "关单时不再校验订单状态", claim::PAID_STAYS)]
    CloseBlindly,
}

/// The buyers and the gate come first, then Redis and the broker where the way has them, then the database.
pub const BUYERS: NodeId = NodeId(0);
pub const GATE: NodeId = NodeId(1);
pub const FIRST_MASTER: NodeId = NodeId(2);
pub const REPLICA: NodeId = NodeId(3);

impl Settings {
    pub fn redis_servers(&self) -> u8 {
        if self.way == Way::InAdvance { 1 + u8::from(self.has_replica) } else { 0 }
    }

    pub fn broker(&self) -> NodeId {
        NodeId(FIRST_MASTER.0 + self.redis_servers())
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.broker().0 + u8::from(self.way != Way::Direct))
    }

    /// How many orders the queue holds, if it is bounded.
    pub fn places(&self) -> Option<u32> {
        matches!(self.way, Way::BoundedQueue | Way::InAdvance).then_some(self.limit)
    }

    /// What an order's time has in it besides the work before the update. Behind a queue a worker gets its next order
    /// after the commit's fsync and a round trip. Counting these in gives all ways the same capacity.
    fn overhead(&self) -> Span {
        if self.way == Way::Direct { self.hold } else { self.hold + FSYNC + self.latency.times(2) }
    }

    /// How long a transaction takes until it updates the stock.
    pub fn work(&self) -> Distribution {
        let mean = self.service - self.overhead().min(self.service);
        if self.chance == Chance::Both { Distribution::Exponential { mean } } else { Distribution::Fixed(mean) }
    }

    /// How long the broker waits for an acknowledgement at first: far longer than a worker takes.
    pub fn redelivery(&self) -> Span {
        Span::seconds(1) + self.service.times(20) + self.hold.times(self.workers.into())
    }

    /// Longer than it takes all buyers to come and all their clicks to be worked off.
    pub fn lasting(&self) -> Span {
        let (buyers, attempts) = (u64::from(self.buyers), u64::from(self.retries) + 1);
        let for_one = 1_000_000 / u64::from(self.rate) + attempts * self.service.as_micros();
        let rest = self.timeout.times(attempts) + self.redelivery().times(100);
        Span::micros((2 * buyers * for_one + rest.as_micros()).min(TIME_MAX_MICROS))
    }

    pub fn conflict(&self) -> Option<Text> {
        let least = self.overhead();
        (self.service <= least).then(|| {
            say!(
                "service must be above {least}: it includes hold and, behind a queue, an fsync and a round trip",
                "service 必须大于 {least}：它包含 hold，有队列时还包含一次刷盘和一次往返"
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "limit" => self.places().is_some(),
            "policy" => self.way != Way::Direct,
            "replica" => self.way == Way::InAdvance,
            _ => true,
        }
    }
}
