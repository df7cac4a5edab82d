//! A counter that hands out fencing tokens, for locks that have none of their own: a node beside the lock's servers, with
//! a number on its disk that only grows.
//!
//! It knows nothing of the lock, and that is its weakness: it hands the next number to whoever asks, holder or not. A client
//! that was granted the lock, and then slept before it drew, has a newer number than the holder after it. So whoever has
//! drawn must look once more whether it still holds the lock; only then was its number drawn while it did.

use super::Hold;
use super::message::Message as MessageOf;
use super::recipe::Recipe;
use crate::NoTimer;
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// What clients and the counter say to each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// Asks the counter for the next fencing token; the counter does not know who holds the lock.
    ///
    /// The hold is that which it is wanted for; the counter only repeats it.
    #[request("draw", "取号", "向计数器取下一个 fencing token；计数器并不知道锁归谁。")]
    Draw { hold: Hold },
    /// The next number, never handed out before.
    #[word("token", "号码", "下一个号，从未发出过。")]
    Token { hold: Hold, token: u64 },
}

/// The counter's record of the last number that it handed out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
#[word("drawn", "发号记录", "计数器记下最近发出的号。")]
pub struct Drawn {
    pub token: u64,
}

/// What the counter has on its disk: the last number.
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
    /// The last number, durable or not.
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

    fn face(&self, _disk: &Last) -> Face {
        Face { word: Text::new("Up", "正常"), mood: Mood::Idle }
    }
}
