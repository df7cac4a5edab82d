//! A log is read line by line: no statement is dropped, and none goes to another connection.

use super::answered;
use faultline_sql::Verdict;

const SETUP: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT);\nINSERT INTO t VALUES (1, 0), (2, 0), (3, 0);\n";

/// `{t}` stands for the thread.
const PREFIXES: [&str; 5] = [
    "2030-01-01 [{t}] ",
    "12:00:00.000 [{t}] DEBUG c.e.Mapper - ",
    "[2030-01-01 12:00:00] [DEBUG] [{t}] ",
    "2030-01-01T12:00:00.000Z DEBUG 7 --- [shop] [{t}] c.e.Mapper : ",
    "2030-01-01 12:00:00.000 DEBUG [shop,4f1,9c{n}] 7 --- [{t}] c.e.Mapper : ",
];
const THREADS: [&str; 7] = [
    "exec-2",
    "main",
    "ntainer#0-0-C-1",
    "ForkJoinPool.commonPool-worker",
    "DubboServerHandler-10.0.0.1:20880",
    "订单线程",
    "Test worker",
];

fn verdict(text: &str) -> (usize, Verdict) {
    let answer = answered(text, "engine=mysql").unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]));
    (answer.sessions.len(), answer.findings[0].verdict)
}

fn error(text: &str) -> (u32, String) {
    let Err(errors) = answered(text, "engine=mysql") else { panic!("it was answered:\n{text}") };
    (errors[0].line.unwrap_or(0), errors[0].message.to_string())
}

fn log(prefix: &str, lines: &[(&str, String)]) -> String {
    let mut text = SETUP.to_owned();
    for (index, (thread, message)) in lines.iter().enumerate() {
        text += &format!("{}{message}\n", prefix.replace("{t}", thread).replace("{n}", &index.to_string()));
    }
    text
}

/// Messages, of which a number stands for the update of that row.
fn thread<'a>(name: &'a str, messages: &[&str]) -> Vec<(&'a str, String)> {
    let line = |message: &&str| match message.parse::<u8>() {
        Ok(id) => (name, format!("==>  Preparing: UPDATE t SET v = 1 WHERE id = {id}")),
        Err(_) => (name, (*message).to_owned()),
    };
    messages.iter().map(line).collect()
}

const BEGIN: &str = "Creating new transaction with name [pay]: PROPAGATION_REQUIRED,ISOLATION_DEFAULT";
const COMMIT: &str = "Committing JDBC transaction";

#[test]
fn no_name_of_a_thread_changes_the_verdict() {
    for prefix in PREFIXES {
        for name in THREADS {
            for (rows, expected) in [(["2", "1"], Verdict::Violated), (["1", "2"], Verdict::Verified)] {
                let lines = [
                    thread("exec-3", &["3"]),
                    thread("exec-1", &[BEGIN, "1", "2", COMMIT]),
                    thread(name, &[BEGIN, rows[0], rows[1], COMMIT]),
                ];
                assert_eq!(verdict(&log(prefix, &lines.concat())), (3, expected), "{prefix} {name}");
            }
        }
    }
}

#[test]
fn no_name_of_a_table_or_a_column_changes_the_verdict() {
    for name in ["v", "begin_time", "autocommit_off", "restart_transactions", "`begin`", "beginner"] {
        for (table, column) in [("t", name), (name, "v")] {
            let update = |id| format!("UPDATE {table} SET {column} = 0 WHERE id = {id};");
            let text = format!(
                "-- Begin with two rows.\nCREATE TABLE {table} (\n  id INT PRIMARY KEY,\n  {column} INT\n);\n\
                 INSERT INTO {table} VALUES (1, 1), (2, 2);\n| T1 | T2 |\n| {0} | {1} |\n| {1} | {0} |\n",
                update(1),
                update(2)
            );
            assert_eq!(verdict(&text), (2, Verdict::Violated), "{text}");
        }
    }
}

