//! TSV export of the event table, with a header row.

use super::Export;
use faultline_picture::table::{Causes, Table};

pub(super) fn write(export: &Export) -> String {
    let mut rows =
        Table::of(&export.run, export.language).tab_separated(export.range.events(), &Causes::of_run(&export.run));
    if let Some(link) = export.carried_link() {
        // Pad the link's row, so that all rows have the same number of columns.
        let others = "\t".repeat(Table::header().len() - 1);
        rows.push_str(&format!("{link}{others}\n"));
    }
    rows
}
