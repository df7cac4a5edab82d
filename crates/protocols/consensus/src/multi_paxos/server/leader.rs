//! The leader: phase 1 for all slots, then phase 2 for each.

use super::super::log::{Command, Proposal, Record, Reports, Snapshot};
use super::super::message::{Message, Timer};
use super::super::settings::Mistake;
use super::{Candidacy, Leadership, Server, ServerState};
use faultline_components::consensus::voters::set;
use faultline_components::consensus::{Number, Tally};
use faultline_protocol::prelude::*;

impl Server {
    /// Starts phase 1 with a number above any seen, which is persisted before Prepare is sent.
    pub(super) fn prepare(&mut self, turn: &mut Turn<Server>) {
        let me = turn.me();
        if self.has_granted_lease(turn.now()) || !self.has_vote(me) {
            return self.reset_election_timeout(turn);
        }
        self.follow(None, turn);
        self.round += 1;
        let number = Number { round: self.round, proposer: me.0 };
        self.write(Record::Promised { number }, turn);
        turn.fsync();
        let candidacy = self.candidacy(number, me);
        if self.is(Mistake::NothingPrepared) {
            return self.become_leader(candidacy, turn);
        }
        self.state = ServerState::Candidate(candidacy);
        let first = self.applied + 1;
        self.others(me).for_each(|server| turn.send(server, Message::Prepare { number, first }));
    }

    /// A candidacy with only its own promise.
    fn candidacy(&self, number: Number, me: NodeId) -> Candidacy {
        let mut reports = Reports::default();
        self.report(self.applied + 1).into_iter().for_each(|(slot, proposal)| reports.add(slot, proposal));
        Candidacy { number, promised: set(me), reports }
    }

    /// A mistake: resumes leadership under its old number after a restart, skipping phase 1.
    pub(super) fn resume_leadership(&mut self, number: Number, turn: &mut Turn<Server>) {
        let candidacy = self.candidacy(number, turn.me());
        self.become_leader(candidacy, turn);
    }

