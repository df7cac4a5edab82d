//! Whether a write relies on an earlier read, judged by their rows and columns. A pasted log has no variables to show it.

use super::{Probe, Reliance, reads_table, write_of};
use crate::run::{Design, Executed};
use faultline_database::{
    Action, Assignment, Column, Datum, Definition, Expression, Function, Initial, NewRow, OnConflict, Operator,
    PRIMARY, Projection, Query, Scope, Statement, Table, Type,
};

/// A read, and a write of its session in a later transaction.
pub(super) struct Pair<'a> {
    pub design: &'a Design<'a>,
    pub read: &'a Executed,
    pub write: &'a Executed,
    /// The write's main query.
    pub query: &'a Query,
    pub between: &'a [&'a Executed],
    /// The write, and the rest of its transaction.
    pub rest: &'a [&'a Executed],
}

/// How a write sets a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    /// From the row's current values.
    Relative,
    /// Only if it has a value that the write names, as in a compare-and-set.
    Guarded,
    /// Whatever it is, or if it passes a test that many values pass, such as `stock > 0`.
    Blind,
}

impl Pair<'_> {
    /// A probe for the values that were read and are replaced regardless of what they are by then.
    /// It leaves out the columns that `claims` have set since.
    pub fn overwrite(&self, claims: &[&Query]) -> Option<(Reliance, Probe)> {
        let Statement::Query(read) = &self.read.statement else { return None };
        if read.table != self.query.table || finds_nothing(self.read) {
            return None;
        }

        let mut columns = Vec::new();
        for column in replaced(self.table(), self.query) {
            let is_read_again = self.later_reads().any(|it| reads(it, &column) && self.covers(it, self.query));
            let is_claimed =
                claims.iter().any(|it| it.table == read.table && it.may_change(self.design.schema(), &column));
            if reads(read, &column) && !is_read_again && !is_claimed {
                columns.push(column);
            }
        }
        if columns.is_empty() {
            return None;
        }

        let Some(written) = self.written_rows() else {
            return Some((Reliance::Possible, self.probe(read.conditions.clone(), columns)));
        };
        Some((Reliance::Overwrite, self.probe([&read.conditions[..], &written].concat(), columns)))
    }

    /// Whether the application may have decided on the write by the read's whole result.
    pub fn decision(&self) -> Option<Reliance> {
        let parts = self.read.statement.queries();
        if parts.iter().all(|part| self.later_reads().any(|later| self.repeats(later, part))) {
            return None;
        }
        if self.inserts_missing_row() {
            return Some(Reliance::Absence);
        }

        let mut guards = 0;
        for write in self.writes() {
            let table = &self.design.schema().tables[write.table];
            let changes = changes(table, write);
            if changes.iter().any(|(_, change)| *change == Change::Relative) {
                return (self.is_unchecked_relative() || self.replaces_joined_value()).then_some(Reliance::Possible);
            }
            let is_guarded_delete =
                write.action == Action::Delete && other_columns(table).any(|it| write.searches(&it));
            guards += usize::from(is_guarded_delete || changes.iter().any(|(_, change)| *change == Change::Guarded));
        }

        // A guard checks only its own row, which does not prevent write skew.
        let is_summary = parts.iter().any(|it| it.projection.as_ref().is_some_and(Projection::is_summary));
        (is_summary || guards < self.read.reply.count.max(1)).then_some(Reliance::Possible)
    }

    /// Those to the tables that were read, from the read to the end of the write's transaction.
    fn writes(&self) -> impl Iterator<Item = &Query> {
        let writes = self.between.iter().chain(self.rest).filter_map(|it| write_of(it));
        writes.filter(|it| reads_table(self.read, it.table))
    }

    fn table(&self) -> &Table {
        &self.design.schema().tables[self.query.table]
    }

    /// Its select list has the primary key, and then the columns.
    fn probe(&self, conditions: Vec<Expression>, columns: Vec<Column>) -> Probe {
        let key = self.table().indexes()[PRIMARY].columns.iter().cloned();
        let projection = Some(Projection::of(key.chain(columns).map(Expression::Column).collect()));
        let query = Query { conditions, projection, ..Query::new(self.query.table, Action::Select(None)) };
        Probe::whole(Statement::Query(query.into()))
    }

    /// The conditions for the rows that the write changes, if they are known.
    fn written_rows(&self) -> Option<Vec<Expression>> {
        let Statement::Query(write) = &self.write.statement else { return None };
        let Action::Insert(rows, _) = &write.action else { return Some(write.conditions.clone()) };
        let [NewRow::Values(values)] = &rows[..] else { return None };

        let test = |column: &Column| {
            let (_, value) = values.iter().find(|(own, _)| own == column)?;
            Some(Expression::compare(Expression::Column(column.clone()), Operator::Equal, value.clone()))
        };
        let mut keys = self.table().indexes().iter().filter(|index| index.is_unique);
        keys.find_map(|index| index.columns.iter().map(test).collect())
    }

    /// The reads after the first and before the write, and the write's own subqueries.
    fn later_reads(&self) -> impl Iterator<Item = &Query> {
        let statements = self.between.iter().chain([&self.write]);
        statements.flat_map(|it| it.statement.queries()).filter(|it| it.is_select())
    }

    fn repeats(&self, later: &Query, first: &Query) -> bool {
        let table = &self.design.schema().tables[first.table];
        let columns = Vec::from_iter(other_columns(table).filter(|it| reads(first, it)));
        self.covers(later, first) && (columns.is_empty() || columns.iter().any(|it| reads(later, it)))
    }

    /// Whether one query finds all the rows of another, by their conditions or else in the initial rows.
    fn covers(&self, wider: &Query, narrower: &Query) -> bool {
        if wider.table != narrower.table {
            return false;
        }
        let conjuncts = narrower.conjuncts();
        let is_insert = matches!(narrower.action, Action::Insert(..));
        if is_insert || wider.conjuncts().iter().all(|it| conjuncts.contains(it)) {
            return true;
        }

        let schema = self.design.schema();
        let mut rows = self.design.database.committed(wider.table);
        rows.retain(|row| narrower.matches(schema, row) == Ok(true));
        !rows.is_empty() && rows.iter().all(|row| wider.matches(schema, row) == Ok(true))
    }

    fn inserts_missing_row(&self) -> bool {
        let (Statement::Query(read), Statement::Query(write)) = (&self.read.statement, &self.write.statement) else {
            return false;
        };
        let Action::Insert(rows, OnConflict::Fail | OnConflict::Ignore { .. }) = &write.action else { return false };
        let is_sought = |row: &NewRow| {
            let values = Vec::from_iter(self.table().columns.iter().map(|it| self.inserted_value(row, it)));
            read.matches(self.design.schema(), &self.table().row(&values)) == Ok(true)
        };
        read.table == write.table && finds_nothing(self.read) && rows.iter().any(is_sought)
    }

    /// Null if only the server knows it.
    fn inserted_value(&self, row: &NewRow, definition: &Definition) -> Datum {
        let NewRow::Values(values) = row else { return Datum::Null };
        let expression = match (values.iter().find(|(own, _)| *own == definition.column()), &definition.initial) {
            (Some((_, expression)), _) | (None, Initial::Default(expression)) => expression,
            (None, _) => return Datum::Null,
        };
        let engine = self.design.schema().engine;
        let value = expression.evaluate(&Scope::new(engine)).and_then(|it| definition.kind.stored(engine, it));
        value.unwrap_or(Datum::Null)
    }

    /// The parts of the read that are on the write's table.
    fn parts(&self) -> impl Iterator<Item = &Query> {
        self.read.statement.queries().iter().filter(|it| it.table == self.query.table)
    }

    /// Whether the write changes a column that was read relatively, and no `WHERE` repeats a check of it.
    fn is_unchecked_relative(&self) -> bool {
        let has_check = |write: &Query| relative(self.table(), write).any(|it| write.searches(&it));
        // In a transfer, only the debit has the check.
        let is_checked = |part: &Query| self.writes().any(|it| self.covers(it, part) && has_check(it));
        let is_changed = |part: &Query| relative(self.table(), self.query).any(|it| reads(part, &it));
        !has_check(self.query) && self.parts().any(|part| is_changed(part) && !is_checked(part))
    }

    /// `overwrite` cannot tell which rows a join or a subquery has read.
    fn replaces_joined_value(&self) -> bool {
        matches!(self.read.statement, Statement::Compound(_))
            && replaced(self.table(), self.query).any(|column| self.parts().any(|it| reads(it, &column)))
    }
}

