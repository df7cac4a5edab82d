//! A follower of the committed log, as Canal, Debezium or Facebook's mcsqueal: it changes the cache for the writers.

use super::is_first_start;
use super::message::{Call, Commit, Message, Timer};
use super::settings::Settings;
use super::way::Way;
use faultline_protocol::prelude::*;

/// A real one never gives up; runs must end. With the default time-out these outlast the default ttl.
const ATTEMPTS_MAX: u8 = 10;

/// The process that reads the log.
#[derive(Clone, Serialize)]
pub struct Follower {
    #[serde(skip)]
    pub(super) settings: Settings,
    cache: NodeId,
    /// The last entry, until the cache has replied to it. It stands for all before.
    pub(super) pending: Option<Commit>,
    attempt: u8,
}

impl Follower {
    fn tell_cache(&mut self, turn: &mut Turn<Follower>) {
        let Some(Commit { row, position }) = self.pending.filter(|_| self.attempt < ATTEMPTS_MAX) else { return };
        let call = Call::from(position);
        let sets = self.settings.way == Way::LogSet;
        turn.send(self.cache, if sets { Message::Set { row, call } } else { Message::Delete { call } });
        if let Some(patience) = self.settings.patience(self.attempt) {
            turn.set(Timer::Timeout, patience);
        }
        self.attempt += 1;
    }
}

impl Role for Follower {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Follower>) -> Follower {
        if !is_first_start(turn) {
            turn.send_connected(settings.source_of(turn.me()), Message::Follow);
        }
        Follower { settings: *settings, cache: settings.cache(), pending: None, attempt: 0 }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Follower>) {
        match *message {
            Message::Logged { row, position } if self.pending.is_none_or(|last| last.position <= position) => {
                (self.pending, self.attempt) = (Some(Commit { row, position }), 0);
                self.tell_cache(turn);
            }
            Message::Deleted { call } | Message::Stored { call } | Message::Refused { call }
                if self.pending.is_some_and(|last| Call::from(last.position) == call) =>
            {
                self.pending = None;
                turn.cancel(Timer::Timeout);
            }
            Message::Switch => self.cache = from,
            _ => {}
        }
    }

    fn fire(&mut self, _timeout: &Timer, turn: &mut Turn<Follower>) {
        self.tell_cache(turn);
    }

    fn face(&self, _disk: &Diskless) -> Face {
        match self.pending {
            Some(_) => Face::new("Applying", "处理日志", Mood::Busy),
            None => Face::new("Following", "订阅中", Mood::Idle),
        }
    }
}
