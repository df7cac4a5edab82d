//! A verdict never rests on a guess about the server: the search tries its choices, or the answer warns.

use super::{answer, file};
use faultline_sql::{Engine, NO_DEADLOCK, Verdict};

const MYSQL: &str = "engine=mysql";
const POSTGRESQL: &str = "engine=postgresql";

#[test]
fn a_deadlock_that_needs_purge_heap_order_or_the_system_collation_is_found_and_replays() {
    for (source, query, cause) in [
        (include_str!("witnesses/purge-joins-gaps.sql"), MYSQL, "purges a deleted record"),
        (include_str!("witnesses/replace-same-key.sql"), MYSQL, "purges a deleted record"),
        (include_str!("witnesses/in-list-heap-order.sql"), POSTGRESQL, "in heap order"),
        (include_str!("witnesses/punctuation-order.sql"), POSTGRESQL, "row 'user_2'"),
    ] {
        let query = format!("{query}&property={NO_DEADLOCK}");
        let finding = answer(source, &query).findings.remove(0);
        assert!(finding.verdict == Verdict::Violated && finding.sentence.en.contains(cause), "{}", finding.sentence);

        let order = finding.counterexample.expect("a run").order;
        assert_eq!(answer(source, &format!("{query}&order={order}")).verdict(), Verdict::Violated, "{order}");
    }
}

/// The warning of a verified answer, if it has one.
fn warning(source: &str, query: &str) -> Option<String> {
    let answer = answer(source, query);
    assert_eq!(answer.verdict(), Verdict::Verified, "{source}");
    answer.headline().filter(|it| it.has_warning).map(|it| format!("{}: {}", it.property, it.sentence))
}

#[test]
fn a_collation_that_is_not_modelled_warns_only_where_it_decides_an_order() {
    let gbk = include_str!("witnesses/gbk-order.sql");
    assert!(warning(gbk, MYSQL).is_some_and(|it| it.starts_with(NO_DEADLOCK) && it.contains("collation")));
    assert_eq!(warning(&gbk.replace("南京", "m").replace("上海", "a").replace("深圳", "z"), MYSQL), None);

    let ordered = "BEGIN; SELECT * FROM t ORDER BY k FOR UPDATE; COMMIT;";
    let table = |keys: &str| format!("CREATE TABLE t (k text PRIMARY KEY); INSERT INTO t VALUES {keys};");
    assert!(warning(&file(&table("('user1'), ('user_2')"), &[ordered; 2]), POSTGRESQL).is_some());
    assert_eq!(warning(&file(&table("('user_1'), ('user_2')"), &[ordered; 2]), POSTGRESQL), None);
}

#[test]
fn full_width_letters_and_compared_floats_warn() {
    let wide = "CREATE TABLE t (k VARCHAR(9) PRIMARY KEY, n INT); INSERT INTO t VALUES ('a', 0);";
    let insert = "BEGIN; INSERT INTO t VALUES ('ａ', 0); ROLLBACK;";
    assert!(warning(&file(wide, &[insert; 2]), MYSQL).is_some_and(|it| it.contains("collation")));

    let float = "CREATE TABLE t (id INT PRIMARY KEY, x FLOAT); INSERT INTO t VALUES (1, 0.1);";
    let update = "UPDATE t SET id = 1 WHERE x = 0.1;";
    assert!(warning(&file(float, &[update; 2]), MYSQL).is_some_and(|it| it.contains("floating-point")));
}

#[test]
fn what_the_parser_would_misread_is_refused() {
    let table = "CREATE TABLE t (id INT PRIMARY KEY, c CHAR(5));";
    for (engine, sql, advice) in [
        (Engine::InnoDb, "SELECT * FROM t WHERE c LIKE 'a%' = 1;", "in parentheses"),
        (Engine::Postgres, "SELECT * FROM t WHERE c LIKE 'x';", "Use varchar"),
        (Engine::Postgres, "SELECT 1_000;", "without underscores"),
        (Engine::Postgres, "SELECT id ISNULL FROM t;", "IS NULL"),
    ] {
        let errors = faultline_sql_parser::parse(&file(table, &[sql]), Some(engine)).err().unwrap_or_default();
        assert!(errors.iter().any(|error| error.message.en.contains(advice)), "{sql}: {errors:?}");
    }
}
