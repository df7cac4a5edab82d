//! Parameters that the transaction protocols share, so that all of them run under the same load and network.

use super::PARTICIPANTS_MAX;
use crate::components::business::{Business, ROWS_MAX};
use faultline_protocol::prelude::*;

pub use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};

/// The number of participants.
pub const PARTICIPANTS: Setting<u8> = number("participants", 1..=PARTICIPANTS_MAX as u32, 3)
    .named("Databases", "数据库数量")
    .help("How many databases every order touches.", "每个订单涉及多少个数据库。")
    .source(
        "the smallest cluster that still has a majority with one node down",
        "一个节点宕机后仍能形成多数派的最小集群规模",
    );

/// The number of orders.
pub const ORDERS: Setting<u32> = number("orders", 1..=20_000, 1)
    .named("Orders", "订单数")
    .help("How many orders the client places, one transaction each.", "客户端的下单总数，每笔订单对应一个事务。")
    .source("one order is enough to show the protocol", "一个订单就足以演示协议");

/// The number of concurrent orders.
pub const AT_ONCE: Setting<u32> = number("at-once", 1..=1_000, 1)
    .named("Concurrent orders", "并发订单数")
    .help("How many orders are in flight at once.", "同时进行的订单数。")
    .source("one order is enough to show the protocol", "一个订单就足以演示协议");

/// Outside a sandbox, the stock covers the orders.
pub const STOCK: Setting<u16> = number("stock", 20..=10_000, 10_000).named("Stock in a sandbox", "沙盒中的库存").help(
    "The initial stock of each product in a sandbox. Payments accepts the price of less than half of it, and of fewer than 500 units.",
    "沙盒中每种商品的初始库存。支付限额低于一半库存的总价，且不足 500 件的总价。",
);

/// The number of rows that the orders contend for.
pub const ROWS: Setting<u16> = number("rows", 1..=ROWS_MAX as u32, 2)
    .named("Products", "商品种类")
    .help(
        "Each product is one row in every database. Fewer products mean more lock contention.",
        "每种商品在各数据库中占一行。种类越少，锁竞争越激烈。",
    )
    .source(
        "with two products, orders for different products do not block each other",
        "有两种商品时，不同商品的订单互不阻塞",
    );

/// The client's timeout. Each protocol gives the source of its default.
pub const ANSWER_TIMEOUT: Setting<Span> = time("answer-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(60))
    .named("Client timeout", "客户端超时")
    .help(
        "How long the client waits for a response before it queries the order's result.",
        "客户端等待响应的时间，超时后主动查询订单结果。",
    );

/// The database that rejects every order.
pub const REFUSE: Setting<Refuser> = choice("refuse")
    .named("Rejecting database", "拒绝方")
    .help(
        "The database that rejects every order, because the item is out of stock or the card is over its limit.",
        "指定哪个数据库拒绝所有订单（库存不足或银行卡超出限额）。",
    )
    .source("a business rejection, not a fault", "这是业务上的拒绝，不是故障");

/// The argument of a custom fault that targets one transaction.
pub const TRANSACTION: &[Argument] = &[Argument::subject("transaction", "transaction", "事务", 1..=20_000)];

/// Whether the node is a participant with its own database.
pub fn is_participant(node: NodeId, topology: &Topology) -> bool {
    matches!(topology.nodes[node.index()].position, Position::Service(_))
}

/// The number, from 1, of the participant that rejects every order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Refuser(pub Option<u8>);

impl Choices for Refuser {
    const ALL: &'static [Choice] = &[
        word("none", "none", "无"),
        word("p1", "Stock", "库存"),
        word("p2", "Payments", "支付"),
        word("p3", "Orders", "订单"),
        word("p4", "Coupons", "优惠券"),
        word("p5", "Points", "积分"),
        word("p6", "Shipping", "配送"),
        word("p7", "Invoices", "发票"),
        word("p8", "Gift boxes", "礼盒"),
    ];

    fn of(key: &str) -> Refuser {
        Refuser(key.strip_prefix('p').and_then(|number| number.parse().ok()))
    }
}

/// An error if the rejecting database does not exist.
pub fn too_few(Business { refuses, databases, .. }: Business) -> Option<Text> {
    let refuses = refuses.filter(|refuses| *refuses > databases)?;
    Some(say!(
        "refuse=p{refuses} needs at least {refuses} databases, and there are {databases}",
        "refuse=p{refuses} 至少需要 {refuses} 个数据库，而现在只有 {databases} 个"
    ))
}
