//! Parameters, node layout and parameter conflicts.

use super::properties::property;
use super::session::Cookie;
use faultline_components::balancing::{Algorithm, Picker, Settings as Tuning};
use faultline_components::redis::log::Persistence;
use faultline_protocol::prelude::*;

pub const USERS_MAX: u32 = 6;
pub const SERVERS_MAX: u32 = 4;
pub const STANDBY_MAX: u32 = 2;
pub const REQUESTS_MAX: u32 = 15;
pub const TABS_MAX: u32 = 2;
/// Node order: browsers, the load balancer, servers, and Redis if it is used.
pub const USER_NAMES: [&str; USERS_MAX as usize] = ["u1", "u2", "u3", "u4", "u5", "u6"];
pub const SERVER_NAMES: [&str; (SERVERS_MAX + STANDBY_MAX) as usize] = ["s1", "s2", "s3", "s4", "s5", "s6"];
pub const BALANCER: &str = "lb";
pub const STORE: &str = "r";

/// A request's number is its user's number times this, plus its sequence number.
pub const NUMBERS_OF_A_USER: u32 = 100;
/// Sequence numbers from here on belong to an attacker's requests.
pub const FOREIGN_FROM: u32 = 90;

settings! {
    /// The parameters, in form order.
    pub struct Settings {
        /// The session storage.
        storage: Storage = choice("keeping")
            .named("Session storage", "会话存储方式")
            .help(
                "Where sessions are stored. Some container session managers, such as RedisSessionManager, load and \
                 save the whole session; Spring Session writes only the attributes that a request has set.",
                "会话保存在哪里。有些容器会话管理器（如 RedisSessionManager）在请求开始时读入整个会话，\
                 结束时整个写回；Spring Session 只写这次请求设置过的属性。",
            )
            .source(
                "Tomcat: the default, StandardManager, keeps sessions in memory",
                "Tomcat：默认的 StandardManager 把会话存在内存里",
            ),
        routing: Routing = choice("routing")
            .named("Routing", "路由方式")
            .help(
                "How the load balancer picks a server: by cookie, by IP hash or round robin.",
                "负载均衡器怎样选择服务器：按 Cookie、按 IP 哈希，或轮询。",
            )
            .source("Tomcat: jvmRoute; nginx: ip_hash", "Tomcat：jvmRoute；nginx：ip_hash"),
        /// Whether a response waits until every other server has acknowledged the change.
        synchronous: bool = either("replication", const { &[
            word("asynchronous", "asynchronous", "异步"),
            word("synchronous", "synchronous", "同步"),
        ] })
            .named("Replication", "复制方式")
            .help(
                "With all-to-all replication: whether the response waits for every other server to acknowledge the \
                 change.",
                "会话全量复制（all-to-all）时，是否等其他服务器全部确认后再返回响应。",
            )
            .source("Tomcat: channelSendOptions=8, asynchronous", "Tomcat：channelSendOptions=8，即异步"),
        /// Whether a server caches sessions locally instead of reloading them from Redis.
        local_copy: bool = off("local-copy")
            .named("Local cache", "本地缓存")
            .help(
                "An ad hoc cache in front of Redis: each server reuses sessions it has already loaded and never invalidates them.",
                "在 Redis 前自建的缓存：服务器直接复用已加载的会话，没有失效机制。",
            ),
        /// Whether logged-out tokens are on a denylist in Redis.
        denylist: bool = either("revocation", const { &[
            word("none", "none", "无"),
            word("denylist", "a denylist in Redis", "Redis 黑名单"),
        ] })
            .named("Token revocation", "令牌吊销")
            .help(
                "Whether servers check a denylist in Redis on every request.",
                "服务器是否在每次请求时都查询 Redis 黑名单，判断令牌是否已被吊销。",
            )
            .source("RFC 7519: a token is valid until it expires", "RFC 7519：令牌到期前一直有效"),
        servers: u8 = number("servers", 1..=SERVERS_MAX, 3)
            .named("Servers", "服务器数量")
            .help("The initial number of application servers.", "应用服务器的初始数量。"),
        standby: u8 = number("standby", 0..=STANDBY_MAX, 0)
            .named("Standby servers", "备用服务器")
            .help("Additional servers that can join during the run.", "运行期间最多可新增的服务器数。"),
        users: u8 = number("users", 1..=USERS_MAX, 2)
            .named("Users", "用户数量")
            .help("The number of users, each with one browser.", "用户总数，每个用户使用一个浏览器。"),
        /// Whether all users are behind one NAT.
        one_network: bool = either("addresses", const { &[
            word("apart", "separate networks", "不同网段"),
            word("one-network", "all behind one NAT", "共用同一个 NAT 出口"),
        ] })
            .named("Client IPs", "客户端 IP")
            .help(
                "Whether users are on separate networks or all behind one NAT.",
                "各个用户位于不同网段，还是共用同一个 NAT 出口。",
            ),
        /// The number of requests.
        requests: u32 = number("clicks", 0..=REQUESTS_MAX, 3)
            .named("Requests per user", "每个用户的请求数")
            .help("How many items each user adds to the session after logging in.", "每个用户登录后添加商品的次数。"),
        think: Span = time("think", Span::millis(1)..=DURATION_MAX, Span::seconds(7))
            .named("Think time", "思考时间")
            .help("The time between a response and the user's next request.", "从收到响应到发出下一个请求的时间。")
            .source("TPC-W: mean think time of 7 s", "TPC-W：平均思考时间 7 s"),
        tabs: u8 = number("tabs", 1..=TABS_MAX, 1)
            .named("Browser tabs", "标签页数量")
            .help("Concurrent requests per user action.", "每次操作并发发出几个请求。"),
        /// Whether each tab writes a different attribute.
        own_attributes: bool = either("tabs-write", const { &[
            word("the-same", "the same attribute", "同一个属性"),
            word("their-own", "different attributes", "不同的属性"),
        ] })
            .named("Concurrent writes", "并发修改的属性")
            .help(
                "Whether concurrent requests write the same session attribute or different ones.",
                "并发请求修改会话的同一个属性，还是不同的属性。",
            ),
        log_out: LogOut = choice("log-out")
            .named("Logout", "登出时机")
            .help(
                "When users log out: never, after their last request, or while that request is in flight.",
                "用户何时登出：从不、最后一个请求之后，或该请求处理期间。",
            ),
        work: Span = time("work", Span::ZERO..=DURATION_MAX, Span::millis(20))
            .named("Processing time", "业务耗时")
            .help(
                "The time between a request reading the session and writing it back.",
                "服务器处理一个请求时，从读出会话到写回会话的耗时。",
            ),
        item_bytes: u32 = number("item-bytes", 1..=4_000, 100)
            .named("Item size (bytes)", "每件商品的字节数")
            .help(
                "The size of each item in the session, before it is encoded in a token.",
                "放进会话的每件商品占多少字节（编码成令牌之前）。",
            ),
        time_out: Span = time("time-out", Span::seconds(1)..=DURATION_MAX, Span::seconds(1_800))
            .named("Session timeout", "会话超时")
            .help(
                "A session expires after this much idle time. A token is reissued with every response and has the \
                 same lifetime.",
                "会话闲置多久后过期；令牌随每次响应重新签发，有效期相同。",
            )
            .source(
                "Tomcat: session-timeout 30 min; Spring Session: 1800 s",
                "Tomcat：session-timeout 30 分钟；Spring Session：1800 s",
            ),
        store_wait: Span = time("store-wait", Span::millis(1)..=DURATION_MAX, Span::seconds(2))
            .named("Redis timeout", "Redis 超时")
            .help(
                "How long a server waits for Redis before the request fails.",
                "服务器等待 Redis 响应的超时时间，超时后返回错误页。",
            )
            .source("Jedis: socketTimeout 2000 ms", "Jedis：socketTimeout 2000 ms"),
        append_only: AppendOnly = choice("append-only")
            .named("AOF persistence", "AOF 持久化")
            .help(
                "Whether Redis logs every write to its append-only file, and when it calls fsync.",
                "Redis 是否把每次写操作追加到 AOF 文件，以及何时刷盘。",
            )
            .source(
                "redis.conf: appendonly no; appendfsync everysec",
                "redis.conf：appendonly no；appendfsync everysec",
            ),
        latency: Span = time("latency", Span::micros(10)..=DURATION_MAX, Span::millis(1))
            .named("Latency", "网络延迟")
            .help("One-way network latency.", "一条消息的单程耗时。"),
        fsync: Span = time("fsync", Span::ZERO..=DURATION_MAX, Span::millis(2))
            .named("fsync", "刷盘耗时")
            .help("The duration of an fsync in Redis.", "Redis 执行一次 fsync 的耗时。"),
        mistake: Mistake = choice("mistake")
            .named("Mistake", "故意引入的错误")
            .help(
                "A deliberate bug. Bugs in tokens and signing keys apply only when the session is stored in the cookie.",
                "故意引入的错误；令牌和密钥相关的错误只在会话存于 Cookie 时生效。",
            ),
    }
}

