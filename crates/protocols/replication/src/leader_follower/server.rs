//! A database server: its state, event handlers and term changes.

use super::follower::ReplicaState;
use super::leader::PrimaryState;
use super::log::{Disk, FIRST_TERM, Log, Record};
use super::message::{ClientMessage, Message, Request, Timer};
use super::settings::{Mistake, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The key of the fault that makes the primary's next write a large transaction.
pub const LARGE_WRITE: &str = "large-write";
/// The key of the fault in which a reporting query blocks a replica's applier.
pub const REPORT: &str = "report";

/// The default of MySQL's SOURCE_CONNECT_RETRY.
const RECONNECT_AFTER: Span = Span::seconds(60);

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub(super) settings: Settings,
    pub(super) term: u32,
    pub(super) state: ServerState,
    /// Includes entries that are not yet durable.
    pub(super) log: Log,
    /// The last applied index. On the primary, the commit index.
    pub(super) applied: u32,
    /// The value that a read returns.
    pub(super) value: Option<u32>,
    /// The last index that is scheduled to be applied.
    pub(super) scheduled: u32,
    /// When the last scheduled entry will be applied.
    pub(super) applying_until: LocalTime,
    /// Until this time, a reporting query holds a lock that blocks the applier.
    pub(super) locked_until: LocalTime,
    /// When the work queue will be empty.
    pub(super) busy_until: LocalTime,
    /// Reads waiting for their log position, each with its timer's request ID.
    pub(super) waiting_reads: Vec<(u32, Request)>,
    pub(super) request_ids: u32,
    /// Each client's latest request number, for deduplication.
    pub(super) newest_requests: SortedMap<NodeId, u32>,
}

/// A server's role in its current term.
#[derive(Clone, Serialize)]
pub(super) enum ServerState {
    Leads(PrimaryState),
    Follows(ReplicaState),
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    /// Crash recovery commits the whole log, acknowledged or not.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let (term, leader) = turn.disk().term.unwrap_or((FIRST_TERM, Some(settings.server(0))));
        let log = turn.disk().log.clone();
        let beginning = LocalTime::from_micros(0);
        let mut server = Server {
            settings: *settings,
            term,
            state: ServerState::Follows(ReplicaState::of(leader)),
            applied: log.end(),
            value: log.0.last().map(|write| write.value),
            scheduled: log.end(),
            log,
            applying_until: beginning,
            locked_until: beginning,
            busy_until: beginning,
            waiting_reads: Vec::new(),
            request_ids: 0,
            newest_requests: SortedMap::new(),
        };
        if leader == Some(turn.me()) {
            // The first lease starts at time zero, like the monitor's first timeout.
            server.become_leader(beginning, turn);
        }
        if turn.now() == beginning {
            server.begin_connected(turn);
        } else {
            server.connect(turn);
            server.send_heartbeat(turn);
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Client(ClientMessage::Request { number, verb, session }) => {
                self.on_request(Request { client: from, number, verb, session, via: None }, turn);
            }
            Message::PassOn(request) => self.on_request(Request { via: Some(from), ..request }, turn),
            Message::PassBack { client, ref response, .. } => turn.send(client, Message::Client(response.clone())),

            Message::Follow { term } | Message::Subscribe { term, .. } if term < self.term => self.redirect(from, turn),
            Message::Follow { term } => self.on_follow(from, term, turn),
            Message::Subscribe { term, .. } if term > self.term => self.enter_term(term, None, turn),
            Message::Subscribe { ref term_ends, .. } => self.on_subscribe(from, term_ends, turn),
            Message::Log { term, after, ref writes, .. } if term == self.term => self.on_log(from, after, writes, turn),
            Message::Received { index, term } | Message::Applied { index, term } if term == self.term => {
                self.on_ack(index, turn);
            }

            Message::Lease { term, since: Some(since) } if term == self.term => self.on_lease(since, turn),
            Message::Poll { term } if term > self.term || (term == self.term && self.has_no_leader()) => {
                self.on_poll(term, turn)
            }
            Message::Promote { term, since: Some(since) } if term == self.term => self.on_promote(since, turn),
            // A message from another term.
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Apply { index } => self.apply(index, turn),
            Timer::Served { request, .. } => self.on_served(request, turn),
            Timer::WaitLimit { .. } => self.on_ack_timeout(turn),
            Timer::ReadWait { request_id } => self.on_read_timeout(request_id, turn),
            Timer::Reconnect => self.connect(turn),
            Timer::Heartbeat => self.send_heartbeat(turn),
            Timer::Silence => {}
        }
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        self.ship(turn);
        self.commit(turn);
        self.acknowledge(turn);
        self.schedule_apply(turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        let must_reconnect = match &mut self.state {
            ServerState::Follows(replica) => replica.may_be_primary(peer),
            // Replicas reconnect on their own, but a primary whose lease has expired may have been replaced.
            ServerState::Leads(primary) => {
                primary.shipped.remove(&peer);
                self.settings.has_monitor() && !primary.has_lease(turn.now())
            }
        };
        if must_reconnect {
            turn.set(Timer::Reconnect, RECONNECT_AFTER);
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, &mut self.state, arguments) {
            (LARGE_WRITE, ServerState::Leads(primary), _) => primary.next_is_large = true,
            (REPORT, ServerState::Follows(_), &[seconds]) => {
                self.locked_until = self.locked_until.max(turn.now().after(Span::seconds(seconds.into())));
            }
            _ => return false,
        }
        true
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        let (en, zh, kind) = match &self.state {
            ServerState::Leads(primary) if self.applied < primary.inherited => {
                ("Catching up", "追赶主库中", StatusKind::Busy)
            }
            ServerState::Leads(primary) if !primary.writers.is_empty() => ("Primary", "主库", StatusKind::Waiting),
            ServerState::Leads(_) => ("Primary", "主库", StatusKind::Holding),
            ServerState::Follows(ReplicaState { leader: None, .. }) => ("No primary", "没有主库", StatusKind::Waiting),
            ServerState::Follows(_) if self.applied < self.log.end() => ("Lagging", "复制延迟", StatusKind::Busy),
            ServerState::Follows(_) => ("Replica", "从库", StatusKind::Idle),
        };
        NodeStatus::new(en, zh, kind)
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = Condition { kind: ConditionKind::Leads, subject: Subject(self.term) };
        self.leads().then_some(leads).into_iter().collect()
    }
}

