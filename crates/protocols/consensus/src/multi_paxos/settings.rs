//! Parameters, deliberate mistakes and node layout.

use super::log::Command;
use super::properties::{LINEARIZABLE, ONE_COMMAND, SAME_ORDER};
use faultline_components::consensus::voters::{nodes, numbered};
use faultline_components::consensus::{Request, client, parameters as shared};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

/// The maximum numbers of servers and of writing clients.
pub const SERVERS_MAX: u8 = 5;
pub const CLIENTS_MAX: u8 = 3;

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        servers: u8 = number("servers", 3..=SERVERS_MAX as u32, 3)
            .named("Servers", "服务器数量")
            .help(
                "The number of replicas. Progress needs a majority, so four tolerate no more crashes than three.",
                "副本数量。需要多数派才能工作，所以四台的容错能力与三台相同。",
            )
            .source("the smallest cluster that tolerates one crash", "能容忍一台宕机的最小集群规模"),
        first: u8 = number("candidate", 0..=SERVERS_MAX as u32, 1)
            .named("First candidate", "首个 Candidate")
            .help(
                "The server whose election timeout fires first, making it the initial leader; 0 for random.",
                "启动后哪台服务器最先超时，从而成为 Leader；0 表示随机。",
            ),
        members_at_start: u8 = shared::members(SERVERS_MAX),
        clients: u8 = number("clients", 1..=CLIENTS_MAX as u32, 1)
            .named("Writers", "写客户端数")
            .help("The number of clients that increment the counter concurrently.", "并发递增计数器的客户端数量。"),
        commands: u32 = number("commands", 0..=10_000, 3)
            .named("Increments", "写入次数")
            .help("The number of increments per client.", "每个客户端给计数器加 1 的次数。"),
        queries: u32 = number("queries", 0..=10_000, 0)
            .named("Reads", "读取次数")
            .help("The number of reads by a separate client.", "另一个客户端读取计数器的次数。"),
        interval: Span = shared::INTERVAL,
        /// The request timeout.
        timeout: Span = shared::TIMEOUT,
        heartbeat_interval: Span = time("heartbeat", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Heartbeat interval", "心跳间隔")
            .help("How often the leader sends a heartbeat.", "Leader 发送心跳的间隔。"),
        election: Span = time("election", Span::millis(1)..=DURATION_MAX, Span::millis(200))
            .named("Election timeout", "选举超时")
            .help(
                "The minimum time without hearing from a leader before a server starts an election.",
                "未收到 Leader 消息时，服务器发起选举前的最短等待时间。",
            )
            .source("two heartbeat intervals", "两个心跳间隔"),
        spread: Span = time("spread", Span::ZERO..=DURATION_MAX, Span::millis(100))
            .named("Election jitter", "选举超时抖动")
            .help(
                "The maximum random delay added to each election timeout, so that servers rarely start elections at the same time.",
                "每次选举超时额外增加的随机时间上限，用于避免多台服务器同时发起选举。",
            )
            .cited("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §3"),
        window: u32 = number("open-slots", 1..=1_000, 5)
            .named("Window (α)", "窗口大小（α）")
            .help(
                "The maximum number of in-flight slots. A membership change takes effect this many slots later.",
                "在途（尚未选定）槽位数的上限。成员变更在 α 个槽位之后生效。",
            )
            .cited("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §2.1 (WINDOW)"),
        reads: Reads = choice("reads")
            .named("Read mode", "读取方式")
            .help("How the leader avoids stale reads.", "Leader 如何避免读到旧值。")
            .cited("Chandra, Griesemer, Redstone 2007: Paxos Made Live, §5.2"),
        lease: Span = time("lease", Span::ZERO..=DURATION_MAX, Span::seconds(1))
            .named("Lease duration", "租约")
            .help(
                "For lease reads: how long followers refuse to elect another leader after a heartbeat. The leader treats its lease as valid for only 90% of this time.",
                "用于租约读：Follower 收到心跳后，在这段时间内不选举新 Leader。Leader 只使用租期的 90%。",
            )
            .cited("Chandra, Griesemer, Redstone 2007: Paxos Made Live, §5.2"),
        snapshot_every: u32 = number("snapshot", 0..=1_000_000, 100)
            .named("Snapshot interval", "快照间隔")
            .help(
                "Take a snapshot and compact the log after this many applied slots. 0 disables snapshots.",
                "每执行多少个槽位生成一次快照，并压缩日志；0 表示不生成快照。",
            )
            .cited("Chandra, Griesemer, Redstone 2007: Paxos Made Live, §5.5"),
        sessions: bool = unless("sessions", const { &[
            word("on", "on", "开启"),
            wrong("off", "off", "关闭", LINEARIZABLE),
        ] })
            .named("Client sessions", "客户端会话")
            .help(
                "Servers cache each client's last response, so a command is applied only once even if it is chosen twice.",
                "服务器缓存每个客户端最近的响应，重复选定的命令只执行一次。",
            )
            .cited("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex"),
        slow_disk: u8 = shared::slow_disk(SERVERS_MAX),
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// Formats a contiguous range of servers: `s2–s4`.
fn range(servers: NodeSet) -> String {
    let mut servers = nodes(servers);
    let first = servers.next().map_or("?", super::name);
    servers.last().map_or(first.to_owned(), |last| format!("{first}–{}", super::name(last)))
}

/// The read mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Reads {
    /// confirmed by a majority
    #[word("majority", "多数派确认")]
    Majority,
    /// lease read
    #[word("lease", "租约读")]
    Lease,
    /// through the log
    #[word("log", "日志读")]
    Log,
    /// local read
    #[mistake("local", "本地读", LINEARIZABLE)]
    Local,
}

