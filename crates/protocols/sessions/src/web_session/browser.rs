//! A user's browser: logs in, adds items to the session, optionally logs out, and stores the cookie.

use super::message::{Action, Click, HttpRequest, HttpResponse, Message, Page, SetCookie};
use super::session::{COOKIE_BYTES_MAX, Contents, Cookie, Holds, Session, SessionId, Token};
use super::settings::{FOREIGN_FROM, LogOut, NUMBERS_OF_A_USER, Settings, Storage, is_foreign};
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;
use faultline_sim::role::Turn as RoleTurn;
use faultline_sim::sorted::{SortedMap, SortedSet};

type Turn<'a> = RoleTurn<'a, Browser>;

/// The delay between consecutive users' logins.
const START_GAP: Span = Span::millis(100);
/// The most clicks in one of a sandbox's sessions. Their items must fit in the session's bit set.
const CLICKS_MAX: u32 = 25;
/// A sandbox can use up a user's request numbers. They continue in the next block, which maps to the same users.
const BLOCK: u32 = 256 * NUMBERS_OF_A_USER;
/// The blocks in which a restarted browser may begin. The numbers of their Redis commands still fit in 32 bits.
const BLOCKS: u64 = 16_000;

/// The login state, as the user sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LoginState {
    LoggingIn,
    /// `told` is the items that the server has confirmed.
    LoggedIn {
        id: SessionId,
        told: Contents,
    },
    /// The logout request has been sent.
    LoggingOut,
    LoggedOut,
}

/// What was wrong with a response.
#[derive(Clone, Copy)]
pub(super) enum Incident {
    /// The login form, although the user was logged in and active.
    LoggedOut,
    /// The page lacked this many confirmed items.
    Missing(u32),
    /// The new cookie, of this many bytes, was too large to store.
    CookieDropped(u32),
    /// A replayed cookie was accepted after the logout.
    Replayed,
    /// The page of this other user.
    PageOf(u8),
    Error,
}

/// A request in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct InFlight {
    action: Action,
    /// The session that it belongs to.
    id: Option<SessionId>,
    /// The items confirmed before it was sent, for display only.
    #[serde(skip)]
    confirmed: Contents,
    /// The time since the user's previous request, for display only.
    #[serde(skip)]
    idle: Span,
}

/// A user's browser.
#[derive(Clone, Serialize)]
pub struct Browser {
    #[serde(skip)]
    settings: Settings,
    user: u8,
    /// The number of IP address changes.
    moves: u32,
    cookie: Option<Cookie>,
    /// The most recent cookie, which an attacker can replay.
    copied: Option<Cookie>,
    login_state: LoginState,
    /// The next request's sequence number.
    next: u32,
    /// The first sequence number since the last start. It is 1 outside sandboxes.
    #[serde(skip)]
    first: u32,
    requests: u32,
    awaited: SortedMap<u32, InFlight>,
    /// Requests that got an error or lost their connection.
    failed: SortedSet<u32>,
    /// The number of requests made by attackers.
    foreign: u32,
    /// It has restarted after a crash and lost its state.
    lost_its_memory: bool,
    /// What was wrong with the last response, for display only.
    #[serde(skip)]
    incident: Option<Incident>,
    /// When the user's last request was sent, for display only.
    #[serde(skip)]
    last_sent: LocalTime,
}

impl Browser {
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn login_state(&self) -> LoginState {
        self.login_state
    }

    pub fn cookie(&self) -> Option<&Cookie> {
        self.cookie.as_ref()
    }

    /// The user's current session, and its confirmed items.
    pub fn confirmed(&self) -> Option<(SessionId, Contents)> {
        match self.login_state {
            LoginState::LoggedIn { id, told } => Some((id, told)),
            _ => None,
        }
    }

    pub(super) fn address(&self) -> u32 {
        self.settings.address(self.user, self.moves)
    }

    pub(super) fn incident(&self) -> Option<Incident> {
        self.incident
    }

