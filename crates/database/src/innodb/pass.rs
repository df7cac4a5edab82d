//! How MySQL reads a plan's ranges from InnoDB. The calls that it makes decide what is locked at a range's ends.

use super::scan::Scan;
use crate::plan::{Extrema, Plan, Range, is_ordered_beyond};
use crate::query::Query;
use crate::schema::{PRIMARY, Schema};
use crate::value::Datum;
use std::borrow::Cow;

/// One traversal of an index, from an end of a range.
pub(super) struct Pass<'p> {
    pub index: usize,
    pub range: Cow<'p, Range>,
    pub is_descending: bool,
    pub method: Method,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Method {
    /// InnoDB locks each row, and then MySQL evaluates the conditions.
    Filter,
    /// Index condition pushdown: InnoDB evaluates the conditions on an entry before it locks the row.
    Pushdown,
    /// A descending `ref` in `EXPLAIN`. It filters too, but starts by looking for equal values.
    ReverseLookup,
    /// `const` in `EXPLAIN`: the optimiser reads the only row that can match, and never unlocks it.
    Constant,
    /// `MIN` or `MAX`: the optimiser reads one row, without telling InnoDB where the range ends.
    Extremum,
}

impl<'p> Pass<'p> {
    /// The pass that a scan has reached, unless it has made them all.
    pub fn of(scan: &Scan, schema: &Schema, query: &Query, plan: &'p Plan) -> Option<Pass<'p>> {
        if let Some(extrema) = plan.extrema {
            return Pass::for_extrema(scan, extrema, plan);
        }

        let table = &schema.tables[query.table];
        let index = plan.index;
        let range = plan.ranges.get(scan.pass)?;

        // With more values than its limit, MySQL ignores the primary key's order. That is right only for unique ones.
        let ignores_key_order = query.is_select() && range.is_unique && plan.limit < plan.ranges.len();

        // Equal entries are read forwards even by a descending scan, unless it is also ordered by the primary key.
        let columns = &table.indexes()[index].columns;
        let is_descending = plan.is_descending
            && !ignores_key_order
            && (range.prefix.len() < columns.len() || is_ordered_beyond(schema, query, columns));

        let is_lookup = query.is_select() && plan.ranges.len() == 1 && !range.is_range();
        let is_single = range.is_unique || range.prefix.len() == table.entry_columns(index).count();
        let can_push = query.is_select() && index != PRIMARY && !plan.is_covering && !range.is_full_scan();
        let method = if is_lookup && is_single {
            Method::Constant
        } else if is_lookup && is_descending {
            Method::ReverseLookup
        } else if can_push {
            Method::Pushdown
        } else {
            Method::Filter
        };
        Some(Pass { index, range: Cow::Borrowed(range), is_descending, method })
    }

    /// `MIN` skips the nulls, but reads one if it has found nothing else.
    fn for_extrema(scan: &Scan, extrema: Extrema, plan: &'p Plan) -> Option<Pass<'p>> {
        let range = plan.ranges.first()?;
        let pass =
            Pass { index: plan.index, range: Cow::Borrowed(range), is_descending: false, method: Method::Extremum };
        let skips_only_nulls = range.upper.is_none() && range.lower.as_ref().is_some_and(|it| it.value.is_null());

        match (extrema, scan.pass, scan.matches) {
            (Extrema::Min | Extrema::Both, 0, _) => Some(pass),
            (Extrema::Min | Extrema::Both, 1, 0) if skips_only_nulls => {
                let nulls = Range { prefix: [&range.prefix[..], &[Datum::Null]].concat(), ..Range::default() };
                Some(Pass { range: Cow::Owned(nulls), method: Method::Constant, ..pass })
            }
            (Extrema::Max, 0, _) | (Extrema::Both, 1 | 2, 1) => Some(Pass { is_descending: true, ..pass }),
            _ => None,
        }
    }

    /// Whether InnoDB knows that at most one row can match.
    pub fn is_unique(&self) -> bool {
        self.range.is_unique && !self.is_descending && self.method != Method::Extremum
    }

    /// Whether it reads no other row after one in its range.
    pub(crate) fn ends_after(&self, is_match: bool) -> bool {
        self.range.is_unique || self.method == Method::Constant || (self.method == Method::Extremum && is_match)
    }

    /// Whether InnoDB knows where a range of the primary key ends.
    pub(crate) fn has_stop_key(&self) -> bool {
        self.index == PRIMARY && !self.is_descending && self.method != Method::Extremum
    }

    /// Whether InnoDB compares a record with the values that it looks for before it locks the record.
    pub fn is_exact(&self, has_read_row: bool) -> bool {
        match self.method {
            Method::Extremum => false,
            Method::ReverseLookup => !has_read_row,
            _ => !self.range.is_range() && !self.is_descending,
        }
    }
}
