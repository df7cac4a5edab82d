//! The interview path: one route through the fundamentals, compiled from `interview.toml`.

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
    /// Without one, it has the chapter's question, answer and normal case.
    pub own: Option<Answer>,
    pub points: &'static [Point],
    pub tables: &'static [Table],
}

#[non_exhaustive]
pub struct Answer {
    pub name: Text,
    pub question: Text,
    pub answer: Text,
    /// A link to the normal flow.
    pub run: &'static str,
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
