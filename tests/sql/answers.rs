//! What an answer says and shows.

use super::{TABLE, answer, checked, example, file, one_level};
use faultline_sql::answer::{Run, Status};
use faultline_sql::{Budget, Verdict};

fn sentence(source: &str, query: &str) -> String {
    answer(source, query).headline().unwrap().sentence.to_string()
}

fn counterexample(source: &str, query: &str) -> Run {
    answer(source, query).headline().unwrap().counterexample.clone().unwrap()
}

#[test]
fn the_gap_deadlock_is_shown_in_four_steps() {
    let answer = checked(&example("gap-lock"), "", Budget::PAGE).unwrap();
    let finding = answer.headline().unwrap();
    assert_eq!(finding.sentence.en, "Yes: both lock the gap (10, 20) in idx_no, and then both insert into it.");
    let others: Vec<_> = finding.other_levels.iter().map(|it| it.verdict).collect();
    assert_eq!(others, [Verdict::Verified, Verdict::Verified, Verdict::Violated]);

    let run = answer.run(finding);
    let steps: Vec<_> = run.steps.iter().filter(|it| !it.is_minor).map(|it| (it.session, &*it.result.en)).collect();
    assert_eq!(
        steps,
        [
            (0, "returns no rows"),
            (1, "returns no rows"),
            (0, "waits for Bob's X gap lock on (10, 20) in idx_no"),
            (1, "waits for Alice → error 1213 (deadlock)"),
        ]
    );

    let index = run.steps[run.key_step].indexes.iter().find(|it| it.name == "idx_no").unwrap();
    let labels: Vec<_> = index.locks.iter().map(|it| &*it.label.en).collect();
    assert_eq!(labels, ["X gap", "X gap", "insert 13 waits", "insert 17 waits"]);
}

#[test]
fn a_deadlock_names_its_locks() {
    assert_eq!(
        sentence(&example("foreign-key"), "engine=mysql"),
        "Yes: both hold a shared lock on row 1 of posts, and then both need an exclusive one."
    );
    assert_eq!(
        sentence(&example("lock-order"), "engine=mysql"),
        "Yes: Alice waits for Bob's X record lock on row 2 of accounts, and Bob waits for Alice's X record lock on row 1 of accounts."
    );
}

#[test]
fn a_counterexample_needs_a_race_only_if_it_cannot_be_typed() {
    for (id, needs_race) in [("lock-order", false), ("two-indexes", true)] {
        let run = counterexample(&example(id), "engine=mysql");
        assert_eq!((run.needs_race, run.script.en.to_lowercase().contains("race")), (needs_race, needs_race), "{id}");
    }
}

#[test]
fn an_anomaly_is_named_only_if_the_run_shows_it() {
    let read = "SELECT v FROM t WHERE id = 1;";
    let twice = |read: &str| format!("BEGIN; {read} {read} COMMIT;");
    let skewed = format!("BEGIN; {read} SELECT v FROM t WHERE id = 2; COMMIT;");
    let cases = [
        (example("lost-update"), "repeatable-read", "No, a lost update: Bob reads units = 10, Alice changes it to 9,"),
        (example("write-skew"), "repeatable-read", "No, write skew:"),
        (file(TABLE, &[read, "BEGIN; UPDATE t SET v = 0; ROLLBACK;"]), "read-uncommitted", "No, a dirty read:"),
        (file(TABLE, &[&twice(read), "UPDATE t SET v = 0;"]), "read-committed", "No, a non-repeatable read:"),
        (
            file(TABLE, &[&twice("SELECT v FROM t;"), "INSERT INTO t VALUES (3, 0);"]),
            "read-committed",
            "No, a phantom read:",
        ),
        (file(TABLE, &[&skewed, "UPDATE t SET v = 0;"]), "read-committed", "No: A's SELECT returns 10, but"),
        (example("lost-update").replace("= @units", "= units"), "read-committed", "No: Bob's SELECT returns 10, but"),
    ];

    for (source, level, expected) in cases {
        let sentence = sentence(&source, &format!("engine=mysql&isolation={level}&property=serializable"));
        assert!(sentence.starts_with(expected), "{sentence}");
    }
}

#[test]
fn a_proof_mentions_and_shows_a_serialization_failure() {
    let answer = answer(&example("lost-update"), "engine=postgresql&isolation=repeatable-read");
    assert_eq!(answer.verdict(), Verdict::Verified);
    assert!(answer.findings.iter().all(|it| it.sentence.en.contains("must then be retried")));
    assert_eq!(answer.example.steps[answer.example.key_step].status, Status::Failed);
}

