//! Deadlock logs. Those in `logs/` are from MySQL 5.7.20, MySQL 8.4 and PostgreSQL 18, each with the schema in its name.

use crate::answered;
use faultline_sql::{Answer, Verdict};
use std::fs;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/verdicts/logs");

fn read(file: &str) -> String {
    fs::read_to_string(format!("{FOLDER}/{file}")).unwrap()
}

fn files(extension: &str) -> Vec<String> {
    let names = fs::read_dir(FOLDER).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    names.filter(|name| name.ends_with(extension)).collect()
}

fn schema(log: &str) -> String {
    read(&files(".sql").into_iter().find(|schema| log.contains(schema.trim_end_matches(".sql"))).unwrap())
}

fn cycle(answer: &Answer) -> Vec<String> {
    answer.findings[0].cycle.iter().map(|wait| wait.sentence().en.into_owned()).collect()
}

fn reproduction(answer: &Answer) -> &str {
    &answer.reproduction.as_ref().unwrap().text.en
}

#[test]
fn a_log_alone_gives_its_cycle_and_its_victim() {
    for file in files(".log") {
        let answer = answered(&read(&file), "").unwrap();
        let waits = &answer.findings[0].cycle;
        // MySQL 5.7 prints two transactions of any cycle.
        let length = if file.contains("three") && !file.contains("5.7") { 3 } else { 2 };

        assert_eq!((answer.verdict(), waits.len()), (Verdict::Violated, length), "{file}");
        assert!(waits.iter().filter(|wait| wait.is_victim).count() <= 1, "{file}");
        assert!(reproduction(&answer).starts_with("Not reproduced: there is no schema."), "{file}");
    }
}

#[test]
fn with_its_schema_a_log_is_reproduced_and_so_is_its_draft() {
    let incomplete = ["postgresql-lock-order-client.log", "postgresql-lock-order-tables.log"];
    for file in files(".log").into_iter().filter(|file| !incomplete.contains(&file.as_str())) {
        // The schema is below one version's logs, and the draft is in Chinese for those.
        let is_older = file.contains("5.7");
        let source = if is_older { read(&file) + &schema(&file) } else { schema(&file) + &read(&file) };
        let answer = answered(&source, "").unwrap();
        assert!(!answer.is_only_logged(), "{file}: {}", reproduction(&answer));

        let draft = answer.reproduction.unwrap().draft.unwrap();
        let edited = answered(&format!("{source}\n{}", if is_older { draft.zh } else { draft.en }), "").unwrap();
        assert!(reproduction(&edited).starts_with("Reproduced: in the model, your sessions"), "{file}");
    }
}

#[test]
fn a_log_gives_the_locks_and_their_cause() {
    let answer = answered(&read("mysql-8.4-gap.log"), "").unwrap();
    let wait = "waits to insert into the gap before (20, 2) in orders.idx_no";
    assert_eq!(cycle(&answer)[0], format!("T1 {wait}, where T2 holds an exclusive gap lock."));
    assert_eq!(cycle(&answer)[1], format!("T2 {wait}, where T1 holds an exclusive gap lock; T2 is rolled back."));

    for (files, cause) in [
        (&["mysql-5.7-gap.log"][..], "a gap lock"),
        (&["mysql-8.4-lock-order-three.log"], "the lock order"),
        (&["mysql-8.4-foreign-key.log"], "a lock upgrade"),
        (&["mysql-8.4-foreign-key.log", "foreign-key.sql"], "the foreign key book_ibfk_1"),
        (&["postgresql-unique-key.log"], "a unique key"),
    ] {
        let answer = answered(&String::from_iter(files.iter().map(|file| read(file))), "").unwrap();
        assert!(answer.findings[0].cause.as_ref().unwrap().en.contains(cause), "{files:?}");
    }
}

#[test]
fn an_earlier_statement_gets_a_marked_stand_in() {
    let answer = answered(&(read("lock-order.sql") + &read("mysql-8.4-lock-order.log")), "").unwrap();
    let draft = answer.reproduction.unwrap().draft.unwrap().en;
    for id in [1, 2] {
        assert!(draft.contains(&format!("SELECT 1 FROM account WHERE id = {id} FOR UPDATE; -- stand-in")), "{draft}");
    }
}

#[test]
fn sessions_that_lack_the_cycle_are_not_reproduced_and_never_verified() {
    let sessions = "INSERT INTO account VALUES (1, 0), (2, 0);\n\
                    -- session A\nUPDATE account SET balance = 1 WHERE id = 1;\n\
                    -- session B\nUPDATE account SET balance = 1 WHERE id = 2;\n";
    for file in ["mysql-8.4-lock-order.log", "mysql-5.7-lock-order.log", "postgresql-lock-order.log"] {
        let answer = answered(&(read(file) + &schema(file) + sessions), "").unwrap();
        assert_eq!(answer.verdict(), Verdict::Violated);
        assert!(reproduction(&answer).starts_with("Not reproduced: the search did not find this cycle."), "{file}");
    }
}

#[test]
fn what_is_missing_is_named() {
    for (file, schema, cause) in [
        ("postgresql-lock-order-client.log", "lock-order.sql", "the log lacks a statement"),
        ("postgresql-lock-order-tables.log", "lock-order.sql", "the model cannot run this SQL"),
        ("mysql-8.4-gap.log", "lock-order.sql", "orders"),
    ] {
        let answer = answered(&(read(schema) + &read(file)), "").unwrap();
        assert!(answer.is_only_logged() && reproduction(&answer).contains(cause), "{}", reproduction(&answer));
    }
}

#[test]
fn the_status_and_the_error_log_read_like_the_section_alone() {
    for version in ["5.7", "8.4"] {
        let of = |suffix| cycle(&answered(&read(&format!("mysql-{version}-gap{suffix}.log")), "").unwrap());
        assert_eq!(of("-status"), of(""));
        assert_eq!(of("-errors").len(), 2);
    }
}

#[test]
fn a_log_reads_the_same_however_it_was_saved() {
    for file in files(".log") {
        let log = read(&file);
        let expected = cycle(&answered(&log, "").unwrap());
        let [indented, composed] =
            ["    ", "db-1  | "].map(|prefix| log.lines().map(|line| format!("{prefix}{line}\n")).collect());
        for saved in
            [log.replace('\n', "\r\n"), format!("\u{feff}{log}"), format!("```\n{log}```\n"), indented, composed]
        {
            assert_eq!(cycle(&answered(&saved, "").unwrap()), expected, "{file}");
        }
    }
}

#[test]
fn a_log_that_is_cut_off_is_a_deadlock_or_a_message() {
    for file in files(".log") {
        let log = read(&file);
        let first = ["*** (1) TRANSACTION:", "TRANSACTION 1", "deadlock detected"].iter().find_map(|it| log.find(it));
        for end in (first.unwrap() + 25..log.len()).step_by(37).filter(|end| log.is_char_boundary(*end)) {
            match answered(&log[..end], "") {
                Ok(answer) => assert_eq!(answer.verdict(), Verdict::Violated, "{file} to {end}"),
                Err(errors) => assert!(errors[0].message.en.contains("log"), "{file} to {end}: {}", errors[0]),
            }
        }
    }
}
