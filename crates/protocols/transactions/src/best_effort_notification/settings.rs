//! Parameters, their defaults and their sources.

use super::properties;
use super::schedule::Schedule;
use crate::components::business::Business;
use crate::components::eventual;
use crate::components::messaging;
use crate::components::messaging::parameters::{self as shared, LatencyModel};
use faultline_components::broker::{self, Flush, Retry, Subscription};
use faultline_protocol::prelude::*;

/// The sender with its database.
pub(crate) const SENDER_NODE: NodeId = NodeId(1);
/// The broker between the sender and the notifier.
pub(crate) const BROKER: NodeId = NodeId(2);
pub(crate) const NOTIFIER: NodeId = NodeId(3);
pub(crate) const RECEIVER_NODE: NodeId = NodeId(4);
/// The only topic.
pub(crate) const TOPIC: broker::Topic = 0;
/// The sender's publish timeout (RocketMQ: `sendMsgTimeout`).
pub(crate) const PUBLISH_RETRY: Span = Span::seconds(3);
/// The broker's redelivery timeout (Amazon SQS: visibility timeout).
const REDELIVER: Span = Span::seconds(30);

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: messaging::Refuser = shared::REFUSE,
        schedule: Schedule = choice("schedule")
            .named("Retry schedule", "通知规则")
            .help(
                "Which payment provider's rules the notifier follows: retry intervals, number of attempts, and what counts as a successful response.",
                "采用哪家支付平台的规则：重试间隔、通知次数，以及哪种响应算成功。",
            )
            .source(
                "WeChat Pay, Payment notification: 15 s to 6 h, 24 h 4 min in total, confirmed by status 200 or 204; Alipay, Asynchronous notification: 4 min to 15 h, 8 attempts in total, confirmed by the body “success”",
                "微信支付《支付通知》：间隔 15 s 到 6 h，共 24 h 4 min，状态码 200 或 204 即确认；支付宝《异步通知》：间隔 4 min 到 15 h，共 8 次，响应内容为 success 才算确认",
            ),
        answer_wait: Span = time("answer-wait", Span::millis(1)..=DURATION_MAX, Span::seconds(5))
            .named("Response timeout", "响应超时")
            .help(
                "How long an attempt waits for a response before it counts as failed.",
                "一次通知等待响应的时长，超过就算失败。",
            )
            .source("WeChat Pay, Notes on callbacks: respond within 5 s", "微信支付《回调通知注意事项》：5 秒内响应"),
        says_success: bool = unless("answers", const { &[
            word("success", "in the format the sender requires", "符合发送方要求"),
            word("other", "status 200 with the body “ok”", "状态码 200，内容为 ok"),
        ] })
            .named("Response", "响应内容")
            .help(
                "What the receiver returns on success. WeChat Pay API v3 accepts status 200 with any body; WeChat Pay API v2 and Alipay check the body.",
                "接收方处理成功后返回的内容。微信支付 API v3 只要求状态码为 200；API v2 和支付宝还会检查响应体。",
            )
            .source(
                "WeChat Pay, Payment notification; Alipay, Asynchronous notification",
                "微信支付《支付通知》；支付宝《异步通知》",
            ),
        failures: u8 = number("failures", 0..=250, 0)
            .named("Receiver failures", "接收方失败次数")
            .help(
                "How many times each notification fails at the receiver before it succeeds. A failed attempt returns HTTP 500 and has no side effects.",
                "每条通知在处理成功之前失败的次数。失败时不修改数据，返回状态码 500。",
            )
            .source("none", "无"),
        work: Span = time("work", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Processing time", "接收方业务耗时")
            .help(
                "The delay between the receiver's local transaction and its response.",
                "接收方的本地事务完成之后，隔多久才返回响应。",
            )
            .source("0: the receiver responds immediately", "0：立即响应"),
        /// The reconciliation interval; zero for never.
        reconcile: Span = time("reconcile", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Reconciliation interval", "对账间隔")
            .help(
                "How often the receiver queries the sender for committed orders; 0s disables reconciliation.",
                "接收方每隔多久向发送方查询已提交的订单；0s 表示不对账。",
            )
            .source(
                "off, to show why reconciliation is needed; WeChat Pay issues a daily statement",
                "默认关闭，以便演示对账的必要性；微信支付每天提供一份账单",
            ),
        answer_timeout: Span = shared::ANSWER_TIMEOUT,
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = shared::mistakes()
            .source(
                "WeChat Pay, Payment notification: handling duplicate and forged notifications",
                "微信支付《支付通知》：重复通知与“假通知”的处理要求",
            ),
    }
}

/// Deliberate one-line bugs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// the notifier keeps its queue in memory
    #[mistake("memory-queue", "待通知的记录只放在内存里", messaging::property::IN_HANDS)]
    MemoryQueue,
    /// treat any response as success
    #[mistake("any-answer", "收到任何响应都算确认", messaging::property::IN_HANDS)]
    AnyAnswer,
    /// the receiver doesn't deduplicate by order ID
    #[mistake("no-number", "接收方不按订单号去重", eventual::property::NO_EFFECT_TWICE)]
    NoNumber,
    /// the receiver doesn't verify signatures
    #[mistake("no-signature", "接收方不验签", messaging::property::COMMITTED_FIRST)]
    NoSignature,
    /// retry immediately, without backoff
    #[mistake("impatient", "失败后立即重试，不按间隔等待", properties::SCHEDULE)]
    Impatient,
}

impl Settings {
    /// The business model.
    pub(crate) fn business(&self) -> Business {
        messaging::business(self.rows, self.orders, self.refuse).sandboxed_if(self.is_sandbox, self.stock)
    }

    /// Whether the notifier accepts the receiver's status 200 response as success.
    pub(crate) fn confirms(&self) -> bool {
        self.says_success || self.schedule.looks_at_the_status_only()
    }

    /// The broker's configuration.
    pub fn broker(&self) -> broker::server::Setup {
        let subscription = Subscription {
            topic: TOPIC,
            consumer: NOTIFIER,
            in_order: false,
            retry: Retry::Levels(broker::consumer_retries()),
            redeliver_after: REDELIVER,
        };
        broker::server::Setup {
            flush: Flush::BeforeReply,
            subscriptions: vec![subscription],
            checking: broker::Checking::default(),
        }
    }

    /// The reason why these settings conflict, if any.
    pub fn conflict(&self) -> Option<Text> {
        (self.reconcile > Span::ZERO && self.reconcile < Span::millis(10)).then_some(Text::new(
            "reconcile must be 0s (never) or at least 10ms",
            "reconcile 必须是 0s（不对账）或至少 10ms",
        ))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" => self.orders > 1,
            "answers" => !self.schedule.looks_at_the_status_only(),
            _ => true,
        }
    }
}
