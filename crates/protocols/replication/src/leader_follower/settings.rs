//! Settings and node IDs.

use super::plans::Clients;
use super::properties::property;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;
use faultline_sim::time::TIME_MAX_MICROS;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: SyncMode = choice("strategy")
            .named("Replication mode", "复制模式")
            .help(
                "Whether the primary acknowledges a write only after one replica has received or applied it.", "主库返回成功之前，是否等待一个从库收到或回放这次写入。",
            )
            .source("MySQL replication is asynchronous by default; semi-sync: rpl_semi_sync_source_wait_point", "MySQL 复制默认是异步的；半同步见 rpl_semi_sync_source_wait_point"),
        reads: Reads = choice("reads")
            .named("Read routing", "读路由")
            .help("How a replica handles a read.", "从库如何处理读请求。")
            .source("MaxScale: causal_reads is off by default", "MaxScale：causal_reads 默认关闭"),
        clients: Clients = choice("clients")
            .named("Workload", "客户端负载")
            .help("Which requests clients send, and to which server.", "客户端向哪个库发什么请求。"),
        followers: u8 = number("followers", 1..=8, 2)
            .named("Replicas", "从库数量")
            .help("The primary waits for only one ACK, as with rpl_semi_sync_source_wait_for_replica_count=1.", "只需一个从库的 ACK，相当于 rpl_semi_sync_source_wait_for_replica_count=1。"),
        apply: Span = time("apply", Span::micros(10)..=DURATION_MAX, Span::millis(1))
            .named("Apply time", "回放耗时")
            .help(
                "How long a replica takes to apply each write. Writes are applied serially.", "从库串行回放时，每次写入的回放耗时。",
            ),
        read_wait: Span = time("read-wait", Span::millis(1)..=DURATION_MAX, Span::seconds(10))
            .named("Read wait timeout", "等待位点超时")
            .help(
                "If the replica has not reached a read's log position within this time, the read is forwarded to the primary.", "读请求等待位点超过这个时长，就转发给主库。",
            )
            .cited("MaxScale: causal_reads_timeout"),
        degrades: bool = unless("unconfirmed", const { &[
            word("go-on", "fall back to async", "退化为异步"),
            word("wait", "wait forever", "一直等待"),
        ] })
            .named("When no ACK arrives", "收不到 ACK 时")
            .help("What the primary does when no replica acknowledges a write.", "没有从库确认写入时，主库如何处理。")
            .source(
                "MySQL replication falls back to async; PostgreSQL replication waits", "MySQL 复制会退化为异步；PostgreSQL 复制会一直等待",
            ),
        wait_limit: Span = time("wait-limit", Span::millis(1)..=Span::micros(TIME_MAX_MICROS), Span::seconds(10))
            .named("Semi-sync timeout", "半同步超时")
            .help("How long the primary waits for an ACK before it falls back to async.", "主库等待 ACK 超过这个时长，就退化为异步复制。")
            .source("MySQL replication: rpl_semi_sync_source_timeout", "MySQL 复制：rpl_semi_sync_source_timeout"),
        failover: Failover = choice("failover")
            .named("Failover", "主从切换")
            .help(
                "Whether a monitor replaces an unresponsive primary, and whether the old primary is fenced.", "主库失联后是否由监控节点切换，以及是否隔离旧主库。",
            ),
        /// The request timeout.
        failover_after: Span = time("failover-after", Span::millis(30)..=DURATION_MAX, Span::seconds(3))
            .named("Failure-detection timeout", "故障检测超时")
            .help(
                "How long the monitor waits for a heartbeat. The heartbeat interval is a third of this timeout, and the lease is 90% of it.", "监控节点超过该时长未收到心跳，就发起主从切换。心跳间隔是该时长的 1/3，租约是该时长的 90%。",
            ),
        rewinds: bool = on("rewind")
            .named("Truncate a divergent log", "截断分叉的日志")
            .help(
                "Whether a server discards the writes that the new primary doesn't have.", "是否丢弃本库中未复制到新主库的写入。",
            )
            .cited("pg_rewind"),
        service: Span = time("service", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Service time", "单个请求的处理耗时")
            .help(
                "The time taken to serve a read or a write, or to apply a log entry. Each server processes them serially.", "处理一次读、写或日志回放的耗时；每个库都串行处理。",
            ),
        requests: u32 = number("requests", 1..=2_000, 40)
            .named("Load duration", "负载时长")
            .help("How long the random load lasts, in units of 15 ms.", "随机负载的持续时间，以 15 ms 为单位。"),
        writes: u8 = number("writes", 0..=100, 50)
            .named("Write ratio (%)", "写请求占比（%）")
            .help("The percentage of writes in the random load.", "随机负载中写请求的百分比。"),
        timeout: Span = time("timeout", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Client timeout", "客户端超时")
            .help("How long a client waits for a response.", "客户端等待响应的时长。"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The replication mode: when the primary commits a write, and when it acknowledges it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum SyncMode {
    /// asynchronous
    #[word("async", "异步")]
    Asynchronous,
    /// semi-sync: ACK, then commit (AFTER_SYNC)
    #[word("after-sync", "半同步：先等 ACK 再提交（AFTER_SYNC）")]
    AfterSync,
    /// semi-sync: commit, then ACK (AFTER_COMMIT)
    #[word("after-commit", "半同步：先提交再等 ACK（AFTER_COMMIT）")]
    AfterCommit,
    /// wait until applied (remote_apply)
    #[word("applied", "等从库回放完（remote_apply）")]
    Applied,
}

impl SyncMode {
    /// The product's name for the replicated log. Only PostgreSQL has `remote_apply`.
    pub(super) fn log_name(self) -> &'static str {
        if self == SyncMode::Applied { "WAL" } else { "binlog" }
    }
}

/// The read routing policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Reads {
    /// any replica, without waiting
    #[word("any", "任意从库，不等待")]
    Any,
    /// primary only
    #[word("leader", "强制读主库")]
    Leader,
    /// always the same replica (sticky)
    #[word("sticky", "固定读同一个从库")]
    Sticky,
    /// wait for the client's log position
    #[word("wait", "等待位点")]
    Wait,
    /// the primary, for 1 s after a write
    #[word("leader-after-write", "写后 1 秒内读主库")]
    LeaderAfterWrite,
}

/// The response to an unresponsive primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Failover {
    /// none
    #[word("off", "不切换")]
    Off,
    /// fence the old primary with a lease
    #[word("fenced", "切换，用租约隔离旧主库")]
    Fenced,
    /// without fencing
    #[word("unfenced", "切换，不隔离旧主库")]
    Unfenced,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// the primary treats “sent” as “received”
    #[mistake("done-on-send", "主库把“已发出”当成“已收到”", property::WRITES_KEPT)]
    DoneOnSend,
    /// a replica ACKs before its fsync
    #[mistake("received-before-fsync", "从库刷盘前就返回 ACK", property::WRITES_KEPT)]
    ReceivedBeforeFsync,
    /// the first replica to respond is promoted
    #[mistake("promote-quickest", "提升最先响应的从库", property::WRITES_KEPT)]
    PromoteQuickest,
    /// the term is not persisted
    #[mistake("term-in-memory", "任期不持久化", property::ONE_LEADER)]
    TermInMemory,
    /// parallel apply, out of order
    #[mistake("unordered-apply", "并行回放，不保证顺序", property::MONOTONIC_READS)]
    UnorderedApply,
}

