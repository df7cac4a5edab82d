//! One edit by itself, and in words.

use super::BESIDE;
use faultline_protocol::annotation::{Annotation, Name};
use faultline_text::{Text, say};

/// One edit for each row of a list.
pub fn single(edit: &Annotation) -> Vec<Annotation> {
    match edit {
        Annotation::Keep(rows) => rows.iter().map(|row| Annotation::Keep(vec![row.clone()].into())).collect(),
        Annotation::Omit(rows) => rows.iter().map(|row| Annotation::Omit(vec![row.clone()].into())).collect(),
        other => vec![other.clone()],
    }
}

/// The row that an edit is about.
pub(crate) fn row_of(edit: &mut Annotation) -> Option<&mut Name> {
    use Annotation::{Culprit, Fold, Keep, Label, Note, Omit, RowDigest};
    match edit {
        Label(row, _) | Note(row, _) | Fold(row, _) | RowDigest(row, _) | Culprit(row) => Some(row),
        Keep(rows) | Omit(rows) => rows.to_mut().first_mut(),
        _ => None,
    }
}

/// An edit of the other run of a pair, as it would be if that run were alone.
pub(crate) fn of_other_run(edit: &Annotation) -> Option<Annotation> {
    let mut edit = edit.clone();
    let row = row_of(&mut edit)?;
    *row = row.strip_prefix(BESIDE)?.to_owned().into();
    Some(edit)
}

/// The inverse of [`of_other_run`].
pub(super) fn for_other_run(edit: &Annotation) -> Annotation {
    let mut edit = edit.clone();
    if let Some(row) = row_of(&mut edit) {
        *row = format!("{BESIDE}{row}").into();
    }
    edit
}

/// An edit in a few words, with its whole text, so that the user can write it elsewhere. `named` words a row.
pub(crate) fn describe(edit: &Annotation, named: &dyn Fn(&Name) -> Text) -> Text {
    let all = |rows: &[Name]| Text::list(rows.iter().map(named));
    match edit {
        Annotation::Title(text) => say!("The title “{text}”", "标题“{}”", text.zh),
        Annotation::Caption(text) => say!("The text “{text}” under the title", "标题下的说明“{}”", text.zh),
        Annotation::Rename(node, name) => say!("The name “{name}” for `{node}`", "`{node}` 的名称“{}”", name.zh),
        Annotation::Label(row, text) => {
            let row = named(row);
            say!("The label “{text}” on {row}", "{row:#}的标签“{}”", text.zh)
        }
        Annotation::Note(row, text) => {
            let row = named(row);
            say!("The note “{text}” on {row}", "{row:#}的注释“{}”", text.zh)
        }
        Annotation::Fold(row, text) => {
            let row = named(row);
            say!("The fold “{text}” above {row}", "{row:#}上方的折叠行“{}”", text.zh)
        }
        Annotation::Culprit(row) => {
            let row = named(row);
            say!("The cause at {row}", "标在{row:#}的原因")
        }
        Annotation::Keep(rows) => {
            let rows = all(rows);
            say!("Showing {rows}", "显示{rows:#}")
        }
        Annotation::Omit(rows) => {
            let rows = all(rows);
            say!("Hiding {rows}", "隐藏{rows:#}")
        }
        _ => Text::new("The order of the columns", "列的顺序"),
    }
}
