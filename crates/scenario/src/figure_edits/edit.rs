//! One edit by itself, and in words.

use faultline_protocol::annotation::Annotation;
use faultline_text::{Text, say};

/// One edit for each row of a list.
pub fn single(edit: &Annotation) -> Vec<Annotation> {
    match edit {
        Annotation::Keep(rows) => rows.iter().map(|row| Annotation::Keep(vec![row.clone()].into())).collect(),
        Annotation::Omit(rows) => rows.iter().map(|row| Annotation::Omit(vec![row.clone()].into())).collect(),
        other => vec![other.clone()],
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
