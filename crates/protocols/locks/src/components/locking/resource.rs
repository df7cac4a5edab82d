//! The storage that a lock protects. It rejects a write whose fencing token is lower than the highest it has seen.

use super::Hold;
use super::message::Message as MessageOf;
use super::recipe::Recipe;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// Messages between clients and the storage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// The holder's write, with its fencing token if any.
    ///
    /// The storage checks only the token; the hold is for the monitors.
    #[request("write", "写入", "持有者的写入，可带 fencing token。")]
    Write { hold: Hold, token: Option<u64> },
    /// The write is durable.
    #[word("accepted" = "write confirmed", "写入确认", "写入已落盘。")]
    Accepted { hold: Hold },
    /// The fencing token is stale.
    #[word("refused" = "write rejected", "写入被拒绝", "fencing token 已过期。")]
    Refused { hold: Hold },
}

/// An accepted write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[word("written" = "stored data", "存储数据", "已接受的写入。")]
pub struct Written {
    pub hold: Hold,
    pub token: Option<u64>,
}

/// The storage's durable state: the last write and the highest token.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Contents {
    last: Option<Hold>,
    newest: Option<u64>,
}

impl Durable for Contents {
    type Record = Written;

    fn apply(&mut self, record: &Written) {
        self.last = Some(record.hold);
        self.newest = self.newest.max(record.token);
    }
}

/// Recent writes, for display only.
#[derive(Clone, Copy, Default)]
pub(super) struct History {
    /// The last holds whose writes were accepted, the latest first.
    pub writers: [Option<Hold>; 3],
    /// When the latest of them wrote.
    pub written_at: LocalTime,
    /// The token of the last rejected write.
    pub rejected: Option<u64>,
}

impl Contents {
    fn history(&self) -> History {
        History { writers: [self.last, None, None], ..History::default() }
    }
}

/// The storage of a lock with this recipe.
#[derive(Clone, Serialize)]
pub struct Resource<R> {
    /// The highest token seen, durable or not.
    newest: Option<u64>,
    #[serde(skip)]
    history: History,
    #[serde(skip)]
    recipe: PhantomData<R>,
}

impl<R> Resource<R> {
    /// The highest token and the recent writes: of the running node, or else according to its disk.
    pub(super) fn state(resource: Option<&Self>, disk: &Contents) -> (Option<u64>, History) {
        resource.map_or((disk.newest, disk.history()), |resource| (resource.newest, resource.history))
    }
}

impl<R: Recipe> Role for Resource<R> {
    type Message = MessageOf<R>;
    type Timer = NoTimer;
    type Durable = Contents;
    type Setup = ();

    fn start(_setup: &(), turn: &mut Turn<Self>) -> Self {
        Resource { newest: turn.disk().newest, history: turn.disk().history(), recipe: PhantomData }
    }

    fn receive(&mut self, from: NodeId, message: &MessageOf<R>, turn: &mut Turn<Self>) {
        let MessageOf::Resource(Message::Write { hold, token }) = message else { return };
        if token.is_some() && *token < self.newest {
            self.history.rejected = *token;
            turn.send(from, MessageOf::Resource(Message::Refused { hold: *hold }));
            return;
        }
        self.newest = self.newest.max(*token);
        let [last, previous, _] = self.history.writers;
        if last != Some(*hold) {
            self.history.writers = [Some(*hold), last, previous];
        }
        self.history.written_at = turn.now();
        turn.write(Written { hold: *hold, token: *token });
        turn.fsync();
        turn.send(from, MessageOf::Resource(Message::Accepted { hold: *hold }));
    }

    fn status(&self, _disk: &Contents) -> NodeStatus {
        NodeStatus::new("Up", "正常", StatusKind::Idle)
    }
}
