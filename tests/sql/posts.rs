//! Texts that are not exact. Most have two transactions that update two rows in opposite orders.

use super::{answered, one_level};
use faultline_sql::{Answer, Isolation, Options, Verdict};

const SETUP: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT) ENGINE=InnoDB;\nINSERT INTO t VALUES (1, 10), (2, 20);";

/// `{0}` stands for the setup, and `{1}` and `{2}` for the updates. Each text has its sessions.
const POSTS: &[(&str, [&str; 2])] = &[
    (
        "/* init */ CREATE TABLE t (id INT PRIMARY KEY, v INT);\n/* init */ INSERT INTO t VALUES (1, 1), (2, 2);\n\
             /* t1 */ BEGIN;\n/* t1 */ {1};\n/* t2 */ BEGIN;\n/* t2 */ {2};\n/* t1 */ {2};\n/* t2 */ {1};",
        ["t1", "t2"],
    ),
    ("{0}\nann> BEGIN;\nbob> BEGIN;\nann> {1};\nbob> {2};\nann> {2};\nbob> {1};", ["ann", "bob"]),
    (
        "{0}\nBEGIN; -- web\nBEGIN; -- cron\n{1}; -- web\n{2}; -- cron\n{2}; -- web, waits\n{1}; -- cron",
        ["web", "cron"],
    ),
    ("{0}\n-- Ann\nBEGIN;\n{1};\n-- Bob\nBEGIN;\n{2};\n-- Ann\n{2};\n-- Bob\n{1};", ["Ann", "Bob"]),
    ("{0}\n\nBEGIN;\n{1};\n{2};\nCOMMIT;\n\nBEGIN;\n{2};\n{1};\nCOMMIT;", ["A", "B"]),
    ("{0}\n\nbegin;\n{1};\n{2};\n\nbegin;\n{2};\n{1};", ["A", "B"]),
    ("{0}\n| Ann | Bob |\n|--|--|\n| BEGIN; | BEGIN; |\n| {1}; | {2}; |\n| {2}; | {1}; |", ["Ann", "Bob"]),
    (
        "{0}\n| # | who | SQL |\n|-|-|-|\n| 1 | x | BEGIN |\n| 2 | y | BEGIN |\n| 3 | x | {1} |\n| 4 | y | {2} |\n\
             | 5 | x | {2} |\n| 6 | y | {1} |",
        ["x", "y"],
    ),
    (
        "I don't see why this deadlocks\n\n```sql\n{0}\n```\n\nIn the first session:\n```\nBEGIN;\n{1};\n```\n\
             Then, in session 2:\n```\nBEGIN;\n{2};\n{1};\n```\nBack in session 1, I run:\n```\n{2};\n```\n\
             Update: `{2}` is what fails.",
        ["1", "2"],
    ),
    (
        "> 事务A先执行：\n> BEGIN;\n> {1};\n> {2};\n> 然后事务B执行：\n> BEGIN;\n> {2};\n> {1};\n表结构如下：\n{0}",
        ["A", "B"],
    ),
    ("{0}\nSession 1: pays\n“BEGIN;”\n`{1};`\n{2};\nSession 2:\nBEGIN;\n{2};\n{1};", ["1", "2"]),
    (
        "mysql session 1:\n{0}\nBEGIN;\n{1};\nmysql session 2:\nBEGIN;\n{2};\nmysql session 1:\n{2};\nmysql session 2:\n{1};",
        ["1", "2"],
    ),
    (
        "{0}\nSession 1: use UPDATE to pay (INSERT INTO gives the same)\nBEGIN;\n{1};\n{2};\nSession 2:\nBEGIN;\n{2};\n{1};",
        ["1", "2"],
    ),
    (
        "{0}\n/* t1:wait */ begin;\n/* t2 */ begin;\n/* t1 */ {1};\n/* t2 */ {2};\n/* t1:wait */ {2};\n/* t2 */ {1};\n\
         -- t2 >> E1213: Deadlock found when trying to get lock; try restarting transaction",
        ["t1", "t2"],
    ),
    ("{0}\n-- Session 1\nBEGIN;\n{1};\n{2};\nCOMMIT;\n-- the cron job\nBEGIN;\n{2};\n{1};\nCOMMIT;", ["1", "2"]),
    ("{0}\nAnn\tBob\nBEGIN;\tBEGIN;\n{1};\t{2};\n{2};\t{1};", ["Ann", "Bob"]),
    ("order.total = sum;\nupdate(order);\n{0}\nT1> BEGIN; {1}; {2};\nreturn;\nT2> BEGIN; {2}; {1};", ["1", "2"]),
    ("How to repeat:\n{0}\ncon1:\nBEGIN;\n{1};\ncon2:\nBEGIN;\n{2};\ncon1:\n{2};\ncon2:\n{1};", ["1", "2"]),
    ("{0}\nIn psql #1:\nBEGIN;\n{1};\nIn psql #2:\nBEGIN;\n{2};\n{1};\nBack in psql #1 on MySQL 8:\n{2};", ["1", "2"]),
    ("{0}\nshell 1> BEGIN; {1}; {2};\nshell 2> BEGIN; {2}; {1};", ["shell-1", "shell-2"]),
    (
        "{0}\nThe first transaction does:\nBEGIN;\n{1};\n{2};\nCOMMIT;\nand the cron job:\nBEGIN;\n{2};\n{1};\nCOMMIT;",
        ["1", "2"],
    ),
    ("{0}\nSession 1:\nBEGIN;\n{1};\n{2};\nCOMMIT;\n\nBEGIN;\n{2};\n{1};\nCOMMIT;", ["1", "2"]),
    ("{0}\n| Time | T1 | T2 |\n|-|-|-|\n| 1 BEGIN; | {1}; | |\n| 2 | | BEGIN; {2}; |\n| 3 | {2}; | {1}; |", ["1", "2"]),
    (
        "Deadlock\nUpdate deadlocks with update\n{0}\nSession 1:\nBEGIN;\n{1};\n{2};\nSession 2:\nBEGIN;\n{2};\n{1};",
        ["1", "2"],
    ),
    (
        "{0}\nT1> BEGIN;\nT2> BEGIN;\nT1> {1};\nso far so good\nT2> {2};\nT1> {2};\nthis one hangs, I don't know why\nT2> {1};",
        ["1", "2"],
    ),
    (
        "{0}\nBoth sessions:\nSET autocommit = 1;\nSession 1:\nBEGIN;\n{1};\n{2};\nSession 2:\nBEGIN;\n{2};\n{1};",
        ["1", "2"],
    ),
    (
        "{0}\n1. In connection 1, run `BEGIN; {1};`\n2. In connection 2, run `BEGIN; {2};`\n\
         3. In connection 1, run `{2};`\n4. In connection 2, run `{1};`",
        ["1", "2"],
    ),
    (
        "{0}\n首先，事务一执行：BEGIN; {1};\n事务二也执行：BEGIN; {2};\n事务一再更新：{2};\n事务二更新：{1};",
        ["一", "二"],
    ),
];

