//! Parameters, their defaults and their sources.

use super::properties;
use crate::components::business::Business;
use crate::components::eventual;
use crate::components::messaging::parameters::{self as shared, LatencyModel};
use crate::components::messaging::{self, consumer};
use faultline_components::broker::{self, Checking, Flush, Retry, Subscription};
use faultline_protocol::prelude::*;

/// The first producer.
pub(crate) const PRODUCER: NodeId = NodeId(1);
/// The only topic.
pub(crate) const TOPIC: broker::Topic = 0;
/// The timeout before a half message is resent, as in RocketMQ's Java gRPC client since 5.0.8 (`requestTimeout`). The
/// classic client fails after its `sendMsgTimeout` of 3 s.
pub(crate) const SEND_TIMEOUT: Span = Span::seconds(3);
/// The number of resends (RocketMQ's proxy: `grpcClientProducerMaxAttempts`, 3).
pub(crate) const BROKER_RETRIES: u8 = 2;
/// How often a producer registers (RocketMQ: `heartbeatBrokerInterval`).
pub(crate) const HEARTBEAT: Span = Span::seconds(30);

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: messaging::Refuser = shared::REFUSE,
        on_refusal: consumer::Refusal = shared::ON_REFUSAL,
        producers: u8 = number("producers", 1..=2, 2)
            .named("Producers", "生产者实例数")
            .help(
                "The number of instances in the producer group. They share a database, and any of them can receive a \
                 check-back.",
                "生产者组的实例数。各实例共用一个数据库，都可能收到回查。",
            )
            .source("two, so that one can take over if the other fails", "两个：一个宕机时，另一个可响应回查"),
        check: Check = choice("check-back")
            .named("Check-back", "回查方式")
            .help(
                "How a producer answers a check-back when the transaction has no row: either return UNKNOWN, or block the commit by inserting a tombstone under the same unique key and then return rollback.",
                "查不到事务记录时，生产者如何响应回查：返回 UNKNOWN，等待下次回查；或先写墓碑记录占用唯一键，使事务无法提交，再返回回滚。",
            )
            .source(
                "RocketMQ documentation: UNKNOW while undecided; dtm: QueryPrepared inserts the row",
                "RocketMQ 文档：结果未定时返回 UNKNOW；dtm：QueryPrepared 会插入墓碑记录",
            ),
        immunity: Span = time("immunity", Span::millis(1)..=DURATION_MAX, Span::seconds(6))
            .named("Immunity time", "首次回查时间")
            .help(
                "The minimum age of a half message before its first check-back.",
                "从半消息写入到首次回查的最短时间。",
            )
            .cited("RocketMQ BrokerConfig: transactionTimeOut, 6 s"),
        message_immunity: Span = time("message-immunity", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Per-message immunity time", "单条消息的首次回查时间")
            .help(
                "A per-message override of the broker's immunity time; 0 leaves it unset. Scans during this period count towards the check-back limit. After this period, the broker rejects the producer's commit and relies on a check-back instead.",
                "按消息设置，优先于 Broker 的首次回查时间；0 表示不设置。此期间的扫描也计入回查次数；到期后，Broker 会拒绝生产者主动提交，只能等待回查。",
            )
            .cited("RocketMQ 5: CHECK_IMMUNITY_TIME_IN_SECONDS"),
        check_interval: Span = time("check-interval", Span::millis(10)..=DURATION_MAX, Span::seconds(30))
            .named("Check interval", "回查间隔")
            .help("How often the broker scans its half messages.", "消息队列每隔多久扫描一次半消息。")
            .source(
                "RocketMQ BrokerConfig: transactionCheckInterval, 30 s since 5.1.1, 60 s before",
                "RocketMQ BrokerConfig：transactionCheckInterval，5.1.1 起 30 s，之前 60 s",
            ),
        checks: u8 = number("checks", 1..=250, 15)
            .named("Max check-backs", "最大回查次数")
            .help(
                "The number of check-backs before a half message is parked.",
                "一条半消息的最大回查次数，达到上限后不再回查，也不投递。",
            )
            .cited("RocketMQ BrokerConfig: transactionCheckMax, 15"),
        flushing: Flushing = choice("flush")
            .named("Flush mode", "刷盘方式")
            .help(
                "Whether a message is flushed to disk before it is acknowledged. Asynchronous flush runs every 500 ms, but only once 16 KiB have accumulated. Under low traffic, a message can stay unflushed for 10 s and be lost in a power failure.",
                "消息是否先落盘再确认。异步刷盘每 500 ms 检查一次，累积到 16 KiB 才写入；消息较少时最长要等 10 s，其间断电会丢失消息。",
            )
            .cited(
                "RocketMQ MessageStoreConfig: ASYNC_FLUSH; flushIntervalCommitLog 500 ms, flushCommitLogLeastPages 4, \
                 flushCommitLogThoroughInterval 10 s",
            ),
        failures: u8 = number("failures", 0..=250, 0)
            .named("Consumer failures", "消费失败次数")
            .help(
                "How many times the consumer fails to process each message before succeeding. After 17 failures the message is dead-lettered.",
                "每条消息消费成功之前的失败次数；失败 17 次则进入死信队列。",
            )
            .source("none; RocketMQ retries 16 times (retryMaxTimes)", "0；RocketMQ 最多重试 16 次（retryMaxTimes）"),
        redeliver: Span = shared::REDELIVER.source(
            "30 s: RocketMQ's consumer retries an unanswered pull (CONSUMER_TIMEOUT_MILLIS_WHEN_SUSPEND). A message \
             that a live consumer never finishes is redelivered after 15 min (consumeTimeout)",
            "30 s：RocketMQ 消费者的拉取请求超时后重新拉取（CONSUMER_TIMEOUT_MILLIS_WHEN_SUSPEND）。如果消费者在线却一直没有处理完消息，15 分钟后才会重投（consumeTimeout）",
        ),
        work: Span = time("work", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Transaction duration", "本地事务时长")
            .help("How long a local transaction stays open.", "本地事务从开始到提交的时长。")
            .source("0: a commit takes one disk write", "0：提交只需一次刷盘的时间"),
        answer_timeout: Span = shared::ANSWER_TIMEOUT,
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = shared::mistakes()
            .source(
                "Apache RocketMQ, Transaction message; its example TransactionListenerImpl; dtm, barrier.go",
                "RocketMQ 文档《事务消息》；官方示例 TransactionListenerImpl；dtm 的 barrier.go",
            ),
    }
}

