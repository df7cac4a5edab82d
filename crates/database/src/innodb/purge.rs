//! Purge, which removes the deleted records that no read view needs. Their locks pass to the gap that takes their place.

use super::InnoDb;
use crate::database::IndexEntry;
use crate::schema::PRIMARY;
use crate::storage::Stamp;

impl InnoDb {
    /// The records that purge may remove now, for each row. Those of its secondary indexes come first.
    pub(super) fn purgeable_rows(&self) -> Vec<Vec<IndexEntry>> {
        let mut rows: Vec<(_, Vec<IndexEntry>)> = Vec::new();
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

                    let row = self.row_position(table, index, &record.entry);
                    let entry = IndexEntry { table, index, values: record.entry.to_vec() };
                    match rows.iter_mut().find(|(other, _)| *other == row) {
                        Some((_, entries)) => entries.push(entry),
                        None => rows.push((row, vec![entry])),
                    }
                }
            }
        }
        rows.into_iter().map(|(_, entries)| entries).collect()
    }

    pub(super) fn purge_record(&mut self, IndexEntry { table, index, values }: &IndexEntry) {
        if let Ok(offset) = self.find(*table, *index, values) {
            self.remove(*table, *index, offset);
        }
    }
}
