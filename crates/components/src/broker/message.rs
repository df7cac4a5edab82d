//! Messages between producers, the broker and consumers.

use super::{Body, Offset, Topic};
use faultline_protocol::prelude::*;

/// A broker message. Only `register` uses a connection, which tells the broker that a producer is alive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message<B: Body> {
    /// Asks the broker to store a message in a topic.
    #[request("publish", "发布", "请求消息队列把消息写入主题。")]
    #[about(body)]
    Publish { topic: Topic, body: B },
    /// The broker has appended the message to its log.
    #[word("published", "已保存", "消息已写入消息队列的日志。")]
    Published { subject: Subject },
    /// Asks the broker to store a message but hide it from consumers.
    #[request("half", "半消息（half）", "请求消息队列保存消息，但暂时对消费者不可见。")]
    #[about(body)]
    Half { topic: Topic, body: B },
    /// The half message is stored: the local transaction may begin.
    #[word("half-stored" = "half message stored", "半消息已保存", "半消息已保存，可以执行本地事务。")]
    HalfStored { subject: Subject, half: Offset },
    /// The local transaction has committed: deliver the message. One-way, with no response.
    ///
    /// The local transaction is rolled back: never deliver the message.
    ///
    /// Not decided yet: ask again.
    #[commit("end-commit" = "end: commit", "提交（end-commit）", "本地事务已提交：消息可以投递。单向发送，没有响应。")]
    #[abort("end-rollback" = "end: rollback", "回滚（end-rollback）", "本地事务已回滚：消息不再投递。")]
    #[word("end-unknown" = "end: unknown", "未知（end-unknown）", "事务状态未定：请稍后再回查。")]
    End { subject: Subject, half: Offset, outcome: Option<Outcome> },
    /// The broker asks any producer in the group for the outcome of a local transaction.
    #[request("check-back", "回查（check-back）", "消息队列向生产者组的任意一个实例询问本地事务的结果。")]
    #[about(body)]
    CheckBack { half: Offset, body: B },
    /// Announces that a producer in the group is alive and can receive check-backs.
    #[request("register", "注册", "声明生产者组中的某个实例在线，可以接收回查请求。")]
    Register,
    /// A delivery or redelivery to the consumer.
    #[request("deliver", "投递", "把消息投递给消费者，可能是第一次，也可能是重投。")]
    #[about(body)]
    Deliver { offset: Offset, body: B, failures: u8 },
    /// The consumer's acknowledgement: don't redeliver this message.
    #[word("consumed", "已消费", "消费者确认消费成功，无需重投。")]
    Consumed { subject: Subject, offset: Offset },
    /// The consumer has failed and asks for a later redelivery.
    ///
    /// `RECONSUME_LATER`.
    #[word("consume-later" = "consume later", "稍后重试（consume-later）", "消费失败，请求稍后重投。")]
    ConsumeLater { subject: Subject, offset: Offset },
}

/// The broker's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// A delivery was not acknowledged in time.
    #[word("redeliver", "重投超时", "消息投递后，超时未收到确认。")]
    Redeliver(Offset),
    /// A failed message is due for redelivery.
    #[word("retry-due" = "retry due", "下次重投", "消费失败的消息到了重投时间。")]
    RetryDue(Offset),
    /// The periodic scan of unresolved half messages.
    #[word("check-halves" = "half-message scan", "扫描半消息", "定时扫描状态未定的半消息。")]
    CheckHalves,
    /// The periodic flush of the broker's log to disk.
    #[word("flush", "刷盘", "定时把日志写入磁盘。")]
    Flush,
}
