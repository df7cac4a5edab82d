//! The summary, modelling notes and glossary.

use crate::components::locking::terms as locking;
use faultline_components::redis::terms as redis;
use faultline_protocol::prelude::*;

pub(super) const SUMMARY: Text = Text::new(
    "A client holds the lock once a majority of independent Redis instances grant it within the TTL, so a minority may be down. Safety still depends on timing: a clock jump or a restart without persistence leads to two holders, and a pause after the validity check causes a stale write.",
    "向多个独立的 Redis 节点加锁，在有效期内过半节点加锁成功才算持有锁，因此能容忍少数节点宕机。但它依赖时间假设：时钟跳变或重启丢数据会产生两个持有者；客户端若在检查有效期后发生停顿，可能在锁过期后仍然写入。",
);

pub(super) static MODELLED: &[Text] = &[
    Text::new(
        "Parallel SET NX PX, the quorum, validity time with a clock drift allowance, random retry delay, \
         unlocking all instances, and lock extension.",
        "并行 SET NX PX、过半成功、扣除时钟漂移的有效期、随机重试延迟、在所有节点解锁、续期。",
    ),
    Text::new(
        "AOF persistence, delayed restarts, clock jumps and clock drift.",
        "AOF 持久化、延迟重启、时钟跳变和时钟漂移。",
    ),
    Text::new(
        "Fencing tokens from a separate counter, because RedLock's random owner IDs have no order.",
        "由独立的发号器提供 fencing token：RedLock 的唯一标识是随机值，没有顺序。",
    ),
];

pub(super) static NOT_MODELLED: &[Text] = &[
    Text::new(
        "A retry limit, as in client libraries: here a client retries until it acquires the lock.",
        "重试次数上限：客户端库通常有，这里会一直重试到加锁成功。",
    ),
    Text::new("Replicas of the instances.", "各节点的从库。"),
    Text::new(
        "Sequential requests, as in some libraries: here they are parallel.",
        "逐个节点加锁：有些库这样做，这里是并行请求。",
    ),
];

pub(super) static TERMS: &[Term] =
    terms![super::recipe::Timer::TERMS, SERVERS, locking::RESOURCE, locking::COUNTER, locking::ASKING];

const SERVERS: &[Term] = &[
    redis::SET,
    redis::GET,
    redis::DEL,
    redis::EVAL_UNLOCK,
    redis::EVAL_RENEW,
    redis::OK,
    redis::NIL,
    redis::INTEGER,
    redis::TEXT,
    redis::ERROR,
    redis::APPEND_PUT,
    redis::APPEND_DELETE,
    redis::APPEND_LOAD,
    redis::FSYNC,
    redis::COME_BACK,
];
