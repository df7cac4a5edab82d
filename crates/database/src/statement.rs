//! Statements, their results and their errors.

use crate::datum::{Datum, Row};
use crate::encoding::{Encode, Encoding};
use crate::plan::Plan;
use crate::schema::{Column, Engine, Isolation, Schema};
use faultline_text::{Text, say};
use std::fmt;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// Without a level, it has the database's.
    Begin(Option<Isolation>),
    Commit,
    Rollback,
    /// The number is the savepoint's name.
    Savepoint(u32),
    Release(u32),
    /// Also releases the savepoint.
    RollbackTo(u32),
    /// Reads nothing, but takes its turn on the connection and fails in an aborted transaction.
    Ping,
    Query(Arc<Query>),
}

#[derive(Debug, PartialEq, Eq)]
pub struct Query {
    /// An index into the schema's tables.
    pub table: usize,
    /// All of these must hold. An insert has none.
    pub conditions: Vec<Condition>,
    pub action: Action,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Action {
    Select { locking: Option<Locking>, limit: Option<usize> },
    Insert(Row, OnConflict),
    Update(Vec<Assignment>),
    Delete,
}

/// `FOR UPDATE` or `FOR SHARE`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Locking {
    pub mode: Mode,
    pub skips_locked: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mode {
    Shared,
    Exclusive,
}

#[derive(Debug, PartialEq, Eq)]
pub enum OnConflict {
    Fail,
    Ignore,
    /// PostgreSQL resolves only a conflict on the primary key, and MySQL one on any unique index.
    Update(Vec<Assignment>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    pub column: Column,
    pub operator: Operator,
    /// With `Equal` and `NotEqual`, a null means `IS NULL` and `IS NOT NULL`.
    pub value: Datum,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assignment {
    Replace(Datum),
    /// Sets these columns, if they and the row are [`Datum::Columns`]. Otherwise it replaces the row.
    Merge(Datum),
    Add(Column, Datum),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    Done,
    Rows(Vec<Row>),
    /// The rows that matched. In MySQL, an upsert that changes a row counts 2.
    Count(usize),
    /// A commit of an aborted transaction, which PostgreSQL answers without an error.
    RolledBack,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The position of the index in its table, and the values that it already has.
    DuplicateKey(usize, Vec<Datum>),
    Deadlock,
    Serialization(Cause),
    /// An earlier error has aborted the transaction.
    Aborted,
    NoSavepoint,
    /// The statement does not fit the types of the rows.
    Invalid(Box<Text>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The row has changed since the snapshot.
    ConcurrentWrite,
    /// Serializable snapshot isolation has found a dangerous structure of read/write dependencies.
    Dependencies,
}

encode_as_number!(Mode, Operator);
encode_fields!(Query { table, conditions, action });
encode_fields!(Locking { mode, skips_locked });
encode_fields!(Condition { column, operator, value });

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Error::DuplicateKey(..) => "duplicate key",
            Error::Deadlock => "deadlock detected",
            Error::Serialization(Cause::ConcurrentWrite) => "serialization failure: concurrent update",
            Error::Serialization(Cause::Dependencies) => "serialization failure: read/write dependencies",
            Error::Aborted => "the transaction is aborted",
            Error::NoSavepoint => "the savepoint does not exist",
            Error::Invalid(why) => &why.en,
        })
    }
}

impl std::error::Error for Error {}

impl Mode {
    pub(crate) fn conflicts_with(self, other: Mode) -> bool {
        self == Mode::Exclusive || other == Mode::Exclusive
    }
}

impl Operator {
    pub fn is_ordering(self) -> bool {
        !matches!(self, Operator::Equal | Operator::NotEqual)
    }

    /// As in SQL.
    pub fn symbol(self) -> &'static str {
        match self {
            Operator::Equal => "=",
            Operator::NotEqual => "<>",
            Operator::Less => "<",
            Operator::LessOrEqual => "<=",
            Operator::Greater => ">",
            Operator::GreaterOrEqual => ">=",
        }
    }
}

impl Query {
    pub fn matches(&self, row: &Row) -> bool {
        self.conditions.iter().all(|condition| condition.holds_for(condition.column.of(row)))
    }

    /// Whether PostgreSQL would return its rows in the order of the heap. The model returns them in that of their keys.
    pub fn is_unordered(&self, schema: &Schema) -> bool {
        schema.engine == Engine::Postgres
            && self.action == Action::Select { locking: None, limit: None }
            && Plan::of(&schema.tables[self.table], self).is_full_scan()
    }

    /// How it locks the rows that it reads, unless it is a plain read.
    pub(crate) fn locking(&self) -> Option<Locking> {
        match self.action {
            Action::Select { locking, .. } => locking,
            _ => Some(Locking { mode: Mode::Exclusive, skips_locked: false }),
        }
    }

    pub(crate) fn limit(&self) -> usize {
        if let Action::Select { limit: Some(limit), .. } = self.action { limit } else { usize::MAX }
    }

    pub(crate) fn assignments(&self) -> &[Assignment] {
        match &self.action {
            Action::Update(assignments) | Action::Insert(_, OnConflict::Update(assignments)) => assignments,
            _ => &[],
        }
    }

