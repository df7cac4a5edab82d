//! Messages and timers.

use super::versions::Versions;
use crate::components::causality::VersionVector;
use crate::components::register;
use faultline_components::carries;
use faultline_protocol::prelude::*;

/// A message between a client and its coordinator.
pub type ClientMessage = register::Message<VersionVector>;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(ClientMessage),
    /// The coordinator sends a write to a replica.
    #[request("store", "写副本", "协调节点把写入发给副本。")]
    Store {
        /// The request ID.
        request_id: RequestId,
        versions: Versions,
    },
    /// Asks a fallback node to store a write as a hint for an unresponsive replica.
    #[request("stand-in" = "fallback write", "代写", "请求备用节点把写入暂存为 hint，之后补发给无响应的副本。")]
    StandIn {
        /// The request ID.
        request_id: RequestId,
        replica: NodeId,
        versions: Versions,
    },
    /// The write is on disk.
    #[word("ack", "确认", "写入已落盘。")]
    Ack {
        /// The request ID.
        request_id: RequestId,
    },
    /// The coordinator reads a node's versions.
    #[request("fetch", "读副本", "协调节点读取某个节点上的数据版本。")]
    Fetch {
        /// The request ID.
        request_id: RequestId,
        of_stand_in: bool,
    },
    /// The versions on the node's disk.
    #[word("copy" = "read response", "副本数据", "该节点磁盘上的版本。")]
    Copy {
        /// The request ID.
        request_id: RequestId,
        versions: Versions,
    },
    /// The merged versions, sent to a stale replica.
    #[request("repair", "修复", "把合并后的结果写回落后的副本。")]
    Repair {
        /// The request ID.
        request_id: RequestId,
        versions: Versions,
    },
    /// Replays a write that the replica missed (hinted handoff).
    #[request("hint", "补发 hint", "把副本错过的写入补发给它（hinted handoff）。")]
    #[about]
    Hint { versions: Versions },
    /// The replica has the hint on disk.
    #[word("taken" = "hint ACK", "hint 确认", "副本已把 hint 落盘。")]
    #[about]
    Taken { versions: Versions },
    /// A node has restarted. Real stores announce this by gossip.
    #[word("up", "已上线", "节点重启完毕。真实系统靠 gossip 传播这个消息。")]
    Up,
}

carries!(Message {
    Client: ClientMessage;
});

impl register::CarriesRegister for Message {
    type Session = VersionVector;
}

/// The ID of a read, write or repair at its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RequestId {
    /// Starts at 1.
    pub number: u32,
    /// The coordinator's start time, so that a response from before a restart matches no later ID.
    pub started: LocalTime,
}

impl About for RequestId {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Timer {
    /// The coordinator stops waiting for unresponsive nodes.
    #[word("silence" = "replica timeout", "副本超时", "协调节点不再等待未响应的节点。")]
    Silence {
        /// The request ID.
        request_id: RequestId,
    },
    /// The next hint replay attempt is due.
    #[word("hand-off" = "handoff", "定时补发", "再次尝试补发 hint。")]
    HandOff { number: u32, replica: NodeId },
    /// A tombstone's grace period ends.
    #[word("purge", "墓碑到期", "墓碑的保留期已满。")]
    Purge,
    /// The scheduled repair compares all replicas.
    #[word("anti-entropy", "反熵修复", "定期修复：比对所有副本。")]
    AntiEntropy,
    /// A message's sampled network delay has elapsed.
    #[word("transit" = "network delay", "传输延迟", "这条消息的随机网络延迟已结束。")]
    Transit { number: u32, to: NodeId, message: Message },
}
