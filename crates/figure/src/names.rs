//! Gives another run the names that a user has given to the nodes of the link's own.

use faultline_protocol::annotation::{Annotation, Figure};
use faultline_scenario::figure_edits::encoding::encode;
use faultline_scenario::run::Run;

/// `None` if no node is renamed, or if the names mean nothing in the other run.
pub(crate) fn lent_to(other: &Run, run: &Run) -> Option<Run> {
    if run.topology.renamed.is_empty() || !run.scenario.shares_names_with(&other.scenario) {
        return None;
    }

    let edits = run.figure_edits()?.annotations();
    let names: Figure = edits.iter().filter(|edit| matches!(edit, Annotation::Rename(..))).cloned().collect();
    Some(other.with_figure_edits(encode(&names).ok()?))
}
