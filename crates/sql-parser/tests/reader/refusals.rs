//! Whatever is not modelled is an error on its line.

use faultline_text::HAN;

use super::*;

/// In a case, `¶` begins the line of the error.
fn check(engine: Engine, before: &str, table: &str) {
    for (sql, words) in cases(table) {
        let error = error(engine, &format!("{before}{}\n-- session Z\nBEGIN", sql.replace('¶', "\n")));
        let line = before.lines().count() + 1 + sql.matches('¶').count();
        assert!(error.message.en.contains(words), "{sql}: {error}");
        assert_eq!(error.line, Some(line as u32), "{sql}: {error}");
        assert!(error.message.zh.contains(|letter| HAN.contains(&letter)), "{sql}");
    }
}

#[test]
fn in_a_session() {
    let table = r"
        SELECT * FROM t LEFT JOIN t u ON u.id = t.n => inner join of two tables
        SELECT * FROM t, t u, t w => inner join of two tables
        SELECT * FROM t, t => an alias
        SELECT * FROM t WHERE id = (SELECT id, n FROM t) => one column
        SELECT * FROM t WHERE id > ALL (SELECT id FROM t) => operator
        SELECT 1 ¶UNION SELECT 2 => UNION
        WITH x AS (SELECT 1) SELECT * FROM x, x y => WITH
        SELECT count(*) OVER () FROM t => Window
        SELECT * FROM t ¶WHERE id = ? => placeholder
        SELECT * FROM t WHERE id = $1 => placeholder
        SELECT * FROM t WHERE id = %s => placeholder
        SELECT * FROM t WHERE id = %(id)s => placeholder
        SELECT * FROM t WHERE id = #{id} => placeholder
        SELECT * FROM t ¶WHERE id = :id => has no value
        SET @x = 1;¶-- session B¶SELECT @x => has no value
        SET @x = 0; SELECT @x := @x + 1 FROM t => whole item
        SELECT id, n INTO @x FROM t => one variable for each
        SELECT * FROM t ORDER BY ¶rand() => `rand`
        SELECT * FROM t ¶WHERE n & 1 = 1 => operator
        SELECT now() + INTERVAL '1.5' MONTH => fixed length
        SELECT id, count(*) FROM t => neither grouped
        DELETE FROM t WHERE n = max(n) => aggregate
        SELECT * FROM t ¶WHERE idd = 1 => Did you mean `id`
        SELECT * FROM t FOR UPDATE ¶NOWIAT => `NOWIAT`
        SELECT * FROM t ¶FOR UPDTE => `UPDTE`
        SELECT /*+ NO_ICP(t) */ * FROM t => hint
        INSERT INTO t (id) VALUES (4), ¶(5, 6) => one value for each
        BEGIN; ¶ALTER TABLE t ADD x INT => DDL in a session
        LOCK TABLE t => Table locks
        CALL transfer(1) => routines
        SET foreign_key_checks = 0 => could change locks
        SET lock_timeout = '1s' => could change locks
        COMMIT AND CHAIN => `AND CHAIN`
        BEGIN; DELETE FROM t; SET TRANSACTION READ ONLY => cannot be set here
        SHOW WARNINGS¶UPDTE t SET n = 1 => not a modelled statement
        BEGIN;¶-- sesion B => Did you mean `-- session NAME`
        BEGIN;¶-- asert total => Did you mean `-- assert NAME`
        BEGIN; -- session B => may begin another section
        BEGIN;¶-- session Order service => one word
        BEGIN;¶-- session B => no statement
        BEGIN;¶-- assert serializable => already in use
        BEGIN;¶-- assert a¶SELECT true;¶SELECT false => exactly one SELECT
        SELECT ¶'a => never closed
        \if :x => client command";
    check(MYSQL, START, table);
    check(POSTGRES, START, table);
}

