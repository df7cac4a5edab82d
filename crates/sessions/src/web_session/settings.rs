//! The protocol's parameters, their values in one run, who is which node, and which values do not go together.

use super::properties::claim;
use super::session::Cookie;
use faultline_components::balancing::{Algorithm, Picker, Settings as Tuning};
use faultline_components::redis::log::Persistence;
use faultline_protocol::prelude::*;

pub const USERS_MAX: u32 = 6;
pub const SERVERS_MAX: u32 = 4;
pub const STANDBY_MAX: u32 = 2;
pub const CLICKS_MAX: u32 = 15;
pub const TABS_MAX: u32 = 2;
/// The users' browsers come first, then the balancer, the servers and, where there is one, the store.
pub const USER_NAMES: [&str; USERS_MAX as usize] = ["u1", "u2", "u3", "u4", "u5", "u6"];
pub const SERVER_NAMES: [&str; (SERVERS_MAX + STANDBY_MAX) as usize] = ["s1", "s2", "s3", "s4", "s5", "s6"];
pub const BALANCER: &str = "lb";
pub const STORE: &str = "r";

/// A request's number is its user's number times this, and its place among the user's requests.
pub const NUMBERS_OF_A_USER: u32 = 100;
/// From that place on numbers are those of requests that somebody else makes with a user's cookie.
pub const FOREIGN_FROM: u32 = 90;

