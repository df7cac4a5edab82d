//! Other readings of a text, and other things that the server may do.

use super::{TABLE, answer, answered, file};
use faultline_sql::answer::Finding;
use faultline_sql::{Answer, Date, Engine, Isolation, NO_DEADLOCK, Options, SERIALIZABLE, Verdict};

const SEATS: &str = "CREATE TABLE seat (id INT PRIMARY KEY) ENGINE=InnoDB;";
const BOOK: &str = "SELECT * FROM seat WHERE id = 4 FOR UPDATE; INSERT INTO seat VALUES (4);";

fn update(id: u8) -> String {
    format!("UPDATE t SET v = v + 1 WHERE id = {id};")
}

fn finding<'a>(answer: &'a Answer, property: &str) -> &'a Finding {
    answer.findings.iter().find(|it| it.property == property).unwrap()
}

/// The property is violated only with this choice. The sentence says so, and the link repeats the run.
fn assert_needs(source: &str, engine: &str, property: &str, [choice, opposite]: [&str; 2], words: &str) {
    let query = format!("engine={engine}");
    let found = answer(source, &query);
    let Finding { sentence, counterexample, .. } = finding(&found, property);
    assert!(sentence.en.contains(words), "{sentence}\n{source}");

    let run = counterexample.as_ref().unwrap();
    let link = format!("{}&order={}", Options::default().of_run(&found, run), run.order);
    assert!(link.contains(choice), "{link}");
    let replayed = answer(source, &link);
    assert_eq!(finding(&replayed, property).sentence, *sentence);

    let without = answer(source, &format!("{query}&{opposite}"));
    assert_ne!(finding(&without, property).verdict, Verdict::Violated, "{source}");
}

#[test]
fn a_commit_a_label_or_autocommit_suggests_transactions() {
    let [one, other] = [update(1) + &update(2), update(2) + &update(1)];
    for source in [
        file(TABLE, &[&format!("{one} COMMIT;"), &format!("{other} COMMIT;")]),
        file(TABLE, &[&format!("{one} COMMIT;"), &other]),
        file(&format!("SET autocommit = 0; {TABLE}"), &[&one, &other]),
        format!("{TABLE}\nT1> {}\nT2> {}\nT1> {}\nT2> {}", update(1), update(2), update(2), update(1)),
    ] {
        assert_needs(&source, "mysql", NO_DEADLOCK, ["begin=assumed", "begin=written"], "autocommit is off");
    }
    assert_ne!(answer(&file(TABLE, &[&one, &other]), "").findings[0].verdict, Verdict::Violated);
}

#[test]
fn the_text_is_also_checked_as_it_is_written() {
    let add = "SELECT v INTO @v FROM t WHERE id = 1 FOR UPDATE; UPDATE t SET v = @v + 1 WHERE id = 1; COMMIT;";
    let source = file(TABLE, &[add, add]) + "-- assert both\nSELECT v = 12 FROM t WHERE id = 1;";
    assert_needs(&source, "mysql", "both", ["begin=written", "begin=assumed"], "autocommit is on");
}

#[test]
fn an_order_that_needs_the_assumed_begin_gets_it() {
    let source = file(SEATS, &[&format!("{BOOK} COMMIT;"), &format!("{BOOK} COMMIT;")]);
    assert_eq!(answer(&source, "order=abababab").findings[0].verdict, Verdict::Violated);
}

#[test]
fn a_single_writer_lists_its_locks_and_runs_against_itself() {
    let source = file(SEATS, &[&format!("BEGIN; {BOOK} COMMIT;")]);
    assert_needs(&source, "mysql", NO_DEADLOCK, ["copies=2", "copies=1"], "two connections run A");
    assert!(answer(&source, "").lock_summary.is_some());

    // The assertion counts on one run.
    let counted = file(TABLE, &[&update(1)]) + "-- assert once\nSELECT v = 11 FROM t WHERE id = 1;";
    assert_eq!(answer(&counted, "").verdict(), Verdict::Verified);
}

#[test]
fn a_transaction_may_roll_back_at_its_end() {
    let source = file(SEATS, &["BEGIN; INSERT INTO seat VALUES (4); COMMIT;"; 3]);
    assert_needs(&source, "mysql", NO_DEADLOCK, ["rollback=a1", "rollback=none"], "A rolls back");

    // Only a rollback makes this dirty read an anomaly.
    let dirty = file(TABLE, &[&format!("BEGIN; {} COMMIT;", update(1)), "SELECT v FROM t WHERE id = 1;"]);
    let levels = finding(&answered(&dirty, "engine=mysql").unwrap(), SERIALIZABLE).other_levels.clone();
    assert_eq!([levels[0].verdict, levels[1].verdict], [Verdict::Violated, Verdict::Verified]);

    let add = format!("BEGIN; {} COMMIT;", update(1));
    let counted = file(TABLE, &[add.as_str(); 3]) + "-- assert all\nSELECT v = 13 FROM t WHERE id = 1;";
    assert_eq!(answer(&counted, "").verdict(), Verdict::Verified);
}

