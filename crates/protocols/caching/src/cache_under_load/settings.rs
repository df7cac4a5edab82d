//! Parameters, node layout and key placement.

use super::bloom::Bloom;
use super::message::{HOT_KEY, Key, Read};
use super::properties::property;
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;

/// One hop inside a data centre.
pub const LATENCY: Span = Span::micros(250);

/// A server's queue limit. Further requests get an error.
pub const BACKLOG_MAX: usize = 10_000;

/// The Bloom filter's target false positive rate, in millionths.
const FILTER_ERROR: u32 = 10_000;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Stampede protection", "防击穿方案")
            .help("How a missing or expiring key is reloaded.", "键缺失或即将过期时如何回源。")
            .cited("Go singleflight; Nishtala 2013; Vattani 2015"),
        rate: u32 = number("reads", 1..=50_000, 50)
            .named("Reads per second", "读 QPS")
            .help("λ: the total read rate across all clients.", "即 λ，所有客户端合计。"),
        requests: u32 = number("requests", 1..=2_000, 9)
            .named("Total reads", "读请求总数")
            .help("Clients stop after this many reads.", "请求达到此数量后停止发送。"),
        is_random: bool = either("arrivals", const { &[
            word("even", "evenly spaced", "等间隔"),
            word("random", "random (Poisson)", "随机（泊松）"),
        ] })
            .named("Arrivals", "请求到达方式")
            .help("The predictions assume Poisson arrivals.", "理论公式假设请求按泊松过程到达。"),
        keys: u32 = number("keys", 1..=100_000, 1)
            .named("Rows", "数据行数")
            .help("The database has keys 1 to N.", "数据库中键的范围为 1 到 N。"),
        popularity: Popularity = choice("popularity")
            .named("Key distribution", "访问分布")
            .help("How reads are distributed over the rows.", "读请求在各行数据上的分布。"),
        absent: u32 = number("absent", 0..=100, 0)
            .named("Reads of nonexistent IDs (%)", "查询不存在 ID 的请求占比（%）")
            .help("These reads find no row in the database.", "这类请求查询的记录在数据库中不存在。"),
        has_random_ids: bool = either("ids", const { &[
            word("same", "always the same", "固定 ID"),
            word("random", "random", "随机生成"),
        ] })
            .named("Nonexistent ID", "不存在的 ID")
            .help(
                "A broken link requests the same missing ID repeatedly; an attacker generates random IDs.",
                "失效链接会反复请求同一个 ID，攻击者则会随机生成 ID。",
            ),
        ttl: Span = time("ttl", Span::millis(10)..=DURATION_MAX, Span::seconds(60))
            .named("TTL", "过期时间")
            .help("T: how long a loaded row stays in the cache.", "即 T，回填数据在缓存中的保留时长。"),
        warm: Span = time("warm", Span::ZERO..=DURATION_MAX, Span::millis(50))
            .named("Expiry time of preloaded entries", "预热数据的过期时刻")
            .help(
                "The first few rows are preloaded into the cache and expire at this time. Set to 0 to start with a cold cache.",
                "前几行数据会预热到缓存中，并在该时刻过期。设为 0 表示不预热。",
            ),
        jitter: u32 = number("jitter", 0..=50, 0)
            .named("TTL jitter (%)", "过期时间随机浮动（%）")
            .help(
                "The maximum random jitter added to or subtracted from each TTL.",
                "各键 TTL 的最大随机偏移（可正可负）。",
            ),
        lock_ttl: Span = time("lock-ttl", Span::ZERO..=DURATION_MAX, Span::seconds(10))
            .named("Lock TTL", "锁的过期时间")
            .help("0 means no expiry.", "设为 0 则永不过期。")
            .source("Nishtala 2013: one lease per key every 10 s", "Nishtala 2013：每个键 10 秒只发一个租约"),
        beta: u32 = number("beta", 25..=400, 100)
            .named("Early refresh β (%)", "提前刷新的 β（%）")
            .help("A higher β means earlier refreshes and fewer concurrent cache fills.", "β 越大，刷新越早，并发回源越少。")
            .cited("Vattani 2015"),
        empty_ttl: Span = time("empty-ttl", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Negative cache TTL", "空值的过期时间")
            .help("How long a null result is cached. 0 disables negative caching.", "设为 0 则不缓存空值。"),
        filter_for: u32 = number("filter", 0..=100_000, 0)
            .named("Bloom filter capacity", "布隆过滤器的设计容量")
            .help(
                "The row count at which the false positive rate reaches 1%. Set it to 0 to disable the filter.",
                "数据量达到该行数时，误判率为 1%；0 表示不启用。",
            )
            .cited("Bloom 1970"),
        limits_loads: bool = off("limit")
            .named("Query rate limit", "回源限流")
            .help(
                "Each instance rejects queries beyond its share of the database's capacity.",
                "各实例均分数据库容量，超出配额的回源直接拒绝。",
            ),
        instances: u8 = number("instances", 1..=8, 2)
            .named("Instances", "实例数量")
            .help("Reads are distributed round robin.", "读请求轮询分发到各实例。"),
        load_time: Span = time("load-time", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Query latency", "单次查询耗时")
            .help("The load time δ is this value plus 1 ms of network latency.", "该值加上 1 毫秒的网络延迟，即为回源耗时 δ。"),
        connections: u32 = number("connections", 1..=10_000, 4)
            .named("Database connections", "数据库连接数")
            .help(
                "Excess queries are queued. At 20 ms per query, 40 connections serve 2,000 queries per second.",
                "超出连接数的查询需要排队。40 个连接、每次查询 20 毫秒时，处理能力为 2000 QPS。",
            ),
        timeout: Span = time("timeout", Span::millis(10)..=DURATION_MAX, Span::seconds(1))
            .named("Timeout", "超时时间")
            .help(
                "Applies to both client reads and the instances' database queries.",
                "同时用于客户端的读请求和实例的数据库查询。",
            ),
        retries: u8 = number("retries", 0..=20, 0)
            .named("Retries", "重试次数")
            .help("After a timeout or an error, the client retries immediately.", "超时或出错后，客户端立即重试。"),
        size: u32 = number("size", 1..=100_000, 1_000)
            .named("Entries per cache server", "每台缓存的容量")
            .help("Each cached row or null result takes up one entry.", "一行数据或一个空值各占一个缓存项。"),
        evicts: bool = unless("eviction", const { &[
            word("lru", "evict (allkeys-lru)", "淘汰（allkeys-lru）"),
            word("none", "reject writes (noeviction)", "拒绝写入（noeviction）"),
        ] })
            .named("Eviction policy", "内存淘汰策略")
            .help("What happens to a new entry when the cache is full.", "缓存写满后如何处理新数据。")
            .source(
                "redis.conf: maxmemory-policy, which defaults to noeviction",
                "redis.conf：maxmemory-policy，默认是 noeviction",
            ),
        servers: u8 = number("servers", 1..=10, 1)
            .named("Cache servers", "缓存服务器数量")
            .help("Keys are sharded evenly across the cache servers.", "键均匀分布到各台服务器。"),
        cache_limit: u32 = number("cache-limit", 0..=100_000, 0)
            .named("Lookups per second per server", "每台缓存的 QPS 上限")
            .help("Excess lookups are queued. 0 means unlimited.", "超出上限的查询需排队；0 表示不限。"),
        on_failure: OnFailure = choice("on-failure")
            .named("Cache fallback", "缓存降级方案")
            .help("Where an instance reads from when a cache server is unreachable.", "缓存服务器不可达时，实例改从哪里读取。")
            .source(
                "Nishtala 2013, §3.3: the spare server is its Gutter pool",
                "Nishtala 2013，§3.3：备用缓存即 Gutter",
            ),
        hot_key: HotKey = choice("hot-key")
            .named("Hot key placement", "热点键存放位置")
            .help("Where reads of the hottest key (key 1) are served.", "最热的键（键 1）从哪里读。"),
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// none: every miss queries the database
    #[word("none", "无：未命中就回源")]
    None,
    /// singleflight: one load per process
    #[word("singleflight", "进程内合并回源（singleflight）")]
    Singleflight,
    /// mutex: one load across all processes
    #[word("lock", "互斥锁")]
    Lock,
    /// probabilistic early refresh
    #[word("early-refresh", "按概率提前刷新")]
    EarlyRefresh,
    /// stale-while-revalidate
    #[word("serve-stale", "逻辑过期，先返回旧值")]
    ServeStale,
}

impl Strategy {
    /// Whether a load needs the key's lock.
    pub fn locks(self) -> bool {
        matches!(self, Strategy::Lock | Strategy::ServeStale)
    }

    /// Whether a process coalesces its reads of a key into one load.
    pub fn shares(self) -> bool {
        self == Strategy::Singleflight || self.locks()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Popularity {
    /// round robin
    #[word("in-turn", "按顺序轮流访问")]
    InTurn,
    /// Zipf
    #[word("zipf", "Zipf 分布")]
    Zipf,
    /// one hot key with 20% of reads
    #[word("one-hot", "20% 的请求读同一个热点键")]
    OneHot,
    /// the three newest rows
    #[word("newest", "只读取最新三行")]
    Newest,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum OnFailure {
    /// the database
    #[word("database", "数据库")]
    Database,
    /// another server (rehash)
    #[word("rehash", "其他缓存服务器")]
    Rehash,
    /// a spare server
    #[word("spare", "备用缓存")]
    Spare,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum HotKey {
    /// on a single server
    #[word("one-server", "单台缓存服务器")]
    OneServer,
    /// replicated to every server
    #[word("copies", "每台缓存各存一份")]
    Copies,
    /// also in each process, for 1 s
    #[word("local", "进程内再缓存一秒")]
    Local,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// no double-check after acquiring the lock
    #[mistake("no-second-look", "拿到锁后不做双重检查", property::ONE_LOAD)]
    NoSecondLook,
    /// coalesced reads retry separately after an error
    #[mistake("retry-alone", "合并的回源失败后各自重试", property::ONE_PER_PROCESS)]
    RetryAlone,
    /// one random number per entry instead of per read
    #[mistake("one-throw", "每个缓存项只取一次随机数", property::DATABASE_COPES)]
    OneThrow,
    /// δ is hard-coded to 1 ms
    #[mistake("guessed-delta", "δ 写死为 1 毫秒", property::NO_MISS)]
    GuessedDelta,
    /// an error is cached as null
    #[mistake("error-cached", "把查询失败当成空值缓存", property::NEVER_DENIED)]
    ErrorCached,
    /// an insert does not delete the cached null
    #[mistake("empty-stays", "新增后不删除空值", property::NEVER_DENIED)]
    EmptyStays,
    /// an insert does not update the Bloom filter
    #[mistake("filter-not-told", "新增后不更新过滤器", property::NEVER_DENIED)]
    FilterNotTold,
    /// the random number takes only 100 values, one of which is 0
    #[mistake("zero-throw", "随机数只有 100 种取值，且包含 0", property::DATABASE_COPES)]
    ZeroThrow,
}

/// A server's throughput: `requests` per `time`.
#[derive(Clone, Copy, Debug)]
pub struct Capacity {
    pub requests: u32,
    pub time: Span,
}

impl Capacity {
    pub fn per_second(self) -> u64 {
        u64::from(self.requests) * 1_000_000 / self.time.as_micros()
    }
}

/// Node order: clients, instances, cache servers, the spare cache, the database.
impl Settings {
    pub const CLIENTS: NodeId = NodeId(0);

    pub fn instance(&self, slot: u32) -> NodeId {
        NodeId(1 + (slot % u32::from(self.instances)) as u8)
    }

    fn server(&self, slot: u32) -> NodeId {
        NodeId(1 + self.instances + (slot % u32::from(self.servers)) as u8)
    }

    fn spare(&self) -> NodeId {
        NodeId(1 + self.instances + self.servers)
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.spare().0 + u8::from(self.on_failure == OnFailure::Spare))
    }

    /// Includes the spare cache.
    pub fn caches(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.server(0).0..self.database().0).map(NodeId)
    }

    fn is_replicated(&self, key: Key) -> bool {
        key == HOT_KEY && self.hot_key == HotKey::Copies
    }

    /// Whether the key belongs on that server.
    pub fn belongs(&self, key: Key, server: NodeId) -> bool {
        self.server(key - 1) == server || (self.is_replicated(key) && server != self.spare())
    }

    fn slot(&self, read: Read) -> u32 {
        if self.is_replicated(read.key) { read.number / 5 } else { read.key - 1 }
    }

    /// The cache server that a read tries first.
    pub fn home(&self, read: Read) -> NodeId {
        self.server(self.slot(read))
    }

    /// The fallback if that server fails. Rehashing spreads its keys evenly over the others.
    pub fn second_home(&self, read: Read) -> Option<NodeId> {
        let slot = self.slot(read);
        let servers = u32::from(self.servers);
        match self.on_failure {
            OnFailure::Database => None,
            OnFailure::Rehash => (slot / servers).checked_rem(servers - 1).map(|on| self.server(slot + 1 + on)),
            OnFailure::Spare => Some(self.spare()),
        }
    }

    /// The fixed nonexistent ID, which an insert creates.
    pub fn next_key(&self) -> Key {
        self.keys + 1
    }

    /// Whether all reads are of the same row.
    pub fn has_one_key(&self) -> bool {
        self.keys == 1 && self.absent == 0
    }

    /// The mean time between two reads.
    pub fn gap(&self) -> Span {
        Span::micros(1_000_000 / u64::from(self.rate))
    }

    pub fn database_capacity(&self) -> Capacity {
        Capacity { requests: self.connections, time: self.load_time }
    }

    pub fn cache_capacity(&self) -> Option<Capacity> {
        let micros = 1_000_000_u64.checked_div(self.cache_limit.into())?;
        Some(Capacity { requests: 1, time: Span::micros(micros) })
    }

    /// Applies jitter to a TTL.
    pub fn jittered(&self, time: Span, draw: u64) -> Span {
        let spread = self.ttl.as_micros() * u64::from(self.jitter) / 100;
        Span::micros((time.as_micros() + one_of(draw, 2 * spread + 1)).saturating_sub(spread))
    }

    /// The filter before any row is in it.
    pub fn empty_filter(&self) -> Option<Bloom> {
        (self.filter_for > 0).then(|| Bloom::new(self.filter_for, FILTER_ERROR))
    }

    /// The filter with the initial rows.
    pub fn filter(&self) -> Option<Bloom> {
        let mut filter = self.empty_filter()?;
        (1..=self.keys).for_each(|key| filter.add(key));
        Some(filter)
    }

    pub fn conflict(&self) -> Option<Text> {
        (self.limits_loads && self.connections < self.instances.into()).then_some(Text::new(
            "rate limiting needs at least one database connection per instance",
            "限流时，每个实例至少要分到一个数据库连接",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "popularity" => self.keys > 1,
            "ids" | "empty-ttl" => self.absent > 0,
            "lock-ttl" => self.strategy.locks(),
            "beta" => self.strategy == Strategy::EarlyRefresh,
            _ => true,
        }
    }
}
