//! Deadlock logs. Those in `logs/` are from MySQL 5.7.20 and 8.4, MariaDB 10.11, and PostgreSQL 15 and 18, each with the
//! schema in its name.

use super::answered;
use faultline_sql::log::Sessions;
use faultline_sql::{Answer, SOURCE_BYTES_MAX, TEXT_BYTES_MAX, Verdict};
use std::fs;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/sql/logs");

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

fn sessions(answer: &Answer) -> Option<Sessions> {
    Some(answer.reproduction.as_ref()?.separate()?.1)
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
        assert!(answer.is_only_logged() && answer.origin.is_some(), "{file}");
        assert!(!answer.scope.en.contains("could not be read"), "{file}: {}", answer.scope);
    }
}

#[test]
fn with_its_schema_a_log_is_reproduced_and_so_is_its_draft() {
    let incomplete = ["postgresql-lock-order-client.log", "postgresql-lock-order-tables.log"];
    for file in files(".log") {
        if incomplete.contains(&file.as_str()) || file.contains("index-merge") {
            continue;
        }

        // The schema is below one version's logs, and the draft is in Chinese for those.
        let is_older = file.contains("5.7");
        let source = if is_older { read(&file) + &schema(&file) } else { schema(&file) + &read(&file) };
        let answer = answered(&source, "").unwrap();
        assert!(!answer.is_only_logged(), "{file}: {}", reproduction(&answer));

        let draft = answer.reproduction.unwrap().draft.unwrap();
        let edited = answered(&format!("{source}\n{}", if is_older { draft.zh } else { draft.en }), "").unwrap();
        let edited = edited.reproduction.unwrap();
        assert!(edited.is_reproduced() && edited.draft.is_none(), "{file}: {}", edited.text);
    }
}

