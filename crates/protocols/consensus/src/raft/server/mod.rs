//! A Raft server: the state and the rules for all servers from Figure 2 of the paper.

mod election;
mod leadership;
mod membership;
mod reads;
mod replication;

#[cfg(test)]
pub use election::is_up_to_date;
pub use leadership::Leadership;
#[cfg(test)]
pub use replication::committed;

use super::figures;
use super::log::{Command, Disk, EntryId, Record, Snapshot};
use super::message::{Message, Timer};
use super::settings::{Logs, Mistake, Reads, Settings};
use faultline_components::consensus::voters::{nodes, set};
use faultline_components::consensus::{Counter, Members, Request, Voters, majority};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

/// A server's state in its current term.
#[derive(Clone, Debug, Serialize)]
pub enum RaftState {
    Follower,
    /// Running a PreVote round.
    PreCandidate {
        votes: NodeSet,
    },
    /// Running an election.
    Candidate {
        votes: NodeSet,
        refused: NodeSet,
    },
    Leader(Leadership),
}

/// The latest configuration and the index of its entry, or the initial configuration and 0.
fn members(disk: &Disk, settings: &Settings) -> (u32, Members) {
    let initial = || (1..=settings.members()).map(NodeId).fold(0, |all, server| all | set(server));
    disk.log.members().unwrap_or_else(|| (0, Members::of(initial())))
}

/// A client request whose entry is not applied yet.
#[derive(Clone, Copy, Debug, Serialize)]
struct PendingCommand {
    entry: EntryId,
    request: Request,
}

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Settings,
    /// currentTerm, votedFor and the log, including writes that are not durable yet.
    pub written: Disk,
    /// The latest configuration in the log, committed or not.
    pub members: Members,
    /// The index of that configuration's entry; 0 if there is none.
    changed_at: u32,
    /// The state.
    pub state: RaftState,
    /// The leader of the current term, if known.
    pub leader: Option<NodeId>,
    /// When it last heard from the leader.
    heard: Option<LocalTime>,
    /// commitIndex.
    pub commit: u32,
    /// lastApplied.
    pub applied: u32,
    pub counter: Counter,
    waiting: Vec<PendingCommand>,
    /// Follower reads, each waiting for lastApplied to reach its read index.
    reads: Vec<(Request, u32)>,
}

impl Server {
    fn has_mistake(&self, mistake: Mistake) -> bool {
        self.settings.mistake == mistake
    }

    pub(super) fn is_in_sandbox(&self) -> bool {
        self.settings.is_sandbox
    }

    pub fn term(&self) -> u32 {
        self.written.term
    }

    /// Whether its log has a configuration entry.
    pub(super) fn has_changed_members(&self) -> bool {
        self.changed_at > 0
    }

    pub fn leadership(&self) -> Option<&Leadership> {
        if let RaftState::Leader(leadership) = &self.state { Some(leadership) } else { None }
    }

    /// Whether it is a leader with recent responses from a quorum that has not begun a leadership transfer.
    pub fn is_followed(&self, now: LocalTime) -> bool {
        let is_staying = |leadership: &&Leadership| !leadership.has_handed_over;
        let leadership = self.leadership().filter(is_staying);
        leadership.is_some_and(|leadership| leadership.is_followed(&self.voters(), self.settings.election, now))
    }

    /// The shortest election timeout.
    pub fn election_timeout(&self) -> Span {
        self.settings.election
    }

    /// When the leader's read lease expires, if it has one.
    pub fn lease(&self) -> Option<LocalTime> {
        let leadership = self.leadership().filter(|_| self.settings.reads == Reads::Lease)?;
        leadership.lease(&self.voters(), self.settings.lease)
    }

