//! The failover monitor. It replaces an unresponsive primary, and cannot tell a crashed one from a slow or partitioned
//! one.

use super::log::{Disk, FIRST_TERM, LogPosition, Record};
use super::message::{Message, Timer};
use super::settings::{Mistake, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::cmp::Reverse;

#[derive(Clone, Serialize)]
pub struct FailoverMonitor {
    #[serde(skip)]
    settings: Settings,
    /// Persisted before it is announced, so that no term gets two primaries.
    pub(super) term: u32,
    /// During a failover: each responding server's log position and clock reading.
    pub(super) candidates: Option<SortedMap<NodeId, (LogPosition, LocalTime)>>,
}

impl Role for FailoverMonitor {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let term = turn.disk().term.map_or(FIRST_TERM, |(term, _)| term);
        let monitor = FailoverMonitor { settings: *settings, term, candidates: None };
        monitor.reset_timeout(turn);
        monitor
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Heartbeat { term, sent } if term == self.term => {
                self.reset_timeout(turn);
                turn.send(from, Message::Lease { term, since: Some(sent) });
            }
            Message::Position { term, ref term_ends, sent } if term == self.term => {
                self.on_position(from, term_ends.last().copied().unwrap_or_default(), sent, turn);
            }
            _ => {}
        }
    }

    /// The primary's heartbeats have stopped, or the last failover attempt has stalled.
    fn fire(&mut self, _timer: &Timer, turn: &mut Turn<Self>) {
        self.term += 1;
        self.candidates = Some(SortedMap::new());
        self.reset_timeout(turn);
        turn.write(Record::Term { term: self.term, leader: None });
        turn.fsync();
        for server in self.settings.servers() {
            turn.send(server, Message::Poll { term: self.term });
        }
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        match self.candidates {
            Some(_) => NodeStatus::new("Failing over", "切换中", StatusKind::Waiting),
            None => NodeStatus::new("Monitoring", "监控中", StatusKind::Idle),
        }
    }
}

impl FailoverMonitor {
    fn reset_timeout(&self, turn: &mut Turn<Self>) {
        turn.set(Timer::Silence, self.settings.failover_after);
    }

    /// A semi-sync write is on two servers, so any set of all servers but one includes it.
    fn on_position(&mut self, server: NodeId, end: LogPosition, sent: LocalTime, turn: &mut Turn<Self>) {
        let Some(candidates) = &mut self.candidates else { return };
        candidates.insert(server, (end, sent));
        if candidates.len() < self.settings.followers.into() && self.settings.mistake != Mistake::PromoteQuickest {
            return;
        }
        let furthest = candidates.iter().min_by_key(|(_, (end, _))| Reverse(*end));
        let Some((&leader, &(_, answered))) = furthest else { return };
        self.candidates = None;
        self.reset_timeout(turn);
        turn.send(leader, Message::Promote { term: self.term, since: Some(answered) });
    }
}
