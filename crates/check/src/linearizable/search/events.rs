//! The invocations and responses of the completed operations that are not linearized yet.

use super::{Interval, NEVER};

/// An event: `2 * operation + 1` is an invocation, and the next number its response. Zero is the list's sentinel.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Entry(u32);

impl Entry {
    const SENTINEL: Entry = Entry(0);

    fn both(operation: u32) -> [Entry; 2] {
        [Entry(2 * operation + 1), Entry(2 * operation + 2)]
    }

    /// The operation, if this is an invocation.
    pub fn invoked(self) -> Option<u32> {
        (self.0 % 2 == 1).then_some(self.0 / 2)
    }
}

#[derive(Clone, Copy)]
struct Links {
    before: Entry,
    after: Entry,
}

/// A circular, doubly linked list in time order, so that removal and backtracking take constant time.
pub struct EventList(Vec<Links>);

impl EventList {
    pub fn of(operations: &[Interval]) -> EventList {
        let completed = (0..).zip(operations).filter(|(_, operation)| operation.returned != NEVER);
        let mut entries: Vec<Entry> = completed.flat_map(|(operation, _)| Entry::both(operation)).collect();
        entries.sort_by_key(|entry| match entry.invoked() {
            Some(operation) => operations[operation as usize].called,
            None => operations[entry.0 as usize / 2 - 1].returned,
        });

        let unlinked = Links { before: Entry::SENTINEL, after: Entry::SENTINEL };
        let mut list = EventList(vec![unlinked; 2 * operations.len() + 1]);
        let mut last = Entry::SENTINEL;
        for entry in entries {
            list.links(last).after = entry;
            list.links(entry).before = std::mem::replace(&mut last, entry);
        }
        list
    }

    pub fn first(&self) -> Entry {
        self.after(Entry::SENTINEL)
    }

    pub fn after(&self, entry: Entry) -> Entry {
        self.0[entry.0 as usize].after
    }

    /// The operations that may be linearized next: those invoked before the first response.
    pub fn enabled(&self) -> impl Iterator<Item = u32> {
        self.entries().map_while(Entry::invoked)
    }

    /// The operation that responds first.
    pub fn first_response(&self) -> Option<u32> {
        let entry = self.entries().find(|entry| entry.invoked().is_none())?;
        (entry.0 / 2).checked_sub(1)
    }

    pub fn remove(&mut self, operation: u32) {
        for entry in Entry::both(operation) {
            let Links { before, after } = *self.links(entry);
            self.links(before).after = after;
            self.links(after).before = before;
        }
    }

    /// Undoes the latest [`EventList::remove`].
    pub fn restore(&mut self, operation: u32) {
        for entry in Entry::both(operation).into_iter().rev() {
            let Links { before, after } = *self.links(entry);
            self.links(before).after = entry;
            self.links(after).before = entry;
        }
    }

    /// Endless, because the list is circular.
    fn entries(&self) -> impl Iterator<Item = Entry> {
        std::iter::successors(Some(self.first()), |entry| Some(self.after(*entry)))
    }

    fn links(&mut self, entry: Entry) -> &mut Links {
        &mut self.0[entry.0 as usize]
    }
}
