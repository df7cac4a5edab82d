//! Markers, transaction control and replay.

use faultline_database::{Begin, Isolation};
use faultline_sql::workload::Piece;
use faultline_sql_parser::has_sessions;

use super::*;

#[test]
fn a_marker_has_several_spellings() {
    for marker in ["-- session B", "--Session B: waits", "# SESSION_B", "/* sessionB */", "-- == 会话B（转账）=="]
    {
        assert!(has_sessions(marker), "{marker}");
        assert_eq!(read(MYSQL, &format!("{START}BEGIN\n{marker}\nBEGIN")).sessions[1].name, "B");
    }
    for comment in ["-- sessions expire", "-- session_id is the key", "-- 会话表", "-- assertions follow"] {
        assert!(!has_sessions(comment), "{comment}");
        assert_eq!(statements(MYSQL, &format!("BEGIN;\n{comment}\nCOMMIT")).len(), 2);
    }
}

#[test]
fn a_repeated_name_continues_its_session() {
    assert_eq!(
        statements(MYSQL, "BEGIN;\n-- session B\nBEGIN;\n-- session a\nCOMMIT"),
        statements(MYSQL, "BEGIN; COMMIT")
    );
}

#[test]
fn without_autocommit_a_query_begins_a_transaction() {
    let implicit = "SET @@autocommit = 0; DELETE FROM t; ROLLBACK; DELETE FROM t; SET autocommit = ON; DELETE FROM t";
    let explicit = "BEGIN; DELETE FROM t; ROLLBACK; BEGIN; DELETE FROM t; COMMIT; DELETE FROM t";
    assert_eq!(statements(MYSQL, implicit), statements(MYSQL, explicit));
}

#[test]
fn set_transaction_applies_to_one_transaction() {
    let first = Begin { isolation: Some(Isolation::Serializable), is_read_only: true, takes_snapshot: false };
    let expected = [Statement::Begin(first), Statement::Commit, Statement::Begin(Begin::default())];
    for (engine, sql) in [
        (MYSQL, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; START TRANSACTION READ ONLY"),
        (MYSQL, "SET @@transaction_isolation = 'SERIALIZABLE'; SET TRANSACTION READ ONLY; BEGIN"),
        (POSTGRES, "BEGIN; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ ONLY"),
        (POSTGRES, "BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY"),
    ] {
        assert_eq!(statements(engine, &format!("{sql}; COMMIT; BEGIN")), expected, "{sql}");
    }
}

#[test]
fn a_session_or_the_setup_can_choose_the_level() {
    for (engine, sql) in [
        (MYSQL, "SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED"),
        (MYSQL, "SET NAMES utf8, @@session.tx_isolation = 'READ-UNCOMMITTED'"),
        (POSTGRES, "SET default_transaction_isolation TO 'read uncommitted'"),
    ] {
        let workload = read(engine, &format!("{sql};\n{START}{sql}"));
        assert_eq!(workload.schema.isolation, Isolation::ReadUncommitted);
        assert_eq!(workload.sessions[0].commands[0].isolation, Some(Isolation::ReadUncommitted));
    }
}

#[test]
fn only_postgres_keeps_an_older_savepoint_of_the_same_name() {
    let file = format!(
        "{START}BEGIN; SAVEPOINT a; DELETE FROM t; SAVEPOINT a; RELEASE SAVEPOINT a;\nROLLBACK TO a; SELECT count(*) FROM t"
    );
    assert_eq!(result(POSTGRES, &file), "3");
    assert_eq!(error(MYSQL, &file).line, Some(5));
}

#[test]
fn a_command_has_its_lines_and_its_text_for_the_server() {
    let workload = read(
        POSTGRES,
        &format!("{START}SET @x = 1;\nSELECT `n` INTO @n -- why\n  FROM shop.t WHERE id = @x LOCK IN SHARE MODE"),
    );
    let command = &workload.sessions[0].commands[1];
    assert_eq!((command.line, command.last_line), (5, 6));
    assert_eq!(command.sql, "SELECT `n` INTO @n FROM shop.t WHERE id = @x LOCK IN SHARE MODE");

    let text = |text: &str| Piece::Text(text.to_owned());
    assert_eq!(command.replay, [text("SELECT \"n\" FROM t WHERE id = "), Piece::Variable(0), text(" FOR SHARE")]);
}

#[test]
fn a_second_begin_suggests_a_missing_marker() {
    let workload = read(MYSQL, &format!("{START}BEGIN; COMMIT; BEGIN;\n-- Bob\nBEGIN;"));
    assert_eq!(Vec::from_iter(workload.doubts.iter().map(|note| note.line)), [Some(6)]);
}

#[test]
fn labels_begin_sessions_in_a_file_without_markers() {
    for (label, name) in [("Transaction 2", "2"), ("T2: waits", "2"), ("txn B", "B"), ("事务B", "B"), ("窗口二", "二")]
    {
        let text = format!("-- transactions\n-- 事务一致性\n-- T1\nBEGIN\n-- {label}\nBEGIN");
        assert_eq!(read(MYSQL, &text).sessions[1].name, name);
        assert_eq!(error(MYSQL, &format!("{START}{text}")).line, Some(8));
    }
}

#[test]
fn a_label_among_markers_is_a_guess_if_it_may_begin_a_session() {
    for text in [
        "-- session A\nBEGIN;\n-- 事务B等待\nCOMMIT",
        "-- session A\nBEGIN;\nCOMMIT; -- T2",
        "-- session A\nBEGIN\nCOMMIT -- T2",
        "-- session A\nBEGIN;\n/* T2 */ COMMIT",
        "CREATE TABLE t (id INT);\n\n-- T1\nDELETE FROM t;\n-- session B\nBEGIN",
    ] {
        let error = error(MYSQL, text);
        assert!(error.line == Some(3) && error.message.en.contains("may begin another section"), "{text}: {error}");
    }

    for text in [
        "-- T1 pays\n-- session A\n-- T1\nBEGIN; -- T2 waits for this\n-- T2\n-- session B\nBEGIN",
        "-- session T1\nBEGIN; -- T1\n-- session B\nBEGIN;\n-- 事务B提交\nCOMMIT;\n-- T1 fails",
    ] {
        assert_eq!(read(MYSQL, text).sessions.len(), 2, "{text}");
    }
}

#[test]
fn a_sentence_about_a_session_may_be_a_marker() {
    for (first, second) in [("会话1", "会话2执行"), ("事务A", "事务B等待"), ("T1", "T2 waits")] {
        assert_eq!(error(MYSQL, &format!("-- {first}\nBEGIN;\n-- {second}\nBEGIN")).line, Some(3));
    }
}

#[test]
fn an_inspection_only_takes_the_snapshot() {
    for sql in ["SELECT version()", "SELECT * FROM pg_locks", "EXPLAIN (COSTS OFF)\nDELETE FROM t"] {
        let session = format!("SET enable_seqscan = off; {sql}; BEGIN; {sql}");
        assert_eq!(statements(POSTGRES, &session), statements(POSTGRES, "BEGIN; SELECT 1"));
    }
    assert_eq!(statements(MYSQL, "EXPLAIN SELECT * FROM t; BEGIN; EXPLAIN UPDATE t\nSET n = 1").len(), 1);
    for sql in ["EXPLAIN SELECT * FROM t", "EXPLAIN ANALYZE DELETE FROM t"] {
        assert_eq!(error(MYSQL, &format!("{START}BEGIN;\n{sql}")).line, Some(5));
    }
}
