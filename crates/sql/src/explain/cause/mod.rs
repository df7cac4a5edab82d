//! Why a deadlock's locks were taken, above all those that the SQL does not show.

mod words;

use super::locks::NamedLock;
use crate::answer::{Lock, Run, Span};
use crate::run::{Design, index_name};
use crate::workload::Command;
use faultline_database::{
    Access, Action, Assignment, Column, Datum, Engine, Expression, ForeignKey, Index, Isolation, NewRow, PRIMARY, Plan,
    Query, Schema, Statement,
};

/// The least obvious first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    ForeignKey {
        name: String,
        child: String,
        parent: String,
        is_on_parent: bool,
    },
    /// With the unique index, or else its table.
    DuplicateKey(Engine, String),
    ReadInWrite,
    SerializableRead,
    TableScan(String),
    Gap,
    TwoIndexes(String, String),
    Upgrade,
    Order,
    /// The rest are for a log, which shows less than a run.
    IndexMerge {
        table: String,
        columns: Vec<String>,
    },
    UpgradeOfParent {
        name: String,
        child: String,
        parent: String,
    },
    SharedGap,
    Queue,
    ParentCheck(String),
    ChildCheck(String),
    ExclusionConstraint(String),
    LockedRows,
    AdvisoryLock,
    AutoIncrement,
    TableLock,
}

/// `conflicts` has each request in the cycle, and the lock that it waits for.
pub(super) fn of(design: &Design, run: &Run, conflicts: &[(&NamedLock, &NamedLock)]) -> Option<Cause> {
    if let Some((request, _)) = conflicts.iter().find(|(request, _)| request.is_on_transaction()) {
        let place = unique_index(design, run, request).unwrap_or_else(|| request.lock.table.clone());
        return Some(Cause::DuplicateKey(Engine::Postgres, place));
    }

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

/// PostgreSQL waits for the other row, and not in an index. This is the only unique index in which the write can meet that row.
fn unique_index(design: &Design, run: &Run, request: &NamedLock) -> Option<String> {
    let (table, key) = request.row.as_ref()?;
    let definition = &design.schema().tables[*table];
    let query = taker(design, run, &request.lock)?.statement.queries().iter().find(|query| query.table == *table)?;

    let mut candidates = Vec::new();
    for (position, index) in definition.indexes().iter().enumerate() {
        let can_meet = match &query.action {
            Action::Insert(rows, _) if position == PRIMARY => rows.iter().any(|row| may_have(row, &index.columns, key)),
            Action::Insert(..) => true,
            _ => query.assignments().iter().any(|assignment| changes(assignment, index)),
        };
        if index.is_unique && can_meet {
            candidates.push(position);
        }
    }
    if let [only] = candidates[..] { Some(index_name(definition, only).to_owned()) } else { None }
}

/// A key that is left out is generated, and so is new.
fn may_have(row: &NewRow, columns: &[Column], key: &[Datum]) -> bool {
    let NewRow::Values(values) = row else { return true };
    columns.iter().zip(key).all(|(column, wanted)| match values.iter().find(|(own, _)| own == column) {
        Some((_, Expression::Constant(value))) => value.literal() == wanted.literal(),
        given => given.is_some(),
    })
}

fn changes(assignment: &Assignment, index: &Index) -> bool {
    let Assignment::Set(column, _) = assignment else { return true };
    index.columns.contains(column) || index.predicate.iter().any(|it| !it.reads_only(&|read| read != column))
}

fn index_of(schema: &Schema, table: usize, lock: &Lock) -> Option<usize> {
    let table = &schema.tables[table];
    (0..table.indexes().len()).find(|index| index_name(table, *index) == lock.index)
}

/// A write that also reads its own table has two queries on it. A shared lock in the index that it reads is the read's.
fn taking_query<'c>(schema: &Schema, command: &'c Command, table: usize, lock: &Lock) -> Option<&'c Query> {
    let mut queries = command.statement.queries().iter().filter(|query| query.table == table);
    let reads_with_locks = schema.engine == Engine::InnoDb && schema.isolation >= Isolation::RepeatableRead;
    for query in queries.clone().filter(|query| query.action == Action::Select(None)) {
        let read = if let Access::Index(index) = Plan::of(schema, query).access() { index } else { PRIMARY };
        if reads_with_locks && !lock.is_exclusive && index_of(schema, table, lock) == Some(read) {
            return Some(query);
        }
    }
    queries.next()
}

fn hidden(design: &Design, lock: &Lock, command: &Command) -> Option<Cause> {
    let schema = design.schema();
    let table = schema.tables.iter().position(|table| table.name == lock.table)?;
    let main = command.query()?;
    let Some(query) = taking_query(schema, command, table, lock) else {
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
    let is_unique = index_of(schema, table, lock).is_some_and(|index| schema.tables[table].indexes()[index].is_unique);
    let is_on_unique_key = is_unique && lock.span != Span::InsertIntention;
    let duplicate_key = Cause::DuplicateKey(schema.engine, lock.index.clone());
    match query.action {
        Action::Insert(..) if is_on_unique_key && (lock.is_waiting || !lock.is_exclusive) => Some(duplicate_key),
        Action::Update(_) if is_on_unique_key && is_innodb && !lock.is_exclusive => Some(duplicate_key),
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
