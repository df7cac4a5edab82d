//! Components that several protocol families share (a key-value store, brokers, Redis, load balancers): state machines
//! whose messages and records are embedded in a protocol's own. What serves one family is in that family's `components`.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

use faultline_protocol::prelude::*;
use std::sync::Arc;

pub mod balancing;
pub mod broker;
pub mod consensus;
mod crc32;
mod deprecated;
pub mod leading;
pub mod load;
pub mod memcached;
pub mod numbering;
pub mod partition;
pub mod redis;
pub mod store;
pub mod timing;

/// A key, or a text under one, as servers keep it: cheap to copy, because messages, records and states all hold it.
pub type Word = Arc<str>;

/// A protocol's message type that carries the messages of a component among its own, so that the component's roles run in it.
pub trait Carries<Inner>: Named {
    fn carrying(inner: Inner) -> Self;
    /// What it carries, if it is one of the component's.
    fn carried(&self) -> Option<&Inner>;
}

/// A component's messages may also stand alone.
impl<Alone: Named> Carries<Alone> for Alone {
    fn carrying(inner: Alone) -> Alone {
        inner
    }

    fn carried(&self) -> Option<&Alone> {
        Some(self)
    }
}

/// Says of each variant of a protocol's message type which component's messages it carries.
#[macro_export]
macro_rules! carries {
    ($message:ident { $($variant:ident: $inner:ty;)* }) => {
        $(impl $crate::Carries<$inner> for $message {
            fn carrying(inner: $inner) -> $message {
                $message::$variant(inner)
            }

            fn carried(&self) -> Option<&$inner> {
                match self {
                    $message::$variant(inner) => Some(inner),
                    _ => None,
                }
            }
        })*
    };
}

/// The timer of a role that sets none.
#[derive(Clone, Debug, Serialize)]
pub enum NoTimer {}

impl Named for NoTimer {
    fn kind(&self) -> &'static str {
        match *self {}
    }

    fn subject(&self) -> Subject {
        match *self {}
    }
}
