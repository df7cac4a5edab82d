//! The protocol's parameters, who is which node, and where a key is cached.

use super::bloom::Bloom;
use super::message::{HOT_KEY, Key, Read};
use super::properties::claim;
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;

/// One hop inside a data centre.
pub const LATENCY: Span = Span::micros(250);

/// So many requests wait at a server at most; further ones get an error.
pub const BACKLOG_MAX: usize = 10_000;

/// The filter is sized to let so many of a million absent keys through.
const FILTER_ERROR: u32 = 10_000;

const HOUR: Span = Span::seconds(3_600);

settings! {
    pub struct Settings {
        way: Way = choice("way")
            .named("Protection", "防击穿方案")
            .help("Who loads a key that is missing or about to expire.", "键缺失或快过期时，由谁回源。")
            .cited("Go singleflight; Nishtala 2013; Vattani 2015"),
        rate: u32 = number("reads", 1..=50_000, 50)
            .named("Reads a second", "每秒读请求数")
            .help("λ: all clients together.", "即 λ，所有客户端合计。"),
        requests: u32 = number("requests", 1..=2_000, 9)
            .named("Reads", "读请求总数")
            .help("After so many the clients stop.", "发完这么多，客户端就停止。"),
        is_random: bool = either("arrivals", const { &[
            word("even", "evenly", "等间隔"),
            word("random", "at random (Poisson)", "随机（泊松）"),
        ] })
            .named("Reads arrive", "请求到达方式")
            .help("The closed forms are for random arrivals.", "理论公式假设请求随机到达。"),
        keys: u32 = number("keys", 1..=100_000, 1)
            .named("Rows", "数据行数")
            .help("The database has the keys from 1 to this.", "数据库里有从 1 到这个数的键。"),
        popularity: Popularity = choice("popularity")
            .named("Which rows are read", "访问分布")
            .help("How reads are spread over the rows.", "读请求怎样分布在各行上。"),
        absent: u32 = number("absent", 0..=100, 0)
            .named("Reads of absent ids, in %", "查不存在 ID 的请求（%）")
            .help("The database has no row for these.", "这些请求在数据库里查不到记录。"),
        has_random_ids: bool = either("ids", const { &[
            word("same", "always the same", "总是同一个"),
            word("random", "random", "随机生成"),
        ] })
            .named("The absent id is", "不存在的 ID")
            .help("A dead link repeats one id; an attacker makes them up.", "失效链接总是同一个 ID，攻击者则随机编造。"),
        ttl: Span = time("ttl", Span::millis(10)..=Span::days(10), Span::seconds(60))
            .named("Time to live", "过期时间")
            .help("T: how long a loaded row stays in the cache.", "即 T，回填的数据在缓存里保留多久。"),
        warm: Span = time("warm", Span::ZERO..=HOUR, Span::millis(50))
            .named("The first entries expire at", "预热数据的过期时刻")
            .help("The cache starts with the first rows in it. With 0 it starts empty.", "缓存启动时已预热；设为 0 则是空的。"),
        jitter: u32 = number("jitter", 0..=50, 0)
            .named("Jitter, in % of the time to live", "过期时间随机浮动（%）")
            .help("Each expiry moves by up to so much, either way.", "每个键的过期时刻前后随机浮动，最多这么多。"),
        lock_ttl: Span = time("lock-ttl", Span::ZERO..=HOUR, Span::seconds(10))
            .named("The lock expires after", "锁的过期时间")
            .help("With 0 it never does.", "设为 0 则永不过期。")
            .source("Nishtala 2013: one lease for a key in 10 s", "Nishtala 2013：每个键 10 秒只发一个租约"),
        beta: u32 = number("beta", 25..=400, 100)
            .named("β of early refresh, in %", "提前刷新的 β（%）")
            .help("A greater β refreshes earlier, with fewer loads at once.", "β 越大，刷新越早，同时回源的越少。")
            .cited("Vattani 2015"),
        empty_ttl: Span = time("empty-ttl", Span::ZERO..=Span::days(1), Span::ZERO)
            .named("“Nothing” is cached for", "空值的过期时间")
            .help("With 0 it is not cached.", "设为 0 则不缓存空值。"),
        filter_for: u32 = number("filter", 0..=100_000, 0)
            .named("Bloom filter, sized for rows", "布隆过滤器的设计容量")
            .help("With so many rows it lets 1 % of absent ids through. 0: none.", "装这么多行时误判率为 1%；0 表示不用。")
            .cited("Bloom 1970"),
        limits_loads: bool = off("limit")
            .named("Limit on loads", "回源限流")
            .help("Each instance refuses loads beyond its share of the database.", "每个实例只用自己那份数据库容量，超出就拒绝。"),
        instances: u8 = number("instances", 1..=8, 2)
            .named("Instances", "实例数量")
            .help("Reads go to them in turn.", "读请求轮流发给各实例。"),
        load_time: Span = time("load-time", Span::millis(1)..=Span::seconds(60), Span::millis(100))
            .named("A query takes", "单次查询耗时")
            .help("With 1 ms on the network, this is δ.", "加上 1 毫秒网络耗时，就是 δ。"),
        connections: u32 = number("connections", 1..=1_000, 4)
            .named("Queries at once", "数据库并发数")
            .help("Further ones wait. 40 of 20 ms make 2,000 a second.", "多出的排队。40 并发、每次 20 毫秒，即每秒 2000 次。"),
        timeout: Span = time("timeout", Span::millis(10)..=Span::seconds(120), Span::seconds(1))
            .named("Time-out", "超时时间")
            .help("A client waits so long for an answer, an instance for a query.", "客户端等答复、实例等查询，都最多等这么久。"),
        retries: u8 = number("retries", 0..=5, 0)
            .named("Retries", "重试次数")
            .help("After a time-out or an error the client asks again at once.", "超时或出错后，客户端立即重试。"),
        size: u32 = number("size", 1..=100_000, 1_000)
            .named("Entries of a cache server", "每台缓存的容量")
            .help("A row and a “nothing” take one each.", "一行数据或一个空值各占一个位置。"),
        evicts: bool = unless("eviction", const { &[
            word("lru", "evicts (allkeys-lru)", "淘汰（allkeys-lru）"),
            word("none", "refuses fills (noeviction)", "拒绝写入（noeviction）"),
        ] })
            .named("A full cache", "缓存写满后")
            .help("What becomes of a new entry when there is no room.", "没有空位时，新数据怎么办。")
            .source("redis.conf, whose own default is noeviction", "redis.conf，其默认值是 noeviction"),
        servers: u8 = number("servers", 1..=10, 1)
            .named("Cache servers", "缓存服务器数量")
            .help("The keys are dealt out among them.", "键平均分到各台服务器。"),
        cache_limit: u32 = number("cache-limit", 0..=100_000, 0)
            .named("Lookups a second of a server", "每台缓存每秒可查次数")
            .help("Further ones wait. 0: any number.", "多出的排队；0 表示不限。"),
        on_failure: OnFailure = choice("on-failure")
            .named("Without its server a key goes to", "缓存宕机后改查")
            .help("Where an instance turns when the connection fails.", "连不上缓存服务器时，实例去哪里查。")
            .source("Nishtala 2013, §3.3: the spare pool is its Gutter", "Nishtala 2013，§3.3：备用缓存即 Gutter"),
        hot_key: HotKey = choice("hot-key")
            .named("Key 1 is kept", "热点键存放在")
            .help("Where the most wanted key is read from.", "最热的那个键从哪里读。"),
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Way {
    /// none: whoever misses loads
    #[word("none", "无：未命中就回源")]
    None,
    /// one loader in each process
    #[word("singleflight", "进程内合并回源")]
    Singleflight,
    /// one loader for all, by a lock
    #[word("lock", "互斥锁")]
    Lock,
    /// early refresh, by chance
    #[word("early-refresh", "按概率提前刷新")]
    EarlyRefresh,
    /// the old value, while one loads
    #[word("serve-stale", "逻辑过期，先返回旧值")]
    ServeStale,
}

impl Way {
    /// Whether a load needs the key's lock.
    pub fn locks(self) -> bool {
        matches!(self, Way::Lock | Way::ServeStale)
    }

    /// Whether the reads of one process wait for one load.
    pub fn shares(self) -> bool {
        self == Way::Singleflight || self.locks()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Popularity {
    /// all in turn
    #[word("in-turn", "依次轮流")]
    InTurn,
    /// by Zipf's law
    #[word("zipf", "Zipf 分布")]
    Zipf,
    /// every fifth read is of key 1
    #[word("one-hot", "五分之一的请求读键 1")]
    OneHot,
    /// the newest three
    #[word("newest", "只读最新的三行")]
    Newest,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum OnFailure {
    /// the database
    #[word("database", "数据库")]
    Database,
    /// another server
    #[word("rehash", "其他缓存服务器")]
    Rehash,
    /// a spare server
    #[word("spare", "备用缓存")]
    Spare,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum HotKey {
    /// on one server
    #[word("one-server", "一台缓存服务器")]
    OneServer,
    /// on every server
    #[word("copies", "每台缓存各存一份")]
    Copies,
    /// also in each process, for a second
    #[word("local", "进程内再缓存一秒")]
    Local,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// who gets the lock loads without another look
    #[mistake("no-second-look", "拿到锁后不再查缓存", claim::ONE_LOAD)]
    NoSecondLook,
    /// after a shared error each read loads by itself
    #[mistake("retry-alone", "合并的回源失败后各自重试", claim::ONE_PER_PROCESS)]
    RetryAlone,
    /// the die is thrown once for an entry
    #[mistake("one-throw", "每个缓存项只取一次随机数", claim::DATABASE_COPES)]
    OneThrow,
    /// δ is guessed to be 1 ms
    #[mistake("guessed-delta", "δ 写死为 1 毫秒", claim::NO_MISS)]
    GuessedDelta,
    /// an error is cached as “nothing”
    #[mistake("error-cached", "把出错当成空值缓存", claim::NEVER_DENIED)]
    ErrorCached,
    /// an insert leaves “nothing” in the cache
    #[mistake("empty-stays", "新增后不删除空值", claim::NEVER_DENIED)]
    EmptyStays,
    /// an insert does not reach the filter
    #[mistake("filter-not-told", "新增后不更新过滤器", claim::NEVER_DENIED)]
    FilterNotTold,
    /// the die has 100 values, and 0 is one of them
    #[mistake("zero-throw", "随机数只有 100 种取值，且包含 0", claim::DATABASE_COPES)]
    ZeroThrow,
}

/// What a server can do: so many requests in each such time.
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

/// The clients come first, then the instances, the cache servers, the spare one and the database.
impl Settings {
    pub const CLIENTS: NodeId = NodeId(0);

    pub fn instance(&self, place: u32) -> NodeId {
        NodeId(1 + (place % u32::from(self.instances)) as u8)
    }

    fn server(&self, place: u32) -> NodeId {
        NodeId(1 + self.instances + (place % u32::from(self.servers)) as u8)
    }

    fn spare(&self) -> NodeId {
        NodeId(1 + self.instances + self.servers)
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.spare().0 + u8::from(self.on_failure == OnFailure::Spare))
    }

    /// With the spare one.
    pub fn caches(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.server(0).0..self.database().0).map(NodeId)
    }

    fn has_copies(&self, key: Key) -> bool {
        key == HOT_KEY && self.hot_key == HotKey::Copies
    }

    /// Whether the key belongs on that server.
    pub fn belongs(&self, key: Key, server: NodeId) -> bool {
        self.server(key - 1) == server || (self.has_copies(key) && server != self.spare())
    }

    fn place(&self, read: Read) -> u32 {
        if self.has_copies(read.key) { read.number / 5 } else { read.key - 1 }
    }

    /// The server that is asked first.
    pub fn home(&self, read: Read) -> NodeId {
        self.server(self.place(read))
    }

    /// The server that is asked when that one fails. Rehashing spreads its keys evenly over the others.
    pub fn second_home(&self, read: Read) -> Option<NodeId> {
        let (place, servers) = (self.place(read), u32::from(self.servers));
        match self.on_failure {
            OnFailure::Database => None,
            OnFailure::Rehash => (place / servers).checked_rem(servers - 1).map(|on| self.server(place + 1 + on)),
            OnFailure::Spare => Some(self.spare()),
        }
    }

    /// The absent id that is always the same, and that an insert creates.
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

    /// A time until an expiry, moved by the jitter.
    pub fn jittered(&self, time: Span, draw: u64) -> Span {
        let spread = self.ttl.as_micros() * u64::from(self.jitter) / 100;
        Span::micros((time.as_micros() + one_of(draw, 2 * spread + 1)).saturating_sub(spread))
    }

    /// The filter before any row is in it.
    pub fn empty_filter(&self) -> Option<Bloom> {
        (self.filter_for > 0).then(|| Bloom::new(self.filter_for, FILTER_ERROR))
    }

    /// The filter of the rows that there are at first.
    pub fn filter(&self) -> Option<Bloom> {
        let mut filter = self.empty_filter()?;
        (1..=self.keys).for_each(|key| filter.add(key));
        Some(filter)
    }

    pub fn conflict(&self) -> Option<Text> {
        (self.limits_loads && self.connections < self.instances.into()).then_some(Text::new(
            "a limit needs at least one of the database's connections for each instance",
            "限流时，每个实例至少要分到一个数据库并发",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "popularity" => self.keys > 1,
            "ids" | "empty-ttl" => self.absent > 0,
            "lock-ttl" => self.way.locks(),
            "beta" => self.way == Way::EarlyRefresh,
            _ => true,
        }
    }
}
