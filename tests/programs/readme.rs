//! The examples and the figures in each README.

use crate::command::cli;
use crate::programs::folder::Folder;
use crate::programs::rewritten;
use faultline_catalogue::CATALOGUE;
use faultline_chapters::CHAPTERS;
use faultline_course::{TRACKS, numbered};
use faultline_protocol::Family;
use faultline_scenario::catalogue::Catalogue;

const READMES: [&str; 2] = [include_str!("../../README.md"), include_str!("../../README.zh-CN.md")];
const BENCHMARKS: &str = include_str!("../../docs/internals/benchmarks.md");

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

/// The numbers in a text, in their order.
fn numbers(text: &str) -> Vec<usize> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

/// The rest of the line that has this text.
fn after<'a>(file: &'a str, start: &str) -> &'a str {
    let (_, rest) = file.split_once(start).unwrap_or_else(|| panic!("no line has “{start}”"));
    rest.lines().next().unwrap_or_default()
}

/// The numbers under a heading.
fn figures(readme: &str, heading: &str) -> Vec<usize> {
    let (_, rest) = readme.split_once(heading).expect("the heading");
    numbers(rest.split("\n## ").next().unwrap_or_default())
}

#[test]
fn the_figures_of_the_readmes_are_those_of_their_sources() {
    let catalogue = Catalogue(CATALOGUE);
    let incidents = catalogue.protocols().filter(|protocol| protocol.family() == Family::Incidents).count();
    let protocols = catalogue.protocols().count() - incidents;
    // The READMEs say "more than" a round number.
    let scenarios = (catalogue.scenarios().count() - 1) / 50 * 50;
    let counts = [protocols, incidents, scenarios, catalogue.sandboxes().count(), CHAPTERS.len()];
    let course = [numbered().count(), TRACKS.len()];

    let corpus = numbers(after(BENCHMARKS, "Bugs found in the held-out half"));
    let found = corpus[0];
    let held_out = corpus[1];

    // In megabytes with one decimal, which are two numbers.
    let download = |visit: &str| {
        let tenths = (numbers(&after(BENCHMARKS, visit).replace(',', ""))[0] + 50) / 100;
        [tenths / 10, tenths % 10]
    };
    let first_paint_kb = numbers(after(BENCHMARKS, "| The front page's first paint"))[0];
    let downloads = [
        &download("| The front page, untouched")[..],
        &[first_paint_kb],
        &download("| The same after a search in English"),
        &download("| An iframe or an element, untouched"),
        &download("| A scenario's page |"),
        &download("| A scenario's page and its first search |"),
    ]
    .concat();

    assert_eq!(figures(READMES[0], "## Figures"), [&counts[..], &course, &[found, held_out], &downloads].concat());
    assert_eq!(figures(READMES[1], "## 关键数据"), [&counts[..], &course, &[held_out, found], &downloads].concat());
}
