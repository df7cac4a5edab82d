//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use faultline_components::Word;
use faultline_components::locking::redis_key::{self, LOCK, milliseconds};
use faultline_components::locking::{Hold, parameters as shared};
use faultline_components::redis::Command;
use faultline_components::redis::log::Persistence;
use faultline_components::redis::script::Script;
use faultline_protocol::prelude::*;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        clients: u8 = shared::CLIENTS,
        turns: u32 = shared::TURNS,
        redisson: bool = either("recipe", const { &[
            word("plain", "plain", "普通"),
            word("redisson", "Redisson", "Redisson"),
        ] })
            .named("Recipe", "用法")
            .help(
                "Plain: SET NX PX, and whoever does not get it polls. Redisson: a re-entrant lock in a hash; whoever \
                 does not get it subscribes to a channel on which the release is published.",
                "普通：SET NX PX，抢不到就轮询。Redisson：用哈希实现的可重入锁，抢不到就订阅频道，等释放通知。",
            )
            .source("Redis documentation: Distributed locks", "Redis 文档：Distributed locks"),
        lease: Span = time("lease", Span::millis(1)..=Span::days(1), Span::seconds(30))
            .named("Lease", "租期")
            .help(
                "After what time Redis lets go of the lock by itself, unless it is renewed.",
                "不续期的话，Redis 多久之后自动删掉这把锁。",
            )
            .source(
                "Redis documentation, Distributed locks: 30,000 ms; Redisson: lockWatchdogTimeout, 30 s",
                "Redis 文档 Distributed locks：30,000 ms；Redisson：lockWatchdogTimeout，30 s",
            ),
        watchdog: bool = off("watchdog")
            .named("Watchdog", "看门狗")
            .help(
                "Whether a client renews its lease every third of it, as Redisson does when it is given no lease.",
                "客户端是否每过三分之一租期就续期一次。Redisson 在没有指定 leaseTime 时就这样做。",
            )
            .source("Redisson: lockWatchdogTimeout / 3", "Redisson：lockWatchdogTimeout / 3"),
        work: Span = shared::WORK,
        heeds_lease: bool = shared::LEASE_END,
        fencing: bool = off("fencing")
            .named("Fencing token", "fencing token（防护令牌）")
            .help(
                "Whether each grant comes with the next number of a counter, drawn in the same script. The resource \
                 then refuses a number smaller than one that it has seen.",
                "加锁成功时，是否在同一个脚本里取计数器的下一个数作为 fencing token；资源拒绝比已见最大值更小的 token\
                 。",
            )
            .cited("Redisson: RFencedLock"),
        two_commands: bool = either("acquire", const { &[
            word("one-command", "SET NX PX", "SET NX PX"),
            word("two-commands", "SET NX, PEXPIRE", "SET NX, PEXPIRE"),
        ] })
            .named("Acquiring", "加锁命令")
            .help(
                "Plain recipe: in one command; or SET NX and then PEXPIRE, where a crash in between leaves a lock \
                 that never ends.",
                "普通用法：一条命令加锁并设过期时间；或先 SET NX 再 PEXPIRE，中间宕机就留下一把永不过期的锁。",
            )
            .source(
                "Redis documentation, SETNX: superseded by SET with NX and an expiry time",
                "Redis 文档 SETNX：已被带 NX 和过期时间的 SET 取代",
            ),
        releases_always: bool = shared::RELEASE_BY_SCRIPT
            .help(
                "Plain recipe: by a script that deletes the key only if its own token is there; or by DEL, whoever \
                 holds it.",
                "普通用法：用脚本，锁里是自己的标识才删除；或直接 DEL，不管此时锁归谁。",
            )
            .source("Redis documentation: Distributed locks", "Redis 文档：Distributed locks"),
        new_token: bool = either("after-no-reply", const { &[
            word("same-token", "the same token", "用原标识重试"),
            word("new-token", "a new token", "换新标识重试"),
        ] })
            .named("After no reply", "没等到回复时")
            .help(
                "Plain recipe: a client whose request was not answered tries again with the same token, and so finds \
                 that it holds the lock already; or with a new one, and waits for its own lease to end.",
                "普通用法：请求没等到回复时，用原来的标识重试，从而发现锁其实已归自己；或换新标识重试，结果等自己的租\
                 期结束。",
            )
            .source("both are common in home-made locks", "自己实现的锁里两种写法都常见"),
        replica: bool = either("replica", const { &[word("off", "none", "无"), word("on", "one", "一个")] })
            .named("Replica", "从库")
            .help(
                "Whether the master has a replica, which receives every change a little later and can be promoted.",
                "主库是否带一个从库。从库稍后才收到每次改动，必要时升为主库。",
            )
            .source(
                "Redis documentation, Replication: asynchronous by default",
                "Redis 文档 Replication：默认异步复制",
            ),
        waits: bool = either("wait", const { &[
            word("none", "no", "不等"),
            word("replica", "until it has the lock", "收到才算加锁成功"),
        ] })
            .named("Waiting for the replica", "等从库收到锁")
            .help(
                "Whether a client counts on the lock only once the replica has it too (WAIT), and gives it back if \
                 that takes longer than a second. Plain SET does not wait. Redisson does by default, if there is a \
                 replica.",
                "加锁成功后，是否还要等从库也收到（WAIT）才算数；一秒内等不到就放弃这把锁。普通的 SET 不等；Redisson \
                 只要有从库，默认就会等。",
            )
            .source(
                "Redisson: checkLockSyncedSlaves, true; slavesSyncTimeout, 1,000 ms",
                "Redisson：checkLockSyncedSlaves，true；slavesSyncTimeout，1,000 ms",
            ),
        /// Whether it looks for the master when a replica refuses it.
        finds_master: bool = either("read-only", const { &[
            word("asks-again", "asks it again", "继续请求它"),
            word("finds-master", "finds the master", "查询新主库"),
        ] })
            .named("Told READONLY", "收到 READONLY 时")
            .help(
                "What a client does that missed the fail-over and is told that its server is a replica now: it asks \
                 the same server again, or finds out who the master is, as clients of Sentinel do.",
                "客户端错过了换主通知，被告知所连的服务器已是从库时怎么办：继续请求它；或查询新主库是谁，支持 \
                 Sentinel 的客户端就这样做。",
            )
            .source(
                "Redis documentation, Guidelines for Sentinel clients",
                "Redis 文档 Guidelines for Sentinel clients",
            ),
        persistence: Persistence = shared::APPEND_ONLY
            .help(
                "Whether changes are logged, and when the log is made durable: before each answer, once a second, or \
                 whenever the operating system comes to it.",
                "改动是否写入 AOF，以及何时刷盘：答复之前、每秒一次，或由操作系统决定。",
            ),
        retry: Span = shared::RETRY.help(
            "Plain recipe: whoever does not get the lock tries again after a random time up to this.",
            "普通用法：抢不到锁时随机等一会儿再试，最长等这么久。",
        ),
        request_timeout: Span = time("request-timeout", Span::millis(1)..=Span::seconds(60), Span::seconds(3))
            .named("Request time-out", "请求超时")
            .help("How long a client waits for a reply.", "客户端最多等多久回复。")
            .source("Redisson: timeout, 3,000 ms", "Redisson：timeout，3,000 ms"),
        think: Span = shared::THINK,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
    }
}

