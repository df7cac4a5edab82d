//! The summary, modelling notes and glossary.

use crate::components::locking::terms as locking;
use faultline_components::redis::terms as redis;
use faultline_protocol::prelude::*;

pub(super) const SUMMARY: Text = Text::new(
    "SET NX PX acquires the lock; a Lua script releases it. The TTL expires the lock if its holder crashes, but also if the holder is merely slow. A watchdog renews the TTL; a fencing token lets the storage reject stale writes.",
    "用 SET NX PX 加锁，用 Lua 脚本解锁。TTL 能防止死锁，但业务耗时过长时，锁会提前过期。看门狗负责续期；fencing token 让存储层能拒绝旧持有者的写入。",
);

pub(super) static MODELLED: &[Text] = &[
    Text::new(
        "SET NX PX; Lua scripts for release, renewal and fencing; Redisson's watchdog and Pub/Sub.",
        "SET NX PX；解锁、续期、发 token 的 Lua 脚本；Redisson 的看门狗和订阅。",
    ),
    Text::new(
        "Redisson retries a timed-out renewal after 1.5 s, up to four times (retryAttempts). The plain \
         watchdog does not.",
        "Redisson 续期超时后隔 1.5 s 重试，最多四次（retryAttempts）；原生实现不重试。",
    ),
    Text::new(
        "Wall-clock expiry, AOF fsync policies, one replica, failover, WAIT, min-replicas-to-write, \
         maxmemory.",
        "按系统时钟过期、AOF 刷盘策略、一个从库、主从切换、WAIT、min-replicas-to-write、maxmemory。",
    ),
    Text::new("Dropped requests and responses, detected by timeout.", "请求或响应丢失，靠超时发现。"),
    Text::new("Each command's replies are tested against a real Redis.", "每条命令的响应都与真实 Redis 比对过。"),
];

pub(super) static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Sentinel voting: failover is triggered manually or by the scenario.",
        "Sentinel 投票（本模型中主从切换由场景触发或手动触发）。",
    ),
    Text::new(
        "WAIT on Redisson's renewals: even with wait=replica, each renewal is sent once, without WAIT.",
        "Redisson 续期时的 WAIT：wait=replica 时，续期只发一次，不带 WAIT。",
    ),
    Text::new("Snapshots (RDB) and Redis Cluster.", "快照（RDB）与 Redis Cluster。"),
    Text::new(
        "Intentional re-entrancy: here Redisson's lock is re-entered only by retries.",
        "业务代码主动重入锁（本模型中只有重试会触发重入）。",
    ),
];

pub(super) static TERMS: &[Term] =
    terms![super::recipe::Timer::TERMS, SERVERS, locking::RESOURCE, locking::ASKING, CUSTOM_FAULTS];

const SERVERS: &[Term] = &[
    redis::SET,
    redis::GET,
    redis::DEL,
    redis::PEXPIRE,
    redis::EVAL_LOCK,
    redis::EVAL_UNLOCK,
    redis::EVAL_RENEW,
    redis::SUBSCRIBE,
    redis::UNSUBSCRIBE,
    redis::PUBLISHED,
    redis::OK,
    redis::NIL,
    redis::INTEGER,
    redis::TEXT,
    redis::ERROR,
    redis::PSYNC,
    redis::FULL_SYNC,
    redis::REPLICATE,
    redis::PROMOTED,
    redis::FOLLOW,
    redis::WAIT,
    redis::HOW_FAR,
    redis::THIS_FAR,
    redis::WAITED,
    redis::REPORT,
    redis::APPEND_PUT,
    redis::APPEND_DELETE,
    redis::APPEND_LOAD,
    redis::FSYNC,
    redis::RECONNECT,
];

const CUSTOM_FAULTS: &[Term] = &[
    Term {
        kind: "flush-all", label: Text::same("FLUSHALL"), gloss: Text::new("Deletes all keys.", "删除所有 key。")
    },
    Term {
        kind: "fill",
        label: Text::new("memory full", "内存写满"),
        gloss: Text::new("Writes fail with OOM.", "写入报 OOM。"),
    },
    Term {
        kind: "make-room",
        label: Text::new("memory freed", "释放内存"),
        gloss: Text::new("Writes succeed again.", "恢复写入。"),
    },
    Term {
        kind: "min-replicas",
        label: Text::same("min-replicas-to-write"),
        gloss: Text::new("Writes are rejected if too few replicas are available.", "从库不足则拒绝写入。"),
    },
    Term {
        kind: "failover",
        label: Text::new("failover", "主从切换"),
        gloss: Text::new("The replica is promoted.", "从库升为主库。"),
    },
];