/// The broker's flush mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Flushing {
    /// asynchronous, busy broker (500 ms)
    #[word("async", "异步，消息多时（500 ms）")]
    WhenBusy,
    /// asynchronous, quiet broker (10 s)
    #[word("async-quiet", "异步，消息少时（10 s）")]
    WhenQuiet,
    /// synchronous
    #[word("sync", "同步")]
    BeforeReply,
}

/// The check-back response when the database has no row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Check {
    /// return UNKNOWN
    #[word("unknown", "返回 UNKNOWN")]
    Unknown,
    /// write a tombstone, then answer rollback
    #[word("tombstone", "先写墓碑记录，再返回回滚")]
    Tombstone,
}

/// Deliberate one-line bugs, including the receiver's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// answer rollback if the database has no row
    #[mistake("absent-rolls-back", "查不到记录就返回回滚", messaging::property::IN_HANDS)]
    AbsentRollsBack,
    /// answer check-backs from the producer's own memory
    #[mistake("from-memory", "回查时只查生产者内存", messaging::property::IN_HANDS)]
    FromMemory,
    /// run the local transaction without a half message
    #[mistake("runs-anyway", "半消息发送失败仍执行本地事务", messaging::property::IN_HANDS)]
    RunsAnyway,
    /// commit the message before the local transaction has run
    #[mistake("commits-first", "本地事务还没执行就提交消息", messaging::property::COMMITTED_FIRST)]
    CommitsFirst,
    /// the broker delivers half messages
    #[mistake("shows-halves", "消息队列直接投递半消息", properties::HALF_HIDDEN)]
    ShowsHalves,
    /// the receiver has no dedup table
    #[mistake("no-inbox", "接收方没有去重表", eventual::property::NO_EFFECT_TWICE)]
    NoInbox,
    /// charge, then write the dedup table in a second transaction
    #[mistake("inbox-after-effect", "先收款，再用另一个事务写去重表", eventual::property::NO_EFFECT_TWICE)]
    InboxAfterEffect,
    /// write the dedup table, then charge in a second transaction
    #[mistake("inbox-before-effect", "先写去重表，再用另一个事务收款", messaging::property::IN_HANDS)]
    InboxBeforeEffect,
    /// acknowledge the message before charging
    #[mistake("acknowledge-first", "先确认消费，再收款", messaging::property::IN_HANDS)]
    AcknowledgeFirst,
}

