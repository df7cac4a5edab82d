use super::*;

#[test]
fn a_commit_between_the_snapshot_and_the_lock_fails_repeatable_read() {
    let updates = || [(); 2].map(|()| Query::new(0, Action::Update(increment())));
    assert_eq!(outcomes(schema(Engine::Postgres), updates()), ["1 1"]);

    let repeatable = Schema { isolation: Isolation::RepeatableRead, ..schema(Engine::Postgres) };
    assert_eq!(outcomes(repeatable, updates()), ["1 1", "1 40001", "40001 1"]);
}

#[test]
fn inserts_deadlock_only_in_opposite_orders() {
    let inserts = |keys: [[i64; 2]; 2]| keys.map(|keys| insert(&keys, OnConflict::Ignore { target: None }));
    assert_eq!(outcomes(schema(Engine::Postgres), inserts([[5, 6], [5, 6]])), ["0 2", "2 0"]);
    assert_eq!(outcomes(schema(Engine::Postgres), inserts([[5, 6], [6, 5]])), ["0 2", "2 0", "2 40P01", "40P01 2"]);
}

#[test]
fn racing_upserts_both_succeed() {
    let upsert = insert(&[5], OnConflict::Update { target: Some(0), assignments: increment(), condition: None });
    assert_eq!(outcomes(schema(Engine::Postgres), [upsert.clone(), upsert]), ["1 1"]);
}

#[test]
fn a_race_can_violate_only_a_unique_index_outside_the_target() {
    let mut schema = schema(Engine::Postgres);
    schema.tables[0].add_index(Index::new("", vec![value()], true));
    let inserts = |target| [(); 2].map(|()| insert(&[5], OnConflict::Ignore { target }));

    assert_eq!(outcomes(schema.clone(), inserts(None)), ["0 1", "1 0"]);
    assert_eq!(outcomes(schema, inserts(Some(0))), ["0 1", "1 0", "1 23505", "23505 1"]);
}

#[test]
fn nowait_meets_the_lock_of_a_statement_that_commits_by_itself() {
    let read = Query::new(0, Action::Select(Some(Locking { mode: Mode::Shared, wait: Wait::NoWait })));
    assert_eq!(outcomes(schema(Engine::Postgres), [Query::new(0, Action::Delete), read]), ["1 55P03", "1 ok"]);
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
    let schema = Schema { foreign_keys: vec![key], ..schema(Engine::Postgres) };
    let delete = Query::lookup(0, Action::Delete, &[Column::Key], &[Datum::Int(0)]);
    let child = Query::new(0, Action::Insert(vec![NewRow::Whole(row(5, 0))], OnConflict::Fail));

    assert_eq!(outcomes(schema, [child, delete]), ["1 23503", "23503 1"]);
}
