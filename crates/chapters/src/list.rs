//! The list of chapters, compiled from their TOML files.
//!
//! The files name events, and only running a story tells which index a name has. So the list is built on first use.

use crate::{Attempt, Chapter, Fix, FollowUp, Guess, Row, Search, Step, Story, Table, Task};
use faultline_catalogue::CATALOGUE;
use faultline_protocol::Expected;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_text::Text;
use std::ops::Deref;
use std::sync::LazyLock;

/// Every chapter, in the order of the front page.
pub static CHAPTERS: &Chapters = &ALL;

static ALL: Chapters = Chapters(LazyLock::new(|| include!(concat!(env!("OUT_DIR"), "/chapters.rs"))));

/// A slice of chapters that is built on first use.
pub struct Chapters(LazyLock<Vec<Chapter>>);

impl Deref for Chapters {
    type Target = [Chapter];

    fn deref(&self) -> &[Chapter] {
        &self.0
    }
}

impl<'a> IntoIterator for &'a Chapters {
    type Item = &'a Chapter;
    type IntoIter = std::slice::Iter<'a, Chapter>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

/// A step as its file has it.
struct NamedStep {
    /// `file:line`.
    location: &'static str,
    event: &'static str,
    words: Text,
    button: Option<Text>,
}

/// Finds each step's event after that of the step before.
///
/// # Panics
/// If the link or a name is wrong. Chapters are not input: a test builds every one.
fn story(link: &'static str, steps: Vec<NamedStep>) -> Story {
    let read = Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence()));
    let run = Run::of(read.scenario);
    let mut from = 0;
    let steps = steps.into_iter().map(|NamedStep { location, event: name, words, button }| {
        let event = run.find_event(name, from).unwrap_or_else(|| {
            let next: Vec<String> = (from..run.len()).take(30).map(|event| run.event_names(event)[1].clone()).collect();
            panic!("{location}: no event `{name}` follows the previous step. Next come:\n{}", next.join("\n"))
        });
        from = event + 1;
        Step { event, words, button }
    });
    Story { run: link, steps: Vec::leak(steps.collect()) }
}
