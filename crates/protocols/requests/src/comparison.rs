//! Comparisons of the idempotency and ordering strategies under the same faults and seeds.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

const JITTER: &str = "latency-model=uniform";

pub static IDEMPOTENCY: Comparison = Comparison {
    id: "idempotency",
    family: Family::Requests,
    question: Text::new(
        "One payment, sent twice: which strategies charge exactly once?",
        "一笔支付提交了两次：哪些方案能保证恰好扣款一次？",
    ),
    about: Text::new(
        "One customer, two instances, and a message latency of 0.5 to 1.5 ms. Each number is the median over the seeds, and links to its run.",
        "一个用户，两个实例，消息耗时 0.5 到 1.5 \
         毫秒。每个数字都是多次运行（不同随机种子）的中位数，点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "Commit the idempotency record in the same transaction as the charge: it is safe and costs no extra round trip. For long-running work, claim the key and fence the charge. For an external charge, pass an idempotency key downstream. Setting a Redis key isn't atomic with the charge, so combine it with one of these safeguards.",
        "把幂等记录和扣款放进同一个事务：既可靠，又没有额外的往返。处理耗时较长时先占位，扣款时校验持有者。由外部系统扣款时，把幂等键传给下游。写 Redis 和扣款不在同一个事务里，所以使用 Redis 时仍要用以上做法之一兜底。",
    ),
    strategies: &[
        payment(Text::new("In-memory map", "单机内存 Map"), &["strategy=memory"], FIRST_COMMIT),
        payment(Text::new("Check, then charge", "先查再扣"), &["strategy=look-first"], FIRST_COMMIT),
        payment(Text::new("Charge, then insert", "先扣款，后插记录"), &["strategy=charge-first"], FIRST_COMMIT),
        payment(Text::new("Insert, then charge", "先插记录，后扣款"), &["strategy=row-first"], FIRST_COMMIT),
        payment(Text::new("Delete token, then charge", "先删 Token"), &["strategy=token-first"], FIRST_COMMIT),
        payment(Text::new("Charge, then delete token", "先扣款，后删 Token"), &["strategy=token-last"], FIRST_COMMIT),
        payment(
            Text::new("Claim with a lease", "带租约占位"),
            &["strategy=lease"],
            &[&["crash=s1@before:db:committed.1*2"], PAUSE],
        ),
        payment(Text::new("One transaction", "同一个事务"), &["strategy=transaction"], FIRST_COMMIT),
        payment(Text::new("Fenced claim", "占位并校验持有者"), &["strategy=fenced"], FIRST_COMMIT),
        payment(
            Text::new("Provider-side key", "渠道幂等键"),
            &["strategy=provider-key"],
            &[&["crash=s1@before:p:collected.1"], PAUSE],
        ),
        payment(Text::new("Redis SET NX PX", "Redis 占位"), &["strategy=redis-claim"], FIRST_COMMIT),
        payment(
            Text::new("Redis + provider key", "Redis + 渠道幂等键"),
            &["strategy=redis-provider"],
            &[&["crash=s1@before:p:collected.1"], &["pause=s1@before:p:collected.1+5s"]],
        ),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("No faults", "没有故障"),
            note: Text::new("The baseline cost of each payment.", "每笔支付的固定开销。"),
            loads: &[Load::of(Text::NONE, &[JITTER])],
            columns: &[Column::Cost("answer-time"), Column::Cost("store-calls"), Column::Cost("commits")],
        },
        Trial {
            title: Text::new("A double click", "连点两次"),
            note: Text::new("Both instances receive the payment concurrently.", "两个实例同时收到这笔支付。"),
            loads: &[Load::of(Text::NONE, &[JITTER, "customer=double-click"])],
            columns: PAID,
        },
        Trial {
            title: Text::new("The response is lost", "响应丢失"),
            note: Text::new("After 1 s the client retries on the other instance.", "一秒后，客户端向另一个实例重试。"),
            loads: &[Load::of(Text::NONE, &[JITTER, "drop=s1:paid.1:c"])],
            columns: PAID,
        },
        Trial {
            title: Text::new("A crash at the worst moment", "在最坏的时机宕机"),
            note: Text::new(
                "The instance crashes between charging and recording the key. If the strategy does both in one transaction, the instance crashes after its first commit instead.",
                "实例在扣款之后、写入幂等记录之前宕机；如果这两步在同一个事务里，宕机时机改为首次提交事务之后。",
            ),
            loads: &[Load { name: Text::NONE, link: &[JITTER], accident: Some(0) }],
            columns: PAID,
        },
        Trial {
            title: Text::new("An instance pauses", "实例停顿"),
            note: Text::new(
                "The instance pauses for 5 s after its first commit (with Redis, after the charge); the lease is 2 s.",
                "实例在首次提交后停顿 5 秒（Redis 方案是在扣款后停顿）；占位租约为 2 秒。",
            ),
            loads: &[Load { name: Text::NONE, link: &[JITTER], accident: Some(1) }],
            columns: PAID,
        },
    ],
};

