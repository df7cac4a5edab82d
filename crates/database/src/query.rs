//! A `SELECT`, `INSERT`, `UPDATE` or `DELETE` on one table.

use crate::assignment::Assignment;
use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::expression::{Aggregate, Expression, Function, Operator, Scope};
use crate::guess::Guesses;
use crate::projection::{Order, Projection};
use crate::schema::{Column, Schema};
use crate::statement::Mode;
use crate::value::{Datum, Row};
use faultline_text::say;
use std::cell::Cell;

/// Build one as `Query { conditions, ..Query::new(table, action) }`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Query {
    /// An index into the schema's tables.
    pub table: usize,
    pub action: Action,
    /// All of these must be true. An insert has none.
    pub conditions: Vec<Expression>,
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    pub offset: usize,
    /// Overrides the planner's choice.
    pub access: Option<Access>,
    pub row_order: RowOrder,
    /// For a program: the order of these keys' rows, where `ORDER BY` leaves it open. See [`unordered_keys`](crate::Database::unordered_keys).
    pub key_order: Vec<Datum>,
    /// The select list, or `RETURNING`. Without one, a read returns whole rows, and a write a count.
    pub projection: Option<Projection>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Select(Option<Locking>),
    Insert(Vec<NewRow>, OnConflict),
    Update(Vec<Assignment>),
    Delete,
}

/// How a query finds its rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// A position among the table's indexes.
    Index(usize),
    TableScan,
}

/// The order in which PostgreSQL reads the rows that an index could find. Its planner chooses by cost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RowOrder {
    #[default]
    Index,
    /// A bitmap scan: heap order, by the first version of each HOT chain.
    Bitmap,
    /// A sequential scan: heap order, by the current version.
    Sequential,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Locking {
    pub mode: Mode,
    pub wait: Wait,
}

/// What a read does at a row that another transaction has locked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    Block,
    NoWait,
    SkipLocked,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NewRow {
    /// For a table without column definitions.
    Whole(Row),
    /// The other columns get their defaults.
    Values(Vec<(Column, Expression)>),
}

/// A `target` is the unique index whose conflicts PostgreSQL resolves; `None` means all. MySQL always resolves all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OnConflict {
    Fail,
    Ignore {
        target: Option<usize>,
    },
    /// A row that does not satisfy the condition is locked, but not updated.
    Update {
        target: Option<usize>,
        assignments: Vec<Assignment>,
        condition: Option<Expression>,
    },
    /// MySQL's `REPLACE`.
    Replace,
}

encode_as_number!(Wait);
encode_fields!(Query { table, action, conditions, order, limit, offset, access, row_order, key_order, projection });
encode_as_number!(RowOrder);
encode_fields!(Locking { mode, wait });

impl Locking {
    pub fn blocking(mode: Mode) -> Locking {
        Locking { mode, wait: Wait::Block }
    }
}

impl Query {
    pub fn new(table: usize, action: Action) -> Query {
        Query {
            table,
            action,
            conditions: Vec::new(),
            order: Vec::new(),
            limit: None,
            offset: 0,
            access: None,
            row_order: RowOrder::Index,
            key_order: Vec::new(),
            projection: None,
        }
    }

    /// On the rows that have these values in these columns.
    pub fn lookup(table: usize, action: Action, columns: &[Column], values: &[Datum]) -> Query {
        let condition =
            |(column, value): (&Column, &Datum)| Expression::test(column.clone(), Operator::Equal, value.clone());
        Query { conditions: columns.iter().zip(values).map(condition).collect(), ..Query::new(table, action) }
    }

    pub fn matches(&self, schema: &Schema, row: &Row) -> Result<bool, Error> {
        self.matches_guessing(schema, row, None)
    }

