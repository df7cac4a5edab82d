//! How the command line, sweeps and the course adjust the default search.

use crate::Request;
use crate::checker::Limits;

/// The model checker's budget, for each step of the timed runs' budget.
const WORK_PER_STEP: u64 = 3;

#[derive(Clone)]
pub struct Options {
    /// Whether faults beyond the assumptions are injected too.
    pub looks_beyond: bool,
    /// Whether reachability properties are checked even if the request names others.
    pub checks_reachability: bool,
    /// Whether the program answers an exercise. Its task then sets every bound, and an answer must stay within the
    /// simulator's limits.
    pub is_exercise: bool,
    pub checker: Limits,
}

impl Options {
    pub fn of(request: &Request) -> Options {
        let checker = Limits {
            work_max: request.steps_max.saturating_mul(WORK_PER_STEP),
            states_max: u32::MAX.into(),
            memory_bytes_max: request.limits.memory_bytes_max,
        };
        let looks_beyond = request.only.is_none() && request.faults.is_none();
        Options { looks_beyond, checks_reachability: false, is_exercise: false, checker }
    }
}
