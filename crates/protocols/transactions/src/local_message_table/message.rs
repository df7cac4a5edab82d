//! Messages and timers.

use super::outbox::RowId;
use crate::components::database::Transaction;
use crate::components::messaging::{Event, client, consumer};
use faultline_components::broker;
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
    Table(Table),
}

/// Messages between a relay and the sender's database, over a connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Table {
    /// A relay polls the outbox for pending rows.
    #[request("poll", "轮询", "投递任务轮询消息表中待发送的记录。")]
    Poll,
    /// A relay tails the binlog and receives each row as it commits.
    #[request("capture", "CDC 订阅", "投递任务订阅 binlog，每行记录一提交就能收到。")]
    Capture,
    /// Pending outbox rows.
    #[word("rows", "待发送记录", "消息表中待发送的行。")]
    Rows { rows: Vec<(RowId, Event)> },
    /// The broker has stored this row's message.
    #[request("mark-sent" = "mark sent", "标记已发送（mark sent）", "该行对应的消息已写入消息队列。")]
    #[about(transaction)]
    MarkSent { row: RowId, transaction: Transaction },
    /// The outbox row is now marked as sent.
    #[word("marked", "已标记", "消息表中的这一行已标记为已发送。")]
    #[about(transaction)]
    Marked { row: RowId, transaction: Transaction },
}

carries! {
    Message {
        Client: client::Message;
        Broker: broker::message::Message<Event>;
        Receiver: consumer::Message;
    }
}

/// The sender's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum SenderTimer {
    /// The local transaction finishes and commits.
    #[word("work" = "local transaction", "执行本地事务", "本地事务执行完毕，准备提交。")]
    Work(Transaction),
    /// The sender times out waiting for a message's callback.
    #[word("rescan", "重新扫表", "消息已发出，但等待回执超时。")]
    Rescan(Transaction),
    /// The broker has not acknowledged a message.
    #[word("republish", "重新发布", "消息队列没有确认收到消息。")]
    Republish(Transaction),
}

/// A relay's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum RelayTimer {
    /// The next poll of the outbox is due.
    #[word("poll-interval" = "poll interval", "轮询间隔", "轮询间隔已到，再次查询消息表。")]
    Interval,
    /// The broker has not acknowledged a message.
    #[kind("republish")]
    Republish(Transaction),
}
