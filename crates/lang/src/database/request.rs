//! A call of one of `Database`'s methods as a statement.

use super::options::{column, isolation};
use super::spelling::split_condition;
use super::{tables, unmodelled};
use crate::bytecode::Symbol;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
use crate::system::System;
use faultline_database::{
    Action, Assignment, Begin, Column, Database, Datum, Expression, Locking, Mode, NewRow, OnConflict, Operator,
    PRIMARY, Query, Row, Statement, Wait,
};
use std::sync::Arc;

pub struct Request<'a> {
    system: &'a System,
    database: u8,
    method: &'a str,
    /// Without `self`.
    parameters: &'a [(Symbol, Option<u16>)],
    arguments: &'a [Value],
}

impl<'a> Request<'a> {
    pub fn new(system: &'a System, database: u8, method: Symbol, arguments: &'a [Value]) -> Request<'a> {
        let function =
            system.class(database).method(method).map(|function| &system.module.functions[usize::from(function)]);
        let parameters = function.map_or(&[][..], |function| &function.parameters[1..]);
        Request { system, database, method: system.module.name(method), parameters, arguments }
    }

    /// [`Value::Unset`] if it is omitted, or if the method has no such parameter.
    fn argument(&self, name: &str) -> Value {
        let given =
            self.parameters.iter().zip(self.arguments).find(|((own, _), _)| self.system.module.name(*own) == name);
        given.map_or(Value::Unset, |(_, value)| *value)
    }

    fn option(&self, name: &str) -> Option<Value> {
        Some(self.argument(name)).filter(|value| !matches!(value, Value::Unset | Value::None))
    }

    pub(super) fn has_key(&self) -> bool {
        self.argument("key") != Value::Unset
    }

    /// The locking option that has a word for its value, as in `for_update="nowait"`.
    pub(super) fn worded_lock(&self) -> Option<&'static str> {
        ["for_update", "for_share"]
            .into_iter()
            .find(|name| matches!(self.argument(name), Value::Str(word) if word.length > 0))
    }

    /// The number of its transaction.
    pub fn transaction(&self, heap: &Heap) -> Outcome<Option<u32>> {
        self.option("_tx").map(|number| Ok(heap.int(number)? as u32)).transpose()
    }

    /// Without the database, a column `id` is taken for the key.
    pub fn statement(&self, heap: &Heap, database: Option<&Database>) -> Outcome<Statement> {
        let savepoint = || match self.transaction(heap)? {
            Some(_) => Ok(heap.int(self.argument("name"))? as u32),
            None => fatal!(
                "A savepoint belongs to a transaction. Write “with tx.savepoint():” inside “with db.transaction() as tx:”.",
                "保存点只能用在事务中。请在“with db.transaction() as tx:”里写“with tx.savepoint():”。"
            ),
        };

        Ok(match self.method {
            "begin" => Statement::Begin(Begin {
                isolation: self.option("isolation").map(|word| isolation(heap, word)).transpose()?,
                ..Begin::default()
            }),
            "commit" => Statement::Commit,
            "rollback" => Statement::Rollback,
            "savepoint" => Statement::Savepoint(savepoint()?),
            "release_savepoint" => Statement::Release(savepoint()?),
            "rollback_to_savepoint" => Statement::RollbackTo(savepoint()?),
            "next_id" => Statement::Ping,
            _ => Statement::Query(Arc::new(self.query(heap, database)?)),
        })
    }

    fn table(&self, heap: &Heap) -> Outcome<usize> {
        let spec = &self.system.nodes[usize::from(self.database)];
        let module = &self.system.module;
        let value = self.argument("table");
        let unset = vec![Value::Unset; spec.fields.len()];
        let name = heap.owned(value)?;
        let position = tables(&spec.fields, &unset).position(|(field, _)| module.name(field.name) == name);
        position.ok_or_else(|| match unmodelled::table(&name) {
            Some(message) => heap.limit(message),
            None => spec.unknown_field(module, &heap.shown(value)),
        })
    }

    fn query(&self, heap: &Heap, database: Option<&Database>) -> Outcome<Query> {
        let table = self.table(heap)?;
        let datum = |name| heap.datum_of(self.argument(name));
        let key = Some(self.argument("key")).filter(|key| *key != Value::Unset);
        key.map_or(Ok(()), |key| heap.check_hashable(key, 0))?;

        let insert = |on_conflict| {
            let row = Row { key: datum("key")?, value: datum("row")? };
            Ok(Query::new(table, Action::Insert(vec![NewRow::Whole(row)], on_conflict)))
        };
        let update = |assignments| OnConflict::Update { target: Some(PRIMARY), assignments, condition: None };

        let mut conditions = Vec::new();
        if key.is_some() {
            conditions.push(Expression::test(Column::Key, Operator::Equal, datum("key")?));
        }
        conditions.extend(self.conditions(heap, &|| database.map(|it| it.versions(table)).unwrap_or_default())?);

        let action = match self.method {
            "insert" if heap.truth(self.argument("if_absent")) => return insert(OnConflict::Ignore { target: None }),
            "insert" => return insert(OnConflict::Fail),
            "put" => return insert(update(vec![Assignment::Replace(datum("row")?)])),
            "upsert" => return insert(update(self.assignments(heap)?)),
            "update" => Action::Update(vec![Assignment::Merge(datum("changes")?)]),
            "update_where" => Action::Update(self.assignments(heap)?),
            "add" => {
                let column = self.option("column").map(|name| heap.datum_of(name).map(Column::Named)).transpose()?;
                let column = column.unwrap_or(Column::named(Column::VALUE));
                let amount = datum("amount")?;
                if let Some(minimum) = self.option("minimum") {
                    let Some(value) = heap.datum_of(minimum)?.minus(&amount) else {
                        return Err(heap.expected("int", minimum));
                    };
                    conditions.push(Expression::test(column.clone(), Operator::GreaterOrEqual, value));
                }
                Action::Update(vec![Assignment::Add(column, amount)])
            }
            "delete" | "delete_where" => Action::Delete,
            _ => Action::Select(self.locking(heap)?),
        };
        Ok(Query { conditions, limit: self.limit(heap)?, ..Query::new(table, action) })
    }

    fn conditions(&self, heap: &Heap, rows: &dyn Fn() -> Vec<Row>) -> Outcome<Vec<Expression>> {
        let condition = |(name, value): &(Datum, Datum)| {
            let (column, operator) = match name {
                Datum::Text(text) => {
                    let (name, operator) = split_condition(text);
                    (column(name, rows), operator)
                }
                other => (Column::Named(other.clone()), Operator::Equal),
            };

            if *value == Datum::Null && operator.is_ordering() {
                fatal!(
                    "Nothing is less or greater than None. Check the value for “{column}”.",
                    "None 不能比较大小。请检查“{column}”的条件值。"
                );
            }
            Ok(Expression::test(column, operator, value.clone()))
        };

        match self.option("where").map(|value| heap.datum_of(value)).transpose()? {
            Some(Datum::Columns(columns)) => columns.iter().map(condition).collect(),
            Some(whole) => Ok(vec![condition(&(Datum::text(Column::VALUE), whole))?]),
            None => Ok(Vec::new()),
        }
    }

    /// `changes` and `add`.
    fn assignments(&self, heap: &Heap) -> Outcome<Vec<Assignment>> {
        let mut all = Vec::new();
        all.extend(self.option("changes").map(|changes| heap.datum_of(changes).map(Assignment::Merge)).transpose()?);

        match self.option("add") {
            Some(amounts) if heap.kind(amounts) == Some(Kind::Dict) => {
                all.extend(
                    heap.rows_of(amounts)?.into_iter().map(|it| Assignment::Add(Column::Named(it.key), it.value)),
                );
            }
            Some(amount) => all.push(Assignment::Add(Column::named(Column::VALUE), heap.datum_of(amount)?)),
            None if all.is_empty() => fatal!(
                "Say what to change, as in changes={{\"state\": \"paid\"}} or add={{\"count\": 1}}.",
                "请指明要修改什么，如 changes={{\"state\": \"paid\"}} 或 add={{\"count\": 1}}。"
            ),
            None => {}
        }
        Ok(all)
    }

    fn locking(&self, heap: &Heap) -> Outcome<Option<Locking>> {
        match ["for_update", "for_share", "skip_locked"].map(|name| heap.truth(self.argument(name))) {
            [true, _, skips_locked] => Ok(Some(Locking {
                mode: Mode::Exclusive,
                wait: if skips_locked { Wait::SkipLocked } else { Wait::Block },
            })),
            [_, true, skips_locked] => Ok(Some(Locking {
                mode: Mode::Shared,
                wait: if skips_locked { Wait::SkipLocked } else { Wait::Block },
            })),
            [_, _, true] => fatal!(
                "skip_locked applies only to a locking read. Add for_update=True.",
                "skip_locked 只适用于加锁读。请加上 for_update=True。"
            ),
            _ => Ok(None),
        }
    }

    fn limit(&self, heap: &Heap) -> Outcome<Option<usize>> {
        match self.option("limit").map(|limit| heap.int(limit)).transpose()? {
            Some(..0) => fatal!("“limit” cannot be negative.", "limit 不能是负数。"),
            limit => Ok(limit.map(|limit| limit.min(i32::MAX.into()) as usize)),
        }
    }
}
