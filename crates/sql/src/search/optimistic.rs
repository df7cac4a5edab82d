//! Optimistic locking: a transaction whose conditional write matches no row changes nothing, and can be retried.

use super::serial::is_serializable;
use crate::run::{Design, Executed, State, Trace};
use faultline_database::Action;
use std::sync::Arc;

/// Such a write, if the run is serializable without the transactions that have one.
pub(crate) fn rejected_write(design: &Design, run: &State) -> Option<Arc<Executed>> {
    let write = run.committed.iter().find_map(|it| rejected(design, it))?.clone();
    let mut rest = run.clone();
    rest.committed.retain(|it| rejected(design, it).is_none());
    is_serializable(design, &rest)?.then_some(write)
}

fn rejected<'t>(design: &Design, transaction: &'t [Arc<Executed>]) -> Option<&'t Arc<Executed>> {
    let writes = || transaction.iter().filter(|it| it.statement.queries().iter().any(|query| !query.is_select()));
    if writes().any(|it| it.reply.count > 0) {
        return None;
    }

    let is_conditional =
        |it: &Executed| it.statement.queries().iter().any(|it| matches!(it.action, Action::Update(_) | Action::Delete));
    writes().find(|it| is_conditional(it) && matches_alone(design, it))
}

/// A write that never matches a row detects no conflict.
fn matches_alone(design: &Design, write: &Executed) -> bool {
    Trace::alone(design, write.session).is_ok_and(|alone| {
        let mut statements = alone.last.committed.iter().flat_map(|it| it.iter());
        statements.any(|it| it.command == write.command && it.reply.count > 0)
    })
}
