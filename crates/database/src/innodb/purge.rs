//! Purge, which removes the deleted records that no read view needs. Their locks pass to the gap that takes their place.

use super::InnoDb;
use crate::database::IndexEntry;
use crate::schema::PRIMARY;
use crate::storage::Stamp;
use std::collections::BTreeMap;

impl InnoDb {
    /// The records that purge may remove now, for each row. Those of its secondary indexes come first.
    pub(super) fn purgeable_rows(&self) -> Vec<Vec<IndexEntry>> {
        let mut rows: Vec<Vec<IndexEntry>> = Vec::new();
        let mut offsets = BTreeMap::new();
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

                    let row = (table, self.row_position(table, index, &record.entry).entry);
                    let offset = *offsets.entry(row).or_insert(rows.len());
                    if offset == rows.len() {
                        rows.push(Vec::new());
                    }
                    rows[offset].push(IndexEntry { table, index, values: record.entry.to_vec() });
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
