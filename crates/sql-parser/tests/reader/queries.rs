//! The meaning of queries and expressions.

use faultline_database::{Access, Locking, Mode, Plan, Wait};

use super::*;

fn check(engine: Engine, table: &str) {
    for (session, rows) in cases(table) {
        assert_eq!(result(engine, &format!("{START}{session}")), rows, "{session}");
    }
}

/// Each select list on the first row either fails with the server's code, or is refused on its line.
fn check_failures(engine: Engine, table: &str) {
    for (items, expected) in cases(table) {
        let workload = read(engine, &format!("{START}SELECT {items} FROM t WHERE id = 1"));
        let mut runner = Runner::new(&workload, &Options::default()).unwrap();
        match runner.send(0).map(|mut reports| reports.remove(0).outcome) {
            Ok(Outcome::Finished(Err(error))) => assert_eq!(error.code(engine), Some(expected), "{items}"),
            Err(error) => assert_eq!((error.line, "refused"), (Some(4), expected), "{items}"),
            other => panic!("{items}: {other:?}"),
        }
    }
}

#[test]
fn standard_sql_has_the_same_results_on_both_engines() {
    let table = r"
        SELECT id FROM t WHERE n NOT BETWEEN 5 AND 15 OR n IS NULL ORDER BY id DESC => 3; 2
        TABLE t ORDER BY id LIMIT 1 => 1, 10, 'a'
        SELECT count(*) FROM t WHERE id NOT IN (1, NULL) => 0
        SELECT id FROM t WHERE NOT id = 1 AND n > -1 => 2
        SELECT id FROM t WHERE (n > 10) IS NOT TRUE ORDER BY 1 => 1; 3
        SELECT id FROM t WHERE (id, n) IN ((1, 20), (2, 20)) => 2
        SELECT -id AS id FROM t ORDER BY id LIMIT 1 OFFSET 1 => -2
        SELECT CASE id WHEN 3 THEN coalesce(n, 5) ELSE 0 END FROM t ORDER BY t.id => 0; 0; 5
        SELECT id%2, sum(id) FROM t GROUP BY 1 HAVING count(*) > 1 => 1, 4
        SELECT count(n), max(n), count(DISTINCT id % 2) FROM t => 2, 20, 2
        SELECT 0.1 + 0.2, 2-3-4, -2*-3, floor(1.5), ceil(1.5) => 0.3, -5, 6, 1, 2
        SELECT id FROM t WHERE id>-1 AND id<>-2 AND n=+10 AND s LIKE 'a%' => 1
        SELECT date(now() - INTERVAL '2' DAY) => '2029-12-30'
        SELECT n, s INTO @n, @s FROM t WHERE id = 1; SELECT @N+1, @s => 11, 'a'
        SELECT n FROM t WHERE id = 2 FOR UPDATE INTO @n; SELECT id FROM t WHERE n=@n AND id<@n => 2
        SELECT id, @x:=n FROM t WHERE id = 2; SET @x = @x + 1; SELECT @x => 21
        SET @a = 1, @b := 2; SET @a = (SELECT n FROM t WHERE id = 9); SELECT @a, @b => NULL, 2
        SELECT max(n), min(id) AS low FROM t \gset p_; SELECT :p_max, :'p_low' => 20, 1
        UPDATE t SET n = DEFAULT WHERE id < 3; SELECT ROW_COUNT(), count(n) FROM t => 2, 0
        INSERT INTO t (s, id) SELECT 'z', 4; SELECT * FROM t WHERE id = 4 => 4, NULL, 'z'";
    check(MYSQL, table);
    check(POSTGRES, table);
}

#[test]
fn mysql_has_its_own_syntax_and_comparisons() {
    let table = "
        SELECT id FROM t WHERE s = 'b' => 2
        SELECT id FROM t WHERE s = 7 && n <=> NULL => 3
        SELECT 1--1, 7 DIV 2 + 1, if(true, 1, 2), concat('a', NULL), CAST(12 AS CHAR) FROM DUAL => 2, 4, 1, NULL, '12'
        SELECT id FROM t ORDER BY n LIMIT 1, 1 => 1
        INSERT t VALUE (1, 5, '') ON DUPLICATE KEY UPDATE n = n + VALUES(n); SELECT min(n) FROM t => 15
        INSERT INTO t SET id = 1, n = 6 AS new ON DUPLICATE KEY UPDATE n = new.n; SELECT min(n) FROM t => 6
        INSERT IGNORE INTO t (id) VALUES (1); REPLACE t (id) VALUES (2); SELECT sum(n) FROM t => 10
        DELETE FROM t ORDER BY id DESC LIMIT 1; DELETE x FROM t x WHERE x.id = 1; SELECT id FROM t => 2
        DO SLEEP(1); SELECT GET_LOCK('a', -1); SELECT RELEASE_LOCK('a') => 1";
    check(MYSQL, table);
}

