//! Wing and Gong's search over the operations of one key.

use super::{Effort, History, SequentialSpecification};
use std::collections::HashSet;

/// The result for one key.
pub(super) enum KeyResult {
    /// A linearization of all completed operations and the indeterminate ones that they need.
    All(Vec<usize>),
    /// The first operation, by response time, that cannot be linearized.
    NotThis(usize),
    /// The budget ran out.
    Unknown,
}

/// An invocation or a response in [`EventList`].
#[derive(Clone, Copy)]
struct Entry {
    /// Among the operations of this key.
    operation: usize,
    is_call: bool,
    before: usize,
    after: usize,
}

/// The events of operations not yet linearized, in time order. Doubly linked, so that removal and backtracking are
/// O(1). Entry 0 is the sentinel.
struct EventList {
    entries: Vec<Entry>,
    /// Each operation's response entry; 0 if it has none.
    answers: Vec<usize>,
}

impl EventList {
    fn of(times: &[(u64, u64)]) -> EventList {
        let calls = times.iter().enumerate().map(|(operation, (called, _))| (*called, operation, true));
        let answered = times.iter().enumerate().filter(|(_, (_, returned))| *returned != u64::MAX);
        let mut all: Vec<_> = calls.chain(answered.map(|(operation, (_, at))| (*at, operation, false))).collect();
        all.sort_unstable();
        let mut entries = vec![Entry { operation: usize::MAX, is_call: true, before: 0, after: 1 }];
        let mut answers = vec![0; times.len()];
        for (index, (_, operation, is_call)) in all.iter().enumerate() {
            entries.push(Entry { operation: *operation, is_call: *is_call, before: index, after: index + 2 });
            if !is_call {
                answers[*operation] = index + 1;
            }
        }
        // The last entry links back to the sentinel.
        if let Some(last) = entries.last_mut() {
            last.after = 0;
        }
        EventList { entries, answers }
    }

    fn first(&self) -> usize {
        self.entries[0].after
    }

    /// Removes an invocation and its response.
    fn lift(&mut self, entry: usize) {
        self.unlink(entry);
        let answer = self.answers[self.entries[entry].operation];
        if answer != 0 {
            self.unlink(answer);
        }
    }

    /// Undoes [`EventList::lift`]; calls must be in LIFO order.
    fn put_back(&mut self, entry: usize) {
        let answer = self.answers[self.entries[entry].operation];
        if answer != 0 {
            self.link(answer);
        }
        self.link(entry);
    }

    fn unlink(&mut self, entry: usize) {
        let Entry { before, after, .. } = self.entries[entry];
        self.entries[before].after = after;
        if after != 0 {
            self.entries[after].before = before;
        }
    }

    fn link(&mut self, entry: usize) {
        let Entry { before, after, .. } = self.entries[entry];
        self.entries[before].after = entry;
        if after != 0 {
            self.entries[after].before = entry;
        }
    }
}

/// A bit set of operations.
struct Set(Vec<u64>);

impl Set {
    fn flip(&mut self, operation: usize) {
        self.0[operation / 64] ^= 1 << (operation % 64);
    }

    /// The set plus one operation, encoded as the index of its first non-full word and the words up to its last
    /// non-zero one. In a long history, almost all words are full or empty.
    fn with(&self, operation: usize) -> Box<[u64]> {
        let word = |index: usize| {
            let own = if index == operation / 64 { 1 << (operation % 64) } else { 0 };
            self.0[index] | own
        };
        let first = (0..self.0.len()).find(|index| word(*index) != u64::MAX).unwrap_or(self.0.len());
        let end = (first..self.0.len()).rev().find(|index| word(*index) != 0).map_or(first, |last| last + 1);
        std::iter::once(first as u64).chain((first..end).map(word)).collect()
    }
}

/// Searches for a linearization of one key's operations.
pub(super) fn linearize<S: SequentialSpecification>(
    specification: &S,
    history: &History<S>,
    operations: &[usize],
    effort: &mut Effort,
) -> KeyResult {
    let calls: Vec<_> = operations.iter().map(|operation| &history.calls()[*operation]).collect();
    let times: Vec<_> = calls.iter().map(|call| (call.called, call.returned)).collect();
    let mut events = EventList::of(&times);
    let mut remaining = calls.iter().filter(|call| call.returned != u64::MAX).count();
    let mut linearized = Set(vec![0; calls.len().div_ceil(64)]);
    let mut state = specification.initial();
    let mut known: HashSet<(Box<[u64]>, S::State)> = HashSet::new();
    // The linearized entries, each with the preceding state.
    let mut trail: Vec<(usize, S::State)> = Vec::new();
    // The latest response that forced a backtrack.
    let mut furthest = 0;
    let mut at = events.first();
    while remaining > 0 {
        let entry = events.entries[at];
        if entry.is_call {
            let call = calls[entry.operation];
            let next = specification.after(&state, &call.call, call.answer.as_ref());
            // An indeterminate operation can be postponed forever, so linearize it only where it affects the state and
            // the next operation. Otherwise each one would double the search space.
            let is_idle = call.returned == u64::MAX && next.as_ref() == Some(&state);
            let last_was_needless = trail.last().is_some_and(|(last, before)| {
                calls[events.entries[*last].operation].returned == u64::MAX
                    && specification.after(before, &call.call, call.answer.as_ref()) == next
            });
            let next = next.filter(|_| !is_idle && !last_was_needless);
            let next = next.filter(|next| known.insert((linearized.with(entry.operation), next.clone())));
            if let Some(next) = next {
                if !effort.spend() {
                    return KeyResult::Unknown;
                }
                trail.push((at, std::mem::replace(&mut state, next)));
                linearized.flip(entry.operation);
                remaining -= usize::from(call.returned != u64::MAX);
                events.lift(at);
                at = events.first();
            } else {
                at = entry.after;
            }
            continue;
        }
        // This response's operation is not linearized and no earlier candidate is left: backtrack.
        furthest = furthest.max(at);
        let Some((last, before)) = trail.pop() else {
            return KeyResult::NotThis(operations[events.entries[furthest].operation]);
        };
        let operation = events.entries[last].operation;
        state = before;
        linearized.flip(operation);
        remaining += usize::from(calls[operation].returned != u64::MAX);
        events.put_back(last);
        at = events.entries[last].after;
    }
    KeyResult::All(trail.into_iter().map(|(entry, _)| operations[events.entries[entry].operation]).collect())
}
