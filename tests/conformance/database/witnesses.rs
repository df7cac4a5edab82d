//! SQL whose verdict depends on what a server chooses or on how it reads a value, followed on that server.

use super::client::Server;
use super::cluster::Running;
use super::mysql::MySql;
use super::replay::assert_all_replay;
use faultline_sql::{Budget, Options, check};

fn witness(name: &str) -> String {
    let path = format!("{}/tests/sql/witnesses/{name}.sql", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The script of the run that the page shows, which must contain `part`.
fn script(source: &str, query: &str, part: &str) -> String {
    let options = Options::parse(query).expect("valid options");
    let workload = faultline_sql_parser::parse(source, options.engine).expect("valid SQL");
    let mut budget = Budget::PAGE;
    budget.other_levels = false;

    let answer = check(&workload, &options, budget, &mut |_| None).expect("an answer");
    let script = answer.run(answer.headline().expect("a finding")).script.en.to_string();
    assert!(script.contains(part), "{script}");
    script
}

#[test]
fn postgresql_locks_in_heap_order_and_reads_values_as_the_model_does() {
    let Some(server) = Running::start() else { return };
    let values = "CREATE TABLE t (id int PRIMARY KEY, at timestamp, c char(5));
        INSERT INTO t VALUES (1, '2030-01-01 08:00:00+08', 'xxxxx');
        -- session A
        SELECT id FROM t WHERE at = '2030-01-01 08:00:00' AND c = 'xxxxx ';";

    let heap_order = script(&witness("in-list-heap-order"), "engine=postgresql", "error 40P01");
    assert_all_replay(&server, &[heap_order, script(values, "engine=postgresql", "=> (1)")]);
}

#[test]
fn mysql_reads_escapes_as_the_model_does_and_sorts_gbk_as_it_does_not() {
    let Some(server) = MySql::start() else { return };
    let escapes = r"CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(9)); INSERT INTO t VALUES (1, 'fa');
        -- session A
        SELECT id FROM t WHERE s = '\f\a';";
    assert_all_replay(&server, &[script(escapes, "engine=mysql", "=> (1)")]);

    // By code point, the row lies between the two new ones, so the model has them lock different gaps.
    let mut session = server.connect();
    session.query("SET NAMES utf8mb4");
    session.query(witness("gbk-order").lines().next().expect("a table").trim_end_matches(';'));
    session.query("INSERT INTO city VALUES ('上海', 1), ('南京', 2), ('深圳', 3)");
    assert_eq!(session.query("SELECT n FROM city ORDER BY name"), ["2", "1", "3"]);
}

#[test]
fn a_variant_of_mysql_happens_on_the_server() {
    let Some(server) = MySql::start() else { return };
    let seats = "CREATE TABLE t (id INT PRIMARY KEY);";
    let book = "SELECT * FROM t WHERE id = 4 FOR UPDATE; INSERT INTO t VALUES (4); COMMIT;";
    let scanned = "CREATE TABLE t (id INT PRIMARY KEY, k INT, v INT, KEY (k));
        INSERT INTO t (id, k) VALUES (1, 0), (2, 0), (3, 0), (4, 0), (5, 0), (6, 0), (7, 0), (8, 1), (9, 2);
        -- session A
        UPDATE t SET v = 1 WHERE k IN (0, 1);
        -- session B
        BEGIN; UPDATE t SET v = 2 WHERE id = 9; UPDATE t SET v = 2 WHERE id = 1; COMMIT;";
    let save = "SELECT at INTO @at FROM t WHERE id = 1; UPDATE t SET at = NOW(), v = v + 1 WHERE id = 1 AND at = @at;";
    let stamped = format!(
        "CREATE TABLE t (id INT PRIMARY KEY, at DATETIME, v INT); INSERT INTO t VALUES (1, NOW(), 0);\n-- session A\n{save}"
    );

    let scripts = [
        script(&format!("{seats}\n-- session A\n{book}"), "engine=mysql", "error 1213"),
        // Without the hint, the optimizer itself must choose the scan.
        script(scanned, "engine=mysql", "NO_INDEX(t)").replace("/*+ NO_INDEX(t) */", ""),
        script(&stamped, "engine=mysql&clock=same-second", "timestamp ="),
    ];
    assert_all_replay(&server, &scripts);
}

#[test]
fn postgresql_deadlocks_with_the_rows_in_reverse_order() {
    let Some(server) = Running::start() else { return };
    let scripts = ["id int PRIMARY KEY", "id int"].map(|key| {
        let source = format!(
            "CREATE TABLE t ({key}, v int); INSERT INTO t VALUES (1, 0), (2, 0);
            -- session A
            DELETE FROM t;
            -- session B
            BEGIN; UPDATE t SET v = 2 WHERE id = 1; UPDATE t SET v = 2 WHERE id = 2; COMMIT;"
        );
        script(&source, "engine=postgresql&heap=descending&property=no-deadlock", "error 40P01")
    });
    assert_all_replay(&server, &scripts);
}

mod release {
    use super::*;

    /// The script waits two seconds for purge, which a busy machine may not allow.
    #[test]
    #[ignore = "release"]
    fn purge_joins_two_gaps_in_mysql() {
        let Some(server) = MySql::start() else { return };
        assert_all_replay(&server, &[script(&witness("purge-joins-gaps"), "engine=mysql", "error 1213")]);
    }
}
