//! The protocol's summary, modelling scope, glossary and custom faults.

use super::database::{FAIL, INSERT, NewRow};
use super::message::{Found, Message, Reply, Timer};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "A database behind a cache is sized only for cache misses. It is overloaded when a hot key expires (stampede), when clients request keys that do not exist (penetration), or when many keys expire at once (avalanche). Each has its own mitigations and trade-offs.",
    "有缓存时，数据库的容量只按未命中的请求来规划。热点键过期（击穿）、查不存在的键（穿透）、大量键同时失效（雪崩），都会让回源量超出这个容量。三种情况各有对策，也各有代价。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Singleflight, a mutex with a TTL, probabilistic early refresh and stale-while-revalidate.",
        "进程内合并回源、带过期时间的互斥锁、提前刷新、逻辑过期。",
    ),
    Text::new(
        "An instance that cannot reach the cache queries the database without the lock.",
        "连不上缓存的实例不加锁，直接回源。",
    ),
    Text::new(
        "Negative caching, a real Bloom filter, TTL jitter and rate limiting.",
        "缓存空值、真实的布隆过滤器、过期时间随机浮动、回源限流。",
    ),
    Text::new(
        "A database with a request queue. Queries that have timed out are still executed, but their results are not cached.",
        "带请求队列的数据库。已超时的查询仍会执行，但结果不会回填。",
    ),
    Text::new(
        "Cache servers with limited memory and throughput, a spare server, and hot key replication.",
        "内存和吞吐量有限的缓存服务器、备用缓存、热点键多副本。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Updates: rows never change, so a cached row is never stale.",
        "数据更新：本模型中记录不会被修改，因此缓存不会出现脏数据。",
    ),
    Text::new(
        "Redis's approximate LRU, which samples five keys: this LRU is exact. Locks use no memory.",
        "Redis 的近似 LRU（抽样五个键）：这里使用精确的 LRU，且锁不占用内存。",
    ),
    Text::new(
        "memcached's leases, which grant the lock as part of the miss response. Here, locking after a miss takes a second round trip.",
        "memcached 的租约机制：未命中时随响应一并授予锁。本模型需要两次往返。",
    ),
    Text::new(
        "Degradation under overload: a server queues up to 10,000 requests, but never slows down or crashes.",
        "过载导致的性能下降（本模型中服务器最多排队一万个请求，不会因此变慢或宕机）。",
    ),
    Text::new(
        "Rebuilding a Bloom filter: a restarted instance runs without one. A separate writer: the database node inserts new rows itself.",
        "布隆过滤器的重建：这里实例重启后不再使用过滤器。新增记录也由数据库节点自己写入。",
    ),
    Text::new(
        "Synchronous early refresh: here the refresh runs in the background.",
        "同步执行的提前刷新（本模型在后台异步刷新）。",
    ),
];

pub const TERMS: &[Term] = terms![Message::TERMS, Reply::TERMS, Found::TERMS, NewRow::TERMS, Timer::TERMS];

fn is_database(node: NodeId, topology: &Topology) -> bool {
    topology.name(node) == "db"
}

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: FAIL,
        name: Text::new("Query failure", "查询失败"),
        help: Text::new("Makes the next query that completes return an error.", "下一个执行完的查询将返回错误。"),
        applies: is_database,
        arguments: &[],
    },
    CustomFault {
        key: INSERT,
        name: Text::new("Missing row inserted", "插入缺失的记录"),
        help: Text::new(
            "Caches and Bloom filters are notified first. Clients learn of the row once all of them have acknowledged the insert.",
            "插入后先通知缓存和布隆过滤器，等它们全部确认后再通知客户端。",
        ),
        applies: is_database,
        arguments: &[],
    },
];
