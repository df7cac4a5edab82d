//! The rules for a user's program, which has no annotations and no narration. They rest on a traced replay of its run.
//!
//! A counterexample is explained by contrast with the nearest runs that pass. The calls and timeouts that differ and
//! lead to the violation get rows, so both sides of a race and a rollback are in the picture.
//!
//! - The red row is a request that takes effect twice or after a newer one. Otherwise it is the bug, a restart that
//!   loses state, or the violation.
//! - The verdict has only what makes the property false, such as the missing element or both sides of a comparison. A
//!   liveness failure also names the first call that is made only without the faults.
//! - There are up to four notes: what a crash has lost, what became of a call that timed out, which read is stale, how
//!   far a clock is off, and why a condition came out as it did. A condition gets one only if the property holds when
//!   it is forced the other way.
//! - The tags are the fields that the verdict or a note names, and those that another task tests.

mod causes;
mod components;
mod contrast;
mod decisions;
mod diagnosis;
mod difference;
mod drift;
mod execution;
mod fix;
mod labels;
mod losses;
mod mistake;
mod noise;
mod notes;
mod overtaking;
mod premises;
mod slice;
mod tags;
#[cfg(test)]
mod tests;
mod timeouts;
mod timers;
mod verdict;

pub(super) use diagnosis::Diagnosis;
pub(super) use verdict::violates;
