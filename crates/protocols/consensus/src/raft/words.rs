//! Raft's summary, scope and glossary.

use faultline_components::consensus::members;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Several servers act as one fault-tolerant server. Once a leader has replicated an entry from its own term to a majority, that entry and all preceding entries are committed. If the leader fails, the others elect a new leader that has every committed entry.",
    "多台服务器对外表现为一台能容错的服务器。Leader 把自己任期内的日志复制到多数派后，这条日志及之前的日志即视为已提交。Leader 失联后，其余服务器会选出拥有全部已提交日志的新 Leader。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "Leader election, with optional PreVote, CheckQuorum and leader stickiness.",
        "Leader 选举；PreVote、CheckQuorum 和 Leader 粘性可分别关闭。",
    ),
    Text::new(
        "Log replication, log repair and snapshots. Terms, votes and entries are persisted before any response.",
        "日志复制、日志修复与快照；任期、选票和日志先落盘再响应。",
    ),
    Text::new(
        "Membership changes, one server at a time or by joint consensus. New servers join as learners.",
        "成员变更：单节点变更或联合共识；新节点先作为 Learner 加入。",
    ),
    Text::new(
        "ReadIndex, lease, log and local reads, including follower reads; client sessions; leadership transfer.",
        "ReadIndex、租约读、日志读、本地读，以及 Follower 读；客户端会话；Leader 转移。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[Text::new("Chunked snapshots and session expiry.", "快照分块传输、会话过期。")];

const CUSTOM_FAULTS: &[Term] = &[
    term(
        "hand-over",
        Text::new("transfer", "转移 Leader"),
        Text::new("An operator transfers leadership to another server.", "运维人员把 Leader 角色转移给另一台服务器。"),
    ),
    members::TERM,
    term(
        "forget",
        Text::new("entry lost", "丢失日志条目"),
        Text::new("The disk loses its last log entry.", "磁盘丢失最后一条日志。"),
    ),
];

pub static TERMS: &[Term] =
    terms![super::message::Message::TERMS, super::log::Record::TERMS, super::message::Timer::TERMS, CUSTOM_FAULTS];
