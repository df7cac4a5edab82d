//! A random run. It keeps only its last state, because a race through a large table has thousands.

use super::Incident;
use crate::error::Error;
use crate::run::{Design, State, hash};
use crate::schedule::{Move, Schedule};

pub(crate) struct Sample {
    pub schedule: Schedule,
    pub last: State,
    pub has_deadlocked: bool,
}

impl Sample {
    /// Chooses among the moves that each state allows.
    pub fn new(design: &Design, moves: &[Move], mut seed: u64) -> Result<Sample, Error> {
        let mut sample = Sample { schedule: Schedule::default(), last: State::new(design), has_deadlocked: false };
        loop {
            let allowed: Vec<Move> = moves.iter().copied().filter(|it| sample.last.allows(*it)).collect();
            seed = hash(&seed.to_le_bytes());
            let Some(choice) = seed.checked_rem(allowed.len() as u64) else { return Ok(sample) };

            let next = allowed[choice as usize];
            let transition = sample.last.apply(design, next)?;
            sample.has_deadlocked |= Incident::of(&transition, &sample.last) == Some(Incident::Deadlock);
            sample.schedule.0.push(next);
        }
    }
}
