//! The client's lock recipe: `add` to acquire, `gets` and `cas` to release.

use super::servers::Servers;
use super::settings::{LOCK, Release, Settings};
use crate::components::locking::Hold;
use crate::components::locking::client::{ATTEMPTS_MAX, Turn, first_number};
use crate::components::locking::message::{self, Timer as TimerOf};
use crate::components::locking::recipe::{Load, Progress, Recipe};
use crate::components::locking::stage::Until;
use faultline_components::Word;
use faultline_components::memcached::message::Message as Memcached;
use faultline_components::memcached::{Command, Reply};
use faultline_protocol::prelude::*;

/// A message of this protocol.
pub type Message = message::Message<AddState>;

/// Timers specific to this recipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The timeout of the request with this ID.
    #[kind("no-reply")]
    Reply(u32),
}

/// The purpose of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Request {
    Add,
    /// An ownership check, after an `add` timed out or a fencing token was issued.
    IsItMine,
    /// Reads the owner and CAS value: the first step of a safe release.
    Look,
    /// The last step of a release.
    Remove,
}

/// An in-flight request.
#[derive(Clone, Debug, Serialize)]
struct Awaited {
    number: u32,
    request: Request,
    command: Command,
    server: NodeId,
    attempts: u32,
}

/// A client's request state.
#[derive(Clone, Debug, Serialize)]
pub struct AddState {
    #[serde(skip)]
    settings: Settings,
    servers: Servers,
    /// The last request ID.
    asked: u32,
    awaited: Option<Awaited>,
    /// When the current acquisition began.
    first_asked: LocalTime,
    /// Whether an `add` of the current acquisition timed out.
    in_doubt: bool,
}

impl AddState {
    /// Whether a release checks the owner.
    pub fn releases_safely(&self) -> bool {
        self.settings.release != Release::Always
    }

    /// Whether the in-flight request is a retry.
    pub fn repeats(&self) -> bool {
        self.awaited.as_ref().is_some_and(|awaited| awaited.attempts > 1)
    }

    /// The server to which this client maps the lock's key.
    pub fn server(&self) -> NodeId {
        self.servers.chosen()
    }

    fn send_request(&mut self, request: Request, command: Command, attempts: u32, turn: &mut Turn<Self>) -> Progress {
        self.asked += 1;
        let number = self.asked;
        let server = self.servers.choose(turn.now());
        turn.send(server, Message::Service(Memcached::Request { number, command: command.clone() }));
        turn.set(TimerOf::Own(Timer::Reply(number)), self.settings.request_timeout);
        self.awaited = Some(Awaited { number, request, command, server, attempts });
        Progress::Nothing
    }

    fn add(&mut self, hold: Hold, attempts: u32, turn: &mut Turn<Self>) -> Progress {
        let command = Command::Add { key: lock(), value: hold.token(), expires: self.settings.expires() };
        self.send_request(Request::Add, command, attempts, turn)
    }

    fn on_response(&mut self, request: Request, reply: &Reply, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        match (request, reply) {
            (Request::Add, Reply::Stored) => Progress::Granted(self.until()),
            // An earlier `add` may have succeeded and lost its response.
            (Request::Add, _) if self.in_doubt => {
                self.send_request(Request::IsItMine, Command::Get { key: lock() }, 1, turn)
            }
            (Request::IsItMine, Reply::Value(token)) if *token == hold.token() => Progress::Granted(self.until()),
            (Request::Add | Request::IsItMine, _) => Progress::Refused,
            (Request::Look, Reply::ValueWithUnique(token, unique)) if *token == hold.token() => {
                self.send_request(Request::Remove, self.settings.remove(hold, *unique), 1, turn)
            }
            (Request::Look | Request::Remove, _) => Progress::Released,
        }
    }

    fn on_timeout(&mut self, awaited: Awaited, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        self.servers.failed(awaited.server, turn.now());
        let attempts = awaited.attempts.saturating_add(1);
        match awaited.request {
            Request::Add => {
                self.in_doubt = true;
                self.add(hold, attempts, turn)
            }
            Request::Look | Request::Remove if attempts > ATTEMPTS_MAX => Progress::Released,
            request => self.send_request(request, awaited.command, attempts, turn),
        }
    }

    /// The client's lease deadline, measured from its first `add`.
    fn until(&self) -> Until {
        self.settings.counted_on().map(|lease| self.first_asked.after(lease))
    }
}

fn lock() -> Word {
    Word::from(LOCK)
}

impl Recipe for AddState {
    type Service = Memcached;
    type Timer = Timer;
    type Settings = Settings;

    fn load(settings: &Settings) -> Load {
        Load {
            turns: settings.turns,
            begins_after: Span::ZERO,
            think: settings.think,
            work: settings.work,
            retry: Distribution::Uniform { from: Span::ZERO, to: settings.retry },
            timeout: settings.request_timeout,
            heeds_lease: settings.heeds_lease,
            looks_again: settings.looks_again,
            releases_lost: false,
            resource: NodeId(settings.clients + settings.servers),
            counter: settings.fencing.then_some(NodeId(settings.clients + settings.servers + 1)),
        }
    }

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> AddState {
        AddState {
            settings: *settings,
            servers: Servers::new(settings),
            asked: first_number(turn.now()),
            awaited: None,
            first_asked: turn.now(),
            in_doubt: false,
        }
    }

    fn is_sandbox(&self) -> bool {
        self.settings.is_sandbox
    }

    fn acquire(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.first_asked = turn.now();
        self.in_doubt = false;
        self.add(hold, 1, turn);
    }

    fn look_again(&mut self, _hold: Hold, turn: &mut Turn<Self>) {
        self.send_request(Request::IsItMine, Command::Get { key: lock() }, 1, turn);
    }

    fn release(&mut self, _hold: Hold, turn: &mut Turn<Self>) {
        match self.settings.release {
            Release::Always => self.send_request(Request::Remove, Command::Delete { key: lock() }, 1, turn),
            Release::Cas | Release::MetaDelete => {
                self.send_request(Request::Look, Command::Gets { key: lock() }, 1, turn)
            }
        };
    }

    fn give_up(&mut self, _hold: &mut Hold, turn: &mut Turn<Self>) {
        if let Some(awaited) = self.awaited.take() {
            turn.cancel(TimerOf::Own(Timer::Reply(awaited.number)));
        }
    }

    fn receive(&mut self, _from: NodeId, message: &Memcached, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let Memcached::Response { number, reply } = message else { return Progress::Nothing };
        let Some(awaited) = self.awaited.take_if(|awaited| awaited.number == *number) else {
            return Progress::Nothing;
        };
        turn.cancel(TimerOf::Own(Timer::Reply(*number)));
        self.servers.answered(awaited.server);
        self.on_response(awaited.request, reply, hold, turn)
    }

    fn fire(&mut self, timer: &Timer, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let Timer::Reply(number) = *timer;
        match self.awaited.take_if(|awaited| awaited.number == number) {
            Some(awaited) => self.on_timeout(awaited, hold, turn),
            None => Progress::Nothing,
        }
    }
}
