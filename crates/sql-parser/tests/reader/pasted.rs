//! Dumps, transcripts, logs and blog posts.

use super::*;

const DUMPS: [(Engine, &str); 3] = [
    (MYSQL, include_str!("pasted/mysqldump.sql")),
    (POSTGRES, include_str!("pasted/pg_dump.sql")),
    (POSTGRES, include_str!("pasted/pg_dump-inserts.sql")),
];

const PLAIN: &str = "BEGIN; SELECT n FROM t WHERE id IN (1, 2) FOR UPDATE; UPDATE t SET s = 'x' WHERE id = 1; COMMIT;";

#[test]
fn dumps_keep_their_rows_defaults_and_keys_on_both_engines() {
    for (dialect, dump) in DUMPS {
        let file = |session| format!("{dump}\n-- session A\n{session}");
        assert_eq!(parse(&file("BEGIN"), None).unwrap().schema.engine, dialect);
        for engine in [MYSQL, POSTGRES] {
            let customers = file("SELECT name FROM customers WHERE vip = false ORDER BY id");
            assert_eq!(result(engine, &customers), "'O''Neil'; '李雷'");

            let orders = file(
                "INSERT INTO orders (customer_id) VALUES (1); DELETE FROM customers WHERE id = 2;
                SELECT id, state, total, note FROM orders ORDER BY created_at",
            );
            assert_eq!(result(engine, &orders), "10, 'new', 19.90, 'a;b\n-- c'; 21, 'new', 0.00, NULL");
        }
    }
}

#[test]
fn show_create_table_gives_the_schema_of_the_dump() {
    let schema = |setup| read(MYSQL, &format!("{setup}\n-- session A\nBEGIN")).schema;
    assert_eq!(schema(include_str!("pasted/show-create-table.sql")), schema(DUMPS[0].1));
}

#[test]
fn a_mysql_transcript_is_its_statements() {
    let transcript = r"mysql> begin;
Query OK, 0 rows affected (0.00 sec)

MySQL [shop]> select n from t
    -> where id in (1, 2) for update\G
*************************** 1. row ***************************
n: it's
1 row in set (0.00 sec)
mysql> select lock_mode from performance_schema.data_locks;
+-----------+
| lock_mode |
+-----------+
| IX        |
+-----------+
root@localhost:shop 10:01>update t set s = 'x' where id = 1;
ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction
mysql> commit;
mysql>";
    assert_eq!(statements(MYSQL, transcript), statements(MYSQL, PLAIN));
}

#[test]
fn a_psql_transcript_is_its_statements() {
    let transcript = "shop=# BEGIN;
BEGIN
shop=*# SELECT n FROM t WHERE id IN (
shop(*# 1, 2)
shop-*# FOR UPDATE;
 n
----
 10
 20
(2 rows)

shop=*> UPDATE t SET s = 'x' WHERE id = 1;
ERROR:  deadlock detected
DETAIL:  Process 71 waits for ShareLock on transaction 9; blocked by process 72.
Process 72 waits for ShareLock on transaction 8; blocked by process 71.
shop=!# COMMIT;
ROLLBACK";
    assert_eq!(statements(POSTGRES, transcript), statements(POSTGRES, PLAIN));
}

#[test]
fn spelling_does_not_change_the_statements() {
    let spellings = [
        "BEGIN\nSELECT n\nFROM t WHERE id IN (1, 2) FOR\nUPDATE\nUPDATE t\nSET s = 'x'\nWHERE id = 1\nCOMMIT",
        "begin；--开启事务\nselect\u{3000}n from t where id in（1，2）for update； //加锁\nupdate t set s＝‘x’\u{A0}where id=1; # it's 阻塞\ncommit",
        "START TRANSACTION; SELECT `t0_`.`n` AS n1_0_ FROM `shop`.`t` t0_ WHERE (t0_.ID IN (1,2)) FOR UPDATE OF t0_; /* a; 'b */
        UPDATE `t` SET `t`.`s` = \"x\" WHERE `t`.`id` = 1;; COMMIT WORK",
        r#"BEGIN; SELECT "public"."t"."n" FROM "public"."t" WHERE "id" = ANY (ARRAY[1, 2]) FOR UPDATE OF "t";
        UPDATE "t" AS u SET "s" = $$x$$::text WHERE u.id = CAST('1' AS integer); END"#,
    ];
    for engine in [MYSQL, POSTGRES] {
        for spelling in spellings {
            assert_eq!(statements(engine, spelling), statements(engine, PLAIN), "{spelling}");
        }
    }
}

#[test]
fn line_endings_and_a_byte_order_mark_change_nothing() {
    let text = format!("{START}{PLAIN}\n");
    for ending in ["\r\n", "\r"] {
        assert_eq!(read(MYSQL, &format!("\u{FEFF}{}", text.replace('\n', ending))), read(MYSQL, &text));
    }
}

#[test]
fn strings_are_left_alone() {
    let text = "'（，）；\n-- session B\nmysql> /* ? :x @y'";
    assert_eq!(result(MYSQL, &format!("{START}SELECT {text}")), text);
    assert_eq!(result(POSTGRES, &format!(r"{START}SELECT 'a\', E'b\''")), r"'a\', 'b'''");
}

#[test]
fn a_printed_table_fills_an_empty_one() {
    let boxed = "+----+------+\n| id | n    |\n+----+------+\n|  5 | NULL |\n+----+------+\n1 row in set";
    for printed in [boxed, " id | n\n----+---\n  5 |\n(1 row)"] {
        let file = |rows| {
            format!("CREATE TABLE t (id INT, n INT);{rows}\nSELECT * FROM t;\n{printed}\n-- session A\nSELECT * FROM t")
        };
        assert_eq!(result(MYSQL, &file("")), "5, NULL");
        assert_eq!(result(MYSQL, &file("INSERT INTO t VALUES (1, 2);")), "1, 2");
    }

    let vertical = "CREATE TABLE t (id INT);\nSELECT * FROM t\\G\n*** 1. row ***\nid: 1\n-- session A\nBEGIN";
    assert_eq!(error(MYSQL, vertical).line, Some(2));
}

#[test]
fn comments_and_strings_do_not_choose_the_engine() {
    let engine = |session| parse(&format!("{START}{session}"), None).unwrap().schema.engine;
    assert_eq!(engine("SELECT 'ON CONFLICT' -- RETURNING"), MYSQL);
    assert_eq!(engine("SELECT 1::int -- `InnoDB`"), POSTGRES);
}