#[test]
fn postgres_has_its_own_syntax_and_comparisons() {
    let table = "
        SELECT count(*) FILTER (WHERE s = 'b'), concat('a', NULL) || 'b' FROM t => 0, 'ab'
        SELECT id FROM t WHERE n IS DISTINCT FROM 10 AND id > 2 => 3
        SELECT id FROM t ORDER BY n NULLS FIRST FETCH FIRST ROW ONLY => 3
        SELECT id FROM t ORDER BY id FOR NO KEY UPDATE SKIP LOCKED LIMIT 1 => 1
        INSERT INTO t AS o VALUES (1, 5) ON CONFLICT (id) DO UPDATE SET n = o.n + EXCLUDED.n RETURNING n => 15
        INSERT INTO t VALUES (1), (4) ON CONFLICT ON CONSTRAINT t_pkey DO NOTHING RETURNING id => 4
        UPDATE t SET (n, s) = (1, 'x') WHERE id = 1 RETURNING s INTO @s; SELECT @s => 'x'
        INSERT INTO t SELECT i, i * 2 FROM generate_series(5, 6) g(i) RETURNING n => 10; 12
        INSERT INTO t SELECT generate_series(5, 6), 0 RETURNING id => 5; 6
        INSERT INTO t (SELECT generate_series(5, 10, 2)) RETURNING id => 5; 7; 9
        SELECT n FROM ONLY public.t x WHERE id OPERATOR(pg_catalog.=) 2 FOR KEY SHARE OF x => 20
        SELECT pg_try_advisory_xact_lock(hashtext('a')) => TRUE";
    check(POSTGRES, table);
}

#[test]
fn every_locking_clause_is_read() {
    for (engine, sql, mode, wait) in [
        (MYSQL, "SELECT * FROM t LOCK IN SHARE MODE", Mode::Shared, Wait::Block),
        (MYSQL, "SELECT * FROM t FOR UPDATE SKIP LOCKED", Mode::Exclusive, Wait::SkipLocked),
        (MYSQL, "SET @n = (SELECT max(n) FROM t)", Mode::Shared, Wait::Block),
        (POSTGRES, "SELECT * FROM t FOR KEY SHARE NOWAIT", Mode::KeyShared, Wait::NoWait),
        (POSTGRES, "SELECT * FROM t FOR NO KEY UPDATE OF t", Mode::NoKeyExclusive, Wait::Block),
    ] {
        let [Statement::Query(query)] = &statements(engine, sql)[..] else { panic!("{sql}") };
        assert_eq!(query.locking(), Some(Locking { mode, wait }), "{sql}");
    }
}

#[test]
fn hints_and_conversions_decide_the_index() {
    for (sql, access) in [
        ("DELETE FROM t WHERE s = '7'", Access::Index(1)),
        ("DELETE FROM t WHERE s = 7", Access::TableScan),
        ("DELETE FROM t WHERE id = '1'", Access::Index(0)),
        ("DELETE /*+ INDEX(t by_s) */ FROM t WHERE id = 1 AND s = 'a'", Access::Index(1)),
        ("UPDATE t FORCE INDEX (by_s) SET n = 0 WHERE id = 1 AND s = 'a'", Access::Index(1)),
        ("SELECT * FROM t FORCE INDEX (PRIMARY) WHERE id > 0 AND s = 'a'", Access::Index(0)),
    ] {
        let workload = read(MYSQL, &format!("{START}{sql}"));
        let query = workload.sessions[0].commands[0].query().unwrap();
        assert_eq!(Plan::of(&workload.schema, query).access(), access, "{sql}");
    }
}

#[test]
fn the_setup_and_an_assertion_can_have_subqueries() {
    let query =
        "SELECT (SELECT max(n) FROM t) = 20, EXISTS (SELECT n FROM t WHERE id > 2), NOT EXISTS (SELECT * FROM t)";
    let setup = START.replace("-- session", &format!("{query} INTO @a, @b, @c;\n-- session"));
    assert_eq!(result(MYSQL, &format!("{setup}SELECT @a, @b, @c")), "1, 1, 0");
    assert_eq!(
        read(MYSQL, &format!("{START}BEGIN\n-- assert all\n{query}")).assertions[0].command.statement.queries().len(),
        3
    );
}

#[test]
fn postgres_has_array_literals_and_ilike() {
    let select = |condition| format!("{START}SELECT id FROM t WHERE {condition}");
    assert_eq!(result(POSTGRES, &select("id = ANY ('{3, 1,NULL}'::int[])")), "1; 3");
    assert_eq!(result(POSTGRES, &select("s ILIKE 'b%'")), "2");
    assert_eq!(error(POSTGRES, &select("s = ANY ('{\"a,B\"}')")).line, Some(4));
}

