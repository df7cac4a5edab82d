//! A server: acceptor, replica and, if a majority promises, leader. It has one function for each thing that can happen to it; how
//! it leads, follows and reads stands in files of their own.

mod following;
mod leadership;
mod leading;
mod membership;
mod reading;

pub use leadership::{Candidacy, Leadership};

use super::groups::Groups;
use super::log::{Command, Disk, Record, Snapshot};
use super::message::{Message, Timer};
use super::settings::{Mistake, Reads, Settings};
use faultline_components::consensus::voters::{nodes, numbered, set};
use faultline_components::consensus::{Counter, Number, Request, Voters};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// What a server is to the others.
#[derive(Clone, Debug, Serialize)]
pub enum Standing {
    Follower,
    Candidate(Candidacy),
    Leader(Leadership),
}

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub settings: Settings,
    /// What it has written, whether durable already or not.
    pub written: Disk,
    pub standing: Standing,
    /// Whom it follows.
    leader: Option<NodeId>,
    /// Until when it lets nobody else lead, if there are leases.
    bound: Option<LocalTime>,
    /// The highest round that it has heard of.
    round: u32,
    /// It has carried out the commands of all slots up to this one.
    pub applied: u32,
    /// Slots behind a hole that it knows to be chosen.
    pub ahead: SortedSet<u32>,
    pub counter: Counter,
    /// Who decides, as far as it has carried out changes.
    pub groups: Groups,
    /// Clients, each with the slot in which its command shall be chosen.
    waiting: Vec<(u32, Request)>,
}

impl Server {
    fn is(&self, mistake: Mistake) -> bool {
        self.settings.mistake == mistake
    }

    pub fn leadership(&self) -> Option<&Leadership> {
        if let Standing::Leader(leadership) = &self.standing { Some(leadership) } else { None }
    }

    /// The next free slot, if it leads.
    pub fn next(&self) -> u32 {
        self.leadership().map_or(0, |leadership| leadership.next)
    }

    /// How many commands wait for a slot.
    pub fn waits_for_slots(&self) -> usize {
        self.leadership().map_or(0, |leadership| leadership.queue.len())
    }

    /// The highest number that it knows of as its own or as promised.
    pub fn number(&self) -> Option<Number> {
        self.written.promised
    }

    /// Whether it knows what is chosen there.
    pub fn knows(&self, slot: u32) -> bool {
        slot <= self.applied || self.ahead.contains(&slot)
    }

    /// Who must agree that a server leads.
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

    /// What follows leaves only when all that was written is durable.
    fn settle(&self, turn: &mut Turn<Server>) {
        if self.written.records != turn.disk().records {
            turn.fsync();
        }
    }

    /// Carries out what is chosen, slot by slot, and tells whoever waits for it. A hole stops it.
    fn apply(&mut self, turn: &mut Turn<Server>) {
        let in_any_order = self.is(Mistake::OutOfOrder);
        while let Some(slot) = self.ahead.first().copied().filter(|slot| in_any_order || *slot == self.applied + 1) {
            self.ahead.remove(&slot);
            if let Standing::Leader(leadership) = &mut self.standing {
                leadership.open.remove(&slot);
            }
            self.applied = self.applied.max(slot);
            let proposal = self.written.accepted.get(&slot);
            let command = proposal.map_or(Command::Nothing, |proposal| proposal.command);
            let value = match command {
                Command::Add(request) => self.counter.add(request, self.settings.sessions),
                Command::Read(_) | Command::Nothing => self.counter.value,
                Command::Members(members) => {
                    self.groups.change(self.counts_from(slot), members);
                    self.ask_new_members(turn);
                    self.counter.value
                }
            };
            let (here, later): (Vec<(u32, Request)>, _) =
                self.waiting.iter().partition(|(waits_for, _)| *waits_for == slot);
            self.waiting = later;
            for (_, request) in here {
                let Request { client, number } = request;
                // Another leader's command may be chosen where this one should have been.
                let is_chosen = command == Command::Add(request) || command == Command::Read(request);
                let answer = match is_chosen {
                    true => Message::Value { number, value },
                    false => Message::Elsewhere { number, leader: self.leader },
                };
                turn.send(client, answer);
            }
        }
        self.take_snapshot(turn);
    }

