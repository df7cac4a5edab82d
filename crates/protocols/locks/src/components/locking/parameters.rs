//! Parameters shared by all locks, so that they run with the same workload and network.

use super::{CLIENTS_MAX, property};
use faultline_components::redis::log::Persistence;
/// The same network and disk timing as the transaction protocols.
pub use faultline_components::timing::{FSYNC, LATENCY};
use faultline_protocol::prelude::*;

/// The number of clients.
pub const CLIENTS: Setting<u8> = number("clients", 1..=CLIENTS_MAX as u32, 2)
    .named("Clients", "客户端数量")
    .help("Clients competing for the lock.", "竞争这把锁的客户端数。")
    .source("the minimum for contention", "至少两个客户端才会产生竞争");

/// Acquisitions per client.
pub const TURNS: Setting<u32> = number("turns", 1..=1_000, 1)
    .named("Rounds", "轮数")
    .help("Acquisitions per client.", "每个客户端的加锁次数。")
    .source("arbitrary default", "自行设定的默认值");

/// The length of the critical section.
pub const WORK: Setting<Span> = time("work", Span::ZERO..=DURATION_MAX, Span::seconds(1))
    .named("Work time", "业务耗时")
    .help("Time from acquiring the lock to writing.", "从加锁成功到写入的耗时。")
    .source("well below the lease", "远短于租期");

/// The maximum think time.
pub const THINK: Setting<Span> = time("think", Span::ZERO..=DURATION_MAX, Span::millis(10))
    .named("Think time", "请求间隔")
    .help("Maximum random delay before each round.", "每轮加锁前随机等待的上限。")
    .source("short, to cause contention", "取小值以制造竞争");

/// Whether a client checks its lease.
pub const LEASE_END: Setting<bool> = either(
    "lease-end",
    const { &[word("ignored", "keep working", "继续执行"), word("heeded", "stop", "停止执行")] },
)
.named("On lease expiry", "租期结束时")
.help(
    "Whether the client checks its lease before writing. The client can still pause between the check and the write.",
    "写入前是否检查租期。检查之后仍可能停顿。",
)
.source("Kleppmann 2016: typical code", "Kleppmann 2016：常见写法");

/// Fencing for a lock that has no token of its own.
pub const FENCING_BY_COUNTER: Setting<bool> = off("fencing")
    .named("Fencing token", "fencing token（防护令牌）")
    .help(
        "This lock has no built-in fencing token, so enabling this adds a durable counter. After acquiring the lock, a client gets a token, rechecks ownership and sends the token with its write.",
        "这种锁不提供 fencing token，开启后增加一个持久化的发号器。客户端加锁后先取 token，\
         再复查锁的归属，写入时带上 token。",
    )
    .source("Kleppmann 2016: the storage rejects lower tokens", "Kleppmann 2016：存储拒绝更小的 token");

/// Whether a client rechecks ownership after getting a token from the counter.
pub const AFTER_TOKEN: Setting<bool> = unless(
    "after-token",
    const {
        &[
            word("look-again", "recheck the lock", "先复查锁"),
            wrong("go-on", "skip recheck", "直接执行", property::NO_STALE_WRITE),
        ]
    },
)
.named("After getting a token", "获取 token 后")
.help(
    "The recheck proves that the token was issued while the lock was held. Without it, a paused \
     client can get a higher token than the next holder.",
    "再次校验可确保 token 是在持锁期间获取的。否则，客户端从停顿中恢复后，可能拿到比新持有者更大的 token。",
)
.source("Kleppmann 2016: tokens must increase with every grant", "Kleppmann 2016：每次加锁成功，token 都要递增");

/// The command that releases a Redis lock.
pub const RELEASE_BY_SCRIPT: Setting<bool> = either(
    "release",
    const {
        &[
            word("if-mine", "Lua: check owner, delete", "Lua：先比对再删除"),
            wrong("always", "plain DEL", "直接 DEL", property::OWNER_RELEASES),
        ]
    },
)
.named("Release command", "解锁命令");

/// The AOF fsync policy.
pub const APPEND_ONLY: Setting<Persistence> = choice("append-only")
    .named("AOF persistence", "AOF 持久化")
    .source("redis.conf: appendonly no; appendfsync everysec", "redis.conf：appendonly no；appendfsync everysec");

/// The maximum retry delay.
pub const RETRY: Setting<Span> = time("retry", Span::millis(1)..=DURATION_MAX, Span::millis(200))
    .named("Polling interval", "轮询间隔")
    .help("Maximum random delay before a retry.", "加锁失败后随机等待的上限。")
    .source("antirez/redlock-rb: DefaultRetryDelay, 200 ms", "antirez/redlock-rb：DefaultRetryDelay，200 ms");

/// A fault that hangs a client's worker thread.
pub const HANG: CustomFault =
    hang("The worker thread never finishes, but the process stays alive.", "业务线程永不结束，但进程仍存活。");

pub const fn hang(en: &'static str, zh: &'static str) -> CustomFault {
    CustomFault {
        key: "hang",
        name: Text::new("Worker thread hangs", "业务线程卡死"),
        help: Text::new(en, zh),
        applies: |node, topology| topology.name(node).starts_with('c'),
        arguments: &[],
    }
}
