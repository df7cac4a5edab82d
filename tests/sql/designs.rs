//! The verdicts of broken and fixed designs, at every level.

use super::{TABLE, example, file, one_level};
use faultline_sql::{Engine, NO_DEADLOCK, Options, SERIALIZABLE, Verdict, check, levels, random_schedule};

const RANDOM_RUNS: u64 = 4;

/// A verdict for each level, weakest first: `x` is violated and `.` is verified. Each counterexample must replay from the
/// text of its options, and no random run may contradict a proof.
#[track_caller]
fn expect(source: &str, property: &str, mysql: &str, postgres: &str) {
    for (engine, expected) in [(Engine::InnoDb, mysql), (Engine::Postgres, postgres)] {
        for (level, mark) in levels(engine).iter().zip(expected.chars()) {
            let workload = faultline_sql_parser::parse(source, Some(engine)).unwrap();
            let finding =
                |options: &Options| check(&workload, options, one_level(), &mut |_| None).unwrap().findings.remove(0);
            let mut options = Options::parse(&format!("property={property}")).unwrap();
            options.engine = Some(engine);
            options.isolation = Some(*level);

            let found = finding(&options);
            let verdict = if mark == 'x' { Verdict::Violated } else { Verdict::Verified };
            assert_eq!(found.verdict, verdict, "{options}: {}", found.sentence);

            if let Some(run) = &found.counterexample {
                options.order = Some(run.order.clone());
                options.choices = run.variant.as_ref().map_or(options.choices, |variant| variant.choices.clone());
                assert_eq!(finding(&Options::parse(&options.to_string()).unwrap()), found);
                continue;
            }
            for seed in 0..RANDOM_RUNS {
                options.order = Some(random_schedule(&workload, &options, seed).unwrap());
                assert_eq!(finding(&options).verdict, Verdict::NoViolationFound, "{options}");
            }
        }
    }
}

#[test]
fn gap_locks_deadlock_only_in_the_same_gap() {
    expect(&example("gap-lock"), NO_DEADLOCK, "..xx", "");
    expect(&example("gap-lock").replace("17", "27"), NO_DEADLOCK, "....", "");
}

#[test]
fn transfers_deadlock_unless_they_lock_in_one_order() {
    let broken = example("lock-order");
    expect(&broken, NO_DEADLOCK, "xxxx", "xxx");
    expect(
        &broken.replace("BEGIN;", "BEGIN; SELECT * FROM accounts ORDER BY id FOR UPDATE;"),
        NO_DEADLOCK,
        "....",
        "...",
    );
}

#[test]
fn hidden_locks_deadlock_only_in_mysql() {
    for id in ["foreign-key", "duplicate-key", "two-indexes"] {
        expect(&example(id), NO_DEADLOCK, "xxxx", "...");
    }
    expect(&example("two-indexes").replace("user_id = 10", "id = 1"), NO_DEADLOCK, "....", "");
}

#[test]
fn a_locking_read_prevents_a_lost_update() {
    let broken = example("lost-update");
    expect(&broken, SERIALIZABLE, "xxx.", "x..");
    expect(&broken, NO_DEADLOCK, "...x", "...");
    expect(&broken.replace("stock WHERE id = 1", "stock WHERE id = 1 FOR UPDATE"), SERIALIZABLE, "....", "...");
}

#[test]
fn only_serializable_prevents_write_skew() {
    expect(&example("write-skew"), "one-on-call", "xxx.", "xx.");
    expect(&example("write-skew"), SERIALIZABLE, "xxx.", "xx.");
}

#[test]
fn a_job_queue_needs_its_locking_clause() {
    expect(&example("job-queue"), "at-most-once", "....", "...");
    expect(&example("job-queue").replace("FOR UPDATE SKIP LOCKED", ""), "at-most-once", "xxx.", "x..");
}

#[test]
fn a_snapshot_prevents_read_skew() {
    let reader = "BEGIN; SELECT v FROM t WHERE id = 1; SELECT v FROM t WHERE id = 2; COMMIT;";
    expect(&file(TABLE, &[reader, "UPDATE t SET v = v + 1;"]), SERIALIZABLE, "xx..", "x..");
}

#[test]
fn skipped_rows_are_no_anomaly() {
    let session = "BEGIN; SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED; COMMIT;";
    expect(&file(TABLE, &[session; 2]), SERIALIZABLE, "....", "...");
}

