//! An online checker for one register: linearizability and two session guarantees (Terry et al. 1994).
//!
//! Written values are unique, so each read identifies its write and no search is needed (Gibbons and Korach 1997): a
//! history is linearizable unless two values must each precede the other.

#[cfg(test)]
mod tests;

use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::NodeId;
use serde::Serialize;
use std::fmt;

/// The register's initial value.
pub const INITIAL: u32 = 0;

/// A consistency guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Guarantee {
    /// Each operation takes effect at a linearization point between its invocation and its response.
    Linearizable,
    /// A read returns nothing older than its session's writes.
    ReadYourWrites,
    /// A read returns nothing older than its session's earlier reads.
    MonotonicReads,
}

/// How a read violates a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuaranteeViolation {
    /// It returned a value that was never written, or whose write was rejected.
    Unwritten,
    /// It returned several values (siblings), which a register cannot.
    Several,
    /// A stale read: this value had overwritten the one returned.
    OlderThan(u32),
}

impl fmt::Display for GuaranteeViolation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            GuaranteeViolation::Unwritten => formatter.write_str("the read returned a value that was never written"),
            GuaranteeViolation::Several => formatter.write_str("the read returned several values"),
            GuaranteeViolation::OlderThan(newer) => {
                write!(formatter, "the read returned a stale value, which {newer} had overwritten")
            }
        }
    }
}

impl std::error::Error for GuaranteeViolation {}

/// The part of a history that one guarantee needs.
///
/// A value is *settled* once its write, or a read of it, completes. Logical time is the number of settled values, so
/// that equivalent histories compare equal.
#[derive(Clone, Debug, Serialize)]
pub struct Watch {
    guarantee: Guarantee,
    values: SortedMap<u32, Value>,
    settled: u32,
    sessions: SortedMap<NodeId, Session>,
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Value {
    /// Its index among the settled values.
    place: Option<u32>,
    /// The first this many settled values precede it.
    follows: u32,
}

#[derive(Clone, Copy, Debug, Default, Serialize)]
struct Session {
    /// The number of settled values when its read was invoked.
    called: u32,
    /// The session must not read anything older than this value.
    floor: u32,
}

impl Watch {
    pub fn of(guarantee: Guarantee) -> Watch {
        let mut values = SortedMap::new();
        values.insert(INITIAL, Value { place: Some(0), follows: 0 });
        Watch { guarantee, values, settled: 1, sessions: SortedMap::new() }
    }

    pub fn guarantee(&self) -> Guarantee {
        self.guarantee
    }

    /// A client restarts with a new session.
    pub fn session_ends(&mut self, client: NodeId) {
        self.sessions.remove(&client);
    }

    /// A write of a unique value is invoked. Until it completes, it is indeterminate and may take effect at any time.
    pub fn write_called(&mut self, value: u32) {
        self.values.insert(value, Value { place: None, follows: self.settled });
    }

    pub fn write_answered(&mut self, client: NodeId, value: u32) {
        self.settle(value);
        if self.guarantee == Guarantee::ReadYourWrites {
            self.raise_floor(client, value);
        }
    }

    /// A write definitely failed.
    pub fn write_refused(&mut self, value: u32) {
        if self.place(value).is_none() {
            self.values.remove(&value);
        }
    }

    pub fn read_called(&mut self, client: NodeId) {
        self.sessions.entry(client).or_default().called = self.settled;
    }

    /// A read returns these values: none means [`INITIAL`], and several are concurrent versions.
    pub fn read_answered(&mut self, client: NodeId, found: &[u32]) -> Result<(), GuaranteeViolation> {
        let found = if found.is_empty() { &[INITIAL] } else { found };
        let Session { called, floor } = self.sessions.get(&client).copied().unwrap_or_default();
        for value in found.iter() {
            self.settle(*value);
        }
        match (self.guarantee, found) {
            (Guarantee::Linearizable, [value]) => self.linearize(*value, called),
            (Guarantee::Linearizable, _) => Err(GuaranteeViolation::Several),
            _ if found.iter().all(|value| self.precedes(*value, floor)) => Err(GuaranteeViolation::OlderThan(floor)),
            (Guarantee::MonotonicReads, _) => {
                for value in found.iter() {
                    self.raise_floor(client, *value);
                }
                Ok(())
            }
            (Guarantee::ReadYourWrites, _) => Ok(()),
        }
    }

    /// Every value settled before a read's invocation precedes the value that it returns.
    fn linearize(&mut self, found: u32, called: u32) -> Result<(), GuaranteeViolation> {
        let value = self.values.get_mut(&found).ok_or(GuaranteeViolation::Unwritten)?;
        value.follows = value.follows.max(called);
        let others = self.values.keys().copied().filter(|other| *other != found);
        let both_ways = others.filter(|other| self.precedes(*other, found) && self.precedes(found, *other));
        both_ways
            .max_by_key(|other| self.place(*other))
            .map_or(Ok(()), |newer| Err(GuaranteeViolation::OlderThan(newer)))
    }

    fn settle(&mut self, value: u32) {
        if let Some(Value { place: index @ None, .. }) = self.values.get_mut(&value) {
            *index = Some(self.settled);
            self.settled += 1;
        }
    }

    fn raise_floor(&mut self, client: NodeId, value: u32) {
        let floor = self.sessions.get(&client).map_or(INITIAL, |session| session.floor);
        if self.follows(value) > self.follows(floor) {
            self.sessions.entry(client).or_default().floor = value;
        }
    }

    fn precedes(&self, one: u32, other: u32) -> bool {
        self.place(one).is_some_and(|index| index < self.follows(other))
    }

    fn place(&self, value: u32) -> Option<u32> {
        self.values.get(&value)?.place
    }

    fn follows(&self, value: u32) -> u32 {
        self.values.get(&value).map_or(0, |value| value.follows)
    }
}
