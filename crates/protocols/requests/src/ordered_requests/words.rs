//! The protocol's summary, model scope, glossary and custom faults.

use super::instance::JOIN;
use super::message::{Action, BrokerMessage, ClientTimer, Message, Step, Timer};
use super::settings::PARTITIONS_MAX;
use super::tables::Row;
use faultline_components::broker::partitioned::{group::Refusal, log::Record, message::Session, server::GROW};
use faultline_components::redis::terms as redis;
use faultline_components::store::{Commit, Response};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Insert, update, delete: with several instances and threads, an order's steps can be reordered. Either route each \
     order to one queue or partition, or add sequence numbers and let the database reject out-of-order writes.",
    "插入、修改、删除：多实例、多线程处理时，同一订单的步骤会乱序。要么把每笔订单路由到同一个队列或分区，要么给步骤加序号，由数据库拒绝乱序的写入。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "A router with a hash ring, threads, in-memory queues, and a Redis lock acquired by polling.",
        "基于哈希环路由的接入服务、线程、内存队列，以及通过轮询获取的 Redis 锁。",
    ),
    Text::new(
        "Kafka's partitioners, sequence numbers, generations and eager rebalancing.",
        "Kafka 的分区器、生产者序号、generation 和全量（eager）重平衡。",
    ),
    Text::new(
        "The queue locks of RocketMQ's classic client (the 4.x API): valid for 60 s at the broker and 30 s at the client, renewed every 20 s.",
        "RocketMQ 经典客户端（4.x API）的队列锁：Broker 端有效期 60 秒，客户端 30 秒，每 20 秒续期。",
    ),
    Text::new(
        "Each step writes the order's full state; a delete leaves a versioned tombstone.",
        "每一步都写入订单的完整状态；删除采用软删除，保留记录和版本号。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Pull-based consumption. Here the broker assigns partitions and pushes messages, even to a paused consumer. A real consumer polls, so after a pause it holds only the messages it had already fetched.",
        "拉取模式：这里由 Broker 分配分区并推送消息，消费者停顿期间也照常推送。真实的消费者主动拉取，从停顿中恢复时，本地只有此前已拉取的消息。",
    ),
    Text::new(
        "Reordering of an idempotent producer's first batch. Kafka 3.8 accepts any sequence number from a producer that is new to a partition, so the second batch can overtake a failed first one. Here no other batch is sent while the first is in flight.",
        "幂等生产者首批消息的乱序。在 Kafka 3.8 中，生产者首次写入某个分区时，任意序号都会被接受，因此首批发送失败时，第二批可能先写入。这里首批单独发送，收到确认后才发送后续消息。",
    ),
    Text::new("Batching: here an offset is committed after each step.", "批量处理（本模型每处理一步就提交一次位移）。"),
    Text::new(
        "A fenced handover on the hash ring, where the database checks the ring's epoch. Here only Kafka's generations provide fencing.",
        "哈希环迁移键时的 fencing（由数据库校验哈希环的 epoch）。这里只支持基于 Kafka generation 的 fencing。",
    ),
    Text::new(
        "Broker replicas, cooperative rebalancing, max.poll.interval.ms and dead-letter queues.",
        "Broker 副本、增量重平衡、max.poll.interval.ms 和死信队列。",
    ),
    Text::new(
        "RabbitMQ itself: only the effect of prefetch and requeueing on ordering is modelled.",
        "RabbitMQ 本身：只模拟预取和重新入队对顺序的影响。",
    ),
    Text::new(
        "Health checks: the router detects a broken connection, but not a pause.",
        "健康检查：接入服务只能发现连接断开，发现不了停顿。",
    ),
];

pub const TERMS: &[Term] = terms![
    Action::TERMS,
    Message::TERMS,
    BrokerMessage::TERMS,
    Refusal::TERMS,
    Record::<Step>::TERMS,
    Session::TERMS,
    &chosen_terms(&[Response::<Row>::TERMS], ["committed", "zero-rows"]),
    Commit::<Row>::TERMS,
    ClientTimer::TERMS,
    Timer::TERMS,
    &[redis::SET, redis::OK, redis::NIL, redis::EVAL_UNLOCK, redis::INTEGER],
];

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: JOIN,
        name: Text::new("The instance joins", "加入"),
        help: Text::new(
            "A standby instance comes online and takes a share of the load.",
            "备用实例上线，开始分担请求。",
        ),
        applies: |node, topology| topology.name(node).starts_with('s'),
        arguments: &[],
    },
    CustomFault {
        key: GROW,
        name: Text::new("Partitions are added", "增加分区"),
        help: Text::new(
            "Existing messages stay in their partitions; new ones are spread over all partitions.",
            "已有消息留在原分区，新消息按新的分区数分配。",
        ),
        applies: |node, topology| topology.name(node) == "mq",
        arguments: &[Argument::number("partitions", "partitions", "分区数", 2..=PARTITIONS_MAX)],
    },
];