/// Whether a write can add or remove a row that a read finds, or change a column that it uses.
pub(super) fn changes_result(design: &Design, write: &Query, read: &Executed) -> bool {
    let schema = design.schema();
    let changes = |read: &Query, column: Column| write.may_change(schema, &column) && reads(read, &column);
    read.statement.queries().iter().filter(|it| it.table == write.table).any(|read| {
        !matches!(write.action, Action::Update(_))
            || schema.tables[write.table].columns.iter().any(|it| changes(read, it.column()))
    })
}

/// No rows, or a summary of none.
fn finds_nothing(read: &Executed) -> bool {
    let is_summary =
        read.statement.queries().iter().any(|it| it.projection.as_ref().is_some_and(Projection::is_summary));
    let is_nothing = |value: &Datum| matches!(value, Datum::Null | Datum::Int(0) | Datum::Bool(false));
    read.reply.rows.is_empty() || (is_summary && read.reply.rows.iter().flatten().all(is_nothing))
}

/// Those outside the primary key.
fn other_columns(table: &Table) -> impl Iterator<Item = Column> {
    table.columns.iter().map(Definition::column).filter(|it| !table.indexes()[PRIMARY].columns.contains(it))
}

fn mentions(expression: &Expression, column: &Column) -> bool {
    !expression.reads_only(&|own| own != column)
}

