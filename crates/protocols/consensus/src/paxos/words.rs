//! The protocol's summary, scope and glossary.

use super::{acceptor, message, proposer};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Consensus on a single value. In phase 1 a proposer collects promises from a majority of acceptors, which report what they have accepted. In phase 2 it proposes the highest-numbered reported value, or its own if there is none. Any two majorities intersect, so a chosen value never changes.",
    "就单个值达成共识。Prepare 阶段，提议者获得多数派接受者的承诺，并得知它们已接受的提案；Accept 阶段，提议者从中选出编号最大的提案并沿用其值，没有这样的提案才提议自己的值。任意两个多数派必有交集，所以选定的值不会再变。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "Competing proposers, each with its client's value; acceptors that persist promises and accepted proposals.",
        "多个提议者相互竞争，各自提议自己客户端的值；接受者会持久化承诺和已接受的提案。",
    ),
    Text::new(
        "Dropped, duplicated, delayed and reordered messages; crashes, power loss and partitions.",
        "消息丢失、重复、延迟和乱序；节点宕机、断电和网络分区。",
    ),
    Text::new(
        "Randomised backoff, immediate retry or a single leader; flexible quorums.",
        "被拒绝后随机退避、立即重试或只由 Leader 重试；Flexible Paxos 的 Quorum。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new(
        "A sequence of values: a replicated log runs one instance per slot (Multi-Paxos).",
        "多个值：复制日志的每个槽位都是一个 Paxos 实例（Multi-Paxos）。",
    ),
    Text::new("Byzantine faults and membership changes.", "拜占庭故障和成员变更。"),
];

pub static TERMS: &[Term] = terms![
    message::Message::TERMS,
    acceptor::Record::TERMS,
    proposer::Record::TERMS,
    message::Timer::TERMS,
    &[term(
        "garble",
        Text::new("disk corruption", "磁盘数据损坏"),
        Text::new("The disk returns a different value from the one written.", "磁盘读出的值与写入的不同。")
    )]
];