fn filled(post: &str, second: u32) -> String {
    let update = |id| format!("UPDATE t SET v = v + 1 WHERE id = {id}");
    post.replace("{0}", SETUP).replace("{1}", &update(1)).replace("{2}", &update(second))
}

fn read(text: &str) -> Answer {
    let outcome = faultline_sql_parser::answer(text, &Options::default(), one_level(), &mut |_| None);
    outcome.unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]))
}

/// The answer for the proposed text, which must be exact.
fn adopted(answer: &Answer, text: &str) -> Answer {
    let sql = answer.proposal.as_ref().unwrap_or_else(|| panic!("no proposal for\n{text}")).sql();
    let exact = read(&sql);
    assert_eq!((&exact.proposal, &exact.sessions), (&None, &answer.sessions), "{sql}");
    exact
}

fn has_pass(answer: &Answer) -> bool {
    let levels = answer.findings.iter().flat_map(|it| &it.other_levels).map(|it| it.verdict);
    answer.findings.iter().map(|it| it.verdict).chain(levels).any(|it| it == Verdict::Verified)
}

#[test]
fn a_guess_finds_a_deadlock() {
    for (post, sessions) in POSTS {
        let text = filled(post, 2);
        let answer = read(&text);
        assert_eq!(answer.sessions, sessions, "{text}");
        assert_eq!(answer.findings[0].verdict, Verdict::Violated, "{text}");
        assert_eq!(adopted(&answer, &text).findings[0].verdict, Verdict::Violated, "{text}");
    }
}

