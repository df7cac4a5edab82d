//! An insert whose values come from a `SELECT` or from subqueries.

use super::journal::Run;
use crate::expression::{Expression, Scope};
use crate::query::{Action, NewRow, OnConflict, Query};
use crate::schema::Engine;
use crate::statement::Output;
use crate::storage::Progress;
use crate::value::Datum;
use std::collections::VecDeque;

/// The generated keys that are reserved for a statement's next rows.
struct Keys {
    reserved: VecDeque<i64>,
    /// InnoDB does not know how many rows will come, so it reserves 1, 2, 4 and so on.
    next_count: i64,
}

impl Run<'_> {
    pub fn insert(&mut self, insert: &Query, slots: &mut [Datum]) -> Progress<Output> {
        let block = &self.compound.block;
        let mut keys = Keys { reserved: self.compound.choices.generated.iter().copied().collect(), next_count: 1 };
        let is_row_by_row = match self.schema.engine {
            Engine::InnoDb => !block.results.is_empty(),
            // Reading a snapshot first gives the same rows, but locks and inserts alternate.
            Engine::Postgres => block.locks() && insert.projection.is_none(),
        };
        // MySQL copies the rows to a temporary table if the insert could meet them.
        let is_copied = self.schema.engine == Engine::InnoDb && block.tables().contains(&insert.table);
        let is_streamed = is_row_by_row && !is_copied;

        let mut pending = Vec::new();
        self.block(block, slots, is_streamed, &mut |run, slots| {
            let mut query = insert.clone();
            query.expressions_mut().into_iter().for_each(|it| *it = it.with_values(slots));
            if is_streamed {
                return run.insert_row(query, &mut keys);
            }
            pending.push(query);
            Ok(())
        })?;

        if is_row_by_row {
            pending.into_iter().try_for_each(|query| self.insert_row(query, &mut keys))?;
            return Ok(Output::Count(self.count));
        }

        let mut all = pending.first().unwrap_or(insert).clone();
        if let Action::Insert(rows, _) = &mut all.action {
            *rows = pending.iter().flat_map(new_rows).cloned().collect();
            for row in rows.iter_mut().filter(|row| self.needs_key(insert, row)) {
                self.set_key(insert, row, keys.reserved.pop_front());
            }
        }
        let outcome = self.query(&|_| all.clone(), None)?;
        self.choices.generated.clone_from(&outcome.generated);
        Ok(all.output(self.schema.engine, (*outcome).clone())?)
    }

    /// In InnoDB, a row that is ignored or becomes an update leaves its key to the next.
    fn insert_row(&mut self, mut query: Query, keys: &mut Keys) -> Progress<()> {
        let is_innodb = self.schema.engine == Engine::InnoDb;
        let template = query.clone();
        let needs_key = new_rows(&query).iter().any(|row| self.needs_key(&query, row));
        if needs_key && keys.reserved.is_empty() {
            keys.reserved.extend(&self.reserve_keys(query.table, keys.next_count)?.generated);
            keys.next_count *= if is_innodb { 2 } else { 1 };
        }
        if let (Action::Insert(rows, _), true) = (&mut query.action, needs_key) {
            for row in rows.iter_mut() {
                self.set_key(&template, row, keys.reserved.front().copied());
            }
        }

        let outcome = self.query(&|_| query.clone(), None)?;
        self.count += outcome.count;
        let is_replace = matches!(query.action, Action::Insert(_, OnConflict::Replace));
        if needs_key && (!is_innodb || is_replace || (outcome.count == 1 && outcome.unchanged == 0)) {
            self.choices.generated.extend(keys.reserved.pop_front());
        }
        Ok(())
    }

    fn needs_key(&self, insert: &Query, row: &NewRow) -> bool {
        let engine = self.schema.engine;
        let (Some(key), NewRow::Values(values)) = (self.schema.tables[insert.table].generated(), row) else {
            return false;
        };
        let asks = |value: &Expression| matches!(value.evaluate(&Scope::new(engine)), Ok(Datum::Null | Datum::Int(0)));
        let given = values.iter().find(|(column, _)| *column == key.column());
        given.is_none_or(|(_, value)| engine == Engine::InnoDb && asks(value))
    }

    fn set_key(&self, insert: &Query, row: &mut NewRow, key: Option<i64>) {
        let definition = self.schema.tables[insert.table].generated();
        if let (Some(definition), NewRow::Values(values), Some(key)) = (definition, row, key) {
            values.retain(|(column, _)| *column != definition.column());
            values.push((definition.column(), Expression::Constant(Datum::Int(key))));
        }
    }
}

fn new_rows(query: &Query) -> &[NewRow] {
    if let Action::Insert(rows, _) = &query.action { rows } else { &[] }
}