/// The counter of the lock's fencing tokens, and the channel on which releases are published.
pub const COUNTER: &str = "lock:fence";
pub const CHANNEL: &str = "lock:freed";
/// How long a release's latch is kept: longer than any repetition of it may take.
const LATCH: Span = Span::seconds(30);

impl Settings {
    /// Whether a client counts on the lock only once a replica has it too.
    pub fn waits_for_replica(&self) -> bool {
        self.waits && self.replica
    }

    /// Whether a renewal that times out is resent. A renewal that is batched with WAIT is not modelled.
    pub(super) fn retries_renewals(&self) -> bool {
        self.redisson && !self.waits_for_replica()
    }

    /// The master at first; clients come before all other nodes.
    pub fn master(&self) -> NodeId {
        NodeId(self.clients)
    }

    pub fn replica(&self) -> Option<NodeId> {
        self.replica.then_some(NodeId(self.clients + 1))
    }

    /// What asks for the lock.
    pub fn acquire(&self, hold: Hold) -> Command {
        let (key, milliseconds, counter) = (Word::from(LOCK), milliseconds(self.lease), Word::from(COUNTER));
        if self.redisson {
            let counter = self.fencing.then_some(counter);
            Command::Eval(Script::Enter { key, owner: hold.token(), milliseconds, counter })
        } else if self.fencing {
            Command::Eval(Script::SetWithFence { key, token: hold.token(), milliseconds, counter })
        } else {
            redis_key::acquire(hold, Some(self.lease).filter(|_| !self.two_commands))
        }
    }

    /// The second of two commands: gives the lock that was just taken its end.
    pub fn expire(&self) -> Command {
        Command::Pexpire { key: Word::from(LOCK), milliseconds: milliseconds(self.lease) }
    }

    /// What renews the lease.
    pub fn renew(&self, hold: Hold) -> Command {
        if !self.redisson {
            return redis_key::renew(hold, self.lease);
        }
        let (key, owner) = (Word::from(LOCK), hold.token());
        Command::Eval(Script::Renew { key, owner, milliseconds: milliseconds(self.lease) })
    }

    /// What releases the lock.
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
            latch_milliseconds: milliseconds(LATCH),
        })
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        if self.redisson && (self.two_commands || self.releases_always || self.new_token) {
            return Some(Text::new(
                "Redisson takes and releases the lock by its own scripts: acquire, release and after-no-reply belong to the \
                 plain recipe",
                "Redisson 用自己的脚本加锁和释放：acquire、release、after-no-reply 只用于普通用法",
            ));
        }
        (self.two_commands && self.fencing).then_some(Text::new(
            "A fencing token is drawn in the script that takes the lock, so it needs acquire=one-command",
            "fencing token 由加锁脚本发出，因此需要 acquire=one-command",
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