fn reads(query: &Query, column: &Column) -> bool {
    query.searches(column) || query.projection.iter().flat_map(|it| &it.items).any(|it| mentions(it, column))
}

fn relative(table: &Table, write: &Query) -> impl Iterator<Item = Column> {
    changes(table, write).into_iter().filter(|(_, change)| *change == Change::Relative).map(|(it, _)| it.column())
}

/// The columns that a write sets blindly, except a timestamp beside others, such as `updated_at`.
fn replaced(table: &Table, write: &Query) -> impl Iterator<Item = Column> {
    let mut changes = changes(table, write);
    if changes.len() > 1 {
        changes.retain(|(definition, _)| !matches!(definition.kind, Type::Timestamp { .. }));
    }
    changes.into_iter().filter(|(_, change)| *change == Change::Blind).map(|(it, _)| it.column())
}

/// Each column that a write sets in an existing row.
fn changes<'t>(table: &'t Table, write: &Query) -> Vec<(&'t Definition, Change)> {
    let mut conditions = write.conjuncts();
    match &write.action {
        Action::Insert(_, OnConflict::Replace) => {
            return other_columns(table).filter_map(|it| Some((table.definition(&it)?, Change::Blind))).collect();
        }
        Action::Insert(_, OnConflict::Update { condition, .. }) => conditions.extend(condition),
        _ => {}
    }

    let mut changes = Vec::new();
    for assignment in write.assignments() {
        let Assignment::Set(column, value) = assignment else { continue };
        let change = if conditions.iter().any(|it| is_guard(it, column, value)) {
            Change::Guarded
        } else if !value.reads_only(&|_| false) {
            Change::Relative
        } else {
            Change::Blind
        };
        changes.extend(table.definition(column).map(|definition| (definition, change)));
    }
    changes
}

/// Whether a condition names a column's old values, or compares it with its new one, as in `SET n = 7 WHERE n < 7`.
fn is_guard(condition: &Expression, column: &Column, new: &Expression) -> bool {
    let is_column = |it: &Expression| matches!(it, Expression::Column(own) if own == column);
    let Expression::Call(function, arguments) = condition else { return is_column(condition) };
    match function {
        Function::Or => arguments.iter().all(|it| is_guard(it, column, new)),
        Function::And => arguments.iter().any(|it| is_guard(it, column, new)),
        Function::Compare(Operator::Equal)
        | Function::NotDistinct
        | Function::In
        | Function::IsNull
        | Function::Not => arguments.iter().any(is_column),
        // The same write would pass these a second time.
        Function::Compare(Operator::LessOrEqual | Operator::GreaterOrEqual) => false,
        Function::Compare(_) => arguments.iter().any(is_column) && arguments.contains(new),
        _ => false,
    }
}
