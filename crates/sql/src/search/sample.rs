//! A random run. It keeps only its last state, because a race through a large table has thousands.

use super::Incident;
use crate::error::Error;
use crate::run::{Design, State, hash};
use crate::schedule::{Move, Schedule};

/// Beyond this many steps, a statement is interrupted ever more rarely, so that a race of two long scans stays readable.
const SHORT_STATEMENT: u64 = 16;

pub(crate) struct Sample {
    pub schedule: Schedule,
    pub last: State,
    pub has_deadlocked: bool,
}

impl Sample {
    /// Chooses among the moves that each state allows.
    pub fn new(design: &Design, moves: &[Move], mut seed: u64) -> Result<Sample, Error> {
        let mut sample = Sample { schedule: Schedule::default(), last: State::new(design), has_deadlocked: false };
        // Of each session's current statement.
        let mut steps = vec![0; design.sessions.len()];
        loop {
            let allowed: Vec<Move> = moves.iter().copied().filter(|it| sample.last.allows(design, *it)).collect();
            seed = hash(&seed.to_le_bytes());
            let Some(choice) = seed.checked_rem(allowed.len() as u64) else { return Ok(sample) };

            let continued = sample.schedule.0.last().copied().filter(|last| {
                let taken = last.session().map_or(0, |session| steps[session]);
                taken > SHORT_STATEMENT && allowed.contains(last) && !(seed >> 32).is_multiple_of(taken / 4)
            });
            let next = continued.unwrap_or(allowed[choice as usize]);
            let transition = sample.last.apply(design, next)?;
            sample.has_deadlocked |= Incident::of(design, &transition, &sample.last) == Some(Incident::Deadlock);
            sample.schedule.0.push(next);

            if let Some(session) = next.session() {
                steps[session] = if sample.last.is_running(session) { steps[session] + 1 } else { 0 };
            }
        }
    }
}
