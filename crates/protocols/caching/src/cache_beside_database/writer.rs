//! The write path: one request that updates the price by the chosen [strategy](super::way). It has no durable state.

use super::is_first_start;
use super::message::{Call, FIRST_PRICE, Message, Row, Timer};
use super::operations::WRITE;
use super::settings::{Mistake, Settings};
use super::strategy::{Step, recipe};
use faultline_components::numbering::Numbering;
use faultline_protocol::prelude::*;

/// The number of attempts at a cache operation before the writer gives up on it.
const ATTEMPTS_MAX: u8 = 3;

/// The process that handles the request.
#[derive(Clone, Serialize)]
pub struct Writer {
    #[serde(skip)]
    pub(super) settings: Settings,
    cache: NodeId,
    /// Its version is known after the commit.
    pub(super) row: Row,
    /// The remaining steps, starting with the current one.
    pub(super) steps: Vec<Step>,
    attempt: u8,
    pub(super) is_saved: bool,
    /// In a sandbox: the highest write number that may be in use.
    #[serde(skip)]
    last_write: u64,
}

impl Writer {
    /// Each step has its own request ID, which retries reuse.
    fn call(&self) -> Call {
        (self.last_write << 8) + self.steps.len() as Call
    }

    /// The properties identify a write by its price, so no two writes may share one.
    fn next_price(&self, turn: &Turn<Writer>) -> Option<u32> {
        let writers = self.settings.writers;
        let offset = self.last_write * u64::from(writers) + u64::from(turn.me().0 % writers);
        let price = u32::try_from(u64::from(FIRST_PRICE) + 1 + offset).ok();
        price.filter(|_| self.last_write < u64::from(Numbering::by_latency(self.settings.latency).limit(turn.now())))
    }

    fn execute_step(&mut self, turn: &mut Turn<Writer>) {
        let Row { price, .. } = self.row;
        let call = self.call();
        match self.steps.first() {
            Some(Step::Commit) => {
                let version = self.settings.stamp(turn.wall());
                turn.send_connected(self.settings.database(), Message::Update { price, version });
            }
            Some(Step::Delete) => self.send_to_cache(Message::Delete { call }, turn),
            Some(Step::Set) => self.send_to_cache(Message::Set { row: self.row, call }, turn),
            Some(Step::Mark) => self.send_to_cache(Message::Mark { call }, turn),
            Some(Step::Sleep) => turn.set(Timer::SecondDelete, self.settings.second_delete),
            Some(Step::Answer) => {
                self.is_saved = true;
                if self.settings.reloads && self.settings.readers > 0 {
                    turn.send(NodeId(0), Message::Reload { price });
                }
                self.advance(turn);
            }
            None => {}
        }
    }

    fn send_to_cache(&self, message: Message, turn: &mut Turn<Writer>) {
        turn.send(self.cache, message);
        if let Some(timeout) = self.settings.attempt_timeout(self.attempt) {
            turn.set(Timer::Timeout, timeout);
        }
    }

    fn advance(&mut self, turn: &mut Turn<Writer>) {
        if !self.steps.is_empty() {
            self.steps.remove(0);
        }
        self.attempt = 0;
        self.execute_step(turn);
    }

    fn timed_out(&mut self, turn: &mut Turn<Writer>) {
        self.attempt += 1;
        if self.attempt < ATTEMPTS_MAX && self.settings.mistake != Mistake::FailureIgnored {
            self.execute_step(turn)
        } else {
            self.advance(turn)
        }
    }
}

impl Role for Writer {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    /// The settings, and the price to write.
    type Setup = (Settings, u32);

    fn start(&(settings, price): &(Settings, u32), turn: &mut Turn<Writer>) -> Writer {
        let row = Row { price, version: 0 };
        let last_write = if settings.is_sandbox && !is_first_start(turn) {
            u64::from(Numbering::by_latency(settings.latency).limit(turn.now()))
        } else {
            0
        };
        let mut writer = Writer {
            settings,
            cache: settings.cache(),
            row,
            steps: Vec::new(),
            attempt: 0,
            is_saved: false,
            last_write,
        };
        match settings.write_at {
            // Waits until the next write number is free.
            _ if last_write > 0 => turn.set(Timer::AskAgain, settings.latency),
            _ if !is_first_start(turn) || settings.is_sandbox => {}
            Span::ZERO => writer.fire(&Timer::Save, turn),
            later => turn.set(Timer::Save, later),
        }
        writer
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Writer>) {
        match *message {
            Message::Committed(row) => {
                self.row = row;
                self.advance(turn);
            }
            Message::RolledBack => self.steps.clear(),
            Message::Deleted { call } | Message::Stored { call } | Message::Refused { call } if call == self.call() => {
                turn.cancel(Timer::Timeout);
                self.advance(turn);
            }
            Message::Switch => self.cache = from,
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Writer>) {
        match timer {
            Timer::Save => {
                self.steps = recipe(&self.settings);
                self.execute_step(turn);
            }
            Timer::AskAgain => {}
            Timer::Timeout => self.timed_out(turn),
            _ => self.advance(turn),
        }
    }

    /// A broken connection raises an exception, whether or not the transaction committed.
    fn disconnected(&mut self, _peer: NodeId, _turn: &mut Turn<Writer>) {
        if self.steps.first() == Some(&Step::Commit) {
            self.steps.clear();
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Writer>) -> bool {
        let writes = key == WRITE && self.settings.is_sandbox && self.steps.is_empty();
        let Some(price) = self.next_price(turn).filter(|_| writes) else { return false };

        self.last_write += 1;
        self.row = Row { price, version: 0 };
        self.is_saved = false;
        self.fire(&Timer::Save, turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.steps.first() {
            Some(Step::Commit) => NodeStatus::new("Updating", "更新中", StatusKind::Busy),
            Some(Step::Delete) => NodeStatus::new("Deleting", "删缓存", StatusKind::Busy),
            Some(Step::Set | Step::Mark) => NodeStatus::new("Setting", "写缓存", StatusKind::Busy),
            Some(Step::Sleep) => NodeStatus::new("Waiting", "等待二次删除", StatusKind::Waiting),
            _ if self.is_saved => NodeStatus::new("Saved", "已保存", StatusKind::Decided(Outcome::Commit)),
            _ => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        }
    }
}
