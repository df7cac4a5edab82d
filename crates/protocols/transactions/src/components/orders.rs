//! A client's order tracking: the next order to place, and the orders that await a result.
//!
//! Each protocol's client embeds [`Orders`] and sends its own messages.

use super::business::{Business, Order};
use super::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A client's orders, with a `T` for each pending one.
#[derive(Clone, Debug, Serialize)]
pub struct Orders<T> {
    #[serde(skip)]
    business: Business,
    #[serde(skip)]
    at_once: u32,
    /// The next order's number.
    next: u32,
    pub waiting: SortedMap<Transaction, T>,
    /// The client has restarted and lost track of its orders.
    lost_its_memory: bool,
    /// For its card only.
    #[serde(skip)]
    tally: Tally,
}

/// The number of orders in each state.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    pub committed: u32,
    pub aborted: u32,
    pub pending: u32,
}

impl<T> Orders<T> {
    /// The state of a client that starts at `now`. A start after time zero is a restart: the client has lost its
    /// orders, and places no more because their numbers may be in use.
    pub fn known_at(now: LocalTime, business: Business, at_once: u32) -> Orders<T> {
        let lost_its_memory = now > LocalTime::default();
        Orders { business, at_once, next: 1, waiting: SortedMap::new(), lost_its_memory, tally: Tally::default() }
    }

    /// Places the next order, if the concurrency limit allows. `remembered` gives the value to keep while it is
    /// pending.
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

    /// Records an order's result, and returns whether the order was still pending.
    pub fn record_outcome(&mut self, transaction: Transaction, outcome: Outcome) -> bool {
        let was_waiting = self.waiting.remove(&transaction).is_some();
        match outcome {
            Outcome::Commit => self.tally.committed += u32::from(was_waiting),
            Outcome::Abort => self.tally.aborted += u32::from(was_waiting),
        }
        was_waiting
    }

    /// `None` after a restart.
    pub fn tally(&self) -> Option<Tally> {
        (!self.lost_its_memory).then(|| Tally { pending: self.waiting.len() as u32, ..self.tally })
    }

    /// The client has the result of every order below this one.
    pub fn answered_below(&self) -> Transaction {
        self.waiting.first().map_or(Transaction(self.next), |(first, _)| *first)
    }

    /// The first order without a result, placed or not. The outer `None` is for a restarted client.
    pub fn unanswered(&self) -> Option<Option<Transaction>> {
        let to_place = (self.next <= self.business.orders).then_some(Transaction(self.next));
        (!self.lost_its_memory).then(|| self.waiting.first().map(|(first, _)| *first).or(to_place))
    }

    pub fn status(&self) -> NodeStatus {
        match self.unanswered() {
            None => NodeStatus { word: Text::new("restarted", "已重启"), mood: StatusKind::Idle },
            Some(None) => NodeStatus { word: Text::new("done", "完成"), mood: StatusKind::Idle },
            Some(Some(_)) => NodeStatus { word: Text::new("waiting", "等待中"), mood: StatusKind::Waiting },
        }
    }
}
