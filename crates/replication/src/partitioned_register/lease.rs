//! Way `lease`: a leader writes to a majority, and reads alone for as long as nobody else can lead. At first it is s1.
//!
//! - **Round**: the leader sends its newest version. Who accepts it votes for nobody else for one lease, by its own
//!   clock.
//! - **Lease**: with a majority of acceptances the leader has a lease, counted from *before* it sent the round, and a
//!   tenth shorter. So it ends first, unless the leader's clock is more than a tenth slower than a follower's.
//! - **Take-over**: a follower that passes a request on and hears nothing waits out the lease, and asks for votes in an
//!   epoch of its own. The votes bring it every version that a majority has.
//!
//! Only requests cause rounds and elections: an idle system is silent.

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
    /// The latest that it knows. The servers own the epochs in turn, from s1's 1.
    pub(super) epoch: u32,
    pub(super) standing: Standing,
    /// Until then it votes for nobody.
    granted_until: LocalTime,
    /// The epoch that it will vote in once the lease ends.
    pub(super) held_back: Option<u32>,
    /// Its client's request, if a new leader may serve that: a write that was passed on may have taken effect already.
    unserved: Option<Request>,
    is_suspecting: bool,
}

#[derive(Clone, Serialize)]
pub(super) enum Standing {
    Follows,
    Asks { epoch: u32, votes: SortedMap<NodeId, Option<Version>> },
    Leads(Leader),
}

#[derive(Clone, Default, Serialize)]
pub(super) struct Leader {
    last_round: u32,
    /// Those that no majority has accepted yet.
    rounds: SortedMap<u32, Round>,
    /// When its lease ends, and the version that a majority has.
    pub(super) lease: Option<(LocalTime, Option<Version>)>,
}

#[derive(Clone, Serialize)]
struct Round {
    began: LocalTime,
    version: Option<Version>,
    accepted: SortedSet<NodeId>,
    /// The request that waits for it, and who has sent that.
    serves: Option<(Request, NodeId)>,
}

