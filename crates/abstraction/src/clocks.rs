//! Clocks stand still. That is sound as long as a program only stores and sends its readings.
//!
//! Redis's clock is far behind the others, which tells the deadlines of its keys from the program's own timestamps. A key
//! expires by having its deadline moved to the present.

use crate::design::Design;
use crate::obstacle::Obstacle;
use faultline_database::{
    Action, Advisory, Assignment, Column, Database, Datum, Event, Expression, NewRow, Query, Schema, Statement,
};
use faultline_lang::{Body, Component, Message, Process, Report, System};

pub const REDIS_NOW: i64 = 0;
const PROGRAM_NOW: i64 = 1 << 60;

pub fn now(design: &Design, node: u8) -> i64 {
    if design.is(node, Component::Redis) { REDIS_NOW } else { PROGRAM_NOW }
}

pub fn is_deadline(micros: i64) -> bool {
    micros < PROGRAM_NOW / 2
}

/// Why an event has depended on the time, if it has. `message` is the one that it handled.
pub fn dependence(
    design: &Design,
    node: u8,
    message: Option<&Message>,
    process: &Process,
    report: &Report,
) -> Option<Obstacle> {
    let system = &design.system;
    let line = match message {
        Some(Message { body: Body::Request { line: line @ 1.., .. }, .. }) => *line,
        _ => system.nodes[usize::from(node)].at.line,
    };

    match system.component(node) {
        None => report.used_time.map(|used| Obstacle::Clock(used.line)),
        Some(Component::Redis) => {
            let reads_ttl = message.is_some_and(|message| system.reads_ttl(message, node));
            // A replica whose clock is behind would keep a key that is sent after its deadline.
            let sends_expired = report.sends.iter().any(|(_, sent)| {
                matches!(&sent.body, Body::Request { arguments, .. } if arguments.times().iter().any(|it| *it <= REDIS_NOW))
            });
            let compares = report.used_time.is_some_and(|used| !is_deadline(used.micros));
            (reads_ttl || sends_expired || compares).then_some(Obstacle::Clock(line))
        }
        _ if skips_timestamp(report) => Some(Obstacle::SkippedUpdate(line)),
        _ => uses_time(system, node, process, report).then_some(Obstacle::Clock(line)),
    }
}

/// Whether an event of a node other than Redis has depended on the value of a clock reading.
pub fn uses_time(system: &System, node: u8, process: &Process, report: &Report) -> bool {
    let Some(schema) = &system.nodes[usize::from(node)].schema else { return report.used_time.is_some() };
    let compares = |event: &Event| match event {
        Event::Started(_, Statement::Query(query)) => {
            system.module.reads_clock
                && (compares_times(schema, query) || process.database().is_some_and(|it| sorts_times(it, query)))
        }
        Event::Started(_, Statement::Advisory(Advisory::Lock { key, .. })) => key.iter().any(mentions_time),
        _ => false,
    };
    report.statements.events.iter().any(compares) || skips_timestamp(report)
}

/// InnoDB skips an update that changes nothing, which its transaction can notice. A running clock would have changed the row.
fn skips_timestamp(report: &Report) -> bool {
    let stores_time = |assignment: &Assignment| match assignment {
        Assignment::Replace(value) | Assignment::Merge(value) => has_time(value),
        _ => false,
    };
    report.statements.events.windows(2).any(|pair| match pair {
        [Event::Unchanged(_), Event::Finished(_, Statement::Query(query), _)] => {
            query.assignments().iter().any(stores_time)
        }
        _ => false,
    })
}

/// A database compares the values in conditions, keys and indexes.
fn compares_times(schema: &Schema, query: &Query) -> bool {
    let indexed = schema.tables[query.table].indexes()[1..].iter().map(|index| &index.columns);
    let children = schema.foreign_keys.iter().map(|key| &key.child).filter(|child| child.table == query.table);
    let compared: Vec<&Column> = indexed.chain(children.map(|child| &child.columns)).flatten().collect();
    let is_indexed = |name: &Datum| compared.contains(&&Column::Named(name.clone()));
    let indexes_time = |row: &Datum| match row {
        Datum::Columns(columns) => {
            columns.iter().any(|(name, it)| has_time(name) || (has_time(it) && is_indexed(name)))
        }
        _ => has_time(row) && !compared.is_empty(),
    };
    let assigns_time = |assignment: &Assignment| match assignment {
        Assignment::Replace(row) | Assignment::Merge(row) => indexes_time(row),
        Assignment::Add(_, value) => has_time(value),
        Assignment::Set(_, value) => mentions_time(value),
    };

    let inserts_time =
        |row: &NewRow| matches!(row, NewRow::Whole(row) if has_time(&row.key) || indexes_time(&row.value));

    query.conditions.iter().any(mentions_time)
        || matches!(&query.action, Action::Insert(rows, _) if rows.iter().any(inserts_time))
        || query.assignments().iter().any(assigns_time)
}

/// Whether `ORDER BY` or an aggregate uses a column that holds times.
fn sorts_times(database: &Database, query: &Query) -> bool {
    let holds_times = |part: &Expression| match part {
        Expression::Column(column) => database.versions(query.table).iter().any(|row| has_time(column.of(row))),
        _ => false,
    };
    let items = query.projection.iter().flat_map(|projection| &projection.items);
    query.order.iter().map(|order| &order.expression).chain(items).any(|it| it.contains(&holds_times))
}

fn mentions_time(expression: &Expression) -> bool {
    expression.contains(&|part| matches!(part, Expression::Constant(value) if has_time(value)))
}

/// A duration counts too, because it can be compared with a stored time.
fn has_time(datum: &Datum) -> bool {
    match datum {
        Datum::Time(_) | Datum::Duration(_) => true,
        Datum::Columns(columns) => columns.iter().any(|(name, value)| has_time(name) || has_time(value)),
        Datum::Opaque(opaque) => opaque.parts.iter().any(has_time),
        _ => false,
    }
}