#[test]
fn a_guess_passes_only_once_it_is_adopted() {
    for (post, _) in POSTS {
        let text = filled(post, 1);
        let answer = read(&text);
        assert_eq!(answer.findings[0].verdict, Verdict::NotChecked, "{text}");
        assert_eq!(adopted(&answer, &text).findings[0].verdict, Verdict::Verified, "{text}");
    }
}

#[test]
fn an_unclear_text_is_answered_and_passes_at_no_level() {
    for post in [
        // The last two statements could be either's.
        "{0}\nBEGIN;\n{1};\n\nBEGIN;\n{2};\n\n{2};\n{1};",
        "{0}\nBEGIN;\nBEGIN;\n{1};\n{2};\n{2};\n{1};",
        // Remarks and step numbers are no sessions.
        "{0}\nBEGIN; -- ok\nBEGIN; -- ok\n{1}; -- ok\n{2}; -- ok\n{2}; -- blocks\n{1}; -- blocks",
        "{0}\n1: BEGIN;\n2: BEGIN;\n3: {1};\n4: {2};\n5: {2};\n6: {1};",
        // A sentence has a statement, or changes the session.
        "{0}\nSession 1:\nBEGIN;\n{1};\n{2};\nSession 2:\nBEGIN;\n{2};\nIt then runs `DELETE FROM t WHERE id = 1` too.",
        "{0}\nSession 1:\nBEGIN;\n{1};\nSession 2:\nBEGIN;\n{2};\n{1};\nNow the other session does this:\n{2};",
        "Why is that?\n{0}\nSession 1:\nBEGIN;\n{1};\n{2};\nSession 2:\nBEGIN;\n{2};\nDelet from t where id in (1)",
        // A comment may begin a third session.
        "{0}\n-- session A\nBEGIN;\n{1};\n{2};\nCOMMIT;\n-- the nightly job\nBEGIN;\n{2};\n{1};\nCOMMIT;\n-- session B\nSELECT * FROM t;",
        "{0}\n-- session A\nBEGIN;\n{1};\n{2};\nCOMMIT;\n-- 另一个窗口同时执行\nBEGIN;\n{2};\n{1};\nCOMMIT;\n-- session B\nSELECT * FROM t;",
        // Or it may go back to an earlier one.
        "{0}\n-- Session 1\nBEGIN;\n{1};\n-- Session 2\nBEGIN;\n{2};\n{1};\n-- back in the left window\n{2};",
        "{0}\n-- 会话 A\nBEGIN;\n{1};\n-- 会话 B\nBEGIN;\n{2};\n{1};\n/* 切回左边再执行 */\n{2};",
        "{0}\nT1:\n{1};\nT2:\n{2};\n{1};\n# and again\n{2};",
        // A statement or a marker is out of place.
        "{0}\nBEGIN; -- T1\n{1};\n{2}; -- T2",
        "{0}\n| T1 | T2 |\n| BEGIN; | BEGIN; | {1}; |",
        "{0}\n-- session A\nBEGIN;\n{1};\n{2};\nCOMMIT;\n-- sesion B\nBEGIN;\n{2};\n{1};",
        "{0}\n-- session A\nBEGIN;\n{1};\n{2};\nCOMMIT;\n-- T2\nBEGIN;\n{2};\n{1};",
    ] {
        let text = filled(post, 2);
        let answer = answered(&text, "").unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]));
        assert!(answer.proposal.is_some() && !has_pass(&answer), "{text}");
    }
}

