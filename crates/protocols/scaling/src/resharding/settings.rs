//! Settings, node layout and validation.

use super::properties::property;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "迁移方案")
            .help("How rows are migrated to their new shards.", "将数据迁移到新分片的方式。")
            .cited("Vitess, VReplication"),
        placement: Placement = choice("placement")
            .named("Placement", "分片算法")
            .help("How a key maps to a shard. Redis always uses hash slots.", "键到分片的映射方式。Redis 方案始终使用哈希槽。"),
        shards: u8 = number("shards", 1..=32, 4)
            .named("Shards", "分片数")
            .help("The shard count before resharding.", "扩容前的分片数量。"),
        added: u8 = number("added", 0..=8, 1)
            .named("Shards added", "新增分片数")
            .help("Set to 0 to skip the migration.", "为 0 时不迁移。"),
        rows: u32 = number("rows", 2..=100_000, 20)
            .named("Rows", "数据行数")
            .help("Orders with IDs starting at 1. The first half belong to seller 1.", "订单 ID 从 1 开始，前一半属于卖家 1。"),
        shard_key: ShardKey = choice("shard-key")
            .named("Shard key", "分片键")
            .help("The column that rows are sharded by; in Redis, the hash tag.", "用于分片的列；在 Redis 里就是键的 hash tag。"),
        work: Work = choice("work")
            .named("Workload", "业务操作")
            .help("Workloads with only a few writes target the rows that are migrated first.", "如果只有少量写入，写的都是最先迁移的那几行。"),
        begins: Span = time("begins", Span::ZERO..=DURATION_MAX, Span::millis(5))
            .named("Time of first write", "首次写入时刻")
            .help("The migration starts at time 0.", "迁移从 0 时刻开始。"),
        requests: u32 = number("requests", 1..=1_000, 40)
            .named("Requests per instance", "每个实例的请求数")
            .help("Applies to the steady workload, in which 5% of requests are deletes and 25% are reads.", "用于持续读写场景，其中删除请求占 5%，读请求占 25%。"),
        batch: u32 = number("batch", 1..=10_000, 1_000)
            .named("Batch size", "每批行数")
            .help("The size of the ID range copied in each backfill batch.", "每批复制的 ID 数量。"),
        speed: u32 = number("speed", 1..=100_000, 100)
            .named("Backfill rate (rows/s)", "每秒复制行数")
            .help("Determines how long a batch is in flight.", "影响每批数据的传输耗时。"),
        lag: Span = time("lag", Span::ZERO..=DURATION_MAX, Span::millis(5))
            .named("Replication lag at cutover", "切换时的同步延迟")
            .help(
                "How long the new shard takes to catch up if changes are still pending when writes stop.",
                "停写后，新分片追平剩余增量数据所需的时间。",
            ),
        switch_timeout: Span = time("switch-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(30))
            .named("Cutover timeout", "切换超时")
            .help("The cutover is aborted if writes are blocked this long.", "停写超过这个时长，就放弃切换。")
            .cited("Vitess, SwitchTraffic: --timeout"),
        limit: Span = time("limit", Span::millis(1)..=DURATION_MAX, Span::seconds(10))
            .named("Max write stall", "写入等待上限")
            .help("A write that is blocked for longer than this counts as an outage.", "等待超过该时长即视为不可用。")
            .source(
                "Vitess, VTGate Buffering: up to 10 s per request with --enable-buffer, which is off by default",
                "Vitess, VTGate Buffering：开启 --enable-buffer（默认关闭）后，每个请求最多缓冲 10 秒",
            ),
        check: Check = choice("check")
            .named("Verification", "数据校验")
            .help(
                "With dual writes: which rows are verified and repaired once writes have stopped.",
                "采用双写方案时，停写后校验并修复的数据范围。",
            ),
        back: Back = choice("back")
            .named("Rollback", "回滚")
            .help("Whether routing is rolled back 300 ms after cutover.", "是否在切换 300 毫秒后回滚到旧路由。"),
        remembers_ask: bool = either("on-ask", const { &[
            word("once", "redirects only that request", "只重定向本次请求"),
            word("remember", "updates its slot map", "更新本地槽位表"),
        ] })
            .named("On an ASK redirect, the client", "客户端收到 ASK 时")
            .help("Only MOVED should update the client's slot map.", "按规范，只有 MOVED 才更新客户端的槽位表。")
            .cited("Redis cluster specification"),
        page: u32 = number("page", 1..=10_000, 10)
            .named("Page", "页码")
            .help("The page to fetch when listing all orders (ten per page).", "分页查询全部订单时的页码，每页 10 条。"),
        tables: u32 = number("tables", 1..=1_024, 1)
            .named("Tables per shard", "每库表数")
            .help("Splits each shard into several tables. The effect is visible only when the workload counts rows.", "在每个库内再分表。只有统计行数时才能看出效果。"),
        table_by_quotient: bool = unless("table-by", const { &[
            word("quotient", "(ID / shards) mod tables", "(ID / 库数) % 表数"),
            word("id", "ID mod tables", "ID % 表数"),
        ] })
            .named("Table routing", "分表算法")
            .help("How a row maps to a table within its shard.", "一行数据在库内落到哪张表。"),
        ids_in_steps: bool = unless("ids", const { &[
            word("steps", "distinct offsets, same increment", "起始值不同，步长相同"),
            word("from-one", "each shard starts at 1", "每个分片都从 1 自增"),
        ] })
            .named("Auto-increment IDs", "自增 ID")
            .help("How shards assign IDs to inserted rows.", "各分片为新插入的行分配 ID 的方式。"),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// backfill, then CDC from the binlog
    #[word("log", "全量复制 + 增量同步")]
    Log,
    /// stop writes, then copy
    #[word("stop", "停写迁移")]
    Stop,
    /// dual writes, UPDATE on new shard
    #[word("update", "双写，新库用 UPDATE")]
    Update,
    /// dual writes with upsert; versioned backfill
    #[word("upsert", "双写 upsert，复制时校验版本")]
    Upsert,
    /// dual writes, all with a version check
    #[word("newer", "双写，所有写入都校验版本")]
    Newer,
    /// Redis slots, with ASK and MOVED
    #[word("slots", "Redis 槽迁移（ASK、MOVED）")]
    Slots,
}

