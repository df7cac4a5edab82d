//! The protocol's parameters, and who is which node.

use super::plans::{self, Clients};
use super::properties::claim;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;
use faultline_sim::time::TIME_MAX_MICROS;

const MINUTE: Span = Span::seconds(60);

settings! {
    pub struct Settings {
        way: Way = choice("way")
            .named("Replication", "复制方式")
            .help(
                "What the leader awaits of one follower before it says “done”.",
                "主库答复成功之前，要等某个从库做到哪一步。",
            )
            .source("MySQL replication is asynchronous by default", "MySQL 复制默认是异步的"),
        reads: Reads = choice("reads")
            .named("Reads are served", "读请求怎么走")
            .help("What a follower does with a read that reaches it.", "读请求到了从库之后怎么处理。")
            .source("MaxScale: causal_reads is off by default", "MaxScale：causal_reads 默认关闭"),
        clients: Clients = choice("clients")
            .named("The clients", "客户端行为")
            .help("Who asks what, at which server.", "谁向哪个库发什么请求。"),
        followers: u8 = number("followers", 1..=8, 2)
            .named("Followers", "从库数量")
            .help("However many there are, one acknowledgement is enough.", "不管有几个从库，一个确认就够。"),
        apply: Span = time("apply", Span::micros(10)..=MINUTE, Span::millis(1))
            .named("Applying a write", "回放耗时")
            .help(
                "How long a follower takes for each write, one after the other.",
                "从库逐条回放日志，每条所需的时间。",
            ),
        read_wait: Span = time("read-wait", Span::millis(1)..=Span::seconds(3_600), Span::seconds(10))
            .named("A read waits at most", "等位点的上限")
            .help(
                "A read that has waited so long for its position goes to the leader.",
                "读请求等位点超过这个时长，就转给主库。",
            )
            .cited("MaxScale: causal_reads_timeout"),
        degrades: bool = unless("unconfirmed", const { &[
            word("go-on", "goes on asynchronously", "退化为异步"),
            word("wait", "waits for ever", "一直等"),
        ] })
            .named("Without a follower the leader", "等不到从库时")
            .help("What the leader does when no follower confirms a write.", "没有从库确认时，主库怎么办。")
            .source(
                "MySQL replication goes on; PostgreSQL replication waits",
                "MySQL 复制会退化为异步；PostgreSQL 复制会一直等",
            ),
        wait_limit: Span = time("wait-limit", Span::millis(1)..=Span::micros(TIME_MAX_MICROS), Span::seconds(10))
            .named("Semi-sync timeout", "半同步超时")
            .help("After so long the leader goes on asynchronously, if it may.", "允许退化时，主库等这么久就改为异步。")
            .source("MySQL replication: rpl_semi_sync_source_timeout", "MySQL 复制：rpl_semi_sync_source_timeout"),
        failover: Failover = choice("failover")
            .named("Failover", "主从切换")
            .help(
                "Whether a monitor replaces a silent leader, and whether that leader is fenced.",
                "主库失联后是否由监控节点切换，旧主库是否被隔离。",
            ),
        patience: Span = time("failover-after", Span::millis(30)..=Span::seconds(600), Span::seconds(3))
            .named("Failover after", "多久没心跳就切换")
            .help(
                "How long a silence the monitor bears. Heartbeats come three times as often; a lease lasts nine \
                 tenths of it.",
                "监控节点容忍多久没有心跳。心跳间隔是它的三分之一，租约是它的十分之九。",
            ),
        rewinds: bool = on("rewind")
            .named("Cutting off a diverged log", "截断分叉的日志")
            .help(
                "Whether a server gives up the writes that its new leader lacks.",
                "是否丢弃本库有、新主库没有的写入。",
            )
            .cited("pg_rewind"),
        service: Span = time("service", Span::ZERO..=Span::seconds(1), Span::ZERO)
            .named("Work for each request", "单个请求的处理耗时")
            .help(
                "A server does one thing at a time, for so long: a read, a write, or repeating a write.",
                "每个库一次只做一件事：一次读、一次写或一次回放，各占用这么久。",
            ),
        requests: u32 = number("requests", 1..=400, 40)
            .named("Length of a load", "负载时长")
            .help("For how many intervals of 15 ms a load goes on.", "负载持续多少个 15 ms 的间隔。"),
        writes: u8 = number("writes", 0..=100, 50)
            .named("Writes in a load, %", "写请求占比（%）")
            .help("How many of a hundred requests write.", "负载中每一百个请求有几个是写。"),
        timeout: Span = time("timeout", Span::millis(1)..=MINUTE, Span::millis(100))
            .named("Client timeout", "客户端超时")
            .help("How long a client waits for an answer.", "客户端等答复的时长。"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// When a write is committed at the leader, and when it is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Way {
    /// asynchronous
    #[word("async", "异步")]
    Asynchronous,
    /// one has received it, then commit (AFTER_SYNC)
    #[word("after-sync", "半同步：从库收到后再提交（AFTER_SYNC）")]
    AfterSync,
    /// commit, then one has received it (AFTER_COMMIT)
    #[word("after-commit", "半同步：先提交再等从库（AFTER_COMMIT）")]
    AfterCommit,
    /// one has applied it (remote_apply)
    #[word("applied", "等从库回放完（remote_apply）")]
    Applied,
}

/// Where a read is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Reads {
    /// by any copy, at once
    #[word("any", "任意副本，立即返回")]
    Any,
    /// by the leader
    #[word("leader", "只读主库")]
    Leader,
    /// always by the same copy
    #[word("sticky", "固定读同一个副本")]
    Sticky,
    /// once the copy has reached my position
    #[word("wait", "等从库追上我的位点")]
    Wait,
    /// by the leader for 1 s after my write
    #[word("leader-after-write", "写后 1 秒内读主库")]
    LeaderAfterWrite,
}

/// What follows when the leader falls silent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Failover {
    /// none
    #[word("off", "不切换")]
    Off,
    /// the old leader is fenced by a lease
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
    /// the leader takes “sent” for “received”
    #[mistake("done-on-send", "主库把“已发出”当成“已收到”", claim::WRITES_KEPT)]
    DoneOnSend,
    /// a follower says “received” before its fsync
    #[mistake("received-before-fsync", "从库没落盘就确认", claim::WRITES_KEPT)]
    ReceivedBeforeFsync,
    /// the first to answer is promoted
    #[mistake("promote-quickest", "谁先答复就提升谁", claim::WRITES_KEPT)]
    PromoteQuickest,
    /// servers keep the term in memory
    #[mistake("term-in-memory", "任期不落盘", claim::ONE_LEADER)]
    TermInMemory,
    /// writes are applied in parallel, in any order
    #[mistake("unordered-apply", "并行回放，不保证顺序", claim::MONOTONIC_READS)]
    UnorderedApply,
}

