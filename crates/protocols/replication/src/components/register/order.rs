//! The real-time order of a run's writes, as seen by an observer of all clients.

use super::calls::{Event, Open, Reply};
use super::{CarriesRegister, Verb};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Step, Trace};

/// Writes are identified by their values.
#[derive(Clone, Debug, Default, Serialize)]
pub struct WriteOrder {
    open: Open,
    /// For each write, the number of writes acknowledged before it was invoked.
    called: SortedMap<u32, u32>,
    /// For each acknowledged write, its rank in acknowledgement order.
    acknowledged: SortedMap<u32, u32>,
}

impl WriteOrder {
    /// Processes the next step.
    pub fn see<M: CarriesRegister>(&mut self, step: Step, trace: &Trace) -> Option<Event> {
        let event = self.open.see::<M>(step, trace)?;
        let count = self.acknowledged.len() as u32;
        match event {
            Event::Called(Verb::Write(value)) => self.called.insert(value, count),
            Event::Ended(Verb::Write(value), Reply::Done) => self.acknowledged.insert(value, count),
            _ => None,
        };
        Some(event)
    }

    /// Sorted by value.
    pub fn acknowledged(&self) -> impl Iterator<Item = u32> {
        self.acknowledged.keys().copied()
    }

    pub fn is_acknowledged(&self, write: u32) -> bool {
        self.acknowledged.contains_key(&write)
    }

    /// The number of writes acknowledged before this one was invoked.
    pub fn called(&self, write: u32) -> Option<u32> {
        self.called.get(&write).copied()
    }

    /// Whether `one` was acknowledged before `other` was invoked.
    pub fn precedes(&self, one: u32, other: u32) -> bool {
        self.acknowledged.get(&one).zip(self.called(other)).is_some_and(|(rank, count)| *rank < count)
    }

    /// Whether the two writes are concurrent, so that either order is linearizable.
    pub fn overlap(&self, one: u32, other: u32) -> bool {
        !self.precedes(one, other) && !self.precedes(other, one)
    }
}
