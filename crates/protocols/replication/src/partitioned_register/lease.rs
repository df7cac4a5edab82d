//! A leader lease (`lease`): the leader, initially s1, writes to a majority and serves reads locally while it holds the
//! lease.
//!
//! - **Round**: the leader replicates its latest version. A follower that accepts it withholds its vote for one lease
//!   duration, by its own clock.
//! - **Lease**: acknowledgements from a majority give the leader a lease that starts when it *sent* the round and is
//!   10% shorter. So it expires first, unless the leader's clock is more than 10% slower than a follower's.
//! - **Election**: a follower whose forwarded request gets no response waits out the lease, then requests votes in an
//!   epoch that it owns. The votes carry every version that a majority has stored.
//!
//! Only requests trigger rounds and elections: an idle cluster sends nothing.

use super::message::{Message, Request, Timer};
use super::replica::{Content, Disk, Record, Replica, Version, newer, tag, values};
use super::settings::{Mistake, S1, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Settings,
    replica: Replica,
    /// The latest known epoch. Servers own epochs round-robin, starting with s1 for epoch 1.
    pub(super) epoch: u32,
    pub(super) state: LeaseState,
    /// The server doesn't vote before this time.
    granted_until: LocalTime,
    /// The epoch to vote in once the lease expires.
    pub(super) deferred_vote: Option<u32>,
    /// A request to retry if this server is elected. Never a forwarded write, which may already have taken effect.
    retryable: Option<Request>,
    is_awaiting_leader: bool,
}

#[derive(Clone, Serialize)]
pub(super) enum LeaseState {
    Follows,
    Asks { epoch: u32, votes: SortedMap<NodeId, Option<Version>> },
    Leads(Leader),
}

#[derive(Clone, Default, Serialize)]
pub(super) struct Leader {
    last_round: u32,
    /// Rounds that a majority has not acknowledged yet.
    rounds: SortedMap<u32, Round>,
    /// The lease's expiry time, and the version that a majority has stored.
    pub(super) lease: Option<(LocalTime, Option<Version>)>,
}

#[derive(Clone, Serialize)]
struct Round {
    began: LocalTime,
    version: Option<Version>,
    accepted: SortedSet<NodeId>,
    /// The request waiting for this round, and its sender.
    serves: Option<(Request, NodeId)>,
}

/// Leader behaviour.
impl Server {
    fn serve(&mut self, request: Request, sender: NodeId, turn: &mut Turn<Self>) {
        let LeaseState::Leads(leader) = &self.state else { return };
        match (request.writes, leader.lease) {
            (None, Some((ends, version))) if turn.now() < ends || self.settings.mistake == Mistake::NoLease => {
                return request.respond(sender, values(version), turn);
            }
            (None, _) => {}
            (Some(value), _) => {
                let version = Version::after(self.replica.latest.version, value, self.epoch, Some(turn.me()));
                self.replica.write(Content::of(Some(version)), request, turn);
            }
        }
        self.begin_round(Some((request, sender)), turn);
    }

    fn begin_round(&mut self, serves: Option<(Request, NodeId)>, turn: &mut Turn<Self>) {
        let epoch = self.epoch;
        let version = self.replica.latest.version;
        // The leader counts toward the majority, so it persists first. A write has already done so.
        self.persist_epoch(turn);
        if serves.is_none_or(|(request, _)| request.writes.is_none()) {
            self.replica.keep(&Content::of(version), turn);
        }
        self.granted_until = turn.now().after(self.settings.lease);
        self.deferred_vote = None;
        let LeaseState::Leads(leader) = &mut self.state else { return };
        leader.last_round += 1;
        let round = leader.last_round;
        leader.rounds.insert(round, Round { began: turn.now(), version, accepted: SortedSet::new(), serves });
        self.settings.peers(turn.me()).for_each(|peer| turn.send(peer, Message::Replicate { round, epoch, version }));
    }

    fn accepted(&mut self, from: NodeId, number: u32, turn: &mut Turn<Self>) {
        let LeaseState::Leads(leader) = &mut self.state else { return };
        let Some(round) = leader.rounds.get_mut(&number) else { return };
        round.accepted.insert(from);
        if round.accepted.len() + 1 < self.settings.majority() {
            return;
        }
        let duration = Span::micros(self.settings.lease.as_micros() / 10 * 9);
        let version = round.version;
        leader.lease = Some((round.began.after(duration), version));
        // An acknowledged round also covers all earlier ones.
        let done = leader.rounds.iter().filter(|(earlier, _)| **earlier <= number);
        for (request, sender) in done.filter_map(|(_, round)| round.serves) {
            request.respond(sender, values(version), turn);
        }
        leader.rounds.retain(|later, _| *later > number);
    }
}

/// Follower and candidate behaviour.
impl Server {
    fn forward(&mut self, request: Request, turn: &mut Turn<Self>) {
        let leader = self.owner(self.epoch);
        let is_forwarded = leader != turn.me();
        if is_forwarded {
            turn.send(leader, Message::Forward { request });
        }
        self.retryable = Some(request).filter(|request| !is_forwarded || request.writes.is_none());
        if !std::mem::replace(&mut self.is_awaiting_leader, true) {
            let timeout = Span::micros(self.settings.timeout.as_micros() / 2);
            turn.set(Timer::Suspect, timeout.max(self.granted_until.since(turn.now())));
        }
    }

