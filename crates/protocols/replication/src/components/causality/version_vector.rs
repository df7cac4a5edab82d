//! Version vectors.

use super::Dot;
use crate::components::register::Session;
use faultline_protocol::prelude::*;
use std::fmt;

/// The causal order of two versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg(test)]
pub enum Order {
    /// This version happened before the other.
    Before,
    /// This version happened after the other.
    After,
    Equal,
    /// Neither happened before the other.
    Concurrent,
}

/// A causal history, summarised by each replica's latest update.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct VersionVector {
    /// Sorted by replica and without zeros, so that equal vectors have equal bytes.
    latest: Vec<Dot>,
}

impl VersionVector {
    /// The number of this replica's updates in the history.
    pub fn counter(&self, replica: NodeId) -> u32 {
        self.latest.iter().find(|dot| dot.replica == replica).map_or(0, |dot| dot.counter)
    }

    /// Whether the history contains this update.
    pub fn contains(&self, dot: Dot) -> bool {
        dot.counter <= self.counter(dot.replica)
    }

    /// Whether this vector dominates or equals `other`.
    pub fn includes(&self, other: &VersionVector) -> bool {
        other.entries().all(|dot| self.contains(dot))
    }

    /// The causal order of this version relative to `other`.
    #[cfg(test)]
    pub fn compare(&self, other: &VersionVector) -> Order {
        match (self.includes(other), other.includes(self)) {
            (true, true) => Order::Equal,
            (true, false) => Order::After,
            (false, true) => Order::Before,
            (false, false) => Order::Concurrent,
        }
    }

    /// This replica's next dot. Only that replica may call this, on a vector with all its updates.
    pub fn next_dot(&self, replica: NodeId) -> Dot {
        Dot { replica, counter: self.counter(replica).saturating_add(1) }
    }

    /// Adds this update, and all earlier ones of its replica.
    pub fn insert(&mut self, dot: Dot) {
        if self.contains(dot) {
            return;
        }
        match self.latest.binary_search_by_key(&dot.replica, |entry| entry.replica) {
            Ok(index) => self.latest[index] = dot,
            Err(index) => self.latest.insert(index, dot),
        }
    }

    /// Takes the greater counter for each replica.
    pub fn merge(&mut self, other: &VersionVector) {
        other.entries().for_each(|dot| self.insert(dot));
    }

    /// Each replica's latest dot, in replica order.
    pub fn entries(&self) -> impl ExactSizeIterator<Item = Dot> + '_ {
        self.latest.iter().copied()
    }

    /// Whether the history is empty.
    pub fn is_empty(&self) -> bool {
        self.latest.is_empty()
    }

    /// `[s1:2 s3:1]`, with the names that `name` gives to replicas.
    pub fn written<Name: fmt::Display>(&self, name: impl Fn(NodeId) -> Name) -> String {
        let entries: Vec<String> = self.entries().map(|dot| format!("{}:{}", name(dot.replica), dot.counter)).collect();
        format!("[{}]", entries.join(" "))
    }
}

impl FromIterator<Dot> for VersionVector {
    fn from_iter<Dots: IntoIterator<Item = Dot>>(dots: Dots) -> VersionVector {
        let mut vector = VersionVector::default();
        dots.into_iter().for_each(|dot| vector.insert(dot));
        vector
    }
}

/// `[0:2 2:1]`, with node indexes. Use [`VersionVector::written`] for names.
impl fmt::Display for VersionVector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.written(|replica| replica.0))
    }
}

/// A client's causal context: the merge of all its responses.
impl Session for VersionVector {
    fn learn(&mut self, received: &VersionVector) {
        self.merge(received);
    }
}