    /// The row after the query's assignments.
    pub fn updated(&self, row: &Row) -> Result<Row, Error> {
        let mut row = row.clone();
        for assignment in self.assignments() {
            row.value = assignment.applied(&row)?;
        }
        Ok(row)
    }

    /// Refuses a condition that would silently select nothing, or everything, because of a row's type.
    pub(crate) fn check_types(&self, row: &Row) -> Result<(), Error> {
        let is_other_key =
            |it: &Condition| it.column == Column::Key && it.operator == Operator::Equal && it.value != row.key;
        for Condition { column, operator, value } in
            self.conditions.iter().filter(|_| !self.conditions.iter().any(is_other_key))
        {
            let own = column.of(row);
            let symbol = operator.symbol();
            let whole = &row.value;
            if *column != Column::Key && !column.is_value() && !matches!(whole, Datum::Columns(_)) {
                return Err(Error::Invalid(Box::new(say!(
                    "The row {whole} has no column “{column}”. Use dicts as rows, or call the whole row “value”.",
                    "{whole} 这一行没有“{column}”列。请用字典作为行，或用 value 表示整行。"
                ))));
            }
            if operator.is_ordering() && !own.is_null() && own.rank().0 != value.rank().0 {
                return Err(Error::Invalid(Box::new(say!(
                    "“{column} {symbol} {value}” compares different types: one row has {own} there. Convert the value.",
                    "“{column} {symbol} {value}”比较的是不同的类型：有一行的值是 {own}。请先转换类型。"
                ))));
            }
        }
        Ok(())
    }
}

impl Condition {
    pub(crate) fn holds_for(&self, value: &Datum) -> bool {
        let order = value.cmp(&self.value);
        match self.operator {
            Operator::Equal => order.is_eq(),
            _ if value.is_null() => false,
            Operator::NotEqual => order.is_ne(),
            Operator::Less => order.is_lt(),
            Operator::LessOrEqual => order.is_le(),
            Operator::Greater => order.is_gt(),
            Operator::GreaterOrEqual => order.is_ge(),
        }
    }
}

impl Assignment {
    fn applied(&self, row: &Row) -> Result<Datum, Error> {
        Ok(match (self, &row.value) {
            (Assignment::Merge(Datum::Columns(changes)), Datum::Columns(columns)) => merged(columns, changes),
            (Assignment::Merge(value) | Assignment::Replace(value), _) => value.clone(),
            (Assignment::Add(column, amount), whole) => {
                let old = column.of(row);
                let sum = old.plus(amount).ok_or_else(|| {
                    Error::Invalid(Box::new(say!(
                        "Cannot add {amount} to “{column}”, which is {old} in this row. Check the column's name and type.",
                        "无法给“{column}”加上 {amount}：这一行中它的值是 {old}。请检查列名和类型。"
                    )))
                })?;
                match (column, whole) {
                    (Column::Named(name), Datum::Columns(columns)) => merged(columns, &[(name.clone(), sum)]),
                    _ => sum,
                }
            }
        })
    }

    pub(crate) fn may_change(&self, column: &Column) -> bool {
        match (self, column) {
            (_, Column::Key) => false,
            (Assignment::Add(own, _), _) => own == column,
            (Assignment::Merge(Datum::Columns(changes)), Column::Named(name)) => {
                changes.iter().any(|(own, _)| own == name)
            }
            _ => true,
        }
    }
}

fn merged(columns: &[(Datum, Datum)], changes: &[(Datum, Datum)]) -> Datum {
    let mut columns = columns.to_vec();
    for change in changes {
        match columns.iter_mut().find(|(name, _)| *name == change.0) {
            Some((_, value)) => *value = change.1.clone(),
            None => columns.push(change.clone()),
        }
    }
    Datum::Columns(columns.into())
}

impl Encode for Statement {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Statement::Begin(isolation) => out.variant(0, &[isolation]),
            Statement::Commit => out.variant(1, &[]),
            Statement::Rollback => out.variant(2, &[]),
            Statement::Savepoint(name) => out.variant(3, &[name]),
            Statement::Release(name) => out.variant(4, &[name]),
            Statement::RollbackTo(name) => out.variant(5, &[name]),
            Statement::Ping => out.variant(6, &[]),
            Statement::Query(query) => out.variant(7, &[query]),
        }
    }
}

impl Encode for Action {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Action::Select { locking, limit } => out.variant(0, &[locking, limit]),
            Action::Insert(row, OnConflict::Fail) => out.variant(1, &[row]),
            Action::Insert(row, OnConflict::Ignore) => out.variant(2, &[row]),
            Action::Insert(row, OnConflict::Update(assignments)) => out.variant(3, &[row, assignments]),
            Action::Update(assignments) => out.variant(4, &[assignments]),
            Action::Delete => out.variant(5, &[]),
        }
    }
}

impl Encode for Assignment {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Assignment::Replace(value) => out.variant(0, &[value]),
            Assignment::Merge(value) => out.variant(1, &[value]),
            Assignment::Add(column, amount) => out.variant(2, &[column, amount]),
        }
    }
}
