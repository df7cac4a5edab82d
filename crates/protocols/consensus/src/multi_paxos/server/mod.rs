//! The server role: acceptor, replica and, once a majority promises, leader.

mod follower;
mod leader;
mod leadership;
mod membership;
mod reads;

pub use leadership::{Candidacy, Leadership};

use super::groups::Groups;
use super::log::{Command, Disk, Record, Snapshot};
use super::message::{Message, Timer};
use super::settings::{Mistake, Reads, Settings};
use faultline_components::consensus::voters::{nodes, numbered, set};
use faultline_components::consensus::{Counter, Number, Request, Voters};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// A server's state in leader election.
#[derive(Clone, Debug, Serialize)]
pub enum ServerState {
    Follower,
    Candidate(Candidacy),
    Leader(Leadership),
}

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub settings: Settings,
    /// The durable state, including writes that await fsync.
    pub written: Disk,
    /// The state.
    pub state: ServerState,
    /// The leader that it follows.
    leader: Option<NodeId>,
    /// The expiry of the lease that it granted.
    bound: Option<LocalTime>,
    /// The highest round that it has seen.
    round: u32,
    /// The last applied slot.
    pub applied: u32,
    /// Chosen slots beyond a gap.
    pub ahead: SortedSet<u32>,
    pub counter: Counter,
    /// The configurations, according to the applied changes.
    pub groups: Groups,
    /// Pending requests, with the slot of each.
    waiting: Vec<(u32, Request)>,
}

impl Server {
    fn is(&self, mistake: Mistake) -> bool {
        self.settings.mistake == mistake
    }

    pub fn leadership(&self) -> Option<&Leadership> {
        if let ServerState::Leader(leadership) = &self.state { Some(leadership) } else { None }
    }

    /// The next free slot, if it leads.
    pub fn next(&self) -> u32 {
        self.leadership().map_or(0, |leadership| leadership.next)
    }

    /// How many commands wait for a slot.
    pub fn waits_for_slots(&self) -> usize {
        self.leadership().map_or(0, |leadership| leadership.queue.len())
    }

    /// The highest number promised, including its own.
    pub fn number(&self) -> Option<Number> {
        self.written.promised
    }

    /// Whether it has learned the slot's command.
    pub fn knows(&self, slot: u32) -> bool {
        slot <= self.applied || self.ahead.contains(&slot)
    }

    /// The voters in an election.
    pub fn voters(&self) -> Voters {
        self.groups.voters(self.applied + 1)
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        nodes(self.groups.all() & !set(me))
    }

    fn write(&mut self, record: Record, turn: &mut Turn<Server>) {
        self.written.apply(&record);
        turn.write(record);
    }

    /// Holds later messages until all writes are durable.
    fn sync_writes(&self, turn: &mut Turn<Server>) {
        if self.written.records != turn.disk().records {
            turn.fsync();
        }
    }

    /// Applies chosen slots in order up to the first gap, and responds to their clients.
    fn apply(&mut self, turn: &mut Turn<Server>) {
        let in_any_order = self.is(Mistake::OutOfOrder);
        while let Some(slot) = self.ahead.first().copied().filter(|slot| in_any_order || *slot == self.applied + 1) {
            self.ahead.remove(&slot);
            if let ServerState::Leader(leadership) = &mut self.state {
                leadership.open.remove(&slot);
            }
            self.applied = self.applied.max(slot);
            let proposal = self.written.accepted.get(&slot);
            let command = proposal.map_or(Command::Nothing, |proposal| proposal.command);
            let value = match command {
                Command::Add(request) => self.counter.add(request, self.settings.sessions),
                Command::Read(_) | Command::Nothing => self.counter.value,
                Command::Members(members) => {
                    self.groups.change(self.effective_from(slot), members);
                    self.prepare_new_members(turn);
                    self.counter.value
                }
            };
            let (ready, later): (Vec<(u32, Request)>, _) =
                self.waiting.iter().partition(|(waits_for, _)| *waits_for == slot);
            self.waiting = later;
            for (_, request) in ready {
                let Request { client, number } = request;
                // Another leader's command may have been chosen in this slot.
                let is_chosen = command == Command::Add(request) || command == Command::Read(request);
                let response = if is_chosen {
                    Message::Value { number, value }
                } else {
                    Message::NotLeader { number, leader: self.leader }
                };
                turn.send(client, response);
            }
        }
        self.take_snapshot(turn);
    }

    /// Compacts the log into a snapshot.
    fn take_snapshot(&mut self, turn: &mut Turn<Server>) {
        let every = self.settings.snapshot_every;
        let slots = self.applied;
        if every > 0 && slots >= self.written.snapshot.slots + every {
            let mut counter = self.counter.clone();
            let groups = self.groups.clone();
            if self.is(Mistake::SessionsNotKept) {
                counter.forget_sessions();
            }
            self.write(Record::State(Snapshot { slots, counter, groups }), turn);
            turn.fsync();
        }
    }

