//! What travels, and what servers wait for.

use super::replica::{Content, Tag, Version};
use faultline_components::carries;
use faultline_components::causality::VersionVector;
use faultline_components::register::{self, Keeps, Verb};
use faultline_protocol::prelude::*;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(register::Message<VersionVector>),

    /// A server passes its client's request on to the leader.
    #[request("forward", "转发", "把客户端的请求转给主库。")]
    Forward { request: Request },
    /// The leader's answer to a request that was passed on.
    #[word("answer", "主库答复", "主库对转发来的请求的答复。")]
    Answer { request: Request, values: Vec<u32> },

    /// Which version do you have?
    #[request("ask", "询问版本", "询问对方手里是哪个版本。")]
    Ask { request: Request },
    /// The version on this server's disk.
    #[word("have", "报告版本", "这台服务器磁盘上的版本。")]
    Have { request: Request, version: Option<Version> },
    /// Keep this version, unless you have a newer one.
    #[request("store", "保存", "保存这个版本，除非已经有更新的。")]
    Store { request: Request, version: Version },
    /// This server has that version, or a newer one.
    #[word("stored", "已保存", "这台服务器已有该版本或更新的版本。")]
    Stored { request: Request, tag: Tag },

    /// A server's whole copy. Nobody waits for it to arrive.
    #[about]
    #[word("update", "同步副本", "发送自己的整个副本，不等对方收到。")]
    Update { content: Content },
    /// After a restart or a broken connection a server sends its copy, and asks for the other's.
    #[about]
    #[request("catch-up" = "catch up", "请求同步", "重启或重连后，服务器发出自己的副本，并索要对方的。")]
    CatchUp { content: Content },

    /// The leader sends its newest version, and asks for a lease.
    #[request("replicate", "复制并续约", "主库发出最新的版本，同时申请租约。")]
    Replicate { round: u32, epoch: u32, version: Option<Version> },
    /// The follower has the version, and votes for nobody else until the lease ends.
    #[word("accepted", "已接受", "从库已有这个版本，租约到期前不给别人投票。")]
    Accepted { round: u32, epoch: u32 },
    /// A server asks to lead in a new epoch.
    #[request("elect", "竞选", "请求在新任期里当主库。")]
    Elect { epoch: u32 },
    /// A vote, with the voter's version. It follows no earlier epoch any more.
    #[word("vote", "投票", "投票并附上自己的版本，此后不再接受更早的任期。")]
    Vote { epoch: u32, version: Option<Version> },
    /// There is a later epoch than yours.
    #[word("superseded", "任期已过", "已经有了更新的任期。")]
    Superseded { epoch: u32 },
}

carries!(Message {
    Client: register::Message<VersionVector>;
});

/// Only `way=versions` puts anything into a client's context.
impl Keeps for Message {
    type Session = VersionVector;
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// It is time to connect again to a server whose connection broke.
    #[word("reconnect", "重连", "连接断开后，该重新连接了。")]
    Reconnect(u32),
    /// The server waits no longer for a quorum.
    #[word("patience" = "quorum timeout", "不再等待", "服务器不再等法定人数的答复。")]
    Patience,
    /// The leader is silent, and its lease has ended.
    #[word("suspect" = "leader timeout", "主库失联", "主库没有回应，它的租约也已到期。")]
    Suspect,
    /// The lease has ended that held a vote back.
    #[word("lease-ends" = "lease expires", "租约到期", "租约到期，可以投票了。")]
    LeaseEnds,
}

/// A client's request, as servers speak of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    pub client: NodeId,
    pub number: u32,
    /// None for a read.
    pub writes: Option<u32>,
}

impl About for Request {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

impl Request {
    /// What a client's message asks, and the context that came with it. No client here deletes.
    pub fn of(client: NodeId, message: &Message) -> Option<(Request, &VersionVector)> {
        let Message::Client(register::Message::Request { number, verb, session }) = message else { return None };
        let writes = match verb {
            Verb::Read => None,
            Verb::Write(value) => Some(*value),
            Verb::Delete => return None,
        };
        Some((Request { client, number: *number, writes }, session))
    }

    /// Tells the client that its write is done, or that its read has found these values.
    pub fn answer_with<R: Role<Message = Message>>(self, values: Vec<u32>, session: VersionVector, turn: &mut Turn<R>) {
        let answer = match self.writes {
            Some(_) => register::Message::Done { number: self.number, session },
            None => register::Message::Value { number: self.number, values, session },
        };
        turn.send(self.client, Message::Client(answer));
    }

    /// The same, by way of whoever has sent the request: its client, or a server that passed it on.
    pub fn answer<R: Role<Message = Message>>(self, sender: NodeId, values: Vec<u32>, turn: &mut Turn<R>) {
        if sender == self.client {
            self.answer_with(values, VersionVector::default(), turn);
        } else {
            turn.send(sender, Message::Answer { request: self, values });
        }
    }
}
