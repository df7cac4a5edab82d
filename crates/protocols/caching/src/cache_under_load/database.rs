//! The database: a connection pool with a queue. It also plays the writer that inserts a row.

use super::message::{Found, Message, Read, Timer};
use super::meter::Meter;
use super::settings::{BACKLOG_MAX, Mistake, Settings};
use faultline_components::load::Pool;
use faultline_protocol::prelude::*;
use std::collections::BTreeSet;

/// The keys of the custom faults.
pub const FAIL: &str = "fail";
pub const INSERT: &str = "insert";

/// The row inserted for a previously missing ID.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[word("new-row" = "new row", "新记录", "为原本不存在的 ID 新增的记录。")]
pub struct NewRow;

#[derive(Clone, Serialize)]
pub struct Database {
    #[serde(skip)]
    pub settings: Settings,
    /// Every query is executed, even after its caller has timed out.
    pub queries: Pool<(NodeId, Read)>,
    #[serde(skip)]
    pub(super) meter: Meter,
    fails_next: bool,
    has_inserted: bool,
    /// The nodes that must acknowledge the new row before it is announced.
    to_note: BTreeSet<NodeId>,
}

impl Database {
    fn insert(&mut self, turn: &mut Turn<Database>) {
        let settings = &self.settings;
        turn.write(NewRow);
        turn.fsync();
        if settings.mistake != Mistake::FilterNotTold {
            self.to_note.extend((0..settings.instances).map(|index| settings.instance(index.into())));
        }
        if settings.mistake != Mistake::EmptyStays {
            self.to_note.extend(settings.caches());
        }
        for node in &self.to_note {
            turn.send_connected(*node, Message::Inserted(settings.next_key()));
        }
    }

    fn respond(&mut self, to: NodeId, read: Read, turn: &mut Turn<Database>) {
        let rows = self.settings.keys + u32::from(!turn.disk().0.is_empty());
        let found = match std::mem::take(&mut self.fails_next) {
            true => Found::Failed,
            false if read.key <= rows => Found::Row,
            false => Found::NoRow,
        };
        turn.send_connected(to, Message::Loaded { read, found });
    }
}

impl Role for Database {
    type Message = Message;
    type Timer = Timer;
    type Durable = Records<NewRow>;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Database>) -> Database {
        let queries = Pool::new(settings.connections);
        let has_inserted = !turn.disk().0.is_empty();
        Database {
            settings: *settings,
            queries,
            meter: Meter::default(),
            fails_next: false,
            has_inserted,
            to_note: BTreeSet::new(),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Database>) {
        if let Message::Load(_) = message {
            self.meter.record(turn.now(), Some(self.settings.database_capacity()), self.queries.waiting.len());
        }
        match *message {
            Message::Load(read) if self.queries.waiting.len() >= BACKLOG_MAX => {
                turn.send_connected(from, Message::Loaded { read, found: Found::Failed });
            }
            Message::Load(read) => {
                if let Some(worker) = self.queries.offer((from, read)) {
                    turn.set(Timer::Work(worker), self.settings.load_time);
                }
            }
            Message::Noted(key) if self.to_note.remove(&from) && self.to_note.is_empty() => {
                turn.send_connected(Settings::CLIENTS, Message::Announce(key));
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Database>) {
        let Timer::Work(worker) = *timer else { return };
        if let Some((from, read)) = self.queries.finish(worker) {
            self.respond(from, read, turn);
        }
        if let Some((worker, _)) = self.queries.start_next() {
            turn.set(Timer::Work(worker), self.settings.load_time);
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Database>) -> bool {
        match key {
            FAIL => !std::mem::replace(&mut self.fails_next, true),
            INSERT if !std::mem::replace(&mut self.has_inserted, true) => {
                self.insert(turn);
                true
            }
            _ => false,
        }
    }

    fn status(&self, _disk: &Records<NewRow>) -> NodeStatus {
        match (self.queries.waiting.len(), self.queries.serving().count()) {
            (0, 0) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            (0, _) => NodeStatus::new("Querying", "查询中", StatusKind::Busy),
            _ => NodeStatus::new("Queueing", "排队中", StatusKind::Waiting),
        }
    }
}