#[test]
fn a_single_statement_shows_its_locks_with_or_without_begin() {
    for source in [example("which-locks"), example("which-locks").replace("BEGIN;", "")] {
        let answer = answer(&source, "engine=mysql");
        let locks = &answer.example.steps[answer.example.key_step].locks;
        let locks: Vec<_> =
            locks.iter().map(|it| format!("{} | {} | {} | {}", it.index, it.mode, it.data, it.interval)).collect();
        assert_eq!(
            locks,
            ["PRIMARY | X,REC_NOT_GAP | 5 | 5", "idx_age | X | 30, 5 | (20, 30]", "idx_age | X,GAP | 40, 9 | (30, 40)"]
        );
        assert!(
            answer.lock_summary.unwrap().en.starts_with("The SELECT takes an X next-key lock on (20, 30] in idx_age,")
        );
    }
}

#[test]
fn another_index_changes_the_verdict_and_the_script() {
    let source = example("two-indexes");
    let plan = answer(&source, "engine=mysql").plans.remove(0);
    assert_eq!((&*plan.index, plan.alternatives), ("idx_user", vec!["table-scan".to_owned()]));

    let scanning = answer(&source, &format!("engine=mysql&index.{}=table-scan", plan.line));
    assert_eq!(scanning.verdict(), Verdict::Verified);
    assert_eq!(scanning.plans[0].alternatives, ["idx_user"]);
    assert!(scanning.example.script.en.contains("DELETE /*+ NO_INDEX("));
}

#[test]
fn a_broken_connection_is_explored_only_on_request() {
    let source = example("duplicate-key").replace("ROLLBACK", "COMMIT");
    assert_eq!(answer(&source, "engine=mysql&rollback=none").verdict(), Verdict::Verified);
    assert!(sentence(&source, "engine=mysql&faults=1").starts_with("Yes, if Alice's connection breaks:"));
}

#[test]
fn a_search_that_is_cut_off_verifies_nothing() {
    let mut budget = one_level();
    budget.states = 5;
    let answer = checked(&example("job-queue"), "engine=postgresql&heap=inserted", budget).unwrap();
    assert!(answer.findings.iter().all(|it| it.verdict == Verdict::NoViolationFound));
    assert!(answer.scope.en.contains("limit after 5 states"));
}

#[test]
fn what_may_hide_a_problem_gets_a_note() {
    let cases = [
        ("CREATE TABLE t (id INT PRIMARY KEY);", "DELETE FROM t;", "starts without rows"),
        (TABLE, "DELETE FROM t WHERE id = 7;", "matches no row"),
        (TABLE, "INSERT INTO t VALUES (1, 0);", "even when its session runs alone"),
        (TABLE, "SELECT v FROM t; DELETE FROM t;", "has no BEGIN"),
    ];
    for (setup, session, expected) in cases {
        let notes = answer(&file(setup, &[session; 2]), "engine=mysql").notes;
        assert!(notes.iter().any(|it| it.text.en.contains(expected)), "{expected}: {notes:?}");
    }
}

#[test]
fn what_cannot_run_is_refused_on_its_line() {
    let line = |source: String| checked(&source, "engine=mysql", one_level()).unwrap_err().line;
    assert_eq!(line(file(&TABLE.replace("(2,", "(1,"), &["SELECT 1;"])), Some(1));
    assert_eq!(line(file(TABLE, &["SELECT id INTO @id FROM t WHERE v = 10;", "UPDATE t SET v = 10;"])), Some(3));
}

#[test]
fn five_statements_in_each_of_two_sessions_need_few_states() {
    let setup = "CREATE TABLE t (id INT PRIMARY KEY, k INT, v INT); CREATE INDEX k ON t (k); \
        INSERT INTO t VALUES (10, 10, 0), (20, 20, 0), (30, 30, 0), (60, 60, 0), (70, 70, 0), (80, 80, 0);";
    let session = |key: u32| {
        let new = key + 1;
        format!(
            "BEGIN; SELECT * FROM t WHERE k = {key} FOR UPDATE; UPDATE t SET v = 1 WHERE k = {key}; INSERT INTO t VALUES ({new}, {new}, 0); \
            SELECT * FROM t WHERE id = {key}; DELETE FROM t WHERE k = {new}; COMMIT;"
        )
    };

    let answer = answer(&file(setup, &[&session(20), &session(70)]), "engine=mysql");
    assert_eq!(answer.verdict(), Verdict::Verified);
    // Each session deletes a record, so purge can run at any later step.
    assert!(answer.states < 2_200, "{}", answer.states);
}

