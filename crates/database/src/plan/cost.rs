//! When MySQL's optimizer scans a table although an index narrows the search. The costs are its defaults for a table
//! that is in memory, in hundredths.

use super::Plan;
use crate::query::{Action, Query};
use crate::schema::{Engine, PRIMARY, Schema};
use crate::value::Row;

const ROW: usize = 10;
const PAGE: usize = 25;
/// What a table scan costs before its first row.
const SCAN: usize = 235;

impl Plan {
    /// Whether MySQL estimates that scanning a table with these rows is cheaper than the index of the fixed rule.
    pub fn prefers_table_scan(schema: &Schema, query: &Query, rows: &[Row]) -> bool {
        if schema.engine != Engine::InnoDb || query.access.is_some() || matches!(query.action, Action::Insert(..)) {
            return false;
        }
        let plan = Plan::of(schema, query);
        let stops_early = plan.extrema.is_some() || (plan.limit < rows.len() && !plan.needs_sort);
        if plan.scanned_index().is_none() || plan.is_full_scan() || plan.is_covering || stops_early {
            return false;
        }

        let table = &schema.tables[query.table];
        let found = rows.iter().filter(|row| plan.contains(&table.entry(plan.index, row))).count();
        // A SELECT has a cheaper estimate for a single value, unless nearly every row has it.
        let is_lookup = query.is_select() && matches!(&plan.ranges[..], [only] if !only.is_range());
        if is_lookup && found * 6 < rows.len() * 5 {
            return false;
        }

        let pages = plan.ranges.len() + if plan.index == PRIMARY { 0 } else { found };
        pages * PAGE + found * ROW >= SCAN + rows.len() * ROW
    }
}
