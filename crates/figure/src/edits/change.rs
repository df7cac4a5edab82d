//! What one action in the editor does to a figure. A figure has at most one edit about each thing.

use crate::ShownRun;
use crate::composition::change::{self, Change};
use crate::edits::{BESIDE, Runs, StoredEdits, VERDICT, single, verdicts_digest};
use faultline_protocol::annotation::{Annotation, Figure, Name};
use std::mem::discriminant;

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum FigureEdit {
    /// Replaces the edit about the same thing. A list names one row.
    Set(Annotation),
    /// Removes the edit about the same thing, whatever its text.
    Unset(Annotation),
    /// Removes a claim that was written for another run.
    Discard(Annotation),
    Compose(Change),
}

/// The edits of a link after changes to what a figure of these runs shows.
pub fn stored_after(changes: &[FigureEdit], runs: Runs) -> StoredEdits {
    let mut stored = runs.own.stored_edits().cloned().unwrap_or_default();
    for change in changes {
        match change {
            FigureEdit::Discard(edit) => stored.discard(edit),
            FigureEdit::Compose(change) => change::apply(&mut stored.description, change, runs.own),
            _ => {}
        }
    }
    let mut stored = stored.showing(&changed(Some(&stored.shown(runs)), changes), runs);
    if !stored.description.is_empty() {
        stored.unbind_headings(runs.own);
    }
    stored
}

pub fn changed(figure: Option<&Figure>, changes: &[FigureEdit]) -> Figure {
    let mut edits: Vec<Annotation> = figure.into_iter().flat_map(Figure::annotations).flat_map(single).collect();
    for change in changes {
        let (FigureEdit::Set(edit) | FigureEdit::Unset(edit)) = change else { continue };
        edits.retain(|other| !is_about_the_same(other, edit));
        if matches!(change, FigureEdit::Set(_)) {
            edits.push(edit.clone());
        }
    }

    // A digest goes with its text.
    let notes: Vec<Name> = edits.iter().filter_map(row_described).collect();
    edits.retain(|edit| !matches!(edit, Annotation::RowDigest(row, _) if !notes.contains(row)));
    edits.into_iter().collect()
}

/// The row that a note or a caption describes, which may change under it.
pub fn row_described(edit: &Annotation) -> Option<Name> {
    match edit {
        Annotation::Note(row, _) => Some(row.clone()),
        Annotation::Caption(_) => Some(VERDICT.into()),
        _ => None,
    }
}

/// Sets an edit. A caption remembers the verdict that it was written for, unless that is for a sandbox's user to decide.
pub fn written(edit: Annotation, run: &ShownRun) -> Vec<FigureEdit> {
    let has_digest = matches!(edit, Annotation::Caption(_)) && !run.scenario.values.is_sandbox() && !run.is_composed();
    let mut changes = vec![FigureEdit::Set(edit)];
    if has_digest {
        changes.push(FigureEdit::Set(Annotation::RowDigest(VERDICT.into(), verdicts_digest(run))));
    }
    changes
}

fn is_about_the_same(one: &Annotation, other: &Annotation) -> bool {
    use Annotation::{Culprit, Fold, Keep, Label, Note, Omit, Rename, RowDigest, Without};
    match (one, other) {
        (Rename(one, _), Rename(other, _))
        | (Label(one, _), Label(other, _))
        | (Note(one, _), Note(other, _))
        | (Fold(one, _), Fold(other, _))
        | (RowDigest(one, _), RowDigest(other, _)) => one == other,
        // Each run of a pair has its own cause.
        (Culprit(one), Culprit(other)) => one.starts_with(BESIDE) == other.starts_with(BESIDE),
        (Keep(_), Keep(_)) | (Omit(_), Omit(_)) | (Without(_), Without(_)) => one == other,
        _ => discriminant(one) == discriminant(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_text::Text;

    #[test]
    fn a_figure_has_one_edit_about_each_thing() {
        let note = |text| Annotation::Note("row".into(), Text::same(text));
        let digest = Annotation::RowDigest("row".into(), 1);
        let figure =
            changed(None, &[FigureEdit::Set(note("a")), FigureEdit::Set(digest.clone()), FigureEdit::Set(note("b"))]);
        assert_eq!(figure.annotations(), [digest, note("b")]);
        assert_eq!(changed(Some(&figure), &[FigureEdit::Unset(note(""))]), Figure::default());
    }
}