fn sweep(states: &str) -> String {
    let rows =
        Vec::from_iter([0, 0, 0, 0, 0, 0, 0, 1, 2].iter().zip(1..).map(|(state, id)| format!("({id}, {state}, 0)")));
    let setup = format!(
        "{TABLE} CREATE TABLE task (id INT PRIMARY KEY, state INT, n INT, KEY (state)); INSERT INTO task VALUES {};",
        rows.join(", ")
    );
    let sweep = format!("BEGIN; {} UPDATE task SET n = 1 WHERE state IN ({states}); COMMIT;", update(1));
    file(&setup, &[&sweep, &format!("BEGIN; UPDATE task SET n = 2 WHERE id = 9; {} COMMIT;", update(1))])
}

#[test]
fn mysql_scans_a_table_if_most_rows_match() {
    assert_needs(&sweep("0, 1"), "mysql", NO_DEADLOCK, ["planner=cost", "planner=rule"], "scans the whole table");
    assert_eq!(answer(&sweep("0"), "").findings[0].verdict, Verdict::Verified);
}

#[test]
fn postgresql_may_store_the_rows_in_another_order() {
    let transfer = format!("BEGIN; {} {} COMMIT;", update(1), update(2));
    let all = "UPDATE t SET v = v + 1;";
    let source = file(TABLE, &[all, &transfer]);
    assert_needs(&source, "postgresql", NO_DEADLOCK, ["heap=descending", "heap=inserted"], "in reverse order");

    let backwards = file(
        &TABLE.replace("(1, 10), (2, 20)", "(2, 20), (1, 10)"),
        &[all, &format!("BEGIN; {} {} COMMIT;", update(2), update(1))],
    );
    assert_needs(&backwards, "postgresql", NO_DEADLOCK, ["heap=ascending", "heap=inserted"], "in key order");

    let ordered = "BEGIN; SELECT * FROM t ORDER BY id FOR UPDATE; UPDATE t SET v = v + 1; COMMIT;";
    assert_eq!(answer(&file(TABLE, &[ordered, &transfer]), "engine=postgresql").verdict(), Verdict::Verified);
}

#[test]
fn sessions_may_share_a_second_with_the_last_write() {
    let source = |kind: &str, now: &str| {
        let setup = format!(
            "CREATE TABLE doc (id INT PRIMARY KEY, saved {kind}); INSERT INTO doc VALUES (1, {now}); \
            CREATE TABLE win (who INT PRIMARY KEY, n INT);"
        );
        let save = |who| {
            format!(
                "UPDATE doc SET saved = {now} WHERE id = 1 AND saved = @seen; INSERT INTO win VALUES ({who}, ROW_COUNT());"
            )
        };
        file(&format!("{setup} SELECT saved INTO @seen FROM doc;"), &[&save(1), &save(2)])
            + "-- assert one-wins\nSELECT SUM(n) = 1 FROM win;"
    };
    let choices = ["clock=same-second", "clock=next-second"];
    assert_needs(&source("DATETIME", "NOW()"), "mysql", "one-wins", choices, "the same second");
    let exact = answer(&source("DATETIME(6)", "NOW(6)"), "engine=mysql");
    assert_eq!(finding(&exact, "one-wins").verdict, Verdict::Verified);
}

#[test]
fn the_date_is_today_and_the_link_keeps_it() {
    let setup = "CREATE TABLE c (id INT PRIMARY KEY, used INT, ends DATE); \
        INSERT INTO c VALUES (1, 0, '2028-12-31'), (2, 0, '2028-12-31');";
    let redeem = |id| {
        format!(
            "BEGIN; SELECT count(*) FROM c WHERE used = 1 AND ends > CURRENT_DATE; UPDATE c SET used = 1 WHERE id = {id}; COMMIT;"
        )
    };
    let source = file(setup, &[&redeem(1), &redeem(2)]);

    let today = Options::default().dated(Date::of_unix_time(1_800_000_000));
    let found = answered(&source, &today.to_string()).unwrap();
    let run = finding(&found, SERIALIZABLE).counterexample.as_ref().unwrap();
    assert!(Options::default().of_run(&found, run).to_string().contains("date=2027-01-15"));
    assert_ne!(answered(&source, "date=2029-01-01").unwrap().verdict(), Verdict::Violated);
}

