//! CLI tests with an extra protocol that is defined outside the library.

#[path = "support/command.rs"]
mod command;
#[path = "command_line/counterexamples.rs"]
mod counterexamples;
#[path = "command_line/essays.rs"]
mod essays;
#[path = "command_line/exit_codes.rs"]
mod exit_codes;
#[path = "command_line/figures.rs"]
mod figures;
#[path = "support/lease.rs"]
mod lease;
#[path = "command_line/outlets.rs"]
mod outlets;
#[path = "command_line/own_code.rs"]
mod own_code;

use faultline_catalogue::CATALOGUE;
use faultline_cli::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
use faultline_figure::ShownRun;
use faultline_protocol::Protocol;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use serde_json::Value;
use std::process::Command;
use std::sync::LazyLock;

static ALL: LazyLock<Vec<&'static dyn Protocol>> = LazyLock::new(|| {
    let mut all = CATALOGUE.to_vec();
    all.push(&lease::Lease);
    all
});

fn catalogue() -> Catalogue {
    Catalogue(&ALL)
}

#[test]
fn png_and_gif_exports_embed_their_link() {
    for (format, signature) in [("png", &b"\x89PNG"[..]), ("gif", b"GIF8")] {
        let arguments = ["export", "1/2pc-all-yes?play=-1ms", "--as", format].map(str::to_owned);
        let mut file = Vec::new();
        let mut err = Vec::new();
        assert_eq!(
            faultline_cli::main(catalogue(), &arguments, &mut file, &mut err),
            FINE,
            "{}",
            String::from_utf8_lossy(&err)
        );
        assert!(file.starts_with(signature) && file.len() > 5_000, "{format}: {} bytes", file.len());
        let link = faultline_export::carrier::read(&file, catalogue()).expect("the file carries its link");
        assert_eq!(link.scenario_spec.map(|entry| entry.id), Some("2pc-all-yes"));
    }
}

/// Exit code, standard output, standard error.
fn cli(arguments: &[&str]) -> (i32, String, String) {
    command::streams_in(catalogue(), arguments)
}

#[test]
fn list_and_run_support_an_external_protocol() {
    let (code, out, _) = cli(&["list", "--json"]);
    assert_eq!(code, FINE);
    let listed: Value = serde_json::from_str(&out).unwrap();
    let families: Vec<&str> = listed
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["protocol"] == "lease")
        .map(|entry| entry["family"].as_str().unwrap())
        .collect();
    assert!(families.len() > 5 && families.iter().all(|family| *family == "locks"));
    for entry in lease::Lease.scenarios() {
        let (code, out, err) = cli(&["run", entry.id, "--json"]);
        let expected = if out.contains(r#""verdict":"violated""#) { VIOLATED } else { FINE };
        assert_eq!((code, err.as_str()), (expected, ""), "{}", entry.id);
        let end: Value = serde_json::from_str(out.lines().last().unwrap()).unwrap();
        assert_eq!(end["link"], format!("1/{}", entry.id));
        assert_eq!(end["events"].as_u64(), Some(out.lines().count() as u64 - 5), "four properties and the end");
    }
    let (code, _, err) = cli(&["run", "lease-clam"]);
    assert_eq!(code, BAD_INPUT);
    assert!(err.contains("“lease-clam”") && err.contains("lease-calm"), "{err}");
    let (code, _, err) = cli(&["run", "1/lease?do=c1@5ms:revoke.1"]);
    assert_eq!(code, BAD_INPUT, "only the server can be asked to revoke");
    assert!(err.contains("“c1@5ms”"), "{err}");
    assert!(cli(&["run", "lease-calm"]).1.contains("c1:heartbeat.1"));
}

#[test]
fn every_described_value_is_valid_in_a_link() {
    let (code, out, _) = cli(&["describe", "lease", "--json"]);
    assert_eq!(code, FINE);
    let described: Value = serde_json::from_str(&out).unwrap();
    let list = |key: &str| described[key].as_array().unwrap().clone();
    let properties: Vec<Value> = list("properties").iter().map(|property| property["id"].clone()).collect();
    for parameter in list("parameters") {
        let key = parameter["key"].as_str().unwrap();
        let choices = parameter["choices"].as_array().cloned().unwrap_or_default();
        let breaks = choices.iter().filter_map(|choice| choice.get("breaks"));
        assert!(breaks.clone().all(|broken| properties.contains(broken)), "{key}");
        let ends = ["minimum", "maximum", "default"].map(|end| parameter[end].clone());
        let values = ends.into_iter().chain(choices.iter().map(|choice| choice["key"].clone()));
        for value in values.filter(|value| !value.is_null()) {
            let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let read = Link::read(&format!("1/lease?{key}={value}"), catalogue());
            assert!(read.is_ok(), "{key}={value}: {:?}", read.err());
        }
    }
    assert!(list("messages").iter().any(|message| message["key"] == "heartbeat"), "{out}");
    assert!(list("timers").iter().any(|timer| timer["key"] == "expiry"), "{out}");
    assert_eq!(list("interventions")[0]["nodes"], serde_json::json!(["s"]));
    let (code, out, _) = cli(&["describe", "lease"]);
    assert!(code == FINE && out.contains("wall (breaks one-believer)"), "{out}");
    let (_, out, _) = cli(&["describe", "2pc"]);
    let stall = out.lines().find(|line| line.starts_with("  stall-disk "));
    assert!(stall.is_some_and(|line| line.ends_with(" (c, p1, p2, p3)")) && out.contains("resume-disk"), "{out}");
    let (code, _, err) = cli(&["describe", "leese"]);
    assert!(code == BAD_INPUT && err.contains("2pc") && err.contains("lease"), "{err}");
}

#[test]
fn compare_lists_the_faults_that_do_not_carry_over() {
    let text = "1/lease?crash=s@5ms&do=s@9ms:revoke.1";
    let (code, out, _) = cli(&["compare", text, "2pc", "3pc"]);
    assert_eq!(code, FINE);
    assert!(out.contains("2pc without do=s@9ms:revoke.1") && out.contains("3pc without do=s@9ms:revoke.1"), "{out}");
}

#[test]
fn the_binary_returns_the_documented_exit_codes() {
    let program = |arguments: &[&str]| {
        let output = Command::new(env!("CARGO_BIN_EXE_faultline")).args(arguments).output().unwrap();
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
        (output.status.code(), text(output.stdout), text(output.stderr))
    };
    let (code, out, err) = program(&["run", "#1/2pc-all-yes", "--json"]);
    assert_eq!((code, err.as_str()), (Some(FINE), ""));
    let end: Value = serde_json::from_str(out.lines().last().unwrap()).unwrap();
    let run = ShownRun::of(catalogue().find("2pc-all-yes").unwrap().scenario());
    assert_eq!(end["digest"], run.digest.to_string());
    assert_eq!(program(&["run", "1/2pc-all-yes?model=1&digest=00000000"]).0, Some(INCOMPLETE));
    let (code, out, err) = program(&["run", "1/2pc?crash=x@5ms"]);
    assert_eq!((code, out.as_str()), (Some(BAD_INPUT), ""));
    assert!(err.contains("“x” at character 13"), "{err}");
}
