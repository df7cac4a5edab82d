//! Where the server has a choice of indexes, a proof covers each.

use super::{answer, answered, file};
use faultline_sql::answer::Finding;
use faultline_sql::{NO_DEADLOCK, Options, Verdict};

const MYSQL: &str = "engine=mysql&property=no-deadlock";
/// `by_a` has the rows in the order of their keys, and `by_b` in the opposite one.
const CROSSED: &str = "CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, v INT); CREATE INDEX by_a ON t (a); \
    CREATE INDEX by_b ON t (b); INSERT INTO t VALUES (1, 1, 2, 0), (2, 2, 1, 0);";
const IN_KEY_ORDER: &str = "BEGIN; UPDATE t SET v = 1 WHERE id = 1; UPDATE t SET v = 1 WHERE id = 2; COMMIT;";
const SWEEP: &str = "UPDATE t SET v = 2 WHERE a > 0 AND b > 0;";

fn finding(source: &str, query: &str) -> Finding {
    answer(source, query).findings.remove(0)
}

#[track_caller]
fn assert_proved(source: &str, query: &str) {
    let finding = finding(source, query);
    assert!(finding.verdict == Verdict::Verified && !finding.has_warning(), "{}\n{source}", finding.sentence);
}

#[test]
fn a_deadlock_that_needs_another_index_names_it_and_the_hint_that_ends_it() {
    for (sql, hint, [before, after]) in [
        (SWEEP, "FORCE INDEX (by_a) to t in A's UPDATE", ["t SET", "t FORCE INDEX (by_a) SET"]),
        (
            "UPDATE t SET v = 2 WHERE id IN (1, 2) AND b > 0;",
            "FORCE INDEX (PRIMARY)",
            ["t SET", "t FORCE INDEX (PRIMARY) SET"],
        ),
        (
            "SET @low = 0; SELECT * FROM t WHERE a > @low AND b > @low FOR UPDATE;",
            "FORCE INDEX (by_a)",
            ["t WHERE", "t FORCE INDEX (by_a) WHERE"],
        ),
        (
            "SELECT * FROM t WHERE a > 0 ORDER BY b LIMIT 2 FOR UPDATE;",
            "FORCE INDEX (by_a)",
            ["t WHERE", "t FORCE INDEX (by_a) WHERE"],
        ),
        (
            "SELECT (SELECT SUM(v) FROM t WHERE a > 0 AND b > 0 FOR UPDATE);",
            "FORCE INDEX (by_a)",
            ["t WHERE", "t FORCE INDEX (by_a) WHERE"],
        ),
        (
            "DELETE FROM t WHERE id > 0 AND b > 0;",
            "/*+ INDEX(t PRIMARY) */",
            ["DELETE", "DELETE /*+ INDEX(t PRIMARY) */"],
        ),
    ] {
        let source = file(CROSSED, &[sql, IN_KEY_ORDER]);
        let found = answer(&source, MYSQL);
        let Finding { sentence, advice, counterexample, .. } = &found.findings[0];
        assert!(sentence.en.contains("MySQL chooses the index by_b for A's"), "{sql}: {sentence}");
        assert!(advice[0].is_confirmed && advice[0].text.en.contains(hint), "{sql}: {}", advice[0].text);

        let run = counterexample.as_ref().unwrap();
        let link = format!("{}&order={}", Options::parse(MYSQL).unwrap().of_run(&found, run), run.order);
        assert!(link.contains("plan=a1.by_b"), "{link}");
        assert_eq!(finding(&source, &link).sentence, *sentence);

        assert_proved(&source, &format!("{MYSQL}&plan=rule"));
        assert_proved(&file(CROSSED, &[&sql.replace(before, after), IN_KEY_ORDER]), MYSQL);
    }
}

#[test]
fn the_script_forces_the_index_that_the_run_needs() {
    let run = finding(&file(CROSSED, &[SWEEP, IN_KEY_ORDER]), MYSQL).counterexample.unwrap();
    assert!(run.script.en.contains("INDEX(t `by_b`)"), "{}", run.script);
}

