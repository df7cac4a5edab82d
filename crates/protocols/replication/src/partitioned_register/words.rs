//! The summary, the model's scope and the glossary.

use super::message::{Message, Timer};
use super::replica::Record;
use crate::components::causality::VersionVector;
use crate::components::register::{self, Verb};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "The CAP theorem on one replicated value. During a partition, a server either waits for a quorum and is unavailable (CP), or responds locally and may return stale data (AP). Compare seven strategies under the same partition.",
    "用多副本寄存器演示 CAP 定理。网络分区时，服务器要么等待多数派，牺牲可用性（CP）；要么直接响应，牺牲一致性（AP）。在同一分区故障下对比七种策略。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "A read/write register and two clients, each connected to its nearest server.",
        "一个可读写的寄存器；两个客户端各连一台就近的服务器。",
    ),
    Text::new(
        "Quorums with and without write-back; a fixed leader with followers; an elected leader with a lease.",
        "多数派读写（回写或不回写）；固定 Leader 的主从复制；带租约和选举的 Leader。",
    ),
    Text::new(
        "Last write wins with wall-clock timestamps; siblings detected by version vectors.",
        "基于物理时钟的最后写入者胜（LWW）；用版本向量识别并发版本。",
    ),
    Text::new(
        "A request counts as available only if it completes within the client timeout. The theorem itself puts no bound on response time.",
        "这里以请求能否在客户端超时前完成来判定可用性；定理本身不限制响应时间。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Compare-and-set, increments and transactions: they need consensus, not just write-back.",
        "CAS、自增和事务：仅靠回写无法实现，需要共识算法。",
    ),
    Text::new(
        "Retries: a dropped request is not resent, and a client never switches servers.",
        "重试：丢失的请求不会重发，客户端也不会切换服务器。",
    ),
    Text::new(
        "Heartbeats and anti-entropy. A broken connection is retried three times.",
        "心跳和后台反熵。连接断开后只重连三次。",
    ),
];

pub const TERMS: &[Term] = terms![
    Verb::TERMS,
    register::Message::<VersionVector>::TERMS,
    register::Timer::TERMS,
    Message::TERMS,
    Timer::TERMS,
    Record::TERMS,
];
