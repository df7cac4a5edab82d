//! The protocol's summary, modelling scope and glossary.

use faultline_components::redis::terms as redis;
use faultline_protocol::prelude::*;

pub(super) const SUMMARY: Text = Text::new(
    "HTTP is stateless, so an application stores each user's login and cart in a session, identified by \
     a cookie. With several servers there are four options: sticky sessions, session replication, a \
     shared store such as Redis, or a signed token (JWT). Each fails differently under crashes, \
     deployments, scale-out, concurrent requests and logout.",
    "HTTP 是无状态的，应用把登录态和购物车存在会话（Session）里，用 Cookie 标识。多台服务器时有四种方案：粘性会话、会话复制、集中存到 Redis、签名令牌（JWT）。在宕机、发布、扩容、并发请求和登出时，它们的故障表现各不相同。",
);

pub(super) static MODELLED: &[Text] = &[
    Text::new(
        "Sticky routing by cookie or by nginx's exact ip_hash algorithm, and round robin.",
        "基于 Cookie 或 ip_hash（与 nginx 的算法一致）的粘性会话，以及轮询。",
    ),
    Text::new(
        "All-to-all replication of changed attributes, asynchronous or synchronous. Primary-backup, with a \
         new backup after a crash. State transfer on startup.",
        "把修改过的属性复制到所有服务器（异步或同步）；一主一备，宕机后重新备份；启动时全量同步。",
    ),
    Text::new(
        "Redis with expiry, eviction and AOF. The container saves whole sessions; Spring Session saves \
         changed attributes.",
        "Redis 的过期、淘汰与 AOF；由容器读写整个会话，或像 Spring Session 那样只写修改过的属性。",
    ),
    Text::new(
        "Signed tokens: size, the 4096-byte cookie limit, expiry, key rotation and a denylist.",
        "签名令牌：大小与 4096 字节上限、过期、密钥轮换、黑名单。",
    ),
    Text::new(
        "Users with one or two tabs, IP address changes, and stolen or forged cookies.",
        "用户开一两个标签页；IP 可能变化，Cookie 可能被盗用或伪造。",
    ),
];

pub(super) static NOT_MODELLED: &[Text] = &[
    Text::new(
        "RDB snapshots: by default Redis takes one after 1 to 60 minutes, too late to matter in these runs.",
        "Redis 快照（RDB）：默认 1 到 60 分钟才生成一次，对这些运行没有影响。",
    ),
    Text::new(
        "Tomcat's state transfer from a single member, with a 60 s timeout. Here, a server waits for all members. Tomcat 9 and earlier also save sessions to a file on graceful shutdown.",
        "Tomcat 启动时只从一个成员拉取全部会话，最多等 60 秒；这里向所有成员拉取，并等到收齐。另外，Tomcat 9 \
         及更早版本正常停止时会把会话存入文件。",
    ),
    Text::new(
        "Spring Session's absolute expiry (EXPIREAT), computed from the server's clock: here Redis gets a \
         relative TTL.",
        "Spring Session 用服务器时钟算出绝对过期时间（EXPIREAT）；这里传给 Redis 的是相对过期时间（TTL）。",
    ),
    Text::new(
        "Session fixation, CSRF, and how cookies are stolen. For Redis replication and failover, see the Redis lock scenarios.",
        "会话固定攻击、跨站请求伪造、Cookie 被盗的过程；Redis 的主从切换（见 Redis 分布式锁）。",
    ),
    Text::new(
        "Background cleanup: here an expired session is removed only on its next access.",
        "超时的会话在下次访问时才从内存中移除；真实的容器还会定期清理。",
    ),
    Text::new(
        "TCP connections to Redis: here Redis messages are datagrams, which can be dropped or duplicated.",
        "访问 Redis 的消息按数据报处理，可能丢失或重复；真实的 TCP 连接不会重复。",
    ),
    Text::new(
        "Health checks: a restarted load balancer assumes that all configured servers are up.",
        "健康检查：本模型中，负载均衡器重启后默认所有已配置的服务器都可用。",
    ),
];

pub(super) static TERMS: &[Term] = terms![
    super::message::Action::TERMS,
    super::message::Page::TERMS,
    super::message::Message::TERMS,
    super::message::Peer::TERMS,
    super::message::Click::TERMS,
    super::message::ServerTimer::TERMS,
    OTHERS
];

/// Terms of shared components and custom faults.
const OTHERS: &[Term] = &[
    term(
        "keys",
        Text::new("keys", "密钥"),
        Text::new(
            "The server's signing key and the keys it accepts for verification.",
            "服务器配置的签名密钥，以及验签时接受的密钥。",
        ),
    ),
    redis::GET,
    redis::SET,
    redis::DEL,
    redis::EXISTS,
    redis::HSET,
    redis::HGETALL,
    redis::PEXPIRE,
    redis::OK,
    redis::NIL,
    redis::INTEGER,
    redis::TEXT,
    redis::FIELDS,
    redis::ERROR,
    redis::APPEND_PUT,
    redis::APPEND_DELETE,
    redis::FSYNC,
    redis::EVICT,
];
