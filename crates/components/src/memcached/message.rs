//! Messages between clients and memcached.

use super::{Command, Reply};
use faultline_protocol::prelude::*;

/// A request or response. The response echoes the request's number, so that a client can discard late ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    /// A request.
    Request { number: u32, command: Command },
    /// The response.
    Response { number: u32, reply: Reply },
}

impl Named for Message {
    fn kind(&self) -> &'static str {
        match self {
            Message::Request { command, .. } => match command {
                Command::Set { .. } => "set",
                Command::Add { .. } => "add",
                Command::Cas { .. } => "cas",
                Command::Get { .. } => "get",
                Command::Gets { .. } => "gets",
                Command::Delete { .. } => "delete",
                Command::DeleteUnique { .. } => "delete-unique",
            },
            Message::Response { reply, .. } => match reply {
                Reply::Stored => "stored",
                Reply::NotStored => "not-stored",
                Reply::Exists => "exists",
                Reply::NotFound => "not-found",
                Reply::Deleted => "deleted",
                Reply::Value(_) | Reply::ValueWithUnique(..) => "value",
                Reply::Miss => "miss",
            },
        }
    }

    fn subject(&self) -> Subject {
        match self {
            Message::Request { number, .. } | Message::Response { number, .. } => Subject(*number),
        }
    }

    fn tone(&self) -> Tone {
        match self {
            Message::Request { .. } => Tone::Request,
            Message::Response { .. } => Tone::Reply,
        }
    }
}
