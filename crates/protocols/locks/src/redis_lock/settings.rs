//! The parameters, and the commands that they select.

use crate::components::locking::redis_key::{self, LOCK, milliseconds};
use crate::components::locking::{Hold, parameters as shared};
use faultline_components::Word;
use faultline_components::redis::Command;
use faultline_components::redis::log::Persistence;
use faultline_components::redis::script::Script;
use faultline_protocol::prelude::*;

settings! {
    /// The parameters, in display order.
    pub struct Settings {
        clients: u8 = shared::CLIENTS,
        turns: u32 = shared::TURNS,
        redisson: bool = either("recipe", const { &[
            word("plain", "plain", "原生实现"),
            word("redisson", "Redisson", "Redisson"),
        ] })
            .named("Implementation", "实现方式")
            .help(
                "Plain: SET NX PX with polling. Redisson: a reentrant lock with Pub/Sub.",
                "原生：SET NX PX 加轮询。Redisson：可重入锁，订阅释放通知。",
            )
            .source("Redis documentation: Distributed locks", "Redis 文档：Distributed locks"),
        lease: Span = time("lease", Span::millis(1)..=DURATION_MAX, Span::seconds(30))
            .named("Lease (TTL)", "租期（TTL）")
            .help(
                "Time until the lock expires unless renewed.",
                "不续期时，锁多久后过期。",
            )
            .source(
                "Redisson: lockWatchdogTimeout, 30 s",
                "Redisson：lockWatchdogTimeout，30 s",
            ),
        watchdog: bool = off("watchdog")
            .named("Watchdog", "看门狗")
            .help(
                "Renews the lock every third of its TTL, like Redisson with no leaseTime.",
                "每隔 1/3 租期续期一次。Redisson 未指定 leaseTime 时启用。",
            )
            .source("Redisson: lockWatchdogTimeout / 3", "Redisson：lockWatchdogTimeout / 3"),
        work: Span = shared::WORK,
        heeds_lease: bool = shared::LEASE_END,
        fencing: bool = off("fencing")
            .named("Fencing token", "fencing token（防护令牌）")
            .help(
                "The lock script issues an increasing token, and the storage rejects lower ones.",
                "加锁脚本返回递增的 token，存储会拒绝 token 过期的写入。",
            )
            .cited("Redisson: RFencedLock"),
        two_commands: bool = either("acquire", const { &[
            word("one-command", "SET NX PX", "SET NX PX"),
            word("two-commands", "SET NX, PEXPIRE", "SET NX, PEXPIRE"),
        ] })
            .named("Acquire command", "加锁命令")
            .help(
                "Applies only to the plain implementation. A crash between the two commands leaves the lock with no TTL.",
                "仅适用于原生实现。若客户端在两条命令之间宕机，锁将永不过期。",
            )
            .source(
                "Redis documentation, SETNX: deprecated",
                "Redis 文档 SETNX：已废弃",
            ),
        releases_always: bool = shared::RELEASE_BY_SCRIPT
            .help(
                "Plain implementation only. DEL can delete another client's lock.",
                "仅适用于原生实现。直接 DEL 可能误删其他客户端的锁。",
            )
            .source("Redis documentation: Distributed locks", "Redis 文档：Distributed locks"),
        new_token: bool = either("after-no-reply", const { &[
            word("same-token", "same owner ID", "沿用原标识"),
            word("new-token", "new owner ID", "换新标识"),
        ] })
            .named("Retry after a timeout", "超时后重试")
            .help(
                "Plain Redis lock only. If it retries with a new ID, a client can block on its own lock.",
                "仅适用于原生实现。重试时若换用新标识，客户端可能被自己之前加的锁阻塞。",
            )
            .source("both are common", "两种写法都常见"),
        replica: bool = either("replica", const { &[word("off", "none", "无"), word("on", "one", "一个")] })
            .named("Replica", "从库")
            .help(
                "An asynchronous replica for failover.",
                "异步复制的从库，用于主从切换。",
            )
            .source(
                "Redis documentation, Replication",
                "Redis 文档 Replication",
            ),
        waits: bool = either("wait", const { &[
            word("none", "no", "不等待"),
            word("replica", "yes (WAIT)", "等待（WAIT）"),
        ] })
            .named("Wait for the replica", "等待从库确认")
            .help(
                "Acquisition fails unless the replica acknowledges within 1 s. Redisson does this by default.",
                "从库 1 秒内未确认，加锁就算失败。Redisson 默认开启。",
            )
            .source(
                "Redisson: checkLockSyncedSlaves, true; slavesSyncTimeout, 1,000 ms",
                "Redisson：checkLockSyncedSlaves，true；slavesSyncTimeout，1,000 ms",
            ),
        /// Whether a client rediscovers the primary after `READONLY`.
        finds_master: bool = either("read-only", const { &[
            word("asks-again", "retry the same node", "重试原节点"),
            word("finds-master", "find the new primary", "查询新主库"),
        ] })
            .named("On READONLY", "收到 READONLY 时")
            .help(
                "Applies to a client that missed the failover. Sentinel clients look up the new primary.",
                "客户端未感知到主从切换时的处理方式。Sentinel 客户端会查询新主库的地址。",
            )
            .source(
                "Redis documentation, Guidelines for Sentinel clients",
                "Redis 文档 Guidelines for Sentinel clients",
            ),
        persistence: Persistence = shared::APPEND_ONLY
            .help(
                "Whether writes are logged, and when they are fsynced.",
                "是否开启 AOF，以及刷盘策略。",
            ),
        retry: Span = shared::RETRY.help(
            "Plain Redis lock only. The maximum random delay before a retry.",
            "仅适用于原生实现。重试前的最大随机等待时间。",
        ),
        request_timeout: Span = time("request-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(3))
            .named("Request timeout", "请求超时")
            .help("How long a client waits for a response.", "等待响应的最长时间。")
            .source("Redisson: timeout, 3,000 ms", "Redisson：timeout，3,000 ms"),
        think: Span = shared::THINK,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
    }
}

/// The key of the fencing token counter, and the channel for release notifications.
pub const COUNTER: &str = "lock:fence";
pub const CHANNEL: &str = "lock:freed";
/// The TTL of a release's latch key, which must outlast any retry.
const LATCH_TTL: Span = Span::seconds(30);

impl Settings {
    /// Whether an acquisition succeeds only once the replica acknowledges it.
    pub fn waits_for_replica(&self) -> bool {
        self.waits && self.replica
    }

    /// Whether a renewal that times out is resent. A renewal that is batched with WAIT is not modelled.
    pub(super) fn retries_renewals(&self) -> bool {
        self.redisson && !self.waits_for_replica()
    }

    /// The initial primary. Clients come first in the topology.
    pub fn master(&self) -> NodeId {
        NodeId(self.clients)
    }

    pub fn replica(&self) -> Option<NodeId> {
        self.replica.then_some(NodeId(self.clients + 1))
    }

    /// The acquire command.
    pub fn acquire(&self, hold: Hold) -> Command {
        let key = Word::from(LOCK);
        let milliseconds = milliseconds(self.lease);
        let counter = Word::from(COUNTER);
        if self.redisson {
            let counter = self.fencing.then_some(counter);
            Command::Eval(Script::Enter { key, owner: hold.token(), milliseconds, counter })
        } else if self.fencing {
            Command::Eval(Script::SetWithFence { key, token: hold.token(), milliseconds, counter })
        } else {
            redis_key::acquire(hold, Some(self.lease).filter(|_| !self.two_commands))
        }
    }

    /// The `PEXPIRE` that follows a `SET NX` without a TTL.
    pub fn expire(&self) -> Command {
        Command::Pexpire { key: Word::from(LOCK), milliseconds: milliseconds(self.lease) }
    }

    /// The renewal command.
    pub fn renew(&self, hold: Hold) -> Command {
        if !self.redisson {
            return redis_key::renew(hold, self.lease);
        }
        let key = Word::from(LOCK);
        let owner = hold.token();
        Command::Eval(Script::Renew { key, owner, milliseconds: milliseconds(self.lease) })
    }

    /// The release command.
    pub fn release(&self, hold: Hold) -> Command {
        if !self.redisson {
            return redis_key::release(hold, self.releases_always);
        }
        let owner = hold.token();
        Command::Eval(Script::Leave {
            key: Word::from(LOCK),
            latch: format!("latch:{owner}").into(),
            owner,
            milliseconds: milliseconds(self.lease),
            channel: Word::from(CHANNEL),
            latch_milliseconds: milliseconds(LATCH_TTL),
        })
    }

    /// The reason why these values conflict, if they do.
    pub fn conflict(&self) -> Option<Text> {
        if self.redisson && (self.two_commands || self.releases_always || self.new_token) {
            return Some(Text::new(
                "Redisson uses its own Lua scripts: the settings “acquire”, “release” and “after-no-reply” require recipe=plain",
                "Redisson 使用自己的 Lua 脚本：acquire、release、after-no-reply 需要 recipe=plain",
            ));
        }
        (self.two_commands && self.fencing).then_some(Text::new(
            "The lock script issues the fencing token, so it needs acquire=one-command",
            "fencing token 由加锁脚本生成，因此需要 acquire=one-command",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "wait" | "read-only" => self.replica,
            _ => true,
        }
    }
}
