//! A chapter, from its `<id>.chapter.toml`.

use crate::leaked;
use crate::scenario::Expected;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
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
    #[serde(deserialize_with = "leaked")]
    pub follow_ups: &'static [FollowUp],
}

/// A run, narrated in steps.
#[derive(Serialize, Deserialize)]
pub struct Story {
    /// A link; with `only=panel` its frame is taller and includes its charts or history.
    pub run: &'static str,
    #[serde(deserialize_with = "leaked")]
    pub steps: &'static [Step],
}

/// The narration for one event.
#[derive(Clone, Serialize, Deserialize)]
pub struct Step {
    /// Where it is written, as `file:line`.
    pub location: &'static str,
    pub event_name: &'static str,
    /// The index of that event. Only a run tells it, so `faultline-chapters` fills it in.
    pub event: u32,
    pub words: Text,
    /// The label of the button that leads here, if not “Next step”.
    pub button: Option<Text>,
}

/// A question about a run that the reader has not seen yet.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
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
#[derive(Serialize, Deserialize)]
pub struct Fix {
    pub title: Text,
    pub words: Text,
    /// The labels of the variants without and with the fix.
    pub without: Text,
    pub with: Text,
    pub run: &'static str,
    /// The first is the event at which the fix takes effect.
    #[serde(deserialize_with = "leaked")]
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
#[derive(Serialize, Deserialize)]
pub struct Table {
    pub title: Text,
    /// Names the faults that are tried.
    pub words: Text,
    /// Each anomaly with the property that it violates, or each setting with its key.
    #[serde(deserialize_with = "leaked")]
    pub columns: &'static [(Text, &'static str)],
    #[serde(deserialize_with = "leaked")]
    pub rows: &'static [Row],
    /// As in [`Search`].
    pub faults: &'static str,
    pub at_most: u8,
}

/// One strategy in a [`Table`].
#[derive(Serialize, Deserialize)]
pub struct Row {
    pub name: Text,
    pub run: &'static str,
    /// The columns in which it has a violation, for readers without JavaScript.
    #[serde(deserialize_with = "leaked")]
    pub breaks: &'static [&'static str],
    /// In a table of runs: the one in each column.
    #[serde(deserialize_with = "leaked")]
    pub runs: &'static [Search<'static>],
}

/// An exercise: violate a property with one fault and any number of restarts.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Task {
    pub asks: Text,
    /// The initial run and target property, and the search that finds a solution.
    pub search: Search<'static>,
    /// The faults that do not count, by their keys in links.
    #[serde(deserialize_with = "leaked")]
    pub barred: &'static [&'static str],
    pub hint: Text,
    /// One-click attempts, exactly one of which solves it.
    pub attempts: [Attempt; 3],
}

/// Faults that a reader may try.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Attempt {
    pub name: Text,
    /// In link notation.
    #[serde(deserialize_with = "leaked")]
    pub faults: &'static [&'static str],
}

/// A follow-up question.
#[derive(Serialize, Deserialize)]
pub struct FollowUp {
    pub question: Text,
    /// The question under which readers' results are stored, if it has since been reworded.
    pub card: Option<&'static str>,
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
