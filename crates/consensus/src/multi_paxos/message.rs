//! What servers and clients say to each other, and what they wait for.

use super::log::{Command, Proposal, Snapshot};
use faultline_components::consensus::Number;
use faultline_components::consensus::client::{Answer, Asks};
use faultline_protocol::prelude::*;

/// A datagram: it can be lost, doubled and overtaken.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// Phase 1, once for all slots from this one on: will you promise to accept nothing below this number?
    #[request("prepare", "准备（prepare）", "第一阶段，一次覆盖此后所有槽位：能否承诺不再接受编号更小的提案？")]
    #[about]
    Prepare { number: Number, first: u32 },
    /// A promise, with all that the server has accepted in those slots, and a snapshot if it has cleaned some of them away.
    #[word(
        "promise",
        "承诺（promise）",
        "承诺不再接受编号更小的提案，并附上自己在这些槽位接受过的提案；已清理的部分附上快照。"
    )]
    #[about]
    Promise { number: Number, snapshot: Option<Snapshot>, accepted: Vec<(u32, Proposal)> },
    /// The server has promised a higher number to somebody else.
    #[word("refuse", "拒绝（refuse）", "服务器已经承诺了更大的编号。")]
    #[about]
    Refuse { promised: Number },
    /// Phase 2: accept this command in this slot.
    #[request("accept", "接受（accept）", "第二阶段：请在这个槽位接受这个命令。")]
    #[about(slot)]
    Accept { number: Number, slot: u32, command: Command, chosen: u32 },
    /// The server has the command on its disk.
    #[word("accepted", "已接受（accepted）", "服务器已把这个命令落盘。")]
    #[about(slot)]
    Accepted { number: Number, slot: u32 },
    /// I still lead: all slots up to there are chosen. What do you lack?
    #[request("heartbeat", "心跳（heartbeat）", "我还是领导者，到此为止的槽位都已选定。你缺哪些？")]
    #[about]
    Heartbeat { number: Number, chosen: u32, below: u32, round: u32 },
    /// I still follow, and lack only these slots.
    #[word("following", "跟随（following）", "我仍在跟随，只缺这些槽位。")]
    #[about]
    Following { number: Number, below: u32, lacks: Vec<u32>, round: u32 },
    /// Take this state: the slots that led to it are gone.
    #[request("snapshot", "快照（snapshot）", "直接采用这个状态，之前的槽位已经清理掉了。")]
    #[about]
    Snapshot { number: Number, snapshot: Snapshot },
    /// Add one to the counter.
    #[request("add", "加一（add）", "给计数器加一。")]
    Add { number: u32 },
    /// What does the counter show?
    #[request("read", "读取（read）", "计数器现在是多少？")]
    Read { number: u32 },
    /// What the counter shows.
    #[word("value", "结果（value）", "计数器的值。")]
    Value { number: u32, value: u32 },
    /// Ask the leader, if I know one.
    #[word("elsewhere", "请找领导者（elsewhere）", "我不是领导者；知道是谁就告诉你。")]
    Elsewhere { number: u32, leader: Option<NodeId> },
}

impl Asks for Message {
    type Timer = Timer;
    const NEXT: Timer = Timer::Next;
    const PATIENCE: Timer = Timer::Patience;

    fn ask(number: u32, reads: bool) -> Message {
        if reads { Message::Read { number } } else { Message::Add { number } }
    }

    fn answer(&self) -> Option<Answer> {
        match *self {
            Message::Value { number, value } => Some(Answer::Value { number, value }),
            Message::Elsewhere { number, leader } => Some(Answer::Elsewhere { number, leader }),
            _ => None,
        }
    }
}

/// What a node waits for.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Timer {
    /// No leader was heard for so long that this server asks to lead.
    #[word("election" = "election timeout", "选举超时", "太久没有领导者的消息，该参选了。")]
    Election,
    /// The leader shows that it is there.
    #[word("beat" = "heartbeat due", "心跳到期", "领导者该发心跳了。")]
    Beat,
    /// The client has something new to ask.
    #[word("next" = "next request", "下一个请求", "客户端要发下一个请求了。")]
    Next,
    /// The client has waited long enough for an answer.
    #[word("patience" = "request timeout", "请求超时", "客户端等不到答复，去问另一台。")]
    Patience,
}
