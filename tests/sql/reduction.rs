//! The search that runs independent statements and the steps of long ones in one order, against the search of every order.
//!
//! `FAULTLINE_SQL_PROGRAMS` sets how many random SQL files are tried at each isolation level; the default is 8.
//! An eighth as many have long statements.

use super::{checked, file, one_level};
use faultline_sql::{Answer, Budget, Verdict};

fn budget(reduces: bool) -> Budget {
    let mut budget = one_level();
    budget.states = 4_000;
    budget.reduces = reduces;
    budget
}

fn verdicts(answer: &Answer) -> Vec<Verdict> {
    answer.findings.iter().map(|finding| finding.verdict).collect()
}

/// Returns the verdicts, and whether the reduction has saved any states.
fn compare(source: &str, query: &str) -> (Vec<Verdict>, bool) {
    let full = checked(source, query, budget(false)).unwrap();
    let reduced = checked(source, query, budget(true)).unwrap();
    for (expected, actual) in verdicts(&full).into_iter().zip(verdicts(&reduced)) {
        assert!(expected == actual || expected == Verdict::NoViolationFound, "{expected:?} for {query}\n{source}");
    }
    (verdicts(&full), reduced.states < full.states)
}

/// Few enough rows that statements often meet or are neighbours, and enough that they often do not.
const SETUP: &str = "CREATE TABLE p (id INT PRIMARY KEY, k INT, u INT UNIQUE, v INT); CREATE INDEX by_k ON p (k); \
    CREATE TABLE c (id SERIAL PRIMARY KEY, p_id INT, v INT, FOREIGN KEY (p_id) REFERENCES p (id) ON DELETE CASCADE); \
    INSERT INTO p VALUES (2, 2, 8, 0), (4, 2, 6, 0), (6, 6, 4, 0), (8, 8, 2, 0), (10, 14, 10, 0), (12, 12, 12, 0), (14, 10, 14, 0); \
    INSERT INTO c (p_id, v) VALUES (2, 0), (6, 0);";

/// Each `?` stands for a number from 1 to 15, near the others of its statement.
const STATEMENTS: [&str; 20] = [
    "SELECT * FROM p WHERE id = ?",
    "SELECT * FROM p WHERE k = ?",
    "SELECT * FROM p WHERE id = ? FOR UPDATE",
    "SELECT * FROM p WHERE u = ? FOR SHARE",
    "SELECT count(*) FROM p WHERE id BETWEEN ? AND ?",
    "UPDATE p SET v = v + 1 WHERE id = ?",
    "UPDATE p SET v = v + 1 WHERE id IN (?, ?)",
    "UPDATE p SET v = v * 2 + 1 WHERE k = ?",
    "UPDATE p SET k = ? WHERE id = ?",
    "UPDATE p SET u = ? WHERE id = ?",
    "DELETE FROM p WHERE id = ?",
    "DELETE FROM p WHERE k BETWEEN ? AND ?",
    "INSERT INTO p VALUES (?, ?, ?, 0)",
    "INSERT INTO p VALUES (?, ?, NULL, 0)",
    "INSERT INTO c (p_id, v) VALUES (?, 1)",
    "UPDATE c SET v = v + 1 WHERE p_id = ?",
    "SELECT * FROM p WHERE k > ? ORDER BY k, id LIMIT 1 FOR UPDATE SKIP LOCKED",
    "UPDATE p SET k = k + 1 WHERE u = ?",
    "INSERT INTO c (p_id, v) SELECT id, v FROM p WHERE id = ?",
    "UPDATE p SET v = 5 WHERE id = (SELECT p_id FROM c WHERE id = 1)",
];

/// Each call returns a number below its argument.
fn generator(seed: u64) -> impl FnMut(usize) -> usize {
    let mut state = seed.wrapping_mul(0x9E37_79B9_7F4A_7C15);
    move |bound| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % bound
    }
}

fn files_per_level() -> usize {
    std::env::var("FAULTLINE_SQL_PROGRAMS").map_or(8, |count| count.parse().unwrap())
}

fn random_file(seed: u64) -> String {
    let mut below = generator(seed);

    // The last four can touch any row, which leaves little to reduce.
    let kinds = STATEMENTS.len() - if below(4) == 0 { 0 } else { 4 };
    let lengths = [&[3, 3][..], &[2, 2], &[2, 2], &[2, 2, 1]][below(4)];
    let mut sessions = Vec::new();
    for (session, &length) in lengths.iter().enumerate() {
        let mut statements = Vec::new();
        for _ in 0..length {
            let parts = STATEMENTS[below(kinds)].split('?').map(str::to_owned);
            let lowest = if below(2) == 0 { 1 } else { 1 + below(13) };
            statements.extend(parts.reduce(|sql, rest| format!("{sql}{}{rest}", lowest + below(3))));
        }

        // Random statements seldom conflict in a cycle, so short sessions also update two rows in opposite orders.
        if lengths == [2, 2] {
            let update = |id| format!("UPDATE p SET v = v * 2 + {session} WHERE id = {id}");
            statements.insert(below(length + 1), update([12, 14][session]));
            statements.push(update([14, 12][session]));
        }

        let statements = statements.join("; ");
        let end = if below(4) == 0 { "ROLLBACK" } else { "COMMIT" };
        sessions.push(if below(8) == 0 { statements } else { format!("BEGIN; {statements}; {end}") } + ";");
    }
    file(SETUP, &Vec::from_iter(sessions.iter().map(String::as_str)))
}

