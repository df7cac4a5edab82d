//! The follower: acceptor and learner.

use super::super::log::{Command, Proposal, Record, Snapshot};
use super::super::message::{Message, Timer};
use super::super::settings::{Mistake, Reads};
use super::{Server, ServerState};
use faultline_components::consensus::Number;
use faultline_protocol::prelude::*;

/// The maximum number of missing slots requested at once.
const MISSING_MAX: usize = 50;

impl Server {
    /// Resets the randomized election timeout.
    pub(super) fn reset_election_timeout(&self, turn: &mut Turn<Server>) {
        let spread = self.settings.spread.as_micros();
        let draw = turn.draw("election", &[u64::from(turn.me().0), turn.now().as_micros()]);
        let jitter = faultline_sim::random::one_of(draw, spread + 1);
        turn.set(Timer::Election, Span::micros(self.settings.election.as_micros() + jitter));
    }

    /// Steps down to follower.
    pub(super) fn follow(&mut self, leader: Option<NodeId>, turn: &mut Turn<Server>) {
        self.leader = leader;
        if let ServerState::Leader(_) = std::mem::replace(&mut self.state, ServerState::Follower) {
            turn.cancel(Timer::Heartbeat);
        }
        self.reset_election_timeout(turn);
    }

    /// Whether an unexpired lease prevents it from electing another leader.
    pub(super) fn has_granted_lease(&self, now: LocalTime) -> bool {
        self.settings.reads == Reads::Lease && self.bound.is_some_and(|bound| now < bound)
    }

    /// Whether `number` is at least its promise. If not, sends a rejection.
    fn check_promise(&mut self, from: NodeId, number: Number, turn: &mut Turn<Server>) -> bool {
        self.round = self.round.max(number.round);
        let higher = self.written.promised.filter(|promised| *promised > number);
        if let Some(promised) = higher {
            turn.send(from, Message::Refuse { promised });
        }
        higher.is_none()
    }

    /// Handles a Prepare. One promise covers all slots.
    pub(super) fn on_prepare(&mut self, from: NodeId, number: Number, first: u32, turn: &mut Turn<Server>) {
        // A lease does not block its own holder.
        let leader = self.leader.filter(|leader| *leader == from);
        if (self.has_granted_lease(turn.now()) && leader.is_none()) || !self.check_promise(from, number, turn) {
            return;
        }
        if !(self.is(Mistake::CountsItselfAlways) && self.leadership().is_some()) {
            self.follow(leader, turn);
        }
        if self.written.promised != Some(number) {
            self.write(Record::Promised { number }, turn);
        }
        self.sync_writes(turn);
        let snapshot = Some(&self.written.snapshot).filter(|snapshot| snapshot.slots >= first).cloned();
        turn.send(from, Message::Promise { number, snapshot, accepted: self.report(first) });
    }

    /// The accepted proposals from slot `first` on.
    pub(super) fn report(&self, first: u32) -> Vec<(u32, Proposal)> {
        let is_reported = |slot: u32| match self.settings.mistake {
            Mistake::ChosenNotReported => !self.knows(slot),
            Mistake::OneSlotPrepared => slot == first,
            _ => true,
        };
        let accepted = self.written.accepted.iter().filter(|(slot, _)| **slot >= first && is_reported(**slot));
        accepted.map(|(slot, proposal)| (*slot, *proposal)).collect()
    }

    /// Handles an Accept.
    pub(super) fn on_accept(
        &mut self,
        from: NodeId,
        number: Number,
        slot: u32,
        command: Command,
        chosen: u32,
        turn: &mut Turn<Server>,
    ) {
        if !self.check_promise(from, number, turn) {
            return;
        }
        self.follow(Some(from), turn);
        let proposal = Proposal { number, command };
        if slot > self.written.snapshot.slots && self.written.accepted.get(&slot) != Some(&proposal) {
            self.write(Record::Proposal { slot, proposal }, turn);
        }
        self.learn(number, chosen, turn);
        self.sync_writes(turn);
        turn.send(from, Message::Accepted { number, slot });
    }

    /// Learns that slots up to `chosen` are chosen, but only those accepted under this leader's number: others may hold
    /// a different command.
    fn learn(&mut self, number: Number, chosen: u32, turn: &mut Turn<Server>) {
        for slot in self.applied + 1..=chosen {
            let accepted = self.written.accepted.get(&slot);
            if accepted.is_some_and(|accepted| accepted.number == number || self.is(Mistake::NoticeWithoutNumber)) {
                self.ahead.insert(slot);
            }
        }
        self.apply(turn);
    }

    /// Installs a snapshot that replaces slots compacted at the leader.
    pub(super) fn on_snapshot(&mut self, from: NodeId, number: Number, snapshot: &Snapshot, turn: &mut Turn<Server>) {
        if self.check_promise(from, number, turn) {
            self.follow(Some(from), turn);
            self.install(snapshot, turn);
            self.sync_writes(turn);
        }
    }

    /// Handles a heartbeat, and responds with the missing slots.
    pub(super) fn on_heartbeat(
        &mut self,
        from: NodeId,
        number: Number,
        chosen: u32,
        below: u32,
        round: u32,
        turn: &mut Turn<Server>,
    ) {
        if !self.check_promise(from, number, turn) {
            return;
        }
        self.follow(Some(from), turn);
        self.bound = Some(turn.now().after(self.settings.lease));
        self.learn(number, chosen, turn);
        let has = |slot: u32| self.written.accepted.get(&slot).is_some_and(|accepted| accepted.number == number);
        let lacks = (self.applied + 1..below).filter(|slot| !self.knows(*slot) && !has(*slot));
        let lacks: Vec<u32> = lacks.take(MISSING_MAX).collect();
        // If the list is truncated, the response covers no slot after its last.
        let below = lacks.last().filter(|_| lacks.len() == MISSING_MAX).map_or(below, |last| last + 1);
        self.sync_writes(turn);
        turn.send(from, Message::Following { number, below, lacks, round });
    }
}
