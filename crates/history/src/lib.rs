//! Histories that other tools recorded (`docs/guide/histories.md`): reading them, checking them for linearizability,
//! and explaining a violation.
//!
//! 1. [`History::read`] parses a text into [`Operation`]s. It detects the [`Format`] and the data type, unless the
//!    [`Options`] give them.
//! 2. [`History::check`] gives a [`Report`], with a [`Verdict`] for each independent [`Object`], such as a key. The
//!    objects share one budget, the [`Limits`].
//! 3. [`Object::explain`] gives the [`Explanation`] of a violation.
//!
//! The modules `read`, `check` and `explain` implement these steps. Start reading at `history.rs` for the data, and
//! then at `check/object.rs`. That chooses a polynomial algorithm where the values allow it, and otherwise the general
//! search of [`faultline_check::linearizable`].

mod check;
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
