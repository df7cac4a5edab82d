//! What travels between servers, and what they wait for.

use super::versions::Versions;
use faultline_components::causality::VersionVector;
use faultline_components::{carries, register};
use faultline_protocol::prelude::*;

/// Between a client and its coordinator.
pub type ClientMessage = register::Message<VersionVector>;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(ClientMessage),
    /// The coordinator sends a write to a replica.
    #[request("store", "写副本", "协调节点把写入发给副本。")]
    Store { ticket: Ticket, versions: Versions },
    /// A stand-in shall take a write in place of a silent replica, as a hint.
    #[request("stand-in" = "stand in", "代写", "请其他节点顶替没有响应的副本，把写入存成 hint。")]
    StandIn { ticket: Ticket, replica: NodeId, versions: Versions },
    /// It is on disk.
    #[word("ack", "确认", "已经落盘。")]
    Ack { ticket: Ticket },
    /// The coordinator asks for a server's copy.
    #[request("fetch", "读副本", "协调节点索取对方的数据。")]
    Fetch { ticket: Ticket, of_stand_in: bool },
    /// What the server has on disk.
    #[word("copy", "副本数据", "该节点磁盘上的版本。")]
    Copy { ticket: Ticket, versions: Versions },
    /// The merged copies, for a replica that is behind.
    #[request("repair", "修复", "把合并后的结果写回落后的副本。")]
    Repair { ticket: Ticket, versions: Versions },
    /// A write that the replica has missed is handed over (hinted hand-off).
    #[request("hint", "补发 hint", "把副本错过的写入补发给它（hinted handoff）。")]
    #[about]
    Hint { versions: Versions },
    /// The replica has the hint on disk.
    #[word("taken", "hint 已收到", "副本已把 hint 落盘。")]
    #[about]
    Taken { versions: Versions },
    /// A server has started again. Real stores spread this by gossip.
    #[word("up", "已上线", "节点重启完毕。真实系统靠 gossip 传播这个消息。")]
    Up,
}

carries!(Message {
    Client: ClientMessage;
});

impl register::Keeps for Message {
    type Session = VersionVector;
}

/// Names one read, write or repair at its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Ticket {
    /// From 1.
    pub number: u32,
    /// When the coordinator started: an answer from before a restart fits no ticket after it.
    pub started: LocalTime,
}

impl About for Ticket {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Timer {
    /// The coordinator waits no longer for silent servers.
    #[word("silence" = "replica timeout", "副本超时", "协调节点不再等没有响应的节点。")]
    Silence { ticket: Ticket },
    /// It is time to offer a hint to its replica.
    #[word("hand-off", "补发定时", "该尝试补发 hint 了。")]
    HandOff { number: u32, replica: NodeId },
    /// A tombstone has been kept for its time.
    #[word("purge", "墓碑到期", "墓碑的保留期已满。")]
    Purge,
    /// The scheduled repair is due: all copies are compared.
    #[word("anti-entropy", "反熵修复", "定期修复：比对所有副本。")]
    AntiEntropy,
    /// A message has waited out the delay that was drawn for it.
    #[word("transit", "传输延迟", "消息等完了为它抽取的延迟。")]
    Transit { number: u32, to: NodeId, message: Message },
}
