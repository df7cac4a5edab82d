//! A server: what it remembers, and one function for each thing that can happen to it. How leaders are chosen, how logs are
//! copied and how reads are answered stand in files of their own.

mod election;
mod leadership;
mod membership;
mod reading;
mod replication;

pub use election::is_as_new;
pub use leadership::{Follower, Leadership};
pub use replication::committed;

use super::figures;
use super::log::{Command, Disk, EntryId, Record, Snapshot};
use super::message::{Message, Timer};
use super::settings::{Logs, Mistake, Reads, Settings};
use faultline_components::consensus::voters::{nodes, set};
use faultline_components::consensus::{Counter, Members, Request, Voters, majority};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

/// What a server is to the others in its term.
#[derive(Clone, Debug, Serialize)]
pub enum Standing {
    Follower,
    /// Asks whether it would win an election, and who said yes.
    PreCandidate {
        votes: NodeSet,
    },
    /// Stands for election; who voted for it, and who refused.
    Candidate {
        votes: NodeSet,
        refused: NodeSet,
    },
    Leader(Leadership),
}

/// Who belongs to the group by that disk, and by which entry of it; or as it began.
fn members(disk: &Disk, settings: &Settings) -> (u32, Members) {
    let at_start = || (1..=settings.members()).map(NodeId).fold(0, |all, server| all | set(server));
    disk.log.members().unwrap_or_else(|| (0, Members::of(at_start())))
}

/// A client that waits for its entry to be committed.
#[derive(Clone, Copy, Debug, Serialize)]
struct Waiting {
    entry: EntryId,
    request: Request,
}

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Settings,
    /// What it has written, whether durable already or not.
    pub written: Disk,
    /// Who belongs to the group, by the newest entry of its own log that says so.
    pub members: Members,
    /// The index of that entry; 0 if there is none.
    changed_at: u32,
    pub standing: Standing,
    /// Whom it follows in this term.
    pub leader: Option<NodeId>,
    /// When it last heard from its leader.
    heard: Option<LocalTime>,
    /// So many entries are committed, as far as it knows, and so many have changed its state.
    pub commit: u32,
    pub applied: u32,
    pub counter: Counter,
    waiting: Vec<Waiting>,
    /// Reads that a leader has confirmed to it, each with how much must be applied first.
    reads: Vec<(Request, u32)>,
}

impl Server {
    fn is(&self, mistake: Mistake) -> bool {
        self.settings.mistake == mistake
    }

    pub fn term(&self) -> u32 {
        self.written.term
    }

    /// Whether its log has a configuration entry.
    pub(super) fn has_changed_members(&self) -> bool {
        self.changed_at > 0
    }

    pub fn leadership(&self) -> Option<&Leadership> {
        if let Standing::Leader(leadership) = &self.standing { Some(leadership) } else { None }
    }

    /// Whether it leads, a majority has answered it lately, and it means to go on.
    pub fn is_followed(&self, now: LocalTime) -> bool {
        let goes_on = |leadership: &&Leadership| !leadership.has_handed_over;
        let leadership = self.leadership().filter(goes_on);
        leadership.is_some_and(|leadership| leadership.is_followed(&self.voters(), self.settings.election, now))
    }

    /// Where a lease stands by which this server answers reads alone, if it has one.
    pub fn lease(&self) -> Option<LocalTime> {
        let leadership = self.leadership().filter(|_| self.settings.reads == Reads::Lease)?;
        leadership.lease(&self.voters(), self.settings.lease)
    }

