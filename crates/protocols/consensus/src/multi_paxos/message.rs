//! Multi-Paxos messages and timers.

use super::log::{Command, Proposal, Snapshot};
use faultline_components::consensus::Number;
use faultline_components::consensus::client::{ClientMessages, Response};
use faultline_protocol::prelude::*;

/// A datagram, which can be dropped, duplicated or reordered.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// Phase 1a, for all slots from this one on: asks for a promise to reject lower-numbered proposals.
    #[request("prepare" = "Prepare", "Prepare", "阶段一，覆盖此后所有槽位：请求承诺不再接受编号更小的提案。")]
    #[about]
    Prepare { number: Number, first: u32 },
    /// Phase 1b: the promise. It carries the proposals already accepted for the requested slots, plus a snapshot if any
    /// slots have been compacted.
    #[word(
        "promise" = "Promise",
        "Promise",
        "承诺不再接受编号更小的提案，并返回在这些槽位接受过的提案；已压缩的槽位用快照代替。"
    )]
    #[about]
    Promise { number: Number, snapshot: Option<Snapshot>, accepted: Vec<(u32, Proposal)> },
    /// The server has already promised a higher proposal number.
    #[word("refuse" = "Reject", "Reject", "服务器已经承诺了更大的提案编号。")]
    #[about]
    Refuse { promised: Number },
    /// Phase 2a: asks servers to accept this command in this slot.
    #[request("accept" = "Accept", "Accept", "阶段二：请求在这个槽位接受这条命令。")]
    #[about(slot)]
    Accept { number: Number, slot: u32, command: Command, chosen: u32 },
    /// Phase 2b: the server has persisted the command.
    #[word("accepted" = "Accepted", "Accepted", "服务器已将这条命令落盘。")]
    #[about(slot)]
    Accepted { number: Number, slot: u32 },
    /// The leader's heartbeat, which announces the chosen prefix of the log.
    #[request("heartbeat" = "Heartbeat", "Heartbeat", "Leader 的心跳，告知日志已连续选定到哪个槽位。")]
    #[about]
    Heartbeat { number: Number, chosen: u32, below: u32, round: u32 },
    /// The heartbeat response, which lists the follower's missing slots.
    #[word("following" = "HeartbeatAck", "HeartbeatAck", "心跳响应，列出 Follower 缺少的槽位。")]
    #[about]
    Following { number: Number, below: u32, lacks: Vec<u32>, round: u32 },
    /// A snapshot of the state machine, sent in place of compacted slots.
    #[request("snapshot" = "Snapshot", "Snapshot", "状态机快照，用来代替已压缩的槽位。")]
    #[about]
    Snapshot { number: Number, snapshot: Snapshot },
    /// Increments the counter.
    #[request("add", "加一", "给计数器加一。")]
    Add { number: u32 },
    /// Reads the counter.
    #[request("read", "读取", "读取计数器。")]
    Read { number: u32 },
    /// The counter's value.
    #[word("value", "结果", "计数器的值。")]
    Value { number: u32, value: u32 },
    /// The server is not the leader, and redirects the client to the leader if known.
    ///
    /// Known as NotLeader.
    #[word("elsewhere" = "redirect", "重定向", "该服务器不是 Leader；如果已知当前 Leader，则让客户端重定向。")]
    NotLeader { number: u32, leader: Option<NodeId> },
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
    /// The server has not heard from a leader, and starts an election.
    #[word("election" = "election timeout", "选举超时", "超时未收到 Leader 的消息，发起选举。")]
    Election,
    /// The leader sends its next heartbeat.
    #[word("beat" = "heartbeat timer", "心跳定时器", "Leader 发送下一次心跳。")]
    Heartbeat,
    /// The client sends its next request.
    #[word("next" = "next request", "下一个请求", "客户端发送下一个请求。")]
    Next,
    /// The request times out, and the client retries on another server.
    ///
    /// The request timeout.
    #[word("patience" = "request timeout", "请求超时", "客户端请求超时，换一台服务器重试。")]
    Timeout,
}