#[test]
fn a_status_in_any_format_of_the_client_is_reproduced_with_the_schema_on_either_side() {
    let vertical = read("mysql-8.4-gap-status.log");
    let (_, status) = vertical.split_once("Status: ").unwrap();
    let escaped = status.replace('\n', "\\n");
    let border = "+--------+------+--------+";
    let formats = [
        ("--batch", format!("Type\tName\tStatus\nInnoDB\t\t{escaped}\n")),
        ("--skip-column-names", format!("InnoDB\t\t{escaped}\n")),
        ("--raw", format!("Type\tName\tStatus\nInnoDB\t\t{status}\n")),
        ("--raw --skip-column-names", format!("InnoDB\t\t{status}\n")),
        (
            "--table",
            format!("{border}\n| Type   | Name | Status |\n{border}\n| InnoDB |      | {status} |\n{border}\n"),
        ),
    ];

    let schema = read("gap.sql");
    for (format, log) in formats {
        for source in [format!("{schema}{log}"), format!("{log}{schema}")] {
            let answer = answered(&source, "").unwrap();
            assert!(!answer.is_only_logged(), "{format}: {}", reproduction(&answer));
        }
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
        (&["postgresql-unique-key.log"], "a unique key in tag_name_key"),
        (&["postgresql-unique-key-chinese.log"], "a unique key in tag_name_key"),
        (&["postgresql-foreign-key-check.log"], "a foreign key's check"),
        (&["postgresql-uuid-chinese.log"], "the lock order"),
        (&["postgresql-lock-order-tables.log"], "a lock on a whole table"),
        (&["mysql-5.7-lock-order.log"], "the lock order"),
        (&["mariadb-10.11-foreign-key.log"], "a lock upgrade"),
        (&["mariadb-10.11-gap-errors.log"], "a gap lock"),
        (&["mysql-8.4-index-merge.log"], "an index merge"),
    ] {
        let answer = answered(&String::from_iter(files.iter().map(|file| read(file))), "").unwrap();
        assert!(answer.findings[0].cause.as_ref().unwrap().en.contains(cause), "{files:?}");
        assert!(answer.findings[0].advice[0].text.en.starts_with("Not confirmed"), "{files:?}");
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
fn an_appended_draft_confirms_nothing_until_its_stand_ins_are_replaced() {
    let text = read("lock-order.sql") + &read("mysql-8.4-lock-order.log");
    let draft = answered(&text, "").unwrap().reproduction.unwrap().draft.unwrap().en;

    let guessed = answered(&format!("{text}\n{draft}"), "").unwrap();
    assert!(reproduction(&guessed).contains("with guesses"), "{}", reproduction(&guessed));
    assert!(guessed.findings[0].advice[0].text.en.starts_with("Not confirmed"));
    let steps = &guessed.run(&guessed.findings[0]).steps;
    assert_eq!(steps.iter().filter(|step| step.sql.ends_with("-- stand-in")).count(), 2);

    let replaced = answered(&format!("{text}\n{}", draft.replace("-- stand-in", "--")), "").unwrap();
    assert!(reproduction(&replaced).ends_with("on the records that the log shows."), "{}", reproduction(&replaced));
    assert!(!replaced.findings[0].advice[0].text.en.starts_with("Not confirmed"));
}

#[test]
fn a_log_without_its_dumps_has_a_cause_but_no_keys() {
    let whole = read("mysql-8.4-lock-order.log");
    let log = String::from_iter(whole.lines().filter(|line| !line.contains("; hex ")).map(|line| format!("{line}\n")));
    let answer = answered(&log, "").unwrap();
    assert!(answer.findings[0].cause.as_ref().unwrap().en.contains("the lock order"));
    assert!(answer.notes.is_empty());

    let schema = read("lock-order.sql");
    let draft = answered(&format!("{schema}{whole}"), "").unwrap().reproduction.unwrap().draft.unwrap().en;
    let answer = answered(&format!("{schema}{log}\n{}", draft.replace("-- stand-in", "--")), "").unwrap();
    assert!(reproduction(&answer).ends_with("so none was compared."), "{}", reproduction(&answer));
}

#[test]
fn sessions_that_lack_the_cycle_are_not_reproduced_and_never_verified() {
    let sessions = "INSERT INTO account VALUES (1, 0), (2, 0);\n\
                    -- session A\nUPDATE account SET balance = 1 WHERE id = 1;\n\
                    -- session B\nUPDATE account SET balance = 1 WHERE id = 2;\n";
    for file in ["mysql-8.4-lock-order.log", "mysql-5.7-lock-order.log", "postgresql-lock-order.log"] {
        let answer = answered(&(read(file) + &schema(file) + sessions), "").unwrap();
        assert_eq!((answer.verdict(), self::sessions(&answer)), (Verdict::NotChecked, Some(Sessions::Undecided)));
        assert!(reproduction(&answer).starts_with("Not reproduced: the search did not find this cycle."), "{file}");
    }
}

#[test]
fn what_is_missing_is_named() {
    for (file, schema, cause) in [
        ("postgresql-lock-order-client.log", "lock-order.sql", "a statement was not read"),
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
        let mut forms = vec![
            log.replace('\n', "\r\n"),
            format!("\u{feff}{log}"),
            format!("It says:\n```\n{log}```\nWhy?"),
            format!("“{}”", log.trim_end()),
        ];
        for prefix in ["    ", "db-1  | ", "> ", "Jan  4 10:00:00 db1 mysqld[812]: "] {
            forms.push(log.lines().map(|line| format!("{prefix}{line}\n")).collect());
        }
        if log.starts_with("---") {
            forms.push(log.replace('\n', " "));
            forms.push(log.replace('\n', "\\n"));
            forms.push(log.replace(" of table ", " of\ntable ").replace(" waiting\n", "\nwaiting\n"));
            forms.push(log.lines().zip(1..).map(|(line, number)| format!("{number} {line}\n")).collect());
        }

        for saved in forms {
            assert_eq!(cycle(&answered(&saved, "").unwrap()), expected, "{file}:\n{saved}");
        }
    }
}

#[test]
fn a_log_that_is_cut_off_is_a_deadlock_or_a_message() {
    for file in files(".log") {
        let log = read(&file);
        let starts = ["*** (1) TRANSACTION:", "TRANSACTION 1", "blocked by process", "阻塞"];
        let first = starts.iter().find_map(|start| log.find(start));
        for end in (first.unwrap() + 25..log.len()).step_by(37).filter(|end| log.is_char_boundary(*end)) {
            match answered(&log[..end], "") {
                Ok(answer) => assert_eq!(answer.verdict(), Verdict::Violated, "{file} to {end}"),
                Err(errors) => assert!(errors[0].message.en.contains("log"), "{file} to {end}: {}", errors[0]),
            }
        }
    }
}

fn statements(answer: &Answer) -> Vec<&str> {
    answer.example.steps.iter().map(|step| step.sql.as_str()).collect()
}

#[test]
fn the_keys_of_applications_are_read_without_a_schema() {
    for server in ["mysql-8.4", "mariadb-10.11"] {
        for (schema, key) in [
            ("uuid", "'c47d19e0-88b2-4a35-b1c6-0f93a7e25d68'"),
            ("snowflake", "1876543210987654399"),
            ("text", "'首页'"),
            ("composite", "(7, 'WAREHOUSE-EAST-2024-BLUE-XL-000042')"),
        ] {
            let waits = cycle(&answered(&read(&format!("{server}-{schema}.log")), "").unwrap());
            assert!(waits.iter().any(|wait| wait.contains(&format!("on record {key} in"))), "{waits:?}");
            assert!(waits.iter().all(|wait| wait.contains("holds an exclusive record lock")), "{waits:?}");
        }
    }
}

#[test]
fn what_was_not_read_is_not_stated() {
    let log = read("mysql-8.4-composite.log");
    let first_wait = |log: &str| cycle(&answered(log, "").unwrap()).remove(0);

    let without_literal = log.replace("'WAREHOUSE-EAST-2024-BLUE-XL-000042'", "?");
    assert!(first_wait(&without_literal).contains("(7, 'WAREHOUSE-EAST-2024-BLUE-XL-00'…)"));

    let redacted = log.replace("hex 8000000000000007", "hex xxxx");
    assert!(first_wait(&redacted).contains("(?, 'WAREHOUSE"), "{}", first_wait(&redacted));

    let aurora = log.replace(": len ", ": len=").replace("; hex ", "; bufptr=0x2b0000001000; hex= ");
    assert_eq!(first_wait(&aurora), first_wait(&log));

    let (before, after) = log.split_once("*** (2) HOLDS").unwrap();
    let abridged = format!("{before}[…]\n\n{}", &after[after.find("*** (2) WAITING").unwrap()..]);
    assert!(first_wait(&abridged).ends_with("no lock of T2 was read there."), "{}", first_wait(&abridged));
}

#[test]
fn the_victim_may_be_named_by_its_id() {
    let log = read("mysql-8.4-uuid.log");
    let answer = answered(&log, "").unwrap();
    let id = answer.origin.as_ref().unwrap().en.rsplit(' ').next().unwrap();
    let by_id = log.replace("ROLL BACK TRANSACTION (2)", &format!("ROLL BACK TRANSACTION {id}"));
    assert_ne!(by_id, log);
    assert_eq!(cycle(&answered(&by_id, "").unwrap()), cycle(&answer));
}

#[test]
fn postgresql_statements_are_whole_in_every_format() {
    for file in ["quoted", "quoted-csv", "chinese"] {
        let answer = answered(&read(&format!("postgresql-unique-key-{file}.log")), "").unwrap();
        let insert = r#"INSERT INTO "tag" ("id","name") VALUES"#;
        assert_eq!(statements(&answer), [format!("{insert} (3,'blue')"), format!("{insert} (4,'red')")], "{file}");
    }

    let log = read("postgresql-text.log");
    let expected = answered(&log, "").unwrap();
    for saved in [read("postgresql-text-json.log"), read("postgresql-text-csv.log"), log.replace(": UPD", ":\n\t  UPD")]
    {
        let answer = answered(&saved, "").unwrap();
        assert_eq!((statements(&answer), &answer.origin), (statements(&expected), &expected.origin), "{saved}");
    }
}

#[test]
fn a_process_that_is_only_ahead_in_the_queue_holds_no_row() {
    let answer = answered(&read("postgresql-lock-order-three-queued.log"), "").unwrap();
    assert!(cycle(&answer)[2].ends_with("queues behind P26338 for the row at ctid (0,1)."), "{:?}", cycle(&answer));
}

#[test]
fn an_index_merge_gets_a_composite_index_and_no_reproduction() {
    let answer = answered(&(read("index-merge.sql") + &read("mysql-8.4-index-merge-status.log")), "").unwrap();
    assert_eq!(reproduction(&answer), "Not reproduced: the model has no index merge.");
    assert_eq!(answer.findings[0].advice[0].sql, ["ALTER TABLE `visit` ADD INDEX (`page`, `site`);"]);
    // The status also has a foreign key's error, with a transaction of its own.
    assert!(answer.notes.iter().all(|note| !note.text.en.contains("deadlocks")));
}

#[test]
fn a_draft_keeps_the_logged_values() {
    let log = read("mysql-8.4-snowflake.log").replace("WHERE id", "WHERE total = 40 AND id");
    let draft = answered(&(read("snowflake.sql") + &log), "").unwrap().reproduction.unwrap().draft.unwrap().en;
    assert!(draft.contains("VALUES (1876543210987654321, 1);"), "{draft}");
}

#[test]
fn a_deadlock_on_other_records_is_no_reproduction() {
    let sessions = "INSERT INTO wallet VALUES (1, 0), (2, 0);\n\
        -- session A\nBEGIN; DELETE FROM wallet WHERE id = 1; DELETE FROM wallet WHERE id = 2;\n\
        -- session B\nBEGIN; DELETE FROM wallet WHERE id = 2; DELETE FROM wallet WHERE id = 1;\n";
    let answer = answered(&(read("mysql-8.4-snowflake.log") + &read("snowflake.sql") + sessions), "").unwrap();
    assert_eq!(self::sessions(&answer), Some(Sessions::OtherDeadlock));
    assert!(reproduction(&answer).contains("but on other records"));
}

#[test]
fn a_long_log_is_read_and_shared_as_its_last_deadlock() {
    for (earlier, last) in [("mariadb-10.11-gap-errors", "mysql-8.4-uuid"), ("postgresql-text", "postgresql-uuid")] {
        let last = read(&format!("{last}.log"));
        let log = read(&format!("{earlier}.log")).repeat(300) + &last + &read("uuid.sql");
        assert!(log.len() > SOURCE_BYTES_MAX);

        let answer = answered(&log, "").unwrap();
        assert_eq!(cycle(&answer), cycle(&answered(&last, "").unwrap()));
        let shared = answered(answer.excerpt.as_ref().unwrap(), "").unwrap();
        assert_eq!((cycle(&shared), &shared.origin), (cycle(&answer), &answer.origin));
        assert!(!answer.is_only_logged() && !shared.is_only_logged());
    }

    let error = answered(&"x".repeat(TEXT_BYTES_MAX + 1), "").unwrap_err().remove(0);
    assert!(error.message.en.starts_with("The limit is 16 MB"), "{error}");
}

#[test]
fn a_text_that_only_mentions_a_deadlock_is_told_what_to_paste() {
    let status = read("mysql-8.4-index-merge-status.log");
    let (before, after) = status.split_once("LATEST DETECTED DEADLOCK").unwrap();
    let without_deadlock = format!("{before}{}", &after[after.find("TRANSACTIONS\n").unwrap()..]);

    for (text, advice) in [
        ("ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction", "SHOW ENGINE"),
        ("DETAIL:  Prozess 1 wartet auf ShareLock-Sperre auf Transaktion 7; blockiert von Prozess 2.", "lc_messages"),
        (&without_deadlock, "has no deadlock"),
    ] {
        let error = answered(text, "").unwrap_err().remove(0);
        assert!(error.message.en.contains(advice), "{error}");
    }
}

fn cause(log: &str) -> String {
    answered(log, "").unwrap().findings[0].cause.as_ref().unwrap().en.to_string()
}

#[test]
fn inserts_behind_a_shared_gap_lock_are_blamed_on_the_duplicate_key_check() {
    assert!(cause(&read("mysql-8.4-duplicate-key.log")).contains("duplicate-key check"));
    assert!(!cause(&read("mysql-8.4-gap.log")).contains("duplicate-key check"));
}

#[test]
fn a_shared_lock_on_the_row_makes_a_cycle_through_two_indexes_an_upgrade() {
    let lock = |index, id, mode| {
        format!("RECORD LOCKS space id 2 page no 4 n bits 72 index {index} of table `d`.`t` trx id {id} {mode}")
    };
    let log = |held| {
        [
            "*** (1) TRANSACTION:\nUPDATE t SET v = 1 WHERE k = 8\n*** (1) HOLDS THE LOCK(S):",
            &lock("by_k", 1, "lock_mode X"),
            "*** (1) WAITING FOR THIS LOCK TO BE GRANTED:",
            &lock("PRIMARY", 1, "lock_mode X locks rec but not gap waiting"),
            "*** (2) TRANSACTION:\nUPDATE t SET v = 2 WHERE k = 8\n*** (2) HOLDS THE LOCK(S):",
            &lock("PRIMARY", 2, held),
            "*** (2) WAITING FOR THIS LOCK TO BE GRANTED:",
            &lock("by_k", 2, "lock_mode X waiting"),
            "*** WE ROLL BACK TRANSACTION (2)\n",
        ]
        .join("\n")
    };
    let upgrade = log("lock mode S locks rec but not gap");
    assert!(cause(&upgrade).contains("lock upgrade"));
    assert!(cause(&log("lock_mode X locks rec but not gap")).contains("two indexes"));

    let answer = answered(&upgrade, "").unwrap();
    assert_eq!(answer.run(&answer.findings[0]).steps[0].sql, "UPDATE t SET v = 1 WHERE k = 8");
    assert_eq!(answer.reading[0].text.en, format!("Read as the log: lines 1–{}.", upgrade.lines().count()));
}

/// The log of two updates in opposite orders, with these statements in the transactions of two sessions.
fn transfers(first: &str, second: &str) -> String {
    let setup = read("lock-order.sql") + "INSERT INTO account VALUES (1, 0), (2, 0);";
    let sessions = [first, second].map(|sql| format!("BEGIN; {sql} COMMIT;"));
    read("mysql-8.4-lock-order.log") + &super::file(&setup, &[&sessions[0], &sessions[1]])
}

#[test]
fn sessions_that_are_edited_to_avoid_the_logged_deadlock_pass() {
    let [one, two] = [1, 2].map(|id| format!("UPDATE account SET balance = balance + 1 WHERE id = {id};"));
    let forwards = format!("{one}{two}");
    let backwards = format!("{two}{one}");
    assert!(answered(&transfers(&forwards, &backwards), "").unwrap().reproduction.unwrap().is_reproduced());

    let lock = "SELECT 1 FROM account WHERE id IN (1, 2) FOR UPDATE;";
    let both = "UPDATE account SET balance = balance + 1 WHERE id IN (1, 2);";
    for (text, expected) in [
        (transfers(&forwards, &forwards), Sessions::Fixed),
        (transfers(&format!("{lock}{forwards}"), &format!("{lock}{backwards}")), Sessions::Fixed),
        (transfers(both, both), Sessions::NoDeadlock),
    ] {
        let answer = answered(&text, "").unwrap();
        assert_eq!((answer.verdict(), sessions(&answer)), (Verdict::Verified, Some(expected)), "{text}");
        let (logged, _) = answer.reproduction.as_ref().unwrap().separate().unwrap();
        assert!(logged.cycle.len() == 2 && logged.advice.is_empty());
    }

    let guessed = answered(&transfers(&forwards, &format!("{one} -- stand-in\n{two}")), "").unwrap();
    assert_eq!(sessions(&guessed), Some(Sessions::Undecided));
}

#[test]
fn sessions_that_the_model_cannot_tell_from_the_logged_ones_never_pass() {
    let update = |id| format!("UPDATE account SET balance = balance + 10 WHERE id = {id};");
    let log = read("mysql-8.4-lock-order.log");
    assert!(log.contains(update(1).trim_end_matches(';')));
    // The statements that took the locks are missing.
    let [first, second] = [1, 2].map(|id| format!("SELECT balance FROM account WHERE id = {id}; {}", update(id)));
    let answer = answered(&transfers(&first, &second), "").unwrap();
    assert_eq!((answer.verdict(), sessions(&answer)), (Verdict::NotChecked, Some(Sessions::Undecided)));

    let setup = read("index-merge.sql") + "INSERT INTO visit VALUES (1, 30, 7, 0), (2, 35, 7, 0);";
    let [first, second] =
        [30, 35].map(|page| format!("BEGIN; SELECT 1 FROM visit; DELETE FROM visit WHERE page = {page};"));
    let answer = answered(&(read("mysql-8.4-index-merge.log") + &super::file(&setup, &[&first, &second])), "").unwrap();
    assert!(answer.is_only_logged() && reproduction(&answer).contains("no index merge"));
}

#[test]
fn a_level_that_avoids_the_logged_deadlock_is_a_fix() {
    let text = read("gap.sql") + &read("mysql-8.4-gap.log");
    let draft = answered(&text, "").unwrap().reproduction.unwrap().draft.unwrap().en.replace("-- stand-in", "--");
    let text = format!("{text}\n{draft}");
    assert!(answered(&text, "").unwrap().reproduction.unwrap().is_reproduced());

    let answer = answered(&text, "isolation=read-committed").unwrap();
    assert_eq!((answer.findings[0].verdict, sessions(&answer)), (Verdict::Verified, Some(Sessions::Fixed)));
    assert!(reproduction(&answer).ends_with("which would occur at repeatable read."));
}

#[test]
fn a_guessed_reading_never_takes_the_answer_of_a_log_away() {
    let post = include_str!("witnesses/log-with-wrong-reading.sql");
    // A client's error has the cycle, but no statements.
    let (transcript, _) = post.split_once("\tProcess 12:").unwrap();
    let without_schema = &post[post.find("-- session").unwrap()..];
    let adopted = answered(without_schema, "").unwrap().proposal.unwrap().sql();

    for text in [post, transcript, without_schema, &adopted, &transcript.replace("taken = 1", "taken = f(1)")] {
        let answer = answered(text, "").unwrap();
        assert!(answer.headline().unwrap().sentence.en.starts_with("Yes: in this log"), "{text}");
        assert!(answer.is_only_logged() && reproduction(&answer).starts_with("Not reproduced"), "{text}");
    }
    assert!(answered(post, "").unwrap().proposal.is_some_and(|it| it.log.is_some()));
}

#[test]
fn a_schema_in_inline_code_is_read_on_either_side_of_a_log() {
    let answer = answered(include_str!("witnesses/inline-schema.sql"), "").unwrap();
    assert!(!reproduction(&answer).contains("schema"), "{}", reproduction(&answer));

    let log = read("mysql-8.4-gap.log");
    let sentence = format!("The table is `{}`, as usual.\n", read("gap.sql").trim_end().trim_end_matches(';'));
    for text in [format!("{sentence}{log}"), format!("{log}{sentence}")] {
        let answer = answered(&text, "").unwrap();
        assert!(!answer.is_only_logged(), "{}", reproduction(&answer));
    }
}

#[test]
fn a_wrapped_log_has_the_same_statements() {
    let answer = answered(include_str!("witnesses/wrapped-csv.log"), "").unwrap();
    assert_eq!(statements(&answer), ["update seats set taken = $1 where id = $2"; 2]);
    assert!(answer.origin.unwrap().en.contains("2026-03-01 10:00:00"));

    let csv = read("postgresql-text-csv.log");
    let text = read("postgresql-text.log");
    let expected = answered(&csv, "").unwrap();
    for saved in [
        csv.replace(",\"", ",\n\""),
        csv.replace("\",", "\"\n,"),
        csv.replace("ERROR,", "ERROR,\n"),
        csv[csv.find("\"deadlock detected").unwrap()..].to_owned(),
        csv.replace("blocked by ", "blocked by\n"),
        text.replace("waits for ", "waits for\n"),
        text[..text.find("'page:home'").unwrap()].to_owned() + "'page:home'\n",
    ] {
        let answer = answered(&format!("{saved}So the two block each other.\n"), "").unwrap();
        assert_eq!(statements(&answer), statements(&expected), "{saved}");
    }
}