    /// All that get the log but this one.
    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        nodes(self.members.all() & !set(me))
    }

    /// Who must agree to a leader and to an entry.
    fn voters(&self) -> Voters {
        let Members { voters, outgoing, .. } = self.members;
        match self.settings.mistake {
            Mistake::HalfIsEnough => self.members.deciding(|servers| servers.div_ceil(2)),
            Mistake::UnionIsEnough => Voters::of(voters | outgoing),
            _ => self.members.deciding(majority),
        }
    }

    fn write(&mut self, record: Record, turn: &mut Turn<Server>) {
        let last = self.written.log.last().index;
        self.written.apply(&record);
        let changes_members = match &record {
            Record::Term { .. } => false,
            Record::Entries { first, entries } => {
                *first <= last || entries.iter().any(|entry| matches!(entry.command, Command::Members(_)))
            }
            Record::State(_) => true,
        };
        if changes_members {
            (self.changed_at, self.members) = members(&self.written, &self.settings);
        }
        turn.write(record);
    }

    /// What follows leaves only when all that was written is durable.
    fn settle(&self, turn: &mut Turn<Server>) {
        let mark = |disk: &Disk| (disk.term, disk.vote, disk.log.last(), disk.log.snapshot.last);
        if mark(&self.written) != mark(turn.disk()) {
            turn.fsync();
        }
    }

    /// Leads or asks to lead no more.
    fn follow(&mut self, leader: Option<NodeId>, turn: &mut Turn<Server>) {
        self.leader = leader;
        if let Standing::Leader(_) = std::mem::replace(&mut self.standing, Standing::Follower) {
            turn.cancel(Timer::Beat);
            turn.cancel(Timer::HandOver);
            self.wait_for_leader(turn);
        }
    }

    /// Carries out what is committed, in order, and tells whoever waits for it.
    fn apply(&mut self, turn: &mut Turn<Server>) {
        while self.applied < self.commit
            && let Some(entry) = self.written.log.get(self.applied + 1).copied()
        {
            self.applied += 1;
            let value = match entry.command {
                Command::Add(request) => self.counter.add(request, self.settings.sessions),
                _ => self.counter.value,
            };
            let id = EntryId { term: entry.term, index: self.applied };
            let (here, later) = self.waiting.iter().partition(|waiting| waiting.entry.index == id.index);
            self.waiting = later;
            for Waiting { entry, request } in here {
                let Request { client, number } = request;
                let leader = self.leader;
                // Another leader's entry stands where this one should have been.
                let answer = match entry == id {
                    true => Message::Value { number, value },
                    false => Message::Elsewhere { number, leader },
                };
                turn.send(client, answer);
            }
        }
        self.answer_confirmed_reads(turn);
        self.take_snapshot(turn);
    }

    /// Keeps the state instead of the entries that led to it.
    fn take_snapshot(&mut self, turn: &mut Turn<Server>) {
        let (every, log) = (self.settings.snapshot_every, &self.written.log);
        if every > 0
            && self.applied >= log.snapshot.last.index + every
            && let Some(last) = log.id_at(self.applied)
        {
            let members = log.members().filter(|(index, _)| *index <= last.index).map(|(_, members)| members);
            let members = members.or(log.snapshot.members);
            self.write(Record::State(Snapshot { last, counter: self.counter.clone(), members }), turn);
            turn.fsync();
        }
    }

    /// Whether that server counts in the group that this one knows, or in the one that is being left.
    pub fn has_vote(&self, server: NodeId) -> bool {
        (self.members.voters | self.members.outgoing) & set(server) != 0
    }

    /// Whether it leads, and isn't handing over just now.
    fn takes_commands(&self) -> bool {
        self.leadership().is_some_and(|leadership| leadership.successor.is_none())
    }

    /// A client asks for something.
    fn serve(&mut self, command: Command, request: Request, turn: &mut Turn<Server>) {
        let Request { client, number } = request;
        if matches!(command, Command::Read(_)) && self.read_as_follower(request, turn) {
            return;
        }
        if !self.takes_commands() {
            let leader = self.leader.filter(|leader| *leader != turn.me());
            return turn.send(client, Message::Elsewhere { number, leader });
        }
        match command {
            Command::Read(_) if self.settings.reads != Reads::Log => self.read(request, None, turn),
            command => {
                let entry = self.propose(command, turn);
                self.waiting.push(Waiting { entry, request });
            }
        }
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Server>) -> Server {
        let written = turn.disk().clone();
        let Snapshot { last, counter, .. } = written.log.snapshot.clone();
        let (changed_at, members) = members(&written, settings);
        let mut server = Server {
            settings: *settings,
            members,
            changed_at,
            written,
            standing: Standing::Follower,
            leader: None,
            heard: None,
            commit: last.index,
            applied: last.index,
            counter,
            waiting: Vec::new(),
            reads: Vec::new(),
        };
        let is_first_start = server.written.term == 0;
        if server.is(Mistake::TermLost) {
            (server.written.term, server.written.vote) = (0, None);
        }
        if is_first_start && settings.logs == Logs::Figure7 {
            figures::seven(turn.me()).into_iter().for_each(|record| server.write(record, turn));
            turn.fsync();
        }
        match settings.first {
            first if is_first_start && first > 0 => {
                let longer = if turn.me().0 == first { Span::ZERO } else { settings.spread };
                turn.set(Timer::Election, settings.election + longer);
            }
            _ => server.wait_for_leader(turn),
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Server>) {
        if self.is(Mistake::TimerRestarted) && message.term().is_some() && self.leadership().is_none() {
            self.wait_for_leader(turn);
        }
        if self.ignores(message, turn) {
            return;
        }
        let term = message.term().unwrap_or(self.term());
        if term > self.term() && !message.is_trial() {
            // A vote that is given at once is written with the term.
            let vote = match message {
                _ if self.is(Mistake::VoteKept) => self.written.vote,
                Message::Vote { last, .. } if self.would_vote(*last) => Some(from),
                _ => None,
            };
            self.write(Record::Term { term, vote }, turn);
            self.follow(None, turn);
        }
        match message {
            Message::PreVote { term, last } => self.hear_pre_vote(from, *term, *last, turn),
            Message::PreVoted { term, granted } => self.hear_pre_voted(from, *term, *granted, turn),
            Message::Vote { term, last, .. } => self.hear_vote(from, *term, *last, turn),
            Message::Voted { term, granted } => self.hear_voted(from, *term, *granted, turn),
            Message::Append(append) | Message::Heartbeat(append) => self.hear_append(from, append, turn),
            Message::Appended { term, matched, round } => self.hear_appended(from, *term, *matched, *round, turn),
            Message::Refused { term, asked, nearest, round } => {
                self.hear_refused(from, *term, *asked, *nearest, *round, turn);
            }
            Message::Snapshot { term, snapshot, round } => self.hear_snapshot(from, *term, snapshot, *round, turn),
            Message::Lead { term } if *term == self.term() && self.has_vote(turn.me()) => self.campaign(true, turn),
            Message::Add { number } => {
                let request = Request { client: from, number: *number };
                self.serve(Command::Add(request), request, turn);
            }
            Message::Read { number } => {
                let request = Request { client: from, number: *number };
                self.serve(Command::Read(request), request, turn);
            }
            Message::AskIndex { request, .. } if self.takes_commands() => self.read(*request, Some(from), turn),
            Message::Index { request, index, .. } => self.hear_index(*request, *index, turn),
            Message::Lead { .. } | Message::AskIndex { .. } | Message::Value { .. } | Message::Elsewhere { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Server>) {
        match timer {
            Timer::Election => self.stand_for_election(turn),
            Timer::Beat => self.beat(turn),
            Timer::HandOver => self.keep_leading(),
            Timer::Next | Timer::Patience => {}
        }
    }

    /// The own copies count from now on.
    fn synced(&mut self, turn: &mut Turn<Server>) {
        self.count(turn);
    }

    fn intervene(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Server>) -> bool {
        match (key, arguments) {
            ("stand", []) if self.leadership().is_none() => {
                self.stand_for_election(turn);
                true
            }
            ("write", []) if self.takes_commands() => {
                self.propose(Command::Nothing, turn);
                true
            }
            ("hand-over", [to]) => self.hand_over(*to, turn),
            ("members", [first, last]) => self.change_members(*first, *last, turn),
            _ => false,
        }
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = self.leadership().map(|_| Condition { kind: ConditionKind::Leads, subject: Subject(0) });
        leads.into_iter().collect()
    }

    fn face(&self, _disk: &Disk) -> Face {
        match self.standing {
            Standing::Follower => Face::new("Follower", "Follower", Mood::Idle),
            Standing::PreCandidate { .. } => Face::new("PreVote", "预投票", Mood::Waiting),
            Standing::Candidate { .. } => Face::new("Candidate", "Candidate", Mood::Waiting),
            Standing::Leader(_) => Face::new("Leader", "Leader", Mood::Holding),
        }
    }
}
