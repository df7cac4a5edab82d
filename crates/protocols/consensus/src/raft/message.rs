//! Raft's RPCs, client messages and timers. The variants' doc comments are the glossary shown on the page.

use super::log::{Entry, EntryId, Snapshot};
use faultline_components::consensus::Request;
use faultline_components::consensus::client::{ClientMessages, Response};
use faultline_protocol::prelude::*;

/// The arguments of AppendEntries. A heartbeat has no entries and follows the same rules.
#[derive(Clone, Debug, Serialize)]
pub struct Append {
    pub term: u32,
    /// prevLogIndex and prevLogTerm.
    pub previous: EntryId,
    pub entries: Vec<Entry>,
    /// leaderCommit.
    pub commit: u32,
    /// The heartbeat round. Responses echo it, which confirms leadership for ReadIndex and leases.
    pub round: u32,
}

/// Links identify an AppendEntries by the index of its first entry.
impl About for Append {
    fn subject(&self) -> Subject {
        Subject(self.previous.index + 1)
    }
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// PreVote asks whether the sender could win an election, without changing any server's term or vote.
    #[request("pre-vote" = "PreVote", "PreVote", "预投票：试探自己能否当选，双方都不改变任期，也不真正投票。")]
    PreVote { term: u32, last: EntryId },
    /// The response to PreVote: whether the server would grant its vote.
    #[word("pre-voted" = "PreVote response", "PreVote 响应", "PreVote 的响应：本节点是否会投赞成票。")]
    PreVoted { term: u32, granted: bool },
    /// A candidate's request for a vote. It carries the candidate's term, lastLogIndex and lastLogTerm.
    ///
    /// The paper's RequestVote.
    #[request("vote" = "RequestVote", "RequestVote", "Candidate 请求投票，带上任期、lastLogIndex 和 lastLogTerm。")]
    RequestVote {
        term: u32,
        last: EntryId,
        /// The election is part of a leadership transfer, so it overrides leader stickiness.
        by_request: bool,
    },
    /// The response to RequestVote: granted or denied. A vote is persisted before it is granted.
    #[word("voted" = "RequestVote response", "RequestVote 响应", "同意或拒绝投票；同意之前先把选票落盘。")]
    Voted { term: u32, granted: bool },
    /// AppendEntries replicates log entries, with prevLogIndex, prevLogTerm and leaderCommit.
    #[request("append" = "AppendEntries", "AppendEntries", "Leader 复制日志，带上 prevLogIndex、prevLogTerm 和 leaderCommit。")]
    Append(Append),
    /// An AppendEntries without entries. It resets the follower's election timer.
    #[request("heartbeat", "心跳", "不带日志的 AppendEntries，会重置 Follower 的选举计时器。")]
    #[about]
    Heartbeat(Append),
    /// AppendEntries succeeded: the log matches the leader's up to this index, and is on disk.
    #[word("appended" = "ack", "确认（ack）", "AppendEntries 成功：日志到此位置与 Leader 一致，并已落盘。")]
    #[about(matched)]
    Appended { term: u32, matched: u32, round: u32 },
    /// AppendEntries failed: the log doesn't match at prevLogIndex, or the leader's term is stale.
    #[abort("refused" = "rejection", "拒绝（rejection）", "AppendEntries 失败：prevLogIndex 处的日志不匹配，或 Leader 的任期已过期。")]
    #[about(asked)]
    Refused { term: u32, asked: u32, nearest: EntryId, round: u32 },
    /// InstallSnapshot sends a snapshot to a follower that needs entries the leader has compacted.
    #[request("snapshot" = "InstallSnapshot", "InstallSnapshot", "Follower 需要的日志已被压缩，Leader 改发快照。")]
    #[about]
    Snapshot { term: u32, snapshot: Snapshot, round: u32 },
    /// TimeoutNow makes the target of a leadership transfer start an election immediately.
    #[request("lead" = "TimeoutNow", "TimeoutNow", "转移 Leader 时，让目标节点立即发起选举。")]
    #[about]
    TimeoutNow { term: u32 },
    /// A client request to increment the counter.
    #[request("add", "加一", "客户端请求给计数器加一。")]
    Add { number: u32 },
    /// A client request to read the counter.
    #[request("read", "读取", "客户端请求读取计数器。")]
    Read { number: u32 },
    /// The response to a client: the counter's value.
    #[word("value" = "response", "响应（response）", "返回给客户端的计数器值。")]
    Value { number: u32, value: u32 },
    /// NotLeader redirects a client to the leader, if the server knows it.
    ///
    /// Known as NotLeader.
    #[word("elsewhere" = "NotLeader", "NotLeader", "本节点不是 Leader；若已知当前 Leader，则将客户端重定向到该节点。")]
    NotLeader { number: u32, leader: Option<NodeId> },
    /// A follower sends ReadIndex to get the leader's commitIndex before serving a read.
    #[request("ask-index" = "ReadIndex", "ReadIndex", "Follower 处理读请求前，向 Leader 获取 commitIndex。")]
    #[about]
    AskIndex { term: u32, request: Request },
    /// The response to ReadIndex: the index that the follower must apply before it serves the read.
    #[word("index" = "ReadIndex response", "ReadIndex 响应", "Follower 应用到这个位置后才能返回读结果。")]
    #[about(index)]
    Index { term: u32, request: Request, index: u32 },
}

