//! A comparison of the consensus protocols under the same faults.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

pub static CONSENSUS: Comparison = Comparison {
    id: "consensus",
    family: Family::Consensus,
    question: Text::new(
        "The leader crashes, is partitioned or has a slow disk. How long do clients wait?",
        "Leader 宕机、被网络隔离或磁盘变慢时，客户端要等多久？",
    ),
    about: Text::new(
        "A client increments a counter 20 times. Messages take 10 ms and an fsync takes 1 ms. The heartbeat interval is 50 ms, and the election timeout is 150 to 300 ms. Single-decree Paxos chooses one value and has no leader, so Proposer 1 stands in for the leader. Each number is the median across seeds and links to the corresponding run.",
        "客户端给计数器加一，共 20 次。网络延迟 10 ms，刷盘 1 ms；心跳间隔 50 ms，选举超时 150 到 300 ms。\
         Basic Paxos 只确定一个值，没有 Leader，这里用第一个 Proposer 代替。\
         每个数字都是多次运行的中位数，点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "In Raft, enable both PreVote and CheckQuorum, so that a partial partition doesn't cause repeated elections.",
        "使用 Raft 时，应同时开启 PreVote 和 CheckQuorum，避免部分网络分区引起反复选举。",
    ),
    strategies: &[
        replicated_log(Text::new("Raft, all extensions", "Raft，开启全部扩展"), "raft", &["commands=20"]),
        replicated_log(
            Text::new("Basic Raft", "基础 Raft"),
            "raft",
            &["pre-vote=off", "step-down=off", "ignore-votes=off", "commands=20"],
        ),
        replicated_log(
            Text::same("Multi-Paxos"),
            "multi-paxos",
            &["heartbeat=50ms", "election=150ms", "spread=150ms", "commands=20"],
        ),
        ComparedStrategy {
            name: Text::new("Single-decree Paxos", "Basic Paxos"),
            protocol: "paxos",
            parameters: &[],
            accidents: SINGLE_DECREE_FAULTS,
        },
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("No faults", "没有故障"),
            note: Text::new(
                "A request takes two round trips: client to leader, and leader to a majority. In Paxos both round trips go to a majority, and the client is co-located with the proposer. Adding servers increases the message count, but not the latency. The Raft and Multi-Paxos message counts include five seconds of heartbeats; Paxos has no heartbeats.",
                "一个请求需要两个 RTT：客户端到 Leader，Leader 到多数派。Paxos 的客户端与 Proposer 在同一节点，两个 RTT 都发生在 Proposer 与多数派之间。增加服务器只增加消息数，不增加延迟。Raft 和 Multi-Paxos 的消息数包含 5 秒内的心跳，Paxos 没有心跳。",
            ),
            loads: &[load(Text::new("3 servers", "3 台服务器"), 0), load(Text::new("5 servers", "5 台服务器"), 1)],
            columns: &[Column::Cost("answer-time"), Column::Cost("messages-per-answer")],
        },
        Trial {
            title: Text::new("Leader failure", "Leader 故障"),
            note: Text::new(
                "In Raft and Multi-Paxos the leader fails after one second, and clients wait for an election, retrying on another server after a 100 ms timeout. In Paxos, Proposer 1 fails in phase 1 and Proposer 2 gets a request at 100 ms. The wait ends when either proposer learns the value, and each round counts as an election.",
                "Raft 和 Multi-Paxos 的 Leader 在第 1 秒发生故障，客户端要等新 Leader 选出；请求超过 100 ms 未响应就换一台服务器重试。Paxos 的第一个 Proposer 在 Prepare 阶段发生故障，第二个在 100 ms 时收到请求；任一 Proposer 得知选定的值，即视为恢复。每轮提案计为一次选举。",
            ),
            loads: &[
                load(Text::new("crash", "宕机"), 2),
                load(Text::new("partition", "网络分区"), 3),
                load(Text::new("can send but not receive", "只能发送，不能接收"), 4),
                load(Text::new("one link down", "一条链路中断"), 5),
            ],
            columns: &[
                Column::Cost("longest-wait"),
                Column::Cost("without-leader"),
                Column::Cost("elections"),
                Column::Guarantees,
            ],
        },
        Trial {
            title: Text::new("One disk is 30 times slower", "一块磁盘慢 30 倍"),
            note: Text::new(
                "A majority is enough, so a commit doesn't wait for the slow disk, even if it is the leader's. Only \
                 a Paxos proposer waits for its own disk: it must persist the proposal number before it sends \
                 Prepare.",
                "多数派落盘即可提交，不用等慢盘，即使慢盘在 Leader 上。只有 Paxos 的 Proposer 必须等本地刷盘：提案编号落盘后才能发送 Prepare。",
            ),
            loads: &[
                load(Text::new("on the leader", "Leader 磁盘慢"), 6),
                load(Text::new("on a follower", "Follower 磁盘慢"), 7),
            ],
            columns: &[Column::Cost("answer-time")],
        },
    ],
};

/// The parameters and faults of each load for Raft and Multi-Paxos, indexed by `Load::accident`.
const REPLICATED_LOG_FAULTS: &[&[&str]] = &[
    &["servers=3"],
    &["servers=5"],
    &["client-timeout=100ms", "crash=s1@1s"],
    &["client-timeout=100ms", "partition=s1/c1,s2,s3@1s+3s"],
    &["client-timeout=100ms", "oneway=s2,s3/s1@1s"],
    &["client-timeout=100ms", "partition=s1/s3@1s"],
    &["slow-disk=1"],
    &["slow-disk=2"],
];

/// The same for single-decree Paxos. At 15 ms the promises to `p1` are in flight.
const SINGLE_DECREE_FAULTS: &[&[&str]] = &[
    &["proposers=1", "acceptors=3"],
    &["proposers=1", "acceptors=5"],
    &["crash=p1@15ms"],
    &["partition=p1/p2,a1,a2,a3@15ms+3s"],
    &["oneway=a1,a2,a3/p1@15ms"],
    &["partition=p1/a3@15ms"],
    &["proposers=1", "slow-disk=1"],
    &["proposers=1", "slow-disk=2"],
];

const fn replicated_log(name: Text, protocol: &'static str, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy { name, protocol, parameters, accidents: REPLICATED_LOG_FAULTS }
}

const fn load(name: Text, index: usize) -> Load {
    Load { name, link: &["until=5s"], accident: Some(index) }
}

#[cfg(test)]
mod tests {
    use super::CONSENSUS;
    use crate::tests::scenario;
    use faultline_scenario::run::Run;

    /// One measure for each protocol, under one load of one trial.
    fn costs(trial: usize, load: usize, id: &str) -> Vec<Option<u64>> {
        let runs = CONSENSUS
            .strategies
            .iter()
            .map(|strategy| Run::of(scenario(&strategy.under(&CONSENSUS.trials[trial].loads[load]))));
        runs.map(|run| run.measures().into_iter().find(|measure| measure.id == id).expect("a measure").value).collect()
    }

    #[test]
    fn latency_is_unaffected_by_cluster_size_and_slow_disks_except_at_a_proposer() {
        let baseline = [41_000, 41_000, 41_000, 43_000].map(Some);
        for (trial, load) in [(0, 0), (0, 1), (2, 1)] {
            assert_eq!(costs(trial, load, "answer-time"), baseline);
        }
        assert_eq!(costs(2, 0, "answer-time"), [41_000, 41_000, 41_000, 72_000].map(Some));
    }
}
