//! A message broker: topics as queues in one durable log, delivered at least once; half messages for transactions.
//!
//! An acknowledged message stays in the log until its consumer acknowledges it. It is redelivered after a timeout,
//! retried by delay level after a failure, and finally moved to the *dead-letter queue*. The broker never deduplicates.
//! With asynchronous flush, RocketMQ's default, it acknowledges before the write is durable.
//!
//! A *half message* is stored but hidden from consumers. Commit copies it to its topic; both commit and rollback append
//! a record to the *op topic* that resolves it. Every 30 s the broker re-appends each unresolved half message and
//! checks back with a producer in the group, and after 15 checks it parks the message. A late commit is applied
//! regardless of earlier records.
//!
//! [`Log`] is the durable state. [`server::Server`] is the role, usable by any protocol whose messages carry
//! [`Message`](message::Message). Sources: Apache RocketMQ 4.9 and 5, source: `BrokerConfig`, `MessageStoreConfig`,
//! `EndTransactionProcessor`, `TransactionalMessageServiceImpl.check`, `SubscriptionGroupConfig`; its documentation,
//! *Transaction message* and *Consumption retry*.
//!
//! Messages are acknowledged individually. For consumer groups with committed offsets, see [`partitioned`].

pub mod halves;
mod log;
pub mod message;
pub mod partitioned;
pub mod server;
pub mod show;
#[cfg(test)]
mod tests;

pub use log::{End, Entry, Half, Log, Offset, Record, Resolved};

use faultline_protocol::prelude::*;
use std::fmt::Debug;

/// A message's payload, defined by each protocol.
pub trait Body: About + Clone + Debug + PartialEq + Eq + Serialize + Send + Sync + 'static {
    /// In an ordered topic, messages of the same key keep their order.
    fn key(&self) -> u32;
}

/// A topic's number.
pub type Topic = u8;

/// RocketMQ's delay levels, from 1 (`messageDelayLevel`).
pub(crate) static DELAY_LEVELS: [Span; 18] = [
    Span::seconds(1),
    Span::seconds(5),
    Span::seconds(10),
    Span::seconds(30),
    Span::seconds(60),
    Span::seconds(120),
    Span::seconds(180),
    Span::seconds(240),
    Span::seconds(300),
    Span::seconds(360),
    Span::seconds(420),
    Span::seconds(480),
    Span::seconds(540),
    Span::seconds(600),
    Span::seconds(1_200),
    Span::seconds(1_800),
    Span::seconds(3_600),
    Span::seconds(7_200),
];

/// RocketMQ's delays before each of the 16 redeliveries after a consumer failure: levels 3 to 18
/// (`retryMaxTimes`).
pub fn consumer_retries() -> &'static [Span] {
    &DELAY_LEVELS[2..]
}

/// RocketMQ's asynchronous flush interval, once at least 4 pages (16 KiB) are dirty
/// (`flushIntervalCommitLog`, `flushCommitLogLeastPages`).
pub const FLUSH_INTERVAL: Span = Span::millis(500);

/// The maximum flush delay for smaller writes (`flushCommitLogThoroughInterval`).
pub const FLUSH_THOROUGH_INTERVAL: Span = Span::seconds(10);

/// How long RocketMQ suspends an ordered queue whose consumer has failed (`suspendCurrentQueueTimeMillis`).
pub const SUSPENDED: Span = Span::seconds(1);

/// The flush policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flush {
    /// Before it is acknowledged (`SYNC_FLUSH`).
    BeforeReply,
    /// This long after it was written (`ASYNC_FLUSH`, RocketMQ's default).
    After(Span),
}

/// The retry policy for consumer failures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retry {
    /// Redeliver after each of these delays, then dead-letter.
    Levels(&'static [Span]),
    /// Redeliver after this delay, forever.
    Every(Span),
}

/// A topic and its consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Subscription {
    pub topic: Topic,
    pub consumer: faultline_sim::trace::NodeId,
    /// A message waits until those of the same key before it are consumed.
    pub in_order: bool,
    pub retry: Retry,
    /// The redelivery timeout.
    pub redeliver_after: Span,
}

/// The check-back configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Checking {
    /// The minimum age for a check-back (`transactionTimeOut`).
    pub immune_for: Span,
    /// The immunity time that each half message carries itself (`CHECK_IMMUNITY_TIME_IN_SECONDS`), if any.
    pub message_immunity: Option<Span>,
    /// The scan interval (`transactionCheckInterval`).
    pub interval: Span,
    /// The check-back limit before a message is parked (`transactionCheckMax`).
    pub checks_max: u8,
    /// A deliberate mistake: half messages go straight into their topic.
    pub shows_halves: bool,
}

impl Default for Checking {
    fn default() -> Checking {
        Checking {
            immune_for: Span::seconds(6),
            message_immunity: None,
            interval: Span::seconds(30),
            checks_max: 15,
            shows_halves: false,
        }
    }
}
