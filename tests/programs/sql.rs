//! The command line on SQL files, links and Markdown blocks.

use crate::command::{cli, streams};
use crate::programs::documents::outcomes;
use crate::programs::folder::Folder;
use faultline_cli::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
use serde_json::{Value, json};
use std::fs;

/// Deadlocks where InnoDB takes gap locks. Its reads are on lines 5 and 10, and its inserts on lines 6 and 11.
const ORDERS: &str = include_str!("documents/orders.sql");
const GAP_LOCK: &str = "1/sql?example=gap-lock";

fn objects(arguments: &[&str]) -> Vec<Value> {
    let (code, out, err) = streams(&[arguments, &["--json"]].concat());
    assert_ne!(code, BAD_INPUT, "{err}");
    out.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// A document with a fence on line 100.
fn document(info: &str, sql: &str) -> String {
    format!("{}```{info}\n{sql}```\n", "\n".repeat(99))
}

#[test]
fn the_exit_code_is_that_of_the_chosen_level_and_properties() {
    for (command, query, options, expected) in [
        ("explore", "", "--keep-going", VIOLATED),
        ("explore", "&order=aaaabbbb", "", VIOLATED),
        ("explore", "&isolation=read-committed", "--require-proof", FINE),
        ("explore", "", "--property serializable", FINE),
        ("explore", "&isolation=read-committed", "--steps 3", INCOMPLETE),
        ("check", "", "", VIOLATED),
        ("check", "", "--set isolation=read-committed --require-proof", FINE),
        ("check", "&isolation=read-committed", "--states 3", INCOMPLETE),
        ("sweep", "", "--vary isolation=read-committed --steps 3", INCOMPLETE),
        ("run", "&order=aaaabbbb", "", FINE),
        ("run", "&order=aabbab", "", VIOLATED),
    ] {
        let line = format!("{command} {GAP_LOCK}{query} {options}");
        let (code, output) = cli(&line.split_whitespace().collect::<Vec<_>>());
        assert_eq!(code, expected, "{line}\n{output}");
    }
}

#[test]
fn a_verdict_with_a_warning_is_complete_but_no_proof() {
    let folder = Folder::new("sql-warning");
    let file = folder.write("a.sql", ORDERS.replace("BEGIN;", "").replace("COMMIT;", ""));
    for command in ["explore", "check", "sweep"] {
        assert_eq!(cli(&[command, &file]).0, FINE, "{command}");
        assert_eq!(cli(&[command, &file, "--require-proof"]).0, INCOMPLETE, "{command}");
    }
}

#[test]
fn what_qualifies_a_pass_is_printed_without_verbose() {
    let folder = Folder::new("sql-caveats");
    let update = |id| format!("UPDATE t SET v = v + 1 WHERE id = {id};");
    let sql = format!(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT);\n-- session A\nBEGIN; {}\n{}\n-- session B\nBEGIN; {} {}\n",
        update(1),
        update(2),
        update(2),
        update(1)
    );
    let file = folder.write("a.md", document("postgresql faultline", &sql));
    let summary = folder.write("summary.txt", "");
    let (code, output) = cli(&["explore", &file, "--markdown", &summary]);
    assert_eq!(code, INCOMPLETE, "{output}");

    let summary = fs::read_to_string(summary).unwrap();
    for text in [&output, summary.split("<details>").next().unwrap()] {
        assert!(text.contains("Line 104: A's UPDATE matches no row") && !text.contains('✓'), "{text}");
    }
    assert_eq!(objects(&["explore", &file])[0]["verdicts"][0]["caveats"][0]["line"], 103);
}

#[test]
fn an_interpreted_text_is_not_checked_but_its_printed_reading_is() {
    let folder = Folder::new("sql-proposal");
    let post = folder.write("a.sql", ORDERS.replace("-- session Bob", "And here is the other one.\n-- session Bob"));
    let (code, output) = cli(&["explore", &post]);
    assert!(code == VIOLATED && output.contains("for this reading of the text"), "{output}");

    let safe = format!("{post}?engine=mysql&isolation=read-committed");
    let (code, output) = cli(&["explore", &safe]);
    let sql = objects(&["explore", &safe])[0]["proposal"]["sql"].as_str().unwrap().to_owned();
    assert!(code == INCOMPLETE && output.ends_with(&sql), "{output}");

    let exact = folder.write("b.sql", sql) + "?engine=mysql&isolation=read-committed";
    assert_eq!(cli(&["explore", &exact, "--require-proof"]).0, FINE);
}

