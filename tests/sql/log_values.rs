//! Logs whose statements, keys or causes are easily misread. Each file in `logs/with-schema/` ends with its schema, and
//! is a real server's unless its name says `written`.

use super::answered;
use faultline_sql::Answer;
use std::fs;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/sql/logs");

fn plain(name: &str) -> String {
    fs::read_to_string(format!("{FOLDER}/{name}.log")).unwrap()
}

fn read(name: &str) -> String {
    plain(&format!("with-schema/{name}"))
}

fn without_schema(text: &str) -> &str {
    text.split("CREATE TABLE").next().unwrap()
}

fn answer(text: &str) -> Answer {
    answered(text, "").unwrap()
}

fn waits(answer: &Answer) -> String {
    answer.findings[0].cycle.iter().map(|wait| wait.sentence().en.into_owned()).collect()
}

fn cause(text: &str) -> String {
    answer(without_schema(text)).findings[0].cause.as_ref().unwrap().en.to_string()
}

#[track_caller]
fn draft(text: &str) -> String {
    let reproduction = answer(text).reproduction.unwrap();
    assert!(reproduction.is_reproduced(), "{}", reproduction.text);
    reproduction.draft.unwrap().en.into_owned()
}

#[track_caller]
fn assert_unreproduced(text: &str, reason: &str) {
    let reproduction = answer(text).reproduction.unwrap();
    assert!(!reproduction.is_reproduced() && reproduction.text.en.contains(reason), "{}", reproduction.text);
}

#[test]
fn a_statement_that_innodb_has_cut_is_incomplete() {
    let log = read("mysql-8.4-cut");
    assert_unreproduced(&log, "T2's statement is incomplete");
    let steps = answer(&log).example.steps;
    assert!(steps[0].sql.ends_with("id = 2") && steps[1].sql.ends_with('…'));

    // Older servers have 1,023 bytes for the thread's line and the statement.
    let (before, rest) = log.split_at(log.find("MySQL thread id").unwrap());
    let older = format!("{before}{}{}", &rest[..1_023], &rest[rest.find("\n\n").unwrap()..]);
    assert_unreproduced(&older, "T1's statement is incomplete");
}

#[test]
fn postgresql_repeats_only_the_victims_statement_whole() {
    for name in ["postgresql-cut", "postgresql-cut-csv", "postgresql-cut-json"] {
        let steps = answer(without_schema(&read(name))).example.steps;
        assert!(steps[0].sql.ends_with("1000000 WHERE id = 2") && steps[1].sql.ends_with("id = 1"), "{name}");
    }

    let log = read("postgresql-cut");
    let (details, rest) = log.split_at(log.find("STATEMENT:").unwrap());
    let schema = &rest[rest.find("CREATE TABLE").unwrap()..];
    for indentation in ["", "    "] {
        let saved = String::from_iter(details.lines().map(|line| format!("{indentation}{line}\n")));
        assert_unreproduced(&(saved + schema), "track_activity_query_size");
    }
}

#[test]
fn a_label_in_a_string_is_only_text() {
    let log = read("postgresql-labels-in-strings");
    assert!(draft(&log).contains("'ERROR:  disk full'") && draft(&log).contains("'STATEMENT: x'"));
    assert!(draft(&log.replace("'ERROR:", "'first\n\tERROR:")).contains("disk full' WHERE id = 1"));
}

#[test]
fn a_column_that_was_added_instantly_swaps_no_values() {
    for name in ["mysql-8.4-instant", "mysql-8.4-instant-old"] {
        assert!(draft(&read(name)).contains("INSERT INTO seat (id, hall) VALUES (1, 77);"), "{name}");
    }
}

#[test]
fn a_cut_key_whose_end_matters_is_not_reproduced() {
    assert_unreproduced(&read("mysql-8.4-long-key"), "after 30 bytes");
}

#[test]
fn shards_and_partitions_are_different_tables() {
    for (name, indexes) in
        [("mysql-8.4-shards", ["s0.a.PRIMARY", "s1.a.PRIMARY"]), ("mysql-8.4-partitions", ["visit#p0.", "visit#p1."])]
    {
        let log = read(name);
        assert_unreproduced(&log, "different databases or partitions");
        let answer = answer(&log);
        assert!(indexes.iter().all(|index| waits(&answer).contains(index)), "{}", waits(&answer));
        assert_eq!(answer.example.steps[0].indexes.len(), 2);
        assert!(cause(&log).starts_with("The cause is the lock order"));
    }
}

#[test]
fn a_timestamp_has_its_fraction_and_the_zone_of_the_statements() {
    let log = read("mysql-8.4-zone");
    assert!(
        ["10:00:00.125", "10:00:00.25"].iter().all(|time| draft(&log).contains(&format!("(1, '2026-01-01 {time}")))
    );
    assert!(answer(&log).notes.iter().any(|note| note.text.en.contains("UTC+08:00")));

    // A range can wait for a record of any later time.
    let ranges = answer(&log.replace("at = ", "at >= "));
    assert!(waits(&ranges).contains("02:00:00.125"), "{}", waits(&ranges));
    assert!(ranges.notes.iter().any(|note| note.text.en.contains("shown in UTC, as")));
}

