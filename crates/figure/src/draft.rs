//! A figure as its editor needs it: with the hidden rows, and with the edits that do not apply.

use crate::ShownRun;
use crate::edits::{Runs, single};
use crate::outline::Unapplied;
use crate::outline::sheet;
use crate::outline::sheet::Sheet;
use crate::pair::Arrangement;

#[non_exhaustive]
pub struct Draft {
    /// One for each run, from left to right. Of runs of different protocols, only the own one can be edited.
    pub sheets: Vec<Sheet>,
    pub unapplied: Vec<Unapplied>,
}

impl Draft {
    pub fn of(run: &ShownRun, other: Option<&ShownRun>) -> Draft {
        let mut draft = Draft::of_shown_edits(run, other);
        draft.unapplied.extend(withheld(run, other));
        draft
    }

    fn of_shown_edits(run: &ShownRun, other: Option<&ShownRun>) -> Draft {
        if run.is_empty() {
            return Draft { sheets: Vec::new(), unapplied: Vec::new() };
        }

        let Some(Arrangement { titles, joint: Some(joint), .. }) = other.map(|other| Arrangement::of(run, other))
        else {
            let (sheet, unapplied) = sheet::alone(run);
            return Draft { sheets: vec![sheet], unapplied };
        };
        let (mut sheets, unapplied) = joint.sheets();
        for (sheet, title) in sheets.iter_mut().zip(titles) {
            sheet.title = title;
        }
        Draft { sheets, unapplied }
    }

    /// The same as those of [`Draft::of`], which is needed only if some edits are about the other run of a pair.
    pub fn unapplied(run: &ShownRun, other: Option<&ShownRun>) -> Vec<Unapplied> {
        let Some(figure) = run.figure_edits_beside(other) else { return Vec::new() };
        if figure.annotations().iter().flat_map(single).any(|edit| sheet::is_about_other_run(&edit)) {
            return Draft::of(run, other).unapplied;
        }
        run.outline().unapplied.iter().cloned().chain(withheld(run, other)).collect()
    }
}

fn withheld(own: &ShownRun, other: Option<&ShownRun>) -> impl Iterator<Item = Unapplied> {
    let edits = own.stored_edits().map_or_else(Vec::new, |stored| stored.withheld(Runs { own, other }));
    edits.into_iter().map(Unapplied::of_other_run)
}
