//! Parameters, their defaults and their sources.

use super::message::Message;
use super::properties;
use crate::components::business::Business;
use crate::components::eventual;
use crate::components::messaging::parameters::{self as shared, LatencyModel};
use crate::components::messaging::{self, Event, consumer};
use faultline_components::broker::{self, Flush, Retry, Subscription};
use faultline_protocol::prelude::*;

/// The sender with its database.
pub(crate) const SENDER_NODE: NodeId = NodeId(1);
/// The only topic.
pub(crate) const TOPIC: broker::Topic = 0;
/// The maximum number of relays.
pub(crate) const RELAYS_MAX: u8 = 2;

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: messaging::Refuser = shared::REFUSE,
        on_refusal: consumer::Refusal = shared::ON_REFUSAL,
        transport: Transport = choice("transport")
            .named("Transport", "传输方式")
            .help(
                "Whether messages go through a broker, or the relay calls the receiver directly. With direct calls, messages are stored only in the outbox.",
                "消息经由消息队列转发，还是由投递任务直接调用接收方。直接调用时，只有发送方的消息表保存着消息。",
            )
            .source(
                "eBay's design uses a message queue (Pritchett 2008); an outbox also works with direct calls",
                "eBay 最初的方案使用消息队列（Pritchett 2008）；消息表也可以配合直接调用",
            ),
        relaying: Relaying = choice("relaying")
            .named("Relay mode", "消息发现方式")
            .help(
                "How a relay finds new rows: by polling the outbox, or by tailing the binlog (change data capture, \
                 CDC).",
                "投递任务如何发现新消息：定时轮询消息表，或者订阅 binlog（变更数据捕获，CDC）。",
            )
            .source(
                "microservices.io: polling publisher, transaction log tailing; Debezium: outbox event router",
                "microservices.io：轮询发布、事务日志跟踪；Debezium：outbox event router",
            ),
        relays: u8 = number("relays", 1..=RELAYS_MAX as u32, 1)
            .named("Relays", "投递任务数量")
            .help("The number of relays that read the outbox.", "有几个投递任务读取消息表。")
            .source("one relay preserves message order; two relays tolerate a crash", "单个投递任务能保证消息顺序，两个投递任务可避免单点故障"),
        locks_rows: bool = unless("row-locks", const { &[
            word("skip-locked", "skip locked", "跳过已锁的行"),
            word("none", "none", "不加锁"),
        ] })
            .named("Row locks", "行锁")
            .help(
                "Whether a relay locks the rows it reads, so that other relays skip them (FOR UPDATE SKIP LOCKED).",
                "投递任务是否锁定读取的行，让其他投递任务跳过（FOR UPDATE SKIP LOCKED）。",
            )
            .cited("MySQL 8, PostgreSQL 9.5: SELECT … FOR UPDATE SKIP LOCKED"),
        poll_interval: Span = time("poll-interval", Span::millis(10)..=DURATION_MAX, Span::seconds(1))
            .named("Poll interval", "轮询间隔")
            .help("How often a relay polls the outbox.", "投递任务每隔多久查询一次消息表。")
            .source(
                "no standard default: such jobs usually run every 1 to 5 s",
                "没有统一的默认值：这类定时任务通常每 1～5 秒执行一次",
            ),
        batch: u32 = number("batch", 1..=10_000, 100)
            .named("Batch size", "每批行数")
            .help("The maximum number of rows per poll.", "投递任务一次最多取多少行。")
            .source("a common LIMIT for such a query", "这类查询常用的 LIMIT 值"),
        callback: bool = on("callback")
            .named("Callback", "回执")
            .help(
                "Whether the receiver confirms each message with a callback; the sender resends until the callback arrives. Without callbacks, the broker's acknowledgement is enough.",
                "接收方处理完消息后是否发送回执。开启后，发送方会一直重发，直到收到回执；关闭后，消息队列确认收到即视为完成。",
            )
            .source(
                "on, to detect lost messages; Debezium's outbox has no callbacks",
                "默认开启，以便发现消息丢失；Debezium 的 outbox 没有回执",
            ),
        rescan: Span = time("rescan", Span::millis(10)..=DURATION_MAX, Span::seconds(10))
            .named("Rescan interval", "重新扫表间隔")
            .help(
                "How long to wait for a callback before resending a message.",
                "等待回执的时长，超时则重发消息。",
            )
            .source("same as dtm's branch retry: RetryInterval, 10 s", "与 dtm 的分支重试间隔相同：RetryInterval，10 s"),
        publish_retry: Span = time("publish-retry", Span::millis(10)..=DURATION_MAX, Span::seconds(3))
            .named("Publish timeout", "发送超时")
            .help(
                "How long a relay waits for the broker's acknowledgement before resending.",
                "投递任务等待消息队列确认的时长，超时则重发。",
            )
            .source("RocketMQ producer: sendMsgTimeout, 3 s", "RocketMQ 生产者：sendMsgTimeout，3 s"),
        redeliver: Span = shared::REDELIVER,
        work: Span = time("work", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Transaction duration", "本地事务时长")
            .help(
                "The mean time from assigning the row ID to the commit. Each order takes a random time between zero and twice this value.",
                "本地事务从分配自增 ID 到提交的平均耗时；每个订单的实际耗时在 0 到该值的两倍之间随机取值。",
            )
            .source("0: a commit takes one disk write", "0：提交只耗费一次刷盘的时间"),
        answer_timeout: Span = shared::ANSWER_TIMEOUT,
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = shared::mistakes()
            .source(
                "Richardson, Microservices Patterns, 2018, §3.3; microservices.io, Transactional outbox, Idempotent \
                 consumer",
                "Richardson《微服务架构设计模式》§3.3；microservices.io：Transactional outbox、Idempotent consumer",
            ),
    }
}

