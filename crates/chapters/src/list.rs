//! The list of chapters.
//!
//! Their files name events, and only running a story tells which index a name has. So the list is built on first use.

use crate::{Chapter, Step};
use faultline_catalogue::{CATALOGUE, content};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use std::ops::Deref;
use std::sync::LazyLock;

/// Every chapter, in the order of the front page.
pub static CHAPTERS: &Chapters = &ALL;

static ALL: Chapters = Chapters(LazyLock::new(|| content::chapters().into_iter().map(with_events).collect()));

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

fn with_events(mut chapter: Chapter) -> Chapter {
    chapter.calm.steps = located(chapter.calm.run, chapter.calm.steps);
    chapter.guess.story.steps = located(chapter.guess.story.run, chapter.guess.story.steps);
    chapter.fix.steps = located(chapter.fix.run, chapter.fix.steps);
    chapter
}

/// Finds each step's event after that of the step before.
///
/// # Panics
/// If the link or a name is wrong. Chapters are not input: a test builds every one.
fn located(link: &str, steps: &[Step]) -> &'static [Step] {
    let read = Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence()));
    let run = Run::of(read.scenario);

    let mut steps = steps.to_vec();
    let mut from = 0;
    for Step { location, event_name, event, .. } in &mut steps {
        *event = run.find_event(event_name, from).unwrap_or_else(|| {
            let next: Vec<String> = (from..run.len()).take(30).map(|event| run.event_names(event)[1].clone()).collect();
            panic!("{location}: no event `{event_name}` follows the previous step. Next come:\n{}", next.join("\n"))
        });
        from = *event + 1;
    }
    steps.leak()
}
