//! Leader election (§5.2, §5.4.1), with PreVote, leader stickiness and leadership transfer from the dissertation.

use super::super::log::{Command, EntryId, Record};
use super::super::message::{Message, Timer};
use super::super::settings::{Mistake, PreVote};
use super::{Leadership, RaftState, Server};
use faultline_components::consensus::Tally;
use faultline_components::consensus::voters::set;
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

/// The election restriction: whether the candidate's log is at least as up to date as the voter's.
pub fn is_up_to_date(candidate: EntryId, own: EntryId, mistake: Mistake) -> bool {
    match mistake {
        Mistake::LogsNotCompared => true,
        Mistake::LengthOnly => candidate.index >= own.index,
        Mistake::LastTermOnly => candidate.term >= own.term,
        Mistake::StrictlyNewer => candidate > own,
        _ => candidate >= own,
    }
}

impl Server {
    /// The timeout is randomized to make split votes rare.
    pub(super) fn reset_election_timer(&self, turn: &mut Turn<Server>) {
        let spread = self.settings.spread.as_micros();
        let random = turn.draw("election", &[u64::from(turn.me().0), turn.now().as_micros()]);
        let jitter = faultline_sim::random::one_of(random, spread + 1);
        turn.set(Timer::Election, Span::micros(self.settings.election.as_micros() + jitter));
    }

    /// Whether it is the leader, or has heard from one within the minimum election timeout.
    fn has_recent_leader(&self, now: LocalTime) -> bool {
        let has_heard = |heard: LocalTime| now.since(heard) < self.settings.election;
        self.leadership().is_some() || (self.leader.is_some() && self.heard.is_some_and(has_heard))
    }

    /// Leader stickiness: a vote request is ignored, term included, unless it is part of a leadership transfer.
    pub(super) fn ignores_vote_request(&self, message: &Message, turn: &Turn<Server>) -> bool {
        let is_disruptive = matches!(message, Message::PreVote { .. } | Message::RequestVote { by_request: false, .. });
        is_disruptive && self.settings.ignores_votes && self.has_recent_leader(turn.now())
    }

    pub(super) fn on_election_timeout(&mut self, turn: &mut Turn<Server>) {
        if !self.has_vote(turn.me()) {
            self.leader = None;
            return;
        }
        if self.settings.pre_vote == PreVote::Off {
            return self.start_election(false, turn);
        }
        self.become_follower(None, turn);
        self.state = RaftState::PreCandidate { votes: set(turn.me()) };
        self.reset_election_timer(turn);
        self.sync_if_dirty(turn);
        let term = self.term() + 1;
        let last = self.written.log.last();
        self.peers(turn.me()).for_each(|server| turn.send(server, Message::PreVote { term, last }));
        self.count_pre_votes(turn);
    }

    /// Increments currentTerm, persists a vote for itself, and sends RequestVote.
    pub(super) fn start_election(&mut self, is_transfer: bool, turn: &mut Turn<Server>) {
        let me = turn.me();
        let term = self.term() + 1;
        self.become_follower(None, turn);
        self.write(Record::Term { term, vote: Some(me) }, turn);
        self.state = RaftState::Candidate { votes: set(me), refused: 0 };
        self.reset_election_timer(turn);
        turn.fsync();
        let last = self.written.log.last();
        self.peers(me)
            .for_each(|server| turn.send(server, Message::RequestVote { term, last, by_request: is_transfer }));
        self.count_votes(turn);
    }

    /// Whether a log that ends at `last` passes the election restriction.
    pub fn would_vote(&self, last: EntryId) -> bool {
        is_up_to_date(last, self.written.log.last(), self.settings.mistake)
    }

    pub(super) fn on_pre_vote(&mut self, from: NodeId, term: u32, last: EntryId, turn: &mut Turn<Server>) {
        if term < self.term() && self.has_mistake(Mistake::OldPreVotesDropped) {
            return;
        }
        let may_vote = self.settings.pre_vote == PreVote::LogsOnly || !self.has_recent_leader(turn.now());
        let granted = term > self.term() && may_vote && self.would_vote(last);
        self.sync_if_dirty(turn);
        // A rejection carries currentTerm, so that a sender with a stale term catches up.
        turn.send(from, Message::PreVoted { term: if granted { term } else { self.term() }, granted });
    }

    pub(super) fn on_pre_vote_response(&mut self, from: NodeId, term: u32, granted: bool, turn: &mut Turn<Server>) {
        let counts = granted && term == self.term() + 1;
        if let RaftState::PreCandidate { votes } = &mut self.state
            && counts
        {
            *votes |= set(from);
            self.count_pre_votes(turn);
        }
    }

