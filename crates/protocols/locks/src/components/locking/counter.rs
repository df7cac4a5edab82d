//! A durable counter that issues fencing tokens for locks that have none of their own.
//!
//! It is independent of the lock, so it issues a token to any client. A client that is paused between acquiring the
//! lock and requesting its token gets a higher token than the next holder. A client must therefore recheck that it
//! still owns the lock after receiving its token.

use super::Hold;
use super::message::Message as MessageOf;
use super::recipe::Recipe;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// Messages between clients and the counter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// Requests the next fencing token. The counter does not know which client holds the lock.
    ///
    /// The counter only echoes the hold.
    #[request("draw" = "get token", "取 token", "申请下一个 fencing token；发号器不知道锁归谁。")]
    Draw { hold: Hold },
    /// The next fencing token.
    #[word("token", "token", "下一个 fencing token。")]
    Token { hold: Hold, token: u64 },
}

/// The last token issued.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
#[word("drawn" = "issued token", "发号记录", "最近发出的 token。")]
pub struct Drawn {
    pub token: u64,
}

/// The counter's durable state: the last token issued.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Last(u64);

impl Durable for Last {
    type Record = Drawn;

    fn apply(&mut self, record: &Drawn) {
        self.0 = self.0.max(record.token);
    }
}

/// The counter of a lock with this recipe.
#[derive(Clone, Serialize)]
pub struct Counter<R> {
    /// The last token issued, durable or not.
    last: u64,
    #[serde(skip)]
    recipe: PhantomData<R>,
}

impl<R> Counter<R> {
    /// The last token issued: by the running counter, or else according to its disk.
    pub(super) fn last(counter: Option<&Self>, disk: &Last) -> u64 {
        counter.map_or(disk.0, |counter| counter.last)
    }
}

impl<R: Recipe> Role for Counter<R> {
    type Message = MessageOf<R>;
    type Timer = NoTimer;
    type Durable = Last;
    type Setup = ();

    fn start(_setup: &(), turn: &mut Turn<Self>) -> Self {
        Counter { last: turn.disk().0, recipe: PhantomData }
    }

    fn receive(&mut self, from: NodeId, message: &MessageOf<R>, turn: &mut Turn<Self>) {
        let MessageOf::Counter(Message::Draw { hold }) = message else { return };
        self.last += 1;
        turn.write(Drawn { token: self.last });
        turn.fsync();
        turn.send(from, MessageOf::Counter(Message::Token { hold: *hold, token: self.last }));
    }

    fn status(&self, _disk: &Last) -> NodeStatus {
        NodeStatus { word: Text::new("Up", "正常"), kind: StatusKind::Idle }
    }
}
