//! Components that several protocol families share. What serves one family is in that family's `components` module.
//!
//! A server is a state machine wrapped in a role. Any Rust protocol can run it if its message type implements
//! [`Carries`] for the server's messages, which [`carries!`] does for each variant. Start reading at [`store`]: its
//! [`Tables`](store::Tables) are the state machine, and its `Server` is the role.
//!
//! | Module | Component | Validated against |
//! | --- | --- | --- |
//! | [`redis`], [`memcached`] | the commands that protocols use, including memcached's leases | real servers |
//! | [`store`] | a database with unique keys, conditional writes and a commit log | PostgreSQL |
//! | [`broker`] | a broker with redelivery levels, half messages and check-back | unit tests |
//! | [`broker::partitioned`] | offsets, partitioners, generations and queue locks | Kafka's vectors, unit tests |
//! | [`balancing`] | load-balancing algorithms | published vectors |
//!
//! No broker is compared with a running one, and the partitioned broker pushes messages, whereas real consumers pull. A
//! load balancer's run is checked only against the guarantees that its algorithm declares. `tests/conformance` compares
//! the models with real servers reply by reply, and `tests/vectors` has the vectors.
//!
//! The other modules are helpers. [`consensus`] has quorums, membership changes and the clients of a replicated
//! counter, [`load`] has Poisson arrivals and worker pools, and [`timing`] has the latency parameters. [`partition`]
//! and [`leading`] compute the metrics by which stores and leader elections are compared.
//!
//! Caches, queues and shards under load have their own small roles in their families, because the Redis and broker
//! models keep too much for each request.

use faultline_protocol::prelude::*;
use std::sync::Arc;

pub mod balancing;
pub mod broker;
pub mod consensus;
mod crc32;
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
