//! The protocol's summary, scope and glossary.

use super::{log, message};
use faultline_components::consensus::members;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "State machine replication with one Paxos instance per log slot. A leader runs phase 1 once for all slots. Each command then takes one round trip, and is chosen when a majority accepts it. A new leader first recovers the slots that its predecessor left undecided.",
    "基于 Paxos 的状态机复制，日志的每个槽位是一个 Paxos 实例。Leader 对所有槽位只做一次 Prepare；之后每条命令只需一次往返，多数派接受即选定。新 Leader 会先恢复旧 Leader 遗留的未选定槽位。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "A single phase 1 for all undecided slots; log recovery that fills gaps with no-ops; fsync before every response.",
        "一次 Prepare 覆盖所有未选定的槽位；恢复日志并用 no-op 填补空洞；先落盘再响应。",
    ),
    Text::new(
        "Heartbeats that announce chosen slots and drive follower catch-up; randomized backoff after a rejection.",
        "通过心跳告知已选定的槽位，并补发 Follower 缺少的命令；被拒绝后随机退避。",
    ),
    Text::new("Log compaction with snapshots, which include client sessions.", "用快照压缩日志；快照包含客户端会话。"),
    Text::new(
        "A window of α in-flight slots; membership changes that take effect α slots later.",
        "用窗口把未选定的槽位数限制在 α 个以内；成员变更在 α 个槽位后生效。",
    ),
    Text::new(
        "Majority-confirmed, lease, log and local reads; client sessions.",
        "多数派确认读、租约读、日志读和本地读；客户端会话。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[Text::new("Session expiry.", "会话过期。")];

pub static TERMS: &[Term] =
    terms![message::Message::TERMS, log::Record::TERMS, message::Timer::TERMS, &[members::TERM]];
