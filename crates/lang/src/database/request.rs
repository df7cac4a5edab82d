//! A call of one of `Database`'s methods as a statement.

use super::columns::Columns;
use super::options::{isolation, strings};
use super::spelling::split_order;
use super::{tables, unmodelled};
use crate::bytecode::Symbol;
use crate::runtime::exception::{Exception, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
use crate::system::System;
use faultline_database::{
    Action, Advisory, Aggregate, Assignment, Begin, Column, Database, Datum, Engine, Expression, Level, Locking, Mode,
    NewRow, OnConflict, Operator, Order, PRIMARY, Projection, Query, Row, Schema, Statement, Wait,
};
use std::sync::Arc;

/// The options of a locking read, the strongest first.
const LOCKS: [(&str, Mode); 4] = [
    ("for_update", Mode::Exclusive),
    ("for_no_key_update", Mode::NoKeyExclusive),
    ("for_share", Mode::Shared),
    ("for_key_share", Mode::KeyShared),
];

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
        LOCKS
            .into_iter()
            .map(|(name, _)| name)
            .find(|name| matches!(self.argument(name), Value::Str(word) if word.length > 0))
    }

    /// The number of its transaction.
    pub fn transaction(&self, heap: &Heap) -> Outcome<Option<u32>> {
        self.option("_tx").map(|number| Ok(heap.int(number)? as u32)).transpose()
    }

    /// Without the database, a column `id` is taken for the key.
    pub fn statement(&self, heap: &Heap, schema: &Schema, database: Option<&Database>) -> Outcome<Statement> {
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
            "advisory_lock" | "try_advisory_lock" | "advisory_unlock" => {
                Statement::Advisory(self.advisory(heap, schema.engine)?)
            }
            _ => Statement::Query(Arc::new(self.query(heap, schema, database)?)),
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
            Some(message) => Exception::fatal(message),
            None => spec.unknown_field(module, &heap.shown(value)),
        })
    }

    fn advisory(&self, heap: &Heap, engine: Engine) -> Outcome<Advisory> {
        let [is_shared, is_session] = ["shared", "session"].map(|name| heap.truth(self.argument(name)));
        if self.option("_tx").is_none() {
            fatal!(
                "An advisory lock needs a connection. Call it on tx, inside “with db.transaction() as tx:”.",
                "咨询锁需要一个连接。请在“with db.transaction() as tx:”里通过 tx 调用。"
            );
        }
        if is_shared && engine == Engine::InnoDb {
            fatal!(
                "MySQL's GET_LOCK is always exclusive. Remove “shared”.",
                "MySQL 的 GET_LOCK 只有排他模式。请删除 shared。"
            );
        }

        let key = vec![Expression::Constant(heap.datum_of(self.argument("key"))?)];
        let mode = if is_shared { Mode::Shared } else { Mode::Exclusive };
        let level = if is_session || engine == Engine::InnoDb { Level::Session } else { Level::Transaction };
        Ok(match self.method {
            "advisory_unlock" => Advisory::Unlock { key, mode },
            method => Advisory::Lock { key, mode, level, waits: method == "advisory_lock" },
        })
    }

    fn query(&self, heap: &Heap, schema: &Schema, database: Option<&Database>) -> Outcome<Query> {
        let table = self.table(heap)?;
        let columns = Columns {
            table: &schema.tables[table],
            rows: &|| database.map(|it| it.versions(table)).unwrap_or_default(),
        };
        let datum = |name| heap.datum_of(self.argument(name));

        let mut conditions = Vec::new();
        if self.has_key() {
            heap.check_hashable(self.argument("key"), 0)?;
            conditions = columns.lookup(&datum("key")?)?;
        }
        if self.option("where").is_some() {
            conditions.extend(columns.conditions(&datum("where")?)?);
        }

        let update = |assignments| OnConflict::Update { target: Some(PRIMARY), assignments, condition: None };
        let insert = |on_conflict| {
            let row = Row { key: datum("key")?, value: datum("row")? };
            columns.check(&row)?;
            Ok(Query::new(table, Action::Insert(vec![NewRow::Whole(row)], on_conflict)))
        };

        let action = match self.method {
            "insert" if heap.truth(self.argument("if_absent")) => return insert(OnConflict::Ignore { target: None }),
            "insert" => return insert(OnConflict::Fail),
            "put" => return insert(update(vec![Assignment::Replace(datum("row")?)])),
            "upsert" => return insert(update(self.assignments(heap, &columns, &conditions)?)),
            "update" => Action::Update(columns.changes(datum("changes")?, &conditions)),
            "update_where" => Action::Update(self.assignments(heap, &columns, &conditions)?),
            "add" => Action::Update(vec![self.addition(heap, &columns, &mut conditions)?]),
            "delete" | "delete_where" => Action::Delete,
            _ => return Ok(Query { conditions, ..self.read(heap, schema.engine, table, &columns)? }),
        };
        Ok(Query { conditions, ..Query::new(table, action) })
    }

    /// Without its conditions.
    fn read(&self, heap: &Heap, engine: Engine, table: usize, columns: &Columns) -> Outcome<Query> {
        let locking = self.locking(heap, engine)?;
        let projection = self.aggregate(heap, columns)?.map(|item| Projection::of(vec![item]));
        if engine == Engine::Postgres && locking.is_some() && projection.is_some() {
            mistake!(
                "PostgreSQL cannot lock the rows of an aggregate. Lock them with scan(), and compute on its result.",
                "PostgreSQL 不允许对聚合查询加锁。请用 scan() 加锁，再基于其结果计算。"
            );
        }

        let mut order = Vec::new();
        for (name, is_descending) in strings(heap, self.option("order_by"))?.iter().flat_map(|it| split_order(it)) {
            if name.is_empty() || name.starts_with('-') || name.contains([' ', '(']) {
                fatal!(
                    "order_by lists columns. Write it as in order_by=\"due desc, id\".",
                    "order_by 只能列出列名。请写成 order_by=\"due desc, id\" 的形式。"
                );
            }
            order.push(Order::new(engine, Expression::Column(columns.named(name)), is_descending));
        }
        Ok(Query { order, projection, limit: self.limit(heap)?, ..Query::new(table, Action::Select(locking)) })
    }

    fn aggregate(&self, heap: &Heap, columns: &Columns) -> Outcome<Option<Expression>> {
        let column = || heap.owned(self.argument("column")).map(|name| Expression::Column(columns.named(&name)));
        let (function, argument) = match self.method {
            "count" => (Aggregate::Count, Expression::Constant(Datum::Int(1))),
            "sum" => (Aggregate::Sum, column()?),
            "min" => (Aggregate::Min, column()?),
            "max" => (Aggregate::Max, column()?),
            _ => return Ok(None),
        };
        Ok(Some(Expression::Aggregate { function, argument: Box::new(argument), is_distinct: false }))
    }

    /// The assignment of `add`, whose `minimum` is one more condition.
    fn addition(&self, heap: &Heap, columns: &Columns, conditions: &mut Vec<Expression>) -> Outcome<Assignment> {
        let name = self.option("column").map(|name| heap.datum_of(name)).transpose()?;
        let column = name.map_or_else(|| Column::named(Column::VALUE), |name| columns.written(&name));
        let amount = heap.datum_of(self.argument("amount"))?;

        if let Some(minimum) = self.option("minimum") {
            let least = heap.datum_of(minimum)?.minus(&amount).ok_or_else(|| heap.expected("int", minimum))?;
            conditions.push(Expression::test(column.clone(), Operator::GreaterOrEqual, least));
        }
        Ok(Assignment::Add(column, amount))
    }

    /// `changes` and `add`.
    fn assignments(&self, heap: &Heap, columns: &Columns, conditions: &[Expression]) -> Outcome<Vec<Assignment>> {
        let changes = self.option("changes").map(|changes| heap.datum_of(changes)).transpose()?;
        let mut all = changes.map(|changes| columns.changes(changes, conditions)).unwrap_or_default();

        match self.option("add") {
            Some(amounts) if heap.kind(amounts) == Some(Kind::Dict) => {
                all.extend(
                    heap.rows_of(amounts)?.into_iter().map(|it| Assignment::Add(columns.written(&it.key), it.value)),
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

    fn locking(&self, heap: &Heap, engine: Engine) -> Outcome<Option<Locking>> {
        let is_on = |name| heap.truth(self.argument(name));
        let (option, wait) = match ["skip_locked", "nowait"].map(is_on) {
            [true, true] => fatal!(
                "skip_locked and nowait exclude each other. Remove one.",
                "skip_locked 和 nowait 不能同时使用。请删除一个。"
            ),
            [true, _] => ("skip_locked", Wait::SkipLocked),
            [_, true] => ("nowait", Wait::NoWait),
            _ => ("", Wait::Block),
        };

        match LOCKS.into_iter().find(|(name, _)| is_on(name)).map(|(_, mode)| mode) {
            None if wait != Wait::Block => fatal!(
                "{option} applies only to a locking read. Add for_update=True.",
                "{option} 只适用于加锁读。请加上 for_update=True。"
            ),
            Some(mode @ (Mode::KeyShared | Mode::NoKeyExclusive)) if engine == Engine::InnoDb => {
                let clause = mode.clause();
                fatal!(
                    "MySQL has no {clause}. Use for_share or for_update.",
                    "MySQL 没有 {clause}。请改用 for_share 或 for_update。"
                )
            }
            mode => Ok(mode.map(|mode| Locking { mode, wait })),
        }
    }

    fn limit(&self, heap: &Heap) -> Outcome<Option<usize>> {
        match self.option("limit").map(|limit| heap.int(limit)).transpose()? {
            Some(..0) => mistake!("“limit” cannot be negative.", "limit 不能是负数。"),
            limit => Ok(limit.map(|limit| limit.min(i32::MAX.into()) as usize)),
        }
    }
}
