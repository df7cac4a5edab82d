//! `faultline schedule` against recordings of real servers (`tests/vectors/isolation/`).

#[path = "support/command.rs"]
mod command;

use faultline_cli::{BAD_INPUT, FINE};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::{env, fs};

const ONE: &str = r#"{"rows":[[1,10,5]],"steps":[{"s":"A","op":"update","where":{"id":1},"add":1}]}"#;

/// The exit code, and the output or the error.
fn schedule(file: &Path) -> (i32, String) {
    command::cli(&["schedule", &file.display().to_string()])
}

fn schedule_of(bytes: &[u8]) -> (i32, String) {
    let file =
        env::temp_dir().join(format!("faultline-{}-{:?}.jsonl", std::process::id(), std::thread::current().id()));
    fs::write(&file, bytes).unwrap();
    let result = schedule(&file);
    fs::remove_file(file).unwrap();
    result
}

fn lines(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn every_recorded_result_is_reproduced() {
    for (name, count) in [("named", 62), ("random", 300)] {
        let file = PathBuf::from(format!("{}/tests/vectors/isolation/{name}.jsonl", env!("CARGO_MANIFEST_DIR")));
        let (code, out) = schedule(&file);
        assert_eq!(code, FINE, "{out}");
        let recorded = lines(&fs::read_to_string(file).unwrap());
        let printed = lines(&out);
        assert_eq!([recorded.len(), printed.len()], [count; 2]);
        for (real, model) in recorded.iter().zip(&printed) {
            assert!(["name", "about", "rows", "steps"].iter().all(|key| real[key] == model[key]), "{model}");
            assert_eq!(real["results"].as_object().unwrap().len(), 7);
            for (pair, real) in real["results"].as_object().unwrap() {
                let name = &model["name"];
                let model = &model["results"][pair];
                let agrees = |real: &Value| ["steps", "final", "order"].iter().all(|key| real[key] == model[key]);
                let is_alternative = real["also"].as_array().is_some_and(|also| also.iter().any(agrees));
                let is_usual = agrees(real) && real["anomaly"] == model["anomaly"];
                assert!(is_usual || is_alternative, "{name} at {pair}:\n{model}\nnot\n{real}");
            }
        }
    }
}

#[test]
fn a_file_may_be_saved_by_any_editor() {
    let (_, expected) = schedule_of(ONE.as_bytes());
    assert_eq!(lines(&expected)[0]["results"]["my-rr"]["final"], serde_json::json!([[1, 10, 6]]));
    for text in [format!("\u{feff}{ONE}\r\n\r\n"), ONE.replace(',', ",\n  "), expected.clone()] {
        assert_eq!(schedule_of(text.as_bytes()), (FINE, expected.clone()), "{text}");
    }
}

#[test]
fn a_bad_file_gets_its_line_and_its_cause() {
    for (text, cause) in [
        (String::new(), "has no schedules"),
        (format!("[{ONE}]"), "line 1: this is a JSON array"),
        (format!("{ONE}\n{}", ONE.replace("where", "wher")), "unknown field `wher`"),
        (format!("{ONE}\n{}", ONE.replace(r#","add":1"#, "")), "line 2"),
        (ONE.replace("[1,10,5]", "[1,10,5],[1,10,6]"), "id"),
        (ONE.replace(r#""add":1"#, r#""add":9223372036854775807"#), "overflows"),
    ] {
        let (code, message) = schedule_of(text.as_bytes());
        assert!(code == BAD_INPUT && message.contains(cause), "{text}: {message}");
    }
}