/// Where sessions are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Storage {
    /// one server's memory
    #[word("memory", "单台服务器的内存")]
    Memory,
    /// replicated to all servers (DeltaManager)
    #[word("all-to-all", "复制到所有服务器（DeltaManager）")]
    AllToAll,
    /// primary-backup (BackupManager)
    ///
    /// The other servers know only the session's location.
    #[word("backup", "一主一备（BackupManager）")]
    Backup,
    /// Redis, whole sessions (container)
    #[word("store-container", "Redis，由容器读写整个会话")]
    Container,
    /// Redis, changed attributes (Spring Session)
    #[word("store-above", "Redis，由 Spring Session 读写")]
    Above,
    /// a signed token in the cookie (JWT)
    #[word("token", "Cookie 里的签名令牌（JWT）")]
    Token,
}

/// The load balancer's routing policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Routing {
    /// sticky by cookie
    ///
    /// Requests without a cookie go round robin.
    #[word("cookie", "Cookie 粘性会话")]
    Cookie,
    /// sticky by IP (ip_hash)
    #[word("ip-hash", "IP 粘性会话（ip_hash）")]
    IpHash,
    /// round robin
    #[word("round-robin", "轮询")]
    RoundRobin,
}

/// When users log out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum LogOut {
    /// never
    #[word("never", "从不")]
    Never,
    /// after the last request
    ///
    /// One think time after its response.
    #[word("after", "最后一个请求之后")]
    After,
    /// while the last request is in flight
    ///
    /// From another tab.
    #[word("while-loading", "最后一个请求处理期间")]
    WhileLoading,
}

