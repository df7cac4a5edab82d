//! The ZooKeeper server role: client requests and transaction application.
//!
//! Leader election is in `election.rs`, and Zab in `broadcast.rs`.

mod broadcast;
mod election;

use super::ensemble::{Following, Leading, Phase, ServerState};
use super::log::{Record, Stored};
use super::message::{FromClient, Message, Origin, PeerMessage, Proposal, Timer, ToClient};
use super::tree::{Tree, TreeChange};
use super::watches::{Watches, left_by};
use super::{Error, Request, Response, SESSION_TICKS_MAX, SESSION_TICKS_MIN, SessionId, Zxid};
use faultline_components::Carries;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::collections::VecDeque;
use std::marker::PhantomData;

/// Server configuration.
#[derive(Clone, Debug)]
pub struct Setup {
    /// All servers of the ensemble, including this one.
    pub ensemble: Vec<NodeId>,
    /// `tickTime`.
    pub tick: Span,
}

impl Setup {
    fn quorum(&self) -> usize {
        self.ensemble.len() / 2 + 1
    }

    /// The negotiated timeout for a requested one.
    fn granted(&self, timeout: Span) -> Span {
        timeout.clamp(self.tick.times(SESSION_TICKS_MIN), self.tick.times(SESSION_TICKS_MAX))
    }
}

/// A client that is connected to this server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Attached {
    connection: u32,
    /// None until the leader has confirmed it.
    session: Option<SessionId>,
    /// Pending requests, in order. A write at the front is in flight.
    asked: VecDeque<(u32, Request)>,
}

/// A ZooKeeper server in a protocol whose messages are `M`.
#[derive(Clone, Serialize)]
pub struct Server<M> {
    #[serde(skip)]
    setup: Setup,
    state: ServerState,
    /// The election round.
    round: u32,
    /// acceptedEpoch and currentEpoch, as last written (not necessarily durable).
    promised: u32,
    epoch: u32,
    /// The committed state.
    tree: Tree,
    /// Logged but uncommitted proposals, in order.
    pending: VecDeque<Proposal>,
    clients: SortedMap<NodeId, Attached>,
    watches: Watches,
    /// The origin of the last transaction. For observers only: it is not part of state equality.
    #[serde(skip)]
    last_origin: Option<Origin>,
    #[serde(skip)]
    messages: PhantomData<M>,
}

impl<M: Carries<Message>> Server<M> {
    /// The state served to readers.
    pub fn tree(&self) -> &Tree {
        &self.tree
    }

    /// Whether it leads, and a quorum follows.
    pub fn is_leader(&self) -> bool {
        self.leads_in().is_some()
    }

    /// The epoch in which it leads, if it does and a quorum follows.
    pub(crate) fn leads_in(&self) -> Option<u32> {
        match &self.state {
            ServerState::Leading(leading) if leading.phase == Phase::Broadcast => Some(leading.epoch),
            _ => None,
        }
    }

    /// The client that requested the last transaction; `None` for a session expiry or an operator's action.
    pub(crate) fn changed_by(&self) -> Option<NodeId> {
        self.last_origin.map(|origin| origin.client)
    }

    /// A session's expiry time on this server's clock, if it is the leader.
    pub fn session_ends(&self, session: SessionId) -> Option<LocalTime> {
        match &self.state {
            ServerState::Leading(leading) => leading.sessions.due(session),
            _ => None,
        }
    }

