//! Parameters and the key's preference list.

use super::delays::Delays;
use super::plans::{Clients, JOINED};
use super::properties::property;
use crate::components::register::properties::LINEARIZABLE;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

const DYNAMO: (&str, &str) = ("DeCandia 2007, §6: (N, R, W) = (3, 2, 2)", "DeCandia 2007, §6：(N, R, W) = (3, 2, 2)");

/// Longer histories are neither drawn nor checked for linearizability and lost writes: the cost is quadratic.
const SHORT_HISTORY_MAX: u32 = 200;

settings! {
    pub struct Settings {
        n: u8 = number("n", 1..=6, 3)
            .named("N: replicas", "N：副本数")
            .help(
                "The replication factor. Every write is sent to all N replicas.",
                "副本因子。每次写入都发给全部 N 个副本。",
            )
            .source(DYNAMO.0, DYNAMO.1),
        w: u8 = number("w", 1..=6, 2)
            .named("W: write quorum", "W：写确认数")
            .help("How many nodes must persist a write before it succeeds.", "写入需要在多少个节点上落盘才算成功。")
            .source(DYNAMO.0, DYNAMO.1),
        r: u8 = number("r", 1..=6, 2)
            .named("R: read quorum", "R：读副本数")
            .help("How many responses a read waits for and merges.", "读请求需要等待并合并的响应数。")
            .source(DYNAMO.0, DYNAMO.1),
        clients: Clients = choice("clients")
            .named("Workload", "客户端行为")
            .help("The requests that the clients send.", "客户端发出哪些请求。"),
        wait: Span = time("wait", Span::ZERO..=DURATION_MAX, Span::millis(10))
            .named("Delay (t)", "间隔 t")
            .help(
                "The delay between client operations, for example between a write being acknowledged and the next read.",
                "客户端相邻两次操作的间隔，例如从写入确认到下一次读取的时间。",
            ),
        requests: u32 = number("requests", 1..=10_000, 40)
            .named("Request count", "请求数")
            .help(
                "For looping workloads: the number of write-then-read pairs, or of 15 ms intervals of random requests.",
                "仅用于循环执行的负载，表示“先写后读”的轮数，或随机读写的时间片数（每片 15 ms）。",
            ),
        is_sloppy: bool = either("quorum", const { &[
            word("strict", "strict", "严格"),
            word("sloppy", "sloppy", "宽松（sloppy）"),
        ] })
            .named("Quorum", "Quorum 类型")
            .help(
                "With a sloppy quorum, fallback nodes replace unresponsive replicas and count towards R and W.",
                "宽松 Quorum：副本无响应时由备用节点代替，并计入 R 和 W。",
            )
            .source(
                "Cassandra uses strict quorums; for sloppy quorums, see DeCandia 2007, §4.6",
                "Cassandra 使用严格 Quorum；宽松 Quorum 见 DeCandia 2007, §4.6",
            ),
        others: u8 = number("others", 0..=3, 0)
            .named("Non-replica nodes", "其他节点数")
            .help(
                "Nodes that hold no replica of this key. They can act as coordinators or fallback nodes.",
                "不保存这个键的节点，可作为协调节点或备用节点。",
            ),
        keeps_siblings: bool = either("conflicts", const { &[
            word("last-write", "last write wins (LWW)", "最后写入者胜（LWW）"),
            word("siblings", "keep siblings", "保留并发版本（siblings）"),
        ] })
            .named("Conflict resolution", "冲突处理")
            .help(
                "Timestamps keep one version. Version vectors keep all concurrent versions.",
                "按时间戳只保留一个版本，或按版本向量保留所有并发版本。",
            )
            .source(
                "Cassandra's Cells.java; siblings: DeCandia 2007, §4.4",
                "Cassandra 的 Cells.java；并发版本见 DeCandia 2007, §4.4",
            ),
        read_repair: ReadRepair = choice("read-repair")
            .named("Read repair", "读修复")
            .help("Whether a read repairs stale replicas, and whether it does so before or after responding.", "读请求发现副本落后时，何时把最新值写回该副本。")
            .source("Cassandra read repair: BLOCKING is the default", "Cassandra read repair：默认为 BLOCKING"),
        hint_window: Span = time("hint-window", Span::ZERO..=DURATION_MAX, Span::seconds(10))
            .named("Hint window", "hint 窗口")
            .help(
                "A coordinator stops storing hints for a replica that has been down this long. 0 disables hints.",
                "副本失联超过这个时长，协调节点就不再为它新增 hint。设为 0 即关闭。",
            )
            .source(
                "Cassandra hints: max_hint_window is 3 hours, shortened here",
                "Cassandra hints：max_hint_window 默认 3 小时，这里缩短了",
            ),
        gc_grace: Span = time("gc-grace", Span::ZERO..=DURATION_MAX, Span::seconds(20))
            .named("Tombstone grace period", "墓碑保留期")
            .help("Tombstones are purged after this time. Hints expire at the same age.", "墓碑的保留时长，到期即清除。hint 的有效期与之相同。")
            .source(
                "Cassandra repair: gc_grace_seconds is 10 days, shortened here",
                "Cassandra repair：gc_grace_seconds 默认 10 天，这里缩短了",
            ),
        repair_every: Span = time("repair-every", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Repair interval", "反熵修复周期")
            .help(
                "Replica 1 runs an anti-entropy repair at this interval. 0 means manual repair only.",
                "副本 1 定期比对所有副本。设为 0 则只能手动触发。",
            )
            .source("Cassandra repair: started by an operator", "Cassandra repair：需要运维人员发起"),
        not_found_counts: bool = unless("not-found", const { &[
            word("counts", "counts towards R", "计入 R"),
            word("waits", "waits for other replicas", "继续等其他副本"),
        ] })
            .named("“Not found” response", "空响应的处理")
            .help("Whether an empty response counts towards R.", "空响应是否计入 R。")
            .source("Riak KV: notfound_ok is true by default", "Riak KV：notfound_ok 默认为 true"),
        timeout: Span = time("timeout", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Request timeout", "请求超时")
            .help(
                "The client's timeout. A coordinator waits 40% of this time for replicas, then another 40% for fallback nodes.",
                "客户端的超时时间。协调节点先用 40% 的时间等待副本，再用 40% 等待备用节点。",
            ),
        delays: Delays = choice("delays")
            .named("Measured latencies", "实测延迟")
            .help(
                "Replaces network and disk latency with distributions fitted to production data.",
                "用生产环境拟合出的延迟分布，取代网络延迟和刷盘时间。",
            )
            .cited("Bailis 2012"),
        distance: Span = time("distance", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Cross-DC latency", "跨机房延迟")
            .help(
                "One-way latency to a second data centre with half of the replicas. 0 means one data centre.",
                "到第二个机房的单程延迟，一半副本位于该机房。0 表示只有一个机房。",
            ),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum ReadRepair {
    /// blocking
    #[word("before", "阻塞（返回前）")]
    Before,
    /// asynchronous
    #[word("after", "异步（返回后）")]
    After,
    /// off
    #[word("none", "不修复")]
    None,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// a write is sent to W replicas only
    #[mistake("only-w", "写入只发给 W 个副本", property::FRESH)]
    OnlyW,
    /// a hint gets a new timestamp
    #[mistake("restamped-hint", "补发 hint 时换了时间戳", property::FRESH)]
    RestampedHint,
    /// a delete does not keep a tombstone
    #[mistake("no-tombstone", "删除后不保留墓碑", property::STAYS_DELETED)]
    NoTombstone,
    /// a read returns only the first sibling
    #[mistake("first-sibling", "并发版本只取第一个", property::KEPT)]
    FirstSibling,
    /// repair compares only timestamps
    #[mistake("timestamp-digest", "比对副本时只看时间戳", LINEARIZABLE)]
    TimestampDigest,
    /// W is not raised while a node joins
    #[mistake("pending-ignored", "节点加入期间不增加 W", property::FRESH)]
    PendingIgnored,
}

impl Settings {
    pub(super) fn conflict(&self) -> Option<Text> {
        // The other workloads change what the properties mean.
        if self.is_sandbox && !matches!(self.clients, Clients::WriteRead | Clients::TwoWriters) {
            return Some(Text::new(
                "a sandbox requires clients=write-read or clients=two-writers",
                "沙盒需要 clients=write-read 或 clients=two-writers",
            ));
        }

        let Settings { n, r, w, .. } = self;
        (r.max(w) > n)
            .then(|| say!("R = {r} and W = {w} must not exceed N = {n}", "R = {r} 和 W = {w} 都不能大于 N = {n}"))
    }

    /// The number of servers. Two workloads need a non-replica: to join, or to be equidistant from all replicas.
    pub fn servers(&self) -> u8 {
        self.n + self.others.max(matches!(self.clients, Clients::Join | Clients::Staleness).into())
    }

    /// The server at this zero-based index of the key's preference list.
    pub fn server(&self, index: u8) -> NodeId {
        NodeId(self.clients.count() + index)
    }

    /// The whole preference list.
    pub fn all_servers(&self) -> impl Iterator<Item = NodeId> {
        (0..self.servers()).map(|index| self.server(index))
    }

    /// The key's N replicas at that time.
    pub fn replicas(&self, now: LocalTime) -> Vec<NodeId> {
        let has_joined = self.clients == Clients::Join && self.pending(now).is_none();
        let last = if has_joined { self.n } else { self.n - 1 };
        (0..self.n - 1).chain([last]).map(|index| self.server(index)).collect()
    }

    /// The pending replica, which receives writes but serves no reads yet.
    pub fn pending(&self, now: LocalTime) -> Option<NodeId> {
        (self.clients == Clients::Join && now.as_micros() < JOINED.as_micros()).then(|| self.server(self.n))
    }

    /// Whether the server at this index is in the second data centre, which has the later half of the replicas.
    pub(super) fn is_far(&self, index: u8) -> bool {
        (self.n.div_ceil(2)..self.n).contains(&index)
    }

    /// The coordinator's timeout. Two of them fit within the client's.
    pub fn replica_timeout(&self) -> Span {
        Span::micros(self.timeout.as_micros() * 2 / 5)
    }

    pub(super) fn has_short_history(&self) -> bool {
        self.requests <= SHORT_HISTORY_MAX || !matches!(self.clients, Clients::Staleness | Clients::Load)
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "wait" => !self.is_sandbox && self.clients != Clients::Load,
            "requests" => matches!(self.clients, Clients::Staleness | Clients::Load),
            "latency" | "fsync" => self.delays == Delays::Plain,
            "latency-model" => self.delays == Delays::Plain || self.distance > Span::ZERO,
            _ => true,
        }
    }
}
