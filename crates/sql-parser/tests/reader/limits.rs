//! The limits that `docs/reference/sql-syntax.md` states.

use std::thread;

use super::*;

#[test]
fn a_file_may_reach_each_limit_but_not_exceed_it() {
    let check = |limit: usize, session: fn(usize) -> String| {
        read(MYSQL, &format!("{START}{}", session(limit)));
        let error = error(MYSQL, &format!("{START}{}", session(limit + 1)));
        assert!(error.message.en.contains(&limit.to_string()), "{error}");
    };
    check(262_144, |count| format!("BEGIN; -- {}", "x".repeat(count - START.len() - 11)));
    // The setup's statements have 148 bytes.
    check(65_536, |count| format!("SELECT '{}';", "x".repeat(count - 148 - 10)));
    check(50, |count| "BEGIN;".repeat(count));
    check(8, |count| (1..count).fold("BEGIN".to_owned(), |text, name| format!("{text}\n-- session {name}\nBEGIN")));
    check(1000, |count| format!("INSERT INTO t (id) SELECT i FROM generate_series(1, {count}) i"));
    check(12, |count| format!("SELECT {}1{}", "(".repeat(count), ")".repeat(count)));
    check(32, |count| format!("SELECT {}", vec!["1"; count].join(" + ")));
}

#[test]
fn long_lists_of_values_are_accepted() {
    for condition in [vec!["id = 1"; 80].join(" OR "), format!("id IN ({})", vec!["1"; 1000].join(", "))] {
        assert_eq!(result(MYSQL, &format!("{START}SELECT id FROM t WHERE {condition}")), "1");
    }
}

#[test]
fn deep_nesting_is_refused_even_on_a_small_stack() {
    let layers = [
        ("abs(", ")"),
        ("NOT ", ""),
        ("- ", ""),
        ("CASE WHEN 1 THEN ", " END"),
        ("(SELECT ", ")"),
        ("* FROM (SELECT ", ") x"),
        ("", " + 1"),
        ("", " DIV 1"),
        ("", " OR 1"),
        ("", "::int"),
        ("", " BETWEEN 1 AND 2"),
    ];
    let run = move || {
        for (open, close) in layers {
            let outcomes = [2, 4, 12, 15, 31, 250, 600].map(|depth| {
                let query = format!("SELECT {}1{}", open.repeat(depth), close.repeat(depth));
                parse(&format!("{START}BEGIN\n-- assert deep\n{query}"), Some(MYSQL)).is_ok()
            });
            assert!(outcomes.ends_with(&[false]), "{open}{close}");
        }
    };
    thread::Builder::new().stack_size(1 << 20).spawn(run).unwrap().join().unwrap();
}

#[test]
fn nested_keywords_are_refused_with_the_limit() {
    for (open, close, limit) in
        [("NOT ", "", 13), ("CASE WHEN 1 THEN ", " END", 13), ("1 + CASE WHEN 1 THEN ", " END", 6), ("NOT (", ")", 6)]
    {
        let file = |depth| format!("{START}SELECT {}n{} FROM t", open.repeat(depth), close.repeat(depth));
        read(MYSQL, &file(limit));
        for depth in limit + 1..40 {
            let error = error(MYSQL, &file(depth));
            assert!(error.message.en.contains("nested too deeply"), "{depth} of {open}: {error}");
        }
    }
}
