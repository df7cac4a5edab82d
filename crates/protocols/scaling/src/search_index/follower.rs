//! The indexer, a CDC consumer that sends each binlog change to the index until it is acknowledged.

use super::message::{Message, Reply, Request, Timer};
use super::settings::{DATABASE, Mistake, Settings, Strategy};
use super::tables::{Products, Row};
use faultline_components::store::{self, Write};
use faultline_protocol::prelude::*;

/// The custom fault by which the indexer loses its next change.
pub const SKIP: &str = "skip";
/// The maximum number of attempts, with exponential backoff. A real indexer retries forever; a run must end.
pub const ATTEMPTS_MAX: u8 = 7;

/// The indexer's binlog position. All earlier changes are indexed.
#[derive(Clone, Debug, Serialize, Named)]
#[word("position", "同步位点", "同步程序的 binlog 位点，之前的变更都已写入索引。")]
pub struct Checkpoint {
    pub position: u32,
    /// The tables at that position, which are joined to build documents.
    products: Products,
    /// The number of index changes generated.
    changes: u32,
}

/// A change that the index has not acknowledged.
#[derive(Clone, Serialize)]
struct Task {
    number: u32,
    request: Request,
    attempts: u8,
}

#[derive(Clone, Serialize)]
pub struct Follower {
    #[serde(skip)]
    settings: Settings,
    read: Checkpoint,
    /// In binlog order; the first `workers` are in flight.
    tasks: Vec<Task>,
    reconnects: u8,
    skips_next: bool,
}

impl Follower {
    pub fn position(&self) -> u32 {
        self.read.position
    }

    /// The number of unacknowledged changes.
    pub fn backlog(&self) -> usize {
        self.tasks.len()
    }

    /// The number of index changes generated from the binlog.
    pub fn changes(&self) -> u32 {
        self.read.changes
    }

    /// The number of attempts for the oldest pending change.
    pub(super) fn attempts(&self) -> u8 {
        self.tasks.first().map_or(0, |task| task.attempts)
    }

    pub fn awaits(&self, number: u32) -> bool {
        self.tasks.iter().any(|task| task.number == number)
    }

    fn subscribe(&self, turn: &mut Turn<Follower>) {
        turn.send_connected(DATABASE, Message::Store(store::Message::Follow { position: self.read.position }));
    }

    fn read_entry(&mut self, writes: &[Write<Row>], turn: &mut Turn<Follower>) {
        self.read.position += 1;
        self.reconnects = 0;
        for write in writes {
            let changes = match (self.settings.strategy, write.row()) {
                (Strategy::Outbox, Some(Row::Outbox(edit))) => self.read.products.apply(*edit),
                (Strategy::Outbox, _) => Vec::new(),
                _ => self.read.products.replay(write),
            };
            for change in changes {
                self.read.changes += 1;
                if !std::mem::take(&mut self.skips_next) {
                    let request = Request::of(change, &self.settings);
                    self.tasks.push(Task { number: self.read.changes, request, attempts: 0 });
                }
            }
        }
        self.dispatch(turn);
    }

    /// Gives each free worker the next change. The position is saved only when nothing before it is outstanding.
    fn dispatch(&mut self, turn: &mut Turn<Follower>) {
        let in_flight = self.tasks.iter_mut().take(self.settings.workers.into());
        in_flight.filter(|task| task.attempts == 0).for_each(|task| task.attempt(&self.settings, turn));
        if self.tasks.is_empty() {
            turn.write(self.read.clone());
            turn.fsync();
        }
    }

    /// A conflict means that the index has this version or a newer one, which counts as success.
    fn on_reply(&mut self, number: u32, reply: &Reply, turn: &mut Turn<Follower>) {
        let has_failed = matches!(reply, Reply::Conflict) && self.settings.mistake == Mistake::ConflictFails;
        if self.awaits(number) && !has_failed {
            self.tasks.retain(|task| task.number != number);
            turn.cancel(Timer::Timeout(number));
            self.dispatch(turn);
        }
    }
}

impl Task {
    /// Attempts rotate over the primary and the replica.
    fn attempt(&mut self, settings: &Settings, turn: &mut Turn<Follower>) {
        let Task { number, request, attempts } = *self;
        self.attempts += 1;
        if settings.is_sandbox && self.attempts == ATTEMPTS_MAX {
            // A sandbox retries forever. Going back by two keeps the rotation.
            self.attempts -= 2;
        }

        let target = settings.copy(attempts % (settings.replicas + 1));
        turn.send(target, Message::Request { number, client: turn.me(), request });
        turn.set(Timer::Timeout(number), settings.write_timeout().times(1 << attempts));
    }
}

impl Role for Follower {
    type Message = Message;
    type Timer = Timer;
    type Durable = Records<Checkpoint>;
    type Setup = Settings;

    fn start(&settings: &Settings, turn: &mut Turn<Follower>) -> Follower {
        let beginning = || Checkpoint { position: 0, products: Products::initial(&settings), changes: 0 };
        let read = turn.disk().0.last().cloned().unwrap_or_else(beginning);
        let follower = Follower { settings, read, tasks: Vec::new(), reconnects: 0, skips_next: false };
        follower.subscribe(turn);
        follower
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Follower>) {
        match message {
            Message::Store(store::Message::Logged { number, writes }) if *number == self.read.position + 1 => {
                self.read_entry(writes, turn);
            }
            Message::Reply { number, reply } => self.on_reply(*number, reply, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Follower>) {
        let Timer::Timeout(number) = *timer else { return self.subscribe(turn) };
        if let Some(task) = self.tasks.iter_mut().find(|task| task.number == number && task.attempts < ATTEMPTS_MAX) {
            task.attempt(&self.settings, turn);
        }
    }

    fn disconnected(&mut self, _peer: NodeId, turn: &mut Turn<Follower>) {
        if self.reconnects < ATTEMPTS_MAX {
            turn.set(Timer::Reconnect, Span::seconds(1 << self.reconnects));
            self.reconnects += u8::from(!self.settings.is_sandbox);
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], _turn: &mut Turn<Follower>) -> bool {
        key == SKIP && !std::mem::replace(&mut self.skips_next, true)
    }

    fn status(&self, _disk: &Records<Checkpoint>) -> NodeStatus {
        if self.tasks.is_empty() {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        } else {
            NodeStatus::new("Indexing", "同步中", StatusKind::Waiting)
        }
    }
}
