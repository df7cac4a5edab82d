//! Comparison tables: a seed sweep of every strategy under every load.

use crate::seed_sweep::{SEEDS_MAX, Sampling, Spread, SweepResults, Tally};
use crate::share::Share;
use faultline_link::parsing::Read;
use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use serde::{Deserialize, Serialize};

/// A comparison in progress. [`Tabulation::advance`] advances it incrementally.
pub struct Tabulation {
    seeds: u32,
    /// The cells that have not started, in reverse order.
    pending: Vec<Scenario>,
    total: u32,
    sampling: Option<Sampling>,
    done: Vec<SweepResults>,
}

/// The results of a comparison so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparisonTable {
    /// The total number of cells.
    pub of: u32,
    /// The finished cells, without histograms, ordered by trial, then strategy, then load.
    pub cells: Vec<SweepResults>,
}

/// The content of one column of a cell.
#[derive(Clone, Copy, Debug)]
pub enum Figure<'a> {
    Cost(&'a Spread),
    Failed(&'a Tally),
    /// The tallies of all properties.
    Guarantees(&'a [Tally]),
}

/// Every cell of a comparison, in the order of [`ComparisonTable::cells`].
fn cells(comparison: &'static Comparison) -> impl Iterator<Item = (&'static ComparedStrategy, &'static Load)> {
    comparison.trials.iter().flat_map(|trial| {
        let loads = trial.loads.iter();
        comparison.strategies.iter().flat_map(move |strategy| loads.clone().map(move |load| (strategy, load)))
    })
}

/// The scenario of a strategy under a load, with its default seed.
fn scenario(strategy: &ComparedStrategy, load: &Load, catalogue: Catalogue) -> Read<Scenario> {
    Link::read(&strategy.under(load), catalogue).map(|link| link.scenario)
}

impl Tabulation {
    /// One worker's share of the cells, each run with `seeds` seeds, up to [`SEEDS_MAX`].
    ///
    /// # Errors
    /// If a strategy's link does not parse. Comparisons are not user input, and a test parses all of them.
    pub fn new(comparison: &'static Comparison, seeds: u32, share: Share, catalogue: Catalogue) -> Read<Tabulation> {
        let all: Vec<Scenario> =
            cells(comparison).map(|(strategy, load)| scenario(strategy, load, catalogue)).collect::<Read<_>>()?;

        let of = all.len() as u32;
        let own = (0..).zip(all).filter(|(index, _)| share.has(*index)).map(|(_, scenario)| scenario);
        let mut pending: Vec<Scenario> = own.collect();
        pending.reverse();

        Ok(Tabulation { seeds: seeds.min(SEEDS_MAX), pending, total: of, sampling: None, done: Vec::new() })
    }

    /// Simulates about this many actions. Returns whether every cell is done.
    pub fn advance(&mut self, actions: u32) -> bool {
        let next = || self.pending.pop().map(|scenario| Sampling::new(scenario, self.seeds));
        let Some(mut sampling) = self.sampling.take().or_else(next) else { return true };

        if sampling.advance(actions) {
            let mut results = sampling.results();
            results.costs.iter_mut().for_each(|spread| spread.bars.clear());
            self.done.push(results);
        } else {
            self.sampling = Some(sampling);
        }

        self.sampling.is_none() && self.pending.is_empty()
    }

    /// The results so far.
    pub fn table(&self) -> ComparisonTable {
        ComparisonTable { of: self.total, cells: self.done.clone() }
    }
}

impl ComparisonTable {
    /// Merges the workers' shares.
    pub fn together(parts: &[&ComparisonTable]) -> ComparisonTable {
        let cell = |index: usize| parts[index % parts.len()].cells.get(index / parts.len()).cloned();
        let of = parts.first().map_or(0, |part| part.of);
        ComparisonTable { of, cells: (0..of as usize).map_while(cell).collect() }
    }

    /// The result for a trial, a strategy and a load, given by index, if that cell is done.
    pub fn cell(&self, comparison: &Comparison, trial: usize, strategy: usize, load: usize) -> Option<&SweepResults> {
        let before: usize = comparison.trials.iter().take(trial).map(|trial| trial.loads.len()).sum();
        let loads = comparison.trials.get(trial)?.loads.len();
        self.cells.get(before * comparison.strategies.len() + strategy * loads + load)
    }
}

/// A seed sweep's value for a column; `None` if its protocol has no such measure or property.
pub fn figure(results: &SweepResults, column: Column) -> Option<Figure<'_>> {
    match column {
        Column::Cost(id) => results.costs.iter().find(|spread| spread.id == id).map(Figure::Cost),
        Column::Failed(id) => results.properties.iter().find(|tally| tally.id == id).map(Figure::Failed),
        Column::Guarantees => Some(Figure::Guarantees(&results.properties)),
    }
}

/// The safety and liveness properties that failed in at least one run.
pub fn failed(tallies: &[Tally]) -> impl Iterator<Item = &Tally> {
    tallies.iter().filter(|tally| !tally.only_possible && tally.broken() > 0)
}

/// The link to one run of a cell.
pub fn link(strategy: &ComparedStrategy, load: &Load, seed: u64) -> String {
    let link = strategy.under(load);
    let separator = if link.contains('?') { '&' } else { '?' };
    format!("{link}{separator}seed={seed}")
}