#[test]
fn on_one_engine() {
    let mysql = "
        DELETE FROM t ¶RETURNING id => MySQL has no RETURNING
        SELECT * FROM t FOR KEY SHARE => Use FOR SHARE
        SELECT pg_advisory_lock(1) => GET_LOCK
        SELECT SQL_CALC_FOUND_ROWS * FROM t LIMIT 1 => clause
        SELECT * FROM t WHERE BINARY s = 'a' => operator
        UPDATE IGNORE t SET id = 1 => IGNORE
        UPDATE t SET n = 1 ORDER BY max(n) => aggregate
        SELECT n + 100 AS n FROM t HAVING n > 50 => without aliases
        SELECT * FROM t IGNORE INDEX (by_s) => hint
        BEGIN; SET TRANSACTION READ ONLY => right before BEGIN";
    let postgres = "
        INSERT IGNORE INTO t VALUES (1) => ON CONFLICT DO NOTHING
        DELETE FROM t LIMIT 1 => PostgreSQL has no
        SELECT count(*) FROM t FOR UPDATE => no locking clause
        SELECT DISTINCT ON (n) id FROM t => clause
        SELECT * FROM t WHERE pg_try_advisory_lock(id) => statement of its own
        INSERT INTO t VALUES (1) ON CONFLICT (n) DO NOTHING => unique key
        INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET n = n + 1 => ambiguous
        SELECT * FROM t WHERE s = 7 => in quotes
        UPDATE t SET n = 1, n = 2 => already in use
        SET LOCAL default_transaction_isolation = 'serializable' => not modelled
        BEGIN READ ONLY DEFERRABLE => DEFERRABLE";
    check(MYSQL, START, mysql);
    check(POSTGRES, START, postgres);
}

#[test]
fn in_the_setup() {
    let table = "
        DELIMITER ;;¶/*!50003 CREATE*/ /*!50003 TRIGGER x AFTER INSERT ON t FOR EACH ROW BEGIN DO 1; END */;; => Triggers
        CREATE FUNCTION f() RETURNS int AS $$ SELECT $1; $$ LANGUAGE sql => routines
        CREATE VIEW v AS SELECT 1 => Views
        CREATE TABLE t (a INT) ¶ENGINE=MyISAM => InnoDB
        CREATE TABLE t (a INT) ¶/*!50100 PARTITION BY HASH (a) */ => partitions
        CREATE TABLE t (a INT, ¶A INT) => already in use
        CREATE TABLE t (a INT ¶b INT) => missing comma
        CREATE TABLE t (a INT, FOREIGN KEY (a) REFERENCES t (a)) => primary or unique key
        CREATE TABLE t (a INT); ¶DROP TABLE t => final definition
        CREATE TABLE t (a INT); ALTER TABLE t ENABLE ROW LEVEL SECURITY => final definition
        CREATE TABLE t (a INT); TRUNCATE t; INSERT INTO t VALUES (1); ¶TRUNCATE t => final definition
        CREATE SEQUENCE s INCREMENT BY 50 => steps of 1
        SET GLOBAL innodb_deadlock_detect = OFF => could change locks
        SET sql_mode = '' => could change locks";
    check(MYSQL, "", table);
    check(POSTGRES, "", table);
}

#[test]
fn a_part_of_a_table_is_refused_only_where_it_matters() {
    let table = "
        a TEXT, KEY k (a(5)) | SELECT * FROM t WHERE a = 'x' => prefix length
        a INT, KEY k (a DESC) | DELETE FROM t WHERE a > 1 => DESC
        a INT, UNIQUE KEY k (a) /*!80000 INVISIBLE */ | UPDATE t SET a = 1 WHERE id = 1 => visible
        a INT UNIQUE DEFERRABLE | INSERT INTO t (id) VALUES (2) => DEFERRABLE
        a INT, UNIQUE NULLS NOT DISTINCT (a) | UPDATE t SET a = NULL WHERE id = 1 => NULLS NOT DISTINCT
        a JSON, CHECK (a > '1') | INSERT INTO t (id) VALUES (2) => not indexed, compared
        a MADE_UP | SELECT * FROM t WHERE a = 1 => type is unknown";
    for (case, words) in cases(table) {
        let (columns, sql) = case.split_once(" | ").unwrap();
        let start = format!("CREATE TABLE t (id INT PRIMARY KEY, n INT, {columns});\n-- session A\n");
        for engine in [MYSQL, POSTGRES] {
            read(engine, &format!("{start}UPDATE t SET n = 1 WHERE id = 1"));

            let error = error(engine, &format!("{start}{sql}"));
            assert!(error.line == Some(3) && error.message.en.contains(words), "{case}: {error}");
        }
    }
}

#[test]
fn each_session_reports_its_first_error() {
    let errors = parse(&format!("{START}SELECT x;\nSELECT y;\n-- session B\nSELECT z"), None).unwrap_err();
    assert_eq!(Vec::from_iter(errors.iter().map(|error| error.line)), [Some(4), Some(7)]);
    assert!(error(MYSQL, "").message.en.contains("-- session Alice"));
}
