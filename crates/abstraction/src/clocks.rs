//! Every reading of a program's clock is the same unknown time, and a comparison with it can have either result. That proves a
//! design which is safe whenever its leases expire. Any other use of a reading rules a proof out.
//!
//! Redis's clock stands still at 0, which tells the deadlines of its keys from the program's own timestamps. A key expires by
//! having its deadline moved to the present.

use crate::design::Design;
use crate::obstacle::Obstacle;
use crate::ordering;
use faultline_database::{
    Advisory, Assignment, Column, Database, Datum, Event, Operator, Query, Statement, UNKNOWN_MICROS,
};
use faultline_lang::{Body, Component, Message, Process, System, TurnReport};

pub(crate) const REDIS_NOW: i64 = 0;

pub fn now(design: &Design, node: u8) -> i64 {
    if design.is(node, Component::Redis) { REDIS_NOW } else { UNKNOWN_MICROS }
}

pub(crate) fn is_deadline(micros: i64) -> bool {
    micros < UNKNOWN_MICROS / 2
}

/// Why an event has depended on the time in a way that its guesses do not cover, if it has. `message` is the one that it handled.
pub(crate) fn dependence(
    design: &Design,
    node: u8,
    message: Option<&Message>,
    process: &Process,
    report: &TurnReport,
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
        _ if report.used_time.is_some() => Some(Obstacle::Clock(line)),
        _ => starts_statement(system, process, report, orders_by_time).then_some(Obstacle::Clock(line)),
    }
}

/// Whether an event of a node other than Redis has depended on the value of a clock reading.
pub fn uses_time(system: &System, node: u8, process: &Process, report: &TurnReport) -> bool {
    if system.nodes[usize::from(node)].schema.is_none() {
        return report.used_time.is_some();
    }
    starts_statement(system, process, report, compares_times) || skips_timestamp(report)
}

/// Whether a `Database` has started such a query, or an advisory lock on a time.
fn starts_statement(
    system: &System,
    process: &Process,
    report: &TurnReport,
    is_such: fn(&Database, &Query) -> bool,
) -> bool {
    report.statements.events.iter().any(|event| match event {
        Event::Started(_, Statement::Query(query)) => {
            system.module.reads_clock && process.database().is_some_and(|database| is_such(database, query))
        }
        Event::Started(_, Statement::Advisory(Advisory::Lock { key, .. })) => {
            key.iter().any(|part| ordering::mentions(part, &is_time))
        }
        _ => false,
    })
}

/// InnoDB skips an update that changes nothing, which its transaction can notice. A running clock would have changed the row.
fn skips_timestamp(report: &TurnReport) -> bool {
    let stores_time = |assignment: &Assignment| match assignment {
        Assignment::Replace(value) | Assignment::Merge(value) => value.contains(&is_time),
        _ => false,
    };
    report.statements.events.windows(2).any(|pair| match pair {
        [Event::Unchanged { is_in_transaction: true, .. }, Event::Finished(_, Statement::Query(query), _)] => {
            query.assignments().iter().any(stores_time)
        }
        _ => false,
    })
}

/// A database compares the values in conditions, keys and indexes.
fn compares_times(database: &Database, query: &Query) -> bool {
    query.conditions.iter().any(|condition| ordering::mentions(condition, &is_time))
        || ordering::indexes(database.schema(), query, &is_time)
        || ordering::sorts(database, query, &is_time)
}

/// Whether it compares times anywhere but in the conditions that it checks on each row.
fn orders_by_time(database: &Database, query: &Query) -> bool {
    // `min`, `max` and `sum` of one row return its value.
    let sorts = ordering::sorts(database, query, &is_time) && ordering::has_several_rows(database, query.table);
    if sorts || ordering::indexes(database.schema(), query, &is_time) {
        return true;
    }

    // The planner turns a condition into a range if its column has an index, and in MySQL also beside an equality.
    let indexed = ordering::indexed_columns(database.schema(), query.table);
    let tests = query.tests();
    for (column, _, _) in tests.iter().filter(|(_, _, value)| value.contains(&is_time)) {
        let operators: Vec<Operator> = tests.iter().filter(|(own, ..)| own == column).map(|test| test.1).collect();
        let is_key = matches!(column, Column::Key | Column::KeyPart(..));
        if is_key || indexed.contains(column) || (operators.len() > 1 && operators.contains(&Operator::Equal)) {
            return true;
        }
    }
    false
}

/// A duration counts too, because it can be compared with a stored time.
fn is_time(datum: &Datum) -> bool {
    matches!(datum, Datum::Time(_) | Datum::Duration(_))
}