#[test]
fn a_design_that_is_safe_with_every_index_is_proved() {
    let parallel = CROSSED.replace("(1, 1, 2, 0), (2, 2, 1, 0)", "(1, 1, 1, 0), (2, 2, 2, 0)");
    assert_proved(&file(&parallel, &[SWEEP, IN_KEY_ORDER]), MYSQL);
    assert!(answer(&file(&parallel, &[SWEEP, IN_KEY_ORDER]), MYSQL).scope.en.contains("the other indexes"));

    let locked_first = format!("BEGIN; SELECT * FROM t ORDER BY id FOR UPDATE; {SWEEP} COMMIT;");
    for engine in ["mysql", "postgresql"] {
        assert_proved(&file(CROSSED, &[&locked_first, IN_KEY_ORDER]), &format!("engine={engine}"));
    }
}

#[test]
fn an_index_that_the_server_would_not_choose_is_not_searched() {
    for sql in [
        "UPDATE t SET v = 2 WHERE id = 1 AND b > 0;",
        "UPDATE t SET v = 2 WHERE a > 0;",
        "SELECT * FROM t WHERE a = 1 ORDER BY id LIMIT 1 FOR UPDATE;",
        "SELECT * FROM t WHERE a > 0 AND b > 0;",
    ] {
        let found = answer(&file(CROSSED, &[sql, IN_KEY_ORDER]), MYSQL);
        assert!(found.verdict() == Verdict::Verified && !found.scope.en.contains("other indexes"), "{sql}");
    }
}

#[test]
fn two_connections_may_run_one_statement_with_different_indexes() {
    for sessions in [&[SWEEP][..], &[SWEEP, SWEEP]] {
        assert_eq!(finding(&file(CROSSED, sessions), MYSQL).verdict, Verdict::Violated);
    }
}

#[test]
fn an_index_decides_which_rows_a_limit_keeps() {
    let claim =
        "BEGIN; SELECT id INTO @id FROM t WHERE a > 0 AND b > 0 LIMIT 1; UPDATE t SET v = 1 WHERE id = @id; COMMIT;";
    let source = file(CROSSED, &[claim, "SELECT 1;"]) + "-- assert first\nSELECT v = 1 FROM t WHERE id = 1;";
    for (query, how) in
        [("engine=mysql", "FORCE INDEX (by_a)"), ("engine=postgresql&heap=inserted", "dropping an index")]
    {
        let finding = finding(&source, &format!("{query}&property=first"));
        assert!(finding.sentence.en.contains("the index by_b"), "{}", finding.sentence);
        assert!(finding.advice[0].text.en.contains(how), "{}", finding.advice[0].text);
    }
}

#[test]
fn no_level_is_offered_that_deadlocks_with_another_index() {
    let found = answered(&file(CROSSED, &[SWEEP, IN_KEY_ORDER]), MYSQL).unwrap().findings.remove(0);
    assert!(found.other_levels.iter().all(|level| level.verdict == Verdict::Violated));
    assert!(found.advice[0].text.en.contains("FORCE INDEX") && found.advice.iter().all(|it| it.isolation.is_none()));
}

#[test]
fn too_many_combinations_prove_nothing_and_say_so() {
    let found = answer(&file(CROSSED, &[&format!("BEGIN; {} COMMIT;", SWEEP.repeat(7)), "SELECT 1;"]), MYSQL);
    assert_eq!((&*found.findings[0].property, found.verdict()), (NO_DEADLOCK, Verdict::NoViolationFound));
    assert!(found.scope.en.contains("the limit is 64"), "{}", found.scope);
}

#[test]
fn a_plan_that_does_not_fit_is_an_error() {
    let source = file(CROSSED, &[SWEEP, IN_KEY_ORDER]);
    for plan in ["by_b", "a0.by_b", "a2.by_b", "b1.by_b", "h1.by_b", "a1.none", "é1.by_b", ""] {
        let query = format!("engine=mysql&plan={plan}");
        assert!(Options::parse(&query).is_err() || answered(&source, &query).is_err(), "{query}");
    }
}
