//! A key's versions and their merge, which is commutative, associative and idempotent.

use crate::components::causality::{Siblings, VersionVector};
use crate::components::register::calls::listed;
use faultline_protocol::prelude::*;

/// A value with its timestamp; without a value, a tombstone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Cell {
    pub stamp: WallTime,
    pub value: Option<u32>,
}

impl Cell {
    /// Cassandra's rule: the later timestamp wins; on a tie a tombstone wins, then the greater value.
    pub fn reconcile(self, other: Cell) -> Cell {
        let rank = |cell: Cell| (cell.stamp, cell.value.is_none(), cell.value);
        if rank(other) > rank(self) { other } else { self }
    }
}

/// One replica's versions of the key. A run has either cells or siblings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Versions {
    #[default]
    Nothing,
    Last(Cell),
    Concurrent(Siblings<Option<u32>>),
}

impl Versions {
    /// Merges another replica's versions.
    pub fn merge(&mut self, other: &Versions) {
        match (&mut *self, other) {
            (_, Versions::Nothing) => {}
            (Versions::Last(cell), Versions::Last(other)) => *cell = cell.reconcile(*other),
            (Versions::Concurrent(siblings), Versions::Concurrent(other)) => siblings.merge(other),
            _ => *self = other.clone(),
        }
    }

    /// The merge of all these versions.
    pub fn merged<'a>(all: impl IntoIterator<Item = &'a Versions>) -> Versions {
        let mut merged = Versions::Nothing;
        all.into_iter().for_each(|versions| merged.merge(versions));
        merged
    }

    /// Writes at `server`, which must own these versions, overwriting the siblings that the client has read.
    pub fn add_sibling(&mut self, server: NodeId, context: &VersionVector, value: Option<u32>) {
        let mut siblings = match std::mem::take(self) {
            Versions::Concurrent(siblings) => siblings,
            _ => Siblings::default(),
        };
        siblings.write(server, context, value);
        *self = Versions::Concurrent(siblings);
    }

    /// The values that a read returns.
    pub fn values(&self) -> Vec<u32> {
        match self {
            Versions::Nothing => Vec::new(),
            Versions::Last(cell) => cell.value.into_iter().collect(),
            Versions::Concurrent(siblings) => siblings.values().flatten().copied().collect(),
        }
    }

    /// The causal context that a reader sends with its next write.
    pub fn context(&self) -> VersionVector {
        if let Versions::Concurrent(siblings) = self { siblings.context().clone() } else { VersionVector::default() }
    }

    /// The timestamp, under last write wins.
    pub fn stamp(&self) -> Option<WallTime> {
        if let Versions::Last(cell) = self { Some(cell.stamp) } else { None }
    }

    /// Whether it holds only tombstones.
    pub fn is_tombstone(&self) -> bool {
        *self != Versions::Nothing && self.values().is_empty()
    }

    /// For use in a sentence: `1`, `1, 2`, `a tombstone`, `nothing`.
    pub fn told(&self) -> Text {
        match self {
            Versions::Nothing => Text::new("nothing", "空值"),
            _ if self.is_tombstone() => Text::new("a tombstone", "墓碑"),
            _ => listed(&self.values()),
        }
    }
}
