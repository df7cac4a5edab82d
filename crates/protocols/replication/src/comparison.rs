//! Comparisons of replication strategies under the same partition.

use crate::components::register::properties::LINEARIZABLE;
use faultline_components::partition::MAJORITY_SERVED;
use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

const COLUMNS: &[Column] = &[
    Column::Cost("read-time"),
    Column::Cost("write-time"),
    Column::Cost("minority-reads"),
    Column::Cost("minority-writes"),
    Column::Cost(MAJORITY_SERVED),
    Column::Cost("lost"),
    Column::Failed(LINEARIZABLE.id),
];
const TITLE: Text =
    Text::new("Server 1 is partitioned from the other two for 600 ms", "服务器 1 与另外两台发生网络分区，持续 600 ms");
const PARTITION: &str = "partition=c1,s1/c2,s2,s3@300ms+600ms";

pub static CAP: Comparison = Comparison {
    id: "cap",
    family: Family::Replication,
    question: Text::new("The network is partitioned. Which side stays available?", "网络分区了，哪一边还能继续服务？"),
    about: Text::new(
        "Three servers, with about 5 ms of latency between them, replicate one value. Client 1 uses Server 1 and Client 2 uses Server 2; each reads or writes every 15 ms, with a 100 ms timeout. Each figure is the median over the seeds, and links to its run.",
        "三台服务器各存有同一个值的副本，彼此之间的延迟约 5 ms。客户端 1 连接服务器 1，客户端 2 连接服务器 2，每 15 ms 读或写一次，超时时间为 100 ms。每个数字都是多次运行的中位数，点击可打开对应的运行。",
    ),
    advice: Text::new(
        "If stale reads are unacceptable, choose CP: use quorums, and accept that the minority side is unavailable. If downtime is unacceptable, choose AP: serve requests on both sides and keep siblings, which the application must merge.",
        "不能容忍旧值就选 CP：读写都需多数派确认，代价是少数派一侧不可用。不能容忍停服就选 AP：两侧都继续服务并保留并发版本，代价是应用要合并冲突。",
    ),
    strategies: &[
        register(Text::new("Single replica on Server 2", "单副本（服务器 2）"), &["strategy=one-copy"]),
        register(
            Text::new("Leader on Server 2, follower reads", "Leader 在服务器 2，Follower 可读"),
            &["strategy=leader"],
        ),
        register(Text::new("Quorum, no write-back", "多数派，读时不回写"), &["strategy=majority"]),
        register(Text::new("Quorum with write-back", "多数派，读时回写"), &["strategy=write-back"]),
        register(Text::new("Leader lease on Server 1", "Leader 租约（服务器 1）"), &["strategy=lease"]),
        register(Text::new("Multi-leader, last write wins", "多主，最后写入者胜（LWW）"), &["strategy=last-write"]),
        register(Text::new("Multi-leader, keep siblings", "多主，保留并发版本"), &["strategy=versions"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: TITLE,
            note: Text::new(
                "The lease lasts 200 ms. Leader leases and quorums without write-back are linearizable here only by chance: the next table shows counterexamples.",
                "租约为 200 ms。Leader 租约和不回写的多数派读在这里只是碰巧满足线性一致性，下一张表给出了反例。",
            ),
            loads: &[Load::of(
                Text::NONE,
                &["clients=load", "requests=75", "lease=200ms", "latency=5ms", "latency-model=uniform", PARTITION],
            )],
            columns: COLUMNS,
        },
        Trial {
            title: Text::new("Two rare faults", "两种少见的故障"),
            note: Text::new(
                "Without write-back, quorum reads can return the new value and then the old one while a write is in \
         flight. A 1 s lease is safe only while clock drift is bounded.",
                "写入尚未完成时，多数派读如果不回写，就可能先读到新值、再读到旧值。1 秒的租约也只有在时钟漂移有界时才安全。",
            ),
            loads: &[
                Load::of(
                    Text::new("a slow write", "慢写入"),
                    &["clients=read-meanwhile", "slow=s1:s2@10.3ms+5ms~50ms", "slow=s1:s3@10.3ms+25ms~50ms"],
                ),
                Load::of(
                    Text::new("a partition and a slow clock", "分区，且时钟偏慢"),
                    &["clients=write-later", "rate=s1@1ms-200000", "partition=c1,s1/c2,s2,s3@20ms"],
                ),
            ],
            columns: &[Column::Failed(LINEARIZABLE.id)],
        },
    ],
};

pub static STORES: Comparison = Comparison {
    id: "stores",
    family: Family::Replication,
    question: Text::new(
        "Five data stores, one partition. What does each sacrifice?",
        "同一次分区，五种存储各放弃了什么？",
    ),
    about: Text::new(
        "The latency between the three servers is about 2 ms. Server 1 is the initial leader or primary, if there is one. Client 1 is on Server 1's side of the partition and Client 2 is on the other side; both read and write the same value. In Raft, Client 1 increments a counter and Client 2 reads it. Each figure is the median across seeds and links to its run.",
        "三台服务器之间的延迟约 2 ms，有主节点的方案都以服务器 1 为初始主节点。分区后，客户端 1 与服务器 1 在同一侧，客户端 2 在另一侧，两者读写同一个值；Raft 保存的是计数器，由客户端 1 自增、客户端 2 读取。每个数字都是多次运行的中位数，点击可打开对应的运行。",
    ),
    advice: Text::new(
        "A store that accepts writes on the minority side can lose them later. To prevent this, have a second server acknowledge each write, and fence the old leader before promoting a new one.",
        "如果少数派一侧仍接受写入，事后就可能丢数据。要避免丢失，每次写入都必须由第二台服务器确认，并且先隔离旧主，再提升新主。",
    ),
    strategies: &[
        store(
            Text::new("Primary/replica, async", "主从，异步复制"),
            "leader-follower",
            &["failover=unfenced", "failover-after=150ms"],
            &[&["clients=load", "requests=58", "latency-model=uniform", PARTITION_WITH_MONITOR]],
        ),
        store(
            Text::new("Primary/replica, semi-sync and fenced", "主从，半同步并隔离旧主"),
            "leader-follower",
            &["strategy=after-sync", "unconfirmed=wait", "reads=leader", "failover=fenced", "failover-after=150ms"],
            &[&["clients=load", "requests=58", "latency-model=uniform", PARTITION_WITH_MONITOR]],
        ),
        store(
            Text::new("Quorum store, W = R = 1", "NWR，W = R = 1"),
            "quorum-store",
            &["w=1", "r=1"],
            LOAD_AND_PARTITION,
        ),
        store(Text::new("Quorum store, W = R = 2", "NWR，W = R = 2"), "quorum-store", &[], LOAD_AND_PARTITION),
        store(
            Text::same("Raft"),
            "raft",
            &["commands=20", "queries=30", "interval=15ms", "client-timeout=50ms", "until=2s"],
            &[&[PARTITION]],
        ),
    ],
    searched: None,
    trials: &[Trial {
        title: TITLE,
        note: Text::new(
            "Raft clients retry until they get a response, so majority-side requests are delayed but don't fail. The other clients time out after 100 ms.",
            "Raft 客户端会一直重试，所以多数派一侧的请求只会变慢，不会失败。其他存储的客户端超时时间为 100 ms。",
        ),
        loads: &[Load { name: Text::NONE, link: &["latency=2ms"], accident: Some(0) }],
        columns: COLUMNS,
    }],
};

/// The failover monitor is on the majority side.
const PARTITION_WITH_MONITOR: &str = "partition=c1,s1/c2,s2,s3,m@300ms+600ms";
const LOAD_AND_PARTITION: &[&[&str]] = &[&["clients=load", "requests=58", "latency-model=uniform", PARTITION]];

const fn register(name: Text, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy::of(name, "partitioned-register", parameters)
}

const fn store(
    name: Text,
    protocol: &'static str,
    parameters: &'static [&'static str],
    accidents: &'static [&'static [&'static str]],
) -> ComparedStrategy {
    ComparedStrategy { name, protocol, parameters, accidents }
}
