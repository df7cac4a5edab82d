//! Reads that bypass the log: the leader confirms its leadership, and that it has applied all chosen slots.

use super::super::message::Message;
use super::super::settings::Reads;
use super::leadership::PendingRead;
use super::{Server, ServerState};
use faultline_components::consensus::Request;
use faultline_protocol::prelude::*;

impl Server {
    pub(super) fn read(&mut self, request: Request, turn: &mut Turn<Server>) {
        let is_current = match self.settings.reads {
            Reads::Local => true,
            Reads::Lease => self.is_caught_up() && self.lease().is_some_and(|lease| turn.now() < lease),
            Reads::Majority | Reads::Log => false,
        };
        if is_current {
            return self.respond(request, turn);
        }
        self.broadcast_heartbeat(turn);
        if let ServerState::Leader(leadership) = &mut self.state {
            leadership.reads.push(PendingRead { request, round: leadership.round });
        }
    }

    /// Whether it has applied everything that earlier leaders may have chosen.
    fn is_caught_up(&self) -> bool {
        self.has_promises() && self.leadership().is_some_and(|leadership| self.applied + 1 >= leadership.reports.end())
    }

    /// The lease's expiry at the leader, which is earlier than at the followers.
    pub fn lease(&self) -> Option<LocalTime> {
        let leadership = self.leadership().filter(|_| self.settings.reads == Reads::Lease)?;
        leadership.lease(&self.voters(), self.settings.lease_used())
    }

    /// Serves the reads confirmed by a majority since they arrived.
    pub(super) fn serve_reads(&mut self, turn: &mut Turn<Server>) {
        let voters = self.voters();
        let is_caught_up = self.is_caught_up();
        let ServerState::Leader(leadership) = &mut self.state else { return };
        let confirmed = leadership.confirmed(&voters);
        leadership.forget_rounds(&voters);
        let is_ready = |read: &PendingRead| is_caught_up && read.round <= confirmed;
        let (ready, later): (Vec<PendingRead>, _) = leadership.reads.iter().partition(|read| is_ready(read));
        leadership.reads = later;
        for read in ready {
            self.respond(read.request, turn);
        }
    }

    fn respond(&self, request: Request, turn: &mut Turn<Server>) {
        let Request { client, number } = request;
        turn.send(client, Message::Value { number, value: self.counter.value });
    }
}
