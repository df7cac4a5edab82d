//! How a client takes a place in the queue, waits until it is first, and gives its place up.

use super::settings::{LOCK, Settings, in_order};
use faultline_components::Word;
use faultline_components::locking::Hold;
use faultline_components::locking::client::Turn;
use faultline_components::locking::message;
use faultline_components::locking::recipe::{Load, Progress, Recipe};
use faultline_components::locking::stage::Stage;
use faultline_components::zookeeper::client::{Client as Library, Heard, Timer as LibraryTimer};
use faultline_components::zookeeper::message::Message as ZooKeeper;
use faultline_components::zookeeper::{self, Answer, CreateMode, Error, Event, Zxid};
use faultline_protocol::prelude::*;

/// A message around this lock.
pub type Message = message::Message<Queueing>;
/// What its clients set timers for: besides what all locks' clients do, only their library does.
pub type Timer = message::Timer<Queueing>;

/// How long an ensemble has to elect its leader before the first client comes.
const ELECTION: Span = Span::seconds(1);

/// The node that a client watches, or watched last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Watched {
    pub path: Word,
    /// Whose it is, by its data.
    pub owner: Option<Hold>,
}

/// What a client asks its ensemble, in the recipe's words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum Request {
    /// A place in the queue.
    Create,
    /// Whether a place that it asked for is there: the answer was lost.
    Find,
    /// By which transaction the place was created that it found.
    Stat,
    /// The queue.
    Children,
    /// What stands before it, and to hear of its end.
    Watch,
    /// To give up its place, and with it the lock.
    Delete,
    /// The mistake: who is first …
    First,
    /// … and that it should go, whoever it is.
    DeleteFirst { path: Word },
    /// The end of its session.
    Close,
}

/// A request without an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Awaited {
    number: u32,
    request: Request,
}

/// What a client knows of its place in the queue, and of the session that keeps it.
#[derive(Clone, Debug, Serialize)]
pub struct Queueing {
    #[serde(skip)]
    settings: Settings,
    /// Its session, and the connection to one of the servers.
    library: Library,
    /// Its place in the queue, and by which transaction it was created, as far as it knows.
    node: Option<Word>,
    created: Option<Zxid>,
    watched: Option<Watched>,
    awaited: Option<Awaited>,
    /// What it asks as soon as its session stands.
    postponed: Option<Request>,
    /// Whether it has lost its connection, and heeds that.
    suspended: bool,
}

impl Queueing {
    /// The node that it watches, or watched last.
    pub fn watched(&self) -> Option<&Watched> {
        self.watched.as_ref()
    }

    /// The path of its own znode, as far as it knows.
    pub(super) fn znode(&self) -> Option<&str> {
        self.node.as_deref()
    }

    pub fn library(&self) -> &Library {
        &self.library
    }

