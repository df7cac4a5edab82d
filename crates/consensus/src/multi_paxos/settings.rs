//! The protocol's parameters, its deliberate mistakes, and who takes part.

use super::log::Command;
use super::properties::{LINEARIZABLE, ONE_COMMAND, SAME_ORDER};
use faultline_components::consensus::voters::{nodes, numbered};
use faultline_components::consensus::{Request, client, parameters as shared};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

/// The most servers, and the most clients that add.
pub const SERVERS_MAX: u8 = 5;
pub const CLIENTS_MAX: u8 = 3;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        servers: u8 = number("servers", 3..=SERVERS_MAX as u32, 3)
            .named("Servers", "服务器数量")
            .help(
                "How many servers have the log. A majority must agree; four survive no more crashes than three.",
                "有几台服务器保存日志。多数派同意才算数；四台能容忍的宕机数并不比三台多。",
            )
            .source("the smallest group that survives a crash", "能容忍一台宕机的最小规模"),
        first: u8 = number("candidate", 0..=SERVERS_MAX as u32, 1)
            .named("First candidate", "首个候选者")
            .help(
                "Which server's time-out ends first at the start, so that it will lead; 0 leaves it to chance.",
                "启动后哪台服务器最先超时，从而成为领导者；0 表示随机。",
            ),
        members_at_start: u8 = shared::members(SERVERS_MAX),
        clients: u8 = number("clients", 1..=CLIENTS_MAX as u32, 1)
            .named("Clients that add", "加一的客户端")
            .help("How many clients add to the counter, all at the same time.", "有几个客户端同时给计数器加一。"),
        commands: u32 = number("commands", 0..=10_000, 3)
            .named("Additions", "加一次数")
            .help("How often each of them adds one to the counter.", "每个客户端给计数器加一的次数。"),
        queries: u32 = number("queries", 0..=10_000, 0)
            .named("Reads", "读取次数")
            .help("How often another client reads the counter.", "另一个客户端读取计数器的次数。"),
        interval: Span = shared::INTERVAL,
        patience: Span = shared::PATIENCE,
        beat: Span = time("heartbeat", Span::millis(1)..=Span::seconds(60), Span::millis(100))
            .named("Heartbeat", "心跳间隔")
            .help("How often a leader shows that it is there.", "领导者多久发一次心跳。"),
        election: Span = time("election", Span::millis(1)..=Span::seconds(60), Span::millis(200))
            .named("Election time-out", "选举超时")
            .help(
                "How long a server waits for a leader, at the least, before it asks to lead.",
                "服务器至少等多久没有领导者的消息，才会自己参选。",
            )
            .source("two heartbeats", "两次心跳"),
        spread: Span = time("spread", Span::ZERO..=Span::seconds(60), Span::millis(100))
            .named("Random part", "随机部分")
            .help(
                "Up to so much longer, drawn anew each time: so two servers rarely ask to lead at once.",
                "在此基础上每次随机增加的上限：这样很少有两台服务器同时参选。",
            )
            .cited("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §3"),
        window: u32 = number("open-slots", 1..=1_000, 5)
            .named("Open slots", "未定槽位上限")
            .help(
                "How many slots a leader may fill before the first of them is chosen. A change of members counts so many slots later.",
                "第一个槽位选定之前，领导者最多可以继续填几个槽位。成员变更也要过这么多个槽位才生效。",
            )
            .cited("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §2.1 (WINDOW)"),
        reads: Reads = choice("reads")
            .named("Reads", "读取方式")
            .help("How a leader makes sure that what it answers is current.", "领导者怎样保证读到的是最新值。")
            .cited("Chandra, Griesemer, Redstone 2007: Paxos Made Live, §5.2"),
        lease: Span = time("lease", Span::ZERO..=Span::seconds(60), Span::seconds(1))
            .named("Lease", "租约")
            .help(
                "How long after a heartbeat servers let nobody else lead, if reads need it. The leader counts a tenth less.",
                "收到心跳后多久之内不让别人当领导者（仅用于凭租约读取）。领导者自己少算一成。",
            )
            .cited("Chandra, Griesemer, Redstone 2007: Paxos Made Live, §5.2"),
        snapshot_every: u32 = number("snapshot", 0..=1_000_000, 100)
            .named("Snapshot after", "快照间隔")
            .help(
                "After how many slots a server keeps its state instead of them; 0 is never.",
                "每执行多少个槽位就做一次快照并清理日志；0 表示从不。",
            )
            .cited("Chandra, Griesemer, Redstone 2007: Paxos Made Live, §5.5"),
        sessions: bool = unless("sessions", const { &[
            word("on", "on", "开启"),
            wrong("off", "off", "关闭", LINEARIZABLE),
        ] })
            .named("Sessions", "客户端会话")
            .help(
                "The servers remember what each client was told, so that a command that is chosen twice counts once.",
                "服务器记住给每个客户端的答复，重复选定的命令只算一次。",
            )
            .cited("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex"),
        slow_disk: u8 = shared::slow_disk(SERVERS_MAX),
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// Some servers, which stand side by side: `s2–s4`.
fn range(servers: NodeSet) -> String {
    let mut servers = nodes(servers);
    let first = servers.next().map_or("?", super::name);
    servers.last().map_or(first.to_owned(), |last| format!("{first}–{}", super::name(last)))
}