    fn count_pre_votes(&mut self, turn: &mut Turn<Server>) {
        if let RaftState::PreCandidate { votes } = self.state
            && self.voters().tally(votes, 0) == Tally::Won
        {
            self.start_election(false, turn);
        }
    }

    /// The RequestVote receiver: at most one vote per term, persisted before the response.
    pub(super) fn on_request_vote(&mut self, from: NodeId, term: u32, last: EntryId, turn: &mut Turn<Server>) {
        let may_vote = self.written.vote.is_none_or(|other| other == from) || self.has_mistake(Mistake::VotesTwice);
        let granted = term == self.term() && may_vote && self.would_vote(last);
        if granted {
            self.reset_election_timer(turn);
        }
        let response = Message::Voted { term: self.term(), granted };
        if granted && self.written.vote != Some(from) {
            self.write(Record::Term { term, vote: Some(from) }, turn);
        }
        if self.has_mistake(Mistake::VoteNotOnDisk) {
            turn.send(from, response);
            return self.sync_if_dirty(turn);
        }
        self.sync_if_dirty(turn);
        turn.send(from, response);
    }

    pub(super) fn on_request_vote_response(&mut self, from: NodeId, term: u32, granted: bool, turn: &mut Turn<Server>) {
        let is_current = term == self.term() || self.has_mistake(Mistake::OldVotesCounted);
        if let RaftState::Candidate { votes, refused } = &mut self.state
            && is_current
        {
            *(if granted { votes } else { refused }) |= set(from);
            self.count_votes(turn);
        }
    }

    fn count_votes(&mut self, turn: &mut Turn<Server>) {
        let RaftState::Candidate { votes, refused } = self.state else { return };
        match self.voters().tally(votes, refused) {
            Tally::Won => self.become_leader(votes, turn),
            Tally::Lost => self.become_follower(None, turn),
            Tally::Pending => {}
        }
    }

    fn become_leader(&mut self, votes: NodeSet, turn: &mut Turn<Server>) {
        let me = turn.me();
        let mut leadership = Leadership::new(me, votes);
        leadership.add_followers(self.peers(me), self.written.log.last().index, turn.now());
        self.state = RaftState::Leader(leadership);
        self.leader = Some(me);
        turn.cancel(Timer::Election);
        turn.set(Timer::Heartbeat, self.settings.heartbeat_interval);
        if self.settings.no_op {
            _ = self.propose(Command::Nothing, turn);
        } else {
            self.broadcast_heartbeat(turn);
        }
    }

    /// Starts a leadership transfer to server `to`, or cancels one if `to` is the leader. Returns whether anything
    /// changed.
    pub(super) fn transfer_leadership(&mut self, to: u32, turn: &mut Turn<Server>) -> bool {
        let successor = self.peers(turn.me()).find(|server| u32::from(server.0) == to && self.has_vote(*server));
        let RaftState::Leader(leadership) = &mut self.state else { return false };
        if to == u32::from(turn.me().0) {
            turn.cancel(Timer::HandOver);
            return leadership.successor.take().is_some();
        }
        let Some(successor) = successor.filter(|_| successor != leadership.successor) else { return false };
        leadership.successor = Some(successor);
        leadership.has_handed_over = true;
        turn.set(Timer::HandOver, self.settings.election);
        if !self.send_timeout_now_if_ready(turn) {
            self.send_append(successor, turn);
        }
        true
    }

    /// Sends TimeoutNow if the target's log is up to date, and returns whether it did.
    pub(super) fn send_timeout_now_if_ready(&self, turn: &mut Turn<Server>) -> bool {
        let term = self.term();
        let last = self.written.log.last().index;
        let successor = self.leadership().and_then(|leadership| {
            let successor = leadership.successor?;
            let follower = leadership.followers.get(&successor)?;
            (follower.progress.matched == last).then_some(successor)
        });
        if let Some(successor) = successor {
            turn.send(successor, Message::TimeoutNow { term });
        }
        successor.is_some()
    }

    /// The leader accepts requests again. Its lease stays revoked, because TimeoutNow may still be in flight.
    pub(super) fn abort_transfer(&mut self) {
        let trusts_lease = self.has_mistake(Mistake::LeaseAfterHandOver);
        if let RaftState::Leader(leadership) = &mut self.state {
            leadership.successor = None;
            leadership.has_handed_over &= !trusts_lease;
        }
    }
}
