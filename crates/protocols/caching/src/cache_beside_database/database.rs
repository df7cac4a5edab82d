//! The primary database and its replica: one row, and a log that is streamed to subscribers.
//!
//! Unlike [`store`](faultline_components::store), it assigns versions itself, and a read does not wait for a commit in
//! progress: it sees the previous price, as under MVCC.

use super::is_first_start;
use super::message::{Commit, Message, Row, Timer};
use super::settings::{FillFrom, Settings};
use faultline_protocol::prelude::*;

/// The custom fault that rolls back the next transaction.
pub const ROLL_BACK: &str = "roll-back";

/// The limit on resends after a connection failure. They back off exponentially from one second.
const RESENDS_MAX: u8 = 6;

/// The commit log.
pub type Log = Records<Commit>;

/// A database server.
#[derive(Clone, Serialize)]
pub struct Database {
    #[serde(skip)]
    settings: Settings,
    /// The end of the log, including records that are not yet durable.
    written: u32,
    /// The price at that position, for the card.
    #[serde(skip)]
    written_price: u32,
    rolls_back: bool,
    resends: u8,
}

impl Database {
    /// The latest committed row.
    pub fn row(&self, log: &Log) -> Row {
        log.0.last().map_or(self.settings.first_row(), |commit| commit.row)
    }

    /// The price that is written and not yet durable.
    pub(super) fn uncommitted(&self, log: &Log) -> Option<u32> {
        (self.written > log.0.last().map_or(0, |commit| commit.position)).then_some(self.written_price)
    }

    fn update(&mut self, writer: NodeId, price: u32, version: Option<u64>, turn: &mut Turn<Database>) {
        if std::mem::take(&mut self.rolls_back) {
            return turn.send_connected(writer, Message::RolledBack);
        }
        let position = self.written + 1;
        let commit = Commit { row: Row { price, version: version.unwrap_or(u64::from(position) + 1) }, position };
        self.append(commit, turn);
        turn.send_connected(writer, Message::Committed(commit.row));
        self.publish(commit, turn);
    }

    fn replicate(&mut self, commit: Commit, turn: &mut Turn<Database>) {
        if commit.position > self.written {
            self.append(commit, turn);
            self.publish(commit, turn);
        }
    }

    fn append(&mut self, commit: Commit, turn: &mut Turn<Database>) {
        // A sandbox has any number of outages, so the limit applies to each commit.
        if self.settings.is_sandbox {
            self.resends = 0;
        }

        self.written = commit.position;
        self.written_price = commit.row.price;
        turn.write(commit);
        turn.fsync();
    }

    fn subscribers(&self, me: NodeId) -> impl Iterator<Item = NodeId> {
        let all = self.settings.replica().into_iter().chain(self.settings.follower());
        all.filter(move |node| self.settings.source_of(*node) == me)
    }

    fn publish(&self, Commit { row, position }: Commit, turn: &mut Turn<Database>) {
        for follower in self.subscribers(turn.me()) {
            turn.send_connected(follower, Message::Logged { row, position });
        }
        if self.settings.fill_from == FillFrom::Marker && turn.me() != self.settings.database() {
            turn.send(self.settings.cache(), Message::Unmark);
        }
    }

    /// With only one row, the last entry is enough to catch up.
    fn publish_last(&self, turn: &mut Turn<Database>) {
        if let Some(&last) = turn.disk().0.last() {
            self.publish(last, turn);
        }
    }
}

impl Role for Database {
    type Message = Message;
    type Timer = Timer;
    type Durable = Log;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Database>) -> Database {
        let written = turn.disk().0.last().map_or(0, |commit| commit.position);
        let database = Database { settings: *settings, written, written_price: 0, rolls_back: false, resends: 0 };
        database.publish_last(turn);
        if turn.me() != settings.database() && !is_first_start(turn) {
            turn.send_connected(settings.database(), Message::Follow);
        }
        database
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Database>) {
        match *message {
            Message::Load { call } => turn.send(from, Message::Loaded { row: self.row(turn.disk()), call }),
            Message::Update { price, version } => self.update(from, price, version, turn),
            Message::Logged { row, position } => self.replicate(Commit { row, position }, turn),
            Message::Follow => self.publish_last(turn),
            _ => {}
        }
    }

    fn fire(&mut self, _resend: &Timer, turn: &mut Turn<Database>) {
        self.publish_last(turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Database>) {
        if self.resends < RESENDS_MAX && self.subscribers(turn.me()).any(|follower| follower == peer) {
            turn.set(Timer::Resend, Span::seconds(1 << self.resends));
            self.resends += 1;
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], _turn: &mut Turn<Database>) -> bool {
        key == ROLL_BACK && !std::mem::replace(&mut self.rolls_back, true)
    }

    fn status(&self, log: &Log) -> NodeStatus {
        match self.uncommitted(log) {
            Some(_) => NodeStatus::new("Committing", "提交中", StatusKind::Busy),
            None => NodeStatus::new("Up", "正常", StatusKind::Idle),
        }
    }
}
