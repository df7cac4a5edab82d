//! Parameters shared by the messaging protocols.

use super::Refuser;
use super::consumer::Refusal;
use crate::atomic_commitment::parameters as shared;
use faultline_protocol::prelude::*;

pub use shared::{AT_ONCE, FSYNC, LATENCY, LATENCY_MODEL, LatencyModel, ORDERS, ROWS};

/// The upper bound of duration parameters.
pub const TIME_MAX: Span = Span::seconds(100_000);

/// The service that refuses orders.
pub const REFUSE: Setting<Refuser> = choice("refuse")
    .named("Refusing service", "拒绝方")
    .help(
        "Which service refuses orders. The sender is out of stock, so nothing commits. The receiver's account is \
         over its limit, but by then the sender has committed.",
        "由谁在业务上拒绝。发送方库存不足，就什么都不会提交；接收方账户超限，而此时发送方已经提交。",
    )
    .source("neither, to start with the normal case", "默认无人拒绝，先看正常情况");

/// How the receiver handles a refusal.
pub const ON_REFUSAL: Setting<Refusal> = choice("on-refusal")
    .named("On refusal", "业务拒绝时")
    .help(
        "What the receiver does when it refuses an order: record it for manual handling, or fail as on any error, so \
         that the message is redelivered repeatedly.",
        "接收方在业务上拒绝时怎么做：留下记录，交给人处理；或者当作普通错误返回失败，于是消息反复重投。",
    )
    .source(
        "common practice: don't retry a poison message (one that always fails) forever",
        "通行做法：总是失败的消息（毒消息）不应无限重试",
    );

/// The client's response timeout.
pub const ANSWER_TIMEOUT: Setting<Span> = time("answer-timeout", Span::millis(1)..=TIME_MAX, Span::seconds(5))
    .named("Response timeout", "响应超时")
    .help(
        "How long the client waits for a response before retrying with the same order ID.",
        "客户端等多久没有响应，就用同一个订单号重发订单。",
    )
    .source("a typical RPC timeout: 5 s", "服务间调用的常见超时：5 s");

/// A generic broker's redelivery timeout.
pub const REDELIVER: Setting<Span> = time("redeliver", Span::millis(10)..=TIME_MAX, Span::seconds(30))
    .named("Redelivery timeout", "重投间隔")
    .help(
        "How long the broker waits for an acknowledgement before redelivering.",
        "一次投递多久没有响应，消息队列就重新投递。",
    )
    .source("Amazon SQS: visibility timeout, 30 s", "Amazon SQS：可见性超时（visibility timeout），30 s");

/// The intervention that clears the dedup table.
pub const CLEAN: Intervention = Intervention {
    key: "clean",
    name: Text::new("Clear the dedup table", "清空去重表"),
    help: Text::new(
        "Deletes every row of the receiver's dedup table, as if no more duplicates could arrive.",
        "删除接收方去重表里的全部记录，误以为不会再有重复消息。",
    ),
    applies: is_receiver,
    arguments: &[],
};

/// Whether the node is the receiver: it has the same name in every protocol.
pub fn is_receiver(node: NodeId, topology: &Topology) -> bool {
    topology.name(node) == "b"
}

/// The parameter that selects a deliberate mistake.
pub const fn mistakes<T: Choices>() -> Setting<T> {
    choice("mistake").named("Mistake", "故意的错误").help(
        "A deliberate one-line bug in the protocol, of a kind seen in real systems.",
        "故意把协议中的一行写错。这些错误在真实系统里都出现过。",
    )
}
