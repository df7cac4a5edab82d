//! A minimal Redis: a stock counter and per-buyer deduplication markers, in memory, with an asynchronous replica.

use super::message::{Message, RequestId, Timer};
use super::settings::{FIRST_MASTER, GATE, Mistake, REPLICA, Settings};
use faultline_protocol::prelude::*;
use std::collections::BTreeMap;

/// The custom fault that promotes the replica.
pub(crate) const FAIL_OVER: &str = "failover";

#[derive(Clone, Serialize)]
pub struct Redis {
    #[serde(skip)]
    pub settings: Settings,
    pub is_master: bool,
    /// Units that can still be reserved.
    pub left: i64,
    /// For each buyer with a reservation, the request that made it.
    pub marks: BTreeMap<u32, RequestId>,
}

impl Redis {
    /// The response to a request that can't reserve a unit.
    fn rejection(&self, request_id: RequestId) -> Option<Message> {
        if self.marks.contains_key(&request_id.buyer) {
            return Some(Message::Marked(request_id));
        }
        (self.left <= 0).then_some(Message::NoneLeft(request_id))
    }

    /// Applies a write command, and returns whether it changed anything.
    fn apply(&mut self, command: &Message) -> bool {
        match command {
            Message::Decrement(request_id) => {
                self.left -= 1;
                self.marks.insert(request_id.buyer, *request_id);
            }
            // Removing the marker makes the release idempotent.
            Message::PutBack(request_id) if self.marks.get(&request_id.buyer) == Some(request_id) => {
                self.marks.remove(&request_id.buyer);
                self.left += 1;
            }
            Message::PutBack(_) if self.settings.mistake == Mistake::PutBackBlindly => self.left += 1,
            Message::Reset { left, orders } => {
                self.left = *left;
                self.marks = orders.iter().map(|request_id| (request_id.buyer, *request_id)).collect();
            }
            _ => return false,
        }
        true
    }

    fn write(&mut self, command: &Message, turn: &mut Turn<Self>) {
        if self.apply(command) && self.settings.has_replica && turn.me() == FIRST_MASTER {
            turn.send_connected(REPLICA, Message::Replicate(Box::new(command.clone())));
        }
    }

    fn reserve(&mut self, from: NodeId, request_id: RequestId, turn: &mut Turn<Self>) {
        turn.send(from, Message::Taken(request_id));
        self.write(&Message::Decrement(request_id), turn);
    }
}

impl Role for Redis {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    /// The stock is preloaded. After a crash the key is missing, which the script treats as out of stock.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let left = if turn.now() == LocalTime::default() { settings.stock.into() } else { 0 };
        Redis { settings: *settings, is_master: turn.me() == FIRST_MASTER, left, marks: BTreeMap::new() }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match (message, self.is_master) {
            (Message::Take(request_id), true) => match self.rejection(*request_id) {
                Some(rejection) => turn.send(from, rejection),
                None => self.reserve(from, *request_id, turn),
            },
            (Message::Get(request_id), true) => {
                turn.send(from, self.rejection(*request_id).unwrap_or(Message::SomeLeft(*request_id)))
            }
            (Message::Decrement(request_id), true) => self.reserve(from, *request_id, turn),
            (Message::PutBack(_) | Message::Reset { .. }, true) => self.write(message, turn),
            (Message::Replicate(command), false) => _ = self.apply(command),
            _ => {}
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        if key != FAIL_OVER || self.is_master {
            return false;
        }
        self.is_master = true;
        turn.send(GATE, Message::NewMaster);
        turn.send(self.settings.database(), Message::NewMaster);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.is_master {
            NodeStatus::new("Primary", "主库", StatusKind::Holding)
        } else {
            NodeStatus::new("Replica", "从库", StatusKind::Idle)
        }
    }
}