    pub(crate) fn matches_guessing(
        &self,
        schema: &Schema,
        row: &Row,
        guesses: Option<&Cell<Guesses>>,
    ) -> Result<bool, Error> {
        let is_strict = !self.is_select() && schema.tables[self.table].is_typed();
        let scope = Scope { is_strict, guesses, ..Scope::of(schema.engine, row) };
        for condition in &self.conditions {
            if !condition.holds(&scope)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Whether it names one row by its key.
    pub(crate) fn is_lookup(&self) -> bool {
        self.conditions.iter().any(|it| matches!(it.as_test(), Some((Column::Key, Operator::Equal, _))))
    }

    pub fn is_select(&self) -> bool {
        matches!(self.action, Action::Select(_))
    }

    /// How it locks the rows that it reads, unless it is a plain read. PostgreSQL weakens an update's lock row by row.
    pub fn locking(&self) -> Option<Locking> {
        match self.action {
            Action::Select(locking) => locking,
            _ => Some(Locking::blocking(Mode::Exclusive)),
        }
    }

    pub fn assignments(&self) -> &[Assignment] {
        match &self.action {
            Action::Update(assignments) | Action::Insert(_, OnConflict::Update { assignments, .. }) => assignments,
            _ => &[],
        }
    }

    /// Whether InnoDB may mark a record of an index as deleted.
    pub fn may_leave_deleted_records(&self, schema: &Schema) -> bool {
        let mut columns = schema.tables[self.table].indexes().iter().flat_map(|index| &index.columns);
        matches!(self.action, Action::Delete | Action::Insert(_, OnConflict::Replace))
            || columns.any(|column| self.may_change(schema, column))
    }

    /// Whether a condition, the order or the result depends on how the values of a column sort.
    pub fn sorts(&self, column: &Column) -> bool {
        let is_column = |part: &Expression| matches!(part, Expression::Column(own) if own == column);
        let is_ordering = |part: &Expression| match part {
            Expression::Call(Function::Compare(operator), _) => operator.is_ordering(),
            Expression::Call(Function::Greatest | Function::Least, _) => true,
            Expression::Aggregate { function, .. } => matches!(function, Aggregate::Min | Aggregate::Max),
            _ => false,
        };

        let mut used = self.conditions.iter().chain(self.projection.iter().flat_map(Projection::expressions));
        self.order.iter().any(|order| order.expression.contains(&is_column))
            || used.any(|it| it.contains(&|part| is_ordering(part) && part.contains(&is_column)))
    }

    /// Its conditions, with every `AND` at their top taken apart.
    pub fn conjuncts(&self) -> Vec<&Expression> {
        self.conditions.iter().flat_map(Expression::conjuncts).collect()
    }

    /// The comparisons of a column with a constant, anywhere in its conditions.
    pub fn tests(&self) -> Vec<(&Column, Operator, &Datum)> {
        let mut tests = Vec::new();
        self.conditions.iter().for_each(|condition| condition.collect_tests(&mut tests));
        tests
    }

    /// Whether a condition or the order refers to a column.
    pub fn searches(&self, column: &Column) -> bool {
        let mut all = self.conditions.iter().chain(self.order.iter().map(|order| &order.expression));
        all.any(|expression| !expression.reads_only(&|own| own != column))
    }

    pub(crate) fn expressions_mut(&mut self) -> Vec<&mut Expression> {
        let mut all: Vec<&mut Expression> = self.conditions.iter_mut().collect();
        all.extend(self.order.iter_mut().map(|order| &mut order.expression));
        all.extend(self.projection.iter_mut().flat_map(Projection::expressions_mut));

        match &mut self.action {
            Action::Update(assignments) => all.extend(assignments.iter_mut().filter_map(Assignment::expression_mut)),
            Action::Insert(rows, on_conflict) => {
                for row in rows {
                    if let NewRow::Values(values) = row {
                        all.extend(values.iter_mut().map(|(_, value)| value));
                    }
                }
                if let OnConflict::Update { assignments, condition, .. } = on_conflict {
                    all.extend(assignments.iter_mut().filter_map(Assignment::expression_mut).chain(condition));
                }
            }
            Action::Select(_) | Action::Delete => {}
        }
        all
    }

    /// Without column definitions, a condition could silently select nothing, or everything, because of a row's type.
    pub(crate) fn check_types(&self, rows: &dyn Fn() -> Vec<Row>) -> Result<(), Error> {
        let key = |condition| match Expression::as_test(condition) {
            Some((Column::Key, Operator::Equal, key)) => Some(key),
            _ => None,
        };
        if self.conditions.iter().all(|condition| key(condition).is_some()) {
            return Ok(());
        }

        let tests = self.tests();
        for row in rows().iter().filter(|row| self.conditions.iter().filter_map(key).all(|key| *key == row.key)) {
            tests.iter().try_for_each(|test| check_type(*test, row))?;
        }
        Ok(())
    }
}

fn check_type((column, operator, value): (&Column, Operator, &Datum), row: &Row) -> Result<(), Error> {
    let whole = &row.value;
    if matches!(column, Column::Named(_)) && !column.is_value() && !matches!(whole, Datum::Columns(_)) {
        return Err(Error::invalid(say!(
            "The row {whole} has no column “{column}”. Use dicts as rows, or call the whole row “value”.",
            "{whole} 这一行没有“{column}”列。请用字典作为行，或用 value 表示整行。"
        )));
    }

    let own = column.of(row);
    let symbol = operator.symbol();
    if operator.is_ordering() && !own.is_null() && own.rank().0 != value.rank().0 {
        let fix = match (own, value) {
            (Datum::Int(number), Datum::Time(_) | Datum::Duration(_))
            | (Datum::Time(_) | Datum::Duration(_), Datum::Int(number)) => {
                say!("Write the number as seconds({number})", "请把数字写成 seconds({number})")
            }
            _ => say!("Convert the value", "请先转换类型"),
        };
        return Err(Error::invalid(say!(
            "“{column} {symbol} {value}” compares different types: one row has {own} there. {fix}.",
            "“{column} {symbol} {value}”比较的是不同的类型：有一行的值是 {own}。{fix:#}。"
        )));
    }
    Ok(())
}

impl Encode for Action {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Action::Select(locking) => out.variant(0, &[locking]),
            Action::Insert(rows, OnConflict::Fail) => out.variant(1, &[rows]),
            Action::Insert(rows, OnConflict::Ignore { target }) => out.variant(2, &[rows, target]),
            Action::Insert(rows, OnConflict::Update { target, assignments, condition }) => {
                out.variant(3, &[rows, target, assignments, condition])
            }
            Action::Insert(rows, OnConflict::Replace) => out.variant(4, &[rows]),
            Action::Update(assignments) => out.variant(5, &[assignments]),
            Action::Delete => out.variant(6, &[]),
        }
    }
}

impl Encode for NewRow {
    fn encode(&self, out: &mut Encoding) {
        match self {
            NewRow::Whole(row) => out.variant(0, &[row]),
            NewRow::Values(values) => out.variant(1, &[values]),
        }
    }
}

impl Encode for Access {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Access::Index(index) => out.variant(0, &[index]),
            Access::TableScan => out.variant(1, &[]),
        }
    }
}