const HOUR: Span = Span::seconds(3_600);

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        keeping: Keeping = choice("keeping")
            .named("Sessions are kept", "会话保存在")
            .help(
                "Where a session lives. A container's manager loads the whole session when a request begins and saves \
                 the whole one when it ends; a layer above the container writes only the attributes that the request \
                 has changed.",
                "会话保存在哪里。容器的会话管理器在请求开始时读入整个会话，结束时整个写回；Spring Session 只写这次请求\
                 设置过的属性。",
            )
            .source(
                "Tomcat: the default, StandardManager, keeps sessions in memory",
                "Tomcat：默认的 StandardManager 把会话存在内存里",
            ),
        routing: Routing = choice("routing")
            .named("Routing", "路由方式")
            .help(
                "How the balancer picks a server: the one that the cookie names, by the client's address, or round \
                 robin.",
                "负载均衡器怎样选择服务器：按 Cookie 里指定的、按客户端地址，或轮询。",
            )
            .source("Tomcat: jvmRoute; nginx: ip_hash", "Tomcat：jvmRoute；nginx：ip_hash"),
        /// Whether an answer waits until every other server has the change.
        synchronous: bool = either("replication", const { &[
            word("asynchronous", "asynchronous", "异步"),
            word("synchronous", "synchronous", "同步"),
        ] })
            .named("Replication", "复制方式")
            .help(
                "With sessions in every server's memory: whether the user is answered before all other servers have \
                 confirmed the change.",
                "会话存在所有服务器的内存时：答复用户之前，是否等其他服务器都确认。",
            )
            .source("Tomcat: channelSendOptions=8, asynchronous", "Tomcat：channelSendOptions=8，即异步"),
        /// Whether a container keeps what it has loaded and asks the store no more.
        local_copy: bool = off("local-copy")
            .named("Local cache", "本地缓存")
            .help(
                "A home-made cache in front of Redis: a server that has loaded a session reads it from its own memory \
                 from then on. Nobody tells it of changes.",
                "在 Redis 前面自建的缓存：服务器读过的会话留在本机内存，以后直接用本机的，别处的修改不会通知它。",
            ),
        /// Whether tokens that were logged out are on a list in the store.
        denylist: bool = either("revocation", const { &[
            word("none", "none", "无"),
            word("denylist", "a denylist in Redis", "Redis 黑名单"),
        ] })
            .named("Revocation of tokens", "令牌吊销")
            .help(
                "Whether servers ask a list in Redis, at every request, if a token has been logged out.",
                "每个请求是否都到 Redis 的黑名单里查令牌是否已登出。",
            )
            .source("RFC 7519: a token is valid until it expires", "RFC 7519：令牌到期前一直有效"),
        servers: u8 = number("servers", 1..=SERVERS_MAX, 3)
            .named("Servers", "服务器数量")
            .help("How many application servers there are from the start.", "开始时有多少台应用服务器。"),
        standby: u8 = number("standby", 0..=STANDBY_MAX, 0)
            .named("May join later", "可后续加入")
            .help("How many more servers may join during the run.", "运行过程中还可以加入多少台服务器。"),
        users: u8 = number("users", 1..=USERS_MAX, 2)
            .named("Users", "用户数量")
            .help("How many users there are, each with a browser.", "有多少个用户，每人一个浏览器。"),
        /// Whether all users are behind one NAT.
        one_network: bool = either("addresses", const { &[
            word("apart", "each its own", "不同网段"),
            word("one-network", "all behind one NAT", "同一个 NAT 之后"),
        ] })
            .named("Addresses", "地址")
            .help(
                "Whether each user comes from a network of its own, or all from behind one NAT.",
                "每个用户在不同网段，或全部在同一个 NAT 之后。",
            ),
        clicks: u32 = number("clicks", 0..=CLICKS_MAX, 3)
            .named("Clicks", "点击次数")
            .help(
                "How often each user, once logged in, puts something into the session.",
                "每个用户登录后，往会话里放几件商品。",
            ),
        think: Span = time("think", Span::millis(1)..=HOUR, Span::seconds(7))
            .named("Think time", "思考时间")
            .help("From a page to the user's next click.", "从看到页面到下一次点击的时间。")
            .source("TPC-W: mean think time of 7 s", "TPC-W：平均思考时间 7 s"),
        tabs: u8 = number("tabs", 1..=TABS_MAX, 1)
            .named("Tabs", "标签页")
            .help("How many requests go out at once at every click.", "每次点击同时发出几个请求。"),
        /// Whether each tab writes an attribute of its own.
        own_attributes: bool = either("tabs-write", const { &[
            word("the-same", "the same attribute", "同一个属性"),
            word("their-own", "each its own attribute", "各自的属性"),
        ] })
            .named("Tabs change", "标签页修改")
            .help(
                "Whether requests that go out at once change the same attribute of the session, or each its own.",
                "同时发出的请求修改会话的同一个属性，还是各改各的。",
            ),
        log_out: LogOut = choice("log-out")
            .named("Log-out", "登出")
            .help(
                "Whether users log out: never, after their last click, or while that click is still loading.",
                "用户是否登出：从不、最后一次点击之后，或最后一次点击还在加载时。",
            ),
        work: Span = time("work", Span::ZERO..=Span::seconds(10), Span::millis(20))
            .named("Work", "处理时间")
            .help(
                "How long a server works on a request between reading the session and writing it.",
                "从读出会话到写回会话，服务器处理一个请求要多久。",
            ),
        item_bytes: u32 = number("item-bytes", 1..=4_000, 100)
            .named("Bytes of an item", "每件商品字节数")
            .help(
                "How much each thing that is put into the session takes, before a token encodes it.",
                "放进会话的每件商品占多少字节（编码成令牌之前）。",
            ),
        time_out: Span = time("time-out", Span::seconds(1)..=Span::days(10), Span::seconds(1_800))
            .named("Session time-out", "会话超时")
            .help(
                "After how long without a request a session ends; a token is renewed with every answer, and expires \
                 as long after.",
                "多久没有请求，会话就结束；令牌随每次答复重新签发，有效期相同。",
            )
            .source(
                "Tomcat: session-timeout 30 min; Spring Session: 1800 s",
                "Tomcat：session-timeout 30 分钟；Spring Session：1800 s",
            ),
        store_wait: Span = time("store-wait", Span::millis(1)..=Span::seconds(600), Span::seconds(2))
            .named("Redis time-out", "Redis 超时")
            .help(
                "How long a server waits for Redis before the request fails.",
                "服务器最多等 Redis 多久，超过就返回错误页。",
            )
            .source("Jedis: 2000 ms", "Jedis：2000 ms"),
        append_only: AppendOnly = choice("append-only")
            .named("Append-only file", "AOF 持久化")
            .help(
                "Whether Redis writes every change to a file, and when that is on the disk.",
                "Redis 是否把每次修改写入文件，以及何时落盘。",
            )
            .source(
                "redis.conf: appendonly no; appendfsync everysec",
                "redis.conf：appendonly no；appendfsync everysec",
            ),
        latency: Span = time("latency", Span::micros(10)..=Span::seconds(60), Span::millis(1))
            .named("Latency", "网络延迟")
            .help("How long a message takes.", "一条消息要传多久。"),
        fsync: Span = time("fsync", Span::ZERO..=Span::seconds(60), Span::millis(2))
            .named("fsync", "落盘时间")
            .help("How long an fsync of Redis takes.", "Redis 一次落盘要多久。"),
        mistake: Mistake = choice("mistake")
            .named("Mistake", "故意的错误")
            .help(
                "A mistake in the code, put there on purpose. Those about tokens and keys matter only with sessions \
                 in the cookie.",
                "故意写进代码的错误；与令牌、密钥有关的，只在会话存于 Cookie 时起作用。",
            ),
    }
}

