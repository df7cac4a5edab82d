//! What qualifies a pass, or takes it back.

use super::{TABLE, answer, answered, checked, file};
use faultline_sql::Verdict::{NotChecked, Verified};
use faultline_sql::{Budget, Engine};

const EMPTY: &str = "CREATE TABLE t (id SERIAL PRIMARY KEY, v INT);";

fn transaction(statements: &[&str]) -> String {
    format!("BEGIN; {}; COMMIT;", statements.join("; "))
}

#[test]
fn a_statement_without_a_row_is_not_checked_if_a_row_could_deadlock() {
    let [one, two, seven, eight] = &[1, 2, 7, 8].map(|id| format!("UPDATE t SET v = v + 1 WHERE id = {id}"));
    let insert = "INSERT INTO t (v) VALUES (0)";
    let claim = "SELECT id INTO @id FROM t WHERE v = 5; UPDATE t SET v = 0 WHERE id = @id";
    let cases: [(&str, &[&str], &[&str], _); 10] = [
        (EMPTY, &[seven, eight, insert], &[eight, seven], NotChecked),
        (EMPTY, &[one, two, insert, insert], &[two, one], NotChecked),
        (TABLE, &[one, seven], &[seven, one], NotChecked),
        (TABLE, &[claim, one], &[one, two], NotChecked),
        (TABLE, &["UPDATE t SET v = 0 WHERE id > 6"], &[eight, seven], NotChecked),
        // One of them takes a single lock, or no other session could lock the row.
        (TABLE, &[seven], &[seven, one], Verified),
        (TABLE, &[one, seven], &[one, eight], Verified),
        // The row is there at some point, or the statement takes no lock.
        (TABLE, &[one, seven, "INSERT INTO t VALUES (7, 0)"], &[one, seven], Verified),
        (TABLE, &[one, "UPDATE t SET v = 0 WHERE id = 2 AND ROW_COUNT() = 0"], &[one, two], Verified),
        (TABLE, &["SELECT v FROM t WHERE id = 7", one, two], &[one, two], Verified),
    ];

    for (setup, first, second, expected) in cases {
        let source = file(setup, &[&transaction(first), &transaction(second)]);
        let finding = answer(&source, "engine=postgresql&property=no-deadlock").findings.remove(0);
        assert_eq!((finding.verdict, finding.has_warning()), (expected, expected == NotChecked), "{source}");
    }
}

#[test]
fn a_missing_row_leaves_every_level_unchecked() {
    let [seven, eight] = &[7, 8].map(|id| format!("DELETE FROM t WHERE id = {id}"));
    let source = file(TABLE, &[&transaction(&[seven, eight]), &transaction(&[eight, seven])]);
    let finding = checked(&source, "engine=mysql", Budget::PAGE).unwrap().findings.remove(0);
    assert!(finding.sentence.en.starts_with("Not checked. A's DELETE matches no row of t"), "{}", finding.sentence);
    assert!(finding.other_levels.iter().all(|it| it.verdict == NotChecked));
}

#[test]
fn an_empty_table_and_a_compared_clock_are_no_proof() {
    let dated = "CREATE TABLE t (id INT PRIMARY KEY, at TIMESTAMP); INSERT INTO t VALUES (1, '2001-01-01');";
    let replace = transaction(&["DELETE FROM t WHERE v = 7", "INSERT INTO t (v) VALUES (7)"]);
    for (setup, session, expected) in [
        (EMPTY, &*replace, Some("starts without rows")),
        (dated, "UPDATE t SET at = NULL WHERE at < NOW();", Some("The clock is fixed")),
        (dated, "UPDATE t SET at = NOW() WHERE id = 1;", None),
    ] {
        let finding = answer(&file(setup, &[session; 2]), "engine=postgresql&property=no-deadlock").findings.remove(0);
        assert_eq!((finding.verdict, finding.has_warning()), (Verified, expected.is_some()), "{session}");
        assert!(finding.sentence.en.contains(expected.unwrap_or("No: ")), "{}", finding.sentence);
    }
}

#[test]
fn a_warning_on_one_engine_is_not_hidden_by_a_proof_on_the_other() {
    let source = file(TABLE, &["SELECT v FROM t GROUP BY v LIMIT 1;", "UPDATE t SET v = 0 WHERE id = 1;"]);
    let answer = answered(&source, "").unwrap();
    assert_eq!((answer.engine, answer.headline().unwrap().has_warning()), (Engine::Postgres, true));
}

#[test]
fn a_session_that_runs_against_itself_needs_its_rows_too() {
    let upgrade = transaction(&["SELECT v FROM t WHERE id = 7 FOR SHARE", "UPDATE t SET v = 0 WHERE id = 7"]);
    assert_eq!(answer(&file(TABLE, &[&upgrade]), "engine=mysql").verdict(), NotChecked);
}

#[test]
fn a_bulk_insert_that_waits_deadlocks_on_older_servers() {
    for (key, row, is_told) in [("AUTO_INCREMENT", 2, true), ("AUTO_INCREMENT", 1, false), ("DEFAULT 0", 2, false)] {
        let setup = format!("{TABLE} CREATE TABLE copy (id INT {key}, v INT, KEY (id));");
        let edit = transaction(&[&format!("UPDATE t SET v = 9 WHERE id = {row}"), "INSERT INTO copy (v) VALUES (9)"]);
        let source = file(&setup, &["INSERT INTO copy (v) SELECT v FROM t;", &edit]);
        let finding = answer(&source, "engine=mysql&property=no-deadlock").findings.remove(0);
        assert_eq!((finding.verdict, finding.sentence.en.contains("AUTO-INC")), (Verified, is_told), "{source}");
    }
}
