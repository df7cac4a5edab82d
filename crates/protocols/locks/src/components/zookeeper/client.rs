//! The client library: heartbeats, reconnection and session events.
//!
//! Follows ZooKeeper's `ClientCnxn` (3.8): it pings after 1/3 of the session timeout, drops a connection that is silent
//! for 2/3, and reconnects within a second.

use super::message::{FromClient, Message, ToClient};
use super::watches::{Watched, left_by};
use super::{Error, Event, EventKind, Request, Response, SessionId, Word, Zxid};
use faultline_components::Carries;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;
use std::collections::VecDeque;

/// The maximum reconnect delay.
const RECONNECT_MAX: Span = Span::seconds(1);
/// The maximum ping interval (`MAX_SEND_PING_INTERVAL`).
const PING_MAX: Span = Span::seconds(10);

/// The library's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// The next heartbeat.
    Ping,
    /// The read timeout.
    Silence,
    /// The next connection attempt.
    Reconnect,
}

impl Named for Timer {
    fn kind(&self) -> &'static str {
        match self {
            Timer::Ping => "ping",
            Timer::Silence => "silence",
            Timer::Reconnect => "reconnect",
        }
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

/// An event delivered to the application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientEvent {
    /// The session is established or resumed.
    Connected,
    /// The connection is lost; the session may still be valid.
    Suspended,
    /// The session has ended, and its ephemeral znodes are deleted.
    Expired,
    /// The response.
    Response {
        number: u32,
        /// The response.
        response: Result<Response, Error>,
    },
    Event(Event),
}

/// The connection state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Link {
    Connecting,
    Connected,
    /// Waits before the next attempt.
    Resting,
    /// The session is over; [`Client::begin`] opens another.
    Over,
}

/// A client's session and connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Client {
    #[serde(skip)]
    servers: Vec<NodeId>,
    /// The requested, then the negotiated, session timeout.
    timeout: Span,
    /// Which of the servers it is connected to, or tries.
    at: u8,
    link: Link,
    /// The connection's number.
    connection: u32,
    session: Option<SessionId>,
    /// The last zxid seen.
    seen: Zxid,
    /// The time of the last message from the server.
    heard: LocalTime,
    asked: VecDeque<(u32, Request)>,
    last_number: u32,
    watches: SortedSet<(Watched, Word)>,
}

impl Client {
    /// A client without a session, which tries `servers` in order from `first`. Connection numbers derive from the
    /// time, so they are unique across restarts.
    pub fn new(servers: Vec<NodeId>, first: u8, timeout: Span, now: LocalTime) -> Client {
        let at = first % (servers.len() as u8).max(1);
        Client {
            servers,
            timeout,
            at,
            link: Link::Over,
            connection: u32::try_from(now.as_micros() / 1_000).unwrap_or(u32::MAX / 2),
            session: None,
            seen: Zxid::default(),
            heard: LocalTime::default(),
            asked: VecDeque::new(),
            last_number: 0,
            watches: SortedSet::new(),
        }
    }

    pub fn session(&self) -> Option<SessionId> {
        self.session
    }

    /// The server that it is connected to, or tries.
    pub fn server(&self) -> Option<NodeId> {
        self.servers.get(usize::from(self.at)).copied()
    }

    /// Whether this is the current connection.
    pub(crate) fn listens_to(&self, server: NodeId, connection: u32) -> bool {
        let is_current = connection == self.connection && self.server() == Some(server);
        is_current && matches!(self.link, Link::Connecting | Link::Connected)
    }

    /// Whether its server has confirmed the session on this connection.
    pub fn is_connected(&self) -> bool {
        self.link == Link::Connected
    }

    /// The session timeout: as requested until it is negotiated.
    pub fn timeout(&self) -> Span {
        self.timeout
    }

