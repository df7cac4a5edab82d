//! The application server: looks up a request's session, processes the request, saves the session and responds.
//!
//! Only its signing keys are durable. [`memory`] implements in-memory sessions and their replication, [`store`]
//! sessions in Redis, and [`token`] signed tokens.

mod memory;
mod store;
mod token;

pub use memory::{LocalSession, ReplicaRole};
pub use store::{COMMANDS_OF_A_REQUEST, DENIED, key_of};
pub use token::Keys;

use super::message::{Action, HttpRequest, HttpResponse, Located, Message, Page, Peer, ServerTimer, SetCookie};
use super::session::{Cookie, Holds, Session, SessionId};
use super::settings::{Mistake, Routing, Settings, Storage};
use faultline_components::redis;
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;
use faultline_sim::sorted::{SortedMap, SortedSet};
use store::Step;

type Turn<'a> = RoleTurn<'a, Server>;

/// What a request is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum Stage {
    /// The session, from another server.
    Fetching(NodeId),
    /// A response from Redis.
    Store(Step),
    /// The request handler.
    Working,
    /// Acknowledgements from these peers, before it responds with the page.
    Confirming(SortedSet<NodeId>, Page),
}

/// A request in progress.
#[derive(Clone, Debug, Serialize)]
struct Job {
    balancer: NodeId,
    request: HttpRequest,
    stage: Stage,
    /// The request's own snapshot of the session.
    session: Option<Session>,
    /// How many commands it has sent to the store.
    commands: u32,
}

/// An application server.
#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Settings,
    place: u8,
    sessions: SortedMap<SessionId, LocalSession>,
    /// The locations of sessions that other servers hold.
    located: SortedMap<SessionId, Located>,
    /// The peers that it believes to be up.
    peers: SortedSet<NodeId>,
    keys: Keys,
    jobs: SortedMap<u32, Job>,
    is_member: bool,
    /// Peers whose state transfer is pending. The server joins the pool once there are none.
    awaits: SortedSet<NodeId>,
}

impl Server {
    /// The sessions that it holds.
    pub fn sessions(&self) -> impl Iterator<Item = (SessionId, &LocalSession)> {
        self.sessions.iter().map(|(id, kept)| (*id, kept))
    }

    pub fn local_session(&self, id: SessionId) -> Option<&LocalSession> {
        self.sessions.get(&id)
    }

    /// The action of a request in progress.
    pub fn action(&self, number: u32) -> Option<Action> {
        self.jobs.get(&number).map(|job| job.request.action)
    }

    /// The signing key's number.
    pub fn signs_with(&self) -> u32 {
        self.keys.signs
    }

    pub(super) fn keys(&self) -> Keys {
        self.keys
    }

    fn on_request(&mut self, balancer: NodeId, request: &HttpRequest, turn: &mut Turn) {
        let number = request.number;
        if self.jobs.contains_key(&number) {
            return;
        }
        let job = Job { balancer, request: request.clone(), stage: Stage::Working, session: None, commands: 0 };
        self.jobs.insert(number, job);
        match (request.action, request.cookie.as_ref()) {
            (Action::LogIn { user }, _) => self.found(number, Some(Session::of(user)), turn),
            (_, Some(cookie)) => self.find(number, cookie, turn),
            (_, None) => self.found(number, None, turn),
        }
    }

    /// Looks up a cookie's session.
    fn find(&mut self, number: u32, cookie: &Cookie, turn: &mut Turn) {
        let id = cookie.id();
        match (self.settings.storage, &cookie.holds) {
            (Storage::Memory | Storage::AllToAll, _) => {
                let session = self.lookup(id, turn.wall());
                self.found(number, session, turn);
            }
            (Storage::Backup, _) => self.lookup_or_fetch(number, id, turn),
            (Storage::Container | Storage::Above, _) => self.load(number, id, turn),
            (Storage::Token, Holds::Token(token)) => match self.verify(token, turn.wall()) {
                Some(session) => self.check_denylist(number, id, session, turn),
                None => self.found(number, None, turn),
            },
            (Storage::Token, Holds::Identifier(_)) => self.found(number, None, turn),
        }
    }