    /// Handles a Promise. Late ones matter too, because the configuration may change.
    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        number: Number,
        snapshot: Option<&Snapshot>,
        accepted: &[(u32, Proposal)],
        turn: &mut Turn<Server>,
    ) {
        let uses_reports = !self.is(Mistake::OwnReportOnly) && !self.is(Mistake::ReportsIgnored);
        let (own, promised, reports) = match &mut self.state {
            ServerState::Candidate(candidacy) => (candidacy.number, &mut candidacy.promised, &mut candidacy.reports),
            ServerState::Leader(leadership) => (leadership.number, &mut leadership.promised, &mut leadership.reports),
            ServerState::Follower => return,
        };
        if own != number {
            return;
        }
        *promised |= set(from);
        accepted.iter().filter(|_| uses_reports).for_each(|(slot, proposal)| reports.add(*slot, *proposal));
        if let Some(snapshot) = snapshot {
            self.install(snapshot, turn);
        }
        match &self.state {
            ServerState::Candidate(candidacy) if self.voters().tally(candidacy.promised, 0) == Tally::Won => {
                let candidacy = candidacy.clone();
                self.become_leader(candidacy, turn);
            }
            _ => self.fill_slots(turn),
        }
    }

    /// Handles a rejection: steps down and backs off.
    pub(super) fn on_reject(&mut self, promised: Number, turn: &mut Turn<Server>) {
        self.round = self.round.max(promised.round);
        let own = match &self.state {
            ServerState::Follower => return,
            ServerState::Candidate(candidacy) => candidacy.number,
            ServerState::Leader(leadership) => leadership.number,
        };
        if own < promised {
            self.follow(None, turn);
        }
    }

    /// Becomes leader, re-proposes what may be chosen, and fills gaps.
    fn become_leader(&mut self, mut candidacy: Candidacy, turn: &mut Turn<Server>) {
        if self.is(Mistake::ReportsIgnored) {
            candidacy.reports = Reports::default();
        }
        self.state = ServerState::Leader(Leadership::new(candidacy, self.applied + 1));
        self.leader = Some(turn.me());
        turn.cancel(Timer::Election);
        self.on_heartbeat_timer(turn);
        self.fill_slots(turn);
    }

    /// Whether majorities of the current and the next configuration have promised.
    pub(super) fn has_promises(&self) -> bool {
        let skipped_phase_1 = self.is(Mistake::NothingPrepared) || self.is(Mistake::OldNumberKept);
        let promised = self.leadership().map_or(0, |leadership| leadership.promised);
        skipped_phase_1 || self.voters().tally(promised, 0) == Tally::Won
    }

    /// Queues a command for the next available slot.
    pub(super) fn enqueue(&mut self, command: Command, turn: &mut Turn<Server>) {
        if let ServerState::Leader(leadership) = &mut self.state {
            leadership.queue.push_back(command);
            self.fill_slots(turn);
        }
    }

    /// Proposes reported commands, then new ones, within the window and only in slots whose voters have promised.
    pub(super) fn fill_slots(&mut self, turn: &mut Turn<Server>) {
        if let ServerState::Leader(leadership) = &mut self.state {
            // As a follower it may have learned slots beyond a gap.
            leadership.next = leadership.next.max(self.applied + 1);
        }
        let new_first = self.is(Mistake::NewCommandsFirst);
        let before = self.next();
        while self.may_propose() {
            let ServerState::Leader(leadership) = &mut self.state else { break };
            let slot = leadership.next;
            let reported = leadership.reports.command(slot).filter(|_| !new_first || leadership.queue.is_empty());
            let Some(command) = reported.or_else(|| leadership.queue.pop_front()) else { break };
            if let (None, Command::Add(request) | Command::Read(request)) = (reported, command) {
                self.waiting.push((slot, request));
            }
            self.propose(command, turn);
        }
        if self.next() > before {
            turn.fsync();
        }
    }

    /// Whether it may propose in the next free slot.
    fn may_propose(&self) -> bool {
        let Some(leadership) = self.leadership() else { return false };
        let in_current_configuration = self.groups.next_change(self.applied).is_none_or(|from| leadership.next < from);
        leadership.next <= self.applied + self.settings.window && (in_current_configuration || self.has_promises())
    }

    /// Proposes in the next free slot, replicating in parallel with its own write.
    fn propose(&mut self, command: Command, turn: &mut Turn<Server>) {
        let ServerState::Leader(leadership) = &mut self.state else { return };
        let number = leadership.number;
        let slot = leadership.next;
        let chosen = self.applied;
        leadership.next += 1;
        leadership.open.insert(slot, 0);
        self.write(Record::Proposal { slot, proposal: Proposal { number, command } }, turn);
        let accept = Message::Accept { number, slot, command, chosen };
        self.others(turn.me()).for_each(|server| turn.send(server, accept.clone()));
    }

    /// Its own acceptances count once they are durable.
    pub(super) fn count_own_acceptances(&mut self, turn: &mut Turn<Server>) {
        let me = turn.me();
        let disk = turn.disk();
        let ServerState::Leader(leadership) = &mut self.state else { return };
        let is_durable = |slot: &u32| disk.accepted.get(slot).is_some_and(|own| own.number == leadership.number);
        let own: Vec<u32> = leadership.open.keys().copied().filter(is_durable).collect();
        for slot in own {
            leadership.accepted(slot, me);
        }
        self.mark_chosen(turn);
    }

    pub(super) fn on_accepted(&mut self, from: NodeId, number: Number, slot: u32, turn: &mut Turn<Server>) {
        if let ServerState::Leader(leadership) = &mut self.state
            && leadership.number == number
        {
            leadership.accepted(slot, from);
            self.mark_chosen(turn);
        }
    }

    /// A command is chosen once a majority has accepted it under one number.
    fn mark_chosen(&mut self, turn: &mut Turn<Server>) {
        let ServerState::Leader(leadership) = &self.state else { return };
        for slot in leadership.chosen(&self.groups) {
            self.ahead.insert(slot);
        }
        self.apply(turn);
        self.serve_reads(turn);
        self.fill_slots(turn);
    }

    /// Sends a heartbeat and schedules the next.
    pub(super) fn on_heartbeat_timer(&mut self, turn: &mut Turn<Server>) {
        if let ServerState::Leader(leadership) = &mut self.state {
            leadership.record_heartbeat();
            turn.set(Timer::Heartbeat, self.settings.heartbeat_interval);
            self.broadcast_heartbeat(turn);
            self.finish_change(turn);
        }
    }

    /// Starts a heartbeat round.
    pub(super) fn broadcast_heartbeat(&mut self, turn: &mut Turn<Server>) {
        let chosen = self.applied;
        let ServerState::Leader(leadership) = &mut self.state else { return };
        let number = leadership.number;
        let below = leadership.below();
        let round = leadership.broadcast_round(turn.me(), turn.now());
        let heartbeat = Message::Heartbeat { number, chosen, below, round };
        self.others(turn.me()).for_each(|server| turn.send(server, heartbeat.clone()));
    }

    /// Handles a heartbeat response: resends the missing slots, and counts the others as accepted.
    pub(super) fn on_heartbeat_ack(
        &mut self,
        from: NodeId,
        number: Number,
        below: u32,
        lacks: &[u32],
        round: u32,
        turn: &mut Turn<Server>,
    ) {
        let chosen = self.applied;
        let ServerState::Leader(leadership) = &mut self.state else { return };
        if leadership.number != number {
            return;
        }
        leadership.answered(round, from);
        let has = |slot: &u32| *slot < below && !lacks.contains(slot);
        let accepted: Vec<u32> = leadership.open.keys().copied().filter(has).collect();
        for slot in accepted {
            leadership.accepted(slot, from);
        }
        let snapshot = &self.written.snapshot;
        if lacks.first().is_some_and(|first| *first <= snapshot.slots) {
            turn.send(from, Message::Snapshot { number, snapshot: snapshot.clone() });
        }
        for slot in lacks {
            if let Some(Proposal { command, .. }) = self.written.accepted.get(slot).copied() {
                turn.send(from, Message::Accept { number, slot: *slot, command, chosen });
            }
        }
        self.mark_chosen(turn);
    }
}