impl Message {
    /// The sender's term; `None` for client requests and their responses.
    pub fn term(&self) -> Option<u32> {
        match self {
            Message::PreVote { term, .. }
            | Message::PreVoted { term, .. }
            | Message::RequestVote { term, .. }
            | Message::Voted { term, .. }
            | Message::Append(Append { term, .. })
            | Message::Heartbeat(Append { term, .. })
            | Message::Appended { term, .. }
            | Message::Refused { term, .. }
            | Message::Snapshot { term, .. }
            | Message::AskIndex { term, .. }
            | Message::Index { term, .. }
            | Message::TimeoutNow { term } => Some(*term),
            Message::Add { .. } | Message::Read { .. } | Message::Value { .. } | Message::NotLeader { .. } => None,
        }
    }

    /// Whether the term is a PreVote's proposed term, which the receiver must not adopt.
    pub fn has_proposed_term(&self) -> bool {
        matches!(self, Message::PreVote { .. } | Message::PreVoted { granted: true, .. })
    }
}

impl ClientMessages for Message {
    type Timer = Timer;
    const NEXT: Timer = Timer::Next;
    const TIMEOUT: Timer = Timer::Timeout;

    fn send_request(number: u32, reads: bool) -> Message {
        if reads { Message::Read { number } } else { Message::Add { number } }
    }

    fn answer(&self) -> Option<Response> {
        match *self {
            Message::Value { number, value } => Some(Response::Value { number, value }),
            Message::NotLeader { number, leader } => Some(Response::NotLeader { number, leader }),
            _ => None,
        }
    }
}

/// The timers of servers and clients.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Timer {
    /// The server hasn't heard from a leader in time, and starts an election.
    #[word("election" = "election timeout", "选举超时", "超时未收到 Leader 的心跳，发起选举。")]
    Election,
    /// The leader's next heartbeat is due.
    #[word("beat" = "heartbeat timer", "心跳定时器", "Leader 发送下一次心跳。")]
    Heartbeat,
    /// The leadership transfer didn't finish in time.
    #[word("handover" = "transfer timeout", "转移超时", "Leader 转移没有按时完成。")]
    HandOver,
    /// The client sends its next request.
    #[word("next" = "next request", "下一个请求", "客户端发送下一个请求。")]
    Next,
    /// The request times out, and the client retries on another server.
    ///
    /// The request timeout.
    #[word("patience" = "request timeout", "请求超时", "请求超时，客户端换一台服务器重试。")]
    Timeout,
}

impl Message {}
