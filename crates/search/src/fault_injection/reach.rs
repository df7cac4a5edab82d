//! The minimum number of faults that violate a property after each of several instants, for the strip under the
//! scrubber.
//!
//! A counterexample whose first fault comes at some instant also serves every earlier instant, so a few searches cover
//! them all.

use super::{Search, SearchParameters, SearchStatus, StopCondition};
use faultline_sim::time::Instant;
use serde::{Deserialize, Serialize};

/// The result for one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reached {
    /// Not decided yet.
    NotYet,
    /// The minimum number of later faults that violate a property; 0 if the run already does.
    Breaks(u8),
    /// No violation in any run within the fault budget.
    Stands,
    /// Undecided: the search reached a resource limit.
    Undecided,
}

/// One search per instant. [`Reach::advance`] advances it in slices.
pub struct Reach {
    parameters: SearchParameters,
    /// In order.
    instants: Vec<Instant>,
    reached: Vec<Reached>,
    search: Option<Search>,
}

impl Reach {
    /// Ignores the parameters' `from` and `focus`.
    pub fn new(parameters: SearchParameters, mut instants: Vec<Instant>) -> Reach {
        instants.sort_unstable();
        instants.dedup();
        Reach { parameters, reached: vec![Reached::NotYet; instants.len()], instants, search: None }
    }

    /// The results so far, by instant.
    pub fn reached(&self) -> impl Iterator<Item = (Instant, Reached)> {
        self.instants.iter().copied().zip(self.reached.iter().copied())
    }

    /// Advances by about this many steps of runs; returns whether it is done.
    pub fn advance(&mut self, steps: u32) -> bool {
        let Some(index) = self.reached.iter().position(|reached| *reached == Reached::NotYet) else { return true };
        let from = self.instants[index];
        let parameters =
            || SearchParameters { from: Some(from), stop_condition: StopCondition::First, ..self.parameters.clone() };
        let search = self.search.get_or_insert_with(|| Search::new(parameters()));

        let status = search.run_slice(steps);
        // A run that already violates a property needs no fault, so the search can stop.
        if status == SearchStatus::Searching && search.found().is_empty() {
            return false;
        }

        let found = search.found().first().map(|found| (found.added.len() as u8, found.begins));
        self.search = None;
        match (status, found) {
            (_, Some((faults, begins))) => {
                for (instant, reached) in self.instants.iter().zip(&mut self.reached).skip(index) {
                    if *instant == from || begins.is_none_or(|begins| *instant < begins) {
                        *reached = Reached::Breaks(faults);
                    }
                }
            }
            // Later instants have a subset of these injection points.
            (SearchStatus::Covered, None) => self.reached[index..].fill(Reached::Stands),
            (_, None) => self.reached[index] = Reached::Undecided,
        }
        !self.reached.contains(&Reached::NotYet)
    }
}
