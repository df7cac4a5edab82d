//! The cause of a deadlock, and the changes that the search has confirmed.

use super::{TABLE, answered, example, file};
use faultline_sql::answer::Finding;
use faultline_sql::{EXAMPLES, NO_DEADLOCK, Options, Verdict};

const FAMILY: &str = "CREATE TABLE p (id INT PRIMARY KEY, v INT); INSERT INTO p VALUES (1, 0); \
    CREATE TABLE c (id INT PRIMARY KEY, p_id INT, CONSTRAINT fk_p FOREIGN KEY (p_id) REFERENCES p (id));";

fn deadlock(source: &str, query: &str) -> Finding {
    answered(source, &format!("{query}&property={NO_DEADLOCK}")).unwrap().findings.remove(0)
}

fn two(setup: &str, first: &str, second: &str) -> String {
    file(setup, &[&format!("BEGIN; {first}; COMMIT;"), &format!("BEGIN; {second}; COMMIT;")])
}

fn child_then_parent() -> String {
    let session = |id| format!("INSERT INTO c VALUES ({id}, 1); SELECT * FROM p WHERE id = 1 FOR UPDATE");
    two(FAMILY, &session(1), &session(2))
}

fn opposite_orders() -> String {
    let update = |id| format!("UPDATE t SET v = 0 WHERE id = {id}");
    two(TABLE, &[1, 2].map(update).join("; "), &[2, 1].map(update).join("; "))
}

#[test]
fn the_cause_is_named() {
    let twice = |sql: &str| two(TABLE, sql, sql);
    let gap = twice("SELECT * FROM t WHERE id = 5 FOR UPDATE; INSERT INTO t VALUES (5, 0)");
    let upgrade = twice("SELECT * FROM t WHERE id = 1 FOR SHARE; UPDATE t SET v = 0 WHERE id = 1");
    let plain = twice("SELECT * FROM t WHERE id = 1; UPDATE t SET v = 0 WHERE id = 1");
    let keys = two(TABLE, "INSERT INTO t VALUES (5, 0), (6, 0)", "INSERT INTO t VALUES (6, 0), (5, 0)");

    for (source, query, cause) in [
        (child_then_parent(), "engine=mysql", "the foreign key fk_p"),
        (child_then_parent(), "engine=postgresql", "the foreign key fk_p"),
        (opposite_orders(), "engine=mysql", "the lock order"),
        (opposite_orders(), "engine=postgresql", "the lock order"),
        (gap, "engine=mysql", "a gap lock"),
        (upgrade, "engine=postgresql", "a lock upgrade"),
        (plain, "engine=mysql&isolation=serializable", "the isolation level"),
        (keys.clone(), "engine=mysql", "the duplicate-key check"),
        (keys, "engine=postgresql", "a unique key"),
    ] {
        let finding = deadlock(&source, query);
        let named = finding.cause.unwrap().en;
        assert!(named.starts_with(&format!("The cause is {cause}")), "{query}: {named}\n{source}");
        assert_eq!(finding.cycle.iter().map(|wait| wait.is_victim).filter(|it| *it).count(), 1);
        assert!(finding.advice.last().unwrap().text.en.contains("must retry"));
    }
}

#[test]
fn following_the_advice_ends_the_deadlock() {
    let mut followed = [0, 0];
    let examples = EXAMPLES.iter().map(|it| example(it.id));
    for source in examples.chain([child_then_parent(), opposite_orders()]) {
        for engine in ["engine=mysql", "engine=postgresql"].into_iter().filter(|it| answered(&source, it).is_ok()) {
            for advice in deadlock(&source, engine).advice {
                if let Some(level) = &advice.isolation {
                    assert_eq!(deadlock(&source, &format!("{engine}&isolation={level}")).verdict, Verdict::Verified);
                    followed[0] += 1;
                }
                if !advice.sql.is_empty() {
                    let locked = source.replace("BEGIN;", &format!("BEGIN; {}", advice.sql.join(" ")));
                    assert_eq!(deadlock(&locked, engine).verdict, Verdict::Verified, "{locked}");
                    assert_eq!(deadlock(&advice.fixed.unwrap(), engine).verdict, Verdict::Verified, "{source}");
                    followed[1] += 1;
                }
            }
        }
    }
    assert!(followed.iter().all(|count| *count > 0), "{followed:?}");
}

#[test]
fn a_level_that_also_deadlocks_is_not_offered() {
    assert!(deadlock(&opposite_orders(), "engine=mysql").advice.iter().all(|advice| advice.isolation.is_none()));
}

#[test]
fn a_text_that_suits_both_engines_is_checked_on_both() {
    let gap = "SELECT * FROM t WHERE id = 5 FOR UPDATE; INSERT INTO t VALUES (5, 0)";
    let other = |query| answered(&two(TABLE, gap, gap), query).unwrap().other_engine;
    assert!(
        other("").unwrap().en.contains("PostgreSQL differs at read committed. Can these transactions deadlock? No")
    );
    assert_eq!(other("engine=mysql"), None);
}

