//! A read in one transaction, and a write in a later one.

use super::{answer, file};
use faultline_sql::Verdict::{self, NotChecked, Verified, Violated};
use faultline_sql::answer::Finding;

const SETUP: &str = "CREATE TABLE w (id INT PRIMARY KEY, credit INT, version INT, state VARCHAR(9), at TIMESTAMP NULL); \
    INSERT INTO w VALUES (1, 100, 1, 'new', NULL), (2, 100, 1, 'new', NULL); \
    CREATE TABLE log (id SERIAL PRIMARY KEY, n INT); CREATE TABLE name (n INT PRIMARY KEY, v INT);";
const READ: &str = "SELECT credit FROM w WHERE id = 1;";
const LOAD: &str = "SELECT * FROM w WHERE id = 1;";
const KEEP: &str = "SELECT credit, version INTO @c, @v FROM w WHERE id = 1;";

/// Two sessions, in which `?` is 1 and 2.
fn source(session: &str) -> String {
    file(SETUP, &[&session.replace('?', "1"), &session.replace('?', "2")])
}

fn serializable(source: &str, engine: &str) -> Finding {
    answer(source, &format!("engine={engine}&property=serializable")).findings.remove(0)
}

#[track_caller]
fn expect(verdict: Verdict, sessions: &[String]) {
    let mut wrong = Vec::new();
    for session in sessions {
        for engine in ["mysql", "postgresql"] {
            let found = serializable(&source(session), engine);
            if found.verdict != verdict || (verdict == Verified && found.has_warning()) {
                wrong.push(format!("{engine}: {session}\n    {}", found.sentence));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_write_that_relies_on_a_stale_read_is_a_violation() {
    expect(
        Violated,
        &[
            format!("{READ} BEGIN; UPDATE w SET credit = ? WHERE id = 1; COMMIT;"),
            format!("{LOAD} UPDATE w SET credit = 99, at = NOW() WHERE id = 1;"),
            format!("BEGIN; {READ} ROLLBACK; BEGIN; UPDATE w SET credit = ? WHERE id = 1; COMMIT;"),
            format!("{READ} BEGIN; SELECT id FROM w WHERE id = 1 FOR UPDATE; UPDATE w SET credit = ? WHERE id = 1;"),
            format!("BEGIN; {KEEP} DELETE FROM w WHERE id = 2; ROLLBACK; UPDATE w SET credit = @c - ? WHERE id = 1;"),
            format!(
                "BEGIN; {READ} UPDATE w SET state = 'seen' WHERE id = 1; COMMIT; UPDATE w SET credit = ? WHERE id = 1;"
            ),
            format!("{READ} SELECT credit FROM w WHERE id = 2; UPDATE w SET credit = ? WHERE id = 1;"),
            format!("{READ} UPDATE w SET credit = ?, version = version + 1 WHERE id = 1;"),
            format!("{READ} UPDATE w SET credit = ? WHERE id = 1 AND version = 1;"),
            format!("{LOAD} UPDATE w SET credit = ?, version = version + 1 WHERE id = 1;"),
            format!("{READ} UPDATE w SET credit = 7? WHERE id = 1 AND credit >= 30;"),
            format!("{READ} UPDATE w SET credit = 50 WHERE id = 1 AND credit >= 50;"),
            format!("{READ} UPDATE w SET credit = 99, version = version + 1 WHERE id = 1 AND credit > 0;"),
            format!("{KEEP} BEGIN; SET @c = @c - ?; UPDATE w SET credit = @c WHERE id = 1; COMMIT;"),
            format!("{KEEP} UPDATE w SET credit = credit - 60 WHERE id = 1 AND @c >= 60;"),
            "SELECT credit INTO @c FROM w WHERE id = 1 FOR UPDATE; UPDATE w SET credit = @c - 1 WHERE id = 1;".into(),
            "SELECT id FROM w WHERE id = 1 AND state = 'new'; UPDATE w SET state = 'by ?' WHERE id = 1;".into(),
            "SELECT * FROM log WHERE n = 7; BEGIN; INSERT INTO log (n) VALUES (7); COMMIT;".into(),
            "SELECT COUNT(*) FROM log WHERE n > 0; INSERT INTO log (n) VALUES (?);".into(),
            "SELECT COUNT(*) INTO @n FROM w WHERE state = 'new'; UPDATE w SET state = 'off' WHERE id = ? AND @n > 1;"
                .into(),
        ],
    );
}

#[test]
fn correct_designs_are_verified() {
    let log = "INSERT INTO log (n) VALUES (?); COMMIT;";
    expect(
        Verified,
        &[
            format!("{KEEP} UPDATE w SET credit = @c - ?, version = @v + 1 WHERE id = 1 AND version = @v;"),
            format!("{LOAD} BEGIN; UPDATE w SET credit = ?, version = 2 WHERE id = 1 AND version = 1; {log}"),
            format!("{LOAD} UPDATE w SET credit = ?, version = version + 1 WHERE id = 1 AND version = ?;"),
            format!("{READ} UPDATE w SET credit = ? WHERE id = 1 AND credit = 100;"),
            format!("{LOAD} UPDATE w SET credit = credit - ?, version = version + 1 WHERE id = 1 AND credit > 0;"),
            format!(
                "{READ} BEGIN; UPDATE w SET credit = credit - 9 WHERE id = 1 AND credit >= 9; \
                 UPDATE w SET credit = credit + 9 WHERE id = 2; COMMIT;"
            ),
            format!("{LOAD} BEGIN; UPDATE w SET credit = credit - 9, at = NOW() WHERE id = 1 AND credit >= 9; {log}"),
            format!("{READ} UPDATE w SET credit = 20? WHERE id = 1 AND credit < 20?;"),
            format!("{LOAD} UPDATE w SET state = 'by ?' WHERE id = 1 AND state IN ('new', 'by 1');"),
            format!("{LOAD} BEGIN; SELECT credit FROM w WHERE id = 1 FOR UPDATE; UPDATE w SET credit = ? WHERE id = 1; {log}"),
            format!("{READ} INSERT INTO log (n) VALUES (?);"),
            format!("UPDATE w SET credit = ? WHERE id = 1; {READ}"),
            "SELECT credit FROM w WHERE id = ?; UPDATE w SET credit = 0 WHERE id = ?;".into(),
            "SELECT * FROM name WHERE n = 7; INSERT INTO name VALUES (7, ?);".into(),
            "SELECT * FROM log WHERE n = ?; INSERT INTO log (n) VALUES (?);".into(),
            "SELECT id INTO @id FROM w WHERE state = 'new' ORDER BY id LIMIT 1; \
             UPDATE w SET state = 'by ?' WHERE id = @id AND state = 'new';"
                .into(),
            "BEGIN; SELECT version INTO @v FROM w WHERE id = 1 FOR UPDATE; UPDATE w SET version = @v + 1 WHERE id = 1; COMMIT; \
             BEGIN; SELECT credit FROM w WHERE id = 2 FOR UPDATE; UPDATE w SET credit = credit + @v WHERE id = 2; COMMIT;"
                .into(),
        ],
    );

    let locked = format!("DO GET_LOCK('w', -1); {READ} UPDATE w SET credit = ? WHERE id = 1; DO RELEASE_LOCK('w');");
    assert_eq!(serializable(&source(&locked), "mysql").verdict, Verified);
}

#[test]
fn a_stale_read_that_a_write_may_rely_on_is_not_checked() {
    expect(
        NotChecked,
        &[
            "SELECT COUNT(*) FROM w WHERE state = 'new'; UPDATE w SET state = 'off' WHERE id = ?;".into(),
            "SELECT id FROM w WHERE state = 'new'; UPDATE w SET state = 'off' WHERE id = ? AND state = 'new';".into(),
            "SELECT MAX(id) FROM w; INSERT INTO w (id) VALUES (1?);".into(),
            "SELECT SUM(credit) FROM w; DELETE FROM w WHERE id = ?;".into(),
            format!("{READ} UPDATE w SET credit = credit - ? WHERE id = 1;"),
            "SELECT id FROM w WHERE id = 1 AND credit > 0; UPDATE w SET credit = credit - 100 WHERE id = 1;".into(),
            "SELECT a.credit FROM w a JOIN w b ON b.id = a.id WHERE a.id = 1; \
             UPDATE w SET credit = ?, version = version + 1 WHERE id = 1;"
                .into(),
            "SELECT a.credit FROM w a JOIN w b ON b.id = a.id WHERE a.id = 1; UPDATE w SET credit = ? WHERE id = 1;"
                .into(),
        ],
    );
}

#[test]
fn an_upsert_that_replaces_a_read_value_loses_an_update() {
    let row = "INTO w (id, credit) VALUES (1, ?)";
    for (engine, write) in [
        ("mysql", format!("REPLACE {row}")),
        ("mysql", format!("INSERT {row} ON DUPLICATE KEY UPDATE credit = VALUES(credit)")),
        ("postgresql", format!("INSERT {row} ON CONFLICT (id) DO UPDATE SET credit = EXCLUDED.credit")),
    ] {
        assert_eq!(serializable(&source(&format!("{READ} {write};")), engine).verdict, Violated, "{write}");
    }
}

#[test]
fn a_lost_update_is_named_and_replays_beside_an_assertion() {
    let source = source(&format!("{READ} BEGIN; UPDATE w SET credit = ?0 WHERE id = 1; COMMIT;"))
        + "-- assert positive\nSELECT MIN(credit) > 0 FROM w;";
    let found = answer(&source, "engine=mysql");
    let finding = found.headline().unwrap();
    assert_eq!(
        finding.sentence.en,
        "No, a lost update: B reads credit = 100, A changes it to 10, and B overwrites that in a later transaction."
    );
    assert_eq!(answer(&source, &format!("engine=mysql&order={}", found.run(finding).order)).verdict(), Violated);
}

#[test]
fn the_remedy_for_an_aggregate_is_no_row_lock() {
    let found = serializable(&source("SELECT MAX(id) FROM w; INSERT INTO w (id) VALUES (1?);"), "postgresql");
    assert!(found.sentence.en.contains("one serializable transaction") && !found.sentence.en.contains("FOR UPDATE"));
}
