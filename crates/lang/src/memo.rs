//! Results of the interpreter that are kept for reuse. A search's runs mostly repeat the events of earlier ones.
//!
//! A key is the whole input, never its hash, so a kept result is exactly what running again would give. Coverage and the
//! probes only record that something has happened, so they miss nothing either.

use crate::{Call, Identity, System};
use xxhash_rust::xxh64::xxh64;

const SLOTS: usize = 1 << 15;
/// The estimated size at which a table starts again.
const BYTES_MAX: usize = 24 << 20;
/// A tag and a number.
const PART_BYTES: usize = 9;

/// The input of one computation. Each part has a tag, so different inputs have different bytes.
pub struct Key(Vec<u8>);

struct Entry<V> {
    key: Box<[u8]>,
    value: V,
    bytes: usize,
}

/// A direct-mapped cache: a new entry replaces the one in its slot.
pub struct Memo<V> {
    /// What `get` and `insert` refer to. Its buffer is reused.
    pub key: Key,
    slots: Vec<Option<Box<Entry<V>>>>,
    bytes: usize,
}

impl<V> Memo<V> {
    pub const fn new() -> Memo<V> {
        Memo { key: Key(Vec::new()), slots: Vec::new(), bytes: 0 }
    }

    pub fn begin_key(&mut self, system: &System) -> &mut Key {
        self.key.0.clear();
        self.key.number(system.serial_number);
        &mut self.key
    }

    pub fn get(&self) -> Option<&V> {
        let entry = self.slots.get(self.slot())?.as_ref()?;
        (*entry.key == *self.key.0).then_some(&entry.value)
    }

    /// `heap_bytes` estimates what the value keeps allocated.
    pub fn insert(&mut self, value: V, heap_bytes: usize) {
        if self.slots.is_empty() || self.bytes > BYTES_MAX {
            self.slots.clear();
            self.slots.resize_with(SLOTS, || None);
            self.bytes = 0;
        }

        let bytes = size_of::<Entry<V>>() + self.key.0.len() + heap_bytes;
        let slot = self.slot();
        let replaced = self.slots[slot].replace(Box::new(Entry { key: self.key.0[..].into(), value, bytes }));
        self.bytes = self.bytes + bytes - replaced.map_or(0, |entry| entry.bytes);
    }

    fn slot(&self) -> usize {
        xxh64(&self.key.0, 0) as usize % SLOTS
    }
}

impl Key {
    fn part(&mut self, tag: u8, number: u64) {
        let mut bytes = [tag; PART_BYTES];
        bytes[1..].copy_from_slice(&number.to_le_bytes());
        self.0.extend_from_slice(&bytes);
    }

    /// Removes the last number, time or call.
    pub fn pop(&mut self) {
        self.0.truncate(self.0.len().saturating_sub(PART_BYTES));
    }
}

impl Identity for Key {
    fn bytes(&mut self, bytes: &[u8]) {
        self.part(0, bytes.len() as u64);
        self.0.extend_from_slice(bytes);
    }

    fn number(&mut self, number: u64) {
        self.part(1, number);
    }

    fn time(&mut self, micros: i64) {
        self.part(2, micros as u64);
    }

    fn call(&mut self, Call { caller, number }: Call) {
        self.part(3, u64::from(number) << 8 | u64::from(caller));
    }
}
