//! A database with one durable counter. It issues single IDs or segments, after persisting the counter.
//!
//! Only the counter's value is stored, so the durable state has constant size.

use super::id::Id;
use super::message::Message;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;
use std::ops::Range;

/// An auto-increment counter: its next value and its increment.
#[derive(Clone, Copy, Serialize)]
pub struct Counter {
    next: u64,
    increment: u64,
}

impl Counter {
    pub const FROM_ONE: Counter = Counter { next: 1, increment: 1 };

    /// The counter of one of several databases. Offsets repeat once there are more databases than the increment.
    pub fn in_steps(index: u8, increment: u8) -> Counter {
        Counter { next: u64::from(index % increment) + 1, increment: increment.into() }
    }
}

/// The counter's next value.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[word("counter", "计数器", "计数器的下一个值。")]
#[about]
pub struct Advanced(u64);

#[derive(Clone, Default, Serialize)]
pub struct Disk(Option<Advanced>);

impl Disk {
    pub(super) fn next(&self) -> Option<u64> {
        self.0.map(|Advanced(next)| next)
    }
}

impl Durable for Disk {
    type Record = Advanced;

    fn apply(&mut self, record: &Advanced) {
        self.0 = Some(*record);
    }
}

#[derive(Clone, Serialize)]
pub struct Database(Counter);

impl Database {
    pub(super) fn next(&self) -> u64 {
        self.0.next
    }

    fn advance(&mut self, by: u64, turn: &mut Turn<Database>) -> Range<u64> {
        let first = self.0.next;
        self.0.next += by;
        turn.write(Advanced(self.0.next));
        turn.fsync();
        first..self.0.next
    }
}

impl Role for Database {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Disk;
    type Setup = Counter;

    fn start(counter: &Counter, turn: &mut Turn<Database>) -> Database {
        Database(Counter { next: turn.disk().next().unwrap_or(counter.next), ..*counter })
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Database>) {
        match *message {
            Message::Next { request } => {
                let id = Id::Counted(self.advance(self.0.increment, turn).start);
                turn.send(from, Message::Issued { request, id });
            }
            Message::Reserve { length } => {
                let ids = self.advance(length.into(), turn);
                turn.send_connected(from, Message::Segment { ids });
            }
            _ => {}
        }
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        NodeStatus::new("Ready", "就绪", StatusKind::Idle)
    }
}