/// A deliberate mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// accepts unsigned tokens (alg=none)
    #[mistake("no-signature", "接受没有签名的令牌（alg=none）", property::OWN_ONLY)]
    NoSignature,
    /// drops the old key on rotation
    #[mistake("drops-old-key", "轮换密钥时立即废弃旧密钥", property::STAYS)]
    DropsOldKey,
    /// logout only clears the cookie
    #[mistake("clears-cookie-only", "登出时只清除 Cookie", property::OUT_IS_OUT)]
    ClearsCookieOnly,
    /// mutates an attribute without setAttribute
    #[mistake("changes-in-place", "修改属性后不调用 setAttribute", property::SEES)]
    ChangesInPlace,
}

/// Redis's `appendonly` and `appendfsync` settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum AppendOnly {
    /// off
    #[word("off", "关闭")]
    Off,
    /// fsync every second (everysec)
    #[word("everysec", "每秒刷盘（everysec）")]
    EverySecond,
    /// fsync on every write (always)
    #[word("always", "每次写入都刷盘（always）")]
    Always,
}

impl Settings {
    pub fn persistence(&self) -> Persistence {
        match self.append_only {
            AppendOnly::Off => Persistence::None,
            AppendOnly::EverySecond => Persistence::EverySecond,
            AppendOnly::Always => Persistence::Always,
        }
    }

