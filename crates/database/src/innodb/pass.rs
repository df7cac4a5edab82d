//! How MySQL reads a plan's ranges from InnoDB. The calls that it makes decide what is locked at a range's ends.

use crate::expression::Expression;
use crate::plan::{Plan, Range};
use crate::query::Query;
use crate::schema::PRIMARY;
use crate::table::Table;

/// One traversal of an index, from an end of a range.
pub(super) struct Pass<'p> {
    pub index: usize,
    pub range: &'p Range,
    pub is_descending: bool,
    pub method: Method,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Method {
    /// InnoDB locks each row, and then MySQL evaluates the conditions.
    Filter,
    /// Index condition pushdown: InnoDB evaluates the conditions on an entry before it locks the row.
    Pushdown,
    /// `const` in `EXPLAIN`: the optimiser reads the only row that can match, and never unlocks it.
    Constant,
    /// `MIN` or `MAX`: the optimiser reads one row, without telling InnoDB where the range ends.
    Extremum,
}

impl<'p> Pass<'p> {
    /// A query's pass with this number, if it has that many.
    pub fn nth(number: usize, table: &Table, query: &Query, plan: &'p Plan) -> Option<Pass<'p>> {
        let index = plan.index;
        if plan.extrema.is_some() {
            let range = plan.ranges.first().filter(|_| number < plan.limit)?;
            return Some(Pass {
                index,
                range,
                is_descending: plan.is_descending || number > 0,
                method: Method::Extremum,
            });
        }
        let range = plan.ranges.get(number)?;

        // Equal entries are read forwards even by a descending scan, unless it is also ordered by the primary key.
        let columns = &table.indexes()[index].columns;
        let is_own = |expression: &Expression| expression.reads_only(&|column| columns.contains(column));
        let is_tied = range.prefix.len() >= columns.len() && query.order.iter().all(|it| is_own(&it.expression));
        let is_descending = plan.is_descending && !range.is_unique && !is_tied;

        let is_lookup = query.is_select() && plan.ranges.len() == 1 && !range.is_range();
        let is_single = range.is_unique || range.prefix.len() == table.entry_columns(index).count();
        let can_push = query.is_select() && index != PRIMARY && !plan.is_covering && !range.is_full_scan();
        let method = if is_lookup && is_single {
            Method::Constant
        } else if can_push && !(is_lookup && is_descending) {
            Method::Pushdown
        } else {
            Method::Filter
        };
        Some(Pass { index, range, is_descending, method })
    }

    /// Whether InnoDB knows that at most one row can match.
    pub fn is_unique(&self) -> bool {
        self.range.is_unique && self.method != Method::Extremum
    }

    pub fn reads_one_row(&self) -> bool {
        self.range.is_unique || matches!(self.method, Method::Constant | Method::Extremum)
    }

    /// Whether InnoDB knows where a range of the primary key ends.
    pub fn has_stop_key(&self) -> bool {
        self.index == PRIMARY && !self.is_descending && self.method != Method::Extremum
    }

    /// Whether InnoDB compares a record with the values that it looks for before it locks the record.
    pub fn is_exact(&self, has_read_row: bool) -> bool {
        !(self.range.is_range() || self.method == Method::Extremum || (self.is_descending && has_read_row))
    }
}