    /// Opens a session.
    pub fn begin<R: Role>(&mut self, turn: &mut Turn<R>)
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        if self.link == Link::Over {
            self.session = None;
            self.connect(turn);
        }
    }

    /// Sends a request and returns its number. Fails immediately if disconnected.
    pub fn send_request<R: Role>(&mut self, request: Request, turn: &mut Turn<R>) -> (u32, Vec<ClientEvent>)
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        self.last_number += 1;
        let number = self.last_number;
        let error = match self.link {
            Link::Connected => {
                self.asked.push_back((number, request.clone()));
                self.say(FromClient::Request { number, request }, turn);
                // Any request counts as a heartbeat.
                turn.set(R::Timer::carrying(Timer::Ping), self.ping_after());
                return (number, Vec::new());
            }
            Link::Over => Error::SessionExpired,
            Link::Connecting | Link::Resting => Error::ConnectionLoss,
        };
        (number, vec![ClientEvent::Response { number, response: Err(error) }])
    }

    fn say<R: Role>(&self, said: FromClient, turn: &mut Turn<R>)
    where
        R::Message: Carries<Message>,
    {
        let message = Message::FromClient { connection: self.connection, said };
        if let Some(server) = self.server() {
            turn.send_connected(server, R::Message::carrying(message));
        }
    }

    /// A fraction of the session's timeout.
    fn timeout_fraction(&self, parts: u64) -> Span {
        Span::micros(self.timeout.as_micros() / parts)
    }

    fn ping_after(&self) -> Span {
        self.timeout_fraction(3).min(PING_MAX)
    }

    fn silence(&self) -> Span {
        self.timeout_fraction(3).times(2)
    }

    /// The read deadline, which also passes during a pause. The session outlives it unless the last message was delayed
    /// by a third of the timeout.
    pub(crate) fn suspended_at(&self) -> LocalTime {
        match self.link {
            Link::Connected => self.heard.after(self.silence()),
            Link::Connecting | Link::Resting | Link::Over => LocalTime::default(),
        }
    }

    fn connect<R: Role>(&mut self, turn: &mut Turn<R>)
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        self.link = Link::Connecting;
        self.connection += 1;
        self.say(FromClient::Connect { session: self.session, timeout: self.timeout, seen: self.seen }, turn);
        turn.set(R::Timer::carrying(Timer::Silence), self.timeout_fraction((self.servers.len() as u64).max(1)));
    }

    /// Drops the connection and fails pending requests with ConnectionLoss.
    fn lose<R: Role>(&mut self, turn: &mut Turn<R>) -> Vec<ClientEvent>
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        let was_connected = self.link == Link::Connected;
        self.link = Link::Resting;
        self.at = (self.at + 1) % (self.servers.len() as u8).max(1);
        turn.cancel(R::Timer::carrying(Timer::Ping));
        turn.cancel(R::Timer::carrying(Timer::Silence));
        let name = [u64::from(turn.me().0), u64::from(self.connection)];
        let rest = Span::micros(turn.draw("reconnect", &name) % RECONNECT_MAX.as_micros());
        turn.set(R::Timer::carrying(Timer::Reconnect), rest);
        let lost = self.asked.drain(..);
        let lost = lost.map(|(number, _)| ClientEvent::Response { number, response: Err(Error::ConnectionLoss) });
        was_connected.then_some(ClientEvent::Suspended).into_iter().chain(lost).collect()
    }

    /// Handles a server message.
    pub fn receive<R: Role>(&mut self, from: NodeId, message: &Message, turn: &mut Turn<R>) -> Vec<ClientEvent>
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        let Message::ToClient { connection, said } = message else { return Vec::new() };
        if !self.listens_to(from, *connection) {
            return Vec::new();
        }
        self.heard = turn.now();
        if self.link == Link::Connected {
            turn.set(R::Timer::carrying(Timer::Silence), self.silence());
        }
        match said {
            ToClient::Connected { session, timeout } => {
                self.link = Link::Connected;
                self.session = Some(*session);
                self.timeout = *timeout;
                turn.set(R::Timer::carrying(Timer::Silence), self.silence());
                turn.set(R::Timer::carrying(Timer::Ping), self.ping_after());
                if !self.watches.is_empty() {
                    let watches = self.watches.iter().cloned().collect();
                    self.say(FromClient::Renew { seen: self.seen, watches }, turn);
                }
                vec![ClientEvent::Connected]
            }
            ToClient::Expired => {
                self.end(turn);
                vec![ClientEvent::Expired]
            }
            ToClient::Reply { number, zxid, response } => {
                self.seen = self.seen.max(*zxid);
                if self.asked.front().is_none_or(|(of, _)| of != number) {
                    return Vec::new();
                }
                let Some((_, request)) = self.asked.pop_front() else { return Vec::new() };
                if let Some(watch) = left_by(&request, response) {
                    self.watches.insert(watch);
                }
                if request == Request::Close {
                    self.end(turn);
                }
                vec![ClientEvent::Response { number: *number, response: response.clone() }]
            }
            ToClient::Happened { zxid, event } => {
                self.seen = self.seen.max(*zxid);
                self.forget_watches(event);
                vec![ClientEvent::Event(event.clone())]
            }
            ToClient::Pong => Vec::new(),
            ToClient::Closed => self.lose(turn),
        }
    }

    /// Ends the session.
    fn end<R: Role>(&mut self, turn: &mut Turn<R>)
    where
        R::Timer: Carries<Timer>,
    {
        self.link = Link::Over;
        self.session = None;
        self.asked.clear();
        self.watches = SortedSet::new();
        for timer in [Timer::Ping, Timer::Silence, Timer::Reconnect] {
            turn.cancel(R::Timer::carrying(timer));
        }
    }

    /// Removes the watches that an event has fired.
    fn forget_watches(&mut self, event: &Event) {
        let fired: &[Watched] = match event.kind {
            EventKind::Created | EventKind::DataChanged => &[Watched::Absence, Watched::Data],
            EventKind::Deleted => &[Watched::Absence, Watched::Data, Watched::Children],
            EventKind::ChildrenChanged => &[Watched::Children],
        };
        self.watches.retain(|(kind, path)| *path != event.path || !fired.contains(kind));
    }

    /// Handles a library timer.
    pub fn fire<R: Role>(&mut self, timer: Timer, turn: &mut Turn<R>) -> Vec<ClientEvent>
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        match (timer, self.link) {
            (Timer::Ping, Link::Connected) => {
                self.say(FromClient::Ping, turn);
                turn.set(R::Timer::carrying(Timer::Ping), self.ping_after());
                Vec::new()
            }
            (Timer::Silence, Link::Connecting | Link::Connected) => self.lose(turn),
            (Timer::Reconnect, Link::Resting) => {
                self.connect(turn);
                Vec::new()
            }
            _ => Vec::new(),
        }
    }

    /// The connection to a peer broke.
    pub fn disconnected<R: Role>(&mut self, peer: NodeId, turn: &mut Turn<R>) -> Vec<ClientEvent>
    where
        R::Message: Carries<Message>,
        R::Timer: Carries<Timer>,
    {
        let is_current = self.server() == Some(peer);
        match self.link {
            Link::Connecting | Link::Connected if is_current => self.lose(turn),
            _ => Vec::new(),
        }
    }
}
