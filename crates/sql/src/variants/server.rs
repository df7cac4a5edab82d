//! The variants in what the server does: MySQL's plan, the order of PostgreSQL's heap, and the time.

use crate::choices::{Choices, Heap};
use crate::explain::{bound_statements, words};
use crate::run::{Design, TABLE_SCAN, Trace};
use crate::workload::{Command, Source, Workload};
use faultline_database::{Action, Database, Datum, Engine, PRIMARY, Plan, Query, Statement, Table};
use faultline_text::{Text, say};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The sessions and positions of the commands for which MySQL would scan the table.
pub(crate) fn likely_scans(design: &Design) -> Vec<(usize, usize)> {
    let schema = design.schema();
    if schema.engine != Engine::InnoDb {
        return Vec::new();
    }

    let sessions = 0..design.sessions.len();
    let traced = sessions.clone().filter(|_| !design.variables.is_empty());
    let alone = Vec::from_iter(traced.filter_map(|session| Trace::alone(design, session).ok()));
    let places = sessions.flat_map(|session| (0..design.sessions[session].commands.len()).map(move |it| (session, it)));
    let rows = Vec::from_iter((0..schema.tables.len()).map(|table| design.database.committed(table)));
    let prefers_scan = |query: &Query| Plan::prefers_table_scan(schema, query, &rows[query.table]);

    let mut scans = Vec::new();
    for (place, (_, statement)) in places.zip(bound_statements(design, &alone)) {
        let is_scan = match &statement {
            Statement::Query(query) => prefers_scan(query),
            Statement::Compound(compound) => {
                matches!(&compound.block().scans(schema)[..], [(_, only)] if prefers_scan(only))
            }
            _ => false,
        };
        scans.extend(is_scan.then_some(place));
    }
    scans
}

pub(super) fn planners(design: &Design, given: &Choices) -> Vec<Choices> {
    let applies = given.plans_by_cost.is_none() && !likely_scans(design).is_empty();
    Vec::from_iter(applies.then_some(Choices { plans_by_cost: Some(true), ..design.choices.clone() }))
}

pub(super) fn scan_tables(design: &mut Design) {
    if design.choices.plans_by_cost != Some(true) {
        return;
    }

    let mut scans = likely_scans(design);
    let schema = &design.workload.schema;
    scans.retain(|(session, position)| {
        design.sessions[*session].commands[*position].force_index(schema, TABLE_SCAN).is_ok()
    });
    if !scans.is_empty() {
        let list = Text::list(scans.into_iter().map(|(session, position)| words::statement(design, session, position)));
        design.conditions.push(say!(
            "MySQL scans the whole table for {list}, as is likely when so many of the rows match",
            "MySQL 对{list:#}使用全表扫描（匹配的行占比很高时通常如此）"
        ));
    }
}

/// The tables whose rows PostgreSQL may lock or choose in the order in which it has stored them.
fn ordered_tables(design: &Design) -> BTreeSet<usize> {
    let schema = design.schema();
    let depends_on_order = |command: &&Command| {
        let picks = command.statement.queries().iter().any(|query| query.locking().is_some() || query.limit.is_some())
            || command.captures.iter().any(|it| matches!(it.source, Source::LastRow(_)));
        // Rows that are hashed come in no such order.
        picks && command.statement.order_doubt(schema).is_none()
    };
    // Any value stands in for a variable, so that a lookup by key shows as one.
    let values = vec![Datum::Int(0); design.variables.len()];

    let mut tables = BTreeSet::new();
    for command in design.commands().filter(|_| schema.engine == Engine::Postgres).filter(depends_on_order) {
        for query in command.statement.bound(&values).queries() {
            if !matches!(query.action, Action::Insert(..)) && !Plan::of(schema, query).finds_one_row() {
                tables.insert(query.table);
            }
        }
    }
    tables.retain(|table| design.database.committed(*table).len() > 1);
    tables
}

