//! The service's database schema.

use super::message::{Call, Message, Receipt, Reply, Request};
use super::settings::Settings;
use faultline_components::store::{self, Log, unread};
use faultline_protocol::prelude::*;
use std::fmt;

pub type Store = store::Server<Message, Row>;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Row {
    Payment(Payment),
    /// A one-time token that came with the customer's form.
    Token {
        customer: u8,
    },
    /// The side effect that must happen at most once.
    Charge(Receipt),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Key {
    /// An idempotency key, scoped by customer.
    Payment {
        customer: Option<u8>,
        key: u32,
    },
    Token {
        customer: u8,
    },
}

impl fmt::Display for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Key::Payment { customer: Some(customer), key } => write!(formatter, "c{customer}:{key}"),
            Key::Payment { customer: None, key } => write!(formatter, "{key}"),
            Key::Token { customer } => write!(formatter, "c{customer}:token"),
        }
    }
}

/// An idempotency record.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Payment {
    pub key: Key,
    /// The first request: its amount is the fingerprint, its number the key for the provider.
    pub first: Request,
    /// Incremented by every write; the claim's fencing token.
    pub version: u32,
    pub state: State,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum State {
    Claimed {
        until: WallTime,
    },
    /// Unfinished and unowned.
    Released,
    Done(Reply),
}

impl Payment {
    /// Whether another request may take it over.
    pub fn is_abandoned(&self, now: WallTime) -> bool {
        match self.state {
            State::Claimed { until } => until <= now,
            State::Released => true,
            State::Done(_) => false,
        }
    }
}

impl store::Row for Row {
    type Key = Key;
    type Call = Call;

    fn key(&self) -> Option<Key> {
        match *self {
            Row::Payment(payment) => Some(payment.key),
            Row::Token { customer } => Some(Key::Token { customer }),
            Row::Charge(_) => None,
        }
    }

    fn version(&self) -> u32 {
        if let Row::Payment(payment) = self { payment.version } else { 1 }
    }

    fn status(log: &Log<Row>) -> NodeStatus {
        status(charges(log).count())
    }

    fn expires(&self) -> bool {
        matches!(self, Row::Payment(Payment { state: State::Done(_), .. }))
    }
}

/// The rows before the run: each customer has fetched the form.
pub fn initial(settings: &Settings) -> Vec<Row> {
    (1..=settings.customers())
        .filter(|_| settings.strategy.has_tokens())
        .map(|customer| Row::Token { customer })
        .collect()
}

pub fn charges(log: &Log<Row>) -> impl Iterator<Item = Receipt> {
    unread(log, &mut 0).filter_map(|row| if let Row::Charge(receipt) = row { Some(*receipt) } else { None })
}

/// The status of a node that has recorded this many charges.
pub fn status(charges: usize) -> NodeStatus {
    match charges {
        0 => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        _ => NodeStatus::new("Charged", "已扣款", StatusKind::Decided(Outcome::Commit)),
    }
}
