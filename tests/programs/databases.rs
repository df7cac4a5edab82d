//! Searches at each engine and isolation level, and runs as SQL.

use super::*;
use faultline_export::{Export, Form};

const PAIRS: [&str; 7] = [
    "engine=postgresql&isolation=read-committed",
    "engine=postgresql&isolation=repeatable-read",
    "engine=postgresql&isolation=serializable",
    "engine=mysql&isolation=read-uncommitted",
    "engine=mysql&isolation=read-committed",
    "engine=mysql&isolation=repeatable-read",
    "engine=mysql&isolation=serializable",
];

/// For each pair, `x` if the first property is violated and `.` if it is verified.
fn searched(source: &str, query: &str) -> String {
    let cell = |pair: &&str| match verdicts_of(source, &format!("{pair}&{query}"), 150_000) {
        verdicts if headline(&verdicts) == Verdict::Violated => 'x',
        verdicts if headline(&verdicts) == Verdict::Verified && !verdicts.has_violation() => '.',
        verdicts => panic!("{pair}&{query}: {verdicts:#?}"),
    };
    PAIRS.iter().map(cell).collect()
}

fn sql(link: &Link) -> Result<String, String> {
    let run = ShownRun::of(link.scenario.clone());
    Export::of_shown(&run, link).and_then(|export| export.write(Form::Sql)).map_err(|why| why.en.into_owned())
}

#[test]
fn a_transfer_is_verified_where_its_reads_are_locked_or_checked() {
    assert_eq!(searched(&design("transfer.py"), "for-update=on"), ".......");
    assert_eq!(searched(&design("transfer.py"), "for-update=off"), "x..xxx.");
}

#[test]
fn a_script_says_who_waits_and_who_fails() {
    let script = sql(&link_of(&design("transfer.py"), "isolation=repeatable-read&for-update=off")).unwrap();
    for part in [
        "CREATE TABLE accounts (id BIGINT PRIMARY KEY, value BIGINT);\nINSERT INTO accounts VALUES (1, 100), (2, 100);",
        "SET default_transaction_isolation = 'repeatable read';",
        "UPDATE accounts SET value = 110 WHERE id = 2;\n-- => waits for client2",
        "error 40P01 (deadlock)",
    ] {
        assert!(script.to_lowercase().contains(&part.to_lowercase()), "no {part} in\n{script}");
    }
    assert!(!script.contains("cannot express"), "{script}");
}

#[test]
fn a_script_names_the_faults_that_sql_cannot_express() {
    let script = sql(&link_of(&design("transfer.py"), "crash=db@4ms&restart=db@1s")).unwrap();
    assert!(
        script.contains("-- SQL cannot express these faults") && script.contains("Not expressible in SQL"),
        "{script}"
    );
    assert!(sql(&link_of(source_of("paxos.py"), "")).unwrap_err().contains("only a program with a Database"));
}

#[test]
fn a_programs_text_cannot_leave_its_literal_or_its_comment() {
    let source = "\"\"\"Title\nDROP TABLE a;\"\"\"
class A(Node):
    def main(self):
        db.put('t', \"x'\\nDROP TABLE b; --\", {'a\"\\nDROP': 1})
        db.scan('t')
a, db = A(), Database(t={})";
    let script = sql(&link_of(source, "")).unwrap();
    assert!(script.contains(r"E'x''\nDROP TABLE b; --'") && script.contains(r#""a"" DROP""#), "{script}");
    assert!(!script.lines().any(|line| line.starts_with("DROP")), "{script}");
}

/// The chapter's table shows one run in each cell. These are all the runs in which the transactions overlap.
#[test]
fn the_table_of_anomalies_holds_for_every_interleaving() {
    let program = include_str!("../../crates/protocols/systems/src/database_isolation/program.py");
    let source = format!("{program}\nassume(faults=1, reliable=[alice, bob, db])\n");
    for (workload, expected) in [
        ("rollback", "...x..."),
        ("reread", "x..xx.."),
        ("recount", "x..xx.."),
        ("interest", "x..xxx."),
        ("deposit", "x..xxx."),
        ("withdraw", "xx.xxx."),
    ] {
        assert_eq!(searched(&source, &format!("workload={workload}")), expected, "{workload}");
    }
}
