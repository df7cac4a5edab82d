//! Tutorial chapters. Each goes from a run without faults to a guess, a fix, a search for remaining violations and a task.
//! Their text is in `<id>.chapter.toml` beside each protocol; tests check everything that it says about a run.

mod list;
pub mod live;
#[cfg(test)]
mod tests;

use faultline_protocol::entry::Expected;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::notation::Notation;
use faultline_scenario::parsing::Read;
use faultline_scenario::window::long_enough;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

pub use list::{CHAPTERS, Chapters};

pub struct Chapter {
    /// The folder of its page, and the subject's English name in small letters, joined by hyphens.
    pub id: &'static str,
    pub name: Text,
    /// As an interviewer or a reviewer asks.
    pub question: Text,
    /// What one must know before the first run.
    pub begins: Text,
    /// Nothing fails.
    pub calm: Story,
    pub guess: Guess,
    pub cure: Cure,
    pub table: Option<Table>,
    /// Whether the cured protocol can still go wrong.
    pub search: Search<'static>,
    /// A harder question after that, whose search finds something.
    pub further: Option<(Text, Search<'static>)>,
    pub task: Task,
    /// All of it in half a minute.
    pub answer: Text,
    pub follow_ups: &'static [FollowUp],
}

/// A run, told in steps.
pub struct Story {
    /// As links write it; with `only=panel` its frame is taller and includes its charts or history.
    pub run: &'static str,
    pub steps: &'static [Step],
}

/// What a reader should see once this event has happened.
pub struct Step {
    pub event: u32,
    pub words: Text,
    /// What the button says that leads here, if more than “Next step”.
    pub button: Option<Text>,
}

/// A question about a run that the reader has not seen yet.
pub struct Guess {
    pub question: Text,
    pub options: [Text; 3],
    /// The place of the right one.
    pub right: usize,
    /// Why that is so.
    pub because: Text,
    /// The question is asked at its first step.
    pub story: Story,
    /// The property that decides it, and how it ends in that run.
    pub shown_by: (&'static str, Expected),
}

/// The same with one thing changed: the guess's property holds then.
pub struct Cure {
    pub title: Text,
    pub words: Text,
    /// Beside each other: what comes of it without the cure, and with it.
    pub without: Text,
    pub with: Text,
    /// It is shown where it comes to rest, or at the instant that the link names.
    pub run: &'static str,
}

/// A search for faults that break one property. The reader's browser carries it out.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Search<'a> {
    pub run: &'a str,
    pub property: &'a str,
    /// The kinds of faults, as `faultline explore --faults` takes them. Without any it is the default search.
    pub faults: &'a str,
    pub at_most: u8,
}

/// What can happen to each of several ways: every cell is a search.
pub struct Table {
    pub title: Text,
    /// Names the faults that are tried.
    pub words: Text,
    /// What may go wrong, with the property that it breaks.
    pub columns: &'static [(Text, &'static str)],
    pub rows: &'static [Row],
    /// As in [`Search`].
    pub faults: &'static str,
    pub at_most: u8,
}

/// One way in a [`Table`].
pub struct Row {
    pub name: Text,
    pub run: &'static str,
    /// The properties that its searches break: for readers without scripts.
    pub breaks: &'static [&'static str],
}

/// Something that the reader shall bring about with one fault, and restarts; the run judges.
pub struct Task {
    pub asks: Text,
    /// Where the reader begins and what is to break; the search that solves it for whoever gives up.
    pub search: Search<'static>,
    /// The faults that do not count, by their keys in links.
    pub barred: &'static [&'static str],
    pub hint: Text,
    /// Offered for one press each: one of them solves it.
    pub attempts: [Attempt; 3],
}

/// Faults that a reader may try.
pub struct Attempt {
    pub name: Text,
    /// As links write them.
    pub faults: &'static [&'static str],
}

/// What is asked next.
pub struct FollowUp {
    pub question: Text,
    /// A popular answer that is imprecise, if there is one.
    pub often_heard: Option<Text>,
    pub better: Text,
    /// The scenario that shows it.
    pub run: &'static str,
}

impl Table {
    /// The search of one cell.
    pub fn search(&self, row: &Row, property: &'static str) -> Search<'static> {
        Search { run: row.run, property, faults: self.faults, at_most: self.at_most }
    }
}

impl Task {
    /// The task's run with an attempt's faults, watched until they have had their effect.
    pub fn attempted(&self, attempt: &Attempt, catalogue: Catalogue) -> Read<Link> {
        let mut link = asking(self.search.run, self.search.property, catalogue)?;
        let topology = link.scenario.protocol.topology(&link.scenario.values);
        for fault in attempt.faults {
            link.scenario.faults.push(Notation::new(link.scenario.protocol, &topology).fault(fault)?);
        }
        Ok(Link { scenario: long_enough(link.scenario), ..link })
    }
}

/// A link whose paper tears for this property alone.
pub fn asking(link: &str, property: &str, catalogue: Catalogue) -> Read<Link> {
    let mark = if link.contains('?') { '&' } else { '?' };
    Link::read(&format!("{link}{mark}about={property}"), catalogue)
}