    /// The clients with a data or existence watch on a znode, unordered.
    pub(crate) fn watchers(&self, path: &str) -> impl Iterator<Item = NodeId> + '_ {
        self.watches.of_node(path)
    }

    /// The epoch and last zxid, by which candidates are ranked.
    fn election_rank(&self) -> (u32, Zxid) {
        (self.epoch, self.tree.last())
    }

    /// Whether it answers clients.
    pub fn serves(&self) -> bool {
        match &self.state {
            ServerState::Looking(_) => false,
            ServerState::Following(following) => following.serving,
            ServerState::Leading(_) => self.is_leader(),
        }
    }

    fn say(&self, to: NodeId, said: PeerMessage, turn: &mut Turn<Self>) {
        turn.send_connected(to, M::carrying(Message::Between(said)));
    }

    fn tell(&self, client: NodeId, said: ToClient, turn: &mut Turn<Self>) {
        if let Some(Attached { connection, .. }) = self.clients.get(&client) {
            turn.send_connected(client, M::carrying(Message::ToClient { connection: *connection, said }));
        }
    }

    /// Forwards a message to the leader, which may be this server.
    fn forward_to_leader(&mut self, said: PeerMessage, turn: &mut Turn<Self>) {
        match &self.state {
            ServerState::Following(Following { leader, .. }) => self.say(*leader, said, turn),
            ServerState::Leading(_) => self.on_forwarded(said, turn),
            ServerState::Looking(_) => {}
        }
    }

    fn on_client_message(&mut self, from: NodeId, connection: u32, said: &FromClient, turn: &mut Turn<Self>) {
        if let FromClient::Connect { session, timeout, seen } = said {
            return self.connect(from, connection, *session, *timeout, *seen, turn);
        }
        let Some(client) = self.clients.get_mut(&from).filter(|client| client.connection == connection) else { return };
        let session = client.session;
        match said {
            FromClient::Request { number, request } => client.asked.push_back((*number, request.clone())),
            FromClient::Ping => self.tell(from, ToClient::Pong, turn),
            FromClient::Renew { seen, watches } => {
                for (kind, path) in watches {
                    if let Some(event) = self.watches.renew(&self.tree, *kind, path, *seen, from) {
                        self.tell(from, ToClient::Happened { zxid: self.tree.last(), event }, turn);
                    }
                }
            }
            FromClient::Connect { .. } => {}
        }
        if let Some(session) = session {
            self.report_activity(session, turn);
        }
        if matches!(said, FromClient::Request { .. })
            && self.clients.get(&from).is_some_and(|client| client.asked.len() == 1)
        {
            self.process_requests(from, turn);
        }
    }

    fn connect(
        &mut self,
        client: NodeId,
        connection: u32,
        session: Option<SessionId>,
        timeout: Span,
        seen: Zxid,
        turn: &mut Turn<Self>,
    ) {
        self.detach(client);
        self.clients.insert(client, Attached { connection, session: None, asked: VecDeque::new() });
        if !self.serves() || seen > self.tree.last() {
            return self.close(client, turn);
        }
        let origin = Origin { server: turn.me(), client, connection, number: 0 };
        let timeout = self.setup.granted(timeout);
        let said = match session {
            Some(session) => PeerMessage::Revalidate { origin, session },
            None => PeerMessage::Open { origin, timeout },
        };
        self.forward_to_leader(said, turn);
    }

    /// Closes a client's connection.
    fn close(&mut self, client: NodeId, turn: &mut Turn<Self>) {
        self.tell(client, ToClient::Closed, turn);
        self.detach(client);
    }

    fn close_all(&mut self, turn: &mut Turn<Self>) {
        let clients: Vec<NodeId> = self.clients.keys().copied().collect();
        for client in clients {
            self.close(client, turn);
        }
        self.watches.clear();
    }

    fn detach(&mut self, client: NodeId) {
        self.clients.remove(&client);
        self.watches.forget(client);
    }

    /// Completes a client's handshake.
    fn attach(&mut self, origin: Origin, session: SessionId, timeout: Option<Span>, turn: &mut Turn<Self>) {
        let client = origin.client;
        let Some(attached) = self.clients.get_mut(&client).filter(|of| of.connection == origin.connection) else {
            return;
        };
        match timeout {
            Some(timeout) => {
                attached.session = Some(session);
                self.tell(client, ToClient::Connected { session, timeout }, turn);
                self.process_requests(client, turn);
            }
            None => {
                self.tell(client, ToClient::Expired, turn);
                self.detach(client);
            }
        }
    }

    /// Serves a client's requests in order, until one needs a quorum.
    fn process_requests(&mut self, client: NodeId, turn: &mut Turn<Self>) {
        while let Some(attached) = self.clients.get(&client) {
            let Some(session) = attached.session else { return };
            let Some((number, request)) = attached.asked.front().cloned() else { return };
            if !request.is_read() {
                let origin = Origin { server: turn.me(), client, connection: attached.connection, number };
                return self.forward_to_leader(PeerMessage::Forward { origin, session, request }, turn);
            }
            let response = self.tree.read(&request);
            if let Some((kind, path)) = left_by(&request, &response) {
                self.watches.add(kind, path, client);
            }
            self.reply(client, number, response, turn);
        }
    }

    /// Answers a client's first request.
    fn reply(&mut self, client: NodeId, number: u32, response: Result<Response, Error>, turn: &mut Turn<Self>) {
        self.tell(client, ToClient::Reply { number, zxid: self.tree.last(), response }, turn);
        if let Some(attached) = self.clients.get_mut(&client) {
            attached.asked.pop_front();
        }
    }

    /// Applies a committed transaction: fires watches, then responds to the client.
    fn commit(&mut self, proposal: &Proposal, turn: &mut Turn<Self>) {
        let applied = self.tree.apply(proposal.zxid, &proposal.change);
        self.last_origin = proposal.origin;
        for touch in &applied.touches {
            for (client, event) in self.watches.fire(touch) {
                self.tell(client, ToClient::Happened { zxid: proposal.zxid, event }, turn);
            }
        }
        let origin = proposal.origin.filter(|origin| origin.server == turn.me());
        if let (Some(origin), TreeChange::OpenSession { timeout }) = (origin, &proposal.change) {
            self.attach(origin, self.tree.last_session(), Some(*timeout), turn);
        } else if let Some(Origin { client, connection, number, .. }) = origin
            && self.clients.get(&client).is_some_and(|attached| attached.connection == connection)
        {
            match applied.response {
                // No response is sent on a connection that the client has left.
                Err(Error::SessionMoved) => self.close(client, turn),
                response => {
                    self.reply(client, number, response, turn);
                    self.process_requests(client, turn);
                }
            }
        }
        if let TreeChange::CloseSession { session } = proposal.change {
            let over = self.clients.iter().filter(|(_, attached)| attached.session == Some(session));
            let over: Vec<NodeId> = over.map(|(client, _)| *client).collect();
            for client in over {
                self.close(client, turn);
            }
        }
    }

    /// Reports session activity to the leader, now or with the next ping.
    fn report_activity(&mut self, session: SessionId, turn: &mut Turn<Self>) {
        match &mut self.state {
            ServerState::Following(following) => drop(following.touched.insert(session)),
            ServerState::Leading(_) => self.touch(session, turn.now()),
            ServerState::Looking(_) => {}
        }
    }

    fn touch(&mut self, session: SessionId, now: LocalTime) {
        let tick = self.setup.tick;
        if let ServerState::Leading(Leading { ahead, sessions, .. }) = &mut self.state
            && let Some(timeout) = ahead.session(session)
        {
            sessions.touch(session, timeout, tick, now);
        }
    }
}

