//! A topic in partitions, each a log that one consumer of a group reads in order from a committed offset.
//!
//! A key keeps its order as long as it keeps its partition ([`partitioner`]) and its producer's retries do not overtake
//! ([`sequences`]). Who reads a partition is settled either by *generations*, as in Kafka ([`group`]), or by a *lock*
//! on each, as in RocketMQ's ordered consumption ([`locks`]). Both guard the broker alone: a consumer that has lost its
//! partition without knowing it can still write to its database.
//!
//! Sources: Apache Kafka, source: `BuiltInPartitioner`, `ProducerAppendInfo`, `ClassicGroup`, `RangeAssignor`. · Apache
//! RocketMQ, source: `RebalanceLockManager`, `ProcessQueue`, `ConsumeMessageOrderlyService`.

pub mod group;
pub mod locks;
pub mod log;
pub mod message;
pub mod partitioner;
pub mod sequences;
pub mod server;
mod show;

pub use show::card;

/// A partition's number, from 0. RocketMQ calls it a queue.
pub type Partition = u32;
