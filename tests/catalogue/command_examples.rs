//! Runs every example in the command line's reference and help.

use crate::command::streams;
use faultline_cli::{BAD_INPUT, FINE, VIOLATED};
use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs, process};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
/// A test of `faultline-cli` keeps it current.
const REFERENCE: &str = include_str!("../../docs/reference/cli.md");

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

fn is_hint(err: &str) -> bool {
    err.trim().starts_with("To draw the counterexample: ") && err.trim().lines().count() == 1
}

#[test]
fn every_command_has_an_example_and_every_example_runs() {
    let mut all = BTreeSet::from_iter(examples(REFERENCE));
    all.extend(examples(&streams(&["--help"]).1));
    let commands: Vec<&str> =
        REFERENCE.lines().filter_map(|line| line.strip_prefix("## ")).filter(|name| *name != "help").collect();
    assert!(commands.contains(&"explore") && commands.contains(&"run"), "{commands:?}");
    for name in commands {
        let own = examples(&streams(&[name, "--help"]).1);
        assert!(own.iter().any(|(line, _)| line.split(' ').next() == Some(name)), "{name} has no example");
        all.extend(own);
    }
    let folder = env::temp_dir().join(format!("faultline-{}-examples", process::id()));
    fs::create_dir_all(&folder).unwrap();
    fs::copy(Path::new(ROOT).join("tests/histories/lost-write.edn"), folder.join("history.edn")).unwrap();
    fs::copy(Path::new(ROOT).join("tests/vectors/isolation/named.jsonl"), folder.join("schedules.jsonl")).unwrap();
    fs::write(folder.join("answer.py"), streams(&["exercises", "charge-once", "--show", "solution"]).1).unwrap();
    fs::write(folder.join("keys.txt"), "user:1\nuser:2\n").unwrap();
    let resolved = |word: &str| match word {
        "answer.py" | "history.edn" | "schedules.jsonl" | "keys.txt" | "dist" => {
            folder.join(word).display().to_string()
        }
        _ => word.to_owned(),
    };
    for (line, expected) in all {
        let words: Vec<String> = line.split(' ').map(unquoted).map(resolved).collect();
        let (code, out, err) = streams(&words.iter().map(String::as_str).collect::<Vec<_>>());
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
