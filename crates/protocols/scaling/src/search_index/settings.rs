//! Settings, node layout and validation.

use super::plans::Plan;
use super::properties::property;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "同步方案")
            .help("How a change gets from the database into the index.", "数据库的变更怎样进入索引。"),
        plan: Plan = choice("plan")
            .named("Workload", "业务操作")
            .help("The application's operations, followed by a final search.", "应用执行的操作，最后会再搜索一次。"),
        products: u8 = number("products", 1..=50, 1)
            .named("Products", "商品数量")
            .help("The initial number of products, all in one category.", "初始商品数量，均属于同一分类。"),
        versions: Versions = choice("versions")
            .named("Versioning", "版本控制")
            .help(
                "Whether a write carries its row's version, and how the index checks it.",
                "写索引时是否携带行版本号，以及索引如何校验。",
            )
            .cited("Elasticsearch Index API: version_type"),
        refresh: Refresh = choice("refresh")
            .named("Refresh", "刷新方式")
            .help("When a write becomes searchable.", "写入的内容什么时候能搜到。")
            .cited("Elasticsearch refresh parameter"),
        refresh_interval: Span = time("refresh-interval", Span::millis(100)..=DURATION_MAX, Span::seconds(1))
            .named("Refresh interval", "刷新间隔")
            .help("The time between periodic refreshes.", "两次定时刷新之间的时间。")
            .cited("Elasticsearch index settings: index.refresh_interval"),
        lists_rows: bool = either("list", const { &[
            word("documents", "the index's documents", "索引里的文档"),
            word("rows", "database rows, looked up by ID", "按搜到的 ID 回表查询"),
        ] })
            .named("Result source", "列表数据来源")
            .help("Where the application reads the displayed results from.", "应用展示搜索结果时使用的数据源。"),
        lag: Span = time("lag", Span::millis(1)..=DURATION_MAX, Span::millis(50))
            .named("Replication lag", "同步延迟")
            .help("How long a commit takes to reach the indexer.", "事务提交后，变更多久才到达同步程序。"),
        workers: u8 = number("workers", 1..=4, 1)
            .named("Workers", "同步线程数")
            .help(
                "How many changes the indexer sends concurrently, even for the same row.",
                "同步程序发送变更的并发数。同一行的多次变更也可能并发发送。",
            ),
        marks_deleted: bool = either("removal", const { &[
            word("delete", "hard delete", "物理删除文档"),
            word("mark", "soft delete", "逻辑删除，只打标记"),
        ] })
            .named("Delete mode", "删除方式")
            .help("A soft-deleted document is kept, but filtered out of searches.", "打了标记的文档仍然保留，搜索时过滤掉。"),
        gc_deletes: Span = time("gc-deletes", Span::seconds(1)..=DURATION_MAX, Span::seconds(60))
            .named("Tombstone retention", "墓碑保留时间")
            .help("How long the index keeps a deleted document's version.", "文档删除后，它的版本号保留多久。")
            .cited("Elasticsearch Delete API: index.gc_deletes"),
        replicas: u8 = number("replicas", 0..=1, 0)
            .named("Replicas", "副本数")
            .help("With a replica, a master tracks the in-sync set.", "启用副本后，由主节点维护同步副本集合（in-sync set）。")
            .source("Elasticsearch defaults to 1; 0 keeps the diagram small", "Elasticsearch 默认为 1，这里取 0，让图更简洁"),
        syncs_later: bool = either("translog", const { &[
            word("request", "request: before every response", "request：每次响应之前"),
            word("async", "async: every 5 s", "async：每 5 秒一次"),
        ] })
            .named("Translog fsync", "translog 落盘时机")
            .help("Writes that are not fsynced are lost on power loss.", "还没落盘的写入，断电就会丢失。")
            .cited("Elasticsearch translog settings: index.translog.durability"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The strategy for keeping the index in sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// CDC: an indexer reads the binlog
    #[word("log", "订阅 binlog（Canal）")]
    Log,
    /// an indexer reads from a transactional outbox
    #[word("outbox", "本地消息表（outbox）")]
    Outbox,
    /// dual writes: database, then index
    #[word("two-writes", "双写：先数据库，后索引")]
    TwoWrites,
    /// dual writes: index, then database
    #[mistake("index-first", "双写：先索引，后数据库", property::COMMITTED)]
    IndexFirst,
}

