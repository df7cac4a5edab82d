//! The protocol's summary, scope and glossary.

use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "An order updates several databases and must commit in all of them or in none. The coordinator asks each to \
     prepare, commits only if all vote yes, and resends its decision until all acknowledge it. A database that has \
     voted yes blocks, holding its locks, until it learns the decision.",
    "一笔订单更新多个数据库，要么全部提交，要么全部回滚。协调者先让各数据库准备（prepare），全部赞成才提交，\
     并重发决定直到全部确认。投过赞成票的数据库会一直持锁阻塞，直到得知决定。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "Databases with exclusive row locks, granted in FIFO order, and an undo/redo log whose synced records \
         survive a crash.",
        "数据库：按 FIFO 顺序授予的排他行锁，以及 undo/redo 日志；已落盘的记录在宕机后不会丢失。",
    ),
    Text::new(
        "Votes, decisions and acks are datagrams that can be dropped, duplicated, delayed or reordered. Orders and \
         results use a connection.",
        "投票、决定和 ack 都以数据报发送，可能丢失、重复、延迟或乱序；订单及其结果通过连接传输。",
    ),
    Text::new(
        "Recovery: the coordinator resends its logged decisions; participants reacquire their locks and ask for the \
         decision.",
        "恢复：协调者重发日志中的决定；参与者重新加锁并询问结果。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Reads and isolation levels, deadlock detection (lock waits only time out), and read-only votes.",
        "读操作与隔离级别、死锁检测（锁等待只靠超时结束）、只读投票。",
    ),
    Text::new(
        "A backup coordinator, and cooperative termination among the participants: see three-phase commit.",
        "备用协调者，以及参与者互相询问的终止协议：见三阶段提交。",
    ),
];

pub static TERMS: &[Term] = terms![
    super::message::Message::TERMS,
    super::log::Record::TERMS,
    super::message::Timer::TERMS,
    crate::components::database::Record::TERMS
];
