//! The monitor: it replaces a leader that has fallen silent. It cannot tell a dead one from a slow or a cut-off one.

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
    /// Durable before anybody hears of it, so that no term gets two leaders.
    pub(super) term: u32,
    /// During a failover: who has answered, where its log ends, and what its clock said.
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
        monitor.be_patient(turn);
        monitor
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Heartbeat { term, sent } if term == self.term => {
                let since = self.be_patient(turn).then_some(sent);
                turn.send(from, Message::Lease { term, since });
            }
            Message::Position { term, ref term_ends, sent } if term == self.term => {
                self.on_position(from, term_ends.last().copied().unwrap_or_default(), sent, turn);
            }
            _ => {}
        }
    }

    /// The leader has been silent for too long, or the last failover has come to nothing.
    fn fire(&mut self, _silence: &Timer, turn: &mut Turn<Self>) {
        self.term += 1;
        self.candidates = Some(SortedMap::new());
        self.be_patient(turn);
        turn.write(Record::Term { term: self.term, leader: None });
        turn.fsync();
        for server in self.settings.servers() {
            turn.send(server, Message::Poll { term: self.term });
        }
    }

    fn face(&self, _disk: &Disk) -> Face {
        match self.candidates {
            Some(_) => Face::new("Failing over", "切换中", Mood::Waiting),
            None => Face::new("Watching", "监控中", Mood::Idle),
        }
    }
}

impl FailoverMonitor {
    /// Lets its patience run anew. Says whether it still watches.
    fn be_patient(&self, turn: &mut Turn<Self>) -> bool {
        let watches = self.settings.is_watched_at(turn.now().after(self.settings.patience));
        if watches {
            turn.set(Timer::Silence, self.settings.patience);
        } else {
            turn.cancel(Timer::Silence);
        }
        watches
    }

    /// A confirmed write is on two servers. So among all servers but one, one has it.
    fn on_position(&mut self, server: NodeId, end: LogPosition, sent: LocalTime, turn: &mut Turn<Self>) {
        let Some(candidates) = &mut self.candidates else { return };
        candidates.insert(server, (end, sent));
        if candidates.len() < self.settings.followers.into() && self.settings.mistake != Mistake::PromoteQuickest {
            return;
        }
        let furthest = candidates.iter().min_by_key(|(_, (end, _))| Reverse(*end));
        let Some((&leader, &(_, answered))) = furthest else { return };
        self.candidates = None;
        let since = self.be_patient(turn).then_some(answered);
        turn.send(leader, Message::Promote { term: self.term, since });
    }
}
