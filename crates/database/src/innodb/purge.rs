//! Purge, which removes the deleted records that no read view needs. Their locks pass to the gap that takes their place.

use super::InnoDb;
use crate::database::IndexEntry;
use crate::schema::{Entry, PRIMARY};
use crate::storage::Stamp;

impl InnoDb {
    /// The records that purge may remove now, for each row. Those of its secondary indexes come first.
    pub(super) fn purgeable_rows(&self) -> Vec<Vec<IndexEntry>> {
        let mut rows: Vec<Vec<IndexEntry>> = Vec::new();
        // Each row's key with its offset in `rows`, sorted.
        let mut keys: Vec<((usize, Option<Entry>), usize)> = Vec::new();
        for (table, indexes) in self.tables.iter().enumerate() {
            for (index, records) in indexes.iter().enumerate().rev() {
                for record in records.iter().filter(|record| record.is_deleted && record.writer.is_none()) {
                    // Only the versions that a read view can see are kept.
                    let is_needed = match index {
                        PRIMARY => record.versions != [(Stamp::Committed(0), None)],
                        _ => self.indexed_row(table, index, &record.entry).is_some(),
                    };
                    if is_needed {
                        continue;
                    }

                    let key = (table, self.row_position(table, index, &record.entry).entry);
                    let entry = IndexEntry { table, index, values: record.entry.to_vec() };
                    match keys.binary_search_by(|(other, _)| other.cmp(&key)) {
                        Ok(at) => rows[keys[at].1].push(entry),
                        Err(at) => {
                            keys.insert(at, (key, rows.len()));
                            rows.push(vec![entry]);
                        }
                    }
                }
            }
        }
        rows
    }

    pub(super) fn purge_record(&mut self, IndexEntry { table, index, values }: &IndexEntry) {
        if let Ok(offset) = self.find(*table, *index, values) {
            self.remove(*table, *index, offset);
        }
    }
}
