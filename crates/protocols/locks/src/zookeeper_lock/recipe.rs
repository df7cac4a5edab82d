//! The client's lock recipe: enqueue, watch the predecessor, release.

use super::settings::{LOCK, Settings, in_order};
use crate::components::locking::Hold;
use crate::components::locking::client::Turn;
use crate::components::locking::message;
use crate::components::locking::recipe::{Load, Progress, Recipe};
use crate::components::locking::stage::Stage;
use crate::components::zookeeper::client::{Client as Library, ClientEvent, Timer as LibraryTimer};
use crate::components::zookeeper::message::Message as ZooKeeper;
use crate::components::zookeeper::{self, CreateMode, Error, Event, Response, Zxid};
use faultline_components::Word;
use faultline_protocol::prelude::*;

/// A message of this protocol.
pub type Message = message::Message<Queueing>;

/// Time allowed for the initial election before clients start.
const ELECTION: Span = Span::seconds(1);

/// The znode most recently watched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Watched {
    pub path: Word,
    /// Its owner, read from its data.
    pub owner: Option<Hold>,
}

/// A step of the recipe that needs a ZooKeeper request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum Request {
    /// Create the client's znode.
    Create,
    /// Search for the znode by GUID after a lost create response.
    Find,
    /// Read the czxid of the recovered znode.
    Stat,
    /// List the children.
    Children,
    /// Watch the predecessor.
    Watch,
    /// Delete the client's znode.
    Delete,
    /// The mistake: find the first znode …
    First,
    /// … and delete it without checking its owner.
    DeleteFirst { path: Word },
    /// Close the session.
    Close,
}

/// An in-flight request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Awaited {
    number: u32,
    request: Request,
}

/// A client's queue and session state.
#[derive(Clone, Debug, Serialize)]
pub struct Queueing {
    #[serde(skip)]
    settings: Settings,
    /// The session and its connection.
    library: Library,
    /// The client's znode and its czxid, if known.
    node: Option<Word>,
    created: Option<Zxid>,
    watched: Option<Watched>,
    awaited: Option<Awaited>,
    /// The request to send once connected.
    postponed: Option<Request>,
    /// Whether work is suspended because of a disconnect.
    suspended: bool,
}

impl Queueing {
    /// The znode most recently watched.
    pub fn watched(&self) -> Option<&Watched> {
        self.watched.as_ref()
    }

    /// The path of the client's znode, if known.
    pub(super) fn znode(&self) -> Option<&str> {
        self.node.as_deref()
    }

    pub fn library(&self) -> &Library {
        &self.library
    }

    fn send_request(&mut self, request: Request, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        if self.library.is_connected() {
            let command = self.command(&request, hold);
            // While connected, the response always arrives later.
            let (number, _) = self.library.send_request(command, turn);
            self.awaited = Some(Awaited { number, request });
        } else {
            self.postponed = Some(request);
            self.library.begin(turn);
        }
        Progress::Nothing
    }

    fn command(&self, request: &Request, hold: Hold) -> zookeeper::Request {
        let own = || self.node.clone().unwrap_or_else(|| LOCK.into());
        let mode = CreateMode { ephemeral: true, sequential: true };
        match request {
            Request::Create => {
                zookeeper::Request::Create { path: self.settings.prefix(hold), data: hold.token(), mode }
            }
            Request::Find | Request::Children | Request::First => {
                zookeeper::Request::GetChildren { path: LOCK.into(), watch: false }
            }
            Request::Stat => zookeeper::Request::Exists { path: own(), watch: false },
            // Not `exists`: if the node is gone already, that would leave a watch which nothing ever fires.
            Request::Watch => {
                let path = self.watched.as_ref().map_or_else(own, |watched| watched.path.clone());
                zookeeper::Request::GetData { path, watch: true }
            }
            Request::Delete => zookeeper::Request::Delete { path: own(), version: None },
            Request::DeleteFirst { path } => zookeeper::Request::Delete { path: path.clone(), version: None },
            Request::Close => zookeeper::Request::Close,
        }
    }

