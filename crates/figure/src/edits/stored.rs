//! All the edits that a link stores, and which of them a figure shows.
//!
//! A *claim* is an edit that says something about a run: a note, a label, a fold's text, the cause, the title or the
//! caption. It is bound to the run that it was written for, and is shown only with that run. Names, columns and hidden rows
//! are true of any run.

use super::edit::{for_other_run, of_other_run};
use super::run_id::RunId;
use super::{VERDICT, single};
use crate::ShownRun;
use crate::composition::Description;
use faultline_protocol::annotation::{Annotation, Figure};
use std::mem::discriminant;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct StoredEdits {
    /// They apply to the link's run, whichever that is. Version 1 and TOML have their claims here too.
    pub(super) unbound: Figure,
    pub(super) claims: Vec<Claim>,
    /// Of Live. It is empty unless the figure is composed.
    pub description: Description,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Claim {
    pub run: RunId,
    /// As it would be if that run were alone.
    pub edit: Annotation,
}

/// The runs of a figure: the link's own, and the other one of a pair.
#[derive(Clone, Copy)]
pub struct Runs<'a> {
    pub own: &'a ShownRun,
    pub other: Option<&'a ShownRun>,
}

impl<'a> Runs<'a> {
    pub fn alone(own: &'a ShownRun) -> Runs<'a> {
        Runs { own, other: None }
    }

    fn ids(self) -> Vec<RunId> {
        [self.own].into_iter().chain(self.other).map(RunId::of).collect()
    }
}

/// A pair has only one of each, above both runs.
fn is_heading(edit: &Annotation) -> bool {
    matches!(edit, Annotation::Title(_) | Annotation::Caption(_))
}

impl From<&Figure> for StoredEdits {
    fn from(figure: &Figure) -> StoredEdits {
        StoredEdits { unbound: figure.clone(), ..StoredEdits::default() }
    }
}

impl StoredEdits {
    /// The edits that a figure of these runs shows. The other run's rows have the prefix [`BESIDE`](super::BESIDE).
    pub fn shown(&self, runs: Runs) -> Figure {
        let claims = self.placed(runs).into_iter().flatten();
        claims.chain(self.unbound.annotations().iter().cloned()).collect()
    }

    /// The claims that it does not show, because they were written for another run.
    pub(crate) fn withheld(&self, runs: Runs) -> Vec<Annotation> {
        let shown = self.shown(runs);
        let mut withheld = Vec::new();
        for (Claim { edit, .. }, placed) in self.claims.iter().zip(self.placed(runs)) {
            let is_known = placed.is_some() || shown.annotations().contains(edit) || withheld.contains(edit);
            if !is_known && !matches!(edit, Annotation::RowDigest(..)) {
                withheld.push(edit.clone());
            }
        }
        withheld
    }

    /// The claims that are bound to this run.
    pub fn claims_on(&self, run: &ShownRun) -> Figure {
        self.placed(Runs::alone(run)).into_iter().flatten().collect()
    }

    /// Each claim as the figure has it, if it does.
    fn placed(&self, runs: Runs) -> Vec<Option<Annotation>> {
        if self.claims.is_empty() {
            return Vec::new();
        }

        let ids = runs.ids();
        let sides: Vec<_> = self.claims.iter().map(|claim| (claim.run.position_in(&ids), &claim.edit)).collect();
        let has_own =
            |edit| sides.iter().any(|(side, own)| *side == Some(0) && discriminant(*own) == discriminant(edit));
        let place = |&(side, edit): &(Option<usize>, _)| match side? {
            0 => Some(Annotation::clone(edit)),
            _ if is_heading(edit) && has_own(edit) => None,
            _ => Some(for_other_run(edit)),
        };
        sides.iter().map(place).collect()
    }

    /// Replaces what the figure shows. The claims about other runs stay, and new ones are not [bound](Self::bound) yet.
    #[must_use]
    pub fn showing(&self, figure: &Figure, runs: Runs) -> StoredEdits {
        let mut unbound = figure.annotations().to_vec();
        let mut claims = Vec::new();
        for (claim, placed) in self.claims.iter().zip(self.placed(runs)) {
            let Some(placed) = placed else {
                claims.push(claim.clone());
                continue;
            };

            // A heading that is reworded in a pair stays with its run.
            let is_same = |edit: &Annotation| {
                *edit == placed || (is_heading(edit) && discriminant(edit) == discriminant(&placed))
            };
            if let Some(index) = unbound.iter().position(is_same) {
                let edit = unbound.remove(index);
                claims.push(Claim { run: claim.run, edit: of_other_run(&edit).unwrap_or(edit) });
            }
        }
        StoredEdits { unbound: unbound.into_iter().collect(), claims, description: self.description.clone() }
    }

    /// Binds the claims that have no run yet to these runs.
    #[must_use]
    pub fn bound(mut self, runs: Runs) -> StoredEdits {
        let ids = runs.ids();
        let mut unbound = Vec::new();
        for edit in self.unbound.annotations().iter().flat_map(single) {
            let (run, alone) = match of_other_run(&edit) {
                Some(alone) => (ids.get(1), alone),
                None => (ids.first(), edit.clone()),
            };
            match run {
                Some(run) if self.is_claim(&edit, runs.own) => self.claims.push(Claim { run: *run, edit: alone }),
                _ => unbound.push(edit),
            }
        }

        self.unbound = unbound.into_iter().collect();
        self.remove_unused_digests();
        self
    }

    /// The title and the caption of a sandbox or a composed figure are about whatever its reader plays.
    fn is_claim(&self, edit: &Annotation, own: &ShownRun) -> bool {
        use Annotation::{Culprit, Fold, Label, Note, RowDigest};
        if is_heading(edit) {
            return !own.scenario.values.is_sandbox() && self.description.is_empty();
        }
        matches!(edit, Note(..) | Label(..) | Fold(..) | Culprit(_) | RowDigest(..))
    }

    /// Whether [`StoredEdits::bound`] has anything to do for a figure of this run.
    pub fn has_unbound_claims(&self, own: &ShownRun) -> bool {
        self.unbound.annotations().iter().any(|edit| self.is_claim(edit, own))
    }

    /// The title and the caption that this run shows stay, whatever the reader of a composed figure makes of the run.
    pub(super) fn unbind_headings(&mut self, own: &ShownRun) {
        let id = [RunId::of(own)];
        let freed = self.claims.extract_if(.., |claim| is_heading(&claim.edit) && claim.run.position_in(&id).is_some());
        self.unbound = freed.map(|claim| claim.edit).chain(self.unbound.annotations().iter().cloned()).collect();
        self.remove_unused_digests();
    }

    /// Removes a claim, whichever run it was written for.
    pub fn discard(&mut self, edit: &Annotation) {
        self.claims.retain(|claim| claim.edit != *edit);
        self.remove_unused_digests();
    }

    fn remove_unused_digests(&mut self) {
        let all = self.claims.clone();
        self.claims.retain(|claim| {
            let Annotation::RowDigest(row, _) = &claim.edit else { return true };
            all.iter().filter(|text| text.run == claim.run).any(|text| match &text.edit {
                Annotation::Note(own, _) => own == row,
                Annotation::Caption(_) => row == VERDICT,
                _ => false,
            })
        });
    }
}
