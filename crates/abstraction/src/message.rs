//! Interned messages. A call has the number of the task that waits for it, and loses it when it ends, so retries repeat.

use crate::design::{Design, Reduction};
use crate::table::{Encoding, Table};
use faultline_lang::{Body, Call, Component, Message, Packed, limits};

pub type MessageId = u32;

/// The number of every call that nobody waits for.
pub const ABANDONED: u32 = limits::TASKS as u32;

pub struct Envelope {
    pub from: u8,
    pub to: u8,
    pub message: Message,
    /// Whether it is a request to a component. Those arrive in order, and at most once.
    pub is_ordered: bool,
    /// What it becomes when its call ends. A response vanishes.
    pub abandoned: Option<MessageId>,
}

/// Some calls of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Calls {
    pub caller: u8,
    /// One bit for each number.
    pub numbers: u32,
}

impl Calls {
    pub fn contain(self, call: Call) -> bool {
        call.caller == self.caller && call.number < ABANDONED && self.numbers >> call.number & 1 == 1
    }
}

impl Envelope {
    pub fn is_response(&self) -> bool {
        self.message.responds_to().is_some()
    }

    /// Whether its receiver would ignore it, now and later.
    pub fn is_late_response(&self) -> bool {
        self.message.responds_to().is_some_and(|call| call.number == ABANDONED)
    }
}

impl Table<Envelope> {
    pub fn intern(&mut self, design: &Design, from: u8, to: u8, mut message: Message) -> MessageId {
        if let Body::Failure { message: text, .. } = &mut message.body
            && design.is(to, Component::Queue)
            && design.uses(Reduction::Queues)
        {
            *text = Packed::default();
        }

        let mut encoding = Encoding(vec![from, to]);
        message.identify(&mut encoding);
        if let Some(id) = self.find(&encoding) {
            return id;
        }

        let is_request = matches!(message.body, Body::Request { .. });
        let is_awaited = is_request && message.call().is_some_and(|call| call.number != ABANDONED);
        let abandoned = is_awaited.then(|| self.intern(design, from, to, message.clone().renumbered(ABANDONED)));
        let is_ordered = is_request && design.system.component(to).is_some();
        self.add(encoding, Envelope { from, to, message, is_ordered, abandoned })
    }

    /// What is left of a message once these calls have ended.
    pub fn after(&self, id: MessageId, ended: Calls) -> Option<MessageId> {
        if self[id].message.call().is_some_and(|call| ended.contain(call)) { self[id].abandoned } else { Some(id) }
    }
}
