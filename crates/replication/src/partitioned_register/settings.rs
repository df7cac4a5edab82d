//! The protocol's parameters, who is which node, and which values do not go together.

use faultline_components::register::properties::LINEARIZABLE;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

settings! {
    pub struct Settings {
        way: Way = choice("way")
            .named("Way", "复制方案")
            .help("Whom a server asks before it answers.", "服务器答复之前，要先问过谁。"),
        replicas: u8 = number("replicas", 2..=5, 3)
            .named("Servers", "服务器数量")
            .help("How many servers there are.", "一共有几台服务器。")
            .source("the smallest number with a majority that is not everybody", "多数派不等于全体的最小数量"),
        quorums: Quorums = choice("quorums")
            .named("Quorums", "读写法定人数")
            .help(
                "In the two majority ways: how many copies a write and a read wait for. Always R + W > N.",
                "两种多数派方案中，写和读各要等几个副本。都满足 R + W > N。",
            ),
        lease: Span = time("lease", Span::millis(1)..=Span::seconds(60), Span::seconds(1))
            .named("Lease", "租约时长")
            .help(
                "For so long a follower votes for nobody else. The leader relies on nine tenths of it.",
                "在这段时间里，从库不给别人投票。主库只用其中的九成。",
            ),
        clients: Clients = choice("clients")
            .named("The clients", "客户端行为")
            .help("What c1 and c2 ask, and when.", "c1 和 c2 在什么时候发什么请求。"),
        requests: u32 = number("requests", 1..=400, 40)
            .named("Requests", "请求数")
            .help(
                "Under load: each client has so many turns, 15 ms apart, and skips those in which it still waits.",
                "持续读写时，每个客户端有这么多轮，每轮 15 ms；还在等答复就跳过这一轮。",
            ),
        timeout: Span = time("timeout", Span::millis(1)..=Span::seconds(60), Span::millis(100))
            .named("Time-out", "请求超时")
            .help("How long a client waits for an answer.", "客户端等答复的时长。"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY.help(
            "One way between two servers. A client reaches its own server in a twentieth of that.",
            "两台服务器之间的单程时间。客户端到身边的服务器只需它的二十分之一。",
        ),
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Way {
    /// majority, reads write back (ABD)
    #[word("write-back", "多数派，读时回写（ABD）")]
    WriteBack,
    /// majority without write-back
    #[word("majority", "多数派，读时不回写")]
    Majority,
    /// one copy, at s2
    #[word("one-copy", "只有一份，在 s2")]
    OneCopy,
    /// leader s2, copies answer reads
    #[word("leader", "s2 为主库，从库可读")]
    Leader,
    /// leader s1, with a lease
    #[word("lease", "s1 为主库，带租约")]
    Lease,
    /// all answer, the last write wins
    #[word("last-write", "各自答复，最后写入者胜")]
    LastWrite,
    /// all answer, versions are kept
    #[word("versions", "各自答复，保留并发版本")]
    Versions,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Quorums {
    /// a majority for both
    #[word("majority", "读写都要多数派")]
    Majority,
    /// write to all, read from one
    #[word("write-all", "写全部，读一个")]
    WriteAll,
    /// write to one, read from all
    #[word("read-all", "写一个，读全部")]
    ReadAll,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Clients {
    /// both write and read
    #[word("both-write", "两边都读写")]
    BothWrite,
    /// both write at the same instant
    #[word("write-at-once", "两边同时写")]
    WriteAtOnce,
    /// c1 writes; c2 reads at two servers meanwhile
    #[word("read-meanwhile", "c1 写入期间，c2 先后读两台")]
    ReadMeanwhile,
    /// c1 writes; c2 reads twice, later
    #[word("read-later", "c1 写入，c2 稍后读两次")]
    ReadLater,
    /// c1 writes; c2 writes a second later
    #[word("write-later", "c1 写入，一秒后 c2 写入")]
    WriteLater,
    /// a load of reads and writes
    #[word("load", "持续读写")]
    Load,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// a tag without the writer's name
    #[mistake("no-writer", "版本号不带写入者", LINEARIZABLE)]
    NoWriter,
    /// a majority of those that can be reached
    #[mistake("reachable", "只在连得上的副本里凑多数", LINEARIZABLE)]
    Reachable,
    /// “stored” is sent before the fsync
    #[mistake("early-answer", "没落盘就确认", LINEARIZABLE)]
    EarlyAnswer,
    /// a read falls back on a cached value
    #[mistake("cache", "读不到多数派就返回缓存", LINEARIZABLE)]
    Cache,
    /// the leader reads without a lease
    #[mistake("no-lease", "主库不看租约就答复读", LINEARIZABLE)]
    NoLease,
}

pub const C1: NodeId = NodeId(0);
pub const S1: NodeId = NodeId(1);
pub const S2: NodeId = NodeId(2);

pub fn server_name(server: NodeId) -> &'static str {
    ["s1", "s2", "s3", "s4", "s5"].get(server.index().wrapping_sub(1)).unwrap_or(&"")
}

/// The servers stand between the two clients, so that a cut is one line in the picture.
impl Settings {
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.replicas).map(NodeId)
    }

    /// The servers but this one.
    pub fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers().filter(move |server| *server != me)
    }

    pub fn c2(&self) -> NodeId {
        NodeId(self.replicas + 1)
    }

    pub fn majority(&self) -> usize {
        usize::from(self.replicas) / 2 + 1
    }

    /// W: how many copies must have a version.
    pub fn write_quorum(&self) -> usize {
        match self.quorums {
            Quorums::Majority => self.majority(),
            Quorums::WriteAll => self.replicas.into(),
            Quorums::ReadAll => 1,
        }
    }

    /// R: how many copies must be asked.
    pub fn read_quorum(&self) -> usize {
        match self.quorums {
            Quorums::Majority => self.majority(),
            Quorums::WriteAll => 1,
            Quorums::ReadAll => self.replicas.into(),
        }
    }

    pub fn conflict(&self) -> Option<Text> {
        let has_quorums = matches!(self.way, Way::Majority | Way::WriteBack);
        match self.mistake {
            Mistake::NoLease if self.way != Way::Lease => {
                Some(Text::new("mistake=no-lease needs way=lease", "mistake=no-lease 需要 way=lease"))
            }
            Mistake::NoWriter | Mistake::Reachable | Mistake::EarlyAnswer | Mistake::Cache if !has_quorums => {
                Some(Text::new(
                    "this mistake needs way=write-back or way=majority",
                    "这个错误需要 way=write-back 或 way=majority",
                ))
            }
            _ => (self.quorums != Quorums::Majority && !has_quorums).then_some(Text::new(
                "other quorums need way=write-back or way=majority",
                "改法定人数需要 way=write-back 或 way=majority",
            )),
        }
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "lease" => self.way == Way::Lease,
            "requests" => self.clients == Clients::Load,
            _ => true,
        }
    }
}
