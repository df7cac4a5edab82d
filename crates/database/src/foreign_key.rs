//! Foreign keys. Each engine enforces them with locks of its own.

use crate::assignment::Assignment;
use crate::expression::Expression;
use crate::query::Action;
use crate::schema::Column;
use crate::value::{Datum, Row};

/// The parent's columns need an index. In InnoDB the child's do too: see [`Table::index_on`](crate::Table::index_on).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ForeignKey {
    pub name: String,
    pub child: Reference,
    pub parent: Reference,
    pub on_delete: ReferentialAction,
    pub on_update: ReferentialAction,
    /// PostgreSQL's `INITIALLY DEFERRED`.
    pub is_deferred: bool,
}

/// One side of a foreign key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    pub table: usize,
    pub columns: Vec<Column>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferentialAction {
    NoAction,
    Restrict,
    Cascade,
    SetNull,
}

impl Reference {
    /// A row's values in the columns, unless one is null: then the constraint does not apply.
    pub fn values(&self, row: &Row) -> Option<Vec<Datum>> {
        self.columns.iter().map(|column| Some(column.of(row).clone()).filter(|value| !value.is_null())).collect()
    }
}

impl ReferentialAction {
    /// As in SQL.
    pub fn name(self) -> &'static str {
        match self {
            ReferentialAction::NoAction => "NO ACTION",
            ReferentialAction::Restrict => "RESTRICT",
            ReferentialAction::Cascade => "CASCADE",
            ReferentialAction::SetNull => "SET NULL",
        }
    }
}

impl ForeignKey {
    /// What happens to the children of a parent that is deleted, or updated to this row. `None` if they forbid that.
    pub(crate) fn cascade(&self, parent: Option<&Row>) -> Option<Action> {
        let source = match (parent, if parent.is_some() { self.on_update } else { self.on_delete }) {
            (_, ReferentialAction::NoAction | ReferentialAction::Restrict) => return None,
            (None, ReferentialAction::Cascade) => return Some(Action::Delete),
            (Some(_), ReferentialAction::Cascade) => parent,
            (_, ReferentialAction::SetNull) => None,
        };

        let set = |(own, theirs): (&Column, &Column)| {
            Assignment::Set(own.clone(), Expression::Constant(source.map_or(Datum::Null, |row| theirs.of(row).clone())))
        };
        Some(Action::Update(self.child.columns.iter().zip(&self.parent.columns).map(set).collect()))
    }
}
