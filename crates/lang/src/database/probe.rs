//! Finds statements that are meant as SQL which is not modelled, such as a list that stands for `IN`.
//!
//! Only the rows tell those from legitimate ones, such as a comparison with a column of lists. Observing costs no steps
//! and changes no run.

use super::Request;
use super::columns::has_column;
use super::unmodelled::{Feature, has_operator};
use super::values::collection_tag;
use crate::error::{Error, Location};
use crate::lint::warning;
use faultline_database::{Action, Assignment, Column, Database, Datum, NewRow, Query, Row, Schema, Statement};
use faultline_text::Text;
use std::sync::{Mutex, PoisonError};

/// A line, what it seems to use, and the column or the option.
type Suspect = (u16, Feature, String);

/// The suspects of all runs in order, each with whether any row has shown it to be legitimate.
#[derive(Debug, Default)]
pub struct StatementProbe(Mutex<Vec<(Suspect, bool)>>);

/// The values that may stand for an operator.
#[derive(PartialEq)]
enum Shape {
    Collection(u32),
    Dict,
    Sql,
}

fn shape(value: &Datum) -> Option<Shape> {
    match value {
        Datum::Columns(_) => Some(Shape::Dict),
        Datum::Text(text) => {
            let has_word = |word: &str| text.contains(word);
            let is_sql =
                text.contains(['<', '>', '=', '%']) || [" null", " NULL", "in (", "IN ("].into_iter().any(has_word);
            is_sql.then_some(Shape::Sql)
        }
        _ => collection_tag(value).map(Shape::Collection),
    }
}

fn operator(column: &Column) -> Option<&Datum> {
    match column {
        Column::Named(name @ Datum::Text(text)) if has_operator(text) => Some(name),
        _ => None,
    }
}

/// Such as `"qty + 1"` for the column `qty`.
fn is_arithmetic(value: &Datum, column: &str) -> bool {
    let Datum::Text(text) = value else { return false };
    text.strip_prefix(column).is_some_and(|rest| rest.trim_start().starts_with(['+', '-', '*', '/']))
}

/// Why a statement that does not fit the rows is no mistake of the design.
pub(super) fn excuse(statement: &Statement) -> Option<Text> {
    let Statement::Query(query) = statement else { return None };
    let name = query.tests().into_iter().find_map(|(column, ..)| operator(column))?;
    Some(Feature::Operator.message(&name.to_string()))
}

pub fn warnings(probe: &StatementProbe) -> Vec<Error> {
    let suspects = probe.0.lock().unwrap_or_else(PoisonError::into_inner);
    let warn = |((line, feature, subject), _): &(Suspect, bool)| {
        warning(Location { line: *line, column: 0, length: 0 }, feature.message(subject))
    };
    suspects.iter().filter(|(_, is_sound)| !is_sound).map(warn).collect()
}

impl StatementProbe {
    pub fn observe(&self, line: u16, request: &Request, query: &Query, database: &Database) {
        let rows = || database.versions(query.table);

        if let Some(option) = request.worded_lock() {
            self.record((line, Feature::LockMode, option.to_owned()), false);
        }

        // A key is only ever looked up, and is often a tuple.
        for (column, _, value) in query.tests().into_iter().skip(request.has_key().into()) {
            self.observe_condition(line, column, value, &rows);
        }

        for assignment in query.assignments() {
            self.observe_assignment(line, database.schema(), query, assignment, &rows);
        }
    }

    fn observe_condition(&self, line: u16, column: &Column, value: &Datum, rows: &dyn Fn() -> Vec<Row>) {
        let (feature, evidence): (_, Vec<bool>) = match (operator(column), shape(value)) {
            (Some(name), _) => (Feature::Operator, rows().iter().map(|row| has_column(row, name)).collect()),
            (None, Some(wanted)) => {
                // A column that is `None` may hold a collection later, but a whole row is compared in vain.
                let is_whole = *column == Column::named(Column::VALUE);
                let is_telling = |own: &&Datum| **own != Datum::Null || wanted == Shape::Sql || is_whole;
                let is_alike = |own| shape(own).as_ref() == Some(&wanted);
                let rows = rows();
                let evidence = rows.iter().map(|row| column.of(row)).filter(is_telling).map(is_alike).collect();
                (Feature::Operand, evidence)
            }
            (None, None) => return,
        };

        if !evidence.is_empty() {
            self.record((line, feature, column.to_string()), evidence.contains(&true));
        }
    }

    /// A misread change leaves rows that would make it look legitimate, so later rows do not clear it.
    fn observe_assignment(
        &self,
        line: u16,
        schema: &Schema,
        query: &Query,
        assignment: &Assignment,
        rows: &dyn Fn() -> Vec<Row>,
    ) {
        let is_new = |name: &Datum| !rows().iter().any(|row| has_column(row, name));
        let is_target = |row: &Row| match &query.action {
            Action::Insert(inserted, _) => matches!(&inserted[..], [NewRow::Whole(new)] if new.key == row.key),
            _ => query.matches(schema, row) == Ok(true),
        };
        let any_target = |is_wanted: &dyn Fn(&Row) -> bool| rows().iter().any(|row| is_target(row) && is_wanted(row));

        let Assignment::Merge(Datum::Columns(changes)) = assignment else { return };
        for (name, value) in changes.iter() {
            let Datum::Text(column) = name else { continue };
            let is_number = |row: &Row| matches!(Column::Named(name.clone()).of(row), Datum::Int(_));

            if (column.ends_with(['+', '-', '=']) || column.starts_with('$')) && is_new(name) {
                self.record((line, Feature::Expression, name.to_string()), false);
            } else if is_arithmetic(value, column) && any_target(&is_number) {
                self.record((line, Feature::Expression, value.to_string()), false);
            }
        }
    }

    fn record(&self, suspect: Suspect, is_sound: bool) {
        let mut suspects = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match suspects.binary_search_by(|(other, _)| other.cmp(&suspect)) {
            Ok(position) => suspects[position].1 |= is_sound,
            Err(position) => suspects.insert(position, (suspect, is_sound)),
        }
    }
}
