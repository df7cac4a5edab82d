//! The search that needs no choices: every kind of fault inside the assumptions, against all properties.
//!
//! Its input is a scenario's nodes, properties and assumptions, and a budget. The budget counts simulation steps and
//! transitions, so the result does not depend on the machine. These stages [share](schedule) it:
//!
//! - The [plan](planner) injects single faults at the steps of the scenario's own run, and derives shorter durations and
//!   pairs from the runs that behave in a new way. It finds most bugs in milliseconds, with the simplest faults.
//! - A program's plan then tries the other [lengths] of every single fault, before any action or pair.
//! - The [sampler] draws random faults, and so reaches what the plan prunes.
//! - [Long runs](long_runs) follow what never repeats a state.
//! - A user's program is put under [load], because a [default bound](defaults) excuses no violation.
//! - An [abstraction](any_faults) tries to verify a program's invariants for any number of faults.
//! - The [model checker](crate::checker) tries to verify the rest for the assumed number. If that is slow, a [narrow] proof
//!   comes first.
//! - The plan and the sampler run again for [fewer faults](fewer_faults), where those have no proof.
//! - [Random walks](walks) reach violations that take many faults, such as several elections.
//! - [Races](races) inside SQL statements come late, because typing cannot reproduce them.
//! - [Guided runs](sampler::Guided) spend the rest of the budget on a proof's [exceptions], if it has any.
//!
//! If a program survives its first runs, the proofs get a short turn ahead of all this, for a [provisional] result.
//!
//! A planned pause or delay starts out a third longer than the design's longest duration. A sampled one lasts up to 100
//! times as long, or up to an hour if that is longer.

mod any_faults;
mod brief;
mod candidate;
mod choices;
mod coverage;
mod defaults;
mod evidence;
mod exceptions;
mod execution;
mod fewer_faults;
mod findings;
mod frontier;
mod lasso;
mod lengths;
mod load;
mod long_runs;
mod narrow;
mod no_proof;
mod options;
mod planner;
mod proofs;
mod provisional;
mod races;
mod reasons;
mod report;
mod rows;
mod sampler;
mod schedule;
mod search;
mod simplification;
mod sites;
mod source;
mod tally;
mod target;
mod timed_runs;
mod walks;
mod workload;

use faultline_sim::fingerprint::{Hasher, hash_into};

pub use coverage::{Coverage, KindCoverage, PropertyCoverage, PropertyResult};
pub use options::Options;
pub use report::{DefaultSearchReport, ExplainedCounterexample, Status};
pub use search::Search;

fn hash_of(value: &impl serde::Serialize) -> u64 {
    let mut hasher = Hasher::fast();
    hash_into(value, &mut hasher);
    hasher.finish()
}
