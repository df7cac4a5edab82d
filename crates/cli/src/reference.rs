//! The generator of `docs/reference/cli.md`.

use super::{help, program};
use clap::{Arg, Command};
use std::path::Path;
use std::{env, fs};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

const INTRODUCTION: &str = "\
# Command line

<!-- Generated from crates/cli: FAULTLINE_BLESS=1 cargo test -p faultline-cli reference -->

`faultline` runs the same simulator and checkers as the web page. Install it from a clone with
`cargo install --path . --locked`, or write `cargo run --release --bin faultline --` in place of `faultline`.

An option's value follows a space or `=`. If an option is repeated, the last value wins, unless it is marked repeatable.
Every command takes `-h` or `--help`; `-V` or `--version` prints the version.
See also [link syntax](links.md), [searches](../guide/searches.md), [export formats](../guide/exports.md), [histories](../guide/histories.md) and
[the shop](../guide/shop.md).
";

fn reference() -> String {
    let mut program = program();
    program.build();
    let mut page = format!("{INTRODUCTION}\n{}\n| Command | Purpose |\n| --- | --- |\n", notes(&program));
    for command in program.get_subcommands() {
        page += &format!("| [`{0}`](#{0}) | {1} |\n", command.get_name(), command.get_about().unwrap());
    }
    for command in program.get_subcommands_mut() {
        let usage = command.render_usage().to_string().replace("Usage: ", "");
        page += &format!("\n## {}\n\n{}.\n\n`{usage}`\n\n", command.get_name(), command.get_about().unwrap());
        page += "| Argument | Meaning |\n| --- | --- |\n";
        page.extend(command.get_arguments().filter(|it| !it.is_hide_set() && it.get_id() != "help").map(row));
        page += &format!("\n{}", notes(command));
    }
    page
}

fn row(argument: &Arg) -> String {
    let mut meaning = argument.get_help().unwrap().to_string();
    if argument.get_action().takes_values() {
        let values: Vec<String> =
            argument.get_possible_values().iter().map(|value| format!("`{}`", value.get_name())).collect();
        if !values.is_empty() {
            meaning += &format!(": {}", values.join(", "));
        }
        if let [default] = argument.get_default_values() {
            meaning += &format!(" [default: {}]", default.display());
        }
    }
    format!("| `{argument}` | {meaning} |\n")
}

fn notes(command: &Command) -> String {
    let text = command.get_after_help().unwrap().to_string();
    let (notes, examples) = text.split_once(help::EXAMPLES).unwrap();
    format!("{notes}```sh\n{}\n```\n", examples.lines().map(str::trim).collect::<Vec<_>>().join("\n"))
}

#[test]
fn the_reference_is_current() {
    let path = Path::new(ROOT).join("docs/reference/cli.md");
    if env::var("FAULTLINE_BLESS").is_ok_and(|value| value == "1") {
        fs::write(&path, reference()).unwrap();
    }
    assert_eq!(fs::read_to_string(path).unwrap(), reference(), "FAULTLINE_BLESS=1 regenerates docs/reference/cli.md");
}
