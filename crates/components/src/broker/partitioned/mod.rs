//! A topic in partitions, each a log that one consumer of a group reads in order from a committed offset.
//!
//! Per-key order holds while a key keeps its partition ([`partitioner`]) and producer retries aren't reordered
//! ([`sequences`]). Partition ownership uses either *generations*, as in Kafka ([`group`]), or per-queue *locks*, as in
//! RocketMQ's ordered consumption ([`locks`]). Both fence only the broker: a consumer that has unknowingly lost its
//! partition can still write to its database.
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
