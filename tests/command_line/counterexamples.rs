//! From a file to its figure: `export --search`, and the command that `explore` prints.

use crate::command::streams;
use faultline_cli::{BAD_INPUT, FINE, VIOLATED};
use serde_json::Value;
use std::fs;

const RETRY: &str = "class Shop(Node):
    def main(self):
        try:
            bank.charge(key=unique())
        except Timeout:
            bank.charge(key=unique())

class Bank(Node):
    charges = durable(set())
    def charge(self, key):
        self.charges.add(key)

shop, bank = Shop(), Bank()

@always
def few_charges():
    return len(bank.charges) <= 9

@always
def charged_once():
    return len(bank.charges) <= 1
";
const GAP_LOCK: &str = "1/sql?example=gap-lock";

fn file(name: &str, contents: &str) -> String {
    let path = format!("{}/counterexample-{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, contents).unwrap();
    path
}

fn exported(arguments: &[&str]) -> String {
    let (code, out, err) = streams(&[&["export"], arguments].concat());
    let expected = if arguments.contains(&"--search") { VIOLATED } else { FINE };
    assert_eq!((code, err.as_str()), (expected, ""), "{arguments:?}");
    out
}

/// The link that an SVG carries.
fn link_in(svg: &str) -> String {
    let document = roxmltree::Document::parse(svg).unwrap();
    let metadata = document.descendants().find(|node| node.has_tag_name("metadata")).unwrap();
    metadata.text().unwrap().to_owned()
}

/// The arguments of the `export` command that `explore` prints, as a shell passes them on.
#[cfg(unix)]
fn suggested(arguments: &[&str]) -> Vec<String> {
    let (code, out, err) = streams(&[&["explore"], arguments].concat());
    assert!(code == VIOLATED && !out.contains("faultline export"), "{out}{err}");

    let words = err.trim().strip_prefix("To draw the counterexample: faultline export ").unwrap();
    let words = words.strip_suffix(" > counterexample.svg").unwrap();
    let shell = std::process::Command::new("sh").args(["-c", &format!("printf '%s\\n' {words}")]).output().unwrap();
    String::from_utf8(shell.stdout).unwrap().lines().map(str::to_owned).collect()
}

#[test]
fn a_search_exports_the_steps_of_the_counterexample_that_explore_finds() {
    let program = file("retry.py", RETRY);
    let (_, report, err) = streams(&["explore", &program, "--json", "--property", "charged-once"]);
    assert_eq!(err, "");
    let report: Value = serde_json::from_str(&report).unwrap();
    let found = report["properties"][0]["link"].as_str().unwrap();

    let search = [&program, "--search", "--property", "charged-once", "--as"];
    assert_eq!(exported(&[&search[..], &["table"]].concat()), exported(&[found, "--as", "table"]));

    let svg = exported(&[&search[..], &["svg", "--include-code"]].concat());
    let link = link_in(&svg);
    assert!(link.contains("picture=steps") && link.contains("drop=bank:charge-reply:shop"), "{link}");
    assert_eq!(exported(&[&link, "--as", "svg", "--include-code"]), svg);
}

#[test]
fn the_figure_has_the_view_of_the_searched_link_and_the_edits() {
    let program = file("viewed.py", RETRY);
    let edits = file("names.toml", "names.bank = \"Stripe\"\n");
    let link = format!("{program}?picture=timeline&lang=zh&theme=dark");

    let svg = exported(&[&link, "--search", "--steps", "20000", "--figure", &edits, "--as", "svg", "--include-code"]);
    assert!(svg.contains(">Stripe<") && svg.contains("lang=\"zh-Hans\""), "{svg}");
    let carried = link_in(&svg);
    assert!(carried.contains("picture=timeline") && carried.contains("theme=dark"), "{carried}");
}

#[test]
fn without_a_counterexample_it_writes_only_the_verdict() {
    let fixed = file("fixed.py", &RETRY.replace("unique()", "\"order-1\""));
    for link in [fixed, format!("{GAP_LOCK}&isolation=read-committed")] {
        let (code, out, err) = streams(&["export", &link, "--search", "--as", "svg"]);
        assert_eq!((code, out.as_str()), (FINE, ""));
        assert!(err.starts_with("faultline: there is no counterexample to export\n✓ "), "{err}");
    }
}

#[test]
fn wrong_input_is_refused_before_the_search() {
    for (arguments, cause) in [
        (&["1/own", "--steps", "9"][..], "--search"),
        (&["1/own", "--search", "--property", "absent"], "“absent”"),
        (&["1/own", "--search", "--figure", "absent.toml"], "cannot be read"),
    ] {
        let (code, out, err) = streams(&[&["export", "--as", "svg"], arguments].concat());
        assert!(code == BAD_INPUT && out.is_empty() && err.contains(cause), "{arguments:?}: {err}");
    }
}

#[cfg(unix)]
#[test]
fn explore_prints_a_command_that_a_shell_can_run() {
    let program = file("it's $mine.py", RETRY) + "?seed=3&lang=en";
    let options = ["--property", "charged-once", "--steps", "20000", "--keep-going"];
    let repeated = suggested(&[&[program.as_str()], &options[..]].concat());
    assert_eq!(repeated, [&[program.as_str(), "--search"], &options[..], &["--as", "svg"]].concat());

    // The order of one run does not limit a search.
    let sql = suggested(&[&format!("{GAP_LOCK}&order=aaaabbbb")]);
    let linked = suggested(&["1/2pc?until=5s", "--faults", "crash", "--at-most", "1"]);
    for (words, expected) in [(repeated, "dropped"), (sql, "eadlock"), (linked, "picture=steps")] {
        let svg = exported(&words.iter().map(String::as_str).collect::<Vec<_>>());
        assert!(svg.contains(expected), "{words:?}: {svg}");
    }
}
