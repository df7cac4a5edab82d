//! The replica role: receiving, acknowledging and applying the primary's log.

use super::log::{LogPosition, Record, Write};
use super::message::{Message, Timer};
use super::server::{Server, ServerState};
use super::settings::{Mistake, SyncMode};
use faultline_protocol::prelude::*;

/// How many times longer a large transaction takes to apply.
const LARGE_FACTOR: u64 = 1_000;

#[derive(Clone, Serialize)]
pub(super) struct ReplicaState {
    /// `None` during a failover.
    pub leader: Option<NodeId>,
    /// Whether its log is known to be a prefix of the primary's.
    pub is_streaming: bool,
    /// The highest index acknowledged since the last subscription.
    acked: u32,
}

impl ReplicaState {
    pub fn of(leader: Option<NodeId>) -> ReplicaState {
        ReplicaState { leader, is_streaming: false, acked: 0 }
    }

    /// Whether a broken connection to `peer` may have been the one to the primary.
    pub fn may_be_primary(&self, peer: NodeId) -> bool {
        !self.is_streaming || self.leader == Some(peer)
    }
}

impl Server {
    pub(super) fn on_follow(&mut self, leader: NodeId, term: u32, turn: &mut Turn<Self>) {
        self.enter_term(term, Some(leader), turn);
        self.subscribe(leader, turn);
    }

    pub(super) fn subscribe(&mut self, leader: NodeId, turn: &mut Turn<Self>) {
        if let ServerState::Follows(replica) = &mut self.state {
            replica.is_streaming = false;
            replica.acked = 0;
        }
        turn.send_connected(leader, Message::Subscribe { term: self.term, term_ends: self.log.term_ends() });
    }

    /// `writes` reach the end of the primary's log, so any other local entry past `after` has diverged.
    pub(super) fn on_log(&mut self, leader: NodeId, after: LogPosition, writes: &[Write], turn: &mut Turn<Self>) {
        if !self.log.reaches(after) {
            return self.subscribe(leader, turn);
        }
        let own = self.log.between(after.index, self.log.end());
        let known = own.iter().zip(writes).take_while(|(own, sent)| own == sent).count();
        let has_diverged = known < own.len();
        if self.leads() || (has_diverged && !self.settings.rewinds) {
            return;
        }
        if let ServerState::Follows(replica) = &mut self.state {
            replica.leader = Some(leader);
            replica.is_streaming = true;
        }
        turn.cancel(Timer::Reconnect);
        if has_diverged {
            self.rewind(after.index + known as u32, turn);
        }
        for &write in &writes[known..] {
            self.log.0.push(write);
            turn.write(Record::Entry { index: self.log.end(), write });
        }
        self.acknowledge(turn);
        self.schedule_apply(turn);
        if has_diverged || known < writes.len() {
            turn.fsync();
        }
    }

    fn rewind(&mut self, index: u32, turn: &mut Turn<Self>) {
        for index in index + 1..=self.scheduled {
            turn.cancel(Timer::Apply { index });
        }
        self.log.0.truncate(index as usize);
        self.scheduled = self.scheduled.min(index);
        self.set_applied(self.applied.min(index));
        turn.write(Record::Rewind { index });
    }

    /// Sends the ACK that the replication mode requires, if the position has advanced.
    pub(super) fn acknowledge(&mut self, turn: &mut Turn<Self>) {
        // MySQL waits for the fsync only with `sync_relay_log=1`; its default behaves like this mistake.
        let acks_early = self.settings.mistake == Mistake::ReceivedBeforeFsync;
        let term = self.term;
        let received = if acks_early { self.log.end() } else { self.durable(turn) };
        let ServerState::Follows(ReplicaState { leader: Some(leader), is_streaming: true, acked }) = &mut self.state
        else {
            return;
        };
        let (index, message) = match self.settings.strategy {
            SyncMode::Asynchronous => return,
            SyncMode::AfterSync | SyncMode::AfterCommit => (received, Message::Received { index: received, term }),
            SyncMode::Applied => (self.applied, Message::Applied { index: self.applied, term }),
        };
        if index > *acked {
            *acked = index;
            turn.send_connected(*leader, message);
        }
    }

    /// Schedules each durable entry after the previous one and after the server's queued work.
    pub(super) fn schedule_apply(&mut self, turn: &mut Turn<Self>) {
        let last = match &self.state {
            ServerState::Leads(primary) => primary.inherited,
            ServerState::Follows(replica) if replica.is_streaming => self.durable(turn),
            ServerState::Follows(_) => return,
        };
        let now = turn.now();
        for index in self.scheduled.max(self.applied) + 1..=last {
            let is_large = self.log.get(index).is_some_and(|write| write.is_large);
            let begins =
                if self.settings.mistake == Mistake::UnorderedApply { now } else { self.applying_until.max(now) };
            let ends = begins.after(self.settings.apply.times(if is_large { LARGE_FACTOR } else { 1 }));
            self.scheduled = index;
            self.applying_until = ends.max(self.enqueue_work(now));
            turn.set(Timer::Apply { index }, self.applying_until.since(now));
        }
    }

    pub(super) fn apply(&mut self, index: u32, turn: &mut Turn<Self>) {
        if turn.now() < self.locked_until {
            return turn.set(Timer::Apply { index }, self.locked_until.since(turn.now()));
        }
        if index > self.applied {
            self.set_applied(index);
        } else if self.settings.mistake == Mistake::UnorderedApply {
            self.value = self.log.get(index).map(|write| write.value);
        }
        self.acknowledge(turn);
        self.wake_reads(turn);
    }
}
