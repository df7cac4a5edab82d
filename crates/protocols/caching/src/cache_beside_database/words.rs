//! The protocol's summary, modelling scope, glossary and custom faults.

use super::cache::{EVICT, TAKE_OVER};
use super::database::ROLL_BACK;
use super::message::{Commit, Message, Timer};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "With cache-aside, readers fill the cache on a miss and writers delete or update the entry. No transaction spans both stores, so every ordering has a race. Delayed double delete narrows the race window, leases and versions reject late fills, CDC survives a writer crash, and the TTL bounds any remaining staleness.",
    "旁路缓存（Cache Aside）：读请求未命中就回填，写请求删除或更新缓存。缓存和数据库的操作不在同一个事务里，无论按什么顺序执行都有竞态。延迟双删能缩小不一致窗口，租约或版本号能拒绝迟到的回填，订阅 binlog 能应对写服务宕机，其余情况靠过期时间兜底。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Nine strategies for updating one price. Each step is a message.",
        "更新同一个价格的九种方案，每一步都是一条消息。",
    ),
    Text::new(
        "Leases with memcached's meta commands: mg with N, ms with C, and md. Entries expire lazily.",
        "租约用 memcached 的 meta 命令实现：带 N 的 mg、带 C 的 ms、md。过期的键惰性删除。",
    ),
    Text::new(
        "Replication lag, Facebook's remote marker, and CDC from the primary or the replica.",
        "主从延迟、Facebook 的 remote marker，以及订阅主库或从库的 binlog。",
    ),
    Text::new(
        "Request coalescing, client-side caching and a second cache server.",
        "合并回源、本地缓存和第二台缓存服务器。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Load and hit ratios: each run has only a few requests, all for one row.",
        "负载和命中率：这里只有一条记录和几个请求。",
    ),
    Text::new(
        "Unlimited retries. Writers make at most three attempts, and the CDC consumer at most ten. Reads are not retried.",
        "无限重试：这里写服务最多尝试三次，Canal 最多十次，读请求不重试。",
    ),
    Text::new("Serving a stale value while another reader refreshes it.", "在其他请求回源期间，先返回旧值。"),
    Text::new(
        "Interactive transactions: here a transaction is a single message, and any cache operations in the transaction run before it is sent.",
        "交互式事务：本模型把一个事务简化为一条消息，事务内的缓存操作都在发送该消息之前执行。",
    ),
    Text::new("Serialising a key's reads and writes with a lock or a queue.", "用锁或队列把同一个键的读写串行化。"),
    Text::new(
        "Failure detection: you trigger cache failover yourself. Local caches have no TTL.",
        "故障检测：缓存的故障转移需手动触发。本地缓存没有过期时间。",
    ),
];

pub const TERMS: &[Term] = terms![Message::TERMS, Commit::TERMS, Timer::TERMS];

fn is_cache(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('c')
}

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: EVICT,
        name: Text::new("Key eviction", "键被淘汰"),
        help: Text::new(
            "The entry is evicted before its TTL, along with its version or lease.",
            "键在过期之前被淘汰，版本号或租约随之消失。",
        ),
        applies: is_cache,
        arguments: &[],
    },
    CustomFault {
        key: TAKE_OVER,
        name: Text::new("Cache failover", "缓存故障转移"),
        help: Text::new("All clients switch to this server.", "所有客户端切换到这台缓存。"),
        applies: |node, topology| is_cache(node, topology) && topology.named("c2").is_some(),
        arguments: &[],
    },
    CustomFault {
        key: ROLL_BACK,
        name: Text::new("Transaction rollback", "事务回滚"),
        help: Text::new("The next update fails and leaves the price unchanged.", "下一次更新失败，价格不变。"),
        applies: |node, topology| topology.name(node) == "db",
        arguments: &[],
    },
];
