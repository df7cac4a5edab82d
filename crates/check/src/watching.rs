//! Helpers for writing a monitor as a function over its state.

use super::{Monitor, MonitorOutput, View};
use faultline_sim::fingerprint::{Hasher, hash_into};
use faultline_text::Text;
use serde::Serialize;
use std::any::Any;

#[derive(Clone)]
struct Watching<Memory> {
    memory: Memory,
    evaluate: fn(&mut Memory, &View) -> MonitorOutput,
    is_equal: Option<fn(&Memory, &Memory) -> bool>,
}

impl<Memory: Clone + Serialize + Send + Sync + 'static> Monitor for Watching<Memory> {
    fn observe(&mut self, view: &View) -> MonitorOutput {
        (self.evaluate)(&mut self.memory, view)
    }

    fn hash_into(&self, hasher: &mut Hasher) {
        hash_into(&self.memory, hasher);
    }

    fn cloned(&self) -> Box<dyn Monitor> {
        Box::new(self.clone())
    }

    fn is_fully_hashed(&self) -> bool {
        true
    }

    fn is_known_to_equal(&self, other: &dyn Monitor) -> bool {
        let Some(is_equal) = self.is_equal else { return false };
        (other as &dyn Any).downcast_ref::<Self>().is_some_and(|other| is_equal(&self.memory, &other.memory))
    }
}

/// A monitor with initial state `memory` and step function `evaluate`. All of `memory` must be serialized, if
/// only as [`bookkeeping`](faultline_sim::bookkeeping).
pub fn watching<Memory: Clone + Serialize + Send + Sync + 'static>(
    memory: Memory,
    evaluate: fn(&mut Memory, &View) -> MonitorOutput,
) -> Box<dyn Monitor> {
    Box::new(Watching { memory, evaluate, is_equal: None })
}

/// Like [`watching`], and faster to model check where few steps recur. Equal memories must serialize alike.
pub fn watching_eq<Memory: Clone + PartialEq + Serialize + Send + Sync + 'static>(
    memory: Memory,
    evaluate: fn(&mut Memory, &View) -> MonitorOutput,
) -> Box<dyn Monitor> {
    Box::new(Watching { memory, evaluate, is_equal: Some(Memory::eq) })
}

/// The first pending obligation of a liveness property, remembered so that each is reported once.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Outstanding<T> {
    has_begun: bool,
    first: Option<T>,
}

impl<T> Default for Outstanding<T> {
    fn default() -> Self {
        Outstanding { has_begun: false, first: None }
    }
}

impl<T: Clone + PartialEq> Outstanding<T> {
    /// Whether anything has been reported yet.
    pub fn has_begun(&self) -> bool {
        self.has_begun
    }

    /// Reports the first pending obligation if it has changed.
    pub fn evaluate(&mut self, first: Option<T>, why: impl FnOnce(T) -> Text) -> MonitorOutput {
        if std::mem::replace(&mut self.has_begun, true) && first == self.first {
            return MonitorOutput::Unchanged;
        }
        self.first.clone_from(&first);
        first.map_or(MonitorOutput::Met, |first| MonitorOutput::Pending(why(first)))
    }
}
