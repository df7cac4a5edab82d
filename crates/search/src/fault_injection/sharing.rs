//! The division of the search tree among workers.
//!
//! Workers share no visited states, so runs that are likely to merge should go to the same one. Those are mostly runs
//! with a fault at the same node after the same output of that node, whichever message was dropped before or after it,
//! and runs with the same partition, whenever it began.
//! A subtree's owner depends only on its faults, never on what a worker has pruned, so every subtree has exactly one.

use super::branch::Candidate;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{StepKind, Trace};

/// The unit of work that a candidate starts, or `None` if every worker that gets here takes it.
///
/// `added` are the faults that the search has added to the run, `depth` is the most that it may add, and `first` is the
/// index of the first fault among the base run's candidates.
pub(super) fn unit(candidate: &Candidate, added: &[Fault], depth: u8, first: u64, trace: &Trace) -> Option<u64> {
    let Candidate::Inject(fault) = candidate else { return None };
    match (added, fault) {
        // Every worker follows a first drop, and the next fault decides.
        ([], Fault::Drop { .. }) if depth > 1 => None,
        // There may be fewer partitions than workers, so the sides only choose one half of the workers.
        ([] | [Fault::Drop { .. }], Fault::Partition { groups, .. }) => {
            let isolated = groups.iter().min_by_key(|side| side.len()).and_then(|side| side.first());
            Some(2 * first + isolated.map_or(0, |node| u64::from(node.0 % 2)))
        }
        ([] | [Fault::Drop { .. }], _) => Some(fault.node().map_or(first, |node| {
            let steps = trace.steps.iter().filter(|step| step.node == node);
            let outputs = steps.filter(|step| matches!(step.kind, StepKind::Send(_) | StepKind::Write(_)));
            u64::from(node.0) + outputs.count() as u64
        })),
        _ => None,
    }
}