impl Strategy {
    pub fn writes_twice(self) -> bool {
        matches!(self, Strategy::Update | Strategy::Upsert | Strategy::Newer)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Placement {
    /// key mod shards
    #[word("modulo", "取模")]
    Modulo,
    /// consistent hashing
    #[word("ring", "一致性哈希环")]
    Ring,
    /// 16,384 slots
    #[word("slots", "16384 个槽")]
    Slots,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum ShardKey {
    /// order ID
    #[word("id", "订单 ID")]
    Id,
    /// the seller
    #[word("seller", "卖家")]
    Seller,
    /// the shop (same value in every row)
    #[word("shop", "商城（所有行都相同）")]
    Shop,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Work {
    /// idle
    #[word("nothing", "不读不写")]
    Nothing,
    /// updates a row
    #[word("update", "修改一行")]
    Update,
    /// deletes a row
    #[word("delete", "删除一行")]
    Delete,
    /// updates a row twice, 20 ms apart
    #[word("twice", "修改一行，20 毫秒后再改")]
    Twice,
    /// two instances update one row
    #[word("two-edits", "两个实例修改同一行")]
    TwoEdits,
    /// two instances update one row; another is deleted
    #[word("mixed", "两个实例修改同一行，再删除另一行")]
    Mixed,
    /// two instances read and write steadily
    #[word("steady", "两个实例持续读写")]
    Steady,
    /// lists seller 1's orders
    #[word("list", "查卖家 1 的订单")]
    List,
    /// fetches one page of the full order list
    #[word("page", "分页查全部订单")]
    Page,
    /// counts the rows of every table
    #[word("count", "统计每张表的行数")]
    Count,
    /// inserts three rows per shard
    #[word("insert", "向每个分片插入三行")]
    Insert,
    /// reads two keys with one MGET
    #[word("two-keys", "用一条 MGET 读两个键")]
    TwoKeys,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Check {
    /// none
    #[word("none", "不校验")]
    None,
    /// every row of the old shards
    #[word("old-rows", "逐行校验旧库的数据")]
    OldRows,
    /// both directions, including extra rows in the new shards
    #[word("both-ways", "双向校验，包括新库多出的行")]
    BothWays,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Back {
    /// none
    #[word("never", "不回滚")]
    Never,
    /// roll back with reverse replication
    #[word("with-log", "回滚，并反向同步 binlog")]
    WithLog,
    /// roll back routing only
    #[word("without-log", "仅回滚路由")]
    WithoutLog,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// shards skip the ownership check
    #[mistake("unchecked", "分片不校验路由", property::ONE_WRITER)]
    Unchecked,
    /// binlog replay starts after the backfill
    #[mistake("log-from-end", "全量复制结束后才取 binlog 位点", property::NO_STEP_BACK)]
    LogFromEnd,
    /// cut over before catching up
    #[mistake("switch-early", "增量没追平就切换", property::NO_STEP_BACK)]
    SwitchEarly,
    /// differences are repaired after cutover
    #[mistake("repair-late", "切换后仍以旧库为准修复", property::NO_STEP_BACK)]
    RepairLate,
}

/// The application comes first, then the migrator if anything moves, then the shards.
impl Settings {
    pub fn writers(&self) -> u8 {
        match self.work {
            Work::Update | Work::Delete | Work::Twice => 1,
            Work::TwoEdits | Work::Mixed | Work::Steady => 2,
            Work::Nothing | Work::List | Work::Page | Work::Count | Work::Insert | Work::TwoKeys => 0,
        }
    }

    pub fn is_query(&self) -> bool {
        self.writers() == 0 && self.work != Work::Nothing
    }

    pub fn all_shards(&self) -> u8 {
        self.shards + self.added
    }

    /// The node of the shard with this zero-based index.
    pub fn shard(&self, index: u8) -> NodeId {
        NodeId(self.writers() + u8::from(self.is_query()) + u8::from(self.added > 0) + index)
    }

    /// The effective placement.
    pub fn placed_by(&self) -> Placement {
        if self.strategy == Strategy::Slots { Placement::Slots } else { self.placement }
    }

    pub fn conflict(&self) -> Option<Text> {
        let needs_log = self.back != Back::Never || matches!(self.mistake, Mistake::LogFromEnd | Mistake::SwitchEarly);
        let compares = self.check != Check::None || self.mistake == Mistake::RepairLate;
        let (en, zh) = if self.is_query() && self.added > 0 {
            ("queries and inserts need added=0", "查询和插入操作要求 added=0")
        } else if self.is_sandbox && self.writers() == 0 {
            ("a sandbox needs a workload that updates rows", "沙盒需要选择会修改数据的业务操作")
        } else if self.work == Work::TwoKeys && self.placed_by() != Placement::Slots {
            ("work=two-keys needs placement=slots", "work=two-keys 需要 placement=slots")
        } else if needs_log && self.strategy != Strategy::Log {
            ("rollback and binlog mistakes need strategy=log", "回滚选项和与 binlog 有关的错误选项都需要 strategy=log")
        } else if compares && !self.strategy.writes_twice() {
            ("verification and repair need a dual-write strategy", "校验和修复需要双写方案")
        } else if self.mistake == Mistake::Unchecked && self.strategy == Strategy::Slots {
            ("Redis always checks a key's slot", "Redis 总会校验键所在的槽")
        } else {
            return None;
        };
        Some(Text::new(en, zh))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "placement" => self.strategy != Strategy::Slots,
            "begins" | "limit" => self.writers() > 0,
            "requests" => self.work == Work::Steady,
            "batch" | "speed" | "lag" | "switch-timeout" => self.added > 0,
            "on-ask" => self.added > 0 && self.strategy == Strategy::Slots,
            "page" => self.work == Work::Page,
            "tables" => self.work == Work::Count,
            "table-by" => self.work == Work::Count && self.tables > 1,
            "ids" => self.work == Work::Insert,
            _ => true,
        }
    }
}