/// An update moves a row, so any two rows of a table in use may be stored in either order.
pub(super) fn heaps(design: &Design, given: &Choices) -> Vec<Choices> {
    let tables = ordered_tables(design);
    if given.heap.is_some() || tables.is_empty() {
        return Vec::new();
    }

    let is_ascending = |table: &usize| design.database.versions(*table) == design.database.committed(*table);
    let heaps = [Heap::Descending].into_iter().chain((!tables.iter().all(is_ascending)).then_some(Heap::Ascending));
    heaps.map(|heap| Choices { heap: Some(heap), ..design.choices.clone() }).collect()
}

pub(super) fn reorder_heap(design: &mut Design) {
    let Some(heap @ (Heap::Ascending | Heap::Descending)) = design.choices.heap else { return };
    let reordered = ordered_tables(design);
    if reordered.is_empty() {
        return;
    }

    let schema = Arc::new(design.schema().clone());
    let mut rows = Vec::from_iter((0..schema.tables.len()).map(|table| design.database.committed(table)));
    for &table in &reordered {
        if heap == Heap::Descending {
            rows[table].reverse();
        }
        let sql = reordering_sql(design, &schema.tables[table], heap);
        design.setup_sql.extend(sql);
    }
    let mut database = Database::new(schema.clone(), &rows);
    for table in 0..rows.len() {
        database.set_next_key(table, design.database.next_key(table));
    }
    design.database = database;

    let names = Text::list(reordered.into_iter().map(|table| words::verbatim(&schema.tables[table].name)));
    let order =
        if heap == Heap::Descending { Text::new("reverse", "逆序") } else { Text::new("key", "主键顺序") };
    design.conditions.push(say!(
        "PostgreSQL stores the rows of {names} in {order} order, as earlier updates can leave them",
        "PostgreSQL 按{order:#}存储{names:#}的行（此前的更新可能造成这种顺序）"
    ));
}

/// What gives a real server that heap.
fn reordering_sql(design: &Design, table: &Table, heap: Heap) -> Vec<String> {
    let name = design.spelt(&table.name);
    let direction = if heap == Heap::Descending { " DESC" } else { "" };
    if table.has_hidden_key() {
        return vec![format!(
            "WITH moved AS (DELETE FROM {name} AS t RETURNING ctid AS place, t AS whole) \
            INSERT INTO {name} OVERRIDING SYSTEM VALUE SELECT (whole).* FROM moved ORDER BY place{direction}"
        )];
    }

    let key = table.indexes()[PRIMARY].columns.iter().filter_map(|column| table.definition(column));
    let key = Vec::from_iter(key.map(|column| design.spelt(&column.name) + direction)).join(", ");
    vec![
        format!("CREATE INDEX heap_order ON {name} ({key})"),
        format!("CLUSTER {name} USING heap_order"),
        "DROP INDEX heap_order".to_owned(),
    ]
}

pub(super) fn in_same_second<'w>(workload: &'w Workload, choices: &Choices) -> Option<&'w Workload> {
    workload.in_same_second.as_deref().filter(|_| choices.shares_second == Some(true))
}

pub(super) fn share_second(design: &mut Design) {
    design.conditions.push(Text::new(
        "the sessions run in the same second as the setup's writes",
        "各会话与初始数据的写入发生在同一秒内",
    ));

    // Nobody types that fast, but MySQL's clock can be stopped.
    if let (Engine::InnoDb, Some(date)) = (design.schema().engine, design.workload.date) {
        let noon = date.noon();
        design.setup_sql.insert(0, format!("SET time_zone = '+00:00', timestamp = {noon}"));
        design.settings_sql.push(format!("SET time_zone = '+00:00', timestamp = {noon}.1"));
    }
}

pub(super) fn clocks(design: &Design, given: &Choices) -> Vec<Choices> {
    let applies = given.shares_second.is_none() && design.workload.in_same_second.is_some();
    Vec::from_iter(applies.then_some(Choices { shares_second: Some(true), ..design.choices.clone() }))
}
