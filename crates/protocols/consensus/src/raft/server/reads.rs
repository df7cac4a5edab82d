//! Read-only queries that bypass the log (dissertation §6.4): ReadIndex, lease reads and follower reads.

use super::super::message::Message;
use super::super::settings::{Mistake, Reads};
use super::leadership::PendingRead;
use super::{RaftState, Server};
use faultline_components::consensus::Request;
use faultline_protocol::prelude::*;

impl Server {
    /// Handles a read at the leader, on behalf of `follower` if there is one.
    pub(super) fn read(&mut self, request: Request, follower: Option<NodeId>, turn: &mut Turn<Server>) {
        let can_serve = match self.settings.reads {
            Reads::Local => true,
            Reads::Lease => self.has_committed_in_term() && self.lease().is_some_and(|lease| turn.now() < lease),
            Reads::ReadIndex | Reads::Log => false,
        };
        if can_serve {
            if let Some(follower) = follower {
                // Otherwise the follower would only learn commitIndex from the next heartbeat.
                self.send_append(follower, turn);
            }
            return self.complete_read(request, follower, self.commit, turn);
        }
        self.broadcast_heartbeat(turn);
        let index = self.has_committed_in_term().then_some(self.commit);
        if let RaftState::Leader(leadership) = &mut self.state {
            let round = leadership.round();
            leadership.reads.push(PendingRead { request, follower, round, index });
        }
        self.serve_leader_reads(turn);
    }

    /// A leader's commitIndex covers all earlier terms only once it has committed an entry in its own.
    pub(super) fn has_committed_in_term(&self) -> bool {
        let is_own = self.written.log.id_at(self.commit).is_some_and(|id| id.term == self.term());
        is_own || self.has_mistake(Mistake::ReadsTooEarly)
    }

    /// Serves the reads whose heartbeat round a quorum has confirmed.
    pub(super) fn serve_leader_reads(&mut self, turn: &mut Turn<Server>) {
        let voters = self.voters();
        let commit = self.commit;
        let applied = self.applied;
        let has_read_index = self.has_committed_in_term();
        let RaftState::Leader(leadership) = &mut self.state else { return };
        let confirmed = leadership.confirmed(&voters);
        leadership.forget_rounds(&voters);
        for read in leadership.reads.iter_mut().filter(|read| read.index.is_none() && has_read_index) {
            read.index = Some(commit);
        }
        let is_ready = |read: &PendingRead| read.round <= confirmed && read.index.is_some_and(|index| index <= applied);
        let (ready, pending): (Vec<PendingRead>, _) = leadership.reads.iter().partition(|read| is_ready(read));
        leadership.reads = pending;
        for PendingRead { request, follower, index, .. } in ready {
            self.complete_read(request, follower, index.unwrap_or(commit), turn);
        }
    }

    /// Responds to the client, or sends the read index to the follower.
    fn complete_read(&self, request: Request, follower: Option<NodeId>, index: u32, turn: &mut Turn<Server>) {
        match follower {
            Some(follower) => turn.send(follower, Message::Index { term: self.term(), request, index }),
            None => self.respond_to_read(request, turn),
        }
    }

    /// Returns whether this server handles the read as a follower.
    pub(super) fn read_as_follower(&self, request: Request, turn: &mut Turn<Server>) -> bool {
        if self.settings.reads_at == 0 || self.leadership().is_some() {
            return false;
        }
        match (self.settings.reads, self.leader) {
            (Reads::Local, _) => self.respond_to_read(request, turn),
            (Reads::ReadIndex | Reads::Lease, Some(leader)) => {
                self.sync_if_dirty(turn);
                turn.send(leader, Message::AskIndex { term: self.term(), request });
            }
            (Reads::Log, _) | (_, None) => return false,
        }
        true
    }

    /// A read index stays valid even if the leader has changed since.
    pub(super) fn on_read_index_response(&mut self, request: Request, index: u32, turn: &mut Turn<Server>) {
        self.reads.push((request, index));
        self.serve_follower_reads(turn);
    }

    /// Serves the follower reads whose read index has been applied.
    pub(super) fn serve_follower_reads(&mut self, turn: &mut Turn<Server>) {
        let (ready, pending): (Vec<_>, _) = self.reads.iter().partition(|(_, index)| *index <= self.applied);
        self.reads = pending;
        for (request, _) in ready {
            self.respond_to_read(request, turn);
        }
    }

    fn respond_to_read(&self, request: Request, turn: &mut Turn<Server>) {
        let Request { client, number } = request;
        turn.send(client, Message::Value { number, value: self.counter.value });
    }
}
