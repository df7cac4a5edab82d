//! What one action in the editor does to a figure. A figure has at most one edit about each thing.

use faultline_protocol::annotation::{Annotation, Figure, Name};
use faultline_text::{Text, say};
use std::mem::discriminant;

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Change {
    /// Replaces the edit about the same thing. A list names one row.
    Set(Annotation),
    /// Removes the edit about the same thing, whatever its text.
    Unset(Annotation),
}

pub fn changed(figure: Option<&Figure>, changes: &[Change]) -> Figure {
    let mut edits: Vec<Annotation> = figure.into_iter().flat_map(Figure::annotations).flat_map(single).collect();
    for change in changes {
        let (Change::Set(edit) | Change::Unset(edit)) = change;
        edits.retain(|other| !is_about_the_same(other, edit));
        if matches!(change, Change::Set(_)) {
            edits.push(edit.clone());
        }
    }

    // A digest goes with its note.
    let notes: Vec<Name> = edits
        .iter()
        .filter_map(|it| if let Annotation::Note(row, _) = it { Some(row.clone()) } else { None })
        .collect();
    edits.retain(|edit| !matches!(edit, Annotation::RowDigest(row, _) if !notes.contains(row)));
    edits.into_iter().collect()
}

/// One edit for each row of a list.
pub(crate) fn single(edit: &Annotation) -> Vec<Annotation> {
    match edit {
        Annotation::Keep(rows) => rows.iter().map(|row| Annotation::Keep(vec![row.clone()].into())).collect(),
        Annotation::Omit(rows) => rows.iter().map(|row| Annotation::Omit(vec![row.clone()].into())).collect(),
        other => vec![other.clone()],
    }
}

fn is_about_the_same(one: &Annotation, other: &Annotation) -> bool {
    use Annotation::{Fold, Keep, Label, Note, Omit, Rename, RowDigest, Without};
    match (one, other) {
        (Rename(one, _), Rename(other, _))
        | (Label(one, _), Label(other, _))
        | (Note(one, _), Note(other, _))
        | (Fold(one, _), Fold(other, _))
        | (RowDigest(one, _), RowDigest(other, _)) => one == other,
        (Keep(_), Keep(_)) | (Omit(_), Omit(_)) | (Without(_), Without(_)) => one == other,
        _ => discriminant(one) == discriminant(other),
    }
}

/// An edit in a few words, with its whole text, so that the user can write it elsewhere.
pub fn describe(edit: &Annotation) -> Text {
    match edit {
        Annotation::Rename(node, name) => say!("The name “{name}” for `{node}`", "`{node}` 的名称“{}”", name.zh),
        Annotation::Label(row, text) => say!("The label “{text}” on `{row}`", "`{row}` 的标签“{}”", text.zh),
        Annotation::Note(row, text) => say!("The note “{text}” on `{row}`", "`{row}` 的注释“{}”", text.zh),
        Annotation::Fold(row, text) => say!("The fold “{text}” above `{row}`", "`{row}` 上方的折叠行“{}”", text.zh),
        Annotation::Culprit(row) => say!("The cause at `{row}`", "标在 `{row}` 的原因"),
        Annotation::Keep(rows) => {
            let rows = rows.join(", ");
            say!("Showing `{rows}`", "显示 `{rows}`")
        }
        Annotation::Omit(rows) => {
            let rows = rows.join(", ");
            say!("Hiding `{rows}`", "隐藏 `{rows}`")
        }
        _ => Text::new("The order of the columns", "列的顺序"),
    }
}
