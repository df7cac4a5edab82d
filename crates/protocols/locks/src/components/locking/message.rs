//! The message and timer types of a lock: its service's own, and those that all locks share.

use super::recipe::Recipe;
use super::stage::Timer as Common;
use super::{counter, resource};
use crate::components::zookeeper;
use faultline_components::Carries;
use faultline_components::memcached;
use faultline_components::redis;
use faultline_protocol::prelude::*;

/// A message of the lock service, the token counter or the storage.
#[derive(Clone, Debug, Named, Serialize)]
#[serde(bound = "")]
pub enum Message<R: Recipe> {
    #[inner]
    Service(R::Service),
    #[inner]
    Counter(counter::Message),
    #[inner]
    Resource(resource::Message),
}

/// A client's timer: common to all locks, or specific to its recipe.
#[derive(Clone, Debug, Named, Serialize)]
#[serde(bound = "")]
pub enum Timer<R: Recipe> {
    #[inner]
    Common(Common),
    #[inner]
    Own(R::Timer),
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
