//! The CDC consumer, like Canal, Debezium or Facebook's mcsqueal: it tails the commit log and updates the cache.

use super::is_first_start;
use super::message::{Call, Commit, Message, Timer};
use super::settings::Settings;
use super::strategy::Strategy;
use faultline_protocol::prelude::*;

/// A real consumer retries forever, but a run must end. With the default timeout, these outlast the default TTL.
const ATTEMPTS_MAX: u8 = 10;

/// The CDC consumer.
#[derive(Clone, Serialize)]
pub struct Follower {
    #[serde(skip)]
    pub(super) settings: Settings,
    cache: NodeId,
    /// The latest log entry, until the cache acknowledges it. It supersedes all earlier ones.
    pub(super) pending: Option<Commit>,
    attempt: u8,
}

impl Follower {
    fn update_cache(&mut self, turn: &mut Turn<Follower>) {
        let Some(Commit { row, position }) = self.pending.filter(|_| self.attempt < ATTEMPTS_MAX) else { return };
        let call = Call::from(position);
        let sets = self.settings.strategy == Strategy::LogSet;
        turn.send(self.cache, if sets { Message::Set { row, call } } else { Message::Delete { call } });
        if let Some(timeout) = self.settings.attempt_timeout(self.attempt) {
            turn.set(Timer::Timeout, timeout);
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
                self.pending = Some(Commit { row, position });
                self.attempt = 0;
                self.update_cache(turn);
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
        self.update_cache(turn);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.pending {
            Some(_) => NodeStatus::new("Applying", "处理日志", StatusKind::Busy),
            None => NodeStatus::new("Following", "订阅中", StatusKind::Idle),
        }
    }
}
