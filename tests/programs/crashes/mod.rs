//! What a crash can separate, lose and hide, and how long it can last.

mod downtime;
mod everysec;
mod evidence;
mod program_order;
mod statements;

use super::abstraction::{assert_covers_the_full_search, proves};
use super::outcomes::{Draws, assert_the_checker_reaches_every_outcome, with_outcomes};
use super::*;

const STEPS: u64 = 30_000;
const WORK: u64 = 100_000;

/// The timed runs and the model checker each violate the first property, and the abstraction does not prove it.
fn assert_is_broken(source: &str) {
    assert_eq!(headline(&sampled(source, "", STEPS).verdicts), Verdict::Violated, "{source}");
    assert_eq!(checked(source, ""), Verdict::Violated, "{source}");
    assert!(!proves(source, WORK), "{source}");
}

/// The timed runs do not violate it, and both provers verify it.
fn assert_is_correct(source: &str) {
    assert_eq!(headline(&sampled(source, "", STEPS).verdicts), Verdict::NoViolationFound, "{source}");
    assert_eq!(checked(source, ""), Verdict::Verified, "{source}");
    assert!(proves(source, WORK), "{source}");
}
