//! Parameters and node layout.

use super::message::{FIRST_PRICE, Key, Row};
use super::properties::property;
use super::strategy::Strategy;
use faultline_components::timing::{LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

/// The wall clock's reading at the start of a run, in milliseconds, for timestamp versions.
const CLOCK_AT_START: i64 = 100_000;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "一致性方案")
            .help("How a write updates or invalidates the cache.", "写请求如何更新或删除缓存。")
            .source(
                "Facebook's writers update, then delete: Nishtala 2013, §2",
                "Facebook 先更新数据库，再删缓存：Nishtala 2013, §2",
            ),
        is_cached: bool = on("cached")
            .named("Warm cache", "缓存已预热")
            .help("Whether the cache starts with the price 100.", "开始时缓存里是否已有价格 100。"),
        ttl: Span = time("ttl", Span::seconds(1)..=DURATION_MAX, Span::seconds(60))
            .named("TTL", "过期时间")
            .help("Rounded up to whole seconds.", "缓存的过期时间，向上取整到秒。"),
        readers: u8 = number("readers", 0..=3, 1)
            .named("Readers", "读服务数量")
            .help("The readers' start times are evenly staggered.", "各读服务轮流读取。"),
        reads: u8 = number("reads", 0..=250, 1)
            .named("Reads", "读取次数")
            .help("Reads per reader.", "每个读服务读几次。"),
        read_at: Span = time("read-at", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("First read time", "首次读取时刻")
            .help("When the first read starts.", "第一个读请求何时开始。"),
        every: Span = time("every", Span::millis(1)..=DURATION_MAX, Span::millis(20))
            .named("Read interval", "读取间隔")
            .help("The time between one reader's reads.", "同一个读服务两次读取的间隔。"),
        writers: u8 = number("writers", 1..=2, 1)
            .named("Writers", "写服务数量")
            .help("The first writer sets the price to 80, the second to 90.", "第一个写服务把价格改为 80，第二个改为 90。"),
        write_at: Span = time("write-at", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Write start time", "写入时刻")
            .help("When the writes start.", "开始发送写请求的时刻。"),
        reloads: bool = off("reload")
            .named("Reload after saving", "保存后立即刷新")
            .help(
                "As soon as the write is acknowledged, the user reads the price again via the first reader.",
                "写入成功后，用户立即通过第一个读服务读一次。",
            ),
        second_delete: Span = time("second-delete", Span::millis(1)..=DURATION_MAX, Span::millis(500))
            .named("Second delete delay", "第二次删除的延迟")
            .help("How long delayed double delete waits after the commit before it deletes the key again.", "延迟双删：提交之后等多久再删一次。")
            .source("common advice ranges from 500 ms to 5 s", "常见的建议值从 500 毫秒到 5 秒不等"),
        timeout: Span = time("timeout", Span::ZERO..=DURATION_MAX, Span::millis(200))
            .named("Cache timeout", "缓存操作超时")
            .help(
                "A cache write that times out is retried with double the timeout. 0 means no timeout.",
                "写缓存超时后重试，超时时间每次翻倍。0 表示无限等待。",
            ),
        fill_from: FillFrom = choice("fill-from")
            .named("Source for cache fills", "回源目标")
            .help(
                "A replica lags behind the primary. Concurrent writes share one remote marker, which is cleared as soon as any of them is replicated.",
                "从库的数据落后于主库。并发的写入共用一个标记，最先同步到从库的那次写入会清除该标记。",
            )
            .source(
                "remote markers and invalidation from the replica's log: Nishtala 2013, §5",
                "remote marker、根据从库 binlog 删除缓存：Nishtala 2013, §5",
            ),
        lag: Span = time("lag", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Replication lag", "主从延迟")
            .help("How long a commit takes to reach the replica.", "一次提交同步到从库所需的时间。"),
        sharing: Sharing = choice("shared-loads")
            .named("Request coalescing", "合并回源")
            .help(
                "On a cache miss, a read shares the result of any query already in flight in the same process.",
                "未命中时，复用本进程正在进行的回源。",
            )
            .source("Go's singleflight and its Forget method", "Go 的 singleflight 及其 Forget"),
        local: Local = choice("local")
            .named("Client-side cache", "本地缓存")
            .help(
                "A reader keeps cache hits in a local cache until the cache server invalidates them.",
                "把命中的值缓存在本地，收到失效通知后清除。",
            )
            .source(
                "CLIENT TRACKING: Redis documentation, Client-side caching",
                "CLIENT TRACKING：Redis 文档 Client-side caching",
            ),
        second_cache: SecondCache = choice("second-cache")
            .named("Second cache server", "第二台缓存")
            .help("Clients switch to this server when you trigger a failover.", "触发故障转移后，客户端会切换到这台缓存。"),
        commit: Span = time("commit", Span::micros(100)..=DURATION_MAX, Span::millis(5))
            .named("Commit latency", "事务耗时")
            .help("Reads see the previous price until the commit completes.", "事务提交之前，回源读到的仍是旧值。"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        mistake: Mistake = mistakes(),
    }
}

/// The database server that a cache miss reads from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum FillFrom {
    /// the primary
    #[word("database", "主库")]
    Database,
    /// a replica
    #[word("replica", "从库")]
    Replica,
    /// a replica, or the primary if the key is marked
    #[word("marker", "从库；有标记时读主库")]
    Marker,
    /// a replica, with CDC from its binlog
    #[word("followed-replica", "从库；订阅从库的 binlog")]
    FollowedReplica,
}

/// Request coalescing within one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Sharing {
    /// off
    #[word("off", "关闭")]
    Off,
    /// on
    #[word("on", "开启")]
    On,
    /// on, restarted after a write
    #[word("forget", "开启，写入后重新回源")]
    UntilWrite,
}