    /// Installs a snapshot if it is ahead of this server.
    fn install(&mut self, snapshot: &Snapshot, turn: &mut Turn<Server>) {
        if snapshot.slots > self.applied {
            self.write(Record::State(snapshot.clone()), turn);
            self.applied = snapshot.slots;
            self.counter = snapshot.counter.clone();
            self.groups = snapshot.groups.clone();
            self.ahead.retain(|slot| *slot > snapshot.slots);
            if let ServerState::Leader(leadership) = &mut self.state {
                leadership.skip(snapshot.slots);
            }
            self.apply(turn);
        }
    }

    /// Handles a client request.
    fn serve(&mut self, command: Command, request: Request, turn: &mut Turn<Server>) {
        let Request { client, number } = request;
        if self.leadership().is_none() {
            let leader = self.leader;
            return turn.send(client, Message::NotLeader { number, leader });
        }
        match command {
            Command::Read(_) if self.settings.reads != Reads::Log => self.read(request, turn),
            command => self.enqueue(command, turn),
        }
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Server>) -> Server {
        let mut written = turn.disk().clone();
        match settings.mistake {
            Mistake::PromiseForgotten => written.promised = None,
            Mistake::AcceptedForgotten => written.accepted.clear(),
            _ => {}
        }
        let is_first_start = written.records == 0;
        let Snapshot { slots, counter, groups } = written.snapshot.clone();
        let mut server = Server {
            settings: *settings,
            round: written.promised.map_or(0, |number| number.round),
            written,
            state: ServerState::Follower,
            leader: None,
            // It may have granted a lease before it crashed.
            bound: Some(turn.now().after(settings.lease)).filter(|_| !is_first_start),
            applied: slots,
            ahead: SortedSet::new(),
            counter,
            groups: if slots == 0 { Groups::of(settings.group()) } else { groups },
            waiting: Vec::new(),
        };
        let own = server.written.promised.filter(|promised| promised.proposer == turn.me().0);
        match (own, settings.first) {
            (Some(number), _) if server.is(Mistake::OldNumberKept) => server.resume_leadership(number, turn),
            (_, first) if is_first_start && first > 0 => {
                let longer = if turn.me().0 == first { Span::ZERO } else { settings.spread };
                turn.set(Timer::Election, settings.election + longer);
            }
            _ => server.reset_election_timeout(turn),
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Server>) {
        match message {
            Message::Prepare { number, first } => self.on_prepare(from, *number, *first, turn),
            Message::Promise { number, snapshot, accepted } => {
                self.on_promise(from, *number, snapshot.as_ref(), accepted, turn);
            }
            Message::Refuse { promised } => self.on_reject(*promised, turn),
            Message::Accept { number, slot, command, chosen } => {
                self.on_accept(from, *number, *slot, *command, *chosen, turn);
            }
            Message::Accepted { number, slot } => self.on_accepted(from, *number, *slot, turn),
            Message::Heartbeat { number, chosen, below, round } => {
                self.on_heartbeat(from, *number, *chosen, *below, *round, turn);
            }
            Message::Snapshot { number, snapshot } => self.on_snapshot(from, *number, snapshot, turn),
            Message::Following { number, below, lacks, round } => {
                self.on_heartbeat_ack(from, *number, *below, lacks, *round, turn);
            }
            Message::Add { number } => {
                let request = Request { client: from, number: *number };
                self.serve(Command::Add(request), request, turn);
            }
            Message::Read { number } => {
                let request = Request { client: from, number: *number };
                self.serve(Command::Read(request), request, turn);
            }
            Message::Value { .. } | Message::NotLeader { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Server>) {
        match timer {
            Timer::Election => self.prepare(turn),
            Timer::Heartbeat => self.on_heartbeat_timer(turn),
            Timer::Next | Timer::Timeout => {}
        }
    }

    /// Its own acceptances are now durable.
    fn synced(&mut self, turn: &mut Turn<Server>) {
        self.count_own_acceptances(turn);
    }

    /// `stand` starts an election; `members` changes the configuration.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Server>) -> bool {
        if let ("members", &[first, last]) = (key, arguments) {
            return self.change_members(numbered(first, last, self.settings.servers), turn);
        }
        let is_free = self.leadership().is_none() && !self.has_granted_lease(turn.now());
        let can_campaign = key == "stand" && is_free && self.has_vote(turn.me());
        if can_campaign {
            self.prepare(turn);
        }
        can_campaign
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = self.leadership().map(|_| Condition { kind: ConditionKind::Leads, subject: Subject(0) });
        leads.into_iter().collect()
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        match self.state {
            ServerState::Follower => NodeStatus::new("Follower", "Follower", StatusKind::Idle),
            ServerState::Candidate(_) => NodeStatus::new("Candidate", "Candidate", StatusKind::Waiting),
            ServerState::Leader(_) => NodeStatus::new("Leader", "Leader", StatusKind::Holding),
        }
    }
}