#[test]
fn a_statement_that_is_refused_when_typed_is_refused_in_a_log() {
    let prefixes = [
        "2030-01-01 12:00:00.000 UTC [7] LOG:  statement: ",
        "2030-01-01 12:00:00.000 UTC [7] LOG:  execute S_1: ",
        "2030-01-01 12:00:00.000 UTC [7] LOG:  duration: 0.1 ms  statement: ",
        "2030-01-01 12:00:00,000 INFO sqlalchemy.engine.Engine ",
        "2030-01-01 [main] ==>  Preparing: ",
        "Hibernate: ",
        "query: ",
        "prisma:query ",
        "  T Update (0.1ms)  ",
    ];
    let refused = [
        "LOCK TABLE t IN SHARE MODE",
        "CALL pay(1)",
        "TRUNCATE t",
        "/* pay */ LOCK TABLE t IN SHARE MODE",
        "UPDTAE t SET v = 1",
    ];
    for sql in refused {
        let text =
            |prefix| format!("{SETUP}-- session A\n{prefix}BEGIN;\n{prefix}{sql};\n-- session B\nSELECT * FROM t;\n");
        let typed = error(&text(""));
        assert_eq!(typed.0, 5, "{sql}");
        for prefix in prefixes {
            assert_eq!(error(&text(prefix)), typed, "{prefix}{sql}");
        }
    }
}

#[test]
fn a_transaction_ends_where_its_library_ends_it() {
    let join = "Registering transaction synchronization for SqlSession";
    let committing = "Transaction synchronization committing SqlSession";
    let closing = "Transaction synchronization closing SqlSession";
    let flush = "Committing JPA transaction on EntityManager";
    for (messages, expected) in [
        (&[join, "2", committing, closing, join, "1", committing, closing][..], Verdict::Verified),
        (&[join, "2", closing, join, "1", closing], Verdict::Verified),
        (&[BEGIN, join, "2", "1", committing, closing, COMMIT], Verdict::Violated),
        (&[BEGIN, flush, "2", "1", "Closing JPA EntityManager"], Verdict::Violated),
        (&[BEGIN, flush, "2", "1"], Verdict::Violated),
        (&[BEGIN, flush, "2", BEGIN, flush, "1"], Verdict::Verified),
    ] {
        let lines = [thread("exec-1", &[BEGIN, "1", "2", COMMIT]), thread("main", messages)].concat();
        assert_eq!(verdict(&log(PREFIXES[0], &lines)), (2, expected), "{messages:?}");
    }
}

#[test]
fn a_line_that_cannot_be_placed_is_an_error_on_that_line() {
    let start = log(PREFIXES[0], &[thread("exec-1", &[BEGIN, "1"]), thread("main", &["2"])].concat());
    for (line, cause) in [
        ("2030-01-01 [main] Suspending current transaction, creating new transaction", "not recognised"),
        ("2030-01-01 [main] Executing SQL update [UPDATE t SET v = 2]", "not recognised"),
        ("Hibernate: update t set v=2 where id=1", "names no thread"),
        ("UPDATE t SET v = 2 WHERE id = 1;", "names no thread"),
        ("2030-01-01 [main] Committing JDBC transaction", "beginning is not in the log"),
        ("2030-01-01 [exec-1] Creating new transaction", "before the log has ended"),
        ("2030-01-01 [exec-2] ==> Parameters: 1(Long)", "no statement before"),
        (
            "2030-01-01 [exec-2] Creating new transaction: PROPAGATION_REQUIRED,ISOLATION_SERIALIZABLE",
            "isolation level",
        ),
    ] {
        let (number, message) = error(&format!("{start}{line}\n"));
        assert!(number == 6 && message.contains(cause), "{line}: {number}: {message}");
    }
}

#[test]
fn a_comment_or_a_value_does_not_hide_a_statement() {
    let prefix = "2030-01-01 12:00:00.000 UTC [{t}-{n}] LOG:  statement: ";
    let transfer = |process, from, to| {
        let sql = format!("BEGIN; -- pay\n\tUPDATE t SET v = 1 -- debit\n\tWHERE id = {from};");
        vec![(process, sql), (process, format!("-- credit\n\tUPDATE t SET v = 1 WHERE id = {to}"))]
    };
    assert_eq!(verdict(&log(prefix, &[transfer("7", 1, 2), transfer("8", 2, 1)].concat())), (2, Verdict::Violated));
}

