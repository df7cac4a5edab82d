//! A measured comparison of the locks.

use crate::components::locking::property;
use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

/// All locks, with both recipes of the Redis lock.
pub static LOCKS: Comparison = Comparison {
    id: "locks",
    family: Family::Locks,
    question: Text::new(
        "Redis or ZooKeeper, and how do memcached and RedLock compare?",
        "Redis 还是 ZooKeeper？memcached 和 RedLock 的开销又如何？",
    ),
    about: Text::new(
        "Each client acquires the lock once, works for 1 s and writes. Latency is 1 ms; TTLs and ZooKeeper's session timeout are 30 s; polling clients retry within 200 ms. Each number is the median across seeds and links to the corresponding run.",
        "每个客户端加锁一次，执行业务 1 s 后写入。网络延迟 1 ms；TTL 和 ZooKeeper 会话超时都是 30 s；\
         轮询间隔不超过 200 ms。数字是多次运行的中位数，点击可打开对应的运行。",
    ),
    advice: Text::new(
        "Use Redis if the lock is only there to avoid duplicate work, and Redisson if contention is high. Use ZooKeeper if you need a fair lock. If the lock protects data, add fencing tokens in either case.",
        "如果只为避免重复执行，用 Redis，竞争激烈时用 Redisson；如果需要公平锁，用 ZooKeeper。要保证数据正确，两者都必须配合 fencing token。",
    ),
    strategies: &[
        ComparedStrategy::of(Text::same("memcached add"), "memcached-lock", &["turns=1"]),
        ComparedStrategy::of(Text::same("Redis SET NX PX"), "redis-lock", &["turns=1"]),
        ComparedStrategy::of(
            Text::new("Redisson: Pub/Sub and watchdog", "Redisson：订阅 + 看门狗"),
            "redis-lock",
            &["turns=1", "recipe=redisson", "watchdog=on"],
        ),
        ComparedStrategy::of(Text::new("RedLock, five instances", "RedLock，五个节点"), "redlock", &["turns=1"]),
        ComparedStrategy::of(
            Text::new("ZooKeeper queue", "ZooKeeper 排队"),
            "zookeeper-lock",
            &["turns=1", "session=30s"],
        ),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("As contention grows", "竞争加剧时"),
            note: Text::new(
                "With polling, every waiter keeps sending requests. A queue wakes one waiter; Pub/Sub wakes all \
                 of them.",
                "使用轮询时，每个等待者都会反复发送请求；排队方式每次只唤醒一个等待者，Pub/Sub 则会全部唤醒。",
            ),
            loads: &[
                Load::of(Text::new("2 clients", "2 个客户端"), &["clients=2", "until=60s"]),
                Load::of(Text::new("4 clients", "4 个客户端"), &["clients=4", "until=60s"]),
                Load::of(Text::new("6 clients", "6 个客户端"), &["clients=6", "until=60s"]),
            ],
            columns: &[Column::Cost("messages-per-grant"), Column::Cost("polls-per-grant"), Column::Cost("hand-over")],
        },
        Trial {
            title: Text::new("A client crashes after 1.5 s", "客户端在 1.5 s 时宕机"),
            note: Text::new(
                "Two clients arrive within 2 s. A crashed holder's lock is freed only when its TTL or session expires. Only runs in which the crashed client held the lock are counted.",
                "两个客户端在 2 s 内先后请求加锁。持有者宕机后，要等 TTL 或会话过期，锁才会释放。统计只包含持锁期间宕机的情况。",
            ),
            loads: &[Load::of(Text::same(""), &["think=2s", "until=120s", "crash=c1@1.5s"])],
            columns: &[Column::Cost("freed-after"), Column::Failed(property::ONE_HOLDER.id)],
        },
        Trial {
            title: Text::new("A client is paused for 45 s", "客户端停顿 45 s"),
            note: Text::new(
                "The pause outlasts every TTL and session timeout. RedLock passes only because its client checks the lease before writing, not because it has five instances. The Redis and memcached locks also pass if “On lease expiry” is set to “stop”. Without fencing, none of these locks is safe against a pause between the check and the write.",
                "停顿时长超过了所有 TTL 和会话超时。RedLock 没有出错，靠的不是五个节点，而是客户端在写入前检查租期；Redis 锁和 memcached 锁把“租期结束时”设为“停止执行”，也有同样的效果。如果停顿发生在检查与写入之间，就只能靠 fencing token 防护。",
            ),
            loads: &[
                Load::of(
                    Text::new("no fencing tokens", "无 fencing token"),
                    &["think=2s", "until=120s", "pause=c1@1.5s+45s", "fencing=off"],
                ),
                Load::of(
                    Text::new("fencing tokens", "有 fencing token"),
                    &["think=2s", "until=120s", "pause=c1@1.5s+45s", "fencing=on"],
                ),
            ],
            columns: &[Column::Failed(property::ONE_HOLDER.id), Column::Failed(property::NO_STALE_WRITE.id)],
        },
    ],
};

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_protocol::Values;
    use faultline_sim::time::Span;

    /// With different timeouts, the table would compare the settings rather than the locks.
    #[test]
    fn all_locks_use_the_same_expiry_time() {
        for lock in LOCKS.strategies {
            let protocol = crate::PROTOCOLS.iter().find(|protocol| protocol.id() == lock.protocol).expect("a protocol");
            let key = if lock.protocol == "zookeeper-lock" { "session" } else { "lease" };
            let set = lock.parameters.iter().find_map(|parameter| parameter.strip_prefix(key)?.strip_prefix('='));
            let mut values = Values::defaults(protocol.parameters());
            let parameter = protocol.parameters().iter().find(|parameter| parameter.key == key).expect("a parameter");
            if let Some(set) = set {
                values.set(parameter.key, parameter.parse(set).expect("a time"));
            }
            assert_eq!(values.time(key), Span::seconds(30), "{}", lock.name.en);
        }
    }
}