#[test]
fn random_sessions_have_the_same_verdicts() {
    let files = files_per_level();
    let mut compared = Vec::new();
    let mut seeds = 0..;
    for engine in ["mysql", "postgresql"] {
        for level in ["read-committed", "repeatable-read", "serializable"] {
            let query = |seed| format!("engine={engine}&isolation={level}&faults={}", u64::from(seed % 10 == 0));
            compared.extend(seeds.by_ref().take(files).map(|seed| compare(&random_file(seed), &query(seed))));
        }
    }

    let has = |verdict| compared.iter().any(|(verdicts, has_saved)| *has_saved && verdicts.contains(&verdict));
    assert!(has(Verdict::Verified) && has(Verdict::Violated));

    let reduced = compared.iter().filter(|(_, has_saved)| *has_saved).count();
    println!("{reduced} of {} searches were reduced", compared.len());
    assert!(reduced * 4 > compared.len());
}

#[test]
fn independent_statements_do_not_multiply_the_states() {
    let rows = Vec::from_iter((1..=40).map(|id| format!("({id}, 0)"))).join(", ");
    let setup = format!("CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES {rows};");
    let sessions = |shared: [&[u32]; 3]| {
        let session = |(ids, first): (&[u32], u32)| {
            let ids = (first..first + 6).chain(ids.iter().copied());
            format!(
                "BEGIN; {} COMMIT;",
                String::from_iter(ids.map(|id| format!("UPDATE t SET v = v + 1 WHERE id = {id}; ")))
            )
        };
        let sessions = Vec::from_iter(shared.into_iter().zip([10, 20, 30]).map(session));
        file(&setup, &Vec::from_iter(sessions.iter().map(String::as_str)))
    };

    for engine in ["engine=mysql", "engine=postgresql"] {
        let ordered = checked(&sessions([&[1, 2], &[1, 2], &[1, 2]]), engine, one_level()).unwrap();
        assert_eq!(ordered.verdict(), Verdict::Verified);
        assert!(ordered.states < 3_000, "{engine}: {}", ordered.states);

        let crossed = checked(&sessions([&[1, 2], &[2, 3], &[3, 1]]), engine, one_level()).unwrap();
        assert_eq!(crossed.findings[0].verdict, Verdict::Violated);
    }
}

const LEVELS: [&str; 7] = [
    "engine=mysql&isolation=read-uncommitted",
    "engine=mysql&isolation=read-committed",
    "engine=mysql&isolation=repeatable-read",
    "engine=mysql&isolation=serializable",
    "engine=postgresql&isolation=read-committed",
    "engine=postgresql&isolation=repeatable-read",
    "engine=postgresql&isolation=serializable",
];

/// The setup's tables, with this many rows in `p`. Their keys are even, and `u` is in the opposite order.
fn large_setup(rows: usize) -> String {
    let tables = SETUP.split("INSERT").next().unwrap();
    let row = |row: usize| format!("({}, {}, {}, 0)", 2 * row, row / 2 * 4, 2 * (rows + 1 - row));
    let values = Vec::from_iter((1..=rows).map(row)).join(", ");
    format!("{tables} INSERT INTO p VALUES {values}; INSERT INTO c (p_id, v) VALUES (2, 0), (6, 0);")
}

const LONG_STATEMENTS: [&str; 16] = [
    "UPDATE p SET v = v + 1",
    "UPDATE p SET v = v * 2 + 1 WHERE id > 1",
    "UPDATE p SET v = v + 2 WHERE v = 0",
    "UPDATE p SET v = 7 WHERE v > 0",
    "UPDATE p SET v = v + 3 WHERE k >= 0 AND v = 0",
    "UPDATE p SET v = v + 1 WHERE u > 0 AND id <> ?",
    "UPDATE p SET k = k + 1",
    "UPDATE p SET u = u + 1",
    "DELETE FROM p WHERE id <> ?",
    "SELECT sum(v) FROM p",
    "SELECT * FROM p FOR SHARE",
    "SELECT * FROM p ORDER BY id DESC FOR UPDATE",
    "SELECT * FROM p FOR UPDATE SKIP LOCKED",
    "SELECT * FROM p FOR UPDATE NOWAIT",
    "INSERT INTO c (p_id, v) SELECT id, v FROM p",
    "INSERT INTO c (p_id, v) VALUES (2, 1), (4, 1), (6, 1), (8, 1), (?, 1), (10, 1), (12, 1), (14, 1), (16, 1), (18, 1)",
];