impl Server {
    /// Whether this server believes that it is the primary.
    pub fn leads(&self) -> bool {
        matches!(self.state, ServerState::Leads(_))
    }

    fn has_no_leader(&self) -> bool {
        matches!(self.state, ServerState::Follows(ReplicaState { leader: None, .. }))
    }

    /// The last durable index.
    pub(super) fn durable(&self, turn: &Turn<Self>) -> u32 {
        self.log.shared(&turn.disk().log)
    }

    /// A run starts with replication already running.
    fn begin_connected(&mut self, turn: &mut Turn<Self>) {
        match &mut self.state {
            ServerState::Follows(replica) => replica.is_streaming = true,
            ServerState::Leads(primary) => {
                primary.shipped = self.settings.servers().skip(1).map(|replica| (replica, 0)).collect();
                self.schedule_heartbeat(turn);
            }
        }
    }

    /// Contacts the other servers: any of them may be the primary by now.
    pub(super) fn connect(&mut self, turn: &mut Turn<Self>) {
        let me = turn.me();
        let first = self.settings.server(0);
        for peer in self.settings.servers().filter(|peer| *peer != me) {
            if self.leads() {
                turn.send_connected(peer, Message::Follow { term: self.term });
            } else if self.settings.has_monitor() || peer == first {
                self.subscribe(peer, turn);
            }
        }
    }

    /// On the primary, redirects a server that is still in an older term.
    fn redirect(&self, peer: NodeId, turn: &mut Turn<Self>) {
        if self.leads() {
            turn.send_connected(peer, Message::Follow { term: self.term });
        }
    }

    /// Becomes a replica in this term, and rejects logs from older terms.
    pub(super) fn enter_term(&mut self, term: u32, leader: Option<NodeId>, turn: &mut Turn<Self>) {
        self.step_down(turn);
        self.term = term;
        self.state = ServerState::Follows(ReplicaState::of(leader));
        self.save_term(leader, turn);
    }

    /// Messages sent after this wait until the term and the log are durable.
    pub(super) fn save_term(&self, leader: Option<NodeId>, turn: &mut Turn<Self>) {
        if self.settings.mistake != Mistake::TermInMemory {
            turn.write(Record::Term { term: self.term, leader });
        }
        turn.fsync();
    }

    fn on_poll(&mut self, term: u32, turn: &mut Turn<Self>) {
        self.enter_term(term, None, turn);
        let position = Message::Position { term, term_ends: self.log.term_ends(), sent: turn.now() };
        turn.send(self.settings.monitor(), position);
    }

    /// Makes the log visible to reads up to this index.
    pub(super) fn set_applied(&mut self, index: u32) {
        self.applied = index;
        self.value = self.log.get(index).map(|write| write.value);
    }
}