    /// The first request that failed or is still in flight.
    pub fn unanswered(&self) -> Option<u32> {
        self.failed.first().or_else(|| self.awaited.keys().next()).copied()
    }

    pub fn has_failed(&self, number: u32) -> bool {
        self.failed.contains(&number)
    }

    /// Whether the user has finished all actions.
    pub fn is_done(&self) -> bool {
        if self.settings.is_sandbox {
            return true;
        }

        let logs_out = self.settings.log_out != LogOut::Never;
        let is_out = matches!(self.login_state, LoginState::LoggedOut);
        !self.lost_its_memory && self.requests >= self.settings.requests && (is_out || !logs_out)
    }

    /// Whether a sandbox's browser sent this request before it restarted.
    pub(super) fn has_forgotten(&self, number: u32) -> bool {
        !(self.first / FOREIGN_FROM..=self.next / FOREIGN_FROM).contains(&(number / BLOCK))
    }

    /// The user's lowest request number in the current block.
    fn base_number(&self) -> u32 {
        self.next / FOREIGN_FROM * BLOCK + u32::from(self.user) * NUMBERS_OF_A_USER
    }

    /// A sandbox goes on after an error, so only its latest request counts.
    fn shows_error(&self) -> bool {
        if self.settings.is_sandbox { matches!(self.incident, Some(Incident::Error)) } else { !self.failed.is_empty() }
    }

    /// Performs a sandbox's operation, if it is possible now.
    fn operate(&mut self, key: &str, turn: &mut Turn) -> bool {
        let is_logged_in = self.confirmed().is_some();
        match key {
            "log-in" if !is_logged_in && self.awaited.is_empty() => {
                self.requests = 0;
                self.log_in(turn);
            }
            "add" if is_logged_in && self.requests < CLICKS_MAX => self.click(self.requests + 1, turn),
            "log-out" if is_logged_in => self.log_out(turn),
            _ => return false,
        }
        self.incident = None;
        true
    }

    fn request(&mut self, action: Action, turn: &mut Turn) {
        let number = self.base_number() + self.next % FOREIGN_FROM;
        self.next += 1;
        // A login does not send the previous session's cookie.
        let cookie = self.cookie.clone().filter(|_| !matches!(action, Action::LogIn { .. }));
        let confirmed = self.confirmed().map(|(_, told)| told).unwrap_or_default();
        let idle = if self.settings.is_sandbox { turn.now().since(self.last_sent) } else { self.settings.think };
        self.last_sent = turn.now();
        self.awaited.insert(number, InFlight { action, id: cookie.as_ref().map(Cookie::id), confirmed, idle });
        self.send(number, cookie, action, turn);
    }

    fn send(&self, number: u32, cookie: Option<Cookie>, action: Action, turn: &mut Turn) {
        let address = self.address();
        turn.send_connected(
            self.settings.balancer(),
            Message::Request(HttpRequest { number, address, cookie, action }),
        );
    }

    fn log_in(&mut self, turn: &mut Turn) {
        self.login_state = LoginState::LoggingIn;
        self.request(Action::LogIn { user: self.user }, turn);
    }

    fn log_out(&mut self, turn: &mut Turn) {
        self.login_state = LoginState::LoggingOut;
        self.request(Action::LogOut, turn);
    }

    /// Sends one request from each tab.
    fn click(&mut self, click: u32, turn: &mut Turn) {
        self.requests = click;
        for tab in 0..self.settings.tabs {
            let attribute = if self.settings.own_attributes { tab } else { 0 };
            let item = (click.saturating_sub(1) as u8).wrapping_mul(2) + tab;
            self.request(Action::Add { attribute, item }, turn);
        }
        if click >= self.settings.requests && self.settings.log_out == LogOut::WhileLoading && !self.settings.is_sandbox
        {
            self.log_out(turn);
        }
    }

