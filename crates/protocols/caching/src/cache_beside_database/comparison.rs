//! A comparison of all strategies under the same seeds and faults.

use super::measures::STALE_FOR;
use super::properties::property::AGREES;
use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Searched, Situation, Trial};
use faultline_protocol::prelude::*;

const JITTER: &str = "latency-model=uniform";
const STALENESS: &[Column] = &[Column::Cost(STALE_FOR), Column::Failed(AGREES.id)];

/// These searches drop no messages, so timeouts would only add states.
const NO_TIMEOUT: &str = "timeout=0s";
/// An early read lets a counterexample be replayed as a timed run.
const EARLY_READ: &str = "read-at=2ms";

static STALE: Searched = Searched {
    title: Text::new("Can a stale price stay in the cache?", "旧值会不会留在缓存里？"),
    note: Text::new(
        "Each cell is model checked on your machine: all interleavings of messages and timers, with arbitrary delays and no expiry. A “yes” opens a counterexample in which the price stays stale until the 60 s TTL expires. A “no” holds only under that column's assumptions.",
        "每个单元格都是在本机运行模型检查的结果：遍历消息和定时器的所有交错顺序，延迟任意，缓存不过期。点击“会”可打开反例，其中的旧值要等 60 秒过期后才消失。“不会”仅在该列的假设下成立。",
    ),
    property: AGREES.id,
    lasting: STALE_FOR,
    situations: &[
        situation(
            "Cold cache: one reader, one writer",
            "未缓存，一读一写",
            &[NO_TIMEOUT, EARLY_READ, "cached=off"],
            "",
        ),
        situation("Warm cache: one reader, one writer", "已缓存，一读一写", &[NO_TIMEOUT, EARLY_READ], ""),
        situation("Two writers, no reader", "并发写，无读请求", &[NO_TIMEOUT, "writers=2", "readers=0"], ""),
        situation("Writer crash, no reader", "写服务宕机，无读请求", &[NO_TIMEOUT, "readers=0"], "crash:w1=1"),
        situation(
            "Fills from a replica, at most one eviction",
            "回源查询从库，缓存最多淘汰一次",
            &[NO_TIMEOUT, EARLY_READ, "fill-from=replica"],
            "do.evict=1",
        ),
    ],
};

const fn situation(
    en: &'static str,
    zh: &'static str,
    link: &'static [&'static str],
    faults: &'static str,
) -> Situation {
    Situation { load: Load::of(Text::new(en, zh), link), faults }
}

/// The nine strategies side by side.
pub static COMPARISON: Comparison = Comparison {
    id: "cache-recipes",
    family: Family::Caching,
    question: Text::new(
        "A price is updated while it is being read. Which strategies leave it stale, and for how long?",
        "并发读写同一个价格：哪些方案会留下旧值，留多久？",
    ),
    about: Text::new(
        "The TTL is 60 s. One table shows whether a stale price is possible. The others show measurements, with 0.5 to 1.5 ms network latency and 5 ms commits. Each measurement is the median across seeds and links to its run.",
        "过期时间为 60 秒。其中一张表列出是否可能留下旧值，其余各表为实测结果：网络延迟 0.5 到 1.5 毫秒，提交耗时 5 毫秒。各项指标取多次运行（不同随机种子）的中位数，点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "Update the database, then delete the key, and always set a TTL. Leases or versioned sets reject late fills, and CDC survives a writer crash. Delayed double delete removes only fills that arrive within its delay. With replica reads and one eviction, all nine strategies can leave a stale price until the TTL expires.",
        "先更新数据库再删缓存，并且一定要设置过期时间。租约或带版本号更新能拒绝迟到的回填，订阅 binlog 能应对写服务宕机。延迟双删只能清除第二次删除前到达的回填。如果回源时读的是从库，且发生一次缓存淘汰，九种方案都可能让旧值一直保留到过期。",
    ),
    strategies: &[
        strategy("Update, then delete", "先更新，再删缓存", &["strategy=delete-after"]),
        strategy("Delete, then update", "先删缓存，再更新", &["strategy=delete-before"]),
        strategy("Delayed double delete", "延迟双删", &["strategy=delete-twice"]),
        strategy("Dual write", "双写", &["strategy=set"]),
        strategy("Lease", "租约", &["strategy=lease"]),
        strategy("Versioned delete", "带版本号删缓存", &["strategy=version-delete"]),
        strategy("Versioned set", "版本号，写时更新", &["strategy=version-set"]),
        strategy("CDC invalidation", "订阅 binlog，删缓存", &["strategy=log-delete"]),
        strategy("CDC, versioned set", "订阅 binlog，按版本更新", &["strategy=log-set"]),
    ],
    searched: Some(&STALE),
    trials: &[
        Trial {
            title: Text::new("No faults", "没有故障"),
            note: Text::new(
                "Two readers make eight reads in total, one every 3 ms. The cache is warm, so any miss is caused by the write.",
                "两个读服务共读八次，每 3 毫秒一次。缓存已预热，所以每次回源都由这次写入引起。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "readers=2", "reads=4", "every=6ms", "read-at=2ms"])],
            columns: &[
                Column::Cost("stale-answers"),
                Column::Cost("loads"),
                Column::Cost("write-time"),
                Column::Cost(STALE_FOR),
            ],
        },
        Trial {
            title: Text::new("A slow reader", "读请求很慢"),
            note: Text::new(
                "The reader gets a cache miss just before the write, and its fill is delayed.",
                "读请求恰好在写入之前缓存未命中，随后的回填又被延迟。",
            ),
            loads: &[
                Load::of(Text::new("by 200 ms", "晚 200 毫秒"), &[JITTER, "cached=off", "delay=r1:fill.100:c+200ms"]),
                Load::of(Text::new("by 800 ms", "晚 800 毫秒"), &[JITTER, "cached=off", "delay=r1:fill.100:c+800ms"]),
            ],
            columns: STALENESS,
        },
        Trial {
            title: Text::new("Concurrent writers", "并发写"),
            note: Text::new("Two writes start at the same instant, with no reads.", "两个写请求同时开始，没有读请求。"),
            loads: &[Load::of(Text::NONE, &[JITTER, "readers=0", "writers=2"])],
            columns: &[Column::Failed(AGREES.id)],
        },
        Trial {
            title: Text::new("The writer crashes", "写服务宕机"),
            note: Text::new(
                "The writer crashes right after committing. A read arrives during the commit; if the key was deleted first, that read refills it with the old value.",
                "写服务提交后立即宕机。提交期间有一个读请求到达：如果先删了缓存，该请求就会回填旧值。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "read-at=2ms", "crash=w1@before:db:committed.80"])],
            columns: STALENESS,
        },
        Trial {
            title: Text::new("Cache misses go to a replica", "回源读从库"),
            note: Text::new(
                "Replication lag is about 100 ms, and a read arrives 20 ms after the write starts. Nothing is \
                 evicted.",
                "主从延迟约 100 毫秒，写入开始 20 毫秒后来了一个读请求。没有发生淘汰。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "read-at=20ms", "fill-from=replica"])],
            columns: STALENESS,
        },
    ],
};

const fn strategy(en: &'static str, zh: &'static str, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy::of(Text::new(en, zh), "cache-beside-database", parameters)
}