    fn on_response(
        &mut self,
        request: Request,
        response: Result<Response, Error>,
        hold: Hold,
        turn: &mut Turn<Self>,
    ) -> Progress {
        match (request, response) {
            (request, Err(Error::ConnectionLoss)) => self.on_connection_loss(request),
            (Request::Create, Ok(Response::Created(path, stat))) => {
                self.node = Some(path);
                self.created = Some(stat.created);
                self.send_request(Request::Children, hold, turn)
            }
            (Request::Find, Ok(Response::Children(names))) => {
                let prefix = self.settings.prefix(hold);
                let own = names.iter().map(|name| Word::from(format!("{LOCK}{name}")));
                self.node = own.into_iter().find(|path| path.starts_with(&*prefix));
                let next = if self.node.is_some() { Request::Stat } else { Request::Create };
                self.send_request(next, hold, turn)
            }
            (Request::Stat, Ok(Response::Stat(stat))) => {
                self.created = Some(stat.created);
                self.send_request(Request::Children, hold, turn)
            }
            (Request::Children, Ok(Response::Children(names))) => self.check_position(names, hold, turn),
            (Request::Watch, Ok(Response::Data(data, _))) => {
                if let Some(watched) = &mut self.watched {
                    watched.owner = Hold::of_token(&data);
                }
                Progress::Queued(None)
            }
            // The predecessor was deleted before the watch was set.
            (Request::Watch, Err(Error::NoNode)) => self.send_request(Request::Children, hold, turn),
            // Deleted externally.
            (Request::Stat, Err(Error::NoNode)) => Progress::Lost,
            (Request::First, Ok(Response::Children(names))) => match in_order(names).into_iter().next() {
                Some(first) => {
                    self.send_request(Request::DeleteFirst { path: format!("{LOCK}{first}").into() }, hold, turn)
                }
                None => self.released(),
            },
            (Request::Delete | Request::DeleteFirst { .. }, _) => self.released(),
            // The library reports session expiry separately.
            _ => Progress::Nothing,
        }
    }

    /// Handles ConnectionLoss. Deletes and reads are safe to retry; a create is not, so a protected client first
    /// searches for its GUID.
    fn on_connection_loss(&mut self, request: Request) -> Progress {
        match request {
            Request::Create if !self.settings.protects => return Progress::Lost,
            Request::Create => self.postponed = Some(Request::Find),
            other => self.postponed = Some(other),
        }
        Progress::Nothing
    }

    /// Takes the lock if the client's znode is first, and otherwise sets a watch.
    fn check_position(&mut self, names: Vec<Word>, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let queue = in_order(names);
        let own = self.node.as_deref().map(zookeeper::name);
        let index = queue.iter().position(|name| Some(&**name) == own);
        let watched = match index {
            // The client's znode was deleted externally.
            None => return Progress::Lost,
            Some(0) => return Progress::Granted(None),
            Some(_) if self.settings.watches_first => 0,
            Some(index) => index - 1,
        };
        self.watched = Some(Watched { path: format!("{LOCK}{}", queue[watched]).into(), owner: None });
        self.send_request(Request::Watch, hold, turn)
    }

    fn released(&mut self) -> Progress {
        self.node = None;
        self.created = None;
        self.watched = None;
        Progress::Released
    }

    // -- The session -------------------------------------------------------------------------------------------------

    /// At most one event of a batch affects the client's progress.
    fn on_events(&mut self, events: Vec<ClientEvent>, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        events.into_iter().fold(Progress::Nothing, |progress, events| match self.on_event(events, hold, turn) {
            Progress::Nothing => progress,
            other => other,
        })
    }

