//! What a client of the shop knows of its orders: which is next, and which are without an answer.
//!
//! Each protocol's client keeps this, and says itself what it sends to whom.

use super::business::{Business, Order};
use super::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The orders of a client that remembers `T` of each that is without an answer.
#[derive(Clone, Debug, Serialize)]
pub struct Orders<T> {
    #[serde(skip)]
    business: Business,
    #[serde(skip)]
    at_once: u32,
    /// The next order's number.
    next: u32,
    pub waiting: SortedMap<Transaction, T>,
    /// The client has come back from a crash and knows nothing of its orders.
    lost_its_memory: bool,
    /// For its card only.
    #[serde(skip)]
    tally: Tally,
}

/// How many of a client's orders have which result.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    pub committed: u32,
    pub aborted: u32,
    pub pending: u32,
}

impl<T> Orders<T> {
    /// What a client knows that starts now. One that starts later than the run has crashed: its orders are lost to it, and
    /// their numbers are taken.
    pub fn known_at(now: LocalTime, business: Business, at_once: u32) -> Orders<T> {
        let lost_its_memory = now > LocalTime::default();
        Orders { business, at_once, next: 1, waiting: SortedMap::new(), lost_its_memory, tally: Tally::default() }
    }

    /// The next order, if it is time to place one; `remembered` is what is kept of it until it is answered.
    pub fn place<R: Role>(
        &mut self,
        turn: &mut Turn<R>,
        remembered: impl FnOnce(Order) -> T,
    ) -> Option<(Transaction, Order)> {
        let may_place = !self.lost_its_memory && self.waiting.len() < self.at_once as usize;
        if !may_place || self.next > self.business.orders {
            return None;
        }
        let transaction = Transaction(self.next);
        let order = Order::drawn(transaction.0, self.business.rows, |purpose, name| turn.draw(purpose, name));
        self.next += 1;
        self.waiting.insert(transaction, remembered(order));
        Some((transaction, order))
    }

    /// Records an order's result. Says whether the client was still waiting for it.
    pub fn answer(&mut self, transaction: Transaction, outcome: Outcome) -> bool {
        let was_waiting = self.waiting.remove(&transaction).is_some();
        match outcome {
            Outcome::Commit => self.tally.committed += u32::from(was_waiting),
            Outcome::Abort => self.tally.aborted += u32::from(was_waiting),
        }
        was_waiting
    }

    /// None after a crash.
    pub fn tally(&self) -> Option<Tally> {
        (!self.lost_its_memory).then(|| Tally { pending: self.waiting.len() as u32, ..self.tally })
    }

    /// The client has the answers to every order below this one.
    pub fn answered_below(&self) -> Transaction {
        self.waiting.first().map_or(Transaction(self.next), |(first, _)| *first)
    }

    /// The first order without an answer, placed or not. After a crash the client does not know.
    pub fn unanswered(&self) -> Option<Option<Transaction>> {
        let to_place = (self.next <= self.business.orders).then_some(Transaction(self.next));
        (!self.lost_its_memory).then(|| self.waiting.first().map(|(first, _)| *first).or(to_place))
    }

    pub fn face(&self) -> Face {
        match self.unanswered() {
            None => Face { word: Text::new("restarted", "已重启"), mood: Mood::Idle },
            Some(None) => Face { word: Text::new("done", "完成"), mood: Mood::Idle },
            Some(Some(_)) => Face { word: Text::new("waiting", "等待中"), mood: Mood::Waiting },
        }
    }
}