    /// Continues a request with the result of the lookup.
    fn found(&mut self, number: u32, session: Option<Session>, turn: &mut Turn) {
        let Some(job) = self.jobs.get_mut(&number) else { return };
        job.session = session;
        job.stage = Stage::Working;
        match (session, job.request.action) {
            (None, _) => self.respond(number, Page::PleaseLogIn, turn),
            (Some(_), Action::LogOut) => self.log_out(number, turn),
            (Some(_), _) => turn.set(ServerTimer::Work(number), self.settings.work),
        }
    }

    /// Saves the session after the handler has finished.
    fn on_processed(&mut self, number: u32, turn: &mut Turn) {
        let Some(Job { request, session: Some(read), stage: Stage::Working, .. }) = self.jobs.get(&number).cloned()
        else {
            return;
        };
        let id = session_of(&request);
        match self.settings.storage {
            Storage::Memory | Storage::AllToAll | Storage::Backup => {
                self.save_in_memory(number, id, read, &request, turn)
            }
            Storage::Container | Storage::Above => self.save(number, id, changed(read, request.action), turn),
            Storage::Token => {
                let session = changed(read, request.action);
                self.respond(number, Page::Shows { id, session }, turn);
            }
        }
    }

    /// Invalidates the session wherever it is stored.
    fn log_out(&mut self, number: u32, turn: &mut Turn) {
        let Some(job) = self.jobs.get(&number) else { return };
        let id = session_of(&job.request);
        let goodbye = Page::Goodbye { id };
        if self.settings.mistake == Mistake::ClearsCookieOnly {
            self.respond(number, goodbye, turn);
            return;
        }
        match self.settings.storage {
            Storage::Memory | Storage::AllToAll | Storage::Backup => self.invalidate(number, id, turn),
            Storage::Container | Storage::Above => self.delete(number, id, turn),
            Storage::Token if self.settings.denylist => self.deny(number, id, turn),
            Storage::Token => self.respond(number, goodbye, turn),
        }
    }

    fn respond(&mut self, number: u32, page: Page, turn: &mut Turn) {
        let Some(job) = self.jobs.remove(&number) else { return };
        turn.cancel(ServerTimer::NoStore(number));
        let cookie = match &page {
            Page::Shows { id, session } => self.cookie(&job.request, *id, *session, turn),
            Page::PleaseLogIn | Page::Goodbye { .. } => SetCookie::Clear,
            Page::Error => SetCookie::Keep,
        };
        let keeps = matches!(page, Page::Shows { id, .. } if self.sessions.contains_key(&id));
        turn.send_connected(job.balancer, Message::Response(HttpResponse { number, page, cookie, keeps }));
    }

    /// A token is reissued with every page. A session ID is set at login, and again if its route changes.
    fn cookie(&self, request: &HttpRequest, id: SessionId, session: Session, turn: &Turn) -> SetCookie {
        let route = (self.settings.routing == Routing::Cookie).then_some(self.place);
        let holds = match self.settings.storage {
            Storage::Token => Holds::Token(self.sign(id, session, turn.wall())),
            _ => Holds::Identifier(id),
        };
        let cookie = Cookie { holds, route };
        match &request.cookie {
            Some(has) if *has == cookie => SetCookie::Keep,
            _ => SetCookie::Set(cookie),
        }
    }

    /// Joins the pool, after a state transfer if sessions are replicated.
    fn start_joining(&mut self, turn: &mut Turn) {
        let me = turn.me();
        if self.settings.replicates() {
            let all = self.settings.server_indices().map(|index| self.settings.server(index));
            self.awaits = all.filter(|server| *server != me).collect();
            for peer in self.awaits.iter() {
                turn.send_connected(*peer, Message::Peer(Peer::Transfer));
            }
        }
        self.join_if_ready(turn);
    }

