//! The shape of the merge gate. Adding a build or a test program to it must be a decision, made here.

use crate::files;
use crate::process::{cargo_with, output, root};
use crate::test::Selection;
use serde_json::Value;
use std::collections::BTreeSet;
use std::process::Command;

fn arguments(command: &Command) -> String {
    command.get_args().map(|argument| argument.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

/// The Cargo commands with which `cargo xtask test <words>` compiles.
fn builds(words: &[&str]) -> Vec<String> {
    let builds = Selection::parse(words).unwrap().builds();
    builds.iter().flat_map(|build| build.commands().unwrap()).map(|command| arguments(&command)).collect()
}

fn cargo_output(arguments: &str) -> String {
    output(&mut cargo_with(arguments)).unwrap_or_else(|| panic!("`cargo {arguments}` failed"))
}

fn without_repeat_mark(line: &str) -> &str {
    line.trim_end_matches(" (*)")
}

#[test]
fn the_gate_compiles_the_product_three_times() {
    let site = "build --package faultline --target wasm32-unknown-unknown --profile site --no-default-features \
                --bin page --features page --bin worker --features worker";
    let tools = "build --package wasm-tool --package manual";

    assert_eq!(builds(&[]), [site, tools, "test --no-run"]);
    assert_eq!(builds(&["--slow"]), [site, tools, "test-slow --no-run"]);

    let aliases = files::read_text(&root().join(".cargo/config.toml")).unwrap();
    let slow = "test --profile optimised --package faultline --no-default-features --features development --test slow";
    assert!(aliases.contains(&format!("test-slow = \"{slow}\"")));
}

#[test]
fn the_gate_runs_only_the_linters_and_two_tiers() {
    let script = files::read_text(&root().join(".ci/run")).unwrap();
    let code = script.lines().map(str::trim).filter(|line| !line.starts_with('#'));
    let commands = code.filter_map(|line| {
        let start = line.find("cargo ").or(line.starts_with("clippy ").then_some(0))?;
        line[start..].split([';', '|']).next().map(str::trim)
    });

    let expected = [
        "cargo clippy --quiet \"$@\" -- --deny warnings",
        "cargo fmt --all --check",
        "clippy --workspace --all-targets --features faultline/development",
        "clippy --target wasm32-unknown-unknown -p faultline -p faultline-node -p faultline-cli --no-default-features --features page,worker,faultline-node/npm --no-deps",
        "cargo package --workspace --no-verify --allow-dirty --quiet",
        "cargo xtask install",
        "cargo xtask test --slow --no-run",
        "cargo xtask test",
        "cargo xtask test --slow",
    ];
    assert_eq!(commands.collect::<Vec<_>>(), expected);
}

/// Besides these, each crate may have one program of unit tests.
#[test]
fn the_quick_tier_has_these_test_programs() {
    let metadata: Value = serde_json::from_str(&cargo_output("metadata --no-deps --format-version 1")).unwrap();
    let is_default =
        |package: &&Value| metadata["workspace_default_members"].as_array().unwrap().contains(&package["id"]);
    let packages = metadata["packages"].as_array().unwrap().iter().filter(is_default);

    let targets = packages.flat_map(|package| package["targets"].as_array().unwrap());
    // `cargo test` also builds every example.
    let is_built = |target: &&Value| {
        let is_enabled = target["required-features"].as_array().is_none_or(|features| features[0] == "command");
        is_enabled && (target["test"] == true || target["kind"][0] == "example")
    };
    let is_library = |target: &&Value| target["kind"][0] == "lib" || target["kind"][0] == "proc-macro";
    let programs = targets.filter(is_built).filter(|target| !is_library(target));

    let names: BTreeSet<&str> = programs.map(|target| target["name"].as_str().unwrap()).collect();
    let expected = "balancing command_line errors linearizable manual memory races reader repository schedules sessions short_searches values xtask";
    assert_eq!(names, expected.split(' ').collect());
}

#[test]
fn the_quick_tier_reuses_the_libraries_of_serve() {
    let manifest = files::read_text(&root().join("Cargo.toml")).unwrap();
    assert!(!manifest.lines().any(|line| line.starts_with("[profile.test")), "tests must use the profile `dev`");

    // Each line is a package with its features.
    let tree = |selection: &str| cargo_output(&format!("tree --prefix none --format {{p}}[{{f}}] {selection}"));
    let served = tree("--package faultline --no-default-features --features development --edges normal,no-proc-macro");
    let tested = tree("--edges normal,dev,no-proc-macro");

    let served: BTreeSet<&str> = served.lines().map(without_repeat_mark).collect();
    let tested: BTreeSet<&str> = tested.lines().map(without_repeat_mark).collect();
    let rebuilt: Vec<&str> = served.difference(&tested).filter_map(|line| line.split(' ').next()).collect();
    // These two gain the rasteriser.
    assert_eq!(rebuilt, ["faultline", "faultline-cli"], "give `development` the features that the tests turn on");

    for tool in ["publish ", "stateright ", "wasm-tool "] {
        assert!(!tested.iter().any(|line| line.starts_with(tool)), "the quick tier builds {tool}");
    }
}