#[test]
fn a_read_inside_an_insert_is_no_duplicate_key_check() {
    let setup = "CREATE TABLE bill (id INT PRIMARY KEY AUTO_INCREMENT, shop INT, no INT, KEY by_shop (shop, no)); \
        INSERT INTO bill (shop, no) VALUES (1, 1), (5, 1);";
    let next = "INSERT INTO bill (shop, no) SELECT 2, COALESCE(MAX(no), 0) + 1 FROM bill WHERE shop = 2";
    let cause = deadlock(&two(setup, &format!("{next}; {next}"), next), "engine=mysql").cause.unwrap();
    assert!(cause.en.starts_with("The cause is a read inside a write"), "{cause}");
}

#[test]
fn a_fix_that_suits_only_the_sample_rows_is_not_offered() {
    let setup = "CREATE TABLE member (id INT PRIMARY KEY, mail TEXT, live BOOLEAN); \
        CREATE UNIQUE INDEX one_mail ON member (mail) WHERE live; \
        INSERT INTO member VALUES (1, 'x', false), (2, 'x', false), (3, 'y', false), (4, 'y', false);";
    let activate = |ids: [u8; 2]| ids.map(|id| format!("UPDATE member SET live = true WHERE id = {id}")).join("; ");
    let finding = deadlock(&two(setup, &activate([1, 3]), &activate([4, 2])), "engine=postgresql");

    assert!(finding.cause.unwrap().en.starts_with("The cause is a unique key in one_mail"));
    assert!(finding.advice.iter().all(|advice| advice.sql.is_empty()));
    assert!(finding.advice[0].text.en.starts_with("Not confirmed"));
}

#[test]
fn an_upgrade_that_passes_a_waiter_deadlocks_on_older_servers() {
    let lock = "SELECT * FROM p WHERE id = 1 FOR UPDATE";
    let passing = two(FAMILY, &format!("INSERT INTO c VALUES (1, 1); {lock}"), lock);
    let ordered = two(FAMILY, &format!("{lock}; INSERT INTO c VALUES (1, 1)"), lock);

    for (source, engine, is_told) in
        [(&passing, "mysql", true), (&passing, "postgresql", false), (&ordered, "mysql", false)]
    {
        let finding = deadlock(source, &format!("engine={engine}"));
        assert_eq!((finding.verdict, finding.sentence.en.contains("Older servers")), (Verdict::Verified, is_told));
    }
}

/// The text with the lock order fixed, which must pass as the page checks it.
fn fixed(source: &str) -> String {
    let answer = answered(source, "").unwrap();
    let fixed = answer.findings[0].advice.iter().find_map(|it| it.fixed.clone());
    let fixed = fixed.unwrap_or_else(|| panic!("no fix for\n{source}"));
    let finding = deadlock(&fixed, &Options::default().of_fix(&answer).to_string());
    assert!(finding.verdict == Verdict::Verified && !finding.has_warning(), "{}\n{fixed}", finding.sentence);
    fixed
}

#[test]
fn the_fix_for_lock_order_adds_its_lines_and_changes_nothing_else() {
    let source = example("lock-order");
    let locks = [1, 2].map(|id| format!("SELECT 1 FROM accounts WHERE id = {id} FOR UPDATE;\n")).concat();
    assert_eq!(fixed(&source), source.replace("BEGIN;\n", &format!("BEGIN;\n{locks}")));
}

#[test]
fn the_fix_for_lock_order_passes_however_the_sessions_are_written() {
    let [one, two] = [1, 2].map(|id| format!("UPDATE t SET v = v + 1 WHERE id = {id};"));
    let both =
        |start: &str| file(TABLE, &[&format!("{start} {one} {two} COMMIT;"), &format!("{start} {two} {one} COMMIT;")]);
    let log = include_str!("logs/postgresql-lock-order.log");
    for source in [
        both("BEGIN;"),
        both("BEGIN;").replace('\n', "\r\n"),
        both("START TRANSACTION;\n "),
        both("SET autocommit = 0;"),
        both(""),
        both("BEGIN TRANSACTION; SET TRANSACTION ISOLATION LEVEL READ COMMITTED;"),
        both(&format!("BEGIN; {one} COMMIT; BEGIN;")),
        both("BEGIN;").replace(" t ", " `order` ").replace("id", "`key`"),
        format!("{TABLE}\nT1> BEGIN;\nT2> BEGIN;\nT1> {one}\nT2> {two}\nT1> {two}\nT2> {one}"),
        format!("{TABLE}\n{one} -- T1\n{two} -- T2\n{two} -- T1\n{one} -- T2"),
        format!("{TABLE}\n| T1 | T2 |\n|-|-|\n| BEGIN; | BEGIN; |\n| {one} | {two} |\n| {two} | {one} |"),
        format!("Why does this hang?\n{}", both("BEGIN;")),
    ] {
        fixed(&source);
    }

    let logged = both("BEGIN;").replace(" t ", " account ") + log;
    let answer = answered(&fixed(&logged), "").unwrap();
    assert!(answer.reproduction.unwrap().text.en.starts_with("Fixed"));
}
