//! The generator of `docs/reference/cli.md`, and a test that runs every example in it and in the help.

use super::tests::{cli_with_catalogue, is_hint};
use super::{BAD_INPUT, FINE, VIOLATED, help, program};
use clap::{Arg, Command};
use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs, process};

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

/// The arguments and the expected exit code of every example in a text.
fn examples(text: &str) -> Vec<(String, i32)> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    let example = |pair: &[&str]| {
        let stated = pair[0].strip_suffix(')').and_then(|comment| comment.rsplit_once("(exits with "));
        let code = stated.map_or(FINE, |(_, code)| code.parse().unwrap());
        Some((pair[1].strip_prefix("faultline ")?.to_owned(), code))
    };
    lines.windows(2).filter_map(example).collect()
}

/// One word of an example as a shell passes it on. Shell syntax outside single quotes is a mistake in the example.
fn unquoted(word: &str) -> &str {
    word.strip_prefix('\'').and_then(|word| word.strip_suffix('\'')).unwrap_or_else(|| {
        assert!(!word.contains(['&', '?', '#', '|', '<', '>', '*', ';', '$', '\'', '"']), "{word} needs quotes");
        word
    })
}

#[test]
fn the_reference_is_current() {
    let path = Path::new(ROOT).join("docs/reference/cli.md");
    if env::var("FAULTLINE_BLESS").is_ok_and(|value| value == "1") {
        fs::write(&path, reference()).unwrap();
    }
    assert_eq!(fs::read_to_string(path).unwrap(), reference(), "FAULTLINE_BLESS=1 regenerates docs/reference/cli.md");
}

#[test]
fn every_command_has_an_example_and_every_example_runs() {
    let mut all = BTreeSet::from_iter(examples(&reference()));
    all.extend(examples(&cli_with_catalogue(&["--help"]).1));
    for name in program().get_subcommands().map(Command::get_name) {
        let own = examples(&cli_with_catalogue(&[name, "--help"]).1);
        assert!(own.iter().any(|(line, _)| line.split(' ').next() == Some(name)), "{name} has no example");
        all.extend(own);
    }
    let folder = env::temp_dir().join(format!("faultline-{}-examples", process::id()));
    fs::create_dir_all(&folder).unwrap();
    fs::copy(Path::new(ROOT).join("tests/histories/lost-write.edn"), folder.join("history.edn")).unwrap();
    fs::copy(Path::new(ROOT).join("tests/vectors/isolation/named.jsonl"), folder.join("schedules.jsonl")).unwrap();
    fs::write(folder.join("answer.py"), cli_with_catalogue(&["exercises", "charge-once", "--show", "solution"]).1)
        .unwrap();
    fs::write(folder.join("keys.txt"), "user:1\nuser:2\n").unwrap();
    let resolved = |word: &str| match word {
        "answer.py" | "history.edn" | "schedules.jsonl" | "keys.txt" | "dist" => {
            folder.join(word).display().to_string()
        }
        _ => word.to_owned(),
    };
    for (line, expected) in all {
        let words: Vec<String> = line.split(' ').map(unquoted).map(resolved).collect();
        let (code, out, err) = cli_with_catalogue(&words.iter().map(String::as_str).collect::<Vec<_>>());
        if words[0] == "pages" {
            // This needs a built site, so here it only gets as far as reading it. The browser tests run it on one.
            assert!(code == BAD_INPUT && err.contains("index.html cannot be read"), "{line}: {err}");
        } else {
            let has_hint = words[0] == "explore" && expected == VIOLATED;
            let is_quiet = if has_hint { is_hint(&err) } else { err.is_empty() };
            assert_eq!((code, is_quiet, out.is_empty()), (expected, true, false), "{line}: {err}");
        }
    }
    fs::remove_dir_all(folder).unwrap();
}