impl Settings {
    /// The business model.
    pub(crate) fn business(&self) -> Business {
        messaging::business(self.rows, self.orders, self.refuse).sandboxed_if(self.is_sandbox, self.stock)
    }

    /// The check-back configuration.
    pub fn checking(&self) -> Checking {
        Checking {
            immune_for: self.immunity,
            message_immunity: Some(self.message_immunity).filter(|immunity| *immunity > Span::ZERO),
            interval: self.check_interval,
            checks_max: self.checks,
            shows_halves: self.mistake == Mistake::ShowsHalves,
        }
    }

    pub fn flush(&self) -> Flush {
        match self.flushing {
            Flushing::WhenBusy => Flush::After(broker::FLUSH_INTERVAL),
            Flushing::WhenQuiet => Flush::After(broker::FLUSH_THOROUGH_INTERVAL),
            Flushing::BeforeReply => Flush::BeforeReply,
        }
    }

    /// The producers' database.
    pub(crate) fn database_node(&self) -> NodeId {
        NodeId(PRODUCER.0 + self.producers)
    }

    pub(crate) fn broker_node(&self) -> NodeId {
        NodeId(PRODUCER.0 + self.producers + 1)
    }

    pub(crate) fn receiver_node(&self) -> NodeId {
        NodeId(PRODUCER.0 + self.producers + 2)
    }

    /// The broker's configuration.
    pub fn broker(&self) -> broker::server::Setup {
        let subscription = Subscription {
            topic: TOPIC,
            consumer: self.receiver_node(),
            in_order: false,
            retry: Retry::Levels(broker::consumer_retries()),
            redeliver_after: self.redeliver,
        };
        broker::server::Setup { flush: self.flush(), subscriptions: vec![subscription], checking: self.checking() }
    }

    /// The receiver's configuration.
    pub fn receiver(&self) -> consumer::Setup {
        consumer::Setup {
            business: self.business(),
            mistake: match self.mistake {
                Mistake::NoInbox => consumer::Mistake::NoInbox,
                Mistake::InboxAfterEffect => consumer::Mistake::InboxAfterEffect,
                Mistake::InboxBeforeEffect => consumer::Mistake::InboxBeforeEffect,
                Mistake::AcknowledgeFirst => consumer::Mistake::AcknowledgeFirst,
                _ => consumer::Mistake::None,
            },
            refusal: self.on_refusal,
            failures: self.failures,
            tells: None,
        }
    }

    /// The reason why these settings conflict, if any.
    pub fn conflict(&self) -> Option<Text> {
        let overrides_check_back = matches!(self.mistake, Mistake::AbsentRollsBack | Mistake::FromMemory);
        (self.check == Check::Tombstone && overrides_check_back).then_some(Text::new(
            "check-back=tombstone already defines the answer for a missing row, so it can't be combined with this \
             mistake",
            "check-back=tombstone 已指定查不到记录时的回查结果，不能与这种错误做法同时启用",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" => self.orders > 1,
            _ => true,
        }
    }
}
