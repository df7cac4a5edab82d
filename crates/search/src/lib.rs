//! Searches over the runs of a scenario (`docs/guide/searches.md`).
//!
//! [`default_search`] needs no choices: it injects faults into timed runs, and then tries to prove the properties with the
//! [`checker`]. [`fault_injection`], [`random_walk`] and [`model_check`] search within options that an expert chooses. All
//! implement [`Search`] and report [`Verdicts`]. The remaining modules are loops over these, or over plain runs.

pub mod brief;
mod budget;
pub mod checker;
pub mod comparison_table;
mod counterexample;
mod cycles;
pub mod default_search;
mod deprecated;
pub mod fault_injection;
mod fault_space;
pub mod follow_up;
mod injection;
pub mod load_test;
pub mod markdown;
pub mod model_check;
pub mod mutation;
pub mod random_walk;
mod searchable;
pub mod searched_table;
pub mod seed_sweep;
pub mod share;
pub mod sweep;
mod teaching;
#[cfg(test)]
mod tests;
mod threshold;
pub mod verdicts;
mod watch;

pub use searchable::searchable;
pub use verdicts::{Verdict, Verdicts};

/// A search for counterexamples. It advances in slices, so that its caller can report and cancel.
pub trait Search {
    /// Does about as much work as this many simulation steps. Returns whether the search is over.
    fn advance(&mut self, steps: u32) -> bool;

    /// The verdicts so far.
    fn verdicts(&self) -> Verdicts;

    /// Searches to the end.
    fn run(&mut self) -> Verdicts {
        while !self.advance(u32::MAX) {}
        self.verdicts()
    }
}
