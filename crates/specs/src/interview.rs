//! The interview path, from `interview.toml`.

use crate::leaked;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// Stops that belong together.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Part {
    pub title: Text,
    /// Their IDs.
    #[serde(deserialize_with = "leaked")]
    pub stops: &'static [&'static str],
}

#[derive(Serialize, Deserialize)]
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
    #[serde(deserialize_with = "leaked")]
    pub points: &'static [Point],
    #[serde(deserialize_with = "leaked")]
    pub tables: &'static [Table],
}

#[derive(Serialize, Deserialize)]
pub struct Answer {
    pub name: Text,
    pub question: Text,
    pub answer: Text,
}

/// What answers a stop's question, with the method that its answer recommends.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub enum Figure {
    /// Links, each of which is a picture. There are none if the stop's table is its figure.
    Runs(#[serde(deserialize_with = "leaked")] &'static [&'static str]),
    /// Links to designs of the shop, which are drawn side by side.
    Designs(#[serde(deserialize_with = "leaked")] &'static [&'static str]),
}

/// What an interviewer may expect beyond the answer.
#[derive(Serialize, Deserialize)]
pub struct Point {
    pub text: Text,
    /// The ID of a scenario that shows it.
    pub scenario: Option<&'static str>,
}

/// Alternatives side by side, each with a run under the same conditions.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Table {
    pub title: Text,
    /// States those conditions.
    pub words: Text,
    #[serde(deserialize_with = "leaked")]
    pub columns: &'static [Text],
    /// The IDs of the measures and properties that are reported for each run.
    #[serde(deserialize_with = "leaked")]
    pub results: &'static [&'static str],
    #[serde(deserialize_with = "leaked")]
    pub rows: &'static [Row],
}

#[derive(Serialize, Deserialize)]
pub struct Row {
    pub name: Text,
    pub run: &'static str,
    #[serde(deserialize_with = "leaked")]
    pub cells: &'static [Text],
}
