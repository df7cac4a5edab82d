//! Version vectors.

use super::Dot;
use crate::register::Session;
use faultline_protocol::prelude::*;
use std::fmt;

/// The causal order of two versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The other has seen all that this one has, and more.
    Before,
    /// This one has seen all that the other has, and more.
    After,
    Equal,
    /// Each has seen something that the other has not.
    Concurrent,
}

/// For each replica the last of its updates that was seen, and with it all its earlier ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct VersionVector {
    /// Sorted by replica and without zeros, so that equal vectors have equal bytes.
    latest: Vec<Dot>,
}

impl VersionVector {
    /// How many updates of this replica were seen.
    pub fn counter(&self, replica: NodeId) -> u32 {
        self.latest.iter().find(|dot| dot.replica == replica).map_or(0, |dot| dot.counter)
    }

    /// Whether this update was seen.
    pub fn contains(&self, dot: Dot) -> bool {
        dot.counter <= self.counter(dot.replica)
    }

    /// Whether everything was seen that `other` has seen.
    pub fn includes(&self, other: &VersionVector) -> bool {
        other.entries().all(|dot| self.contains(dot))
    }

    /// The causal order of this version relative to `other`.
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

    /// Counts this update as seen, and all earlier ones of its replica.
    pub fn insert(&mut self, dot: Dot) {
        if self.contains(dot) {
            return;
        }
        match self.latest.binary_search_by_key(&dot.replica, |entry| entry.replica) {
            Ok(place) => self.latest[place] = dot,
            Err(place) => self.latest.insert(place, dot),
        }
    }

    /// Takes the greater counter for each replica.
    pub fn merge(&mut self, other: &VersionVector) {
        other.entries().for_each(|dot| self.insert(dot));
    }

    /// The last update seen of each replica, in the order of the replicas.
    pub fn entries(&self) -> impl ExactSizeIterator<Item = Dot> + '_ {
        self.latest.iter().copied()
    }

    /// Whether nothing was seen.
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

/// `[0:2 2:1]`, with replicas by their numbers. For readers there is [`VersionVector::written`].
impl fmt::Display for VersionVector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.written(|replica| replica.0))
    }
}

/// A client's causal context: the merge of all its responses.
impl Session for VersionVector {
    fn learn(&mut self, told: &VersionVector) {
        self.merge(told);
    }
}