    fn on_event(&mut self, events: ClientEvent, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        match events {
            // The session is valid, so the znode still exists.
            ClientEvent::Connected => {
                if let Some(request) = self.postponed.take() {
                    self.send_request(request, hold, turn);
                }
                if std::mem::take(&mut self.suspended) { Progress::Resumed } else { Progress::Nothing }
            }
            // The session may or may not be valid.
            ClientEvent::Suspended if self.settings.heeds_suspension => {
                self.suspended = true;
                Progress::Suspended
            }
            ClientEvent::Suspended => Progress::Nothing,
            // The znode is gone; the lock may have changed hands long ago.
            ClientEvent::Expired => {
                self.released();
                self.awaited = None;
                self.postponed = None;
                Progress::Lost
            }
            ClientEvent::Event(event) => self.on_watch_event(&event),
            ClientEvent::Response { number, response } => {
                match self.awaited.take_if(|awaited| awaited.number == number) {
                    Some(awaited) => self.on_response(awaited.request, response, hold, turn),
                    None => Progress::Nothing,
                }
            }
        }
    }

    /// Handles a watch event. It is not a grant: the predecessor may have been a waiter that crashed.
    fn on_watch_event(&mut self, event: &Event) -> Progress {
        let is_watched = self.watched.as_ref().is_some_and(|watched| watched.path == event.path);
        if is_watched { Progress::Free } else { Progress::Nothing }
    }
}

impl Recipe for Queueing {
    type Service = ZooKeeper;
    type Timer = LibraryTimer;
    type Settings = Settings;

    fn load(settings: &Settings) -> Load {
        Load {
            turns: settings.turns,
            begins_after: if settings.servers() > 1 { ELECTION } else { Span::ZERO },
            think: settings.think,
            work: settings.work,
            retry: Distribution::Fixed(Span::ZERO),
            timeout: settings.request_timeout,
            heeds_lease: false,
            looks_again: false,
            releases_lost: settings.releases_first,
            resource: NodeId(settings.clients + settings.servers()),
            counter: None,
        }
    }

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Queueing {
        Queueing {
            settings: *settings,
            library: Library::new(settings.ensemble().collect(), turn.me().0, settings.session, turn.now()),
            node: None,
            created: None,
            watched: None,
            awaited: None,
            postponed: None,
            suspended: false,
        }
    }

    fn is_sandbox(&self) -> bool {
        self.settings.is_sandbox
    }

    fn is_renewed(&self) -> bool {
        true
    }

    fn acquire(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.send_request(Request::Create, hold, turn);
    }

    /// Keeps the znode and lists the children again.
    fn retry(&mut self, hold: &mut Hold, turn: &mut Turn<Self>) {
        self.send_request(Request::Children, *hold, turn);
    }

    fn release(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.send_request(if self.settings.releases_first { Request::First } else { Request::Delete }, hold, turn);
    }

    fn leave(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.send_request(Request::Close, hold, turn);
    }

    fn receive(&mut self, from: NodeId, message: &ZooKeeper, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let events = self.library.receive(from, message, turn);
        self.on_events(events, hold, turn)
    }

    fn fire(&mut self, timer: &LibraryTimer, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let events = self.library.fire(*timer, turn);
        self.on_events(events, hold, turn)
    }

    fn disconnected(&mut self, peer: NodeId, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let events = self.library.disconnected(peer, turn);
        self.on_events(events, hold, turn)
    }

    fn fencing_token(&self) -> Option<u64> {
        self.created.filter(|_| self.settings.fencing).map(Zxid::number)
    }

    /// Whether the read timeout has passed, so that the session may have expired.
    fn doubts(&self, now: LocalTime) -> bool {
        self.settings.heeds_suspension && (self.suspended || now >= self.library.suspended_at())
    }

    fn status(&self, stage: Stage) -> NodeStatus {
        match stage {
            Stage::Asking => NodeStatus { word: Text::new("Joining", "排队中"), kind: StatusKind::Busy },
            Stage::Holding(_) if self.suspended => {
                NodeStatus { word: Text::new("Suspended", "已挂起"), kind: StatusKind::Waiting }
            }
            _ => stage.status(),
        }
    }
}
