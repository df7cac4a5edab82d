//! Redis's TTLs as deadlines of the zone.
//!
//! Redis's clock stands at zero, so a command stores its TTL as the key's expiry time. The checker starts a deadline of that
//! length in a free *slot*, and replaces the time with the slot's *token*, which lies in the future. When the deadline
//! *lapses*, the token becomes zero in memory and on disk, even if Redis is paused or down. Redis's own code then removes the
//! key: at its next command or restart, or in a *sweep* by the task that watches the keys. That task's timer means nothing on
//! this clock, so the checker drops it and wakes the task after each lapse.
//!
//! Whatever could tell a token from a time needs sampled time: `pttl`, a replica, and a property that reads `expires`.

use faultline_lang::{Component, Task, limits};
use faultline_program::{Item, ProgramNode};
use faultline_sim::node::Node;
use faultline_sim::payload::Payload;
use faultline_sim::role::Effect;
use faultline_sim::time::Span;
use std::collections::VecDeque;
use std::sync::Arc;

/// What Redis's clock reads.
pub(super) const NOW_MICROS: i64 = 0;
/// Longer than any run.
pub(super) const UNBOUNDED: Span = Span::micros(1 << 50);

const SLOTS: u8 = Slots::BITS as u8;

/// One bit for each slot.
pub(super) type Slots = u8;

/// What an event has done to a node's TTLs.
#[derive(Clone, Copy)]
pub(super) enum Use {
    Kept,
    Started(u8, Span),
    NeedsClock,
}

/// The watching task waits for a token, so it must be a valid wait. These are the last microseconds before that limit.
fn token(slot: u8) -> i64 {
    limits::DURATION_MICROS - 1 - i64::from(slot)
}

pub(super) fn members(slots: Slots) -> impl Iterator<Item = u8> {
    (0..SLOTS).filter(move |slot| slots >> slot & 1 == 1)
}

/// Whether it is a Redis whose expiry times nobody else sees.
pub(super) fn applies_to(node: &dyn Node) -> bool {
    ProgramNode::of(node).is_some_and(|node| {
        let module = &node.system().module;
        let spec = &node.system().nodes[usize::from(node.me)];
        let is_replicated = spec.fields.iter().any(|field| field.is_durable && module.name(field.name) == "role");
        let is_observed = node.instance.observed.iter().any(|field| module.name(*field) == "expires");
        spec.component == Some(Component::Redis) && !is_replicated && !is_observed
    })
}

/// The timer of the task that watches the keys.
pub(super) fn watcher(node: &dyn Node) -> Option<Arc<dyn Payload>> {
    let timer = ProgramNode::of(node)?.process.tasks().iter().find_map(Task::timer)?;
    Some(Arc::new(Item::Timer(timer)))
}

/// A Redis with the effects that it has yet to apply, and the slots whose deadlines are running.
pub(super) struct Keys<'a> {
    pub node: &'a mut Arc<dyn Node>,
    pub pending: &'a mut VecDeque<Effect>,
    pub slots: &'a mut Slots,
}

impl Keys<'_> {
    pub(crate) fn lapse(&mut self, slot: u8) {
        self.replace(token(slot), NOW_MICROS);
    }

    /// Frees the slots that nothing refers to after an event, and gives one to a new TTL. Several different ones, as a `MULTI`
    /// can set, need the clock.
    pub fn update(&mut self, message: Option<&dyn Payload>) -> Use {
        self.pending.retain(|effect| !matches!(effect, Effect::Set { .. } | Effect::Cancel { .. }));
        let called = ProgramNode::of(&**self.node).zip(message.and_then(Item::message));
        if called.is_some_and(|(node, message)| node.system().reads_ttl(message, node.me)) {
            return Use::NeedsClock;
        }

        let running = *self.slots;
        let mut kept: Slots = 0;
        let mut new = None;
        let mut has_several = false;
        self.visit(&mut |time| match members(running).find(|slot| token(*slot) == *time) {
            Some(slot) => kept |= 1 << slot,
            None if *time > NOW_MICROS => has_several |= new.replace(*time).is_some_and(|other| other != *time),
            None => {}
        });
        *self.slots = kept;

        let Some(time) = new else { return Use::Kept };
        let Some(slot) = members(!kept).next().filter(|_| time <= token(SLOTS) && !has_several) else {
            return Use::NeedsClock;
        };
        self.replace(time, token(slot));
        *self.slots |= 1 << slot;
        Use::Started(slot, Span::micros(time.abs_diff(NOW_MICROS)))
    }

    fn replace(&mut self, old: i64, new: i64) {
        self.visit(&mut |time| *time = if *time == old { new } else { *time });
    }

    fn visit(&mut self, visit: &mut dyn FnMut(&mut i64)) {
        if let Some(mut node) = ProgramNode::of(&**self.node).cloned() {
            node.visit_times(&mut *visit);
            *self.node = Arc::new(node);
        }

        for effect in self.pending.iter_mut() {
            if let Effect::Write { record } = effect
                && let Some(Item::Record(fields)) = Item::of(&**record)
            {
                let mut fields = fields.clone();
                fields.times_mut().iter_mut().for_each(&mut *visit);
                *record = Arc::new(Item::Record(fields));
            }
        }
    }
}