/// How a leader answers reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Reads {
    /// ask a majority
    #[word("majority", "问过多数派")]
    Majority,
    /// under a lease
    #[word("lease", "凭租约")]
    Lease,
    /// through the log
    #[word("log", "写入日志")]
    Log,
    /// at once
    #[mistake("local", "直接读本地", LINEARIZABLE)]
    Local,
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// ignore what promises report
    #[mistake("reports-ignored", "不理会承诺中的报告", ONE_COMMAND)]
    ReportsIgnored,
    /// put new commands before reported ones
    #[mistake("new-commands-first", "新命令排在报告的命令之前", ONE_COMMAND)]
    NewCommandsFirst,
    /// take over only what the new leader has itself
    #[mistake("own-report-only", "只采用自己接受过的命令", ONE_COMMAND)]
    OwnReportOnly,
    /// prepare only the first open slot
    #[mistake("one-slot-prepared", "只准备第一个未定槽位", ONE_COMMAND)]
    OneSlotPrepared,
    /// lead without asking for promises
    #[mistake("nothing-prepared", "不经准备就当领导者", ONE_COMMAND)]
    NothingPrepared,
    /// announce slots without their numbers
    #[mistake("notice-without-number", "通知选定时不看编号", SAME_ORDER)]
    NoticeWithoutNumber,
    /// lead on after promising a higher number
    #[mistake("counts-itself-always", "已承诺更大编号仍继续领导", ONE_COMMAND)]
    CountsItselfAlways,
    /// leave chosen slots out of the report
    #[mistake("chosen-not-reported", "不报告已选定的槽位", ONE_COMMAND)]
    ChosenNotReported,
    /// forget promises at a restart
    #[mistake("promise-forgotten", "重启后忘记承诺", ONE_COMMAND)]
    PromiseForgotten,
    /// forget accepted commands at a restart
    #[mistake("accepted-forgotten", "重启后忘记已接受的命令", ONE_COMMAND)]
    AcceptedForgotten,
    /// lead on with the old number after a restart
    #[mistake("old-number-kept", "重启后沿用旧编号", ONE_COMMAND)]
    OldNumberKept,
    /// let a change of members count at once
    #[mistake("change-at-once", "成员变更立即生效", SAME_ORDER)]
    ChangeAtOnce,
    /// carry out chosen slots in any order
    #[mistake("out-of-order", "不按槽位顺序执行", SAME_ORDER)]
    OutOfOrder,
    /// leave sessions out of snapshots
    #[mistake("sessions-not-kept", "快照不含会话", LINEARIZABLE)]
    SessionsNotKept,
}

impl Settings {
    /// Who decides at the start: the nodes from 1 on.
    pub fn group(&self) -> NodeSet {
        let members = if self.members_at_start == 0 { self.servers } else { self.members_at_start };
        numbered(1, members.into(), self.servers)
    }

    /// A command, as short as it stands in a slot: `c2:1` is the first of c2.
    pub fn called(&self, command: Command) -> String {
        let Request { client, number } = match command {
            Command::Add(request) | Command::Read(request) => request,
            Command::Nothing => return "no-op".to_owned(),
            Command::Members(members) => return range(members),
        };
        // All but the first client stand behind the servers.
        let place = client.0.saturating_sub(self.servers);
        let adder = super::ADDERS.get(usize::from(place)).filter(|_| place < self.clients);
        format!("{}:{number}", adder.unwrap_or(&super::READER))
    }

    /// How much of a lease its leader uses: the clocks of the others may run faster.
    pub fn lease_used(&self) -> Span {
        Span::micros(self.lease.as_micros() / 10 * 9)
    }

    /// What a client is told.
    pub fn client(&self, name: &'static str, reads: bool) -> client::Setup {
        client::Setup {
            name,
            reads,
            wanted: if reads { self.queries } else { self.commands },
            servers: self.servers,
            first: self.first,
            begins: client::after_election(self.election, self.latency, self.fsync),
            interval: self.interval,
            patience: self.patience,
            again: self.beat,
        }
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        let servers = self.servers;
        (self.first.max(self.slow_disk).max(self.members_at_start) > servers)
            .then(|| say!("There are {servers} servers only.", "只有 {servers} 台服务器。"))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "interval" => self.commands > 1 || self.queries > 0,
            "lease" => self.reads == Reads::Lease,
            _ => true,
        }
    }
}
