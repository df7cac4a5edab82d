//! Paxos proposal numbers.

use faultline_protocol::prelude::*;
use std::fmt;

/// A proposal number (ballot), ordered by round and then proposer. It is unique, and any proposer can outbid another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Number {
    pub round: u32,
    /// The proposer's number, starting at 1.
    pub proposer: u8,
}

/// `2.1` is round 2 of proposer 1.
impl fmt::Display for Number {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}.{}", self.round, self.proposer)
    }
}

/// In links `2.1` is 21.
impl About for Number {
    fn subject(&self) -> Subject {
        Subject(self.round * 10 + u32::from(self.proposer))
    }
}

impl Number {
    /// Decodes the form used in links.
    pub fn of(subject: Subject) -> Number {
        Number { round: subject.0 / 10, proposer: (subject.0 % 10) as u8 }
    }
}