#[test]
fn no_line_of_prose_refuses_a_text_or_lets_it_pass() {
    let sentences = [
        "Why does this hang?",
        "Update: it's the same on 8.0",
        "Select the second window and go on",
        "Insert deadlocks",
        "figure 2",
        "1)",
        "(see the \"manual\" for more",
        "I tried SELECT ... FOR UPDATE, but no luck; any ideas?",
        "with the default level",
        "set up as follows",
        "It costs $5 and 100% of the CPU :-(",
        "C:\\Users\\me> mysql -u root",
        "* T1 waits here",
        "Edit 2 -- thanks, Bob",
        "然后就死锁了，为什么？",
        "update 语句会加锁",
        "**Result**",
        "SELECT ... FOR UPDATE;",
        "https://example.com/a?b=c",
    ];
    for sessions in [
        "-- session A\nBEGIN;\n{1};\n{2};\n-- session B\nBEGIN;\n{2};\n{1};",
        "T1> BEGIN\nT2> BEGIN\nT1> {1}\nT2> {2}\nT1> {2}\nT2> {1}",
    ] {
        let text = filled(&format!("{{0}}\n{sessions}"), 1);
        for sentence in sentences {
            for position in [0, 2, 5, text.lines().count()] {
                let mut lines = Vec::from_iter(text.lines());
                lines.insert(position, sentence);
                let text = lines.join("\n");
                let answer = read(&text);
                assert!(answer.sessions.len() >= 2 && !has_pass(&answer), "{text}");
            }
        }
    }
}

#[test]
fn a_missing_schema_is_drafted_and_marked_as_a_guess() {
    for (first, second, verdict) in [
        (
            "UPDATE a SET n = n - 1 WHERE id = 1; UPDATE a SET n = n + 1 WHERE id = 2;",
            "UPDATE a SET n = 0 WHERE id = 2; UPDATE a SET n = 0 WHERE id = 1;",
            Verdict::Violated,
        ),
        (
            "UPDATE orders o SET state = 'paid' WHERE o.order_no = 'X7'; DELETE FROM `cart` WHERE user_id = 3;",
            "SELECT total FROM `cart` WHERE user_id = 3 FOR UPDATE; UPDATE orders SET seen_at = NOW() WHERE order_no = 'X7';",
            Verdict::Violated,
        ),
        (
            "DELETE FROM tag WHERE id = 5; INSERT INTO tag (id, name) VALUES (5, 'a');",
            "DELETE FROM tag WHERE id = 6; INSERT INTO tag VALUES (6, 'b');",
            Verdict::Violated,
        ),
        ("UPDATE a SET n = n - 1 WHERE id = 1;", "UPDATE a SET n = n + 1.5 WHERE id = 1;", Verdict::NotChecked),
    ] {
        let text = format!("-- session A\nBEGIN; {first} COMMIT;\n-- session B\nBEGIN; {second} COMMIT;");
        let answer = read(&text);
        assert_eq!(answer.findings[0].verdict, verdict, "{text}");
        assert!(answer.proposal.as_ref().is_some_and(|it| it.guessed_schema.is_some()) && !has_pass(&answer), "{text}");
        assert_eq!(adopted(&answer, &text).findings[0].verdict, verdict, "{text}");

        let confirmed = read(&answer.proposal.unwrap().sql().replace("-- guessed", ""));
        assert_eq!(confirmed.findings[0].verdict == Verdict::Verified, verdict == Verdict::NotChecked, "{text}");
    }
}

#[test]
fn a_post_is_checked_on_the_engine_that_it_names() {
    let sessions = "CREATE TABLE t (id INT PRIMARY KEY, v INT);\nT1> BEGIN; {1};\nT2> BEGIN; {2};";
    for (prose, engine) in [("I'm using PostgreSQL 16.", "PostgreSQL"), ("We moved from Postgres to MySQL.", "MySQL")] {
        assert_eq!(read(&filled(&format!("{prose}\n{sessions}"), 2)).engine.name(), engine);
    }
}

