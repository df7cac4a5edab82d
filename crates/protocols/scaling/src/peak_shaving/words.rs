//! The protocol's summary, scope, terms and custom faults.

use super::broker::QueueRecord;
use super::database::{EXPIRE, PAY, RECONCILE};
use super::message::{Decision, Message, Reply, Timer};
use super::redis::FAIL_OVER;
use super::tables::Transaction;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "A flash sale brings more requests than the database can serve, and more buyers than units in stock. Redis reserves the stock, a bounded queue absorbs the burst, and the database is the source of truth.",
    "秒杀时，请求量超过数据库的处理能力，买家人数也超过库存量。用 Redis 预扣库存，用有界队列削峰，最终以数据库为准。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Buyers who time out, retry and give up. With a queue, a buyer accepts the result of any attempt. Without a queue, a buyer accepts only the response to the latest attempt.",
        "买家会超时、重试和放弃。有队列时，买家接受任何一次请求的结果；没有队列时，只接受最近一次请求的响应。",
    ),
    Text::new(
        "A Lua script in Redis with a deduplication marker per buyer; an asynchronous replica.",
        "Redis 的 Lua 预扣脚本和买家去重标记；异步复制的从库。",
    ),
    Text::new(
        "A durable queue with a length limit, four policies, acks and redelivery.",
        "持久化队列：长度上限、四种排队策略、ack 和重新投递。",
    ),
    Text::new(
        "Workers, row locks, a unique key and a conditional update; expiry of unpaid orders.",
        "工作线程、行锁、唯一键和条件更新；未支付订单超时关闭。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Database slowdown under overload: here every transaction takes the same time, even for a rejected order.",
        "数据库过载时的性能下降：这里所有事务耗时相同，包括拒单的事务。",
    ),
    Text::new(
        "The capacity of the gateway, Redis and the broker: they are never the bottleneck.",
        "网关、Redis 和消息队列的容量上限：这里假设三者都不会成为瓶颈。",
    ),
    Text::new(
        "Polling for the result: here the result is pushed to the buyer once.",
        "轮询结果：这里只向买家推送一次。",
    ),
    Text::new(
        "Separate consumer processes. Here the workers crash together with the database.",
        "独立部署的消费者：本模型中，数据库宕机时工作线程也会一起停止。",
    ),
    Text::new(
        "Silent drops, as with RabbitMQ's drop-head: here the buyer gets a “busy” response when an order is dropped.",
        "静默丢弃（如 RabbitMQ 的 drop-head）：本模型丢弃订单时，会向买家返回“系统繁忙”。",
    ),
    Text::new("Rate limiting, captchas and bots.", "网关限流、验证码和防刷。"),
    Text::new(
        "Sentinel and replica resynchronisation. A node that restarts after a failover connects to the old primary.",
        "Sentinel 与从库的重新同步：这里主从切换后，重启的节点仍会连接旧主库。",
    ),
    Text::new(
        "Scheduled jobs for payment, expiry and reconciliation. Here, you trigger each one manually.",
        "支付、关单和对账的定时任务：这里都是手动触发。",
    ),
];

pub const TERMS: &[Term] =
    terms![Message::TERMS, Decision::TERMS, Reply::TERMS, Timer::TERMS, QueueRecord::TERMS, Transaction::TERMS];

fn is_database(node: NodeId, topology: &Topology) -> bool {
    topology.name(node) == "db"
}

pub const CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: RECONCILE,
        name: Text::new("Reconcile Redis", "对账，校准 Redis"),
        help: Text::new(
            "Overwrites Redis with the stock and the buyer list from the database. The result is accurate only if no order is in flight.",
            "用数据库的库存和订单覆盖 Redis。没有在途订单时才准确。",
        ),
        applies: |node, topology| is_database(node, topology) && topology.named("r").is_some(),
        arguments: &[],
    },
    CustomFault {
        key: FAIL_OVER,
        name: Text::new("Fail over to the replica", "主从切换"),
        help: Text::new(
            "Promotes the replica, whose stock count may be stale.",
            "从库升为主库，它的库存数可能是旧值。",
        ),
        applies: |node, topology| topology.name(node) == "r2",
        arguments: &[],
    },
    CustomFault {
        key: EXPIRE,
        name: Text::new("Expire unpaid orders", "超时关单"),
        help: Text::new(
            "A job reads the unpaid orders, then closes them and restores their stock.",
            "任务先查出未支付订单，随后关单并回补库存。",
        ),
        applies: is_database,
        arguments: &[],
    },
    CustomFault {
        key: PAY,
        name: Text::new("Payment callback", "支付回调"),
        help: Text::new(
            "Marks the buyer's order as paid, unless it is closed.",
            "将订单标记为已支付（已关闭的订单除外）。",
        ),
        applies: is_database,
        arguments: &[Argument::subject("buyer", "buyer", "买家", 1..=2_000)],
    },
];
