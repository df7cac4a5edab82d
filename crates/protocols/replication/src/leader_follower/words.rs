//! The summary, the model's scope, the glossary and the protocol's own faults.

use super::log::Record;
use super::message::{ClientMessage, Message, Timer};
use super::server::{LARGE_WRITE, REPORT};
use crate::components::register::{self, Verb};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "The primary accepts writes; replicas apply its binlog and serve reads. Replication lag causes stale \
         reads, and a failover keeps only the writes that the promoted replica has received.",
    "主库负责写，从库回放 binlog 并分担读。主从延迟会导致读到旧值；主从切换后，只有新主库已收到的写入才会保留。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Four replication modes from MySQL and PostgreSQL. A replica receives the log first and applies it later.",
        "四种复制模式，取自 MySQL 和 PostgreSQL。从库先接收日志，再回放。",
    ),
    Text::new(
        "A replica acknowledges after an fsync, as MySQL does with sync_relay_log=1. By default, MySQL doesn't wait for the fsync.",
        "从库刷盘后才确认，相当于 MySQL 设置了 sync_relay_log=1。MySQL 默认不等刷盘就确认。",
    ),
    Text::new(
        "After the semi-sync timeout, the primary acknowledges writes at once. A client whose write timed out writes again after that.",
        "半同步超时后，主库收到写入就立即确认。写入超时的客户端会在这之后再写一次。",
    ),
    Text::new(
        "Five read routing policies. Each request carries the client's log position.",
        "五种读路由策略。客户端随请求带上自己的位点。",
    ),
    Text::new(
        "Failover by a single monitor, which tolerates at most one unresponsive server. Fencing uses a lease.",
        "由单个监控节点做主从切换，切换时最多容忍一个数据库无响应；通过租约隔离旧主库。",
    ),
    Text::new(
        "The old primary rejoining and truncating its divergent log.",
        "旧主库恢复后重新加入，并截断分叉的日志。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new("Tables and transactions: the database holds a single value.", "表和事务：数据库里只有一个值。"),
    Text::new(
        "A proxy: servers forward requests themselves. A sticky client stays pinned to its replica even when that replica is down.",
        "读写分离代理。这里由各数据库实例自行转发请求；客户端绑定某个从库后，即使该从库宕机也不会切换。",
    ),
    Text::new(
        "Waiting for ACKs from multiple replicas; parallel replication with preserved commit order; crash recovery time.",
        "等待多个从库的 ACK；保证提交顺序的并行回放；崩溃恢复的耗时。",
    ),
];

pub const TERMS: &[Term] =
    terms![Verb::TERMS, ClientMessage::TERMS, register::Timer::TERMS, Message::TERMS, Record::TERMS, Timer::TERMS];

fn is_server(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('s')
}

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: LARGE_WRITE,
        name: Text::new("Make the next write a large transaction", "将下一次写入设为大事务"),
        help: Text::new(
            "Applies to the primary. Replicas take 1,000 times as long as usual to apply this write.",
            "作用于主库：从库回放这次写入的耗时是平常的 1000 倍。",
        ),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: REPORT,
        name: Text::new("A reporting query takes a lock", "报表查询加锁"),
        help: Text::new(
            "On a replica: it keeps receiving the log and serving reads, but applies nothing for this many seconds.",
            "作用于从库：这几秒内照常接收日志、处理读请求，但回放被阻塞。",
        ),
        applies: is_server,
        arguments: &[Argument::number("seconds", "seconds", "秒数", 1..=60)],
    },
];