/// A deliberate one-line bug in the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// ignore proposals returned in a Promise
    #[mistake("reports-ignored", "忽略 Promise 返回的提案", ONE_COMMAND)]
    ReportsIgnored,
    /// propose new commands before recovered ones
    #[mistake("new-commands-first", "先提议新命令，再恢复旧命令", ONE_COMMAND)]
    NewCommandsFirst,
    /// recover only from the new leader's own log
    #[mistake("own-report-only", "只根据本地日志恢复命令", ONE_COMMAND)]
    OwnReportOnly,
    /// prepare only the first undecided slot
    #[mistake("one-slot-prepared", "只对第一个未选定的槽位做 Prepare", ONE_COMMAND)]
    OneSlotPrepared,
    /// skip phase 1
    #[mistake("nothing-prepared", "跳过 Prepare 直接成为 Leader", ONE_COMMAND)]
    NothingPrepared,
    /// announce chosen slots without a proposal number
    #[mistake("notice-without-number", "收到选定通知时不校验编号", SAME_ORDER)]
    NoticeWithoutNumber,
    /// remain leader after promising a higher proposal number
    #[mistake("counts-itself-always", "已承诺更大编号仍不退位", ONE_COMMAND)]
    CountsItselfAlways,
    /// omit chosen slots from a Promise
    #[mistake("chosen-not-reported", "Promise 不报告已选定的槽位", ONE_COMMAND)]
    ChosenNotReported,
    /// lose promises on restart
    #[mistake("promise-forgotten", "重启后丢失承诺记录", ONE_COMMAND)]
    PromiseForgotten,
    /// lose accepted commands on restart
    #[mistake("accepted-forgotten", "重启后丢失已接受的命令", ONE_COMMAND)]
    AcceptedForgotten,
    /// reuse the proposal number after a restart
    #[mistake("old-number-kept", "重启后沿用旧编号", ONE_COMMAND)]
    OldNumberKept,
    /// apply a membership change immediately
    #[mistake("change-at-once", "成员变更立即生效", SAME_ORDER)]
    ChangeAtOnce,
    /// apply chosen slots out of order
    #[mistake("out-of-order", "不按槽位顺序执行", SAME_ORDER)]
    OutOfOrder,
    /// omit sessions from snapshots
    #[mistake("sessions-not-kept", "快照不含会话", LINEARIZABLE)]
    SessionsNotKept,
}

impl Settings {
    /// The initial configuration. Servers start at node 1.
    pub fn group(&self) -> NodeSet {
        numbered(1, self.members().into(), self.servers)
    }

    /// The size of the initial configuration.
    pub(crate) fn members(&self) -> u8 {
        if self.members_at_start == 0 { self.servers } else { self.members_at_start }
    }

    /// A command's label in the log: `c2:1` is the first command of Client 2.
    pub fn called(&self, command: Command) -> String {
        let Request { client, number } = match command {
            Command::Add(request) | Command::Read(request) => request,
            Command::Nothing => return "no-op".to_owned(),
            Command::Members(members) => return range(members),
        };
        // All clients but the first follow the servers in node order.
        let index = client.0.saturating_sub(self.servers);
        let writer = super::WRITERS.get(usize::from(index)).filter(|_| index < self.clients);
        format!("{}:{number}", writer.unwrap_or(&super::READER))
    }

    /// The part of a lease that the leader uses, leaving a margin for clock drift.
    pub fn lease_used(&self) -> Span {
        Span::micros(self.lease.as_micros() / 10 * 9)
    }

    /// A client's configuration.
    pub fn client(&self, name: &'static str, reads: bool) -> client::Setup {
        let scripted = if reads { self.queries } else { self.commands };
        client::Setup {
            name,
            reads,
            wanted: if self.is_sandbox { client::Setup::ON_DEMAND } else { scripted },
            servers: self.servers,
            first: self.first,
            begins: client::after_election(self.election, self.latency, self.fsync),
            interval: self.interval,
            timeout: self.timeout,
            again: self.heartbeat_interval,
        }
    }

    /// Why these settings are incompatible, if they are.
    pub fn conflict(&self) -> Option<Text> {
        let servers = self.servers;
        (self.first.max(self.slow_disk).max(self.members_at_start) > servers)
            .then(|| say!("There are only {servers} servers.", "只有 {servers} 台服务器。"))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "commands" | "interval" if self.is_sandbox => false,
            "interval" => self.commands > 1 || self.queries > 0,
            "lease" => self.reads == Reads::Lease,
            _ => true,
        }
    }
}
