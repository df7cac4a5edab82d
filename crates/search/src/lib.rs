//! Searches over the runs of a scenario (`docs/guide/searches.md`).
//!
//! Every engine takes a [`Request`] and implements [`Search`]: it advances in slices, and reports [`Verdicts`], with one
//! [`Verdict`] for each property and what was not checked. [`Stages`] runs several engines as one search. Start reading
//! at [`verdicts`], and then at [`default_search`].
//!
//! | Module | Engine |
//! | --- | --- |
//! | [`default_search`] | needs no choices: it injects faults into timed runs, and tries to prove the properties |
//! | [`checker`] | the timed model checker, which gives the default search its proofs for the assumed faults |
//! | [`fault_injection`] | finds the fewest of the chosen faults that violate a property |
//! | [`random_walk`] | samples long runs, with a request and its responses as one step |
//! | [`model_check`] | applies the untimed model checker of `faultline-check` to a scenario |
//!
//! The proofs for any number of faults come from `faultline-abstraction`. [`sweep`], [`mutation`] and
//! [`searched_table`] are loops over searches, and [`seed_sweep`], [`comparison_table`] and [`load_test`] measure plain
//! runs. [`brief`] and [`markdown`] word the verdicts.
//!
//! `docs/internals/search-algorithms.md` says what each search covers and where it stops.

pub mod brief;
mod budget;
mod bursts;
pub mod checker;
pub mod comparison_table;
mod counterexample;
mod cycles;
pub mod default_search;
mod downtime;
pub mod fault_injection;
mod fault_space;
mod injection;
pub mod load_test;
pub mod markdown;
pub mod model_check;
pub mod mutation;
pub mod random_walk;
mod request;
mod searchable;
pub mod searched_table;
pub mod seed_sweep;
pub mod share;
mod stages;
pub mod sweep;
mod teaching;
#[cfg(test)]
mod tests;
mod threshold;
pub mod verdicts;
mod watch;

pub use request::{BY_ORDER, Limits, Outage, OutageKind, Request, STEPS_DEFAULT};
pub use searchable::searchable;
pub use stages::Stages;
pub use verdicts::{Verdict, Verdicts};

/// A search for counterexamples. It advances in slices, so that its caller can report and cancel.
pub trait Search {
    /// Does about as much work as this many simulation steps. Returns whether the search is over.
    fn advance(&mut self, steps: u32) -> bool;

    /// The verdicts so far.
    fn verdicts(&self) -> Verdicts;

    /// How much it has done so far.
    fn effort(&self) -> Effort;

    /// What it has established, if that is worth reporting while it goes on.
    fn provisional_result(&self) -> Option<faultline_text::Text> {
        None
    }

    /// Ends the search as if its budget had run out.
    fn stop(&mut self);

    /// Searches to the end.
    fn run(&mut self) -> Verdicts {
        while !self.advance(u32::MAX) {}
        self.verdicts()
    }
}

/// What a search has tried, for a line that shows its progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Effort {
    /// Timed runs or random walks.
    pub runs: u64,
    /// The states of a model checker.
    pub states: u64,
}
