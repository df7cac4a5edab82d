//! The protocol's summary, scope and glossary.

use crate::components::locking::terms as locking;
use crate::components::zookeeper::terms as zookeeper;
use faultline_protocol::prelude::*;

pub(super) const SUMMARY: Text = Text::new(
    "Clients queue as ephemeral sequential znodes, and the lowest sequence number holds the lock. Each waiter watches its predecessor, so a release wakes one client, with no polling. A crashed holder's lock is freed after the session timeout. A paused or partitioned holder loses the lock without noticing.",
    "客户端用临时顺序节点排队，序号最小的持有锁。等待者只监听前一个节点，无需轮询，每次释放只唤醒一个。持有者宕机，\
     锁在会话超时后释放；持有者停顿或遇到网络分区，则会在不知情时丢锁。",
);

pub(super) static MODELLED: &[Text] = &[
    Text::new(
        "Curator's recipe: ephemeral sequential znodes with a GUID, and a getData watch on the predecessor.",
        "Curator 的做法：节点名带 GUID 的临时顺序节点，用带 watch 的 getData 监听前一个节点。",
    ),
    Text::new(
        "Sessions with negotiated timeouts and heartbeats, which the leader expires on tick boundaries; one-shot watches, re-registered on reconnect.",
        "会话：超时时间协商、心跳，由 Leader 以 tick 为粒度判定过期；一次性 watch，重连后重新注册。",
    ),
    Text::new(
        "One, three or five servers: fast leader election, Zab epochs, a replicated log with fsync, and sessions \
         that move between servers.",
        "一台、三台或五台服务器：快速 Leader 选举、ZAB 的 epoch、日志复制与刷盘、会话迁移。",
    ),
    Text::new(
        "Responses are compared with a real ZooKeeper 3.8, request by request.",
        "响应与真实的 ZooKeeper 3.8 逐条比对过。",
    ),
];

pub(super) static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Client-side session expiry (at 4/3 of the session timeout since ZooKeeper 3.9.3; Curator's LOST state). Here, only the ensemble expires sessions.",
        "客户端自行判定会话过期（ZooKeeper 3.9.3 起，阈值为会话超时时间的 4/3；对应 Curator 的 LOST）。这里只由集群判定。",
    ),
    Text::new(
        "Deleting and recreating the lock's parent znode: here it is the clients' chroot.",
        "删除并重建锁的父节点：这里父节点是客户端的根路径（chroot），不会被删除。",
    ),
    Text::new(
        "Observers, reconfiguration, access control, multi-operation transactions.",
        "observer、动态重配置、ACL、multi 事务。",
    ),
    Text::new("Reentrant and read-write locks.", "可重入锁与读写锁。"),
    Text::new(
        "Incremental sync (DIFF): a follower always receives a full snapshot.",
        "增量同步（DIFF）：这里 Follower 总是全量同步。",
    ),
];

pub(super) static TERMS: &[Term] = terms![zookeeper::ALL, locking::RESOURCE, locking::TOLD, CUSTOM_FAULTS];

const CUSTOM_FAULTS: &[Term] = &[Term {
    kind: "delete-node",
    label: Text::new("delete node", "删除节点"),
    gloss: Text::new("An operator deletes a znode from the queue.", "运维人员手工删除队列中的一个节点。"),
}];