    pub fn picker(&self) -> Picker {
        match self.routing {
            Routing::IpHash => Algorithm::IpHash,
            Routing::Cookie | Routing::RoundRobin => Algorithm::RoundRobin,
        }
        .picker(&Tuning::default())
    }

    /// The browser of a user. Users are numbered from 1.
    pub fn browser(&self, user: u8) -> NodeId {
        NodeId(user.saturating_sub(1))
    }

    /// A user has the name of their browser's node. An attacker's claim may be to a user who has none.
    pub fn user_name(&self, view: &View, user: u8) -> Text {
        let usual = say!("User {user}", "用户 {user}");
        if (1..=self.users).contains(&user) { view.name_or(self.browser(user), usual) } else { usual }
    }

    /// The user at this node, if it is a browser.
    pub fn user(&self, node: NodeId) -> Option<u8> {
        (node.0 < self.users).then_some(node.0 + 1)
    }

    pub fn balancer(&self) -> NodeId {
        NodeId(self.users)
    }

    /// The server with this index. Servers are indexed from 0.
    pub fn server(&self, index: u8) -> NodeId {
        NodeId(self.users + 1 + index)
    }

    pub fn server_index(&self, node: NodeId) -> Option<u8> {
        let index = node.0.checked_sub(self.users + 1)?;
        self.server_indices().contains(&index).then_some(index)
    }

    /// The indexes of all servers, including standbys.
    pub fn server_indices(&self) -> std::ops::Range<u8> {
        0..self.servers + self.standby
    }

    /// Redis, if it is used.
    pub fn store(&self) -> Option<NodeId> {
        self.has_store().then(|| self.server(self.servers + self.standby))
    }

    pub fn has_store(&self) -> bool {
        match self.storage {
            Storage::Container | Storage::Above => true,
            Storage::Token => self.denylist,
            Storage::Memory | Storage::AllToAll | Storage::Backup => false,
        }
    }

    /// Whether servers replicate sessions to each other.
    pub fn replicates(&self) -> bool {
        matches!(self.storage, Storage::AllToAll | Storage::Backup)
    }

    /// The index of the server that a cookie names, under sticky routing by cookie.
    pub fn route(&self, cookie: Option<&Cookie>) -> Option<u8> {
        cookie.filter(|_| self.routing == Routing::Cookie)?.route
    }

    /// A user's IP address after `change` changes of network.
    pub fn address(&self, user: u8, change: u32) -> u32 {
        match (self.one_network, change) {
            (true, 0) => u32::from_be_bytes([203, 0, 113, user]),
            _ => u32::from_be_bytes([10, user, (change % 256) as u8, 7]),
        }
    }

    /// The conflict between these settings, if any.
    pub fn conflict(&self) -> Option<Text> {
        (self.local_copy && self.storage != Storage::Container).then_some(Text::new(
            "The local cache requires keeping=store-container; otherwise set local-copy=off",
            "本地缓存只能与 keeping=store-container 一起使用：请设 local-copy=off，或修改 keeping",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "replication" => self.replicates(),
            "revocation" | "item-bytes" => self.storage == Storage::Token,
            "clicks" | "think" | "log-out" => !self.is_sandbox,
            "tabs-write" => self.tabs > 1,
            "store-wait" | "append-only" => self.has_store(),
            "fsync" => self.has_store() || self.storage == Storage::Token,
            _ => true,
        }
    }
}

/// The user that a request number belongs to. The cast drops the block of numbers, of which a sandbox uses several.
pub fn user_of(number: u32) -> u8 {
    (number / NUMBERS_OF_A_USER) as u8
}

/// Whether an attacker made this request.
pub fn is_foreign(number: u32) -> bool {
    number % NUMBERS_OF_A_USER >= FOREIGN_FROM
}
