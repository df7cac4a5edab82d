//! Tutorial chapters. Each goes from a run without faults to a guess, a fix, a search for remaining violations and a
//! task.
//!
//! A [`Chapter`] is read from the `<id>.chapter.toml` beside its protocol, whose keys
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
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::notation::Notation;
use faultline_scenario::window::long_enough;

pub use faultline_specs::chapter::{Attempt, Chapter, Fix, FollowUp, Guess, Row, Search, Step, Story, Table, Task};
pub use list::{CHAPTERS, Chapters};

/// A task's run with an attempt's faults, extended until they take effect.
pub fn attempted(task: &Task, attempt: &Attempt, catalogue: Catalogue) -> Read<Link> {
    let mut link = asking(task.search.run, task.search.property, catalogue)?;
    let topology = link.scenario.protocol.topology(&link.scenario.values);
    for fault in attempt.faults {
        link.scenario.faults.push(Notation::new(link.scenario.protocol, &topology).fault(fault)?);
    }
    Ok(Link { scenario: long_enough(link.scenario), ..link })
}

/// A link in which only this property gets the violation marker.
pub fn asking(link: &str, property: &str, catalogue: Catalogue) -> Read<Link> {
    let mark = if link.contains('?') { '&' } else { '?' };
    Link::read(&format!("{link}{mark}about={property}"), catalogue)
}
