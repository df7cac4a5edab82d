//! Messages and timers.

use super::replica::{Content, Tag, Version};
use crate::components::causality::VersionVector;
use crate::components::register::{self, CarriesRegister, Verb};
use faultline_components::carries;
use faultline_protocol::prelude::*;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(register::Message<VersionVector>),

    /// A server forwards a client request to the leader.
    #[request("forward", "转发", "把客户端请求转发给 Leader。")]
    Forward { request: Request },
    /// The leader's response to a forwarded request.
    #[word("answer" = "response", "Leader 响应", "Leader 处理转发来的请求后返回的响应。")]
    Response { request: Request, values: Vec<u32> },

    /// Asks a replica for its current version.
    ///
    /// A request.
    #[request("ask" = "query", "查询版本", "查询副本的当前版本。")]
    Request { request: Request },
    /// The version on this replica's disk.
    #[word("have" = "query response", "返回版本", "这个副本已落盘的版本。")]
    Have { request: Request, version: Option<Version> },
    /// Asks a replica to store a version, unless it has a newer one.
    #[request("store", "保存", "请求副本保存该版本；如果副本已有较新的版本，则忽略。")]
    Store { request: Request, version: Version },
    /// The replica has stored this version or a newer one.
    #[word("stored" = "store ACK", "保存成功", "副本已保存该版本或更新的版本。")]
    Stored { request: Request, tag: Tag },

    /// A server's full state, replicated asynchronously.
    #[about]
    #[word("update" = "async replicate", "异步复制", "把本地的完整状态异步复制给其他副本。")]
    Update { content: Content },
    /// After a restart or reconnect, a server sends its state and requests the peer's.
    #[about]
    #[request("catch-up" = "resync", "重新同步", "重启或重连后，服务器发送本地状态，并请求对方的状态。")]
    CatchUp { content: Content },

    /// The leader replicates its latest version and renews its lease.
    #[request("replicate", "复制并续约", "Leader 复制最新版本，同时续约。")]
    Replicate { round: u32, epoch: u32, version: Option<Version> },
    /// The follower has stored the version, and won't vote until the lease expires.
    #[word("accepted" = "replicate ACK", "复制确认", "Follower 已保存该版本，租约到期前不给其他节点投票。")]
    Accepted { round: u32, epoch: u32 },
    /// A candidate requests votes for a new epoch.
    #[request("elect" = "vote request", "请求投票", "Candidate 请求其他节点在新任期投票给自己。")]
    Elect { epoch: u32 },
    /// A vote, with the voter's version. The voter now rejects earlier epochs.
    #[word("vote", "投票", "投票并附上本地的版本，此后拒绝旧任期的请求。")]
    Vote { epoch: u32, version: Option<Version> },
    /// The request is rejected because its epoch is stale.
    #[word("superseded" = "stale epoch", "任期过期", "请求的任期已过期，被拒绝。")]
    Superseded { epoch: u32 },
}

carries!(Message {
    Client: register::Message<VersionVector>;
});

/// Only `strategy=versions` uses the client's causal context.
impl CarriesRegister for Message {
    type Session = VersionVector;
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The server retries a broken connection.
    #[word("reconnect", "重连", "连接断开后尝试重连。")]
    Reconnect(u32),
    /// The server stops waiting for a quorum.
    ///
    /// The request timeout.
    #[word("patience" = "quorum timeout", "多数派超时", "服务器等待多数派响应超时。")]
    Timeout,
    /// The leader is unresponsive and its lease has expired.
    #[word("suspect" = "leader timeout", "Leader 超时", "Leader 无响应，且租约已到期。")]
    Suspect,
    /// The lease expires, so a deferred vote can be granted.
    #[word("lease-ends" = "lease expires", "租约到期", "租约到期，可以处理此前暂缓的投票请求。")]
    LeaseEnds,
}

/// A client request, as servers identify it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    pub client: NodeId,
    pub number: u32,
    /// The value to write, or `None` for a read.
    pub writes: Option<u32>,
}

impl About for Request {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

impl Request {
    /// The request in a client's message, and its causal context. Clients of this protocol never delete.
    pub fn of(client: NodeId, message: &Message) -> Option<(Request, &VersionVector)> {
        let Message::Client(register::Message::Request { number, verb, session }) = message else { return None };
        let writes = match verb {
            Verb::Read => None,
            Verb::Write(value) => Some(*value),
            Verb::Delete => return None,
        };
        Some((Request { client, number: *number, writes }, session))
    }

    /// Acknowledges a write, or returns these values to a read.
    pub fn respond_with<R: Role<Message = Message>>(
        self,
        values: Vec<u32>,
        session: VersionVector,
        turn: &mut Turn<R>,
    ) {
        let response = match self.writes {
            Some(_) => register::Message::Done { number: self.number, session },
            None => register::Message::Value { number: self.number, values, session },
        };
        turn.send(self.client, Message::Client(response));
    }

    /// Responds through `sender`: the client itself, or the server that forwarded the request.
    pub fn respond<R: Role<Message = Message>>(self, sender: NodeId, values: Vec<u32>, turn: &mut Turn<R>) {
        if sender == self.client {
            self.respond_with(values, VersionVector::default(), turn);
        } else {
            turn.send(sender, Message::Response { request: self, values });
        }
    }
}
