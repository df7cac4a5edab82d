//! A program's messages, timers and disk records as the simulator's payloads.

use crate::names;
use faultline_lang::{Body, Call, Identity, Message, Packed, Timer};
use faultline_sim::calls::{CallId, hash_call};
use faultline_sim::clock::WallTime;
use faultline_sim::fingerprint::{Hasher, hash_into};
use faultline_sim::payload::{Payload, Subject, Tone};
use faultline_sim::trace::NodeId;
use std::any::Any;
use std::fmt;
use std::sync::Arc;

pub enum Item {
    Message(&'static str, Message),
    Timer(Timer),
    Record(Packed),
}

impl Item {
    pub fn of(payload: &dyn Payload) -> Option<&Item> {
        payload.as_any().downcast_ref()
    }

    pub fn message(payload: &dyn Payload) -> Option<&Message> {
        if let Item::Message(_, message) = Item::of(payload)? { Some(message) } else { None }
    }
}

/// Packed bytes would tell a reader nothing; arrows and cards show the values.
impl fmt::Debug for Item {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.kind())
    }
}

impl Payload for Item {
    fn kind(&self) -> &'static str {
        match self {
            Item::Message(kind, _) => kind,
            Item::Timer(timer) => names::timer(timer.kind),
            Item::Record(_) => names::RECORD,
        }
    }

    fn subject(&self) -> Subject {
        if let Item::Timer(timer) = self { Subject(timer.slot.into()) } else { Subject::NONE }
    }

    fn tone(&self) -> Tone {
        match self {
            Item::Message(_, Message { body: Body::Request { .. } | Body::SwitchMaster { .. }, .. }) => Tone::Request,
            _ => Tone::Reply,
        }
    }

    fn hash_into(&self, hasher: &mut Hasher) {
        match self {
            Item::Message(_, message) if hasher.is_digest() => message.for_digest().identify(&mut Hashing(hasher)),
            Item::Record(fields) if hasher.is_digest() => fields.for_digest().identify(&mut Hashing(hasher)),
            Item::Message(_, message) => message.identify(&mut Hashing(hasher)),
            Item::Timer(timer) => drop(hasher.bytes(&[timer.kind as u8, timer.slot])),
            Item::Record(fields) => fields.identify(&mut Hashing(hasher)),
        }
    }

    fn call(&self) -> Option<CallId> {
        Item::message(self)?.call().map(call_id)
    }

    fn renumbered(&self, number: u32) -> Option<Arc<dyn Payload>> {
        let Item::Message(kind, message) = self else { return None };
        Some(Arc::new(Item::Message(kind, message.clone().renumbered(number))))
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

pub fn call_id(Call { caller, number }: Call) -> CallId {
    CallId { caller: NodeId(caller), number }
}

/// Hashes times relative to the present, and calls by whether they are still awaited.
pub struct Hashing<'a>(pub &'a mut Hasher);

impl Identity for Hashing<'_> {
    fn bytes(&mut self, bytes: &[u8]) {
        self.0.bytes(&(bytes.len() as u16).to_le_bytes()).bytes(bytes);
    }

    fn number(&mut self, number: u64) {
        self.0.number(number);
    }

    fn time(&mut self, micros: i64) {
        hash_into(&WallTime::from_micros(micros), self.0);
    }

    fn call(&mut self, call: Call) {
        hash_call(call_id(call), self.0);
    }
}
