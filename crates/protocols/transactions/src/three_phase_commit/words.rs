//! The protocol's summary, scope and glossary.

use crate::components::atomic_commitment::parameters::{TRANSACTION, is_participant};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Two-phase commit with an extra round, so that a coordinator crash need not block. canCommit collects votes, preCommit announces that all voted yes, and doCommit commits. On a timeout, a database aborts before preCommit and commits after it, so two databases can disagree. A termination protocol prevents that under crashes; quorums extend it to partitions.",
    "在两阶段提交的基础上增加一个阶段，避免协调者宕机造成阻塞：canCommit 收集投票，preCommit 通知投票全部通过，doCommit 正式提交。数据库超时后自行决定：未收到 preCommit 则回滚，已收到则提交，因此可能不一致。终止协议能应对宕机，Quorum 还能应对网络分区。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "canCommit only validates. On preCommit, a database locks the row, executes the write and records undo and redo logs. It can still reject at this point.",
        "canCommit 只做检查：数据库收到 preCommit 才执行、加锁、写 undo 与 redo，此时仍可拒绝。",
    ),
    Text::new(
        "Timeouts on both sides: the coordinator aborts in phases 1 and 2; a participant aborts in READY and commits \
         in PRECOMMIT, or starts the termination protocol.",
        "双方都有超时：协调者在阶段 1、2 超时则回滚；参与者在 READY 超时则回滚，在 PRECOMMIT 超时则提交，\
         或启动终止协议。",
    ),
    Text::new(
        "A termination protocol with a backup coordinator, elected by attempt number. The backup decides either by Skeen's rule, counting only nodes that never crashed, or by a quorum in one of two mutually exclusive states, PRECOMMIT and PREABORT.",
        "终止协议：按尝试编号选出新协调者，再按 Skeen 规则（只统计未宕机过的节点）或 Quorum 规则（PRECOMMIT 与 PREABORT 互斥）作出决定。",
    ),
    Text::new(
        "Recovery: the coordinator reruns phase 2 if it had logged that phase, and aborts otherwise; a participant restarts its timer. With a termination protocol, both query the other nodes instead.",
        "故障恢复：协调者若已记录阶段 2 的日志，则重新执行阶段 2，否则回滚；参与者重置超时计时器。启用终止协议时，两者都改为先询问其他节点。",
    ),
    Text::new(
        "A database that receives doCommit in READY commits without rechecking the row's constraints, because a yes vote is binding.",
        "数据库在 READY 状态收到 doCommit 时，不再检查约束，直接执行：赞成票不能反悔。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new(
        "A perfect failure detector. Here a timeout is treated as a crash, which is what breaks the protocol.",
        "完美的故障检测器。模拟中把超时视为宕机，这正是协议出错的原因。",
    ),
    Text::new(
        "Determining which node failed last after a total failure. Here, recovery waits for all nodes.",
        "全部节点宕机后，判定哪个节点最后宕机（本模型会等待所有节点恢复）。",
    ),
    Text::new("Weighted votes, E3PC and Paxos Commit.", "加权投票、E3PC 和 Paxos Commit。"),
    Text::new(
        "Reads, isolation levels and deadlock detection. The coordinator's timeout ends a lock wait.",
        "读操作、隔离级别和死锁检测。锁等待靠协调者超时结束。",
    ),
];

pub static CUSTOM_FAULTS: &[CustomFault] = &[CustomFault {
    key: "lose",
    name: Text::new("Lose a log record", "丢失日志记录"),
    help: Text::new(
        "The disk loses the participant's PRECOMMIT record, including its undo and redo logs. The loss takes effect at the next restart.",
        "磁盘丢失参与者的 PRECOMMIT 记录（含 undo 和 redo 日志），下次重启时生效。",
    ),
    applies: is_participant,
    arguments: TRANSACTION,
}];

pub static TERMS: &[Term] = terms![
    super::message::Body::TERMS,
    super::message::CoordinatorRecord::TERMS,
    super::message::TimerKind::TERMS,
    PARTICIPANT_RECORDS
];

/// The terms for the participants' log records.
const PARTICIPANT_RECORDS: &[Term] = &[
    term(
        "ready",
        Text::new("READY", "就绪"),
        Text::new(
            "Log record of the yes vote, written before the vote is sent.",
            "记录本库赞成票的日志，先落盘，再投票。",
        ),
    ),
    term(
        "pre-committed",
        Text::new("PRECOMMIT", "预提交"),
        Text::new(
            "Log record with undo and redo, written before preCommit is acknowledged.",
            "日志记录，含 undo 与 redo，落盘后才确认 preCommit。",
        ),
    ),
    term(
        "pre-aborted",
        Text::new("PREABORT", "预回滚"),
        Text::new("Log record showing that the database is prepared to abort.", "日志记录：本库准备回滚。"),
    ),
    term(
        "committed",
        Text::new("COMMIT", "已提交"),
        Text::new("Log record of a local commit.", "日志记录：本库已提交。"),
    ),
    term(
        "aborted",
        Text::new("ABORT", "已回滚"),
        Text::new("Log record of a local rollback.", "日志记录：本库已回滚。"),
    ),
];
