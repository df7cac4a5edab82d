//! Links and options.

use super::{answer, checked, example, one_level};
use faultline_sql::{EXAMPLES, Link, Options, Verdict};
use faultline_text::Language;

/// Two deletes of one row. Each locks it in one index, and then needs it in the other.
const FROZEN: &str = "1/sql?engine=mysql&order=ABAB&code=eNpzDnJ1DHFVCHF08nFVKFHQyExR8PQLUQgI8vR1DIpU8HaN1FHIBgnpgNhApka2pqY1l6dfsGtQCEjcH6grzNEn1DVYQcNQR8EQKKmrq1CcWlycmZ-n4Mjl4urjCrTALcjfF6gy3MM1yBVoiq2CIYo6J6zqgI4BKwQA6kcqvgz";

#[test]
fn a_released_link_keeps_its_run() {
    let link = Link::parse(FROZEN, Language::English).unwrap();
    let answer = answer(&link.source, &link.options.to_string());
    assert_eq!(answer.findings[0].verdict, Verdict::Violated);
    assert_eq!(answer.example.steps.iter().take(4).map(|it| it.session).collect::<Vec<_>>(), [0, 1, 0, 1]);
}

#[test]
fn a_link_survives_a_chat_but_not_truncation() {
    let options =
        Options::parse("engine=postgres&isolation=serializable&faults=1&index.3=索引%26&property=a,b&order=aBtaxbic");
    let link = Link::new("-- 会话", options.unwrap());
    let text = link.to_string();
    for pasted in [
        format!("https://example.org/#{text}。"),
        format!("{text}&lang=zh&utm_source=chat"),
        text.replace('&', "&amp;"),
    ] {
        assert_eq!(Link::parse(&pasted, Language::English).unwrap(), link);
    }
    for length in "1/sql?e".len()..text.len() {
        assert!(Link::parse(&text[..length], Language::English).is_err());
    }
}

#[test]
fn every_example_has_the_same_findings_in_both_languages_and_no_warnings() {
    for example in &EXAMPLES {
        let [english, chinese] = [Language::English, Language::SimplifiedChinese].map(|language| {
            let link = Link::parse(&format!("1/sql?example={}", example.id), language).unwrap();
            assert_eq!(link.source.is_ascii(), language == Language::English);
            answer(&link.source, &link.options.to_string())
        });
        assert_eq!(english.findings, chinese.findings);

        let notes: Vec<_> = english.notes.iter().map(|note| &*note.text.en).collect();
        let expected = (example.id == "which-locks").then_some("Table-level intention locks: IX on users.");
        assert_eq!(notes, expected.as_slice());
    }
}

#[test]
fn a_wrong_option_says_what_to_use() {
    let cases = [
        ("engine=oracle", "mysql or postgresql"),
        ("seed=1", "engine, isolation"),
        ("property=deadlock", "no-deadlock, serializable"),
        ("index.11=no", "PRIMARY, idx_no, table-scan"),
        ("index.1=idx_no", "Correct the number"),
        ("order=abc", "Move 3"),
    ];
    for (query, expected) in cases {
        let error = checked(&example("gap-lock"), query, one_level()).unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
    }
}