#[test]
fn a_limit_without_an_order_may_return_any_row_but_not_too_few() {
    let session = |id| format!("BEGIN; SELECT id FROM t LIMIT 1; INSERT INTO t VALUES ({id}, 0); COMMIT;");
    let source = file(TABLE, &[&session(-1), &session(-2)]);
    // At read uncommitted, it can return a row that is then rolled back.
    expect(&source, SERIALIZABLE, "x.", ".");
    expect(&source.replace("LIMIT 1", "LIMIT 3"), SERIALIZABLE, "xx", "x");
    expect(&source.replace("LIMIT 1", "ORDER BY id LIMIT 1"), SERIALIZABLE, "xx", "x");
}

#[test]
fn generated_keys_and_row_order_are_no_anomaly() {
    let sessions =
        [1, 2].map(|v| format!("BEGIN; INSERT INTO t (v) VALUES ({v}); INSERT INTO t (v) VALUES ({v}); COMMIT;"));
    for table in ["CREATE TABLE t (id SERIAL PRIMARY KEY, v INT);", "CREATE TABLE t (v INT);"] {
        expect(&file(table, &[&sessions[0], &sessions[1]]), SERIALIZABLE, "..", ".");
    }
}

#[test]
fn an_error_rolls_back_the_transaction_or_its_savepoint() {
    let total = |session: &str, total| {
        file(TABLE, &[session; 2]) + &format!("-- assert total\nSELECT v = {total} FROM t WHERE id = 1;")
    };
    let idempotent = total("BEGIN; INSERT INTO t VALUES (3, 0); UPDATE t SET v = v + 1 WHERE id = 1; COMMIT;", 11);
    expect(&idempotent, "total", "....", "...");
    expect(&idempotent, SERIALIZABLE, "....", "...");

    let caught = "BEGIN; SAVEPOINT s; INSERT INTO t VALUES (2, 0); ROLLBACK TO SAVEPOINT s; UPDATE t SET v = v + 1 WHERE id = 1; COMMIT;";
    expect(&total(caught, 12), "total", "....", ".xx");
}

#[test]
fn an_update_after_a_duplicate_key_error_deadlocks_in_mysql() {
    let session = "BEGIN; INSERT INTO t VALUES (1, 0); UPDATE t SET v = v + 1 WHERE id = 1; COMMIT;";
    expect(&file(TABLE, &[session; 2]), NO_DEADLOCK, "xxxx", "...");
}

#[test]
fn a_try_lock_comes_after_the_snapshot_of_repeatable_read() {
    let session = |id| {
        format!(
            "BEGIN; SELECT pg_try_advisory_xact_lock(1); SELECT count(*) FROM t; INSERT INTO t VALUES ({id}, 0); COMMIT;"
        )
    };
    expect(&file(TABLE, &[&session(3), &session(4)]), SERIALIZABLE, "", ".x.");
}

#[test]
fn advisory_locks_end_with_their_session() {
    expect(&file(TABLE, &["SELECT pg_advisory_lock(1);"; 2]), NO_DEADLOCK, "", "...");
}

#[test]
fn a_cycle_that_mysql_does_not_detect_is_a_deadlock() {
    let lock = "SELECT GET_LOCK('a', -1);";
    let update = "BEGIN; UPDATE t SET v = 0 WHERE id = 1;";
    expect(&file(TABLE, &[&format!("{lock} {update}"), &format!("{update} {lock}")]), NO_DEADLOCK, "xxxx", "");
}

#[test]
fn a_later_savepoint_does_not_catch_an_earlier_error() {
    let session = "BEGIN; DELETE FROM t WHERE id = 1; SAVEPOINT a; INSERT INTO t VALUES (2, 0); RELEASE SAVEPOINT a; \
                   SAVEPOINT b; ROLLBACK TO b; COMMIT;";
    expect(&(file(TABLE, &[session]) + "-- assert kept\nSELECT count(*) = 2 FROM t;"), "kept", ".", ".");
}

#[test]
fn the_keys_of_several_new_rows_are_no_anomaly() {
    let table = "CREATE TABLE t (id SERIAL PRIMARY KEY, v INT UNIQUE);";
    let insert = "INSERT INTO t (v) VALUES (1), (2);";
    expect(&file(table, &[insert]), SERIALIZABLE, "....", "...");
    expect(&file(table, &[insert, "INSERT INTO t (v) VALUES (3), (4);"]), SERIALIZABLE, "....", "...");
    expect(&file(table, &[insert, "INSERT INTO t (v) VALUES (1), (3) ON CONFLICT DO NOTHING;"]), SERIALIZABLE, "", ".");
}
