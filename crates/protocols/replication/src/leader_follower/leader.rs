//! The primary role: appending, log shipping, commit and acknowledgement.

use super::log::{LogPosition, Record, Write};
use super::message::{ClientMessage, Message, Request, Session, Timer};
use super::routing::respond;
use super::server::{Server, ServerState};
use super::settings::{Failover, Mistake, SyncMode};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

#[derive(Clone, Serialize)]
pub(super) struct PrimaryState {
    /// The end of the log at promotion. The primary serves no requests until it has applied that far.
    pub inherited: u32,
    /// The last index sent to each connected replica.
    pub shipped: SortedMap<NodeId, u32>,
    /// The highest index that any replica has acknowledged.
    pub acked: u32,
    /// Whether semi-sync has timed out. The primary stays asynchronous until a replica catches up.
    pub is_degraded: bool,
    /// Unacknowledged writes, each with its log index.
    pub writers: Vec<(u32, Request)>,
    /// While a write waits for the semi-sync timeout: when its client gives up, by log index.
    deadlines: SortedMap<u32, LocalTime>,
    pub lease_ends: LocalTime,
    pub next_is_large: bool,
}

impl PrimaryState {
    pub fn has_lease(&self, now: LocalTime) -> bool {
        now < self.lease_ends
    }
}

impl Server {
    pub(super) fn become_leader(&mut self, lease_begins: LocalTime, turn: &mut Turn<Self>) {
        self.state = ServerState::Leads(PrimaryState {
            inherited: self.log.end(),
            shipped: SortedMap::new(),
            acked: 0,
            is_degraded: false,
            writers: Vec::new(),
            deadlines: SortedMap::new(),
            lease_ends: lease_begins.after(self.settings.lease()),
            next_is_large: false,
        });
        self.schedule_apply(turn);
    }

    pub(super) fn on_promote(&mut self, lease_begins: LocalTime, turn: &mut Turn<Self>) {
        if self.leads() {
            return;
        }
        self.become_leader(lease_begins, turn);
        turn.cancel(Timer::Reconnect);
        self.schedule_heartbeat(turn);
        self.save_term(Some(turn.me()), turn);
        self.connect(turn);
    }

    /// Pending writes get an error: their outcome is unknown, since the next primary may or may not have them.
    pub(super) fn step_down(&mut self, turn: &mut Turn<Self>) {
        let ServerState::Leads(primary) = &self.state else { return };
        turn.cancel(Timer::Heartbeat);
        for &(index, request) in &primary.writers {
            turn.cancel(Timer::WaitLimit { index });
            respond(request, ClientMessage::Error { number: request.number }, turn);
        }
    }

    /// Whether this is a primary whose lease has expired, so that it must assume it was replaced.
    pub(super) fn is_fenced(&self, now: LocalTime) -> bool {
        let has_no_lease = matches!(&self.state, ServerState::Leads(primary) if !primary.has_lease(now));
        self.settings.failover == Failover::Fenced && has_no_lease
    }

    pub(super) fn accept(&mut self, value: u32, request: Request, turn: &mut Turn<Self>) {
        let ServerState::Leads(primary) = &mut self.state else { return };
        let write = Write { term: self.term, value, is_large: std::mem::take(&mut primary.next_is_large) };
        self.log.0.push(write);
        let index = self.log.end();
        primary.writers.push((index, request));
        if self.settings.falls_back() && !primary.is_degraded {
            primary.deadlines.insert(index, turn.now().after(self.settings.timeout));
            turn.set(Timer::WaitLimit { index }, self.settings.wait_limit);
        }
        turn.write(Record::Entry { index, write });
        turn.fsync();
    }

    /// Ships only durable entries, so that no replica is ever ahead of its primary.
    pub(super) fn ship(&mut self, turn: &mut Turn<Self>) {
        let (ServerState::Leads(primary), end) = (&self.state, self.durable(turn)) else { return };
        let behind = primary.shipped.iter().filter(|(_, shipped)| **shipped < end);
        for (replica, shipped) in behind.map(|(replica, shipped)| (*replica, *shipped)).collect::<Vec<_>>() {
            self.send_log(replica, shipped, turn);
        }
    }

    pub(super) fn on_subscribe(&mut self, replica: NodeId, term_ends: &[LogPosition], turn: &mut Turn<Self>) {
        self.send_log(replica, self.log.shared_with(term_ends), turn);
        self.commit(turn);
    }

    fn send_log(&mut self, replica: NodeId, after: u32, turn: &mut Turn<Self>) {
        let end = self.durable(turn);
        let ServerState::Leads(primary) = &mut self.state else { return };
        primary.shipped.insert(replica, end);
        if self.settings.mistake == Mistake::DoneOnSend {
            primary.acked = end;
        }
        let writes = self.log.between(after, end).to_vec();
        let after = self.log.position(after);
        turn.send_connected(replica, Message::Log { end, term: self.term, after, writes });
    }

    pub(super) fn on_ack(&mut self, index: u32, turn: &mut Turn<Self>) {
        let ServerState::Leads(primary) = &mut self.state else { return };
        primary.acked = primary.acked.max(index);
        primary.is_degraded &= primary.acked < self.log.end();
        self.commit(turn);
    }

    pub(super) fn on_ack_timeout(&mut self, turn: &mut Turn<Self>) {
        let ServerState::Leads(primary) = &mut self.state else { return };
        primary.is_degraded = true;
        self.commit(turn);
    }

    /// Commits and acknowledges as many writes as the replication mode allows.
    pub(super) fn commit(&mut self, turn: &mut Turn<Self>) {
        let durable = self.durable(turn);
        let is_fenced = self.is_fenced(turn.now());
        let ServerState::Leads(primary) = &mut self.state else { return };
        if self.applied < primary.inherited {
            return;
        }
        let is_async = (self.settings.strategy == SyncMode::Asynchronous || primary.is_degraded) && !is_fenced;
        let done = if is_async { durable } else { primary.acked };
        for (index, request) in primary.writers.extract_if(.., |(index, _)| *index <= done) {
            turn.cancel(Timer::WaitLimit { index });
            // A client that has timed out by the fallback has closed its connection.
            if primary.deadlines.remove(&index).is_some_and(|deadline| is_async && deadline <= turn.now()) {
                continue;
            }
            let session =
                Session { position: self.log.position(index), last_write: Some(turn.wall()), first_read_at: None };
            respond(request, ClientMessage::Done { number: request.number, session }, turn);
        }
        let visible = if self.settings.strategy == SyncMode::AfterCommit { durable } else { done };
        if visible > self.applied {
            self.set_applied(visible);
            self.wake_reads(turn);
        }
    }

    pub(super) fn send_heartbeat(&self, turn: &mut Turn<Self>) {
        if self.leads() && self.settings.has_monitor() {
            turn.send(self.settings.monitor(), Message::Heartbeat { term: self.term, sent: turn.now() });
            self.schedule_heartbeat(turn);
        }
    }

    pub(super) fn schedule_heartbeat(&self, turn: &mut Turn<Self>) {
        if self.settings.has_monitor() {
            turn.set(Timer::Heartbeat, self.settings.heartbeat_interval());
        }
    }

    /// The lease starts when the heartbeat was sent and the monitor's timeout when it arrived, so the lease expires
    /// first.
    pub(super) fn on_lease(&mut self, since: LocalTime, turn: &mut Turn<Self>) {
        let ServerState::Leads(primary) = &mut self.state else { return };
        primary.lease_ends = primary.lease_ends.max(since.after(self.settings.lease()));
        self.commit(turn);
    }
}
