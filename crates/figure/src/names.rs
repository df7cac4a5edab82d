//! Gives another run its share of the edits in a link: the nodes' names, or the claims about it.

use crate::ShownRun;
use crate::edits::encoding::encode;
use faultline_protocol::annotation::{Annotation, Figure};

/// `None` if no node is renamed, or if the names mean nothing in the other run.
pub(crate) fn lent_to(other: &ShownRun, run: &ShownRun) -> Option<ShownRun> {
    if run.topology.renamed.is_empty() || !run.scenario.shares_names_with(&other.scenario) {
        return None;
    }

    let edits = run.figure_edits()?.annotations();
    let names: Figure = edits.iter().filter(|edit| matches!(edit, Annotation::Rename(..))).cloned().collect();
    Some(other.with_figure_edits(encode(&names).ok()?))
}

/// A run that shares no names with the link's own has only what was written for it. `None` if nothing was.
pub(crate) fn with_claims(other: &ShownRun, run: &ShownRun) -> Option<ShownRun> {
    let claims = run.stored_edits()?.claims_on(other);
    Some(other.with_figure_edits(Some(encode(&claims).ok()??)))
}
