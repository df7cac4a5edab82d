//! The comparison of all migration strategies under the same writes, faults and seeds.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

const JITTER: &str = "latency-model=uniform";

pub static COMPARISON: Comparison = Comparison {
    id: "one-more-shard",
    family: Family::Scaling,
    question: Text::new(
        "Four shards become five: what moves, how long are writes blocked, and what is lost?",
        "4 个分片扩到 5 个：迁移多少数据，停写多久，会丢什么？",
    ),
    about: Text::new(
        "The backfill copies 100 rows/s, and messages take 0.5 to 1.5 ms. Placement is ID mod N unless stated \
         otherwise. Each number is the median across seeds, and links to its run.",
        "每秒复制 100 行，消息延迟为 0.5 到 1.5 毫秒。未注明的方案都按 ID 取模分片。每个数字都是多次运行（不同随机种子）的中位数，点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "Use a backfill with CDC: nothing is lost, and writes block for milliseconds. Stopping writes is equally safe, but downtime lasts for the whole copy. All dual-write variants can resurrect deleted rows. Consistent hashing or slots move a fifth of the rows instead of four fifths.",
        "首选全量复制加增量同步：数据不丢，停写时间只有毫秒级。停写迁移同样可靠，但整个复制期间都不能写入。三种双写方案都可能让已删除的数据复活。使用一致性哈希或哈希槽，迁移量可从五分之四降到五分之一。",
    ),
    strategies: &[
        strategy(Text::new("Stop writes", "停写迁移"), &["strategy=stop"]),
        strategy(Text::new("Dual writes, UPDATE", "双写 UPDATE"), &["strategy=update"]),
        strategy(Text::new("Dual writes, upsert", "双写 upsert"), &["strategy=upsert"]),
        strategy(Text::new("Dual writes, versioned", "双写 + 版本校验"), &["strategy=newer"]),
        strategy(Text::new("Backfill + CDC", "全量 + 增量"), &["strategy=log"]),
        strategy(Text::new("Backfill + CDC, hash ring", "全量 + 增量，哈希环"), &["strategy=log", "placement=ring"]),
        strategy(Text::new("Redis slots", "Redis 槽迁移"), &["strategy=slots"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("Data moved", "迁移量"),
            note: Text::new("1,000 rows, no writes.", "1000 行数据，没有写入。"),
            loads: &[Load::of(Text::NONE, &[JITTER, "rows=1000"])],
            columns: &[Column::Cost("share-moved"), Column::Cost("writes-stopped"), Column::Cost("move-time")],
        },
        Trial {
            title: Text::new("Under write load", "迁移期间持续写入"),
            note: Text::new(
                "20 rows. Two instances make 15 requests each; one request in twenty is a delete.",
                "20 行数据。两个实例各发 15 个请求，其中 5% 是删除。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "work=steady", "requests=15"])],
            columns: &[Column::Cost("writes-stopped"), Column::Cost("longest-wait"), Column::Guarantees],
        },
    ],
};

const fn strategy(name: Text, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy::of(name, "resharding", parameters)
}
