//! Tutorial chapters. Each goes from a run without faults to a guess, a fix, a search for remaining violations and a
//! task.
//!
//! A [`Chapter`] is compiled from the `<id>.chapter.toml` beside its protocol, whose keys
//! `crates/content/src/chapters.rs` lists. Its runs are ordinary embeds, and its searches run in the worker ([`live`]).
//! Without JavaScript, every stage shows its picture and all its steps, and every search except the default one shows
//! its result. Chapters are not cached for offline use: offline, the front page links to the subject's run instead.
//!
//! # What the tests require
//!
//! - `calm` has five to seven steps, each an event of the run, and violates no property.
//! - `guess` has three to seven steps. The property gets the stated verdict, after the question and within the steps.
//! - `fix` has two to four steps, and that property holds with the fix.
//! - Each cell of `table` matches its search.
//! - `search` starts, and `further`, the search for chosen faults, finds a violation.
//! - `task` is not already solved. One of its three attempts solves it, and so does the search.
//! - There are three to seven follow-ups, and each names a scenario.
//!
//! # Pictures and captions
//!
//! A stage shows the run's steps, with a row for each caption's event. A run about load or placement has Live in the
//! first stage and the timeline in later ones, unless its link says `picture=subject`. A caption uses the names in the
//! picture, and the tests fail if a picture hides the message of a step.
//!
//! The first stage is a lesson (`view=lesson`). On the interview path, a test checks that it has no fault, that each
//! caption adds a row, and that the nodes it names have columns.
//!
//! The fix starts at the event where it takes effect, and the reader can switch to the guess's run at its violation.
//! The two take turns in the same columns, each with its ending, and a link opens their pair. The last steps of a guess
//! are shown in the fix too, so they must make sense alone.
//!
//! The search shows its progress, up to 36 of its runs, and one verdict for each property. A counterexample beyond the
//! assumptions is shown as such.
//!
//! On a phone, a caption shares the screen with the picture. `tests/browser/chapter-phone.test.mjs` fails if it leaves
//! less than 320 px of 390×664 for the picture.

mod list;
pub mod live;
#[cfg(test)]
mod tests;

use faultline_link::parsing::Read;
use faultline_protocol::entry::Expected;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::notation::Notation;
use faultline_scenario::window::long_enough;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

pub use list::{CHAPTERS, Chapters};

pub struct Chapter {
    /// Its page's folder: the subject's English name in lower case, with hyphens.
    pub id: &'static str,
    pub name: Text,
    /// The question, as an interviewer would ask it.
    pub question: Text,
    /// The introduction.
    pub begins: Text,
    /// The normal case, without faults.
    pub calm: Story,
    pub guess: Guess,
    /// The fix.
    pub fix: Fix,
    pub table: Option<Table>,
    /// A search for violations that remain after the fix.
    pub search: Search<'static>,
    /// A harder follow-up search that finds a counterexample.
    pub further: Option<(Text, Search<'static>)>,
    pub task: Task,
    /// The thirty-second answer.
    pub answer: Text,
    pub follow_ups: &'static [FollowUp],
}

/// A run, narrated in steps.
pub struct Story {
    /// A link; with `only=panel` its frame is taller and includes its charts or history.
    pub run: &'static str,
    pub steps: &'static [Step],
}

/// The narration for one event.
pub struct Step {
    pub event: u32,
    pub words: Text,
    /// The label of the button that leads here, if not “Next step”.
    pub button: Option<Text>,
}

/// A question about a run that the reader has not seen yet.
pub struct Guess {
    pub question: Text,
    pub options: [Text; 3],
    /// The index of the correct option.
    pub right: usize,
    /// The explanation.
    pub because: Text,
    /// The question is asked at its first step.
    pub story: Story,
    /// The property that decides it, and its expected verdict.
    pub shown_by: (&'static str, Expected),
}

/// The fix: the same run with one change, under which the guess's property holds.
pub struct Fix {
    pub title: Text,
    pub words: Text,
    /// The labels of the variants without and with the fix.
    pub without: Text,
    pub with: Text,
    pub run: &'static str,
    /// The first is the event at which the fix takes effect.
    pub steps: &'static [Step],
    /// Whether both variants are valid designs, so that neither is marked as right or wrong.
    pub is_trade_off: bool,
}

/// A search for faults that violate one property. It runs in the reader's browser.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Search<'a> {
    pub run: &'a str,
    pub property: &'a str,
    /// The kinds of faults, as `faultline explore --faults` takes them. Without any it is the default search, and with
    /// [`Search::ONLY_THE_RUN`] no search at all.
    pub faults: &'a str,
    pub at_most: u8,
}

/// A matrix of strategies and properties, in which every cell is a search; or of workloads and settings, in which it is a run.
pub struct Table {
    pub title: Text,
    /// Names the faults that are tried.
    pub words: Text,
    /// Each anomaly with the property that it violates, or each setting with its key.
    pub columns: &'static [(Text, &'static str)],
    pub rows: &'static [Row],
    /// As in [`Search`].
    pub faults: &'static str,
    pub at_most: u8,
}