#[test]
fn a_post_is_checked_at_the_only_level_that_it_names() {
    for (prose, level) in [
        ("We run MySQL at read-committed.", Isolation::ReadCommitted),
        ("隔离级别是读已提交。", Isolation::ReadCommitted),
        ("线上死锁（MySQL 5.7，RC）", Isolation::ReadCommitted),
        ("We moved from RC to REPEATABLE READ, and back.", Isolation::RepeatableRead),
        ("Is this serializable?", Isolation::RepeatableRead),
    ] {
        let text = filled(&format!("{prose}\n{{0}}\nT1> BEGIN; {{1}};\nT2> BEGIN; {{2}};"), 2);
        let answer = read(&text);
        assert_eq!([answer.isolation, adopted(&answer, &text).isolation], [level; 2], "{text}");
    }
}

#[test]
fn a_mistake_in_a_statement_is_still_an_error() {
    for (statement, cause) in
        [("UPDATE t SET w = 1 WHERE id = 1;", "w"), ("UPDTE t SET v = 1;", "UPDTE"), ("LOCK TABLES t WRITE;", "lock")]
    {
        let text = filled(&format!("Why?\n{{0}}\nSession 1:\n{{1}};\nSession 2:\n{statement}"), 2);
        let error = answered(&text, "").unwrap_err().remove(0);
        assert!(error.line == Some(7) && error.message.en.contains(cause), "{error}");
    }
}

#[test]
fn a_label_on_a_statement_beats_a_sentence_above_it() {
    let answer = read(include_str!("witnesses/sentence-before-labels.sql"));
    assert!(answer.headline().unwrap().sentence.en.contains("lost update"));

    let layouts = [
        "BEGIN; -- T1\nBEGIN; -- T2\n{1}; -- T1\n{2}; -- T2\n{2}; -- T1, waits\n{1}; -- T2",
        "BEGIN; -- T1 begins\nBEGIN; -- T2 too\n{1}; -- T1 locks\n{2}; -- T2 locks\n{2}; -- T1 waits\n{1}; -- T2 fails",
        "BEGIN; -- web\nBEGIN; -- cron\n{1}; -- web\n{2}; -- cron\n{2}; -- web\n{1}; -- cron",
        "ann> BEGIN;\nbob> BEGIN;\nann> {1};\nbob> {2};\nann> {2};\nbob> {1};",
        "T1> BEGIN;\nT2> BEGIN;\nT1> {1};\nT2> {2};\nT1> {2};\nT2> {1};",
    ];
    for layout in layouts {
        for sentence in ["Two transactions, T1 and T2, run.", "-- T1 and T2 both update", "事务A和事务B同时执行："]
        {
            for position in [1, 2, 5] {
                let text = filled(&format!("{{0}}\n{layout}"), 2);
                let mut lines = Vec::from_iter(text.lines());
                lines.insert(position, sentence);
                let text = lines.join("\n");
                let answer = read(&text);
                assert_eq!((answer.sessions.len(), answer.findings[0].verdict), (2, Verdict::Violated), "{text}");
            }
        }
    }
}

#[test]
fn sentences_name_the_statements_that_have_no_label() {
    let post = "{0}\nFirst T1 runs:\nBEGIN;\n{1};\nThen T2 runs:\nBEGIN;\n{2};\n{2}; -- T1\n{1}; -- T2";
    assert_eq!(read(&filled(post, 2)).findings[0].verdict, Verdict::Violated);
}

#[test]
fn a_label_or_a_sentence_that_is_passed_over_lets_nothing_pass() {
    for post in [
        "{0}\nT2:\nBEGIN; -- T1\n{1}; -- T1\nBEGIN; -- T2\n{1}; -- T2",
        "{0}\n-- and here T1 adds a row\nINSERT INTO t VALUES (3, 0);\nT2> {1};\nT1> {1};",
    ] {
        assert!(!has_pass(&read(&filled(post, 2))), "{post}");
    }
}

/// The schema with which a text runs once.
fn drafted(text: &str) -> String {
    let outcome = faultline_sql_parser::answer(text, &Options::parse("order=a").unwrap(), one_level(), &mut |_| None);
    outcome.unwrap_or_else(|errors| panic!("{}\n{text}", errors[0])).proposal.unwrap().guessed_schema.unwrap()
}

