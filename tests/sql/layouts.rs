//! Sessions as people write them. Each text has the same two transactions, which update two rows in opposite orders.

use super::answered;
use faultline_sql::Verdict;

const SETUP: &str =
    "CREATE TABLE t (id INT PRIMARY KEY, v INT) ENGINE=InnoDB;\nINSERT INTO t VALUES (1, 10), (2, 20);\n\n";

/// `{1}` and `{2}` stand for the updates.
fn text(sessions: &str) -> String {
    let update = |id| format!("UPDATE t SET v = 0 WHERE id = {id}");
    format!("{SETUP}{}\n", sessions.replace("{1}", &update(1)).replace("{2}", &update(2)))
}

fn assert_deadlocks(sessions: &str) {
    let answer = answered(&text(sessions), "").unwrap_or_else(|errors| panic!("{}\n{sessions}", errors[0]));
    assert_eq!((answer.sessions.len(), answer.findings[0].verdict), (2, Verdict::Violated), "{sessions}");
}

#[test]
fn a_table_has_a_column_for_each_session() {
    for sessions in [
        "| Session 1 | Session 2 |\n|---|---|\n| BEGIN; | BEGIN; |\n| {1}; | |\n| | {2}; |\n| {2}; (blocks) | |\n| | {1}; |",
        "| 时间 | 事务A | 事务B |\n| :-: | :-- | :-- |\n| T1 | 开启事务 | 开启事务 |\n| T2 | `{1}` | |\n| T3 | | `{2}` |\n\
         | T4 | {2}；阻塞 | |\n| T5 | | {1}；<br>死锁 |",
        "Time\tT1\tT2\n1\tbegin;\tbegin;\n2\t{1};\t\n3\t\t{2};\n4\t{2};\t\n5\t\t{1};",
        "Session A                             Session B\nBEGIN;                                BEGIN;\n{1};\n\
         \x20                                     {2};\n{2};\n                                      {1};",
    ] {
        assert_deadlocks(sessions);
    }
}

#[test]
fn a_label_stands_before_or_after_a_statement() {
    for sessions in [
        "Session 1:\nBEGIN;\n{1};\n\nSession 2:\nBEGIN;\n{2};\n\nSession 1:\n{2};\n\nSession 2:\n{1};",
        "事务1：\nBEGIN;\n{1};\n{2};\n事务2：\nBEGIN;\n{2};\n{1};",
        "T1> BEGIN;\nT2> BEGIN;\nT1> {1};\nT2> {2};\nT1> {2};\nT2> {1};",
        "A: BEGIN;\nB: BEGIN;\nA: {1};\nB: {2};\nA: {2};\nB: {1};",
        "/* T1 */ BEGIN;\n/* T2 */ BEGIN;\n/* T1 */ {1};\n/* T2 */ {2};\n/* T1 */ {2};\n/* T2 */ {1};",
        "BEGIN; -- T1\nBEGIN; -- T2\n{1}; -- T1\n{2}; -- T2\n{2}; -- T1, blocks\n{1}; -- T2",
    ] {
        assert_deadlocks(sessions);
    }
}

#[test]
fn the_log_of_an_orm_has_its_values_after_each_statement() {
    let mybatis = "2030-01-01 12:00:00 DEBUG [exec-{t}] m.update : ==>  Preparing: UPDATE t SET v = ? WHERE id = ?\n\
                   2030-01-01 12:00:00 DEBUG [exec-{t}] m.update : ==> Parameters: 0(Integer), {id}(Long)\n\
                   2030-01-01 12:00:00 DEBUG [exec-{t}] m.update : <==    Updates: 1\n";
    let hibernate = "Hibernate: update t set v=? where id=?\n\
                     binding parameter [1] as [INTEGER] - [0]\nbinding parameter [2] as [BIGINT] - [{id}]\n";
    let alchemy = "2030-01-01 12:00:00,000 INFO sqlalchemy.engine.Engine UPDATE t SET v=%(v)s WHERE t.id = %(id_1)s\n\
                   2030-01-01 12:00:00,000 INFO sqlalchemy.engine.Engine [generated in 0.0001s] {'v': 0, 'id_1': {id}}\n";

    for entry in [mybatis, hibernate, alchemy] {
        let update = |thread: &str, id: &str| entry.replace("{t}", thread).replace("{id}", id);
        let session = |own, other| format!("-- session S{own}\nBEGIN;\n{}{}", update(own, own), update(own, other));
        assert_deadlocks(&(session("1", "2") + &session("2", "1")));
    }
}

#[test]
fn a_logged_statement_needs_all_its_values() {
    let log = "-- session A\n==>  Preparing: UPDATE t SET v = ? WHERE id = ?\n==> Parameters: 0(Integer)";
    let error = answered(&text(log), "").unwrap_err().remove(0);
    assert!(error.line == Some(5) && error.message.en.contains("placeholders"), "{error}");
}

#[test]
fn a_documented_form_is_exact() {
    for sessions in [
        "Session 1:\nBEGIN;\n{1};\nCOMMIT;\n\nSession 2:\nBEGIN;\n{1};\nCOMMIT;",
        "T1> BEGIN;\nT2> BEGIN;\nT1> {1};\nT2> {1};",
        "BEGIN; -- T1\nBEGIN; -- T2\n{1}; -- T1\n{1}; -- T2",
        "| Time | T1 | T2 |\n|-|-|-|\n| 1 | BEGIN; | BEGIN; |\n| 2 | {1}; | {1}; |",
    ] {
        let answer = answered(&text(sessions), "").unwrap();
        assert_eq!((answer.proposal, answer.findings[0].verdict), (None, Verdict::Verified), "{sessions}");
        assert!(answer.reading.len() >= 4, "{sessions}");
    }
}