    fn ask(&mut self, request: Request, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        if self.library.is_connected() {
            let command = self.command(&request, hold);
            // A session that stands takes every request, and answers later.
            let (number, _) = self.library.ask(command, turn);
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

    fn answered(
        &mut self,
        request: Request,
        answer: Result<Answer, Error>,
        hold: Hold,
        turn: &mut Turn<Self>,
    ) -> Progress {
        match (request, answer) {
            (request, Err(Error::ConnectionLoss)) => self.unanswered(request),
            (Request::Create, Ok(Answer::Created(path, stat))) => {
                (self.node, self.created) = (Some(path), Some(stat.created));
                self.ask(Request::Children, hold, turn)
            }
            (Request::Find, Ok(Answer::Children(names))) => {
                let prefix = self.settings.prefix(hold);
                let own = names.iter().map(|name| Word::from(format!("{LOCK}{name}")));
                self.node = own.into_iter().find(|path| path.starts_with(&*prefix));
                let next = if self.node.is_some() { Request::Stat } else { Request::Create };
                self.ask(next, hold, turn)
            }
            (Request::Stat, Ok(Answer::Stat(stat))) => {
                self.created = Some(stat.created);
                self.ask(Request::Children, hold, turn)
            }
            (Request::Children, Ok(Answer::Children(names))) => self.look(names, hold, turn),
            (Request::Watch, Ok(Answer::Data(data, _))) => {
                if let Some(watched) = &mut self.watched {
                    watched.owner = Hold::of_token(&data);
                }
                Progress::Queued(None)
            }
            // It went while the client looked: who is before it now?
            (Request::Watch, Err(Error::NoNode)) => self.ask(Request::Children, hold, turn),
            // Somebody else has deleted it.
            (Request::Stat, Err(Error::NoNode)) => Progress::Lost,
            (Request::First, Ok(Answer::Children(names))) => match in_order(names).into_iter().next() {
                Some(first) => self.ask(Request::DeleteFirst { path: format!("{LOCK}{first}").into() }, hold, turn),
                None => self.released(),
            },
            (Request::Delete | Request::DeleteFirst { .. }, _) => self.released(),
            // Of an end of the session the library tells by itself.
            _ => Progress::Nothing,
        }
    }

    /// Whether a request took effect whose answer is lost nobody can tell. To delete or to look again does no harm; a second
    /// node does, so that a protected client first looks for its name.
    fn unanswered(&mut self, request: Request) -> Progress {
        match request {
            Request::Create if !self.settings.protects => return Progress::Lost,
            Request::Create => self.postponed = Some(Request::Find),
            other => self.postponed = Some(other),
        }
        Progress::Nothing
    }

    /// Looks where it stands in the queue: whoever is first holds the lock.
    fn look(&mut self, names: Vec<Word>, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let queue = in_order(names);
        let own = self.node.as_deref().map(zookeeper::name);
        let place = queue.iter().position(|name| Some(&**name) == own);
        let watched = match place {
            // Somebody else has deleted its node.
            None => return Progress::Lost,
            Some(0) => return Progress::Granted(None),
            Some(_) if self.settings.watches_first => 0,
            Some(place) => place - 1,
        };
        self.watched = Some(Watched { path: format!("{LOCK}{}", queue[watched]).into(), owner: None });
        self.ask(Request::Watch, hold, turn)
    }

    fn released(&mut self) -> Progress {
        (self.node, self.created, self.watched) = (None, None, None);
        Progress::Released
    }

    // -- The session -------------------------------------------------------------------------------------------------

    /// Of what the library tells at once, one thing at most matters to the client.
    fn hear_all(&mut self, heard: Vec<Heard>, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        heard.into_iter().fold(Progress::Nothing, |progress, heard| match self.hear(heard, hold, turn) {
            Progress::Nothing => progress,
            other => other,
        })
    }

    fn hear(&mut self, heard: Heard, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        match heard {
            // The session stands, and with it the client's node.
            Heard::Connected => {
                if let Some(request) = self.postponed.take() {
                    self.ask(request, hold, turn);
                }
                if std::mem::take(&mut self.suspended) { Progress::Resumed } else { Progress::Nothing }
            }
            // The connection is lost, the session perhaps.
            Heard::Suspended if self.settings.heeds_suspension => {
                self.suspended = true;
                Progress::Suspended
            }
            Heard::Suspended => Progress::Nothing,
            // The session is over, and its nodes are gone: the lock may have been somebody else's for long.
            Heard::Expired => {
                self.released();
                (self.awaited, self.postponed) = (None, None);
                Progress::Lost
            }
            Heard::Event(event) => self.woken(&event),
            Heard::Answer { number, answer } => match self.awaited.take_if(|awaited| awaited.number == number) {
                Some(awaited) => self.answered(awaited.request, answer, hold, turn),
                None => Progress::Nothing,
            },
        }
    }

    /// A watch has fired. That the lock is free is not said: whoever stood before it may have died waiting.
    fn woken(&mut self, event: &Event) -> Progress {
        let is_watched = self.watched.as_ref().is_some_and(|watched| watched.path == event.path);
        if is_watched { Progress::Free } else { Progress::Nothing }
    }
}

impl Recipe for Queueing {
    type Service = ZooKeeper;
    type Timer = LibraryTimer;
    type Settings = Settings;
    const TIMERS: &'static [&'static str] = &["want", "work", "resend"];

    fn load(settings: &Settings) -> Load {
        Load {
            turns: settings.turns,
            begins_after: if settings.servers() > 1 { ELECTION } else { Span::ZERO },
            think: settings.think,
            work: settings.work,
            retry: Distribution::Fixed(Span::ZERO),
            patience: settings.request_timeout,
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

    fn acquire(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.ask(Request::Create, hold, turn);
    }

    /// It keeps its place, and looks where that is by now.
    fn retry(&mut self, hold: &mut Hold, turn: &mut Turn<Self>) {
        self.ask(Request::Children, *hold, turn);
    }

    fn release(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.ask(if self.settings.releases_first { Request::First } else { Request::Delete }, hold, turn);
    }

    fn leave(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.ask(Request::Close, hold, turn);
    }

    fn receive(&mut self, from: NodeId, message: &ZooKeeper, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let heard = self.library.receive(from, message, turn);
        self.hear_all(heard, hold, turn)
    }

    fn fire(&mut self, timer: &LibraryTimer, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let heard = self.library.fire(*timer, turn);
        self.hear_all(heard, hold, turn)
    }

    fn disconnected(&mut self, peer: NodeId, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let heard = self.library.disconnected(peer, turn);
        self.hear_all(heard, hold, turn)
    }

    fn fencing_token(&self) -> Option<u64> {
        self.created.filter(|_| self.settings.fencing).map(Zxid::number)
    }

    /// It has heard nothing of its server for so long that its session may be over.
    fn doubts(&self, now: LocalTime) -> bool {
        self.settings.heeds_suspension && (self.suspended || now >= self.library.suspended_at())
    }

    fn face(&self, stage: Stage) -> Face {
        match stage {
            Stage::Asking => Face { word: Text::new("Joining", "排队中"), mood: Mood::Busy },
            Stage::Holding(_) if self.suspended => {
                Face { word: Text::new("Suspended", "已挂起"), mood: Mood::Waiting }
            }
            _ => stage.face(),
        }
    }
}
