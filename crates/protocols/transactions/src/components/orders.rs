//! A client's order tracking: the next order to place, and the orders that await a result.
//!
//! Each protocol's client embeds [`Orders`] and sends its own messages.

use super::business::{Business, Order};
use super::database::Transaction;
use super::operations;
use faultline_components::numbering::Numbering;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// How many orders can be pending in a sandbox.
const PENDING_MAX: usize = 8;

const NUMBERING: Numbering = Numbering::per_millisecond(100);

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
    /// The pending orders that the user has asked for.
    requested: SortedMap<Transaction, Order>,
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
    /// orders, and places no more because their numbers may be in use. In a sandbox, it skips those numbers.
    pub fn known_at(now: LocalTime, business: Business, at_once: u32) -> Orders<T> {
        let lost_its_memory = now > LocalTime::default();
        let next = if business.is_sandbox() { NUMBERING.skipped(now) + 1 } else { 1 };
        Orders {
            business,
            at_once,
            next,
            waiting: SortedMap::new(),
            lost_its_memory,
            requested: SortedMap::new(),
            tally: Tally::default(),
        }
    }

    /// Makes a sandbox's operation the next order to place. Returns whether that is possible now.
    pub(crate) fn request<R: Role>(&mut self, key: &str, turn: &Turn<R>) -> bool {
        let has_room = self.waiting.len() < PENDING_MAX && self.next <= NUMBERING.limit(turn.now());
        let Some(units) = operations::units(key, &self.business).filter(|_| self.business.is_sandbox() && has_room)
        else {
            return false;
        };

        let transaction = Transaction(self.next);
        self.requested.insert(transaction, Order { units, ..self.content(transaction, turn) });
        true
    }

    pub(crate) fn business(&self) -> &Business {
        &self.business
    }

    /// The first order that the user has asked for since an earlier state.
    pub(crate) fn requested_since(&self, earlier: &Orders<T>) -> Option<(Transaction, Order)> {
        let transaction = Transaction(earlier.next);
        Some((transaction, *self.requested.get(&transaction)?))
    }

    /// A pending order's product and quantity, which are the same for every retry.
    pub(crate) fn content<R: Role>(&self, transaction: Transaction, turn: &Turn<R>) -> Order {
        let drawn = || Order::drawn(transaction.0, self.business.rows, |purpose, name| turn.draw(purpose, name));
        self.requested.get(&transaction).copied().unwrap_or_else(drawn)
    }

    /// The next order, if there is one to place.
    fn unplaced(&self) -> Option<Transaction> {
        let next = Transaction(self.next);
        let is_due = if self.business.is_sandbox() {
            self.requested.contains_key(&next)
        } else {
            self.next <= self.business.orders
        };
        is_due.then_some(next)
    }

    /// A restart ends the scripted workload, but not a sandbox.
    fn is_active(&self) -> bool {
        !self.lost_its_memory || self.business.is_sandbox()
    }

    /// Places the next order, if the concurrency limit allows. `remembered` gives the value to keep while it is
    /// pending.
    pub fn place<R: Role>(
        &mut self,
        turn: &mut Turn<R>,
        remembered: impl FnOnce(Order) -> T,
    ) -> Option<(Transaction, Order)> {
        let may_place = !self.lost_its_memory && self.waiting.len() < self.at_once as usize;
        let transaction = self.unplaced().filter(|_| may_place || self.business.is_sandbox())?;

        let order = self.content(transaction, turn);
        self.next += 1;
        self.waiting.insert(transaction, remembered(order));
        Some((transaction, order))
    }

    /// Records an order's result, and returns whether the order was still pending.
    pub fn record_outcome(&mut self, transaction: Transaction, outcome: Outcome) -> bool {
        self.requested.remove(&transaction);
        let was_waiting = self.waiting.remove(&transaction).is_some();
        match outcome {
            Outcome::Commit => self.tally.committed += u32::from(was_waiting),
            Outcome::Abort => self.tally.aborted += u32::from(was_waiting),
        }
        was_waiting
    }

    /// `None` after a restart, except in a sandbox, where it starts again from zero.
    pub fn tally(&self) -> Option<Tally> {
        self.is_active().then(|| Tally { pending: self.waiting.len() as u32, ..self.tally })
    }

    /// The client has the result of every order below this one.
    pub fn answered_below(&self) -> Transaction {
        if self.lost_its_memory {
            return Transaction(1);
        }

        self.waiting.first().map_or(Transaction(self.next), |(first, _)| *first)
    }

    /// The first order without a result, placed or not. The outer `None` is for a scripted client after a restart.
    pub fn unanswered(&self) -> Option<Option<Transaction>> {
        self.is_active().then(|| self.waiting.first().map(|(first, _)| *first).or(self.unplaced()))
    }

    pub fn status(&self) -> NodeStatus {
        match self.unanswered() {
            None => NodeStatus { word: Text::new("restarted", "已重启"), kind: StatusKind::Idle },
            Some(None) if self.business.is_sandbox() => {
                NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle }
            }
            Some(None) => NodeStatus { word: Text::new("done", "完成"), kind: StatusKind::Idle },
            Some(Some(_)) => NodeStatus { word: Text::new("waiting", "等待中"), kind: StatusKind::Waiting },
        }
    }
}

/// A monitor's record of the client's first order without a result. An order that is lost in a crash never gets one,
/// although a sandbox's client continues.
#[derive(Clone, Default, Serialize)]
#[serde(transparent)]
pub(crate) struct Unanswered {
    outstanding: Outstanding<Transaction>,
    #[serde(skip)]
    first: Option<Transaction>,
    #[serde(skip)]
    is_lost: bool,
}

impl Unanswered {
    /// `waiting` is the client's state after one of its events.
    pub(crate) fn evaluate(
        &mut self,
        view: &View,
        waiting: Option<Transaction>,
        why: fn(Transaction) -> Text,
    ) -> MonitorOutput {
        self.is_lost |= view.step.kind == StepKind::Start && self.first.is_some();
        if !self.is_lost {
            self.first = waiting;
        }
        self.outstanding.evaluate(self.first, why)
    }
}