    fn incident_in(&self, response: &HttpResponse) -> Option<Incident> {
        match (&response.page, self.login_state, self.awaited.get(&response.number)) {
            (Page::Shows { session, .. }, ..) if session.user != self.user => Some(Incident::PageOf(session.user)),
            (Page::Shows { .. }, LoginState::LoggedOut, _) if is_foreign(response.number) => Some(Incident::Replayed),
            (.., None) => self.incident,
            (Page::Error, ..) => Some(Incident::Error),
            // A user who is idle for longer than the timeout is logged out by design.
            (Page::PleaseLogIn, LoginState::LoggedIn { .. } | LoginState::LoggingIn, Some(awaited)) => {
                (awaited.idle < self.settings.time_out).then_some(Incident::LoggedOut)
            }
            (Page::Shows { id, session }, _, Some(awaited)) => {
                match (session.contents.lacks(&awaited.confirmed), &response.cookie) {
                    (missing @ 1.., _) if awaited.id == Some(*id) => Some(Incident::Missing(missing)),
                    (_, SetCookie::Set(cookie)) if cookie.bytes() > COOKIE_BYTES_MAX => {
                        Some(Incident::CookieDropped(cookie.bytes()))
                    }
                    _ => None,
                }
            }
            (Page::PleaseLogIn | Page::Goodbye { .. }, ..) => None,
        }
    }

    fn on_response(&mut self, response: &HttpResponse, turn: &mut Turn) {
        self.incident = self.incident_in(response);
        let Some(awaited) = self.awaited.remove(&response.number) else { return };
        match &response.cookie {
            SetCookie::Keep => {}
            // Browsers ignore an oversized cookie and keep the previous one.
            SetCookie::Set(cookie) if cookie.bytes() > COOKIE_BYTES_MAX => {}
            SetCookie::Set(cookie) => {
                self.cookie = Some(cookie.clone());
                self.copied = self.cookie.clone();
            }
            SetCookie::Clear => self.cookie = None,
        }
        match (&response.page, self.login_state) {
            (Page::Shows { id, .. }, LoginState::LoggingIn) if matches!(awaited.action, Action::LogIn { .. }) => {
                self.login_state = LoginState::LoggedIn { id: *id, told: Contents::default() };
            }
            (Page::Shows { .. }, LoginState::LoggedIn { id, mut told }) if awaited.id == Some(id) => {
                if let Action::Add { attribute, item } = awaited.action {
                    told.add(attribute, item);
                }
                self.login_state = LoginState::LoggedIn { id, told };
            }
            (Page::PleaseLogIn, LoginState::LoggedIn { id, .. }) if awaited.id == Some(id) => {
                self.cookie = None;
                self.login_state = LoginState::LoggingIn;
                if !self.settings.is_sandbox {
                    self.log_in(turn);
                }
            }
            // The login form also completes a logout: the session was already gone.
            (Page::Goodbye { .. } | Page::PleaseLogIn, LoginState::LoggingOut) if awaited.action == Action::LogOut => {
                self.login_state = LoginState::LoggedOut;
            }
            (Page::Error, _) => {
                self.failed.insert(response.number);
            }
            _ => {}
        }
        if !self.settings.is_sandbox {
            self.schedule_next_click(turn);
        }
    }

    /// Schedules the next action once all tabs have loaded.
    fn schedule_next_click(&self, turn: &mut Turn) {
        let continues = self.requests < self.settings.requests || self.settings.log_out != LogOut::Never;
        if self.awaited.is_empty() && continues && matches!(self.login_state, LoginState::LoggedIn { .. }) {
            turn.set(Click(self.requests + 1), self.settings.think);
        }
    }

    /// Sends an attacker's request. Its response does not affect the user's state.
    fn send_as_attacker(&mut self, cookie: Cookie, turn: &mut Turn) -> bool {
        if self.foreign >= NUMBERS_OF_A_USER - FOREIGN_FROM {
            return false;
        }
        let number = self.base_number() + FOREIGN_FROM + self.foreign;
        self.foreign += 1;
        self.send(number, Some(cookie), Action::View, turn);
        true
    }

