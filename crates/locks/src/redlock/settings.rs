//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use faultline_components::locking::{claim, parameters as shared};
use faultline_components::redis::log::Persistence;
use faultline_protocol::prelude::*;

/// The most masters.
pub const MASTERS_MAX: u8 = 7;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        clients: u8 = shared::CLIENTS,
        turns: u32 = shared::TURNS,
        masters: u8 = number("masters", 1..=MASTERS_MAX as u32, 5)
            .named("Masters", "主库数量")
            .help(
                "How many Redis masters there are, none of which replicates another. More than half must grant the \
                 lock.",
                "有几个互不复制的 Redis 主库。超过半数加锁成功，才算拿到锁。",
            )
            .source("Redis documentation, Distributed locks: N = 5", "Redis 文档 Distributed locks：N = 5"),
        lease: Span = time("lease", Span::millis(1)..=Span::days(1), Span::seconds(30))
            .named("Lease", "租期")
            .help(
                "After what time each master lets go of the lock by itself. Not to be confused with the request \
                 time-out.",
                "每个主库多久之后自动删掉这把锁。不要和请求超时混淆。",
            )
            .source("Redis documentation, Distributed locks: 30,000 ms", "Redis 文档 Distributed locks：30,000 ms"),
        checks_validity: bool = unless("validity", const { &[
            word("checked", "checked", "检查"),
            wrong("unchecked", "unchecked", "不检查", claim::ONE_HOLDER),
        ] })
            .named("Validity", "有效期检查")
            .help(
                "Checked: a majority counts only if the lease, less the time that asking took and an allowance for \
                 clocks, has something left. Unchecked: a majority is a majority, however late it came.",
                "检查：租期减去加锁耗时和时钟余量，还有剩余才算拿到锁。不检查：只要凑够多数就算，不管来得多晚。",
            )
            .source(
                "Redis documentation, Distributed locks; unchecked: RedissonRedLock 2.2.17 to 2.2.24. Since then it \
                 compares the time taken with the waiting time that it was given, if any",
                "Redis 文档 Distributed locks；不检查：RedissonRedLock 2.2.17 至 2.2.24，此后版本会拿耗时与调用者给的 \
                 waitTime 比较（不给则不比）",
            ),
        allows_for_drift: bool = unless("drift", const { &[
            word("one-percent", "1 % + 2 ms", "1 % + 2 ms"),
            wrong("none", "none", "不扣", claim::ONE_HOLDER),
        ] })
            .named("Allowance for clocks", "时钟余量")
            .help(
                "What a client takes off the lease because a master's clock may run faster than its own: 1 % and 2 \
                 ms, or nothing.",
                "主库的时钟可能比客户端走得快，因此客户端从租期里扣掉 1% 再加 2 ms；也可以不扣。",
            )
            .source(
                "redlock-rb: CLOCK_DRIFT_FACTOR, 0.01, and 2 ms",
                "redlock-rb：CLOCK_DRIFT_FACTOR，0.01，再加 2 ms",
            ),
        extends: bool = off("extension")
            .named("Extension", "续期")
            .help(
                "Whether a client has the masters extend its lease every third of it, which counts once a majority \
                 has done so.",
                "客户端是否每过三分之一租期就请各主库续期；多数主库续期成功才算数。",
            )
            .source(
                "Redis documentation, Distributed locks: extending the lock; a third of the lease as Redisson's \
                 watchdog",
                "Redis 文档 Distributed locks：延长锁的有效期；三分之一参照 Redisson 的看门狗",
            ),
        work: Span = shared::WORK,
        heeds_lease: bool = unless("lease-end", const { &[
            word("heeded", "stops", "到点停手"),
            wrong("ignored", "works on", "继续干活", claim::ONE_HOLDER),
        ] })
            .named("End of validity", "有效期结束时")
            .help(
                "RedLock tells its client for how long the lock is valid, and the client must stop when that is over. \
                 Code that ignores it works on while another may have the lock.",
                "RedLock 会告诉客户端锁的有效期，到点必须停手。不理会它的代码，会在别人已拿到锁时继续干活。",
            )
            .source("Redis documentation, Distributed locks", "Redis 文档 Distributed locks"),
        fencing: bool = shared::FENCING_BY_COUNTER,
        looks_again: bool = shared::AFTER_TOKEN,
        unlocks_everywhere: bool = unless("unlock", const { &[
            word("everywhere", "on all", "所有主库"),
            word("where-granted", "only where granted", "仅确认加锁的主库"),
        ] })
            .named("Unlocking", "释放范围")
            .help(
                "On all masters, also those that did not answer or refused: a grant may have been made and its reply \
                 lost. Or only where a grant was heard of, which leaves such a grant standing for its whole lease.",
                "在所有主库上释放，包括没有回复的和拒绝的：锁可能已经加上，只是回复丢了。或者只在确认加锁成功的主库上\
                 释放，那么丢了回复的锁会占满整个租期。",
            )
            .source("Redis documentation, Distributed locks", "Redis 文档 Distributed locks"),
        releases_always: bool = shared::RELEASE_BY_SCRIPT
            .help(
                "By a script that deletes the key only if its own token is there; or by DEL, whoever holds it.",
                "用脚本，锁里是自己的标识才删除；或直接 DEL，不管此时锁归谁。",
            )
            .source("Redis documentation, Distributed locks", "Redis 文档 Distributed locks"),
        persistence: Persistence = shared::APPEND_ONLY
            .help(
                "Whether each master logs its changes, and when its log is made durable: before each answer, once a \
                 second, or whenever the operating system comes to it.",
                "各主库是否把改动写入 AOF，以及何时刷盘：回复之前、每秒一次，或由操作系统决定。",
            ),
        delays_restart: bool = either("restart-delay", const { &[
            word("none", "at once", "立即"),
            word("lease", "after a lease", "过一个租期"),
        ] })
            .named("Restart", "重启")
            .help(
                "A master that has crashed answers again at once, or only when the longest lease is over: then it \
                 cannot grant what it has forgotten to have granted.",
                "宕机的主库重启后立即服务，或等最长的租期过完才服务：这样就不会把它忘掉的锁又给别人。",
            )
            .source(
                "Redis documentation, Distributed locks: delayed restarts",
                "Redis 文档 Distributed locks：delayed restarts",
            ),
        retry: Span = shared::RETRY,
        fixed_retry: bool = either("retry-delay", const { &[
            word("random", "random", "随机"),
            word("fixed", "the same each time", "固定"),
        ] })
            .named("Retry delay", "重试延迟")
            .help(
                "Random, so that clients which have split the masters among them do not meet again and again; or \
                 always the same.",
                "随机，免得平分了选票的客户端一再撞上；或者每次都一样长。",
            )
            .source("Redis documentation, Distributed locks", "Redis 文档 Distributed locks"),
        zones: bool = either("zones", const { &[
            word("one", "one", "单机房"),
            word("several", "several", "多机房"),
        ] })
            .named("Zones", "机房")
            .help(
                "One: every client is equally near to every master. Several: each is near to some of them, and \
                 messages to the others take twice as long.",
                "单机房：客户端到各主库一样近。多机房：每个客户端离其中几个较近，到其余主库要花两倍时间。",
            )
            .source(
                "Redis documentation, Distributed locks: masters on different machines",
                "Redis 文档 Distributed locks：各主库在不同机器上",
            ),
        request_timeout: Span = time("request-timeout", Span::millis(1)..=Span::seconds(60), Span::millis(50))
            .named("Request time-out", "请求超时")
            .help(
                "How long a client waits for the masters' answers: tens of milliseconds, far less than the lease.",
                "客户端等各主库回复的时间：几十毫秒，远短于租期。",
            )
            .source("Redis documentation, Distributed locks: 5 to 50 ms", "Redis 文档 Distributed locks：5 到 50 ms"),
        think: Span = shared::THINK,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
    }
}

