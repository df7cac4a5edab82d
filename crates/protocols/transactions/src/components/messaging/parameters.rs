//! Parameters shared by the messaging protocols.

use super::Refuser;
use super::consumer::Refusal;
use crate::components::atomic_commitment::parameters as shared;
use faultline_protocol::prelude::*;

pub use shared::{AT_ONCE, FSYNC, LATENCY, LATENCY_MODEL, LatencyModel, ORDERS, ROWS, STOCK};

/// The service that refuses orders.
pub(crate) const REFUSE: Setting<Refuser> = choice("refuse")
    .named("Rejecting service", "拒绝方")
    .help(
        "Which service rejects orders. If the sender rejects (out of stock), nothing commits. If the receiver rejects (account over its limit), the sender has already committed.",
        "哪一方因业务原因拒绝订单。发送方库存不足时，事务不会提交；接收方账户超限时，发送方已经提交。",
    )
    .source("neither service, so the default run is the happy path", "默认双方都不拒绝，即正常流程");

/// How the receiver handles a refusal.
pub(crate) const ON_REFUSAL: Setting<Refusal> = choice("on-refusal")
    .named("On rejection", "业务拒绝的处理方式")
    .help(
        "What the receiver does when it rejects an order: record the order for manual handling, or return an error, which causes repeated redelivery.",
        "接收方拒绝订单后的处理方式：记录并转人工处理；或按普通错误返回失败，导致消息反复重投。",
    )
    .source(
        "common practice: don't retry a poison message (one that always fails) forever",
        "通行做法：总是失败的消息（毒消息）不应无限重试",
    );

/// The client's response timeout.
pub(crate) const ANSWER_TIMEOUT: Setting<Span> =
    time("answer-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(5))
        .named("Response timeout", "响应超时")
        .help(
            "How long the client waits for a response before retrying with the same order ID.",
            "客户端等待响应的时间，超时后用同一个订单号重试。",
        )
        .source("a typical RPC timeout: 5 s", "服务间调用的常见超时：5 s");

/// A generic broker's redelivery timeout.
pub(crate) const REDELIVER: Setting<Span> = time("redeliver", Span::millis(10)..=DURATION_MAX, Span::seconds(30))
    .named("Redelivery timeout", "重投间隔")
    .help(
        "How long the broker waits for an acknowledgement before redelivering.",
        "消息队列等待消费确认的时间，超时后重新投递。",
    )
    .source("Amazon SQS: visibility timeout, 30 s", "Amazon SQS：可见性超时（visibility timeout），30 s");

/// The custom fault that clears the dedup table.
pub(crate) const CLEAN: CustomFault = CustomFault {
    key: "clean",
    name: Text::new("Clear the dedup table", "清空去重表"),
    help: Text::new(
        "Deletes every row from the receiver's dedup table, on the assumption that no more duplicates will arrive.",
        "清空接收方的去重表（假定之后不会再收到重复消息）。",
    ),
    applies: is_receiver,
    arguments: &[],
};

/// Whether the node is the receiver: it has the same name in every protocol.
pub(crate) fn is_receiver(node: NodeId, topology: &Topology) -> bool {
    topology.name(node) == "b"
}

/// The parameter that selects a deliberate mistake.
pub(crate) const fn mistakes<T: Choices>() -> Setting<T> {
    choice("mistake").named("Mistake", "故意引入的错误").help(
        "A deliberate one-line bug in the protocol, of a kind seen in real systems.",
        "在协议中故意引入一处单行代码的 bug。这类错误都曾在真实系统中出现过。",
    )
}