    /// The other members, including learners.
    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        nodes(self.members.all() & !set(me))
    }

    /// The quorum rule for elections and commits.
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

    /// Holds back later messages until all writes are durable.
    fn sync_if_dirty(&self, turn: &mut Turn<Server>) {
        let summary = |disk: &Disk| (disk.term, disk.vote, disk.log.last(), disk.log.snapshot.last);
        if summary(&self.written) != summary(turn.disk()) {
            turn.fsync();
        }
    }

    /// Converts to follower, stepping down if it is the leader.
    fn become_follower(&mut self, leader: Option<NodeId>, turn: &mut Turn<Server>) {
        self.leader = leader;
        if let RaftState::Leader(_) = std::mem::replace(&mut self.state, RaftState::Follower) {
            turn.cancel(Timer::Heartbeat);
            turn.cancel(Timer::HandOver);
            self.reset_election_timer(turn);
        }
    }

    /// Applies committed entries to the state machine in order, and responds to their clients.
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
            let (done, pending) = self.waiting.iter().partition(|waiting| waiting.entry.index == id.index);
            self.waiting = pending;
            for PendingCommand { entry, request } in done {
                let Request { client, number } = request;
                let leader = self.leader;
                // A different ID means that another leader overwrote the request's entry.
                let response =
                    if entry == id { Message::Value { number, value } } else { Message::NotLeader { number, leader } };
                turn.send(client, response);
            }
        }
        self.serve_follower_reads(turn);
        self.compact_log(turn);
    }

    /// Compacts the log once enough entries have been applied since the last snapshot.
    fn compact_log(&mut self, turn: &mut Turn<Server>) {
        let every = self.settings.snapshot_every;
        let log = &self.written.log;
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

    /// Whether `server` is a voter in the current configuration, or in the outgoing one during joint consensus.
    pub fn has_vote(&self, server: NodeId) -> bool {
        (self.members.voters | self.members.outgoing) & set(server) != 0
    }

    /// Whether it is the leader and is not transferring leadership.
    fn accepts_requests(&self) -> bool {
        self.leadership().is_some_and(|leadership| leadership.successor.is_none())
    }

    fn on_client_request(&mut self, command: Command, request: Request, turn: &mut Turn<Server>) {
        let Request { client, number } = request;
        if matches!(command, Command::Read(_)) && self.read_as_follower(request, turn) {
            return;
        }
        if !self.accepts_requests() {
            let leader = self.leader.filter(|leader| *leader != turn.me());
            return turn.send(client, Message::NotLeader { number, leader });
        }
        match command {
            Command::Read(_) if self.settings.reads != Reads::Log => self.read(request, None, turn),
            command => {
                let entry = self.propose(command, turn);
                self.waiting.push(PendingCommand { entry, request });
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
            state: RaftState::Follower,
            leader: None,
            heard: None,
            commit: last.index,
            applied: last.index,
            counter,
            waiting: Vec::new(),
            reads: Vec::new(),
        };
        let is_first_start = server.written.term == 0;
        if server.has_mistake(Mistake::TermLost) {
            server.written.term = 0;
            server.written.vote = None;
        }
        if is_first_start && settings.logs == Logs::Figure7 {
            for record in figures::figure_7(turn.me()) {
                server.write(record, turn);
            }
            turn.fsync();
        }
        match settings.first {
            first if is_first_start && first > 0 => {
                let delay = if turn.me().0 == first { Span::ZERO } else { settings.spread };
                turn.set(Timer::Election, settings.election + delay);
            }
            _ => server.reset_election_timer(turn),
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Server>) {
        if self.has_mistake(Mistake::TimerRestarted) && message.term().is_some() && self.leadership().is_none() {
            self.reset_election_timer(turn);
        }
        if self.ignores_vote_request(message, turn) {
            return;
        }
        let term = message.term().unwrap_or(self.term());
        if term > self.term() && !message.has_proposed_term() {
            // Persist the vote together with the new term, which saves a write.
            let vote = match message {
                _ if self.has_mistake(Mistake::VoteKept) => self.written.vote,
                Message::RequestVote { last, .. } if self.would_vote(*last) => Some(from),
                _ => None,
            };
            self.write(Record::Term { term, vote }, turn);
            self.become_follower(None, turn);
        }
        match message {
            Message::PreVote { term, last } => self.on_pre_vote(from, *term, *last, turn),
            Message::PreVoted { term, granted } => self.on_pre_vote_response(from, *term, *granted, turn),
            Message::RequestVote { term, last, .. } => self.on_request_vote(from, *term, *last, turn),
            Message::Voted { term, granted } => self.on_request_vote_response(from, *term, *granted, turn),
            Message::Append(append) | Message::Heartbeat(append) => self.on_append_entries(from, append, turn),
            Message::Appended { term, matched, round } => self.on_append_success(from, *term, *matched, *round, turn),
            Message::Refused { term, asked, nearest, round } => {
                self.on_append_rejection(from, *term, *asked, *nearest, *round, turn);
            }
            Message::Snapshot { term, snapshot, round } => {
                self.on_install_snapshot(from, *term, snapshot, *round, turn)
            }
            Message::TimeoutNow { term } if *term == self.term() && self.has_vote(turn.me()) => {
                self.start_election(true, turn)
            }
            Message::Add { number } => {
                let request = Request { client: from, number: *number };
                self.on_client_request(Command::Add(request), request, turn);
            }
            Message::Read { number } => {
                let request = Request { client: from, number: *number };
                self.on_client_request(Command::Read(request), request, turn);
            }
            Message::AskIndex { request, .. } if self.accepts_requests() => self.read(*request, Some(from), turn),
            Message::Index { request, index, .. } => self.on_read_index_response(*request, *index, turn),
            Message::TimeoutNow { .. }
            | Message::AskIndex { .. }
            | Message::Value { .. }
            | Message::NotLeader { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Server>) {
        match timer {
            Timer::Election => self.on_election_timeout(turn),
            Timer::Heartbeat => self.on_heartbeat_timer(turn),
            Timer::HandOver => self.abort_transfer(),
            Timer::Next | Timer::Timeout => {}
        }
    }

    /// The leader's own entries count towards a majority only once they are durable.
    fn synced(&mut self, turn: &mut Turn<Server>) {
        self.advance_commit_index(turn);
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Server>) -> bool {
        match (key, arguments) {
            ("stand", []) if self.leadership().is_none() => {
                self.on_election_timeout(turn);
                true
            }
            ("write", []) if self.accepts_requests() => {
                self.propose(Command::Nothing, turn);
                true
            }
            ("hand-over", [to]) => self.transfer_leadership(*to, turn),
            ("members", [first, last]) => self.change_members(*first, *last, turn),
            _ => false,
        }
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = self.leadership().map(|_| Condition { kind: ConditionKind::Leads, subject: Subject(0) });
        leads.into_iter().collect()
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        match self.state {
            RaftState::Follower => NodeStatus::new("Follower", "Follower", StatusKind::Idle),
            RaftState::PreCandidate { .. } => NodeStatus::new("PreVote", "预投票", StatusKind::Waiting),
            RaftState::Candidate { .. } => NodeStatus::new("Candidate", "Candidate", StatusKind::Waiting),
            RaftState::Leader(_) => NodeStatus::new("Leader", "Leader", StatusKind::Holding),
        }
    }
}