    fn follow(&mut self, epoch: u32, turn: &mut Turn<Self>) {
        self.epoch = epoch;
        self.state = LeaseState::Follows;
        self.deferred_vote = None;
        self.cancel_leader_timeout(turn);
    }

    fn cancel_leader_timeout(&mut self, turn: &mut Turn<Self>) {
        if std::mem::take(&mut self.is_awaiting_leader) {
            turn.cancel(Timer::Suspect);
        }
    }

    fn accept(&mut self, from: NodeId, round: u32, epoch: u32, version: Option<Version>, turn: &mut Turn<Self>) {
        self.follow(epoch, turn);
        self.granted_until = turn.now().after(self.settings.lease);
        self.replica.keep(&Content::of(version), turn);
        turn.send(from, Message::Accepted { round, epoch });
    }

    fn campaign(&mut self, turn: &mut Turn<Self>) {
        let Some(epoch) = (self.epoch + 1..).find(|epoch| self.owner(*epoch) == turn.me()) else { return };
        // A candidate adopts the epoch only after winning, so a partitioned server doesn't depose the leader when it
        // rejoins.
        self.state = LeaseState::Asks { epoch, votes: SortedMap::new() };
        self.settings.peers(turn.me()).for_each(|peer| turn.send(peer, Message::Elect { epoch }));
    }

    fn vote(&mut self, epoch: u32, turn: &mut Turn<Self>) {
        if turn.now() < self.granted_until {
            self.deferred_vote = self.deferred_vote.max(Some(epoch));
            return turn.set(Timer::LeaseEnds, self.granted_until.since(turn.now()));
        }
        self.follow(epoch, turn);
        self.persist_epoch(turn);
        turn.send(self.owner(epoch), Message::Vote { epoch, version: self.replica.latest.version });
    }

    fn on_vote(&mut self, from: NodeId, voted_in: u32, version: Option<Version>, turn: &mut Turn<Self>) {
        let LeaseState::Asks { epoch, votes } = &mut self.state else { return };
        if voted_in == *epoch {
            votes.insert(from, version);
        }
        if votes.len() + 1 < self.settings.majority() {
            return;
        }
        self.replica.latest.version = votes.values().copied().fold(self.replica.latest.version, newer);
        self.epoch = *epoch;
        self.state = LeaseState::Leads(Leader::default());
        self.cancel_leader_timeout(turn);
        match self.retryable.take() {
            Some(request) => self.serve(request, request.client, turn),
            None => self.begin_round(None, turn),
        }
    }

    /// Messages sent after this wait until the epoch is durable. Epoch 1 needs no record.
    fn persist_epoch(&self, turn: &mut Turn<Self>) {
        if turn.disk().epoch.max(1) < self.epoch {
            turn.write(Record::Epoch(self.epoch));
            turn.fsync();
        }
    }

    fn owner(&self, epoch: u32) -> NodeId {
        NodeId(((epoch - 1) % u32::from(self.settings.replicas)) as u8 + 1)
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let disk = turn.disk();
        let is_first_start = turn.now() == LocalTime::default();
        Server {
            settings: *settings,
            replica: Replica::recovered(disk),
            epoch: disk.epoch.max(tag(disk.content.version).map_or(1, |tag| tag.epoch)),
            state: if is_first_start && turn.me() == S1 {
                LeaseState::Leads(Leader::default())
            } else {
                LeaseState::Follows
            },
            // It may have granted a lease just before it crashed.
            granted_until: turn.now().after(settings.lease),
            deferred_vote: None,
            retryable: None,
            is_awaiting_leader: false,
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let leads = matches!(self.state, LeaseState::Leads(_));
        match *message {
            Message::Replicate { epoch, .. } | Message::Elect { epoch } if epoch < self.epoch => {
                turn.send(from, Message::Superseded { epoch: self.epoch });
            }
            Message::Replicate { round, epoch, version } => self.accept(from, round, epoch, version, turn),
            Message::Accepted { round, epoch } if epoch == self.epoch => self.accepted(from, round, turn),
            Message::Elect { epoch } => self.vote(epoch, turn),
            Message::Vote { epoch, version } => self.on_vote(from, epoch, version, turn),
            Message::Superseded { epoch } if epoch > self.epoch => self.follow(epoch, turn),
            Message::Forward { request } if leads && self.replica.takes(request) => self.serve(request, from, turn),
            Message::Response { request, ref values } => {
                self.retryable.take_if(|retryable| *retryable == request);
                self.cancel_leader_timeout(turn);
                request.respond(request.client, values.clone(), turn);
            }
            _ => match Request::of(from, message).filter(|(request, _)| self.replica.takes(*request)) {
                Some((request, _)) if leads => self.serve(request, from, turn),
                Some((request, _)) => self.forward(request, turn),
                None => {}
            },
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if matches!(timer, Timer::Suspect) {
            self.is_awaiting_leader = false;
            self.campaign(turn);
        } else if let Some(epoch) = self.deferred_vote.take() {
            self.vote(epoch, turn);
        }
    }

    fn status(&self, disk: &Disk) -> NodeStatus {
        match self.state {
            LeaseState::Follows => disk.status(),
            LeaseState::Asks { .. } => NodeStatus::new("Candidate", "Candidate", StatusKind::Waiting),
            LeaseState::Leads(_) => NodeStatus::new("Leader", "Leader", StatusKind::Holding),
        }
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = Condition { kind: ConditionKind::Leads, subject: Subject(self.epoch) };
        matches!(self.state, LeaseState::Leads(_)).then_some(leads).into_iter().collect()
    }
}
