//! A model of Redis: keys with TTLs, atomic Lua scripts, Pub/Sub, replication and the append-only file (AOF).
//!
//! It models the behaviour that breaks locks. Keys expire by the server's *wall clock*, which can jump. Replication is
//! asynchronous, so a failover loses the most recent acknowledged writes. After a crash, the AOF restores only what its
//! fsync policy made durable. Pub/Sub delivers at most once, to current subscribers only.
//!
//! [`Keys`] executes commands; [`server::Server`] is the role, primary or replica, that any protocol can run.
//! `tests/conformance` compares its replies with a real Redis. Sources: the documentation of each command; *Redis
//! persistence*; *Redis replication*; *Distributed locks with Redis*; for the scripts, Redisson's documentation and
//! behaviour.

mod keys;
pub mod log;
pub mod message;
pub mod script;
pub mod server;
pub mod terms;
#[cfg(test)]
mod tests;

pub use keys::{Entry, Executed, Keys, Value};

use super::Word;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use script::Script;

/// A Redis command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// `SET key value [NX] [PX milliseconds]`.
    Set {
        key: Word,
        value: Word,
        only_new: bool,
        expires_ms: Option<i64>,
    },
    Get {
        key: Word,
    },
    Del {
        key: Word,
    },
    Exists {
        key: Word,
    },
    /// The remaining TTL in milliseconds.
    Pttl {
        key: Word,
    },
    Pexpire {
        key: Word,
        milliseconds: i64,
    },
    Incr {
        key: Word,
    },
    Hincrby {
        key: Word,
        field: Word,
        by: i64,
    },
    Hexists {
        key: Word,
        field: Word,
    },
    Hget {
        key: Word,
        field: Word,
    },
    Hdel {
        key: Word,
        field: Word,
    },
    Eval(Script),
    Publish {
        channel: Word,
        text: Word,
    },
    Subscribe {
        channel: Word,
    },
    Unsubscribe {
        channel: Word,
    },
    /// `HSET key field value [field value ...]`, with integer values only.
    Hset {
        key: Word,
        fields: Vec<(Word, i64)>,
    },
    Hgetall {
        key: Word,
    },
    /// `WAIT replicas milliseconds`: blocks until that many replicas acknowledge all earlier writes.
    Wait {
        replicas: u32,
        milliseconds: u64,
    },
}

impl Command {
    /// The TTL that the command sets or renews.
    pub fn lease(&self) -> Option<Span> {
        let milliseconds = match self {
            Command::Set { expires_ms, .. } => (*expires_ms)?,
            Command::Pexpire { milliseconds, .. }
            | Command::Eval(
                Script::SetWithFence { milliseconds, .. }
                | Script::Enter { milliseconds, .. }
                | Script::ExpireIfMine { milliseconds, .. }
                | Script::Renew { milliseconds, .. },
            ) => *milliseconds,
            _ => return None,
        };
        Some(Span::millis(u64::try_from(milliseconds).ok()?))
    }

    /// Whether Redis flags it as a write command. Whether a script writes is known only by running it.
    pub fn writes(&self) -> bool {
        match self {
            Command::Set { .. }
            | Command::Del { .. }
            | Command::Pexpire { .. }
            | Command::Incr { .. }
            | Command::Hincrby { .. }
            | Command::Hset { .. }
            | Command::Hdel { .. } => true,
            Command::Get { .. }
            | Command::Exists { .. }
            | Command::Pttl { .. }
            | Command::Hexists { .. }
            | Command::Hget { .. }
            | Command::Hgetall { .. }
            | Command::Eval(_)
            | Command::Publish { .. }
            | Command::Subscribe { .. }
            | Command::Unsubscribe { .. }
            | Command::Wait { .. } => false,
        }
    }
}

/// A command's reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Reply {
    Ok,
    Nil,
    Integer(i64),
    Text(Word),
    Failed(Failure),
    /// All fields of a hash.
    Fields(SortedMap<Word, i64>),
}

/// Why a command failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Failure {
    WrongType,
    NotAnInteger,
    Overflow,
    InvalidExpireTime(&'static str),
    ReadOnly,
    /// `min-replicas-to-write`.
    NoReplicas,
    /// `maxmemory` is reached under `noeviction`.
    OutOfMemory,
}

impl Failure {
    /// The error message, exactly as Redis sends it.
    pub fn sentence(self) -> String {
        match self {
            Failure::WrongType => "WRONGTYPE Operation against a key holding the wrong kind of value".into(),
            Failure::NotAnInteger => "ERR value is not an integer or out of range".into(),
            Failure::Overflow => "ERR increment or decrement would overflow".into(),
            Failure::InvalidExpireTime(command) => format!("ERR invalid expire time in '{command}' command"),
            Failure::ReadOnly => "READONLY You can't write against a read only replica.".into(),
            Failure::NoReplicas => "NOREPLICAS Not enough good replicas to write.".into(),
            Failure::OutOfMemory => "OOM command not allowed when used memory > 'maxmemory'.".into(),
        }
    }
}
