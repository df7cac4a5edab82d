//! The BFS order: by level, then parent position, then action index. Only each level's end in each shard is stored.
//! Every shard is already in this order, so a position is recovered by merging the shards' states of that level.

use super::parent_log::Reader;
use super::shard::{Shard, StateId};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::collections::binary_heap::PeekMut;

/// The mapping between BFS positions and states.
#[derive(Default)]
pub(super) struct Order {
    ends: Vec<End>,
}

/// The end of a level.
struct End {
    /// How many states come before it.
    position: u32,
    /// The same count per shard.
    indices: Box<[u32]>,
}

impl Order {
    /// Records the end of the current level.
    pub(crate) fn end_level<S>(&mut self, shards: &[Shard<S>]) {
        let indices: Box<[u32]> = shards.iter().map(Shard::len).collect();
        self.ends.push(End { position: indices.iter().sum(), indices });
    }

    /// The state at a BFS position.
    ///
    /// # Panics
    /// If the position is out of range.
    pub fn state<S>(&self, position: u32, shards: &[Shard<S>]) -> StateId {
        let level = self.ends.partition_point(|end| end.position <= position);
        let first = level.checked_sub(1).map_or(0, |before| self.ends[before].position);
        let state = self.level(level, shards).nth((position - first) as usize);
        state.expect("the position is in range")
    }

    /// Each state's BFS position, by shard and index.
    pub fn positions<S>(&self, shards: &[Shard<S>]) -> Vec<Vec<u32>> {
        let mut positions: Vec<_> = shards.iter().map(|shard| Vec::with_capacity(shard.len() as usize)).collect();
        let states = (0..=self.ends.len()).flat_map(|level| self.level(level, shards));
        for (position, state) in (0..).zip(states) {
            positions[state.shard()].push(position);
        }
        positions
    }

    /// A level's states in order; for the unfinished level, those found so far.
    fn level<'a, S>(&self, level: usize, shards: &'a [Shard<S>]) -> Merge<'a> {
        let indices = |number: usize, end: Option<&End>| end.map(|end| end.indices[number]);
        let before = level.checked_sub(1).map(|before| &self.ends[before]);
        let mut merge = Merge { rows: Vec::with_capacity(shards.len()), next: BinaryHeap::new() };

        for (number, shard) in shards.iter().enumerate() {
            let first = indices(number, before).unwrap_or(0);
            let end = indices(number, self.ends.get(level)).unwrap_or_else(|| shard.len());
            merge.rows.push(Row { reader: shard.parent_log().read_from(first), next: first, end });
            let next = merge.rows[number].step();
            merge.next.extend(next.map(|reached_by| Reverse((reached_by, number))));
        }
        merge
    }

    pub fn bytes(&self) -> u64 {
        let indices = self.ends.first().map_or(0, |end| size_of_val(&end.indices[..]));
        (self.ends.capacity() * (size_of::<End>() + indices)) as u64
    }
}

/// A k-way merge of the shards' states.
struct Merge<'a> {
    rows: Vec<Row<'a>>,
    /// How the next state of each shard was reached.
    next: BinaryHeap<Reverse<((u32, u16), usize)>>,
}

/// States of one shard.
struct Row<'a> {
    reader: Reader<'a>,
    next: u32,
    end: u32,
}

impl Row<'_> {
    fn step(&mut self) -> Option<(u32, u16)> {
        (self.next < self.end).then(|| {
            self.next += 1;
            self.reader.read()
        })
    }
}

impl Iterator for Merge<'_> {
    type Item = StateId;

    fn next(&mut self) -> Option<StateId> {
        let mut top = self.next.peek_mut()?;
        let Reverse((_, number)) = *top;
        let row = &mut self.rows[number];
        let state = StateId::new(number, row.next - 1);
        match row.step() {
            Some(reached_by) => *top = Reverse((reached_by, number)),
            None => drop(PeekMut::pop(top)),
        }
        Some(state)
    }
}