impl<M: Carries<Message>> Role for Server<M> {
    type Message = M;
    type Timer = Timer;
    type Durable = Stored;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let tree = turn.disk().tree().clone();
        let mut server = Server {
            setup: setup.clone(),
            state: ServerState::Leading(Leading::alone(tree.clone(), turn.now())),
            round: 0,
            promised: turn.disk().promised(),
            epoch: turn.disk().epoch(),
            tree,
            pending: VecDeque::new(),
            clients: SortedMap::new(),
            watches: Watches::default(),
            last_origin: None,
            messages: PhantomData,
        };
        match setup.ensemble.len() {
            1 => server.begin_to_serve(turn),
            _ => server.look_for_leader(turn),
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        match message.carried() {
            Some(Message::FromClient { connection, said }) => self.on_client_message(from, *connection, said, turn),
            Some(Message::Between(PeerMessage::Vote { round, vote, settled })) => {
                self.on_vote(from, *round, *vote, *settled, turn);
            }
            Some(Message::Between(said)) => match &self.state {
                ServerState::Following(following) if following.leader == from => self.on_leader_message(said, turn),
                ServerState::Leading(_) => self.on_follower_message(from, said, turn),
                ServerState::Looking(_) | ServerState::Following(_) => {}
            },
            Some(Message::ToClient { .. }) | None => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::Vote => self.repeat_vote(turn),
            Timer::Elected => self.elected(turn),
            Timer::Join => self.join(turn),
            Timer::HalfTick => self.half_tick(turn),
            Timer::Expiry => self.expire(turn),
        }
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        self.advance(turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        self.detach(peer);
        match &mut self.state {
            ServerState::Following(following) if following.leader == peer => self.look_for_leader(turn),
            ServerState::Leading(leading) => drop(leading.followers.remove(&peer)),
            ServerState::Following(_) | ServerState::Looking(_) => {}
        }
    }

    /// `delete-node`: an operator deletes the node with that number at its end.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, arguments) {
            ("delete-node", [number]) => self.delete_numbered(*number, turn),
            _ => false,
        }
    }

    fn status(&self, _disk: &Stored) -> NodeStatus {
        match (&self.state, self.serves()) {
            _ if self.setup.ensemble.len() == 1 => {
                NodeStatus { word: Text::new("Up", "正常"), kind: StatusKind::Busy }
            }
            (ServerState::Looking(_), _) => {
                NodeStatus { word: Text::new("Looking", "选举中"), kind: StatusKind::Waiting }
            }
            (ServerState::Leading(_), true) => NodeStatus { word: Text::same("Leader"), kind: StatusKind::Busy },
            (ServerState::Following(_), true) => NodeStatus { word: Text::same("Follower"), kind: StatusKind::Idle },
            (_, false) => NodeStatus { word: Text::new("Syncing", "同步中"), kind: StatusKind::Waiting },
        }
    }
}

/// The record of a transaction.
fn record(proposal: &Proposal) -> Record {
    Record::Transaction(proposal.clone())
}
