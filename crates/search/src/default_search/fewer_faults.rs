//! The timed runs of the searches that assume fewer faults, so that assuming more never finds less.
//!
//! A larger number spreads the same budget over many more runs. So each smaller number that has no proof gets the samples
//! that it would get by itself, and the plan too if the design has actions.

use super::report::Status;
use super::search::Search;

/// How many steps a search with fewer faults takes at a time.
const SLICE: u32 = 200;

#[derive(Default)]
pub(super) struct FewerFaults {
    /// The numbers of faults that are left to search.
    pub counts: std::ops::Range<u8>,
    search: Option<Box<Search>>,
    /// In transitions of the model checker.
    pub work: u64,
}

impl FewerFaults {
    pub fn of(counts: std::ops::Range<u8>) -> FewerFaults {
        FewerFaults { counts, ..FewerFaults::default() }
    }

    pub fn is_pending(&self) -> bool {
        self.search.is_some() || !self.counts.is_empty()
    }
}

impl Search {
    pub(super) fn search_fewer_faults(&mut self) {
        let Some(mut search) = self.fewer_faults.search.take() else {
            let count = self.fewer_faults.counts.next().filter(|count| self.lacks_proof(*count));
            self.fewer_faults.search = count.map(|count| Box::new(self.timed_runs(count)));
            return;
        };

        let work = search.work();
        let runs = search.tally.runs;
        search.run_slice(SLICE);
        self.fewer_faults.work += search.work() - work;
        self.tally.runs += search.tally.runs - runs;

        for (own, other) in self.findings.0.iter_mut().zip(&search.findings.0) {
            own.is_reached |= other.is_reached;
            if own.counterexample.is_none() && other.counterexample.is_some() {
                own.counterexample.clone_from(&other.counterexample);
                own.threshold.clone_from(&other.threshold);
            }
        }
        self.fewer_faults.search = Some(search).filter(|search| search.status == Status::Searching);
    }

    /// Whether an open property is not verified with this many faults.
    pub(super) fn lacks_proof(&self, faults: u8) -> bool {
        let is_proved = |index| self.proof(index).is_some_and(|proof| proof.faults >= faults);
        (0..).zip(self.open()).any(|(index, is_open)| is_open && !is_proved(index))
    }
}
