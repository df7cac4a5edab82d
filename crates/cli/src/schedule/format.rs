//! The JSON Lines format of schedules and their results (`docs/reference/databases.md`).

use faultline_database::{
    Action, Assignment, Begin, Cause, Column, Datum, Engine, Error, Expression, Index, Isolation, Locking, Mode,
    NewRow, OnConflict, Operator, Output, PRIMARY, Query, Row, Schema, Statement, Table, Wait,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

pub const PAIRS: [(&str, Engine, Isolation); 7] = [
    ("pg-rc", Engine::Postgres, Isolation::ReadCommitted),
    ("pg-rr", Engine::Postgres, Isolation::RepeatableRead),
    ("pg-ser", Engine::Postgres, Isolation::Serializable),
    ("my-ru", Engine::InnoDb, Isolation::ReadUncommitted),
    ("my-rc", Engine::InnoDb, Isolation::ReadCommitted),
    ("my-rr", Engine::InnoDb, Isolation::RepeatableRead),
    ("my-ser", Engine::InnoDb, Isolation::Serializable),
];

/// `[id, k, v]`
pub type Values = [i64; 3];

#[derive(Deserialize, Serialize)]
pub struct Schedule {
    #[serde(default)]
    pub name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    about: Option<String>,
    pub rows: Vec<Values>,
    pub steps: Vec<Step>,
    #[serde(skip_deserializing, serialize_with = "as_map")]
    pub results: Vec<(&'static str, Outcome)>,
}

fn as_map<S: serde::Serializer>(results: &[(&str, Outcome)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(results.iter().map(|(pair, outcome)| (pair, outcome)))
}

/// A misspelt key would silently change the statement, so it is refused.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    #[serde(rename = "s")]
    pub session: String,
    pub op: Op,
    #[serde(rename = "where", skip_serializing_if = "Option::is_none")]
    tests: Option<BTreeMap<Name, Test>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    lock: Option<Lock>,
    #[serde(skip_serializing_if = "Option::is_none")]
    skip_locked: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    row: Option<Values>,
    #[serde(skip_serializing_if = "Option::is_none")]
    if_absent: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    set: Option<BTreeMap<Name, i64>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    add: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    sql: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    mysql: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Op {
    Begin,
    Commit,
    Rollback,
    Select,
    Insert,
    Upsert,
    Update,
    Delete,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Name {
    Id,
    K,
    V,
}

#[derive(Clone, Copy, Deserialize, Serialize)]
#[serde(untagged, expecting = "a condition is an integer, or a range such as [1, 5]")]
enum Test {
    Equal(i64),
    Between(i64, i64),
}

#[derive(Clone, Copy, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
enum Lock {
    Update,
    Share,
}

#[derive(Serialize)]
pub struct Outcome {
    pub steps: Vec<Answer>,
    #[serde(rename = "final")]
    pub rows: Vec<Values>,
    /// The order in which the steps were sent, if it is not their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<Vec<usize>>,
    #[serde(skip_serializing_if = "is_false")]
    pub two_waiters: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub anomaly: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub false_positive: bool,
}

#[derive(Clone, Default, Serialize)]
pub struct Answer {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rows: Option<Vec<Values>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<&'static str>,
    #[serde(skip_serializing_if = "is_false")]
    pub rolled_back: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked_until: Option<usize>,
}

fn is_false(flag: &bool) -> bool {
    !flag
}

impl Name {
    fn text(self) -> Datum {
        Datum::text(["id", "k", "v"][self as usize])
    }

    pub fn column(self) -> Column {
        if self == Name::Id { Column::Key } else { Column::Named(self.text()) }
    }
}

pub fn schema(engine: Engine, isolation: Isolation) -> Schema {
    let mut table = Table::new("t");
    table.add_index(Index::new("", vec![Name::K.column()], false));
    Schema { engine, isolation, tables: vec![table], foreign_keys: Vec::new() }
}

pub fn row([id, k, v]: Values) -> Row {
    let columns = [(Name::K.text(), Datum::Int(k)), (Name::V.text(), Datum::Int(v))];
    Row { key: Datum::Int(id), value: Datum::Columns(columns.into()) }
}

pub fn values(row: &Row) -> Values {
    [Name::Id, Name::K, Name::V].map(|name| if let Datum::Int(number) = name.column().of(row) { *number } else { 0 })
}

impl Step {
    pub fn statement(&self) -> Result<Statement, &'static str> {
        let inserted = || self.row.map(|it| vec![NewRow::Whole(row(it))]).ok_or("an insert needs \"row\": [id, k, v]");
        let action = match self.op {
            Op::Begin => return Ok(Statement::Begin(Begin::default())),
            Op::Commit => return Ok(Statement::Commit),
            Op::Rollback => return Ok(Statement::Rollback),
            Op::Select => Action::Select(self.locking()?),
            Op::Insert if self.if_absent == Some(true) => {
                Action::Insert(inserted()?, OnConflict::Ignore { target: None })
            }
            Op::Insert => Action::Insert(inserted()?, OnConflict::Fail),
            Op::Upsert => Action::Insert(
                inserted()?,
                OnConflict::Update { target: Some(PRIMARY), assignments: self.assignments()?, condition: None },
            ),
            Op::Update => Action::Update(self.assignments()?),
            Op::Delete => Action::Delete,
        };
        let mut conditions = Vec::new();
        for (name, test) in self.tests.iter().flatten().filter(|_| !matches!(action, Action::Insert(..))) {
            let condition = |operator, value| Expression::test(name.column(), operator, Datum::Int(value));
            match *test {
                Test::Equal(value) => conditions.push(condition(Operator::Equal, value)),
                Test::Between(low, high) => {
                    conditions
                        .extend([condition(Operator::GreaterOrEqual, low), condition(Operator::LessOrEqual, high)]);
                }
            }
        }
        let limit = self.limit.filter(|_| self.op == Op::Select);
        Ok(Statement::Query(Arc::new(Query { conditions, limit, ..Query::new(0, action) })))
    }

    fn locking(&self) -> Result<Option<Locking>, &'static str> {
        let wait = if self.skip_locked == Some(true) { Wait::SkipLocked } else { Wait::Block };
        match self.lock {
            Some(Lock::Update) => Ok(Some(Locking { mode: Mode::Exclusive, wait })),
            Some(Lock::Share) => Ok(Some(Locking { mode: Mode::Shared, wait })),
            None if wait == Wait::SkipLocked => Err("\"skip_locked\" needs \"lock\": \"update\" or \"share\""),
            None => Ok(None),
        }
    }

    fn assignments(&self) -> Result<Vec<Assignment>, &'static str> {
        let set = || self.set.iter().flatten();
        if set().any(|(name, _)| *name == Name::Id) {
            return Err("the id cannot be set; delete the row and insert another");
        }
        let changes =
            Assignment::Merge(Datum::Columns(set().map(|(name, value)| (name.text(), Datum::Int(*value))).collect()));
        match self.add {
            Some(amount) => Ok(vec![changes, Assignment::Add(Name::V.column(), Datum::Int(amount))]),
            None if set().next().is_none() => Err("an update needs \"set\" or \"add\""),
            None => Ok(vec![changes]),
        }
    }
}

impl Answer {
    pub fn of(result: Result<Output, Error>) -> Result<Answer, String> {
        let empty = Answer::default();
        let failure = |error, cause| Answer { error: Some(error), cause, ..Answer::default() };
        Ok(match result {
            Ok(Output::Done | Output::Values(_)) => empty,
            Ok(Output::Rows(rows)) => Answer { rows: Some(rows.iter().map(values).collect()), ..empty },
            Ok(Output::Count(count)) => Answer { count: Some(count), ..empty },
            Ok(Output::RolledBack) => Answer { rolled_back: true, ..empty },
            Err(Error::DuplicateKey(..)) => failure("duplicate_key", None),
            Err(Error::Deadlock) => failure("deadlock", None),
            Err(Error::Aborted | Error::NoSavepoint) => failure("aborted", None),
            Err(Error::Serialization(Cause::ConcurrentWrite)) => failure("serialization", Some("concurrent_write")),
            Err(Error::Serialization(Cause::Dependencies)) => failure("serialization", Some("dependencies")),
            Err(Error::Invalid(_)) => return Err("v overflows; add less".to_owned()),
            Err(other) => return Err(other.to_string()),
        })
    }
}
