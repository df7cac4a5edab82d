//! What servers and clients say to each other, and what they wait for. What comes from a server begins with its term.

use super::log::{Entry, EntryId, Snapshot};
use faultline_components::consensus::Request;
use faultline_components::consensus::client::{Answer, Asks};
use faultline_protocol::prelude::*;

/// Entries, or none: a heartbeat obeys the same rules.
#[derive(Clone, Debug, Serialize)]
pub struct Append {
    pub term: u32,
    /// The entry before those that are sent: the receiver must have it.
    pub previous: EntryId,
    pub entries: Vec<Entry>,
    /// Up to where the leader knows the log to be committed.
    pub commit: u32,
    /// Answers repeat it, so that the leader knows since when it is still followed.
    pub round: u32,
}

/// It is about the first entry that it carries.
impl About for Append {
    fn subject(&self) -> Subject {
        Subject(self.previous.index + 1)
    }
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// Would you vote for me? Nobody changes its term or votes yet.
    #[request("pre-vote", "预投票（pre-vote）", "如果我参选，你会投给我吗？双方都不改变任期，也不真正投票。")]
    PreVote { term: u32, last: EntryId },
    /// Whether it would vote so.
    #[word("pre-voted", "预投票答复（pre-voted）", "会不会投给它。")]
    PreVoted { term: u32, granted: bool },
    /// Vote for me in this term: my log ends there.
    #[request("vote", "请求投票（vote）", "请在这个任期投我一票，附上我的日志末尾。")]
    Vote { term: u32, last: EntryId, by_request: bool },
    /// Whether it has the vote. One that is given is on disk.
    #[word("voted", "投票答复（voted）", "是否投给它；投出的票已经落盘。")]
    Voted { term: u32, granted: bool },
    /// Put these entries into your log.
    #[request("append", "追加（append）", "把这些条目追加到日志。")]
    Append(Append),
    /// I am still your leader: the log ends here.
    #[request("heartbeat", "心跳（heartbeat）", "我还是领导者，日志到此为止。")]
    #[about]
    Heartbeat(Append),
    /// My log is yours up to there, and on disk.
    #[word("appended", "已追加（appended）", "我的日志到此处与你一致，并已落盘。")]
    #[about(matched)]
    Appended { term: u32, matched: u32, round: u32 },
    /// I lack the entry before these, or I know of a later term.
    #[abort("refused", "拒绝追加（refused）", "前一条对不上，或者我见过更高的任期。")]
    #[about(asked)]
    Refused { term: u32, asked: u32, nearest: EntryId, round: u32 },
    /// Take this state: the entries behind it are gone.
    #[request("snapshot", "快照（snapshot）", "直接采用这个状态，之前的条目已经清理掉了。")]
    #[about]
    Snapshot { term: u32, snapshot: Snapshot, round: u32 },
    /// Stand for election at once: I hand over to you.
    #[request("lead", "接任（lead）", "请立刻参选：我把领导权交给你。")]
    #[about]
    Lead { term: u32 },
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
    /// A client reads here: how much must I have applied?
    #[request("ask-index", "询问提交位置（ask-index）", "有客户端来我这里读取：我至少要应用到哪一条？")]
    #[about]
    AskIndex { term: u32, request: Request },
    /// So much was committed when you asked, and I still led.
    #[word("index", "提交位置（index）", "你来问时日志已提交到这里，而且我仍是领导者。")]
    #[about(index)]
    Index { term: u32, request: Request, index: u32 },
}

impl Message {
    /// The term of the server that says it; none of a client.
    pub fn term(&self) -> Option<u32> {
        match self {
            Message::PreVote { term, .. }
            | Message::PreVoted { term, .. }
            | Message::Vote { term, .. }
            | Message::Voted { term, .. }
            | Message::Append(Append { term, .. })
            | Message::Heartbeat(Append { term, .. })
            | Message::Appended { term, .. }
            | Message::Refused { term, .. }
            | Message::Snapshot { term, .. }
            | Message::AskIndex { term, .. }
            | Message::Index { term, .. }
            | Message::Lead { term } => Some(*term),
            Message::Add { .. } | Message::Read { .. } | Message::Value { .. } | Message::Elsewhere { .. } => None,
        }
    }

    /// Whether its term is only a question: what would be if there were an election.
    pub fn is_trial(&self) -> bool {
        matches!(self, Message::PreVote { .. } | Message::PreVoted { granted: true, .. })
    }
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
    /// No leader was heard for so long that this server stands for election.
    #[word("election" = "election timeout", "选举超时", "太久没有领导者的消息，该参选了。")]
    Election,
    /// The leader shows that it is there.
    #[word("beat" = "heartbeat due", "心跳到期", "领导者该发心跳了。")]
    Beat,
    /// The one to whom the leader hands over has not taken over.
    #[word("handover" = "transfer timeout", "移交超时", "对方迟迟没有接任。")]
    HandOver,
    /// The client has something new to ask.
    #[word("next" = "next request", "下一个请求", "客户端要发下一个请求了。")]
    Next,
    /// The client has waited long enough for an answer.
    #[word("patience" = "request timeout", "请求超时", "客户端等不到答复，去问另一台。")]
    Patience,
}
