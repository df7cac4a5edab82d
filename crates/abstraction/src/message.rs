//! Interned messages. A call has the number of the task that waits for it, and loses it when it ends, so retries repeat.

use crate::design::{Design, Reduction};
use crate::ids::Ids;
use crate::table::{Encoding, Table};
use faultline_lang::{Body, Call, Component, Message, Packed, limits};
use faultline_program::transport::transport;
use faultline_sim::rules::{Overtaking, Transport};
use std::ops::Index;

pub type MessageId = u32;

/// The number of every call that nobody waits for.
pub const ABANDONED: u32 = limits::TASKS as u32;

pub struct Envelope {
    pub from: u8,
    pub to: u8,
    pub message: Message,
    /// Whether it is a request that arrives at most once: one on a connection, or any if the design assumes no duplicates.
    pub is_queued: bool,
    pub transport: Transport,
    pub order: Order,
    /// The number of its transaction, unless it has been detached.
    pub transaction: Option<u32>,
    pub ids: Ids,
    /// Whether it is a read that nothing waits behind.
    is_read: bool,
    /// Whether it counts as its client's backlog. The others are few, because each task has at most two.
    pub is_backlog: bool,
    /// What it becomes when its call ends. A response vanishes.
    pub abandoned: Option<MessageId>,
}

/// Whether a client's later requests can overtake a queued one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Order {
    Kept,
    /// It is a pooled statement of a transaction. Other tasks overtake it while its own waits, and after that it must be
    /// detached.
    Statement,
    Free,
    /// A detached statement. Its session waits for it, so only a crash of the database loses it.
    Bound,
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

    pub fn is_independent(&self) -> bool {
        matches!(self.order, Order::Free | Order::Bound)
    }

    /// What the requests of one transaction have in common.
    pub fn connection(&self) -> (u8, Option<u32>) {
        (self.from, self.transaction)
    }

    /// Whether only [`Reduction::Repeats`] makes it a datagram.
    pub fn is_repeat(&self) -> bool {
        self.order == Order::Free && !self.is_queued
    }

    pub fn is_awaited(&self) -> bool {
        self.abandoned.is_some()
    }

    /// Whether its client's later requests wait for it.
    pub fn blocks(&self) -> bool {
        self.order == Order::Kept || (self.order == Order::Statement && self.abandoned.is_none())
    }

    /// Whether its receiver would ignore it, now and later.
    pub fn is_late_response(&self) -> bool {
        self.message.responds_to().is_some_and(|call| call.number == ABANDONED)
    }
}

#[derive(Default)]
pub struct Messages {
    pub table: Table<Envelope>,
    shapes: Table<()>,
}

impl Index<MessageId> for Messages {
    type Output = Envelope;

    fn index(&self, id: MessageId) -> &Envelope {
        &self.table[id]
    }
}

impl Messages {
    pub fn intern(&mut self, design: &Design, from: u8, to: u8, message: Message) -> MessageId {
        self.intern_as(design, from, to, message, false)
    }

    /// A request that has left its connection, so that no other waits for it.
    pub(crate) fn intern_detached(&mut self, design: &Design, from: u8, to: u8, message: Message) -> MessageId {
        self.intern_as(design, from, to, message, true)
    }

    fn intern_as(&mut self, design: &Design, from: u8, to: u8, mut message: Message, is_detached: bool) -> MessageId {
        let is_to_queue = design.is(to, Component::Queue) && design.uses(Reduction::Queues);
        if let Body::Failure { message: text, .. } = &mut message.body
            && (is_to_queue || design.uses(Reduction::Failures))
        {
            *text = Packed::default();
        }

        let mut encoding = Encoding(vec![from, to, is_detached.into()]);
        message.identify(&mut encoding);
        if let Some(id) = self.table.find(&encoding) {
            return id;
        }

        let is_request = matches!(message.body, Body::Request { .. });
        let is_awaited = is_request && message.call().is_some_and(|call| call.number != ABANDONED);
        let abandoned =
            is_awaited.then(|| self.intern_as(design, from, to, message.clone().renumbered(ABANDONED), is_detached));
        let system = &design.system;
        let transport = transport(system, &message, from, to);
        let is_once = is_request && (transport.is_connected() || !design.has_duplicates);
        let order = match transport.overtaking() {
            _ if !is_once => Order::Kept,
            Overtaking::Never if !is_detached => Order::Kept,
            Overtaking::ByOtherTasks => Order::Statement,
            _ if system.is_bound(&message, to) => Order::Bound,
            _ => Order::Free,
        };
        let transaction = system.transaction_of(&message, to).filter(|_| order != Order::Bound);
        let is_read = order == Order::Free && system.is_plain_read(&message, to);

        // A datagram stays, so it must not keep an ID from being reused. It can go when the ID that it looks for has gone.
        let ids = if design.uses(Reduction::Ids) {
            Ids::of(encoding.clone(), &mut self.shapes)
        } else {
            Ids::none(self.table.values().len() as u32)
        };
        let can_repeat = design.uses(Reduction::Repeats)
            && order == Order::Free
            && system.is_idempotent(&message, to)
            && ids.bits() == system.required_ids(&message, to);
        let is_queued = is_once && (is_awaited || !can_repeat);

        // Once its call has ended, such a request vanishes, becomes a datagram or is rolled back.
        let is_transient = can_repeat
            || (is_read && design.uses(Reduction::Continuations))
            || (transaction.is_some() && design.uses(Reduction::Rollbacks));
        let is_backlog = is_queued && !(is_awaited && is_transient) && !system.is_begin(&message, to);
        self.table.add(
            encoding,
            Envelope {
                from,
                to,
                message,
                is_queued,
                transport,
                order,
                transaction,
                ids,
                is_read,
                is_backlog,
                abandoned,
            },
        )
    }

    /// What is left of a message once these calls have ended.
    pub fn after(&self, id: MessageId, ended: Calls) -> Option<MessageId> {
        let Envelope { message, abandoned, is_read, .. } = &self[id];
        if message.call().is_some_and(|call| ended.contain(call)) { abandoned.filter(|_| !is_read) } else { Some(id) }
    }
}