/// One strategy in a [`Table`].
pub struct Row {
    pub name: Text,
    pub run: &'static str,
    /// The columns in which it has a violation, for readers without JavaScript.
    pub breaks: &'static [&'static str],
    /// In a table of runs: the one in each column.
    pub runs: &'static [Search<'static>],
}

/// An exercise: violate a property with one fault and any number of restarts.
pub struct Task {
    pub asks: Text,
    /// The initial run and target property, and the search that finds a solution.
    pub search: Search<'static>,
    /// The faults that do not count, by their keys in links.
    pub barred: &'static [&'static str],
    pub hint: Text,
    /// One-click attempts, exactly one of which solves it.
    pub attempts: [Attempt; 3],
}

/// Faults that a reader may try.
pub struct Attempt {
    pub name: Text,
    /// In link notation.
    pub faults: &'static [&'static str],
}

/// A follow-up question.
pub struct FollowUp {
    pub question: Text,
    /// The question under which readers' results are stored, if it has since been reworded.
    card: Option<&'static str>,
    /// A common misconception, if there is one.
    pub often_heard: Option<Text>,
    pub better: Text,
    /// The scenario that shows it.
    pub run: &'static str,
}

impl Chapter {
    /// The key under which a reader's result for this flashcard is stored. It is made of the English question, unless the
    /// file pins it with `card`.
    pub fn card_key(&self, asked: &FollowUp) -> String {
        let name = asked.card.unwrap_or(&asked.question.en);
        let words = name.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        format!("{}.{}", self.id, words.collect::<Vec<_>>().join("-").to_lowercase())
    }
}

impl Search<'_> {
    pub const ONLY_THE_RUN: &'static str = "none";
}

impl Table {
    /// The search of one cell. `column` is the second half of one of [`Table::columns`].
    pub fn search(&self, row: &Row, column: &'static str) -> Search<'static> {
        let run = self.columns.iter().zip(row.runs).find(|((_, key), _)| *key == column).map(|(_, run)| *run);
        run.unwrap_or(Search { run: row.run, property: column, faults: self.faults, at_most: self.at_most })
    }

    pub fn is_of_runs(&self) -> bool {
        self.faults == Search::ONLY_THE_RUN
    }
}

impl Task {
    /// The task's run with an attempt's faults, extended until they take effect.
    pub fn attempted(&self, attempt: &Attempt, catalogue: Catalogue) -> Read<Link> {
        let mut link = asking(self.search.run, self.search.property, catalogue)?;
        let topology = link.scenario.protocol.topology(&link.scenario.values);
        for fault in attempt.faults {
            link.scenario.faults.push(Notation::new(link.scenario.protocol, &topology).fault(fault)?);
        }
        Ok(Link { scenario: long_enough(link.scenario), ..link })
    }
}

/// A link in which only this property gets the violation marker.
pub fn asking(link: &str, property: &str, catalogue: Catalogue) -> Read<Link> {
    let mark = if link.contains('?') { '&' } else { '?' };
    Link::read(&format!("{link}{mark}about={property}"), catalogue)
}