    /// Keeps the state instead of the slots that led to it.
    fn take_snapshot(&mut self, turn: &mut Turn<Server>) {
        let (every, slots) = (self.settings.snapshot_every, self.applied);
        if every > 0 && slots >= self.written.snapshot.slots + every {
            let (mut counter, groups) = (self.counter.clone(), self.groups.clone());
            if self.is(Mistake::SessionsNotKept) {
                counter.forget_sessions();
            }
            self.write(Record::State(Snapshot { slots, counter, groups }), turn);
            turn.fsync();
        }
    }

    /// Takes over what others have come to, if that is further.
    fn install(&mut self, snapshot: &Snapshot, turn: &mut Turn<Server>) {
        if snapshot.slots > self.applied {
            self.write(Record::State(snapshot.clone()), turn);
            (self.applied, self.counter) = (snapshot.slots, snapshot.counter.clone());
            self.groups = snapshot.groups.clone();
            self.ahead.retain(|slot| *slot > snapshot.slots);
            if let Standing::Leader(leadership) = &mut self.standing {
                leadership.skip(snapshot.slots);
            }
            self.apply(turn);
        }
    }

    /// A client asks for something.
    fn serve(&mut self, command: Command, request: Request, turn: &mut Turn<Server>) {
        let Request { client, number } = request;
        if self.leadership().is_none() {
            let leader = self.leader;
            return turn.send(client, Message::Elsewhere { number, leader });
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
            standing: Standing::Follower,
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
            (Some(number), _) if server.is(Mistake::OldNumberKept) => server.lead_on(number, turn),
            (_, first) if is_first_start && first > 0 => {
                let longer = if turn.me().0 == first { Span::ZERO } else { settings.spread };
                turn.set(Timer::Election, settings.election + longer);
            }
            _ => server.wait_for_leader(turn),
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Server>) {
        match message {
            Message::Prepare { number, first } => self.hear_prepare(from, *number, *first, turn),
            Message::Promise { number, snapshot, accepted } => {
                self.hear_promise(from, *number, snapshot.as_ref(), accepted, turn);
            }
            Message::Refuse { promised } => self.hear_refuse(*promised, turn),
            Message::Accept { number, slot, command, chosen } => {
                self.hear_accept(from, *number, *slot, *command, *chosen, turn);
            }
            Message::Accepted { number, slot } => self.hear_accepted(from, *number, *slot, turn),
            Message::Heartbeat { number, chosen, below, round } => {
                self.hear_heartbeat(from, *number, *chosen, *below, *round, turn);
            }
            Message::Snapshot { number, snapshot } => self.hear_snapshot(from, *number, snapshot, turn),
            Message::Following { number, below, lacks, round } => {
                self.hear_following(from, *number, *below, lacks, *round, turn);
            }
            Message::Add { number } => {
                let request = Request { client: from, number: *number };
                self.serve(Command::Add(request), request, turn);
            }
            Message::Read { number } => {
                let request = Request { client: from, number: *number };
                self.serve(Command::Read(request), request, turn);
            }
            Message::Value { .. } | Message::Elsewhere { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Server>) {
        match timer {
            Timer::Election => self.prepare(turn),
            Timer::Beat => self.beat(turn),
            Timer::Next | Timer::Patience => {}
        }
    }

    /// The own acceptances count from now on.
    fn synced(&mut self, turn: &mut Turn<Server>) {
        self.count_itself(turn);
    }

    /// `stand`: it asks to lead. `members`: the servers of these numbers shall decide.
    fn intervene(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Server>) -> bool {
        if let ("members", &[first, last]) = (key, arguments) {
            return self.change_members(numbered(first, last, self.settings.servers), turn);
        }
        let is_free = self.leadership().is_none() && !self.is_bound(turn.now());
        let can_stand = key == "stand" && is_free && self.has_vote(turn.me());
        if can_stand {
            self.prepare(turn);
        }
        can_stand
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = self.leadership().map(|_| Condition { kind: ConditionKind::Leads, subject: Subject(0) });
        leads.into_iter().collect()
    }

    fn face(&self, _disk: &Disk) -> Face {
        match self.standing {
            Standing::Follower => Face::new("Follower", "Follower", Mood::Idle),
            Standing::Candidate(_) => Face::new("Candidate", "Candidate", Mood::Waiting),
            Standing::Leader(_) => Face::new("Leader", "Leader", Mood::Holding),
        }
    }
}