    fn join_if_ready(&mut self, turn: &mut Turn) {
        if self.awaits.is_empty() && !self.is_member {
            self.is_member = true;
            turn.send_connected(self.settings.balancer(), Message::Join);
        }
    }
}

/// A request's session ID. A login creates one from its own request number.
fn session_of(request: &HttpRequest) -> SessionId {
    match (request.action, &request.cookie) {
        (Action::LogIn { .. }, _) | (_, None) => SessionId(request.number),
        (_, Some(cookie)) => cookie.id(),
    }
}

/// The session after an action.
fn changed(mut session: Session, action: Action) -> Session {
    if let Action::Add { attribute, item } = action {
        session.contents.add(attribute, item);
    }
    session
}

impl Role for Server {
    type Message = Message;
    type Timer = ServerTimer;
    type Durable = Keys;
    type Setup = (Settings, u8);

    /// The configured servers start in the pool. A later start is a restart, so the server has to rejoin.
    fn start((settings, index): &(Settings, u8), turn: &mut Turn) -> Self {
        let is_restart = turn.now() > LocalTime::default();
        let is_member = !is_restart && *index < settings.servers;
        let others = (0..settings.servers).filter(|other| other != index && is_member);
        let mut server = Server {
            settings: *settings,
            place: *index,
            sessions: SortedMap::new(),
            located: SortedMap::new(),
            peers: others.map(|other| settings.server(other)).collect(),
            keys: *turn.disk(),
            jobs: SortedMap::new(),
            is_member,
            awaits: SortedSet::default(),
        };
        if is_restart {
            server.start_joining(turn);
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn) {
        match message {
            Message::Request(request) => self.on_request(from, request, turn),
            Message::Peer(peer) => self.on_peer_message(from, peer, turn),
            Message::Store(redis::message::Message::Response { number, reply }) => {
                self.on_redis_reply(*number, reply, turn)
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &ServerTimer, turn: &mut Turn) {
        match *timer {
            ServerTimer::Work(number) => self.on_processed(number, turn),
            ServerTimer::NoStore(number) => self.respond(number, Page::Error, turn),
        }
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn) {
        if self.settings.server_index(peer).is_some() {
            self.on_peer_failure(peer, turn);
        }
    }

    /// `join` and `leave` bracket a deployment. `publish-key` accepts the next key, and `rotate-key` signs with it.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn) -> bool {
        match key {
            "join" if !self.is_member => self.start_joining(turn),
            "leave" if self.is_member => {
                self.is_member = false;
                turn.send_connected(self.settings.balancer(), Message::Leave);
            }
            "publish-key" | "rotate-key" if self.settings.storage == Storage::Token => {
                match key {
                    "publish-key" => self.keys.publish(),
                    _ => self.keys.rotate(self.settings.mistake == Mistake::DropsOldKey),
                }
                turn.write(self.keys);
                turn.fsync();
            }
            _ => return false,
        }
        true
    }

    fn status(&self, _disk: &Keys) -> NodeStatus {
        match (self.jobs.is_empty(), self.is_member) {
            (false, _) => NodeStatus { word: Text::new("Serving", "处理中"), kind: StatusKind::Busy },
            (true, _) if !self.awaits.is_empty() => {
                NodeStatus { word: Text::new("Joining", "加入中"), kind: StatusKind::Waiting }
            }
            (true, false) => NodeStatus { word: Text::new("Out of pool", "未接入流量"), kind: StatusKind::Idle },
            (true, true) => NodeStatus { word: Text::new("Up", "正常"), kind: StatusKind::Idle },
        }
    }
}

/// Whether a session has reached its idle timeout.
fn is_expired(unused_for: Span, time_out: Span) -> bool {
    unused_for >= time_out
}
