//! `?` converts every error of the supported API into a boxed error, which keeps the English message.

use faultline::history::{History, Options};
use faultline::scenario::{catalogue::Catalogue, link::Link, program};
use faultline::text::Text;
use std::error::Error;

fn message(error: impl Into<Box<dyn Error + Send + Sync>>) -> String {
    error.into().to_string()
}

#[test]
fn a_bad_link_is_an_error() {
    let error = Link::read("1/2pc?until=soon", Catalogue(faultline::protocols::CATALOGUE)).unwrap_err();
    let expected = "“soon” at character 13: invalid time. Use a number with a unit, such as 250us, 12ms or 1.5s.";
    // Error reporters use the alternate form, which for a `Text` is Chinese.
    assert_eq!(format!("{error:#}"), expected);
    assert_eq!(message(error), expected);
}

#[test]
fn a_refusal_names_its_cause() {
    for (link, cause) in [
        ("1/2pc?until=12d", "at most 1000000s"),
        ("1/2pc?crash=c@0.5us", "whole number of microseconds"),
        ("1/talk?scene=2pc-coordinator-dies", "a talk has several runs"),
        ("1/compare/locks", "not a run"),
    ] {
        let error = Link::read(link, Catalogue(faultline::protocols::CATALOGUE)).unwrap_err();
        assert!(error.to_string().contains(cause), "{link}: {error}");
    }
}

#[test]
fn a_bad_program_is_an_error() {
    let Err(error) = program::compile("class (") else { panic!("the program compiled") };
    let reason = error.message.to_string();
    assert!(message(error).contains(&reason));
}

#[test]
fn a_bad_history_is_an_error() {
    let Err(error) = History::read("{\"op\":".to_owned(), &Options::default()) else { panic!("the history parsed") };
    let reason = error.why.to_string();
    assert!(message(error).contains(&reason));
}

/// Exports fail with a `Text`.
#[test]
fn a_text_is_an_error() {
    assert_eq!(message(Text::new("no events", "没有事件")), "no events");
}
