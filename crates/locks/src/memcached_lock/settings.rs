//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use faultline_components::Word;
use faultline_components::locking::{Hold, claim, parameters as shared};
use faultline_components::memcached::{Command, RELATIVE_SECONDS_MAX};
use faultline_protocol::prelude::*;

/// The most servers.
pub const SERVERS_MAX: u8 = 3;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        clients: u8 = shared::CLIENTS,
        turns: u32 = shared::TURNS,
        lease: Span = time("lease", Span::millis(1)..=Span::days(1), Span::seconds(30))
            .named("Lease", "租期")
            .help(
                "The item's expiry time: after what time memcached lets go of the lock by itself. It goes in whole \
                 seconds, a fraction counts as one more.",
                "锁的过期时间：memcached 多久之后自动删掉这把锁。以整秒计，不足一秒按一秒算。",
            )
            .source(
                "memcached has no default; 30 s as for the Redis lock, so that they compare",
                "memcached 没有默认值；取 30 s，与 Redis 锁一致，便于比较",
            ),
        never_expires: bool = either("expiry", const { &[
            word("lease", "after the lease", "租期后过期"),
            word("never", "never", "永不过期"),
        ] })
            .named("Expiry", "过期")
            .help(
                "Whether the lock is given that lease at all. With an expiry time of 0, or none, it never ends.",
                "加锁时是否设过期时间。设为 0 或不设，锁就永不过期。",
            )
            .source(
                "memcached, doc/protocol.txt: exptime 0 never expires",
                "memcached，doc/protocol.txt：exptime 为 0 永不过期",
            ),
        work: Span = shared::WORK,
        heeds_lease: bool = shared::LEASE_END,
        allows_for_tick: bool = unless("tick", const { &[
            word("allowed-for", "allowed for", "预留一秒"),
            wrong("ignored", "not allowed for", "不预留", claim::ONE_HOLDER),
        ] })
            .named("The last second", "最后一秒")
            .help(
                "memcached's clock ticks once a second, so an item leaves up to a second before its time. A client \
                 that heeds the end of its lease allows for that second, or does not.",
                "memcached 的时钟每秒才走一格，锁最多会提前一秒过期。到点停手的客户端可以预留这一秒，也可以不留。",
            )
            .source(
                "memcached.c, clock_handler: the clock ticks once a second",
                "memcached.c，clock_handler：时钟每秒走一格",
            ),
        fencing: bool = shared::FENCING_BY_COUNTER,
        looks_again: bool = shared::AFTER_TOKEN,
        release: Release = choice("release")
            .named("Releasing", "释放命令")
            .help(
                "By delete, whoever holds the lock; or only if it is one's own: gets tells the token and the item's \
                 number, and then cas (with an expiry time that is over at once) or a meta delete touches the item of \
                 that number only.",
                "直接 delete，不管锁是谁的；或者只释放自己的：先用 gets 取得标识和版本号，再用 cas（写入即过期）或元命\
                 令 md，只动这个版本。",
            )
            .source("memcached, doc/protocol.txt: cas, md", "memcached，doc/protocol.txt：cas、md"),
        servers: u8 = number("servers", 1..=SERVERS_MAX as u32, 1)
            .named("Servers", "服务器数量")
            .help(
                "How many servers the keys are spread over. They know nothing of each other: each client decides by \
                 itself which of them a key falls to.",
                "键分布在几台服务器上。服务器之间没有联系：键落在哪一台，由各个客户端自己决定。",
            )
            .source("one is enough for one lock", "一把锁一台就够"),
        failures_max: u32 = number("failures", 1..=10, 2)
            .named("Failures until ejected", "剔除前的失败次数")
            .help(
                "After how many requests in a row without a reply a client takes a server for dead and asks the next \
                 one. twemproxy does so only with auto_eject_hosts, which is off by default; spymemcached does by \
                 default.",
                "连续多少次请求没有回复，客户端就认定服务器宕机，改用下一台。twemproxy 要开启 auto_eject_hosts 才会剔\
                 除（默认关闭）；spymemcached 默认就会换台。",
            )
            .source(
                "twemproxy with auto_eject_hosts: server_failure_limit, 2",
                "twemproxy 开启 auto_eject_hosts 时：server_failure_limit，2",
            ),
        ejected_for: Span = time("ejected", Span::millis(1)..=Span::seconds(3_600), Span::seconds(30))
            .named("Ejected for", "剔除时长")
            .help(
                "How long a client leaves a dead server alone before it asks it again.",
                "剔除一台服务器之后，隔多久再试它。",
            )
            .source(
                "twemproxy with auto_eject_hosts: server_retry_timeout, 30,000 ms",
                "twemproxy 开启 auto_eject_hosts 时：server_retry_timeout，30,000 ms",
            ),
        retry: Span = shared::RETRY,
        request_timeout: Span = time("request-timeout", Span::millis(1)..=Span::seconds(60), Span::millis(2_500))
            .named("Request time-out", "请求超时")
            .help("How long a client waits for a reply.", "客户端最多等多久回复。")
            .source(
                "spymemcached: DEFAULT_OPERATION_TIMEOUT, 2,500 ms",
                "spymemcached：DEFAULT_OPERATION_TIMEOUT，2,500 ms",
            ),
        think: Span = shared::THINK,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
    }
}

/// How a lock is released.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Release {
    /// gets, then cas
    #[word("cas", "先 gets 再 cas")]
    Cas,
    /// gets, then md
    #[word("meta-delete", "先 gets 再 md")]
    MetaDelete,
    /// delete, whoever holds it
    #[mistake("delete", "直接 delete：不管是谁的", claim::OWNER_RELEASES)]
    Always,
}

/// The key of the one lock.
pub const LOCK: &str = "lock";
/// How far apart the ticks of memcached's clock are.
const TICK: Span = Span::seconds(1);

impl Settings {
    /// The lease; none if the lock never expires.
    pub fn lease(&self) -> Option<Span> {
        (!self.never_expires).then_some(self.lease)
    }

    /// The servers, in the order in which the lock's key falls to them; clients come before all other nodes.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.clients..self.clients + self.servers).map(NodeId)
    }

    /// The lease in the whole seconds that memcached takes.
    fn whole_seconds(lease: Span) -> i64 {
        let seconds = lease.as_micros().div_ceil(TICK.as_micros());
        (seconds as i64).min(RELATIVE_SECONDS_MAX)
    }

    /// The item's expiry time; 0 is never.
    pub fn expires(&self) -> i64 {
        self.lease().map_or(0, Settings::whole_seconds)
    }

    /// For how long a client may count on the lock, from when it asked for it; none if it never ends.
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