/// Client-side caching.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Local {
    /// off
    #[word("off", "关闭")]
    Off,
    /// on
    #[word("on", "开启")]
    On,
    /// on, with an in-flight placeholder
    #[word("placeholder", "开启；请求前先放占位符")]
    Placeholder,
}

/// The role of the second cache server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum SecondCache {
    /// none
    #[word("none", "无")]
    None,
    /// an asynchronous replica
    #[word("replica", "异步复制的从库")]
    Replica,
    /// an empty standby
    #[word("spare", "无数据的备用机")]
    Spare,
    /// a spare, with a flush on failover
    #[word("flushed", "备用机；切换前先清空")]
    Flushed,
}

/// A deliberate bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// fills have no TTL
    #[mistake("no-ttl", "回填不设过期时间", property::BOUNDED)]
    NoTtl,
    /// the cache is modified before the commit
    #[mistake("before-commit", "事务提交前就改缓存", property::COMMITTED)]
    BeforeCommit,
    /// the write is acknowledged before the cache is changed
    #[mistake("answers-early", "先返回成功，再操作缓存", property::OWN_WRITE)]
    AnswersEarly,
    /// a failed delete is not retried
    #[mistake("failure-ignored", "删除失败不重试", property::AGREES)]
    FailureIgnored,
    /// a delete does not revoke the lease
    #[mistake("token-kept", "删除时不作废租约", property::AGREES)]
    TokenKept,
    /// versions come from the writer's clock
    #[mistake("clock-versions", "用本机时间当版本号", property::AGREES)]
    ClockVersions,
    /// the cached product list is not invalidated
    #[mistake("list-forgotten", "漏删商品列表的缓存", property::AGREES)]
    ListForgotten,
}

/// Node order: readers, caches, the primary, its replica, the CDC consumer, writers.
impl Settings {
    pub fn caches(&self) -> u8 {
        if self.second_cache == SecondCache::None { 1 } else { 2 }
    }

    /// The cache server that clients use initially.
    pub fn cache(&self) -> NodeId {
        NodeId(self.readers)
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.readers + self.caches())
    }

    pub fn replica(&self) -> Option<NodeId> {
        (self.fill_from != FillFrom::Database).then(|| NodeId(self.database().0 + 1))
    }

    pub fn follower(&self) -> Option<NodeId> {
        self.strategy.follows_log().then(|| NodeId(self.replica().unwrap_or(self.database()).0 + 1))
    }

    /// All clients of the cache.
    pub fn clients(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.replica().unwrap_or(self.database()).0 + 1;
        (0..self.readers).chain(first..first + u8::from(self.strategy.follows_log()) + self.writers).map(NodeId)
    }

    /// The database whose log the replica or the CDC consumer tails.
    pub fn source_of(&self, node: NodeId) -> NodeId {
        let followed = self.replica().filter(|_| self.fill_from == FillFrom::FollowedReplica);
        followed.filter(|replica| *replica != node).unwrap_or(self.database())
    }

    /// The key that readers look up.
    pub fn read_key(&self) -> Key {
        if self.mistake == Mistake::ListForgotten { Key::List } else { Key::Product }
    }

    /// The TTL as sent to the cache.
    pub fn ttl_seconds(&self) -> u64 {
        self.ttl.as_micros().div_ceil(1_000_000)
    }

    /// The initial row, written one second before the run.
    pub fn first_row(&self) -> Row {
        Row { price: FIRST_PRICE, version: self.stamp(WallTime::from_micros(-1_000_000)).unwrap_or(1) }
    }

    /// The timestamp version, under [`Mistake::ClockVersions`].
    pub fn stamp(&self, wall: WallTime) -> Option<u64> {
        let millis = CLOCK_AT_START + wall.as_micros() / 1_000;
        (self.mistake == Mistake::ClockVersions).then_some(millis.max(0).unsigned_abs())
    }

    /// The timeout of an attempt, numbered from 0. `None` waits forever.
    pub fn attempt_timeout(&self, attempt: u8) -> Option<Span> {
        (self.timeout != Span::ZERO).then(|| self.timeout.times(1 << attempt))
    }
}

impl Settings {}
