//! Histories that other tools recorded (docs/guide/histories.md): reading them, checking them for linearizability, and
//! explaining a violation.
//!
//! [`History::read`] parses a text, [`History::check`] gives a verdict for each [`Object`], and [`Object::explain`]
//! says why one is violated.

mod check;
#[doc(hidden)]
pub mod deprecated;
mod explain;
mod history;
mod operation;
mod options;
mod read;
#[cfg(test)]
mod testing;
mod values;
mod write;

pub use check::{KeyReport, Limit, Limits, Report, Verdict};
pub use explain::{Explanation, Suggestion};
pub use history::{Fault, History, Line, Object};
pub use operation::{Action, Operation, Span};
pub use options::{Nil, Options, Reading, Specification};
pub use read::{BadLine, Format, Layout, Mapping, Syntax, is_likely, value};
pub use values::{Set, Value};
pub use write::quoted;
