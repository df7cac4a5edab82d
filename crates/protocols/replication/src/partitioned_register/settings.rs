//! Settings, node IDs and conflicts between settings.

use crate::components::register::properties::LINEARIZABLE;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "复制策略")
            .help("Which replicas a server must contact before it responds.", "服务器响应之前必须联系哪些副本。"),
        replicas: u8 = number("replicas", 2..=5, 3)
            .named("Servers", "服务器数量")
            .help("The cluster size, N.", "集群的节点数 N。")
            .source("the smallest cluster that tolerates one failure", "能容忍一台故障的最小集群"),
        quorums: Quorums = choice("quorums")
            .named("Quorums", "读写 Quorum")
            .help(
                "For the quorum strategies: how many replicas must respond to a write (W) and to a read (R). R + W > N for every option.", "多数派策略中，写（W）和读（R）各需等待几个副本响应。所有选项都满足 R + W > N。",
            ),
        lease: Span = time("lease", Span::millis(1)..=DURATION_MAX, Span::seconds(1))
            .named("Lease duration", "租约时长")
            .help(
                "How long a follower promises not to vote for another server. The leader uses only 90% of this time, to allow for clock drift.", "租约期内，Follower 不给其他节点投票。Leader 只使用租约时长的 90%，为时钟漂移留出余量。",
            ),
        clients: Clients = choice("clients")
            .named("Workload", "客户端负载")
            .help("Which requests the two clients send, and when.", "两个客户端发送的请求及发送时机。"),
        requests: u32 = number("requests", 1..=2_000, 40)
            .named("Request count", "请求数")
            .help(
                "For the random workload: the number of requests per client, sent 15 ms apart. A request is skipped if the previous one is still pending.", "随机读写时每个客户端发送的请求数。请求间隔为 15 ms；若上一个请求尚未返回，则跳过本次请求。",
            ),
        timeout: Span = time("timeout", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Client timeout", "客户端超时")
            .help("How long a client waits for a response.", "客户端等待响应的时长。"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY.help(
            "One-way latency between servers. Client-to-server latency is 1/20 of this.", "服务器之间的单程延迟。客户端到就近服务器的延迟是它的 1/20。",
        ),
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The replication strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// quorum with write-back (ABD)
    #[word("write-back", "多数派，读时回写（ABD）")]
    WriteBack,
    /// quorum, no write-back
    #[word("majority", "多数派，读时不回写")]
    Majority,
    /// single copy on Server 2
    #[word("one-copy", "单副本，在服务器 2")]
    OneCopy,
    /// single leader, follower reads
    #[word("leader", "单 Leader，Follower 可读")]
    Leader,
    /// leader lease
    #[word("lease", "Leader 租约")]
    Lease,
    /// multi-leader, last write wins
    #[word("last-write", "多主，最后写入者胜（LWW）")]
    LastWrite,
    /// multi-leader, keep siblings
    #[word("versions", "多主，保留并发版本")]
    Versions,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Quorums {
    /// majority reads and writes
    #[word("majority", "读写都需多数派")]
    Majority,
    /// write all, read one
    #[word("write-all", "写全部副本，读一个副本")]
    WriteAll,
    /// write one, read all
    #[word("read-all", "写一个副本，读全部副本")]
    ReadAll,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Clients {
    /// both clients read and write
    #[word("both-write", "两个客户端都读写")]
    BothWrite,
    /// two concurrent writes
    #[word("write-at-once", "两边并发写")]
    WriteAtOnce,
    /// two reads during a write
    #[word("read-meanwhile", "写入期间先后读两台服务器")]
    ReadMeanwhile,
    /// a write, then two reads
    #[word("read-later", "写入后再读两次")]
    ReadLater,
    /// two writes, a second apart
    #[word("write-later", "两次写入，间隔一秒")]
    WriteLater,
    /// random reads and writes
    #[word("load", "随机读写")]
    Load,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// versions have no writer ID
    #[mistake("no-writer", "版本号不带节点 ID", LINEARIZABLE)]
    NoWriter,
    /// quorum counts only reachable replicas
    #[mistake("reachable", "只按可达副本计算多数派", LINEARIZABLE)]
    Reachable,
    /// ACK before fsync
    #[mistake("early-answer", "刷盘前就返回 ACK", LINEARIZABLE)]
    EarlyAnswer,
    /// reads fall back to a cache
    #[mistake("cache", "达不到多数派时读缓存", LINEARIZABLE)]
    Cache,
    /// the leader reads without a lease
    #[mistake("no-lease", "Leader 处理读请求时不检查租约", LINEARIZABLE)]
    NoLease,
}

pub const C1: NodeId = NodeId(0);
pub const S1: NodeId = NodeId(1);
pub const S2: NodeId = NodeId(2);

pub fn server_name(server: NodeId) -> &'static str {
    ["s1", "s2", "s3", "s4", "s5"].get(server.index().wrapping_sub(1)).unwrap_or(&"")
}

/// The servers are numbered between the two clients, so that a partition is drawn as one line.
impl Settings {
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.replicas).map(NodeId)
    }

    /// All servers except `me`.
    pub fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers().filter(move |server| *server != me)
    }

    pub fn c2(&self) -> NodeId {
        NodeId(self.replicas + 1)
    }

    pub fn majority(&self) -> usize {
        usize::from(self.replicas) / 2 + 1
    }

    /// W: the number of replicas that must store a write.
    pub fn write_quorum(&self) -> usize {
        match self.quorums {
            Quorums::Majority => self.majority(),
            Quorums::WriteAll => self.replicas.into(),
            Quorums::ReadAll => 1,
        }
    }

    /// R: the number of replicas that a read must query.
    pub fn read_quorum(&self) -> usize {
        match self.quorums {
            Quorums::Majority => self.majority(),
            Quorums::WriteAll => 1,
            Quorums::ReadAll => self.replicas.into(),
        }
    }

    pub fn conflict(&self) -> Option<Text> {
        let has_quorums = matches!(self.strategy, Strategy::Majority | Strategy::WriteBack);
        match self.mistake {
            Mistake::NoLease if self.strategy != Strategy::Lease => {
                Some(Text::new("mistake=no-lease requires strategy=lease", "mistake=no-lease 需要 strategy=lease"))
            }
            Mistake::NoWriter | Mistake::Reachable | Mistake::EarlyAnswer | Mistake::Cache if !has_quorums => {
                Some(Text::new(
                    "this mistake requires strategy=write-back or strategy=majority",
                    "这个错误需要 strategy=write-back 或 strategy=majority",
                ))
            }
            _ => (self.quorums != Quorums::Majority && !has_quorums).then_some(Text::new(
                "other quorum sizes require strategy=write-back or strategy=majority",
                "修改 Quorum 大小需要 strategy=write-back 或 strategy=majority",
            )),
        }
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "clients" | "requests" if self.is_sandbox => false,
            "lease" => self.strategy == Strategy::Lease,
            "requests" => self.clients == Clients::Load,
            _ => true,
        }
    }
}
