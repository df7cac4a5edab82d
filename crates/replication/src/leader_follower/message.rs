//! What travels, and what is waited for. The log travels on connections; all else may be lost or overtaken.

use super::log::{LogPosition, Write};
use faultline_components::carries;
use faultline_components::register::{self, Keeps, Verb};
use faultline_protocol::prelude::*;

/// What a client asks, or is told.
pub type ClientMessage = register::Message<Session>;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(ClientMessage),
    /// A server passes a client's request on to the one that must serve it.
    #[request("pass-on" = "pass on", "转发", "把客户端的请求转给该处理它的那个库。")]
    PassOn(Request),
    /// The answer to a request that was passed on, on its way back to the client.
    #[word("pass-back" = "pass back", "回传", "被转发请求的答复，沿原路返回客户端。")]
    PassBack { number: u32, client: NodeId, answer: ClientMessage },

    /// A leader makes itself known.
    #[request("follow" = "follow me", "跟随我", "主库通知其他库来跟随自己。")]
    Follow { term: u32 },
    /// A follower says what it has, and asks for the log from there on.
    #[request("subscribe", "请求同步", "从库报上已有的位点，请求之后的日志。")]
    Subscribe { term: u32, term_ends: Vec<LogPosition> },
    /// The leader's log, up to its end on the leader's disk.
    #[word("log", "日志", "主库的日志，一直到它已落盘的末尾。")]
    Log { end: u32, term: u32, after: LogPosition, writes: Vec<Write> },
    /// The follower has the log up to here. It may not have applied it yet.
    #[word("received", "已收到", "从库已收到这个位点之前的日志，但不一定已经回放。")]
    Received { index: u32, term: u32 },
    /// The follower has applied the log up to here: its readers see it.
    #[word("applied", "已回放", "从库已回放到这个位点，在它上面读得到了。")]
    Applied { index: u32, term: u32 },

    /// The leader tells the monitor that it is alive.
    #[request("heartbeat", "心跳", "主库告诉监控节点自己还活着。")]
    Heartbeat { term: u32, sent: LocalTime },
    /// The monitor will not replace the leader for a while.
    ///
    /// The lease counts from a time of the leader's clock. It has none once the monitor stops watching: that one never
    /// ends.
    #[word("lease", "续租", "监控节点承诺一段时间内不换主库。")]
    Lease { term: u32, since: Option<LocalTime> },
    /// A new term begins: take no more from the old leader, and say what you have.
    #[request("poll", "询问位点", "新任期开始：不再接收旧主库的日志，并报上自己的位点。")]
    Poll { term: u32 },
    /// How far the log on the server's disk goes.
    #[word("position", "报告位点", "这个库已落盘的日志到哪个位点。")]
    Position { term: u32, term_ends: Vec<LogPosition>, sent: LocalTime },
    /// Apply all that you have, and lead.
    #[request("promote", "升为主库", "回放完已有的日志，然后担任主库。")]
    Promote { term: u32, since: Option<LocalTime> },
}

carries!(Message {
    Client: ClientMessage;
});

impl Keeps for Message {
    type Session = Session;
}

/// What a client carries from answer to request. With one log, one position does for all that it has read and written.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Session {
    pub position: LogPosition,
    /// The server that answered its first read.
    pub first_read_at: Option<NodeId>,
    /// When its last write was acknowledged, by the leader's clock.
    pub last_write: Option<WallTime>,
}

impl register::Session for Session {
    fn learn(&mut self, told: &Session) {
        self.position = self.position.max(told.position);
        self.first_read_at = self.first_read_at.or(told.first_read_at);
        self.last_write = told.last_write.or(self.last_write);
    }
}

/// A client's request, as servers hold it.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Request {
    pub client: NodeId,
    pub number: u32,
    pub verb: Verb,
    pub session: Session,
    /// The server that passed it on, and that gets the answer.
    pub via: Option<NodeId>,
}

impl About for Request {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The follower has done the work of applying this write.
    #[word("apply", "回放", "从库做完了回放这次写入所需的工作。")]
    Apply { index: u32 },
    /// The server has worked off this request.
    #[word("served", "处理完", "这个请求排队并处理完毕。")]
    Served { ticket: u32, request: Request },
    /// The leader waits no longer for a follower.
    #[word("wait-limit" = "ACK timeout", "等待从库超时", "主库不再等从库的确认。")]
    WaitLimit { index: u32 },
    /// A read waits no longer for its position.
    #[word("read-wait" = "read wait timeout", "等待位点超时", "读请求不再等回放追上它的位点。")]
    ReadWait { ticket: u32 },
    /// The server tries again to reach the others.
    #[word("reconnect", "重连", "再次尝试连接其他库。")]
    Reconnect,
    /// It is time for the leader's next heartbeat.
    #[word("beat" = "next heartbeat", "下一次心跳", "主库该发下一次心跳了。")]
    Beat,
    /// The monitor has not heard of a leader for too long.
    #[word("silence" = "heartbeat timeout", "心跳超时", "监控节点太久没收到主库的心跳。")]
    Silence,
}
