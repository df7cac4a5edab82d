//! A server: its state, what it does at each event, and how it goes from one term to the next.

use super::follower::Following;
use super::leader::Leading;
use super::log::{Disk, FIRST_TERM, Log, Record};
use super::message::{ClientMessage, Message, Request, Timer};
use super::settings::{Mistake, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The intervention that makes the leader's next write a large transaction.
pub const LARGE_WRITE: &str = "large-write";
/// The intervention by which a report keeps a follower from applying.
pub const REPORT: &str = "report";

/// As MySQL's SOURCE_CONNECT_RETRY.
const RECONNECT_AFTER: Span = Span::seconds(60);
const RECONNECTS_MAX: u8 = 3;

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub(super) settings: Settings,
    pub(super) term: u32,
    pub(super) part: Part,
    /// With what is not yet durable.
    pub(super) log: Log,
    /// The log is applied up to this index; at a leader: committed.
    pub(super) applied: u32,
    /// What a read finds.
    pub(super) value: Option<u32>,
    /// Up to this index, applying has been given its time.
    pub(super) scheduled: u32,
    /// When the last of those writes will be applied.
    pub(super) applying_until: LocalTime,
    /// A report holds a lock that applying needs.
    pub(super) locked_until: LocalTime,
    /// When all work that the server has taken on will be done.
    pub(super) busy_until: LocalTime,
    /// Reads that wait for their position, by the tickets of their timers.
    pub(super) waiting_reads: Vec<(u32, Request)>,
    pub(super) tickets: u32,
    /// The number of each client's newest request.
    pub(super) newest_requests: SortedMap<NodeId, u32>,
    reconnects: u8,
}

/// What a server is in its term.
#[derive(Clone, Serialize)]
pub(super) enum Part {
    Leads(Leading),
    Follows(Following),
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    /// Recovery commits all that stands in the log, whether it was acknowledged or not.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let (term, leader) = turn.disk().term.unwrap_or((FIRST_TERM, Some(settings.server(0))));
        let (log, beginning) = (turn.disk().log.clone(), LocalTime::from_micros(0));
        let mut server = Server {
            settings: *settings,
            term,
            part: Part::Follows(Following::of(leader)),
            applied: log.end(),
            value: log.0.last().map(|write| write.value),
            scheduled: log.end(),
            log,
            applying_until: beginning,
            locked_until: beginning,
            busy_until: beginning,
            waiting_reads: Vec::new(),
            tickets: 0,
            newest_requests: SortedMap::new(),
            reconnects: 0,
        };
        if leader == Some(turn.me()) {
            // The monitor's patience first runs from the beginning, and so does the first lease.
            server.lead(Some(beginning), turn);
        }
        if turn.now() == beginning {
            server.begin_connected(turn);
        } else {
            server.connect(turn);
            server.beat(turn);
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Client(ClientMessage::Request { number, verb, session }) => {
                self.on_request(Request { client: from, number, verb, session, via: None }, turn);
            }
            Message::PassOn(request) => self.on_request(Request { via: Some(from), ..request }, turn),
            Message::PassBack { client, ref answer, .. } => turn.send(client, Message::Client(answer.clone())),

            Message::Follow { term } | Message::Subscribe { term, .. } if term < self.term => self.correct(from, turn),
            Message::Follow { term } => self.on_follow(from, term, turn),
            Message::Subscribe { term, .. } if term > self.term => self.enter(term, None, turn),
            Message::Subscribe { ref term_ends, .. } => self.on_subscribe(from, term_ends, turn),
            Message::Log { term, after, ref writes, .. } if term == self.term => self.on_log(from, after, writes, turn),
            Message::Received { index, term } | Message::Applied { index, term } if term == self.term => {
                self.on_confirmation(index, turn);
            }

            Message::Lease { term, since } if term == self.term => self.on_lease(since, turn),
            Message::Poll { term } if term > self.term || (term == self.term && self.has_no_leader()) => {
                self.on_poll(term, turn)
            }
            Message::Promote { term, since } if term == self.term => self.on_promote(since, turn),
            // It is of another term.
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Apply { index } => self.apply(index, turn),
            Timer::Served { request, .. } => self.on_served(request, turn),
            Timer::WaitLimit { .. } => self.on_wait_limit(turn),
            Timer::ReadWait { ticket } => self.on_read_wait(ticket, turn),
            Timer::Reconnect => self.connect(turn),
            Timer::Beat => self.beat(turn),
            Timer::Silence => {}
        }
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        self.ship(turn);
        self.commit(turn);
        self.confirm(turn);
        self.schedule_applying(turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        let must_reconnect = match &mut self.part {
            Part::Follows(following) => following.loses(peer),
            // Followers come back by themselves. But a leader that the monitor does not answer may have been replaced.
            Part::Leads(leading) => {
                leading.shipped.remove(&peer);
                self.settings.has_monitor() && !leading.has_lease(turn.now())
            }
        };
        if must_reconnect && self.reconnects < RECONNECTS_MAX {
            turn.set(Timer::Reconnect, RECONNECT_AFTER);
        }
    }

