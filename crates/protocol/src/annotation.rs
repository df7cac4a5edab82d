//! An author's annotations of a scenario's picture, generated from `annotations.toml`.
//!
//! They choose and explain. The arrows, the nodes' state and the verdicts always come from the run.

use faultline_text::Text;

/// The annotations of a protocol's scenarios, by scenario ID.
pub type AnnotationTable = &'static [(&'static str, &'static [Annotation])];

/// A row is named by its event: `c1 sends set to m #2`. `docs/internals/content.md` has the names.
#[derive(Debug)]
#[non_exhaustive]
pub enum Annotation {
    /// The rows to show besides the faults and the violation.
    Keep(&'static [&'static str]),
    /// The messages that share their row with no other.
    Apart(&'static [&'static str]),
    /// The messages, operations and recoveries that would otherwise have a row, or share one.
    Omit(&'static [&'static str]),
    /// The row to mark as the cause of the failure, if that is not where it is detected.
    Culprit(&'static str),
    /// Why a row matters.
    Note(&'static str, Text),
    /// What the omitted events before a row achieve.
    Fold(&'static str, Text),
    /// The name of a fault, a local event or a message in this scenario.
    Label(&'static str, Text),
    /// Content of a message that its label leaves out, and that matters in this scenario.
    Detail(&'static str, Text),
    /// What the verdict means in this run, in place of the checker's general wording.
    Reason(Text),
    /// The order of the nodes.
    Columns(&'static [&'static str]),
    /// The nodes that have a column although they take part in no row.
    Idle(&'static [&'static str]),
    /// The state tags to omit, by the beginning of their English text.
    HideTags(&'static [&'static str]),
    /// The IDs of the properties and measures that answer the question.
    Results(&'static [&'static str]),
    Show(Show),
    /// The positions of the charts to show, from 0.
    Charts(&'static [usize]),
    /// The event at which a figure shows the subject.
    SubjectAt(&'static str),
}

/// What answers a scenario's question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Show {
    Steps,
    Subject,
    Both,
}
