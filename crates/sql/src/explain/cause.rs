//! Why a deadlock's locks were taken, above all those that the SQL does not show.

use super::locks::NamedLock;
use crate::answer::{Lock, Run, Span};
use crate::run::Design;
use crate::workload::Command;
use faultline_database::{Access, Action, Engine, ForeignKey, Plan, Statement};
use faultline_text::{Text, say};

/// The least obvious first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    ForeignKey { name: String, child: String, parent: String, is_on_parent: bool },
    DuplicateKey(Engine),
    ReadInWrite,
    SerializableRead,
    TableScan(String),
    Gap,
    TwoIndexes(String, String),
    Upgrade,
    Order,
}

/// `conflicts` has each request in the cycle, and the lock that it waits for.
pub(super) fn of(design: &Design, run: &Run, conflicts: &[(&NamedLock, &NamedLock)]) -> Option<Cause> {
    let locks = conflicts.iter().flat_map(|(request, obstacle)| [&request.lock, &obstacle.lock]);
    let hidden = locks.filter_map(|lock| hidden(design, lock, taker(design, run, lock)?)).min();

    let requests = Vec::from_iter(conflicts.iter().map(|(request, _)| &request.lock));
    let first = requests.first()?;
    let other_index = requests.iter().find(|it| it.table == first.table && it.index != first.index);
    let is_upgrade = conflicts.iter().all(|(request, _)| request.is_beside(conflicts[0].0));
    hidden.or(Some(match other_index {
        _ if requests.iter().any(|request| request.span == Span::InsertIntention) => Cause::Gap,
        Some(other) => Cause::TwoIndexes(first.index.clone(), other.index.clone()),
        None if is_upgrade => Cause::Upgrade,
        None => Cause::Order,
    }))
}

/// The statement that has asked for a lock. Purge and rollbacks can move one, and then no statement has.
fn taker<'d>(design: &'d Design, run: &Run, lock: &Lock) -> Option<&'d Command> {
    let is_same =
        |it: &Lock| (&it.table, &it.index, &it.data, &it.mode) == (&lock.table, &lock.index, &lock.data, &lock.mode);
    let step = run.steps.iter().find(|step| step.session == lock.session && step.locks.iter().any(is_same))?;
    design.sessions[lock.session].commands.iter().find(|it| Some(it.line) == step.line && it.sql == step.sql)
}

fn hidden(design: &Design, lock: &Lock, command: &Command) -> Option<Cause> {
    let schema = design.schema();
    let table = schema.tables.iter().position(|table| table.name == lock.table)?;
    let main = command.query()?;
    let Some(query) = command.statement.queries().iter().find(|query| query.table == table) else {
        let links = |key: &&ForeignKey, from: usize| {
            [[from, table], [table, from]].contains(&[key.child.table, key.parent.table])
        };
        let key = schema.foreign_keys.iter().find(|key| links(key, main.table))?;
        let [child, parent] = [&key.child, &key.parent].map(|side| schema.tables[side.table].name.clone());
        return Some(Cause::ForeignKey {
            name: key.name.clone(),
            child,
            parent,
            is_on_parent: key.parent.table == table,
        });
    };

    let is_innodb = schema.engine == Engine::InnoDb;
    match query.action {
        Action::Insert(..) if lock.span != Span::InsertIntention && (lock.is_waiting || !lock.is_exclusive) => {
            Some(Cause::DuplicateKey(schema.engine))
        }
        Action::Insert(..) => None,
        Action::Select(None) if matches!(&command.statement, Statement::Compound(it) if !it.is_select()) => {
            Some(Cause::ReadInWrite)
        }
        Action::Select(None) => Some(Cause::SerializableRead),
        _ if is_innodb && !query.conditions.is_empty() && Plan::of(schema, query).access() == Access::TableScan => {
            Some(Cause::TableScan(lock.table.clone()))
        }
        _ => None,
    }
}

impl Cause {
    pub fn text(&self) -> Text {
        match self {
            Cause::ForeignKey { name, child, parent, is_on_parent: true } => say!(
                "The cause is the foreign key {name}: writing a row of {child} takes a shared lock on its parent row in {parent}.",
                "原因是外键 {name}：写入 {child} 的一行，会对它在 {parent} 中的父行加共享锁。"
            ),
            Cause::ForeignKey { name, child, parent, is_on_parent: false } => say!(
                "The cause is the foreign key {name}: deleting a row of {parent}, or changing its key, locks its child rows in {child}.",
                "原因是外键 {name}：删除 {parent} 的一行或修改它的键，会锁住它在 {child} 中的子行。"
            ),
            Cause::DuplicateKey(Engine::InnoDb) => Text::new(
                "The cause is the duplicate-key check: an insert locks any record that has its unique key, even an uncommitted or a deleted one.",
                "原因是唯一键检查：插入时会锁住唯一键相同的记录，即使该记录尚未提交或已被删除。",
            ),
            Cause::DuplicateKey(Engine::Postgres) => Text::new(
                "The cause is a unique key: an insert waits for any uncommitted row that has the same key.",
                "原因是唯一键：只要存在键相同且尚未提交的行，插入就要等待。",
            ),
            Cause::ReadInWrite => Text::new(
                "The cause is a read inside a write: InnoDB takes shared locks on the rows that its subquery, join or SELECT reads.",
                "原因是写语句中的读：InnoDB 会对其子查询、JOIN 或 SELECT 读到的行加共享锁。",
            ),
            Cause::SerializableRead => Text::new(
                "The cause is the isolation level: at serializable, InnoDB takes shared locks for a plain SELECT in a transaction.",
                "原因是隔离级别：在串行化级别下，事务中的普通 SELECT 也会加共享锁。",
            ),
            Cause::TableScan(table) => say!(
                "The cause is a table scan: without a usable index, the statement locks every row of {table} that it reads.",
                "原因是全表扫描：没有可用的索引，语句会锁住 {table} 中读到的每一行。"
            ),
            Cause::Gap => Text::new(
                "The cause is a gap lock, which covers the interval before a record. Gap locks never block each other, but each blocks the others' inserts.",
                "原因是间隙锁，它锁住一条记录之前的区间。间隙锁之间互不阻塞，但都会阻塞其他事务的插入。",
            ),
            Cause::TwoIndexes(one, other) => say!(
                "The cause is the order of two indexes: the statements lock {one} and {other} in opposite orders.",
                "原因是两个索引的加锁顺序：这些语句以相反的顺序锁定 {one} 和 {other}。"
            ),
            Cause::Upgrade => Text::new(
                "The cause is a lock upgrade: a transaction that holds a shared lock must wait to get an exclusive one.",
                "原因是锁升级：持有共享锁的事务，要等待其他事务才能得到排他锁。",
            ),
            Cause::Order => Text::new(
                "The cause is the lock order: the transactions take the same locks in different orders.",
                "原因是加锁顺序：这些事务以不同的顺序申请同一批锁。",
            ),
        }
    }
}
