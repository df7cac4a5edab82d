//! The messages and timers of a Redis server.

use super::log::Record;
use super::script::Script;
use super::{Command, Keys, Reply, Word};
use faultline_protocol::prelude::*;

/// Requests, replies and Pub/Sub messages are datagrams: a loss represents a broken connection, which the client
/// detects by a timeout. Servers replicate over one ordered connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    /// The reply echoes the client's request number, so that a late reply can be ignored.
    Request { number: u32, command: Command },
    /// The response.
    Response { number: u32, reply: Reply },
    /// A Pub/Sub message.
    Published { channel: Word, text: Word },
    /// `PSYNC`: a replica requests a full sync and all later changes.
    Synchronise,
    /// A full sync.
    Everything { keys: Keys },
    /// One replicated change.
    Changed { record: Record },
    /// The sender is the new primary, as Sentinel would announce to clients.
    Promoted,
    /// `REPLICAOF`: the sender is the new primary, and the receiver becomes its replica.
    Follow,
    /// `REPLCONF GETACK`.
    GetAck { number: u32 },
    /// `REPLCONF ACK`: the replica has every change sent before that `GETACK`.
    ThisFar { number: u32 },
}

impl Named for Message {
    fn kind(&self) -> &'static str {
        match self {
            Message::Request { command, .. } => match command {
                Command::Set { .. } => "set",
                Command::Get { .. } => "get",
                Command::Del { .. } => "del",
                Command::Exists { .. } => "exists",
                Command::Pttl { .. } => "pttl",
                Command::Pexpire { .. } => "pexpire",
                Command::Incr { .. } => "incr",
                Command::Hincrby { .. } => "hincrby",
                Command::Hset { .. } => "hset",
                Command::Hgetall { .. } => "hgetall",
                Command::Hexists { .. } => "hexists",
                Command::Hget { .. } => "hget",
                Command::Hdel { .. } => "hdel",
                Command::Eval(script) => match script {
                    Script::SetWithFence { .. } | Script::Enter { .. } => "eval-lock",
                    Script::DeleteIfMine { .. } | Script::Leave { .. } => "eval-unlock",
                    Script::ExpireIfMine { .. } | Script::Renew { .. } => "eval-renew",
                },
                Command::Publish { .. } => "publish",
                Command::Subscribe { .. } => "subscribe",
                Command::Unsubscribe { .. } => "unsubscribe",
                Command::Wait { .. } => "wait",
            },
            Message::Response { reply, .. } => match reply {
                Reply::Ok => "ok",
                Reply::Nil => "nil",
                Reply::Integer(_) => "integer",
                Reply::Text(_) => "text",
                Reply::Fields(_) => "fields",
                Reply::Failed(_) => "error",
            },
            Message::Published { .. } => "published",
            Message::Synchronise => "psync",
            Message::Everything { .. } => "full-sync",
            Message::Changed { .. } => "replicate",
            Message::GetAck { .. } => "replconf-getack",
            Message::ThisFar { .. } => "replconf-ack",
            Message::Promoted => "promoted",
            Message::Follow => "follow",
        }
    }

    fn subject(&self) -> Subject {
        match self {
            Message::Request { number, .. }
            | Message::Response { number, .. }
            | Message::GetAck { number }
            | Message::ThisFar { number } => Subject(*number),
            _ => Subject::NONE,
        }
    }

    fn tone(&self) -> Tone {
        match self {
            Message::Request { .. } | Message::Synchronise | Message::GetAck { .. } => Tone::Request,
            _ => Tone::Reply,
        }
    }
}

/// A server's timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// The periodic AOF fsync.
    Fsync,
    /// A replica reconnects to its primary.
    Reconnect,
    /// The restart delay ends.
    ComeBack,
    /// A `WAIT` times out.
    Waited { client: NodeId, number: u32 },
    /// The periodic replica check for `min-replicas-to-write`.
    Report,
}

impl Named for Timer {
    fn kind(&self) -> &'static str {
        match self {
            Timer::Fsync => "fsync",
            Timer::Reconnect => "reconnect",
            Timer::ComeBack => "come-back",
            Timer::Waited { .. } => "waited",
            Timer::Report => "report",
        }
    }

    fn subject(&self) -> Subject {
        match self {
            Timer::Waited { number, .. } => Subject(*number),
            _ => Subject::NONE,
        }
    }
}
