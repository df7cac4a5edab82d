//! A ZooKeeper model: a replicated tree with sessions, ephemeral and sequential znodes, and watches.
//!
//! An *ephemeral* znode lives as long as its session. Only the ensemble expires a session, and the client finds out
//! when it reconnects. A *sequential* znode gets a number unique within its parent. A *watch* fires once, before any
//! response that reflects the change. The leader orders all writes; reads are served locally and may be stale.
//!
//! [`tree::Tree`] is the replicated state, [`server::Server`] the role (standalone or in an ensemble), and
//! [`client::Client`] the client library. `tests/conformance` compares responses with a real server. Sources:
//! ZooKeeper's *Programmer's Guide*, *Internals* and *Administrator's Guide* (3.8); Junqueira, Reed and Serafini, *Zab:
//! High-performance broadcast for primary-backup systems* (DSN 2011).

pub mod client;
pub mod ensemble;
pub(crate) mod log;
pub mod message;
pub mod server;
pub mod sessions;
pub(crate) mod terms;
#[cfg(test)]
mod tests;
pub(crate) mod tree;
pub(crate) mod watches;

use faultline_components::Word;
use faultline_protocol::prelude::*;
use std::fmt;

/// The base time unit (`tickTime`) for heartbeats and session timeout limits.
pub const TICK: Span = Span::seconds(2);
/// How many ticks a follower has to find and follow its leader (`initLimit`).
pub(crate) const INIT_LIMIT_TICKS: u64 = 10;
/// How many ticks a follower, or a leader's quorum, may be silent (`syncLimit`).
pub(crate) const SYNC_LIMIT_TICKS: u64 = 5;
/// The negotiated session timeout is between two and twenty ticks.
pub(crate) const SESSION_TICKS_MIN: u64 = 2;
pub(crate) const SESSION_TICKS_MAX: u64 = 20;

/// A session ID, assigned sequentially from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct SessionId(pub u32);

/// A transaction ID: the leader's epoch and a counter that starts at 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Zxid {
    pub epoch: u32,
    pub counter: u32,
}

impl Zxid {
    /// The 64-bit form, with the epoch in the upper half. It is monotonic, so it can be a fencing token.
    pub fn number(self) -> u64 {
        u64::from(self.epoch) << 32 | u64::from(self.counter)
    }

    pub fn next(self) -> Zxid {
        Zxid { counter: self.counter + 1, ..self }
    }
}

/// A znode's lifetime and naming mode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CreateMode {
    /// Deleted when its creator's session ends.
    pub ephemeral: bool,
    /// Its parent's counter, ten digits, is added to its name.
    pub sequential: bool,
}

/// A client request. Without a version, a write is unconditional.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Request {
    Create {
        path: Word,
        data: Word,
        mode: CreateMode,
    },
    Delete {
        path: Word,
        version: Option<u32>,
    },
    SetData {
        path: Word,
        data: Word,
        version: Option<u32>,
    },
    Exists {
        path: Word,
        watch: bool,
    },
    GetData {
        path: Word,
        watch: bool,
    },
    GetChildren {
        path: Word,
        watch: bool,
    },
    /// Waits until the server has applied everything that was committed before.
    Sync {
        path: Word,
    },
    /// Ends the session at once.
    Close,
}

impl Request {
    /// Whether the request is served locally.
    pub fn is_read(&self) -> bool {
        matches!(self, Request::Exists { .. } | Request::GetData { .. } | Request::GetChildren { .. })
    }
}

/// A successful response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Response {
    /// The node's whole path, with its number if it is sequential, and its stat (as `create2` has it).
    Created(Word, Stat),
    /// A deletion, a sync or the end of a session.
    Done,
    Stat(Stat),
    Data(Word, Stat),
    /// The children's names, unordered.
    Children(Vec<Word>),
}

/// A znode's metadata.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Stat {
    /// The czxid. It increases from one lock holder to the next, so it can be a fencing token.
    pub created: Zxid,
    pub modified: Zxid,
    /// The last transaction that changed its children (pzxid).
    pub children_changed: Zxid,
    /// The data version.
    pub version: u32,
    /// The child version (cversion).
    pub child_version: u32,
    /// The owning session, if ephemeral.
    pub owner: Option<SessionId>,
    pub children: u32,
}

/// A request error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Error {
    NoNode,
    NodeExists,
    BadVersion,
    NotEmpty,
    NoChildrenForEphemerals,
    BadArguments,
    SessionExpired,
    /// The session has moved to another server.
    SessionMoved,
    /// Reported by the client library; the request's outcome is unknown.
    ConnectionLoss,
}

impl Error {
    /// The wire error code.
    pub fn code(self) -> i32 {
        match self {
            Error::ConnectionLoss => -4,
            Error::BadArguments => -8,
            Error::NoNode => -101,
            Error::BadVersion => -103,
            Error::NoChildrenForEphemerals => -108,
            Error::NodeExists => -110,
            Error::NotEmpty => -111,
            Error::SessionExpired => -112,
            Error::SessionMoved => -118,
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Error::NoNode => "the znode does not exist",
            Error::NodeExists => "the znode already exists",
            Error::BadVersion => "the znode has another version",
            Error::NotEmpty => "the znode has children",
            Error::NoChildrenForEphemerals => "an ephemeral znode cannot have children",
            Error::BadArguments => "the arguments are invalid",
            Error::SessionExpired => "the session has expired",
            Error::SessionMoved => "the session has moved to another server",
            Error::ConnectionLoss => "the connection was lost",
        })
    }
}

impl std::error::Error for Error {}

/// The type of a watch event.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Event {
    pub kind: EventKind,
    pub path: Word,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum EventKind {
    Created,
    Deleted,
    DataChanged,
    ChildrenChanged,
}

/// The parent's path; `None` for the root or an invalid path.
pub fn parent(path: &str) -> Option<&str> {
    match path.rfind('/')? {
        _ if path == "/" => None,
        0 => Some("/"),
        at => Some(&path[..at]),
    }
}

/// The number at the end of a sequential node's name, or path.
pub fn sequence(name: &str) -> Option<u32> {
    let digits = name.len().checked_sub(10)?;
    let digits = name.as_bytes().get(digits..)?;
    digits.iter().try_fold(0_u32, |number, digit| match digit {
        b'0'..=b'9' => number.checked_mul(10)?.checked_add(u32::from(digit - b'0')),
        _ => None,
    })
}

/// The name of a node in its parent.
pub fn name(path: &str) -> &str {
    path.rfind('/').map_or(path, |at| &path[at + 1..])
}