#[test]
fn a_new_row_has_no_row_lock_in_postgresql() {
    let setup = format!("{TABLE} CREATE TABLE c (id INT PRIMARY KEY, t_id INT REFERENCES t (id));");
    let alone = answer(&file(&setup, &["BEGIN; INSERT INTO c VALUES (7, 1);"]), "engine=postgresql");
    assert_eq!(
        alone.lock_summary.unwrap().en,
        "The INSERT adds uncommitted row 7 of c, and takes a FOR KEY SHARE lock on row 1 of t."
    );

    let crossed = file(TABLE, &["INSERT INTO t VALUES (3, 0), (4, 0);", "INSERT INTO t VALUES (4, 0), (3, 0);"]);
    let sentence = sentence(&crossed, "engine=postgresql");
    assert!(sentence.contains("A waits for B's uncommitted write of the same unique key (row 4 of t)"), "{sentence}");
}

#[test]
fn one_statement_needs_no_session_comment() {
    let delete = "DELETE FROM t WHERE id = 7;";
    let select = "BEGIN; SELECT * FROM t WHERE id = 7 FOR UPDATE; ROLLBACK;";
    for (question, scope) in [(delete, "against itself"), (select, "only one session")] {
        let answer = answer(&format!("{TABLE} {question}"), "");
        assert!(answer.findings[0].sentence.en.contains(scope));
        assert!(answer.lock_summary.unwrap().en.contains("an X gap lock on (2, +∞)"));
    }
    assert!(faultline_sql_parser::parse(&format!("{TABLE} {delete} {delete}"), None).is_err());
}

#[test]
fn a_single_session_has_no_races_to_search() {
    let answer = answer(&file(TABLE, &["DELETE FROM t;"]), "copies=1");
    assert_eq!((answer.verdict(), answer.states), (Verdict::Verified, 2));
}

#[test]
fn the_headline_warns_if_an_omission_may_hide_a_deadlock() {
    let source = example("lock-order").replace("BEGIN;", "").replace("COMMIT;", "");
    assert!(sentence(&source, "property=no-deadlock").contains("Alice has no BEGIN"));
}

#[test]
fn a_lock_upgrade_names_only_what_both_hold() {
    let session = "BEGIN; SELECT v FROM t WHERE id = 1 FOR SHARE; DELETE FROM t; COMMIT;";
    assert!(sentence(&file(TABLE, &[session; 2]), "").contains("both hold a shared lock on row 1 of t,"));
}

#[test]
fn the_headline_warns_of_a_possible_index_merge() {
    let warns = |keys: &str, condition: &str, query: &str| {
        let setup = format!(
            "CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, v INT, {keys}); INSERT INTO t VALUES (1, 1, 1, 0);"
        );
        let update = format!("UPDATE t SET v = v + 1 WHERE {condition};");
        sentence(&file(&setup, &[&update, &update]), query).contains("index merge")
    };

    let separate = "KEY by_a (a), KEY by_b (b)";
    assert!(warns(separate, "a = 1 AND b = 1", ""));
    assert!(warns(separate, "a = 1 OR b = 1", ""));

    assert!(!warns(separate, "a = 1 AND b > 0", ""));
    assert!(!warns(separate, "a = 1 OR v = 1", ""));
    assert!(!warns(separate, "id = 1 AND a = 1 AND b = 1", ""));
    assert!(!warns(separate, "a = 1 AND b = 1", "index.3=by_a&index.5=by_a"));
    assert!(!warns(separate, "a = 1 AND b = 1", "engine=postgresql"));
    assert!(!warns("KEY by_a (a), KEY by_both (a, b)", "a = 1 AND b = 1", ""));
}

#[test]
fn the_headline_warns_of_statements_that_never_take_their_locks() {
    let assert_warning = |setup: &str, session, words, line| {
        let answer = answer(&file(setup, &[session; 2]), "");
        assert!(answer.headline().unwrap().sentence.en.contains(words), "{words}");
        assert_eq!(answer.notes[0].line, Some(line), "{words}");
    };
    assert_warning(TABLE, "DELETE FROM t WHERE id = 7", "A's DELETE matches no row", 3);
    assert_warning(TABLE, "INSERT INTO t (v) VALUES (1)", "A's INSERT gets error 1364", 3);
    assert!(sentence(&example("gap-lock"), "isolation=read-committed").starts_with("No: "));

    let child = format!("{TABLE} CREATE TABLE c (id INT REFERENCES t (id));");
    assert_warning(&child, "INSERT INTO c VALUES (1)", "ignores REFERENCES", 1);
}

#[test]
fn each_property_keeps_its_own_warning() {
    let session = "UPDATE t SET v = 0 WHERE id = 1; UPDATE t SET v = 0 WHERE id = 7;";
    let source = file(TABLE, &[session; 2]);
    assert!(answer(&source, "").findings.iter().all(|it| it.has_warning()));
    assert!(sentence(&source, "property=no-deadlock").contains("A has no BEGIN"));
}