#[test]
fn no_fix_and_no_level_passes_where_a_variant_fails() {
    // At read committed there is no gap lock, but the rollback of one insert still deadlocks the other two.
    let source = file(SEATS, &[format!("BEGIN; {BOOK} COMMIT;").as_str(); 3]);
    let found = answered(&source, "property=no-deadlock").unwrap();
    let committed = answer(&source, "property=no-deadlock&isolation=read-committed&rollback=none&copies=1");
    assert_eq!(committed.findings[0].verdict, Verdict::Verified);

    assert!(found.findings[0].other_levels.iter().all(|level| level.verdict == Verdict::Violated));
    assert!(found.findings[0].advice.iter().all(|advice| advice.isolation.is_none()));
}

#[test]
fn a_choice_that_does_not_fit_is_an_error() {
    let source = file(TABLE, &[&update(1), &update(2)]);
    for query in ["copies=2", "rollback=a1", "rollback=h256"] {
        assert!(Options::parse(query).is_err() || answered(&source, query).is_err(), "{query}");
    }
}

#[test]
fn serial_is_mysql_too() {
    let setup = "CREATE TABLE seat (id SERIAL PRIMARY KEY, no INT UNIQUE); INSERT INTO seat (no) VALUES (10), (20);";
    let book = |no| format!("BEGIN; DELETE FROM seat WHERE no = {no}; INSERT INTO seat (no) VALUES ({no}); COMMIT;");
    let gap = answered(&file(setup, &[&book(13), &book(17)]), "").unwrap();
    assert_eq!((gap.engine, gap.verdict()), (Engine::InnoDb, Verdict::Violated));

    let safe = answered(&file(setup, &["INSERT INTO seat (no) VALUES (1);", "SELECT no FROM seat;"]), "").unwrap();
    assert_eq!((safe.engine, safe.verdict()), (Engine::Postgres, Verdict::Verified));
    assert!(safe.other_engine.is_some());
}

#[test]
fn a_printed_level_is_the_default() {
    use Isolation::*;
    let mysql = "mysql> SELECT @@transaction_isolation;\n+---+\n| @@transaction_isolation |\n+---+\n| READ-COMMITTED |\n+---+\n";
    let both = "SELECT @@tx_isolation, @@global.tx_isolation;\n| @@tx_isolation | @@global.tx_isolation |\n| SERIALIZABLE | READ-COMMITTED |\n";
    let shown = "SHOW VARIABLES LIKE '%isolation';\n| Variable_name | Value |\n| tx_isolation | READ-UNCOMMITTED |\n";
    let psql = "db=# SHOW transaction_isolation;\n transaction_isolation\n-----------------------\n repeatable read\n(1 row)\n\n";
    let set = "SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE;\n";

    for (before, inside, level) in [
        (mysql, "", ReadCommitted),
        ("", mysql, ReadCommitted),
        (both, "", Serializable),
        (shown, "", ReadUncommitted),
        (psql, "", RepeatableRead),
        (&format!("{mysql}{set}"), "", Serializable),
        // That is the level of one session only.
        ("", &format!("{set}{mysql}"), RepeatableRead),
    ] {
        let source = file(&format!("{before}{TABLE}"), &[&format!("{inside}{}", update(1)), &update(2)]);
        assert_eq!(answer(&source, "").isolation, level, "{source}");
    }

    let read = "BEGIN; SELECT v FROM t WHERE id = 1; SELECT v FROM t WHERE id = 1; COMMIT;";
    let repeatable = mysql.replace("READ-COMMITTED", "REPEATABLE-READ");
    let own = file(TABLE, &[&format!("{repeatable}{}", update(1)), &format!("{mysql}{read}")]);
    assert_eq!(finding(&answer(&own, ""), SERIALIZABLE).verdict, Verdict::Violated);

    let vertical = "SELECT @@transaction_isolation\\G\n*************************** 1. row ***************************\n\
        @@transaction_isolation: READ-COMMITTED\n1 row in set (0.00 sec)\n\n";
    let unread = answered(&file(&format!("{vertical}{TABLE}"), &[&update(1), read]), "").unwrap();
    assert!(unread.findings.iter().all(|it| it.has_warning()));
}

#[test]
fn a_proposal_keeps_the_printed_level_and_the_suggested_transactions() {
    let source = format!(
        "SELECT @@tx_isolation;\n| @@tx_isolation |\n| READ-COMMITTED |\n{TABLE}\nThis is what we ran.\n\
        T1> {}\nT2> {}\nT1> {}\nT2> {}",
        update(1),
        update(2),
        update(2),
        update(1)
    );
    let exact = answered(&source, "").unwrap().proposal.unwrap().sql();
    let adopted = answer(&exact, "engine=mysql");
    assert_eq!((adopted.isolation, adopted.findings[0].verdict), (Isolation::ReadCommitted, Verdict::Violated));
}
