//! A comparison of leader election by consensus and by distributed lock.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

pub static LEADERS: Comparison = Comparison {
    id: "leaders",
    family: Family::Consensus,
    question: Text::new(
        "The leader crashes or is partitioned. How long does failover take, and can there be two leaders?",
        "Leader 宕机或被网络隔离：多久能完成切换？会不会同时有两个 Leader？",
    ),
    about: Text::new(
        "Raft and Multi-Paxos elect one of three servers. With Redis and ZooKeeper, two clients compete for a lock, and the holder is the leader. The timeouts are typical values: a 150 to 300 ms election timeout, a 30 s Redis lease and a 40 s ZooKeeper session. Each number is the median across seeds and links to the corresponding run.",
        "Raft 和 Multi-Paxos 从三台服务器中选出 Leader；\
         Redis 和 ZooKeeper 则是两个客户端抢锁，持锁者就是 Leader。\
         超时都取常用值：选举超时 150 到 300 ms，Redis 租期 30 s，ZooKeeper 会话 40 s。\
         每个数字都是多次运行的中位数，点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "With any of these, two nodes can both believe that they are the leader (split brain). In Raft and Paxos the old leader can't commit anything, because a majority rejects it. With a lock, the protected resource must reject the old holder: use fencing tokens.",
        "任何方案都可能出现两个节点同时自认为是 Leader（脑裂）。在 Raft 和 Paxos 中，旧 Leader 得不到多数派确认，无法提交；使用锁时，只能由资源方通过 fencing token 拒绝旧 Leader。",
    ),
    strategies: &[
        strategy(Text::new("Raft with CheckQuorum", "Raft，开启 CheckQuorum"), "raft", &[], SERVER_FAULTS),
        strategy(
            Text::new("Raft without CheckQuorum", "Raft，关闭 CheckQuorum"),
            "raft",
            &["step-down=off"],
            SERVER_FAULTS,
        ),
        strategy(
            Text::same("Multi-Paxos"),
            "multi-paxos",
            &["heartbeat=50ms", "election=150ms", "spread=150ms"],
            SERVER_FAULTS,
        ),
        strategy(
            Text::new("Redis lock, replica and Sentinel", "Redis 锁，主从 + Sentinel"),
            "redis-lock",
            &["watchdog=on", "replica=on", "work=1h", "think=0ms"],
            &[&["crash=c1@5s"], &["partition=c1/c2,m,r,s@5s"], &["crash=m@after:ok.1:c1", "do=s@30s:failover"]],
        ),
        strategy(
            Text::new("ZooKeeper lock, three servers", "ZooKeeper 锁，三台服务器"),
            "zookeeper-lock",
            &["servers=3", "work=1h", "think=0ms"],
            &[&["crash=c1@5s"], &["partition=c1/c2,r,z1,z2,z3@5s"], &["crash=z3@5s"]],
        ),
    ],
    searched: None,
    trials: &[Trial {
        title: Text::new("Crashes and partitions", "宕机与网络分区"),
        note: Text::new(
            "Raft avoids having two leaders at once only with CheckQuorum, which makes a leader step down if it doesn't hear from a majority within an election timeout. In these runs it steps down before its successor is elected, so the overlap is 0, but that depends on timing and is not guaranteed. Without CheckQuorum (as in the Raft chapter's stale read, and in this Multi-Paxos implementation), the old leader doesn't step down until the partition heals. A lock changes hands only when its lease or session expires, and a partitioned holder may not notice. If the Redis primary crashes before it replicates the lock, Sentinel promotes a replica that grants the lock again.",
            "只有开启 CheckQuorum，Raft 的双 Leader 时长才为 0：Leader 在一个选举超时内收不到多数派的响应，就会主动退位。在这几次模拟中，旧 Leader 都在新 Leader 当选前退位，但这取决于时序，协议并不保证。没有 CheckQuorum 时（如 Raft 一章中读到旧值的例子，以及这里的 Multi-Paxos），旧 Leader 要到分区恢复后才退位。分布式锁则要等租约或会话过期，才能被其他客户端获取，而被隔离的持有者可能感知不到锁已失效。如果 Redis 主库在把锁复制到从库之前宕机，Sentinel 选出的新主库会再次授予这把锁。",
        ),
        loads: &[
            Load { name: Text::new("leader crashes", "Leader 宕机"), link: RUN_LENGTH, accident: Some(0) },
            Load {
                name: Text::new("leader is partitioned", "Leader 被网络隔离"), link: RUN_LENGTH, accident: Some(1)
            },
            Load {
                name: Text::new("follower or lock server crashes", "Follower 或锁服务节点宕机"),
                link: RUN_LENGTH,
                accident: Some(2),
            },
        ],
        columns: &[Column::Cost("without-leader"), Column::Cost("two-leaders")],
    }],
};

/// Longer than any lease or session timeout.
const RUN_LENGTH: &[&str] = &["until=100s"];

/// Of three servers, s1 is the leader and s2 a follower.
const SERVER_FAULTS: &[&[&str]] = &[&["crash=s1@5s"], &["partition=s1/s2,s3@5s"], &["crash=s2@5s"]];

const fn strategy(
    name: Text,
    protocol: &'static str,
    parameters: &'static [&'static str],
    accidents: &'static [&'static [&'static str]],
) -> ComparedStrategy {
    ComparedStrategy { name, protocol, parameters, accidents }
}
