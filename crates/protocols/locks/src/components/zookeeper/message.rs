//! Client and quorum messages, and server timers.

use super::tree::{Tree, TreeChange};
use super::watches::Watched;
use super::{Error, Event, Request, Response, SessionId, Word, Zxid};
use faultline_protocol::prelude::*;

/// A message. Clients number their connections, and both sides ignore messages from a closed one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    FromClient { connection: u32, said: FromClient },
    ToClient { connection: u32, said: ToClient },
    Between(PeerMessage),
}

/// A message from a client to its server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum FromClient {
    /// Opens or resumes a session. A server behind the client's last zxid refuses.
    Connect {
        session: Option<SessionId>,
        timeout: Span,
        seen: Zxid,
    },
    /// A request.
    Request {
        number: u32,
        request: Request,
    },
    Ping,
    /// Re-registers watches after a reconnect, with the last zxid seen.
    Renew {
        seen: Zxid,
        watches: Vec<(Watched, Word)>,
    },
}

/// A message from a server to a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ToClient {
    /// The session is valid, with the negotiated timeout.
    Connected {
        session: SessionId,
        timeout: Span,
    },
    /// The session has expired.
    Expired,
    Reply {
        number: u32,
        zxid: Zxid,
        /// The response.
        response: Result<Response, Error>,
    },
    Happened {
        zxid: Zxid,
        event: Event,
    },
    Pong,
    /// The server closes the connection: it has no leader, is behind the client, or the session has ended.
    Closed,
}

/// The client request to respond to when a transaction commits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Origin {
    pub server: NodeId,
    pub client: NodeId,
    pub connection: u32,
    pub number: u32,
}

/// A transaction, as the leader proposes it and everybody logs it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Proposal {
    pub zxid: Zxid,
    pub origin: Option<Origin>,
    pub change: TreeChange,
}

impl Proposal {
    /// The zxid's counter.
    pub fn subject(&self) -> Subject {
        Subject(self.zxid.counter)
    }
}

/// A candidate and how recent its history is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Vote {
    /// The recency of its history: its epoch and last zxid.
    pub recency: (u32, Zxid),
    pub leader: NodeId,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum PeerMessage {
    /// A datagram. A server that already has a leader replies with that leader.
    Vote {
        round: u32,
        vote: Vote,
        settled: bool,
    },
    /// FOLLOWERINFO: the follower's accepted epoch.
    Follow {
        promised: u32,
    },
    /// LEADERINFO: the new epoch.
    NewEpoch {
        epoch: u32,
    },
    /// ACKEPOCH, with the follower's epoch and last zxid. `None` if it had already accepted the epoch, which counts
    /// only once.
    Promised {
        epoch: u32,
        /// The recency of its history: its epoch and last zxid.
        recency: Option<(u32, Zxid)>,
    },
    /// NEWLEADER: the committed snapshot and the outstanding proposals.
    NewLeader {
        epoch: u32,
        tree: Tree,
        proposals: Vec<Proposal>,
    },
    /// The follower has persisted the snapshot.
    Loaded {
        epoch: u32,
    },
    /// UPTODATE: the follower may serve clients.
    UpToDate,
    /// A forwarded client request.
    Forward {
        origin: Origin,
        session: SessionId,
        request: Request,
    },
    /// A forwarded request for a new session.
    Open {
        origin: Origin,
        timeout: Span,
    },
    /// A request to validate an existing session.
    Revalidate {
        origin: Origin,
        session: SessionId,
    },
    Valid {
        origin: Origin,
        session: SessionId,
        timeout: Option<Span>,
    },
    Propose(Proposal),
    Accepted {
        zxid: Zxid,
    },
    Commit {
        zxid: Zxid,
    },
    /// Every half tick, from the leader.
    Heartbeat,
    /// The ping response: sessions active since the last ping.
    Touched {
        sessions: Vec<SessionId>,
    },
}

impl Named for Message {
    fn kind(&self) -> &'static str {
        match self {
            Message::FromClient { said, .. } => match said {
                FromClient::Connect { .. } => "connect",
                FromClient::Request { request, .. } => match request {
                    Request::Create { .. } => "create",
                    Request::Delete { .. } => "delete",
                    Request::SetData { .. } => "set-data",
                    Request::Exists { .. } => "exists",
                    Request::GetData { .. } => "get-data",
                    Request::GetChildren { .. } => "get-children",
                    Request::Sync { .. } => "sync",
                    Request::Close => "close",
                },
                FromClient::Ping => "ping",
                FromClient::Renew { .. } => "set-watches",
            },
            Message::ToClient { said, .. } => match said {
                ToClient::Connected { .. } => "connected",
                ToClient::Expired => "expired",
                ToClient::Reply { response: Ok(_), .. } => "ok",
                ToClient::Reply { response: Err(_), .. } => "error",
                ToClient::Happened { .. } => "event",
                ToClient::Pong => "pong",
                ToClient::Closed => "closed",
            },
            Message::Between(said) => match said {
                PeerMessage::Vote { .. } => "vote",
                PeerMessage::Follow { .. } => "follow",
                PeerMessage::NewEpoch { .. } => "new-epoch",
                PeerMessage::Promised { .. } => "promised",
                PeerMessage::NewLeader { .. } => "new-leader",
                PeerMessage::Loaded { .. } => "loaded",
                PeerMessage::UpToDate => "up-to-date",
                PeerMessage::Forward { .. } => "forward",
                PeerMessage::Open { .. } => "open",
                PeerMessage::Revalidate { .. } => "revalidate",
                PeerMessage::Valid { .. } => "valid",
                PeerMessage::Propose(_) => "propose",
                PeerMessage::Accepted { .. } => "ack",
                PeerMessage::Commit { .. } => "commit",
                PeerMessage::Heartbeat => "heartbeat",
                PeerMessage::Touched { .. } => "touched",
            },
        }
    }

    fn subject(&self) -> Subject {
        match self {
            Message::FromClient { said: FromClient::Request { number, .. }, .. } => Subject(*number),
            Message::ToClient { said: ToClient::Reply { number, .. }, .. } => Subject(*number),
            Message::Between(PeerMessage::Propose(proposal)) => proposal.subject(),
            Message::Between(PeerMessage::Accepted { zxid } | PeerMessage::Commit { zxid }) => Subject(zxid.counter),
            Message::Between(PeerMessage::Forward { origin, .. }) => Subject(origin.number),
            _ => Subject::NONE,
        }
    }

    fn tone(&self) -> Tone {
        match self {
            Message::FromClient { .. } => Tone::Request,
            Message::Between(PeerMessage::Forward { .. } | PeerMessage::Open { .. } | PeerMessage::Propose(_)) => {
                Tone::Request
            }
            _ => Tone::Reply,
        }
    }
}

/// A server's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Resend the vote.
    Vote,
    /// `finalizeWait` has passed without a better vote.
    Elected,
    /// Retry connecting to the leader.
    Join,
    /// Send pings and check for a lost leader or quorum.
    HalfTick,
    /// A session may have expired.
    Expiry,
}

impl Named for Timer {
    fn kind(&self) -> &'static str {
        match self {
            Timer::Vote => "vote",
            Timer::Elected => "elected",
            Timer::Join => "join",
            Timer::HalfTick => "half-tick",
            Timer::Expiry => "session-expiry",
        }
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}
