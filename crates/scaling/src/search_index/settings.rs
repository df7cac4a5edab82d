//! The protocol's parameters, who is which node, and which values do not go together.

use super::plans::Plan;
use super::properties::claim;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

settings! {
    pub struct Settings {
        way: Way = choice("way")
            .named("Way", "同步方案")
            .help("How a change gets from the database into the index.", "数据库的变更怎样进入索引。"),
        plan: Plan = choice("plan")
            .named("The application", "业务操作")
            .help("What it does. At the end it searches once more.", "应用做什么。最后它还会搜索一次。"),
        products: u8 = number("products", 1..=50, 1)
            .named("Products", "商品数量")
            .help("How many there are at first, all in one category.", "一开始有多少件商品，都属于同一个分类。"),
        versions: Versions = choice("versions")
            .named("Versions", "版本控制")
            .help(
                "Whether a write brings its row's version, and what the index asks of it.",
                "写索引时是否带上行版本号，索引对它有什么要求。",
            )
            .cited("Elasticsearch Index API: version_type"),
        refresh: Refresh = choice("refresh")
            .named("Refresh", "刷新方式")
            .help("When searches begin to see a write.", "写入的内容什么时候能搜到。")
            .cited("Elasticsearch refresh parameter"),
        refresh_interval: Span = time("refresh-interval", Span::millis(100)..=Span::seconds(3_600), Span::seconds(1))
            .named("Refresh interval", "刷新间隔")
            .help("The time from one periodic refresh to the next.", "两次定时刷新之间的时间。")
            .cited("Elasticsearch index settings: index.refresh_interval"),
        lists_rows: bool = either("list", const { &[
            word("documents", "the index's documents", "索引里的文档"),
            word("rows", "the database's rows for the ids found", "按搜到的 ID 回表查询"),
        ] })
            .named("The list shows", "列表数据来自")
            .help("What the application shows as the result of a search.", "应用拿什么当作搜索结果来展示。"),
        lag: Span = time("lag", Span::millis(1)..=Span::seconds(10), Span::millis(50))
            .named("Lag of the follower", "同步延迟")
            .help("How long a commit takes to reach the follower.", "事务提交后多久到达同步程序。"),
        workers: u8 = number("workers", 1..=4, 1)
            .named("Workers", "同步线程数")
            .help(
                "How many changes the follower sends at once, whatever their rows.",
                "同步程序同时发送几条变更，不区分是不是同一行。",
            ),
        marks_deleted: bool = either("removal", const { &[
            word("delete", "the document is deleted", "物理删除文档"),
            word("mark", "the document is marked as deleted", "逻辑删除，只打标记"),
        ] })
            .named("For a deleted row", "删除方式")
            .help("A marked document stays, and searches leave it out.", "打了标记的文档仍然保留，搜索时过滤掉。"),
        gc_deletes: Span = time("gc-deletes", Span::seconds(1)..=Span::days(1), Span::seconds(60))
            .named("A delete is remembered for", "删除记录保留时间")
            .help("So long the index knows the version of a deleted document.", "文档删除后，索引还记得它的版本号多久。")
            .cited("Elasticsearch Delete API: index.gc_deletes"),
        replicas: u8 = number("replicas", 0..=1, 0)
            .named("Replicas", "副本数")
            .help("A replica comes with a master that knows the in-sync copies.", "有副本时，另有主节点维护同步副本集合。")
            .source("Elasticsearch has 1; here 0 keeps pictures small", "Elasticsearch 默认为 1，这里取 0，让图更简洁"),
        syncs_later: bool = either("translog", const { &[
            word("request", "before every answer", "每次答复之前"),
            word("async", "every 5 s", "每 5 秒一次"),
        ] })
            .named("The translog is synced", "translog 落盘时机")
            .help("What is not synced is lost with the power.", "还没落盘的写入，断电就会丢失。")
            .cited("Elasticsearch translog settings: index.translog.durability"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// Who writes to the index, and from what.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Way {
    /// a follower reads the database's log
    #[word("log", "订阅数据库日志（binlog）")]
    Log,
    /// a follower passes on the rows of an outbox
    #[word("outbox", "本地消息表（outbox）")]
    Outbox,
    /// two writes: database, then index
    #[word("two-writes", "双写：先数据库，后索引")]
    TwoWrites,
    /// two writes: index, then database
    #[mistake("index-first", "双写：先索引，后数据库", claim::COMMITTED)]
    IndexFirst,
}

impl Way {
    pub fn has_follower(self) -> bool {
        matches!(self, Way::Log | Way::Outbox)
    }
}

/// What a write says of its version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Versions {
    /// external: only a greater version
    #[word("external", "external：版本号必须更大")]
    External,
    /// external_gte: a greater or equal version
    #[word("external-gte", "external_gte：版本号相等也可以")]
    ExternalGte,
    /// none: the last to arrive wins
    #[word("none", "不带版本号：后到的覆盖先到的")]
    None,
}

/// When a write becomes searchable, and whether its answer waits for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Refresh {
    /// periodic; the answer does not wait
    #[word("interval", "定时刷新，答复不等刷新")]
    Interval,
    /// wait_for: the answer waits for the next refresh
    #[word("wait-for", "wait_for：等下一次刷新后再答复")]
    WaitFor,
    /// true: every write forces a refresh
    #[word("true", "true：每次写入都强制刷新")]
    Forced,
    /// no periodic refresh (interval −1)
    #[word("off", "关闭定时刷新（间隔为 −1）")]
    Off,
}

/// One line, written wrongly on purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// the version is updated_at, in seconds
    #[mistake("seconds", "用秒级的 updated_at 当版本号", claim::FRESH)]
    Seconds,
    /// the follower takes a conflict for a failure
    #[mistake("conflict-fails", "同步程序把版本冲突当成失败", claim::FRESH)]
    ConflictFails,
    /// a delete brings no version
    #[mistake("bare-delete", "删除时不带版本号", claim::FRESH)]
    BareDelete,
    /// only the changed fields are sent
    #[mistake("partial", "只发送变化的字段", claim::FRESH)]
    Partial,
    /// the primary gives up its replica without the master
    #[mistake("alone", "主分片不经主节点就放弃副本", claim::KEPT)]
    Alone,
}

/// The first node.
pub const APPLICATION: NodeId = NodeId(0);
/// The second node. After it come the follower, the copies of the index and the master, where they exist.
pub const DATABASE: NodeId = NodeId(1);

impl Settings {
    /// A copy of the index. That at place 0 is the first primary.
    pub fn copy(&self, place: u8) -> NodeId {
        NodeId(2 + u8::from(self.way.has_follower()) + place)
    }

    pub fn master(&self) -> NodeId {
        self.copy(2)
    }

    /// Ample for the messages and fsyncs of one step.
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
        let lag = if self.way.has_follower() { self.lag } else { Span::ZERO };
        self.refresh_interval + lag + self.slack()
    }

    pub fn conflict(&self) -> Option<Text> {
        (self.syncs_later && self.replicas > 0).then_some(Text::new(
            "translog=async is modelled for replicas=0",
            "translog=async 只模拟了 replicas=0 的情形",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "lag" | "workers" => self.way.has_follower(),
            _ => true,
        }
    }
}
