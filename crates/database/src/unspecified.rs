//! The orders that a program cannot rely on: that of rows which a statement does not sort, and that of random IDs.

use crate::database::{Database, Session};
use crate::error::Error;
use crate::expression::Expression;
use crate::overview::{IndexOverview, LockKind};
use crate::plan::Plan;
use crate::query::{Access, Action, Query};
use crate::schema::{Column, Engine, Schema, sorted};
use crate::value::{Datum, Row};
use faultline_text::id::has_id;

impl Datum {
    fn has_id(&self) -> bool {
        self.contains(&|part| matches!(part, Datum::Text(text) if has_id(text)))
    }
}

impl Query {
    /// Sorts by [`Query::key_order`], and then by `ORDER BY`. Returns the positions of the rows.
    pub(crate) fn chosen_ordering(&self, schema: &Schema, rows: &[&Row]) -> Result<Vec<usize>, Error> {
        let rank = |row: &&Row| self.key_order.iter().position(|key| *key == row.key).unwrap_or(usize::MAX);
        let ranked: Vec<usize> = sorted(rows.iter().map(rank).zip(0..)).into_iter().map(|(_, it)| it).collect();
        let rows: Vec<&Row> = ranked.iter().map(|position| rows[*position]).collect();
        Ok(self.ordering(schema, &rows)?.into_iter().map(|position| ranked[position]).collect())
    }
}

impl Database {
    /// The keys of the rows that a session's query may meet in any order, as it would without a [`Query::key_order`].
    /// They include rows that it cannot see, and there are none if it cannot tell their order.
    pub fn unordered_keys(&self, session: Session, query: &Query) -> Vec<Datum> {
        let schema = self.schema();
        let can_tell = match query.action {
            Action::Select(_) => query.projection.is_none(),
            Action::Insert(..) => false,
            // A write shows its order only by what it has locked when it waits. InnoDB always follows its index.
            Action::Update(_) | Action::Delete => {
                schema.engine == Engine::Postgres && self.transactions().any(|other| other != session)
            }
        };
        if !can_tell || query.is_lookup() {
            return Vec::new();
        }

        let mut rows = self.versions(query.table);
        rows.retain(|row| may_match(self, query, row));
        let plan = Plan::of(schema, query);
        if query.is_select() || plan.access() != Access::TableScan {
            let entries = rows.iter().map(|row| schema.tables[query.table].entry(plan.index, row));
            rows = sorted(entries.zip(0_usize..)).into_iter().map(|(_, position)| rows[position].clone()).collect();
        }

        let stays = |one: &Row, other: &Row| query.ordering(schema, &[one, other]).is_ok_and(|order| order[0] == 0);
        let mut keys = Vec::new();
        for row in &rows {
            let is_tied = rows.iter().any(|other| other.key != row.key && stays(row, other) && stays(other, row));
            if is_tied && !keys.contains(&row.key) {
                keys.push(row.key.clone());
            }
        }
        keys
    }

    /// Whether a query that has just started depends on how random IDs sort.
    pub fn orders_ids(&self, query: &Query) -> bool {
        let table = &self.schema().tables[query.table];
        let rows = self.versions(query.table);
        let holds_id = |column: &Column| rows.iter().any(|row| column.of(row).has_id());
        let has_several = rows.iter().any(|row| row.key != rows[0].key);

        let mut tests = query.tests().into_iter();
        if tests.any(|(column, operator, value)| operator.is_ordering() && value.has_id() && holds_id(column)) {
            return true;
        }
        let is_sorted = |part: &Expression| matches!(part, Expression::Column(it) if query.sorts(it) && holds_id(it));
        let items = query.projection.iter().flat_map(|projection| &projection.items);
        if has_several && query.order.iter().map(|it| &it.expression).chain(items).any(|it| it.contains(&is_sorted)) {
            return true;
        }

        // InnoDB locks in the order of an index, and locks the gaps between its records.
        let mut indexed = table.indexes().iter().flat_map(|index| &index.columns);
        if self.schema().engine == Engine::Postgres || !(holds_id(&Column::Key) || indexed.any(holds_id)) {
            return false;
        }
        let is_range = has_several && query.locking().is_some() && !matches!(query.action, Action::Insert(..));
        (is_range && !query.is_lookup()) || self.overview().indexes.iter().any(has_gap_lock_beside_id)
    }
}

fn may_match(database: &Database, query: &Query, row: &Row) -> bool {
    let has_unknown_time =
        row.value.has_unknown_time() || query.tests().iter().any(|(.., value)| value.has_unknown_time());
    has_unknown_time || query.matches(database.schema(), row) != Ok(false)
}

fn has_gap_lock_beside_id(index: &IndexOverview) -> bool {
    let mut locks = index.records.iter().flat_map(|record| &record.locks).chain(&index.end);
    index.records.iter().any(|record| record.entry.iter().any(Datum::has_id))
        && locks.any(|lock| lock.kind != LockKind::Record)
}
