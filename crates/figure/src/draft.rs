//! A figure as its editor needs it: with the hidden rows, and with the edits that do not apply.

use crate::pair::Arrangement;
use faultline_scenario::figure_edits::single;
use faultline_scenario::outline::Unapplied;
use faultline_scenario::outline::sheet::{self, Sheet};
use faultline_scenario::run::Run;

#[non_exhaustive]
pub struct Draft {
    /// One for each run, from left to right. Of runs of different protocols, only the own one can be edited.
    pub sheets: Vec<Sheet>,
    pub unapplied: Vec<Unapplied>,
}

impl Draft {
    pub fn of(run: &Run, other: Option<&Run>) -> Draft {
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
    pub fn unapplied(run: &Run, other: Option<&Run>) -> Vec<Unapplied> {
        let Some(figure) = run.figure_edits() else { return Vec::new() };
        if figure.annotations().iter().flat_map(single).any(|edit| sheet::is_about_other_run(&edit)) {
            return Draft::of(run, other).unapplied;
        }
        run.outline().unapplied.clone()
    }
}
