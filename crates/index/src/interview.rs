//! The interview path: one route through the fundamentals, compiled from `interview.toml`.

use crate::front::INTERVIEW_FOLDER;
use faultline_text::Text;

// `PARTS` and `STOPS`, in order.
include!(concat!(env!("OUT_DIR"), "/interview.rs"));

/// Stops that belong together.
#[non_exhaustive]
pub struct Part {
    pub title: Text,
    /// Their IDs.
    pub stops: &'static [&'static str],
}

#[non_exhaustive]
pub struct Stop {
    pub id: &'static str,
    /// The ID of the chapter that it leads to.
    pub chapter: &'static str,
    /// Without one, it has the chapter's name, question and answer.
    pub own: Option<Answer>,
    /// The answer in two or three sentences, with its key terms between `**`.
    pub short: Text,
    /// The ID of a sandbox whose tries are about its question.
    pub sandbox: Option<&'static str>,
    pub figure: Figure,
    /// The name of a file in `examples/` that explains its subject.
    pub essay: Option<&'static str>,
    pub points: &'static [Point],
    pub tables: &'static [Table],
}

#[non_exhaustive]
pub struct Answer {
    pub name: Text,
    pub question: Text,
    pub answer: Text,
}

/// What answers a stop's question, with the method that its answer recommends.
pub enum Figure {
    /// Links, each of which is a picture. There are none if the stop's table is its figure.
    Runs(&'static [&'static str]),
    /// Links to designs of the shop, which are drawn side by side.
    Designs(&'static [&'static str]),
}

/// The folder of a stop's page.
pub fn folder_of(id: &str) -> String {
    [INTERVIEW_FOLDER, "/", id].concat()
}

/// What an interviewer may expect beyond the answer.
#[non_exhaustive]
pub struct Point {
    pub text: Text,
    /// The ID of a scenario that shows it.
    pub scenario: Option<&'static str>,
}

/// Alternatives side by side, each with a run under the same conditions.
#[non_exhaustive]
pub struct Table {
    pub title: Text,
    /// States those conditions.
    pub words: Text,
    pub columns: &'static [Text],
    /// The IDs of the measures and properties that are reported for each run.
    pub results: &'static [&'static str],
    pub rows: &'static [Row],
}

#[non_exhaustive]
pub struct Row {
    pub name: Text,
    pub run: &'static str,
    pub cells: &'static [Text],
}