/// The clients come first, then the servers, then the monitor.
impl Settings {
    /// The server of this place, from 0; the last one if there are fewer.
    pub fn server(&self, place: u8) -> NodeId {
        NodeId(self.clients.count() + place.min(self.followers))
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

    /// The time from one heartbeat to the next.
    pub fn beat(&self) -> Span {
        Span::micros(self.patience.as_micros() / 3)
    }

    /// Shorter than the monitor's patience, so that clocks may differ a little in their rates.
    pub fn lease(&self) -> Span {
        Span::micros(self.patience.as_micros() / 10 * 9)
    }

    /// Whether the leader is still watched then. That ends a little after the clients' plans, so that a run comes to
    /// rest.
    pub fn is_watched_at(&self, time: LocalTime) -> bool {
        // A client that outwaits the semi-sync timeout is acknowledged that much later, and a failover must still follow.
        let falls_back = self.way != Way::Asynchronous && self.degrades && self.wait_limit < self.timeout;
        let late = if falls_back && self.wait_limit > self.beat() { self.wait_limit } else { Span::ZERO };
        self.has_monitor() && time.as_micros() <= (plans::length(self) + late + self.patience + self.beat()).as_micros()
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "read-wait" => self.reads == Reads::Wait,
            "unconfirmed" => self.way != Way::Asynchronous,
            "wait-limit" => self.way != Way::Asynchronous && self.degrades,
            "failover-after" => self.has_monitor(),
            "requests" | "writes" => matches!(self.clients, Clients::Load | Clients::Crowd),
            _ => true,
        }
    }
}