const ACCOUNTS: &str =
    "CREATE TABLE account (id INT PRIMARY KEY, owner VARCHAR(20), balance NUMERIC(10, 2), changed TIMESTAMP);
INSERT INTO account VALUES (1, 'Ann', 100, NULL), (2, 'Bob', 100, NULL);\n";
const PRISMA: &str = include_str!("recorded/prisma.log");

/// Each with a part of its first update, as it must be read.
#[test]
fn a_recorded_log_has_its_two_transactions_with_their_values_and_their_deadlock() {
    let prisma =
        PRISMA.replace("-- session A\n", "-- session A\nBEGIN;\n").replace("-- session B\n", "-- session B\nBEGIN;\n");
    for (log, update) in [
        (include_str!("recorded/hibernate.log"), "owner='O''Neil, 1', balance=51.25 where id=1"),
        (
            include_str!("recorded/mybatis.log"),
            "owner = 'O''Neil, 1', balance = 61.25, changed = '2030-01-02 03:05:00.0' WHERE id = 1",
        ),
        (include_str!("recorded/postgresql.log"), "owner='O''Neil, 1', balance='51.25' where id='1'"),
        (&prisma, "\"balance\" = '41', \"owner\" = 'O''Neil, A' WHERE"),
        (
            include_str!("recorded/rails.log"),
            "\"owner\" = 'O''Neil, AA', \"balance\" = '21.5' WHERE \"account\".\"id\" = 1",
        ),
        (
            include_str!("recorded/sqlalchemy.log"),
            "owner='O''Neil, A', balance=10.50, changed='2030-01-02 03:05:00' WHERE account.id = 1",
        ),
        (include_str!("recorded/typeorm.log"), "\"balance\" = 31, \"owner\" = 'O''Neil, A' WHERE \"id\" = 1"),
    ] {
        let answer =
            answered(&format!("{ACCOUNTS}{log}"), "engine=postgresql").unwrap_or_else(|it| panic!("{}\n{log}", it[0]));
        assert_eq!((answer.sessions.len(), answer.findings[0].verdict), (2, Verdict::Violated), "{log}");

        let read: Vec<String> = answer.reading.iter().map(|note| note.text.en.to_string()).collect();
        for (verb, count) in [(": select", 4), (": update", 4), (": commit", 2)] {
            assert_eq!(read.iter().filter(|it| it.to_lowercase().contains(verb)).count(), count, "{verb}: {read:#?}");
        }
        assert!(read.iter().any(|it| it.contains(update)), "{update}: {read:#?}");
    }
}

#[test]
fn a_commit_whose_begin_was_not_logged_is_an_error() {
    let errors = answered(&format!("{ACCOUNTS}{PRISMA}"), "engine=postgresql").unwrap_err();
    assert!(errors[0].line == Some(16) && errors[0].message.en.contains("BEGIN is not in the log"), "{}", errors[0]);
}

#[test]
fn the_answer_says_which_session_each_line_went_to_and_which_were_skipped() {
    let lines = [thread("exec-1", &["1", "<==    Updates: 1", "<==    Total: 1"]), thread("main", &["2"])].concat();
    let answer = answered(&log(PREFIXES[0], &lines), "engine=mysql").unwrap();
    let read: Vec<(Option<u32>, &str)> = answer.reading.iter().map(|note| (note.line, &*note.text.en)).collect();
    assert_eq!(
        read,
        [
            (Some(3), "session exec-1: UPDATE t SET v = 1 WHERE id = 1"),
            (Some(6), "session main: UPDATE t SET v = 1 WHERE id = 2"),
            (None, "Skipped, without an effect on the database: lines 4–5."),
        ]
    );
}

#[test]
fn the_log_of_postgresql_is_checked_as_postgresql() {
    let schema = "CREATE TABLE t (id INT PRIMARY KEY, v INT);\nINSERT INTO t VALUES (1, 0);\n";
    let line = "2030-01-01 12:00:00.000 UTC [11] LOG:  statement: UPDATE t SET v = 1 WHERE id = 1\n";
    let answer = answered(&format!("{schema}{line}{}", line.replace("[11]", "[12]")), "").unwrap();
    assert_eq!(answer.engine, faultline_database::Engine::Postgres);
}
