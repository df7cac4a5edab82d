//! Values with dense IDs, and the encoding by which equal ones are recognised.

use faultline_check::IdMap;
use faultline_lang::{Call, Identity};
use std::ops::{Index, IndexMut};

pub struct Table<T> {
    ids: IdMap<Vec<u8>, u32>,
    values: Vec<T>,
    encoded_bytes: u64,
}

#[derive(Clone, Default)]
pub struct Encoding(pub Vec<u8>);

impl<T> Default for Table<T> {
    fn default() -> Self {
        Table { ids: IdMap::default(), values: Vec::new(), encoded_bytes: 0 }
    }
}

impl<T> Table<T> {
    pub fn find(&self, encoding: &Encoding) -> Option<u32> {
        self.ids.get(&encoding.0).copied()
    }

    /// Adds a value that [`Table::find`] has not found.
    pub fn add(&mut self, encoding: Encoding, value: T) -> u32 {
        let id = self.values.len() as u32;
        self.encoded_bytes += encoding.0.len() as u64;
        self.ids.insert(encoding.0, id);
        self.values.push(value);
        id
    }

    /// The ID of the value with this encoding, which is `value` if there was none.
    pub fn intern(&mut self, encoding: Encoding, value: T) -> u32 {
        self.find(&encoding).unwrap_or_else(|| self.add(encoding, value))
    }

    pub fn values(&self) -> &[T] {
        &self.values
    }

    /// The length of all encodings.
    pub(crate) fn encoded_bytes(&self) -> u64 {
        self.encoded_bytes
    }
}

impl<T> Index<u32> for Table<T> {
    type Output = T;

    fn index(&self, id: u32) -> &T {
        &self.values[id as usize]
    }
}

impl<T> IndexMut<u32> for Table<T> {
    fn index_mut(&mut self, id: u32) -> &mut T {
        &mut self.values[id as usize]
    }
}

impl Encoding {
    pub fn of_ids(ids: impl Iterator<Item = u32>) -> Encoding {
        let mut bytes = Vec::with_capacity(4 * ids.size_hint().0);
        ids.for_each(|id| bytes.extend_from_slice(&id.to_le_bytes()));
        Encoding(bytes)
    }
}

impl Identity for Encoding {
    fn bytes(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(&(bytes.len() as u32).to_le_bytes());
        self.0.extend_from_slice(bytes);
    }

    fn number(&mut self, number: u64) {
        self.0.extend_from_slice(&number.to_le_bytes());
    }

    fn time(&mut self, micros: i64) {
        self.number(micros as u64);
    }

    fn call(&mut self, call: Call) {
        self.0.extend_from_slice(&[call.caller, call.number as u8]);
    }
}
