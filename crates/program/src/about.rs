//! What is modelled for a program, and what is not.

use faultline_lang::{Component, Module};
use faultline_text::Text;

pub const SUMMARY: Text = Text::new(
    "A user-written program. Its title, names and comments come from its author.",
    "用户编写的程序。标题、名称和注释均由作者提供。",
);

pub const NO_PROPERTIES: Text = Text::new(
    "This program has no @always or @eventually property, so no search can pass. One can still find run-time errors.",
    "该程序没有 @always 或 @eventually 性质，搜索不可能通过，只能发现运行时错误。",
);

/// The last is about `Database`.
const MODELLED: &[Text] = &[
    Text::new("A task runs without interruption until it waits.", "任务在等待之前不会被打断。"),
    Text::new(
        "Calls between the program's nodes can be dropped, duplicated or reordered, unless the caller is assumed to be ordered. Calls to a component use a connection pool, so one that times out can still be executed, even after later ones. A connection can be reset.",
        "程序节点之间的调用可能丢失、重复或乱序（调用方声明为 ordered 时除外）；对内置组件的调用走连接池，因此超时的请求仍可能被执行，甚至晚于之后的请求。连接可能被重置。",
    ),
    Text::new(
        "Sends and durable changes keep the program's order: a change is synced before any later message leaves.",
        "发送消息和持久化修改按代码顺序执行：修改刷盘之后，后面的消息才会发出。",
    ),
    Text::new(
        "Database rolls back a client's transaction 30 s after a partition cuts it off, even if it is idle. With its default settings, a real server keeps the locks for hours, until TCP keepalive or an idle timeout ends the session.",
        "客户端被网络分区隔开 30 秒后，Database 会回滚它的事务，即使会话处于空闲状态。真实的数据库在默认配置下会持锁数小时，直到 TCP keepalive 或空闲超时结束会话。",
    ),
];

pub fn modelled(has_database: bool) -> &'static [Text] {
    &MODELLED[..MODELLED.len() - usize::from(!has_database)]
}

pub fn not_modelled(module: &Module) -> Vec<Text> {
    let component = |component| match component {
        Component::Database => Text::new(
            "Database: query plans, undeclared foreign keys, table locks, triggers, lock timeouts, InnoDB's purge, replicas, and pools that run out of connections. A partitioned client keeps its locks for only 30 s, and a ROLLBACK is never overtaken.",
            "Database：执行计划、未声明的外键、表锁、触发器、锁等待超时、InnoDB 的 purge、从库，以及连接池耗尽。被分区隔开的客户端只会持锁 30 秒，ROLLBACK 总是先于后续请求到达。",
        ),
        Component::Redis => Text::new(
            "Redis: eviction, RDB snapshots, Sentinel's own election, and clients that look the primary up again, or resend a command more than once, after a timeout or to a group. The client has decode_responses=True, and real code needs int(…) before it computes with a stored number.",
            "Redis：内存淘汰、RDB 快照、Sentinel 自身的选举，以及客户端重新查询主库地址、多次重发、超时后重发或向节点组重发命令。假定客户端设置了 decode_responses=True；真实代码对存入的数字做运算之前，需要先用 int(…) 转换。",
        ),
        Component::Queue => Text::new(
            "Queue: partitions, consumer groups, batches, backoff, and producers that resend a message by themselves.",
            "Queue：分区、消费者组、批量消费、退避，以及生产者自动重发消息。",
        ),
    };
    let general =
        Text::new("Processing time, random latency and disk corruption.", "处理耗时、随机延迟和磁盘数据损坏。");
    module.components().map(component).chain([general]).collect()
}
