//! Comparisons of load balancing and hashing algorithms.

use faultline_protocol::comparison::{Column, Comparison, Load, Trial, Way};
use faultline_protocol::prelude::*;

/// Latency by load balancing algorithm.
pub static BALANCING: Comparison = Comparison {
    id: "balancing",
    family: Family::Balancing,
    question: Text::new(
        "Round robin, random, least active, hashing: with which algorithm do requests wait longest?",
        "轮询、随机、最少活跃、一致性哈希：用哪种算法，请求等得最久？",
    ),
    about: Text::new(
        "Three providers with two workers each, a mean arrival interval of 3.5 ms and a mean service time of 15 ms: \
         about 70% utilisation. Each number is the median over seeds and opens its run; p99 is over one run's 300 \
         requests.",
        "三个提供者，每个两个工作线程；平均每 3.5 ms 来一个请求，处理一个平均要 15 ms，利用率约七成。每个数字都是多次运行（不同随机种子）的\
         中位数，点击可打开对应的那次运行；p99 指一次运行的 300 个请求中的第 99 百分位。",
    ),
    advice: Text::new(
        "For stateless providers, use least active or two choices: they avoid a slow one. For key affinity, use \
         consistent hashing with bounded loads.",
        "任何提供者都能处理请求时，用最少活跃或随机二选一，它们会避开慢节点。同一个键要固定在同一个提供者时，用有界负载的哈希环。",
    ),
    ways: &[
        way(Text::new("Round robin", "轮询"), &["algorithm=round-robin"]),
        way(Text::new("Random", "随机"), &["algorithm=random"]),
        way(Text::new("Power of two choices", "随机二选一（P2C）"), &["algorithm=two-choices"]),
        way(Text::new("Least active", "最少活跃"), &["algorithm=least-active"]),
        way(Text::new("Shortest response", "最短响应"), &["algorithm=shortest-response"]),
        way(Text::new("Hash ring", "一致性哈希"), &["algorithm=dubbo-ring"]),
        way(Text::new("Hash ring, bounded loads", "有界负载的一致性哈希"), &["algorithm=bounded-load"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("Equally fast providers", "各提供者一样快"),
            note: Text::new(
                "Arrivals and service times are random. Load-aware algorithms keep queues short; hashing cannot.",
                "请求随机到达，处理耗时也随机。看负载的算法能让队列保持较短，哈希类算法做不到。",
            ),
            loads: &[Load::of(Text::same(""), STEADY)],
            columns: LATENCIES,
        },
        Trial {
            title: Text::new("One provider is five times as slow", "一个提供者慢了五倍"),
            note: Text::new(
                "Round robin, random and hashing keep sending it a third of all requests, though it works at a \
                 fifth of the others' speed.",
                "轮询、随机和哈希仍把三分之一的请求发给它，而它的速度只有其他提供者的五分之一。",
            ),
            loads: &[Load::of(Text::same(""), SLOW)],
            columns: LATENCIES,
        },
        Trial {
            title: Text::new("Half of all requests are for one key", "一半请求是同一个键"),
            note: Text::new(
                "A hash sends all requests for a key to one provider, however even the ring is. With a bound, the \
                 excess spills to the next one.",
                "哈希把同一个键的请求全部发给一个提供者，环再均匀也没用；有界负载会把超出上限的部分交给环上的下一个。",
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
        "A provider leaves, another joins. How many keys move?",
        "一个提供者下线，或新加入一个。多少键会迁移？",
    ),
    about: Text::new(
        "Four providers and 60 keys. Ideally a removal moves a quarter of the keys, about 15, and a fifth provider \
         takes a fifth, about 12. A key counts as moved when its next request goes elsewhere.",
        "四个提供者，60 个键。理想情况下，只有下线者的键迁移，即四分之一，约 15 个；第五个加入时，迁给它的是五分之一，约 12 个。\
         一个键的下一次请求发给了别的提供者，就算迁移。",
    ),
    advice: Text::new(
        "Use ketama, Maglev or rendezvous when membership changes, jump hash when only the last provider does, and \
         modulo when the count is fixed.",
        "提供者会增减时，用 ketama、Maglev 或 rendezvous；只在末尾增减时，用跳跃哈希；数量固定时，用取模。",
    ),
    ways: &[
        way(Text::new("Modulo", "取模"), &["algorithm=modulo"]),
        way(Text::new("IP hash (nginx)", "ip_hash（nginx）"), &["algorithm=ip-hash"]),
        way(Text::new("Ring: Dubbo, 160 virtual nodes", "哈希环：Dubbo，160 个虚拟节点"), &["algorithm=dubbo-ring"]),
        way(Text::new("Ring: ketama", "哈希环：ketama"), &["algorithm=ketama"]),
        way(Text::new("Ring: Envoy", "哈希环：Envoy"), &["algorithm=envoy-ring"]),
        way(Text::same("Maglev"), &["algorithm=maglev"]),
        way(Text::new("Jump hash", "跳跃哈希（jump hash）"), &["algorithm=jump"]),
        way(Text::new("Rendezvous", "rendezvous（最高随机权重）"), &["algorithm=rendezvous"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("Nothing changes", "没有变动"),
            note: Text::new(
                "No key moves; the algorithms differ only in how evenly they spread keys.",
                "没有键迁移；差别只在分配得是否均匀。",
            ),
            loads: &[Load::of(Text::same(""), KEYED)],
            columns: &[Column::Cost("keys-moved"), Column::Cost("busiest")],
        },
        Trial {
            title: Text::new("The second of four leaves", "四个中的第二个下线"),
            note: Text::new(
                "Modulo moves most keys. So does jump hash, which renumbers every later provider. Envoy's ring \
                 keeps its size, so the remaining providers gain virtual nodes and exchange some keys. nginx's \
                 ip_hash keeps the slot of a server marked down.",
                "取模时大部分键都要迁移。跳跃哈希只有最后一个下线时迁移得少，否则后面的都要重新编号。Envoy 的环总点数固定，留下的提供者会增加\
                 虚拟节点，彼此的键也会迁移一些。nginx 的 ip_hash 会为标记为 down 的服务器保留位置。",
            ),
            loads: &[Load::of(Text::same(""), LEFT)],
            columns: &[Column::Cost("keys-moved"), Column::Cost("busiest")],
        },
        Trial {
            title: Text::new("A fifth joins", "第五个加入"),
            note: Text::new(
                "All but modulo move keys to the new provider only; Maglev nearly so, Envoy's ring less so. With nginx's ip_hash that \
                 is because the new server was listed before, as down.",
                "除取模外，键都只迁给新加入的提供者；Maglev 基本如此，Envoy 的环差一些。nginx 的 ip_hash 能做到，是因为新服务器早已以 down 状态\
                 写在配置里。",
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

const fn way(name: Text, parameters: &'static [&'static str]) -> Way {
    Way { name, protocol: "load-balancer", parameters, accidents: &[] }
}