impl Settings {
    /// What is taken off the lease because clocks differ.
    pub fn drift(&self) -> Span {
        match self.allows_for_drift {
            true => Span::micros(self.lease.as_micros() / 100) + Span::millis(2),
            false => Span::ZERO,
        }
    }

    pub fn restart_delay(&self) -> Span {
        if self.delays_restart { self.lease } else { Span::ZERO }
    }

    /// The masters; clients come before all other nodes.
    pub fn masters(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.clients..self.clients + self.masters).map(NodeId)
    }

    /// How many masters are a majority.
    pub fn quorum(&self) -> u8 {
        self.masters / 2 + 1
    }

    /// Whether a master is in the client's own zone.
    pub fn is_near(&self, client: NodeId, master: NodeId) -> bool {
        !self.zones || (master.0 - self.clients) % self.clients == client.0
    }

    /// Until when a majority that was asked for at one time and is complete at another makes the lock valid; none if it
    /// comes too late.
    pub fn valid_until(&self, sent: LocalTime, now: LocalTime) -> Option<LocalTime> {
        if !self.checks_validity {
            return Some(now.after(self.lease));
        }
        let until = sent.after(self.lease - self.drift());
        (now < until).then_some(until)
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "drift" => self.checks_validity,
            "after-token" => self.fencing,
            _ => true,
        }
    }
}
