//! Messages and timers.

use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::messaging::{Event, client, consumer};
use faultline_components::broker::{self, Offset};
use faultline_components::carries;
use faultline_protocol::prelude::*;

/// Any message of this protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(client::Message),
    #[inner]
    Broker(broker::message::Message<Event>),
    #[inner]
    Receiver(consumer::Message),
    #[inner]
    Database(Database),
}

/// Messages between producers and their shared database, over connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Database {
    /// Execute this order's local transaction.
    #[request("execute", "执行", "执行这个订单的本地事务。")]
    Execute { transaction: Transaction, order: Order },
    /// The outcome of the local transaction.
    #[word("executed", "执行结果", "本地事务的结果。")]
    Executed { transaction: Transaction, outcome: Outcome },
    /// A query for the outcome of this order's local transaction.
    #[request("query", "查询", "查询该订单的本地事务结果。")]
    Query { transaction: Transaction, half: Offset },
    /// The transaction's status in the database: committed, aborted, or no row.
    ///
    /// The transaction status.
    #[word("standing" = "status", "事务状态（status）", "数据库中的事务状态：已提交、已回滚或没有记录。")]
    TransactionStatus { transaction: Transaction, half: Offset, outcome: Option<Outcome> },
}

carries! {
    Message {
        Client: client::Message;
        Broker: broker::message::Message<Event>;
        Receiver: consumer::Message;
    }
}

/// A producer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum ProducerTimer {
    /// The producer times out waiting for the broker to acknowledge a half message.
    #[word("send-timeout" = "send timeout", "发送超时", "消息队列没有确认收到半消息。")]
    SendTimeout(Transaction),
    /// The producer's periodic registration with the broker.
    #[word("heartbeat", "心跳", "生产者定时向消息队列注册。")]
    Heartbeat,
}

/// The local transaction finishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("work" = "local work", "执行", "本地事务执行完毕。")]
pub struct Work(pub Transaction);