/// The first session has a long statement, and the others may.
fn random_long_file(seed: u64, rows: usize) -> String {
    let mut below = generator(seed);
    let mut sessions = Vec::new();
    for session in 0..if below(5) == 0 { 3 } else { 2 } {
        let mut templates = Vec::from_iter((0..below(2)).map(|_| STATEMENTS[below(STATEMENTS.len())]));
        let choices = if session == 0 || below(3) == 0 { &LONG_STATEMENTS[..] } else { &STATEMENTS[..] };
        templates.insert(below(templates.len() + 1), choices[below(choices.len())]);

        let template = templates.join("; ");
        let parts = template.split('?').map(str::to_owned);
        let statements = parts.reduce(|sql, rest| format!("{sql}{}{rest}", 1 + below(2 * rows))).unwrap();
        let end = if below(6) == 0 { "ROLLBACK" } else { "COMMIT" };
        sessions.push(if below(4) == 0 { statements } else { format!("BEGIN; {statements}; {end}") } + ";");
    }

    // Which of these are violated tells which final rows are reachable.
    let assertion =
        |rest| format!("-- assert not-{rest}\nSELECT (count(*) + coalesce(sum(v * id), 0)) % 5 <> {rest} FROM p;\n");
    let sessions = file(&large_setup(rows), &Vec::from_iter(sessions.iter().map(String::as_str)));
    sessions + &String::from_iter((0..5).map(assertion))
}

#[test]
fn random_long_statements_have_the_same_verdicts() {
    let mut seeds = 0..;
    for level in LEVELS {
        for seed in seeds.by_ref().take(files_per_level().div_ceil(8)) {
            compare(&random_long_file(seed, 14), &format!("{level}&faults={}", u64::from(seed % 10 == 9)));
        }
    }
}

/// Each violation needs the second session to run while the first is in the middle of its statement.
#[test]
fn a_race_inside_a_long_statement_is_found() {
    let update = |id| format!("UPDATE p SET v = 100 WHERE id = {id};");
    let backwards = format!("BEGIN; {} {} COMMIT;", update(32), update(30));
    let cases = [
        (&LEVELS[..], ["UPDATE p SET v = v + 1;", &backwards], ""),
        (&LEVELS[..], ["UPDATE p SET v = v + 1;", "SELECT * FROM p ORDER BY id DESC FOR UPDATE;"], ""),
        (
            &LEVELS[..1],
            ["UPDATE p SET v = 1;", "SELECT sum(v) INTO @sum FROM p; UPDATE c SET v = @sum WHERE id = 1;"],
            "-- assert not-half\nSELECT max(v) <> 10 FROM c;",
        ),
        (
            &LEVELS[..],
            [
                "SELECT * FROM p FOR UPDATE;",
                "SELECT id INTO @id FROM p ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED; UPDATE c SET v = @id WHERE id = 1;",
            ],
            "-- assert not-half\nSELECT coalesce(max(v), 0) <> 22 FROM c;",
        ),
    ];
    for (levels, sessions, assertion) in cases {
        for level in levels {
            let property = if assertion.is_empty() { "no-deadlock" } else { "not-half" };
            let source = file(&large_setup(20), &sessions) + assertion;
            let answer = super::answer(&source, &format!("{level}&property={property}"));
            assert_eq!(answer.verdict(), Verdict::Violated, "{level}: {sessions:?}");
        }
    }
}

#[test]
fn the_rows_of_a_whole_table_update_do_not_multiply_the_states() {
    let session = "BEGIN; UPDATE p SET v = v + 1; COMMIT;";
    for level in LEVELS {
        let [small, large] = [20, 100].map(|rows| super::answer(&file(&large_setup(rows), &[session; 2]), level));
        assert_eq!((large.verdict(), large.states), (Verdict::Verified, small.states), "{level}");
    }
}

#[test]
fn a_search_stops_at_its_memory_budget_with_an_answer() {
    let session = "BEGIN; UPDATE t SET v = v + 1 WHERE id = 1; UPDATE t SET v = v + 1 WHERE id = 2; COMMIT;";
    let mut budget = one_level();
    budget.memory_bytes = 100_000;

    let answer = checked(&file(super::TABLE, &[session; 6]), "engine=mysql", budget).unwrap();
    assert_eq!((answer.verdict(), answer.is_out_of_memory), (Verdict::NoViolationFound, true));
    assert!(answer.scope.en.contains("memory budget"), "{}", answer.scope);
}
