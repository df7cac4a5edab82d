//! Summary, model scope and glossary.

use crate::components::messaging::words;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "The producer sends a half message, which the broker stores but hides from consumers. It then runs the local \
     transaction and sends commit or rollback, once. If that is lost, the broker checks back with any producer in \
     the group, every 30 s (60 s before RocketMQ 5.1.1), up to 15 times. A missing row doesn't mean rollback: the \
     transaction may still be open.",
    "生产者先发送半消息，消息队列将其存储，但对消费者不可见。然后生产者执行本地事务，并发送二次确认（只发一次）。如果二次确认丢失，消息队列就每 30 秒（RocketMQ 5.1.1 之前是 60 秒）向生产者组的任意实例回查，最多 15 次。回查时查不到记录，并不代表事务已回滚：事务可能还没结束。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "The half topic, the op topic and messages that exceeded the check-back limit, all in one append-only log. Check-backs follow RocketMQ's schedule, and each one re-appends the half message.",
        "半消息主题、Op 主题和回查超限的消息，都存储在同一份追加写的日志中；按 RocketMQ 的间隔回查，每次回查都会重新追加半消息。",
    ),
    Text::new(
        "A late commit is applied regardless of earlier records, as in EndTransactionProcessor.",
        "迟到的 commit 照样执行，不检查已有记录，与 EndTransactionProcessor 的行为一致。",
    ),
    Text::new(
        "Two producers sharing a database, and the visibility of transactions to a check-back query. An unacknowledged half message is resent after 3 s, as in the Java gRPC client since 5.0.8; the classic client returns an error instead.",
        "共用一个数据库的两个生产者，以及回查时本地事务的可见性。半消息 3 秒未获确认就重发，与 5.0.8 起的 Java gRPC 客户端一致；经典客户端此时直接报错，不重发。",
    ),
    Text::new(
        "Consumer retries by delay level, the dead-letter queue, synchronous and asynchronous flush.",
        "按延迟级别的消费重试、死信队列、同步与异步刷盘。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Replicas, and messages that are stored even though the send is reported as timed out (FLUSH_DISK_TIMEOUT, SLAVE_NOT_AVAILABLE).",
        "Broker 从节点；消息已存储但发送结果为超时的情况（FLUSH_DISK_TIMEOUT、SLAVE_NOT_AVAILABLE）。",
    ),
    Text::new(
        "Multiple queues per topic, consumer pulls, batched op records, and log expiry after 72 h.",
        "一个主题的多个队列、消费者的拉取过程、Op 消息的批量写入、72 小时后日志过期。",
    ),
    Text::new(
        "Different immunity times within one run: message-immunity applies to every message.",
        "按消息单独设置首次回查时间：这里所有消息共用 message-immunity。",
    ),
];

pub static TERMS: &[Term] = terms![
    super::message::Database::TERMS,
    super::store::Row::TERMS,
    super::message::ProducerTimer::TERMS,
    super::message::Work::TERMS,
    &words([
        "order",
        "result",
        "answer",
        "local-commit",
        "seen",
        "rejected",
        "half",
        "half-stored",
        "end-commit",
        "end-rollback",
        "end-unknown",
        "check-back",
        "register",
        "deliver",
        "consumed",
        "consume-later",
        "append",
        "progress",
        "retry",
        "dead-letter",
        "append-half",
        "op-commit",
        "op-rollback",
        "park",
        "redeliver",
        "retry-due",
        "check-halves",
        "flush",
        "clean"
    ])
];