/// Deliberate one-line bugs, including the receiver's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// no outbox: send, then commit
    #[mistake("send-before-commit", "不用消息表：先发消息，再提交", messaging::property::COMMITTED_FIRST)]
    SendBeforeCommit,
    /// no outbox: commit, then send
    #[mistake("send-after-commit", "不用消息表：先提交，再发消息", messaging::property::IN_HANDS)]
    SendAfterCommit,
    /// mark a row as sent before sending it
    #[mistake("mark-before-send", "还没发送就标记为已发送", messaging::property::IN_HANDS)]
    MarkBeforeSend,
    /// send only rows above the highest ID sent so far
    #[mistake("skip-gaps", "只扫描上次发送的最大 ID 之后的行", messaging::property::IN_HANDS)]
    SkipGaps,
    /// the sender doesn't deduplicate by order ID
    #[mistake("forgets-orders", "发送方不按订单号去重", eventual::property::NO_EFFECT_TWICE)]
    ForgetsOrders,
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
    /// the topic has no keys, so messages can be reordered
    #[mistake("out-of-order", "Topic 不按 key 分区，消息可能乱序", properties::IN_ORDER)]
    OutOfOrder,
}

/// How messages get to the receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Transport {
    /// a broker
    #[word("broker", "消息队列")]
    Broker,
    /// direct calls
    #[word("direct", "直接调用接收方")]
    Direct,
}

/// How a relay finds new rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Relaying {
    /// polling
    #[word("polling", "轮询")]
    Polling,
    /// CDC (log tailing)
    #[word("capture", "变更数据捕获（CDC）")]
    Capture,
}

impl Settings {
    /// The business model.
    pub(crate) fn business(&self) -> Business {
        messaging::business(self.rows, self.orders, self.refuse).sandboxed_if(self.is_sandbox, self.stock)
    }

    /// Whether the receiver sends callbacks, which direct calls require.
    pub(crate) fn calls_back(&self) -> bool {
        self.callback || self.transport == Transport::Direct
    }

    /// The broker's node, if there is one.
    pub(crate) fn broker_node(&self) -> Option<NodeId> {
        (self.transport == Transport::Broker).then_some(NodeId(SENDER_NODE.0 + 1 + self.relays))
    }

    pub(crate) fn receiver_node(&self) -> NodeId {
        NodeId(SENDER_NODE.0 + 1 + self.relays + u8::from(self.transport == Transport::Broker))
    }

    /// The next hop: the broker or the receiver.
    pub(crate) fn next_hop(&self) -> NodeId {
        self.broker_node().unwrap_or(self.receiver_node())
    }

    /// The message for the next hop.
    pub fn forward(&self, event: Event) -> Message {
        match self.transport {
            Transport::Broker => Message::Broker(broker::message::Message::Publish { topic: TOPIC, body: event }),
            Transport::Direct => Message::Receiver(consumer::Message::Notify { event }),
        }
    }

    /// The broker's configuration.
    pub fn broker(&self) -> broker::server::Setup {
        let subscription = Subscription {
            topic: TOPIC,
            consumer: self.receiver_node(),
            in_order: self.mistake != Mistake::OutOfOrder,
            retry: Retry::Every(broker::SUSPENDED),
            redeliver_after: self.redeliver,
        };
        broker::server::Setup {
            flush: Flush::BeforeReply,
            subscriptions: vec![subscription],
            checking: broker::Checking::default(),
        }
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
            failures: 0,
            tells: self.calls_back().then_some(SENDER_NODE),
        }
    }

    /// The reason why these settings conflict, if any.
    pub fn conflict(&self) -> Option<Text> {
        if self.relaying == Relaying::Capture && self.relays > 1 {
            return Some(Text::new(
                "relaying=capture reads a single log in order and requires relays=1",
                "relaying=capture 需要顺序读取同一份日志，因此要求 relays=1",
            ));
        }
        if self.transport == Transport::Broker {
            return None;
        }
        if !self.callback {
            return Some(Text::new(
                "transport=direct needs callback=on: only the receiver can confirm delivery",
                "transport=direct 需要 callback=on：只有接收方能确认消息已送达",
            ));
        }
        matches!(self.mistake, Mistake::SendBeforeCommit | Mistake::SendAfterCommit).then_some(Text::new(
            "a sender without an outbox needs transport=broker",
            "发送方不用消息表时，需要设置 transport=broker",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" => self.orders > 1,
            "row-locks" => self.relays > 1,
            "callback" | "redeliver" => self.transport == Transport::Broker,
            "rescan" => self.calls_back(),
            _ => true,
        }
    }
}