#[test]
fn a_counterexample_is_a_link_that_replays_and_exports() {
    let folder = Folder::new("sql-link");
    let found = objects(&["explore", &(folder.write("a.SQL", ORDERS) + "?lang=zh")]).remove(0);
    assert_eq!([&found["engine"], &found["isolation"]], ["mysql", "repeatable-read"]);
    assert_eq!(found["verdicts"][0]["other_levels"]["read-committed"], "verified");

    let url = format!("https://example.org/#{}", found["verdicts"][0]["link"].as_str().unwrap());
    assert!(objects(&["run", &url]).starts_with(found["events"].as_array().unwrap()));
    assert_eq!(cli(&["source", &url]), (FINE, ORDERS.to_owned()));
    assert!(url.ends_with(cli(&["link", &url]).1.trim()));
    assert!(cli(&["explore", &url]).1.contains("Not checked: the property “serializable”"));

    // Only with the code has JSON the locks that the picture does not draw.
    for (format, part) in
        [(&["svg"][..], "间隙"), (&["sql"], "no = 17 FOR UPDATE"), (&["json", "--include-code"], r#""mode":"X,GAP""#)]
    {
        let (code, output) = cli(&[&["export", &url, "--as"], format].concat());
        assert!(code == FINE && output.contains(part), "{output}");
    }
}

#[test]
fn each_statement_is_below_the_name_of_its_session() {
    let folder = Folder::new("sql-columns");
    let (_, output) = cli(&["explore", &folder.write("a.sql", ORDERS.replace("Alice", "甲方"))]);
    let output = output.replace("甲方", "wide");
    let table = &output[output.find("    line |").unwrap()..];
    let column = |text: &str| table.lines().find_map(|line| line.find(text)).unwrap();

    assert_eq!(column("wide"), column("INSERT INTO orders (no) VALUES (13)"), "{output}");
    assert_eq!(column("Bob"), column("INSERT INTO orders (no) VALUES (17)"), "{output}");
}

#[test]
fn json_has_the_keys_that_it_has_for_a_program() {
    fn assert_keys(program: &Value, sql: &Value) {
        program.as_object().into_iter().flatten().for_each(|(key, _)| assert!(sql.get(key).is_some(), "{key}"));
    }

    for words in [&["explore", "--steps", "1000"][..], &["check"], &["sweep", "--steps", "1000"], &["run"]] {
        let [program, sql] = ["1/own", GAP_LOCK].map(|link| objects(&[words, &[link]].concat()));
        for (program, sql) in program.iter().rev().zip(sql.iter().rev()).take(2).chain([(&program[0], &sql[0])]) {
            assert_keys(program, sql);
            for list in ["properties", "verdicts", "cells"].iter() {
                assert_keys(&program[list][0], &sql[list][0]);
            }
        }
    }
}

#[test]
fn a_sweep_shows_that_only_postgresql_prevents_a_lost_update_at_repeatable_read() {
    let levels = "isolation=read-committed,repeatable-read";
    let grid = objects(&["sweep", "1/sql?example=lost-update", "--vary", "engine", "--vary", levels]).remove(0);
    let cells: Vec<Value> =
        grid["cells"].as_array().unwrap().iter().map(|it| json!([it["values"], it["verdict"]])).collect();
    assert_eq!(
        cells,
        [
            json!([["mysql", "read-committed"], "violated"]),
            json!([["postgresql", "read-committed"], "violated"]),
            json!([["mysql", "repeatable-read"], "violated"]),
            json!([["postgresql", "repeatable-read"], "not-violated"]),
        ]
    );
}

#[test]
fn a_sweep_of_engines_keeps_the_isolation_level() {
    let folder = Folder::new("sql-sweep");
    let (_, output) = cli(&["sweep", &folder.write("a.sql", ORDERS), "--vary", "engine"]);
    assert!(output.contains("1/sql?engine=postgresql&isolation=repeatable-read&"), "{output}");
}

#[test]
fn what_does_not_apply_is_refused() {
    for (line, why) in [
        ("sample LINK", "does not take SQL"),
        ("mutate a.sql", "does not take SQL"),
        ("describe a.sql", "does not take SQL"),
        ("explore LINK --faults crash=1", "?faults=1"),
        ("explore --from LINK", "--from does not apply to SQL"),
        ("explore LINK --property deadlock", "no-deadlock"),
        ("explore LINK&engine=oracle", "mysql or postgresql"),
        ("link LINK&lang=fr", "lang=zh"),
        ("check LINK --symmetry", "--symmetry does not apply to SQL"),
        ("sweep LINK --vary lease", "cannot vary “lease”"),
        ("sweep LINK --vary isolation=snapshot", "read-committed"),
        ("sweep LINK --vary engine --vary engine", "two different"),
        ("export LINK --as gif", "svg, png, sql or json"),
    ] {
        let (code, _, err) = streams(&line.replace("LINK", GAP_LOCK).split(' ').collect::<Vec<_>>());
        assert!(code == BAD_INPUT && err.contains(why), "{line}: {err}");
    }
}

#[test]
fn a_file_is_read_however_it_was_saved_or_the_cause_is_named() {
    let folder = Folder::new("sql-encodings");
    let link = |bytes: &[u8]| cli(&["link", &folder.write("a.sql", bytes)]);
    let text = format!("-- 订单\n{ORDERS}");
    let windows = format!("\u{FEFF}{}", text.replace('\n', "\r\n"));
    let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for saved in [windows.as_bytes(), &utf16] {
        assert_eq!(link(saved), (FINE, link(text.as_bytes()).1));
    }

    let (code, output) = link(&[b"-- \xB6\xA9\xB5\xA5\n", ORDERS.as_bytes()].concat());
    assert!(code == BAD_INPUT && output.contains("line 1: this is not UTF-8"), "{output}");
    assert_eq!(outcomes(&[folder.0.to_str().unwrap()]).1, ["invalid"]);
}

#[test]
fn a_block_has_settings_and_must_fail_exactly_if_it_says_so() {
    let folder = Folder::new("sql-marks");
    let asserted = format!("{ORDERS}-- assert two_orders\nSELECT COUNT(*) = 2 FROM orders;\n");
    for (info, sql, expected) in [
        ("sql faultline", ORDERS, "violated"),
        ("sql faultline fails", ORDERS, "fails-as-expected"),
        ("sql faultline fails=serializable", ORDERS, "does-not-fail"),
        ("sql faultline fails=two_orders", ORDERS, "invalid"),
        ("sql faultline fails=two_orders", &asserted, "fails-as-expected"),
        ("mysql faultline?isolation=read-committed", ORDERS, "no-violation"),
        ("sql faultline?isolaton=read-committed", ORDERS, "invalid"),
    ] {
        assert_eq!(outcomes(&[&folder.write("a.md", document(info, sql))]).1, [expected], "{info}");
    }

    let (_, link) = cli(&["link", &folder.write("a.md", document("sql faultline fails", ORDERS))]);
    assert_eq!(cli(&["run", link.trim()]).0, VIOLATED, "{link}");
}

#[test]
fn reports_have_the_lines_of_the_document_and_links_to_the_site() {
    let folder = Folder::new("sql-reports");
    let broken = folder.write("a.md", document("sql faultline", ORDERS));
    let invalid = folder.write("b.md", document("sql faultline", &ORDERS.replace("no = 17", "number = 17")));
    let summary = folder.write("summary.txt", "");
    let (_, output) = cli(&["explore", &broken, &invalid, "--github", "--base=https://a.org", "--markdown", &summary]);

    assert!(output.contains("a.md,line=106,") || output.contains("a.md,line=111,"), "{output}");
    for part in ["105 | SELECT", "b.md,line=110,", "b.md:110: ", "Counterexample: https://a.org/#1/sql?"] {
        assert!(output.contains(part), "{part}\n{output}");
    }
    let summary = fs::read_to_string(summary).unwrap();
    assert!(summary.contains(r". Bob: SELECT \* FROM") && summary.contains("(<https://a.org/#1/sql?"), "{summary}");
}

#[test]
fn ordinary_sql_in_a_folder_is_no_design() {
    let folder = Folder::new("sql-folder");
    let table = "CREATE TABLE t (id INT);\n";
    folder.write("orders.sql", ORDERS);
    folder.write("plain.md", document("sql", ORDERS));
    folder.write("db/1.sql", table);
    folder.write("db/2.sql", b"-- \xB6\xA9\xB5\xA5\nDROP TABLE t;");
    folder.write("db/3.sql", format!("{table}-- session cleanup\nDELETE FROM t;"));
    folder.write("db/4.sql", format!("{table}-- session table\n{table}-- session cleanup\nDELETE FROM t;"));
    folder.write("db/5.sql", "-- session count\nSELECT 1;\n-- session length\nSELECT 2;");

    let (code, output) = cli(&["explore", folder.0.to_str().unwrap(), "--property", "serializable"]);
    assert_eq!(code, FINE, "{output}");
    assert!(output.ends_with("1 design: 1 without a violation. Not checked: 3 ordinary SQL files.\n"), "{output}");
}

#[test]
fn a_log_opens_with_binary_values_and_sessions_that_fix_it_pass() {
    let folder = Folder::new("sql-log-fix");
    let log = include_bytes!("../sql/logs/mysql-8.4-lock-order.log");
    let schema = include_str!("../sql/logs/lock-order.sql");
    let binary = folder.write("error.log", [b"_binary'\xee\x9a'\n", &log[..]].concat());
    assert_eq!(cli(&["explore", &binary]).0, VIOLATED);

    let session = |name: &str, ids: [u8; 2]| {
        let [first, second] = ids.map(|id| format!("UPDATE account SET balance = balance + 1 WHERE id = {id};"));
        format!("-- session {name}\nBEGIN;\n{first}\n{second}\nCOMMIT;\n")
    };
    for (ids, code, outcome) in [([2, 1], VIOLATED, "reproduced"), ([1, 2], FINE, "fixed")] {
        let sql = [schema, "INSERT INTO account VALUES (1, 0), (2, 0);\n", &session("A", [1, 2]), &session("B", ids)];
        let file = folder.write("both.sql", [&log[..], sql.concat().as_bytes()].concat());
        assert_eq!(cli(&["explore", &file, "--require-proof"]).0, code);
        assert_eq!(objects(&["explore", &file])[0]["log"]["outcome"], outcome);
    }
}

#[test]
fn a_deadlock_log_is_a_violation_whether_or_not_it_is_reproduced() {
    let folder = Folder::new("sql-logs");
    let log = include_str!("../sql/logs/mysql-8.4-gap.log");
    let schema = include_str!("../sql/logs/gap.sql");

    for (name, text, is_reproduced) in
        [("status.log", log.to_owned(), false), ("both.sql", [schema, log].concat(), true)]
    {
        let file = folder.write(name, text.as_bytes());
        let (code, output) = cli(&["explore", &file]);
        assert!(code == VIOLATED && !output.to_lowercase().contains("verified"), "{output}");
        assert_eq!(output.contains("-- stand-in"), is_reproduced);

        let [object] = &objects(&["explore", &file])[..] else { panic!("one object") };
        assert_eq!(object["log"]["reproduced"], is_reproduced);
        assert_eq!(object["verdicts"][0]["cycle"][1]["victim"], true);

        let link = cli(&["link", &file]).1;
        assert_eq!(cli(&["run", link.trim()]).0, VIOLATED);
        assert!(cli(&["export", link.trim(), "--as", "svg"]).1.contains("T2 is rolled back"));
        assert_eq!(cli(&["export", &file, "--as", "sql"]).0, if is_reproduced { FINE } else { BAD_INPUT });
    }
}

#[test]
fn the_fix_for_lock_order_is_a_link_that_passes() {
    let example = "1/sql?example=lock-order";
    let found = objects(&["explore", example]).remove(0);
    let link = found["verdicts"][0]["advice"][0]["link"].as_str().unwrap();
    assert!(cli(&["explore", example]).1.contains(&format!("To try it: faultline explore '{link}'")));
    assert_eq!(cli(&["explore", link, "--require-proof"]).0, FINE);
}

#[test]
fn a_violation_that_needs_another_index_says_how_to_rule_it_out() {
    let folder = Folder::new("sql-index");
    let sql = "CREATE TABLE t (id INT PRIMARY KEY, b INT, v INT, KEY by_b (b)); INSERT INTO t VALUES (1, 2, 0), (2, 1, 0);\n\
        -- session A\nUPDATE t SET v = 1 WHERE id IN (1, 2) AND b > 0 LIMIT 1;\n\
        -- session B\nSELECT 1;\n-- assert first\nSELECT v = 1 FROM t WHERE id = 1;\n";
    let (code, output) = cli(&["explore", &folder.write("open.sql", sql)]);
    assert!(code == VIOLATED && output.contains("index by_b") && output.contains("FORCE INDEX (PRIMARY)"), "{output}");

    let forced = folder.write("forced.sql", sql.replace("t SET", "t FORCE INDEX (PRIMARY) SET"));
    assert_eq!(cli(&["explore", &forced, "--require-proof"]).0, FINE);
}
