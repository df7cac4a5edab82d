//! The examples in each README.

use crate::command::cli;
use crate::programs::folder::Folder;
use crate::programs::rewritten;

const READMES: [&str; 2] = [include_str!("../../README.md"), include_str!("../../README.zh-CN.md")];

/// The first code block in this language.
fn block<'a>(readme: &'a str, language: &str) -> &'a str {
    readme.split("```").find_map(|block| block.strip_prefix(language)).expect("a code block").trim_start()
}

#[test]
fn the_example_and_its_fix_print_what_the_readmes_show() {
    let folder = Folder::new("readme");
    for readme in READMES {
        let broken = block(readme, "python");
        let fixed = rewritten(broken, "unique()", "\"order-1\"");

        for (source, shown, expected) in [(broken, block(readme, "console"), 1), (&fixed, block(readme, "text"), 0)] {
            let (code, output) = cli(&["explore", &folder.write("retry.py", source)]);
            assert_eq!(code, expected, "{output}");

            let mut printed = output.lines();
            for line in shown.lines().filter(|line| !line.starts_with('$')) {
                assert!(printed.any(|it| it == line), "“{line}” is not in:\n{output}");
            }
        }
    }
}

#[test]
fn the_sql_example_deadlocks_at_repeatable_read_but_not_at_read_committed() {
    let folder = Folder::new("readme-sql");
    for readme in READMES {
        let file = folder.write("orders.sql", block(readme, "sql"));
        for (level, verdict) in [("repeatable-read", "✗ no-deadlock"), ("read-committed", "✓ no-deadlock")] {
            let (_, output) = cli(&["check", &format!("{file}?engine=mysql&isolation={level}"), "--verbose"]);
            assert!(output.contains(verdict), "{output}");
        }
    }
}
