//! The presentation of a catalogue program, read from its `program.toml` (`docs/internals/catalogue-programs.md`).

mod check;
mod declarations;
mod narration;
mod picture;
pub(crate) mod render;

pub use check::mismatches;
pub(crate) use declarations::{describe_action, describe_parameter, describe_property, node_view};
pub use faultline_specs::program::Description;
use faultline_specs::program::{Expression, FieldView, NodeView, Query, Rule, Scope, Table, Template};

pub(crate) fn find<T>(table: Table<T>, key: &str) -> Option<&'static T> {
    table.iter().find(|(own, _)| *own == key).map(|(_, item)| item)
}
