//! Runs a workload statement by statement, for comparison with a real server.

use crate::answer::Lock;
use crate::error::Error;
use crate::explain::Locks;
use crate::options::Options;
use crate::run::{Design, Report, State, committed_rows};
use crate::schedule::Move;
use crate::workload::Workload;
use faultline_database::Datum;

/// Its sessions send exactly what is written: they neither roll back after an error nor end an open transaction.
pub struct Runner<'w> {
    design: Design<'w>,
    state: State,
}

impl<'w> Runner<'w> {
    pub fn new(workload: &'w Workload, options: &Options) -> Result<Runner<'w>, Error> {
        let design = Design::literal(workload, options)?;
        Ok(Runner { state: State::new(&design), design })
    }

    /// Sends a session's next statement, and reports on it and on those that it wakes. Nothing happens if the session
    /// waits or has finished. It fails if a statement needs something that is not modelled.
    pub fn send(&mut self, session: usize) -> Result<Vec<Report>, Error> {
        let next = Move::Statement(session);
        Ok(if self.state.allows(next) { self.state.apply(&self.design, next)?.reports } else { Vec::new() })
    }

    pub fn is_waiting(&self, session: usize) -> bool {
        self.state.is_running(session)
    }

    /// Advisory locks have no table.
    pub fn locks(&self) -> Vec<Lock> {
        Locks::of(&self.state.database).all.into_iter().map(|it| it.lock).collect()
    }

    /// The committed rows of the table at this position in the schema, in the order of their keys.
    pub fn rows(&self, table: usize) -> Vec<Vec<Datum>> {
        committed_rows(&self.state.database, table)
    }
}
