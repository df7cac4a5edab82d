//! The concurrent values of one key.

use super::{Dot, VersionVector};
use faultline_protocol::prelude::*;

/// A dotted version vector set, as in Riak: one vector for the causal history, and a dot for each value. A dot in the
/// history without a value was overwritten, so no tombstone is needed.
///
/// Replicas exchange whole sets, because the vector covers every earlier write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Siblings<V> {
    seen: VersionVector,
    /// Sorted by dot, so that equal sets have equal bytes.
    versions: Vec<(Dot, V)>,
}

impl<V> Default for Siblings<V> {
    fn default() -> Siblings<V> {
        Siblings { seen: VersionVector::default(), versions: Vec::new() }
    }
}

impl<V: Clone> Siblings<V> {
    /// Writes at `replica`, which must own this set. The value overwrites exactly those in the client's `context`.
    pub fn write(&mut self, replica: NodeId, context: &VersionVector, value: V) -> Dot {
        self.versions.retain(|(dot, _)| !context.contains(*dot));
        self.seen.merge(context);
        let dot = self.seen.next_dot(replica);
        self.seen.insert(dot);
        self.versions.push((dot, value));
        self.versions.sort_by_key(|(dot, _)| *dot);
        dot
    }

    /// Drops the values that match `unwanted`. Their dots stay in the history, so no merge resurrects them.
    pub fn discard(&mut self, unwanted: impl Fn(&V) -> bool) {
        self.versions.retain(|(_, value)| !unwanted(value));
    }

    /// Keeps a value if both sides have it, or if the side that lacks it has never seen it.
    pub fn merge(&mut self, other: &Siblings<V>) {
        self.versions.retain(|(dot, _)| other.holds(*dot) || !other.seen.contains(*dot));
        self.versions.extend(other.versions.iter().filter(|(dot, _)| !self.seen.contains(*dot)).cloned());
        self.versions.sort_by_key(|(dot, _)| *dot);
        self.seen.merge(&other.seen);
    }

    /// The concurrent values, in dot order.
    pub fn values(&self) -> impl ExactSizeIterator<Item = &V> {
        self.versions.iter().map(|(_, value)| value)
    }

    /// The concurrent values with their dots.
    pub fn versions(&self) -> &[(Dot, V)] {
        &self.versions
    }

    /// The causal context. Return it to a client only with all the values: its next write replaces them all.
    pub fn context(&self) -> &VersionVector {
        &self.seen
    }

    /// Whether this write is still one of the siblings.
    pub fn holds(&self, dot: Dot) -> bool {
        self.versions.iter().any(|(held, _)| *held == dot)
    }
}