/// Node IDs are assigned to the clients first, then the servers, then the monitor.
impl Settings {
    /// The server with this zero-based index, or the last one if there are fewer.
    pub fn server(&self, index: u8) -> NodeId {
        NodeId(self.clients.count() + index.min(self.followers))
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.server(0).0..=self.server(self.followers).0).map(NodeId)
    }

    pub fn has_monitor(&self) -> bool {
        self.failover != Failover::Off
    }

    pub fn monitor(&self) -> NodeId {
        NodeId(self.server(self.followers).0 + 1)
    }

    /// The heartbeat interval.
    pub fn heartbeat_interval(&self) -> Span {
        Span::micros(self.failover_after.as_micros() / 3)
    }

    /// The lease duration. It is shorter than the failure-detection timeout, to allow for clock drift.
    pub fn lease(&self) -> Span {
        Span::micros(self.failover_after.as_micros() / 10 * 9)
    }

    /// Whether the primary falls back to asynchronous replication when no ACK arrives.
    pub(super) fn falls_back(&self) -> bool {
        self.strategy != SyncMode::Asynchronous && self.degrades
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "read-wait" => self.reads == Reads::Wait,
            "unconfirmed" => self.strategy != SyncMode::Asynchronous,
            "wait-limit" => self.falls_back(),
            "failover-after" => self.has_monitor(),
            "requests" | "writes" => matches!(self.clients, Clients::Load | Clients::Crowd),
            _ => true,
        }
    }
}
