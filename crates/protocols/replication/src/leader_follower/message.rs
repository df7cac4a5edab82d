//! Messages and timers. Replication uses connections; other messages may be dropped or reordered.

use super::log::{LogPosition, Write};
use crate::components::register::{self, CarriesRegister, Verb};
use faultline_components::carries;
use faultline_protocol::prelude::*;

/// A request from a client, or a response to it.
pub type ClientMessage = register::Message<Session>;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(ClientMessage),
    /// A server forwards a client request to the server that must handle it.
    #[request("pass-on" = "forward", "转发", "把客户端请求转发给负责处理的节点。")]
    PassOn(Request),
    /// The response to a forwarded request, relayed to the client.
    #[word("pass-back" = "forwarded response", "转发响应", "被转发请求的响应，沿原路返回客户端。")]
    PassBack {
        number: u32,
        client: NodeId,
        /// The response.
        response: ClientMessage,
    },

    /// The primary tells a server to replicate from it, like CHANGE REPLICATION SOURCE TO.
    #[request("follow" = "change source", "切换复制源", "主库通知其他实例将复制源切换到该主库，相当于 CHANGE REPLICATION SOURCE TO。")]
    Follow { term: u32 },
    /// A replica reports its position and requests the binlog from there.
    #[request("subscribe" = "binlog dump", "请求 binlog", "从库上报自己的位点，请求之后的 binlog。")]
    Subscribe { term: u32, term_ends: Vec<LogPosition> },
    /// The primary's binlog, up to its last durable entry.
    #[word("log" = "binlog", "binlog", "主库已落盘的 binlog。")]
    Log { end: u32, term: u32, after: LogPosition, writes: Vec<Write> },
    /// The replica has received the binlog up to this position, but may not have applied it.
    #[word("received" = "ACK", "ACK", "从库已收到这个位点及之前的 binlog，但不一定已经回放。")]
    Received { index: u32, term: u32 },
    /// The replica has applied the binlog up to this position, so reads can see it.
    #[word("applied", "已回放", "从库已回放到这个位点，数据对读请求可见。")]
    Applied { index: u32, term: u32 },

    /// The primary tells the monitor that it is alive.
    #[request("heartbeat", "心跳", "主库定期向监控节点报告存活。")]
    Heartbeat { term: u32, sent: LocalTime },
    /// The monitor promises not to replace the primary until the lease expires.
    ///
    /// `since` is the lease's start on the primary's clock. The monitor always sets it.
    #[word("lease", "续约", "监控节点承诺租约到期前不切换主库。")]
    Lease { term: u32, since: Option<LocalTime> },
    /// A new term starts: stop replicating from the old primary and report your position.
    #[request("poll" = "position query", "查询位点", "新任期开始：停止从旧主库复制，并上报位点。")]
    Poll { term: u32 },
    /// The end of the server's durable log.
    #[word("position", "上报位点", "该节点已落盘日志的末尾位点。")]
    Position { term: u32, term_ends: Vec<LogPosition>, sent: LocalTime },
    /// Apply the remaining log and become the primary.
    #[request("promote", "升为主库", "回放完剩余的日志，然后成为主库。")]
    Promote { term: u32, since: Option<LocalTime> },
}

carries!(Message {
    Client: ClientMessage;
});

impl CarriesRegister for Message {
    type Session = Session;
}

/// A client's session state. There is one log, so one position covers all of its reads and writes.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Session {
    pub position: LogPosition,
    /// The server that served its first read.
    pub first_read_at: Option<NodeId>,
    /// When its last write was acknowledged, by the primary's clock.
    pub last_write: Option<WallTime>,
}

impl register::Session for Session {
    fn learn(&mut self, received: &Session) {
        self.position = self.position.max(received.position);
        self.first_read_at = self.first_read_at.or(received.first_read_at);
        self.last_write = received.last_write.or(self.last_write);
    }
}

/// A client request, as servers track it.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Request {
    pub client: NodeId,
    pub number: u32,
    pub verb: Verb,
    pub session: Session,
    /// The server that forwarded it and relays the response.
    pub via: Option<NodeId>,
}

impl About for Request {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The replica finishes applying a write.
    #[word("apply", "回放", "从库回放完一次写入。")]
    Apply { index: u32 },
    /// The server finishes processing a queued request.
    #[word("served", "处理完成", "排队的请求处理完毕。")]
    Served {
        /// The request ID.
        request_id: u32,
        request: Request,
    },
    /// The primary stops waiting for a replica's ACK.
    #[word("wait-limit" = "ACK timeout", "ACK 超时", "主库等待从库 ACK 超时。")]
    WaitLimit { index: u32 },
    /// A read times out while waiting for the replica to reach the required log position.
    #[word("read-wait" = "read wait timeout", "等待位点超时", "读请求等待从库回放到指定位点，等待超时。")]
    ReadWait {
        /// The request ID.
        request_id: u32,
    },
    /// The server retries a broken connection.
    #[word("reconnect", "重连", "连接断开后尝试重连。")]
    Reconnect,
    /// The primary sends its next heartbeat.
    #[word("beat" = "next heartbeat", "下一次心跳", "主库发送下一次心跳。")]
    Heartbeat,
    /// The monitor has received no heartbeat within the failure-detection timeout.
    #[word("silence" = "heartbeat timeout", "心跳超时", "监控节点在故障检测超时内没有收到主库的心跳。")]
    Silence,
}
