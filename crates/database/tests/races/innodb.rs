use super::*;

fn indexed(is_unique: bool) -> Schema {
    let mut schema = schema(Engine::InnoDb);
    schema.tables[0].add_index(Index::new("", vec![value()], is_unique));
    schema
}

fn by(column: Column, action: Action) -> Query {
    Query::lookup(0, action, &[column], &[Datum::Int(0)])
}

fn can_deadlock(schema: Schema, queries: [Query; 2]) -> bool {
    outcomes(schema, queries).iter().any(|outcome| outcome.contains("1213"))
}

#[test]
fn deletes_of_one_row_deadlock_only_through_different_indexes() {
    let deletes = |columns: [Column; 2]| columns.map(|column| by(column, Action::Delete));
    assert_eq!(outcomes(indexed(false), deletes([value(), value()])), ["0 1", "1 0"]);
    assert_eq!(outcomes(indexed(false), deletes([Column::Key, value()])), ["0 1", "1 0", "1 1213"]);
}

#[test]
fn a_locking_read_of_the_primary_key_never_needs_the_other_index() {
    let read = by(Column::Key, Action::Select(Some(Locking::blocking(Mode::Exclusive))));
    assert_eq!(outcomes(indexed(false), [read, by(value(), Action::Delete)]), ["ok 1"]);
}

#[test]
fn inserts_deadlock_only_in_opposite_orders() {
    let inserts = |keys: [[i64; 2]; 2]| keys.map(|keys| insert(&keys, OnConflict::Ignore { target: None }));
    assert_eq!(outcomes(schema(Engine::InnoDb), inserts([[5, 6], [5, 6]])), ["0 2", "2 0"]);
    assert!(can_deadlock(schema(Engine::InnoDb), inserts([[5, 6], [6, 5]])));
}

#[test]
fn no_race_gets_a_duplicate_into_a_unique_index() {
    let inserts = [5, 6].map(|key| Query::new(0, Action::Insert(vec![NewRow::Whole(row(key, 9))], OnConflict::Fail)));
    assert_eq!(outcomes(indexed(true), inserts), ["1 1062", "1062 1"]);
}

#[test]
fn a_paused_scan_misses_no_row_that_is_inserted_ahead_of_it() {
    let queries = [Query::new(0, Action::Update(increment())), insert(&[5, 6], OnConflict::Fail)];
    assert_eq!(outcomes(schema(Engine::InnoDb), queries), ["1 2", "3 2"]);
}

#[test]
fn nowait_meets_the_lock_of_a_statement_that_commits_by_itself() {
    let read = by(Column::Key, Action::Select(Some(Locking { mode: Mode::Shared, wait: Wait::NoWait })));
    assert_eq!(outcomes(schema(Engine::InnoDb), [by(Column::Key, Action::Delete), read]), ["1 3572", "1 ok"]);
}
