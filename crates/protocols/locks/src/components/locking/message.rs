//! The message and timer types of a lock: its service's own, and those that all locks share.

use super::recipe::Recipe;
use super::stage::Timer as Common;
use super::{counter, resource};
use crate::components::zookeeper;
use faultline_components::Carries;
use faultline_components::memcached;
use faultline_components::redis;
use faultline_protocol::prelude::*;
use serde::Serializer;

/// A message of the lock service, the token counter or the storage.
#[derive(Clone, Debug, Named)]
pub enum Message<R: Recipe> {
    #[inner]
    Service(R::Service),
    #[inner]
    Counter(counter::Message),
    #[inner]
    Resource(resource::Message),
}

impl<R: Recipe> Message<R> {}

/// A client's timer: common to all locks, or specific to its recipe.
#[derive(Clone, Debug, Named)]
pub enum Timer<R: Recipe> {
    #[inner]
    Common(Common),
    #[inner]
    Own(R::Timer),
}

// Digests in released links depend on these tags. A recipe that lists `TIMERS` has no tag for the counter, and numbers
// its timers by that list.

impl<R: Recipe> Serialize for Message<R> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self {
            Message::Service(message) => (0u8, message).serialize(to),
            Message::Counter(message) => (1u8, message).serialize(to),
            Message::Resource(message) => (if R::TIMERS.is_empty() { 2u8 } else { 1 }, message).serialize(to),
        }
    }
}

impl<R: Recipe> Serialize for Timer<R> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match (R::TIMERS.iter().position(|kind| *kind == self.kind()), self) {
            (Some(number), _) => (number as u8, self.subject().0).serialize(to),
            (None, Timer::Common(timer)) => (0u8, timer).serialize(to),
            (None, Timer::Own(timer)) => (R::TIMERS.len().max(1) as u8, timer).serialize(to),
        }
    }
}

/// Lets the roles of a component run in every lock whose recipe uses that component.
macro_rules! lock_carries {
    ($outer:ident::$variant:ident, $associated:ident = $inner:ty) => {
        impl<R: Recipe<$associated = $inner>> Carries<$inner> for $outer<R> {
            fn carrying(inner: $inner) -> Self {
                $outer::$variant(inner)
            }

            fn carried(&self) -> Option<&$inner> {
                match self {
                    $outer::$variant(inner) => Some(inner),
                    _ => None,
                }
            }
        }
    };
}

lock_carries!(Message::Service, Service = memcached::message::Message);
lock_carries!(Message::Service, Service = redis::message::Message);
lock_carries!(Message::Service, Service = zookeeper::message::Message);
lock_carries!(Timer::Own, Timer = zookeeper::client::Timer);
