//! `faultline exercises` and `faultline grade`, as a learner and a teacher use them.

use super::*;
use crate::command::cli;
use crate::programs::folder::Folder;
use faultline_cli::{BAD_INPUT, FINE, VIOLATED};
use serde_json::Value;

fn part(name: &str) -> String {
    cli(&["exercises", "charge-once", "--show", name]).1
}

#[test]
fn every_exercise_names_a_chapter() {
    let listed: Vec<Value> = serde_json::from_str(&cli(&["exercises", "--json"]).1).unwrap();
    assert_eq!(listed.len(), 30);
    for exercise in listed {
        assert!(faultline_chapters::CHAPTERS.iter().any(|chapter| exercise["chapter"] == chapter.id), "{exercise}");
    }
}

#[test]
fn a_starter_fails_on_its_own_line_and_the_solution_passes() {
    let folder = Folder::new("learner");
    let starter = cli(&["exercises", "2", "--lang", "zh"]).1;
    let line = 1 + starter.lines().position(|line| line.contains("(unique(),")).unwrap();
    let (code, out) = cli(&["grade", "charge-once", &folder.write("starter.py", starter)]);
    assert!(code == VIOLATED && out.contains(&format!("{line} | bank.charge(unique(), amount)")), "{out}");
    let link = Link::read(out.lines().last().unwrap().trim(), KNOWN).expect("a link");
    assert_eq!(violated(&ShownRun::of(link.scenario)), ["charged-once"]);

    let (code, out) = cli(&["grade", "charge-once", &folder.write("solution.py", part("solution")), "--verbose"]);
    assert!(code == FINE && out.contains("workload 1: verified") && out.contains("takes 4 messages and 4 ms"), "{out}");
}

#[test]
fn a_folder_is_graded_with_a_private_workload() {
    let answers = Folder::new("answers");
    let private = Folder::new("private");
    answers.write("ada.py", format!("\u{feff}{}", part("solution").replace('\n', "\r\n")));
    answers.write("bo.PY", part("solution").replace("order, amount)\n", "order, 30 if order == 'a' else 20)\n"));
    answers.write("kim.py", [0xff, 0x00, 0xfe]);
    answers.write("notes.txt", "");
    let exercise = private.write("own.toml", part("file"));
    let folder = answers.0.display().to_string();
    let workload = private.write("workload.py", "ORDERS = {'z': 7}");
    let (code, out) = cli(&["grade", &exercise, &folder, "--workload", &workload, "--json"]);
    let report: Value = serde_json::from_str(&out).unwrap_or_else(|_| panic!("{out}"));
    let grades: Vec<&Value> = report["answers"].as_array().unwrap().iter().map(|answer| &answer["grade"]).collect();
    assert_eq!(grades, ["passed", "failed", "rejected"]);
    assert_eq!((code, &report["answers"][1]["workload"]), (BAD_INPUT, &Value::from(3)));

    let misspelt = private.write("misspelt.py", "ORDER = {}");
    for (arguments, cause) in [
        (&["grade", "charge-once", &folder, "--workload", &misspelt][..], "ORDERS"),
        (&["grade", "charge-twice", &folder], "there is no exercise"),
        (&["grade", &workload, &folder], "is no exercise: line 1"),
        (&["grade", "charge-once", "missing.py"], "cannot be read"),
    ] {
        let (code, message) = cli(arguments);
        assert!(code == BAD_INPUT && message.contains(cause), "{arguments:?}: {message}");
    }
}

#[test]
fn a_link_carries_an_exercise() {
    let link = format!("https://example.org/{}", part("link").trim());
    assert_eq!(cli(&["exercises", &link, "--show", "file"]), (FINE, part("file")));
    let (code, message) = cli(&["exercises", &link[..link.len() - 5]]);
    assert!(code == BAD_INPUT && message.contains("The exercise in this link is truncated"), "{message}");
}
