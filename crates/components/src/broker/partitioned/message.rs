//! Messages of a partitioned topic: datagrams for producers, connections for consumers.

use super::Partition;
use super::group::Refusal;
use super::sequences::Batch;
use crate::broker::Body;
use faultline_protocol::prelude::*;
use std::ops::Range;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message<B: Body + Named> {
    /// With sequence numbers if the producer is idempotent.
    #[named_by(body)]
    Produce { body: B, partition: Partition, batch: Option<Batch> },
    /// The message is in its partition, on disk.
    #[word("stored", "已保存", "消息已写入分区并落盘。")]
    Stored { body: B },
    /// Rejected: there is a gap in the sequence numbers.
    #[word("out-of-sequence" = "out of sequence", "序号不连续", "序号不连续，拒绝写入。")]
    OutOfSequence { body: B },
    /// Tells a producer the current partition count.
    #[word("metadata", "元数据", "通知生产者当前的分区数。")]
    #[about]
    Metadata { partitions: u32 },
    /// A consumer requests a partition assignment.
    #[request("join-group" = "join group", "加入消费组", "消费者请求分配分区。")]
    Join,
    /// The partitions assigned to this consumer.
    #[word("assigned", "分配结果", "分给这个消费者的分区。")]
    #[about]
    Assigned { generation: u32, partitions: Range<Partition> },
    /// The consumer is alive.
    #[request("heartbeat", "心跳", "消费者报告自己仍然存活。")]
    #[about]
    Heartbeat { generation: u32 },
    /// The error response to a heartbeat or a commit. Successes get no response.
    #[inner]
    Refused(Refusal),
    #[named_by(body)]
    Deliver { body: B, partition: Partition, offset: u32 },
    /// Messages before this offset won't be redelivered.
    #[request("commit-offset" = "commit offset", "提交位移", "该位移之前的消息不再重新投递。")]
    #[about]
    Commit { partition: Partition, offset: u32, generation: Option<u32> },
    /// Acquires queue locks and renews those already held.
    #[request("lock", "锁定队列", "申请队列锁，并为已有的锁续期。")]
    #[about]
    Lock { acquire: Vec<Partition>, renew: Vec<Partition> },
    /// Lists which of the requested locks the consumer now holds.
    #[word("locked", "加锁结果", "返回消费者申请的锁中已成功持有的那些。")]
    #[about]
    Locked { acquired: Vec<Partition>, renewed: Vec<Partition> },
    /// Releases queue locks.
    #[request("unlock", "解锁队列", "释放队列锁。")]
    #[about]
    Unlock { queues: Vec<Partition> },
}

/// A consumer's session has timed out.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[word("session", "会话超时", "消费者的会话已超时。")]
pub struct Session(Subject, pub NodeId);

impl Session {
    pub fn of(consumer: NodeId) -> Session {
        Session(Subject(consumer.0.into()), consumer)
    }
}
