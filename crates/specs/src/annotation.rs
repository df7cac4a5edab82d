//! A figure: how to draw a run. A scenario's is read from `annotations.toml`, and a user's is part of the link.
//!
//! It chooses and explains. The arrows, the nodes' state and the verdicts always come from the run.

use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// The figures of a protocol's scenarios, by scenario ID.
pub type AnnotationTable = &'static [(&'static str, Figure)];

/// The name of a node, a property or a row. A row is named by its event: `c1 sends set to m #2`.
/// `docs/internals/content.md` has the names.
pub type Name = Cow<'static, str>;
pub type Names = Cow<'static, [Name]>;

/// Plain data that says how to draw a run. Of two annotations that disagree, the later one wins.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Figure(Vec<Annotation>);

impl Figure {
    pub fn annotations(&self) -> &[Annotation] {
        &self.0
    }
}

impl FromIterator<Annotation> for Figure {
    fn from_iter<I: IntoIterator<Item = Annotation>>(annotations: I) -> Figure {
        Figure(annotations.into_iter().collect())
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Annotation {
    /// The rows to show besides the faults and the violation.
    Keep(Names),
    /// The messages that share their row with no other.
    Apart(Names),
    /// The messages, operations and recoveries that would otherwise have a row, or share one.
    Omit(Names),
    /// The row to mark as the cause of the failure, if that is not where it is detected.
    Culprit(Name),
    /// Why a row matters.
    Note(Name, Text),
    /// What the omitted events before a row achieve.
    Fold(Name, Text),
    /// The name of a fault, a local event or a message in this scenario.
    Label(Name, Text),
    /// Content of a message that its label leaves out, and that matters in this scenario.
    Detail(Name, Text),
    /// What the verdict means in this run, in place of the checker's general wording.
    Reason(Text),
    /// The order of the nodes.
    Columns(Names),
    /// The nodes that have a column although they take part in no row.
    Idle(Names),
    /// The state tags to omit, by the beginning of their English text.
    HideTags(Names),
    /// The IDs of the properties and measures that answer the question.
    Results(Names),
    Show(Show),
    /// The positions of the charts to show, from 0.
    Charts(Cow<'static, [usize]>),
    /// The event at which a figure shows the subject.
    SubjectAt(Name),
    /// The first eight digits of the digest of the run that the texts were written for.
    Digest(u32),
    /// A hash of what a row showed when its note was written.
    RowDigest(Name, u16),
    /// In place of the run's question.
    Title(Text),
    /// The text under the title.
    Caption(Text),
    /// What to call a node.
    Rename(Name, Text),
    Without(Extra),
}

/// What a figure can do without.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Extra {
    Times,
    /// The state that a row gives a node.
    Tags,
    /// The notes that the user has not written.
    Notes,
    /// The band at the first difference of a pair.
    Band,
}

impl Extra {
    /// Those that every figure has.
    pub const ALL: [Extra; 3] = [Extra::Times, Extra::Tags, Extra::Notes];

    /// Its name in links and files.
    pub fn word(self) -> &'static str {
        match self {
            Extra::Times => "times",
            Extra::Tags => "tags",
            Extra::Notes => "notes",
            Extra::Band => "band",
        }
    }

    pub fn of(word: &str) -> Option<Extra> {
        Extra::ALL.into_iter().chain([Extra::Band]).find(|extra| extra.word() == word)
    }
}

/// What answers a scenario's question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Show {
    Steps,
    Subject,
    Both,
}