#[test]
fn a_binary_key_is_hexadecimal() {
    let log = read("mysql-8.4-binary-key");
    let key = "0x0123456789ABCDEF0123456789ABCDEF";
    assert!(draft(&log).contains(&format!("VALUES ({key}, 1)")) && waits(&answer(&log)).contains(key));

    let raw = log.replace("x'1123456789abcdef0123456789abcdef'", "_binary'\u{11}#Eg\u{fffd}\u{fffd}");
    assert_unreproduced(&raw, "not UTF-8");
    assert!(waits(&answer(&raw)).contains(key));
}

#[test]
fn sql_that_was_not_utf8_is_refused() {
    let setup = "CREATE TABLE t (name VARCHAR(9) PRIMARY KEY);";
    let text = super::file(setup, &["INSERT INTO t VALUES ('a');", "INSERT INTO t VALUES ('\u{fffd}');"]);
    assert!(answered(&text, "").unwrap_err()[0].message.en.contains("not UTF-8"));
}

#[test]
fn a_unique_index_can_be_the_clustered_one() {
    let log = read("mysql-8.4-promoted");
    assert!(waits(&answer(without_schema(&log))).contains("on record 2 in coupon.by_code"));
    draft(&log);
}

#[test]
fn an_index_that_is_declared_but_not_modelled_is_not_asked_for() {
    assert_unreproduced(&read("mysql-8.4-descending"), "the index a.k is not modelled");
}

#[test]
fn waits_in_one_index_name_the_lock_order_before_a_merge() {
    let log = read("mysql-8.4-order-with-merge");
    assert!(cause(&log).starts_with("The likely cause is the lock order") && cause(&log).contains("an index merge"));
    let advice = &answer(without_schema(&log)).findings[0].advice.clone();
    assert!(advice[0].text.en.contains("in one order"));
    assert_eq!(advice[1].sql, ["ALTER TABLE `listing` ADD INDEX (`hidden`, `shop`, `item`);"]);
}

#[test]
fn a_cause_is_likely_unless_the_log_settles_it() {
    let queue = cause(&read("written-queue"));
    assert!(queue.starts_with("The likely cause is the duplicate-key check") && queue.contains("the lock queue"));

    for (name, start) in [
        ("mysql-8.4-lock-order", "The cause is the lock order"),
        ("mysql-5.7-lock-order", "The likely cause is the lock order"),
        ("mysql-8.4-gap", "The cause is a gap lock"),
        ("mysql-8.4-queued", "The likely cause is a gap lock"),
        ("mysql-8.4-foreign-key", "The cause is a lock upgrade"),
        ("mysql-8.4-index-merge", "The likely cause is an index merge"),
        ("postgresql-unique-key", "The likely cause is a unique key"),
    ] {
        assert!(cause(&plain(name)).starts_with(start), "{name}: {}", cause(&plain(name)));
    }
}

/// With each pair of straight quotes as a word processor writes it.
fn curled(text: &str) -> String {
    let mut curled = text.to_owned();
    for (straight, marks) in [('"', ["“", "”"]), ('\'', ["‘", "’"])] {
        let mut marks = marks.iter().cycle();
        let mut parts = curled.split(straight);
        let first = parts.next().unwrap().to_owned();
        curled = parts.fold(first, |text, part| text + marks.next().unwrap() + part);
    }
    curled
}

#[test]
fn typographic_quotes_and_spaces_change_nothing() {
    let summary = |text: &str| {
        let answer = answer(text);
        let statements = Vec::from_iter(answer.example.steps.iter().map(|step| step.sql.clone()));
        (waits(&answer), answer.findings[0].cause.clone(), statements)
    };
    for name in ["mysql-8.4-composite", "postgresql-text", "postgresql-unique-key-chinese", "postgresql-unique-key"] {
        // The marks within a string are its content.
        let log = plain(name).replace("首页", "首页，“新”");
        for saved in [curled(&log), log.replace(' ', "\u{a0}")] {
            assert_eq!(summary(&saved), summary(&log), "{saved}");
        }
    }
    assert!(summary(&plain("postgresql-text").replace("首页", "，")).2[0].contains("'，'"));
}

#[test]
fn a_missing_or_older_report_suggests_metadata_locks() {
    let error = "ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction";
    for text in [error, "2027-01-04 10:00:00 INNODB MONITOR OUTPUT"] {
        assert!(answered(text, "").unwrap_err()[0].message.en.contains("metadata locks"), "{text}");
    }
    assert!(answer(&plain("mysql-8.4-gap")).scope.en.contains("metadata locks"));
}