#[test]
fn a_read_may_merge_indexes_at_a_level_that_its_session_sets() {
    let setup = "CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, v INT, KEY (a), KEY (b)); INSERT INTO t VALUES (1, 1, 1, 0);";
    let read = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; BEGIN; SELECT * FROM t WHERE a = 1 AND b = 1;";
    assert!(sentence(&file(setup, &[read; 2]), "").contains("index merge"));
}

#[test]
fn a_mysql_write_does_not_read_a_word_as_zero() {
    let setup =
        "CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(9)); INSERT INTO t VALUES (1, ' 1 '), (2, ''), (3, 'x');";
    let check = |sql| checked(&file(setup, &[sql]), "", one_level());
    for sql in ["DELETE FROM t WHERE s = 1", "DELETE FROM t WHERE id = '1a'", "UPDATE t SET s = s + 1"] {
        assert!(check(sql).unwrap_err().message.en.contains("error 1292"), "{sql}");
    }
    assert!(check("SELECT * FROM t WHERE s = 1 FOR UPDATE; DELETE FROM t WHERE id < 3 AND s = 1").is_ok());
    assert!(check("DELETE FROM t WHERE id / 0 = 1").unwrap().example.steps[0].result.en.contains("1365"));
}

#[test]
fn a_numbered_session_is_not_called_by_a_bare_number() {
    let source = example("lock-order").replace("Alice", "1").replace("Bob", "2");
    assert!(sentence(&source, "").starts_with("Yes: Session 1 waits for Session 2's"));
}

#[test]
fn large_tables_get_fewer_states_and_a_short_counterexample() {
    let table = "CREATE TABLE t (id INT PRIMARY KEY);";
    let fill = "INSERT INTO t SELECT generate_series(1, 200);";
    let mut budget = one_level();
    budget.states = 1_000;
    let check = |source: String| checked(&source, "property=no-deadlock", budget).unwrap();
    assert!(check(file(table, &[fill; 2])).states < 600);

    let scans = ["SELECT * FROM t FOR UPDATE", "SELECT * FROM t ORDER BY id DESC FOR UPDATE"];
    let answer = check(file(&format!("{table} {fill}"), &scans));
    assert!(answer.findings[0].counterexample.as_ref().unwrap().steps.len() < 50);
}

#[test]
fn a_write_without_effect_leaves_no_stale_status() {
    let last_result = |session: &str, query| {
        let source = file("CREATE TABLE t (id SERIAL PRIMARY KEY, v INT UNIQUE);", &[session]);
        answer(&source, query).example.steps.pop().unwrap().result.en
    };

    let failed = "INSERT INTO t (v) VALUES (1); SELECT ROW_COUNT();".repeat(2);
    assert_eq!(last_result(&failed, "engine=mysql"), "returns -1");
    assert_eq!(last_result(&failed, "engine=postgresql"), "returns 0");

    let ignored = "INSERT INTO t (v) VALUES (1) ON CONFLICT DO NOTHING; SELECT lastval();".repeat(2);
    assert_eq!(last_result(&ignored, "engine=postgresql"), "returns 2");
}

#[test]
fn two_spellings_of_a_named_lock_are_one_lock() {
    let sessions = ["DO GET_LOCK('a', 9); DO GET_LOCK('b', 9);", "DO GET_LOCK('B', 9); DO GET_LOCK('A', 9);"];
    assert_eq!(sentence(&file(TABLE, &sessions), "").matches("X lock on advisory key").count(), 2);
}

#[test]
fn a_verdict_says_that_the_sessions_override_the_selected_level() {
    let session = |id| {
        format!(
            "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT SUM(v) FROM t; UPDATE t SET v = 0 WHERE id = {id}; COMMIT;"
        )
    };
    let found = answer(&file(TABLE, &[&session(1), &session(2)]), "engine=postgresql&isolation=serializable");
    assert_eq!(found.verdict(), Verdict::Violated);
    for finding in &found.findings {
        assert!(finding.sentence.en.ends_with("sets repeatable read, that overrides the selected level."));
    }
}

#[test]
fn a_version_check_that_works_is_named_and_hides_no_anomaly() {
    let checked =
        "BEGIN; SELECT v INTO @v FROM t WHERE id = 1; UPDATE t SET v = @v + 1 WHERE id = 1 AND v = @v; COMMIT;";
    for engine in ["engine=mysql", "engine=postgresql"] {
        let text = sentence(&file(TABLE, &[checked, checked]), engine);
        assert!(text.contains("checks the row count and retries") && text.ends_with("no other anomaly."), "{text}");

        let then_blind = format!(
            "{checked} BEGIN; SELECT v INTO @v FROM t WHERE id = 2; UPDATE t SET v = @v + 1 WHERE id = 2; COMMIT;"
        );
        let text = sentence(&file(TABLE, &[&then_blind, &then_blind]), engine);
        assert!(text.starts_with("No") && !text.contains("row count"), "{text}");
    }
}
