//! The protocol's parameters, with their defaults and sources.

use crate::components::locking::{Hold, parameters as shared, property};
use faultline_components::Word;
use faultline_components::memcached::{Command, RELATIVE_SECONDS_MAX};
use faultline_protocol::prelude::*;

/// The maximum number of servers.
pub const SERVERS_MAX: u8 = 3;

settings! {
    /// The parameter values of one run, in form order.
    pub struct Settings {
        clients: u8 = shared::CLIENTS,
        turns: u32 = shared::TURNS,
        lease: Span = time("lease", Span::millis(1)..=DURATION_MAX, Span::seconds(30))
            .named("Lease", "租期")
            .help(
                "The key's TTL (exptime), rounded up to whole seconds.",
                "键的过期时间（exptime），向上取整到秒。",
            )
            .source(
                "memcached has no default; 30 s matches the Redis lock, for comparison",
                "memcached 没有默认值；取 30 s，与 Redis 锁一致，便于比较",
            ),
        never_expires: bool = either("expiry", const { &[
            word("lease", "after the lease", "租期结束后过期"),
            word("never", "never", "永不过期"),
        ] })
            .named("Expiry", "过期方式")
            .help(
                "Whether add sets a TTL. With exptime 0, the lock never expires.",
                "加锁时是否设置过期时间。exptime 为 0 时，锁永不过期。",
            )
            .source(
                "memcached, doc/protocol.txt: exptime 0 never expires",
                "memcached，doc/protocol.txt：exptime 为 0 永不过期",
            ),
        work: Span = shared::WORK,
        heeds_lease: bool = shared::LEASE_END,
        allows_for_tick: bool = unless("tick", const { &[
            word("allowed-for", "one second", "预留一秒"),
            wrong("ignored", "none", "不预留", property::ONE_HOLDER),
        ] })
            .named("Expiry margin", "过期余量")
            .help(
                "memcached's clock has one-second resolution, so a key can expire up to a second early. A client \
                 that checks its lease should subtract that second.",
                "memcached 的时钟精度是 1 秒，键最多提前 1 秒过期。检查租期的客户端应扣掉这 1 秒。",
            )
            .source(
                "memcached.c, clock_handler: the clock ticks once a second",
                "memcached.c，clock_handler：时钟每秒更新一次",
            ),
        fencing: bool = shared::FENCING_BY_COUNTER,
        looks_again: bool = shared::AFTER_TOKEN,
        release: Release = choice("release")
            .named("Release command", "释放命令")
            .help(
                "A plain delete, or a safe release. In a safe release, gets returns the owner ID and CAS value, and then cas (with a negative TTL) or md deletes the key only if it is unchanged.",
                "可以直接 delete，也可以安全释放：先用 gets 读取持有者标识和版本号，再用 cas（TTL 设为负数）或 md 删除，版本号不匹配则不删除。",
            )
            .source("memcached, doc/protocol.txt: cas, md", "memcached，doc/protocol.txt：cas、md"),
        servers: u8 = number("servers", 1..=SERVERS_MAX as u32, 1)
            .named("Servers", "服务器数量")
            .help(
                "Keys are sharded across independent servers, with client-side routing.",
                "各服务器相互独立，键分片存储，由客户端负责路由。",
            )
            .source("a single lock needs only one", "单个锁只需一台服务器"),
        failures_max: u32 = number("failures", 1..=1_000, 2)
            .named("Failures before ejection", "摘除前的失败次数")
            .help(
                "Consecutive timeouts before a client ejects a server and fails over. twemproxy does this only \
                 with auto_eject_hosts (off by default); spymemcached fails over by default.",
                "连续超时多少次后，客户端摘除服务器并切换到下一台。twemproxy 需开启 auto_eject_hosts（默认关闭）；spymemcached 默认就会切换。",
            )
            .source(
                "twemproxy with auto_eject_hosts: server_failure_limit, 2",
                "twemproxy 开启 auto_eject_hosts 时：server_failure_limit，2",
            ),
        ejected_for: Span = time("ejected", Span::millis(1)..=DURATION_MAX, Span::seconds(30))
            .named("Ejection duration", "摘除时长")
            .help(
                "How long a client waits before retrying an ejected server.",
                "摘除服务器后，等待多久再重试。",
            )
            .source(
                "twemproxy with auto_eject_hosts: server_retry_timeout, 30,000 ms",
                "twemproxy 开启 auto_eject_hosts 时：server_retry_timeout，30,000 ms",
            ),
        retry: Span = shared::RETRY,
        request_timeout: Span = time("request-timeout", Span::millis(1)..=DURATION_MAX, Span::millis(2_500))
            .named("Request timeout", "请求超时")
            .help("How long a client waits for a response.", "客户端等待响应的最长时间。")
            .source(
                "spymemcached: DEFAULT_OPERATION_TIMEOUT, 2,500 ms",
                "spymemcached：DEFAULT_OPERATION_TIMEOUT，2,500 ms",
            ),
        think: Span = shared::THINK,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
    }
}

/// The release strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Release {
    /// gets, then cas
    #[word("cas", "先 gets 再 cas")]
    Cas,
    /// gets, then md
    #[word("meta-delete", "先 gets 再 md")]
    MetaDelete,
    /// delete, no owner check
    #[mistake("delete", "直接 delete：不校验持有者", property::OWNER_RELEASES)]
    Always,
}

/// The key of the one lock.
pub const LOCK: &str = "lock";
/// The resolution of memcached's clock.
const TICK: Span = Span::seconds(1);

impl Settings {
    /// The lease; none if the lock never expires.
    pub fn lease(&self) -> Option<Span> {
        (!self.never_expires).then_some(self.lease)
    }

    /// The servers in failover order. Their IDs follow the clients'.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.clients..self.clients + self.servers).map(NodeId)
    }

    /// The lease in the whole seconds that memcached takes.
    fn whole_seconds(lease: Span) -> i64 {
        let seconds = lease.as_micros().div_ceil(TICK.as_micros());
        (seconds as i64).min(RELATIVE_SECONDS_MAX)
    }

    /// The item's TTL in seconds; 0 means no expiry.
    pub fn expires(&self) -> i64 {
        self.lease().map_or(0, Settings::whole_seconds)
    }

    /// How long a client may rely on the lock after requesting it; `None` if it never expires.
    pub fn counted_on(&self) -> Option<Span> {
        let whole = Span::micros(TICK.as_micros() * Settings::whole_seconds(self.lease()?) as u64);
        let allowance = if self.allows_for_tick { TICK } else { Span::ZERO };
        Some(whole - allowance)
    }

    /// The last step of a safe release.
    pub fn remove(&self, hold: Hold, unique: u64) -> Command {
        let key = Word::from(LOCK);
        match self.release {
            Release::MetaDelete => Command::DeleteUnique { key, unique },
            Release::Cas | Release::Always => Command::Cas { key, value: hold.token(), expires: -1, unique },
        }
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "lease" | "lease-end" => !self.never_expires,
            "tick" => !self.never_expires && self.heeds_lease,
            "after-token" => self.fencing,
            "failures" | "ejected" => self.servers > 1,
            _ => true,
        }
    }
}