/// Where sessions are kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Keeping {
    /// in one server's memory
    ///
    /// In the memory of the server that made it.
    #[word("memory", "单台服务器的内存")]
    Memory,
    /// in every server's memory (DeltaManager)
    ///
    /// In every server's memory (Tomcat: `DeltaManager`).
    #[word("all-to-all", "所有服务器的内存（DeltaManager）")]
    AllToAll,
    /// at a primary and a backup (BackupManager)
    ///
    /// In two servers' memories; the others know where (Tomcat: `BackupManager`).
    #[word("backup", "一主一备（BackupManager）")]
    Backup,
    /// in Redis, whole sessions by the container
    ///
    /// In a store that the container loads whole sessions from and saves them to.
    #[word("store-container", "Redis，由容器读写整个会话")]
    Container,
    /// in Redis, by Spring Session
    ///
    /// In a store that a layer above the container writes changed attributes to (Spring Session).
    #[word("store-above", "Redis，由 Spring Session 读写")]
    Above,
    /// in the cookie, signed (JWT)
    ///
    /// In the cookie itself, signed.
    #[word("token", "Cookie 本身，带签名（JWT）")]
    Token,
}

/// By what the balancer picks a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Routing {
    /// sticky by cookie
    ///
    /// The cookie names the server; a request without one takes its turn.
    #[word("cookie", "按 Cookie 粘滞")]
    Cookie,
    /// sticky by address (ip_hash)
    ///
    /// The address decides, as in nginx.
    #[word("ip-hash", "按地址粘滞（ip_hash）")]
    IpHash,
    /// round robin
    ///
    /// Each request takes its turn.
    #[word("round-robin", "轮询")]
    RoundRobin,
}

/// When users log out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum LogOut {
    /// never
    #[word("never", "从不")]
    Never,
    /// after the last click
    ///
    /// A while after their last click was answered.
    #[word("after", "最后一次点击之后")]
    After,
    /// while the last click loads
    ///
    /// Together with their last click: it is still loading in another tab.
    #[word("while-loading", "最后一次点击加载时")]
    WhileLoading,
}