#[test]
fn mysql_casts_wrap_or_are_refused() {
    let table = "
        SELECT CAST(-1 AS UNSIGNED), CAST(n - 12 AS UNSIGNED) FROM t WHERE id = 1 => 18446744073709551615, 18446744073709551614
        SELECT CAST(1.5 AS SIGNED), CAST('7' AS UNSIGNED), CAST(NULL AS SIGNED), CAST('a ' AS CHAR(3)) => 2, 7, NULL, 'a '";
    check(MYSQL, table);

    let table = "
        CAST('1.7' AS SIGNED) => refused
        CAST(18446744073709551615 AS SIGNED) => refused
        CAST(1000 AS DECIMAL(3,1)) => refused";
    check_failures(MYSQL, table);
}

#[test]
fn integers_overflow_at_64_bits_in_mysql() {
    let table = "
        SELECT 2147483647 + 1, 9223372036854775808 + 1 => 2147483648, 9223372036854775809
        SELECT 9223372036854775807 + CAST(1 AS UNSIGNED) => 9223372036854775808
        SELECT sum(9223372036854775807) FROM t => 27670116110564327421";
    check(MYSQL, table);

    let table = "
        9223372036854775807 + 1 => 1690
        -9223372036854775808 - 1 => 1690
        n * 9223372036854775807 => 1690
        1 - 9223372036854775808 => 1690
        CAST(1 AS UNSIGNED) - 2 => 1690
        coalesce(n, 0) + 9223372036854775807 => refused
        abs(-9223372036854775807 - 1) => refused";
    check_failures(MYSQL, table);
}

#[test]
fn integers_overflow_at_the_wider_operand_in_postgres() {
    let table = "
        SELECT 2147483647 + 1::bigint, 2147483648 + 1, 2147483647 + 1.0 => 2147483648, 2147483649, 2147483648.0";
    check(POSTGRES, table);

    let table = "
        9223372036854775807 + 1 => 22003
        n * 1000000000 => 22003
        32767::smallint + 1::smallint => 22003";
    check_failures(POSTGRES, table);
}

#[test]
fn the_cast_of_an_array_applies_to_its_elements() {
    let table = "
        SELECT id FROM t WHERE id = ANY (ARRAY[1.2]::int[]) => 1
        SELECT id FROM t WHERE id <> ALL ((ARRAY[1.46]::numeric(2,1)[])::int[]) => 1; 3";
    check(POSTGRES, table);

    check_failures(POSTGRES, "id = ANY ('{1.2}'::int[]) => refused");
    assert_eq!(error(POSTGRES, &format!("{START}SELECT 1 = ANY (ARRAY[1]::int)")).line, Some(4));
}

#[test]
fn distinct_is_ordered_only_by_what_it_selects() {
    for engine in [MYSQL, POSTGRES] {
        check(engine, "SELECT DISTINCT id % 2 FROM t ORDER BY id % 2 => 0; 1");
        assert_eq!(error(engine, &format!("{START}SELECT DISTINCT id FROM t ORDER BY n")).line, Some(4));
    }

    check(MYSQL, "SELECT DISTINCT id FROM t ORDER BY -id => 3; 2; 1");
    assert_eq!(error(POSTGRES, &format!("{START}SELECT DISTINCT id FROM t ORDER BY -id")).line, Some(4));
}

#[test]
fn an_upsert_can_select_without_a_table() {
    let sql =
        "INSERT INTO t (id) SELECT unnest(ARRAY[1, 4]) ON CONFLICT (id) DO UPDATE SET n = t.n + 1 RETURNING id, n";
    assert_eq!(result(POSTGRES, &format!("{START}{sql}")), "1, 11; 4, NULL");

    let sql = "INSERT INTO t (id) SELECT 1 ON DUPLICATE KEY UPDATE n = 0; SELECT n FROM t WHERE id = 1";
    assert_eq!(result(MYSQL, &format!("{START}{sql}")), "0");
}

#[test]
fn common_expressions_of_postgresql_have_their_values() {
    for (sql, expected) in [
        ("SELECT id FROM t WHERE id = ANY (ARRAY(SELECT id FROM t ORDER BY id DESC LIMIT 1 FOR UPDATE))", "3"),
        ("SELECT date_trunc('day', now() - interval '1 month') = '2029-12-01 00:00:00'", "TRUE"),
        ("SELECT '{}'::jsonb IS NULL", "FALSE"),
    ] {
        assert_eq!(result(POSTGRES, &format!("{START}{sql}")).to_uppercase(), expected);
    }
}
