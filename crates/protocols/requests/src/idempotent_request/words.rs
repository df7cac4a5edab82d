//! The protocol's summary, model scope, glossary and custom faults.

use super::instance::{SWEEP, THROW};
use super::message::{Message, Reply, Timer, Verb};
use super::provider::Booking;
use super::strategy::Step;
use super::tables::Row;
use faultline_components::redis::terms as redis;
use faultline_components::store::{Commit, PRUNE, Response};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "A client that times out must be able to retry safely. It sends the same idempotency key with every attempt, and the service commits the key and the charge in one transaction, so a retry gets the stored response.",
    "客户端超时后必须能安全重试。每次重试都带同一个幂等键，服务把这个键和扣款一起提交，重试直接得到保存的响应。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Twelve strategies for deduplicating retries. A fault can occur after any statement.",
        "十二种重试去重方案，任意两步之间都可能发生故障。",
    ),
    Text::new(
        "Unique keys, local transactions, claims with leases and versions.",
        "唯一键、本地事务，以及基于租约和版本号的幂等键抢占。",
    ),
    Text::new(
        "A provider with its own ledger; Redis with an asynchronous replica.",
        "独立记账的支付渠道；异步复制的 Redis。",
    ),
    Text::new(
        "The usual Redis design: SET NX PX marks the key as in progress, and the marker is later overwritten with the response, using a longer TTL. If Redis is down, the request fails with a 500.",
        "常见的 Redis 方案：用 SET NX PX 把键标记为处理中，完成后用响应覆盖，并设置更长的 TTL。Redis 宕机时，请求返回 500。",
    ),
    Text::new(
        "Querying and closing a payment. Status codes 400, 409 and 422 follow the IETF draft.",
        "查单与关单。状态码 400、409、422 取自 IETF 草案。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Isolation levels: a transaction is one message, and transactions run serially.",
        "隔离级别：一个事务就是一条消息，事务逐个执行。",
    ),
    Text::new(
        "Scheduled jobs: pruning and the sweeper run only when you trigger them.",
        "定时调度：清理和补偿任务由你手动触发。",
    ),
    Text::new(
        "Redis persistence, WAIT, command timeouts, renewing the TTL, and an owner check before the response is \
         stored. Failover and key eviction happen only when you inject them.",
        "Redis 持久化、WAIT、命令超时、TTL 续期，以及保存响应前校验持有者。主从切换和键淘汰只在注入故障时发生。",
    ),
    Text::new(
        "The provider's own key retention and payload check: here it keeps keys forever and doesn't compare amounts.",
        "支付渠道自己的幂等键保留期和参数校验：这里渠道永久保留幂等键，也不比对金额。",
    ),
    Text::new(
        "Load balancing, token issuance, declined cards and refunds.",
        "负载均衡器、获取 Token 的过程、余额不足和退款。",
    ),
];

pub const TERMS: &[Term] = terms![
    Verb::TERMS,
    Reply::TERMS,
    Step::TERMS,
    Message::TERMS,
    Response::<Row>::TERMS,
    Commit::<Row>::TERMS,
    Booking::TERMS,
    Timer::TERMS,
    &[redis::SET, redis::OK, redis::NIL, redis::ERROR, redis::PSYNC, redis::FULL_SYNC, redis::REPLICATE],
    &[redis::GET, redis::TEXT, redis::DEL, redis::EVAL_UNLOCK, redis::INTEGER],
    &[redis::PROMOTED, redis::FOLLOW, redis::RECONNECT],
];

fn is_instance(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('s')
}

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: THROW,
        name: Text::new("The next step throws an exception", "下一步将抛出异常"),
        help: Text::new("The request fails; committed writes are not undone.", "请求失败，已提交的写入不会回滚。"),
        applies: is_instance,
        arguments: &[],
    },
    CustomFault {
        key: SWEEP,
        name: Text::new("The sweeper runs", "执行补偿任务"),
        help: Text::new("Completes payments whose claims have expired.", "继续处理占位已过期的支付。"),
        applies: is_instance,
        arguments: &[],
    },
    CustomFault {
        key: PRUNE,
        name: Text::new("Old keys are pruned", "清理过期的幂等记录"),
        help: Text::new(
            "Deletes the records of finished payments; Stripe keeps them for at least 24 hours.",
            "删除已完成支付的幂等记录；Stripe 至少保留 24 小时。",
        ),
        applies: |node, topology| topology.name(node) == "db",
        arguments: &[],
    },
    CustomFault {
        key: "failover",
        name: Text::new("Fail over to the replica", "升为主库"),
        help: Text::new(
            "The replica is promoted with only the keys it has received.",
            "从库提升为主库，尚未同步的键会丢失。",
        ),
        applies: |node, topology| topology.name(node) == "r2",
        arguments: &[],
    },
    CustomFault {
        key: "evict",
        name: Text::new("Redis evicts a key", "内存不足，淘汰一个键"),
        help: Text::new(
            "Memory is full, and the eviction policy selects this key.",
            "内存已满，淘汰策略选中了这个键。",
        ),
        applies: |node, topology| topology.name(node).starts_with('r'),
        arguments: &[Argument::number("place", "index", "序号", 1..=2)],
    },
];