/// As the leader.
impl Server {
    fn serve(&mut self, request: Request, sender: NodeId, turn: &mut Turn<Self>) {
        let Standing::Leads(leader) = &self.standing else { return };
        match (request.writes, leader.lease) {
            (None, Some((ends, version))) if turn.now() < ends || self.settings.mistake == Mistake::NoLease => {
                return request.answer(sender, values(version), turn);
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
        let (epoch, version) = (self.epoch, self.replica.latest.version);
        // The leader counts itself, so its own disk comes first. A write has seen to that.
        self.promise(turn);
        if serves.is_none_or(|(request, _)| request.writes.is_none()) {
            self.replica.keep(&Content::of(version), turn);
        }
        self.granted_until = turn.now().after(self.settings.lease);
        self.held_back = None;
        let Standing::Leads(leader) = &mut self.standing else { return };
        leader.last_round += 1;
        let round = leader.last_round;
        leader.rounds.insert(round, Round { began: turn.now(), version, accepted: SortedSet::new(), serves });
        self.settings.peers(turn.me()).for_each(|peer| turn.send(peer, Message::Replicate { round, epoch, version }));
    }

    fn accepted(&mut self, from: NodeId, number: u32, turn: &mut Turn<Self>) {
        let Standing::Leads(leader) = &mut self.standing else { return };
        let Some(round) = leader.rounds.get_mut(&number) else { return };
        round.accepted.insert(from);
        if round.accepted.len() + 1 < self.settings.majority() {
            return;
        }
        let (relied_on, version) = (Span::micros(self.settings.lease.as_micros() / 10 * 9), round.version);
        leader.lease = Some((round.began.after(relied_on), version));
        // A round vouches for those before it.
        let done = leader.rounds.iter().filter(|(earlier, _)| **earlier <= number);
        for (request, sender) in done.filter_map(|(_, round)| round.serves) {
            request.answer(sender, values(version), turn);
        }
        leader.rounds.retain(|later, _| *later > number);
    }
}

/// As a follower, and as a candidate.
impl Server {
    fn forward(&mut self, request: Request, turn: &mut Turn<Self>) {
        let leader = self.owner(self.epoch);
        let is_passed_on = leader != turn.me();
        if is_passed_on {
            turn.send(leader, Message::Forward { request });
        }
        self.unserved = Some(request).filter(|request| !is_passed_on || request.writes.is_none());
        if !std::mem::replace(&mut self.is_suspecting, true) {
            let patience = Span::micros(self.settings.timeout.as_micros() / 2);
            turn.set(Timer::Suspect, patience.max(self.granted_until.since(turn.now())));
        }
    }

    fn follow(&mut self, epoch: u32, turn: &mut Turn<Self>) {
        (self.epoch, self.standing, self.held_back) = (epoch, Standing::Follows, None);
        self.stop_suspecting(turn);
    }

    fn stop_suspecting(&mut self, turn: &mut Turn<Self>) {
        if std::mem::take(&mut self.is_suspecting) {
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
        // It enters the epoch only once it has won: a server that is cut off does not unseat the leader on its return.
        self.standing = Standing::Asks { epoch, votes: SortedMap::new() };
        self.settings.peers(turn.me()).for_each(|peer| turn.send(peer, Message::Elect { epoch }));
    }

    fn vote(&mut self, epoch: u32, turn: &mut Turn<Self>) {
        if turn.now() < self.granted_until {
            self.held_back = self.held_back.max(Some(epoch));
            return turn.set(Timer::LeaseEnds, self.granted_until.since(turn.now()));
        }
        self.follow(epoch, turn);
        self.promise(turn);
        turn.send(self.owner(epoch), Message::Vote { epoch, version: self.replica.latest.version });
    }

    fn count(&mut self, from: NodeId, voted_in: u32, version: Option<Version>, turn: &mut Turn<Self>) {
        let Standing::Asks { epoch, votes } = &mut self.standing else { return };
        if voted_in == *epoch {
            votes.insert(from, version);
        }
        if votes.len() + 1 < self.settings.majority() {
            return;
        }
        self.replica.latest.version = votes.values().copied().fold(self.replica.latest.version, newer);
        (self.epoch, self.standing) = (*epoch, Standing::Leads(Leader::default()));
        self.stop_suspecting(turn);
        match self.unserved.take() {
            Some(request) => self.serve(request, request.client, turn),
            None => self.begin_round(None, turn),
        }
    }

    /// What is sent after this leaves once the disk has the epoch. The first needs no record.
    fn promise(&self, turn: &mut Turn<Self>) {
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
        let (disk, is_first_start) = (turn.disk(), turn.now() == LocalTime::default());
        Server {
            settings: *settings,
            replica: Replica::recovered(disk),
            epoch: disk.epoch.max(tag(disk.content.version).map_or(1, |tag| tag.epoch)),
            standing: if is_first_start && turn.me() == S1 {
                Standing::Leads(Leader::default())
            } else {
                Standing::Follows
            },
            // It may have granted a lease just before it crashed.
            granted_until: turn.now().after(settings.lease),
            held_back: None,
            unserved: None,
            is_suspecting: false,
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let leads = matches!(self.standing, Standing::Leads(_));
        match *message {
            Message::Replicate { epoch, .. } | Message::Elect { epoch } if epoch < self.epoch => {
                turn.send(from, Message::Superseded { epoch: self.epoch });
            }
            Message::Replicate { round, epoch, version } => self.accept(from, round, epoch, version, turn),
            Message::Accepted { round, epoch } if epoch == self.epoch => self.accepted(from, round, turn),
            Message::Elect { epoch } => self.vote(epoch, turn),
            Message::Vote { epoch, version } => self.count(from, epoch, version, turn),
            Message::Superseded { epoch } if epoch > self.epoch => self.follow(epoch, turn),
            Message::Forward { request } if leads && self.replica.takes(request) => self.serve(request, from, turn),
            Message::Answer { request, ref values } => {
                self.unserved.take_if(|unserved| *unserved == request);
                self.stop_suspecting(turn);
                request.answer(request.client, values.clone(), turn);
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
            self.is_suspecting = false;
            self.campaign(turn);
        } else if let Some(epoch) = self.held_back.take() {
            self.vote(epoch, turn);
        }
    }

    fn face(&self, disk: &Disk) -> Face {
        match self.standing {
            Standing::Follows => disk.face(),
            Standing::Asks { .. } => Face::new("Candidate", "竞选中", Mood::Waiting),
            Standing::Leads(_) => Face::new("Leader", "Leader", Mood::Holding),
        }
    }

    fn conditions(&self, _disk: &Disk, _now: LocalTime) -> Vec<Condition> {
        let leads = Condition { kind: ConditionKind::Leads, subject: Subject(self.epoch) };
        matches!(self.standing, Standing::Leads(_)).then_some(leads).into_iter().collect()
    }
}
