//! Detection of lost writes.
//!
//! A replica *accounts for* a write if it holds its value or a causal descendant of it, or if the write was superseded
//! by a concurrent one, since a single server could have ordered the two like that. An acknowledged write is lost if no
//! replica accounts for it.

use super::message::{Message, Request};
use super::replica::{Content, Record, Version};
use crate::components::causality::{Dot, VersionVector};
use crate::components::register::calls::{Event, Reply};
use crate::components::register::{Verb, WriteOrder};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Step, Trace};

/// The writes of a run, by their values.
#[derive(Clone, Default, Serialize)]
pub(super) struct Writes {
    order: WriteOrder,
    all: SortedMap<u32, Write>,
    /// The union of the causal contexts that writers have sent.
    seen: VersionVector,
}

/// The version or the dot that a server assigned to a write, depending on the strategy.
#[derive(Clone, Copy, Default, Serialize)]
struct Write {
    version: Option<Version>,
    dot: Option<Dot>,
}

impl Writes {
    /// Processes the next step. Returns whether it acknowledges a write.
    pub fn see(&mut self, step: Step, trace: &Trace) -> bool {
        if let StepKind::Write(record) = step.kind
            && let Some(Record::Copy { content, made_for: Some(request) }) = trace.local(record).payload.get()
            && let Some(write) = request.writes.and_then(|value| self.all.get_mut(&value))
        {
            let sibling = content.siblings.versions().iter().find(|(_, value)| Some(*value) == request.writes);
            write.version = content.version;
            write.dot = sibling.map(|(dot, _)| *dot);
        }
        if let StepKind::Send(message) = step.kind
            && let Some(message) = trace.message(message).payload.get()
            && let Some((Request { writes: Some(_), .. }, context)) = Request::of(step.node, message)
        {
            self.seen.merge(context);
        }
        let event = self.order.see::<Message>(step, trace);
        if let Some(Event::Called(Verb::Write(value))) = event {
            self.all.insert(value, Write::default());
        }
        matches!(event, Some(Event::Ended(Verb::Write(_), Reply::Done)))
    }

    /// The values of the acknowledged writes that none of these replicas accounts for.
    pub fn lost<'a>(&self, replicas: impl Iterator<Item = &'a Content>) -> Vec<u32> {
        let replicas: Vec<_> = replicas.map(|replica| (replica, self.ancestry(replica))).collect();
        let is_lost =
            |value: &u32| !replicas.iter().any(|(replica, ancestry)| self.accounts(replica, ancestry, *value));
        self.order.acknowledged().filter(is_lost).collect()
    }

    fn write(&self, value: u32) -> Write {
        self.all.get(&value).copied().unwrap_or_default()
    }

    /// The replica's value and the chain of values that it replaced, in descending tag order.
    fn ancestry(&self, replica: &Content) -> Vec<u32> {
        let replaced = |value: &u32| self.write(*value).version?.replaces;
        std::iter::successors(replica.version.map(|version| version.value), replaced).take(self.all.len()).collect()
    }

    fn accounts(&self, replica: &Content, ancestry: &[u32], value: u32) -> bool {
        if let Some(dot) = self.write(value).dot {
            return replica.siblings.holds(dot) || replica.siblings.context().contains(dot) && self.seen.contains(dot);
        }
        // The oldest ancestor that is not older than the write is either the write itself or the one that superseded
        // it.
        let tag = |value: u32| super::replica::tag(self.write(value).version);
        let not_older = ancestry.partition_point(|ancestor| tag(*ancestor) >= tag(value));
        ancestry[..not_older].last().is_some_and(|ancestor| self.order.overlap(*ancestor, value))
    }
}