impl Strategy {
    pub fn has_follower(self) -> bool {
        matches!(self, Strategy::Log | Strategy::Outbox)
    }
}

/// The `version_type` of index writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Versions {
    /// external: higher version only
    #[word("external", "external：版本号必须更大")]
    External,
    /// external_gte: higher or equal version
    #[word("external-gte", "external_gte：允许版本号相等")]
    ExternalGte,
    /// none: last write wins
    #[word("none", "不带版本号：后到的覆盖先到的")]
    None,
}

/// When a write becomes searchable, and whether its response waits for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Refresh {
    /// periodic; the response doesn't wait
    #[word("interval", "定时刷新，写入不等待刷新")]
    Interval,
    /// wait_for: respond after the next refresh
    #[word("wait-for", "wait_for：等下一次刷新后再返回")]
    WaitFor,
    /// true: every write forces a refresh
    #[word("true", "true：每次写入都强制刷新")]
    Forced,
    /// no periodic refresh (interval −1)
    #[word("off", "关闭定时刷新（间隔为 −1）")]
    Off,
}

/// A deliberately injected bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// the version is updated_at, in seconds
    #[mistake("seconds", "用秒级的 updated_at 当版本号", property::FRESH)]
    Seconds,
    /// the indexer treats a conflict as a failure
    #[mistake("conflict-fails", "同步程序把版本冲突当成失败", property::FRESH)]
    ConflictFails,
    /// deletes carry no version
    #[mistake("bare-delete", "删除时不带版本号", property::FRESH)]
    BareDelete,
    /// only the changed fields are sent
    #[mistake("partial", "只发送变化的字段", property::FRESH)]
    Partial,
    /// the primary removes its replica without asking the master
    #[mistake("alone", "主分片绕过主节点剔除副本", property::KEPT)]
    Alone,
}

/// The first node.
pub const APPLICATION: NodeId = NodeId(0);
/// The second node, followed by the indexer, the primary, the replica and the master, where present.
pub const DATABASE: NodeId = NodeId(1);

impl Settings {
    /// The node of a shard copy. Index 0 is the initial primary.
    pub fn copy(&self, index: u8) -> NodeId {
        NodeId(2 + u8::from(self.strategy.has_follower()) + index)
    }

    pub fn master(&self) -> NodeId {
        self.copy(2)
    }

    /// A generous allowance for one step's messages and fsyncs.
    fn slack(&self) -> Span {
        (self.latency + self.fsync).times(10)
    }

    /// How long the primary waits for its replica.
    pub fn replica_timeout(&self) -> Span {
        Span::millis(500) + self.slack()
    }

    /// How long a writer waits for the index.
    pub fn write_timeout(&self) -> Span {
        let refresh = if self.refresh == Refresh::WaitFor { self.refresh_interval } else { Span::ZERO };
        Span::seconds(1) + self.slack() + refresh
    }

    /// The time within which a commit should be searchable.
    pub fn lag_allowed(&self) -> Span {
        let lag = if self.strategy.has_follower() { self.lag } else { Span::ZERO };
        self.refresh_interval + lag + self.slack()
    }

    pub fn conflict(&self) -> Option<Text> {
        if self.is_sandbox && self.plan != Plan::Change {
            return Some(Text::new("a sandbox needs plan=change", "沙盒要求 plan=change"));
        }

        (self.syncs_later && self.replicas > 0).then_some(Text::new(
            "translog=async is modelled only for replicas=0",
            "translog=async 仅支持在 replicas=0 时模拟",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "lag" | "workers" => self.strategy.has_follower(),
            _ => true,
        }
    }
}