    fn intervene(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, &mut self.part, arguments) {
            (LARGE_WRITE, Part::Leads(leading), _) => leading.next_is_large = true,
            (REPORT, Part::Follows(_), &[seconds]) => {
                self.locked_until = self.locked_until.max(turn.now().after(Span::seconds(seconds.into())));
            }
            _ => return false,
        }
        true
    }

    fn face(&self, _disk: &Disk) -> Face {
        let (en, zh, mood) = match &self.part {
            Part::Leads(leading) if self.applied < leading.inherited => ("Catching up", "追日志", Mood::Busy),
            Part::Leads(leading) if !leading.writers.is_empty() => ("Primary", "主库", Mood::Waiting),
            Part::Leads(_) => ("Primary", "主库", Mood::Holding),
            Part::Follows(Following { leader: None, .. }) => ("No primary", "没有主库", Mood::Waiting),
            Part::Follows(_) if self.applied < self.log.end() => ("Lagging", "待回放", Mood::Busy),
            Part::Follows(_) => ("Replica", "从库", Mood::Idle),
        };
        Face::new(en, zh, mood)
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = Condition { kind: ConditionKind::Leads, subject: Subject(self.term) };
        self.leads().then_some(leads).into_iter().collect()
    }
}

impl Server {
    /// Whether it takes itself for the leader.
    pub fn leads(&self) -> bool {
        matches!(self.part, Part::Leads(_))
    }

    fn has_no_leader(&self) -> bool {
        matches!(self.part, Part::Follows(Following { leader: None, .. }))
    }

    /// Up to which index the log is on the disk.
    pub(super) fn durable(&self, turn: &Turn<Self>) -> u32 {
        self.log.shared(&turn.disk().log)
    }

    /// A run begins with replication set up.
    fn begin_connected(&mut self, turn: &mut Turn<Self>) {
        match &mut self.part {
            Part::Follows(following) => following.is_in_step = true,
            Part::Leads(leading) => {
                leading.shipped = self.settings.servers().skip(1).map(|follower| (follower, 0)).collect();
                self.plan_beat(turn);
            }
        }
    }

    /// Makes itself known to all other servers: any of them may lead by now.
    pub(super) fn connect(&mut self, turn: &mut Turn<Self>) {
        self.reconnects = self.reconnects.saturating_add(1);
        let (me, first) = (turn.me(), self.settings.server(0));
        for peer in self.settings.servers().filter(|peer| *peer != me) {
            if self.leads() {
                turn.send_connected(peer, Message::Follow { term: self.term });
            } else if self.settings.has_monitor() || peer == first {
                self.subscribe(peer, turn);
            }
        }
    }

    pub(super) fn stop_reconnecting(&mut self, turn: &mut Turn<Self>) {
        self.reconnects = 0;
        turn.cancel(Timer::Reconnect);
    }

    /// A leader tells a server that is still in an older term whom to follow.
    fn correct(&self, peer: NodeId, turn: &mut Turn<Self>) {
        if self.leads() {
            turn.send_connected(peer, Message::Follow { term: self.term });
        }
    }

    /// Follows in this term, and takes no log of an older one from now on.
    pub(super) fn enter(&mut self, term: u32, leader: Option<NodeId>, turn: &mut Turn<Self>) {
        self.step_down(turn);
        (self.term, self.part) = (term, Part::Follows(Following::of(leader)));
        self.save_term(leader, turn);
    }

    /// What the handler sends after this waits until term and log are durable.
    pub(super) fn save_term(&self, leader: Option<NodeId>, turn: &mut Turn<Self>) {
        if self.settings.mistake != Mistake::TermInMemory {
            turn.write(Record::Term { term: self.term, leader });
        }
        turn.fsync();
    }

    fn on_poll(&mut self, term: u32, turn: &mut Turn<Self>) {
        self.enter(term, None, turn);
        let position = Message::Position { term, term_ends: self.log.term_ends(), sent: turn.now() };
        turn.send(self.settings.monitor(), position);
    }

    /// Readers see the log up to this index from now on.
    pub(super) fn show(&mut self, index: u32) {
        self.applied = index;
        self.value = self.log.get(index).map(|write| write.value);
    }
}