const PAID: &[Column] = &[Column::Cost("answer-time"), Column::Guarantees];
const PAUSE: &[&str] = &["pause=s1@before:db:committed.1+5s"];
const FIRST_COMMIT: &[&[&str]] = &[&["crash=s1@before:db:committed.1"], PAUSE];

const fn payment(
    name: Text,
    parameters: &'static [&'static str],
    faults: &'static [&'static [&'static str]],
) -> ComparedStrategy {
    ComparedStrategy { name, protocol: "idempotent-request", parameters, accidents: faults }
}

pub static ORDERING: Comparison = Comparison {
    id: "ordering",
    family: Family::Requests,
    question: Text::new(
        "One order, three steps: which strategies preserve ordering, and at what cost?",
        "一笔订单三个步骤：哪些方案不乱序，代价是什么？",
    ),
    about: Text::new(
        "Two instances with four threads each; brokers have six partitions. Each order is inserted, updated and deleted. Each number is the median over the seeds, and links to its run.",
        "两个实例，各四个线程；消息队列有六个分区。每笔订单依次插入、修改、删除。\
         每个数字都是多次运行（不同随机种子）的中位数，点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "Use both a durable log (to tolerate crashes) and a sequence check in the database (to tolerate pauses). Make sure producer retries preserve order too, or an out-of-order step can block its partition. If only the final state matters, version checks let all threads run in parallel.",
        "建议同时采用两项措施：消息持久化，防止宕机时丢失；数据库校验序号，防止停顿时乱序。生产者重试也要保序，否则提前到达的步骤可能阻塞分区。只关心最终状态时，可以改用版本号校验，所有线程都能并行。",
    ),
    strategies: &[
        steps(Text::new("Any instance", "任意实例"), &["strategy=any"]),
        steps(Text::new("Hash + in-memory queues", "哈希 + 内存队列"), &["strategy=hash-queue"]),
        steps(Text::new("Kafka partitions", "Kafka 分区"), &["strategy=partitions"]),
        steps(Text::new("RocketMQ queue locks", "RocketMQ 队列锁"), &["strategy=locked-queue"]),
        steps(Text::new("Lock + sequence check", "分布式锁 + 序号"), &["strategy=lock", "guard=sequence"]),
        steps(Text::new("Any instance + version check", "任意实例 + 版本号"), &["strategy=any", "guard=version"]),
        steps(Text::new("Kafka + sequence check", "Kafka + 序号"), &["strategy=partitions", "guard=sequence"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("The cost of ordering", "保序的代价"),
            note: Text::new(
                "A burst of 16 orders, half of them for one hot key. The longest queue is the bottleneck, so results depend on how evenly each broker's hash distributes these keys.",
                "16 笔订单同时到达，其中一半集中在一个热点键上。积压最多的队列是瓶颈，因此结果取决于两种消息队列各自能否把这批键均匀地哈希到各队列。",
            ),
            loads: &[
                Load::of(Text::new("16 keys", "16 个键"), &[JITTER, "orders=16", "until=1min"]),
                Load::of(Text::new("a hot key", "热点键"), &[JITTER, "orders=16", "key=seller", "until=1min"]),
            ],
            columns: &[Column::Cost("throughput"), Column::Cost("longest-wait")],
        },
        Trial {
            title: Text::new("An instance joins", "加入一个实例"),
            note: Text::new(
                "The new instance joins while four orders are being inserted.",
                "新实例加入时，有四笔订单正在执行插入操作。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "orders=4", "standby=1", "do=s3@6ms:join", "until=30s"])],
            columns: APPLIED,
        },
        Trial {
            title: Text::new("An instance crashes", "一个实例宕机"),
            note: Text::new(
                "The instance crashes mid-request and doesn't restart.",
                "实例在处理过程中宕机，不再恢复。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "orders=4", "crash=s1@20ms", "until=90s"])],
            columns: APPLIED,
        },
        Trial {
            title: Text::new("An instance pauses", "一个实例停顿"),
            note: Text::new(
                "It pauses for 130 s, longer than any session timeout or lease.",
                "停顿 130 秒，超过所有会话超时和租约时长。",
            ),
            loads: &[Load::of(Text::NONE, &[JITTER, "orders=4", "pause=s1@20ms+130s", "until=3min"])],
            columns: APPLIED,
        },
    ],
};

const APPLIED: &[Column] = &[Column::Cost("longest-wait"), Column::Cost("unfinished"), Column::Guarantees];

const fn steps(name: Text, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy { name, protocol: "ordered-requests", parameters, accidents: &[] }
}