/// A deliberate mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// takes unsigned tokens (alg=none)
    ///
    /// A token's signature is not looked at.
    #[mistake("no-signature", "接受没有签名的令牌（alg=none）", claim::OWN_ONLY)]
    NoSignature,
    /// forgets the old key at once
    ///
    /// With a new key the old one is forgotten at once.
    #[mistake("drops-old-key", "换密钥时立即停用旧密钥", claim::STAYS)]
    DropsOldKey,
    /// logs out by clearing the cookie only
    ///
    /// To log out only clears the cookie.
    #[mistake("clears-cookie-only", "登出时只清除 Cookie", claim::OUT_IS_OUT)]
    ClearsCookieOnly,
    /// changes an attribute without setAttribute
    ///
    /// An object in the session is changed, and not set again.
    #[mistake("changes-in-place", "修改属性后不调用 setAttribute", claim::SEES)]
    ChangesInPlace,
}

/// When the store has a change on its disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum AppendOnly {
    /// off
    #[word("off", "关闭")]
    Off,
    /// fsync every second
    #[word("everysec", "每秒刷盘")]
    EverySecond,
    /// fsync always
    #[word("always", "每次刷盘")]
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

    /// The browser of a user, from 1.
    pub fn browser(&self, user: u8) -> NodeId {
        NodeId(user.saturating_sub(1))
    }

    /// The user at a browser, from 1.
    pub fn user(&self, node: NodeId) -> Option<u8> {
        (node.0 < self.users).then_some(node.0 + 1)
    }

    pub fn balancer(&self) -> NodeId {
        NodeId(self.users)
    }

    /// The server of that place, from 0.
    pub fn server(&self, place: u8) -> NodeId {
        NodeId(self.users + 1 + place)
    }

    pub fn place(&self, node: NodeId) -> Option<u8> {
        let place = node.0.checked_sub(self.users + 1)?;
        self.places().contains(&place).then_some(place)
    }

    /// All servers, those that join later too.
    pub fn places(&self) -> std::ops::Range<u8> {
        0..self.servers + self.standby
    }

    /// The store, where there is one.
    pub fn store(&self) -> Option<NodeId> {
        self.has_store().then(|| self.server(self.servers + self.standby))
    }

    pub fn has_store(&self) -> bool {
        match self.keeping {
            Keeping::Container | Keeping::Above => true,
            Keeping::Token => self.denylist,
            Keeping::Memory | Keeping::AllToAll | Keeping::Backup => false,
        }
    }

    /// Whether servers tell each other of sessions.
    pub fn replicates(&self) -> bool {
        matches!(self.keeping, Keeping::AllToAll | Keeping::Backup)
    }

    /// The place that a cookie names, if the routing looks at cookies.
    pub fn route(&self, cookie: Option<&Cookie>) -> Option<u8> {
        cookie.filter(|_| self.routing == Routing::Cookie)?.route
    }

    /// A user's address: each in a network of its own, or all behind one NAT; `change` counts the user's moves.
    pub fn address(&self, user: u8, change: u32) -> u32 {
        match (self.one_network, change) {
            (true, 0) => u32::from_be_bytes([203, 0, 113, user]),
            _ => u32::from_be_bytes([10, user, (change % 256) as u8, 7]),
        }
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        (self.local_copy && self.keeping != Keeping::Container).then_some(Text::new(
            "Local copies go with keeping=store-container only: set local-copy=off, or that",
            "本地缓存只能与 keeping=store-container 一起使用：请设 local-copy=off，或修改 keeping",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "replication" => self.replicates(),
            "revocation" | "item-bytes" => self.keeping == Keeping::Token,
            "tabs-write" => self.tabs > 1,
            "store-wait" | "append-only" => self.has_store(),
            "fsync" => self.has_store() || self.keeping == Keeping::Token,
            _ => true,
        }
    }
}

/// Whose request a number is: a user from 1.
pub fn user_of(number: u32) -> u8 {
    (number / NUMBERS_OF_A_USER) as u8
}

/// Whether somebody else made the request of that number, with a user's cookie.
pub fn is_foreign(number: u32) -> bool {
    number % NUMBERS_OF_A_USER >= FOREIGN_FROM
}