#[test]
fn any_name_can_be_a_column_of_a_drafted_table() {
    let names = "no value key mode share lock skip locked nowait of do nothing duplicate conflict end offset ignore replace \
        excluded index spatial fulltext status date user count 编号 `order` `from`";
    for name in names.split(' ').chain(["`unit price`"]) {
        let text = format!(
            "-- session A\nSELECT {name} FROM t WHERE {name} = 1 FOR UPDATE; INSERT INTO t (id, {name}) VALUES (1, 9); \
            UPDATE t SET {name} = {name} * 2 WHERE id > 0 AND t.{name} = 2;"
        );
        let schema = drafted(&text);
        assert!(schema.starts_with(&format!("CREATE TABLE t (id BIGINT, {name} BIGINT, PRIMARY")), "{schema}");
    }
}

#[test]
fn no_keyword_is_drafted_as_a_column() {
    for sql in [
        "SELECT * FROM t WHERE id = 1 AND value IS NOT NULL ORDER BY value DESC LIMIT 1 FOR UPDATE SKIP LOCKED",
        "SELECT DISTINCT value FROM t x WHERE x.id NOT IN (1, 2) LOCK IN SHARE MODE",
        "SELECT value FROM t WHERE id BETWEEN 1 AND 2 FOR NO KEY UPDATE OF t NOWAIT",
        "INSERT INTO t (id, value) VALUE (1, 2) ON DUPLICATE KEY UPDATE value = VALUES(value)",
        "INSERT INTO t (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET value = EXCLUDED.value RETURNING id",
        "INSERT IGNORE INTO t SET id = 1, value = 2",
        "UPDATE t SET value = CASE WHEN id > 1 THEN -1 ELSE NULL END WHERE NOT id = 2",
    ] {
        let schema = drafted(&format!("-- session A\n{sql};"));
        assert!(schema.starts_with("CREATE TABLE t (id BIGINT, value BIGINT, PRIMARY"), "{sql}: {schema}");
    }
}

#[test]
fn the_sessions_of_the_readme_deadlock_without_their_schema() {
    let session = |no| {
        format!(
            "BEGIN; SELECT * FROM orders WHERE no = {no} FOR UPDATE; INSERT INTO orders (no) VALUES ({no}); COMMIT;"
        )
    };
    assert_eq!(read(&super::file("", &[&session(13), &session(17)])).findings[0].verdict, Verdict::Violated);
}

#[test]
fn a_table_is_read_from_inline_code_and_a_suggested_index_is_not() {
    let sessions =
        "Session 1:\nBEGIN;\n{1};\n{2};\nSession 2:\nBEGIN;\n{2};\n{1};\nWould `CREATE INDEX by_v ON t (v)` help?";
    let rows = "INSERT INTO t VALUES (1, 1), (2, 2)";
    for setup in [
        format!("Create the table with `CREATE TABLE t (id INT PRIMARY KEY, v INT)`, with `{rows}` as rows."),
        format!("表结构是`CREATE TABLE `t` (`id` INT PRIMARY KEY, `v` INT COMMENT 'a`b')`，数据是`{rows}`。"),
        format!("It's ``CREATE TABLE `t` (`id` INT PRIMARY KEY, v INT);`` here.\n{rows};"),
        format!("`CREATE TABLE `t` (\n  `id` INT,\n`v` INT,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB`\n{rows};"),
        format!("We ran `CREATE TABLE` (once) and `CREATE TABLE t (id INT PRIMARY KEY, v INT)`\n{rows};"),
    ] {
        let text = filled(&format!("{setup}\n{sessions}"), 2);
        let answer = read(&text);
        assert_eq!(adopted(&answer, &text).findings[0].verdict, Verdict::Violated, "{text}");
        let proposal = answer.proposal.unwrap();
        assert!(proposal.guessed_schema.is_none() && !proposal.sql().contains("by_v"), "{}", proposal.sql());
    }
}
