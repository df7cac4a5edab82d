//! Races inside statements, which no recorded schedule can show.

mod innodb;
mod postgres;

use faultline_database::{
    Action, Assignment, Column, Database, Datum, Effects, Engine, Event, ForeignKey, Index, Isolation, Locking, Mode,
    NewRow, OnConflict, Output, Query, Reference, ReferentialAction, Row, Schema, Session, Statement, Table, Wait,
};
use std::collections::BTreeSet;
use std::sync::Arc;

fn value() -> Column {
    Column::named(Column::VALUE)
}

fn row(key: i64, value: i64) -> Row {
    Row { key: Datum::Int(key), value: Datum::Int(value) }
}

fn schema(engine: Engine) -> Schema {
    Schema { engine, isolation: engine.default_isolation(), tables: vec![Table::new("t")], foreign_keys: Vec::new() }
}

fn insert(keys: &[i64], on_conflict: OnConflict) -> Query {
    Query::new(0, Action::Insert(keys.iter().map(|key| NewRow::Whole(row(*key, *key))).collect(), on_conflict))
}

fn increment() -> Vec<Assignment> {
    vec![Assignment::Add(value(), Datum::Int(1))]
}

/// The counts or error codes of two statements in all their interleavings, on a table with the row (0, 0).
fn outcomes(schema: Schema, queries: [Query; 2]) -> Vec<String> {
    let mut database = Database::new(Arc::new(schema), &[vec![row(0, 0)]]);
    database.set_stepped(true);
    for (number, query) in (0..).zip(queries) {
        database.submit(Session(number), Statement::Query(Arc::new(query)));
    }

    let mut outcomes = BTreeSet::new();
    let mut seen = BTreeSet::new();
    let mut pending = vec![(database, ["waits"; 2].map(String::from))];
    while let Some((database, results)) = pending.pop() {
        if database.runnable().is_empty() {
            outcomes.insert(results.join(" "));
        }
        let successors =
            database.runnable().into_iter().map(|session| step(database.clone(), results.clone(), session));
        pending
            .extend(successors.filter(|(database, results)| seen.insert((database.encoding().bytes, results.clone()))));
    }
    outcomes.into_iter().collect()
}

fn step(mut database: Database, mut results: [String; 2], session: Session) -> (Database, [String; 2]) {
    let mut effects = Effects::default();
    database.advance(session, &mut effects);
    database.check_deadlock(session, &mut effects);

    for event in effects.events {
        if let Event::Finished(Session(number), _, result) = event {
            results[number as usize] = match result {
                Ok(Output::Count(count)) => count.to_string(),
                Ok(_) => "ok".to_owned(),
                Err(error) => error.code(database.schema().engine).unwrap().to_owned(),
            };
        }
    }
    (database, results)
}
