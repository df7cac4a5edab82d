//! Comparisons of load balancing and hashing algorithms.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

/// Latency by load balancing algorithm.
pub static BALANCING: Comparison = Comparison {
    id: "balancing",
    family: Family::Balancing,
    question: Text::new(
        "Round robin, random, least active, hashing: which algorithm has the highest latency?",
        "轮询、随机、最少活跃、一致性哈希：哪种算法的延迟最高？",
    ),
    about: Text::new(
        "There are three providers with two workers each. The mean inter-arrival time is 3.5 ms and the mean service time is 15 ms, giving about 70% utilisation. Each number is the median across seeds; click it to open that run. The p99 is measured over one run's 300 requests.",
        "三个提供者，各有两个工作线程；请求平均间隔 3.5 ms，平均处理耗时 15 ms，利用率约 70%。每个数字都是多次运行（不同随机种子）的中位数，点击可打开对应的那次运行；p99 按单次运行的 300 个请求统计。",
    ),
    advice: Text::new(
        "For stateless providers, use least active or power of two choices: both avoid a slow provider. For key affinity, use consistent hashing with bounded loads.",
        "提供者无状态时，用最少活跃或随机二选一，可以避开慢节点。同一个键要固定发往同一个提供者时，用有界负载的一致性哈希。",
    ),
    strategies: &[
        strategy(Text::new("Round robin", "轮询"), &["algorithm=round-robin"]),
        strategy(Text::new("Random", "随机"), &["algorithm=random"]),
        strategy(Text::new("Power of two choices", "随机二选一（P2C）"), &["algorithm=two-choices"]),
        strategy(Text::new("Least active", "最少活跃"), &["algorithm=least-active"]),
        strategy(Text::new("Shortest response", "最短响应"), &["algorithm=shortest-response"]),
        strategy(Text::new("Hash ring", "一致性哈希"), &["algorithm=dubbo-ring"]),
        strategy(Text::new("Hash ring, bounded loads", "有界负载的一致性哈希"), &["algorithm=bounded-load"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("Identical providers", "各提供者性能相同"),
            note: Text::new(
                "Arrivals and service times are random. Load-aware algorithms keep queues short; hashing ignores load.",
                "请求随机到达，处理耗时也随机。感知负载的算法能减少排队，哈希类算法做不到。",
            ),
            loads: &[Load::of(Text::same(""), STEADY)],
            columns: LATENCIES,
        },
        Trial {
            title: Text::new("One provider is five times slower", "一个提供者慢了五倍"),
            note: Text::new(
                "Round robin, random and hashing keep sending a third of all requests to the slow provider, even though it runs at a fifth of the others' speed.",
                "慢提供者的速度只有其他提供者的五分之一，轮询、随机和哈希却仍把三分之一的请求发给它。",
            ),
            loads: &[Load::of(Text::same(""), SLOW)],
            columns: LATENCIES,
        },
        Trial {
            title: Text::new("Half of all requests are for one key", "一半请求访问同一个键"),
            note: Text::new(
                "Hashing sends all requests for a key to one provider, however evenly the ring is balanced. With bounded loads, the excess spills over to the next provider.",
                "按哈希路由时，同一个键的请求都会落到同一个提供者上，哈希环再均匀也无济于事。有界负载一致性哈希会把超出上限的请求转给下一个提供者。",
            ),
            loads: &[Load::of(Text::same(""), HOT)],
            columns: LATENCIES,
        },
    ],
};

/// Remapped keys by hashing algorithm.
pub static HASHING: Comparison = Comparison {
    id: "hashing",
    family: Family::Balancing,
    question: Text::new(
        "A provider leaves, another joins. How many keys are remapped?",
        "下线或新增一个提供者时，有多少个键需要迁移？",
    ),
    about: Text::new(
        "Four providers and 60 keys. Ideally, removing a provider moves a quarter of the keys (about 15), and adding a fifth provider moves a fifth of them (about 12). A key counts as moved when its next request goes to a different provider.",
        "四个提供者，60 个键。理想情况下，下线一个提供者只需迁移四分之一的键（约 15 个），加入第五个只需迁移五分之一（约 12 个）。如果某个键的下一次请求发往了其他提供者，就计为一次迁移。",
    ),
    advice: Text::new(
        "Use ketama, Maglev or rendezvous if any provider can join or leave, jump hash if providers are added or removed only at the end, and modulo if the provider count is fixed.",
        "任意提供者都可能上下线时，用 ketama、Maglev 或 rendezvous；只在列表末尾增删时，用跳跃哈希；数量固定时，用取模。",
    ),
    strategies: &[
        strategy(Text::new("Modulo", "取模"), &["algorithm=modulo"]),
        strategy(Text::new("IP hash (nginx)", "ip_hash（nginx）"), &["algorithm=ip-hash"]),
        strategy(
            Text::new("Ring: Dubbo, 160 virtual nodes", "哈希环：Dubbo，160 个虚拟节点"),
            &["algorithm=dubbo-ring"],
        ),
        strategy(Text::new("Ring: ketama", "哈希环：ketama"), &["algorithm=ketama"]),
        strategy(Text::new("Ring: Envoy", "哈希环：Envoy"), &["algorithm=envoy-ring"]),
        strategy(Text::same("Maglev"), &["algorithm=maglev"]),
        strategy(Text::new("Jump hash", "跳跃哈希（jump hash）"), &["algorithm=jump"]),
        strategy(Text::new("Rendezvous", "rendezvous（最高随机权重）"), &["algorithm=rendezvous"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("Nothing changes", "没有变动"),
            note: Text::new(
                "No key moves; the algorithms differ only in how evenly they spread keys.",
                "没有键发生迁移；各算法只在分布的均匀程度上有差别。",
            ),
            loads: &[Load::of(Text::same(""), KEYED)],
            columns: &[Column::Cost("keys-moved"), Column::Cost("busiest")],
        },
        Trial {
            title: Text::new("The second of four providers leaves", "四个提供者中的第二个下线"),
            note: Text::new(
                "Modulo hashing remaps most keys. So does jump hash, which renumbers all subsequent providers. Envoy's ring has a fixed size, so the remaining providers gain virtual nodes and some keys move between them. nginx's ip_hash keeps the slot of a server that is marked down.",
                "取模会迁移大部分键。跳跃哈希也是如此，因为排在后面的提供者都要重新编号。Envoy 的虚拟节点总数固定，剩余提供者分到的虚拟节点变多，因此它们之间也会迁移一部分键。nginx 的 ip_hash 则会保留已下线（down）服务器的位置。",
            ),
            loads: &[Load::of(Text::same(""), LEFT)],
            columns: &[Column::Cost("keys-moved"), Column::Cost("busiest")],
        },
        Trial {
            title: Text::new("A fifth provider joins", "加入第五个提供者"),
            note: Text::new(
                "Every algorithm except modulo remaps keys only to the new provider, with a few exceptions under Maglev and more under Envoy's ring. For nginx's ip_hash, this holds because the new server was already in the config, marked as down.",
                "除取模外，各算法都只把键迁移到新加入的提供者；Maglev 有少量例外，Envoy 的哈希环例外更多。nginx 的 ip_hash 能做到这一点，是因为新服务器事先已写入配置并标记为 down。",
            ),
            loads: &[Load::of(Text::same(""), JOINED)],
            columns: &[Column::Cost("keys-moved"), Column::Cost("busiest")],
        },
    ],
};

const LATENCIES: &[Column] = &[
    Column::Cost("latency-median"),
    Column::Cost("latency-99"),
    Column::Cost("at-once"),
    Column::Cost("busiest"),
    Column::Cost("failed"),
];

const STEADY: &[&str] =
    &["requests=300", "keys=100", "arrivals=poisson", "every=3500us", "service-times=exponential", "until=30s"];
const SLOW: &[&str] = &[
    "requests=300",
    "keys=100",
    "arrivals=poisson",
    "every=3500us",
    "service-times=exponential",
    "slow-provider=p3",
    "slow-factor=5",
    "until=30s",
];
const HOT: &[&str] = &[
    "requests=300",
    "keys=100",
    "popularity=one-hot",
    "arrivals=poisson",
    "every=3500us",
    "service-times=exponential",
    "until=30s",
];
const KEYED: &[&str] = &["providers=4", "requests=600", "keys=60", "until=60s"];
const LEFT: &[&str] = &["providers=4", "requests=600", "keys=60", "until=60s", "do=p2@3s:leave"];
const JOINED: &[&str] = &["providers=4", "standby=1", "requests=600", "keys=60", "until=60s", "do=p5@3s:join"];

const fn strategy(name: Text, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy { name, protocol: "load-balancer", parameters, accidents: &[] }
}
