//! Races inside PostgreSQL's statements, which no recorded schedule can show.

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

fn schema() -> Schema {
    Schema {
        engine: Engine::Postgres,
        isolation: Isolation::ReadCommitted,
        tables: vec![Table::new("t")],
        foreign_keys: Vec::new(),
    }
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
                Err(error) => error.code(Engine::Postgres).unwrap().to_owned(),
            };
        }
    }
    (database, results)
}

#[test]
fn a_commit_between_the_snapshot_and_the_lock_fails_repeatable_read() {
    let updates = || [(); 2].map(|()| Query::new(0, Action::Update(increment())));
    assert_eq!(outcomes(schema(), updates()), ["1 1"]);

    let repeatable = Schema { isolation: Isolation::RepeatableRead, ..schema() };
    assert_eq!(outcomes(repeatable, updates()), ["1 1", "1 40001", "40001 1"]);
}

#[test]
fn inserts_deadlock_only_in_opposite_orders() {
    let inserts = |keys: [[i64; 2]; 2]| keys.map(|keys| insert(&keys, OnConflict::Ignore { target: None }));
    assert_eq!(outcomes(schema(), inserts([[5, 6], [5, 6]])), ["0 2", "2 0"]);
    assert_eq!(outcomes(schema(), inserts([[5, 6], [6, 5]])), ["0 2", "2 0", "2 40P01", "40P01 2"]);
}

#[test]
fn racing_upserts_both_succeed() {
    let upsert = insert(&[5], OnConflict::Update { target: Some(0), assignments: increment(), condition: None });
    assert_eq!(outcomes(schema(), [upsert.clone(), upsert]), ["1 1"]);
}

#[test]
fn a_race_can_violate_only_a_unique_index_outside_the_target() {
    let mut schema = schema();
    schema.tables[0].add_index(Index::new("", vec![value()], true));
    let inserts = |target| [(); 2].map(|()| insert(&[5], OnConflict::Ignore { target }));

    assert_eq!(outcomes(schema.clone(), inserts(None)), ["0 1", "1 0"]);
    assert_eq!(outcomes(schema, inserts(Some(0))), ["0 1", "1 0", "1 23505", "23505 1"]);
}

#[test]
fn nowait_meets_the_lock_of_a_statement_that_commits_by_itself() {
    let read = Query::new(0, Action::Select(Some(Locking { mode: Mode::Shared, wait: Wait::NoWait })));
    assert_eq!(outcomes(schema(), [Query::new(0, Action::Delete), read]), ["1 55P03", "1 ok"]);
}

#[test]
fn no_race_leaves_a_child_without_its_parent() {
    let key = ForeignKey {
        name: String::new(),
        child: Reference { table: 0, columns: vec![value()] },
        parent: Reference { table: 0, columns: vec![Column::Key] },
        on_delete: ReferentialAction::NoAction,
        on_update: ReferentialAction::NoAction,
        is_deferred: false,
    };
    let schema = Schema { foreign_keys: vec![key], ..schema() };
    let delete = Query::lookup(0, Action::Delete, &[Column::Key], &[Datum::Int(0)]);
    let child = Query::new(0, Action::Insert(vec![NewRow::Whole(row(5, 0))], OnConflict::Fail));

    assert_eq!(outcomes(schema, [child, delete]), ["1 23503", "23503 1"]);
}