    /// A forged cookie: an unsigned token for another user, or a guessed session ID.
    fn forged(&self, turn: &Turn) -> Cookie {
        let session = Session::of(self.user % self.settings.users + 1);
        let expires = turn.wall().after(self.settings.time_out);
        let bytes = Token::bytes(&session, self.settings.item_bytes);
        let holds = match self.settings.storage {
            Storage::Token => Holds::Token(Token { id: SessionId(0), session, key: None, expires, bytes }),
            _ => Holds::Identifier(SessionId(0)),
        };
        Cookie { holds, route: None }
    }
}

impl Role for Browser {
    type Message = Message;
    type Timer = Click;
    type Durable = Diskless;
    type Setup = (Settings, u8);

    fn start((settings, user): &(Settings, u8), turn: &mut Turn) -> Self {
        let is_restart = turn.now() > LocalTime::default();
        if !is_restart && !settings.is_sandbox {
            turn.set(Click(0), START_GAP.times(user.saturating_sub(1).into()));
        }

        // Session IDs are request numbers, so a browser that goes on after a restart must not repeat them.
        let block = if is_restart && settings.is_sandbox {
            1 + one_of(turn.draw("block", &[turn.now().as_micros()]), BLOCKS) as u32
        } else {
            0
        };
        let first = block * FOREIGN_FROM + 1;
        Browser {
            settings: *settings,
            user: *user,
            moves: 0,
            cookie: None,
            copied: None,
            login_state: LoginState::LoggingIn,
            next: first,
            first,
            requests: 0,
            awaited: SortedMap::new(),
            failed: SortedSet::new(),
            foreign: 0,
            lost_its_memory: is_restart && !settings.is_sandbox,
            incident: None,
            last_sent: turn.now(),
        }
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn) {
        if let Message::Response(response) = message
            && !self.has_forgotten(response.number)
        {
            self.on_response(response, turn);
        }
    }

    fn fire(&mut self, Click(click): &Click, turn: &mut Turn) {
        match *click {
            0 => self.log_in(turn),
            click if click > self.settings.requests => self.log_out(turn),
            click => self.click(click, turn),
        }
    }

    /// The connection to the load balancer broke, so all requests in flight fail.
    fn disconnected(&mut self, _peer: NodeId, _turn: &mut Turn) {
        let lost: Vec<u32> = self.awaited.keys().copied().collect();
        self.awaited.clear();
        if self.settings.is_sandbox && !lost.is_empty() {
            self.incident = Some(Incident::Error);
        }
        for number in lost {
            self.failed.insert(number);
        }
    }

    /// `roam` changes the IP address, `replay` reuses the last cookie, and `forge` sends a forged one.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn) -> bool {
        match key {
            "roam" => {
                self.moves += 1;
                true
            }
            "replay" => match self.copied.clone() {
                Some(cookie) => self.send_as_attacker(cookie, turn),
                None => false,
            },
            "forge" => {
                let cookie = self.forged(turn);
                self.send_as_attacker(cookie, turn)
            }
            _ => self.settings.is_sandbox && self.operate(key, turn),
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.login_state {
            _ if self.lost_its_memory => {
                NodeStatus { word: Text::new("Restarted", "已重启"), kind: StatusKind::Idle }
            }
            _ if !self.awaited.is_empty() => {
                NodeStatus { word: Text::new("Loading", "加载中"), kind: StatusKind::Waiting }
            }
            _ if self.shows_error() => NodeStatus {
                word: Text::new("Got an error", "看到错误页"),
                kind: StatusKind::Decided(Outcome::Abort),
            },
            LoginState::LoggedIn { .. } => {
                NodeStatus { word: Text::new("Logged in", "已登录"), kind: StatusKind::Holding }
            }
            LoginState::LoggedOut => NodeStatus { word: Text::new("Logged out", "已登出"), kind: StatusKind::Idle },
            LoginState::LoggingIn | LoginState::LoggingOut => {
                NodeStatus { word: Text::new("Logged out", "未登录"), kind: StatusKind::Idle }
            }
        }
    }
}

impl Browser {}
