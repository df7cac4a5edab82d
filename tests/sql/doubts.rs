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
    answer.headline().filter(|it| it.has_warning()).map(|it| format!("{}: {}", it.property, it.sentence))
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

const SALES: &str = "CREATE TABLE sale (id INT PRIMARY KEY, item INT, qty INT); \
    CREATE TABLE total (item INT PRIMARY KEY, qty INT); CREATE TABLE history (id SERIAL PRIMARY KEY, item INT); \
    INSERT INTO sale VALUES (1, 1, 5), (2, 2, 5), (3, 3, 5); INSERT INTO total VALUES (1, 0), (2, 0), (3, 0);";

#[test]
fn an_order_that_postgresql_does_not_promise_warns_unless_the_statement_fixes_it() {
    let upsert = |query: &str| format!("INSERT INTO total {query} ON CONFLICT (item) DO UPDATE SET qty = EXCLUDED.qty");
    let sums = "SELECT item, SUM(qty) AS qty FROM sale GROUP BY item";
    let claim = "SELECT id FROM sale ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
    let locked = "SELECT item FROM total ORDER BY item FOR UPDATE";
    let joined = "SELECT sale.id FROM sale JOIN total ON total.item = sale.item";
    let [locks, subset, rescan, any_match] =
        ["in any order", "keep other rows", "again for each row", "any one of them"].map(Some);

    for (sql, expected) in [
        (upsert(sums), locks),
        (upsert(&format!("{sums} ORDER BY item")), None),
        (upsert(&format!("{sums} ORDER BY SUM(qty)")), locks),
        (upsert("SELECT item, SUM(qty) FROM sale WHERE item = 1 GROUP BY item"), None),
        (upsert("SELECT DISTINCT item, 1 FROM sale"), locks),
        (upsert("SELECT DISTINCT item, 1 FROM sale ORDER BY item"), None),
        (upsert(&format!("SELECT item, qty FROM ({sums}) s WHERE true")), locks),
        (upsert(&format!("SELECT item, qty FROM ({sums}) s ORDER BY item")), None),
        ("INSERT INTO history (item) SELECT DISTINCT item FROM sale".to_owned(), None),
        (format!("UPDATE total SET qty = s.qty FROM ({sums} ORDER BY item) s WHERE s.item = total.item"), locks),
        ("UPDATE total SET qty = 1 WHERE item IN (SELECT item FROM sale ORDER BY id LIMIT 2)".to_owned(), locks),
        (format!("UPDATE total SET qty = 1 WHERE item IN ({locked})"), None),
        ("SELECT item INTO @item FROM sale GROUP BY item LIMIT 1".to_owned(), subset),
        ("SELECT item INTO @item FROM sale GROUP BY item ORDER BY item LIMIT 1".to_owned(), None),
        ("SELECT @item := item FROM sale GROUP BY item".to_owned(), subset),
        (format!("{joined} LIMIT 1"), subset),
        (format!("{joined} ORDER BY sale.id LIMIT 1"), None),
        (format!("SELECT 1 WHERE EXISTS ({joined})"), None),
        (format!("DELETE FROM sale WHERE id IN ({claim})"), rescan),
        (format!("UPDATE sale SET qty = 0 FROM ({claim}) c WHERE c.id = sale.id"), rescan),
        (format!("DELETE FROM sale WHERE id = ({claim})"), None),
        (format!("WITH c AS ({claim}) DELETE FROM sale USING c WHERE c.id = sale.id"), None),
        (format!("WITH c AS ({claim}) DELETE FROM sale WHERE id IN (SELECT id FROM c)"), None),
        (
            "UPDATE total SET qty = sale.qty FROM sale WHERE sale.item = total.item AND total.item = 1".to_owned(),
            any_match,
        ),
        ("UPDATE total SET qty = sale.qty FROM sale WHERE sale.id = total.item AND total.item = 1".to_owned(), None),
    ] {
        let text = file(SALES, &[&format!("BEGIN; {sql}; COMMIT;"), "SELECT COUNT(*) FROM history;"]);
        let warning = warning(&text, POSTGRESQL);
        let is_right = match (&warning, expected) {
            (Some(warning), Some(part)) => warning.contains(part),
            _ => warning.is_none() && expected.is_none(),
        };
        assert!(is_right, "{sql}: {warning:?}");
    }
}

#[test]
fn the_reported_false_proofs_are_in_doubt() {
    for source in [include_str!("witnesses/group-by-order.sql"), include_str!("witnesses/in-limit-rescan.sql")] {
        let answer = answer(source, POSTGRESQL);
        assert!(answer.findings.iter().any(|it| it.has_warning()), "{source}");
    }
}

#[test]
fn the_reported_logs_have_their_deadlock_or_their_refusal() {
    let answer = super::answered(include_str!("witnesses/thread-main.sql"), MYSQL).expect("an answer");
    assert_eq!(answer.verdict(), Verdict::Violated);
    let errors = super::answered(include_str!("witnesses/logged-table-lock.sql"), POSTGRESQL).unwrap_err();
    assert_eq!(errors[0].line, Some(6), "{}", errors[0]);
}
